import { Readable } from 'node:stream'
import { setTimeout } from 'node:timers/promises'
import { createGzip } from 'node:zlib'
import { formatMemory } from '../../../../basics/amounts.ts'
import { runInSteps } from '../../../../basics/steps.ts'
import { explainWriteError } from '../../../../files/file-error.ts'
import { type RecordedLine, serializeLine } from '../../../../recording/line.ts'
import { lockRecording, type RecordingLock } from '../../../../recording/recording-lock.ts'
import { isCompressedName, type OpenFile, SegmentChain } from '../../../../recording/segment-chain.ts'
import { FileChanged } from '../../../../recording/segment-writer.ts'
import type { AppEvent } from '../../../state/event.ts'
import type { State } from '../../../state/state.ts'
import { createLineBuilder, type LineBatch, type LineBuilder } from './line-builder.ts'
import { observeStep } from './observe-step.ts'

/** Records what the dashboard reads from the swarm to a file. Swarm itself keeps only a short history. */
export type FlightRecorder = {
  /** Records one event of the program and its effect on the live state. Returns at once and never throws. */
  readonly observe: (event: AppEvent, before: State, after: State) => void
  /** Resolves when the first lines are in the file. Stays pending if nothing can be written. */
  readonly whenFirstWritten: Promise<void>
  /** Resolves when everything observed so far is in the file. */
  readonly whenWritten: () => Promise<void>
  /** Writes the remaining lines and closes the file. Gives up after `limitMs`, by default `CLOSE_LIMIT_MS`. */
  readonly close: (limitMs?: number) => Promise<void>
  /** Resolves when recording has to stop, for example because the disk is full. */
  readonly whenStopped: Promise<RecordingFailure>
  /** The size of the old parts that were deleted to keep the limit. */
  readonly deletedBytes: number
}

export type OpenedRecorder =
  { readonly ok: true; readonly recorder: FlightRecorder } | ({ readonly ok: false } & RecordingFailure)

export type RecordingFailure = {
  /** Why recording is not possible, in one sentence. */
  readonly text: string
  /** The same for failures with one cause, whether they prevent the start or stop the recording. */
  readonly cause: string
  /** Another program has taken the file away, so a new one will probably work. */
  readonly isFileChanged?: boolean
}

/**
 * Creates a recording, or continues an existing one, even one of another swarm: each run has its own header. Refuses a
 * file that is not a recording, is in use by another swarmtop, or belongs to another user, and does not change it.
 * `sizeBytes`: the limit for all segments together. `canRaiseSize`: as in `RecordOptions`.
 */
export async function openFlightRecorder(options: {
  readonly file: string
  readonly sizeBytes: number
  readonly canRaiseSize?: boolean
  /** The version of swarmtop. */
  readonly tool: string
  readonly openFile?: OpenFile
}): Promise<OpenedRecorder> {
  const { file } = options
  let lock: RecordingLock | null = null
  try {
    const locked = await lockRecording(file, options.openFile)
    if (!locked.ok) return { ...locked, cause: 'lock' }
    lock = locked.lock
    const opened = await SegmentChain.open({ ...options, owner: locked.owner })
    if (opened.ok) return { ok: true, recorder: new Recorder(options, opened.chain, lock) }
    await lock.release()
    return { ...opened, cause: opened.text }
  } catch (error) {
    await lock?.release()
    const cause = explainWriteError(error)
    return { ok: false, text: `Can't record to ${file}: ${cause}`, cause }
  }
}

/** A disk that hangs must not prevent the program from exiting. */
const CLOSE_LIMIT_MS = 3_000
const RENEW_LOCK_EVERY_MS = 15_000

class Recorder implements FlightRecorder {
  readonly #file: string
  readonly #chain: SegmentChain
  readonly #lock: RecordingLock
  readonly #firstWritten = Promise.withResolvers<void>()
  readonly #stopped = Promise.withResolvers<RecordingFailure>()
  readonly #lineBuilder: LineBuilder
  readonly #renewTimer: NodeJS.Timeout
  #hasWritten = false
  #isStopped = false
  #renewedAt = Date.now()
  #renewal: Promise<boolean> | null = null

  constructor(
    { file, tool }: { readonly file: string; readonly tool: string },
    chain: SegmentChain,
    lock: RecordingLock,
  ) {
    this.#file = file
    this.#chain = chain
    this.#lock = lock
    this.#lineBuilder = createLineBuilder({
      tool,
      onLines: batch => this.#writeBatch(batch),
      onError: error => this.#stop(this.#explainStop(error)),
    })
    this.#renewTimer = setInterval(() => void this.#renewLock(), RENEW_LOCK_EVERY_MS).unref()
  }

  get whenFirstWritten(): Promise<void> {
    return this.#firstWritten.promise
  }

  get whenStopped(): Promise<RecordingFailure> {
    return this.#stopped.promise
  }

  get deletedBytes(): number {
    return this.#chain.deletedBytes
  }

  observe(event: AppEvent, before: State, after: State): void {
    if (this.#isStopped) return
    const observation = observeStep(event, before, after)
    if (observation !== null) this.#lineBuilder.add(observation)
  }

  whenWritten(): Promise<void> {
    return this.#lineBuilder.whenDone()
  }

  async close(limitMs: number = CLOSE_LIMIT_MS): Promise<void> {
    const limit = new AbortController()
    const timeout = setTimeout(limitMs, undefined, { signal: limit.signal }).catch(() => {})
    await Promise.race([this.#finish(), timeout])
    limit.abort()
  }

  async #finish(): Promise<void> {
    await this.#lineBuilder.whenDone()
    await this.#release()
  }

  /** One renewal runs at a time. On a disk that hangs, each would block a thread, and host names need one too. */
  async #renewLock(): Promise<void> {
    this.#renewedAt = Date.now()
    this.#renewal ??= this.#lock.renew()
    const isHeld = await this.#renewal
    this.#renewal = null
    if (isHeld || this.#isStopped) return
    this.#isStopped = true
    clearInterval(this.#renewTimer)
    await this.#chain.abandon().catch(() => {})
    this.#stopped.resolve({ text: `${this.#stopMessage()}: another swarmtop is recording to it`, cause: 'lock' })
  }

  async #release(): Promise<void> {
    this.#isStopped = true
    clearInterval(this.#renewTimer)
    await this.#chain.close().catch(() => {})
    await this.#lock.release()
  }

  async #writeBatch(batch: LineBatch): Promise<void> {
    // After a long pause of this process, another swarmtop may have taken over the lock.
    if (Date.now() - this.#renewedAt > 2 * RENEW_LOCK_EVERY_MS) await this.#renewLock()
    if (this.#isStopped) return
    try {
      await this.#writeLines(batch)
    } catch (error) {
      await this.#stop(this.#explainStop(error))
    }
  }

  /**
   * A new segment starts with a header and the full state. They replace the first line, the difference of this reading.
   * Stops recording if the lines take more than half of the size limit, because two full states must fit.
   */
  async #writeLines({ lines, makeOpening, isOpening }: LineBatch): Promise<void> {
    const isNewSegment = makeOpening !== null && this.#chain.isFull
    const written: readonly RecordedLine[] =
      isNewSegment && !isOpening ? [...(await makeOpening()), ...lines.slice(1)] : lines
    const pieces: string[] = []
    await runInSteps(formatLines(written, pieces))
    const bytes = await this.#measureBytes(pieces)
    if (2 * bytes > this.#chain.sizeBytes) return this.#stop(this.#explainSizeLimit(bytes))
    if (isNewSegment) await this.#chain.startSegment()
    await this.#chain.write(pieces, isOpening || isNewSegment)
    this.#hasWritten = true
    this.#firstWritten.resolve()
  }

  /** Compresses only if the uncompressed text is too large, because compression is slow. */
  async #measureBytes(pieces: readonly string[]): Promise<number> {
    const bytes = pieces.reduce((sum, piece) => sum + Buffer.byteLength(piece), 0)
    return 2 * bytes > this.#chain.sizeBytes && isCompressedName(this.#file) ? measureCompressedBytes(pieces) : bytes
  }

  /** Begins with the solution, because a narrow terminal cuts off the end. */
  #explainSizeLimit(bytes: number): RecordingFailure {
    const takes = `one state of this swarm takes ${formatMemory(bytes)}, and two must fit`
    const text = `Recording needs --record-size ${requiredMib(bytes)}: ${takes}. ${this.#stopMessage()}`
    return { text, cause: 'size' }
  }

  #explainStop(error: unknown): RecordingFailure {
    const cause = explainWriteError(error)
    return { text: `${this.#stopMessage()}: ${cause}`, cause, isFileChanged: error instanceof FileChanged }
  }

  #stopMessage(): string {
    return `${this.#hasWritten ? 'Stopped recording' : 'Not recording'} to ${this.#file}`
  }

  async #stop(failure: RecordingFailure): Promise<void> {
    if (this.#isStopped) return
    await this.#release()
    this.#stopped.resolve(failure)
  }
}

const MIB = 2 ** 20

/** A power of two, with 10 % reserve for a growing swarm. */
const requiredMib = (bytes: number): number => 2 ** Math.max(0, Math.ceil(Math.log2((2.2 * bytes) / MIB)))

async function measureCompressedBytes(pieces: readonly string[]): Promise<number> {
  let bytes = 0
  for await (const block of Readable.from(pieces).pipe(createGzip())) bytes += (block as Buffer).length
  return bytes
}

function* formatLines(lines: readonly RecordedLine[], pieces: string[]): Generator<undefined, void> {
  for (const line of lines) {
    for (const piece of serializeLine(line)) {
      pieces.push(piece)
      yield
    }
  }
}
