import {
  COMMON_EXIT_CODES,
  explainFlag,
  formatFlag,
  listCommands,
  listFlags,
  NOTES,
  SCENARIO_NOTE,
  summarizeCommand,
  wrap,
} from '../cli/commands/help/help.ts'
import { ACTION_LINES, type ExitCodes, MANUAL_PAGES } from '../cli/parser/commands.ts'
import { SCENARIO_SUMMARIES } from '../simulator/scenarios/names.ts'

type Package = { readonly version: string; readonly description: string }

/** The manual page swarmtop(1) in the man macros, which groff and mandoc both read. */
export function formatManPage({ version, description }: Package, date: Date): string {
  const commands = listCommands()
  return [
    `.TH SWARMTOP 1 ${date.toISOString().slice(0, 10)} "swarmtop ${version}" "User Commands"`,
    '.SH NAME',
    'swarmtop \\- terminal dashboard for Docker Swarm',
    '.SH SYNOPSIS',
    ...['[OPTIONS]', 'COMMAND [OPTIONS]', 'help COMMAND'].flatMap(form => [formatUsage(form), '.br']).slice(0, -1),
    '.SH DESCRIPTION',
    paragraphs([`${description}.`, ...NOTES]),
    '.SH COMMANDS',
    ...commands.flatMap(([name, { forms }]) =>
      forms.map(({ usage, help }) => item(formatUsage(`${name} ${usage}`.trim(), ''), help)),
    ),
    '.SS Actions of machine',
    ...Object.entries(ACTION_LINES).map(([name, line]) => item(bold(name), line)),
    '.SH OPTIONS',
    ...listFlags().map(([name, row]) => item(formatUsage(formatFlag(name, row), ''), explainFlag(row))),
    '.SH SCENARIOS',
    formatText(SCENARIO_NOTE),
    ...Object.entries(SCENARIO_SUMMARIES).map(([name, line]) => item(bold(name), line)),
    '.SH FILES',
    ...FILES.map(([name, text]) => item(italic(name), text)),
    '.SH ENVIRONMENT',
    ...VARIABLES.map(([names, text]) => item(names.split(' ').map(bold).join(', '), text)),
    '.SH "EXIT STATUS"',
    ...commands.flatMap(([name, { exitCodes }]) => (exitCodes === undefined ? [] : [formatExitCodes(name, exitCodes)])),
    formatExitCodes('all', COMMON_EXIT_CODES),
    '.SH EXAMPLES',
    ...EXAMPLES.map(([line, text]) => item(bold(line), text)),
    ...commands.flatMap(([, row]) =>
      row.example === undefined ? [] : [item(bold(row.example), summarizeCommand(row))],
    ),
    '.SH "SEE ALSO"',
    formatText('swarmtop manual PAGE shows one of these pages:'),
    ...Object.entries(MANUAL_PAGES).map(([name, line]) => item(bold(name), line)),
    '',
  ].join('\n')
}

const FILES = [
  ['~/.config/swarmtop/config.yaml', 'configuration; swarmtop --print-config prints the settings in use'],
  ['~/.local/state/swarmtop/', 'notes about maintenance in progress, and saved logs'],
  ['~/.cache/swarmtop/', 'swarmtop itself, compiled by Node; it can be deleted'],
  ['~/.docker/', 'configuration and contexts of the docker CLI; swarmtop only reads them'],
] as const

/** Names of variables, divided by blanks, and their use. */
const VARIABLES = [
  ['DOCKER_HOST DOCKER_CONTEXT', 'the engine, without --host and --context'],
  ['DOCKER_AUTH_CONFIG', 'registry logins that override those in config.json'],
  ['DOCKER_CONFIG', 'the folder to use instead of ~/.docker'],
  ['DOCKER_TLS DOCKER_TLS_VERIFY DOCKER_CERT_PATH DOCKER_CUSTOM_HEADERS', 'how to connect, as with the docker CLI'],
  ['DOCKER_API_VERSION', "API version to use instead of the engine's own"],
  ['HTTP_PROXY HTTPS_PROXY NO_PROXY', 'proxies for tcp://'],
  ['NO_COLOR', 'no colours, if it is not empty'],
  ['LC_ALL LC_CTYPE LANG', 'ASCII only, if the locale is not UTF-8'],
  ['PAGER VISUAL EDITOR', 'programs that show an object in full; PAGER also shows the manual'],
  ['XDG_CONFIG_HOME XDG_STATE_HOME XDG_CACHE_HOME', 'folders to use instead of ~/.config, ~/.local/state and ~/.cache'],
] as const

const EXAMPLES = [
  ['swarmtop', 'dashboard of the swarm that docker would use'],
  ['swarmtop --host ssh://ops@m1 --host ssh://ops@m2', 'dashboard over ssh; if m1 fails, m2 is used'],
  ['swarmtop --simulate lost-leader', 'dashboard of a simulated swarm'],
] as const

const paragraphs = (texts: readonly string[]): string => texts.map(formatText).join('\n.PP\n')

const item = (term: string, text: string): string => `.TP\n${term}\n${formatText(text)}`

function formatExitCodes(name: string, { about, codes }: ExitCodes): string {
  const lines = [...(about === undefined ? [] : [about]), ...codes.map(([code, meaning]) => `${code} ${meaning}`)]
  return `.TP\n${bold(name)}\n${lines.map(formatText).join('\n.br\n')}`
}

/** Words to type are bold, and names of values italic. */
const formatUsage = (usage: string, program = 'swarmtop '): string =>
  `${program}${usage}`.replace(/--?[\w-]+|\w+/g, word => (/^[A-Z]/.test(word) ? italic(word) : bold(word)))

const bold = (text: string): string => `\\fB${toRoff(text)}\\fR`
const italic = (text: string): string => `\\fI${toRoff(text)}\\fR`

/** With its escapes, a line stays within the 80 columns that mandoc recommends. */
const formatText = (text: string): string => wrap(text, 68).map(toRoff).join('\n')

/** Without escapes, roff prints typographic hyphens and quotes, which shells can't read, and a dot begins a macro. */
const toRoff = (line: string): string =>
  line
    .replaceAll('\\', '\\e')
    .replace(/[-'~^`]/g, character => ESCAPES[character] ?? character)
    .replace(/^\./, '\\&.')

const ESCAPES: Readonly<Record<string, string>> = { '-': '\\-', "'": '\\(aq', '~': '\\(ti', '^': '\\(ha', '`': '\\(ga' }
