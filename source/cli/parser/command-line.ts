import { resolve } from 'node:path'
import { assertNever } from '../../basics/assert-never.ts'
import { suggestWord } from '../../basics/text.ts'
import { DAY_MS, HOUR_MS, MINUTE_MS, SECOND_MS } from '../../basics/time-units.ts'
import type { SimulationOptions, SourceOptions } from '../../connections/find-source.ts'
import type { GivenOptions, RecordOptions } from '../../dashboard/options.ts'
import { MAX_ELECTION_MS } from '../../dashboard/state/lost-quorum.ts'
import { SCENARIO_NAMES } from '../../simulator/scenarios/names.ts'
import { isMachineAction, MAX_SPEED, MIN_SPEED } from '../../swarm/api/simulation.ts'
import { DEFAULT_PROBE_IMAGE, explainInvalidProbeImage } from '../../swarm/rules/images.ts'
import {
  ACTIONS,
  COMMAND_NAMES,
  COMMANDS,
  COMPLETION_SHELLS,
  type CommandName,
  type CommandRow,
  isCommand,
  MANUAL_PAGE_NAMES,
  type ManualPage,
} from './commands.ts'
import { spellFlag } from './flags.ts'
import {
  explainUse,
  type Flags,
  findGiven,
  parseFlags,
  refuseEmpty,
  refuseMisplaced,
  UsageError,
} from './parse-flags.ts'
import type { OutputFormat, ParsedCommand } from './parsed-command.ts'
import { readDuration, readNumber } from './read-amount.ts'

const DEFAULT_SCENARIO = 'quiet-day'

/**
 * Reads the arguments after the program's name. An error is one sentence that names the argument and what to write
 * instead. `environment`: for NO_COLOR.
 */
export function readCommandLine(arguments_: readonly string[], environment: NodeJS.ProcessEnv): ParsedCommand {
  try {
    return parseArguments(arguments_, environment)
  } catch (error) {
    if (error instanceof UsageError) return { kind: 'usage', text: error.message }
    throw error
  }
}

function parseArguments(arguments_: readonly string[], environment: NodeJS.ProcessEnv): ParsedCommand {
  const { own, planned } = separatePlannedCommand(arguments_)
  const parsed = parseFlags(separateScenario(own))
  const { flags, input } = parsed
  const [word, ...operands] = input
  const command = isCommand(word) ? word : null
  if (flags.help) return { kind: 'help', command }
  if (flags.version || command === 'version') return { kind: 'version' }
  if (command === 'help') return readHelp(flags, operands, environment)
  if (command === null && word !== undefined) throw new UsageError(explainUnknown(word, COMMAND_NAMES))
  if (command === 'plan' && (operands.length > 0 || !planned[0])) throw new UsageError(PLAN_USAGE)
  if (command !== null) checkOperands(command, operands)
  if (command === 'completion') return readCompletion(operands)
  if (command === 'manual') return readManual(flags, operands, environment)
  refuseMisplaced(flags, command ?? 'dashboard')
  refuseEmpty(parsed)
  switch (command) {
    case 'simulate':
      return readSimulate(flags, operands)
    case 'replay':
      return readReplay(flags, operands, environment)
    case 'report':
      return readReport(flags, operands)
    case 'export':
      return readExport(flags, operands)
    case 'plan':
      return readPlan(flags, planned, environment)
    case 'wait':
      return readWaitCommand(flags, operands, environment)
    case 'what-if':
      return readWhatIf(flags, operands, environment)
    case 'check-network':
      return readCheckNetwork(flags, operands, environment)
    case 'render':
      return readRender(flags, operands)
    case 'machine':
      return readMachine(flags, operands)
    case null:
    case 'status':
    case 'watch':
      return readLiveCommand(flags, command, environment)
    default:
      return assertNever(command)
  }
}

/** The words after `plan … --` belong to the planned command, even if they look like options of swarmtop. */
function separatePlannedCommand(arguments_: readonly string[]): {
  readonly own: readonly string[]
  readonly planned: readonly string[]
} {
  const end = arguments_.indexOf('--')
  const own = end < 0 ? arguments_ : arguments_.slice(0, end)
  const at = own.indexOf('plan')
  if (at < 0 || own.find(isCommand) !== 'plan') return { own: arguments_, planned: [] }
  // Without this, the first option of the docker command would be reported as an unknown one of swarmtop.
  if (own[at + 1] === 'docker') throw new UsageError(PLAN_USAGE)
  return { own, planned: end < 0 ? [] : arguments_.slice(end + 1) }
}

const PLAN_USAGE = 'plan needs a command after --: swarmtop plan -- docker stack deploy -c stack.yml shop'

function readPlan(flags: Flags, words: readonly string[], environment: NodeJS.ProcessEnv): ParsedCommand {
  return {
    kind: 'plan',
    words,
    format: readFormat(flags),
    hasWhatIf: flags.whatIf === true,
    waitMs: readWait(flags),
    options: readOptions(flags, environment),
  }
}

function readWaitCommand(flags: Flags, names: readonly string[], environment: NodeJS.ProcessEnv): ParsedCommand {
  if (names.includes(''))
    throw new UsageError('One name after wait is empty: name a stack or a service, or leave it out')
  return {
    kind: 'wait',
    names,
    forMs: readDuration('--for', flags.for, { defaultMs: null, minMs: 0, maxMs: DAY_MS }),
    timeoutMs: readDuration('--timeout', flags.timeout, { defaultMs: 10 * MINUTE_MS, minMs: SECOND_MS, maxMs: DAY_MS }),
    // A long interval from the configuration would delay the pipeline.
    options: { ...readOptions(flags, environment), intervalMs: SECOND_MS },
  }
}

function readWhatIf(flags: Flags, words: readonly string[], environment: NodeJS.ProcessEnv): ParsedCommand {
  return {
    kind: 'what-if',
    words,
    format: readFormat(flags),
    measuresMemory: flags.measure === true,
    waitMs: readWait(flags),
    options: readOptions(flags, environment),
  }
}

function readFormat({ json, markdown }: Flags): OutputFormat {
  if (json && markdown) throw new UsageError('Use either --json or --markdown, not both')
  return json ? 'json' : markdown ? 'markdown' : 'text'
}

function readCheckNetwork(flags: Flags, [network]: readonly string[], environment: NodeJS.ProcessEnv): ParsedCommand {
  if (flags.image !== undefined && !flags.traffic) throw new UsageError(explainUse('image'))
  const { image = DEFAULT_PROBE_IMAGE } = flags
  const invalid = explainInvalidProbeImage(image)
  if (invalid !== null) throw new UsageError(invalid)
  return {
    kind: 'check-network',
    network: network ?? null,
    image: flags.traffic ? image : null,
    triesPorts: flags.ports === true,
    skipsDrained: flags.skipDrained === true,
    asJson: flags.json === true,
    waitMs: readWait(flags),
    options: readOptions(flags, environment),
  }
}

/** In `--simulate status`, the second word is a command, not a scenario. */
function separateScenario(arguments_: readonly string[]): readonly string[] {
  return arguments_.map((argument, index) =>
    argument === '--simulate' && isCommand(arguments_[index + 1]) ? '--simulate=' : argument,
  )
}

function readHelp(flags: Flags, [command]: readonly string[], environment: NodeJS.ProcessEnv): ParsedCommand {
  if (command === undefined) return { kind: 'help', command: null }
  if (command === 'dashboard' || isCommand(command)) return { kind: 'help', command }
  if (findManualPage(command) !== undefined) return readManual(flags, [command], environment)
  throw new UsageError(explainUnknown(command, ['dashboard', ...COMMAND_NAMES, ...MANUAL_PAGE_NAMES]))
}

function readManual(flags: Flags, operands: readonly string[], environment: NodeJS.ProcessEnv): ParsedCommand {
  const words = operands.join(' ').match(/\S+/g)
  if (words === null) return { kind: 'manual-list' }
  const [name = '', anchor] = words[0].toLowerCase().split('/')
  const command: CommandRow | null = isCommand(name) ? COMMANDS[name] : null
  const page = command?.page ?? findManualPage(name)
  if (page === undefined || words.length > 1) return { kind: 'manual-search', words }
  return { kind: 'manual', page, anchor: anchor || null, ...readAppearance(flags, environment) }
}

/** Pages link to each other by their file names, so `plan.md` counts too. */
function findManualPage(name: string): ManualPage | undefined {
  const word = name.toLowerCase().replace(/\.md(?:#.*)?$/, '')
  return MANUAL_PAGE_NAMES.find(page => page === word)
}

function explainUnknown(word: string, candidates: readonly string[]): string {
  return `There is no command "${word}": ${suggestCommand(word, candidates)}`
}

function suggestCommand(word: string, candidates: readonly string[]): string {
  const options = FOR_OPERANDS.find(([pattern]) => pattern.test(word))?.[1]
  if (options !== undefined) return `did you mean swarmtop ${options} ${word}?`
  const names: readonly string[] = SCENARIO_NAMES
  if (names.includes(word)) return `did you mean swarmtop --simulate ${word}?`
  return suggestWord(word, candidates, `use ${COMMAND_NAMES.join(', ')}, or no command for the dashboard`)
}

/** Options that are missing before a file or a URL. */
const FOR_OPERANDS: readonly (readonly [operand: RegExp, options: string])[] = [
  [/\.(?:jsonl|gz)$/, 'replay'],
  [/\.(?:tape|cast)$/, 'render'],
  [/\.ya?ml$/, '--simulate'],
  [/^(?:unix|tcp|ssh|https?):\/\//, '--host'],
]

function checkOperands(command: CommandName, given: readonly string[]): void {
  const { operands }: CommandRow = COMMANDS[command]
  if (command === 'render' && given.length === 2)
    throw new UsageError(`render reads one file: did you mean --output ${given[1]}?`)
  if (!operands.at(-1)?.isRepeatable) refuseSurplus(command, given[operands.length])
  const absent = operands.find(({ valueHint }, index) => valueHint !== undefined && (given[index] ?? '') === '')
  if (absent !== undefined) throw new UsageError(`${command} needs ${absent.valueHint}`)
}

function refuseSurplus(command: CommandName, surplus: string | undefined): void {
  if (surplus !== undefined) throw new UsageError(`Unexpected argument "${surplus}": see swarmtop help ${command}`)
}

function readLiveCommand(
  flags: Flags,
  command: 'status' | 'watch' | null,
  environment: NodeJS.ProcessEnv,
): ParsedCommand {
  const given = readOptions(flags, environment)
  const options = command === 'watch' ? { ...given, defaultIntervalMs: WATCH_INTERVAL_MS } : given
  if (flags.printConfig) return { kind: 'print-config', options }
  if (command === 'watch') return readWatch(flags, options)
  return command === 'status'
    ? { kind: 'status', asJson: flags.json === true, waitMs: readWait(flags), options }
    : { kind: 'dashboard', options }
}

/** `watch` runs for months and reports only problems that last. */
const WATCH_INTERVAL_MS = 5000

function readWatch(flags: Flags, options: GivenOptions): ParsedCommand {
  const { onTrouble: command = null, heartbeat = null } = flags
  const forMs = readDuration('--for', flags.for, { defaultMs: 30_000, minMs: 0, maxMs: DAY_MS })
  const retryMs = readDuration('--retry', flags.retry, { defaultMs: DAY_MS, minMs: 0, maxMs: DAY_MS })
  if (flags.retry !== undefined && command === null) throw new UsageError(explainUse('retry'))
  return { kind: 'watch', command, forMs, retryMs, heartbeat, options }
}

/** The default is the duration of the longest election. */
const readWait = ({ wait }: Flags): number =>
  readDuration('--wait', wait, { defaultMs: MAX_ELECTION_MS, minMs: 0, maxMs: MAX_ELECTION_MS })

function readSimulate(flags: Flags, [scenario = DEFAULT_SCENARIO]: readonly string[]): ParsedCommand {
  const directory = readDirectory(flags, 'simulate needs a folder for its sockets: swarmtop simulate --listen ./swarm')
  return { kind: 'simulate', options: readSimulation(flags, scenario), directory }
}

function readMachine(flags: Flags, [word = '', name]: readonly string[]): ParsedCommand {
  const action = word === 'ls' ? 'list' : word
  if (action !== 'list' && !isMachineAction(action)) {
    throw new UsageError(`machine has no action "${action}": use ${ACTIONS.join(', ')}`)
  }
  if (action === 'list') refuseSurplus('machine', name)
  else if (name === undefined) {
    throw new UsageError(`machine ${action} needs the name of a machine: swarmtop machine list --listen DIR shows them`)
  }
  const directory = readDirectory(
    flags,
    `machine needs the folder of the simulation: swarmtop machine ${[action, name].filter(Boolean).join(' ')} --listen ./swarm`,
  )
  if (action === 'list' || name === undefined) return { kind: 'machine-list', directory }
  return { kind: 'machine', action, name, directory }
}

function readDirectory({ listen }: Flags, missing: string): string {
  if (listen === undefined) throw new UsageError(missing)
  return listen
}

function readCompletion([shell = '']: readonly string[]): ParsedCommand {
  // For the completion scripts.
  if (shell === 'contexts') return { kind: 'context-names' }
  const known = COMPLETION_SHELLS.find(name => name === shell)
  if (known !== undefined) return { kind: 'completion', shell: known }
  throw new UsageError(`There are no completions for "${shell}": use ${COMPLETION_SHELLS.join(', ')}`)
}

function readOptions(flags: Flags, environment: NodeJS.ProcessEnv): GivenOptions {
  const record = readRecord(flags)
  const castFile = flags.cast ?? null
  if (record !== null && castFile !== null && resolve(record.file) === resolve(castFile)) {
    throw new UsageError(`--record and --cast can't both write to ${castFile}: use two different files`)
  }
  return {
    source: readSource(flags),
    record,
    castFile,
    bytesPerSecond: readNumber('--max-bytes-per-second', flags.maxBytesPerSecond, {
      defaultValue: null,
      min: 10,
      max: 1_000_000_000,
      unit: 'bytes',
    }),
    intervalMs: readDuration('--interval', flags.interval, { defaultMs: null, minMs: 100, maxMs: HOUR_MS }),
    isReadOnly: flags.readOnly === true,
    ...readAppearance(flags, environment),
  }
}

function readAppearance(flags: Flags, environment: NodeJS.ProcessEnv): Pick<GivenOptions, 'isAscii' | 'hasColour'> {
  return {
    isAscii: flags.ascii === true,
    hasColour: flags.color !== false && (environment.NO_COLOR ?? '') === '',
  }
}

const DEFAULT_RECORD_MIB = 64

function readRecord(flags: Flags): RecordOptions | null {
  const file = flags.record ?? null
  const sizeMib = readNumber('--record-size', flags.recordSize, {
    defaultValue: null,
    min: 1,
    max: 65_536,
    unit: 'MiB',
  })
  const sizeBytes = Math.round((sizeMib ?? DEFAULT_RECORD_MIB) * 1024 * 1024)
  if (file !== null) return { file, sizeBytes, canRaiseSize: sizeMib === null }
  if (sizeMib !== null) throw new UsageError(explainUse('recordSize'))
  return null
}

function readReplay(flags: Flags, [file = '']: readonly string[], environment: NodeJS.ProcessEnv): ParsedCommand {
  const source = { kind: 'recording', file, ...(flags.from !== undefined && { from: flags.from }) } as const
  return { kind: 'dashboard', options: { ...readOptions(flags, environment), source } }
}

function readReport({ from, to }: Flags, [file = '']: readonly string[]): ParsedCommand {
  return { kind: 'report', file, from: from ?? null, to: to ?? null }
}

function readRender(flags: Flags, [file = '']: readonly string[]): ParsedCommand {
  const limits = { defaultMs: null, minMs: 0, maxMs: 1000 * HOUR_MS }
  const [fromMs, toMs] = [readDuration('--from', flags.from, limits), readDuration('--to', flags.to, limits)]
  if (fromMs !== null && toMs !== null && toMs <= fromMs)
    throw new UsageError(`--to must be later than --from ${flags.from}: both are counted from the start of the cast`)
  return {
    kind: 'render',
    file,
    outputs: flags.output ?? [],
    showsKeys: flags.showKeys === true,
    fontFile: flags.font ?? null,
    fontSize: readNumber('--font-size', flags.fontSize, { defaultValue: null, min: 1, max: 1000, unit: 'pixels' }),
    fromMs,
    toMs,
    speed: readSpeed(flags, null),
    maxPauseMs: readDuration('--max-pause', flags.maxPause, { defaultMs: null, minMs: 100, maxMs: HOUR_MS }),
  }
}

function readExport(flags: Flags, [file]: readonly string[]): ParsedCommand {
  const [output, second] = flags.output ?? []
  if (output === undefined) throw new UsageError('export needs an output file: swarmtop export FILE --output COPY')
  if (second !== undefined) throw new UsageError('export writes only one file: remove the second --output')
  const misplaced = findGiven(flags, ['host', 'context', 'simulate', 'seed', 'speed', 'wait'])
  if (file !== undefined && misplaced !== undefined)
    throw new UsageError(`${spellFlag(misplaced)} doesn't work with export FILE: see swarmtop help export`)
  const source: SourceOptions = file === undefined ? readSource(flags) : { kind: 'recording', file }
  return { kind: 'export', source, isScrubbed: flags.scrub === true, output, waitMs: readWait(flags) }
}

function readSource(flags: Flags): SourceOptions {
  const hosts = flags.host ?? []
  const { simulate, context } = flags
  if (simulate === undefined) {
    const misplaced = (['seed', 'speed'] as const).find(name => flags[name] !== undefined)
    if (misplaced !== undefined) throw new UsageError(explainUse(misplaced))
    return { kind: 'engine', hosts, context: context ?? null }
  }
  if (hosts.length > 0 || context !== undefined) {
    throw new UsageError("--simulate doesn't work with --host or --context: swarmtop --simulate quiet-day")
  }
  return { kind: 'simulator', ...readSimulation(flags, simulate || DEFAULT_SCENARIO) }
}

function readSimulation(flags: Flags, scenario: string): SimulationOptions {
  const seed = readNumber('--seed', flags.seed, {
    defaultValue: 1,
    min: 0,
    max: 2 ** 32 - 1,
    unit: '(a whole number)',
    isWhole: true,
  })
  return { scenario, seed, speed: readSpeed(flags, 1) }
}

const readSpeed = <Default extends number | null>({ speed }: Flags, defaultValue: Default): number | Default =>
  readNumber('--speed', speed, { defaultValue, min: MIN_SPEED, max: MAX_SPEED, unit: 'times real time' })
