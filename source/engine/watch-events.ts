import { addAbortSignal } from 'node:stream'
import { LIMITS } from '../basics/limits.ts'
import { isJsonObject, parseJsonOrNull } from '../basics/objects.ts'
import type { ApiEvent } from '../swarm/api/info.ts'
import type { EventInbox } from './changes/event-inbox.ts'
import type { EngineClient } from './http/client.ts'
import { requestStream } from './http/request.ts'

/**
 * Follows the swarm's events about nodes, services, networks, secrets and configs. Swarm has no events about tasks.
 * `onEnd` is called once if the stream ends or can't be opened, but not after `signal` has aborted.
 */
export async function watchEvents(
  client: EngineClient,
  inbox: EventInbox,
  signal: AbortSignal,
  onEvent: () => void,
  onEnd: () => void,
): Promise<void> {
  const answer = await requestStream(client, {
    path: '/events',
    run: docker => docker.getEvents({ filters: { scope: ['swarm'] } }),
    signal,
    dropsRefusal: true,
  })
  if (signal.aborted) return
  if (!answer.ok) return onEnd()
  inbox.onOpen()
  const events = answer.value.setEncoding('utf8')
  let rest = ''
  events.on('data', (text: string) => {
    const lines = (rest + text).split('\n')
    rest = lines.pop() ?? ''
    if (rest.length > LIMITS.streams.eventLineLength) events.destroy()
    for (const event of lines.map(parseJsonOrNull).filter(isEvent)) {
      inbox.add(event)
      onEvent()
    }
  })
  events.on('error', () => {}) // `close` follows.
  events.on('close', () => {
    inbox.onClose()
    if (!signal.aborted) onEnd()
  })
  addAbortSignal(signal, events)
}

const isEvent = (value: unknown): value is ApiEvent => isJsonObject(value) && typeof value.Type === 'string'
