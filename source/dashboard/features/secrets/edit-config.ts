import { guardVersions } from '../../../operations/secrets/prepare-rotation.ts'
import { findVersionToEdit } from '../../../operations/secrets/secret-versions.ts'
import type { Cluster } from '../../../swarm/cluster/cluster.ts'
import { findSecretUse } from '../../../swarm/cluster/secret-use.ts'
import type { SecretContent } from '../../../swarm/rules/secret-rules.ts'
import { notify, warn, withNavigation } from '../../state/change-state.ts'
import { type Step, stay } from '../../state/effect.ts'
import type { ConfigEdit, EditedConfig, SecretLookup } from '../../state/secret-request.ts'
import type { State } from '../../state/state.ts'
import { lookUpSecrets } from './look-up-secrets.ts'

/** Opens the text of a config in the user's editor, or the last edit of it that was not sent. */
export function openConfigEditor(
  state: State,
  { versions, contents }: SecretLookup & { readonly action: 'edit' },
  cluster: Cluster,
): Step {
  const obstacle = guardVersions(versions, cluster)
  if (obstacle !== null) return warn(state, obstacle)
  const version = findVersionToEdit(versions, cluster)
  const { id, name } = version
  const [newest, ...older] = versions.all
  const isRotating = version === newest && older.some(old => findSecretUse(old.id, cluster)?.by === 'spec')
  const edit = { id, name, stored: contents[id] ?? { base64: '' }, isRotating }
  return { state, effects: [{ kind: 'edit-config', edit, draft: state.ui.navigation.configDrafts[id] ?? null }] }
}

/** The saved text becomes the next version. It stays a draft until the engine has stored it. */
export function onConfigEdited(
  state: State,
  { id, name, stored, isRotating }: ConfigEdit,
  result: EditedConfig | string,
): Step {
  if (typeof result === 'string') return warn(state, result)
  const { content, hasFailed } = result
  const { [id]: _, ...otherDrafts } = state.ui.navigation.configDrafts
  const isChanged = content.base64 !== stored.base64 && content.base64 !== ''
  const next = withNavigation(state, { configDrafts: isChanged ? { ...otherDrafts, [id]: content } : otherDrafts })
  if (content.base64 === '') return warn(next, `A config can't be empty, so ${name} was not changed`)
  if (!isChanged && (hasFailed || !isRotating)) return stay(notify(next, 'info', `Nothing was changed in ${name}`))
  if (hasFailed) return warn(next, `Nothing was sent. Your edit is kept for :config edit ${name}`)
  return lookUpSecrets(next, { action: 'rotate', kind: 'config', parts: [{ name, files: [], content }] })
}

export function dropConfigDraft(state: State, stored: SecretContent | undefined): State {
  const drafts = Object.entries(state.ui.navigation.configDrafts).filter(([, { base64 }]) => base64 !== stored?.base64)
  return withNavigation(state, { configDrafts: Object.fromEntries(drafts) })
}
