import { MINUTE_MS } from '../../../basics/time-units.ts'
import { findCreatedService } from '../../../operations/create-service.ts'
import { definitionOf, isCommandOperation, type Operation, targetKeyOf } from '../../../operations/operation.ts'
import type { Cluster } from '../../../swarm/cluster/cluster.ts'
import { stackOf } from '../../../swarm/snapshot/service.ts'
import { findSelectedRow } from '../../screens/panels/rows.ts'
import { allIds, focusedPanel } from '../../screens/registry.ts'
import { notify, withNavigation, withView } from '../../state/change-state.ts'
import { displayNow } from '../../state/clock.ts'
import { applyInOrder, type Step, type Transition } from '../../state/effect.ts'
import type { JournalEntry } from '../../state/observations.ts'
import { currentView } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import { planAgainIfOutdated } from '../deploy/plan-command.ts'
import { dropRevertedDeploy, dropUndoneRotations } from '../deploy/revert-deploy.ts'
import { findLostSelection, selectRow, storeSelections } from '../navigation/views.ts'
import { confirmIfDue } from '../operations/answer-question.ts'
import { checkDoneSequences } from '../operations/end-sequence.ts'
import { followOperations } from '../operations/send-operation.ts'
import { refreshQuestion } from '../operations/update-question.ts'
import { withdrawFailures } from '../operations/withdraw-failures.ts'
import { updateRecovery } from '../recovery/recovery.ts'

/** Updates what the user does and sees after a reading: operations, the open question and the selection. */
export const followReading = (state: State, before: State, cluster: Cluster): Step =>
  applyInOrder(AFTER_EACH_READING, state, before, cluster)

/** Journal entries and notices appear in this order. Apart from that, it matters only where a comment says so. */
const AFTER_EACH_READING: readonly Transition<[before: State, cluster: Cluster]>[] = [
  updateRecovery,
  // Before `followOperations`, so that the review of a new failure begins with the next reading.
  withdrawFailures,
  // Before `confirmIfDue`, or it would restore the way back that a new rotation has just replaced.
  checkDoneSequences,
  // Before `confirmIfDue`, because a new operation would replace one that this reading completes.
  followOperations,
  // These two come before `confirmIfDue`, because new risks or a command's outdated plan withdraw a yes.
  refreshQuestion,
  planAgainIfOutdated,
  confirmIfDue,
  dropRevertedDeploy,
  dropUndoneRotations,
  // After the steps that can close the question, so that their notice stays.
  keepSelection,
  selectNewService,
]

/**
 * Keeps the selection on its object. If the object is gone, a warning says that keys now apply to another one, unless
 * the user has caused that. If the reading also closed a question, the message about the question stays instead.
 */
function keepSelection(state: State, before: State, cluster: Cluster): State {
  const kept = removeStaleMarks(storeSelections(state, before))
  if (before.swarm.reading === null) return kept
  const lostId = findLostSelection(state, before)
  if (lostId === null) return kept
  // Enter must not start the fix of another finding.
  const { detailsOf } = focusedPanel(kept)
  const inList = detailsOf === undefined ? kept : selectRow(kept, detailsOf, null)
  if (before.swarm.operations.question !== null && state.swarm.operations.question === null) return inList
  if (isOwnDoing(state, lostId, before.swarm.reading.cluster, cluster)) return inList
  return notify(inList, 'warning', `The selected item is gone${formatSelected(inList)}`)
}

/**
 * Whether a change by the user explains why a row is gone. Any change may end a finding. A node or a service leaves a
 * filter by a change of itself, and is deleted only by its removal or by a command.
 */
function isOwnDoing(state: State, id: string, before: Cluster, after: Cluster): boolean {
  const recent = state.swarm.journal.filter(({ at }) => displayNow(state) - at < MAX_EFFECT_DELAY_MS)
  const changes = [...state.swarm.operations.running, ...recent.filter(entry => entry.kind === 'operation')]
  const isIn = ({ nodeById, serviceById }: Cluster): boolean => nodeById.has(id) || serviceById.has(id)
  if (!isIn(before)) return changes.length > 0 || recent.some(({ kind }) => MACHINE_CHANGES.includes(kind))
  return changes.some(({ operation }) =>
    isIn(after) ? targetKeyOf(operation) === id : mayDelete(operation, id, before),
  )
}

/** A finding may last until the new tasks have run for a while. */
const MAX_EFFECT_DELAY_MS = 2 * MINUTE_MS

const MACHINE_CHANGES: readonly JournalEntry['kind'][] = ['fault', 'membership', 'new-cluster']

function mayDelete(operation: Operation, id: string, { serviceById }: Cluster): boolean {
  const service = serviceById.get(id)?.service
  if (isCommandOperation(operation)) return service === undefined || operation.services.includes(service.name)
  if (operation.kind === 'remove-stack') return service !== undefined && stackOf(service) === operation.stack
  return definitionOf(operation).isRemoval === true && targetKeyOf(operation) === id
}

/** Selects a service that the user has just created, in the first reading that has it. */
function selectNewService(state: State, previous: State): State {
  const [before, after] = [previous.swarm.reading?.cluster, state.swarm.reading?.cluster]
  if (before === undefined || after === undefined) return state
  const [created] = previous.swarm.operations.running.flatMap(({ operation }) => {
    if (operation.kind === 'create-service') return findCreatedService(operation, { before, after }) ?? []
    const isCreation = operation.kind === 'run-command' && operation.name === 'docker service create'
    return isCreation ? after.services.filter(({ service }) => !before.serviceById.has(service.id)) : []
  })
  if (created === undefined) return state
  const done = withNavigation(state, { serviceDraft: null })
  return state.ui.navigation.prompt === null ? selectRow(done, 'services', created.service.id) : done
}

/** `. Now selected: web`, or `''` if nothing is left to select. */
function formatSelected(state: State): string {
  const panel = focusedPanel(state)
  const row = findSelectedRow(state, panel)
  return row === null ? '' : `. Now selected: ${panel.fieldsOf(row, state).name ?? panel.idOf(row)}`
}

/** Removes the marks of deleted objects, which would otherwise count in the next operation. */
function removeStaleMarks(state: State): State {
  const { marks } = currentView(state)
  const lists = Object.entries(marks)
  if (lists.every(([, ids]) => (ids ?? []).length === 0)) return state
  const remaining = lists.map(([panel, ids]) => {
    const existingIds = allIds(state, panel)
    return [panel, ids?.filter(id => existingIds.has(id))]
  })
  return withView(state, { marks: Object.fromEntries(remaining) })
}
