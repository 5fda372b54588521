import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { withSwarm } from '../../../source/dashboard/state/change-state.ts'
import type { AppEvent } from '../../../source/dashboard/state/event.ts'
import type { ReadingInFlight } from '../../../source/dashboard/state/polling.ts'
import type { State } from '../../../source/dashboard/state/state.ts'
import { waitForFirstReading } from '../../../source/dashboard/terminal/first-reading.ts'
import { stateOf } from '../../helpers/builders/state.ts'
import { HeldClock } from '../../helpers/held-clock.ts'

const connecting = stateOf({ reading: null, link: { kind: 'connecting', since: 0 } })
const connected = stateOf()

const IN_FLIGHT: ReadingInFlight = {
  ...{ requestId: 2, isFull: true, startedAt: 0, lastDataAt: 0, hasData: false },
  ...{ followsPing: false, ping: 'not-yet', pingAt: 0 },
}

/** Starts to wait for the first frame of a program in this state. */
function startWaiting(first: State) {
  const clock = new HeldClock()
  let notify = (_: State, _event: AppEvent): void => assert.fail('there is no listener')
  const status = { mayDraw: false, isSubscribed: false }
  const program = {
    state: () => first,
    subscribe: (listener: (state: State, event: AppEvent) => void) => {
      notify = listener
      status.isSubscribed = true
      return () => {
        status.isSubscribed = false
      }
    },
  }
  const wait = waitForFirstReading(program, clock).then(() => {
    status.mayDraw = true
  })
  return { clock, status, wait, publish: (state: State) => notify(state, { kind: 'ticked', now: state.now }) }
}

describe('the first frame', () => {
  test('is drawn at once if the engine has already answered', async () => {
    const { status, wait } = startWaiting(connected)
    await wait
    assert.deepEqual(status, { mayDraw: true, isSubscribed: false })
  })

  test('waits for a pending answer', async () => {
    const { status, wait, publish } = startWaiting(connecting)
    publish(connecting)
    await Promise.resolve()
    assert.deepEqual(status, { mayDraw: false, isSubscribed: true })
    publish(connected)
    await wait
    assert.deepEqual(status, { mayDraw: true, isSubscribed: false })
  })

  test('waits for the second host when the first one has failed', async () => {
    const { status, wait, publish } = startWaiting(connecting)
    const link = { kind: 'failed', problem: { kind: 'refused', address: 'm1' }, since: 0, retryAt: 0 } as const
    publish(withSwarm(connecting, { polling: { ...connecting.swarm.polling, link, inFlight: IN_FLIGHT } }))
    await Promise.resolve()
    assert.equal(status.mayDraw, false)
    publish(connected)
    await wait
  })

  test('is drawn after 150 ms without an answer', async () => {
    const { clock, status, wait } = startWaiting(connecting)
    clock.advance(149)
    await Promise.resolve()
    assert.equal(status.mayDraw, false)
    clock.advance(1)
    await wait
    assert.equal(status.isSubscribed, false)
  })
})
