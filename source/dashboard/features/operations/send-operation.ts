import type { Outcome } from '../../../operations/changes/calls.ts'
import { formatJournalCommand } from '../../../operations/commands/journal-command.ts'
import { toOperation } from '../../../operations/commands/user-command.ts'
import { findStepAfterDemotion } from '../../../operations/consequences/replace-manager.ts'
import { guardOperation } from '../../../operations/guard-operation.ts'
import {
  followOperation,
  formatDockerCommand,
  formatOperation,
  isCommandOperation,
  type Operation,
  targetKeyOf,
  withoutSecrets,
} from '../../../operations/operation.ts'
import { findOverdueTask } from '../../../operations/progress/finished-services.ts'
import { findPortPlaces } from '../../../operations/progress/port-places.ts'
import type { Progress, WatchedOperation } from '../../../operations/progress/progress.ts'
import type { ResultDetail } from '../../../operations/progress/result-detail.ts'
import { startReview } from '../../../operations/progress/review-failure.ts'
import { findRunningTask } from '../../../operations/restart-task.ts'
import { findUpdatedServiceId } from '../../../operations/sequence.ts'
import type { OperationResult } from '../../../recording/entry.ts'
import type { Cluster } from '../../../swarm/cluster/cluster.ts'
import { findMember } from '../../../swarm/cluster/managers/quorum.ts'
import { hasTaskStuckOnError } from '../../../swarm/cluster/slots/down-reason.ts'
import type { EngineProblem } from '../../../swarm/connection/engine-problem.ts'
import { addToJournal } from '../../state/add-to-journal.ts'
import { notify, withOperations, withSwarm } from '../../state/change-state.ts'
import { measureDisplayMs } from '../../state/clock.ts'
import { keepLoginSwitch } from '../../state/deploy-logins.ts'
import { type Effect, type Step, stay } from '../../state/effect.ts'
import { createNodeTarget } from '../../state/hosts.ts'
import { hasLeftSwarm } from '../../state/journal.ts'
import { keyHint } from '../../state/key-hints.ts'
import type { MaintenanceState } from '../../state/maintenance.ts'
import type { CommandRequest, RunningOperation } from '../../state/operations.ts'
import { explainNoChangeNow, NO_DATA_YET } from '../../state/read-only-reason.ts'
import type { State } from '../../state/state.ts'
import { readAfterRequest } from '../connection/polling.ts'

/** Sends an operation and tracks its progress. `sequenceId`: the sequence that receives the result. */
export function sendOperation(state: State, operation: Operation, sequenceId: number | null = null): Step {
  const isForManager = operation.kind !== 'prune' && operation.kind !== 'restart-task'
  if (isForManager) return startTracking(state, operation, sequenceId, sent => ({ kind: 'operate', ...sent }))
  const cluster = state.swarm.reading?.cluster
  const place =
    operation.kind === 'prune' ? operation : findRunningTask(operation, cluster?.serviceById.get(operation.serviceId))
  const entry = cluster?.nodeById.get(place?.nodeId ?? '')
  if (entry === undefined) return stay(state)
  const target = createNodeTarget(state, entry)
  return startTracking(expectTaskEnd(state, operation, true), operation, sequenceId, ({ requestId }) => ({
    kind: 'operate-on-node',
    requestId,
    target,
    operation,
  }))
}

/** Marks the end of a restarted task as intended before its node answers. A failed call removes the mark. */
function expectTaskEnd(state: State, operation: Operation, isExpected: boolean): State {
  if (operation.kind !== 'restart-task') return state
  const others = state.swarm.operations.restartedTaskIds?.filter(id => id !== operation.taskId) ?? []
  const ids = isExpected ? [...others, operation.taskId] : others
  return withOperations(state, { restartedTaskIds: ids.slice(-MAX_RESTARTED_TASKS) })
}

const MAX_RESTARTED_TASKS = 200

/** Runs a planned command on the real swarm, and tracks the operation that stands for it. */
export function sendCommand(state: State, { command, result }: CommandRequest): Step {
  if (result?.kind !== 'plan') return stay(state)
  const { plan, filesDigest } = result
  const operation = toOperation(command, plan)
  return startTracking(
    keepLoginSwitch(state, command),
    operation,
    null,
    sent => ({ kind: 'run-command', ...sent, command, filesDigest }),
    command.kind === 'other' ? formatJournalCommand(command.words) : null,
  )
}

/** Stores the operation as running, in place of an earlier one on its target, and returns the effect that sends it. */
function startTracking(
  state: State,
  operation: Operation,
  sequenceId: number | null,
  createEffect: (sent: Omit<Effect & { readonly kind: 'operate' }, 'kind'>) => Effect,
  typedCommand: string | null = null,
): Step {
  if (state.swarm.reading === null) return stay(state)
  // Uses the host whose reading the guards have checked. Polling may have moved on to another one.
  const { host } = state.swarm.reading
  const id = state.swarm.operations.lastId + 1
  const stored = withoutSecrets(operation)
  const running: RunningOperation = {
    id,
    operation: stored,
    command: typedCommand ?? formatDockerCommand(stored, state.swarm.reading.cluster),
    startedAt: state.now,
    clusterBefore: state.swarm.reading.cluster,
    phase: 'sent',
    version: 0,
    forceUpdate: null,
    progress: {
      kind: 'running',
      text: operation.kind === 'restart-task' ? 'stopping its container' : 'sent',
      done: 0,
      total: 0,
    },
    sequenceId,
  }
  const superseded = state.swarm.operations.running.filter(other => isSameTarget(other.operation, operation))
  const current = superseded.reduce((rest, other) => finishOperation(rest, other, { kind: 'left' }), state)
  const reviewed = current.swarm.operations.reviewed.filter(({ failed }) => !isSameTarget(failed.operation, operation))
  const sent = withOperations(current, {
    lastId: id,
    running: [...current.swarm.operations.running, running],
    reviewed,
  })
  return {
    state: addOperationEntry(sent, running, { kind: 'asked' }),
    effects: [createEffect({ requestId: id, host, operation })],
  }
}

/** The engine has answered. A refused operation ends here; an accepted one is tracked until it converges. */
export function onOperationAnswered(state: State, requestId: number, outcome: Outcome): Step {
  const running = state.swarm.operations.running.find(candidate => candidate.id === requestId)
  if (running === undefined) return stay(state)
  if (outcome.kind === 'refused') return readAfterRequest(failCall(state, running, outcome.detail))
  const watched: RunningOperation = {
    ...running,
    phase: 'watched',
    version: outcome.version,
    forceUpdate: outcome.forceUpdate,
  }
  return readAfterRequest(replaceRunning(state, watched))
}

/** The engine did not answer. It may have executed the operation anyway, so the swarm is read again. */
export function onOperationFailed(state: State, requestId: number, problem: EngineProblem): Step {
  const running = state.swarm.operations.running.find(candidate => candidate.id === requestId)
  if (running === undefined) return stay(state)
  return readAfterRequest(failCall(state, running, { kind: 'no-answer', problem }))
}

const failCall = (state: State, running: RunningOperation, detail: ResultDetail): State =>
  finishOperation(expectTaskEnd(state, running.operation, false), running, { kind: 'failed', detail })

/** Stops tracking an accepted operation, which continues in the swarm. */
export function stopTrackingOperation(state: State, requestId: number): State {
  const tracked = state.swarm.operations.running.find(
    running => running.id === requestId && running.phase === 'watched',
  )
  return tracked === undefined ? state : finishOperation(state, tracked, { kind: 'left' })
}

/** Updates the progress of all operations after a reading. */
export function followOperations(state: State): State {
  return state.swarm.operations.running.filter(running => running.phase === 'watched').reduce(followRunning, state)
}

function followRunning(state: State, running: RunningOperation): State {
  if (state.swarm.reading === null) return state
  const watch = watchOperation(running, state.swarm.reading.cluster, state.now)
  const progress = findBlockedStep(state, running, watch) ?? followOperation(running.operation, watch)
  if (progress.kind === 'running') return replaceRunning(state, { ...running, progress })
  const { detail } = progress
  if (progress.kind === 'converged') {
    const portPlaces = findPortPlaces(running.operation, watch.before, watch.after)
    return finishOperation(nameNextStep(state, running), running, {
      kind: 'converged',
      detail,
      afterMs: measureDisplayMs(state, running.startedAt),
      ...(portPlaces.length > 0 && { portPlaces }),
    })
  }
  const ended = finishOperation(state, running, { kind: 'failed', detail })
  const review = startReview(running.operation, detail, watch)
  if (review === null) return ended
  const reviewed = [...ended.swarm.operations.reviewed, { failed: running, review }]
  return withOperations(ended, { reviewed: reviewed.slice(-MAX_REVIEWED) })
}

/** The demotion of a dead manager is half of its replacement. */
function nameNextStep(state: State, { operation, clusterBefore, sequenceId }: RunningOperation): State {
  const isDemotion = operation.kind === 'demote' && sequenceId === null
  const member = isDemotion ? findMember(clusterBefore.quorum, operation.nodeId) : undefined
  const next = member === undefined ? null : findStepAfterDemotion(member, clusterBefore)
  if (next === null) return state
  return notify(state, 'info', `Next, ${next.text}${keyHint(state, next.keyAction, key => ` (${key})`)}`)
}

/**
 * Fails a step whose task an error holds on its node, and that of an already broken service if no node takes its task.
 * Otherwise the sequence would wait forever.
 */
function findBlockedStep(
  state: State,
  { operation, sequenceId }: RunningOperation,
  { after, version }: WatchedOperation,
): Progress | null {
  const sequence = state.swarm.operations.sequences.find(({ id }) => id === sequenceId)
  const entry = after.serviceById.get(findUpdatedServiceId(operation) ?? '')
  if (entry === undefined || sequence === undefined) return null
  if (!sequence.brokenBefore.includes(entry.service.id) && !hasTaskStuckOnError(entry)) return null
  const detail = entry.service.version > version ? findOverdueTask(entry, after) : null
  return detail === null ? null : { kind: 'failed', detail }
}

/** Each reviewed operation keeps an old reading in memory. */
const MAX_REVIEWED = 5

export const watchOperation = (running: RunningOperation, after: Cluster, now: number): WatchedOperation => ({
  before: running.clusterBefore,
  after,
  version: running.version,
  forceUpdate: running.forceUpdate,
  elapsedMs: now - running.startedAt,
  previous: running.progress,
})

/** Why the operation is impossible now, or `null`. */
export function findObstacle(state: State, operation: Operation): string | null {
  const reason = findReasonToWait(state, operation)
  if (reason !== null || state.swarm.reading === null) return reason
  const { cluster } = state.swarm.reading
  const removed = operation.kind === 'remove-node' && cluster.nodeById.get(operation.nodeId)
  if (removed && removed.node.state === 'ready' && hasLeftSwarm(state.swarm.journal, removed))
    return `${removed.name} has left the swarm: wait until it is Down, then remove it`
  return guardOperation(operation, cluster, { isReadOnly: state.settings.isReadOnly })
}

/**
 * Why the operation has to wait, or `null`: the user views history, there is no data yet, the swarm does not respond,
 * or an earlier operation on the same target has no answer.
 */
export function findReasonToWait(state: State, operation: Operation): string | null {
  const { reading, polling } = state.swarm
  const refusal = explainNoChangeNow(state)
  if (refusal !== null) return refusal
  if (reading === null) return NO_DATA_YET
  const isStale = state.now - reading.receivedAt > state.settings.intervalMs + MAX_READING_DELAY_MS
  if (polling.link.kind !== 'live' || isStale) return "The swarm isn't responding, so you can't change it now"
  const sent = state.swarm.operations.running.find(
    ({ phase, operation: other }) => phase === 'sent' && isSameTarget(other, operation),
  )
  return sent === undefined ? null : `${formatOperation(sent.operation)} is still waiting for an answer`
}

const MAX_READING_DELAY_MS = 10_000

const isSameTarget = (one: Operation, other: Operation): boolean => targetKeyOf(one) === targetKeyOf(other)

/** Passes the result to the journal, and to the sequence or maintenance that waits for it. */
function finishOperation(state: State, running: RunningOperation, result: OperationResult): State {
  const rest = state.swarm.operations.running.filter(other => other.id !== running.id)
  const sequences = state.swarm.operations.sequences.map(sequence =>
    sequence.operationId === running.id ? { ...sequence, operationResult: result } : sequence,
  )
  const updated = withSwarm(state, { maintenance: storeOperationResult(state.swarm.maintenance, running.id, result) })
  const { operation, clusterBefore } = running
  const failure = result.kind === 'failed' &&
    isCommandOperation(operation) && { failedCommand: { operation, clusterBefore, failedAt: state.now } }
  return addOperationEntry(withOperations(updated, { running: rest, sequences, ...failure }), running, result)
}

function addOperationEntry(state: State, running: RunningOperation, result: OperationResult): State {
  const { operation, command } = running
  return addToJournal(state, [{ kind: 'operation', operation, command, result }])
}

function replaceRunning(state: State, running: RunningOperation): State {
  return withOperations(state, {
    running: state.swarm.operations.running.map(other => (other.id === running.id ? running : other)),
  })
}

/** Stores the result of an operation if the maintenance started it. */
function storeOperationResult(state: MaintenanceState, id: number, result: OperationResult): MaintenanceState {
  const { run } = state
  if (run?.operation?.id !== id) return state
  return { ...state, run: { ...run, operation: { ...run.operation, result } } }
}
