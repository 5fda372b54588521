import assert from 'node:assert/strict'
import { test } from 'node:test'
import { SECOND_MS } from '../../../../source/basics/time-units.ts'
import { withUi } from '../../../../source/dashboard/state/change-state.ts'
import type { State } from '../../../../source/dashboard/state/state.ts'
import { wellReading } from '../../../helpers/builders/cluster.ts'
import { appWith } from '../../../helpers/dashboard/app.ts'
import { AppOnSwarm } from '../../../helpers/dashboard/app-on-swarm.ts'
import { frameOf } from '../../../helpers/rendering/frame.tsx'
import { readPanel, readPanels, readRows } from '../../../helpers/rendering/read-panels.ts'
import { serviceSpec, simulatedSwarm } from '../../../helpers/simulated-swarm.ts'
import { startDashboard } from '../../../helpers/start-dashboard.ts'

const drawAt = (state: State, columns: number, rows: number) => frameOf(withUi(state, { size: { columns, rows } }))

test('a quiet day has all five parts at 80x24', async t => {
  const program = await startDashboard(t, 'quiet-day', { columns: 200, rows: 50 })
  // The start, a crash in an update, more replicas, and a start-first update.
  for (const seconds of [0, 7, 35, 55]) {
    await program.pass(seconds * SECOND_MS)
    const small = drawAt(program.state(), 80, 24)
    assert.match(readPanel(small, 'Problems').heading, /Quorum ★ node1 leader ● node2 ● node3 can lose 1( manager)?$/)
    for (const title of ['Nodes', 'Services', 'Slots']) assert.ok(readPanel(small, title), small)
    assert.match(readRows(small, 'Services').at(-1), /^storefront /)
  }
})

const SIZES = [
  [60, 16],
  [80, 24],
  [120, 36],
  [200, 50],
] as const

/** The chart of the tasks appears with their first change, in room that the events leave at their end. */
const listPlaces = (state: State) =>
  SIZES.map(
    ([columns, rows]) =>
      `${columns}x${rows}: ${readPanels(drawAt(state, columns, rows))
        .filter(({ heading }) => !heading.startsWith('Running tasks'))
        .map(({ heading, place }) => (heading.startsWith('Events') ? place.split(' ')[0] : place))
        .join('  ')}`,
  )

const hasProblems = (state: State) => !readPanel(frameOf(state), 'Problems').heading.startsWith('Problems 0')

function watchSwarm(): AppOnSwarm {
  const swarm = simulatedSwarm({ images: { api: {}, agent: {} } })
  swarm.create(serviceSpec('api', { image: 'api:1', replicas: 4, memoryBytes: 1e9 }))
  swarm.create(serviceSpec('agent', { image: 'agent:1', replicas: 'global' }))
  swarm.pass(600 * SECOND_MS)
  return new AppOnSwarm(swarm).pass(2)
}

test('no panel moves when a task crashes and is replaced', () => {
  const session = watchSwarm()
  const places = listPlaces(session.app.state)
  assert.equal(
    session.swarm.simulator.inject({ kind: 'kill-container', taskId: session.swarm.tasks('api')[0].ID, exitCode: 1 }),
    null,
  )
  assert.ok(hasProblems(session.pass(2).app.state))
  assert.deepEqual(listPlaces(session.app.state), places)
  assert.ok(!hasProblems(session.pass(70).app.state))
  assert.deepEqual(listPlaces(session.app.state), places)
})

for (const [role, machine] of [
  ['worker', 'node5'],
  ['manager', 'node3'],
]) {
  test(`no panel moves when a ${role} goes down and returns`, () => {
    const session = watchSwarm()
    const places = listPlaces(session.app.state)
    session.swarm.strike(machine, 'kill')
    assert.ok(hasProblems(session.pass(25).app.state))
    assert.deepEqual(listPlaces(session.app.state), places)
    session.swarm.strike(machine, 'start')
    assert.ok(!hasProblems(session.pass(70).app.state))
    assert.deepEqual(listPlaces(session.app.state), places)
  })
}

test('no panel moves when the leader is lost and a new one is elected', () => {
  const app = appWith(wellReading)
  const places = listPlaces(app.state)
  assert.ok(hasProblems(app.refuse(5).state))
  assert.deepEqual(listPlaces(app.state), places)
  assert.ok(!hasProblems(app.readNext(wellReading).state))
  assert.deepEqual(listPlaces(app.state), places)
})
