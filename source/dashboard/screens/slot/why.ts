import { memoizeLast } from '../../../basics/memoize.ts'
import { listNames } from '../../../basics/name-lists.ts'
import { capitalise } from '../../../basics/text.ts'
import { SECOND_MS } from '../../../basics/time-units.ts'
import { findRemedies } from '../../../operations/remedies/find-remedies.ts'
import { guardRemedies } from '../../../operations/remedies/guard-remedies.ts'
import { listDataRecoverySteps } from '../../../operations/remedies/remedies-for-data.ts'
import { describeCompletion } from '../../../swarm/cluster/build-slots.ts'
import type { Cluster, ClusterService, DownReason, IdleReason, Slot } from '../../../swarm/cluster/cluster.ts'
import { isInCrashLoop, isRecentCrash } from '../../../swarm/cluster/crash-loops.ts'
import { explainDockerCounts, formatAge, formatIdleReason } from '../../../swarm/cluster/docker-format.ts'
import {
  createEndedReason,
  explainDownReason,
  findCurrentDownReason,
  findReplacementBlocker,
} from '../../../swarm/cluster/down-reason.ts'
import { findActivity } from '../../../swarm/cluster/find-activity.ts'
import { explainMissingData, findMissingData } from '../../../swarm/cluster/local-data.ts'
import { KEEPS_RUNNING_LABEL, type ServiceKind } from '../../../swarm/cluster/service-kind.ts'
import { findCurrentTask, findMostRelevantTask, rateSlotUrgency } from '../../../swarm/cluster/slot-task.ts'
import { isScaledToZero } from '../../../swarm/cluster/stacks.ts'
import type { BrokenObject } from '../../../swarm/doctor/broken-objects.ts'
import { checkExtraTasks } from '../../../swarm/doctor/check-extra-tasks.ts'
import { explainFinding } from '../../../swarm/doctor/explain-finding.ts'
import { rateShortage } from '../../../swarm/doctor/finding.ts'
import { isStartError } from '../../../swarm/life/outcome.ts'
import type { ObservedTask } from '../../../swarm/life/task-life.ts'
import { isTerminal } from '../../../swarm/rules/task-states.ts'
import { type ContainerEnds, NO_CONTAINER_ENDS } from '../../../swarm/snapshot/container-end.ts'
import { readNetworkList } from '../../../swarm/snapshot/network.ts'
import { hasSlotPerNode, isJob } from '../../../swarm/snapshot/service.ts'
import { formatNodeName, type Task } from '../../../swarm/snapshot/task.ts'
import { type Row, span } from '../../../text/row.ts'
import { DANGER, GOOD, PLAIN, QUIET, SEVERITY_LOOKS, STRONG, WARNING } from '../../../text/theme/theme.ts'
import { type Fact, fact, textOfFact } from '../../components/facts/fact.ts'
import { drawLevel } from '../../components/level.ts'
import { formatClockTime } from '../../state/calendar.ts'
import { swarmNow } from '../../state/clock.ts'
import { findKnownUntil, findStoppedNodes, formatRunningCount, isStale } from '../../state/last-known.ts'
import { findResource } from '../../state/resource.ts'
import { currentView, screenOf } from '../../state/screen.ts'
import { findObservedTasks } from '../../state/slot-tasks.ts'
import type { State } from '../../state/state.ts'
import { explainProblem, formatSlotProblem } from '../problems/explain-problem.ts'
import { problemLook, problemsOf } from '../problems/problems.ts'
import { formatTimeAtZero } from '../service/change-summary.ts'
import { findShownService } from '../shown-service.ts'
import {
  adviceFacts,
  causeFact,
  findSlotCause,
  findTroubledTask,
  fixFacts,
  mayHaveStoppedEarly,
  peerFacts,
  startupErrorFacts,
} from './advice.ts'
import { failedCheckFacts } from './failed-container.ts'
import { failureFacts } from './failures.ts'
import { changeFacts, networkFacts, nextStepFacts, updateFacts } from './next-steps.ts'
import { explainObstacle, slotPlacementFacts } from './placement.ts'
import type { SlotContext } from './slot-context.ts'

/** The page that explains the state of a slot: the verdict, its cause, the fixes, and then the details. */
export function slotFacts(state: State): readonly Fact[] {
  const { screen } = currentView(state)
  const service = findShownService(state)
  const cluster = state.swarm.reading?.cluster
  if (screen.ref?.kind !== 'slot' || service === null || cluster === undefined) return NO_FACTS
  const tasks = findObservedTasks(state, service, screen.ref.slot)
  // Rounded to seconds, so that drawing and selection share the cached rows.
  const now = Math.floor(swarmNow(state) / SECOND_MS) * SECOND_MS
  const answer = findResource(state, { kind: 'networks' })?.value ?? null
  const containers = state.past === null ? state.swarm.containerEnds : NO_CONTAINER_ENDS
  const { slot: key } = screen.ref
  const facts = factsOf(service, cluster, key, tasks, now, answer, containers, isStale(state))
  const slot = service.slots.find(other => other.key === key)
  if (slot === undefined) return facts
  const parts = isStale(state) ? describeLastKnown(state, slot, cluster) : null
  const known = parts === null ? facts : facts.map(fact => (fact.id === 'now' ? { ...fact, parts } : fact))
  return addVerdict(state, service, slot, known)
}

/** Begins with the line of the problem list. It is cut to one row, unless it replaces a cause that it contains. */
function addVerdict(state: State, { service }: ClusterService, slot: Slot, facts: readonly Fact[]): readonly Fact[] {
  const problem = problemsOf(state).get(service.id)
  if (problem === undefined) return facts
  const text = formatVerdict(state, problem, slot)
  const verdict = fact('problem', drawLevel(problemLook(problem), text))
  const rest = facts.filter(one => one.id !== 'cause' || !text.includes(textOfFact(one)))
  return [rest.length < facts.length ? verdict : { ...verdict, maxRows: 1 }, ...rest]
}

/** The list has the cause of the worst slot. This slot may have another problem, or none. */
function formatVerdict(state: State, problem: BrokenObject, slot: Slot): string {
  const [listed, own] = [explainProblem(state, problem).text, formatSlotProblem(state, problem.id, slot)]
  if (own !== '') return listed.includes(own) ? listed : own
  const names = problem.slots.map(({ name }) => name)
  return names.length === 0 ? listed : `${listNames(names, 1)}: ${listed}`
}

/** Replaces the current state while the reading is stale. `null` if the slot has neither a problem nor a running task. */
function describeLastKnown(state: State, slot: Slot, cluster: Cluster): Row | null {
  const knownUntil = findKnownUntil(state)
  const time = formatClockTime(knownUntil, state.ui.preferences.timeZone)
  const nodeName = (id: string) => (id === '' ? 'no node' : formatNodeName(id, cluster))
  const task = findCurrentTask(slot)
  if (task !== null && !isTerminal(task.state) && findStoppedNodes(state).has(task.nodeId)) {
    return [span(`Unknown: ${nodeName(task.nodeId)} has stopped. ${slot.name} was ${task.state} there at ${time}`)]
  }
  const reason = findCurrentDownReason(slot, knownUntil)
  if (reason !== null && reason.kind !== 'unreported') {
    return [span(`${slot.name} was not running at ${time}. ${formatDownReason(reason, nodeName, knownUntil)}`)]
  }
  if (!slot.isRunning || task === null) return null
  return [span(`${slot.name} was running on ${nodeName(task.nodeId)} at ${time}. There is no newer data`)]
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
    containers: ContainerEnds,
    isLastKnown: boolean,
  ): readonly Fact[] => {
    const slot = service.slots.find(other => other.key === key)
    if (slot === undefined) return [missingSlotFact(service, tasks.length)]
    const networks = answer === null ? null : readNetworkList(answer)
    return explainSlot(
      {
        service,
        slot: { ...slot, downReason: findCurrentDownReason(slot, now) },
        tasks,
        cluster,
        now,
        networks,
        containers,
      },
      isLastKnown,
    )
  },
)

/** A small terminal shows the facts up to the fixes. The engine's errors stand there only if no cause explains them. */
function explainSlot(context: SlotContext, isLastKnown: boolean): readonly Fact[] {
  const troubled = findTroubledTask(context)
  const cause = findSlotCause(context, troubled)
  const hasCause = cause?.isKnown === true
  const nodes = slotPlacementFacts(context)
  const errors = startupErrorFacts(context, hasCause)
  const failures = failureFacts(context, troubled, hasCause)
  return [
    currentStateFact(context, troubled, hasCause || nodes.length > 0),
    ...newTaskFacts(context),
    ...(cause === null ? [] : [causeFact(context, cause)]),
    ...failedCheckFacts(troubled),
    ...(hasCause ? [] : errors),
    ...peerFacts(context, cause),
    ...changeFacts(context),
    ...extraTaskFacts(context),
    ...nodes,
    ...networkFacts(context),
    ...failures.unexplained,
    ...missingDataFacts(context),
    ...adviceFacts(context),
    ...(hasCause ? errors : []),
    ...schedulerErrorFacts(context),
    ...failures.others,
    ...updateFacts(context),
    ...nextStepFacts(context),
    serviceFact(context, isLastKnown),
  ]
}

function schedulerErrorFacts({ slot }: SlotContext): readonly Fact[] {
  const reason = findReplacementBlocker(slot) ?? slot.downReason
  return reason?.kind === 'pending' && reason.error !== '' ? [fact('error', span(reason.error))] : []
}

/** `hasCause`: a line below names the cause, which takes the colour. */
function currentStateFact(context: SlotContext, troubled: Task | null, hasCause: boolean): Fact {
  const { slot, cluster, now } = context
  const nodeName = (id: string) => (id === '' ? 'no node' : formatNodeName(id, cluster))
  const { downReason } = slot
  const live = findCurrentTask(slot)
  const nodeId = live?.nodeId || (downReason !== null && 'nodeId' in downReason ? downReason.nodeId : '')
  const explainingTask = downReason === null ? live : findMostRelevantTask(slot)
  const hasExited = explainingTask?.state === 'complete' && context.service.kind === 'server'
  const isUnknown = explainingTask !== null && findActivity(explainingTask, cluster) === 'unknown'
  const sign =
    explainingTask === null || isUnknown ? [] : [{ state: hasExited ? ('failed' as const) : explainingTask.state }]
  const opens = nodeId !== '' && cluster.nodeById.has(nodeId) ? { opens: screenOf({ kind: 'node', id: nodeId }) } : {}
  if (downReason?.kind === 'unreported') {
    const text = `${slot.name} was ${live?.state} on ${nodeName(nodeId)}, which does not report`
    return { id: 'now', label: 'now', parts: [span(text, WARNING)], ...opens }
  }
  if (downReason !== null) {
    const look = rateSlotUrgency(slot) > 2 ? DANGER : WARNING
    return {
      id: 'now',
      label: 'now',
      parts: [
        ...sign,
        span(`${slot.name} is not running. `, STRONG),
        span(formatDownReason(downReason, nodeName, now), hasCause ? PLAIN : look),
      ],
      ...opens,
    }
  }
  if (slot.idleReason !== null) {
    return {
      id: 'now',
      label: 'now',
      parts: [...sign, span(explainIdleSlot(context, slot.idleReason), mayHaveStoppedEarly(context) ? PLAIN : GOOD)],
      ...opens,
    }
  }
  if (!slot.isRunning) return { ...fact('now', ...sign, span(explainMissingTask(context), QUIET)), ...opens }
  const running = `${slot.name} is running on ${nodeName(live?.nodeId ?? '')}`
  // The symbol of a running task is green.
  if (isInCrashLoop(context.service, slot, cluster))
    return { ...fact('now', span(`${running}, between two failures`)), ...opens }
  if (hasFailedRecently(context)) return { ...fact('now', span(`${running}, but failed recently`, WARNING)), ...opens }
  const past = troubled !== null && isTerminal(troubled.state) ? `. It failed ${formatAge(troubled.stateAt, now)}` : ''
  return { ...fact('now', ...sign, span(running, GOOD), span(past)), ...opens }
}

function explainIdleSlot(context: SlotContext, reason: IdleReason): string {
  const { service, slot, cluster, now } = context
  const last = slot.tasks.find(({ state }) => state === 'complete')
  const end = last === undefined ? 'completed' : formatCompletion(last, cluster, now)
  const next = reason.kind === 'next-run' ? `; ${formatIdleReason(reason, now)}` : ''
  return `${slot.name} ${end}${next}${mayHaveStoppedEarly(context) ? NO_RESTART : KIND_REASONS[service.kind]}`
}

const formatCompletion = (task: Task, cluster: Cluster, now: number): string =>
  `${formatIdleReason(describeCompletion(task, cluster), now)} on ${formatNodeName(task.nodeId, cluster)}`

const NO_RESTART = '. The restart condition on-failure does not restart a task after exit code 0'

const KIND_REASONS: Readonly<Record<ServiceKind, string>> = {
  server: '',
  job: '',
  'one-shot': `. It counts as a service that runs once; the label ${KEEPS_RUNNING_LABEL}=true changes that`,
  cron: '. Its scheduler starts the next run',
  timer: ', after its restart delay',
}

/** The old task runs until the new one does. An update waits for that without a limit. */
function newTaskFacts(context: SlotContext): readonly Fact[] {
  const downReason = findReplacementBlocker(context.slot)
  if (downReason === null) return []
  const text = formatDownReason(downReason, id => formatNodeName(id, context.cluster), context.now)
  return [{ id: 'new-task', label: 'new task', parts: [span(text, WARNING)] }]
}

const hasFailedRecently = ({ service, tasks, now }: SlotContext): boolean =>
  tasks.some(({ task }) => isRecentCrash(task, service.kind, now))

/** Short for errors: the facts below give the error, the count and the node. */
function formatDownReason(reason: DownReason, nodeName: (id: string) => string, now: number): string {
  if (reason.kind === 'ended' && reason.error !== '') return `${capitalise(reason.state)}, not restarted`
  if (reason.kind === 'pending' && reason.error !== '')
    return explainDownReason({ ...reason, error: 'no suitable node' }, nodeName, now)
  if (reason.kind === 'under-way') return explainDownReason({ ...reason, error: '' }, nodeName, now)
  if (reason.kind !== 'failing') return explainDownReason(reason, nodeName, now)
  if (reason.exitCode === 0 && reason.error === '') return reason.times === 1 ? 'It has exited' : 'It keeps exiting'
  if (isStartError(reason.error)) return reason.times === 1 ? 'It did not start' : 'It keeps failing to start'
  return reason.times === 1 ? 'It failed' : reason.exitCode === null ? 'It keeps failing' : 'It keeps crashing'
}

function missingSlotFact({ service }: ClusterService, tasks: number): Fact {
  const text = tasks === 0 ? `${service.name} doesn't have this slot` : `${service.name} no longer has this slot`
  return { id: 'now', label: 'now', parts: [span(text, QUIET)] }
}

/** The state of the whole service, and its other slots with the same problem. */
function serviceFact({ service, slot, cluster }: SlotContext, isLastKnown: boolean): Fact {
  const { running, desired, slots, dockerCounts } = service
  const others = slots.filter(
    other => other.key !== slot.key && other.downReason !== null && other.downReason.kind === slot.downReason?.kind,
  )
  const replicas = explainDockerCounts(service, cluster)
  const otherNames = others.map(({ name }) => name)
  return {
    id: 'service',
    label: 'service',
    parts: [
      service.kind === 'job'
        ? span(`${dockerCounts.completed} of ${desired} completed`)
        : span(
            formatRunningCount(running, desired, isLastKnown),
            service.isBelowTarget ? SEVERITY_LOOKS[rateShortage(service)] : PLAIN,
          ),
      span(replicas && `; ${replicas}`, QUIET),
      ...(others.length === 0 ? [] : [span(`; same problem in ${listNames(otherNames, MAX_NAMED_SLOTS)}`, QUIET)]),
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
  const [stopping] = slot.stoppingTasks
  if (stopping !== undefined) {
    return `${slot.name} is not needed, and its last task is stopping on ${nodeName(stopping.nodeId)}`
  }
  const obstacle = hasSlotPerNode(service) ? explainObstacle(service, slot, cluster) : null
  if (obstacle !== null) return obstacle
  const isTaskMissing = hasSlotPerNode(service) || isJob(service) || running < desired
  return isTaskMissing && last !== undefined && last.desired !== 'remove'
    ? `${slot.name} is not running. ${explainDownReason(createEndedReason(last, service), nodeName, now)}`
    : `${slot.name} is not needed: ${service.name} ${isScaledToZero(service) ? `was scaled to 0 replicas ${formatTimeAtZero(service, now)}` : 'has enough tasks'}`
}

/** An old task that does not stop, or a second one that runs. */
const extraTaskFacts = ({ service, slot, cluster, now }: SlotContext): readonly Fact[] =>
  checkExtraTasks({ ...cluster, services: [{ ...service, slots: [slot] }] }).flatMap(result => {
    const finding = { ...result, id: result.kind }
    const { text, why } = explainFinding(finding, now)
    return [
      { id: finding.id, label: 'extra task', parts: [span(text, WARNING), span(`. ${why}`)] },
      ...fixFacts(findRemedies(finding, finding.subjects[0], cluster)),
    ]
  })

/** Data that the slot left on another node, and how to get it back. */
function missingDataFacts({ service, slot, cluster, now }: SlotContext): readonly Fact[] {
  const missing = findMissingData(slot, cluster)
  if (missing === null) return []
  return [
    {
      id: 'data',
      label: 'data',
      parts: [span(explainMissingData(missing, now), missing.evidence === 'visited' ? PLAIN : WARNING)],
    },
    ...fixFacts(guardRemedies(listDataRecoverySteps(missing, cluster), cluster, { service, isTip: true })),
  ]
}
