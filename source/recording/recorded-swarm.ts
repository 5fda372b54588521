import { memoize } from '../basics/memoize.ts'
import { isJsonObject } from '../basics/objects.ts'
import type { ItemChange } from '../basics/sorted-lists.ts'
import type { ApiInfo, ApiReading } from '../swarm/api/info.ts'
import type { ApiNode } from '../swarm/api/node.ts'
import type { ApiService, ApiServiceSpec } from '../swarm/api/service.ts'
import type { ApiTask, ApiTaskSpec } from '../swarm/api/task.ts'
import { type Node, readNode } from '../swarm/snapshot/node.ts'
import { readService, type Service } from '../swarm/snapshot/service.ts'
import { readSnapshot, type Snapshot } from '../swarm/snapshot/snapshot.ts'
import { readTask, type Task } from '../swarm/snapshot/task.ts'
import { type TaskDifference, toTaskDifference } from '../swarm/snapshot/task-difference.ts'
import { isClusterVolume } from '../swarm/snapshot/volume.ts'
import type { RecordedService, RecordedServiceSpec, RecordedState, RecordedTask } from './line.ts'
import { applyPatch, type Patch } from './patch.ts'
import { EMPTY_RECORDED_STATE, RECORDED_RESOURCES, type RecordedResource } from './record-state.ts'
import { RecordedCollection } from './recorded-collection.ts'

/** The changes made by a patch. `haveNodesChanged` is also true if a node was added or removed. */
export type SwarmDifference = { readonly tasks: TaskDifference; readonly haveNodesChanged: boolean }

type RecordedContext = {
  readonly snapshot: Pick<Snapshot, 'clusterId' | 'takenAt' | 'swarm'>
  readonly serviceById: ReadonlyMap<string, { readonly service: Service }>
  readonly isSimulated: boolean
}

/** The state of the swarm at one line of a recording. Patches change it in place. */
export class RecordedSwarm {
  #info: ApiReading['info']
  #version: ApiReading['version']
  #nodes: RecordedCollection<ApiNode>
  #services: RecordedCollection<RecordedService>
  #tasks: RecordedCollection<RecordedTask>
  #specs: RecordedCollection<ApiTaskSpec>
  #otherResources: OtherResources
  #context: RecordedContext | null = null
  #serviceById: RecordedContext['serviceById'] | null = null

  constructor(state: RecordedState) {
    const { info, version, nodes, services, tasks, specs, ...otherResources } = state
    this.#info = info
    this.#version = version
    this.#nodes = new RecordedCollection(nodes)
    this.#services = new RecordedCollection(services)
    this.#tasks = new RecordedCollection(tasks)
    this.#specs = new RecordedCollection(specs)
    this.#otherResources = otherResources
  }

  copy(): RecordedSwarm {
    const copy = new RecordedSwarm(EMPTY_RECORDED_STATE)
    copy.#info = this.#info
    copy.#version = this.#version
    copy.#nodes = this.#nodes.copy()
    copy.#services = this.#services.copy()
    copy.#tasks = this.#tasks.copy()
    copy.#specs = this.#specs.copy()
    copy.#otherResources = this.#otherResources
    return copy
  }

  /** The number of objects, as a measure of what a copy costs. */
  get size(): number {
    return this.#nodes.size + this.#services.size + this.#tasks.size + this.#specs.size
  }

  get otherResources(): OtherResources {
    return this.#otherResources
  }

  toState(): RecordedState {
    return {
      info: this.#info,
      version: this.#version,
      nodes: this.#nodes.toCollection(),
      services: this.#services.toCollection(),
      tasks: this.#tasks.toCollection(),
      specs: this.#specs.toCollection(),
      ...this.#otherResources,
    }
  }

  toReading(): ApiReading {
    // Older recordings do not mark cluster volumes, so a list without any does not prove that there were none.
    const clusterVolumes = Object.values(this.#otherResources.volumes ?? {}).filter(isClusterVolume)
    return {
      info: this.#info,
      version: this.#version,
      nodes: [...this.#nodes.values()],
      services: Array.from(this.#services.values(), service => restoreService(service, this.#findSpec)),
      tasks: Array.from(this.#tasks.values(), task => restoreTask(task, this.#findSpec)),
      ...(clusterVolumes.length > 0 && { clusterVolumes }),
    }
  }

  /**
   * The data that the task history needs about the swarm. Much faster than building a whole cluster from the reading.
   */
  context(): RecordedContext {
    this.#serviceById ??= new Map(
      Array.from(this.#services.values(), service => {
        const read = readServiceCached(restoreService(service, this.#findSpec))
        return [read.id, { service: read }]
      }),
    )
    if (this.#context === null) {
      const { clusterId, takenAt, swarm, scenario } = readSwarmInfo(this.#info)
      this.#context = {
        snapshot: { clusterId, takenAt, swarm },
        serviceById: this.#serviceById,
        isSimulated: scenario !== '',
      }
    }
    return this.#context
  }

  nodes(): readonly Node[] {
    return Array.from(this.#nodes.values(), readNodeCached)
  }

  findServiceId(taskId: string): string | undefined {
    return this.#tasks.get(taskId)?.ServiceID
  }

  /** Like `patch`, but returns the differences. This is slower, because the changed tasks have to be read. */
  patchAndCompare(patch: Patch): SwarmDifference {
    const { nodes, tasks } = patchesByField(patch)
    const changedIds = tasks === undefined ? [] : [...this.#tasks.idsChangedBy(tasks)].toSorted()
    const before = changedIds.map(id => this.#readTask(id))
    this.patch(patch)
    const after = changedIds.map(id => this.#readTask(id))
    return { tasks: compareTasks(before, after), haveNodesChanged: nodes !== undefined }
  }

  patch(patch: Patch): void {
    const patches = patchesByField(patch)
    const { info, version, nodes, services, tasks, specs } = patches
    if (info !== undefined) this.#info = applyPatch(this.#info, info)
    if (version !== undefined) this.#version = applyPatch(this.#version, version)
    if (nodes !== undefined) this.#nodes.patch(nodes)
    if (services !== undefined) this.#services.patch(services)
    if (specs !== undefined) this.#specs.patch(specs)
    if (tasks !== undefined) this.#tasks.patch(tasks)
    for (const name of RECORDED_RESOURCES) {
      const inner = patches[name]
      if (inner !== undefined)
        this.#otherResources = { ...this.#otherResources, [name]: applyPatch(this.#otherResources[name], inner) }
    }
    if (info !== undefined || services !== undefined) this.#context = null
    if (services !== undefined) this.#serviceById = null
  }

  #readTask(id: string): Task | null {
    const task = this.#tasks.get(id)
    return task === undefined ? null : readRecordedTask(task, this.#findSpec)
  }

  readonly #findSpec: FindSpec = key => this.#specs.get(key)
}

/** Reads the fields of a snapshot that depend only on the engine's info. */
export const readSwarmInfo = (info: ApiInfo): Pick<Snapshot, 'clusterId' | 'takenAt' | 'swarm' | 'scenario'> =>
  readSnapshot({ info, version: {}, nodes: [], services: [], tasks: [] })

/** The resources that are read separately from nodes, services and tasks. Each is `null` until it was read. */
export type OtherResources = Pick<RecordedState, RecordedResource>

/**
 * Skips `restoreTask`, whose result would take as much memory again. Not cached either: the cache would keep each task
 * of a long recording twice and slow down the garbage collection.
 */
export const readRecordedTask = (task: RecordedTask, findSpec: FindSpec): Task =>
  readTask({ ...task, Spec: resolveSpec(task.Spec, findSpec) } as ApiTask)

const readNodeCached = memoize(readNode)
const readServiceCached = memoize(readService)

const patchesByField = (patch: Patch): Readonly<Record<string, Patch>> => ('is' in patch ? {} : (patch.set ?? {}))

const compareTasks = (before: readonly (Task | null)[], after: readonly (Task | null)[]): TaskDifference =>
  toTaskDifference(
    before.flatMap((was, index): ItemChange<Task> | [] => {
      const is = after[index] ?? null
      return was !== null ? { before: was, after: is } : is === null ? [] : { before: null, after: is }
    }),
  )

/** Returns the task template with this key. */
export type FindSpec = (key: string) => ApiTaskSpec | undefined

/** The separately read resources in the format of the engine's answers. Resources that were not read are left out. */
export function restoreResources(
  state: Pick<RecordedState, RecordedResource>,
): Readonly<Partial<Record<RecordedResource, unknown>>> {
  const { swarm, networks, volumes, secrets, configs } = state
  return {
    ...(swarm === null ? {} : { swarm }),
    ...(networks === null ? {} : { networks: Object.values(networks) }),
    ...(volumes === null ? {} : { volumes: { Volumes: Object.values(volumes) } }),
    ...(secrets === null ? {} : { secrets: Object.values(secrets) }),
    ...(configs === null ? {} : { configs: Object.values(configs) }),
  }
}

const restoredServices = new WeakMap<
  RecordedService,
  { readonly restored: ApiService; readonly specs: readonly unknown[] }
>()
const restoredTasks = new WeakMap<RecordedTask, { readonly restored: ApiTask; readonly spec: unknown }>()

/**
 * The service in the format of the engine's answer. An unchanged service gives the same object again, so that results
 * cached for this object stay valid.
 */
export function restoreService(recorded: RecordedService, findSpec: FindSpec): ApiService {
  const { Spec, PreviousSpec, ...rest } = recorded
  const specs = [resolveSpec(Spec?.TaskTemplate, findSpec), resolveSpec(PreviousSpec?.TaskTemplate, findSpec)] as const
  const cached = restoredServices.get(recorded)
  if (cached !== undefined && cached.specs[0] === specs[0] && cached.specs[1] === specs[1]) return cached.restored
  const restored: ApiService = {
    ...rest,
    ...(isJsonObject(Spec) ? { Spec: restoreSpec(Spec, specs[0]) } : {}),
    ...(isJsonObject(PreviousSpec) ? { PreviousSpec: restoreSpec(PreviousSpec, specs[1]) } : {}),
  }
  restoredServices.set(recorded, { restored, specs })
  return restored
}

function restoreSpec(recorded: RecordedServiceSpec, spec: ApiTaskSpec | undefined): ApiServiceSpec {
  const { TaskTemplate: _, ...rest } = recorded
  return { ...rest, ...(spec === undefined ? {} : { TaskTemplate: spec }) }
}

/** Like `restoreService`. */
function restoreTask(recorded: RecordedTask, findSpec: FindSpec): ApiTask {
  const spec = resolveSpec(recorded.Spec, findSpec)
  const cached = restoredTasks.get(recorded)
  if (cached !== undefined && cached.spec === spec) return cached.restored
  const { Spec: _, ...rest } = recorded
  const restored: ApiTask = { ...rest, ...(spec === undefined ? {} : { Spec: spec }) }
  restoredTasks.set(recorded, { restored, spec })
  return restored
}

/** Recordings are untrusted: the key may be any value. */
const resolveSpec = (key: unknown, findSpec: FindSpec): ApiTaskSpec | undefined =>
  typeof key === 'string' ? findSpec(key) : undefined
