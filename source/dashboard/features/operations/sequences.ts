import { guardOperation } from '../../../operations/guard-operation.ts'
import { isAlreadyDone, type Operation, withoutSecrets } from '../../../operations/operation.ts'
import { explainNewerManager } from '../../../operations/questions/api-version-consequences.ts'
import { prepareWayBack } from '../../../operations/secrets/prepare-rotation.ts'
import type { Sequence, SequenceStop } from '../../../operations/sequence.ts'
import type { OperationResult, SequenceResult } from '../../../recording/entry.ts'
import type { Cluster } from '../../../swarm/cluster/cluster.ts'
import { compareEngineVersions } from '../../../swarm/cluster/engine-versions.ts'
import { addToJournal } from '../../state/add-to-journal.ts'
import { notifyNotDone } from '../../state/change-state.ts'
import { andThen, type Step, stay } from '../../state/effect.ts'
import { keyHint } from '../../state/key-hints.ts'
import type { RunningSequence } from '../../state/operations.ts'
import type { State } from '../../state/state.ts'
import { findReasonToWait, sendOperation, withOperations } from './send-operation.ts'

/** Starts a sequence. The first operation is sent as soon as nothing blocks it. */
export function startSequence(state: State, sequence: Sequence): Step {
  const stopped = state.swarm.operations.stoppedRotation?.wayBack.title
  const isContinued = stopped?.names.some(name => sequence.wayBack?.title.names.includes(name)) === true
  return advanceSequences(addSequence(isContinued ? withOperations(state, { stoppedRotation: null }) : state, sequence))
}

/** Stops a sequence after the current operation. */
export function stopSequence(state: State, id: number): Step {
  const stopping = state.swarm.operations.sequences.map(running =>
    running.id === id ? { ...running, phase: 'stopping' as const } : running,
  )
  return advanceSequences(withOperations(state, { sequences: stopping }))
}

/** Advances every sequence as far as possible. Runs after every event. */
export function advanceSequences(state: State): Step {
  return state.swarm.operations.sequences.reduce<Step>(
    (step, { id }) => andThen(step, next => advanceSequence(next, id)),
    stay(state),
  )
}

function advanceSequence(state: State, id: number): Step {
  const running = state.swarm.operations.sequences.find(candidate => candidate.id === id)
  if (running === undefined) return stay(state)
  const { operationResult } = running
  if (operationResult === null) return running.operationId === null ? startNextOperation(state, running) : stay(state)
  if (operationResult.kind !== 'converged')
    return abortSequence(state, running, findStopReason(running, operationResult))
  return startNextOperation(state, {
    ...running,
    operationIndex: running.operationIndex + 1,
    operationId: null,
    operationResult: null,
  })
}

/** Checks the guards again before each operation, because the swarm may have changed since the sequence started. */
function startNextOperation(state: State, running: RunningSequence): Step {
  const { sequence, operationIndex } = running
  const operation = sequence.operations[operationIndex]
  if (operation === undefined) return completeSequence(state, running)
  if (running.phase === 'stopping') return abortSequence(state, running, { kind: 'requested' })
  const waitReason = findReasonToWait(state, operation)
  if (waitReason !== null || state.swarm.reading === null)
    return stay(updateSequence(state, { ...running, waitReason }))
  const { cluster } = state.swarm.reading
  if (isAlreadyDone(operation, cluster))
    return startNextOperation(state, { ...running, operationIndex: operationIndex + 1 })
  const reason =
    guardOperation(operation, cluster, { isReadOnly: state.settings.isReadOnly }) ??
    explainOlderManager(running, operation, cluster)
  return reason === null
    ? sendNextOperation(state, running, operation)
    : abortSequence(state, running, { kind: 'impossible', operation: withoutSecrets(operation), text: reason })
}

/** The user confirmed the sequence on a newer manager, so the question did not warn of lost settings. */
function explainOlderManager(
  { engineVersion }: RunningSequence,
  operation: Operation,
  cluster: Cluster,
): string | null {
  if (compareEngineVersions(cluster.snapshot.engineVersion, engineVersion) >= 0) return null
  return explainNewerManager([operation], cluster).find(({ weight }) => weight === 'danger')?.text ?? null
}

function sendNextOperation(state: State, running: RunningSequence, operation: Operation): Step {
  const operationId = state.swarm.operations.lastId + 1
  return sendOperation(updateSequence(state, { ...running, operationId, waitReason: null }), operation, running.id)
}

function completeSequence(state: State, running: RunningSequence): Step {
  const ended = endSequence(state, running, { kind: 'converged', afterMs: state.now - running.startedAt })
  const { reminder } = running.sequence
  return stay(reminder === undefined ? ended : notifyNotDone(ended, 'warning', reminder))
}

/** Undoes the finished steps in a new sequence, which may have to wait for the swarm too. */
function abortSequence(state: State, running: RunningSequence, stop: SequenceStop): Step {
  const { sequence, operationIndex } = running
  const ended = endSequence(state, running, {
    kind: 'broken-off',
    stop,
    done: operationIndex,
    of: sequence.operations.length,
  })
  const [first, ...rest] = sequence.undo
  if (first === undefined) return stay(offerWayBack(ended, sequence, stop))
  return startSequence(ended, {
    kind: 'sequence',
    title: { ...sequence.title, isUndo: true },
    operations: [first, ...rest],
    undo: [],
  })
}

function offerWayBack(state: State, { wayBack, title }: Sequence, stop: SequenceStop): State {
  const cluster = state.swarm.reading?.cluster
  if (cluster === undefined) return state
  const undone = state.swarm.operations.stoppedRotation?.wayBack
  if (undone?.title === title && prepareWayBack(undone, cluster) !== null)
    return notifyNotDone(
      state,
      'warning',
      `The undo has stopped: ${formatUndoKey(state)} continues with the other services`,
    )
  if (wayBack === undefined) return state
  const isInterrupted =
    stop.kind === 'requested' || (stop.kind === 'failed' && ['no-answer', 'not-sent'].includes(stop.detail.kind))
  const advice = isInterrupted ? 'the same command continues it' : 'the cause is in :operations'
  const undo = prepareWayBack(wayBack, cluster) === null ? '' : `${formatUndoKey(state)} undoes it, `
  const stopped = withOperations(state, { stoppedRotation: { wayBack, stoppedAt: state.now } })
  return notifyNotDone(stopped, 'warning', `The rotation has stopped: ${undo}${advice}`)
}

export const formatUndoKey = (state: State): string => keyHint(state, 'revert-deploy', key => key) || ':revert'

function findStopReason({ sequence, operationIndex }: RunningSequence, result: OperationResult): SequenceStop {
  const name = sequence.operations[operationIndex]?.name ?? ''
  return result.kind === 'failed' ? { kind: 'failed', name, detail: result.detail } : { kind: 'untracked', name }
}

function endSequence(state: State, running: RunningSequence, result: SequenceResult): State {
  const sequences = state.swarm.operations.sequences.filter(other => other.id !== running.id)
  return addToJournal(withOperations(state, { sequences }), [
    { kind: 'sequence', title: running.sequence.title, result },
  ])
}

function addSequence(state: State, sequence: Sequence): State {
  const id = state.swarm.operations.lastId + 1
  const running: RunningSequence = {
    id,
    sequence,
    startedAt: state.now,
    engineVersion: state.swarm.reading?.cluster.snapshot.engineVersion ?? '',
    operationIndex: 0,
    operationId: null,
    operationResult: null,
    phase: 'going-on',
    waitReason: null,
  }
  return withOperations(state, { lastId: id, sequences: [...state.swarm.operations.sequences, running] })
}

function updateSequence(state: State, running: RunningSequence): State {
  return withOperations(state, {
    sequences: state.swarm.operations.sequences.map(other => (other.id === running.id ? running : other)),
  })
}
