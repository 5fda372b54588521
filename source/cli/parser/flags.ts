import { DEFAULT_PROBE_IMAGE } from '../../swarm/rules/images.ts'
import { COMMAND_NAMES, type CommandName } from './commands.ts'
import { FOLDER, RECORDING, RECORDING_ENDINGS, type Suggestions } from './suggestions.ts'

/** The parser, the help, the man page and the shell completions are made from these rows. */
export type FlagRow = {
  readonly letter?: string
  /** The name of its value in the help, in brackets if it can be left out. A flag without one is a switch. */
  readonly value?: string
  readonly suggestions?: Suggestions
  readonly isRepeatable?: boolean
  /** The help shows the flag as `--no-…`. */
  readonly isOnByDefault?: boolean
  readonly commands: readonly FlagCommand[]
  /** Other commands that accept it without effect: it may be part of an alias. */
  readonly ignoredBy?: readonly CommandName[]
  /** A command line with the flag, for the message that it doesn't work with a command. */
  readonly example?: string
  /** Needed besides one of its commands: `a simulation`. */
  readonly needs?: string
  /** The end of the message for an empty value: `a file, as in --record night.jsonl`. */
  readonly valueHint?: string
  /** `--host ''` and `--host "$UNSET"` mean the default engine, as in the docker CLI. */
  readonly canBeEmpty?: boolean
  readonly help: string
  /** For `--help` and the menus of shells, in place of `help`. */
  readonly summary?: string
}

/** `dashboard`: swarmtop without a command. */
export type FlagCommand = 'dashboard' | CommandName

const LIVE = ['dashboard', 'status', 'watch'] as const
const CONNECTING = [...LIVE, 'wait', 'plan', 'what-if', 'check-network', 'export'] as const
const ON_SCREEN = ['dashboard', 'replay'] as const

export const FLAGS = {
  host: {
    letter: 'H',
    value: 'URL',
    suggestions: 'engine',
    isRepeatable: true,
    commands: CONNECTING,
    valueHint: 'a URL, as in --host unix:///var/run/docker.sock',
    canBeEmpty: true,
    help: 'engine of a manager: unix://, tcp:// or ssh://; repeat it for more managers: if one fails, the next is used',
    summary: 'engine of a manager, such as ssh://ops@m1',
  },
  context: {
    letter: 'c',
    value: 'NAME',
    suggestions: 'context',
    commands: CONNECTING,
    valueHint: 'a name, as in --context production: docker context ls shows yours',
    help: 'docker context',
  },
  simulate: {
    value: '[SCENARIO]',
    suggestions: 'scenario',
    commands: CONNECTING,
    help: 'scenario of the simulator: a name, a YAML file or a recording',
    summary: 'scenario of the simulator, such as tutorial',
  },
  readOnly: {
    commands: [...ON_SCREEN, 'check-network'],
    // `machine` and `simulate` would still allow changes.
    ignoredBy: ['status', 'watch', 'wait', 'plan', 'what-if', 'report', 'export', 'render'],
    help: 'refuse every change',
  },
  interval: {
    value: 'SECONDS',
    commands: LIVE,
    help: 'time between refreshes, 0.1 to 3600 (default 1; 5 for watch)',
    summary: 'time between refreshes',
  },
  record: {
    value: 'FILE',
    suggestions: RECORDING,
    commands: ['dashboard', 'watch'],
    example: 'swarmtop --record FILE',
    valueHint: 'a file, as in --record night.jsonl',
    help: 'record to FILE for replay (.gz compresses)',
  },
  recordSize: {
    value: 'MIB',
    commands: ['dashboard', 'watch'],
    needs: '--record',
    example: 'swarmtop --record night.jsonl --record-size 64',
    help: 'size limit of a recording, 1 to 65536 (default 64, or more if it is larger already); the oldest part is deleted',
    summary: 'size limit of a recording',
  },
  cast: {
    value: 'FILE',
    suggestions: { endings: ['.cast'] },
    commands: ON_SCREEN,
    example: 'swarmtop --cast demo.cast',
    valueHint: 'a file, as in --cast demo.cast',
    help: 'record the terminal as an asciicast',
  },
  maxBytesPerSecond: {
    value: 'N',
    commands: ON_SCREEN,
    example: 'swarmtop --max-bytes-per-second 2000',
    help: 'limit output on a slow connection; key presses are not delayed',
    summary: 'limit output on a slow connection',
  },
  json: {
    commands: ['status', 'plan', 'what-if', 'check-network'],
    example: 'swarmtop status --json',
    help: 'output for scripts',
  },
  markdown: {
    commands: ['plan', 'what-if'],
    example: 'swarmtop plan --markdown -- COMMAND',
    help: 'output for a merge request',
  },
  wait: {
    value: 'SECONDS',
    commands: ['status', 'plan', 'what-if', 'check-network', 'export'],
    example: 'swarmtop status --wait 30',
    help: 'how long to wait for a leader, 0 to 90 (default 90)',
  },
  whatIf: {
    commands: ['plan'],
    example: 'swarmtop plan --what-if -- COMMAND',
    help: 'also show which node or zone failures would do more harm after the change',
    summary: 'also simulate failures',
  },
  measure: {
    commands: ['what-if'],
    example: 'swarmtop what-if --measure',
    help: 'log in to the nodes, and check their memory, images and volumes',
    summary: 'also check memory, images and volumes',
  },
  traffic: {
    commands: ['check-network'],
    example: 'swarmtop check-network --traffic',
    help: 'send test packets between temporary containers on all nodes',
    summary: 'send test packets between the nodes',
  },
  image: {
    value: 'IMAGE',
    commands: ['check-network'],
    needs: '--traffic',
    example: `swarmtop check-network --traffic --image ${DEFAULT_PROBE_IMAGE}`,
    valueHint: `an image, as in --image ${DEFAULT_PROBE_IMAGE}`,
    help: `image with BusyBox for these containers (default ${DEFAULT_PROBE_IMAGE})`,
    summary: 'image for the test containers',
  },
  ports: {
    commands: ['check-network'],
    example: 'swarmtop check-network --ports',
    help: 'try the published TCP ports on the nodes',
  },
  skipDrained: {
    commands: ['check-network'],
    example: 'swarmtop check-network --traffic --skip-drained',
    help: 'leave drained nodes out of the check',
  },
  onTrouble: {
    value: 'COMMAND',
    suggestions: { endings: [''] },
    commands: ['watch'],
    example: 'swarmtop watch --on-trouble COMMAND',
    valueHint: "a command, as in --on-trouble 'mail -s swarm ops@example.com'",
    help: 'run this shell command when a problem begins, gets worse or ends',
    summary: 'shell command to run for problems',
  },
  for: {
    value: 'TIME',
    commands: ['watch', 'wait'],
    example: 'swarmtop watch --for 5m',
    help: "0 to 24h. In watch: how long a problem has to last (default 30s). In wait: how long tasks have to run (default 10s, or the service's monitor time if that is longer)",
    summary: 'how long a problem has to last, or tasks have to run',
  },
  timeout: {
    value: 'TIME',
    commands: ['wait'],
    example: 'swarmtop wait NAME --timeout 5m',
    help: 'stop waiting after this time, 1s to 24h (default 10m)',
  },
  retry: {
    value: 'TIME',
    commands: ['watch'],
    needs: 'watch --on-trouble',
    example: 'swarmtop watch --on-trouble COMMAND --retry 1h',
    valueHint: 'a duration, as in --retry 1h',
    help: 'repeat a failed --on-trouble command for this long, and while its problem is open; 0 to 24h (default 24h); 0 sends each alert once',
    summary: 'repeat a failed command for this long',
  },
  heartbeat: {
    value: 'COMMAND',
    suggestions: { endings: [''] },
    commands: ['watch'],
    example: 'swarmtop watch --heartbeat COMMAND',
    valueHint: "a command, as in --heartbeat 'curl -fsS --max-time 10 URL'",
    help: 'run this shell command after each minute, unless a failed alert waits',
    summary: 'shell command to run every minute',
  },
  from: {
    value: 'TIME',
    commands: ['replay', 'report', 'render'],
    example: 'swarmtop report FILE --from 12:00',
    valueHint: 'a time, as in --from 12:30, or for a cast --from 10s',
    help: 'start time. In a cast: a duration from its start, like 10s. In a recording: 12:30, a date with a time, or -15m (before the end)',
    summary: 'start time',
  },
  to: {
    value: 'TIME',
    commands: ['report', 'render'],
    example: 'swarmtop report FILE --to 12:30',
    valueHint: 'a time, as in --to 12:30, or for a cast --to 40s',
    help: 'end time, in the same forms as --from',
    summary: 'end time',
  },
  maxPause: {
    value: 'SECONDS',
    commands: ['render'],
    example: 'swarmtop render demo.cast --max-pause 2s --output demo.gif',
    help: 'shorten the pauses of a cast to this length; a pause is a time in which only clocks and numbers change',
    summary: 'shorten the pauses of a cast',
  },
  showKeys: {
    commands: ['render'],
    example: 'swarmtop render demo.cast --show-keys --output demo.gif',
    help: 'show the pressed keys under the screen',
  },
  font: {
    value: 'FILE',
    suggestions: { endings: ['.ttf', '.otf', '.ttc'] },
    commands: ['render'],
    example: 'swarmtop render demo.tape --font NanumGothic.ttf',
    valueHint: 'a file, as in --font NanumGothic.ttf',
    help: 'TTF, OTF or TTC file for letters that are missing in a GIF or PNG, such as Korean',
    summary: 'font for missing letters in a GIF or PNG',
  },
  fontSize: {
    value: 'PIXELS',
    commands: ['render'],
    example: 'swarmtop render demo.cast --font-size 16 --output demo.gif',
    help: 'size of the letters in a GIF or PNG, 12 to 32; rounded to the nearest available size',
    summary: 'size of the letters in a GIF or PNG',
  },
  scrub: {
    commands: ['export'],
    example: 'swarmtop export FILE --scrub --output COPY',
    help: 'remove names',
  },
  output: {
    letter: 'o',
    value: 'FILE',
    suggestions: { endings: [...RECORDING_ENDINGS, '.gif', '.png', '.svg', '.cast', '.txt'] },
    isRepeatable: true,
    commands: ['export', 'render'],
    example: 'swarmtop render demo.tape --output demo.gif',
    valueHint: 'a file, as in --output demo.gif',
    help: 'write to this file',
  },
  listen: {
    value: 'DIR',
    suggestions: FOLDER,
    commands: ['simulate', 'machine'],
    example: 'swarmtop simulate --listen ./swarm',
    valueHint: 'a folder, as in --listen ./swarm',
    help: "folder for the simulation's sockets (created if missing, private to you)",
    summary: "folder for the simulation's sockets",
  },
  seed: {
    value: 'N',
    commands: [...CONNECTING, 'simulate'],
    needs: 'a simulation',
    example: 'swarmtop --simulate --seed 7',
    help: 'random seed of the simulator (default 1)',
  },
  speed: {
    value: 'X',
    commands: [...CONNECTING, 'simulate', 'render'],
    needs: 'a simulation, or with render CAST',
    example: 'swarmtop --simulate --speed 10',
    help: 'speed of a simulation (--simulate) or of a cast, 0.01 to 1000 (default 1)',
    summary: 'speed of a simulation or a cast',
  },
  ascii: {
    commands: [...LIVE, 'plan', 'what-if', 'check-network', 'replay'],
    ignoredBy: COMMAND_NAMES,
    help: 'ASCII only (default if LC_ALL, LC_CTYPE and LANG do not name UTF-8)',
    summary: 'ASCII only',
  },
  color: {
    isOnByDefault: true,
    commands: [...ON_SCREEN, 'status', 'plan', 'what-if'],
    ignoredBy: COMMAND_NAMES,
    help: 'no colours (also NO_COLOR)',
  },
  printConfig: { commands: LIVE, help: 'print the settings in use and exit' },
  help: {
    letter: 'h',
    commands: ['dashboard'],
    ignoredBy: COMMAND_NAMES,
    help: 'print help for swarmtop or for the command',
  },
  version: { letter: 'v', commands: ['dashboard'], ignoredBy: COMMAND_NAMES, help: 'print the version' },
} as const satisfies Readonly<Record<string, FlagRow>>

export type FlagName = keyof typeof FLAGS

/** `--read-only` for `readOnly` */
export function spellFlag(name: string): string {
  return name.length === 1 ? `-${name}` : `--${name.replace(/[A-Z]/g, letter => `-${letter.toLowerCase()}`)}`
}

/** `--no-color` for a flag that is on by default. */
export function documentedFlag(name: FlagName): string {
  const { isOnByDefault }: FlagRow = FLAGS[name]
  return isOnByDefault ? `--no-${name}` : spellFlag(name)
}

/** `status and export`, `the dashboard` */
export function formatCommands(commands: readonly FlagCommand[]): string {
  const names = commands.map(command => (command === 'dashboard' ? 'the dashboard' : command))
  return [names.slice(0, -1).join(', '), ...names.slice(-1)].filter(Boolean).join(' and ')
}
