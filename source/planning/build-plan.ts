import { memoize } from '../basics/memoize.ts'
import { compareNaturally } from '../basics/text.ts'
import { explainUnsafeSettings, isGuardedDatabase } from '../operations/data/unsafe-databases.ts'
import type { Operation } from '../operations/operation.ts'
import type { Plan, PlannedLeaderChange, PlannedShortage, PlannedUpdate } from '../operations/plan/plan.ts'
import type { Risk } from '../operations/risks/risk.ts'
import { withTag } from '../simulator/state/images.ts'
import { isLiveTask, isTaskBefore, type StoredTask, slotKey, type UpdateStatus } from '../simulator/state/objects.ts'
import { tasksOfService } from '../simulator/state/store.ts'
import type { ApiReading } from '../swarm/api/info.ts'
import type { ApiTaskSpec } from '../swarm/api/task.ts'
import { readKeptReplicas } from '../swarm/cluster/stacks.ts'
import { createNodeNames, readNode } from '../swarm/snapshot/node.ts'
import type { Service } from '../swarm/snapshot/service.ts'
import { listVoterIds } from './copied-quorum.ts'
import type { SwarmCopy } from './copy-swarm.ts'
import { findMoves, type NodeNames, type SimulationRuns, toPlannedNode } from './find-moves.ts'
import { findNewSharedData } from './new-shared-data.ts'
import { readCluster, readUpdateState } from './read-copy.ts'
import { readSpec, readStoredService } from './service-kinds.ts'
import type { SimulationRun } from './simulate-operations.ts'
import { measureTaskTimes } from './task-times.ts'
import {
  findLastTasks,
  isCrashLooping,
  isServiceSettled,
  keepsFailing,
  latestReplicaCount,
  measureShortage,
  type ReplicaHistory,
} from './track-services.ts'

/**
 * Builds the plan from the first run. The other runs show what else may happen. `baseline`: the same time without the
 * operations; null if nothing would happen.
 */
export function buildPlan(
  reading: ApiReading,
  operations: readonly Operation[],
  runs: SimulationRuns,
  baseline: SimulationRun | null,
): Plan {
  const [run] = runs
  const nodeNames = createNodeNames(reading.nodes.map(readNode))
  const effects = findMoves(runs, baseline, nodeNames)
  return {
    operations,
    ...effects,
    shortages: findShortages(
      runs,
      baseline,
      new Set([...effects.moves, ...effects.pendingTasks].map(({ serviceId }) => serviceId)),
    ),
    stillFailing: findStillFailing(run, effects.moves),
    assumptions: findUntriedImages(run, effects.moves),
    missingObjects: findMissingObjects(run),
    newSettings: readNewSettings(run),
    sharedData: findNewSharedData(run.copy, effects.moves),
    newDatabaseRisks: findNewDatabaseRisks(run),
    updates: findUpdateResults(runs, baseline),
    quorum: run.quorum,
    leaderChange: findNewLeader(run, nodeNames),
    refusals: run.refused,
    ...(run.blocked !== null && { blocked: run.blocked }),
    end: run.end,
    estimateReason: run.isAnswered ? null : 'the latest data shows no reachable manager',
  }
}

function readNewSettings({ copy, changedServiceIds }: SimulationRun): ReadonlyMap<string, Service> {
  const services = [...changedServiceIds].flatMap(id => copy.swarm.services[id] ?? [])
  return new Map(services.map(service => [service.id, readStoredService(service)]))
}

function findNewDatabaseRisks({ copy }: SimulationRun): readonly Risk[] {
  const created = Object.values(copy.swarm.services).filter(
    ({ id, spec }) => !Object.hasOwn(copy.initial.services, id) && isGuardedDatabase(readSpec(spec)),
  )
  if (created.length === 0) return []
  const after = readCluster(copy)
  return created
    .flatMap(({ id }) => after.serviceById.get(id) ?? [])
    .flatMap(entry => explainUnsafeSettings(entry, after))
}

/** Returns the changed services that keep their tasks, although one of them keeps failing. */
function findStillFailing(run: SimulationRun, moves: Plan['moves']): readonly string[] {
  const { copy, changedServiceIds } = run
  const movedServiceIds = new Set(moves.map(({ serviceId }) => serviceId))
  return [...changedServiceIds].flatMap(id => {
    const isFailing = tasksOfService(copy.swarm, id).some(task => isLiveTask(task) && keepsFailing(run, task))
    return isFailing && !movedServiceIds.has(id) ? [copy.swarm.services[id]?.spec.Name ?? id] : []
  })
}

/** Returns the images of new tasks that the service has never run. The plan assumes that they start. */
function findUntriedImages(
  { copy, changedServiceIds, failuresBefore }: SimulationRun,
  moves: Plan['moves'],
): Plan['assumptions'] {
  const { services, tasks } = copy.initial
  const started = moves.filter(({ to, fails }) => to !== null && (fails === 'never' || fails === 'before'))
  const renewedServiceIds = new Set(started.map(({ serviceId }) => serviceId).filter(id => changedServiceIds.has(id)))
  if (renewedServiceIds.size === 0) return []
  const tasksByImage = Map.groupBy(
    Object.values(tasks).filter(task => !isTaskBefore(task, 'running')),
    ({ spec }) => imageOf(spec),
  )
  return [...renewedServiceIds].flatMap(id => {
    const service = copy.swarm.services[id]
    const image = imageOf(service?.spec.TaskTemplate)
    const tasksWithImage = tasksByImage.get(image) ?? []
    if (service === undefined || tasksWithImage.some(({ serviceId }) => serviceId === id)) return []
    // A stop has deleted the tasks that used the image.
    const before = services[id]?.spec
    if (readKeptReplicas(before?.Labels ?? {}) !== null && imageOf(before?.TaskTemplate) === image) return []
    const failingServiceIds = new Set(
      tasksWithImage.filter(task => isCrashLooping(failuresBefore, task)).map(({ serviceId }) => serviceId),
    )
    const failingServices = [...failingServiceIds].map(other => services[other]?.spec.Name ?? other)
    return [{ serviceId: id, service: service.spec.Name ?? '', image, failingServices }]
  })
}

/** Without a secret or config, tasks fail. Without a network, they stay in the state `new`. */
function findMissingObjects({
  copy: { swarm },
  changedServiceIds,
  failedTasks,
}: SimulationRun): Plan['missingObjects'] {
  const missingIds = new Set([...failedTasks.values()].flatMap(({ status }) => status.missingObjectId ?? []))
  return [...changedServiceIds].flatMap(id => {
    const { Name: service = '', TaskTemplate } = swarm.services[id]?.spec ?? {}
    const { Secrets, Configs } = TaskTemplate?.ContainerSpec ?? {}
    const lacksNetwork = tasksOfService(swarm, id).some(task => isLiveTask(task) && task.status.state === 'new')
    const networks = lacksNetwork ? (TaskTemplate?.Networks ?? []).map(({ Target = '' }) => Target) : []
    return [
      ...(Secrets ?? []).flatMap(({ SecretID = '', SecretName: name = '' }) =>
        missingIds.has(SecretID) ? { serviceId: id, service, kind: 'secret' as const, name } : [],
      ),
      ...(Configs ?? []).flatMap(({ ConfigID = '', ConfigName: name = '' }) =>
        missingIds.has(ConfigID) ? { serviceId: id, service, kind: 'config' as const, name } : [],
      ),
      ...networks.flatMap(name =>
        Object.hasOwn(swarm.networks, name) ? [] : { serviceId: id, service, kind: 'network' as const, name },
      ),
    ]
  })
}

const imageOf = (spec: ApiTaskSpec | undefined): string => withTag(spec?.ContainerSpec?.Image ?? '')

function findUpdateResults(runs: SimulationRuns, baseline: SimulationRun | null): readonly PlannedUpdate[] {
  const { copy, rollbackStarts } = runs[0]
  return Object.values(copy.swarm.services).flatMap((service): readonly PlannedUpdate[] => {
    const { updateStatus: status, id, spec } = service
    const previousStatus = copy.initial.services[id]?.updateStatus ?? null
    const baselineStatus = baseline?.copy.swarm.services[id]?.updateStatus ?? null
    if (status === null || isSameStatus(status, previousStatus) || isSameStatus(status, baselineStatus)) return []
    // After a rollback, a leftover task of the failed update can start another round, which ends as "completed".
    const isRolledBack = status.state === 'completed' && rollbackStarts.get(id) === status.startedAt
    return [
      {
        serviceId: id,
        service: spec.Name ?? '',
        state: isRolledBack ? 'rollback_completed' : RESULTS[readUpdateState(copy, id) ?? status.state],
        message: formatUpdateMessage(runs, id),
      },
    ]
  })
}

function isSameStatus(one: UpdateStatus, other: UpdateStatus | null): boolean {
  return other !== null && one.state === other.state && one.startedAt === other.startedAt
}

const RESULTS = {
  updating: 'unfinished',
  rollback_started: 'unfinished',
  paused: 'paused',
  completed: 'completed',
  rollback_paused: 'rollback_paused',
  rollback_completed: 'rollback_completed',
} as const satisfies Record<UpdateStatus['state'], PlannedUpdate['state']>

/** Replaces the ID of a task with its name, or with `a task` if the runs differ in it. */
function formatUpdateMessage(runs: SimulationRuns, serviceId: string): string {
  const [message = '', ...others] = new Set(
    runs.map(({ copy, failedTasks }) =>
      replaceTaskId(copy.swarm.services[serviceId]?.updateStatus?.message ?? '', failedTasks),
    ),
  )
  return others.length === 0 ? message : message.replace(/\btask \S+$/, 'a task')
}

/** The ID belongs to a simulated task, so it means nothing in the real swarm. */
function replaceTaskId(message: string, tasks: ReadonlyMap<string, StoredTask>): string {
  return message.replace(/\b[0-9a-z]{25}\b/, id => {
    const task = tasks.get(id)
    return task === undefined ? id : `${task.serviceName}.${task.slot}`
  })
}

/** A demoted leader may hand over to any reachable manager. */
function findNewLeader({ copy, leader }: SimulationRun, nodeNames: NodeNames): PlannedLeaderChange | null {
  if (leader.before === leader.after || leader.before === '') return null
  const candidateIds = listVoterIds(copy).filter(id => copy.swarm.nodes[id] !== undefined)
  const [first, ...others] = candidateIds
    .filter(id => id !== leader.before)
    .map(id => toPlannedNode(nodeNames, id))
    .toSorted((one, other) => compareNaturally(one.name, other.name))
  return {
    from: toPlannedNode(nodeNames, leader.before),
    to: leader.after === '' || first === undefined ? null : [first, ...others],
  }
}

/**
 * Returns the services with too few running tasks, for a while or permanently. The longest shortages come first. Those
 * that would also occur without the operations are left out. So are services that no operation changes, unless their ID
 * is in `movedServiceIds`.
 */
function findShortages(
  runs: SimulationRuns,
  baseline: SimulationRun | null,
  movedServiceIds: ReadonlySet<string>,
): readonly PlannedShortage[] {
  const { replicaHistories, changedServiceIds, copy } = runs[0]
  const shortages = [...replicaHistories.values()].flatMap((history): readonly PlannedShortage[] => {
    const { serviceId, service } = history
    if (!changedServiceIds.has(serviceId) && !movedServiceIds.has(serviceId)) return []
    const summaries = runs.map(run => summariseReplicas(run, run.replicaHistories.get(serviceId) ?? history))
    const { desired } = latestReplicaCount(history)
    const leastRunningAfter = Math.min(...summaries.map(summary => summary.running))
    const mostRunningAfter = Math.max(...summaries.map(summary => summary.running))
    const temporaryShortage = {
      lowestRunning: Math.min(...summaries.map(summary => summary.lowestRunning)),
      durationMs: summaries[0]?.durationMs ?? 0,
    }
    const baselineSummary = summariseBaseline(history, baseline)
    const isPermanent =
      runs.some((run, index) => (summaries[index]?.running ?? 0) < desired && !endsDuringUpdate(run, serviceId)) &&
      (leastRunningAfter < baselineSummary.running ||
        desired > baselineSummary.desired ||
        hasLostNewTask(runs[0], serviceId))
    const isTemporary =
      temporaryShortage.durationMs > 0 &&
      !(
        baselineSummary.desired === desired &&
        baselineSummary.durationMs > 0 &&
        baselineSummary.lowestRunning <= temporaryShortage.lowestRunning
      )
    if (!isPermanent && !isTemporary) return []
    const { lowestRunning, durationMs } = isTemporary
      ? temporaryShortage
      : { lowestRunning: leastRunningAfter, durationMs: 0 }
    const name = service.spec.Name ?? ''
    return [
      {
        serviceId,
        service: name,
        desired,
        leastRunningAfter,
        mostRunningAfter,
        isPermanent,
        lowestRunning,
        durationMs,
        ...(isTemporary && findSlowStarters(copy).has(serviceId) && { mayTakeLonger: true }),
      },
    ]
  })
  return shortages.toSorted(
    (one, other) => shortageLengthMs(other) - shortageLengthMs(one) || compareNaturally(one.service, other.service),
  )
}

/** The IDs of the services whose start the copy assumes to be quicker than their tasks suggest. */
const findSlowStarters = memoize(({ initial }: SwarmCopy): ReadonlySet<string> => {
  const tasks = Object.values(initial.tasks)
  const { isStartDiscarded } = measureTaskTimes(tasks)
  const byService = Map.groupBy(tasks, ({ serviceId }) => serviceId)
  return new Set([...byService].flatMap(([id, own]) => (isStartDiscarded(own) ? id : [])))
})

/** A run does not wait for an update that the operations leave alone. Its missing tasks will still start. */
const endsDuringUpdate = ({ copy: { swarm }, end, failures }: SimulationRun, serviceId: string): boolean =>
  end.kind === 'converged' && serviceId in swarm.leaderMemory.updates && !isServiceSettled(swarm, serviceId, failures)

/** Whether a task that the operations have started fails and is not replaced. Its slot may have been empty before, too. */
function hasLostNewTask({ copy, changedServiceIds, failedTasks }: SimulationRun, serviceId: string): boolean {
  const isLost = (task: StoredTask): boolean =>
    failedTasks.has(task.id) && !Object.hasOwn(copy.initial.tasks, task.id) && !isLiveTask(task)
  return changedServiceIds.has(serviceId) && findLastTasks(copy.swarm, serviceId).some(isLost)
}

type ReplicaSummary = {
  readonly desired: number
  readonly running: number
  readonly lowestRunning: number
  readonly durationMs: number
}

function summariseReplicas(run: SimulationRun, history: ReplicaHistory, isFailing = keepsFailing): ReplicaSummary {
  const running = countStableReplicas(run, history, isFailing)
  return { desired: latestReplicaCount(history).desired, running, ...measureShortage(history, running) }
}

function summariseBaseline(history: ReplicaHistory, baseline: SimulationRun | null): ReplicaSummary {
  const baselineHistory = baseline?.replicaHistories.get(history.serviceId)
  if (baseline !== null && baselineHistory !== undefined)
    return summariseReplicas(baseline, baselineHistory, failsAnyway)
  const [{ desired, running }] = history.counts
  return { desired, running, lowestRunning: running, durationMs: 0 }
}

/** The baseline may end before the second crash of a slot. A simulated failure repeats, so the first one is enough. */
const failsAnyway: typeof keepsFailing = (run, task) =>
  keepsFailing(run, task) || run.failures.get(slotKey(task))?.specVersion === task.specVersion

/** Leaves out slots whose task runs now but keeps failing. */
function countStableReplicas(run: SimulationRun, history: ReplicaHistory, isFailing: typeof keepsFailing): number {
  const { running } = latestReplicaCount(history)
  if (run.failures.size + run.failuresBefore.size === 0) return running
  const slots = Map.groupBy(tasksOfService(run.copy.swarm, history.serviceId).filter(isLiveTask), slotKey)
  const failingSlots = [...slots.values()].filter(
    tasks => tasks.some(({ status }) => status.state === 'running') && tasks.every(task => isFailing(run, task)),
  )
  return running - failingSlots.length
}

const shortageLengthMs = ({ isPermanent, durationMs }: PlannedShortage): number =>
  isPermanent ? Number.POSITIVE_INFINITY : durationMs
