import { UNRESOLVED } from '../../../operations/changes/image-resolution.ts'
import { imageOf } from '../../../operations/service-edit/settings.ts'
import { explainOddVariables } from '../../../operations/service-edit/variables.ts'
import type { ApiServiceSpec } from '../../../swarm/api/service.ts'
import { normaliseImage, removeDigest } from '../../../swarm/rules/images.ts'
import type { Service } from '../../../swarm/snapshot/service.ts'
import type { Action } from '../../state/action.ts'
import { warn } from '../../state/change-state.ts'
import { type Step, stay } from '../../state/effect.ts'
import type { EditDraft, EditForm } from '../../state/form.ts'
import { formatKey } from '../../state/key-groups.ts'
import { explainNoChangeNow, NO_DATA_YET } from '../../state/read-only-reason.ts'
import type { State } from '../../state/state.ts'
import type { FormDefinition, FormError } from '../forms/form.ts'
import { extendToTasks } from '../operations/operation-keys.ts'
import { serviceTarget, targetServices } from '../operations/targets.ts'
import { valueCommand } from '../operations/value-commands.ts'
import { listEditFields, NO_VARIABLE_DIFFERS, previewEdit, readEditForm, showEditForm } from './edit-fields.ts'
import { createDraft, dropDraft, findDraft, findEditObstacle, proposeEdit, rebaseDraft } from './propose-edit.ts'
import { listVariableKeys, pasteVariables, pressVariableKey } from './variable-keys.ts'
import { explainAlteredRows, isEditingVariables, listFoundRows } from './variable-rows.ts'

/** Configurations bind the key by this name. */
export const EDIT_SERVICE: Action = extendToTasks({
  name: 'change-image',
  keys: ['e'],
  group: 'service',
  description: 'edit: image, variables, limits, ports and more',
  barLabel: 'edit',
  effect: 'edits a service',
  run: state => withEditedService(state, targetServices(state), service => openEditForm(state, service)),
  whyNot: explainNoChangeNow,
  isUseful: state => typeof findServiceToEdit(state, targetServices(state)) !== 'string',
  command: valueCommand('change-image', {
    name: 'image',
    aliases: ['img'],
    description: 'change an image: image api :1.9',
  }),
})

/** Starts an edit of the only one of these services, or shows why that is not possible. */
export function withEditedService(state: State, ids: readonly string[], start: (service: Service) => Step): Step {
  const service = findServiceToEdit(state, ids)
  return typeof service === 'string' ? warn(state, service) : start(service)
}

function findServiceToEdit(state: State, [id, other]: readonly string[]): Service | string {
  if (id === undefined) return 'Nothing is selected here'
  const obstacle = findEditObstacle(state, serviceTarget(state, id))
  if (obstacle === null && other !== undefined) return 'You can edit one service at a time. Clear the marks first.'
  return obstacle ?? state.swarm.reading?.cluster.serviceById.get(id)?.service ?? NO_DATA_YET
}

/** An edit that was not sent needs a key. Otherwise it would go out with the next tag that the user types by habit. */
export const openEditForm = (state: State, service: Service): Step =>
  stay(showEditForm(state, createDraft(state, 'form', service), null))

const RESTORE_KEY = 'ctrl+r'

function restoreDraft(state: State, kept: EditDraft, present: ApiServiceSpec): State {
  const { draft, conflict } = rebaseDraft(kept, present)
  return showEditForm(state, draft, conflict)
}

/** `form`: with the text that is being typed. */
export function createEditForm(form: EditForm): FormDefinition {
  const { service } = form
  const fields = listEditFields(form)
  const draftKey = { kind: 'form', serviceId: service.serviceId } as const
  const findOfferedDraft = (state: State): EditDraft | undefined =>
    fields.some(({ isChanged }) => isChanged) ? undefined : findDraft(state, draftKey)
  return {
    title: `Edit ${service.name}`,
    listFields: () => fields,
    preview: () => previewEdit(form),
    warn: state => {
      if (findOfferedDraft(state) !== undefined)
        return `Your last edit was not sent: ${formatKey(RESTORE_KEY)} restores it`
      const read = readEditForm(form)
      const [odd = ''] = 'error' in read ? [] : explainOddVariables(read.edit)
      return [odd, explainAlteredRows(form)].filter(Boolean).join('. ')
    },
    ...(listFoundRows(form).length > 0 && { cancelLabel: 'show all' }),
    keys: listVariableKeys(form),
    pressKey: (state, key) => {
      const kept = key === RESTORE_KEY ? findOfferedDraft(state) : undefined
      return kept === undefined ? pressVariableKey(state, form, key) : restoreDraft(state, kept, service.spec)
    },
    paste: (state, text) => pasteVariables(state, form, text),
    cancel: state => dropDraft(state, draftKey),
    submit: state => submitEdit(state, form),
  }
}

function submitEdit(state: State, form: EditForm): Step | FormError {
  const read = readEditForm(form)
  if ('error' in read) return read
  const obstacle = findEditObstacle(state, form.service)
  if (obstacle !== null) return { error: obstacle }
  const { serviceId, name, spec } = form.service
  const sameTag = { image: normaliseImage(removeDigest(imageOf(spec))), resolution: UNRESOLVED }
  const isUnchanged = read.image === '' && read.options.length === 0
  if (isUnchanged && isEditingVariables(form)) return { error: NO_VARIABLE_DIFFERS }
  const operation = isUnchanged ? { ...read, ...sameTag } : read
  const draft: EditDraft = { kind: 'form', serviceId, name, revealed: read.revealed, ...read.edit }
  return proposeEdit(state, { operation, draft, form })
}
