import { getField } from '../../basics/objects.ts'
import { quoteForShell } from '../../basics/shell-command.ts'
import { IMPLIED_OPTIONS, splitArguments } from '../../operations/new-service/parse-arguments.ts'
import type { CommandObjectKind } from '../state/action.ts'

/**
 * The dashboard's own way to do a docker command. `line`: a text for the prompt. `show`: a command of the prompt, on
 * an object of exactly this kind. `change`: one question about all targets.
 */
export type Translation =
  | { readonly kind: 'line'; readonly text: string }
  | { readonly kind: 'show'; readonly command: string; readonly object: CommandObjectKind; readonly name: string }
  | TranslatedChange

export type TranslatedChange = {
  readonly kind: 'change'
  readonly operation:
    | 'activate'
    | 'pause'
    | 'drain'
    | 'promote'
    | 'demote'
    | 'roll-back'
    | 'remove'
    | 'scale'
    | 'label-node'
  readonly object: CommandObjectKind
  /** `value`: as in the prompt of the operation. */
  readonly targets: readonly { readonly name: string; readonly value: string }[]
}

/** The start of a command that was copied from a tutorial. */
const DOCKER_PREFIX = /^\s*(?:\$ +)?(?:sudo +)?docker(?:\s+|$)/

/**
 * Reads a docker command, with or without the word `docker`. Null if no key or screen does the same: an option that
 * changes the result is never dropped.
 */
export function translateDockerCommand(text: string): Translation | null {
  const line = text.replace(DOCKER_PREFIX, '')
  const words = splitArguments(line.replace(COMMENT, ''))
  if (!Array.isArray(words)) return null
  const [noun = '', verb = '', ...rest] = words
  const command = `${noun} ${getField(VERB_ALIASES, verb) ?? verb}`.trim()
  // Without `docker`, a single word is a command of the prompt.
  if (verb === '' && line === text) return null
  return getField(TRANSLATORS, command)?.(omit(rest, OUTPUT_OPTIONS).flatMap(splitOption)) ?? null
}

/** Whether the text begins as a docker command does, even if it can't be translated. */
export const isDockerCommand = (text: string): boolean =>
  DOCKER_PREFIX.test(text) || Object.hasOwn(TRANSLATORS, /^\s*(\w+ [\w-]+)\s+\S/.exec(text)?.[1] ?? '')

const splitOption = (word: string): readonly string[] => /^(--[a-z-]+)=(.*)$/s.exec(word)?.slice(1) ?? [word]

const COMMENT = /\s#[^'"]*$/
const VERB_ALIASES = { list: 'ls', remove: 'rm' }

/** `words`: the options and operands. The value of an option is a word of its own. */
type Translator = (words: readonly string[]) => Translation | null

const LISTED_KINDS = ['node', 'service', 'stack', 'network', 'volume', 'secret', 'config', 'context'] as const
const INSPECTED_KINDS = ['node', 'service', 'network', 'volume', 'secret', 'config'] as const

const TRANSLATORS: Readonly<Record<string, Translator>> = {
  ...Object.fromEntries(LISTED_KINDS.map(kind => [`${kind} ls`, open(`${kind}s`)])),
  ...Object.fromEntries(INSPECTED_KINDS.map(kind => [`${kind} inspect`, show('inspect', kind)])),
  info: open('swarm'),
  events: open('events'),
  ps: words => show('nodes', 'node')(['self', ...omit(words, ['-a', '--all'])]),
  stats: open('top'),
  'node ps': words => show('nodes', 'node')(words.length === 0 ? ['self'] : words),
  'node update': translateNodeUpdate,
  'node promote': change('promote', 'node'),
  'node demote': change('demote', 'node'),
  'node rm': words => change('remove', 'node')(omit(words, FORCE_OPTIONS)),
  'service ps': show('services', 'service'),
  'service logs': translateLogs,
  'service scale': change('scale', 'service'),
  'service update': show('resume', 'service'),
  'service rollback': change('roll-back', 'service'),
  'service rm': change('remove', 'service'),
  'stack ps': show('stacks', 'stack'),
  'stack services': show('stacks', 'stack'),
  'stack rm': change('remove', 'stack'),
  'stack deploy': words => toLine('deploy', words),
  'swarm init': words => (words.length === 0 ? toLine('init', []) : passOption('init', '--advertise-addr', words)),
  'swarm leave': words => show('leave', 'node')(['self', ...omit(words, FORCE_OPTIONS)]),
  'swarm update': words => passOption('history-limit', '--task-history-limit', words),
  'swarm join-token': words => (words.some(isOption) ? null : toLine('join', words)),
  'context use': show('contexts', 'context'),
}

/** These options change only what the docker CLI prints, and whether it waits. */
const OUTPUT_OPTIONS = [...IMPLIED_OPTIONS, '--no-trunc', '--pretty']

/** The question says so if the node needs force. */
const FORCE_OPTIONS = ['-f', '--force']

const omit = (words: readonly string[], options: readonly string[]): readonly string[] =>
  words.filter(word => !options.includes(word))

const isOption = (word = ''): boolean => word.startsWith('-')

const toLine = (command: string, words: readonly string[]): Translation => ({
  kind: 'line',
  text: [command, ...words.map(quoteForShell)].join(' '),
})

const passOption = (command: string, option: string, [first, ...values]: readonly string[]): Translation | null =>
  first === option && values.length === 1 ? toLine(command, values) : null

function open(screen: string): Translator {
  return words => (words.length === 0 ? toLine(screen, []) : null)
}

function show(command: string, object: CommandObjectKind): Translator {
  return ([name, surplus]) =>
    name === undefined || isOption(name) || surplus !== undefined ? null : { kind: 'show', command, object, name }
}

function change(operation: TranslatedChange['operation'], object: CommandObjectKind): Translator {
  return words => {
    const targets = words.map(word => {
      const [, name = word, value = ''] = (operation === 'scale' && /^(.*?)=(.*)$/.exec(word)) || []
      return { name, value }
    })
    return words.length === 0 || words.some(isOption) ? null : { kind: 'change', operation, object, targets }
  }
}

/** The screen has its own keys to follow the log, to show times and to choose its start. */
function translateLogs(words: readonly string[]): Translation | null {
  const isStartOption = (word = ''): boolean => ['-n', '--tail', '--since'].includes(word)
  const others = words.filter((word, index) => !isStartOption(word) && !isStartOption(words[index - 1]))
  return show('logs', 'service')(omit(others, ['-f', '--follow', '-t', '--timestamps']))
}

const NODE_SETTINGS = {
  '--availability active': 'activate',
  '--availability pause': 'pause',
  '--availability drain': 'drain',
  '--role manager': 'promote',
  '--role worker': 'demote',
} as const

/** One operation changes the availability, the role or the labels. */
function translateNodeUpdate(words: readonly string[]): Translation | null {
  const settings = words.flatMap((word, index) => (isOption(word) ? `${word} ${words[index + 1] ?? ''}` : []))
  const [name, surplus] = words.filter((word, index) => !isOption(word) && !isOption(words[index - 1]))
  if (name === undefined || surplus !== undefined || settings.length === 0) return null
  const operation = getField(NODE_SETTINGS, settings.join(' '))
  if (operation !== undefined) return change(operation, 'node')([name])
  const labels = settings.map(toLabelWord)
  if (labels.includes(null)) return null
  return { kind: 'change', operation: 'label-node', object: 'node', targets: [{ name, value: labels.join(' ') }] }
}

function toLabelWord(setting: string): string | null {
  const [, action, name, value = ''] = /^--label-(add|rm) ([^\s="]+)(?:=([^"]*))?$/.exec(setting) ?? []
  if (action === 'add') return `${name}="${value}"`
  return action === 'rm' && value === '' ? `${name}-` : null
}
