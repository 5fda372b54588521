import { parseTime } from '../../basics/durations.ts'
import { type ConvertedList, convertList, NOTHING_CONVERTED } from '../../basics/sorted-lists.ts'
import { runToEnd } from '../../basics/steps.ts'
import type { ApiReading } from '../api/info.ts'
import type { ApiNode } from '../api/node.ts'
import type { ApiService } from '../api/service.ts'
import { COPY_LABEL, SCENARIO_ID_LABEL } from '../api/simulation.ts'
import type { ApiTask } from '../api/task.ts'
import type { ClusterVolume } from '../rules/cluster-volumes.ts'
import { DEFAULT_HEARTBEAT_MS } from '../rules/heartbeat.ts'
import { DEFAULT_HISTORY_LIMIT } from '../rules/history-limit.ts'
import { holdsResources } from '../rules/task-states.ts'
import { type Node, readNode } from './node.ts'
import { asCount, asList, asNumber, asObject, asText, asTexts } from './read-field.ts'
import { readService, type Service } from './service.ts'
import { readHeartbeatMs } from './swarm-settings.ts'
import { followTask, readTask, type Task } from './task.ts'
import { readClusterVolume } from './volume.ts'

/** The state of the whole swarm at `takenAt`, as one manager reported it. */
export type Snapshot = {
  /**
   * Milliseconds since 1970 by the clock of the engine that answered (`SystemTime`). Ages are calculated from this
   * time.
   */
  readonly takenAt: number
  readonly clusterId: string
  readonly swarm: {
    readonly version: number
    /** The number of tasks that each slot keeps; negative for all. */
    readonly historyLimit: number
    readonly heartbeatMs: number
    readonly isAutolocked: boolean
  }
  /** The swarm's own object as `docker info` has it, without the join tokens. */
  readonly apiCluster: object
  readonly engineVersion: string
  readonly apiVersion: string
  /** The scenario of a simulation. `''` for a real engine. */
  readonly scenario: string
  /** Distinguishes scenarios with the same name. `''` for a real engine and for a copy. */
  readonly scenarioId: string
  /**
   * The simulation is the copy of a real swarm. Its objects are real, but the data of its nodes' own engines is invented:
   * images, containers and their mounts, volumes, disks and usage.
   */
  readonly isSimulatedCopy: boolean
  /** The root certificates of the swarm as PEM. `''` if the engine does not report them. */
  readonly trustRoot: string
  readonly isRootRotating: boolean
  /** Of the engine that answered. */
  readonly lacksMemoryCgroup: boolean
  /**
   * The engine that answered. `state`: its `LocalNodeState`, or `''`. A manager in the state `error` can still answer:
   * Docker keeps this state until the whole engine is restarted, even after the swarm component has recovered.
   */
  readonly self: { readonly nodeId: string; readonly name: string; readonly address: string; readonly state: string }
  /** `nodes`, `services` and `tasks` are sorted by ID, as in the API. */
  readonly nodes: readonly Node[]
  readonly services: readonly Service[]
  readonly tasks: readonly Task[]
  /** The tasks with the times that their nodes reported. In a cluster, `tasks` has the corrected times. */
  readonly reportedTasks: readonly Task[]
  /** `null` if they are not known. */
  readonly clusterVolumes: readonly ClusterVolume[] | null
  /** Left out if no engine has listed its volumes. */
  readonly nodeVolumes?: ApiReading['nodeVolumes']
}

/**
 * Converts the answers of an engine to a snapshot. All defaults of optional fields are set here. Never throws, even if
 * the answers are invalid: a field of the wrong type gets its default, and objects without an ID or with a duplicate ID
 * are left out. Objects that are identical to those in the reading of `previous` are not converted again.
 * Tasks keep the seen states of `previous`. If that is not the reading before this one, `recall` has to supply them.
 */
export const readSnapshot = (reading: ApiReading, previous?: Snapshot, recall?: (task: Task) => Task): Snapshot =>
  runToEnd(readSnapshotInSteps(reading, previous, recall))

/** Like `readSnapshot`, in steps for `runInSteps`. */
export function* readSnapshotInSteps(
  reading: ApiReading,
  previous?: Snapshot,
  recall?: (task: Task) => Task,
): Generator<undefined, Snapshot> {
  const info = asObject(reading.info)
  const version = asObject(reading.version)
  const swarm = asObject(info.Swarm)
  const cluster = asObject(swarm.Cluster)
  const tasks = yield* readTasks(asList(reading.tasks), previous?.reportedTasks, (raw, last) => {
    const shown = markRequestedStop(raw, reading)
    const task: Task = shown === raw ? readTask(raw) : { ...readTask(shown), isRestarted: true }
    if (recall !== undefined) return recall(task)
    return last === undefined ? task : followTask(last, task, previous?.takenAt ?? 0)
  })
  return {
    takenAt: parseTime(asText(info.SystemTime)),
    clusterId: asText(cluster.ID),
    swarm: {
      version: asCount(asObject(cluster.Version).Index),
      historyLimit: asNumber(
        asObject(asObject(cluster.Spec).Orchestration).TaskHistoryRetentionLimit,
        DEFAULT_HISTORY_LIMIT,
      ),
      heartbeatMs: readHeartbeatMs(cluster.Spec) || DEFAULT_HEARTBEAT_MS,
      isAutolocked: asObject(asObject(cluster.Spec).EncryptionConfig).AutoLockManagers === true,
    },
    apiCluster: cluster,
    engineVersion: asText(info.ServerVersion) || asText(version.Version),
    apiVersion: asText(version.ApiVersion),
    scenario: readScenarioLabel(info.Labels),
    scenarioId: readLabel(info.Labels, SCENARIO_ID_LABEL) ?? '',
    isSimulatedCopy: hasCopyLabel(info.Labels),
    trustRoot: asText(asObject(cluster.TLSInfo).TrustRoot),
    isRootRotating: cluster.RootRotationInProgress === true,
    lacksMemoryCgroup: reportsNoMemoryCgroup(info),
    self: {
      nodeId: asText(swarm.NodeID),
      name: asText(info.Name),
      address: asText(swarm.NodeAddr),
      state: asText(swarm.LocalNodeState),
    },
    nodes: yield* readNodes(asList(reading.nodes), previous?.nodes, readNode),
    services: yield* readServices(asList(reading.services), previous?.services, raw =>
      readService(raw, reading.sharedPaths),
    ),
    tasks,
    reportedTasks: tasks,
    clusterVolumes: readClusterVolumes(reading.clusterVolumes, tasks),
    ...(reading.nodeVolumes && { nodeVolumes: reading.nodeVolumes }),
  }
}

/** Turns the end of a task that the user has restarted into a shutdown, so that it counts as a failure nowhere. */
export function markRequestedStop(task: ApiTask, { restartedTaskIds }: ApiReading): ApiTask {
  if (restartedTaskIds?.includes(task.ID) !== true) return task
  const status = asObject(task.Status)
  const hasEnded = status.State === 'complete' || status.State === 'failed'
  return hasEnded ? { ...task, Status: { ...status, State: 'shutdown', Message: 'shutdown', Err: '' } } : task
}

/** A list without the volume of a task is outdated, or from an API version that has no cluster volumes. */
function readClusterVolumes(raw: ApiReading['clusterVolumes'], tasks: readonly Task[]): Snapshot['clusterVolumes'] {
  if (raw === undefined) return null
  const volumes = raw.map(readClusterVolume)
  const ids = new Set(volumes.map(({ id }) => id))
  const isComplete = tasks.every(task => !holdsResources(task.state) || task.volumes.every(({ id }) => ids.has(id)))
  return isComplete ? volumes : null
}

const readNodes = createListReader<ApiNode, Node>()
const readServices = createListReader<ApiService, Service>()
const readTasks = createListReader<ApiTask, Task>()

/**
 * Creates a reader for lists. It stores for each result the list from which it was made. `convert` gets each new object,
 * and the item that had its ID before.
 */
function createListReader<Raw extends { readonly ID: string }, Item>() {
  const idOf = (raw: Raw) => asText(asObject(raw).ID)
  const origins = new WeakMap<readonly Item[], ConvertedList<Raw, Item>>()
  return function* (
    list: readonly Raw[],
    previous: readonly Item[] | undefined,
    convert: (raw: Raw, last: Item | undefined) => Item,
  ): Generator<undefined, readonly Item[]> {
    const converted = yield* convertList<Raw, Item>(origins.get(previous ?? []) ?? NOTHING_CONVERTED, list, {
      idOf,
      convert,
    })
    origins.set(converted.results, converted)
    return converted.results
  }
}

/** Windows has no cgroups, and limits memory in another way. */
export const reportsNoMemoryCgroup = ({ OSType, MemoryLimit }: ApiReading['info']): boolean =>
  OSType === 'linux' && MemoryLimit === false

/** Simulated engines have a label with the name of their scenario. */
export const readScenarioLabel = (labels: ApiReading['info']['Labels']): string =>
  readLabel(labels, 'swarmtop.simulation') ?? ''

export const hasCopyLabel = (labels: ApiReading['info']['Labels']): boolean =>
  readLabel(labels, COPY_LABEL) !== undefined

const readLabel = (labels: ApiReading['info']['Labels'], name: string): string | undefined =>
  asTexts(labels)
    .find(text => text.startsWith(`${name}=`))
    ?.slice(name.length + 1)
