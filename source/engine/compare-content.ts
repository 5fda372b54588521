import { OTHER_CONTENT } from '../swarm/masking/docker-output.ts'
import { type ComparedSecret, type EngineResult, failedResult, okResult } from './engine.ts'
import type { EngineClient } from './http/client.ts'
import { requestText } from './http/request.ts'

/**
 * No engine returns the content of a secret, and a stored hash would reveal a weak password. But a manager compares the
 * content of an update before it checks the version. No object has the version 0, so this call changes nothing.
 * Source: moby/swarmkit manager/controlapi/{secret,config}.go (UpdateSecret, UpdateConfig)
 */
export async function hasContent(
  client: EngineClient,
  { kind, id, name, content }: ComparedSecret,
  signal: AbortSignal,
): Promise<EngineResult<boolean>> {
  const path = `/${kind}s/${encodeURIComponent(id)}/update`
  const body = { Name: name, Data: content.base64 }
  const answer = await requestText(client, { method: 'POST', path, query: { version: 0 }, body, signal })
  if (answer.ok) return failedResult({ kind: 'bad-answer', path, detail: 'not the expected refusal' })
  const message = answer.problem.kind === 'http' ? answer.problem.message : ''
  if (message.includes('update out of sequence')) return okResult(true)
  return message.includes(OTHER_CONTENT) ? okResult(false) : answer
}
