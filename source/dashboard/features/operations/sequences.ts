import { guardOperation } from '../../../operations/guard-operation.ts'
import { isAlreadyDone, type Operation, targetKeyOf, withoutSecrets } from '../../../operations/operation.ts'
import {
  changesSpec,
  explainWaitForOthers,
  findStopByDeploy,
  findStopByOthers,
  findStopByRotation,
  findStopOfUndo,
  isReplacedByDeploy,
  isRolledBackByOthers,
} from '../../../operations/progress/changes-by-others.ts'
import {
  checkKeptTasks,
  type FinishedService,
  type FinishedStep,
  listMovedServices,
  toFinishedService,
} from '../../../operations/progress/finished-services.ts'
import {
  addHaltedServices,
  explainHarmfulDrain,
  listAcceptedHalts,
} from '../../../operations/progress/halted-services.ts'
import { isFailureOfTasks } from '../../../operations/progress/review-failure.ts'
import { explainNewerManager } from '../../../operations/questions/api-version-consequences.ts'
import type { Risk } from '../../../operations/risks/risk.ts'
import {
  findUpdatedServiceId,
  listExcusedServices,
  type Sequence,
  type SequenceStop,
} from '../../../operations/sequence.ts'
import type { OperationResult } from '../../../recording/entry.ts'
import type { Cluster } from '../../../swarm/cluster/cluster.ts'
import { compareEngineVersions } from '../../../swarm/cluster/engine-versions.ts'
import { isServiceFailing } from '../../../swarm/cluster/update-condition.ts'
import { withOperations } from '../../state/change-state.ts'
import { andThen, type Step, stay } from '../../state/effect.ts'
import type { RunningSequence } from '../../state/operations.ts'
import type { State } from '../../state/state.ts'
import { readForDecision } from '../connection/polling.ts'
import { isFullReadingAwaited } from '../connection/reading-scope.ts'
import { dropWayBack, findLateFailure, listLeftovers, reportDone, reportStop, toEndedSequence } from './end-sequence.ts'
import { findReasonToWait, sendOperation } from './send-operation.ts'

/** Starts a sequence. The first operation is sent as soon as nothing blocks it. */
export function startSequence(state: State, sequence: Sequence, risks: readonly Risk[] = []): Step {
  const { rotation } = sequence
  const confirmed = state.swarm.reading?.cluster
  if (confirmed === undefined) return stay(state)
  const started = rotation === undefined ? state : dropWayBack(state, rotation.wayBack)
  return advanceSequences(addSequence(started, { sequence, confirmed, acceptedHalts: listAcceptedHalts(risks) }))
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
  const { operationResult, clusterBefore } = running
  if (operationResult === null) return running.operationId === null ? startNextOperation(state, running) : stay(state)
  const operation = running.sequence.operations[running.operationIndex]
  const serviceId = findUpdatedServiceId(operation) ?? ''
  const isExcused = running.excused.includes(serviceId)
  const failsAsBefore = isExcused && operationResult.kind === 'failed' && isFailureOfTasks(operationResult.detail)
  if (operationResult.kind !== 'converged' && !failsAsBefore)
    return abortSequence(state, running, findStopReason(running, operationResult))
  const after = state.swarm.reading?.cluster
  const finished =
    after && operation ? listFinishedServices(operation, { before: clusterBefore ?? after, after, isExcused }) : []
  return startNextOperation(state, {
    ...running,
    operationIndex: running.operationIndex + 1,
    operationId: null,
    operationResult: null,
    halted: addHaltedServices(running.halted, operationResult.detail),
    finished: [...running.finished, ...finished],
    stillFailing: [...running.stillFailing, ...(failsAsBefore ? finished.map(({ id }) => id) : [])],
  })
}

function listFinishedServices(operation: Operation, step: FinishedStep): readonly FinishedService[] {
  if (operation.kind === 'drain') return listMovedServices(operation.nodeId, step)
  const entry = step.after.serviceById.get(findUpdatedServiceId(operation) ?? '')
  return entry === undefined ? [] : [toFinishedService(entry, step)]
}

/**
 * Checks the finished services and the guards on a full reading before each operation, because the swarm may have
 * changed since the sequence started.
 */
function startNextOperation(state: State, running: RunningSequence): Step {
  const { sequence, operationIndex } = running
  const failure = findLateFailure(state, running.finished)
  if (failure !== null) return abortSequence(state, running, failure)
  const operation = sequence.operations[operationIndex]
  const readFirst = (): Step => readForDecision(updateSequence(state, running))
  const awaitedTasks = explainAwaitedTasks(state, running)
  if (running.phase === 'stopping' && (operation !== undefined || awaitedTasks !== null))
    return abortSequence(state, running, { kind: 'requested' })
  if (awaitedTasks !== null) return stay(updateSequence(state, { ...running, waitReason: awaitedTasks }))
  if (operation === undefined)
    return isFullReadingAwaited(state) ? readFirst() : stay(reportDone(removeSequence(state, running), running))
  const waitReason = findReasonToWait(state, operation)
  if (waitReason !== null || state.swarm.reading === null)
    return stay(updateSequence(state, { ...running, waitReason }))
  const { cluster } = state.swarm.reading
  const readings = { confirmed: running.confirmed, present: cluster }
  const awaitedChange = explainWaitForOthers(operation, readings)
  if (awaitedChange !== null) return stay(updateSequence(state, { ...running, waitReason: awaitedChange }))
  if (isFullReadingAwaited(state)) return readFirst()
  return decideOperation(state, running, operation, cluster)
}

/** Sends the operation, leaves it out if others have done its work, or stops the sequence. */
function decideOperation(state: State, running: RunningSequence, operation: Operation, cluster: Cluster): Step {
  const { sequence, confirmed, finished, deployed } = running
  const readings = { confirmed, present: cluster }
  const leaveOut = (change: Partial<RunningSequence>): Step =>
    startNextOperation(state, { ...running, ...change, operationIndex: running.operationIndex + 1 })
  const rival = sequence.title.isUndo ? null : findStopByRotation(operation, cluster)
  if (rival !== null) return abortSequence(state, running, rival)
  if (isAlreadyDone(operation, cluster) || isRolledBackByOthers(operation, readings)) {
    const moved =
      operation.kind === 'drain' ? listMovedServices(operation.nodeId, { before: confirmed, after: cluster }) : []
    return leaveOut({ finished: [...finished, ...moved] })
  }
  const stop = findStopBeforeOperation(state, running, operation, cluster)
  if (stop !== null) return abortSequence(state, running, stop)
  const pausedNodeId = sequence.operations.find(other => other.kind === 'pause')?.nodeId
  if (isReplacedByDeploy(operation, readings, pausedNodeId))
    return leaveOut({ deployed: [...deployed, operation.name] })
  const deploy = findStopByDeploy(operation, readings)
  return deploy === null ? sendNextOperation(state, running, operation, cluster) : abortSequence(state, running, deploy)
}

function findStopBeforeOperation(
  { settings }: State,
  running: RunningSequence,
  operation: Operation,
  cluster: Cluster,
): SequenceStop | null {
  const { sequence, confirmed, undoes } = running
  const text =
    guardOperation(operation, cluster, settings) ??
    explainOlderManager(running, operation, cluster) ??
    explainHarmfulDrain(operation, running, cluster)
  if (text !== null) return { kind: 'impossible', operation: withoutSecrets(operation), text }
  return (
    findStopByOthers(operation, { confirmed, present: cluster }, sequence.title.isUndo) ??
    (undoes === undefined ? null : findStopOfUndo(operation, undoes, cluster))
  )
}

function explainAwaitedTasks({ swarm: { reading } }: State, { finished }: RunningSequence): string | null {
  const open = finished.find(service => reading !== null && checkKeptTasks(service, reading.cluster).kind === 'open')
  return open === undefined ? null : `checking that ${open.name} keeps its tasks`
}

/** The user confirmed the sequence on a newer manager, so the question did not warn of lost settings. */
function explainOlderManager({ confirmed }: RunningSequence, operation: Operation, cluster: Cluster): string | null {
  if (compareEngineVersions(cluster.snapshot.engineVersion, confirmed.snapshot.engineVersion) >= 0) return null
  return explainNewerManager([operation], cluster).find(({ weight }) => weight === 'danger')?.text ?? null
}

function sendNextOperation(state: State, running: RunningSequence, operation: Operation, cluster: Cluster): Step {
  const entry = cluster.serviceById.get(findUpdatedServiceId(operation) ?? '')
  const next: RunningSequence = {
    ...running,
    operationId: state.swarm.operations.lastId + 1,
    waitReason: null,
    clusterBefore: cluster,
    sent: [...running.sent, operation],
    changed: entry && changesSpec(operation, entry) ? [...running.changed, entry.service.id] : running.changed,
  }
  return sendOperation(updateSequence(state, next), operation, running.id)
}

/** Ends a sequence early. A new sequence undoes the operations that it has sent, and may have to wait for the swarm too. */
function abortSequence(state: State, running: RunningSequence, stop: SequenceStop): Step {
  const { sequence, confirmed, operationIndex: done } = running
  const leftovers = listLeftovers(state, running, stop)
  const result = { kind: 'broken-off', stop, done, of: sequence.operations.length, ...leftovers } as const
  const ended = reportStop(removeSequence(state, running), toEndedSequence(running), result)
  const [first, ...rest] = sequence.undo
  const undoes = running.sent.filter(sent => sequence.undo.some(undo => targetKeyOf(undo) === targetKeyOf(sent)))
  const isOverruled = stop.kind === 'failed' && stop.detail.kind === 'availability-changed'
  if (first === undefined || undoes.length === 0 || isOverruled) return stay(ended)
  const title = { ...sequence.title, isUndo: true }
  const undo: Sequence = { kind: 'sequence', title, operations: [first, ...rest], undo: [] }
  return advanceSequences(addSequence(ended, { sequence: undo, confirmed, undoes }))
}

function findStopReason({ sequence, operationIndex }: RunningSequence, result: OperationResult): SequenceStop {
  const name = sequence.operations[operationIndex]?.name ?? ''
  return result.kind === 'failed' ? { kind: 'failed', name, detail: result.detail } : { kind: 'untracked', name }
}

const removeSequence = (state: State, { id }: RunningSequence): State =>
  withOperations(state, { sequences: state.swarm.operations.sequences.filter(other => other.id !== id) })

function addSequence(
  state: State,
  start: Pick<RunningSequence, 'sequence' | 'confirmed' | 'undoes' | 'acceptedHalts'>,
): State {
  const id = state.swarm.operations.lastId + 1
  const running: RunningSequence = {
    id,
    ...start,
    startedAt: state.now,
    sent: [],
    operationIndex: 0,
    operationId: null,
    operationResult: null,
    phase: 'going-on',
    waitReason: null,
    clusterBefore: null,
    changed: [],
    deployed: [],
    halted: null,
    ...classifyServices(start.sequence, start.confirmed),
  }
  return withOperations(state, { lastId: id, sequences: [...state.swarm.operations.sequences, running] })
}

function classifyServices(
  sequence: Sequence,
  cluster: Cluster,
): Pick<RunningSequence, 'excused' | 'finished' | 'stillFailing'> {
  const excused = listExcusedServices(sequence, cluster)
  const earlier = sequence.rotation?.finishedEarlier.flatMap(id => cluster.serviceById.get(id) ?? []) ?? []
  return {
    excused: excused.map(({ service }) => service.id),
    finished: earlier.map(entry =>
      toFinishedService(entry, { before: cluster, after: cluster, isExcused: excused.includes(entry) }),
    ),
    stillFailing: earlier.filter(entry => isServiceFailing(entry, cluster)).map(({ service }) => service.id),
  }
}

function updateSequence(state: State, running: RunningSequence): State {
  return withOperations(state, {
    sequences: state.swarm.operations.sequences.map(other => (other.id === running.id ? running : other)),
  })
}
