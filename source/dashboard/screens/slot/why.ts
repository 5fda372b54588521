import { memoize } from '../../../basics/memoize.ts'
import { formatNames } from '../../../basics/name-lists.ts'
import { capitaliseFirstLetter } from '../../../basics/text.ts'
import {
  explainMissingData,
  explainUncheckedMove,
  findMissingData,
  findUncheckedVolumes,
} from '../../../swarm/cluster/data/local-data.ts'
import { explainDockerCounts, formatAge, formatImageBeside } from '../../../swarm/cluster/docker-format.ts'
import { formatFailureCount, formatFailureTiming } from '../../../swarm/cluster/slots/failures.ts'
import { formatFailureReason, shortenTaskError } from '../../../swarm/cluster/slots/task-end.ts'
import { explainSuspectPeer, findSuspectPeer } from '../../../swarm/cluster/updates/down-peers.ts'
import { explainError } from '../../../swarm/errors/explain-error.ts'
import { formatNodeName } from '../../../swarm/snapshot/task.ts'
import { span } from '../../../text/row.ts'
import { PLAIN, QUIET, STRONG, WARNING } from '../../../text/theme/theme.ts'
import { type Fact, type FactLine, fact, factList } from '../../components/facts/fact.ts'
import { swarmNow } from '../../state/clock.ts'
import { currentView, screenOf } from '../../state/screen.ts'
import { findObservedTasks } from '../../state/slot-tasks.ts'
import type { State } from '../../state/state.ts'
import { isRevealed } from '../inspect/inspected-document.ts'
import { foldedRemedyFacts } from '../problems/advice-facts.ts'
import { healthCheckFacts } from '../service/service-facts.ts'
import { findShownService } from '../shown-service.ts'
import { explainSlot, listFailures } from './explanation.ts'
import { failedCheckFacts } from './failed-container.ts'
import { logFacts } from './last-lines.ts'
import { nextStepFacts } from './next-steps.ts'
import { networkFacts, slotPlacementFacts } from './placement.ts'
import { formatLastFailure, problemFacts } from './problem-facts.ts'
import { findShownContext } from './shown-slot.ts'
import type { SlotContext } from './slot-context.ts'
import { MAX_FAILURE_AGE_MS } from './troubled-task.ts'
import { countFreeRows, MIN_SPARE_ROWS } from './why-size.ts'

/**
 * The why page: the problem, its cause, the log, the last change and the fixes. A small terminal shows all of these. Rows
 * that add a fact follow. Cached for each state, because the layout, the selection and the drawing all ask.
 */
export const slotFacts = memoize((state: State): readonly Fact[] => {
  const context = findShownContext(state)
  if (context === null) return missingSlotFacts(state)
  const { task, fixes } = explainSlot(context)
  const upper = [...problemFacts(state, context), ...causeFacts(context), ...failedCheckFacts(task)]
  const [changes, advice] = [changeFacts(context, state.past === null && isRevealed(state)), foldedRemedyFacts(fixes)]
  const details = detailFacts(context, swarmNow(state))
  const log = logFacts(state, context, [...upper, ...changes, ...(advice.length > 0 ? advice : details)])
  const sections = [[...upper, ...log, ...changes], advice, details].filter(({ length }) => length > 0)
  const hasRoom = countFreeRows(state, sections.flat()) >= MIN_SPARE_ROWS
  return sections.flatMap(facts => (hasRoom && facts !== sections.at(-1) ? endWithGap(facts) : facts))
})

const endWithGap = (facts: readonly Fact[]): readonly Fact[] =>
  facts.map(one => (one === facts.at(-1) ? { ...one, hasGap: true } : one))

function missingSlotFacts(state: State): readonly Fact[] {
  const { ref } = currentView(state).screen
  const entry = findShownService(state)
  if (ref?.kind !== 'slot' || entry === null) return []
  const verb = findObservedTasks(state, entry, ref.slot).length === 0 ? "doesn't have" : 'no longer has'
  return [fact('state', span(`${entry.service.name} ${verb} this slot`, QUIET))]
}

/** The engine's error stands for a cause that is unknown. */
function causeFacts(context: SlotContext): readonly Fact[] {
  const { service, slot, cluster, now } = context
  const { cause, guess, error } = explainSlot(context)
  const peer = findSuspectPeer(service, cluster)
  const missing = findMissingData(slot, cluster)
  const unchecked = findUncheckedVolumes(slot, cluster)
  const lines: readonly (FactLine | false)[] = [
    cause + guess !== '' && { name: 'cause', parts: [span(cause, STRONG), span(cause && guess && '. '), span(guess)] },
    peer !== null && {
      name: 'peer',
      parts: [span(explainSuspectPeer(peer), WARNING)],
      opens: screenOf({ kind: 'service', id: peer.service.id }),
    },
    missing !== null && {
      name: 'data',
      parts: [span(explainMissingData(missing, now), missing.evidence === 'visited' ? PLAIN : WARNING)],
    },
    unchecked !== null && { name: 'volume', parts: [span(explainUncheckedMove(unchecked))] },
  ]
  return [
    ...(error === '' ? [] : [{ ...fact('error', span(error, STRONG)), maxRows: MAX_ERROR_ROWS }]),
    ...factList(
      'cause',
      lines.filter(line => line !== false),
    ),
  ]
}

/** Errors can have thousands of characters. */
const MAX_ERROR_ROWS = 6

/** Whether the page masks values of a change that the user can reveal. */
export function hasMaskedChanges(state: State): boolean {
  const context = state.past === null ? findShownContext(state) : null
  return context !== null && explainSlot(context).changes.some(({ text, revealed }) => text !== revealed)
}

const changeFacts = (context: SlotContext, showsValues: boolean): readonly Fact[] =>
  factList(
    'changed',
    explainSlot(context).changes.map(({ when, text, recorded, revealed }, index) => ({
      name: String(index),
      parts: [span(`${when}: `, QUIET), span(showsValues ? revealed : text)],
      maxRows: showsValues ? MAX_REVEALED_ROWS : index === 0 ? 3 : 2,
      copies: `${when}: ${recorded}`,
      opens: screenOf({ kind: 'service', id: context.service.service.id }),
    })),
  )

const MAX_REVEALED_ROWS = 10

/** `now`: not rounded, so that the ages are those in the list of tasks. */
function detailFacts(context: SlotContext, now: number): readonly Fact[] {
  const { service, cluster } = context
  const { task } = explainSlot(context)
  const dockerCounts = explainDockerCounts(service, cluster)
  // A program that its health check has stopped can exit with 0.
  const check = task?.state === 'complete' ? task.template.healthCheck : null
  return [
    ...slotPlacementFacts(context),
    ...networkFacts(context),
    ...nextStepFacts(context),
    ...timingFacts(context, now),
    ...imageFacts(context),
    ...(check === null ? [] : healthCheckFacts(check, false)),
    ...earlierFacts(context, now),
    ...(dockerCounts === '' ? [] : [fact('replicas', span(dockerCounts))]),
  ]
}

function timingFacts(context: SlotContext, now: number): readonly Fact[] {
  const { failures, isFailing } = explainSlot(context)
  if (failures === null) return []
  const last = isFailing && failures.count > 1 ? `Last failed ${formatAge(failures.lastAt, now)}` : ''
  const pace = formatFailureTiming(failures)
  const text = last === '' ? pace && `Failed ${pace}` : [last, pace].filter(Boolean).join(', ')
  return text === '' ? [] : [fact('timing', span(text))]
}

/** For a missing image: the images that the running tasks use, by node. */
function imageFacts(context: SlotContext): readonly Fact[] {
  const { service, cluster } = context
  const { task } = explainSlot(context)
  const running = service.slots.flatMap(({ runningTasks }) => runningTasks)
  if (task === null || running.length === 0 || explainError(task, cluster).step !== 'pull') return []
  const images = [...Map.groupBy(running, ({ image }) => image)].map(([image, tasks]) => {
    const nodes = new Set(tasks.map(({ nodeId }) => formatNodeName(nodeId, cluster)))
    return `${formatImageBeside(image, task.image)} on ${formatNames([...nodes])}`
  })
  return [fact('image', span(`Running tasks use ${images.join('; ')}`))]
}

/** Other failures of the slot. While it is down, only its present version counts. While it runs, only the last hour. */
function earlierFacts(context: SlotContext, now: number): readonly Fact[] {
  const { service, slot } = context
  const { task, failures, isFailing } = explainSlot(context)
  const isDown = isFailing || slot.downReason !== null
  const groups = listFailures(context, isDown ? (task ?? slot.tasks[0] ?? null) : null)
    .filter(({ lastAt }, index) => isDown || index === 0 || now - lastAt < MAX_FAILURE_AGE_MS)
    .filter(({ key }) => key !== failures?.key)
  return factList(
    'earlier',
    groups.slice(0, MAX_EARLIER_CAUSES).map(group => {
      const end = group.state === 'complete' ? { error: '', exitCode: 0 } : group
      const reason = group.state === 'orphaned' ? 'lost with its node' : shortenTaskError(formatFailureReason(end))
      const when = `${formatFailureCount(group, 'times')}, ${formatLastFailure(group, now)}`
      return {
        name: group.key,
        parts: [span(`${capitaliseFirstLetter(when)}: `, QUIET), span(reason)],
        maxRows: 2,
        opens: { kind: 'lanes', ref: { kind: 'service', id: service.service.id } },
      }
    }),
  )
}

const MAX_EARLIER_CAUSES = 2
