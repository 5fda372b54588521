import { addKey, deleteKey, listKeys } from '../state/key-set.ts'
import { isLiveTask, isTerminalTask, type StoredTask } from '../state/objects.ts'
import { shuffle } from '../state/random.ts'
import { listObjects, type Transaction, transact } from '../state/store.ts'
import type { StoreChange, Swarm } from '../state/swarm.ts'
import { setLeaderTimer } from '../state/timers.ts'
import { logDraw, pickRandomOrder, type World } from '../state/world.ts'
import { type CandidateNode, prepareFilters, selectGenericResources, selectVolumes } from './filters.ts'
import {
  applyTaskChange,
  dropFailuresOfService,
  getNodeUsage,
  recordTaskFailure,
  specKey,
  updateNodeUsage,
} from './node-info.ts'
import { placeTaskGroup } from './placement.ts'

const DEBOUNCE_MS = 50
const MAX_LATENCY_MS = 1_000

/**
 * Updates the usage of the nodes, and requests a scheduler pass if a change could allow a waiting task to be placed.
 *
 * Source: moby/swarmkit manager/scheduler/scheduler.go
 * Simplified: every task that ends or is deleted requests a pass, even if it held no resources.
 */
export function notifyScheduler(world: World, swarm: Swarm, changes: readonly StoreChange[]): void {
  const memory = swarm.leaderMemory.scheduler
  memory.lastCommitAt = world.now
  let isDue = false
  for (const change of changes) {
    if ((change.kind === 'node' && change.after !== null) || change.kind === 'volume') isDue = true
    if (change.kind === 'service' && change.after === null) dropFailuresOfService(memory, change.before?.id ?? '')
    if (change.kind !== 'task') continue
    const { before, after } = change
    applyTaskChange(memory, before, after)
    recordTaskFailure(world, swarm, before, after)

    const task = after ?? before
    if (task === null) continue
    deleteKey(memory.unassigned, task.id)
    deleteKey(memory.bound, task.id)
    if (after?.status.state === 'pending') {
      addKey(after.nodeId === '' ? memory.unassigned : memory.bound, after.id)
      if (before?.status.state !== 'pending' || before.desiredState !== after.desiredState) isDue = true
    }
    const hadEnded = before !== null && isTerminalTask(before)
    if (!hadEnded && (after === null || isTerminalTask(after))) isDue = true
  }
  if (memory.firstCommitAt !== null) return
  // Tasks that are bound to a node are checked again after every commit.
  if ((isDue && memory.unassigned.size > 0) || memory.bound.size > 0) requestSchedulerPass(world, swarm)
}

/**
 * A new leader handles every task in the store as a new one. Earlier failures are not restored. Pending tasks that are
 * already meant to stop are left out, so they never get a node.
 *
 * Source: moby/swarmkit manager/scheduler/scheduler.go (setupTasksList, buildNodeSet)
 */
export function initialiseScheduler(world: World, swarm: Swarm): void {
  const tasks = Object.values(swarm.tasks).filter(task => task.status.state !== 'pending' || isLiveTask(task))
  notifyScheduler(
    world,
    swarm,
    tasks.map(after => ({ kind: 'task', before: null, after })),
  )
}

export function scheduleTasks(world: World, swarm: Swarm): void {
  const memory = swarm.leaderMemory.scheduler
  const firstCommitAt = memory.firstCommitAt ?? world.now
  const due = Math.min(memory.lastCommitAt + DEBOUNCE_MS, firstCommitAt + MAX_LATENCY_MS)
  if (world.now < due) {
    setLeaderTimer(world, swarm, due - world.now, { kind: 'schedule' })
    return
  }
  memory.firstCommitAt = null
  const pass: Pass = { world, swarm, placed: [] }
  transact(world, swarm, transaction => {
    confirmBoundTasks(pass, transaction)
    placeUnassignedTasks(pass, transaction)
  })
  // `notifyScheduler` counts these tasks again when it receives this commit.
  for (const task of pass.placed) updateNodeUsage(memory, task, -1)
}

/** The pass runs after 50 ms without another commit, and after one second at the latest. */
function requestSchedulerPass(world: World, swarm: Swarm): void {
  swarm.leaderMemory.scheduler.firstCommitAt = world.now
  setLeaderTimer(world, swarm, DEBOUNCE_MS, { kind: 'schedule' })
}

/** `placed`: tasks already added to the usage of their nodes, so that the next choices of this pass include them. */
type Pass = { readonly world: World; readonly swarm: Swarm; readonly placed: StoredTask[] }

function confirmBoundTasks(pass: Pass, transaction: Transaction): void {
  const { world, swarm } = pass
  const ids = listKeys(swarm.leaderMemory.scheduler.bound)
  const nodeIds = new Set(ids.map(id => swarm.tasks[id]?.nodeId))
  const isNodeShared = nodeIds.size < ids.length
  // If several tasks compete for the resources of a node, Swarm checks them in random order.
  for (const id of isNodeShared ? shuffle(world.random, ids) : ids) {
    const task = swarm.tasks[id]
    const node = swarm.nodes[task?.nodeId ?? '']
    if (task === undefined || node === undefined) continue
    const candidate = { node, usage: getNodeUsage(swarm.leaderMemory.scheduler, node.id) }
    const pipeline = prepareFilters(task, swarm)
    if (pipeline.findObstacle(candidate) === null) {
      assignToNode(pass, transaction, task, node.id, 'scheduler confirmed task can run on preassigned node')
    } else {
      if (isNodeShared) logDraw(world)
      setPendingReason(world, transaction, task, pipeline.explain([candidate]))
    }
  }
}

/** Tasks with the same `specKey` are placed together. */
function placeUnassignedTasks(pass: Pass, transaction: Transaction): void {
  const { world, swarm } = pass
  const memory = swarm.leaderMemory.scheduler
  const groups = new Map<string, StoredTask[]>()
  for (const id of listKeys(memory.unassigned)) {
    const task = swarm.tasks[id]
    if (task === undefined || swarm.services[task.serviceId] === undefined) {
      deleteKey(memory.unassigned, id)
      continue
    }
    const key = specKey(task)
    groups.getOrInsert(key, []).push(task)
  }
  const candidates: readonly CandidateNode[] = listObjects(swarm.nodes).map(node => ({
    node,
    usage: getNodeUsage(memory, node.id),
  }))

  for (const tasks of pickRandomOrder(world, [...groups.values()])) {
    const [first] = tasks
    if (first === undefined) continue
    const pipeline = prepareFilters(first, swarm)
    const unplaced = placeTaskGroup(world, swarm, tasks, candidates, pipeline, (task, nodeId) => {
      assignToNode(pass, transaction, task, nodeId, 'scheduler assigned task to node')
    })
    const reasons = unplaced.length === 0 ? '' : pipeline.explain(candidates)
    for (const task of unplaced) reportNoSuitableNode(world, swarm, transaction, task, reasons)
  }
}

/**
 * The task stays pending and shows the reasons. A task with an outdated spec is not tried again, and ends here if it is
 * no longer meant to run.
 */
function reportNoSuitableNode(
  world: World,
  swarm: Swarm,
  transaction: Transaction,
  task: StoredTask,
  reasons: string,
): void {
  const service = swarm.services[task.serviceId]
  if (service !== undefined && service.specVersion > task.specVersion) {
    deleteKey(swarm.leaderMemory.scheduler.unassigned, task.id)
    if (isLiveTask(task)) return
    transaction.updateTask(task.id, { status: { ...task.status, at: world.now, state: 'shutdown', error: '' } })
    return
  }
  setPendingReason(world, transaction, task, reasons === '' ? 'no suitable node' : `no suitable node (${reasons})`)
}

/** The timestamp changes only with the text: clients show since when a task is pending for this reason. */
function setPendingReason(world: World, transaction: Transaction, task: StoredTask, error: string): void {
  if (task.status.error === error) return
  transaction.updateTask(task.id, { status: { ...task.status, at: world.now, error } })
}

function assignToNode(
  { world, swarm, placed }: Pass,
  transaction: Transaction,
  task: StoredTask,
  nodeId: string,
  message: string,
): void {
  const node = swarm.nodes[nodeId]
  if (node === undefined) return
  const claims = selectGenericResources(swarm, task, node)
  const volumes = selectVolumes(swarm, task, { node, usage: getNodeUsage(swarm.leaderMemory.scheduler, nodeId) })
  transaction.updateTask(task.id, {
    nodeId,
    status: { ...task.status, at: world.now, state: 'assigned', message, error: '' },
    ...(claims.length > 0 && { assignedGenericResources: claims }),
    ...(volumes.length > 0 && { volumes }),
  })
  const assigned = swarm.tasks[task.id]
  if (assigned === undefined) return
  updateNodeUsage(swarm.leaderMemory.scheduler, assigned, 1)
  placed.push(assigned)
}
