import { formatMemory } from '../../basics/amounts.ts'
import { formatDuration } from '../../basics/durations.ts'
import { formatShellCommand } from '../../basics/shell-command.ts'
import { SECOND_MS } from '../../basics/time-units.ts'
import { toPrintableCommand } from '../../text/command.ts'
import type { RecordingStatus, State } from '../state/state.ts'

/**
 * Messages about recordings for the time after the dashboard, one sentence each: why a recording stopped, and how to
 * replay it. `castError`: why the cast stopped; null if it did not. `exists`: the file may have been removed meanwhile.
 */
export function explainRecordings(
  { settings, swarm: { reading }, now }: State,
  castError: string | null,
  exists: (file: string) => boolean,
): readonly string[] {
  const { recording } = settings
  const errors = [recording?.stopReason ?? null, castError].filter(error => error !== null)
  if (recording === undefined || (recording.startedAt === null && recording.stopReason !== null)) return errors
  const isEmpty = recording.startedAt === null && reading === null
  if (isEmpty) return [...errors, `${explainEmptyRecording(recording)}: no swarm answered`]
  return [...errors, exists(recording.file) ? explainReplay(recording, now) : explainMissingFile(recording)]
}

/** The message for a recording whose oldest parts were deleted in this run. */
export function explainDeletedParts({ settings: { recording } }: State, deletedBytes: number): string | null {
  if (recording === undefined || deletedBytes === 0) return null
  return `deleted the oldest ${formatMemory(deletedBytes)} of ${recording.file} at its size limit. To keep more, raise --record-size`
}

/**
 * The message for a maintenance that is not finished: its node stays drained. A swarm of `--simulate` ends with the
 * dashboard.
 */
export function explainMaintenance({ swarm, settings }: State): string | null {
  const { run } = swarm.maintenance
  if (run?.phase !== 'going' || settings.source.kind !== 'engine') return null
  const names = run.maintenance.nodes.filter(({ step }) => step !== 'over').map(({ name }) => name)
  if (names.length === 0) return null
  return `the maintenance of ${names.join(', ')} is not finished. To continue it, start swarmtop again`
}

const explainEmptyRecording = ({ file }: RecordingStatus): string => `nothing was recorded to ${file}`

/** A recording that never started is not lost: the recorder itself removes its empty file. */
const explainMissingFile = (recording: RecordingStatus): string =>
  recording.startedAt === null
    ? explainEmptyRecording(recording)
    : `the recording is lost: ${recording.file} no longer exists`

/**
 * If the user quits before the first write, `startedAt` is null. The recorder still writes its data while it is closed.
 */
function explainReplay({ file, startedAt, stoppedAt }: RecordingStatus, now: number): string {
  const seconds = startedAt === null ? 0 : Math.max(0, Math.round(((stoppedAt ?? now) - startedAt) / SECOND_MS))
  return `recorded ${formatDuration(seconds * SECOND_MS)} to ${file}. To replay it: ${toPrintableCommand(formatShellCommand(['swarmtop', 'replay'], [file]), false)}`
}
