import { formatRoughDuration } from '../../basics/durations.ts'
import { memoize } from '../../basics/memoize.ts'
import { formatList } from '../../basics/name-lists.ts'
import { formatCount } from '../../basics/text.ts'
import type { PlannedProblem } from '../../operations/commands/command-plan.ts'
import { explainRollbackOfRun } from '../../operations/consequences/task-replacement.ts'
import { explainUnusedData, listPlaceNames } from '../../operations/data/explain-data-loss.ts'
import { explainEmptiedNodes } from '../../operations/data/explain-planned-data.ts'
import { findDataOfService, selectKeptData } from '../../operations/data/service-data.ts'
import type { Plan } from '../../operations/plan/plan.ts'
import type { Risk } from '../../operations/risks/risk.ts'
import type { RiskKind } from '../../operations/risks/risk-kinds.ts'
import { formatDoubt } from '../../operations/risks/service-risks.ts'
import { findOlderVersions } from '../../operations/secrets/secret-versions.ts'
import { explainMissingSubnet } from '../../simulator/allocator/endpoints.ts'
import { isLiveTask, type StoredService, type StoredTask } from '../../simulator/state/objects.ts'
import { tasksOfService } from '../../simulator/state/store.ts'
import type { Cluster, ClusterNode } from '../../swarm/cluster/cluster.ts'
import { findAllowedNodes } from '../../swarm/cluster/placement/placement.ts'
import { endsByItself } from '../../swarm/cluster/service-kind.ts'
import { hasEndedByItself, isEvicted } from '../../swarm/life/outcome.ts'
import { isSameSpec } from '../../swarm/rules/same-spec.ts'
import { mayBeFix } from '../estimate-behaviours.ts'
import { readCluster } from '../read-copy.ts'
import { decideKind, findKindInCopy, hasFailedAs, readSpec } from '../service-kinds.ts'
import type { CommandRun } from './command-trial.ts'
import { explainCleanExit } from './existing-problems.ts'
import { findRenamedService } from './renamed-services.ts'

/** The part of a plan that concerns one service. `before`, `after`: undefined if it does not exist then. */
export type ServiceEffects = Pick<Plan, 'moves' | 'pendingTasks' | 'shortages' | 'updates' | 'missingObjects'> & {
  readonly id: string
  readonly risks: readonly Risk[]
  readonly before: StoredService | undefined
  readonly after: StoredService | undefined
}

/** `explainUnplaced`: why no node takes the pending tasks of the service; null if the nodes do not show it. */
type ProblemContext = {
  readonly run: CommandRun
  /** The services for which a docker CLI has waited. */
  readonly watchedIds: ReadonlySet<string>
  /** The swarm before the command. */
  readonly cluster: Cluster
  readonly explainUnplaced: (serviceId: string) => string | null
}

/** Words a risk for its place beside the name of its service, with the facts that only the copy shows. */
type RiskFormat = (risk: Risk, effects: ServiceEffects, context: ProblemContext) => PlannedProblem | null

/** Describes the risks of a service as problems, and adds those that only a command can have. Other kinds are left out. */
export function findServiceProblems(effects: ServiceEffects, context: ProblemContext): readonly PlannedProblem[] {
  const describeRisks = (risks: readonly Risk[], format: RiskFormat): readonly PlannedProblem[] =>
    risks.flatMap(risk => withFacts(format(risk, effects, context), risk) ?? [])
  const describe = (kinds: readonly RiskKind[], format: RiskFormat): readonly PlannedProblem[] =>
    describeRisks(
      kinds.flatMap(kind => effects.risks.filter(risk => risk.kind === kind)),
      format,
    )
  const [unplaced] = [
    ...describe(['never-starts', 'pending'], formatPending),
    ...findTasksWithoutAddress(effects, context.run),
  ]
  const [failing] = [
    ...describe(['missing-object'], formatMissingObjects),
    ...describe(['failing'], formatFailing),
    ...findOngoingFailure(effects, context.run),
  ]
  const causes = [unplaced, failing, ...describe(['update-fails'], formatFailedUpdate)].filter(one => one !== undefined)
  const unknownStart = describe(['unknown-start'], risk =>
    warning(risk.weight === 'danger' ? 'downtime' : 'update', clauseOf(risk)),
  )
  const hasOtherCause = causes.some(({ kind, isExisting }) => kind !== 'unplaced' || !isExisting)
  return [
    ...(failing === undefined ? findStartError(effects, context.run) : []),
    ...causes,
    ...describe(['stays-down', 'stays-short'], formatShortage(hasOtherCause ? warning : error)),
    ...describe(['may-stay-down', 'rejected', 'other-system'], warnOf('failing')),
    ...(unknownStart.length > 0 ? unknownStart : describe(['long-outage', 'outage'], formatOutage)),
    ...findRepeatedFailure(effects, context.run),
    ...describe(['loses-rollback'], () => warning('update', "a rollback can't return to the earlier spec afterwards")),
    ...describe(['data-unreadable', 'data-misplaced', 'data-abandoned', 'data-deleted'], formatDataRisk),
    ...describe(['shared-writes', 'tolerated-loss', 'may-miss-data', 'slow-stop'], formatDataRisk),
    ...describe(['image-volume', 'no-volume', 'unsafe-database', 'unchecked-volume'], formatDataRisk),
    ...describe(['old-options'], warnOf('update')),
    ...describeRisks(listDataRisks(effects, context), formatDataRisk).slice(0, 1),
    ...describe(['port-moves'], risk => (risk.weight === 'info' ? null : warning('port', clauseOf(risk)))),
    ...describe(['untied', 'runs-endlessly'], warnOf('update')),
    ...describe(['worker-socket'], warnOf('failing')),
    ...findUndoneRotations(effects),
    ...findSystemPorts(effects),
    ...describe(['runs-again'], () =>
      effects.after?.job ? warning('job', 'the job will run again from the start') : null,
    ),
    ...(causes.length > 0 ? [] : findMisjudgedRun(effects, context)),
    ...describe(['loses-settings'], risk => warning(risk.weight === 'danger' ? 'engine' : 'update', clauseOf(risk))),
  ]
}

const error = (kind: PlannedProblem['kind'], text: string): PlannedProblem => ({ severity: 'error', kind, text })
const warning = (kind: PlannedProblem['kind'], text: string): PlannedProblem => ({ severity: 'warning', kind, text })
const existing = (kind: PlannedProblem['kind'], text: string): PlannedProblem => ({
  ...warning(kind, text),
  isExisting: true,
})

function withFacts(problem: PlannedProblem | null, risk: Risk): PlannedProblem | null {
  const { kind, durationMs = 0, isCertain, harmsStore } = risk
  const facts = { ...(isCertain !== undefined && { isCertain }), ...(harmsStore && { harmsStore }) }
  return problem && { ...problem, risk: { kind, durationMs, ...facts } }
}

const clauseOf = ({ clause, text }: Risk): string => clause ?? text

const warnOf =
  (kind: PlannedProblem['kind']): RiskFormat =>
  risk =>
    warning(kind, clauseOf(risk))

const formatPending: RiskFormat = (_, effects, { explainUnplaced, cluster }) => {
  const { id, pendingTasks } = effects
  const text = `${formatCount(pendingTasks.length, 'task')} can't be scheduled: ${explainUnplaced(id) ?? pendingTasks[0]?.reason}`
  return waitsAsBefore(effects, cluster) ? existing('unplaced', text) : error('unplaced', text)
}

const formatMissingObjects: RiskFormat = (_, { missingObjects }) => {
  const names = missingObjects.map(({ kind, name }) => `the ${kind} ${name}`)
  return error('failing', `new tasks can't start without ${formatList(names)}`)
}

const formatFailing: RiskFormat = (_, { id }, { run }) => {
  const reason = explainLastFailure(id, run)
  return reason === null ? null : error('failing', `new tasks keep failing: ${reason}`)
}

const formatFailedUpdate: RiskFormat = (_, { updates: [update] }) => {
  const isRolledBack = update?.state === 'rollback_completed'
  return error('update', isRolledBack ? 'the update fails, and Swarm rolls it back' : (update?.message ?? ''))
}

const formatShortage =
  (create: typeof error): RiskFormat =>
  ({ isCertain }, { shortages }) => {
    const { leastRunningAfter = 0, desired = 0 } = shortages[0] ?? {}
    const chance = isCertain === false ? 'may have ' : ''
    return create('downtime', `${chance}${leastRunningAfter} of ${formatCount(desired, 'task')} running afterwards`)
  }

const formatOutage: RiskFormat = risk => {
  const { durationMs = 0, maxDurationMs } = risk
  const slow =
    maxDurationMs === undefined ? '' : `, or ${formatRoughDuration(maxDurationMs)} if the old ones stop slowly`
  return warning('downtime', `no task runs for ${formatRoughDuration(durationMs)}${slow}${formatDoubt(risk)}`)
}

const formatDataRisk: RiskFormat = risk => {
  if (risk.kind !== 'data-left') return (risk.harmsStore ? error : warning)('data', clauseOf(risk))
  // New replicas beside running ones have no data to lose.
  return risk.isCertain === undefined ? null : (risk.isCertain ? error : warning)('data', clauseOf(risk))
}

function findTasksWithoutAddress(
  { id }: ServiceEffects,
  { copy, changedServiceIds }: CommandRun,
): readonly PlannedProblem[] {
  const tasks = changedServiceIds.has(id) ? tasksOfService(copy.swarm, id) : []
  const waiting = tasks.filter(task => isLiveTask(task) && task.status.state === 'new')
  if (waiting[0] === undefined) return []
  const reason = explainMissingSubnet(copy.swarm, waiting[0]) ?? 'a network is full'
  const text = `${formatCount(waiting.length, 'task')} without an address: ${reason}`
  const waitedBefore = (listInitialTasks(copy).get(id) ?? []).filter(
    task => isLiveTask(task) && task.status.state === 'new',
  )
  const isAsBefore =
    waitedBefore.length >= tasks.filter(isLiveTask).length &&
    isSameSpec(waitedBefore[0]?.spec.Networks, waiting[0].spec.Networks)
  return [(isAsBefore ? existing : error)('unplaced', text)]
}

/** The same tasks wait for the same reason, and no update of running tasks stops at them. */
function waitsAsBefore({ id, before, after, pendingTasks, updates }: ServiceEffects, cluster: Cluster): boolean {
  const [old, now] = [before, after].map(service => {
    const { Placement, Resources } = service?.spec.TaskTemplate ?? {}
    return [Placement?.Constraints, Placement?.MaxReplicas, Resources?.Reservations]
  })
  const blocksUpdate = updates.some(({ state }) => state === 'unfinished') && cluster.serviceById.get(id)?.running !== 0
  return pendingTasks.every(({ wasPending }) => wasPending) && isSameSpec(old, now) && !blocksUpdate
}

function findOngoingFailure({ id, moves }: ServiceEffects, run: CommandRun): readonly PlannedProblem[] {
  const reason = moves.some(({ fails }) => fails === 'always') ? explainLastFailure(id, run) : null
  return reason === null ? [] : [existing('failing', `tasks keep failing as now: ${reason}`)]
}

/** The error of new tasks that are not tried again, are rolled back, or start on another node. */
function findStartError(
  { id, before, risks }: ServiceEffects,
  { failedTasks, copy }: CommandRun,
): readonly PlannedProblem[] {
  const old = before?.spec.TaskTemplate
  const isNew = (task: StoredTask): boolean =>
    !Object.hasOwn(copy.initial.tasks, task.id) &&
    !isSameSpec([task.spec.ContainerSpec, task.spec.Resources], [old?.ContainerSpec, old?.Resources])
  const failed = [...failedTasks.values()].findLast(
    task => task.serviceId === id && isNew(task) && !isEvicted(task.status),
  )
  if (!failed?.status.error) return []
  const isLasting = risks.some(({ kind }) => ['stays-down', 'stays-short', 'update-fails'].includes(kind))
  return [
    isLasting
      ? error('failing', `new tasks fail: ${failed.status.error}`)
      : warning('failing', `some new tasks fail: ${failed.status.error}`),
  ]
}

function explainLastFailure(id: string, run: CommandRun): string | null {
  const last = [...run.failedTasks.values()].findLast(
    ({ serviceId, status }) => serviceId === id && !isEvicted(status),
  )?.status
  return last === undefined ? null : last.error || explainExit(id, run)
}

function explainExit(id: string, { copy }: CommandRun): string {
  const entry = readCluster(copy, id).serviceById.get(id)
  return explainCleanExit(
    entry?.slots.flatMap(({ tasks }) => tasks).find(({ state }) => state === 'complete'),
    entry?.service ?? null,
  )
}

/** A deploy of the same file repairs nothing, and overwrites the previous spec like every update. */
function findRepeatedFailure({ id, before, after }: ServiceEffects, run: CommandRun): readonly PlannedProblem[] {
  if (
    before === undefined ||
    after === undefined ||
    !isSameSpec(before.spec, after.spec) ||
    mayBeFix(run.copy.swarm, before, after)
  )
    return []
  const tasks = listInitialTasks(run.copy).get(id) ?? []
  const kind = decideKind(before, () => tasks)
  // For a service that is not meant to keep running, only the last run counts.
  const last = tasks.findLast(({ status }) => hasEndedByItself(status))
  const isFailing = tasks.some(
    task => task.status.state === 'pending' || (hasFailedAs(kind, task) && (kind === 'server' || task === last)),
  )
  const running = tasks.filter(task => isLiveTask(task) && task.status.state === 'running')
  const replicas = Number(after.spec.Mode?.Replicated?.Replicas ?? 0)
  if (!isFailing || running.length >= replicas || after.previous === before.previous) return []
  return [existing('downtime', `only ${running.length} of ${formatCount(replicas, 'task')} running now`)]
}

/** The tasks of the reading, by service ID. */
const listInitialTasks = memoize(({ initial }: CommandRun['copy']) =>
  Map.groupBy(Object.values(initial.tasks), ({ serviceId }) => serviceId),
)

/** One line about data is enough: the first of these says most. */
function listDataRisks({ id, after, moves, risks }: ServiceEffects, { run, cluster }: ProblemContext): readonly Risk[] {
  const entry = cluster.serviceById.get(id)
  const data = entry === undefined ? null : findDataOfService(entry, cluster)
  const left = risks
    .filter(({ kind }) => kind === 'data-left')
    .toSorted((one, other) => Number(other.isCertain === true) - Number(one.isCertain === true))
  if (entry === undefined || data === null) return left
  if (after !== undefined)
    return [...left, ...explainEmptiedNodes(selectKeptData(data, readSpec(after.spec), cluster), moves, cluster)]
  const successor = findRenamedService(entry, run)
  const hasData = ({ node }: ClusterNode): boolean => data.nodes.some(({ nodeId }) => nodeId === node.id)
  if (successor !== null && findAllowedNodes(successor, cluster.nodes).every(hasData)) return []
  const present = data.nodes.flatMap(({ name, tasks }) => (tasks > 0 ? name : []))
  const names = present.length > 0 ? present : listPlaceNames(data)
  return explainUnusedData('data-abandoned', data, data.persistentMounts, names)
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

/** A stack file that has not followed a rotation still names the old versions. */
function findUndoneRotations({ before, after }: ServiceEffects): readonly PlannedProblem[] {
  if (before === undefined || after === undefined) return []
  return findOlderVersions(readSpec(before.spec), readSpec(after.spec)).map(({ kind, from, to }) =>
    warning('update', `the ${kind} ${from} is replaced by its older version ${to}`),
  )
}

/** Swarm accepts these ports. As ingress ports, they take the traffic of the program that listens there. */
function findSystemPorts({ before, after }: ServiceEffects): readonly PlannedProblem[] {
  const listPorts = (service: StoredService | undefined) =>
    (service?.spec.EndpointSpec?.Ports ?? []).map(({ PublishedPort, Protocol }) => `${PublishedPort}/${Protocol}`)
  return listPorts(after)
    .filter(port => !listPorts(before).includes(port))
    .flatMap(port => {
      if (SWARM_PORTS.includes(port)) return [error('port', `port ${port} is already in use by Swarm itself`)]
      return port === '22/tcp' ? [warning('port', 'port 22/tcp is usually in use by ssh on the nodes')] : []
    })
}

const SWARM_PORTS = ['2377/tcp', '7946/tcp', '7946/udp', '4789/udp']
