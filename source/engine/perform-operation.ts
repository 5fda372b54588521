import { type Clock, sleep } from '../basics/clock.ts'
import { parseExactJson } from '../basics/exact-json.ts'
import { type CallReply, type OperationCall, type Outcome, refusedOutcome } from '../operations/changes/calls.ts'
import { createCalls, type Operation } from '../operations/operation.ts'
import { type EngineResult, okResult } from './engine.ts'
import type { EngineClient } from './http/client.ts'
import { requestText } from './http/request.ts'

/**
 * Makes the calls of an operation one after another. If the engine refuses a call, or a failure happens before the
 * first change was sent, the outcome is `refused`. Any later failure is a problem, because the engine may have received
 * the change.
 */
export async function performOperation(
  client: EngineClient,
  operation: Operation,
  signal: AbortSignal,
  clock: Clock,
): Promise<EngineResult<Outcome>> {
  const calls = createCalls(operation)
  let hasSentChange = false
  let step = calls.next()
  while (!step.done) {
    if (step.value.kind === 'call' && step.value.method !== 'GET') hasSentChange = true
    const reply = await makeCall(client, step.value, signal, clock)
    if (!reply.ok) return hasSentChange ? reply : okResult(refusedOutcome({ kind: 'not-sent', problem: reply.problem }))
    step = calls.next(reply.value)
  }
  return okResult(step.value)
}

async function makeCall(
  client: EngineClient,
  call: OperationCall,
  signal: AbortSignal,
  clock: Clock,
): Promise<EngineResult<CallReply>> {
  if (call.kind === 'wait') {
    await sleep(clock, call.ms, signal)
    return okResult(EMPTY_REPLY)
  }
  const { query, ...rest } = call
  const answer = await requestText(client, { ...rest, ...(Object.keys(query).length > 0 && { query }), signal })
  if (answer.ok) return readReply(call, answer.value)
  const { problem } = answer
  if (problem.kind === 'forbidden') return okResult({ ok: false, status: 403, text: '', problem })
  return problem.kind === 'http' ? okResult({ ok: false, status: problem.status, text: problem.message }) : answer
}

const EMPTY_REPLY: CallReply = { ok: true, value: null }

/** The answer to a change may be empty. The answer to a GET must be JSON. */
function readReply({ method, path }: OperationCall & { kind: 'call' }, body: string): EngineResult<CallReply> {
  try {
    return okResult({ ok: true, value: parseExactJson(body) })
  } catch {
    if (method !== 'GET') return okResult(EMPTY_REPLY)
    return { ok: false, problem: { kind: 'bad-answer', path, detail: 'not JSON' } }
  }
}
