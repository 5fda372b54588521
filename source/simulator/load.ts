import { getField } from '../basics/objects.ts'
import { SECOND_MS } from '../basics/time-units.ts'
import type { ApiLoad } from '../swarm/api/simulation.ts'
import type { AgentTask } from './state/machine.ts'
import type { StoredTask } from './state/objects.ts'
import { tasksOfNode, tasksOfService } from './state/store.ts'
import type { StoreChange, Swarm } from './state/swarm.ts'
import { machineOfNode, type ServiceLoad, type World } from './state/world.ts'

/**
 * Sets the rate of simulated requests to a service. The service need not exist yet, and the counts so far are kept.
 *
 * No single request is simulated. All requests since the last change of a backend are counted at once. They are spread
 * evenly over the service's backends. They fail at backends that do not answer, or if there are none.
 */
export function setLoad(world: World, service: string, requestsPerSecond: number): void {
  const before = getField(world.loads, service)
  if (before !== undefined) countRequests(world, before)
  const none = {
    backends: {},
    busyBackends: {},
    backendCount: 0,
    answeringCount: 0,
    countedAt: world.now,
    ...NO_REQUESTS,
  }
  const load = { ...(before ?? none), requestsPerSecond }
  world.loads[service] = load
  updateAllBackends(world, service, load)
}

const NO_REQUESTS = { requests: 0, failures: 0, hasAnswered: false }

/** Returns the counts up to now, in whole requests. */
export function readLoad(world: World): readonly ApiLoad[] {
  return Object.entries(world.loads).map(([service, load]) => {
    countRequests(world, load)
    return {
      service,
      requestsPerSecond: load.requestsPerSecond,
      backends: load.backendCount,
      answeringBackends: load.answeringCount,
      requests: Math.floor(load.requests),
      failures: Math.floor(load.failures),
    }
  })
}

/** Must be called when a task may have started or stopped answering. */
export function updateBackend(world: World, service: string, taskId: string): void {
  const load = getField(world.loads, service)
  if (load === undefined) return
  countRequests(world, load)
  setBackend(load, taskId, checkBackend(world, taskId))
}

/** Must be called when a machine's power or network has changed. */
export function updateAllLoads(world: World): void {
  for (const [service, load] of Object.entries(world.loads)) updateAllBackends(world, service, load)
}

/** Load balancers drop the tasks of down nodes and of removed services. A new service starts its counts at 0. */
export function updateLoads(world: World, swarm: Swarm, changes: readonly StoreChange[]): void {
  for (const { kind, before, after } of changes) {
    if (kind === 'task') {
      const task = after ?? before
      if (task !== null) updateBackend(world, task.serviceName, task.id)
    } else if (kind === 'node' && before?.status.state !== after?.status.state) {
      const tasks = tasksOfNode(swarm, (after ?? before)?.id ?? '')
      for (const { id, serviceName } of tasks) updateBackend(world, serviceName, id)
    } else if (kind === 'service' && after === null) {
      const name = before?.spec.Name ?? ''
      const load = getField(world.loads, name)
      if (load !== undefined) updateAllBackends(world, name, load)
    } else if (kind === 'service' && before === null) {
      const load = getField(world.loads, after?.spec.Name ?? '')
      if (load !== undefined) Object.assign(load, { countedAt: world.now, ...NO_REQUESTS })
    }
  }
}

function updateAllBackends(world: World, service: string, load: ServiceLoad): void {
  countRequests(world, load)
  for (const taskId of Object.keys(load.backends)) setBackend(load, taskId, null)
  for (const swarm of Object.values(world.swarms)) {
    for (const { id, spec } of Object.values(swarm.services)) {
      if (spec.Name !== service) continue
      for (const task of tasksOfService(swarm, id)) setBackend(load, task.id, checkBackend(world, task.id))
    }
  }
}

/** Counts the requests since the last call. The backends must not have changed in between. */
function countRequests(world: World, load: ServiceLoad): void {
  const requests = (load.requestsPerSecond * (world.now - load.countedAt)) / SECOND_MS
  load.requests += requests
  load.failures += requests * (load.backendCount === 0 ? 1 : 1 - load.answeringCount / load.backendCount)
  if (requests > 0) {
    for (const [task, nanoCpus] of findRequestCpus(world, load))
      task.usedRequestCpuNs = addCpuTime(task, nanoCpus, world.now - load.countedAt)
  }
  load.countedAt = world.now
}

/** The CPU time that a task has used for requests until this time. It assumes the present rate since the last count. */
export function measureRequestCpuNs(world: World, task: AgentTask, at: number): number {
  const load = getField(world.loads, task.assigned.serviceName)
  return load === undefined ? 0 : addCpuTime(task, findRequestCpus(world, load).get(task) ?? 0, at - load.countedAt)
}

const addCpuTime = ({ usedRequestCpuNs = 0 }: AgentTask, nanoCpus: number, ms: number): number =>
  Math.max(0, usedRequestCpuNs + Math.round((nanoCpus * ms) / SECOND_MS))

/**
 * The nano CPUs that each task uses for its requests, within its limit and its part of the machine.
 * Leaves out: other services on the machine, and requests that fail for lack of CPU.
 */
function findRequestCpus({ machines }: World, load: ServiceLoad): ReadonlyMap<AgentTask, number> {
  const used = new Map<AgentTask, number>()
  for (const [name, taskIds] of Map.groupBy(Object.keys(load.busyBackends), id => load.busyBackends[id] ?? '')) {
    const machine = machines[name]
    if (machine === undefined) continue
    for (const task of taskIds.flatMap(id => machine.tasks[id] ?? [])) {
      const { requestCpuNs = 0, nanoCpus: idle = 0 } = task.behaviour
      const limit = Number(task.assigned.spec.Resources?.Limits?.NanoCPUs || machine.nanoCpus)
      const available = Math.max(0, Math.min(limit, machine.nanoCpus / taskIds.length) - idle)
      used.set(task, Math.min(available, (requestCpuNs * load.requestsPerSecond) / load.backendCount))
    }
  }
  return used
}

/** `busyOn`: its machine, if the backend uses CPU time for requests. */
type Backend = { readonly answers: boolean; readonly busyOn?: string }

/** A swarm and its fork (`--force-new-cluster`) both have the task, but its machine is in only one of them. */
function checkBackend(world: World, taskId: string): Backend | null {
  for (const swarm of Object.values(world.swarms)) {
    const task = swarm.tasks[taskId]
    const backend = task === undefined ? null : checkTask(world, swarm, task)
    if (backend !== null) return backend
  }
  return null
}

function setBackend(load: ServiceLoad, taskId: string, backend: Backend | null): void {
  const before = load.backends[taskId]
  if (before !== undefined) load.backendCount--
  if (before === true) load.answeringCount--
  delete load.busyBackends[taskId]
  if (backend === null) {
    delete load.backends[taskId]
    return
  }
  load.backends[taskId] = backend.answers
  load.backendCount++
  if (!backend.answers) return
  if (backend.busyOn !== undefined) load.busyBackends[taskId] = backend.busyOn
  load.answeringCount++
  // The first start of a service is no outage.
  if (!load.hasAnswered) Object.assign(load, NO_REQUESTS, { hasAnswered: true })
}

/**
 * Checks whether a task answers. `null` if it is not a backend of its service. A task on a dead machine remains a
 * backend until its node is marked down.
 *
 * Source: moby/libnetwork service_linux.go; moby/moby daemon/cluster/executor/container/controller.go
 * (activateServiceBinding, deactivateServiceBinding)
 */
function checkTask(world: World, swarm: Swarm, task: StoredTask): Backend | null {
  const machine = machineOfNode(world, swarm, task.nodeId)
  if (machine === undefined || swarm.services[task.serviceId] === undefined) return null
  if (machine.power !== 'on' || machine.isNetworkCut) {
    const isBackend = swarm.nodes[task.nodeId]?.status.state !== 'down' && task.status.state === 'running'
    return isBackend ? { answers: false } : null
  }
  const agentTask = machine.tasks[task.id]
  if (agentTask?.status.state !== 'running' || machine.containers[agentTask.containerId]?.state !== 'running')
    return null
  if (agentTask.step?.kind === 'leave-load-balancer' || agentTask.step?.kind === 'stop') return null
  return { answers: true, ...(agentTask.behaviour.requestCpuNs !== undefined && { busyOn: machine.name }) }
}
