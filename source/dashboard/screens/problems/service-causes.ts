import { EXIT_SIGABRT, EXIT_SIGTERM } from '../../../basics/exit-codes.ts'
import { memoizeLast } from '../../../basics/memoize.ts'
import { joinSentences } from '../../../basics/text.ts'
import type { Cluster, ClusterService, Slot } from '../../../swarm/cluster/cluster.ts'
import { formatShortImage } from '../../../swarm/cluster/docker-format.ts'
import { hasCrashed, type ServiceKind } from '../../../swarm/cluster/service-kind.ts'
import { findReplacementBlocker, SLOW_STARTUP_MS } from '../../../swarm/cluster/slots/down-reason.ts'
import { findFailureSeries, mayLackFailures, selectLatestCause } from '../../../swarm/cluster/slots/failure-series.ts'
import { findRestartRule } from '../../../swarm/cluster/slots/shortage.ts'
import { judgeSlot } from '../../../swarm/cluster/slots/slot-condition.ts'
import { findWorstSlot } from '../../../swarm/cluster/slots/slot-task.ts'
import { PROBABLY_UNHEALTHY, shortenTaskError } from '../../../swarm/cluster/slots/task-end.ts'
import { explainSuspectPeer, findSuspectPeer } from '../../../swarm/cluster/updates/down-peers.ts'
import {
  findNewestFailureIfPaused,
  findTaskThatStoppedUpdate,
  findUpdateStop,
  hasUnfinishedUpdate,
} from '../../../swarm/cluster/updates/update-progress.ts'
import type { BrokenObject } from '../../../swarm/doctor/broken-objects.ts'
import { explainFinding } from '../../../swarm/doctor/explain-finding.ts'
import type { Finding } from '../../../swarm/doctor/finding.ts'
import { hasEndedByItself } from '../../../swarm/life/outcome.ts'
import type { ObservedTask } from '../../../swarm/life/task-life.ts'
import type { Service } from '../../../swarm/snapshot/service.ts'
import type { Task } from '../../../swarm/snapshot/task.ts'
import { swarmNow } from '../../state/clock.ts'
import { observedTasksBySlot } from '../../state/slot-tasks.ts'
import type { State } from '../../state/state.ts'
import type { TaskHistory } from '../../state/task-history.ts'
import { explainSlot, type SlotExplanation } from '../slot/explanation.ts'
import { findSlotContext, type SlotContext } from '../slot/slot-context.ts'
import { type Cause, formatFailureText, measureAge } from './cause.ts'

/** A stopped update, and the cause of the worst slot with the age of all broken slots. */
export function listServiceCauses(
  state: State,
  problem: BrokenObject,
  entry: ClusterService,
  cluster: Cluster,
): readonly Cause[] {
  const worst = findWorstSlot({ ...entry, slots: problem.slots }) ?? problem.slots[0]
  const owner = { state, entry, cluster }
  const others = problem.findings.flatMap(finding => explainOther(finding, owner, worst === undefined) ?? [])
  if (worst === undefined || worst.idleReason !== null) return others
  const { since, isMinimum } = findTroubleStart(problem, entry, state.swarm.taskHistory)
  const context = findSlotContext(state, worst, entry, cluster)
  const verdict = findVerdict(problem, context)
  const words = formatExplanation(context, verdict, verdict === RUNS_AGAIN ? ' after a failure' : '')
  return [...others, { ...words, age: measureAge(state, since, isMinimum) }]
}

const RUNS_AGAIN = 'runs again'

type Owner = { readonly state: State; readonly entry: ClusterService; readonly cluster: Cluster }

/**
 * Prints the explanation of a slot as one line: `keeps crashing: exit code 1`. A `verdict` replaces the state of a crash, and
 * `detail` follows it.
 */
function formatExplanation(context: SlotContext, verdict: string, detail = ''): Omit<Cause, 'age'> {
  return { ...formatTrouble(context, verdict, detail), guess: formatGuesses(context) }
}

function formatGuesses(context: SlotContext): string {
  const { guess, brief } = explainSlot(context)
  const peer = findSuspectPeer(context.service, context.cluster)
  return joinSentences(brief === PROBABLY_UNHEALTHY ? '' : guess, peer === null ? '' : explainSuspectPeer(peer))
}

function formatTrouble(context: SlotContext, verdict: string, detail: string): Omit<Cause, 'age'> {
  const explanation = explainSlot(context)
  const { task, state, obstacle, brief, error, exit } = explanation
  if (obstacle !== '') return { text: context.slot.isRunning ? `update waits: ${obstacle}` : obstacle }
  // A new task that starts as usual may have another version than the failure.
  if (task === null || (verdict === '' && judgeSlot(context.slot) === 'starting'))
    return { text: `${context.slot.name} has no running task` }
  if (brief + error + exit === '') return { text: [verdict, state].filter(Boolean).join(': ') }
  const isPlainCrash = brief + error === ''
  const lead = verdict + detail || (isPlainCrash ? state : '')
  const reason = isPlainCrash ? exit : formatReason(explanation)
  const crashed = isPlainCrash && !wasEndedFromOutside(task) ? context : null
  const failure = { lead, shortLead: verdict, reason, crashed }
  return { text: formatFailureText(failure), failure }
}

/** After a signal or the loss of its engine, an error in the log is an earlier one. Only SIGABRT follows a message. */
function wasEndedFromOutside({ exitCode, lostWith }: Task): boolean {
  const isSignal = exitCode !== null && exitCode > 128 && exitCode <= EXIT_SIGTERM
  return lostWith !== null || (isSignal && exitCode !== EXIT_SIGABRT)
}

/** The cause of a crash says what has happened by itself, and so does an error. The cause of a failed start does not. */
function formatReason({ state, brief, error, exit }: SlotExplanation): string {
  if (brief === '') return shortenTaskError(error)
  return exit === '' ? `${state}: ${brief}` : brief
}

/** What has become of a failed slot; `''` while Swarm tries again. */
function findVerdict({ findings }: BrokenObject, { service, slot, now }: SlotContext): string {
  if (findReplacementBlocker(slot) !== null) return 'update waits'
  const reason = slot.downReason
  if (
    reason?.kind === 'ended' &&
    (findRestartRule(reason.state, service.service) || now - reason.since >= SLOW_STARTUP_MS)
  )
    return service.kind === 'job' ? 'not restarted for now' : 'not restarted'
  // In a start-first update, the old task runs while the new ones fail.
  const hasRecovered = findings.some(({ kind }) => kind === 'recovered') && !hasUnfinishedUpdate(service.service)
  return hasRecovered ? RUNS_AGAIN : ''
}

/** `update paused: exit code 1`, by the slot whose task has stopped the update. `message` stands for a task that has not failed. */
function explainUpdateStop({ state, entry, cluster }: Owner, verdict: string, message: string): Omit<Cause, 'age'> {
  const detail = formatTriedImage(entry)
  const task = findTaskThatStoppedUpdate(entry)?.task ?? findNewestFailureIfPaused(entry)
  const slot = task && hasEndedByItself(task) && entry.slots.find(({ tasks }) => tasks.includes(task))
  const context = slot && findSlotContext(state, slot, entry, cluster)
  const isExplained = context && explainSlot(context).failures !== null && explainSlot(context).obstacle === ''
  return isExplained ? formatExplanation(context, verdict, detail) : { text: `${verdict}${detail}: ${message}` }
}

/** ` from api:2`, if Swarm has rolled back an update to another image. */
function formatTriedImage(entry: ClusterService): string {
  const image = formatShortImage(findTaskThatStoppedUpdate(entry)?.task.image ?? entry.service.image)
  return image === formatShortImage(entry.service.image) ? '' : ` from ${image}`
}

/** For the findings that no slot explains. `needsReason`: no broken slot gives a reason, so the text of an update has it. */
function explainOther(finding: Finding, owner: Owner, needsReason: boolean): Cause | null {
  const { state, entry } = owner
  const since = (time: number) => measureAge(state, time)
  switch (finding.kind) {
    case 'update-stalled': {
      const reason = needsReason ? `: ${finding.cause || 'Swarm replaces no further task'}` : ''
      const text = `${finding.isRollback ? 'rollback' : 'update'} stalled at ${finding.renewed}/${finding.total}${reason}`
      return { text, age: since(finding.since) }
    }
    case 'update-paused': {
      const verdict = `${finding.isRollback ? 'rollback' : 'update'} paused`
      const message = findUpdateStop(entry).kind === 'message' ? 'a new task failed' : finding.message
      const words = needsReason ? explainUpdateStop(owner, verdict, message) : { text: verdict }
      return { ...words, age: since(findStopTime(entry)) }
    }
    case 'update-rolled-back': {
      const verdict = finding.isDone ? 'rolled back' : 'rolling back'
      return needsReason
        ? { ...explainUpdateStop(owner, verdict, finding.message), age: since(findStopTime(entry)) }
        : null
    }
    case 'short':
      return needsReason ? { text: 'Swarm has not created its tasks', age: null } : null
    case 'stop-overdue':
    case 'duplicate-task':
      return { text: explainFinding(finding, swarmNow(state)).text, age: since(finding.subjects[0].since ?? 0) }
    case 'data-left': {
      const [missing] = finding.missing
      return {
        text: `left its data on ${missing.dataNode.name}`,
        age: since(missing.movedAt),
      }
    }
    case 'no-node':
      return { text: finding.cause, age: null }
    case 'run-overdue':
      return { text: 'its next run is overdue', age: since(finding.subjects[0].since ?? 0) }
    default:
      return null
  }
}

/** Swarm does not record when it stopped an update, and it may have deleted the task that failed. */
const findStopTime = (entry: ClusterService): number =>
  findTaskThatStoppedUpdate(entry)?.task.stateAt ?? entry.service.update?.startedAt ?? entry.service.updatedAt

/** `since`: by the swarm's clock. */
type Trouble = { readonly since: number; readonly isMinimum: boolean }

const findTroubleStart = memoizeLast((problem: BrokenObject, entry: ClusterService, history: TaskHistory): Trouble => {
  const tasksBySlot = observedTasksBySlot(history, entry)
  return problem.slots
    .map(slot => measureTrouble(slot, tasksBySlot.get(slot.key) ?? [], entry))
    .reduce((first, one) => (one.since < first.since ? one : first))
})

function measureTrouble(slot: Slot, observed: readonly ObservedTask[], { service, kind }: ClusterService): Trouble {
  const reason = slot.downReason ?? findReplacementBlocker(slot)
  const endsWithCrash = reason?.kind === 'ended' && slot.tasks[0] !== undefined && hasCrashed(slot.tasks[0], kind)
  const mayBeFailing = reason === null || reason.kind === 'failing' || endsWithCrash
  const episode = mayBeFailing ? measureEpisode(observed, service, kind) : null
  if (episode !== null) return episode
  // The scheduler dates a pending task again whenever its reason changes.
  const since =
    reason?.kind === 'pending' ? slot.liveTask?.createdAt : reason !== null && 'since' in reason ? reason.since : null
  return { since: since ?? service.updatedAt, isMinimum: false }
}

/** The latest series of failures; `null` if there is none. */
const measureEpisode = memoizeLast(
  (observed: readonly ObservedTask[], service: Service, kind: ServiceKind): Trouble | null => {
    const tasks = observed.map(({ task }) => task)
    const series = selectLatestCause(findFailureSeries(tasks, { service, kind }), 'episode')
    const first = series.at(-1)
    if (first === undefined) return null
    return { since: first.stateAt, isMinimum: mayLackFailures([first], tasks, service) }
  },
)
