import { EXIT_UNKNOWN } from '../../basics/exit-codes.ts'
import { newRecord } from '../../basics/objects.ts'
import { MILLISECOND_NS } from '../../basics/time-units.ts'
import { DEFAULT_STOP_GRACE_NS } from '../../swarm/rules/service-defaults.ts'
import { isLive, isTerminal } from '../../swarm/rules/task-states.ts'
import { emitContainerEvent, emitNetworkEvent } from '../events/local-events.ts'
import { updateAllLoads } from '../load.ts'
import { predictProbe } from '../overlay.ts'
import { applyBehaviourLabels } from '../state/behaviour-fields.ts'
import { behaviourKey, findBehaviour, nodeBehaviourKey, repositoryKey, versionBehaviourKey } from '../state/images.ts'
import type { AgentTask, Machine, MissingObject } from '../state/machine.ts'
import { type StoredNode, type StoredTask, usesIngress } from '../state/objects.ts'
import { tasksOfNode } from '../state/store.ts'
import type { StoreChange, Swarm } from '../state/swarm.ts'
import { setTimer } from '../state/timers.ts'
import { machineOfNode, swarmOf, type World } from '../state/world.ts'
import { behaviourOfCommand, NO_OUTPUT } from './behaviour.ts'
import {
  containerOf,
  createContainer,
  endContainer,
  removeContainer,
  startContainer,
  stopExitCode,
} from './containers.ts'
import { killExecs } from './exec.ts'
import { repeatReport, reportToLeader } from './reports.ts'
import { cancelStep, nodeTime, reportInterruptedWait } from './task-status.ts'
import {
  applyDesiredState,
  continueTask,
  resumeAttachedTasks,
  stayPreparing,
  waitForMissingContainer,
} from './task-steps.ts'

/**
 * Applies an assignment: a new task, a changed desired state, or `null` for a task that was deleted. The agent removes
 * a deleted task without reporting its end.
 *
 * Source: moby/swarmkit agent/{worker,task}.go
 */
export function applyAssignment(world: World, machine: Machine, taskId: string, task: StoredTask | null): void {
  const current = machine.tasks[taskId] ?? activateIdleTask(world, machine, taskId, task)
  if (machine.idleTasks?.[taskId] === true) return
  if (task === null) {
    if (current !== undefined) handleDeletedTask(world, machine, current)
  } else if (current === undefined) {
    const created = createAgentTask(world, machine, task)
    machine.tasks[taskId] = created
    continueTask(world, machine, created)
  } else if (current.desiredState !== task.desiredState) {
    current.desiredState = task.desiredState
    if (isTerminal(current.status.state)) repeatReport(world, machine, taskId, current.status)
    applyDesiredState(world, machine, current)
  }
}

/** Applies the complete list of assignments that begins a session. Tasks that are not in the list were deleted. A task with networks differs from the agent's copy of it, which interrupts the wait for its container. */
export function applyAllAssignments(world: World, machine: Machine, tasks: readonly StoredTask[]): void {
  const assigned = new Set(tasks.map(({ id }) => id))
  for (const taskId of Object.keys(machine.tasks)) {
    if (!assigned.has(taskId)) applyAssignment(world, machine, taskId, null)
  }
  for (const task of tasks) applyAssignment(world, machine, task.id, task)
  for (const task of Object.values(machine.tasks)) {
    if (task.step?.kind === 'container-missing') waitForMissingContainer(world, machine, task)
    if (task.step?.kind === 'run' && task.hasNetwork) reportInterruptedWait(world, machine, task)
  }
}

/**
 * Restores an agent's task and its container from the stored task, for worlds that begin with existing tasks. The
 * restored status is not reported, since the managers have it already.
 */
export function restoreAgentTask(world: World, machine: Machine, task: StoredTask): void {
  const agentTask = createAgentTask(world, machine, task)
  machine.tasks[task.id] = agentTask
  const { container, state, error, at } = task.status
  if (container !== null && container.id !== '') {
    const restored = createContainer(world, machine, agentTask, container.id, Math.min(task.createdAt, at))
    agentTask.containerId = restored.id
    if (state === 'starting' || state === 'running') {
      startContainer(world, machine, agentTask, restored)
      restored.startedAt = at
      // A task with a health check is running only after the first check has passed.
      if (state === 'running' && restored.health === 'starting') restored.health = 'healthy'
    }
    if (isTerminal(state)) Object.assign(restored, { state: 'exited', exitCode: container.exitCode, finishedAt: at })
  }
  if (state === 'preparing' && error !== '' && isLive(task.desiredState)) stayPreparing(world, machine, agentTask)
  continueTask(world, machine, agentTask)
}

/**
 * Ends all containers of a machine. `killed`: the engine is killed too and finds them at its next start, exited with
 * code 255. `stopped`: the engine stops them, and removes those of tasks. `node-stopped`: only the swarm node stops,
 * so plain containers keep running. The agent's tasks stay, since they are on disk.
 */
export function endAllContainers(world: World, machine: Machine, how: 'killed' | 'stopped' | 'node-stopped'): void {
  for (const task of Object.values(machine.tasks)) cancelStep(task)
  for (const [image, due] of Object.entries(machine.pulls)) if (due > world.now) delete machine.pulls[image]
  for (const container of Object.values(machine.containers)) {
    const isPlain = container.plain !== undefined
    if (isPlain && how === 'node-stopped') continue
    if (how !== 'killed') {
      if (container.state === 'running') emitContainerEvent(world, machine, container, 'kill', { signal: '15' })
      endContainer(world, machine, container, stopExitCode(machine, container), 'stop')
      if (!isPlain) removeContainer(world, machine, container)
    } else if (container.state === 'running') {
      container.state = 'exited'
      killExecs(world, container)
      container.pid = 0
      container.bridgeHost = null
      container.exitCode = EXIT_UNKNOWN
      container.finishedAt = world.now
    }
  }
}

/**
 * Continues an agent's tasks after its engine has started. An exited container ends its task. A missing container fails
 * its task after a short wait, in which the managers can shut the task down instead.
 */
export function resumeAgent(world: World, machine: Machine): void {
  for (const task of Object.values(machine.tasks)) {
    if (isTerminal(task.status.state)) dateAgainIfPruned(world, machine, task)
    if (task.step === null) continueTask(world, machine, task)
  }
  updateAllLoads(world)
}

/** The first start of the engine after the container of an ended task was removed gives its status a new time. */
function dateAgainIfPruned(world: World, machine: Machine, task: AgentTask): void {
  if (task.containerId === '' || containerOf(machine, task) !== undefined) return
  task.containerId = ''
  task.status = { ...task.status, at: nodeTime(world, machine) }
  if (!task.isDeleted) reportToLeader(world, machine, task.taskId, task.status)
}

/** Lets a machine's engine answer calls, beginning with those that it accepted during the boot. */
export function finishBoot(world: World, machine: Machine): void {
  if (machine.bootsUntil === null) return
  machine.bootsUntil = null
  setTimer(world, 0, { kind: 'retry-calls' })
}

/** Removes all tasks, their containers and their reports from a machine that leaves its swarm. */
export function resetAgent(world: World, machine: Machine): void {
  endAllContainers(world, machine, 'node-stopped')
  machine.tasks = newRecord()
  machine.pendingReports = newRecord()
}

/**
 * Applies changed network attachments of nodes. An engine creates a local overlay network for each attachment of its
 * node, and removes it with the attachment. Tasks that waited for a node address continue.
 *
 * Source: moby/moby daemon/cluster/executor/container/executor.go (Configure)
 * Leaves out: how long that takes.
 */
export function applyNodeAttachments(world: World, swarm: Swarm, changes: readonly StoreChange[]): void {
  for (const change of changes) {
    if (change.kind !== 'node' || change.after === null) continue
    const before = attachmentsOf(change.before)
    const after = attachmentsOf(change.after)
    if (before === after) continue
    const machine = machineOfNode(world, swarm, change.after.id)
    if (machine === undefined || machine.power !== 'on') continue
    const emitEvent = (networkId: string, action: 'create' | 'destroy') => {
      const network = swarm.networks[networkId]
      if (network !== undefined) emitNetworkEvent(world, machine, { ...network, driver: 'overlay' }, action)
    }
    for (const { networkId } of after) {
      if (!before.some(other => other.networkId === networkId)) emitEvent(networkId, 'create')
    }
    for (const { networkId } of before) {
      if (!after.some(other => other.networkId === networkId)) emitEvent(networkId, 'destroy')
    }
    resumeAttachedTasks(world, machine)
  }
}

/** An idle task becomes active when its desired state changes. Until then it is running. */
export function activateIdleTask(
  world: World,
  machine: Machine,
  taskId: string,
  task: StoredTask | null,
): AgentTask | undefined {
  if (machine.idleTasks?.[taskId] !== true || task?.desiredState === 'running') return undefined
  delete machine.idleTasks[taskId]
  const { swarm = '' } = machine.membership ?? {}
  const stored = task ?? world.swarms[swarm]?.tasks[taskId]
  if (stored !== undefined) restoreAgentTask(world, machine, { ...stored, desiredState: 'running' })
  return machine.tasks[taskId]
}

function handleDeletedTask(world: World, machine: Machine, task: AgentTask): void {
  task.isDeleted = true
  task.desiredState = 'remove'
  applyDesiredState(world, machine, task)
}

function createAgentTask(world: World, machine: Machine, task: StoredTask): AgentTask {
  const swarm = swarmOf(world, machine)
  const missingObject = swarm === undefined ? null : findMissingObject(swarm, task)
  const { Image = '', StopGracePeriod, Labels } = task.spec.ContainerSpec ?? {}
  const estimated =
    world.estimatedBehaviours?.[nodeBehaviourKey(task)] ??
    world.estimatedBehaviours?.[versionBehaviourKey(task)] ??
    world.estimatedBehaviours?.[behaviourKey(task)]
  const probe = predictProbe(world, machine, task)
  const spec = probe === null ? (task.spec.ContainerSpec ?? {}) : { Command: ['sleep', probe.seconds] }
  const { behaviour, output } =
    estimated === undefined
      ? behaviourOfCommand(
          { ...findBehaviour(world.images, Image), ...world.estimatedStarts?.[repositoryKey(task)] },
          spec,
        )
      : { behaviour: estimated, output: NO_OUTPUT }
  return {
    taskId: task.id,
    assigned: task,
    behaviour: applyBehaviourLabels(behaviour, { ...task.serviceLabels, ...Labels }),
    commandOutput: probe === null ? output : { lines: probe.lines, loop: null },
    stopGraceMs: Number(StopGracePeriod ?? DEFAULT_STOP_GRACE_NS) / MILLISECOND_NS,
    hasNetwork: (task.spec.Networks ?? []).length > 0 || usesIngress(task.endpointSpec),
    desiredState: task.desiredState,
    isDeleted: false,
    status: task.status,
    containerId: task.status.container?.id ?? '',
    step: null,
    stepSerial: 0,
    ...(missingObject !== null && { missingObject }),
  }
}

/**
 * Returns a secret or config of the task that was removed before the task was assigned, or null. An agent keeps a
 * removed object while a running task on its node uses it.
 *
 * Source: moby/swarmkit manager/dispatcher/assignments.go (addTaskDependencies),
 * moby/moby daemon/container_operations_unix.go (setupSecretDir)
 * Leaves out: that an agent drops removed objects when it begins a session.
 */
function findMissingObject(swarm: Swarm, task: StoredTask): MissingObject | null {
  const { secrets, configs } = mountedIdsOf(task)
  const secret = secrets.find(id => !Object.hasOwn(swarm.secrets, id) && !isInUse(swarm, task, id))
  if (secret !== undefined) return { kind: 'secret', id: secret }
  const config = configs.find(id => !Object.hasOwn(swarm.configs, id) && !isInUse(swarm, task, id))
  return config === undefined ? null : { kind: 'config', id: config }
}

function isInUse(swarm: Swarm, { nodeId }: StoredTask, id: string): boolean {
  return tasksOfNode(swarm, nodeId).some(other => {
    const { secrets, configs } = mountedIdsOf(other)
    return other.status.state === 'running' && (secrets.includes(id) || configs.includes(id))
  })
}

/** The IDs of the secrets and configs that are mounted as files into a task's container. */
function mountedIdsOf({ spec }: StoredTask): {
  readonly secrets: readonly string[]
  readonly configs: readonly string[]
} {
  const { Secrets, Configs } = spec.ContainerSpec ?? {}
  return {
    secrets: (Secrets ?? []).filter(({ File }) => File !== undefined).map(({ SecretID = '' }) => SecretID),
    configs: (Configs ?? []).filter(({ File }) => File !== undefined).map(({ ConfigID = '' }) => ConfigID),
  }
}

/** A node without a hostname has never registered, so its engine has not received the attachments yet. */
function attachmentsOf(node: StoredNode | null): NonNullable<StoredNode['attachments']> {
  return node === null || node.description.hostname === '' ? NO_ATTACHMENTS : (node.attachments ?? NO_ATTACHMENTS)
}

const NO_ATTACHMENTS: NonNullable<StoredNode['attachments']> = []
