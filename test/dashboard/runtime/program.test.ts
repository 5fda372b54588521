import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { KEY_ACTIONS } from '../../../source/dashboard/input/key-actions.ts'
import { type Event, startProgram } from '../../../source/dashboard/runtime/program.ts'
import type { Effect } from '../../../source/dashboard/state/effect.ts'
import { createInitialState } from '../../../source/dashboard/state/initial-state.ts'
import { DASHBOARD_LOGIC } from '../../../source/dashboard/update.ts'
import { apiReading, NOW } from '../../helpers/builders/api.ts'
import { wellReading } from '../../helpers/builders/cluster.ts'
import { HeldClock } from '../../helpers/held-clock.ts'

const settings = {
  source: { kind: 'engine', name: 'test' },
  hosts: ['unix:///m1.sock'],
  bindings: KEY_ACTIONS,
  intervalMs: 1000,
  isReadOnly: false,
} as const

/** Starts the program on a held clock. The test answers its effects. */
function startOnHeldClock() {
  const clock = new HeldClock(NOW)
  const effects: Effect[] = []
  const answers: ((event: Event) => void)[] = []
  const program = startProgram({
    logic: DASHBOARD_LOGIC,
    state: createInitialState({ settings, now: NOW, columns: 80, rows: 24 }),
    clock,
    perform: (effect, dispatch) =>
      new Promise(resolve => {
        if (effect.kind === 'find-hosts') return resolve()
        effects.push(effect)
        answers.push(event => {
          dispatch(event)
          resolve()
        })
      }),
  })
  const answer = (event: Event) => answers.shift()?.(event)
  const answerReading = () => {
    const requestId = program.state().swarm.polling.inFlight?.requestId ?? -1
    answer({ kind: 'reading-received', requestId, host: 0, reading: apiReading(wellReading), roundTripMs: 5 })
  }
  return { program, clock, effects, answer, answerReading }
}

describe('the program', () => {
  test('requests a reading at once, and the next one a second later', () => {
    const { clock, effects, answerReading } = startOnHeldClock()
    clock.advance(0)
    assert.deepEqual(
      effects.map(({ kind }) => kind),
      ['read'],
    )
    answerReading()
    clock.advance(1000)
    assert.deepEqual(
      effects.map(({ kind }) => kind),
      ['read', 'watch', 'fetch', 'read'],
    )
  })

  test('is idle when all its effects have been answered', async () => {
    const { program, clock, answerReading } = startOnHeldClock()
    clock.advance(0)
    let isIdle = false
    const idle = program.whenIdle().then(() => {
      isIdle = true
    })
    await Promise.resolve()
    assert.equal(isIdle, false)
    answerReading()
    await idle
    assert.equal(isIdle, true)
  })

  test('updates the time every second without a reading', () => {
    const { program, clock } = startOnHeldClock()
    const times: number[] = []
    program.subscribe(state => times.push(state.now - NOW))
    clock.advance(1500)
    assert.deepEqual(times, [0, 1000])
  })

  test('ignores answers after it has been stopped', () => {
    const { program, clock, answerReading } = startOnHeldClock()
    clock.advance(0)
    program.stop()
    answerReading()
    clock.advance(10_000)
    assert.equal(program.state().swarm.reading, null)
  })
})
