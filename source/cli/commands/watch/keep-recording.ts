import type { Clock } from '../../../basics/clock.ts'
import { formatDuration } from '../../../basics/durations.ts'
import { MINUTE_MS } from '../../../basics/time-units.ts'
import type {
  FlightRecorder,
  OpenedRecorder,
  RecordingFailure,
  StepRecorder,
} from '../../../dashboard/entry-points/open-recorder.ts'

type Step = Parameters<StepRecorder['observe']>

/** The lock of a process that was killed in another container has expired after this time. */
const RETRY_MS = 2 * MINUTE_MS
/** Enough for the first readings. A disk that hangs must not fill the memory. */
const MAX_WAITING_STEPS = 100
/** Closing waits this long for a file that is being opened. */
const MAX_OPEN_WAIT_MS = 1000

/**
 * Records for as long as `watch` runs, and never makes it wait. The recording is opened in the background, and again
 * after each failure. A failure is printed once, and again only if its cause changes.
 */
export function keepRecording(options: {
  readonly file: string
  readonly open: () => Promise<OpenedRecorder>
  readonly clock: Clock
  readonly print: (text: string) => void
}): StepRecorder {
  const { file, open, clock, print } = options
  let recorder: FlightRecorder | null = null
  /** The steps since the recording began to open; `null` while it is open or has failed. */
  let waiting: Step[] | null = null
  let printedCause: string | null = null
  let isClosed = false

  async function start(): Promise<void> {
    waiting = []
    const opened = await open()
    const steps = waiting
    waiting = null
    if (!opened.ok) return onFailed(opened)
    recorder = opened.recorder
    void recorder.whenFirstWritten.then(onWritten)
    void recorder.whenStopped.then(onFailed)
    for (const step of steps) recorder.observe(...step)
  }

  function onWritten(): void {
    if (printedCause !== null) print(`Recording to ${file} again`)
    printedCause = null
  }

  function onFailed({ text, cause, isFileChanged }: RecordingFailure): void {
    recorder = null
    const isRetriedAtOnce = isFileChanged === true && printedCause === null
    if (cause !== printedCause)
      print(isRetriedAtOnce ? text : `${text}. Trying again every ${formatDuration(RETRY_MS)}`)
    printedCause = cause
    clock.after(isRetriedAtOnce ? 0 : RETRY_MS, () => {
      if (!isClosed) whenStarted = start()
    })
  }

  let whenStarted = start()
  return {
    observe: (...step) => {
      if (waiting !== null && waiting.length < MAX_WAITING_STEPS) waiting.push(step)
      recorder?.observe(...step)
    },
    close: async () => {
      isClosed = true
      await Promise.race([whenStarted, new Promise<void>(resolve => clock.after(MAX_OPEN_WAIT_MS, resolve))])
      await recorder?.close()
    },
  }
}
