import { draw, drawBelow, type RandomState } from '../../../source/simulator/state/random.ts'
import { type ChooseFault, type Fault, PHASES, type Phase } from './fault-proxy.ts'

export const EVERYTHING = /./
/** The lists of the leader. */
export const LISTS = /^GET \/(nodes|services|tasks)$/
/** All that waits for a leader in an election. */
export const OF_LEADER = /^GET \/(info|nodes|services|tasks)$/

/** The fault meets what is asked for so, and nothing else. */
export const on =
  (asked: RegExp, fault: Fault): ChooseFault =>
  request =>
    asked.test(request) ? fault : null

export const late = (ms: number): Fault => ({ kind: 'late', ms })
export const cut = (phase: Phase): Fault => ({ kind: 'cut', phase })
export const stuck = (phase: Phase): Fault => ({ kind: 'stuck', phase })
export const rewritten = (rewrite: (body: string) => string): Fault => ({ kind: 'rewritten', rewrite })

export const refusal = (status: number, message: string): Fault => ({
  kind: 'replaced',
  answer: { status, type: 'application/json', body: JSON.stringify({ message }) },
})
export const page: Fault = { kind: 'replaced', answer: { status: 200, type: 'text/html', body: '<html>Sign in' } }

export const half = rewritten(body => body.slice(0, body.length / 2))
export const hourBack = rewritten(body => body.replaceAll('2026-11-21T12:', '2026-11-21T11:'))
/** These two are for lists. */
export const twice = rewritten(body => JSON.stringify([...JSON.parse(body), ...JSON.parse(body)]))
export const withoutFirst = rewritten(body => JSON.stringify(JSON.parse(body).slice(1)))

const ANY: readonly Fault[] = [
  ...PHASES.flatMap(phase => [cut(phase), stuck(phase)]),
  ...[1, 300, 3000, 30_000].map(late),
  refusal(500, 'the disk is full'),
  refusal(503, 'shutting down'),
  page,
  half,
  hourBack,
]
const OF_LISTS: readonly Fault[] = [twice, withoutFirst]
const ASKED = [EVERYTHING, LISTS, /info/, /tasks/, /events/, /_ping/, /^GET \/services\//, /^(POST|DELETE)/]

/** One of them all, on all that is asked or on a part of it; now and then none. */
export function drawFault(random: RandomState): ChooseFault {
  if (draw(random) < 0.15) return () => null
  if (draw(random) < 0.2) return on(LISTS, drawOne(random, OF_LISTS))
  return on(drawOne(random, ASKED), drawOne(random, ANY))
}

export const drawOne = <T>(random: RandomState, items: readonly T[]): T => items[drawBelow(random, items.length)] as T
