import { textWidth } from '../../../basics/cells.ts'
import {
  type FinishedService,
  findNewFailure,
  findStepFailure,
} from '../../../operations/progress/finished-services.ts'
import type { VersionChange } from '../../../operations/progress/recorded-fields.ts'
import { hasOldVersion } from '../../../operations/secrets/replace-versions.ts'
import { prepareWayBack } from '../../../operations/secrets/way-back.ts'
import type { Reminder, Sequence, SequenceStop, WayBack } from '../../../operations/sequence.ts'
import { listVersionNames } from '../../../operations/sequence.ts'
import type { SequenceResult } from '../../../recording/entry.ts'
import { STEADY_MS } from '../../../swarm/cluster/stability.ts'
import { addToJournal } from '../../state/add-to-journal.ts'
import { notify, notifyNotDone, withOperations } from '../../state/change-state.ts'
import { measureDisplayMs } from '../../state/clock.ts'
import { keyHint } from '../../state/key-hints.ts'
import type { RunningSequence, WatchedSequence } from '../../state/operations.ts'
import type { State } from '../../state/state.ts'

/** Stores the result of a sequence that has reached its end, and begins to watch its services. */
export function reportDone(state: State, running: RunningSequence): State {
  const { sequence, finished, stillFailing } = running
  const { title, rotation } = sequence
  const leftOut = rotation === undefined ? [] : listLeftOut(state, running)
  const cluster = state.swarm.reading?.cluster
  const failing = finished
    .filter(
      service =>
        stillFailing.includes(service.id) || (cluster !== undefined && findNewFailure(service, cluster) !== null),
    )
    .map(({ name }) => name)
  const result: SequenceResult = {
    kind: 'converged',
    afterMs: measureDisplayMs(state, running.startedAt),
    ...(failing.length > 0 && { failing }),
    ...(leftOut.length > 0 && { leftOut }),
    ...(rotation?.reminder && { reminder: rotation.reminder }),
  }
  const done = addToJournal(watchSequence(state, running), [{ kind: 'sequence', title, result }])
  if (rotation === undefined) return done
  const { wayBack, reminder } = rotation
  const kept = keepWayBack(done, wayBack, false)
  if (reminder !== null) return remind(kept, reminder)
  return canUndo(state, wayBack)
    ? notify(kept, 'info', `If something is wrong, ${formatUndoKey(state)} undoes the rotation`)
    : kept
}

/** The services that keep an old version: finished jobs, and those whose failed update Swarm rolls back. */
function listLeftOut({ swarm: { reading } }: State, { sequence, stillFailing }: RunningSequence): readonly string[] {
  const unchanged = sequence.operations.filter(operation => {
    if (operation.kind !== 'replace-versions') return false
    const { service } = reading?.cluster.serviceById.get(operation.serviceId) ?? {}
    if (service === undefined) return false
    const isRolledBack = stillFailing.includes(service.id) && service.settings.updateConfig.failureAction === 'rollback'
    return isRolledBack || hasOldVersion(operation.changes, service)
  })
  return [...(sequence.rotation?.leftOut ?? []), ...unchanged.map(({ name }) => name)]
}

function watchSequence(state: State, running: RunningSequence): State {
  const { reading, operations } = state.swarm
  const { finished } = running
  if (reading === null || finished.length === 0) return state
  // The operations are not kept: they have the content of new secrets.
  const { title, rotation } = running.sequence
  const operationCount = running.sequence.operations.length
  const until = reading.cluster.snapshot.takenAt + STEADY_MS.sequence
  const watched = { title, operationCount, finished, until, ...(rotation && { rotation }) }
  return withOperations(state, { watched: [...operations.watched, watched] })
}

/** The first of these services that fails since its step. `until`: by the swarm's clock. */
export function findLateFailure(
  { swarm: { reading } }: State,
  finished: readonly FinishedService[],
  until?: number,
): SequenceStop | null {
  for (const service of finished) {
    const detail = reading === null ? null : findStepFailure(service, reading.cluster, until)
    if (detail !== null) return { kind: 'failed', name: service.name, detail }
  }
  return null
}

/** Turns the result of a sequence into a failure if one of its services fails soon afterwards. Runs after every reading. */
export const checkDoneSequences = (state: State): State =>
  state.swarm.operations.watched.reduce(checkDoneSequence, state)

function checkDoneSequence(state: State, watched: WatchedSequence): State {
  const { finished, until, operationCount: count } = watched
  const stop = findLateFailure(state, finished, until)
  if (stop === null && (state.swarm.reading?.cluster.snapshot.takenAt ?? 0) <= until) return state
  const ended = withOperations(state, { watched: state.swarm.operations.watched.filter(other => other !== watched) })
  return stop === null
    ? ended
    : reportStop(ended, watched, { kind: 'broken-off', stop, done: count, of: count, isAfterDone: true })
}

/** Stores the result of a sequence that has stopped or failed, and offers the way back of a rotation. */
export function reportStop(
  state: State,
  { title, rotation }: Pick<Sequence, 'title' | 'rotation'>,
  result: SequenceResult & { readonly kind: 'broken-off' },
): State {
  const ended = addToJournal(state, [{ kind: 'sequence', title, result }])
  const key = formatUndoKey(state)
  const undone = state.swarm.operations.rotations.find(({ wayBack }) => wayBack.title === title)?.wayBack
  if (undone !== undefined && canUndo(state, undone))
    return notifyNotDone(
      keepWayBack(ended, undone, true),
      'warning',
      `The undo has stopped: ${key} continues with the other services`,
    )
  if (rotation === undefined) return ended
  const { wayBack } = rotation
  const verb = result.done < result.of ? 'stopped' : 'failed'
  const advice = isInterruption(result.stop) ? 'the same command continues it' : 'the cause is in :operations'
  const undo = canUndo(state, wayBack) ? `${key} undoes it, ` : ''
  return notifyNotDone(keepWayBack(ended, wayBack, true), 'warning', `The rotation has ${verb}: ${undo}${advice}`)
}

export const canUndo = ({ swarm: { reading } }: State, wayBack: WayBack): boolean =>
  reading !== null && prepareWayBack(wayBack, reading.cluster) !== null

const isInterruption = (stop: SequenceStop): boolean =>
  stop.kind === 'requested' || (stop.kind === 'failed' && ['no-answer', 'not-sent'].includes(stop.detail.kind))

export const formatUndoKey = (state: State): string => keyHint(state, 'revert-deploy', key => key) || ':revert'

/** Makes this rotation the next one to undo. */
export function keepWayBack(state: State, wayBack: WayBack, isStopped: boolean): State {
  const others = dropWayBack(state, wayBack).swarm.operations.rotations.slice(1 - MAX_ROTATIONS)
  return withOperations(state, { rotations: [...others, { wayBack, isStopped, endedAt: state.now }] })
}

const MAX_ROTATIONS = 10

/** Drops the ended rotations that this one replaces, because they share a secret or config. */
export function dropWayBack(state: State, { versions }: WayBack): State {
  const names = listVersionNames(versions)
  const isShared = ({ from, to }: VersionChange): boolean => names.includes(from) || names.includes(to)
  const rotations = state.swarm.operations.rotations.filter(({ wayBack }) => !wayBack.versions.some(isShared))
  return withOperations(state, { rotations })
}

/** A notice has one row for its text, and one for its command. The list of operations has room for a longer reminder. */
export function remind(state: State, { text, command }: Reminder, lead = ''): State {
  const fits = [lead + text, command].every(row => textWidth(row) + NOTICE_MARGIN <= state.ui.size.columns)
  const isListed = state.swarm.journal.some(
    entry => entry.kind === 'sequence' && entry.result.kind === 'converged' && entry.result.reminder?.text === text,
  )
  return fits || !isListed
    ? notifyNotDone(state, 'warning', lead + text, command)
    : notifyNotDone(state, 'warning', `${lead}The stack file needs the new name and content: see :operations`)
}

const NOTICE_MARGIN = 4
