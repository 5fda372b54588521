import assert from 'node:assert/strict'
import { test } from 'node:test'
import { MINUTE_MS, SECOND_MS } from '../../../../source/basics/time-units.ts'
import { apiInfo, apiService, apiTasks, timeAgo } from '../../../helpers/builders/api.ts'
import { wellReading } from '../../../helpers/builders/cluster.ts'
import { appWith } from '../../../helpers/dashboard/app.ts'
import { AppOnSwarm } from '../../../helpers/dashboard/app-on-swarm.ts'
import { frameOf } from '../../../helpers/rendering/frame.tsx'
import { rowsOf } from '../../../helpers/rendering/panel-rows.ts'
import { readPanel } from '../../../helpers/rendering/read-panels.ts'
import { serviceSpec, simulatedSwarm } from '../../../helpers/simulated-swarm.ts'

/** A dashboard that has watched a rolling update of the six slots of api. */
function watchUpdate(image: string, ForceUpdate = 0): AppOnSwarm {
  const swarm = simulatedSwarm({ images: { api: {} } })
  swarm.create(serviceSpec('api', { image: 'api:1.8', replicas: 6, update: { Parallelism: 1, Delay: 4e9 } }))
  swarm.pass(600_000)
  const session = new AppOnSwarm(swarm)
  swarm.changeService('api', spec => ({
    ...spec,
    TaskTemplate: {
      ...spec.TaskTemplate,
      ForceUpdate,
      ContainerSpec: { ...spec.TaskTemplate?.ContainerSpec, Image: image },
    },
  }))
  return session.pass(90)
}

const readSlots = ({ app }: AppOnSwarm) => readPanel(frameOf(app.state), 'Slots').rows.slice(0, 6)
const readNumbers = (session: AppOnSwarm) =>
  readSlots(session)
    .map(row => /\d/.exec(row)?.[0])
    .join('')

function assertStaircase(rows: readonly string[]): void {
  const steps = rows.map(row => row.search(/[●◆]/))
  assert.ok(
    steps.every((step, index) => step > (steps[index - 1] ?? 0)),
    rows.join('\n'),
  )
}

test('a rolling update is a staircase from the old version to the new one, on the overview and in the history', () => {
  const session = watchUpdate('api:1.9')
  assert.notEqual(readNumbers(session), '123456')
  assertStaircase(readSlots(session))
  for (const row of readSlots(session)) assert.match(row, /─ 1\.8 .*[●◆] 1\.9 ━/)
  const { rows } = readPanel(frameOf(session.press('t').app.state), 'History')
  const bars = rows.filter(row => row.includes('Running'))
  assert.equal(bars.length, 6)
  assertStaircase(bars)
})

test('a force update is a staircase too', () => {
  const rows = readSlots(watchUpdate('api:1.8', 1))
  assertStaircase(rows)
  for (const row of rows) assert.match(row, /─ 1\.8 .*[●◆] (1\.8 )?force/)
})

test('the numbers are in order again two minutes after the update has ended', () => {
  const session = watchUpdate('api:1.9')
  const order = readNumbers(session)
  const { services, snapshot } = session.app.state.swarm.reading.cluster
  const ageSeconds = Math.round((snapshot.takenAt - services[0].service.update.completedAt) / SECOND_MS)
  assert.equal(readNumbers(session.pass(118 - ageSeconds)), order)
  assert.equal(readNumbers(session.pass(4)), '123456')
})

test('removed slots come last, also if Swarm still lists their old tasks', () => {
  const session = watchUpdate('api:1.9')
  session.swarm.changeService('api', spec => ({ ...spec, Mode: { Replicated: { Replicas: 2 } } }))
  for (const seconds of [15, 120]) {
    const states = readSlots(session.pass(seconds)).map(row => /Running|Removed/.exec(row)?.[0])
    assert.deepEqual(states, ['Running', 'Running', 'Removed', 'Removed', 'Removed', 'Removed'])
  }
})

test('the staircase stays after a scale, with which Swarm drops the status of the update', () => {
  const session = watchUpdate('api:1.9')
  session.swarm.changeService('api', spec => ({ ...spec, Mode: { Replicated: { Replicas: 7 } } }))
  assertStaircase(readSlots(session.pass(2)))
})

test('a slot that a scale has removed stays while it is in the time span', () => {
  const tasks = apiTasks('api', ['m1', 'w1', 'w2'])
  const scaled = (afterMs: number) => ({
    ...wellReading,
    info: apiInfo({ SystemTime: timeAgo(-afterMs) }),
    services: [apiService({ name: 'api', replicas: 2 })],
    tasks: tasks.slice(0, 2),
  })
  const app = appWith({ ...wellReading, tasks }).readNext(scaled(SECOND_MS))
  const listSlots = () => rowsOf(app.state, 'slots').map(({ name }) => name)
  assert.deepEqual(listSlots(), ['api.1', 'api.2', 'api.3'])
  assert.match(readPanel(frameOf(app.state), 'Slots').rows[2] ?? '', /^ *3 .*━■ +w2 +Removed/)
  app
    .press('>')
    .pass(4 * MINUTE_MS)
    .answer(scaled(4 * MINUTE_MS))
  assert.deepEqual(listSlots(), ['api.1', 'api.2', 'api.3'])
  app.pass(2 * MINUTE_MS).answer(scaled(6 * MINUTE_MS))
  assert.deepEqual(listSlots(), ['api.1', 'api.2'])
})
