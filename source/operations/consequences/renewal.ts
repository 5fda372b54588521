import { assertNever } from '../../basics/assert-never.ts'
import { formatNames } from '../../basics/name-lists.ts'
import { formatCount } from '../../basics/text.ts'
import type { Cluster, ClusterService } from '../../swarm/cluster/cluster.ts'
import { endsByItself } from '../../swarm/cluster/service-kind.ts'
import { explainStoppedUpdate } from '../../swarm/cluster/update-progress.ts'
import type { Service } from '../../swarm/snapshot/service.ts'
import { type Consequence, danger, guess, info, warning } from './consequence.ts'

/**
 * The consequences of an update that replaces all tasks of the service. `keepsSome`: some tasks may already be as
 * requested, after an earlier update that did not finish. Swarm does not replace them.
 */
export function explainRenewal(entry: ClusterService, cluster: Cluster, keepsSome = false): readonly Consequence[] {
  const { mode } = entry.service
  switch (mode.kind) {
    case 'replicated':
      return [
        ...explainPace(entry, mode.replicas, { keepsSome }),
        ...explainInterruption(entry),
        ...explainUpdatedRun(entry),
        ...explainShortage(entry),
        ...explainRunningUpdate(entry, 'Replaces'),
      ]
    case 'global':
      return explainGlobal(entry, pausedNodes(entry, cluster), keepsSome)
    case 'replicated-job':
      return [info(`The job needs ${formatCount(mode.totalCompletions, 'completion')}`)]
    case 'global-job':
      return [info('The job runs one task on each node')]
    default:
      return assertNever(mode)
  }
}

/** Source: moby/swarmkit manager/orchestrator/global/global.go, which neither adds to nor updates a paused node. */
function explainGlobal(entry: ClusterService, paused: readonly string[], keepsSome: boolean): readonly Consequence[] {
  const tasks = entry.desired - paused.length
  return [
    ...explainPace(entry, tasks, { keepsSome, where: ` on ${formatCount(tasks, 'node')}` }),
    ...(paused.length === 0 ? explainInterruption(entry) : [info(`Skips paused nodes: ${formatNames(paused)}`)]),
    ...explainUpdatedRun(entry),
    ...explainShortage(entry),
    ...explainRunningUpdate(entry, 'Replaces'),
  ]
}

const pausedNodes = ({ slots }: ClusterService, { nodeById }: Cluster): readonly string[] =>
  slots.flatMap(({ liveTask }) => {
    const node = liveTask === null ? undefined : nodeById.get(liveTask.nodeId)
    return node?.node.availability === 'pause' ? [node.name] : []
  })

function explainPace(
  { service }: ClusterService,
  tasks: number,
  { keepsSome, where = '' }: { readonly keepsSome: boolean; readonly where?: string },
): readonly Consequence[] {
  if (tasks === 0) return [info('No tasks to replace')]
  const isStartFirst = service.settings.updateConfig.order === 'start-first'
  const order = isStartFirst ? 'new task starts first' : 'old task stops first'
  return [
    info(
      `Replaces ${keepsSome ? 'up to ' : ''}${formatCount(tasks, 'task')}${where}${formatPace(service, tasks)} (${order})`,
    ),
    ...(isStartFirst
      ? [info(`Needs room for ${formatCount(countAtOnce(service, tasks), 'more task')} during the update`)]
      : []),
  ]
}

/** ` all at once`, ` 2 at a time, 10 s apart`; `''` for a single task. */
function formatPace(service: Service, tasks: number): string {
  if (tasks <= 1) return ''
  const together = countAtOnce(service, tasks)
  if (together === tasks) return ' all at once'
  const { delayMs } = service.settings.updateConfig
  const delay = delayMs === 0 ? '' : `, ${formatDelay(delayMs)} apart`
  return ` ${together === 1 ? 'one' : together} at a time${delay}`
}

/** The number of tasks that are replaced at the same time. */
const countAtOnce = ({ settings }: Service, tasks: number): number =>
  Math.min(settings.updateConfig.parallelism || tasks, tasks)

const formatDelay = (ms: number): string => (ms % 60_000 === 0 ? `${ms / 60_000} min` : `${ms / 1_000} s`)

/**
 * If all running tasks stop at once, the service is down until the new ones run. With a single task this is
 * unavoidable. With several tasks the settings cause it, which is rarely intended.
 */
function explainInterruption({ service, kind, running }: ClusterService): readonly Consequence[] {
  if (kind !== 'server') return []
  if (service.settings.updateConfig.order === 'start-first' || running === 0 || countAtOnce(service, running) < running)
    return []
  return running === 1
    ? [guess(warning(`Down for a moment: the only running task of ${service.name} stops before the new one starts`))]
    : [guess(danger(`All ${running} tasks of ${service.name} are down at the same time until the new ones run`))]
}

/** A new task of a service that is not meant to keep running does its work at once, even if none was due. */
export function explainNewRun({ service, kind, running, desired }: ClusterService): readonly Consequence[] {
  if (!endsByItself(kind) || desired === 0) return []
  const { name } = service
  return [warning(running === 0 ? `Runs ${name} again now` : `Stops the current run of ${name}, and starts a new one`)]
}

function explainUpdatedRun(entry: ClusterService): readonly Consequence[] {
  const run = explainNewRun(entry)
  const rollback = run.length === 0 ? null : explainRollbackOfRun(entry.service)
  return rollback === null ? run : [...run, warning(rollback)]
}

/**
 * Swarm counts every task that ends within the monitor time as failed.
 * Source: moby/swarmkit manager/orchestrator/update/updater.go (Run: failureTriggersAction)
 */
export function explainRollbackOfRun({ settings: { updateConfig } }: Service): string | null {
  return updateConfig.failureAction === 'rollback'
    ? `Swarm rolls the update back if the task completes within ${formatDelay(updateConfig.monitorMs)}: set the failure action to continue`
    : null
}

function explainShortage({ slots, isBelowTarget, running, desired }: ClusterService): readonly Consequence[] {
  if (!isBelowTarget) return []
  const missing = slots.filter(slot => slot.downReason !== null)
  const names = missing.length === 0 ? '' : `, missing ${formatNames(missing.map(({ name }) => name))}`
  const isOngoing =
    missing.length > 0 && missing.every(({ downReason }) => downReason?.kind === 'failing' && downReason.times > 1)
  return [{ ...warning(`Already below target: ${running} of ${desired} running${names}`), isOngoing }]
}

/** Any update clears the status of the previous one, so it also resumes a paused update. */
export function explainRunningUpdate(
  entry: ClusterService,
  effect: 'Replaces' | 'Also resumes',
): readonly Consequence[] {
  const { update } = entry.service
  if (update === null) return []
  switch (update.state) {
    case 'updating':
      return [warning('Replaces the running update. A later rollback goes back to that one.')]
    case 'rollback_started':
      return [warning('Replaces the running rollback')]
    case 'paused':
    case 'rollback_paused':
      return [warning(`${effect} the paused update (${explainStoppedUpdate(entry)})`)]
    case 'completed':
    case 'rollback_completed':
      return []
    default:
      return assertNever(update.state)
  }
}

/** Whether any change of the service stops more of its tasks, because it resumes a paused update. */
export const resumesUpdate = ({ service: { update } }: ClusterService): boolean =>
  update?.state === 'paused' || update?.state === 'rollback_paused'

/**
 * Whether tasks are stopped. Tasks that keep failing run in one reading and not in the next, so the desired number of
 * tasks counts as well. `kept`: the number of tasks that stay.
 */
export const mayReplaceTasks = ({ running, desired }: ClusterService, kept = 0): boolean =>
  Math.max(running, desired) > kept
