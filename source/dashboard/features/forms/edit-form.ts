import { memoize } from '../../../basics/memoize.ts'
import { UNRESOLVED } from '../../../operations/changes/image-resolution.ts'
import { specOf } from '../../../operations/service-edit/merge-specs.ts'
import { IMAGE_PATH } from '../../../operations/service-edit/settings.ts'
import { imageOf } from '../../../operations/service-edit/update-flags.ts'
import { normaliseImage, removeDigest } from '../../../swarm/rules/images.ts'
import type { Service } from '../../../swarm/snapshot/service.ts'
import type { Action } from '../../state/action.ts'
import { notify } from '../../state/change-state.ts'
import { type Step, stay } from '../../state/effect.ts'
import type { FormService } from '../../state/form.ts'
import { explainNoChangeNow } from '../../state/read-only-reason.ts'
import type { State } from '../../state/state.ts'
import { extendToTasks } from '../operations/operation-keys.ts'
import { NO_DATA_YET } from '../operations/send-operation.ts'
import { serviceTarget, targetServices } from '../operations/targets.ts'
import { valueCommand } from '../operations/value-commands.ts'
import { listEditFields, previewEdit, readEditForm, showEditForm } from './edit-fields.ts'
import type { FormDefinition } from './form.ts'
import { createDraft, dropDraft, findDraft, findEditObstacle, proposeEdit, rebaseDraft } from './propose-edit.ts'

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
  return typeof service === 'string' ? stay(notify(state, 'warning', service)) : start(service)
}

function findServiceToEdit(state: State, [id, other]: readonly string[]): Service | string {
  if (id === undefined) return 'Nothing is selected here'
  const obstacle = findEditObstacle(state, serviceTarget(state, id))
  if (obstacle === null && other !== undefined) return 'You can edit one service at a time. Clear the marks first.'
  return obstacle ?? state.swarm.reading?.cluster.serviceById.get(id)?.service ?? NO_DATA_YET
}

/** Continues an edit that was not sent. */
export function openEditForm(state: State, service: Service): Step {
  const kept = findDraft(state, { kind: 'form', serviceId: service.id })
  const { draft, conflict } = rebaseDraft(kept ?? createDraft('form', service), specOf(service))
  const text = 'The fields with * have your last edit, which was not sent. Esc drops it'
  return stay(showEditForm(state, draft, conflict ?? (kept === undefined ? null : { path: IMAGE_PATH, text })))
}

export const createEditForm = memoize((service: FormService): FormDefinition => {
  const fields = listEditFields(service.spec)
  return {
    title: `Edit ${service.name}`,
    listFields: () => fields,
    preview: (_, values) => previewEdit(service, readEditForm(service, values), true),
    cancel: state => dropDraft(state, { kind: 'form', serviceId: service.serviceId }),
    submit: (state, values) => {
      const read = readEditForm(service, values)
      if ('error' in read) return read
      const obstacle = findEditObstacle(state, service)
      if (obstacle !== null) return { error: obstacle }
      const { serviceId, name, spec } = service
      const sameTag = { image: normaliseImage(removeDigest(imageOf(spec))), resolution: UNRESOLVED }
      const operation = read.image === '' && read.options.length === 0 ? { ...read, ...sameTag } : read
      return proposeEdit(state, { operation, draft: { kind: 'form', serviceId, name, ...read.edit } })
    },
  }
})
