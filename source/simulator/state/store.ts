import { type StoredNode, type StoredObject, type StoredService, type StoredTask, slotKey } from './objects.ts'
import type { Kind, StoreChange, Stored, StoredCluster, Swarm, TaskIndex } from './swarm.ts'
import type { World } from './world.ts'

/** The fields that the store sets itself. */
type ObjectMeta = Exclude<keyof StoredObject, 'id'>

export type ChangedFields<T> = Partial<T> & { readonly [Name in keyof StoredObject]?: never }

/**
 * Writes to the replicated store. Objects are replaced, never changed, and each write is added to `pendingChanges`. All
 * objects of a transaction get the same version, the current `commitIndex`, which then advances by one. Callers must
 * make sure that the swarm has a leader with a majority.
 *
 * Source: moby/swarmkit manager/state/store/memory.go (touchMeta), manager/state/raft/raft.go (GetVersion)
 */
export function transact(world: World, swarm: Swarm, write: (transaction: Transaction) => void): void {
  const countBefore = swarm.pendingChanges.length
  write(new Transaction(swarm, world.now))
  if (swarm.pendingChanges.length > countBefore) swarm.commitIndex++
}

/** Writes that are committed together. Updating or removing a missing object does nothing. */
class Transaction {
  readonly #swarm: Swarm
  readonly #version: number
  readonly #now: number

  constructor(swarm: Swarm, now: number) {
    this.#swarm = swarm
    this.#version = swarm.commitIndex
    this.#now = now
  }

  create<K extends Kind>(kind: K, fields: Omit<Stored[K], ObjectMeta>): void {
    const after = {
      ...fields,
      version: this.#version,
      createdAt: this.#now,
      updatedAt: this.#now,
    } as unknown as Stored[K]
    tableOf(this.#swarm, kind)[after.id] = after
    if (kind === 'task') indexTask(this.#swarm, after as StoredTask)
    recordChange(this.#swarm, kind, null, after)
  }

  update<K extends Kind>(kind: K, id: string, fields: ChangedFields<Stored[K]>): void {
    const objects = tableOf(this.#swarm, kind)
    const before = objects[id]
    if (before === undefined) return
    const after = { ...before, version: this.#version, updatedAt: this.#now, ...fields }
    objects[id] = after
    if (kind === 'task') reindexTask(this.#swarm, before as StoredTask, after as StoredTask)
    recordChange(this.#swarm, kind, before, after)
  }

  delete(kind: Kind, id: string): void {
    const objects = tableOf(this.#swarm, kind)
    const before = objects[id]
    if (before === undefined) return
    delete objects[id]
    if (kind === 'task') unindexTask(this.#swarm, before as StoredTask)
    recordChange(this.#swarm, kind, before, null)
  }

  updateCluster(fields: ChangedFields<StoredCluster>): void {
    const before = this.#swarm.cluster
    const after = { ...before, version: this.#version, updatedAt: this.#now, ...fields }
    this.#swarm.cluster = after
    this.#swarm.pendingChanges.push({ kind: 'cluster', before, after })
  }

  createNode(node: Omit<StoredNode, ObjectMeta>): void {
    this.create('node', node)
  }

  updateNode(id: string, fields: ChangedFields<StoredNode>): void {
    this.update('node', id, fields)
  }

  createService(service: Omit<StoredService, ObjectMeta>): void {
    this.create('service', service)
  }

  updateService(id: string, fields: ChangedFields<StoredService>): void {
    this.update('service', id, fields)
  }

  deleteService(id: string): void {
    this.delete('service', id)
  }

  createTask(task: Omit<StoredTask, ObjectMeta>): void {
    this.create('task', task)
  }

  updateTask(id: string, fields: ChangedFields<StoredTask>): void {
    this.update('task', id, fields)
  }

  deleteTask(id: string): void {
    this.delete('task', id)
  }
}

export type { Transaction }

/** Like `Object.values`, which is several times slower for tables with more than a few keys. */
export function listObjects<T>(table: Readonly<Record<string, T>>): T[] {
  return Object.keys(table).map(id => table[id] as T)
}

/** Returns the objects in the order of the API's lists. */
export function listSortedById<T>(
  table: Readonly<Record<string, T>>,
  ids: readonly string[] = Object.keys(table),
): T[] {
  return ids.toSorted().map(id => table[id] as T)
}

export function tasksOfService(swarm: Swarm, serviceId: string): StoredTask[] {
  return tasksWithIds(swarm, swarm.tasksByService[serviceId])
}

export function tasksOfNode(swarm: Swarm, nodeId: string): StoredTask[] {
  return tasksWithIds(swarm, swarm.tasksByNode[nodeId])
}

/** Returns the task history of a slot, including the current task. */
export function tasksOfSlot(swarm: Swarm, slot: string): StoredTask[] {
  return tasksWithIds(swarm, swarm.tasksBySlot[slot])
}

export function indexTask(swarm: Swarm, task: StoredTask): void {
  addToIndex(swarm.tasksByService, task.serviceId, task.id)
  addToIndex(swarm.tasksBySlot, slotKey(task), task.id)
  if (task.nodeId !== '') addToIndex(swarm.tasksByNode, task.nodeId, task.id)
  countIfRunning(swarm, task, 1)
}

const TABLE_NAMES = {
  node: 'nodes',
  service: 'services',
  task: 'tasks',
  network: 'networks',
  secret: 'secrets',
  config: 'configs',
  volume: 'volumes',
} as const satisfies Record<Kind, keyof Swarm>

function tableOf<K extends Kind>(swarm: Swarm, kind: K): Record<string, Stored[K]> {
  return swarm[TABLE_NAMES[kind]] as Record<string, Stored[K]>
}

function recordChange<K extends Kind>(swarm: Swarm, kind: K, before: Stored[K] | null, after: Stored[K] | null): void {
  swarm.pendingChanges.push({ kind, before, after } as unknown as StoreChange)
}

/** Leaves out tasks that were deleted. */
export function tasksWithIds(swarm: Swarm, ids: readonly string[] = []): StoredTask[] {
  const tasks: StoredTask[] = []
  for (const id of ids) {
    const task = swarm.tasks[id]
    if (task !== undefined) tasks.push(task)
  }
  return tasks
}

function unindexTask(swarm: Swarm, task: StoredTask): void {
  removeFromIndex(swarm.tasksByService, task.serviceId, task.id)
  removeFromIndex(swarm.tasksBySlot, slotKey(task), task.id)
  if (task.nodeId !== '') removeFromIndex(swarm.tasksByNode, task.nodeId, task.id)
  countIfRunning(swarm, task, -1)
}

function reindexTask(swarm: Swarm, before: StoredTask, after: StoredTask): void {
  countIfRunning(swarm, after, 1)
  countIfRunning(swarm, before, -1)
  if (before.nodeId === after.nodeId) return
  removeFromIndex(swarm.tasksByNode, before.nodeId, after.id)
  addToIndex(swarm.tasksByNode, after.nodeId, after.id)
}

function countIfRunning({ runningTaskCounts: counts }: Swarm, { serviceId, status }: StoredTask, sign: 1 | -1): void {
  if (status.state !== 'running') return
  const count = (counts[serviceId] ?? 0) + sign
  if (count === 0) delete counts[serviceId]
  else counts[serviceId] = count
}

function addToIndex(index: TaskIndex, key: string, id: string): void {
  const ids = index[key]
  if (ids === undefined) index[key] = [id]
  else ids.push(id)
}

function removeFromIndex(index: TaskIndex, key: string, id: string): void {
  const ids = index[key] ?? []
  const position = ids.indexOf(id)
  if (position >= 0) ids.splice(position, 1)
  if (ids.length === 0) delete index[key]
}
