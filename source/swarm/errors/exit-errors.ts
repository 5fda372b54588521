import { formatMemory } from '../../basics/amounts.ts'
import { formatDuration } from '../../basics/durations.ts'
import { EXIT_NOT_EXECUTABLE, EXIT_NOT_FOUND } from '../../basics/exit-codes.ts'
import { isSameData } from '../../basics/objects.ts'
import { formatShellCommand } from '../../basics/shell-command.ts'
import { MINUTE_MS } from '../../basics/time-units.ts'
import { findOverbooking, formatOverbookingCauses, type Overbooking } from '../cluster/placement/overbooking.ts'
import { findAllowedNodes, findHeadroom } from '../cluster/placement/placement.ts'
import { UNHEALTHY_ERROR } from '../life/outcome.ts'
import type { Service } from '../snapshot/service.ts'
import { type HealthCheck, shortestHealthCheckMs } from '../snapshot/service-settings.ts'
import type { Task } from '../snapshot/task.ts'
import {
  advise,
  type ErrorStep,
  type Failure,
  type Fix,
  fixWithFlags,
  hasOtherLimit,
  LIMIT_CHANGED,
  runOnNode,
} from './known-error.ts'
import { LOCKED_OUT } from './locked-out.ts'

const KILLED_ERROR = /^task: non-zero exit \(137\)/

/**
 * The ends of a container that ran. For most exit codes, only its log has the cause.
 * Source: moby/moby daemon/cluster/executor/container/controller.go (Start, Wait), errors.go
 */
export const RUN: ErrorStep = {
  name: 'run',
  marker: /^task: non-zero exit/,
  errors: [
    {
      // The engine kills an unhealthy container that ignores the stop signal, so this row wins over the code 137.
      sentence: UNHEALTHY_ERROR,
      cause: explainFailedCheck,
      brief: summariseFailedCheck,
      fixes: ({ task, node, service }) => [
        inspectHealthCheck(task, node),
        ...(wasStarting(task) ? extendStartPeriod(task, service) : []),
      ],
    },
    {
      // An unhealthy program that exits with 0 leaves no error. `listFixes` has the fixes, also for a probable case.
      sentence: /^$/,
      isRuledOut: ({ task }) => task.state !== 'complete' || task.containerEnd?.failedCheck == null,
      cause: explainFailedCheck,
      brief: summariseFailedCheck,
      fixes: () => [],
    },
    {
      // An engine can miss the kernel's notice: moby/moby#38352.
      sentence: KILLED_ERROR,
      isRuledOut: ({ task }) => task.containerEnd?.isOutOfMemory !== false,
      cause: ({ node }) => `It was killed, and ${node} reports no lack of memory`,
      guess: () => 'Usually a user or a program did that',
      fixes: ({ node }) => [
        runOnNode('look', node, 'check whether the kernel killed it', 'journalctl --dmesg --lines 50'),
      ],
    },
    {
      sentence: KILLED_ERROR,
      isRuledOut: failure => failure.task.limit.memoryBytes === 0 || ignoresMemoryLimits(failure),
      cause: ({ task: { limit, containerEnd } }) =>
        containerEnd === undefined
          ? `It probably exceeded its memory limit of ${formatMemory(limit.memoryBytes)}`
          : `It ran out of memory, with a limit of ${formatMemory(limit.memoryBytes)}`,
      fixes: failure => [...raiseMemoryLimit(failure), ...confirmOutOfMemory(failure)],
    },
    {
      sentence: KILLED_ERROR,
      cause: ({ task: { limit, containerEnd }, node }) =>
        `${limit.memoryBytes === 0 ? 'It has no memory limit' : 'Memory cgroups are off'}, so ${node} ran out of memory${containerEnd === undefined ? ', or a program killed it' : ''}`,
      fixes: failure =>
        failure.task.containerEnd === undefined
          ? confirmOutOfMemory(failure)
          : [runOnNode('look', failure.node, 'see what takes the memory', 'docker stats --no-stream')],
    },
    LOCKED_OUT,
    {
      sentence: /^No such container|dockerexec: container destroyed/,
      cause: ({ node }) => `Its container is gone from ${node}: the engine was restarted, or a program removed it`,
      fixes: () => [],
    },
  ],
}

/**
 * The managers reject a task, also a running one, when its node or volume changes.
 * Source: moby/swarmkit manager/orchestrator/constraintenforcer, volumeenforcer
 */
export const PLACEMENT: ErrorStep = {
  name: 'placement',
  marker: null,
  errors: [
    {
      sentence: /^assigned node no longer meets constraints/,
      cause: explainEviction,
      fixes: failure => [advise('other', formatEvictionAdvice(failure))],
    },
    {
      sentence: /^attached to volume which is being drained/,
      cause: () => 'Its cluster volume is being drained',
      fixes: () => [advise('other', 'Make the volume active again with docker volume update --availability active')],
    },
  ],
}

/** A reading has this setting only for the engine that answered. */
function ignoresMemoryLimits({ task, cluster: { snapshot } }: Failure): boolean {
  return snapshot.lacksMemoryCgroup && task.nodeId === snapshot.self.nodeId
}

/** The same sentence is used for a node that has lost CPUs or memory. */
function explainEviction(failure: Failure): string {
  const { task, service, node } = failure
  const overbooking = findOverbookingOf(failure)
  if (overbooking !== null)
    return `At a change of ${node}, Swarm found too many reservations there: it also counts ${formatOverbookingCauses(overbooking)}`
  const { reservation, genericReservations } = task
  const hasReservation = reservation.nanoCpus + reservation.memoryBytes + genericReservations.length > 0
  const hasConstraints = !hasReservation || service === null || service.constraints.length > 0
  const unmet = [
    ...(hasConstraints ? ['no longer met the constraints of the service'] : []),
    ...(hasReservation ? ['no longer had the resources that the task reserves'] : []),
  ]
  return `${node} ${unmet.join(', or ')}`
}

/** Undoing the change of an overbooked node would be one more change. */
function formatEvictionAdvice(failure: Failure): string {
  const [cause] = findOverbookingOf(failure)?.causes ?? []
  if (cause === undefined) return `If its data is there, or no other node fits, undo the change of ${failure.node}`
  return cause.kind === 'job'
    ? `If you no longer need the job ${cause.service.name}, remove it. Docker 29.6 on the managers also ends this`
    : `Make room on ${failure.node} for ${cause.service.name}, or lower its reservation`
}

/** `null` too if the node does not meet the constraints of the service, which explains the rejection by itself. */
export function findOverbookingOf({
  task,
  service,
  cluster,
}: Pick<Failure, 'task' | 'service' | 'cluster'>): Overbooking | null {
  const entry = cluster.nodeById.get(task.nodeId)
  if (entry === undefined || service === null || findAllowedNodes(service, [entry]).length === 0) return null
  const overbooking = findOverbooking(entry, cluster, task.stateAt)
  return overbooking?.endangered.some(other => other.service.id === service.id) ? overbooking : null
}

function explainFailedCheck({ task }: Failure): string {
  return wasStarting(task)
    ? `It never became healthy in ${formatAllowedTime(task.template.healthCheck)} that its health check allows`
    : 'Its health check failed, so the engine stopped it'
}

function summariseFailedCheck({ task }: Failure): string {
  return wasStarting(task)
    ? `never healthy in ${formatAllowedTime(task.template.healthCheck)} that its check allows`
    : 'stopped by its health check'
}

/** Only the engine of the task's node has the results of its health check. */
export function inspectHealthCheck(task: Task, node: string): Fix {
  if (task.containerEnd?.failedCheck != null) return advise('other', 'Correct the health check or the program')
  if (task.containerId === '')
    return advise('other', 'Correct the health check, or give the program a longer start period')
  return {
    effect: 'look',
    instruction: `On ${node}, see why the health check fails`,
    command: formatInspect(task, 'json .State.Health'),
  }
}

/** A task with a health check runs when a check has passed, and a failed task keeps the message of its last state. */
const wasStarting = ({ message }: Task): boolean => message === 'starting'

/** The engine takes missing fields from the image, which a reading does not show. */
const formatAllowedTime = (check: HealthCheck | null): string =>
  check?.intervalMs && check.retries ? `the ${formatDuration(allowedStartMs(check))}` : 'the time'

/** Failed checks count only after the start period. */
const allowedStartMs = (check: HealthCheck | null): number => (check?.startPeriodMs ?? 0) + shortestHealthCheckMs(check)

/** Triples the time, in whole minutes. That slows no start, because the first check that passes ends the period. */
export function extendStartPeriod(
  { template: { healthCheck }, containerEnd }: Task,
  service: Service | null,
): readonly Fix[] {
  const checkCode = containerEnd?.failedCheck?.exitCode
  if (checkCode === EXIT_NOT_FOUND || checkCode === EXIT_NOT_EXECUTABLE) return []
  // An old task keeps its check until the update reaches its slot.
  if (service !== null && !isSameData(service.settings.healthCheck, healthCheck)) return []
  const minutes = Math.ceil((3 * allowedStartMs(healthCheck)) / MINUTE_MS)
  return [fixWithFlags('other', 'If it only starts slowly, give it more time', '--health-start-period', `${minutes}m`)]
}

function confirmOutOfMemory({ task, node }: Failure): readonly Fix[] {
  if (task.containerId === '' || task.containerEnd !== undefined) return []
  return [
    {
      effect: 'look',
      instruction: `On ${node}, check that it ran out of memory`,
      command: formatInspect(task, '.State.OOMKilled'),
    },
  ]
}

const formatInspect = ({ containerId }: Task, field: string): string =>
  formatShellCommand(['docker', 'inspect', '--format', `{{${field}}}`], [containerId.slice(0, 12)])

/** Doubles the limit, if that leaves the node enough for itself. */
export function raiseMemoryLimit(failure: Failure): readonly Fix[] {
  if (hasOtherLimit(failure, 'memoryBytes')) return [LIMIT_CHANGED]
  const { task, node, cluster } = failure
  const mebibytes = Math.ceil((2 * task.limit.memoryBytes) / MEBIBYTE)
  const machine = cluster.nodeById.get(task.nodeId)?.node
  const capacity = machine?.capacity.memoryBytes || Number.POSITIVE_INFINITY
  return mebibytes * MEBIBYTE <= capacity - (machine === undefined ? 0 : findHeadroom(machine).memoryBytes)
    ? [fixWithFlags('other', 'Raise the limit', '--limit-memory', `${mebibytes}M`)]
    : [
        advise(
          'run-elsewhere',
          `Make the program use less memory, or give it a larger node: ${node} has ${formatMemory(capacity)}`,
        ),
      ]
}

const MEBIBYTE = 2 ** 20
