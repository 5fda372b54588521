/*
 * Runs sequences: several operations behind one confirmation, each sent when the previous one has converged. Others may
 * change the swarm meanwhile, so each operation is checked against `confirmed`, the cluster at the confirmation.
 */

import type { Drain } from '../../../operations/drain.ts'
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
  explainNewShortage,
} from '../../../operations/progress/halted-services.ts'
import { isFailureOfTasks } from '../../../operations/progress/review-failure.ts'
import { explainNewerManager } from '../../../operations/questions/api-version-consequences.ts'
import type { Risk } from '../../../operations/risks/risk.ts'
import {
  findUpdatedServiceId,
  listBrokenServices,
  type Sequence,
  type SequenceStop,
} from '../../../operations/sequence.ts'
import type { OperationResult } from '../../../recording/entry.ts'
import type { Cluster } from '../../../swarm/cluster/cluster.ts'
import { compareEngineVersions } from '../../../swarm/cluster/engines/engine-versions.ts'
import { isServiceFailing } from '../../../swarm/cluster/updates/update-condition.ts'
import { withOperations, withSequence } from '../../state/change-state.ts'
import { andThen, type Step, stay } from '../../state/effect.ts'
import type { RunningSequence } from '../../state/operations.ts'
import type { State } from '../../state/state.ts'
import { readForDecision } from '../connection/polling.ts'
import { isFullReadingAwaited } from '../connection/reading-scope.ts'
import { dropWayBack, findLateFailure, listLeftovers, reportDone, reportStop, toEndedSequence } from './end-sequence.ts'
import { awaitDrainPlan, findDrainPlan, isDisturbed } from './plan-next-drain.ts'
import { findReasonToWait, sendOperation } from './send-operation.ts'

/** Starts a sequence. The first operation is sent as soon as nothing blocks it. */
export function startSequence(state: State, sequence: Sequence, risks: readonly Risk[] = []): Step {
  const { rotation } = sequence
  const confirmed = state.swarm.reading?.cluster
  if (confirmed === undefined) return stay(state)
  // A new rotation of the same secrets makes the undo of an earlier one outdated.
  const started = rotation === undefined ? state : dropWayBack(state, rotation.wayBack)
  return advanceSequences(addSequence(started, { sequence, confirmed, confirmedRisks: risks }))
}

/** Lets the current operation end. The sequence then stops, and may start its undo. */
export function requestSequenceStop(state: State, id: number): Step {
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

/** Takes in the result of the current operation, if there is one, and continues or stops. */
function advanceSequence(state: State, id: number): Step {
  const running = state.swarm.operations.sequences.find(candidate => candidate.id === id)
  if (running === undefined) return stay(state)
  const { operationResult, clusterBefore } = running
  if (operationResult === null) return running.operationId === null ? continueSequence(state, running) : stay(state)
  const operation = running.sequence.operations[running.operationIndex]
  const serviceId = findUpdatedServiceId(operation) ?? ''
  // Failing tasks are no reason to stop if the service was broken before the sequence.
  const wasBroken = running.brokenBefore.includes(serviceId)
  const failsAsBefore = wasBroken && operationResult.kind === 'failed' && isFailureOfTasks(operationResult.detail)
  if (operationResult.kind !== 'converged' && !failsAsBefore)
    return stopSequence(state, running, findStopReason(running, operationResult))
  const after = state.swarm.reading?.cluster
  const finished =
    after && operation ? listFinishedServices(operation, { before: clusterBefore ?? after, after, wasBroken }) : []
  return continueSequence(state, {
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

/** Runs before each operation and after the last one. Stops the sequence, waits, reports it as done, or goes on. */
function continueSequence(state: State, running: RunningSequence): Step {
  const failure = findLateFailure(state, running.finished)
  if (failure !== null) return stopSequence(state, running, failure)
  const operation = running.sequence.operations[running.operationIndex]
  const waitReason = explainWait(state, running, operation)
  const hasWorkLeft = operation !== undefined || waitReason !== null
  if (running.phase === 'stopping' && hasWorkLeft) return stopSequence(state, running, { kind: 'requested' })
  if (waitReason !== null) return stay(withSequence(state, { ...running, waitReason }))
  if (isFullReadingAwaited(state)) return readForDecision(withSequence(state, running))
  if (operation === undefined) return stay(reportDone(removeSequence(state, running), running))
  const { reading } = state.swarm
  return reading === null ? stay(state) : decideOperation(state, running, operation, reading.cluster)
}

/** Why the sequence has to wait, or `null`. After the last operation, `next` is `undefined`. */
function explainWait(state: State, { finished, confirmed }: RunningSequence, next?: Operation): string | null {
  const present = state.swarm.reading?.cluster
  const unsettled = present && finished.find(service => checkKeptTasks(service, present).kind === 'open')
  if (unsettled !== undefined) return `checking that ${unsettled.name} keeps its tasks`
  if (next === undefined) return null
  return findReasonToWait(state, next) ?? (present ? explainWaitForOthers(next, { confirmed, present }) : null)
}

/** Sends the operation, skips it if others have done its work, or stops the sequence. The order of the checks matters. */
function decideOperation(state: State, running: RunningSequence, operation: Operation, cluster: Cluster): Step {
  const { sequence, confirmed, finished, deployed } = running
  const readings = { confirmed, present: cluster }
  const skip = (change: Partial<RunningSequence>): Step =>
    continueSequence(state, { ...running, ...change, operationIndex: running.operationIndex + 1 })
  // After someone else's rotation, the service has neither version, so the operation would look already done.
  const rotationStop = sequence.title.isUndo ? null : findStopByRotation(operation, cluster)
  if (rotationStop !== null) return stopSequence(state, running, rotationStop)
  // Work that is done is skipped before the guards, which would refuse it.
  if (isAlreadyDone(operation, cluster) || isRolledBackByOthers(operation, readings)) {
    const moved =
      operation.kind === 'drain' ? listMovedServices(operation.nodeId, { before: confirmed, after: cluster }) : []
    return skip({ finished: [...finished, ...moved] })
  }
  const conflictStop = findStopByGuardOrConflict(state, running, operation, cluster)
  if (conflictStop !== null) return stopSequence(state, running, conflictStop)
  // A new deploy that fails was caught above. A working one may have replaced the tasks, as a force update would.
  // A graceful drain pauses its node first, and needs the new tasks on other nodes.
  const pausedNodeId = sequence.operations.find(other => other.kind === 'pause')?.nodeId
  if (isReplacedByDeploy(operation, readings, pausedNodeId)) return skip({ deployed: [...deployed, operation.name] })
  // Otherwise the update would overwrite the spec to which that deploy can be rolled back.
  const deployStop = findStopByDeploy(operation, readings)
  if (deployStop !== null) return stopSequence(state, running, deployStop)
  if (operation.kind === 'drain' && running.operationIndex > 0)
    return decideLaterDrain(state, running, operation, cluster)
  return sendNextOperation(state, running, operation, cluster)
}

/** Checks the room as a maintenance does. In an unchanged swarm, the plan of the confirmation still holds. */
function decideLaterDrain(state: State, running: RunningSequence, drain: Drain, cluster: Cluster): Step {
  if (!isDisturbed(running, cluster)) return sendNextOperation(state, running, drain, cluster)
  const waiting = awaitDrainPlan(state, running, drain)
  if (waiting !== null) return waiting
  const text = explainNewShortage(drain, findDrainPlan(running, drain, cluster), running, cluster)
  if (text === null) return sendNextOperation(state, running, drain, cluster)
  return stopSequence(state, running, { kind: 'impossible', operation: drain, text })
}

function findStopByGuardOrConflict(
  { settings }: State,
  running: RunningSequence,
  operation: Operation,
  cluster: Cluster,
): SequenceStop | null {
  const { sequence, confirmed, operationsToUndo } = running
  const text =
    guardOperation(operation, cluster, settings) ??
    explainLostSettings(running, operation, cluster) ??
    explainHarmfulDrain(operation, running, cluster)
  if (text !== null) return { kind: 'impossible', operation: withoutSecrets(operation), text }
  return (
    findStopByOthers(operation, { confirmed, present: cluster }, sequence.title.isUndo) ??
    (operationsToUndo === undefined ? null : findStopOfUndo(operation, operationsToUndo, cluster))
  )
}

/**
 * Refuses an update that would drop settings which only a newer manager supports. Applies if the connected manager is older
 * than at the confirmation, because the user was then not warned.
 */
function explainLostSettings({ confirmed }: RunningSequence, operation: Operation, cluster: Cluster): string | null {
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
  return sendOperation(withSequence(state, next), operation, running.id)
}

/** Ends a sequence early. If it has changed a node for which it has an undo, a new sequence runs that undo. */
function stopSequence(state: State, running: RunningSequence, stop: SequenceStop): Step {
  const { sequence, confirmed, operationIndex: done } = running
  const leftovers = listLeftovers(state, running, stop)
  const result = { kind: 'broken-off', stop, done, of: sequence.operations.length, ...leftovers } as const
  const ended = reportStop(removeSequence(state, running), toEndedSequence(running), result)
  const [first, ...rest] = sequence.undo
  const undoTargets = sequence.undo.map(targetKeyOf)
  const operationsToUndo = running.sent.filter(sent => undoTargets.includes(targetKeyOf(sent)))
  // The undo would overwrite the availability that someone else has set.
  const isNodeChangedByOthers = stop.kind === 'failed' && stop.detail.kind === 'availability-changed'
  if (first === undefined || operationsToUndo.length === 0 || isNodeChangedByOthers) return stay(ended)
  const title = { ...sequence.title, isUndo: true }
  const undoSequence: Sequence = { kind: 'sequence', title, operations: [first, ...rest], undo: [] }
  return advanceSequences(addSequence(ended, { sequence: undoSequence, confirmed, operationsToUndo }))
}

function findStopReason({ sequence, operationIndex }: RunningSequence, result: OperationResult): SequenceStop {
  const name = sequence.operations[operationIndex]?.name ?? ''
  return result.kind === 'failed' ? { kind: 'failed', name, detail: result.detail } : { kind: 'untracked', name }
}

const removeSequence = (state: State, { id }: RunningSequence): State =>
  withOperations(state, { sequences: state.swarm.operations.sequences.filter(other => other.id !== id) })

function addSequence(
  state: State,
  start: Pick<RunningSequence, 'sequence' | 'confirmed' | 'operationsToUndo' | 'confirmedRisks'>,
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
): Pick<RunningSequence, 'brokenBefore' | 'finished' | 'stillFailing'> {
  const brokenBefore = listBrokenServices(sequence, cluster)
  const earlier = sequence.rotation?.finishedEarlier.flatMap(id => cluster.serviceById.get(id) ?? []) ?? []
  return {
    brokenBefore: brokenBefore.map(({ service }) => service.id),
    finished: earlier.map(entry =>
      toFinishedService(entry, { before: cluster, after: cluster, wasBroken: brokenBefore.includes(entry) }),
    ),
    stillFailing: earlier.filter(entry => isServiceFailing(entry, cluster)).map(({ service }) => service.id),
  }
}
