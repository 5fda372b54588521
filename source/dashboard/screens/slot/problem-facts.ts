/* The first lines of the why page: the state of the slot, its failures, and the update of its service. */

import { listNames } from '../../../basics/name-lists.ts'
import { capitaliseFirstLetter, joinSentences } from '../../../basics/text.ts'
import type { Slot } from '../../../swarm/cluster/cluster.ts'
import { formatAge } from '../../../swarm/cluster/docker-format.ts'
import { isInCrashLoop } from '../../../swarm/cluster/slots/crash-loops.ts'
import { findReplacementBlocker } from '../../../swarm/cluster/slots/down-reason.ts'
import { createFailureKey, type EndedTaskGroup, formatFailureCount } from '../../../swarm/cluster/slots/failures.ts'
import { judgeSlot } from '../../../swarm/cluster/slots/slot-condition.ts'
import { findCurrentTask } from '../../../swarm/cluster/slots/slot-task.ts'
import type { BrokenObject } from '../../../swarm/doctor/broken-objects.ts'
import { explainFinding } from '../../../swarm/doctor/explain-finding.ts'
import { hasEndedByItself } from '../../../swarm/life/outcome.ts'
import { span } from '../../../text/row.ts'
import { GOOD, PLAIN, WARNING } from '../../../text/theme/theme.ts'
import { type Fact, type FactLine, factList } from '../../components/facts/fact.ts'
import { drawLevel } from '../../components/level.ts'
import { swarmNow } from '../../state/clock.ts'
import { isStale } from '../../state/last-known.ts'
import { screenOf } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import { formatProblem } from '../problems/explain-problem.ts'
import { problemLook, problemsOf } from '../problems/problems.ts'
import { explainSlot } from './explanation.ts'
import { findExtraTasks, mayHaveStoppedEarly } from './fixes.ts'
import type { SlotContext } from './slot-context.ts'
import { formatDownReason, formatLastKnown, formatPresentState } from './slot-state.ts'
import { findHeldUpTask } from './troubled-task.ts'
import { describeOwnUpdate } from './update-text.ts'

/** Begins with the problem. Without one, the label is `state`. */
export function problemFacts(state: State, context: SlotContext): readonly Fact[] {
  const { id } = context.service.service
  const problem = problemsOf(state).get(id)
  const own = formatOwnTrouble(context, problem)
  const update = describeOwnUpdate(context)
  const [extraTask] = findExtraTasks(context).map(finding => explainFinding(finding, context.now))
  const troubles = capitaliseFirstLetter([own, update.trouble].filter(Boolean).join(', and '))
  const headline = own === '' && problem === undefined ? '' : troubles || extraTask?.text || formatOther(state, context)
  const details = [
    line(
      'extra task',
      joinSentences(extraTask?.text === headline ? '' : (extraTask?.text ?? ''), extraTask?.why ?? ''),
    ),
    {
      ...line('failures', joinSentences(formatFailures(context, swarmNow(state)), own && formatSimilarSlots(context))),
      opens: { kind: 'lanes', ref: { kind: 'service', id } } as const,
    },
    {
      ...line('update', joinSentences(headline === '' ? troubles : '', ...update.details)),
      opens: screenOf({ kind: 'service', id }),
    },
  ]
  if (headline === '') return listLines('state', [stateLine(state, context, { isFirst: true }), ...details])
  const first = { name: 'problem', parts: [drawLevel(problem ? problemLook(problem) : WARNING, headline)] }
  // A trouble of the slot is its state, unless an old task still runs or the reading is stale.
  const needsState = own === '' || isStale(state) || findReplacementBlocker(context.slot) !== null
  const second = needsState ? [stateLine(state, context, { isFirst: false })] : []
  return listLines('problem', [{ ...first, ...openNode(context) }, ...second, ...details])
}

const line = (name: string, text: string, look = PLAIN): FactLine => ({ name, parts: text ? [span(text, look)] : [] })

const listLines = (label: string, lines: readonly FactLine[]): readonly Fact[] =>
  factList(
    label,
    lines.filter(({ parts }) => parts.length > 0),
  )

/** Is green only at the top of a page without a problem. */
function stateLine(state: State, context: SlotContext, { isFirst }: { readonly isFirst: boolean }): FactLine {
  const { isRunning, idleReason } = context.slot
  const lastKnown = isStale(state) ? formatLastKnown(state, context) : null
  const isWell = isFirst && lastKnown === null && (isRunning || idleReason !== null) && !mayHaveStoppedEarly(context)
  return { ...line('state', lastKnown ?? formatPresentState(context), isWell ? GOOD : PLAIN), ...openNode(context) }
}

function openNode({ slot, cluster }: SlotContext): Pick<Fact, 'opens'> {
  const { downReason } = slot
  const id = findCurrentTask(slot)?.nodeId || (downReason !== null && 'nodeId' in downReason ? downReason.nodeId : '')
  return cluster.nodeById.has(id) ? { opens: screenOf({ kind: 'node', id }) } : {}
}

/** `''` if the slot runs, should not run, or starts as usual. */
function formatOwnTrouble(context: SlotContext, problem: BrokenObject | undefined): string {
  const { slot } = context
  const { state, isFailing } = explainSlot(context)
  if (isFailing) return state
  const blocker = findReplacementBlocker(slot)
  if (blocker !== null) return `its new task waits. ${formatDownReason(blocker, context)}`
  const isListed = problem?.slots.some(({ key }) => key === slot.key) === true
  const isUsual = judgeSlot(slot) === 'starting' && !isListed && findHeldUpTask(context) === null
  return slot.downReason === null || isUsual ? '' : formatDownReason(slot.downReason, context)
}

/** The line in Problems, with the slots that it is about. A slot that runs again has only its last failure. */
function formatOther(state: State, context: SlotContext): string {
  const { id } = context.service.service
  const names =
    problemsOf(state)
      .get(id)
      ?.slots.map(({ name }) => name) ?? []
  const text = formatProblem(state, id)
  if (names.includes(context.slot.name)) return capitaliseFirstLetter(explainSlot(context).state || text)
  return names.length === 0 ? text : `${listNames(names, 1)}: ${text}`
}

/** `Exit code 1, 6 times in 32 s on 3 nodes`. Failures that are over also have their age. */
function formatFailures(context: SlotContext, now: number): string {
  const { failures, isFailing, state, exit } = explainSlot(context)
  if (failures === null) return ''
  const restart = failures.lostWith === 'engine' ? 'probably at a restart of its engine' : ''
  const age = isFailing && failures.count > 1 ? '' : formatLastFailure(failures, now)
  const parts = [exit || (isFailing ? '' : state), restart, formatFailureCount(failures, 'times'), age]
  return capitaliseFirstLetter(parts.filter(Boolean).join(', '))
}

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
  return names.length === 0 ? '' : `Also in ${listNames(names, MAX_NAMED_SLOTS)}`
}

const MAX_NAMED_SLOTS = 6
