import { assertNever } from '../../../basics/assert-never.ts'
import { formatList } from '../../../basics/name-lists.ts'
import type { Outcome } from '../../../operations/changes/calls.ts'
import { toSummaryLine } from '../../../operations/consequences/consequence.ts'
import { type Operation, secretKindOf } from '../../../operations/operation.ts'
import type { VersionChange } from '../../../operations/progress/recorded-values.ts'
import { guardRotation, prepareRotation } from '../../../operations/secrets/prepare-rotation.ts'
import { nameNewVersion, type Rotation, type SecretVersions } from '../../../operations/secrets/secret-versions.ts'
import { createSequence, listVersionNames, type SequenceTitle, type WayBack } from '../../../operations/sequence.ts'
import type { Cluster } from '../../../swarm/cluster/cluster.ts'
import { findSecretUse, formatSecretUse } from '../../../swarm/cluster/secret-use.ts'
import type { SecretKind } from '../../../swarm/rules/secret-rules.ts'
import { rowIds } from '../../screens/registry.ts'
import { notify, notifyNoEffect, warn, withOperations, withView } from '../../state/change-state.ts'
import { type Step, stay } from '../../state/effect.ts'
import { currentView } from '../../state/screen.ts'
import type { SecretEvent, SecretLookup } from '../../state/secret-request.ts'
import type { State } from '../../state/state.ts'
import { fetchAgain } from '../connection/screen-resources.ts'
import { listNamed } from '../navigation/find-by-name.ts'
import { selectRow } from '../navigation/views.ts'
import { askForOperations, askForSequence } from '../operations/ask-question.ts'
import { canUndo, formatUndoKey, keepWayBack, remind } from '../operations/end-sequence.ts'
import { findObstacle } from '../operations/send-operation.ts'
import { dropConfigDraft, onConfigEdited, openConfigEditor } from './edit-config.ts'
import { findSecretObstacle, onContentRead, withSecretAnswer } from './look-up-secrets.ts'

/** Leads a request from its content and its lookup to the question. */
export function onSecretEvent(state: State, event: SecretEvent): Step {
  switch (event.kind) {
    case 'content-read':
      return withSecretAnswer(state, event, onContentRead)
    case 'secrets-looked-up':
      return withSecretAnswer(state, event, ask)
    case 'config-edited':
      return onConfigEdited(state, event.edit, event.result)
    default:
      return assertNever(event)
  }
}

/** Reads the list again after a creation or a removal. */
export function onSecretAnswered(state: State, operation: Operation, outcome: Outcome): Step {
  const kind = secretKindOf(operation)
  if (kind === undefined || outcome.kind === 'refused') return stay(state)
  const next = operation.kind === 'create-config' ? dropConfigDraft(state, operation.content) : state
  const list = { kind: `${kind}s` } as const
  if (operation.kind === `remove-${kind}`) return fetchAgain(dropWaysBackTo(next, operation.name), [list])
  return fetchAgain(currentView(next).focus === list.kind ? withView(next, { createdName: operation.name }) : next, [
    list,
  ])
}

/** Moves the selection to the secret or config that the user has created, unless the filter hides it. */
export function selectCreatedSecret(state: State): State {
  const { focus, createdName } = currentView(state)
  if (createdName === undefined) return state
  const id = listNamed(state, focus === 'secrets' ? 'secret' : 'config').find(({ name }) => name === createdName)?.id
  if (id === undefined) return state
  return selectRow(withView(state, { createdName: undefined }), focus, rowIds(state, focus).includes(id) ? id : null)
}

function dropWaysBackTo(state: State, removed: string): State {
  const { rotations } = state.swarm.operations
  return withOperations(state, {
    rotations: rotations.filter(({ wayBack }) => !listChanges(wayBack).some(({ to }) => to === removed)),
  })
}

function ask(state: State, lookup: SecretLookup): Step {
  const cluster = state.swarm.reading?.cluster
  if (cluster === undefined) return stay(state)
  switch (lookup.action) {
    case 'create':
      return askForOperations(state, [lookup.operation])
    case 'rotate': {
      const stored = lookup.rotation.flatMap(({ isStored, content }) => (isStored ? content : []))
      return askForRotation(stored.reduce(dropConfigDraft, state), lookup.rotation, cluster)
    }
    case 'edit':
      return openConfigEditor(state, lookup, cluster)
    case 'remove':
    case 'prune':
      return askForRemovals(state, lookup, cluster)
    default:
      return assertNever(lookup)
  }
}

function askForRotation(state: State, rotation: Rotation, cluster: Cluster): Step {
  const obstacle = explainRunningRotation(state, rotation) ?? guardRotation(rotation, cluster)
  if (obstacle !== null) return warn(state, obstacle)
  const { sequence, consequences, wayBack, failing, reminder } = prepareRotation(
    rotation,
    cluster,
    state.swarm.operations.rotations,
  )
  // The rotation may have begun in another process.
  const hasBegun = rotation.some(({ isStored }) => isStored) && canUndo(state, wayBack)
  const isStopped = sequence !== null || failing.length > 0
  const next = hasBegun ? keepWayBack(state, wayBack, isStopped) : state
  const key = formatUndoKey(state)
  if (sequence !== null) {
    const offer = hasBegun ? [toSummaryLine(`To go back instead: Esc, then ${key}`)] : []
    return askForSequence(next, sequence, [...consequences, ...offer])
  }
  const names = formatList(rotation.map(nameNewVersion))
  if (failing.length > 0) {
    const advice = hasBegun ? `${key} undoes the rotation` : 'rotate with other content'
    return warn(next, `All services have ${names}, but tasks of ${formatList(failing)} fail: ${advice}`)
  }
  if (reminder !== null && rotation.some(({ versions }) => versions.all[0].name !== versions.firstName))
    return stay(remind(next, reminder, 'Already done. '))
  return stay(
    notifyNoEffect(next, `Nothing to do: ${names} ${rotation.length === 1 ? 'has' : 'have'} this content already`),
  )
}

function explainRunningRotation({ swarm: { operations } }: State, rotation: Rotation): string | null {
  const { versions } =
    rotation.find(part => operations.sequences.some(({ sequence }) => isRotationOf(sequence.title, part.versions))) ??
    {}
  return versions === undefined ? null : `The rotation of ${versions.named.name} is still running: see :operations`
}

const isRotationOf = ({ action, names }: SequenceTitle, { all }: SecretVersions): boolean =>
  action.startsWith('rotate-') && all.some(({ name }) => names.includes(name))

/** The versions that running and stopped rotations need to continue or to go back, even if no spec names them. */
function listRotatingVersions({ swarm: { operations } }: State, kind: SecretKind): readonly string[] {
  const stopped = operations.rotations.filter(({ isStopped }) => isStopped)
  const running = operations.sequences.flatMap(({ sequence }) => sequence.rotation ?? [])
  const changes = [...stopped, ...running].flatMap(({ wayBack }) => listChanges(wayBack))
  return listVersionNames(changes.filter(change => change.kind === kind))
}

const listChanges = ({ operations }: WayBack): readonly VersionChange[] => operations.flatMap(({ changes }) => changes)

function askForRemovals(
  state: State,
  { action, kind, operations }: SecretLookup & { readonly action: 'remove' | 'prune' },
  cluster: Cluster,
): Step {
  const rotating = listRotatingVersions(state, kind)
  const { removable = [], held = [] } = Object.groupBy(
    operations.filter(operation => findObstacle(state, operation) === null),
    ({ name, isForced }) => (rotating.includes(name) && !isForced ? 'held' : 'removable'),
  )
  const kept = operations.flatMap(operation => {
    if (held.includes(operation)) return `Keep ${operation.name} for an unfinished rotation`
    const use = removable.includes(operation) ? null : findSecretUse(operation.id, cluster)
    const isObvious = action === 'prune' && use?.by === 'spec'
    return use === null || isObvious ? [] : `Keep ${operation.name} for ${formatSecretUse(use)}`
  })
  const [first, ...rest] = removable
  if (first === undefined && held.length > 0)
    return stay(
      notify(
        state,
        'warning',
        `An unfinished rotation needs ${formatList(held.map(({ name }) => name))}: finish or undo it first`,
      ),
    )
  if (action === 'remove' && (first === undefined || operations.length === 1))
    return askForOperations(state, operations)
  if (first === undefined) {
    const text = `Nothing to remove: a service, a task or a rollback needs each ${kind}`
    return stay(notifyNoEffect(state, findSecretObstacle(state) ?? text))
  }
  const lines = [...removable.map(({ name }) => `Remove ${name}`), ...kept]
  return askForSequence(state, createSequence([first, ...rest]), lines.map(toSummaryLine))
}
