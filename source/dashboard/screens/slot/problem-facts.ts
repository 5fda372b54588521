/* The first lines of the why page: the state of the slot, its failures, and the update of its service. */

import { formatShortDuration } from '../../../basics/durations.ts'
import { formatOnNodes, listNames } from '../../../basics/name-lists.ts'
import { capitaliseFirstLetter, formatCount, joinSentences } from '../../../basics/text.ts'
import type { Slot } from '../../../swarm/cluster/cluster.ts'
import { isInCrashLoop } from '../../../swarm/cluster/crash-loops.ts'
import { formatAge } from '../../../swarm/cluster/docker-format.ts'
import { findReplacementBlocker } from '../../../swarm/cluster/down-reason.ts'
import { normaliseError } from '../../../swarm/cluster/failure-series.ts'
import { createFailureKey, type EndedTaskGroup } from '../../../swarm/cluster/failures.ts'
import { findBlockedSlots } from '../../../swarm/cluster/shortage.ts'
import { findCurrentTask, rateSlotUrgency } from '../../../swarm/cluster/slot-task.ts'
import { shortenTaskError } from '../../../swarm/cluster/task-end.ts'
import { judgePauseOutlook } from '../../../swarm/cluster/update-condition.ts'
import {
  countOldTasks,
  findUpdateStop,
  formatUpdateStop,
  hasUnfinishedUpdate,
} from '../../../swarm/cluster/update-progress.ts'
import { describeUpdate, findStalledUpdate, formatNoProgress } from '../../../swarm/cluster/updates.ts'
import { wasRolledBack } from '../../../swarm/cluster/versions.ts'
import type { BrokenObject } from '../../../swarm/doctor/broken-objects.ts'
import { explainFinding } from '../../../swarm/doctor/explain-finding.ts'
import { hasEndedByItself } from '../../../swarm/life/outcome.ts'
import { isPausedState } from '../../../swarm/rules/update-states.ts'
import { span } from '../../../text/row.ts'
import { GOOD, PLAIN, WARNING } from '../../../text/theme/theme.ts'
import { type Fact, type FactLine, factList } from '../../components/facts/fact.ts'
import { drawLevel } from '../../components/level.ts'
import { swarmNow } from '../../state/clock.ts'
import { isStale } from '../../state/last-known.ts'
import { screenOf } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import { explainProblem } from '../problems/explain-problem.ts'
import { problemLook, problemsOf } from '../problems/problems.ts'
import { explainSlot } from './explanation.ts'
import { findExtraTasks, mayHaveStoppedEarly } from './fixes.ts'
import type { SlotContext } from './slot-context.ts'
import { formatDownReason, formatLastKnown, formatPresentState } from './slot-state.ts'
import { findOwnUpdateFailure } from './troubled-task.ts'

/** Begins with the problem. Without one, the label is `state`. */
export function problemFacts(state: State, context: SlotContext): readonly Fact[] {
  const { service, slot, now } = context
  const problem = problemsOf(state).get(service.service.id)
  const [own, update] = [formatOwnTrouble(context), describeOwnUpdate(context)]
  const extraTasks = findExtraTasks(context).map(finding => explainFinding(finding, now))
  const troubles = [own, own === '' && problem === undefined ? '' : update.trouble].filter(Boolean).join(', and ')
  const [extraTask] = troubles === '' ? extraTasks : []
  const headline =
    capitaliseFirstLetter(troubles) || extraTask?.text || (problem ? formatOther(state, problem, context) : '')
  const lastKnown = isStale(state) ? formatLastKnown(state, context) : null
  const isWell =
    slot.downReason === null && (slot.isRunning || slot.idleReason !== null) && !mayHaveStoppedEarly(context)
  const present = lastKnown ?? (own === '' || findReplacementBlocker(slot) !== null ? formatPresentState(context) : '')
  const opensNode = openNode(context)
  const stateLine = {
    ...line('state', present, headline === '' && lastKnown === null && isWell ? GOOD : PLAIN),
    ...opensNode,
  }
  const details: readonly FactLine[] = [
    ...extraTasks.map((one, index) => line(`task ${index}`, joinSentences(one === extraTask ? '' : one.text, one.why))),
    {
      ...line('failures', joinSentences(formatFailures(context, swarmNow(state)), own && formatSimilarSlots(context))),
      opens: { kind: 'lanes', ref: { kind: 'service', id: service.service.id } },
    },
    {
      ...line('update', joinSentences(headline === '' ? capitaliseFirstLetter(update.trouble) : '', ...update.details)),
      opens: screenOf({ kind: 'service', id: service.service.id }),
    },
  ]
  const look = problem === undefined ? WARNING : problemLook(problem)
  const lines =
    headline === ''
      ? [stateLine, ...details]
      : [{ name: 'problem', parts: [drawLevel(look, headline)], ...opensNode }, ...details, stateLine]
  return factList(
    headline === '' ? 'state' : 'problem',
    lines.filter(({ parts }) => parts.length > 0),
  )
}

const line = (name: string, text: string, look = PLAIN): FactLine => ({ name, parts: text ? [span(text, look)] : [] })

function openNode({ slot, cluster }: SlotContext): Pick<Fact, 'opens'> {
  const { downReason } = slot
  const id = findCurrentTask(slot)?.nodeId || (downReason !== null && 'nodeId' in downReason ? downReason.nodeId : '')
  return cluster.nodeById.has(id) ? { opens: screenOf({ kind: 'node', id }) } : {}
}

/** `''` if the slot runs, should not run, or starts as usual. */
function formatOwnTrouble(context: SlotContext): string {
  const { slot } = context
  const { state, isFailing, obstacle } = explainSlot(context)
  if (isFailing) return state
  const blocker = findReplacementBlocker(slot)
  if (blocker !== null) return `its new task waits. ${formatDownReason(blocker, context)}`
  return slot.downReason !== null && (obstacle !== '' || rateSlotUrgency(slot) > 1)
    ? formatDownReason(slot.downReason, context)
    : ''
}

/** The line in Problems, if this slot runs or another one is broken. */
function formatOther(state: State, problem: BrokenObject, context: SlotContext): string {
  const names = problem.slots.map(({ name }) => name)
  const { text } = explainProblem(state, problem)
  if (names.includes(context.slot.name)) return capitaliseFirstLetter(explainSlot(context).state || text)
  return names.length === 0 ? capitaliseFirstLetter(text) : `${listNames(names, 1)}: ${text}`
}

/** `Exit code 1, 6 times in 32 s on 3 nodes`. Failures that are over also have their age. */
function formatFailures(context: SlotContext, now: number): string {
  const { failures, isFailing, state, exit } = explainSlot(context)
  if (failures === null) return ''
  const restart = failures.lostWith === 'engine' ? 'probably at a restart of its engine' : ''
  const age = isFailing && failures.count > 1 ? '' : formatLastFailure(failures, now)
  const parts = [exit || (isFailing ? '' : state), restart, formatFrequency(failures), age]
  return capitaliseFirstLetter(parts.filter(Boolean).join(', '))
}

export const formatFrequency = ({ count, nodes, firstAt, lastAt }: EndedTaskGroup): string =>
  `${count === 1 ? 'once' : `${count} times in ${formatShortDuration(lastAt - firstAt)}`}${formatOnNodes(nodes)}`

export const formatLastFailure = ({ count, lastAt }: EndedTaskGroup, now: number): string =>
  `${count === 1 ? '' : 'last '}${formatAge(lastAt, now)}`

function formatSimilarSlots(context: SlotContext): string {
  const { service, slot, cluster } = context
  const { failures, isFailing } = explainSlot(context)
  const isSimilar = (other: Slot): boolean => {
    if (!isFailing) return other.downReason !== null && other.downReason.kind === slot.downReason?.kind
    const last = other.tasks.find(hasEndedByItself)
    const isDown = other.downReason !== null || isInCrashLoop(service, other, cluster)
    return isDown && last !== undefined && createFailureKey(last) === failures?.key
  }
  const names = service.slots.flatMap(other => (other.key !== slot.key && isSimilar(other) ? other.name : []))
  return names.length === 0 ? '' : `Same problem in ${listNames(names, MAX_NAMED_SLOTS)}`
}

const MAX_NAMED_SLOTS = 6

/** `trouble`: a clause for an update that does not finish, or was rolled back. `details`: sentences. */
type UpdateText = { readonly trouble: string; readonly details: readonly string[] }

/** Source: moby/swarmkit manager/orchestrator/update/updater.go */
function describeOwnUpdate(context: SlotContext): UpdateText {
  const { service: entry, cluster, now } = context
  const { service } = entry
  if (!hasUnfinishedUpdate(service)) {
    const isOwnRollback = wasRolledBack(service) && findOwnUpdateFailure(context) !== null
    return { trouble: isOwnRollback ? 'the update was rolled back' : '', details: [] }
  }
  const noun = wasRolledBack(service) ? 'rollback' : 'update'
  if (isPausedState(service.update?.state))
    return { trouble: `the ${noun} is paused`, details: [formatOtherStop(context), formatOldTasks(context)] }
  const stalled = findStalledUpdate(entry, cluster)
  if (stalled !== null) {
    // This slot's own state is the cause, unless it runs.
    const progress = formatNoProgress(context.slot.downReason === null ? stalled : { ...stalled, cause: '' }, now)
    return { trouble: `the ${noun} has stalled`, details: [capitaliseFirstLetter(progress), formatOldTasks(context)] }
  }
  const { text = '', counts = '' } = describeUpdate(entry, cluster) ?? {}
  const isBlocked = findBlockedSlots(entry).length > 0
  const order =
    noun === 'rollback' ? 'tasks go back to the previous version' : ORDERS[service.settings.updateConfig.order]
  const isAutomatic = noun === 'rollback' && findOwnUpdateFailure(context) !== null
  return {
    trouble: isAutomatic ? 'the update is being rolled back' : '',
    details: [capitaliseFirstLetter(`${isBlocked ? `the ${noun} is blocked at` : text}${counts}: ${order}`)],
  }
}

const ORDERS = {
  'start-first': 'each new task starts before the old one stops, so there must be room for both',
  'stop-first': 'each old task stops before its new one starts',
} as const

/** The task that has paused the update, unless it has failed like this slot. */
function formatOtherStop(context: SlotContext): string {
  const stop = findUpdateStop(context.service, context.cluster)
  if (stop.kind === 'message') return explainSlot(context).failures === null ? capitaliseFirstLetter(stop.message) : ''
  const { failures } = explainSlot(context)
  const isAlike = failures?.state === stop.state && normaliseError(failures.error) === normaliseError(stop.error)
  return isAlike ? '' : `Paused when ${formatUpdateStop({ ...stop, error: shortenTaskError(stop.error) })}`
}

function formatOldTasks({ service: entry, cluster }: SlotContext): string {
  if (judgePauseOutlook(entry, cluster.snapshot.takenAt) === 'promising')
    return 'All tasks run the new version, and have outlived the failed one'
  const count = countOldTasks(entry)
  if (count > 0) return `${formatCount(count, 'old task')} still ${count === 1 ? 'runs' : 'run'}`
  // Otherwise the title shows that nothing runs, except between two crashes.
  return entry.slots.some(slot => slot.isRunning && !isInCrashLoop(entry, slot, cluster))
    ? 'No old task runs any more'
    : ''
}
