import { textWidth } from '../../../basics/cells.ts'
import type { Operation } from '../../../operations/operation.ts'
import { isStopByOthers } from '../../../operations/progress/changes-by-others.ts'
import {
  type FinishedService,
  findNewFailure,
  findStepFailure,
} from '../../../operations/progress/finished-services.ts'
import type { VersionChange } from '../../../operations/progress/recorded-values.ts'
import { usesSecret } from '../../../operations/secrets/secret-versions.ts'
import { prepareWayBack } from '../../../operations/secrets/way-back.ts'
import type { Reminder, Sequence, SequenceStop, SequenceTitle, WayBack } from '../../../operations/sequence.ts'
import { findUpdatedServiceId, formatSequenceStop, listVersionNames } from '../../../operations/sequence.ts'
import type { SequenceLeftovers, SequenceResult } from '../../../recording/entry.ts'
import type { Cluster } from '../../../swarm/cluster/cluster.ts'
import { STEADY_MS } from '../../../swarm/cluster/slots/stability.ts'
import type { Service } from '../../../swarm/snapshot/service.ts'
import { addToJournal } from '../../state/add-to-journal.ts'
import { notify, notifyNotDone, withOperations } from '../../state/change-state.ts'
import { measureDisplayMs } from '../../state/clock.ts'
import { listExceptions } from '../../state/journal-text.ts'
import { keyHint } from '../../state/key-hints.ts'
import type { RunningSequence, WatchedSequence } from '../../state/operations.ts'
import type { State } from '../../state/state.ts'

/** Stores the result of a sequence that has reached its end, and begins to watch its services. */
export function reportDone(state: State, running: RunningSequence): State {
  const { finished, stillFailing } = running
  const { title, rotation } = toEndedSequence(running)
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
    ...listLeftovers(state, running),
    ...(rotation?.reminder && { reminder: rotation.reminder }),
  }
  const done = addToJournal(watchSequence(state, running), [{ kind: 'sequence', title, result }])
  const kept = rotation === undefined ? done : keepWayBack(done, rotation.wayBack, false)
  if (rotation?.reminder) return remind(kept, rotation.reminder)
  if (result.deployed) return notifyNotDone(kept, 'warning', listExceptions(result, title).join('; '))
  return rotation !== undefined && canUndo(state, rotation.wayBack)
    ? notify(kept, 'info', `If something is wrong, ${formatUndoKey(state)} undoes the rotation`)
    : kept
}

/** The way back of a rotation gains the services that the sequence has changed. */
export function toEndedSequence({ sequence, changed }: RunningSequence): Sequence {
  const { rotation } = sequence
  if (rotation === undefined) return sequence
  const unreached = rotation.wayBack.unreached.filter(id => !changed.includes(id))
  return { ...sequence, rotation: { ...rotation, wayBack: { ...rotation.wayBack, unreached } } }
}

/** The services that need the user after a sequence. After a lost answer, the last reading may be outdated for its service. */
export function listLeftovers(
  { swarm: { reading } }: State,
  running: RunningSequence,
  stop?: SequenceStop,
): SequenceLeftovers {
  const { deployed, halted } = running
  const isAnswerLost = stop?.kind === 'failed' && stop.detail.kind === 'no-answer'
  const leftOut = (reading === null ? [] : listLeftOut(running, reading.cluster)).filter(
    name => !isAnswerLost || name !== stop.name,
  )
  return {
    ...(leftOut.length > 0 && { leftOut }),
    ...(deployed.length > 0 && { deployed }),
    ...(halted && { halted }),
  }
}

/** The services that keep a version which the sequence replaces, including those whose failed update Swarm rolls back. */
function listLeftOut({ sequence, stillFailing, sent }: RunningSequence, { services }: Cluster): readonly string[] {
  const changes = listVersionChanges(sequence)
  if (changes.length === 0) return []
  const hasOnlyOld = (service: Service): boolean =>
    changes.some(({ kind, from, to }) => usesSecret(service, kind, from) && !usesSecret(service, kind, to))
  const isRolledBack = ({ id, settings }: Service): boolean =>
    stillFailing.includes(id) &&
    settings.updateConfig.failureAction === 'rollback' &&
    sent.some(operation => findUpdatedServiceId(operation) === id)
  return services.flatMap(({ service }) => (hasOnlyOld(service) || isRolledBack(service) ? service.name : []))
}

/** The way back of a rotation also has the services that it need not update. An undo has only its operations. */
function listVersionChanges({ rotation, operations }: Sequence): readonly VersionChange[] {
  if (rotation === undefined)
    return operations.flatMap(operation => (operation.kind === 'replace-versions' ? operation.changes : []))
  const undone = rotation.wayBack.operations.flatMap(({ changes }) => changes)
  return [...rotation.wayBack.versions, ...undone.map(({ kind, from, to }) => ({ kind, from: to, to: from }))]
}

function watchSequence(state: State, running: RunningSequence): State {
  const { reading, operations } = state.swarm
  const { finished } = running
  if (reading === null || finished.length === 0) return state
  // The operations are not kept: they have the content of new secrets.
  const { title, rotation } = toEndedSequence(running)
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
  sequence: Pick<Sequence, 'title' | 'rotation'> & Partial<Pick<Sequence, 'operations'>>,
  result: SequenceResult & { readonly kind: 'broken-off' },
): State {
  const { title, rotation, operations = [] } = sequence
  const { stop } = result
  const ended = addToJournal(state, [{ kind: 'sequence', title, result }])
  const key = formatUndoKey(state)
  const undone = state.swarm.operations.rotations.find(({ wayBack }) => wayBack.title === title)?.wayBack
  if (undone !== undefined && canUndo(state, undone))
    return notifyNotDone(
      keepWayBack(ended, undone, true),
      'warning',
      `The undo has stopped: ${key} continues with the other services`,
    )
  if (stop.kind === 'failed' && stop.detail.kind === 'new-deploy') {
    const command = rotation?.command ?? formatNextCommands(title, operations.slice(result.done))
    const advice = command === '' ? 'Repeat the change to continue' : 'To continue:'
    const kept = rotation === undefined ? ended : keepWayBack(ended, rotation.wayBack, true)
    return notifyNotDone(
      kept,
      'warning',
      `Stopped to keep the rollback of a new deploy of ${stop.name}. ${advice}`,
      command,
    )
  }
  // The event strip has no room for the reason, and the screen shows no failure of the user's own.
  const isDrainRefused = stop.kind === 'impossible' && stop.operation.kind === 'drain'
  if (rotation === undefined)
    return isStopByOthers(stop) || isDrainRefused
      ? notifyNotDone(ended, 'warning', `Stopped: ${formatSequenceStop(result.stop)}`)
      : ended
  const { wayBack } = rotation
  const verb = result.done < result.of ? 'stopped' : 'failed'
  const advice = isInterruption(result.stop) ? 'the same command continues it' : 'the cause is in :operations'
  const undo = canUndo(state, wayBack) ? `${key} undoes it, ` : ''
  return notifyNotDone(keepWayBack(ended, wayBack, true), 'warning', `The rotation has ${verb}: ${undo}${advice}`)
}

/** The commands for the open steps of a sequence; `''` if there are none. */
function formatNextCommands({ action, names }: SequenceTitle, open: readonly Operation[]): string {
  if (action === 'drain-gracefully') return `:drain-gracefully ${names.join(' ')}`
  return open.flatMap(({ kind, name }) => (kind === 'force-update' ? `:force ${name}` : [])).join(', then ')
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
