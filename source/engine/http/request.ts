import type { IncomingHttpHeaders, IncomingMessage } from 'node:http'
import { addAbortSignal, type Readable } from 'node:stream'
import type { Clock } from '../../basics/clock.ts'
import { parseExactJson } from '../../basics/exact-json.ts'
import { LIMITS } from '../../basics/limits.ts'
import { isJsonObject } from '../../basics/objects.ts'
import { runInSteps } from '../../basics/steps.ts'
import type { EngineProblem, ExceededLimit } from '../../swarm/connection/engine-problem.ts'
import { type EngineResult, failedResult, okResult } from '../engine.ts'
import { AnswerBuffer } from './answer-buffer.ts'
import { ANSWER_BUDGET, findAnswerLimit } from './answer-limits.ts'
import { diagnoseErrorAnswer } from './answer-problem.ts'
import type { EngineCall, EngineClient } from './client.ts'
import type { ListParser } from './list-parser.ts'
import type { TypedCall } from './typed-call.ts'

type RequestCall = EngineCall & ReadOptions

type ReadOptions = Pick<EngineCall, 'path' | 'signal'> & {
  readonly onHeaders?: (headers: IncomingHttpHeaders) => void
  /** Called for the headers, whatever the status, and for each piece of the body. */
  readonly onProgress?: () => void
  /** Receives each piece of a successful answer that is within its limit. */
  readonly onChunk?: (chunk: Buffer) => void
  /** With a clock other than the system's, a long list is parsed without yielding to the event loop. */
  readonly clock?: Clock
}

/** Sends a call and reads the whole answer as text. A status other than 2xx is a problem. */
export async function requestText(client: EngineClient, call: RequestCall): Promise<EngineResult<string>> {
  const body = await requestBytes(client, call)
  return body.ok ? okResult(body.value.toString()) : body
}

/** Like `requestText`, for binary data. `last`: as in `readAnswerBody`. */
export async function requestBytes(
  client: EngineClient,
  call: RequestCall,
  last?: Buffer,
): Promise<EngineResult<Buffer>> {
  const answer = await client.send(call)
  return answer.ok ? readSuccess(client, answer.value, call, last) : answer
}

async function readSuccess(
  client: EngineClient,
  answer: IncomingMessage,
  call: ReadOptions,
  last?: Buffer,
): Promise<EngineResult<Buffer>> {
  call.onHeaders?.(answer.headers)
  call.onProgress?.()
  const { statusCode: status = 0 } = answer
  return status >= 200 && status < 300 ? readAnswerBody(answer, call, last) : readRefusal(client, answer, call)
}

async function readRefusal(client: EngineClient, answer: IncomingMessage, { onChunk: _, ...call }: ReadOptions) {
  const body = await readAnswerBody(answer, call)
  if (!body.ok) return body
  const { statusCode: status = 0 } = answer
  return failedResult(diagnoseErrorAnswer({ status, path: call.path, body: body.value.toString() }, client))
}

/** Like `requestText`, for an answer that is a JSON object. The types of its fields are not checked. */
export async function requestObject<T extends object>(
  client: EngineClient,
  call: RequestCall,
): Promise<EngineResult<T>> {
  const value = await requestJson(client, call)
  if (!value.ok) return value
  return isJsonObject(value.value)
    ? okResult(value.value as T)
    : failedResult(createBadAnswer(call.path, 'not an object'))
}

/**
 * Like `requestText`, for a list of objects with IDs. `isPart`: the call has a filter, so the answer is only a part of
 * the list.
 */
export async function requestList<T extends { readonly ID: string }>(
  client: EngineClient,
  call: RequestCall,
  parser: ListParser<T>,
  isPart = false,
): Promise<EngineResult<readonly T[]>> {
  const body = await requestBytes(client, call, isPart ? undefined : parser.lastAnswer)
  if (!body.ok) return body
  const items = await runInSteps(parser.parse(body.value, isPart), call.clock)
  return items === null ? parseIrregularList<T>(body.value.toString(), call) : okResult(items)
}

/** Parses a list that `ListParser` refuses. Mostly it is not a list, and the problem says what it is. */
function parseIrregularList<T>(text: string, call: RequestCall): EngineResult<readonly T[]> {
  const value = parseJson(text, call)
  if (!value.ok) return value
  if (!Array.isArray(value.value)) return failedResult(createBadAnswer(call.path, 'not a list'))
  const invalidIndex = value.value.findIndex(item => !isJsonObject(item) || typeof item.ID !== 'string')
  return invalidIndex === -1
    ? okResult(value.value)
    : failedResult(createBadAnswer(call.path, `entry ${invalidIndex + 1} of the list has no ID`))
}

/** Like `requestText`, for any JSON. */
export async function requestJson(client: EngineClient, call: RequestCall): Promise<EngineResult<unknown>> {
  const text = await requestText(client, call)
  return text.ok ? parseJson(text.value, call) : text
}

/** A check of the result of a typed method. dockerode returns any JSON, and a buffer for other text. */
export type ResultShape<T = unknown> = { readonly name: string; readonly matches: (value: T) => boolean }

export const AN_OBJECT: ResultShape = {
  name: 'an object',
  matches: value => isJsonObject(value) && !Buffer.isBuffer(value),
}

export const A_LIST: ResultShape = {
  name: 'a list of objects',
  matches: value => Array.isArray(value) && value.every(isJsonObject),
}

/** Calls a typed method of dockerode, with the limits and problems of `requestJson`. */
export async function requestTyped<T>(
  client: EngineClient,
  call: TypedCall<T> & ReadOptions & { readonly shape?: ResultShape<NoInfer<T>> },
): Promise<EngineResult<T>> {
  const answer = await client.sendTyped(call)
  if (!answer.ok) return answer
  const body = await readSuccess(client, answer.value, call)
  if (!body.ok) return body
  const { path, shape } = call
  const text = body.value.toString()
  if (hasTooManyObjects(text)) return failedResult(createBadAnswer(path, TOO_MANY_OBJECTS))
  const result = await answer.value.release(body.value)
  if (!result.ok || shape === undefined || shape.matches(result.value)) return result
  const json = parseJson(text, call)
  return json.ok ? failedResult(createBadAnswer(path, `not ${shape.name}`)) : json
}

type StreamOptions = {
  readonly status?: 101 | 200
  /** The body of a refusal is not read. For a call without a time limit, because that body may never end. */
  readonly dropsRefusal?: boolean
}

/** Calls a typed method that returns a stream. The caller limits it. Any other status than `status` is a problem. */
export async function requestStream<T extends NodeJS.ReadableStream>(
  client: EngineClient,
  { status = 200, dropsRefusal = false, ...call }: TypedCall<T> & StreamOptions,
): Promise<EngineResult<T & Readable>> {
  const answer = await client.sendTyped(call)
  if (!answer.ok) return answer
  const { statusCode = 0 } = answer.value
  if (statusCode !== status) {
    if (!dropsRefusal) return readRefusal(client, answer.value, call)
    answer.value.destroy()
    return failedResult(diagnoseErrorAnswer({ status: statusCode, path: call.path, body: '' }, client))
  }
  // dockerode's types declare only the methods of old streams.
  return answer.value.release() as Promise<EngineResult<T & Readable>>
}

const TOO_MANY_OBJECTS = 'too many objects for its size'

function parseJson(text: string, { path }: ReadOptions): EngineResult<unknown> {
  if (hasTooManyObjects(text)) return failedResult(createBadAnswer(path, TOO_MANY_OBJECTS))
  try {
    return okResult(parseExactJson(text))
  } catch {
    return failedResult(createBadAnswer(path, describeInvalidJson(text)))
  }
}

function hasTooManyObjects(text: string): boolean {
  let left = Math.max(LIMITS.json.objects, text.length / LIMITS.json.lengthPerObject)
  for (const bracket of '{[')
    for (let at = text.indexOf(bracket); at >= 0 && left >= 0; at = text.indexOf(bracket, at + 1)) left -= 1
  return left < 0
}

function createBadAnswer(path: string, detail: string): EngineProblem {
  return { kind: 'bad-answer', path, detail }
}

function describeInvalidJson(body: string): string {
  if (body.trim() === '') return 'an empty answer'
  return body.trimStart().startsWith('<') ? 'a web page' : `incomplete or broken JSON, ${body.length} characters long`
}

/**
 * Reads the whole body of an answer. A body that is incomplete, over its limit or aborted is a problem that contains
 * `path`. If the body is equal to `last`, the result is that buffer.
 */
export function readAnswerBody(
  answer: IncomingMessage,
  { path, signal, onProgress, onChunk, clock }: ReadOptions,
  last?: Buffer,
): Promise<EngineResult<Buffer>> {
  const body = new AnswerBuffer(last)
  const { promise, resolve } = Promise.withResolvers<EngineResult<Buffer>>()
  const finish = (result: EngineResult<Buffer>) => {
    meter.end()
    resolve(result)
  }
  const onClose = () => finish(failedResult({ kind: 'closed', path, detail: 'before the answer was complete' }))
  const onExceeded = (exceeded: ExceededLimit) => {
    resolve(failedResult({ kind: 'over-limit', path, ...exceeded }))
    answer.destroy()
  }
  const meter = ANSWER_BUDGET.open(findAnswerLimit(path, answer.statusCode ?? 0), onExceeded, clock)
  answer.on('error', error => finish(failedResult({ kind: 'closed', path, detail: error.message })))
  answer.on('close', onClose)
  answer.on('end', () => finish(okResult(body.finish())))
  answer.on('data', (chunk: Buffer) => {
    onProgress?.()
    if (!meter.admit(chunk.length)) return
    body.append(chunk)
    onChunk?.(chunk)
  })
  if (answer.closed) onClose()
  else if (!answer.complete) addAbortSignal(signal, answer)
  return promise
}
