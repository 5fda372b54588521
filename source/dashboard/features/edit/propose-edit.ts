import type { Outcome } from '../../../operations/changes/calls.ts'
import { UNRESOLVED } from '../../../operations/changes/image-resolution.ts'
import type { OnService } from '../../../operations/changes/service-operation.ts'
import type { Operation } from '../../../operations/operation.ts'
import { formatResultDetail } from '../../../operations/progress/result-detail.ts'
import {
  type EditProblem,
  findEditConflict,
  findEditProblem,
  findNamedChange,
} from '../../../operations/service-edit/check-edit.ts'
import { mergeEdit, type SpecEdit, specOf } from '../../../operations/service-edit/merge-specs.ts'
import { listNewReferences } from '../../../operations/service-edit/references.ts'
import { imageOf } from '../../../operations/service-edit/settings.ts'
import { readVariables } from '../../../operations/service-edit/variables.ts'
import type { ApiServiceSpec } from '../../../swarm/api/service.ts'
import type { Service } from '../../../swarm/snapshot/service.ts'
import { isRevealed } from '../../screens/inspect/inspected-document.ts'
import { notify, warn, withNavigation, withOperations, withQuestion } from '../../state/change-state.ts'
import { andThen, type Step, stay } from '../../state/effect.ts'
import type { EditDraft, EditProposal } from '../../state/form.ts'
import { findKeyName } from '../../state/key-hints.ts'
import { currentView } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import { isUserBusy } from '../operations/ask-question.ts'
import { askForTypedOperations } from '../operations/resolve-image.ts'
import { findObstacle } from '../operations/send-operation.ts'
import { showEditForm } from './edit-fields.ts'

/**
 * Leads an edit to its question. A problem returns it to its form or file instead. New secrets and configs need their
 * IDs first.
 */
export function proposeEdit(state: State, proposal: EditProposal): Step {
  const { operation, draft } = proposal
  const kept = draft === null ? state : keepDraft(state, draft)
  const { reading, operations } = state.swarm
  const service = reading?.cluster.serviceById.get(operation.serviceId)?.service
  const obstacle = findEditObstacle(state, operation)
  if (obstacle !== null || reading === null || service === undefined) return warn(kept, obstacle ?? '')
  const problem = findEditProblem(operation.edit, service.id, reading.cluster)
  if (problem !== null) return returnEdit(kept, draft, problem)
  const rebased = draft === null ? null : rebaseDraft({ ...draft, ...operation.edit }, specOf(service))
  if (rebased?.conflict != null) return returnEdit(keepDraft(state, rebased.draft), rebased.draft, rebased.conflict)
  if (listNewReferences(operation.edit).length === 0) return askAboutEdit(kept, proposal)
  const requestId = operations.lastId + 1
  return {
    state: notify(
      withOperations(kept, { lastId: requestId, editLookup: { requestId, ...proposal } }),
      'info',
      LOOKING_UP,
    ),
    effects: [{ kind: 'look-up-references', requestId, host: reading.host, edit: operation.edit }],
  }
}

const LOOKING_UP = 'Looking up the secrets and configs…'

export function onReferencesLookedUp(state: State, requestId: number, result: SpecEdit | EditProblem): Step {
  const { editLookup } = state.swarm.operations
  if (editLookup?.requestId !== requestId) return stay(state)
  const { operation, draft } = editLookup
  const next = withNavigation(withOperations(state, { editLookup: null }), { notice: null })
  if (isUserBusy(state)) return warn(next, `The edit of ${operation.name} was not sent`)
  return 'path' in result
    ? returnEdit(next, draft, result)
    : askAboutEdit(next, { ...editLookup, operation: { ...operation, edit: result } })
}

function askAboutEdit(state: State, proposal: EditProposal): Step {
  const { form } = proposal
  return andThen(openQuestion(state, proposal), asked => {
    const { question } = asked.swarm.operations
    return stay(question === null || form === undefined ? asked : withQuestion(asked, { ...question, form }))
  })
}

/** A new image alone is the same operation as with `:image`. The form keeps no draft of it: the next tag is typed over it. */
function openQuestion(state: State, { operation, draft }: EditProposal): Step {
  const { serviceId, name, image, resolution, options, edit } = operation
  if (image === '' || options.length > 0 || draft?.kind === 'file') return askForTypedOperations(state, [operation])
  const replaced = { image: imageOf(edit.before) }
  return askForTypedOperations(draft === null ? state : dropDraft(state, draft), [
    { kind: 'change-image', serviceId, name, image, replaced, ...(resolution !== undefined && { resolution }) },
  ])
}

function returnEdit(state: State, draft: EditDraft | null, problem: EditProblem): Step {
  if (draft === null) return warn(state, problem.text)
  return draft.kind === 'form' ? stay(showEditForm(state, draft, problem)) : openSpecFile(state, draft, problem)
}

/** `revealed`: differs from that of a kept draft if the user has switched the masks since. */
export function openSpecFile(
  state: State,
  draft: EditDraft,
  problem: EditProblem | null,
  revealed = draft.revealed,
): Step {
  const revealKey = findKeyName(state.settings.bindings, 'reveal')
  return { state, effects: [{ kind: 'edit-spec', draft, problem, revealed, revealKey }] }
}

/** Drops the draft of an accepted edit. A file that the engine refuses is opened again. */
export function onEditAnswered(state: State, operation: Operation, outcome: Outcome): Step {
  if (operation.kind !== 'edit-service' || operation.edit === undefined) return stay(state)
  const { edit } = operation
  const draft = state.ui.navigation.editDrafts.find(({ before }) => before === edit.before)
  if (draft === undefined) return stay(state)
  if (outcome.kind === 'accepted') return stay(dropDraft(state, draft))
  if (draft.kind === 'form' || outcome.detail.kind !== 'refused' || isUserBusy(state)) return stay(state)
  const text = formatResultDetail(outcome.detail)
  return returnEdit(state, draft, { path: findNamedChange(edit, outcome.detail.text), text })
}

/** The guard of this operation finds only reasons against every edit. */
export const findEditObstacle = (state: State, { serviceId, name }: OnService): string | null =>
  findObstacle(state, { kind: 'change-image', serviceId, name, image: '', resolution: UNRESOLVED })

/**
 * Each draft has its own copy of the spec, by which its operation is recognised. Variables that the user has revealed on
 * the screen stay revealed.
 */
export function createDraft(state: State, kind: EditDraft['kind'], service: Service): EditDraft {
  const spec = { ...specOf(service) }
  const { ref } = currentView(state).screen
  const isShown = isRevealed(state) && ref?.kind === 'service' && ref.id === service.id
  const revealed = isShown ? [...readVariables(spec).keys()] : []
  return { kind, serviceId: service.id, name: service.name, before: spec, after: spec, revealed }
}

/** Moves an edit to the present spec, with the changes of others. */
export function rebaseDraft(
  { text: _, ...draft }: EditDraft,
  present: ApiServiceSpec,
): { readonly draft: EditDraft; readonly conflict: EditProblem | null } {
  const conflict = findEditConflict(draft, present)
  return {
    draft: { ...draft, before: { ...present }, after: mergeEdit(draft, present).spec },
    conflict: conflict && { ...conflict, text: `${conflict.text}. Check whether you still want your value` },
  }
}

type DraftKey = Pick<EditDraft, 'kind' | 'serviceId'>

export const findDraft = (state: State, { kind, serviceId }: DraftKey): EditDraft | undefined =>
  state.ui.navigation.editDrafts.find(draft => draft.kind === kind && draft.serviceId === serviceId)

export const keepDraft = (state: State, draft: EditDraft): State =>
  withNavigation(state, { editDrafts: [...listOtherDrafts(state, draft), draft] })

export const dropDraft = (state: State, key: DraftKey): State =>
  withNavigation(state, { editDrafts: listOtherDrafts(state, key) })

const listOtherDrafts = (state: State, key: DraftKey): readonly EditDraft[] =>
  state.ui.navigation.editDrafts.filter(draft => draft !== findDraft(state, key))
