import { assertNever } from '../../../basics/assert-never.ts'
import { quoteForShell } from '../../../basics/shell-command.ts'
import { parseNewImage } from '../../../operations/change-image.ts'
import { UNRESOLVED, type WithImage } from '../../../operations/changes/image-resolution.ts'
import { parseOtherCommand } from '../../../operations/commands/user-command.ts'
import type { Consequence } from '../../../operations/consequences/consequence.ts'
import { explainTypedChange, listSettingChanges } from '../../../operations/consequences/setting-changes.ts'
import { createEditOperation } from '../../../operations/edit-service.ts'
import { IMPLIED_OPTIONS } from '../../../operations/new-service/parse-arguments.ts'
import { findEditProblem } from '../../../operations/service-edit/check-edit.ts'
import { specOf } from '../../../operations/service-edit/merge-specs.ts'
import type { Flag } from '../../../operations/service-edit/setting.ts'
import { CPU_LIMIT, imageOf, MEMORY_LIMIT } from '../../../operations/service-edit/settings.ts'
import {
  maskVariableFlags,
  parseUpdateArguments,
  type UpdateArguments,
} from '../../../operations/service-edit/update-arguments.ts'
import { addForce, applyFlags, findFlags } from '../../../operations/service-edit/update-flags.ts'
import { acceptValue } from '../../../operations/values/typed-value.ts'
import type { ApiServiceSpec } from '../../../swarm/api/service.ts'
import { MASK } from '../../../swarm/masking/masking.ts'
import { normaliseImage, removeDigest } from '../../../swarm/rules/images.ts'
import type { Service } from '../../../swarm/snapshot/service.ts'
import type { Action, PromptCommand } from '../../state/action.ts'
import { notify, warn } from '../../state/change-state.ts'
import { type Step, stay } from '../../state/effect.ts'
import type { EditDraft, EditorResult } from '../../state/form.ts'
import { explainNoChangeNow, NO_DATA_YET } from '../../state/read-only-reason.ts'
import { currentView } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import { startPlan } from '../deploy/plan-command.ts'
import { OPEN_COPY } from '../inspect/inspect-keys.ts'
import { explainAmbiguity, findByName } from '../navigation/find-by-name.ts'
import { targetServices } from '../operations/targets.ts'
import { EDIT_SERVICE, openEditForm, withEditedService } from './edit-form.ts'
import { createDraft, dropDraft, findDraft, keepDraft, openSpecFile, proposeEdit } from './propose-edit.ts'

const UPDATE_USAGE = 'update api --env-add DEBUG=1'

export const EDIT_COMMANDS: readonly PromptCommand[] = [
  {
    name: 'update',
    argument: ['service'],
    description: `like docker service update: ${UPDATE_USAGE}`,
    run: EDIT_SERVICE.run,
    runWith: updateFromArguments,
    maskArgument: maskUpdateArguments,
    whyNot: explainNoChangeNow,
  },
  {
    name: 'edit',
    argument: ['service'],
    description: 'edit the spec of a service in $EDITOR',
    run: state => openEditor(state, targetServices(state)),
    runOn: (state, { id }) => openEditor(state, [id]),
    whyNot: explainNoChangeNow,
  },
]

/** In the YAML of a service, the key for the editor runs `:edit` where changes are allowed. */
export const EDIT_DOCUMENT: Action = {
  ...OPEN_COPY,
  description: 'edit a service in $EDITOR; other objects open as a copy',
  run: state => {
    const { ref } = currentView(state).screen
    const canEdit = ref?.kind === 'service' && state.past === null && !state.settings.isReadOnly
    return canEdit ? openEditor(state, [ref.id]) : OPEN_COPY.run(state)
  },
}

/** The service comes first, or last as in the manual of the docker CLI. */
function updateFromArguments(state: State, text: string): Step {
  const line = text.trim()
  const { name = '', options = '' } = (NAME_FIRST.exec(line) ?? NAME_LAST.exec(line))?.groups ?? {}
  const isFirst = !line.startsWith('-')
  // The last word may be the value of a flag, so it must be a whole name, and the message does not repeat it.
  const found = findByName(state, 'service', name).filter(one => isFirst || one.name === name || one.id === name)
  if (state.swarm.reading === null) return warn(state, NO_DATA_YET)
  if (found.length === 0)
    return warn(
      state,
      isFirst && name !== '' ? `There is no service "${name}"` : `Name an existing service: ${UPDATE_USAGE}`,
    )
  const ambiguity = explainAmbiguity(found, name)
  if (ambiguity !== null) return warn(state, ambiguity)
  const ids = found.map(({ id }) => id)
  return withEditedService(state, ids, service =>
    options === '' ? openEditForm(state, service) : updateWithOptions(state, service, options),
  )
}

const NAME_FIRST = /^(?<name>\w[\w.-]*)(?:\s+(?<options>.*))?$/s
const NAME_LAST = /^(?<options>-.*)\s(?<name>[\w.-]+)$/s

function maskUpdateArguments(text: string): string {
  const { name, options } = NAME_LAST.exec(text.trim())?.groups ?? {}
  return options === undefined ? maskVariableFlags(text) : `${maskVariableFlags(options)} ${name}`
}

export function updateWithOptions(state: State, service: Service, options: string): Step {
  const parsed = parseUpdateArguments(options)
  if (!parsed.ok) return warn(state, parsed.error)
  const { flags, image: typedImage, asksRegistry, isForced, cliArgument } = parsed.value
  const target = { serviceId: service.id, name: service.name }
  if (cliArgument !== null) return updateWithCli(state, service, options, parsed.value)
  const image = typedImage === '' ? acceptValue({ image: '' }) : parseNewImage(typedImage, service.image)
  if (!image.ok) return warn(state, image.error)
  const applied = applyFlags(flags, specOf(service))
  if ('error' in applied) return warn(state, `${applied.flag} ${applied.error}`)
  const withImage = asksRegistry ? image.value : { image: image.value.image }
  return proposeEdit(state, {
    operation: createEditOperation(target, specOf(service), isForced ? addForce(applied) : applied, withImage),
    draft: null,
  })
}

/** Other flags than those of the form go to the docker CLI, which first runs on a copy of the swarm. */
function updateWithCli(state: State, service: Service, options: string, { flags, cliArgument }: UpdateArguments): Step {
  if (options.includes(MASK)) return warn(state, `Replace ${MASK} with the whole value, or leave its flag out`)
  const before = specOf(service)
  // The copy does not show that a limit is too low for a container. The docker CLI reports values that it can't read.
  const limits = applyFlags(
    flags.filter(([name]) => [...MEMORY_LIMIT.flags, ...CPU_LIMIT.flags].includes(name)),
    before,
  )
  const after = 'error' in limits ? before : limits.spec
  const problem = state.swarm.reading && findEditProblem({ before, after }, service.id, state.swarm.reading.cluster)
  if (problem !== null) return warn(state, problem.text)
  const line = `docker service update --detach ${quoteForShell(service.name)} ${options}`
  const command = parseOtherCommand(line, state.settings.homeFolder)
  const isEdit = options.split(/\s+/).some(word => !['--force', '--rollback', ...IMPLIED_OPTIONS].includes(word))
  const noted = notify(state, 'info', `The docker CLI runs this command, because of ${cliArgument}`)
  return startPlan(
    noted,
    isEdit ? { ...command, editedId: service.id, typedVariables: explainTypedVariables(flags, before) } : command,
  )
}

/** Leaves out the values that the docker CLI fills in. */
function explainTypedVariables(flags: readonly Flag[], spec: ApiServiceSpec): readonly Consequence[] {
  const applied = applyFlags(
    flags.filter(([name, value]) => name === '--env-add' && /^[\w.-]+=/.test(value)),
    spec,
  )
  const changes = 'error' in applied ? [] : listSettingChanges(spec, applied.spec)
  return changes.map(change => ({ ...explainTypedChange(change, []), isSummaryLine: true }))
}

const openEditor = (state: State, ids: readonly string[]): Step =>
  withEditedService(state, ids, service => {
    const fresh = createDraft(state, 'file', service)
    return openSpecFile(state, findDraft(state, fresh) ?? fresh, null, fresh.revealed)
  })

/** The user has closed the editor. `draft` has the text of the file. */
export function onSpecEdited(state: State, draft: EditDraft, result: EditorResult): Step {
  const { serviceId, name, before, revealed } = draft
  switch (result.kind) {
    case 'failed':
      return warn(draft.text === undefined ? state : keepDraft(state, draft), result.text)
    case 'unfinished':
      return warn(keepDraft(state, draft), `Nothing was sent. Your edit is kept for :edit ${name}`)
    case 'unchanged':
      return stay(notify(dropDraft(state, draft), 'info', `Nothing was changed in ${name}`))
    case 'edited': {
      const { spec } = result
      const changes = { spec, flags: findFlags({ before, after: spec }) }
      const image = findNewImage(imageOf(before), imageOf(spec))
      const operation = { ...createEditOperation({ serviceId, name }, before, changes, image), revealed }
      return proposeEdit(state, { operation, draft })
    }
    default:
      return assertNever(result)
  }
}

/** A digest overrides the tag. So the old digest is dropped if the user has changed only the name before it. */
function findNewImage(old: string, edited: string): WithImage {
  if (edited === old || edited === '') return { image: '' }
  const isOldDigest = edited.split('@')[1] === old.split('@')[1]
  return { image: normaliseImage(isOldDigest ? removeDigest(edited) : edited), resolution: UNRESOLVED }
}
