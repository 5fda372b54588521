import { memoize } from '../../../basics/memoize.ts'
import { UNRESOLVED } from '../../../operations/changes/image-resolution.ts'
import { imageOf } from '../../../operations/service-edit/update-flags.ts'
import type { ApiServiceSpec } from '../../../swarm/api/service.ts'
import { normaliseImage, removeDigest } from '../../../swarm/rules/images.ts'
import type { Service } from '../../../swarm/snapshot/service.ts'
import type { Action } from '../../state/action.ts'
import { notify } from '../../state/change-state.ts'
import { type Step, stay } from '../../state/effect.ts'
import type { EditDraft, FormService, FormValues } from '../../state/form.ts'
import { formatKey } from '../../state/key-groups.ts'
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

/** An edit that was not sent needs a key. Otherwise it would go out with the next tag that the user types by habit. */
export const openEditForm = (state: State, service: Service): Step =>
  stay(showEditForm(state, createDraft('form', service), null))

const RESTORE_KEY = 'ctrl+r'

function restoreDraft(state: State, kept: EditDraft, present: ApiServiceSpec): Step {
  const { draft, conflict } = rebaseDraft(kept, present)
  return stay(showEditForm(state, draft, conflict))
}

export const createEditForm = memoize((service: FormService): FormDefinition => {
  const fields = listEditFields(service.spec)
  const draftKey = { kind: 'form', serviceId: service.serviceId } as const
  const findOfferedDraft = (state: State, values: FormValues): EditDraft | undefined =>
    fields.every(({ name, initial }) => values[name] === initial) ? findDraft(state, draftKey) : undefined
  return {
    title: `Edit ${service.name}`,
    listFields: () => fields,
    preview: (_, values) => previewEdit(service, readEditForm(service, values), true),
    warn: (state, values) =>
      findOfferedDraft(state, values) === undefined
        ? ''
        : `Your last edit was not sent: ${formatKey(RESTORE_KEY)} restores it`,
    pressKey: (state, values, key) => {
      const kept = key === RESTORE_KEY ? findOfferedDraft(state, values) : undefined
      return kept === undefined ? null : restoreDraft(state, kept, service.spec)
    },
    cancel: state => dropDraft(state, draftKey),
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
