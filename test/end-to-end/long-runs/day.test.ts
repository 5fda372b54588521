import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { fileURLToPath } from 'node:url'
import { assertNever } from '../../../source/basics/assert-never.ts'
import { MINUTE_MS } from '../../../source/basics/time-units.ts'
import type { Event } from '../../../source/dashboard/runtime/program.ts'
import { liveStateOf } from '../../../source/dashboard/state/live-state.ts'
import type { State } from '../../../source/dashboard/state/state.ts'
import { buildWorld } from '../../../source/simulator/scenarios/build-world.ts'
import { createSimulator } from '../../../source/simulator/simulator.ts'
import { AppOnSwarm } from '../../helpers/dashboard/app-on-swarm.ts'
import { monkey, type UserAction } from '../../helpers/dashboard/monkey.ts'
import { loadScenario } from '../../helpers/load-scenario.ts'
import { trackListeners } from '../../helpers/process/live-listeners.ts'
import { SEED } from '../../helpers/properties.ts'
import { clickTargetsOf } from '../../helpers/rendering/click-targets.tsx'
import { frameOf } from '../../helpers/rendering/frame.tsx'
import { findFrameFault } from '../../helpers/rendering/frame-fault.ts'
import { driveSwarm } from '../../helpers/simulated-swarm.ts'
import { startDashboard } from '../../helpers/start-dashboard.ts'

const START = Date.UTC(2026, 0, 5, 12)
const HOME = ['esc', 'esc', 'esc', 'end', '1', 'esc']
const MEASURE = [...':measure', 'enter']
const DAY_SCENARIO = fileURLToPath(new URL('../../bench/day.yaml', import.meta.url))

describe('with a monkey at the keys', () => {
  test('a day leaves every frame whole, and nothing in the state that grows on after its first half', async () => {
    const scenario = await loadScenario(DAY_SCENARIO)
    const swarm = driveSwarm(createSimulator(buildWorld(scenario, SEED, START)), 'm1')
    const day = new AppOnSwarm(swarm, { machines: ['m1', 'm2', 'm3'] })
    const deeds = monkey(SEED)
    const halves = [new Map<string, number>(), new Map<string, number>()] as const
    for (let minute = 0; minute < 24 * 60; minute += 1) {
      assert.ok(!day.app.state.ui.isQuitting, 'it has quit')
      for (let deed = 0; deed < 8; deed += 1) perform(day, deeds.next().value)
      if (minute % 15 === 0) assertWhole(day.app.state)
      swarm.pass(MINUTE_MS)
      day.app.pass(MINUTE_MS)
      day.settle()
      if (minute % 60 === 59) {
        // A terminal that is too small ignores these keys.
        day.app.happen({ kind: 'resized', columns: 120, rows: 36 })
        day.app.press(...HOME)
        const { services } = liveStateOf(day.app.state).swarm.taskHistory
        assert.ok(services.size < 10, `${services.size} services are remembered, and there were never more than five`)
        noteMost(halves[minute < 12 * 60 ? 0 : 1], day.app.state)
      }
    }
    const [first, second] = halves
    for (const [part, size] of second) {
      const before = first.get(part) ?? 0
      // What grows all day is twice as large in the end.
      assert.ok(size < before * 1.5 + 100, `${part} has grown from ${before} to ${size} values`)
    }
  })

  test('the number of listeners does not grow over hours', async t => {
    const countListeners = trackListeners()
    const program = await startDashboard(t, DAY_SCENARIO, {
      seed: SEED,
      speed: 60,
      // An overview that measures keeps its connections to the nodes open.
      preferences: { isMeasuring: false },
    })
    const deeds = monkey(SEED, KEYS_OF_TIME)
    const counts: number[] = []
    for (let round = 0; round < 6; round += 1) {
      for (let deed = 0; deed < 25; deed += 1) {
        for (const event of eventsOf(deeds.next().value, program.state())) await program.dispatch(event)
        await program.pass(300)
      }
      await program.dispatch({ kind: 'resized', columns: 120, rows: 36 })
      // The monkey may have started to measure, also by opening the trends. Switching off ends both.
      const stopMeasuring = program.state().ui.preferences.isMeasuring ? MEASURE : [...MEASURE, ...MEASURE]
      for (const key of [...HOME, ...stopMeasuring]) await program.dispatch({ kind: 'key-pressed', key })
      // Connections to nodes close after three idle minutes.
      const isCounted = round % 3 === 2
      await program.pass(isCounted ? 190_000 : 10_000)
      const { all, sockets, ofOne } = countListeners()
      assert.ok(ofOne <= 5, `one has ${ofOne} listeners`)
      if (!isCounted) continue
      assert.ok(sockets <= MAX_SOCKETS, `${sockets} sockets`)
      counts.push(all)
    }
    // A listener that stays after each reading makes hundreds more.
    const [first, second] = counts as [number, number]
    assert.ok(second < first + 50, `${counts.join(', ')} listeners`)
  })
})

/** Both ends of five connections to each of three managers, and of the stream of events. */
const MAX_SOCKETS = 2 * (3 * 5 + 1)

/** With these, time would stand still, or go on at another pace. */
const KEYS_OF_TIME = ['\\', '[', ']', '.']

function perform(day: AppOnSwarm, deed: UserAction): void {
  if (deed.kind === 'rest') day.app.now += deed.ms
  for (const event of eventsOf(deed, day.app.state)) {
    const before = day.app.state
    day.app.happen(event)
    // The monkey may choose to quit in the menu of the help.
    if (before.ui.navigation.isHelpOpen && day.app.state.ui.isQuitting) day.app.state = before
  }
  day.settle()
}

/** What the program is told of a deed. */
function eventsOf(deed: UserAction, state: State): readonly Event[] {
  switch (deed.kind) {
    case 'press':
      return deed.keys.map(key => ({ kind: 'key-pressed', key }))
    case 'paste':
      return [{ kind: 'pasted', text: deed.text }]
    case 'click':
      return [{ kind: 'clicked', target: clickTargetsOf(state)(deed.column, deed.row), button: deed.button }]
    case 'wheel':
      return [{ kind: 'wheeled', target: clickTargetsOf(state)(deed.column, deed.row), steps: deed.steps }]
    case 'resize':
      return [{ kind: 'resized', columns: deed.columns, rows: deed.rows }]
    case 'rest':
      return []
    default:
      return assertNever(deed)
  }
}

function assertWhole(state: State): void {
  const frame = frameOf(state)
  assert.equal(findFrameFault(frame.split('\n'), state.ui.size), null, frame)
}

/** How many values each part of the state had at the most. */
function noteMost(most: Map<string, number>, state: State): void {
  // The history of removed tasks holds more than one day: test/dashboard/state/task-history.test.ts fills it.
  const {
    swarm: { taskHistory: _, reading, earlierDeploys, ...swarm },
    ui,
    ...parts
  } = liveStateOf(state)
  // The cluster refers to that history.
  const read = { ...reading, cluster: { ...reading?.cluster, deletedTasks: null } }
  // The saved views and the earlier deploys have limits, which the monkey may reach only in the second half.
  const { savedViews, ...navigation } = ui.navigation
  assert.ok(Object.keys(savedViews).length <= 100)
  assert.ok(earlierDeploys.length <= 100)
  for (const [part, value] of Object.entries({ ...parts, ...swarm, reading: read, ui: { ...ui, navigation } })) {
    most.set(part, Math.max(most.get(part) ?? 0, countValues(value)))
  }
}

function countValues(value: unknown): number {
  if (typeof value !== 'object' || value === null) return 1
  const inside = value instanceof Map ? [...value.values()] : Object.values(value)
  return inside.reduce((sum: number, one) => sum + countValues(one), 1)
}
