import assert from 'node:assert/strict'
import { test } from 'node:test'
import { KEY_ACTIONS } from '../../../source/dashboard/key-actions.ts'
import { type Event, startProgram } from '../../../source/dashboard/runtime/program.ts'
import type { Effect } from '../../../source/dashboard/state/effect.ts'
import { createInitialState } from '../../../source/dashboard/state/initial-state.ts'
import { drawOnChange } from '../../../source/dashboard/terminal/frames.ts'
import { apiReading, NOW } from '../../helpers/api-builders.ts'
import { wellReading } from '../../helpers/cluster-builders.ts'
import { HeldClock } from '../../helpers/held-clock.ts'

const settings = {
  source: { kind: 'engine', name: 'test' },
  hosts: ['unix:///m1.sock'],
  bindings: KEY_ACTIONS,
  intervalMs: 1000,
  isReadOnly: false,
} as const

/** Runs the program on a quiet swarm, and records when it draws frames. */
function runOnQuietSwarm(answersAfterMs: number, minGapMs = 0) {
  const clock = new HeldClock(NOW)
  const answer = (effect: Effect): Event | null =>
    effect.kind === 'read'
      ? {
          kind: 'reading-received',
          requestId: effect.requestId,
          host: 0,
          reading: apiReading(wellReading),
          roundTripMs: 9,
        }
      : null
  const program = startProgram({
    state: createInitialState({ settings, now: NOW, columns: 80, rows: 24 }),
    clock,
    perform: async (effect, dispatch) => {
      const event = answer(effect)
      if (event !== null) clock.after(answersAfterMs, () => dispatch(event))
    },
  })
  const drawnAt: number[] = []
  drawOnChange({
    program,
    clock,
    limits: { minGapMs, bytesPerSecond: null },
    output: { bytesWritten: 0, writableNeedDrain: false },
    looks: { depth: 1, isAscii: false },
    onDrawn: () => drawnAt.push(clock.now() - NOW),
  })
  return { program, clock, drawnAt }
}

test('a quiet swarm causes one frame a second, whether it answers fast or slowly', () => {
  for (const answersAfterMs of [3, 90, 200]) {
    const { clock, drawnAt } = runOnQuietSwarm(answersAfterMs)
    clock.advance(60_000)
    assert.ok(drawnAt.length >= 50 && drawnAt.length <= 61, `${drawnAt.length} frames in a minute`)
  }
})

test('events of the swarm alone cause no frame', () => {
  const { program, clock, drawnAt } = runOnQuietSwarm(5)
  clock.advance(500)
  drawnAt.length = 0
  for (let count = 0; count < 100; count += 1) program.dispatch({ kind: 'swarm-event-received' })
  assert.deepEqual(drawnAt, [])
})

test('a key causes a frame at once, also over SSH right after another frame', () => {
  const { program, clock, drawnAt } = runOnQuietSwarm(5, 100)
  clock.advance(5)
  program.dispatch({ kind: 'key-pressed', key: '2' })
  program.dispatch({ kind: 'key-pressed', key: 'down' })
  assert.deepEqual(drawnAt, [5, 5, 5])
})
