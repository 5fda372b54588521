import { addAbortSignal } from 'node:stream'
import { LIMITS } from '../basics/limits.ts'
import { isJsonObject, parseJsonOrNull } from '../basics/objects.ts'
import type { EngineClient } from './client.ts'
import { requestStream } from './request.ts'

/**
 * Follows the swarm's events about nodes, services, networks, secrets and configs. Swarm has no events about tasks.
 * `onEnd` is called once if the stream ends or can't be opened, but not after `signal` has aborted.
 */
export async function watchEvents(client: EngineClient, signal: AbortSignal, onEvent: () => void, onEnd: () => void) {
  const answer = await requestStream(client, {
    path: '/events',
    run: docker => docker.getEvents({ filters: { scope: ['swarm'] } }),
    signal,
    dropsRefusal: true,
  })
  if (signal.aborted) return
  if (!answer.ok) return onEnd()
  const events = answer.value.setEncoding('utf8')
  let rest = ''
  events.on('data', (text: string) => {
    const lines = (rest + text).split('\n')
    rest = lines.pop() ?? ''
    if (rest.length > LIMITS.streams.eventLineLength) events.destroy()
    for (const line of lines) if (isEvent(line)) onEvent()
  })
  events.on('error', () => {}) // `close` follows.
  events.on('close', () => {
    if (!signal.aborted) onEnd()
  })
  addAbortSignal(signal, events)
}

function isEvent(line: string): boolean {
  const event = parseJsonOrNull(line)
  return isJsonObject(event) && typeof event.Type === 'string'
}
