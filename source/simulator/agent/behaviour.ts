import { isInteger } from '../../basics/exact-json.ts'
import { EXIT_SIGKILL, EXIT_SIGTERM } from '../../basics/exit-codes.ts'
import { MILLISECOND_NS, SECOND_MS } from '../../basics/time-units.ts'
import type { ApiTaskSpec } from '../../swarm/api/task.ts'
import type {
  Container,
  ContainerHealthCheck,
  ContainerLog,
  ContainerSchedule,
  LogLoop,
  TimedLine,
  Workload,
} from '../state/container.ts'
import { behaviourKey, DEFAULT_BEHAVIOUR, type ImageBehaviour } from '../state/images.ts'
import type { CommandOutput } from '../state/machine.ts'
import type { ContainerSpec } from '../state/objects.ts'
import { draw, drawWithin } from '../state/random.ts'
import type { World } from '../state/world.ts'
import { type CommandOutcome, predictCommand } from './commands.ts'

/** Time from the start of a container until it exceeds its memory limit. */
const OUT_OF_MEMORY_MS = [300, 1_500] as const

/**
 * The shortest time between the start and the exit of a container, as an engine reports them. The engine releases the
 * container's network before it reports the exit. The managers therefore almost always see the task running first.
 */
const SHORTEST_RUN_MS = 100

/** Schedules when a container that starts now exits and how its health changes, from its image's behaviour. */
export function scheduleEvents(world: World, workload: Workload, container: Container): ContainerSchedule {
  const { behaviour, assigned } = workload
  const isOverLimit = exceedsMemoryLimit(assigned.spec, behaviour)
  const exit = drawExit(world, workload)
  return {
    ...drawHealth(world, workload, container),
    // A scenario imitates a lack of memory by the exit code of a kill.
    isOutOfMemory: isOverLimit || (exit?.code === EXIT_SIGKILL && behaviour.setByScenario.includes('exit')),
    exitAt: isOverLimit
      ? world.now + drawWithin(world.random, OUT_OF_MEMORY_MS)
      : exit !== null
        ? world.now + Math.max(SHORTEST_RUN_MS, drawWithin(world.random, exit.afterMs))
        : null,
    exitCode: isOverLimit ? EXIT_SIGKILL : (exit?.code ?? 0),
  }
}

function exceedsMemoryLimit({ Resources }: ApiTaskSpec, { memoryBytes }: ImageBehaviour): boolean {
  const limit = Resources?.Limits?.MemoryBytes ?? 0
  return limit > 0 && memoryBytes > limit
}

function drawExit(world: World, { behaviour, assigned }: Workload): ImageBehaviour['exit'] {
  const { exit, exitPattern } = behaviour
  if (exit === null) return null
  if (exitPattern.length === 0) return draw(world.random) < exit.chance ? exit : null
  const key = behaviourKey(assigned)
  const count = world.containerStarts[key] ?? 0
  world.containerStarts[key] = count + 1
  return exitPattern[count % exitPattern.length] === true ? exit : null
}

/**
 * A container never becomes healthy if it stops working before the first successful check, or if too many checks fail
 * before it works.
 */
function drawHealth(
  world: World,
  { behaviour }: Workload,
  { healthCheck }: Container,
): Pick<ContainerSchedule, 'healthyAt' | 'unhealthyAt'> {
  if (healthCheck === null) return { healthyAt: null, unhealthyAt: null }
  if (healthCheck.alwaysFails) return { healthyAt: null, unhealthyAt: world.now + unhealthyAgeMs(healthCheck) }
  const { unhealthy } = behaviour
  const becomesUnhealthy = unhealthy !== null && draw(world.random) < unhealthy.chance
  const worksFromMs = drawWithin(world.random, behaviour.healthyAfterMs)
  const failsFromMs = becomesUnhealthy ? drawWithin(world.random, unhealthy.afterMs) : Number.POSITIVE_INFINITY
  const healthyMs = nextCheckAgeMs(healthCheck, worksFromMs)
  const neverHealthyMs = unhealthyAgeMs(healthCheck)
  if (failsFromMs <= healthyMs || neverHealthyMs < healthyMs)
    return { healthyAt: null, unhealthyAt: world.now + neverHealthyMs }
  return {
    healthyAt: world.now + healthyMs,
    unhealthyAt: becomesUnhealthy ? world.now + unhealthyAgainMs(healthCheck, healthyMs, failsFromMs) : null,
  }
}

/**
 * Reads a service's health check, with the engine's defaults for missing fields. Returns null if the service does not
 * define one: a health check in the image is not simulated, because the content of images is unknown.
 *
 * Source: moby/moby daemon/health.go (defaultProbeInterval …, getProbe)
 */
export function readHealthCheck(value: unknown): ContainerHealthCheck | null {
  if (typeof value !== 'object' || value === null) return null
  const check = value as Readonly<Record<string, unknown>>
  const test: unknown = Array.isArray(check.Test) ? check.Test[0] : undefined
  if (test !== 'CMD' && test !== 'CMD-SHELL') return null
  const failure = predictCheckFailure(check)
  return {
    alwaysFails: failure !== null,
    failure: failure ?? PROGRAM_FAILURE,
    intervalMs: toMilliseconds(check.Interval, 30_000),
    startIntervalMs: toMilliseconds(check.StartInterval, 5_000),
    startPeriodMs: toMilliseconds(check.StartPeriod, 0),
    retries: typeof check.Retries === 'number' && check.Retries > 0 ? check.Retries : 3,
  }
}

/**
 * The container's age at its first health check at or after `ageMs`. Checks run at the start interval during the start
 * period, and at the normal interval after it.
 */
export function nextCheckAgeMs(check: ContainerHealthCheck, ageMs: number): number {
  const { startIntervalMs, intervalMs } = check
  const startChecks = Math.ceil(check.startPeriodMs / startIntervalMs)
  const startCheck = Math.max(1, Math.ceil(ageMs / startIntervalMs))
  if (startCheck <= startChecks) return startCheck * startIntervalMs
  const startedMs = startChecks * startIntervalMs
  return startedMs + Math.max(1, Math.ceil((ageMs - startedMs) / intervalMs)) * intervalMs
}

/** The age at which a container becomes unhealthy if all its checks fail. Failures in the start period do not count. */
export function unhealthyAgeMs(check: ContainerHealthCheck): number {
  const first = nextCheckAgeMs(check, check.startPeriodMs)
  return first + (check.retries - 1) * check.intervalMs
}

/**
 * The age at which a healthy container becomes unhealthy, if all checks from `failsFromMs` on fail. The first
 * successful check, at `healthyMs`, ended its start period.
 */
function unhealthyAgainMs(
  { intervalMs, retries }: ContainerHealthCheck,
  healthyMs: number,
  failsFromMs: number,
): number {
  const passed = Math.max(0, Math.ceil((failsFromMs - healthyMs) / intervalMs) - 1)
  return healthyMs + (passed + retries) * intervalMs
}

/** `null` for a command that succeeds or cannot be simulated. */
function predictCheckFailure({ Test, Timeout }: Readonly<Record<string, unknown>>): CheckFailure | null {
  const [kind, ...words] = (Test as readonly unknown[]).map(String)
  const outcome = predictCommand(kind === 'CMD-SHELL' ? ['sh', '-c', ...words] : words, false)
  if (outcome === null) return null
  const timeoutMs = toMilliseconds(Timeout, 30_000)
  if (outcome.end === null || outcome.end.afterMs > timeoutMs)
    return { exitCode: -1, output: `Health check exceeded timeout (${timeoutMs / SECOND_MS}s)` }
  const output = outcome.lines.map(({ text }) => `${text.replace(/^2> /, '')}\n`).join('')
  return outcome.end.code === 0 ? null : { exitCode: outcome.end.code, output }
}

type CheckFailure = ContainerHealthCheck['failure']

/** For a program that starts too slowly, or stops working. */
const PROGRAM_FAILURE: CheckFailure = { exitCode: 1, output: 'connection refused\n' }

function toMilliseconds(nanoseconds: unknown, defaultMs: number): number {
  return isInteger(nanoseconds) && nanoseconds > 0 ? Math.max(1, Number(nanoseconds) / MILLISECOND_NS) : defaultMs
}

/** Time that a small program needs to start and exit. */
const PROCESS_MS = [5, 30] as const
export const NO_OUTPUT: CommandOutput = { lines: [], loop: null }

/**
 * Returns the behaviour of an image that runs this command, and the command's output. A command that cannot be
 * simulated changes only how a shell image reacts to the stop signal. Settings of the scenario take precedence over the
 * command.
 */
export function behaviourOfCommand(
  image: ImageBehaviour,
  { Command, Args, Init, TTY }: ContainerSpec,
): { readonly behaviour: ImageBehaviour; readonly output: CommandOutput } {
  const words = [...(Command ?? []), ...(Args ?? [])]
  const command = words.length === 0 && image.isShell ? ['sh'] : words
  const outcome = predictCommand(command, TTY === true)
  if (outcome === null && !image.isShell) return { behaviour: image, output: NO_OUTPUT }
  // The kernel ignores a signal to process 1 without a handler. The same signal ends the child of an init.
  const stop =
    Init === true ? { stopMs: DEFAULT_BEHAVIOUR.stopMs, stopCode: EXIT_SIGTERM } : { stopMs: 'ignores-signal' as const }
  const behaviour =
    outcome === null ? { ...image, ...stop } : { ...image, ...REPLACED_BY_COMMAND, ...stop, exit: exitOf(outcome) }
  return { behaviour: { ...behaviour, ...pickFields(image, image.setByScenario) }, output: outcome ?? NO_OUTPUT }
}

const REPLACED_BY_COMMAND = { firstLines: [], lastLines: [], log: null, exitPattern: [] } as const

function exitOf({ end }: CommandOutcome): ImageBehaviour['exit'] {
  const [leastMs, mostMs] = PROCESS_MS
  return end && { chance: 1, afterMs: [end.afterMs + leastMs, end.afterMs + mostMs], code: end.code }
}

function pickFields(image: ImageBehaviour, keys: ImageBehaviour['setByScenario']): Partial<ImageBehaviour> {
  return Object.fromEntries(keys.map(key => [key, image[key]]))
}

/**
 * An engine keeps a local copy for drivers that cannot read their lines back.
 * Source: moby/moby daemon/container/container.go (StartLogger)
 */
function isLogReadable({ LogDriver }: ApiTaskSpec): boolean {
  const name = LogDriver?.Name ?? ''
  return READABLE_LOG_DRIVERS.includes(name) || (name !== 'none' && LogDriver?.Options?.['cache-disabled'] !== 'true')
}

const READABLE_LOG_DRIVERS = ['', 'json-file', 'local', 'journald']

/**
 * Schedules the output of a container. Periodic lines of the image replace the output of the command. `jitterMs` is half
 * the width of the image's interval, so the distance between two lines never leaves this interval.
 */
export function scheduleLog(
  spec: ApiTaskSpec,
  behaviour: ImageBehaviour,
  output: CommandOutput,
  containerId: string,
): ContainerLog {
  const { firstLines, lastLines, log } = behaviour
  const opening = firstLines.map(text => ({ afterMs: 0, text }))
  const commandOutput = insertHostname(output, hostnameOf(spec, containerId))
  return {
    ...(log === null
      ? { firstLines: [...opening, ...commandOutput.lines], loop: commandOutput.loop, jitterMs: 0 }
      : { firstLines: opening, loop: toLogLoop(log), jitterMs: (log.everyMs[1] - log.everyMs[0]) / 2 }),
    lastLines: exceedsMemoryLimit(spec, behaviour) ? [] : lastLines,
    isTty: spec.ContainerSpec?.TTY === true,
    isReadable: isLogReadable(spec),
  }
}

function toLogLoop({ everyMs: [from, to], lines }: NonNullable<ImageBehaviour['log']>): LogLoop | null {
  if (lines.length === 0) return null
  const meanMs = Math.max(1, (from + to) / 2)
  return {
    fromMs: 0,
    periodMs: meanMs * lines.length,
    lines: lines.map((text, index) => ({ afterMs: meanMs * (index + 1), text })),
  }
}

/** The default hostname is the beginning of the container's ID. */
function hostnameOf({ ContainerSpec: { Hostname } = {} }: ApiTaskSpec, containerId: string): string {
  return typeof Hostname === 'string' && Hostname !== '' ? Hostname : containerId.slice(0, 12)
}

function insertHostname({ lines, loop }: CommandOutput, hostname: string): CommandOutput {
  const insert = ({ afterMs, text }: TimedLine) => ({ afterMs, text: text.replaceAll('{hostname}', () => hostname) })
  return { lines: lines.map(insert), loop: loop && { ...loop, lines: loop.lines.map(insert) } }
}
