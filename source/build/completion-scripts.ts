import { quoteForShell } from '../basics/shell-command.ts'
import { listCommands, listFlags, listSpellings, summarizeCommand } from '../cli/commands/help/help.ts'
import { ACTION_LINES, ACTIONS, COMMAND_NAMES, type CompletionShell } from '../cli/parser/commands.ts'
import { ENGINE_SCHEMES, type Files, SCENARIO_FILES, type Suggestions } from '../cli/parser/suggestions.ts'
import { SCENARIO_NAMES, SCENARIO_SUMMARIES } from '../simulator/scenarios/names.ts'

/** Fills in the commands and flags where the template `completion/swarmtop.SHELL` names a part, as in `@COMMANDS@`. */
export function fillTemplate(shell: CompletionShell, template: string): string {
  const parts: Parts = { COMMANDS: COMMAND_NAMES.join(' '), SCHEMES: ENGINE_SCHEMES.join(' '), ...PARTS[shell]() }
  return template.replace(/^( *)@([A-Z_]+)@$|@([A-Z_]+)@/gm, (_, indent = '', lines: string, word: string) => {
    const part = parts[lines ?? word]
    if (part === undefined) throw new Error(`swarmtop.${shell} names an unknown part: ${lines ?? word}`)
    return [part]
      .flat()
      .map(line => indent + line)
      .join('\n')
  })
}

type Parts = Readonly<Record<string, string | readonly string[]>>

const PARTS: Readonly<Record<CompletionShell, () => Parts>> = { bash: fillBash, zsh: fillZsh, fish: fillFish }

type Lines = Readonly<Record<string, string>>

const COMMAND_LINES: Lines = Object.fromEntries(listCommands().map(([name, row]) => [name, summarizeCommand(row)]))
/** The operands of `help`. */
const TOPIC_LINES: Lines = { dashboard: 'swarmtop without a command', ...COMMAND_LINES }

const FLAGS = listFlags().map(([name, row]) => ({
  ...row,
  spellings: listSpellings(name, row),
  // Every command has --help, though its help does not list it.
  commands: name === 'help' ? (['dashboard', ...COMMAND_NAMES] as const) : row.commands,
}))
const VALUE_FLAGS = FLAGS.filter(({ value }) => value !== undefined)
const VALUE_SPELLINGS = VALUE_FLAGS.flatMap(({ spellings }) => spellings)

/** `index`: 0 for the first operand after the command. */
const OPERANDS = listCommands().flatMap(([command, { operands }]) =>
  operands.map(({ suggestions }, index) => ({ command, index, suggestions })),
)

function fillBash(): Parts {
  return {
    VALUE_FLAGS: VALUE_SPELLINGS.join(' | '),
    VALUE_LETTERS: VALUE_FLAGS.map(({ letter }) => letter).join(''),
    FLAG_VALUES: VALUE_FLAGS.flatMap(({ spellings, suggestions }) =>
      suggestions === undefined ? [] : [`${spellings.join(' | ')}) ${suggestInBash(suggestions)} ;;`],
    ),
    COMMAND_FLAGS: ['dashboard', ...COMMAND_NAMES].map(command => {
      const flags = FLAGS.filter(({ commands }) => commands.some(name => name === command))
      const words = flags.map(({ spellings }) => spellings.at(-1)).join(' ')
      return `${command === 'dashboard' ? "''" : command}) _swarmtop_words ${words} ;;`
    }),
    OPERANDS: OPERANDS.map(
      ({ command, index, suggestions }) => `${command}:${index}) ${suggestInBash(suggestions)} ;;`,
    ),
    ACTIONS: ACTIONS.join(' '),
    SCENARIOS: SCENARIO_NAMES.join(' '),
    SCENARIO_FILES: suggestInBash(SCENARIO_FILES),
  }
}

function suggestInBash(suggestions: Suggestions): string {
  if (typeof suggestions === 'string') return `_swarmtop_${suggestions}s`
  if ('words' in suggestions) return `_swarmtop_words ${suggestions.words.join(' ')}`
  return ['_swarmtop_files', ...suggestions.endings.map(quoteForShell)].join(' ')
}

function fillZsh(): Parts {
  return {
    VALUE_FLAGS: VALUE_SPELLINGS.join('|'),
    // For _arguments, the command itself is the first operand.
    OPERANDS: OPERANDS.map(({ command, index, suggestions }) => {
      const name = typeof suggestions === 'string' ? suggestions : 'value'
      const spec = quoteForShell(`${index + 2}:${name}:${suggestInZsh(suggestions)}`)
      return `[[ $command == ${command} ]] && specs+=(${spec})`
    }),
    FLAGS: FLAGS.map(
      flag =>
        `_swarmtop_uses ${flag.commands.join(' ')} && specs+=(${specifyForZsh(flag).map(quoteForShell).join(' ')})`,
    ),
    COMMAND_LINES: describeInZsh(COMMAND_LINES),
    TOPIC_LINES: describeInZsh(TOPIC_LINES),
    ACTION_LINES: describeInZsh(ACTION_LINES),
    SCENARIO_LINES: describeInZsh(SCENARIO_SUMMARIES),
    SCENARIO_FILES: suggestInZsh(SCENARIO_FILES),
  }
}

const describeInZsh = (lines: Lines): readonly string[] =>
  Object.entries(lines).map(([name, line]) => quoteForShell(`${name}:${line}`))

/** Specifications for _arguments. A flag that has been given is not suggested again, unless it is repeatable. */
function specifyForZsh(flag: (typeof FLAGS)[number]): readonly string[] {
  const { spellings, value, suggestions, isRepeatable, help, summary = help } = flag
  const once = isRepeatable ? '*' : `(${spellings.join(' ')})`
  return spellings.map(spelling => {
    if (value === undefined) return `${once}${spelling}[${summary}]`
    const joint = spelling.startsWith('--') ? '=' : '+'
    const action = suggestions === undefined ? ' ' : suggestInZsh(suggestions)
    const colon = value.startsWith('[') ? '::' : ':'
    return `${once}${spelling}${joint}[${summary}]${colon}${value}:${action}`
  })
}

function suggestInZsh(suggestions: Suggestions): string {
  if (typeof suggestions === 'string') return `_swarmtop_${suggestions}s`
  if ('words' in suggestions) return `(${suggestions.words.join(' ')})`
  const patterns = suggestions.endings.map(ending => `*${ending}`).join(' ')
  return patterns === '' ? '_files -/' : `_files -g "${patterns}"`
}

function fillFish(): Parts {
  const complete = (condition: string, rest: string) => `complete -c swarmtop -n '__swarmtop_${condition}' ${rest}`
  const commands = complete('uses dashboard', "-a '(__swarmtop_commands)'")
  const operands = OPERANDS.map(({ command, index, suggestions }) =>
    complete(`operand ${command} ${index + 1}`, `-a ${suggestInFish(suggestions)}`),
  )
  const flags = FLAGS.map(({ spellings, value, suggestions, commands, help, summary = help }) => {
    const names = spellings.map(spelling => spelling.replace(/^--/, '-l ').replace(/^-(?=\w$)/, '-s '))
    const values = value === undefined ? [] : ['-x', ...(suggestions ? [`-a ${suggestInFish(suggestions)}`] : [])]
    return complete(`uses ${commands.join(' ')}`, [...names, ...values, `-d ${quoteForShell(summary)}`].join(' '))
  })
  return {
    VALUE_FLAGS: VALUE_SPELLINGS.join(' '),
    COMPLETIONS: [commands, ...operands, ...flags],
    COMMAND_LINES: describeInFish(COMMAND_LINES),
    TOPIC_LINES: describeInFish(TOPIC_LINES),
    ACTION_LINES: describeInFish(ACTION_LINES),
    SCENARIO_LINES: describeInFish(SCENARIO_SUMMARIES),
    SCENARIO_FILES: listFilesInFish(SCENARIO_FILES),
  }
}

const describeInFish = (lines: Lines): readonly string[] =>
  Object.entries(lines).map(([name, line]) => `echo ${name}\\t${quoteForShell(line)}`)

function suggestInFish(suggestions: Suggestions): string {
  if (typeof suggestions === 'string') return quoteForShell(`(__swarmtop_${suggestions}s)`)
  return quoteForShell('words' in suggestions ? suggestions.words.join(' ') : `(${listFilesInFish(suggestions)})`)
}

const listFilesInFish = ({ endings }: Files): string => ['__swarmtop_files', ...endings.map(quoteForShell)].join(' ')
