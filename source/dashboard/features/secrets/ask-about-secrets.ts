import { assertNever } from '../../../basics/assert-never.ts'
import { formatList } from '../../../basics/name-lists.ts'
import type { Outcome } from '../../../operations/changes/calls.ts'
import { toStepLine } from '../../../operations/consequences/consequence.ts'
import { type Operation, secretKindOf } from '../../../operations/operation.ts'
import { guardRotation, planRotation, planWayBack, type Rotation } from '../../../operations/secrets/plan-rotation.ts'
import type { SecretVersions } from '../../../operations/secrets/secret-versions.ts'
import { createSequence } from '../../../operations/sequence.ts'
import type { Cluster } from '../../../swarm/cluster/cluster.ts'
import { findSecretUse, formatSecretUse } from '../../../swarm/cluster/secret-use.ts'
import { notify } from '../../state/change-state.ts'
import { type Step, stay } from '../../state/effect.ts'
import type { SecretEvent, SecretLookup } from '../../state/secret-request.ts'
import type { State } from '../../state/state.ts'
import { fetchAgain } from '../connection/screen-resources.ts'
import { askForOperations, askForSequence } from '../operations/ask-question.ts'
import { findObstacle, withOperations } from '../operations/send-operation.ts'
import { formatUndoKey } from '../operations/sequences.ts'
import { dropConfigDraft, onConfigEdited, openConfigEditor } from './edit-config.ts'
import { findSecretObstacle, lookUpSecrets, withSecretAnswer } from './look-up-secrets.ts'

/** Leads a request from its content and its lookup to the question. */
export function onSecretEvent(state: State, event: SecretEvent): Step {
  switch (event.kind) {
    case 'content-read':
      return withSecretAnswer(state, event, lookUpSecrets)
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
  return fetchAgain(next, [{ kind: `${kind}s` }])
}

function ask(state: State, lookup: SecretLookup): Step {
  const cluster = state.swarm.reading?.cluster
  if (cluster === undefined) return stay(state)
  switch (lookup.action) {
    case 'create':
      return askForOperations(state, [lookup.operation])
    case 'rotate': {
      const { rotation } = lookup
      return askForRotation(rotation.isStored ? dropConfigDraft(state, rotation.content) : state, rotation, cluster)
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
  const { versions } = rotation
  const obstacle = explainRunningRotation(state, versions) ?? guardRotation(versions, cluster)
  if (obstacle !== null) return stay(notify(state, 'warning', obstacle))
  const { sequence, consequences, wayBack, failing } = planRotation(rotation, cluster)
  // The rotation may have stopped in another process.
  const isStopped = rotation.isStored && (sequence !== null || failing.length > 0)
  const next = isStopped ? withOperations(state, { stoppedRotation: { wayBack, stoppedAt: state.now } }) : state
  const undo = isStopped && planWayBack(wayBack, cluster) !== null ? formatUndoKey(state) : null
  const [{ name }] = versions.all
  if (sequence !== null) {
    const offer = undo === null ? [] : [toStepLine(`To go back instead: Esc, then ${undo}`)]
    return askForSequence(next, sequence, [...consequences, ...offer])
  }
  if (failing.length === 0) return stay(notify(next, 'info', `Nothing to do: ${name} has this content already`))
  const advice = undo === null ? 'rotate with other content' : `${undo} undoes the rotation`
  return stay(notify(next, 'warning', `Tasks of ${formatList(failing)} fail with ${name}: ${advice}`))
}

function explainRunningRotation({ swarm: { operations } }: State, { kind, all, named }: SecretVersions): string | null {
  const isRunning = operations.sequences.some(
    ({ sequence: { title } }) =>
      title.action === `rotate-${kind}` && all.some(({ name }) => title.names.includes(name)),
  )
  return isRunning ? `The rotation of ${named.name} is still running: see :operations` : null
}

function askForRemovals(
  state: State,
  { action, kind, operations }: SecretLookup & { readonly action: 'remove' | 'prune' },
  cluster: Cluster,
): Step {
  const removable = operations.filter(operation => findObstacle(state, operation) === null)
  const kept = operations.flatMap(operation => {
    const use = removable.includes(operation) ? null : findSecretUse(operation.id, cluster)
    const isObvious = action === 'prune' && use?.by === 'spec'
    return use === null || isObvious ? [] : `Keep ${operation.name} for ${formatSecretUse(use)}`
  })
  const [first, ...rest] = removable
  if (action === 'remove' && (first === undefined || operations.length === 1))
    return askForOperations(state, operations)
  if (first === undefined) {
    const text = `Nothing to remove: a service, a task or a rollback needs each ${kind}`
    return stay(notify(state, 'info', findSecretObstacle(state) ?? text))
  }
  const lines = [...removable.map(({ name }) => `Remove ${name}`), ...kept]
  return askForSequence(state, createSequence([first, ...rest]), lines.map(toStepLine))
}
