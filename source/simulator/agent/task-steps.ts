import { assertNever } from '../../basics/assert-never.ts'
import { EXIT_NOT_EXECUTABLE, EXIT_NOT_FOUND, EXIT_NOT_STARTED } from '../../basics/exit-codes.ts'
import { containsLogin, DEFAULT_REGISTRY, normaliseImage, registryOf } from '../../swarm/rules/images.ts'
import { isLive, isTerminal } from '../../swarm/rules/task-states.ts'
import { emitContainerEvent, emitPullEvent } from '../events/local-events.ts'
import type { Container } from '../state/container.ts'
import { isVersionBelow } from '../state/engine-version.ts'
import { withTag } from '../state/images.ts'
import type { AgentTask, Machine, MissingObject } from '../state/machine.ts'
import { formatFullTaskName } from '../state/objects.ts'
import { drawWithin } from '../state/random.ts'
import { swarmOf, type World } from '../state/world.ts'
import { checkContainer } from './check-container.ts'
import { containerOf, createContainer, endContainer, startContainer } from './containers.ts'
import {
  beginContainerStop,
  finishContainerStop,
  removeAgentTask,
  removeIfDeleted,
  reportExit,
  sendStopSignal,
  shutDownTask,
} from './stop-task.ts'
import { beginStep, cancelStep, reportInterruptedWait, reportTaskStatus } from './task-status.ts'

const RETRY_MS = 1_000
/** Limit for the wait until the task's node has an address in each network of the task. */
const ATTACH_TIMEOUT_MS = 30_000

/**
 * Moves a task through its states until it reaches its desired state or has to wait.
 *
 * Source: moby/swarmkit agent/exec/controller.go (Do), agent/task.go;
 * moby/moby daemon/cluster/executor/container/controller.go
 * Leaves out: cluster volumes.
 */
export function continueTask(world: World, machine: Machine, task: AgentTask): void {
  while (task.step === null && !isTerminal(task.status.state)) {
    if (!isLive(task.desiredState)) {
      shutDownTask(world, machine, task)
      continue
    }
    switch (task.status.state) {
      case 'assigned':
        acceptTask(world, machine, task)
        break
      case 'accepted':
        reportTaskStatus(world, machine, task, 'preparing', 'preparing')
        break
      case 'preparing':
        if (isNodeAttached(world, machine, task)) {
          beginStep(world, machine, task, { kind: 'prepare' }, prepareMs(world, machine, task))
        } else beginStep(world, machine, task, { kind: 'attach' }, ATTACH_TIMEOUT_MS)
        break
      case 'ready':
        if (task.desiredState === 'ready') return
        reportTaskStatus(world, machine, task, 'starting', 'starting')
        break
      case 'starting':
        if (containerOf(machine, task)?.state !== 'created') watchContainer(world, machine, task)
        else beginStep(world, machine, task, { kind: 'start' }, drawWithin(world.random, task.behaviour.startMs))
        break
      case 'running':
        watchContainer(world, machine, task)
        break
      default:
        return
    }
  }
  removeIfDeleted(world, machine, task)
}

/** Continues the tasks that waited for an address of their node and have it now. */
export function resumeAttachedTasks(world: World, machine: Machine): void {
  for (const task of Object.values(machine.tasks)) {
    if (task.step?.kind !== 'attach' || !isNodeAttached(world, machine, task)) continue
    cancelStep(task)
    continueTask(world, machine, task)
  }
}

/**
 * Applies a changed desired state. If the task has to shut down, the current step is cancelled and the shutdown begins
 * one second later. API clients can see this delay. A wait for a node address ends as if it had timed out, even if the
 * desired state changed only from ready to running.
 */
export function applyDesiredState(world: World, machine: Machine, task: AgentTask): void {
  const { step } = task
  if (step === null) {
    continueTask(world, machine, task)
    return
  }
  if (step.kind === 'attach') {
    cancelStep(task)
    rejectUnattached(world, machine, task)
    continueTask(world, machine, task)
    return
  }
  if (isLive(task.desiredState)) return
  switch (step.kind) {
    case 'prepare':
    case 'start':
    case 'run':
    case 'container-missing':
      reportInterruptedWait(world, machine, task)
      beginStep(world, machine, task, { kind: 'retry' }, RETRY_MS)
      return
    case 'leave-load-balancer':
    case 'stop':
      task.step = { ...step, isUnhealthy: false }
      return
    case 'retry':
    case 'remove':
      return
    default:
      assertNever(step)
  }
}

export function finishStep(world: World, machine: Machine, task: AgentTask): void {
  const { step } = task
  if (step === null) return
  task.step = null
  switch (step.kind) {
    case 'attach':
      rejectUnattached(world, machine, task)
      break
    case 'prepare':
      finishPrepare(world, machine, task)
      break
    case 'start':
      finishStart(world, machine, task)
      break
    case 'run':
      applyDueEvents(world, machine, task)
      break
    case 'retry':
      break
    case 'leave-load-balancer':
      sendStopSignal(world, machine, task, step.isUnhealthy)
      break
    case 'stop':
      finishContainerStop(world, machine, task, step)
      break
    case 'container-missing':
      failWithoutContainer(world, machine, task)
      break
    case 'remove':
      removeAgentTask(world, machine, task)
      return
    default:
      assertNever(step)
  }
  continueTask(world, machine, task)
}

/**
 * Waits for the next event of a started container. If the container has exited already, ends the task with its exit
 * code.
 *
 * Source: moby/moby daemon/cluster/executor/container/controller.go (Start, Wait)
 */
export function watchContainer(world: World, machine: Machine, task: AgentTask): void {
  const container = containerOf(machine, task)
  if (container === undefined) {
    waitForMissingContainer(world, machine, task)
    return
  }
  if (container.state === 'exited') {
    reportExit(world, machine, task, container.exitCode)
    return
  }
  if (task.status.state === 'starting' && (container.health === 'none' || container.health === 'healthy')) {
    reportTaskStatus(world, machine, task, 'running', 'started')
  }
  const nextAt = nextEventAt(container)
  beginStep(world, machine, task, { kind: 'run' }, nextAt === null ? null : nextAt - world.now)
}

/** Time for the managers to shut down a task whose container is missing, before the task fails. */
const MISSING_CONTAINER_MS = 250

/**
 * Waits before a task without its container fails. An orderly stop of the engine removes containers, for example. The
 * wait ends a moment after the agent has a session, so that the managers can shut the task down first.
 */
export function waitForMissingContainer(world: World, machine: Machine, task: AgentTask): void {
  const hasSession = machine.membership !== null && machine.membership.session !== null
  beginStep(world, machine, task, { kind: 'container-missing' }, hasSession ? MISSING_CONTAINER_MS : null)
}

function acceptTask(world: World, machine: Machine, task: AgentTask): void {
  const error = checkContainer(world, machine, task.assigned, 'accept')
  if (error === null) reportTaskStatus(world, machine, task, 'accepted', 'accepted')
  else reportTaskStatus(world, machine, task, 'rejected', 'resolving controller failed', { error })
}

function prepareMs(world: World, machine: Machine, task: AgentTask): number {
  return drawWithin(world.random, task.behaviour.createMs) + pullMs(world, machine, task)
}

function rejectUnattached(world: World, machine: Machine, task: AgentTask): void {
  const error = 'node is missing network attachments, ip addresses may be exhausted'
  reportTaskStatus(world, machine, task, 'rejected', 'preparing', { error })
}

function finishPrepare(world: World, machine: Machine, task: AgentTask): void {
  const image = task.assigned.spec.ContainerSpec?.Image ?? ''
  const setupError = task.behaviour.prepareError ?? checkContainer(world, machine, task.assigned, 'create')
  const lacksImage = setupError === null && !hasImage(world, machine, withTag(image))
  const error = lacksImage ? formatPullError(machine, image, isPullRefused(task)) : (setupError ?? '')
  if (lacksImage && machine.isDnsBroken && reportsPullError(machine, image)) {
    reportTaskStatus(world, machine, task, 'preparing', 'preparing', { error })
    stayPreparing(world, machine, task)
    return
  }
  if (error !== '') {
    reportTaskStatus(world, machine, task, 'rejected', 'preparing', { error })
    return
  }
  task.containerId = createContainer(world, machine, task).id
  reportTaskStatus(world, machine, task, 'ready', 'prepared')
}

/**
 * The agent takes the error of a name server for temporary, and prepares the task again and again. But the engine returns
 * the error of its first pull each time, until the task is shut down or the engine restarts.
 *
 * Source: moby/swarmkit agent/exec/controller.go (Do); moby/moby daemon/cluster/executor/container/controller.go (Prepare)
 * Leaves out: a task that continues because its machine has got the image in another way.
 */
export const stayPreparing = (world: World, machine: Machine, task: AgentTask): void =>
  beginStep(world, machine, task, { kind: 'prepare' }, null)

function finishStart(world: World, machine: Machine, task: AgentTask): void {
  const container = containerOf(machine, task)
  if (container?.state !== 'created') return
  const { missingObject, behaviour } = task
  const startError = behaviour.startError || (checkContainer(world, machine, task.assigned, 'start') ?? '')
  const problem = missingObject === undefined ? startError : explainMissingObject(missingObject)
  if (problem === '') {
    startContainer(world, machine, task, container)
    return
  }
  container.exitCode = startErrorExitCode(problem)
  reportTaskStatus(world, machine, task, 'failed', 'starting', {
    error: `starting container failed: ${problem}`,
    ...(missingObject !== undefined && { missingObjectId: missingObject.id }),
  })
}

function explainMissingObject({ kind, id }: MissingObject): string {
  return `unable to get ${kind} from ${kind} store: ${kind} ${id} not found`
}

/**
 * The exit code that the engine sets for a container that could not be started.
 *
 * Source: moby/moby daemon/errors.go (translateContainerdStartErr)
 */
export function startErrorExitCode(problem: string): number {
  if (/permission denied/i.test(problem)) return EXIT_NOT_EXECUTABLE
  return /executable file not found|no such file or directory|not a directory/i.test(problem)
    ? EXIT_NOT_FOUND
    : EXIT_NOT_STARTED
}

function failWithoutContainer(world: World, machine: Machine, task: AgentTask): void {
  if (containerOf(machine, task) !== undefined) return
  const error = `No such container: ${formatFullTaskName(task.assigned)}`
  reportTaskStatus(world, machine, task, 'failed', task.status.message, { error })
}

/** Applies the container's next scheduled event: exit, unhealthy or healthy. */
function applyDueEvents(world: World, machine: Machine, task: AgentTask): void {
  const container = containerOf(machine, task)
  if (container?.state !== 'running') return
  const { exitAt, exitCode, healthyAt, unhealthyAt } = container.plan
  if (exitAt !== null && exitAt <= world.now) {
    endContainer(world, machine, container, exitCode, 'exit')
  } else if (unhealthyAt !== null && unhealthyAt <= world.now) {
    container.health = 'unhealthy'
    emitContainerEvent(world, machine, container, 'health_status: unhealthy')
    beginContainerStop(world, machine, task, true)
  } else if (healthyAt !== null && healthyAt <= world.now) {
    container.health = 'healthy'
    emitContainerEvent(world, machine, container, 'health_status: healthy')
  }
}

function nextEventAt({ health, plan }: Container): number | null {
  const times = [
    plan.exitAt,
    health === 'starting' ? plan.healthyAt : null,
    health === 'unhealthy' ? null : plan.unhealthyAt,
  ].filter(at => at !== null)
  return times.length === 0 ? null : Math.min(...times)
}

/** Time until the image is pulled, or found to be missing. Tasks that need the same image wait for one pull. */
function pullMs(world: World, machine: Machine, task: AgentTask): number {
  const { assigned, behaviour } = task
  const image = withTag(assigned.spec.ContainerSpec?.Image ?? '')
  if (hasImage(world, machine, image)) return 0
  const pulledAt = machine.pulls[image]
  if (pulledAt !== undefined) return pulledAt - world.now
  const ms = drawWithin(world.random, behaviour.pullMs)
  const canPull = !behaviour.isMissing && !isPullRefused(task) && (!machine.isDnsBroken || behaviour.isLocal)
  if (canPull) machine.pulls[image] = world.now + ms
  return ms
}

/** True if the machine has the image. Adds the image first if its pull has ended since the last call. */
function hasImage(world: World, machine: Machine, image: string): boolean {
  if (machine.images[image] === true) return true
  const pulledAt = machine.pulls[image]
  if (pulledAt === undefined || pulledAt > world.now) return false
  delete machine.pulls[image]
  machine.images[image] = true
  emitPullEvent(world, machine, image)
  return true
}

/**
 * True if the node has its own address in each overlay network of the task. A node without this address cannot balance
 * load in the network, so the agent does not create the container.
 *
 * Source: moby/moby daemon/cluster/executor/container/adapter.go (waitNodeAttachments)
 */
function isNodeAttached(world: World, machine: Machine, { assigned }: AgentTask): boolean {
  const { attachments = [] } = swarmOf(world, machine)?.nodes[assigned.nodeId] ?? {}
  return (assigned.networks ?? []).every(
    ({ networkId, addresses }) => addresses.length === 0 || attachments.some(other => other.networkId === networkId),
  )
}

/** Before 29.7, an engine only logs the error of the pull. An image ID is never pulled. */
const reportsPullError = ({ engine }: Machine, image: string): boolean =>
  !isVersionBelow(engine.version, '29.7') && !image.startsWith('sha256:')

/**
 * Leaves out: the texts of the classic image store, which an upgraded engine keeps.
 * Source: moby/moby daemon/cluster/executor/container/controller.go (Prepare)
 */
function formatPullError(machine: Machine, image: string, isRefused: boolean): string {
  if (!reportsPullError(machine, image)) return `No such image: ${withTag(image)}`
  const reference = withRegistry(normaliseImage(image))
  const refusal = isRefused ? NO_LOGIN_ERROR : `${reference}: not found`
  return `failed to resolve reference "${reference}": ${machine.isDnsBroken ? formatLookupError(reference) : refusal}`
}

function formatLookupError(reference: string): string {
  const [, host = '', name, version] = /^([^/]+)\/([^:@]+).*?(sha256:\w+|[^:]+)$/.exec(reference) ?? []
  const request = `Head "https://${host}/v2/${name}/manifests/${version}"`
  return `failed to do request: ${request}: dial tcp: lookup ${host.replace(/:\d+$/, '')} on ${DNS_REFUSED}`
}

const DNS_REFUSED = '127.0.0.1:53: read udp 127.0.0.1:34778->127.0.0.1:53: read: connection refused'

const NO_LOGIN_ERROR =
  'pull access denied, repository does not exist or may require authorization: authorization failed: no basic auth credentials'

const isPullRefused = ({ assigned, behaviour }: AgentTask): boolean =>
  behaviour.onlyOn !== undefined || (behaviour.isPrivate === true && !containsLogin(assigned.registryAuth))

function withRegistry(image: string): string {
  if (registryOf(image) !== DEFAULT_REGISTRY) return image
  return `${DEFAULT_REGISTRY}/${image.includes('/') ? '' : 'library/'}${image}`
}
