import { formatRoughDuration } from '../../basics/durations.ts'
import { memoize } from '../../basics/memoize.ts'
import { formatList, formatNames } from '../../basics/name-lists.ts'
import { formatCount } from '../../basics/text.ts'
import type { PlannedProblem } from '../../operations/commands/command-plan.ts'
import { explainRollbackOfRun } from '../../operations/consequences/renewal.ts'
import type { Plan } from '../../operations/plan/plan.ts'
import { isLiveTask, isReplicated, type Service, slotKey, type Task } from '../../simulator/state/objects.ts'
import { tasksOfService } from '../../simulator/state/store.ts'
import { formatMountName } from '../../swarm/cluster/local-data.ts'
import { endsByItself, hasEndedUnexpectedly } from '../../swarm/cluster/service-kind.ts'
import { describeTaskEnd } from '../../swarm/cluster/task-end.ts'
import { hasEndedByItself } from '../../swarm/cluster/task-life.ts'
import { isSameSpec } from '../../swarm/rules/same-spec.ts'
import { type Mount, readMounts } from '../../swarm/snapshot/mount.ts'
import type { NodeNames } from '../find-moves.ts'
import { readCluster } from '../read-copy.ts'
import { decideKind, findKindInCopy, readSpec } from '../service-kinds.ts'
import type { CommandRun } from './command-trial.ts'

/** The part of a plan that concerns one service. `before`, `after`: undefined if it does not exist then. */
export type ServiceEffects = Pick<Plan, 'moves' | 'pendingTasks' | 'shortages' | 'updates' | 'missingObjects'> & {
  readonly id: string
  readonly before: Service | undefined
  readonly after: Service | undefined
}

/** `explainUnplaced`: why no node takes the pending tasks of the service; null if the nodes do not show it. */
type ProblemContext = {
  readonly run: CommandRun
  /** The services for which a docker CLI has waited. */
  readonly watchedIds: ReadonlySet<string>
  readonly nodeNames: NodeNames
  readonly explainUnplaced: (serviceId: string) => string | null
}

export function findServiceProblems(effects: ServiceEffects, context: ProblemContext): readonly PlannedProblem[] {
  const causes = [
    ...findUnplacedTasks(effects, context),
    ...findFailingTasks(effects, context.run),
    ...findStoppedUpdate(effects),
  ]
  return [
    ...causes,
    ...findShortage(effects, causes.length > 0),
    ...findRepeatedFailure(effects, context.run),
    ...findDataLeftBehind(effects, context),
    ...findSystemPorts(effects),
    ...findJobRestart(effects),
    ...(causes.length > 0 ? [] : findMisjudgedRun(effects, context)),
  ]
}

const error = (kind: PlannedProblem['kind'], text: string): PlannedProblem => ({ severity: 'error', kind, text })
const warning = (kind: PlannedProblem['kind'], text: string): PlannedProblem => ({ severity: 'warning', kind, text })

function findUnplacedTasks({ id, pendingTasks }: ServiceEffects, context: ProblemContext): readonly PlannedProblem[] {
  const { copy, changedServiceIds } = context.run
  const [pending] = pendingTasks
  if (pending !== undefined) {
    const reason = context.explainUnplaced(id) ?? pending.reason
    return [error('unplaced', `${formatCount(pendingTasks.length, 'task')} without a place: ${reason}`)]
  }
  const tasks = changedServiceIds.has(id) ? tasksOfService(copy.swarm, id) : []
  const count = tasks.filter(task => isLiveTask(task) && task.status.state === 'new').length
  return count === 0 ? [] : [error('unplaced', `${formatCount(count, 'task')} without an address: a network is full`)]
}

function findFailingTasks({ id, moves, missingObjects }: ServiceEffects, run: CommandRun): readonly PlannedProblem[] {
  if (missingObjects.length > 0) {
    const names = formatList(missingObjects.map(({ kind, name }) => `the ${kind} ${name}`))
    return [error('failing', `new tasks can't start without ${names}`)]
  }
  const last = [...run.failedTasks.values()].findLast(({ serviceId }) => serviceId === id)?.status
  if (last === undefined) return []
  const reason = last.error || explainExit(id, run)
  if (moves.some(({ fails }) => fails === 'after')) return [error('failing', `new tasks keep failing: ${reason}`)]
  return moves.some(({ fails }) => fails === 'always')
    ? [warning('failing', `tasks keep failing as now: ${reason}`)]
    : []
}

/** A task without an error has exited with 0: by itself, or because its health check has stopped it. */
function explainExit(id: string, { copy }: CommandRun): string {
  const entry = readCluster(copy, id).serviceById.get(id)
  const last = entry?.slots.flatMap(({ tasks }) => tasks).find(({ state }) => state === 'complete')
  const isUnhealthy = last !== undefined && describeTaskEnd(last, entry?.service ?? null).isProbablyUnhealthy
  return isUnhealthy ? 'probably stopped by their health check' : 'the command ends'
}

/** Swarm's own rollback drops the previous spec. A requested one keeps it. */
function findStoppedUpdate({ updates, after }: ServiceEffects): readonly PlannedProblem[] {
  return updates.flatMap(({ state, message }) => {
    if (state === 'paused' || state === 'rollback_paused') return [error('update', message)]
    return state === 'rollback_completed' && after?.previous === null
      ? [error('update', 'the update fails, and Swarm rolls it back')]
      : []
  })
}

function findShortage({ shortages: [shortage] }: ServiceEffects, isExplained: boolean): readonly PlannedProblem[] {
  if (shortage === undefined) return []
  const { isPermanent, leastRunningAfter, desired, lowestRunning, durationMs } = shortage
  if (isPermanent) {
    const text = `${leastRunningAfter} of ${formatCount(desired, 'task')} running afterwards`
    return [isExplained ? warning('downtime', text) : error('downtime', text)]
  }
  return lowestRunning > 0 ? [] : [warning('downtime', `no task runs for ${formatRoughDuration(durationMs)}`)]
}

/** A deploy of the same file repairs nothing, and overwrites the previous spec like every update. */
function findRepeatedFailure({ id, before, after }: ServiceEffects, run: CommandRun): readonly PlannedProblem[] {
  if (before === undefined || after === undefined || !isSameSpec(before.spec, after.spec)) return []
  const tasks = listInitialTasks(run.copy).get(id) ?? []
  const kind = decideKind(before, () => tasks)
  // For a service that is not meant to keep running, only the last run counts.
  const last = tasks.findLast(({ status }) => hasEndedByItself(status))
  const isFailing = tasks.some(
    task =>
      task.status.state === 'pending' ||
      (hasEndedUnexpectedly(task.status, kind) && (kind === 'server' || task === last)),
  )
  const running = tasks.filter(task => isLiveTask(task) && task.status.state === 'running')
  const replicas = Number(after.spec.Mode?.Replicated?.Replicas ?? 0)
  if (!isFailing || running.length >= replicas || after.previous === before.previous) return []
  const losesRollback = before.previous !== null && !isSameSpec(before.previous.spec, after.previous?.spec)
  return [
    warning('downtime', `only ${running.length} of ${formatCount(replicas, 'task')} running now`),
    ...(losesRollback ? [warning('update', "a rollback can't return to the earlier spec afterwards")] : []),
  ]
}

/** The tasks of the reading, by service ID. */
const listInitialTasks = memoize(({ initial }: CommandRun['copy']) =>
  Map.groupBy(Object.values(initial.tasks), ({ serviceId }) => serviceId),
)

/** Local volumes and paths stay on their node. Only a task that certainly starts without its data is an error. */
function findDataLeftBehind(effects: ServiceEffects, { run, nodeNames }: ProblemContext): readonly PlannedProblem[] {
  const { id, before, after, moves } = effects
  const mounts = mountsOf(before)
  if (mounts.length === 0 || moves.length === 0) return []
  const anonymous = mounts.filter(({ dataAfterMove }) => dataAfterMove === 'task-volume')
  const lost =
    anonymous.length === 0 || moves.every(({ from }) => from === null)
      ? []
      : [warning('data', `its data at ${formatNames(anonymous.map(({ target }) => target))} is deleted with the tasks`)]
  const persistent = mounts.filter(({ dataAfterMove }) => dataAfterMove === 'volume' || dataAfterMove === 'path')
  const placed = findTasksWithData(listInitialTasks(run.copy).get(id) ?? [])
  const dataNodeIds = new Set(placed.map(({ nodeId }) => nodeId))
  if (persistent.length === 0 || dataNodeIds.size === 0) return lost

  const formatNodes = (ids: Iterable<string>) => formatList([...ids].map(one => nodeNames.get(one) ?? one))
  const dropped = persistent.filter(({ source }) => !mountsOf(after).some(mount => mount.source === source))
  if (dropped.length > 0) return [...lost, warning('data', formatStay(dropped, formatNodes(dataNodeIds)))]

  const stayingIds = placed.flatMap(task => {
    const now = run.copy.swarm.tasks[task.id]
    return now !== undefined && isLiveTask(now) ? task.nodeId : []
  })
  const targets = moves.flatMap(({ to }) => (to === null ? [] : [to.map(({ nodeId }) => nodeId)]))
  const possibleIds = new Set([...stayingIds, ...targets.flat()])
  const certainIds = new Set([...stayingIds, ...targets.filter(ids => ids.length === 1).flat()])
  const left = [...dataNodeIds].filter(nodeId => !possibleIds.has(nodeId))
  const mayLeave = [...dataNodeIds].filter(nodeId => !certainIds.has(nodeId))
  const canMove = after !== undefined && isReplicated(after)
  const isElsewhere = (nodeId: string) => canMove && !dataNodeIds.has(nodeId)
  if (left.length > 0 && targets.some(ids => ids.every(isElsewhere)))
    return [...lost, error('data', `starts without its data: ${formatStay(persistent, formatNodes(left))}`)]
  if (mayLeave.length > 0 && targets.flat().some(isElsewhere))
    return [...lost, warning('data', `may start without its data: ${formatStay(persistent, formatNodes(mayLeave))}`)]
  return left.length === 0 ? lost : [...lost, warning('data', formatStay(persistent, formatNodes(left)))]
}

/** The last task with a node of each slot that should run. A task that waits for a place has no node yet. */
function findTasksWithData(tasks: readonly Task[]): readonly Task[] {
  return [...Map.groupBy(tasks, slotKey).values()].flatMap(slotTasks => {
    const placed = slotTasks
      .filter(({ nodeId }) => nodeId !== '')
      .toSorted((one, other) => one.createdAt - other.createdAt)
    return slotTasks.some(isLiveTask) ? (placed.findLast(isLiveTask) ?? placed.at(-1) ?? []) : []
  })
}

const mountsOf = (service: Service | undefined): readonly Mount[] =>
  readMounts(service?.spec.TaskTemplate?.ContainerSpec?.Mounts)

/** `its volume db stays on w1`. */
function formatStay(mounts: readonly Mount[], nodes: string): string {
  const names = formatNames(mounts.map(formatMountName))
  const isVolume = mounts.length === 1 && mounts[0]?.dataAfterMove === 'volume'
  return `its ${isVolume ? 'volume' : 'data in'} ${names} stays on ${nodes}`
}

/** Every update of a job starts a new iteration, even a deploy of the same file. */
function findJobRestart({ before, after }: ServiceEffects): readonly PlannedProblem[] {
  const isRestarted = before?.job != null && after?.job != null && after.job.iteration !== before.job.iteration
  return isRestarted ? [warning('job', 'the job runs again from the start')] : []
}

/**
 * Swarm and the docker CLI take every task that ends for a failure, unless it belongs to a job.
 * Source: docker/cli cli/command/service/progress/progress.go (ServiceProgress)
 */
function findMisjudgedRun(effects: ServiceEffects, { run, watchedIds }: ProblemContext): readonly PlannedProblem[] {
  const { id, after, moves, updates } = effects
  if (after === undefined || !endsByItself(findKindInCopy(run.copy.swarm, id))) return []
  const rollback = updates.length === 0 ? null : explainRollbackOfRun(readSpec(after.spec))
  const isWatched = watchedIds.has(id) && moves.some(({ to }) => to !== null)
  return [
    ...(rollback === null ? [] : [warning('update', rollback)]),
    ...(isWatched ? [warning('update', 'docker may fail or wait for ever when the task completes: add --detach')] : []),
  ]
}

/** Swarm accepts these ports. As ingress ports, they take the traffic of the program that listens there. */
function findSystemPorts({ before, after }: ServiceEffects): readonly PlannedProblem[] {
  const listPorts = (service: Service | undefined) =>
    (service?.spec.EndpointSpec?.Ports ?? []).map(({ PublishedPort, Protocol }) => `${PublishedPort}/${Protocol}`)
  return listPorts(after)
    .filter(port => !listPorts(before).includes(port))
    .flatMap(port => {
      if (SWARM_PORTS.includes(port)) return [error('port', `port ${port} is already in use by Swarm itself`)]
      return port === '22/tcp' ? [warning('port', 'port 22/tcp is usually in use by ssh on the nodes')] : []
    })
}

const SWARM_PORTS = ['2377/tcp', '7946/tcp', '7946/udp', '4789/udp']
