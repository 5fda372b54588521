import { compareNaturally } from '../basics/text.ts'
import { HOUR_MS } from '../basics/time-units.ts'
import { OPERATION_FOR_AVAILABILITY } from '../operations/maintenance/maintenance.ts'
import type {
  MaintenancePlan,
  MaintenancePlanRequest,
  MaintenanceShortage,
} from '../operations/maintenance/maintenance-plan.ts'
import { stopsAllReplicas } from '../operations/maintenance/maintenance-plan.ts'
import type { Operation } from '../operations/operation.ts'
import { gracefulDrain } from '../operations/questions/graceful-drain.ts'
import { isLiveTask, isReplicated } from '../simulator/state/objects.ts'
import { tasksOfNode, tasksOfService } from '../simulator/state/store.ts'
import type { ApiReading } from '../swarm/api/info.ts'
import { STEADY_MS } from '../swarm/cluster/slots/stability.ts'
import { performOnSimulator } from './apply-operation.ts'
import { copySwarm, type SwarmCopy } from './copy-swarm.ts'
import { readCluster } from './read-copy.ts'
import { FIRST_SEED, limitRuns } from './sample-runs.ts'
import { findKindInCopy } from './service-kinds.ts'
import { keepsFailing, latestReplicaCount, type ReplicaHistory } from './track-services.ts'
import { startTrial } from './trial.ts'

/** If all replicas of a service stop, the plan also shows whether a graceful drain avoids that. */
export function planMaintenance(reading: ApiReading, request: MaintenancePlanRequest): MaintenancePlan {
  const plan = sampleMaintenance(reading, request)
  if (request.manner === 'graceful' || !plan.shortages.some(stopsAllReplicas)) return plan
  const { shortages, failing, untriedCount } = sampleMaintenance(reading, { ...request, manner: 'graceful' })
  const down = [...failing, ...shortages.flatMap(({ service, lowestRunning }) => (lowestRunning === 0 ? service : []))]
  const isAvoidable = (one: MaintenanceShortage): boolean =>
    stopsAllReplicas(one) && untriedCount <= plan.untriedCount && !down.includes(one.service)
  return { ...plan, shortages: plan.shortages.map(one => (isAvoidable(one) ? { ...one, isAvoidable: true } : one)) }
}

/**
 * Drains and restores one node after the other in a copy. The machines stay on, because an empty node has no effect on
 * services. Where chance decides, each service gets its worst run.
 */
function sampleMaintenance(reading: ApiReading, request: MaintenancePlanRequest): MaintenancePlan {
  const runs = Array.from({ length: Math.min(MAX_RUNS, 1 + limitRuns(reading).maxRuns) }, (_, index) =>
    simulateMaintenance(copySwarm(reading, {}, FIRST_SEED + index), request),
  )
  const sorted = runs.flatMap(run => run.shortages).toSorted(compareShortages)
  return {
    shortages: [...Map.groupBy(sorted, ({ service }) => service).values()].flatMap(([worst]) => worst ?? []),
    failing: [...new Set(runs.flatMap(run => run.failing))],
    untriedCount: Math.max(...runs.map(run => run.untriedCount)),
  }
}

const MAX_RUNS = 4
/** For one run. */
const MAX_STEPS = 100_000
/** A graceful drain reads all tasks for each node. */
const MAX_READ_TASKS = 100_000

const compareShortages = (one: MaintenanceShortage, other: MaintenanceShortage): number =>
  Number(other.isPermanent) - Number(one.isPermanent) ||
  Number(other.lowestRunning === 0) - Number(one.lowestRunning === 0) ||
  other.awaitedNodes.length - one.awaitedNodes.length ||
  one.lowestRunning / one.desired - other.lowestRunning / other.desired ||
  other.shortMs - one.shortMs ||
  compareNaturally(one.service, other.service)

/** A moment at which this node was empty, and the other nodes had taken all the tasks that they could. */
type Absence = { readonly name: string; readonly at: number }

function simulateMaintenance(copy: SwarmCopy, { nodes, manner }: MaintenancePlanRequest): MaintenancePlan {
  const { world, swarm } = copy
  const trial = startTrial(copy, () => false)
  const recyclingIds = new Set(Object.values(swarm.tasks).flatMap(task => (task.isRecycled ? task.serviceId : [])))
  const perform = (operation: Operation): boolean => {
    const outcome = performOnSimulator(trial.simulator, copy, operation)
    const limits = { latestEndMs: world.now + HOUR_MS, steps: MAX_STEPS - trial.stepCount() }
    return outcome !== null && outcome.kind !== 'refused' && trial.advanceUntilStable(STEADY_MS.tasks, limits)
  }
  const maxNodes = manner === 'graceful' ? MAX_READ_TASKS / Object.keys(swarm.tasks).length : nodes.length
  const absences: Absence[] = []
  const movedIds = new Set<string>()
  let endAt = 0
  for (const node of nodes.slice(0, maxNodes)) {
    const before = swarm.nodes[node.nodeId]?.spec.availability ?? 'active'
    for (const { serviceId } of tasksOfNode(swarm, node.nodeId).filter(isLiveTask)) {
      movedIds.add(serviceId)
      trial.awaitService(serviceId)
    }
    const drain: Operation = { kind: 'drain', ...node }
    if (!(manner === 'graceful' ? listGracefulOperations(copy, node.nodeId) : [drain]).every(perform)) break
    const at = world.now
    trial.simulator.advance(at + STEADY_MS.node - STEADY_MS.tasks)
    if (!perform({ kind: OPERATION_FOR_AVAILABILITY[before], ...node })) break
    absences.push({ name: node.name, at })
    endAt = world.now
  }
  const result = trial.result()
  const servers = [...movedIds].filter(id => findKindInCopy(swarm, id) === 'server')
  const { failing = [], working = [] } = Object.groupBy(
    servers.flatMap(id => result.replicaHistories.get(id) ?? []),
    ({ serviceId }) =>
      tasksOfService(swarm, serviceId).some(task => isLiveTask(task) && keepsFailing(result, task))
        ? 'failing'
        : 'working',
  )
  return {
    shortages: working.flatMap(
      history => findShortage(history, absences, endAt, recyclingIds.has(history.serviceId)) ?? [],
    ),
    failing: failing.map(nameOf),
    untriedCount: nodes.length - absences.length,
  }
}

function listGracefulOperations(copy: SwarmCopy, nodeId: string): readonly Operation[] {
  const cluster = readCluster(copy)
  const entry = cluster.nodeById.get(nodeId)
  return entry === undefined ? [] : gracefulDrain(entry, cluster).sequence.operations
}

/**
 * A global service is meant to leave a drained node, so it counts only while it has no task at all. `isRecycling`: some of
 * its tasks may have been between two runs at the start.
 */
function findShortage(
  history: ReplicaHistory,
  absences: readonly Absence[],
  endAt: number,
  isRecycling: boolean,
): MaintenanceShortage | null {
  const { counts, service } = history
  const [first] = counts
  const usual = isRecycling ? Math.max(first.running, latestReplicaCount(history).running) : first.running
  const needed = Math.min(usual, isReplicated(service) ? first.desired : 1)
  const periods = counts
    .map(({ at, running }, index) => ({ running, from: at, to: Math.min(endAt, counts[index + 1]?.at ?? endAt) }))
    .filter(({ running, from, to }) => running < needed && from < to)
  if (periods.length === 0) return null
  const sumMs = (some: typeof periods): number => some.reduce((ms, { from, to }) => ms + to - from, 0)
  return {
    service: nameOf(history),
    desired: first.desired,
    lowestRunning: Math.min(...periods.map(({ running }) => running)),
    shortMs: sumMs(periods),
    downMs: sumMs(periods.filter(({ running }) => running === 0)),
    awaitedNodes: absences.flatMap(({ name, at }) =>
      periods.some(({ from, to }) => from <= at && at < to) ? name : [],
    ),
    isPermanent: periods.at(-1)?.to === endAt,
  }
}

const nameOf = ({ service }: ReplicaHistory): string => service.spec.Name ?? service.id
