import { suggestWord } from '../../basics/text.ts'
import { expandHome, findTypedWords, splitTypedWords } from '../../basics/typed-words.ts'
import type { Consequence } from '../consequences/consequence.ts'
import type { Deploy } from '../deploy.ts'
import type { RunCommand } from '../run-command.ts'
import type { CommandPlan } from './command-plan.ts'

/** A command that the user has typed into the dashboard, to plan it and then to run it. `editedId`: the service of `:update`. */
export type UserCommand = (DeployCommand | { readonly kind: 'other'; readonly words: readonly string[] }) & {
  readonly editedId?: string
  /** Lines about the variables that the user has typed for `:update`. The plan has no values. */
  readonly typedVariables?: readonly Consequence[]
}

/** `resolveImage`: `''` for the default of the docker CLI. */
type DeployCommand = {
  readonly kind: 'deploy'
  readonly stack: string
  readonly files: readonly string[]
  readonly switches: readonly DeploySwitch[]
  readonly resolveImage: string
}

export const DEPLOY_SWITCHES = ['--prune', '--with-registry-auth'] as const
export type DeploySwitch = (typeof DEPLOY_SWITCHES)[number]

export const DEPLOY_USAGE = 'deploy shop stack.yml'
const RESOLVE_IMAGE = ['always', 'changed', 'never']
const OPTIONS = [...DEPLOY_SWITCHES, '--resolve-image', '--compose-file']

/**
 * Reads `shop stack.yml --prune`, or the same with `-c` as for the docker CLI. Returns a sentence if the text is not
 * valid. `home`: replaces `~` in the names of files.
 */
export function parseDeploy(text: string, home = '~'): DeployCommand | string {
  const words = splitTypedWords(text).flatMap(word => /^(--[a-z-]+)=(.*)$/s.exec(word)?.slice(1) ?? word)
  const [operands, files, switches] = [[] as string[], [] as string[], new Set<string>()]
  let resolveImage = ''
  for (let word = words.shift(); word !== undefined; word = words.shift()) {
    if (word === '-c' || word === '--compose-file') files.push(words.shift() ?? '')
    else if (word === '--resolve-image') resolveImage = words.shift() ?? 'missing'
    else if (DEPLOY_SWITCHES.some(name => name === word)) switches.add(word)
    else if (!word.startsWith('-')) operands.push(word)
    else return `:deploy has no option ${word}: ${suggestWord(word, OPTIONS, 'use :plan docker stack deploy … for it')}`
  }
  const [stack = '', ...otherFiles] = operands
  files.push(...otherFiles)
  if (stack === '' || files.length === 0 || files.includes(''))
    return `:deploy needs a stack and a file: ${DEPLOY_USAGE}`
  if (/\.ya?ml$|\//.test(stack)) return `"${stack}" is not the name of a stack, which comes first: ${DEPLOY_USAGE}`
  if (files.includes('-')) return ":deploy can't read the stack from standard input: name its file"
  if (resolveImage !== '' && !RESOLVE_IMAGE.includes(resolveImage))
    return `--resolve-image needs one of ${RESOLVE_IMAGE.join(', ')}`
  return {
    kind: 'deploy',
    stack,
    files: files.map(file => expandHome(file, home)),
    switches: DEPLOY_SWITCHES.filter(name => switches.has(name)),
    resolveImage,
  }
}

/** Whether the word after these arguments of `:deploy` is a file. */
export function isStackFileNext(words: readonly string[]): boolean {
  const takesValue = (word = ''): boolean => ['-c', '--compose-file', '--resolve-image'].includes(word)
  if (takesValue(words.at(-1))) return words.at(-1) !== '--resolve-image'
  return words.some((word, index) => !word.startsWith('-') && !takesValue(words[index - 1]))
}

/** The command of a line that `splitArguments` accepts. `home`: replaces `~` at the start of a word without quotes. */
export const parseOtherCommand = (line: string, home = '~'): UserCommand => ({
  kind: 'other',
  words: findTypedWords(line).map(({ source, value }) => (source.startsWith('~') ? expandHome(value, home) : value)),
})

export const toggleSwitch = (command: DeployCommand, toggled: DeploySwitch): DeployCommand => ({
  ...command,
  switches: DEPLOY_SWITCHES.filter(name => command.switches.includes(name) !== (name === toggled)),
})

/** The same words run on the copy and on the real swarm. */
export const wordsOf = (command: UserCommand): readonly string[] =>
  command.kind === 'other' ? command.words : ['docker', 'stack', 'deploy', ...listOptions(command), command.stack]

/** Long options only: recordings drop the arguments of a command with `-c`, since it could be a password. */
const listOptions = ({ files, switches, resolveImage }: DeployCommand): readonly string[] => [
  ...switches,
  ...(resolveImage === '' ? [] : ['--resolve-image', resolveImage]),
  ...files.flatMap(file => ['--compose-file', file]),
]

/** The operation that stands for the command in the journal, and is followed after it has run. */
export function toOperation(command: UserCommand, plan: CommandPlan | null): Deploy | RunCommand {
  const services = (plan?.objects ?? []).filter(({ kind }) => kind === 'service').map(({ name }) => name)
  if (command.kind === 'deploy') {
    const { stack } = command
    return { kind: 'deploy', stack, name: stack, options: listOptions(command), services }
  }
  const [, subcommand = ''] = /^((?:[a-z]+(?: |$)){0,2})/.exec(command.words.slice(1).join(' ')) ?? []
  return { kind: 'run-command', name: `docker ${subcommand}`.trim(), services }
}
