import { formatContent, toSecretContent } from '../../../operations/secrets/create-secret.ts'
import { findSecretVersions } from '../../../operations/secrets/secret-versions.ts'
import { isSameSecretName, SECRET_KINDS } from '../../../swarm/rules/secret-rules.ts'
import { readSecretList } from '../../../swarm/snapshot/secret.ts'
import type { ContentForm } from '../../state/form.ts'
import { findResource } from '../../state/resource.ts'
import type { ContentRequest } from '../../state/secret-request.ts'
import type { State } from '../../state/state.ts'
import { type FormDefinition, showForm } from '../forms/form.ts'
import { findSecretObstacle, lookUpSecrets } from './look-up-secrets.ts'

export const openContentForm = (state: State, request: ContentRequest): State =>
  showForm(state, { kind: 'content', request, hiddenText: '', focus: 'content', values: {} })

/** Asks for the content of a secret or config. The field stays empty: its text is `hiddenText`, which nothing draws. */
export function createContentForm({ request, hiddenText }: ContentForm): FormDefinition {
  const { action, kind, name } = request
  const content = toSecretContent(hiddenText)
  const hint = hiddenText === '' ? 'type or paste it; it stays hidden' : formatContent({ content, files: [] })
  return {
    title: action === 'create' ? `New ${kind} ${name}` : `Next version of ${name}`,
    hasCommand: false,
    listFields: () => [{ name: 'content', label: 'Content', hint }],
    preview: () => `For a file, use :${kind === null ? '' : `${kind} `}${action} ${name} FILE`,
    warn: state =>
      explainWrongName(state, request) ??
      (/^[^\n]*\n$/.test(hiddenText) ? 'The line break is stored too: Backspace removes it' : ''),
    submit: state => {
      const error = hiddenText === '' ? 'The content is empty: type or paste it' : findSecretObstacle(state)
      return error === null ? lookUpSecrets(state, { ...request, parts: [{ name, files: [], content }] }) : { error }
    },
  }
}

/** Only a warning: the lists may be old, and without the form a password that is typed ahead would run as keys. */
function explainWrongName(state: State, { action, kind, name }: ContentRequest): string | null {
  const kinds = kind === null ? SECRET_KINDS : [kind]
  const answers = kinds.map(one => findResource(state, { kind: `${one}s` })?.value)
  if (answers.some(answer => answer == null)) return null
  const listed = answers.flatMap(readSecretList)
  if (action === 'create')
    return listed.some(secret => isSameSecretName(secret.name, name)) ? `The ${kind} ${name} already exists` : null
  return findSecretVersions(kind ?? 'secret', name, listed) === null
    ? `There is no ${kinds.join(' or ')} "${name}"`
    : null
}
