import type { IncomingMessage } from 'node:http'
import { addAbortSignal } from 'node:stream'
import { LIMITS } from '../basics/limits.ts'
import type { LogSource } from '../swarm/api/references.ts'
import type { EngineProblem } from '../swarm/connection/engine-problem.ts'
import { createLineReader, createPartJoiner, type LogLine } from '../swarm/logs/line.ts'
import { diagnoseErrorAnswer } from './answer-problem.ts'
import type { EngineClient } from './client.ts'
import type { LogListener, LogStart } from './engine.ts'
import { type LogFrame, LogFrameParser } from './log-frames.ts'
import { readAnswerBody } from './request.ts'

/** Reads the log of a service or a task and follows new lines until `signal` aborts or the log ends. */
export async function followLogs(
  client: EngineClient,
  source: LogSource,
  { since, tail }: LogStart,
  signal: AbortSignal,
  listener: LogListener,
): Promise<void> {
  const path = pathOf(source)
  const query = { follow: 1, stdout: 1, stderr: 1, timestamps: 1, details: 1, tail, ...(since === '' ? {} : { since }) }
  const answer = await client.send({ method: 'GET', path, query, signal })
  if (signal.aborted) return
  if (!answer.ok) return listener.onEnd(answer.problem)
  const { statusCode: status = 0 } = answer.value
  if (status !== 200) {
    const body = await readAnswerBody(answer.value, { path, signal })
    if (!signal.aborted) {
      listener.onEnd(
        body.ok ? diagnoseErrorAnswer({ status, path, body: body.value.toString() }, client) : body.problem,
      )
    }
    return
  }
  listener.onOpen()
  readStream(answer.value, path, signal, listener)
}

function readStream(answer: IncomingMessage, path: string, signal: AbortSignal, listener: LogListener): void {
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
    const isWhole = text.endsWith('\n') || payload.length >= LIMITS.streams.logFrameBytes
    return join({ ...readLine(text.replace(/\r*\n$/, '')), isError: stream === STDERR, isWhole })
  }
}

const STDERR = 2
const SYSTEM_ERROR = 3

function pathOf(source: LogSource): string {
  return source.kind === 'service'
    ? `/services/${encodeURIComponent(source.id)}/logs`
    : `/tasks/${encodeURIComponent(source.id)}/logs`
}
