import { memoize } from '../basics/memoize.ts'
import { isJsonObject } from '../basics/objects.ts'
import { changedItem, type Groups, type ItemChange, updateGroups } from '../basics/sorted-lists.ts'
import { runToEnd } from '../basics/steps.ts'
import { compareTexts } from '../basics/text.ts'
import type { RecordedService, RecordedState, RecordedTask } from '../recording/line.ts'
import { applyPatch, type Patch } from '../recording/patch.ts'
import { RecordedCollection } from '../recording/recorded-collection.ts'
import { type FindSpec, readRecordedTask, readSwarmInfo, restoreService } from '../recording/recorded-swarm.ts'
import type { ApiInfo } from '../swarm/api/info.ts'
import type { ApiNode } from '../swarm/api/node.ts'
import type { ApiTaskSpec } from '../swarm/api/task.ts'
import type { NodeVolumes } from '../swarm/api/volume.ts'
import { buildCluster, compareServices } from '../swarm/cluster/build-cluster.ts'
import { buildService, dependsOnClock, hasOutdatedKind } from '../swarm/cluster/build-service.ts'
import type { NodeLookup } from '../swarm/cluster/build-slots.ts'
import type { Cluster, ClusterService, ComparableCluster, RememberedTasks } from '../swarm/cluster/cluster.ts'
import { readRecordedVolumes } from '../swarm/cluster/data/node-volumes.ts'
import { rememberTasks } from '../swarm/cluster/data/remembered-tasks.ts'
import { listOutdatedAbsences } from '../swarm/cluster/engines/absent-node.ts'
import { isNotable } from '../swarm/cluster/notable.ts'
import { dateOutdatedSlots } from '../swarm/life/date-tasks.ts'
import { asText } from '../swarm/snapshot/read-field.ts'
import { readService, type Service } from '../swarm/snapshot/service.ts'
import { readSnapshot } from '../swarm/snapshot/snapshot.ts'
import { followTask, type Task } from '../swarm/snapshot/task.ts'

/**
 * Follows the cluster through a recording, for reports. `replace` and `patch` apply the recorded lines. `takeDiff` then
 * rebuilds only the changed parts, because a swarm with ten thousand tasks changes few of them in a second.
 */
export class IncrementalCluster {
  #info: ApiInfo = {}
  #volumes: RecordedState['volumes'] = null
  #nodeVolumes: NodeVolumes | undefined
  readonly #recorded = {
    nodes: new RecordedCollection<ApiNode>(),
    services: new RecordedCollection<RecordedService>(),
    tasks: new RecordedCollection<RecordedTask>(),
    specs: new RecordedCollection<ApiTaskSpec>(),
  }
  /** The keys that patches have touched since the last `takeDiff`. */
  readonly #touched = { nodes: new Set<string>(), services: new Set<string>(), tasks: new Set<string>() }
  readonly #tasks = new Map<string, Task>()
  readonly #services = new Map<string, Service>()
  #tasksByService: Groups<Task> = new Map()
  #tasksByNode: Groups<Task> = new Map()
  readonly #clusterServices = new Map<string, ClusterService>()
  /** The services whose kind can change with time alone, without a patch. */
  readonly #clockDependent = new Set<ClusterService>()
  /** A cluster with only the nodes: no services and no tasks. */
  #nodeCluster: Cluster = buildNodeCluster({}, [])
  /** The IDs of the services, in the order of their names. */
  #serviceOrder: readonly string[] = []
  #notable: readonly ClusterService[] = []
  /** The swarm's info at the last `takeDiff` that returned a diff. */
  #swarmInfo = readSwarmInfo({})
  /** The time of the reading at the last `takeDiff`, even if that returned `null`. */
  #readAt = 0
  readonly #nodeNames = new Map<string, string>()
  #rememberedTasks: RememberedTasks = new Map()

  /** The numbers of nodes and services at the last `takeDiff`. */
  get size(): { readonly nodes: number; readonly services: number } {
    return { nodes: this.#nodeCluster.nodes.length, services: this.#clusterServices.size }
  }

  /** The last known name of each node by its ID, also after its removal. */
  get nodeNames(): ReadonlyMap<string, string> {
    return this.#nodeNames
  }

  /** The nodes, and the services that can have a problem, at the last `takeDiff`. The time is that of the last reading. */
  get troubledParts(): Cluster {
    const { nodes } = this.#nodeCluster.snapshot
    const snapshot = {
      ...this.#nodeCluster.snapshot,
      ...readSwarmInfo(this.#info),
      nodes,
      nodeVolumes: this.#nodeVolumes,
    }
    const services = { services: this.#notable, serviceById: this.#clusterServices }
    return { ...this.#nodeCluster, snapshot, ...services, rememberedTasks: this.#rememberedTasks }
  }

  replace({ info, nodes, services, tasks, specs, volumes }: RecordedState): void {
    this.#info = info
    this.#setVolumes(volumes)
    this.#patchCollection('specs', { is: specs as never })
    this.#patchCollection('nodes', { is: nodes as never })
    this.#patchCollection('services', { is: services as never })
    this.#patchCollection('tasks', { is: tasks as never })
  }

  patch(patch: Patch): void {
    const { info, nodes, services, tasks, specs, volumes } = 'is' in patch ? {} : (patch.set ?? {})
    if (info !== undefined) this.#info = applyPatch(this.#info, info)
    if (volumes !== undefined) this.#setVolumes(applyPatch(this.#volumes, volumes))
    if (specs !== undefined) this.#patchCollection('specs', specs)
    if (nodes !== undefined) this.#patchCollection('nodes', nodes)
    if (services !== undefined) this.#patchCollection('services', services)
    if (tasks !== undefined) this.#patchCollection('tasks', tasks)
  }

  /** Returns the changes since the last call. `null` if no node, service or task was touched. */
  takeDiff(): ClusterDiff | null {
    const { nodes, services, tasks } = this.#touched
    const swarmInfo = readSwarmInfo(this.#info)
    const lastReadAt = this.#readAt
    this.#readAt = swarmInfo.takenAt
    for (const entry of this.#clockDependent)
      if (hasOutdatedKind(entry, swarmInfo.takenAt)) services.add(entry.service.id)
    for (const { id } of listOutdatedAbsences(this.#nodeCluster.nodes, swarmInfo.takenAt)) nodes.add(id)
    if (nodes.size + services.size + tasks.size === 0) return null

    const infoBefore = this.#swarmInfo
    const nodesBefore = this.#nodeCluster
    this.#swarmInfo = swarmInfo
    const hasChangedNodes = nodes.size > 0
    if (hasChangedNodes) {
      this.#nodeCluster = buildNodeCluster(this.#info, [...this.#recorded.nodes.values()])
      for (const { node, name } of this.#nodeCluster.nodes) this.#nodeNames.set(node.id, name)
    }
    const affectedServiceIds = new Set(hasChangedNodes ? [...this.#services.keys(), ...services] : services)
    for (const key of services) this.#updateService(key)
    const taskChanges = [...tasks].sort(compareTexts).flatMap(key => this.#findTaskChange(key, lastReadAt) ?? [])
    for (const id of this.#applyTaskChanges(taskChanges)) affectedServiceIds.add(id)
    this.#applyTaskChanges(this.#dateTasks(taskChanges.map(changedItem)))
    const servicesBefore = this.#rebuildServices(affectedServiceIds)
    const deleted = taskChanges.flatMap(({ before, after }) => (after === null ? (before ?? []) : []))
    this.#rememberedTasks = rememberTasks(this.#rememberedTasks, deleted, lastReadAt, this.#clusterServices)
    if (services.size > 0)
      this.#serviceOrder = [...this.#clusterServices.values()].sort(compareServices).map(({ service }) => service.id)
    this.#notable = this.#serviceOrder.flatMap(id => this.#clusterServices.get(id) ?? []).filter(isNotable)
    const servicesAfter = [...affectedServiceIds].flatMap(id => this.#clusterServices.get(id) ?? [])
    const tasksAfter = taskChanges.flatMap(change => this.#tasks.get(changedItem(change).id) ?? [])
    for (const keys of [nodes, services, tasks]) keys.clear()

    return {
      before: {
        nodeById: nodesBefore.nodeById,
        quorum: nodesBefore.quorum,
        nodes: hasChangedNodes ? nodesBefore.nodes : [],
        services: [...servicesBefore.values()],
        serviceById: servicesBefore,
        snapshot: { ...infoBefore, tasks: taskChanges.flatMap(({ before }) => before ?? []) },
      },
      after: {
        services: servicesAfter,
        serviceById: new Map(servicesAfter.map(entry => [entry.service.id, entry])),
        nodes: hasChangedNodes ? this.#nodeCluster.nodes : [],
        nodeById: this.#nodeCluster.nodeById,
        lastNodeNames: this.#nodeNames,
        rememberedTasks: this.#rememberedTasks,
        quorum: this.#nodeCluster.quorum,
        snapshot: { ...this.#swarmInfo, tasks: tasksAfter, nodeVolumes: this.#nodeVolumes },
      },
    }
  }

  #setVolumes(volumes: RecordedState['volumes']): void {
    this.#volumes = volumes
    const answer = volumes && { Volumes: Object.values(volumes) }
    this.#nodeVolumes = readRecordedVolumes(asText(this.#info.Swarm?.NodeID), answer)
  }

  #patchCollection(name: 'nodes' | 'services' | 'tasks' | 'specs', patch: Patch): void {
    const items = this.#recorded[name]
    if (name !== 'specs') for (const key of items.idsChangedBy(patch)) this.#touched[name].add(key)
    items.patch(patch)
  }

  /** Reads a touched service again. Drops it if its ID is not its key, which happens only in an edited recording. */
  #updateService(key: string): void {
    const recorded = this.#recorded.services.get(key)
    const service = isJsonObject(recorded) ? readService(restoreService(recorded, this.#findSpec)) : null
    if (service?.id === key && key !== '') this.#services.set(key, service)
    else this.#services.delete(key)
  }

  #findTaskChange(key: string, lastReadAt: number): ItemChange<Task> | null {
    const before = this.#tasks.get(key) ?? null
    const recorded = this.#recorded.tasks.get(key)
    const task = isJsonObject(recorded) ? readRecordedTask(recorded, this.#findSpec) : null
    const after = task?.id === key && key !== '' ? task : null
    if (before === null) return after && { before, after }
    return { before, after: after && followTask(before, after, lastReadAt) }
  }

  /** Returns the IDs of the affected services. `changes` must be sorted by task ID. */
  #applyTaskChanges(changes: readonly ItemChange<Task>[]): readonly string[] {
    for (const change of changes) {
      if (change.after === null) this.#tasks.delete(changedItem(change).id)
      else this.#tasks.set(change.after.id, change.after)
    }
    const idOf = ({ id }: Task) => id
    this.#tasksByNode = updateGroups(this.#tasksByNode, changes, ({ nodeId }) => nodeId, idOf).groups
    const { groups, changedKeys } = updateGroups(this.#tasksByService, changes, ({ serviceId }) => serviceId, idOf)
    this.#tasksByService = groups
    return changedKeys
  }

  /** Computes the times of all tasks in the slots of these tasks. Other slots were dated when they last changed. */
  #dateTasks(changed: readonly Task[]): readonly ItemChange<Task>[] {
    const grouped = { tasksByService: this.#tasksByService, tasksByNode: this.#tasksByNode }
    return runToEnd(dateOutdatedSlots(changed, id => this.#services.get(id), grouped))
  }

  readonly #findSpec: FindSpec = key => this.#recorded.specs.get(key)

  /** Returns the previous versions of the services. */
  #rebuildServices(ids: ReadonlySet<string>): Map<string, ClusterService> {
    const previousServices = new Map<string, ClusterService>()
    for (const id of ids) {
      const previous = this.#clusterServices.get(id)
      if (previous !== undefined) {
        previousServices.set(id, previous)
        this.#clockDependent.delete(previous)
      }
      const service = this.#services.get(id)
      const tasks = this.#tasksByService.get(id) ?? []
      const entry = service && buildService(service, tasks, nodeLookupOf(this.#nodeCluster), this.#swarmInfo.takenAt)
      if (entry === undefined) this.#clusterServices.delete(id)
      else this.#clusterServices.set(id, entry)
      if (entry !== undefined && dependsOnClock(entry)) this.#clockDependent.add(entry)
    }
    return previousServices
  }
}

/**
 * The cluster before and after one or more readings. Only nodes, services and tasks that may have changed are listed.
 * Nodes are built without their tasks.
 */
export type ClusterDiff = { readonly before: ComparableCluster; readonly after: ComparableCluster }

const nodeLookupOf = memoize(
  ({ nodes, nodeById }: Cluster): NodeLookup => ({ nodes, nodeById, builtSlots: new WeakMap() }),
)

const buildNodeCluster = (info: ApiInfo, nodes: readonly ApiNode[]): Cluster =>
  buildCluster(readSnapshot({ info, version: {}, nodes, services: [], tasks: [] }))
