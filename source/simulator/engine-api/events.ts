import { MINUTE_MS, SECOND_MS } from '../../basics/time-units.ts'
import { formatEventStream, lastEvents } from '../events/events.ts'
import type { Filters } from '../events/filters.ts'
import { type Answer, granted, refused } from '../state/answer.ts'
import type { RouteResult } from '../state/call.ts'
import type { Machine } from '../state/machine.ts'
import { setTimer } from '../state/timers.ts'
import type { World } from '../state/world.ts'
import { readFilters } from './filters.ts'
import type { Call } from './request.ts'
import { errorResult, toResult } from './result.ts'

/** `since` and `until` replay stored events. The stream ends at `until`; without `until` it never ends. */
export function streamEvents(call: Call): RouteResult {
  const { world, machine } = call
  const since = readTime(world, call.query.get('since') ?? '')
  if (!since.ok) return toResult(since)
  const until = readTime(world, call.query.get('until') ?? '')
  if (!until.ok) return toResult(until)
  const [from, to] = [since.value, until.value]
  if (from !== null && to !== null && to < from) {
    const message = `\`since\` time (${call.query.get('since')}) cannot be after \`until\` time (${call.query.get('until')})`
    return errorResult(400, message)
  }
  const filters = readFilters(call, 'any')
  if (!filters.ok) return toResult(filters)
  const stream = `events-${world.streamSerial++}`
  const reply = {
    kind: 'stream',
    stream,
    status: 200,
    headers: { 'Content-Type': 'application/json' },
    body: replayEvents(world, machine, from, to, filters.value),
  } as const
  if (to !== null && to <= world.now) world.deliveries.push({ stream, text: '', isLast: true })
  else {
    world.eventStreams[stream] = { id: stream, machine: machine.name, filters: filters.value, until: to }
    endEventStreamWhenDue(world, stream)
  }
  return { kind: 'reply', reply }
}

/** Timers are short, so that a client that disconnects does not leave one in the world until the end of its stream. */
const MAX_TIMER_MS = MINUTE_MS

/** Ends an event stream at its `until`. Before that, sets a timer for the next check. */
export function endEventStreamWhenDue(world: World, stream: string): void {
  const until = world.eventStreams[stream]?.until ?? null
  if (until === null) return
  if (world.now < until) {
    setTimer(world, Math.min(until - world.now, MAX_TIMER_MS), { kind: 'stream-end', stream })
    return
  }
  delete world.eventStreams[stream]
  world.deliveries.push({ stream, text: '', isLast: true })
}

/** Like the engine, scans backwards and stops at the first event older than `since`, even if newer ones precede it. */
function replayEvents(
  world: World,
  machine: Machine,
  since: number | null,
  until: number | null,
  filters: Filters,
): string {
  if (since === null && until === null) return ''
  const events = lastEvents(machine.events)
  const first = events.findLastIndex(({ at }) => since !== null && at < since) + 1
  const inRange = events.slice(first).filter(({ at }) => until === null || at <= until)
  return formatEventStream(world, inRange, filters)
}

/** Converts Unix seconds, with or without a fraction, to the world's time; null if `text` is empty. */
function readTime(world: World, text: string): Answer<number | null> {
  if (text === '') return granted(null)
  const invalidPart = text.split('.').find((part, index) => index < 2 && !/^[+-]?\d{1,15}$/.test(part))
  if (invalidPart !== undefined) {
    return refused(500, `strconv.ParseInt: parsing ${JSON.stringify(invalidPart)}: invalid syntax`)
  }
  return granted(Math.round(Number.parseFloat(text) * SECOND_MS) - world.epochMs)
}
