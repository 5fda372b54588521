import { guardOperation } from '../../../operations/guard-operation.ts'
import { isAlreadyDone, type Operation, updatesService, withoutSecrets } from '../../../operations/operation.ts'
import { isServiceFailing, toFinishedService } from '../../../operations/progress/finished-services.ts'
import { isFailureOfTasks } from '../../../operations/progress/review-failure.ts'
import { explainNewerManager } from '../../../operations/questions/api-version-consequences.ts'
import type { Sequence, SequenceStop } from '../../../operations/sequence.ts'
import type { OperationResult } from '../../../recording/entry.ts'
import type { Cluster, ClusterService } from '../../../swarm/cluster/cluster.ts'
import { compareEngineVersions } from '../../../swarm/cluster/engine-versions.ts'
import { andThen, type Step, stay } from '../../state/effect.ts'
import type { RunningSequence } from '../../state/operations.ts'
import type { State } from '../../state/state.ts'
import { readForDecision } from '../connection/polling.ts'
import { isFullReadingAwaited } from '../connection/reading-scope.ts'
import { dropWayBack, findLateFailure, listWatchedServices, reportDone, reportStop } from './end-sequence.ts'
import { findReasonToWait, sendOperation, withOperations } from './send-operation.ts'

/** Starts a sequence. The first operation is sent as soon as nothing blocks it. */
export function startSequence(state: State, sequence: Sequence): Step {
  const { wayBack } = sequence
  return advanceSequences(addSequence(wayBack === undefined ? state : dropWayBack(state, wayBack), sequence))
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
  const entry = findUpdatedService(state, running.sequence.operations[running.operationIndex])
  const failsAsBefore =
    operationResult.kind === 'failed' &&
    isFailureOfTasks(operationResult.detail) &&
    running.failedBefore.includes(entry?.service.id ?? '')
  if (operationResult.kind !== 'converged' && !failsAsBefore)
    return abortSequence(state, running, findStopReason(running, operationResult))
  const finished = entry === undefined ? [] : [toFinishedService(entry)]
  return startNextOperation(state, {
    ...running,
    operationIndex: running.operationIndex + 1,
    operationId: null,
    operationResult: null,
    finished: [...running.finished, ...finished],
    stillFailing: [...running.stillFailing, ...(failsAsBefore ? finished.map(({ id }) => id) : [])],
  })
}

function findUpdatedService(
  { swarm: { reading } }: State,
  operation: Operation | undefined,
): ClusterService | undefined {
  if (operation === undefined || !('serviceId' in operation) || !updatesService(operation)) return undefined
  return reading?.cluster.serviceById.get(operation.serviceId)
}

/**
 * Checks the finished services and the guards on a full reading before each operation, because the swarm may have
 * changed since the sequence started.
 */
function startNextOperation(state: State, running: RunningSequence): Step {
  const { sequence, operationIndex } = running
  const failure = findLateFailure(state, listWatchedServices(running))
  if (failure !== null) return abortSequence(state, running, failure)
  const operation = sequence.operations[operationIndex]
  const readFirst = (): Step => readForDecision(updateSequence(state, running))
  if (operation === undefined)
    return isFullReadingAwaited(state) ? readFirst() : stay(reportDone(removeSequence(state, running), running))
  if (running.phase === 'stopping') return abortSequence(state, running, { kind: 'requested' })
  const waitReason = findReasonToWait(state, operation)
  if (waitReason !== null || state.swarm.reading === null)
    return stay(updateSequence(state, { ...running, waitReason }))
  if (isFullReadingAwaited(state)) return readFirst()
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

/** Undoes the finished steps in a new sequence, which may have to wait for the swarm too. */
function abortSequence(state: State, running: RunningSequence, stop: SequenceStop): Step {
  const { sequence, operationIndex: done } = running
  const result = { kind: 'broken-off', stop, done, of: sequence.operations.length } as const
  const ended = reportStop(removeSequence(state, running), sequence, result)
  const [first, ...rest] = sequence.undo
  if (first === undefined) return stay(ended)
  return startSequence(ended, {
    kind: 'sequence',
    title: { ...sequence.title, isUndo: true },
    operations: [first, ...rest],
    undo: [],
  })
}

function findStopReason({ sequence, operationIndex }: RunningSequence, result: OperationResult): SequenceStop {
  const name = sequence.operations[operationIndex]?.name ?? ''
  return result.kind === 'failed' ? { kind: 'failed', name, detail: result.detail } : { kind: 'untracked', name }
}

const removeSequence = (state: State, { id }: RunningSequence): State =>
  withOperations(state, { sequences: state.swarm.operations.sequences.filter(other => other.id !== id) })

function addSequence(state: State, sequence: Sequence): State {
  const id = state.swarm.operations.lastId + 1
  const earlier =
    sequence.finishedEarlier?.flatMap(one => state.swarm.reading?.cluster.serviceById.get(one) ?? []) ?? []
  const updated = sequence.operations.flatMap(operation => findUpdatedService(state, operation) ?? [])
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
    failedBefore: listFailing(state, [...earlier, ...updated]).filter(failing => !sequence.repairs?.includes(failing)),
    finished: earlier.map(toFinishedService),
    stillFailing: listFailing(state, earlier),
  }
  return withOperations(state, { lastId: id, sequences: [...state.swarm.operations.sequences, running] })
}

function listFailing({ swarm: { reading } }: State, entries: readonly ClusterService[]): readonly string[] {
  return entries.flatMap(entry =>
    reading !== null && isServiceFailing(entry, reading.cluster) ? entry.service.id : [],
  )
}

function updateSequence(state: State, running: RunningSequence): State {
  return withOperations(state, {
    sequences: state.swarm.operations.sequences.map(other => (other.id === running.id ? running : other)),
  })
}
