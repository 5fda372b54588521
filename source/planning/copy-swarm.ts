import { newRecord } from '../basics/objects.ts'
import { activateIdleTask, restoreAgentTask } from '../simulator/agent/agent.ts'
import { initialiseControllers, initialiseRoles, updateLeadership } from '../simulator/leadership.ts'
import { applyBehaviourLabels } from '../simulator/state/behaviour-fields.ts'
import {
  BUILT_IN_IMAGES,
  behaviourKey,
  DEFAULT_BEHAVIOUR,
  findBehaviour,
  type ImageBehaviour,
  versionBehaviourKey,
  withTag,
} from '../simulator/state/images.ts'
import { DEFAULT_CLUSTER_SPEC, newSwarm } from '../simulator/state/new-swarm.ts'
import { isTerminalTask, type StoredTask } from '../simulator/state/objects.ts'
import { seedRandom } from '../simulator/state/random.ts'
import { indexTask, tasksOfNode } from '../simulator/state/store.ts'
import type { Swarm } from '../simulator/state/swarm.ts'
import { machineOfNode, newWorld, type World } from '../simulator/state/world.ts'
import type { ApiReading } from '../swarm/api/info.ts'
import { asCount, asObject } from '../swarm/snapshot/read-field.ts'
import { copyNodes, type NameMachine, nameAsHost, SWARM_KEY } from './copy-nodes.ts'
import { copyClusterVolumes, copyReferencedObjects } from './copy-resources.ts'
import { copyServices } from './copy-services.ts'
import { copyTasks } from './copy-tasks.ts'
import { estimateBehaviours, estimateMeasuredStarts } from './estimate-behaviours.ts'
import { findFalseErrors } from './find-false-errors.ts'
import { type BehaviourDefaults, createReadingClock, type ExistingIds, type ReadingClock } from './initial-swarm.ts'
import { measureTaskTimes } from './task-times.ts'

/** A simulated copy of a swarm. Its clock is 0 at the time of the reading. */
export type SwarmCopy = {
  readonly world: World
  readonly swarm: Swarm
  /** The stored objects before the simulation starts. */
  readonly initial: Pick<Swarm, 'nodes' | 'services' | 'tasks' | 'raft'>
  /** No timer is set and no change is pending, so nothing happens without an operation. */
  readonly isIdle: boolean
}

/**
 * Copies a swarm into a simulated world, with the state of its leader and of its agents. Different seeds give different
 * random decisions.
 */
export function copySwarm(
  reading: ApiReading,
  defaults: BehaviourDefaults,
  seed: number,
  existingIds: ExistingIds | null = null,
): SwarmCopy {
  return resumeCopy(copyWorld(reading, defaults, seed, nameAsHost, existingIds))
}

/** Starts the agents and the leader of a copied world, for a plan. */
export function resumeCopy({ world, swarm }: CopiedWorld): SwarmCopy {
  world.chanceLog = { choices: [], hasDrawn: false }
  const { nodes, services, tasks, raft } = swarm
  const initial = { nodes: { ...nodes }, services: { ...services }, tasks: { ...tasks }, raft: { ...raft } }
  stopRecycling(world, swarm)
  resumeAgents(world, swarm, { keepIdle: true })
  resumeLeader(world, swarm)
  return { world, swarm, initial, isIdle: world.timers.length === 0 && swarm.pendingChanges.length === 0 }
}

/** Workers that recycle themselves keep running in a plan. Their short gaps are no effect of a change. */
function stopRecycling({ estimatedBehaviours = {} }: World, swarm: Swarm): void {
  for (const task of Object.values(swarm.tasks)) {
    const behaviour = task.isRecycled && estimatedBehaviours[behaviourKey(task)]
    if (behaviour) estimatedBehaviours[behaviourKey(task)] = { ...behaviour, exit: null }
  }
}

/** The agents and the leader have no state yet: call `resumeAgents` and `resumeLeader`. */
export type CopiedWorld = { readonly world: World; readonly swarm: Swarm; readonly clock: ReadingClock }

/** Copies the stored objects of the managers, and creates a machine for each node. */
export function copyWorld(
  reading: ApiReading,
  defaults: BehaviourDefaults,
  seed: number,
  nameMachine: NameMachine,
  existingIds: ExistingIds | null,
): CopiedWorld {
  const clock = createReadingClock(reading)
  const random = seedRandom(seed + SEED_OFFSET)
  const copiedNodes = copyNodes(reading, clock, nameMachine)
  const services = copyServices(reading.services, clock)
  const tasks = copyTasks(reading, services, clock)
  const images = { ...BUILT_IN_IMAGES, ...completeBehaviours(defaults) }
  const swarm: Swarm = {
    ...newSwarm(random, SWARM_KEY, 0, clock.epochMs),
    ...copyReferencedObjects(services, reading.tasks, existingIds),
    ...copyClusterVolumes(reading),
    commitIndex: indexAbove([copiedNodes.nodes, services, tasks]),
    nodes: copiedNodes.nodes,
    services,
    raft: copiedNodes.raft,
  }
  swarm.cluster = { ...swarm.cluster, spec: copyClusterSpec(reading) }
  const taskList = Object.values(tasks)
  const times = measureTaskTimes(taskList)
  storeTasks(swarm, taskList)
  const world = newWorld({
    scenario: '',
    isCopy: true,
    epochMs: clock.epochMs,
    now: 0,
    random,
    machines: copiedNodes.machines,
    swarms: newRecord([[SWARM_KEY, swarm]]),
    images,
    containerStarts: newRecord(),
    estimatedBehaviours: estimateBehaviours(taskList, { services, images }, times),
    estimatedStarts: estimateMeasuredStarts(taskList, times),
    machineNameByNodeId: copiedNodes.machineNameByNodeId,
  })
  world.ignoredErrors = findFalseErrors(world, swarm)
  return { world, swarm, clock }
}

/**
 * The reading may come from a simulated swarm. With the seed of that swarm, new tasks would get the IDs of existing
 * ones.
 */
const SEED_OFFSET = 0x2e_4e_a2_5e

function completeBehaviours({ images = {} }: BehaviourDefaults): Record<string, ImageBehaviour> {
  return Object.fromEntries(
    Object.entries(images).map(([name, behaviour]) => {
      const setByScenario = Object.keys(behaviour) as (keyof ImageBehaviour)[]
      return [name, { ...findBehaviour(BUILT_IN_IMAGES, name), ...behaviour, setByScenario }]
    }),
  )
}

/** Returns an index above every version of the reading. */
function indexAbove(tables: readonly Readonly<Record<string, { readonly version: number }>>[]): number {
  let last = 0
  for (const table of tables) for (const id in table) last = Math.max(last, table[id]?.version ?? 0)
  return last + 1
}

/** Copies only the settings that affect a plan: the task history limit and the heartbeat period. */
function copyClusterSpec({ info }: ApiReading): Swarm['cluster']['spec'] {
  const { Orchestration, Dispatcher } = asObject(asObject(asObject(info.Swarm).Cluster).Spec)
  const limit = asObject(Orchestration).TaskHistoryRetentionLimit
  const period = asCount(asObject(Dispatcher).HeartbeatPeriod)
  return {
    ...DEFAULT_CLUSTER_SPEC,
    ...(Number.isInteger(limit) && { Orchestration: { TaskHistoryRetentionLimit: limit as number } }),
    ...(period > 0 && { Dispatcher: { HeartbeatPeriod: period } }),
  }
}

/** Stores the tasks in the order of their creation. */
function storeTasks(swarm: Swarm, tasks: readonly StoredTask[]): void {
  for (const task of tasks.toSorted((one, other) => one.createdAt - other.createdAt)) {
    swarm.tasks[task.id] = task
    indexTask(swarm, task)
  }
}

/**
 * Restores the tasks of each agent whose machine is on. With `keepIdle`, running tasks without further events are not
 * simulated until their desired state changes. Such a task has no container in the engine's API.
 */
export function resumeAgents(world: World, swarm: Swarm, { keepIdle }: { readonly keepIdle: boolean }): void {
  const canIdle = keepIdle ? createIdleCheck(world) : () => false
  for (const nodeId of Object.keys(swarm.nodes)) {
    const machine = machineOfNode(world, swarm, nodeId)
    const tasks = tasksOfNode(swarm, nodeId)
    if (machine === undefined || machine.power !== 'on') continue
    for (const image of findImages(tasks)) machine.images[image] = true
    const idleTasks = newRecord<true>()
    for (const task of tasks) {
      if (task.status.state === 'running' && task.desiredState === 'running' && canIdle(task)) idleTasks[task.id] = true
      else if (isAssigned(task) && !isTerminalTask(task)) restoreAgentTask(world, machine, task)
    }
    machine.idleTasks = idleTasks
  }
}

/** Gives an idle task its container. Returns the name of its machine; `null` if it has none. */
export function wakeTask({ world, swarm }: Pick<SwarmCopy, 'world' | 'swarm'>, taskId: string): string | null {
  const task = swarm.tasks[taskId]
  const machine = task && machineOfNode(world, swarm, task.nodeId)
  if (machine !== undefined) activateIdleTask(world, machine, taskId, null)
  return machine?.name ?? null
}

const isAssigned = ({ status }: StoredTask): boolean => status.state !== 'new' && status.state !== 'pending'

/** Returns a check for running tasks: does the task stay as it is until its desired state changes? */
function createIdleCheck({ estimatedBehaviours = {} }: World): (task: StoredTask) => boolean {
  const canIdleBySpec = new Map<StoredTask['spec'], boolean>()
  return task => {
    const { Labels } = task.spec.ContainerSpec ?? {}
    const canIdle =
      canIdleBySpec.get(task.spec) ??
      hasNoEvents(
        applyBehaviourLabels(
          estimatedBehaviours[versionBehaviourKey(task)] ??
            estimatedBehaviours[behaviourKey(task)] ??
            DEFAULT_BEHAVIOUR,
          { ...task.serviceLabels, ...Labels },
        ),
      )
    canIdleBySpec.set(task.spec, canIdle)
    return canIdle
  }
}

const hasNoEvents = ({ exit, unhealthy, memoryBytes }: ImageBehaviour): boolean =>
  exit === null && unhealthy === null && memoryBytes === 0

/**
 * Initialises the controllers as after an election. The sessions of healthy nodes stay open. The scheduler gets the
 * failures of the reading, which it counts for five minutes.
 */
export function resumeLeader(world: World, swarm: Swarm): void {
  const { failures } = swarm.leaderMemory.scheduler
  for (const { serviceId, specVersion, nodeId, isBound, status } of Object.values(swarm.tasks)) {
    if (isBound || nodeId === '' || !['failed', 'rejected'].includes(status.state)) continue
    const byNode = failures[`${serviceId} ${specVersion}`] ?? newRecord<number[]>()
    failures[`${serviceId} ${specVersion}`] = byNode
    byNode[nodeId] = [...(byNode[nodeId] ?? []), status.at]
  }
  swarm.leaderMemory.isResuming = true
  initialiseControllers(world, swarm)
  delete swarm.leaderMemory.isResuming
  initialiseRoles(world, swarm)
  updateLeadership(world, swarm)
}

/** Returns the images that are on a node: those of all tasks that had a container there. */
function findImages(tasks: readonly StoredTask[]): ReadonlySet<string> {
  const specs = new Set(tasks.filter(({ status }) => status.container !== null).map(({ spec }) => spec))
  return new Set([...specs].map(spec => withTag(spec.ContainerSpec?.Image ?? '')))
}
