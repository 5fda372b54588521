import { memoizeLast } from '../../../basics/memoize.ts'
import { listDataRecoverySteps } from '../../../operations/remedies/remedies-for-service.ts'
import { findAbsentNodeState } from '../../../swarm/cluster/absent-node.ts'
import type { Cluster, ClusterService, DownReason, Slot } from '../../../swarm/cluster/cluster.ts'
import { explainDockerCounts } from '../../../swarm/cluster/docker-format.ts'
import {
  createEndedReason,
  explainDownReason,
  findCurrentDownReason,
  findReplacementBlocker,
} from '../../../swarm/cluster/down-reason.ts'
import { explainMissingData, findMissingData } from '../../../swarm/cluster/local-data.ts'
import {
  findPlacementObstacle,
  findPlacementObstacles,
  formatPlacementObstacle,
  type PlacementObstacle,
} from '../../../swarm/cluster/placement.ts'
import {
  findCurrentTask,
  findMostRelevantTask,
  hasFailedOrWasLost,
  type ObservedTask,
  rateSlotUrgency,
} from '../../../swarm/cluster/task-life.ts'
import { isTerminal } from '../../../swarm/rules/task-states.ts'
import { readNetworkList } from '../../../swarm/snapshot/network.ts'
import { isJob, type Service } from '../../../swarm/snapshot/service.ts'
import { formatNodeName } from '../../../swarm/snapshot/task.ts'
import { commandLine, type Fact, factList } from '../../components/facts/fact.ts'
import { span } from '../../components/text/row.ts'
import { DANGER, GOOD, PLAIN, QUIET, STRONG, WARNING } from '../../components/theme/theme.ts'
import { swarmNow } from '../../state/clock.ts'
import { findResource } from '../../state/resource.ts'
import { currentView, screenOf } from '../../state/screen.ts'
import { findObservedTasks } from '../../state/slot-tasks.ts'
import type { State } from '../../state/state.ts'
import { findShownService } from '../shown-service.ts'
import { completedTaskFacts, failureFacts } from './failures.ts'
import { networkFacts, nextStepFacts, updateFacts } from './next-steps.ts'
import type { SlotContext } from './slot-context.ts'

/** The page that explains the state of a slot: current state, obstacles, failures, next steps. */
export function slotFacts(state: State): readonly Fact[] {
  const { screen } = currentView(state)
  const service = findShownService(state)
  const cluster = state.swarm.reading?.cluster
  if (screen.ref?.kind !== 'slot' || service === null || cluster === undefined) return NO_FACTS
  const tasks = findObservedTasks(state, service, screen.ref.slot)
  // Rounded to seconds, so that drawing and selection share the cached rows.
  const now = Math.floor(swarmNow(state) / 1000) * 1000
  const answer = findResource(state, { kind: 'networks' })?.value ?? null
  return factsOf(service, cluster, screen.ref.slot, tasks, now, answer)
}

const NO_FACTS: readonly Fact[] = []

/** `answer`: the engine's response to the list of networks. */
const factsOf = memoizeLast(
  (
    service: ClusterService,
    cluster: Cluster,
    key: string,
    tasks: readonly ObservedTask[],
    now: number,
    answer: unknown,
  ): readonly Fact[] => {
    const slot = service.slots.find(other => other.key === key)
    if (slot === undefined) return [missingSlotFact(service, tasks.length)]
    const networks = answer === null ? null : readNetworkList(answer)
    return explainSlot({
      service,
      slot: { ...slot, downReason: findCurrentDownReason(slot, now) },
      tasks,
      cluster,
      now,
      networks,
    })
  },
)

/** Most important facts first. */
function explainSlot(context: SlotContext): readonly Fact[] {
  return [
    currentStateFact(context),
    ...missingDataFacts(context),
    ...newTaskFacts(context),
    ...slotPlacementFacts(context),
    ...networkFacts(context),
    ...failureFacts(context),
    ...completedTaskFacts(context),
    ...(isUpdatePausedByFailure(context)
      ? [...updateFacts(context), ...nextStepFacts(context)]
      : [...nextStepFacts(context), ...updateFacts(context)]),
    serviceFact(context),
  ]
}

/** The user must finish the paused update first: the next attempt would fail like the last one. */
const isUpdatePausedByFailure = ({ service: { service }, slot }: SlotContext): boolean =>
  slot.downReason?.kind === 'failing' &&
  (service.update?.state === 'paused' || service.update?.state === 'rollback_paused')

function currentStateFact(context: SlotContext): Fact {
  const { slot, cluster, now } = context
  const nodeName = (id: string) => (id === '' ? 'no node' : formatNodeName(id, cluster))
  const { downReason } = slot
  const live = findCurrentTask(slot)
  const nodeId = live?.nodeId || (downReason !== null && 'nodeId' in downReason ? downReason.nodeId : '')
  const explainingTask = downReason === null ? live : findMostRelevantTask(slot)
  const sign = explainingTask === null ? [] : [{ state: explainingTask.state }]
  const opens = nodeId !== '' && cluster.nodeById.has(nodeId) ? { opens: screenOf({ kind: 'node', id: nodeId }) } : {}
  if (downReason !== null) {
    const look = rateSlotUrgency(slot) > 2 ? DANGER : WARNING
    return {
      id: 'now',
      label: 'now',
      parts: [
        ...sign,
        span(`${slot.name} is not running. `, STRONG),
        span(formatDownReason(downReason, nodeName, now), look),
      ],
      ...opens,
    }
  }
  if (live?.state === 'complete') {
    return {
      id: 'now',
      label: 'now',
      parts: [...sign, span(`${slot.name} finished on ${nodeName(live.nodeId)}`, GOOD)],
      ...opens,
    }
  }
  const absent = slot.isRunning && live !== null ? findAbsentNodeState(live, cluster) : null
  if (absent !== null && live !== null) {
    const text = `${slot.name} was running on ${nodeName(live.nodeId)}, which does not report`
    return { id: 'now', label: 'now', parts: [...sign, span(text, WARNING)], ...opens }
  }
  const text = slot.isRunning
    ? `${slot.name} is running on ${nodeName(live?.nodeId ?? '')}${hasFailedRecently(context) ? ', but failed recently' : ''}`
    : explainMissingTask(context)
  return {
    id: 'now',
    label: 'now',
    parts: [...sign, span(text, slot.isRunning && !hasFailedRecently(context) ? GOOD : QUIET)],
    ...opens,
  }
}

/** The old task runs until Swarm finds a node for the new one. An update waits for that without a limit. */
function newTaskFacts(context: SlotContext): readonly Fact[] {
  const downReason = findReplacementBlocker(context.slot)
  if (downReason === null) return []
  const text = explainDownReason(downReason, id => formatNodeName(id, context.cluster), context.now)
  return [
    { id: 'new-task', label: 'new task', parts: [span(text, WARNING)] },
    ...slotPlacementFacts({ ...context, slot: { ...context.slot, downReason } }),
  ]
}

/** After a recent failure, a running task may be between two crashes of a crash loop. */
const hasFailedRecently = ({ tasks, now }: SlotContext): boolean =>
  tasks.some(({ task }) => hasFailedOrWasLost(task) && now - task.stateAt < RECENT_FAILURE_MS)

const RECENT_FAILURE_MS = 300_000

/** Short for failures: the facts below give the error, the count and the node. */
function formatDownReason(reason: DownReason, nodeName: (id: string) => string, now: number): string {
  if (reason.kind !== 'failing') return explainDownReason(reason, nodeName, now)
  return reason.times === 1 ? 'It failed' : reason.exitCode === null ? 'It keeps failing' : 'It keeps crashing'
}

function missingSlotFact({ service }: ClusterService, tasks: number): Fact {
  const text = tasks === 0 ? `${service.name} doesn't have this slot` : `${service.name} no longer has this slot`
  return { id: 'now', label: 'now', parts: [span(text, QUIET)] }
}

/** The state of the whole service, and its other slots with the same problem. */
function serviceFact({ service, slot, cluster }: SlotContext): Fact {
  const { running, desired, slots, dockerCounts } = service
  const others = slots.filter(
    other => other.key !== slot.key && other.downReason !== null && other.downReason.kind === slot.downReason?.kind,
  )
  const replicas = explainDockerCounts(service, cluster)
  const named = others
    .slice(0, MAX_NAMED_SLOTS)
    .map(({ name }) => name)
    .join(', ')
  const more = others.length > MAX_NAMED_SLOTS ? ` and ${others.length - MAX_NAMED_SLOTS} more` : ''
  return {
    id: 'service',
    label: 'service',
    parts: [
      isJob(service.service)
        ? span(`${dockerCounts.completed} of ${desired} completed`)
        : span(`${running} of ${desired} running`, running < desired ? WARNING : PLAIN),
      span(replicas && `; ${replicas}`, QUIET),
      ...(others.length === 0 ? [] : [span(`; same problem in ${named}${more}`, QUIET)]),
    ],
    opens: { kind: 'lanes', ref: { kind: 'service', id: service.service.id } },
  }
}

const MAX_NAMED_SLOTS = 6

/** Explains why the slot has no task that should run. */
function explainMissingTask({ service: entry, slot, cluster, now }: SlotContext): string {
  const { service, running, desired } = entry
  const [last] = slot.tasks
  const nodeName = (id: string) => formatNodeName(id, cluster)
  const stopping = slot.tasks.find(task => !isTerminal(task.state) && findAbsentNodeState(task, cluster) === null)
  if (stopping !== undefined) {
    return `${slot.name} is not needed, and its last task is stopping on ${nodeName(stopping.nodeId)}`
  }
  const obstacle = isOnEachNode(service) ? explainObstacle(service, slot, cluster) : null
  if (obstacle !== null) return obstacle
  const isTaskMissing = isOnEachNode(service) || isJob(service) || running < desired
  return isTaskMissing && last !== undefined && last.desired !== 'remove'
    ? `${slot.name} is not running. ${explainDownReason(createEndedReason(last), nodeName, now)}`
    : `${slot.name} is not needed: ${service.name} has enough tasks`
}

const isOnEachNode = ({ mode }: Service): boolean => mode.kind === 'global' || mode.kind === 'global-job'

/** A global service runs one task on each node that is ready, active and suitable. `null` without an obstacle. */
function explainObstacle(service: Service, slot: Slot, cluster: Cluster): string | null {
  const node = cluster.nodeById.get(slot.key)
  if (node === undefined) return `${slot.name} is not needed: its node is no longer in the swarm`
  const obstacle: PlacementObstacle | null = findPlacementObstacle(node, service, slot.tasks[0] ?? null, cluster)
  switch (obstacle?.kind) {
    case 'state':
      return `${node.name} is ${formatPlacementObstacle(obstacle)}, so the state of ${slot.name} is unknown. Swarm starts it again when ${node.name} is back.`
    case 'availability':
      return `${slot.name} is not running while ${node.name} is ${formatPlacementObstacle(obstacle)}`
    case 'constraint':
    case 'platform':
      return `${slot.name} is not needed: ${node.name} ${formatPlacementObstacle(obstacle)}`
    default:
      return null
  }
}

/** Data that the slot left on another node, and how to get it back. */
function missingDataFacts({ slot, cluster }: SlotContext): readonly Fact[] {
  const missing = findMissingData(slot, cluster)
  if (missing === null) return []
  return [
    { id: 'data', label: 'data', parts: [span(explainMissingData(missing), WARNING)] },
    ...factList(
      'get it back',
      listDataRecoverySteps(missing, cluster).map(({ instruction, command }) => ({
        name: instruction,
        ...(command === '' ? { parts: [span(instruction)] } : commandLine(`${instruction}: `, command)),
      })),
    ),
  ]
}

/**
 * Why no node can run the task. The scheduler's message only counts nodes for each reason; this names them.
 * Source: moby/swarmkit manager/scheduler/scheduler.go (noSuitableNode)
 */
function slotPlacementFacts({ service, slot, cluster }: SlotContext): readonly Fact[] {
  const { downReason, liveTask } = slot
  if (downReason?.kind !== 'pending' || downReason.error === '') return []
  const found = findPlacementObstacles(service.service, liveTask, cluster)
  const groups = Map.groupBy(found, ({ obstacle }) => (obstacle === null ? '' : formatPlacementObstacle(obstacle)))
  return [...groups].map(([text, members]) => {
    const names = members.slice(0, MAX_NAMED_NODES).map(({ node }) => node.name)
    const more = members.length > MAX_NAMED_NODES ? ` and ${members.length - MAX_NAMED_NODES} more` : ''
    const [first] = members
    return {
      id: `nodes-${text}`,
      label: text === '' ? 'may fit' : 'unsuitable',
      parts:
        text === ''
          ? [
              span(`${names.join(', ')}${more}`, STRONG),
              span(' (plugins, cluster volumes and generic resources are not checked)', QUIET),
            ]
          : [span(`${names.join(', ')}${more}`, STRONG), span(`: ${text}`, WARNING)],
      ...(first === undefined ? {} : { opens: screenOf({ kind: 'node', id: first.node.node.id }) }),
    }
  })
}

const MAX_NAMED_NODES = 8
