import { type FileHandle, open } from 'node:fs/promises'
import { withUi } from '../dashboard/state/change-state.ts'
import type { AppEvent } from '../dashboard/state/event.ts'
import { lacksTasks } from '../dashboard/state/live-state.ts'
import type { State } from '../dashboard/state/state.ts'
import { pinColumns } from '../dashboard/terminal/pin-columns.ts'
import { explainFileError, explainWriteError } from '../files/file-error.ts'
import { type CastEvent, type CastHeader, createLastEvent, formatCastEvent, formatCastHeader } from './cast/cast.ts'
import { createFrameEncoder } from './cast/frame-encoder.ts'
import { createMarkerTracker } from './cast-markers.ts'
import { drawFrame } from './draw-frame.tsx'
import { isKeyStored } from './redact-prompt.ts'
import { redactState } from './redact-state.ts'

/** Records the frames of the terminal in a cast file. */
export type CastRecorder = {
  /** Records the frame of this state. Call it for each state that the terminal shows. */
  readonly recordFrame: (state: State) => void
  /** Records the pressed keys. Call it for each event, with the state after it. */
  readonly recordEvent: (state: State, event: AppEvent) => void
  /** Resolves when all frames are in the file. */
  readonly close: () => Promise<void>
}

type OpenedCast = { readonly ok: true; readonly recorder: CastRecorder } | { readonly ok: false; readonly text: string }

/**
 * Creates a cast file, and records from the first screen with data. Only the owner of the file can read it, and an
 * existing file is not overwritten. Each frame is drawn again for the cast, without the data that recordings of the
 * swarm omit. `onStop` receives a message if an error ends the cast.
 */
export async function openCast(options: {
  readonly file: string
  readonly initialState: State
  readonly onStop: (text: string) => void
}): Promise<OpenedCast> {
  const { file, initialState, onStop } = options
  const opened = await createFile(file)
  if (typeof opened === 'string') return { ok: false, text: opened }
  let startedAt: number | null = null
  const castTime = (): number => (startedAt === null ? 0 : Math.round(performance.now() - startedAt))
  const takeNewMarkers = createMarkerTracker()
  const frameEncoder = createFrameEncoder(initialState.ui.size)
  let size = initialState.ui.size
  let isLight = hasLightTheme(initialState)
  let pending: { readonly state: State; readonly at: number } | null = null
  let lastState = initialState
  const pendingKeys: CastEvent[] = []
  let timer: NodeJS.Timeout | null = null
  let hasStopped = false
  let lastFrame: Promise<void> = Promise.resolve()
  const stop = (error: unknown) => {
    if (hasStopped) return
    hasStopped = true
    onStop(`The cast has stopped: ${explainFileError(error)}. ${file} has everything up to now`)
  }
  const output = createOutput(opened, stop)
  let held: { readonly header: Omit<CastHeader, 'isLight'>; readonly frames: string[] } | null = null

  function start(): void {
    startedAt = performance.now()
    held = { header: { ...size, title: 'swarmtop', startedAt: Date.now() }, frames: [] }
    setTimeout(writeHeader, HEADER_DELAY_MS).unref()
  }

  function writeHeader(): void {
    if (held === null) return
    for (const text of [formatCastHeader({ ...held.header, isLight }), ...held.frames]) output.write(text)
    held = null
  }

  async function recordPending(): Promise<void> {
    timer = null
    const recorded = pending
    pending = null
    if (recorded === null || hasStopped) return
    // Players don't need the fallbacks for this terminal's widths and unknown background.
    const state = withUi(recorded.state, { terminal: initialState.ui.terminal })
    // Later keys wait for their own frame, so that the times in the file never decrease.
    const events = pendingKeys.splice(0, pendingKeys.findLastIndex(({ at }) => at <= recorded.at) + 1)
    for (const label of takeNewMarkers(state)) events.push({ at: recorded.at, kind: 'marker', label })
    if (state.ui.size.columns !== size.columns || state.ui.size.rows !== size.rows) {
      size = state.ui.size
      frameEncoder.resize(size)
      events.push({ at: recorded.at, kind: 'resize', ...size })
    }
    if (hasLightTheme(state) !== isLight) {
      isLight = !isLight
      events.push({ at: recorded.at, kind: 'theme', isLight })
    }
    const data = pinColumns(frameEncoder.encode(await drawFrame(redactState(state))), size.columns)
    if (data !== '') events.push({ at: recorded.at, kind: 'output', data })
    if (events.length === 0) return
    const text = events.map(formatCastEvent).join('')
    if (held !== null) held.frames.push(text)
    else output.write(text)
  }

  const recorder: CastRecorder = {
    recordFrame: state => {
      if (hasStopped) return
      pending = { state, at: castTime() }
      if (startedAt === null) {
        if (isWaitingForData(state)) return
        start()
      }
      timer ??= setTimeout(() => {
        lastFrame = lastFrame.then(recordPending).catch(stop)
      }, FRAME_DELAY_MS)
    },
    recordEvent: (state, event) => {
      const isRecording = startedAt !== null && !hasStopped
      if (isRecording && event.kind === 'key-pressed' && isKeyStored(lastState, event.key, event.isBatched === true))
        pendingKeys.push({ at: castTime(), kind: 'key', key: event.key })
      lastState = state
    },
    close: async () => {
      if (timer !== null) clearTimeout(timer)
      if (startedAt === null) start()
      await lastFrame
      await recordPending().catch(stop)
      writeHeader()
      if (!hasStopped) output.write(formatCastEvent(createLastEvent(castTime(), size.rows)))
      hasStopped = true
      await output.close()
    },
  }
  recorder.recordFrame(initialState)
  return { ok: true, recorder }
}

/** A failure of all hosts ends the wait too: a demo can begin with an engine that has no swarm or no quorum. */
function isWaitingForData(state: State): boolean {
  const { link, inFlight } = state.swarm.polling
  if (state.past !== null) return state.past.moment === null
  if (state.swarm.reading !== null) return lacksTasks(state)
  return link.kind === 'failed' ? inFlight !== null : link.kind !== 'no-leader'
}

const hasLightTheme = (state: State): boolean => state.ui.preferences.theme === 'light'

/** The terminal's own frame is drawn first. States that follow within this time share one frame of the cast. */
const FRAME_DELAY_MS = 30

/** Other players take their colours from the header, so it waits for the terminal to report its background. */
const HEADER_DELAY_MS = 500

/** Returns a message if the file cannot be created. */
async function createFile(file: string): Promise<FileHandle | string> {
  try {
    return await open(file, 'ax', 0o600)
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'EEXIST') {
      return `${file} already exists: choose another file for --cast`
    }
    return `Can't write ${file}: ${explainWriteError(error)}`
  }
}

type Output = { readonly write: (lines: string) => void; readonly close: () => Promise<void> }

/** Appends lines in order. If a write fails, the incomplete lines are removed from the file. */
function createOutput(handle: FileHandle, onFailure: (error: unknown) => void): Output {
  let writtenBytes = 0
  let queuedBytes = 0
  let hasFailed = false
  let lastWrite: Promise<void> = Promise.resolve()
  const fail = async (error: unknown) => {
    if (hasFailed) return
    hasFailed = true
    await handle.truncate(writtenBytes).catch(() => {})
    onFailure(error)
  }
  return {
    write: lines => {
      if (hasFailed) return
      const bytes = Buffer.from(lines)
      queuedBytes += bytes.length
      lastWrite = lastWrite.then(async () => {
        try {
          if (hasFailed) return
          if (queuedBytes > MAX_QUEUED_BYTES) throw new Error('the disk is too slow')
          await handle.appendFile(bytes)
          writtenBytes += bytes.length
        } catch (error) {
          await fail(error)
        } finally {
          queuedBytes -= bytes.length
        }
      })
    },
    close: async () => {
      await lastWrite
      await handle.close().catch(fail)
    },
  }
}

/** Limits the memory for lines that a slow disk has not written yet. */
const MAX_QUEUED_BYTES = 16 * 1024 * 1024
