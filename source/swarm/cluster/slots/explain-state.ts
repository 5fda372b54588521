import { assertNever } from '../../../basics/assert-never.ts'
import { formatDuration } from '../../../basics/durations.ts'
import { EXIT_SIGKILL } from '../../../basics/exit-codes.ts'
import { formatShellCommand } from '../../../basics/shell-command.ts'
import { hasFailedToStart } from '../../life/outcome.ts'
import type { Mount } from '../../snapshot/mount.ts'
import { isJob, type Service } from '../../snapshot/service.ts'
import type { Task } from '../../snapshot/task.ts'
import { isRollingBackWithNetworks, RECREATE_SERVICE_ADVICE } from '../updates/removed-references.ts'

/**
 * The state of a task in words: its meaning, its usual causes, and what to do next, each without a full stop. `''` if
 * there is nothing to say. `command`: a shell command that belongs to `next`. Contains names from the cluster:
 * untrusted text.
 */
type StateExplanation = {
  readonly meaning: string
  readonly causes: string
  readonly next: string
  readonly command?: string
  /** The change that `next` advises, for its guards. Without one, `next` only looks. */
  readonly change?: 'restart-engine' | 'force-update' | 'by-hand'
  /** For a cause that is less likely. */
  readonly alternative?: NextStep
}

type NextStep = Pick<StateExplanation, 'next' | 'command'>

/** `node`: the name of the task's node, or `''`. `service`: `null` if the service was removed. */
type TaskContext = { readonly service: Service | null; readonly node: string }

/**
 * Explains a state. A task with an error gets no usual causes, which could contradict it: `explainError` has its cause.
 * Source: moby/swarmkit api/types.proto (TaskState), agent/exec/controller.go (Do)
 */
export function explainTaskState(task: Task, context: TaskContext): StateExplanation {
  const explanation = explainState(task, context)
  return task.error === '' ? explanation : { ...explanation, causes: '' }
}

function explainState(task: Task, context: TaskContext): StateExplanation {
  const node = context.node || 'its node'
  const namedContext: TaskContext = { ...context, node }
  switch (task.state) {
    case 'new':
      return explainNew(namedContext)
    case 'allocated':
      return {
        meaning: 'It has its network addresses and waits for the scheduler',
        causes: 'the swarm has no leader, or its leader is overloaded',
        next: 'Check the managers',
      }
    case 'pending':
      return {
        meaning: 'No node has been chosen yet',
        causes: LEADER_CAUSES,
        next: 'Check the managers. If they are well, force update the service',
        change: 'force-update',
      }
    case 'assigned':
      return {
        ...explainHangingEngine(`${node} has not accepted it`, namedContext),
        causes: `the engine on ${node} hangs or is overloaded, or it has lost its managers`,
      }
    case 'accepted':
      return explainHangingEngine(`${node} has accepted it and not begun to prepare it`, namedContext)
    case 'preparing':
      return explainPreparing(task, namedContext)
    case 'ready':
      return task.desired === 'ready'
        ? {
            meaning: 'Its container is created and waits to be started',
            causes: 'the restart delay, or the old task is still stopping',
            next: 'It starts by itself',
          }
        : explainHangingEngine('Its container is created and should start', namedContext)
    case 'starting':
      return explainStarting(namedContext)
    case 'running':
      return explainRunning(task, namedContext)
    case 'complete':
      return explainComplete(namedContext)
    case 'shutdown':
      return {
        meaning: 'Swarm stopped it',
        causes: 'an update, a drain, a scale-down, or a node that was down',
        next: 'Nothing to do',
      }
    case 'failed':
      return {
        meaning: hasFailedToStart(task) ? 'Its container did not start' : 'Its container ended with an error',
        causes: '',
        next: '',
      }
    case 'rejected':
      return {
        meaning: hasFailedToStart(task) ? `${node} could not prepare it` : `Swarm took it off ${node}`,
        causes: '',
        next: '',
      }
    case 'remove':
      return {
        meaning: 'Swarm is removing it',
        causes: 'a scale-down, or its service was removed',
        next: `It disappears when ${node} has stopped it`,
      }
    case 'orphaned':
      return explainOrphaned(namedContext)
    default:
      return assertNever(task.state)
  }
}

/** Swarm reports no error for a task that it has stopped, also if that took a kill. `''` for any other task. */
export function explainKillAtStop({ state, exitCode, lostWith, template }: Task): string {
  if (state !== 'shutdown' || exitCode !== EXIT_SIGKILL || lostWith !== null) return ''
  return `killed at its stop, usually because it outlasted its grace period of ${formatDuration(template.stopGraceMs)}`
}

const LEADER_CAUSES = 'a leader that is overloaded or has just changed'

/** A task without networks and ports needs nothing from the allocator. */
function explainNew({ service }: TaskContext): StateExplanation {
  const needsNothing = service !== null && service.networks.length + service.ports.length === 0
  return needsNothing
    ? { meaning: 'Swarm has not processed it yet', causes: LEADER_CAUSES, next: 'Check the managers' }
    : {
        meaning: 'Swarm has not given it the network addresses and ports that it needs',
        causes: 'a network without free addresses, a network that was removed, or a published port that is taken',
        next:
          service !== null && isRollingBackWithNetworks(service)
            ? RECREATE_SERVICE_ADVICE
            : 'If a network is full, scale down services that are not needed',
        change: 'by-hand',
      }
}

/** Names remote storage before the image: a pull ends or fails by itself, but a mount can wait for ever. */
function explainPreparing(task: Task, { service, node }: TaskContext): StateExplanation {
  const meaning = `${node} pulls the image, or prepares its networks and volumes`
  const pull = (next: string): NextStep => ({ next, command: formatShellCommand(['docker', 'pull'], [task.image]) })
  const mounts = service?.mounts.filter(({ source }) => task.template.mountSources.includes(source)) ?? []
  const [storage] = mounts.flatMap(mount => explainRemoteStorage(mount, node) ?? [])
  if (storage === undefined) {
    const causes = 'a large image, a slow registry, or a volume driver that hangs'
    return { meaning, causes, ...pull(`Pull the image on ${node} to see how fast it is`) }
  }
  return {
    ...storage,
    meaning,
    causes: `${storage.causes}, a large image, or a slow registry`,
    alternative: pull(`If that is fine, pull the image on ${node} to see how fast it is`),
  }
}

/** `null` for a mount that only needs the node itself. */
function explainRemoteStorage(mount: Mount, node: string): Omit<StateExplanation, 'meaning'> | null {
  const { type, source, target, driver, isNetworkShare, dataAfterMove } = mount
  const name = source || `at ${target}`
  // A group of cluster volumes, a template and an anonymous volume have no name that the engine accepts.
  const hasPlainName = /^[\w.-]+$/.test(source)
  const command = hasPlainName ? formatShellCommand(['docker', 'volume', 'inspect'], [source]) : 'docker volume ls'
  if (type === 'cluster') {
    const next = 'On a manager, see where the volume is still published, and check its CSI plugin there'
    return { causes: `a wait for the cluster volume ${name}`, next, command }
  }
  if (!['', 'local'].includes(driver)) {
    const next = `On ${node}, see whether the plugin answers`
    return { causes: `a wait for the volume ${name} of the plugin ${driver}`, next, command }
  }
  if (isNetworkShare) {
    const next = `On ${node}, look up the server of the share, and check that it answers`
    return { causes: `a wait for the network share of the volume ${name}`, next, command }
  }
  if (type !== 'bind' || dataAfterMove !== 'shared') return null
  return {
    causes: `a wait for the shared path ${source}`,
    next: `On ${node}, see whether the path answers`,
    command: formatShellCommand(['timeout', '5', 'ls', '-d'], [source]),
  }
}

const explainHangingEngine = (meaning: string, { node }: TaskContext): StateExplanation => ({
  meaning,
  causes: `the engine on ${node} hangs or is overloaded`,
  next: `Restart the engine on ${node}`,
  change: 'restart-engine',
})

function explainStarting(context: TaskContext): StateExplanation {
  const check = context.service?.settings.healthCheck ?? null
  if (check?.test[0] === 'NONE') {
    return explainHangingEngine('Its container is starting', context)
  }
  return check === null
    ? {
        meaning: 'Its container is starting',
        causes: 'a health check of the image that has not passed, or an engine that hangs',
        next: 'Read its log',
      }
    : {
        meaning: 'Its container runs, and its health check has not passed yet',
        causes: 'a program that starts slowly, or a health check that cannot pass',
        next: 'Read its log',
      }
}

function explainRunning({ desired }: Task, { node }: TaskContext): StateExplanation {
  if (desired !== 'shutdown' && desired !== 'remove') return { meaning: '', causes: '', next: '' }
  return {
    meaning: 'It is stopping',
    causes: 'an update, a drain or a scale-down',
    next: `It ends when ${node} has stopped it`,
  }
}

function explainComplete({ service }: TaskContext): StateExplanation {
  if (service === null) return { meaning: 'It ended with exit code 0', causes: '', next: '' }
  if (isJob(service)) {
    return { meaning: 'It has done its work', causes: '', next: 'To run the job again, force update it' }
  }
  const isRestarted = service.restartCondition === 'any'
  const limit = service.settings.restart.maxAttempts > 0 ? ' until max_attempts is used up' : ''
  return {
    meaning: 'Its program ended with exit code 0',
    causes: 'a program that has done its work, or a health check or a shutdown of the machine that stopped it',
    next: isRestarted
      ? `Swarm starts it again${limit}; if it should run only once, make it a job`
      : `Not restarted: the restart condition is ${service.restartCondition}. To run it again, force update the service`,
  }
}

/**
 * Source: moby/swarmkit manager/controlapi/node.go (orphanNodeTasks), dispatcher/dispatcher.go (moveTasksToOrphaned)
 */
function explainOrphaned({ service }: TaskContext): StateExplanation {
  const explanation = {
    meaning: 'Its node is no longer in the swarm, or was down for 24 hours',
    causes: 'the node was removed, or its machine is broken',
  }
  if (service === null) return { ...explanation, next: '' }
  switch (service.mode.kind) {
    case 'global':
      return { ...explanation, next: 'Nothing to do: the service runs on the other nodes' }
    case 'global-job':
      return { ...explanation, next: 'The job keeps waiting for this node; to run it again, force update it' }
    case 'replicated':
    case 'replicated-job':
      return { ...explanation, next: 'Swarm starts a new task on another node, unless the restart condition is none' }
    default:
      return assertNever(service.mode)
  }
}
