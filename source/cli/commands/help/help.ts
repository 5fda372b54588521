import {
  EXIT_CRASHED,
  EXIT_INPUT,
  EXIT_OUTPUT,
  EXIT_SIGINT,
  EXIT_UNSUPPORTED_SYSTEM,
  EXIT_USAGE,
} from '../../../basics/exit-codes.ts'
import { SCENARIO_SUMMARIES } from '../../../simulator/scenarios/names.ts'
import { span, textOfRow } from '../../../text/row.ts'
import { alignColumns } from '../../../text/tables.ts'
import { wrapRow } from '../../../text/wrap.ts'
import {
  ACTION_LINES,
  COMMANDS,
  type CommandName,
  type CommandRow,
  type ExitCodes,
  MANUAL_PAGES,
} from '../../parser/commands.ts'
import {
  documentedFlag,
  FLAGS,
  type FlagCommand,
  type FlagName,
  type FlagRow,
  formatCommands,
} from '../../parser/flags.ts'

const COLUMNS = 80
/** Where the texts of options begin. */
const TEXT_COLUMN = 24

/** The short help for all commands, or the complete one for a command or the dashboard. */
export function formatHelp(command: FlagCommand | null): string {
  if (command === null) return formatOverview()
  return formatCommandHelp(command, command === 'dashboard' ? DASHBOARD : COMMANDS[command])
}

function formatOverview(): string {
  const commands = listCommands().map(([name, row]) => [name, summarizeCommand(row)])
  const flags = listFlags('dashboard').map(([name, row]) => [formatFlag(name, row), row.summary ?? row.help])
  return [
    section('Usage', formatLines(USAGE)),
    section('Commands', formatLines(Object.fromEntries(commands))),
    section('Options of the dashboard', [...formatLines(Object.fromEntries(flags)), DEFAULT_ENGINE]),
    section('More', formatLines(MORE)),
  ].join('\n\n')
}

const DEFAULT_ENGINE = '  Without --host and --context, the engine is that of the docker CLI.'

const USAGE = {
  'swarmtop [OPTIONS]': 'dashboard of your swarm; ? opens a menu',
  'swarmtop --simulate [SCENARIO]': 'dashboard of a simulated swarm',
  'swarmtop COMMAND [OPTIONS]': 'see swarmtop help COMMAND',
}

const MORE = {
  'swarmtop help dashboard': 'details of these options, and a list of scenarios',
  'swarmtop manual tutorial': MANUAL_PAGES.tutorial,
}

const DASHBOARD: CommandRow = {
  forms: [
    { usage: '[OPTIONS]', help: 'dashboard of your swarm; without a terminal, the same as swarmtop status' },
    { usage: '--simulate [SCENARIO]', help: 'dashboard of a simulated swarm' },
  ],
  operands: [{ suggestions: 'scenario' }],
  example: 'swarmtop --host ssh://ops@m1',
  page: 'screens',
}

/** Paragraphs of the dashboard's help and of the man page. */
export const NOTES = [
  'Without --host and --context, swarmtop finds the swarm the way the docker CLI does: DOCKER_HOST, DOCKER_CONTEXT, the current context. For tcp:// it uses DOCKER_TLS_VERIFY, DOCKER_CERT_PATH, HTTP_PROXY, HTTPS_PROXY and NO_PROXY.',
  'In the dashboard, ? opens a menu, and Tab in that menu lists all keys. Ctrl+C quits.',
  'The configuration file is swarmtop/config.yaml in $XDG_CONFIG_HOME or ~/.config.',
]

export const SCENARIO_NOTE =
  'SCENARIO is a built-in name (default: quiet-day) or a YAML file. The file name must contain a / or end in .yaml or .yml. A recording or export (.jsonl, .gz) works too: the simulation starts from the last recorded state.'

export const COMMON_EXIT_CODES: ExitCodes = {
  codes: [
    [EXIT_USAGE, 'error in the command line'],
    [EXIT_INPUT, 'error in the configuration or in a file'],
    [EXIT_UNSUPPORTED_SYSTEM, 'Node is too old'],
    [EXIT_CRASHED, 'swarmtop crashed'],
    [EXIT_OUTPUT, 'writing the output failed'],
    [EXIT_SIGINT, 'ended by Ctrl+C (the dashboard and simulate: 0)'],
  ],
}

function formatCommandHelp(name: FlagCommand, { forms, operands, exitCodes, example, page }: CommandRow): string {
  const isDashboard = name === 'dashboard'
  const flags = listFlags(name).map(([flag, row]) => formatRow(formatFlag(flag, row), row.help))
  const usage = forms.flatMap(({ usage, help }) => [
    `  ${['swarmtop', isDashboard ? '' : name, usage].filter(Boolean).join(' ')}`,
    ...wrap(help, COLUMNS - 6).map(line => `      ${line}`),
  ])
  return [
    section('Usage', usage),
    flags.length === 0 ? '' : section('Options', flags),
    ...(isDashboard ? NOTES.map(note => wrap(note, COLUMNS).join('\n')) : []),
    operands.some(({ suggestions }) => suggestions === 'scenario') ? formatScenarios() : '',
    operands.some(({ suggestions }) => suggestions === 'action') ? section('Actions', formatLines(ACTION_LINES)) : '',
    flags.length === 0 ? '' : section('Exit codes', formatExitCodes(exitCodes)),
    example === undefined ? '' : section('Example', [`  ${example}`]),
    page === undefined ? '' : `More: swarmtop manual ${page}`,
  ]
    .filter(Boolean)
    .join('\n\n')
}

const section = (title: string, lines: readonly string[]): string => [title, ...lines].join('\n')

export const listCommands = (): readonly (readonly [CommandName, CommandRow])[] =>
  Object.entries(COMMANDS) as [CommandName, CommandRow][]

/** The flags that have an effect with this command, or all flags. */
export function listFlags(command?: FlagCommand): readonly (readonly [FlagName, FlagRow])[] {
  const rows = Object.entries(FLAGS) as [FlagName, FlagRow][]
  return command === undefined ? rows : rows.filter(([, { commands }]) => commands.includes(command))
}

export function formatFlag(name: FlagName, row: FlagRow): string {
  const names = listSpellings(name, row).join(', ')
  return row.value === undefined ? names : `${names} ${row.value}`
}

/** `-c` and `--context` */
export const listSpellings = (name: FlagName, row: FlagRow): readonly string[] => [
  ...(row.letter === undefined ? [] : [`-${row.letter}`]),
  documentedFlag(name),
]

/** In a list of all flags, names the commands of flags that the dashboard does not have. */
export const explainFlag = ({ commands, help }: FlagRow): string =>
  commands.includes('dashboard') ? help : `with ${formatCommands(commands)}: ${help}`

function formatRow(term: string, text: string): string {
  const [first = '', ...others] = wrap(text, COLUMNS - TEXT_COLUMN)
  const head = `  ${term}`
  const rest = others.map(line => ' '.repeat(TEXT_COLUMN) + line)
  const isLong = head.length > TEXT_COLUMN - 2
  const lines = isLong ? [head, ' '.repeat(TEXT_COLUMN) + first] : [head.padEnd(TEXT_COLUMN) + first]
  return [...lines, ...rest].join('\n')
}

function formatScenarios(): string {
  const note = wrap(SCENARIO_NOTE, COLUMNS - 2).map(line => `  ${line}`)
  return section('Scenarios', [...note, '', ...formatLines(SCENARIO_SUMMARIES)])
}

export const formatLines = (lines: Readonly<Record<string, string>>): readonly string[] =>
  alignColumns(Object.entries(lines)).map(line => `  ${line}`)

function formatExitCodes({ about, codes }: ExitCodes = { codes: [] }): readonly string[] {
  const all = [...codes, ...COMMON_EXIT_CODES.codes].toSorted(([one], [other]) => one - other)
  return [...(about === undefined ? [] : [about]), ...all.map(code => code.join(' '))].map(line => `  ${line}`)
}

/** The lines of a text that is printed. */
export const wrap = (text: string, columns: number): readonly string[] =>
  wrapRow([span(text)], columns, { breaks: 'only-between-words' }).map(textOfRow)

export const summarizeCommand = ({ summary, forms }: CommandRow): string => summary ?? forms[0]?.help ?? ''
