import {
  EXIT_CANNOT_CREATE,
  EXIT_FAILED,
  EXIT_INPUT,
  EXIT_NO_READING,
  EXIT_OK,
  EXIT_USAGE,
  NETWORK_EXIT_CODES,
  PLAN_EXIT_CODES,
  STATUS_EXIT_CODES,
  WAIT_EXIT_CODES,
  WHAT_IF_EXIT_CODES,
} from '../../basics/exit-codes.ts'
import { MACHINE_ACTIONS } from '../../swarm/api/simulation.ts'
import { RECORDING, type Suggestions } from './suggestions.ts'

/** A command without its flags. */
export type CommandRow = {
  /** Each way to write the command, with its help. */
  readonly forms: readonly { readonly usage: string; readonly help: string }[]
  /** For `--help`, the menus of shells and the example, in place of the first `help`. */
  readonly summary?: string
  readonly operands: readonly Operand[]
  readonly exitCodes?: ExitCodes
  readonly example?: string
  readonly page?: ManualPage
}

type Operand = {
  readonly suggestions: Suggestions
  /** The end of the message without it: `a recording: swarmtop replay FILE`. */
  readonly valueHint?: string
  readonly isRepeatable?: true
}

/** `about`: a condition, or another command with the same codes. */
export type ExitCodes = {
  readonly about?: string
  readonly codes: readonly (readonly [code: number, meaning: string])[]
}

/** First operands of `machine`. */
export const ACTIONS = ['list', ...MACHINE_ACTIONS] as const
export const ACTION_LINES: Readonly<Record<(typeof ACTIONS)[number], string>> = {
  list: 'list the machines',
  kill: 'end all processes of the machine; connections to it are refused',
  poweroff: 'cut the power of the machine; connections to it time out',
  stop: 'shut the machine down cleanly',
  start: 'start the machine again',
  cut: 'disconnect the network of the machine',
  heal: 'connect the network of the machine again',
}

export const COMPLETION_SHELLS = ['bash', 'zsh', 'fish'] as const
export type CompletionShell = (typeof COMPLETION_SHELLS)[number]

/** The files of media/docs/, in the order of reading. */
export const MANUAL_PAGES = {
  'how-to': 'everyday jobs, each in one line',
  install: 'install, connect to a swarm, reach its nodes',
  tutorial: 'ten minutes on the simulator',
  lessons: 'five lessons on Swarm, on the simulator',
  screens: 'slots, quorum, problems, logs, CPU and memory',
  keys: 'keys, filters and the configuration',
  operations: 'drain, scale, update, open a shell',
  maintenance: 'upgrade and reboot nodes, one at a time',
  troubleshooting: 'lost quorum, locked managers, expired certificates',
  networks: 'find closed ports and a wrong MTU between nodes',
  recording: 'record, replay and report; make a GIF',
  plan: 'preview a deploy, detect drift',
  'what-if': 'see what the loss of a node or a zone would do',
  scripts: 'status, checks of a deploy, and alerts',
  simulator: 'scenarios, and the docker CLI on a simulated swarm',
  security: 'read-only access, masking, secrets',
  reference: 'names, JSON fields, file formats and limits',
  figures: 'speed, memory and file sizes',
  changelog: 'what to do when you upgrade',
  development: 'run the source and its tests',
} as const
export type ManualPage = keyof typeof MANUAL_PAGES
export const MANUAL_PAGE_NAMES = Object.keys(MANUAL_PAGES) as readonly ManualPage[]

export const COMMANDS = {
  status: {
    forms: [{ usage: '[--json]', help: 'print the state of the swarm and exit' }],
    operands: [],
    exitCodes: {
      codes: [
        [STATUS_EXIT_CODES.healthy, 'healthy'],
        [STATUS_EXIT_CODES.degraded, 'degraded'],
        [STATUS_EXIT_CODES.critical, 'no quorum, a service has no running task, or the root CA has expired'],
        [EXIT_NO_READING, 'no data, or the managers are electing a leader'],
      ],
    },
    example: 'swarmtop status --json',
    page: 'scripts',
  },
  watch: {
    forms: [
      {
        usage: '[--on-trouble COMMAND] [--record FILE]',
        help: 'print a line when a problem has lasted 30 s and when it ends; COMMAND receives the problem as JSON on standard input',
      },
    ],
    summary: 'report problems, for example by mail',
    operands: [],
    example: "swarmtop watch --on-trouble 'mail -s swarm ops@example.com'",
    page: 'scripts',
  },
  wait: {
    forms: [
      {
        usage: 'NAME... [--timeout TIME] [--for TIME]',
        help: 'wait until these stacks and services run as their specs say; use it after a deploy',
      },
    ],
    summary: 'wait until a deploy has worked or failed',
    operands: [
      { suggestions: { words: [] }, valueHint: 'a stack or a service: swarmtop wait NAME', isRepeatable: true },
    ],
    exitCodes: {
      codes: [
        [WAIT_EXIT_CODES.ready, 'all services are ready'],
        [WAIT_EXIT_CODES.failed, "the deploy can't succeed by itself, as after a rollback"],
        [WAIT_EXIT_CODES['timed-out'], 'the timeout has passed'],
        [EXIT_NO_READING, 'no data, or a name matches no stack and no service'],
      ],
    },
    example: 'docker stack deploy --detach -c stack.yml shop && swarmtop wait shop',
    page: 'scripts',
  },
  plan: {
    forms: [
      {
        usage: '[--json|--markdown] -- docker ...',
        help: 'run a docker command on a simulated copy of the swarm, and print what it would change',
      },
    ],
    summary: 'show what a docker command would change',
    operands: [],
    exitCodes: {
      codes: [
        [PLAN_EXIT_CODES.unchanged, 'nothing changes'],
        [PLAN_EXIT_CODES.harmful, 'a change is harmful'],
        [PLAN_EXIT_CODES.changes, 'something changes'],
        [EXIT_NO_READING, 'no data'],
        [PLAN_EXIT_CODES.failed, 'the command failed, or was refused'],
      ],
    },
    example: 'swarmtop plan -- docker stack deploy --prune -c stack.yml shop',
    page: 'plan',
  },
  'what-if': {
    forms: [
      {
        usage: '[NODE|LABEL=VALUE...]',
        help: 'simulate the failure of each node and each zone, and print what would stay down; if you name nodes, they fail together',
      },
    ],
    summary: 'show what happens if a node or a zone fails',
    operands: [{ suggestions: { words: ['zone='] }, isRepeatable: true }],
    exitCodes: {
      codes: [
        [WHAT_IF_EXIT_CODES.survives, 'no simulated failure is harmful'],
        [WHAT_IF_EXIT_CODES.harmful, 'harmful: the quorum is lost, or a service stays down or runs without data'],
        [EXIT_NO_READING, 'no data'],
      ],
    },
    example: 'swarmtop what-if zone=a',
    page: 'what-if',
  },
  'check-network': {
    forms: [
      {
        usage: '[NETWORK] [--traffic] [--ports]',
        help: "compare the overlay network tables of each node with the manager's task list; optionally send test packets and try published ports",
      },
    ],
    summary: 'find tasks that cannot reach each other',
    operands: [{ suggestions: { words: ['ingress'] } }],
    exitCodes: {
      codes: [
        [NETWORK_EXIT_CODES.fine, 'no fault found'],
        [NETWORK_EXIT_CODES.fault, 'a fault was found'],
        [NETWORK_EXIT_CODES['not-tested'], 'not fully tested'],
      ],
    },
    example: 'swarmtop check-network --traffic',
    page: 'networks',
  },
  replay: {
    forms: [{ usage: 'FILE [--from TIME]', help: 'dashboard of a recording' }],
    operands: [{ suggestions: RECORDING, valueHint: 'a recording: swarmtop replay FILE' }],
    exitCodes: {
      about: 'without a terminal: the codes of swarmtop status, for --from or the end',
      codes: [[EXIT_INPUT, "can't read the recording"]],
    },
    example: 'swarmtop replay night.jsonl --from 03:00',
    page: 'recording',
  },
  report: {
    forms: [{ usage: 'FILE [--from TIME] [--to TIME]', help: 'print what happened, as Markdown' }],
    summary: 'print what happened in a recording, as Markdown',
    operands: [{ suggestions: RECORDING, valueHint: 'a recording: swarmtop report FILE' }],
    exitCodes: {
      codes: [
        [EXIT_OK, 'printed'],
        [EXIT_USAGE, '--from or --to is not a time'],
        [EXIT_INPUT, "can't read the recording, or it has no data for this time"],
      ],
    },
    example: 'swarmtop report night.jsonl --from 02:00 --to 03:30',
    page: 'recording',
  },
  export: {
    forms: [
      {
        usage: '[FILE] [--scrub] --output FILE',
        help: 'save a recording or the current swarm; --scrub removes names',
      },
    ],
    operands: [{ suggestions: RECORDING }],
    exitCodes: {
      codes: [
        [EXIT_OK, 'written'],
        [EXIT_NO_READING, 'no data'],
        [EXIT_INPUT, "can't read the recording"],
        [EXIT_CANNOT_CREATE, "can't write the file, or it exists already"],
      ],
    },
    example: 'swarmtop export night.jsonl --scrub --output shared.jsonl',
    page: 'recording',
  },
  render: {
    forms: [
      {
        usage: 'TAPE [--output FILE]...',
        help: 'run a demo tape on the simulator; writes .gif, .png, .svg, .cast and .txt files',
      },
      { usage: 'CAST --output FILE...', help: 'convert a cast to .gif, .png, .svg or .txt' },
    ],
    summary: 'make a GIF or another picture from a tape or a cast',
    operands: [
      { suggestions: { endings: ['.tape', '.cast'] }, valueHint: 'a tape or a cast: swarmtop render demo.tape' },
    ],
    exitCodes: {
      codes: [
        [EXIT_OK, 'written'],
        [EXIT_FAILED, 'the text that the tape waits for did not appear'],
        [EXIT_INPUT, "can't read or write a file, or it is damaged or too large"],
      ],
    },
    example: 'swarmtop render demo.tape --output demo.gif',
    page: 'recording',
  },
  simulate: {
    forms: [
      {
        usage: '[SCENARIO] --listen DIR',
        help: 'run only the simulator, until Ctrl+C; prints MACHINE unix://DIR/MACHINE.sock for each machine, then the word ready; use these URLs with docker -H and --host',
      },
    ],
    summary: 'run only the simulator',
    operands: [{ suggestions: 'scenario' }],
    example: 'swarmtop simulate lost-leader --listen ./swarm',
    page: 'simulator',
  },
  machine: {
    forms: [
      {
        usage: 'ACTION NAME --listen DIR',
        help: `change a machine of the simulation in DIR; ACTION is ${MACHINE_ACTIONS.join(', ')}; NAME can be leader or all`,
      },
      { usage: 'list --listen DIR', help: 'list the machines of the simulation in DIR; ls does the same' },
    ],
    summary: 'list or change the machines of a simulation',
    operands: [
      {
        suggestions: 'action',
        valueHint: `an action (${ACTIONS.join(', ')}): swarmtop machine list --listen ./swarm`,
      },
      { suggestions: 'machine' },
    ],
    exitCodes: {
      codes: [
        [EXIT_OK, 'done'],
        [EXIT_FAILED, 'refused, with the reason'],
        [EXIT_INPUT, 'no simulation runs in DIR'],
      ],
    },
    example: 'swarmtop machine kill node1 --listen ./swarm',
    page: 'simulator',
  },
  completion: {
    forms: [{ usage: COMPLETION_SHELLS.join('|'), help: 'print the completions for your shell' }],
    operands: [
      {
        suggestions: { words: COMPLETION_SHELLS },
        valueHint: `the name of your shell: ${COMPLETION_SHELLS.join(', ')}`,
      },
    ],
    example: 'swarmtop completion fish > ~/.config/fish/completions/swarmtop.fish',
    page: 'install',
  },
  manual: {
    forms: [
      { usage: '[PAGE]', help: 'show a page in $PAGER, or list the pages; a pipe gets Markdown' },
      { usage: 'WORD...', help: 'list the sections that contain all these words' },
      { usage: 'PAGE/SECTION', help: 'show one section from that list' },
    ],
    summary: 'read or search the manual',
    operands: [{ suggestions: { words: MANUAL_PAGE_NAMES }, isRepeatable: true }],
    example: 'swarmtop manual troubleshooting',
  },
  help: {
    forms: [{ usage: '[COMMAND]', help: 'print the options and exit codes of a command, or of the dashboard' }],
    summary: 'print the options and exit codes of a command',
    operands: [{ suggestions: 'topic' }],
  },
  version: {
    forms: [{ usage: '', help: 'print the version' }],
    operands: [],
  },
} as const satisfies Readonly<Record<string, CommandRow>>

export type CommandName = keyof typeof COMMANDS
export const COMMAND_NAMES = Object.keys(COMMANDS) as readonly CommandName[]

export const isCommand = (word: string | undefined): word is CommandName =>
  COMMAND_NAMES.some(command => command === word)
