import assert from 'node:assert/strict'
import {
  type FlightRecorder,
  openFlightRecorder,
} from '../../../source/dashboard/features/history/recorder/flight-recorder.ts'
import { WAIT_LIMIT_MS } from '../process/wait-for.ts'

type Options = Partial<Parameters<typeof openFlightRecorder>[0]>

/** The program waits only a few seconds for `close()`. On a busy machine, a test would then read an incomplete file. */
export async function openRecorder(file: string, options: Options = {}): Promise<FlightRecorder> {
  const opened = await openFlightRecorder({ file, sizeBytes: 2 ** 26, tool: '0.1.0', ...options })
  assert.ok(opened.ok, opened.ok ? '' : opened.text)
  const close = opened.recorder.close.bind(opened.recorder)
  return Object.assign(opened.recorder, { close: (limitMs = WAIT_LIMIT_MS) => close(limitMs) })
}
