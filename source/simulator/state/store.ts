import { type Node, type Service, type StoredObject, slotKey, type Task } from './objects.ts'
import type { Change, Cluster, Kind, Stored, Swarm, TaskIndex } from './swarm.ts'
import type { World } from './world.ts'

/** The fields that the store sets itself. */
type ObjectMeta = Exclude<keyof StoredObject, 'id'>

/** Writes that are committed together. Updating or removing a missing object does nothing. */
export type Transaction = {
  readonly create: <K extends Kind>(kind: K, object: Omit<Stored[K], ObjectMeta>) => void
  readonly update: <K extends Kind>(kind: K, id: string, fields: Partial<Stored[K]>) => void
  readonly delete: (kind: Kind, id: string) => void
  readonly updateCluster: (fields: Partial<Cluster>) => void
  readonly createNode: (node: Omit<Node, ObjectMeta>) => void
  readonly updateNode: (id: string, fields: Partial<Node>) => void
  readonly createService: (service: Omit<Service, ObjectMeta>) => void
  readonly updateService: (id: string, fields: Partial<Service>) => void
  readonly deleteService: (id: string) => void
  readonly createTask: (task: Omit<Task, ObjectMeta>) => void
  readonly updateTask: (id: string, fields: Partial<Task>) => void
  readonly deleteTask: (id: string) => void
}

/**
 * Writes to the replicated store. Objects are replaced, never changed, and each write is added to `pendingChanges`. All
 * objects of a transaction get the same version, the current `commitIndex`, which then advances by one. Callers must
 * make sure that the swarm has a leader with a majority.
 *
 * Source: moby/swarmkit manager/state/store/memory.go (touchMeta), manager/state/raft/raft.go (GetVersion)
 */
export function transact(world: World, swarm: Swarm, write: (transaction: Transaction) => void): void {
  const countBefore = swarm.pendingChanges.length
  const createdMeta = { version: swarm.commitIndex, createdAt: world.now, updatedAt: world.now }
  const updatedMeta = { version: swarm.commitIndex, updatedAt: world.now }

  const create = <K extends Kind>(kind: K, fields: Omit<Stored[K], ObjectMeta>) => {
    const after = { ...fields, ...createdMeta } as unknown as Stored[K]
    tableOf(swarm, kind)[after.id] = after
    if (kind === 'task') indexTask(swarm, after as Task)
    recordChange(swarm, kind, null, after)
  }
  const update = <K extends Kind>(kind: K, id: string, fields: Partial<Stored[K]>) => {
    const objects = tableOf(swarm, kind)
    const before = objects[id]
    if (before === undefined) return
    const after = { ...before, ...fields, ...updatedMeta }
    objects[id] = after
    if (kind === 'task') reindexTask(swarm, before as Task, after as Task)
    recordChange(swarm, kind, before, after)
  }
  const remove = (kind: Kind, id: string) => {
    const objects = tableOf(swarm, kind)
    const before = objects[id]
    if (before === undefined) return
    delete objects[id]
    if (kind === 'task') unindexTask(swarm, before as Task)
    recordChange(swarm, kind, before, null)
  }

  write({
    create,
    update,
    delete: remove,
    updateCluster: fields => {
      const before = swarm.cluster
      swarm.cluster = { ...before, ...fields, ...updatedMeta }
      swarm.pendingChanges.push({ kind: 'cluster', before, after: swarm.cluster })
    },
    createNode: node => create('node', node),
    updateNode: (id, fields) => update('node', id, fields),
    createService: service => create('service', service),
    updateService: (id, fields) => update('service', id, fields),
    deleteService: id => remove('service', id),
    createTask: task => create('task', task),
    updateTask: (id, fields) => update('task', id, fields),
    deleteTask: id => remove('task', id),
  })

  if (swarm.pendingChanges.length > countBefore) swarm.commitIndex++
}

export function tasksOfService(swarm: Swarm, serviceId: string): Task[] {
  return findTasks(swarm, swarm.tasksByService[serviceId])
}

export function tasksOfNode(swarm: Swarm, nodeId: string): Task[] {
  return findTasks(swarm, swarm.tasksByNode[nodeId])
}

/** Returns the task history of a slot, including the current task. */
export function tasksOfSlot(swarm: Swarm, slot: string): Task[] {
  return findTasks(swarm, swarm.tasksBySlot[slot])
}

export function indexTask(swarm: Swarm, task: Task): void {
  addToIndex(swarm.tasksByService, task.serviceId, task.id)
  addToIndex(swarm.tasksBySlot, slotKey(task), task.id)
  if (task.nodeId !== '') addToIndex(swarm.tasksByNode, task.nodeId, task.id)
}

function tableOf<K extends Kind>(swarm: Swarm, kind: K): Record<string, Stored[K]> {
  const tables: { readonly [S in Kind]: Record<string, Stored[S]> } = {
    node: swarm.nodes,
    service: swarm.services,
    task: swarm.tasks,
    network: swarm.networks,
    secret: swarm.secrets,
    config: swarm.configs,
    volume: swarm.volumes,
  }
  return tables[kind] as Record<string, Stored[K]>
}

function recordChange<K extends Kind>(swarm: Swarm, kind: K, before: Stored[K] | null, after: Stored[K] | null): void {
  swarm.pendingChanges.push({ kind, before, after } as unknown as Change)
}

function findTasks(swarm: Swarm, ids: readonly string[] = []): Task[] {
  const tasks: Task[] = []
  for (const id of ids) {
    const task = swarm.tasks[id]
    if (task !== undefined) tasks.push(task)
  }
  return tasks
}

function unindexTask(swarm: Swarm, task: Task): void {
  removeFromIndex(swarm.tasksByService, task.serviceId, task.id)
  removeFromIndex(swarm.tasksBySlot, slotKey(task), task.id)
  if (task.nodeId !== '') removeFromIndex(swarm.tasksByNode, task.nodeId, task.id)
}

function reindexTask(swarm: Swarm, before: Task, after: Task): void {
  if (before.nodeId === after.nodeId) return
  removeFromIndex(swarm.tasksByNode, before.nodeId, after.id)
  addToIndex(swarm.tasksByNode, after.nodeId, after.id)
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
