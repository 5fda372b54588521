import packageJson from '../../../package.json' with { type: 'json' }
import type { FlightRecorder, OpenedRecorder, RecordingFailure } from '../features/history/recorder/flight-recorder.ts'
import type { RecordOptions } from '../options.ts'

export type { FlightRecorder, OpenedRecorder, RecordingFailure }

/** The part of a recorder that a running program needs. */
export type StepRecorder = Pick<FlightRecorder, 'observe' | 'close'>

/** Loads the recorder, which most runs do not need, and opens the file of `--record`. */
export async function openRecorder(record: RecordOptions): Promise<OpenedRecorder> {
  const { openFlightRecorder } = await import('../features/history/recorder/flight-recorder.ts')
  return openFlightRecorder({ ...record, tool: packageJson.version })
}
