import { sum } from '../../basics/amounts.ts'
import { newRecord } from '../../basics/objects.ts'
import { assumeReconnected, isReconnecting } from '../../operations/what-if/outage.ts'
import { settle } from '../../simulator/simulator.ts'
import { isLiveTask, isTaskBefore, isTerminalTask, type StoredTask, slotKey } from '../../simulator/state/objects.ts'
import { seedRandom } from '../../simulator/state/random.ts'
import { listObjects, tasksOfService } from '../../simulator/state/store.ts'
import { machineOfNode, type World } from '../../simulator/state/world.ts'
import type { ApiReading } from '../../swarm/api/info.ts'
import { buildCluster } from '../../swarm/cluster/build-cluster.ts'
import type { Cluster } from '../../swarm/cluster/cluster.ts'
import { readNode } from '../../swarm/snapshot/node.ts'
import { readSnapshot } from '../../swarm/snapshot/snapshot.ts'
import { copySwarm, type SwarmCopy } from '../copy-swarm.ts'
import { FIRST_SEED } from '../sample-runs.ts'
import { hasFailedInCopy } from '../service-kinds.ts'
import { keepsFailing } from '../track-services.ts'
import { countRecentFailures } from '../trial.ts'

export type Fork = Pick<SwarmCopy, 'world' | 'swarm'>

/** A swarm before an outage. Its copy never advances: each run gets a fork. */
export type Baseline = Fork & {
  readonly cluster: Cluster
  /** The tasks that an outage can end, one for each slot. They run or start, and are meant to keep running. */
  readonly tasksByService: ReadonlyMap<string, readonly StoredTask[]>
  readonly tasksByNode: ReadonlyMap<string, readonly StoredTask[]>
  /** The tasks in slots that keep failing. They are not among the tasks above. */
  readonly failingTasksByService: ReadonlyMap<string, readonly StoredTask[]>
  /** The nodes that the copy assumes to be Ready. */
  readonly reconnectingIds: readonly string[]
  /** The services with a task that has failed in the last minutes. */
  readonly unstableServiceIds: ReadonlySet<string>
  /** By service ID: a failed task of a paused update in which no task runs. A replacement gets the same spec. */
  readonly failedUpdates: ReadonlyMap<string, StoredTask>
  /** A task without a measurement has the mean of its service, or else 0. */
  readonly memoryBytesOf: (task: StoredTask) => number
  readonly fork: (seed: number) => Fork
}

export function createBaseline(original: ApiReading, memoryByTask: ReadonlyMap<string, number>): Baseline {
  const reading = assumeReconnected(original)
  const cluster = buildCluster(readSnapshot(reading))
  const copy = copySwarm(reading, {}, FIRST_SEED)
  const { world, swarm } = copy
  delete world.chanceLog
  settle(world)
  const failuresBefore = countRecentFailures(swarm)
  const failures = { failures: new Map(), failuresBefore }
  const { working = [], failing = [] } = Object.groupBy(
    listPlacedTasks(copy).filter(({ serviceId }) => cluster.serviceById.get(serviceId)?.kind === 'server'),
    task => (keepsFailing(failures, task) ? 'failing' : 'working'),
  )
  // During a start-first update a slot has two tasks, and the older one serves.
  const tasks = [...new Map(working.toReversed().map(task => [slotKey(task), task])).values()]
  const failedUpdates = findFailedUpdates(copy)
  const meanByService = new Map(
    Object.keys(swarm.services).map(id => {
      const measured = tasksOfService(swarm, id).flatMap(task => memoryByTask.get(task.id) ?? [])
      return [id, Math.round(sum(measured) / Math.max(1, measured.length))]
    }),
  )
  return {
    world,
    swarm,
    cluster,
    tasksByService: Map.groupBy(tasks, ({ serviceId }) => serviceId),
    tasksByNode: Map.groupBy(tasks, ({ nodeId }) => nodeId),
    failingTasksByService: Map.groupBy(failing, ({ serviceId }) => serviceId),
    reconnectingIds: original.nodes.map(readNode).flatMap(node => (isReconnecting(node) ? node.id : [])),
    unstableServiceIds: new Set([...failuresBefore.values()].map(({ last }) => last.serviceId)),
    failedUpdates,
    memoryBytesOf: ({ id, serviceId }) => memoryByTask.get(id) ?? meanByService.get(serviceId) ?? 0,
    fork: createForker({ world, swarm }),
  }
}

/** Uses the tasks as they were read, because the copy continues an update at once. */
const listPlacedTasks = ({ world, swarm, initial }: SwarmCopy): readonly StoredTask[] =>
  listObjects(initial.tasks).filter(
    task =>
      isLiveTask(task) &&
      !isTaskBefore(task, 'assigned') &&
      !isTerminalTask(task) &&
      machineOfNode(world, swarm, task.nodeId)?.power === 'on',
  )

/** The copy repeats only the failures of the last minutes, and an update can stay paused for weeks. */
const findFailedUpdates = ({ swarm }: Fork): Baseline['failedUpdates'] =>
  new Map(
    listObjects(swarm.services).flatMap(({ id, specVersion, updateStatus }) => {
      if (!updateStatus?.state.endsWith('paused')) return []
      const updated = tasksOfService(swarm, id).filter(task => task.specVersion === specVersion)
      const failed = updated.findLast(task => hasFailedInCopy(swarm, task))
      return failed === undefined || updated.some(({ status }) => status.state === 'running') ? [] : [[id, failed]]
    }),
  )

/** With the seed of the copy or of a simulated source, new tasks would get the IDs of existing ones. */
const FORK_SEED_OFFSET = 0x51_0e_52_7f

/** A fork shares the objects that the simulator replaces but never changes. That is much faster than a new copy. */
function createForker({ world, swarm }: Fork): Baseline['fork'] {
  const shared = new Set<unknown>([
    world.images,
    world.estimatedBehaviours,
    ...listObjects(swarm.services),
    ...listObjects(swarm.nodes).flatMap(node => [node, node.description]),
    ...listObjects(swarm.tasks).flatMap(task => [task, task.spec]),
  ])
  const clone = (value: unknown): unknown => {
    if (typeof value !== 'object' || value === null || shared.has(value)) return value
    if (Array.isArray(value)) return value.map(clone)
    const fields = value as Readonly<Record<string, unknown>>
    const cloned: Record<string, unknown> = Object.getPrototypeOf(value) === null ? newRecord() : { ...fields }
    for (const key of Object.keys(fields)) cloned[key] = clone(fields[key])
    return cloned
  }
  return seed => {
    const forked = clone(swarm) as Fork['swarm']
    const rest = clone({ ...world, swarms: {} }) as World
    return {
      swarm: forked,
      world: { ...rest, swarms: { [swarm.key]: forked }, random: seedRandom(seed + FORK_SEED_OFFSET) },
    }
  }
}
