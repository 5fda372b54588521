import assert from 'node:assert/strict'
import { test } from 'node:test'
import { KEY_ACTIONS } from '../../../source/dashboard/input/key-actions.ts'
import { type Event, startProgram } from '../../../source/dashboard/runtime/program.ts'
import type { Effect } from '../../../source/dashboard/state/effect.ts'
import { createInitialState } from '../../../source/dashboard/state/initial-state.ts'
import { drawOnChange } from '../../../source/dashboard/terminal/frames.ts'
import { DASHBOARD_LOGIC } from '../../../source/dashboard/update.ts'
import type { ApiTask } from '../../../source/swarm/api/task.ts'
import { apiNode, apiReading, apiService, NOW, timeAgo } from '../../helpers/builders/api.ts'
import { wellReading } from '../../helpers/builders/cluster.ts'
import { HeldClock } from '../../helpers/held-clock.ts'
import { frameOf } from '../../helpers/rendering/frame.tsx'

const settings = {
  source: { kind: 'engine', name: 'test' },
  hosts: ['unix:///m1.sock'],
  bindings: KEY_ACTIONS,
  intervalMs: 1000,
  isReadOnly: false,
} as const

/**
 * Runs the program on a swarm whose objects never change. `drawnAt`: when frames were drawn. `shown`: those that looked
 * different.
 */
function runOnQuietSwarm({
  minGapMs = 0,
  intervalMs = 1000,
  reading = apiReading(wellReading),
  roundTripMs = (): number => 9,
} = {}) {
  const clock = new HeldClock(NOW)
  const answer = (effect: Effect): Event | null =>
    effect.kind === 'read'
      ? {
          kind: 'reading-received',
          requestId: effect.requestId,
          host: 0,
          reading: {
            ...swarm.reading,
            info: { ...swarm.reading.info, SystemTime: new Date(clock.now()).toISOString() },
          },
          roundTripMs: roundTripMs(),
        }
      : null
  const swarm = { reading, answersAfterMs: 5 }
  const program = startProgram({
    logic: DASHBOARD_LOGIC,
    state: createInitialState({ settings: { ...settings, intervalMs }, now: NOW, columns: 120, rows: 36 }),
    clock,
    perform: async (effect, dispatch) => {
      const event = answer(effect)
      if (event !== null) clock.after(swarm.answersAfterMs, () => dispatch(event))
    },
  })
  const drawnAt: number[] = []
  const shown: string[] = []
  const output = { bytesWritten: 0, writableNeedDrain: false }
  const limits = { minGapMs, bytesPerSecond: null }
  const frames = drawOnChange({ program, clock, limits, output, onDrawn: () => {} })
  let lastFrame = frameOf(frames.latest().state)
  frames.subscribe(() => {
    drawnAt.push(clock.now() - NOW)
    const frame = frameOf(frames.latest().state)
    if (frame === lastFrame) return
    lastFrame = frame
    shown.push(frame)
    frames.onShown(frame.split('\n'))
  })
  const pass = (ms: number) => {
    drawnAt.length = 0
    shown.length = 0
    clock.advance(ms)
  }
  return { program, swarm, pass, drawnAt, shown }
}

test('readings that change nothing cause no frame: a still screen is drawn every ten seconds', () => {
  const { program, pass, drawnAt, shown } = runOnQuietSwarm()
  program.dispatch({ kind: 'key-pressed', key: '2' })
  pass(10_000)
  pass(20_000)
  assert.deepEqual(drawnAt, [12_250, 22_250])
  assert.deepEqual(shown, [])
})

test('a changing round trip causes no frames', () => {
  let count = 0
  const { program, pass, drawnAt, shown } = runOnQuietSwarm({ roundTripMs: () => 10 + 2 * count++ })
  program.dispatch({ kind: 'key-pressed', key: '2' })
  pass(20_000)
  pass(40_000)
  assert.ok(drawnAt.length <= 4, `frames at ${drawnAt}`)
  assert.deepEqual(shown, [])
})

/** Replaces all tasks on a still screen. `agesDuring` lets time pass and returns the ages that were shown, in seconds. */
function restartTasks(reading = wellReading) {
  const { program, swarm, pass, shown } = runOnQuietSwarm({ reading: apiReading(reading) })
  pass(20_500)
  const restart = (task: ApiTask) => ({
    ...task,
    ID: `${task.ID}-next`,
    CreatedAt: timeAgo(-20_000),
    UpdatedAt: timeAgo(-20_000),
    Status: { ...task.Status, Timestamp: timeAgo(-20_000) },
  })
  swarm.reading = { ...swarm.reading, tasks: swarm.reading.tasks.map(restart) }
  const agesDuring = (ms: number) => {
    pass(ms)
    return [...new Set(shown.map(frame => Number(/Running (\d+) s/.exec(frame)?.[1])))]
  }
  return { program, agesDuring }
}

test('a change appears with its reading, and in a calm swarm its age counts each second only at first', () => {
  assert.deepEqual(restartTasks().agesDuring(32_000), [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 21, 31])
})

test('after a key, ages count each second again', () => {
  const { program, agesDuring } = restartTasks()
  agesDuring(15_000)
  program.dispatch({ kind: 'key-pressed', key: 'tab' })
  assert.deepEqual(agesDuring(3_000), [16, 17, 18])
})

for (const [when, change] of Object.entries({
  'a node is down': { nodes: [...wellReading.nodes, apiNode({ name: 'w3', state: 'down' })] },
  'a task is missing': { services: [apiService({ name: 'api', replicas: 4 })] },
  'an update runs': {
    services: [apiService({ name: 'api', replicas: 3, update: { State: 'updating', StartedAt: timeAgo(0) } })],
  },
})) {
  test(`ages keep counting each second while ${when}`, () => {
    const { agesDuring } = restartTasks({ ...wellReading, ...change })
    agesDuring(15_000)
    assert.deepEqual(agesDuring(3_000), [16, 17, 18])
  })
}

test('the age of a reading counts every second if the interval is long', () => {
  const { pass, shown } = runOnQuietSwarm({ intervalMs: 8_000 })
  pass(40_500)
  pass(7_000)
  assert.deepEqual(
    shown.map(frame => /live, +(\d+) s old/.exec(frame)?.[1]),
    ['1', '2', '3', '4', '5', '6', '7'],
  )
})

test('the header counts every second when the engine becomes slow on a still screen', () => {
  const { program, swarm, pass, shown } = runOnQuietSwarm()
  program.dispatch({ kind: 'key-pressed', key: '2' })
  pass(20_500)
  swarm.answersAfterMs = 3_900
  pass(5_000)
  assert.deepEqual(
    shown.map(frame => /[●○] [^●○]*$/.exec(frame.split('\n')[0] ?? '')?.[0]),
    ['○ no answer for 2 s', '○ no answer for 3 s', '● live'],
  )
})

test('events of the swarm alone cause no frame', () => {
  const { program, pass, drawnAt } = runOnQuietSwarm()
  pass(500)
  pass(0)
  for (let count = 0; count < 100; count += 1) program.dispatch({ kind: 'swarm-event-received' })
  assert.deepEqual(drawnAt, [])
})

test('a key causes a frame at once, also over SSH right after another frame', () => {
  const { program, pass, drawnAt } = runOnQuietSwarm({ minGapMs: 100 })
  pass(5)
  program.dispatch({ kind: 'key-pressed', key: '2' })
  program.dispatch({ kind: 'key-pressed', key: 'down' })
  assert.deepEqual(drawnAt, [5, 5, 5])
})
