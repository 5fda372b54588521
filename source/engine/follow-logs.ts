import { addAbortSignal, type Readable } from 'node:stream'
import { type Clock, withTimeout } from '../basics/clock.ts'
import { LIMITS } from '../basics/limits.ts'
import type { LogSource, LogTailRef } from '../swarm/api/references.ts'
import type { EngineProblem } from '../swarm/connection/engine-problem.ts'
import { createLineReader, createPartJoiner, dropCursorCodes, type LogLine } from '../swarm/logs/line.ts'
import { createLogTail, type LogTail } from '../swarm/logs/tail.ts'
import type { KnownValues } from '../swarm/masking/mask-variables.ts'
import { type EngineResult, failedResult, type LogListener, type LogStart, okResult } from './engine.ts'
import type { EngineClient } from './http/client.ts'
import { requestBytes, requestStream } from './http/request.ts'
import { type LogFrame, LogFrameParser } from './log-frames.ts'

/** Reads the log of a service or a task and follows new lines until `signal` aborts or the log ends. */
export async function followLogs(
  client: EngineClient,
  source: LogSource,
  { since, tail }: LogStart,
  signal: AbortSignal,
  listener: LogListener,
): Promise<void> {
  const id = encodeURIComponent(source.id)
  const path = `/${source.kind}s/${id}/logs`
  const options = { ...LOG_OPTIONS, ...(tail !== 'all' && { tail }), ...(since !== '' && { since }) }
  const answer = await requestStream(client, {
    path,
    run: docker => (source.kind === 'service' ? docker.getService(id) : docker.getTask(id)).logs(options),
    signal,
  })
  if (signal.aborted) return
  if (!answer.ok) return listener.onEnd(answer.problem)
  listener.onOpen()
  readStream(answer.value, path, signal, listener)
}

const LOG_OPTIONS = { follow: true, stdout: true, stderr: true, timestamps: true, details: true }

/** Reads the last lines of a task in one answer. */
export async function readLogTail(
  client: EngineClient,
  { taskId, endedAt }: LogTailRef,
  signal: AbortSignal,
  clock: Clock,
  known?: KnownValues,
): Promise<EngineResult<LogTail>> {
  const path = `/tasks/${encodeURIComponent(taskId)}/logs`
  const answer = await requestTail(client, path, signal, clock)
  if (!answer.ok) return answer
  const parser = new LogFrameParser()
  const frames = parser.push(answer.value.body)
  if (frames === null) return failedResult({ kind: 'bad-answer', path, detail: 'not a log stream' })
  const errors: string[] = []
  const readFrame = createFrameReader(text => errors.push(text))
  const lines = [...frames, ...parser.flush()].flatMap(frame => readFrame(frame) ?? [])
  if (answer.value.isCut && lines.length + errors.length === 0)
    return failedResult({ kind: 'over-limit', path, limit: 'time', amount: LIMITS.callsMs.logTail })
  return okResult(createLogTail(lines, errors[0] ?? '', known, endedAt))
}

/** Swarm sometimes never ends its answer, so the body is cut when it falls silent, or at the time limit. */
async function requestTail(
  client: EngineClient,
  path: string,
  signal: AbortSignal,
  clock: Clock,
): Promise<EngineResult<{ readonly body: Buffer; readonly isCut: boolean }>> {
  const query = { ...LOG_OPTIONS, follow: false, tail: LIMITS.logTail.lines }
  const chunks: Buffer[] = []
  const silence = new AbortController()
  let timer: ReturnType<Clock['after']> | undefined
  const onChunk = (chunk: Buffer): void => {
    chunks.push(chunk)
    timer?.cancel()
    timer = clock.after(LIMITS.callsMs.logTailSilence, () => silence.abort())
  }
  return withTimeout(clock, LIMITS.callsMs.logTail, async limit => {
    const cut = AbortSignal.any([limit, silence.signal])
    const call = { method: 'GET', path, query, signal: AbortSignal.any([signal, cut]), clock, onChunk } as const
    const answer = await requestBytes(client, call)
    timer?.cancel()
    return answer.ok || cut.aborted ? okResult({ body: Buffer.concat(chunks), isCut: !answer.ok }) : answer
  })
}

function readStream(answer: Readable, path: string, signal: AbortSignal, listener: LogListener): void {
  const parser = new LogFrameParser()
  const readFrame = createFrameReader(listener.onEngineError)
  let problem: EngineProblem | null = null
  let isComplete = false
  const emitLines = (frames: readonly LogFrame[]) => {
    const lines = frames.flatMap(frame => readFrame(frame) ?? [])
    if (lines.length > 0) listener.onLines(lines)
  }
  answer.on('data', (chunk: Buffer) => {
    const frames = parser.push(chunk)
    if (frames !== null) return emitLines(frames)
    problem = { kind: 'bad-answer', path, detail: 'not a log stream' }
    answer.destroy()
  })
  answer.on('end', () => {
    isComplete = true
    emitLines(parser.flush())
  })
  answer.on('error', error => {
    problem ??= { kind: 'closed', path, detail: error.message }
  })
  answer.on('close', () => {
    if (signal.aborted) return
    listener.onEnd(problem ?? (isComplete ? null : { kind: 'closed', path, detail: 'before the end of the log' }))
  })
  addAbortSignal(signal, answer)
}

/**
 * Creates the function that reads the line in a frame. It returns `null` for a part of an incomplete line, and for an
 * error of the engine, which goes to `onEngineError`.
 */
function createFrameReader(onEngineError: (text: string) => void): (frame: LogFrame) => LogLine | null {
  const readLine = createLineReader()
  const join = createPartJoiner()
  return ({ stream, payload }) => {
    const text = payload.toString()
    if (stream === SYSTEM_ERROR) {
      onEngineError(text.trim())
      return null
    }
    const isWhole = text.endsWith('\n') || payload.length < PART_BYTES || payload.length >= LIMITS.streams.logFrameBytes
    const line = join({ ...readLine(text.replace(/\r*\n$/, '')), isError: stream === STDERR, isWhole })
    return line && dropCursorCodes(line)
  }
}

/**
 * The engine splits lines into parts of this size. A shorter frame without a line break is the last output of a program.
 * Source: moby/moby daemon/logger/copier.go (defaultBufSize)
 */
const PART_BYTES = 16 * 1024
const STDERR = 2
const SYSTEM_ERROR = 3
