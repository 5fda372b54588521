import { assertNever } from '../../../basics/assert-never.ts'
import { formatList } from '../../../basics/name-lists.ts'
import type { Outcome } from '../../../operations/changes/calls.ts'
import { toStepLine } from '../../../operations/consequences/consequence.ts'
import { type Operation, secretKindOf } from '../../../operations/operation.ts'
import {
  guardRotation,
  prepareRotation,
  prepareWayBack,
  type Rotation,
} from '../../../operations/secrets/prepare-rotation.ts'
import type { SecretVersions } from '../../../operations/secrets/secret-versions.ts'
import { createSequence, type SequenceTitle } from '../../../operations/sequence.ts'
import type { Cluster } from '../../../swarm/cluster/cluster.ts'
import { findSecretUse, formatSecretUse } from '../../../swarm/cluster/secret-use.ts'
import type { SecretKind } from '../../../swarm/rules/secret-rules.ts'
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
  const stopped = state.swarm.operations.stoppedRotation?.wayBack
  const earlier = stopped !== undefined && isRotationOf(stopped.title, versions) ? stopped : null
  const { sequence, consequences, wayBack, failing, reminder } = prepareRotation(rotation, cluster, earlier)
  const [{ name }] = versions.all
  if (sequence === null && failing.length === 0) {
    const ended = earlier === null ? state : withOperations(state, { stoppedRotation: null })
    const hasRotated = reminder !== undefined && name !== versions.firstName
    return stay(
      notify(
        ended,
        'info',
        hasRotated ? `Already done. ${reminder}` : `Nothing to do: ${name} has this content already`,
      ),
    )
  }
  // The rotation may have stopped in another process.
  const next = rotation.isStored ? withOperations(state, { stoppedRotation: { wayBack, stoppedAt: state.now } }) : state
  const undo = rotation.isStored && prepareWayBack(wayBack, cluster) !== null ? formatUndoKey(state) : null
  if (sequence !== null) {
    const offer = undo === null ? [] : [toStepLine(`To go back instead: Esc, then ${undo}`)]
    return askForSequence(next, sequence, [...consequences, ...offer])
  }
  const advice = undo === null ? 'rotate with other content' : `${undo} undoes the rotation`
  return stay(notify(next, 'warning', `Tasks of ${formatList(failing)} fail with ${name}: ${advice}`))
}

function explainRunningRotation({ swarm: { operations } }: State, versions: SecretVersions): string | null {
  const isRunning = operations.sequences.some(({ sequence }) => isRotationOf(sequence.title, versions))
  return isRunning ? `The rotation of ${versions.named.name} is still running: see :operations` : null
}

const isRotationOf = ({ action, names }: SequenceTitle, { kind, all }: SecretVersions): boolean =>
  action === `rotate-${kind}` && all.some(({ name }) => names.includes(name))

/** The versions that running and stopped rotations need to continue or to go back, even if no spec names them. */
function listRotatingVersions({ swarm: { operations } }: State, kind: SecretKind): readonly string[] {
  return [operations.stoppedRotation?.wayBack, ...operations.sequences.map(({ sequence }) => sequence.wayBack)]
    .flatMap(wayBack => (wayBack?.kind === kind ? wayBack.operations : []))
    .flatMap(({ from, to }) => [from, to])
}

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
    return stay(notify(state, 'info', findSecretObstacle(state) ?? text))
  }
  const lines = [...removable.map(({ name }) => `Remove ${name}`), ...kept]
  return askForSequence(state, createSequence([first, ...rest]), lines.map(toStepLine))
}
