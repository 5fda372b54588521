import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { linkRow } from '../../../../source/dashboard/frame/connection-text.ts'
import { findPeriodMs } from '../../../../source/swarm/connection/reading-periods.ts'
import { apiReading, nodeIdOf } from '../../../helpers/builders/api.ts'
import { wellReading } from '../../../helpers/builders/cluster.ts'
import { type App, appWith } from '../../../helpers/dashboard/app.ts'
import { AppOnSwarm } from '../../../helpers/dashboard/app-on-swarm.ts'
import { EPOCH_MS, serviceSpec, simulatedSwarm } from '../../../helpers/simulated-swarm.ts'

/** The scopes of the readings that were requested since the last call. */
const takeScopes = (app: App) =>
  app.effects.splice(0).flatMap(effect => (effect.kind === 'read' ? effect.scope.kind : []))

/** A dashboard whose last five readings have asked only for changes. */
function watchChanges(): App {
  const app = appWith(wellReading)
  for (let count = 0; count < 5; count += 1) app.readNext(wellReading)
  assert.deepEqual(takeScopes(app), Array(5).fill('changes'))
  return app.pass(300)
}

describe('a reading is full', () => {
  for (const intervalMs of [500, 1000, 5000]) {
    test(`after 30 intervals of ${intervalMs} ms`, () => {
      const app = appWith(wellReading, { intervalMs })
      for (let count = 0; count < 31; count += 1) app.pass(intervalMs).answer(wellReading)
      assert.deepEqual(takeScopes(app), [...Array(29).fill('changes'), 'full', 'changes'])
    })
  }

  test('less often in a large swarm', () => {
    const periods = [3_000, 10_000, 100_000].map(count => findPeriodMs('tasks', count, 1000))
    assert.deepEqual(periods, [30_000, 100_000, 300_000])
  })

  test('after R', () => {
    assert.deepEqual(takeScopes(watchChanges().press('R').answer(wellReading).pass(1000)), ['full', 'changes'])
  })

  test('after a failure', () => {
    assert.deepEqual(takeScopes(watchChanges().refuse(2)), ['changes', 'full'])
  })

  test('when a question opens and after the yes, but not between them or while the operation runs', () => {
    const app = watchChanges().press('f').answer(wellReading).plan().readNext(wellReading).readNext(wellReading)
    assert.deepEqual(takeScopes(app), ['full', 'changes', 'changes'])
    app.press('y')
    assert.deepEqual([takeScopes(app), app.state.swarm.operations.running.length], [['full'], 0])
    app.answer(wellReading).readNext(wellReading)
    assert.deepEqual([takeScopes(app), app.state.swarm.operations.running.length], [['changes'], 1])
  })
})

describe('a yes', () => {
  const sayYes = (app: App) => app.press('2', 'G', 'b').plan().pass(1200).press('y')
  const isSent = (app: App) => app.effects.some(({ kind }) => kind === 'operate')

  test('waits for a full reading', () => {
    const app = sayYes(watchChanges())
    assert.equal(isSent(app), false)
    assert.equal(isSent(app.answer(wellReading)), true)
  })

  test('is not released by a reading of changes that was in flight', () => {
    const app = sayYes(watchChanges().pass(700))
    assert.equal(isSent(app.answer(wellReading)), false)
    assert.equal(isSent(app.pass(250).answer(wellReading)), true)
  })

  test('is refused if the full reading makes the operation impossible', () => {
    const nodes = wellReading.nodes?.filter(({ ID }) => ID !== nodeIdOf('w2')) ?? []
    const app = sayYes(watchChanges()).answer({ ...wellReading, nodes })
    assert.equal(isSent(app), false)
    assert.match(app.notice, /^Not done/)
  })
})

test('a maintenance takes its first step after a full reading', () => {
  const app = watchChanges().press('2', 'G', 'M').pass(500).press('enter')
  const findStep = () => app.state.swarm.maintenance.run?.maintenance.nodes[0]?.step
  const first = findStep()
  assert.deepEqual([app.state.swarm.maintenance.run?.phase, takeScopes(app)], ['going', ['full']])
  app.answer(wellReading)
  assert.notEqual(findStep(), first)
  assert.deepEqual(takeScopes(app.pass(1000)), ['changes'])
})

describe('on a simulated swarm', () => {
  /** `ages`: of the last full reading, for each change that was sent. */
  function openSession() {
    const swarm = simulatedSwarm({ epochMs: EPOCH_MS })
    for (const name of ['api', 'web'])
      swarm.create(serviceSpec(name, { replicas: 5, update: { Order: 'start-first' } }))
    swarm.pass(30_000)
    const [ages, fullReadings] = [[], new Set()]
    const observe = (_, before, { now, swarm: { polling, operations } }) => {
      fullReadings.add(polling.fullReadingAt)
      if (operations.running.some(({ id }) => id > before.swarm.operations.lastId))
        ages.push(now - polling.fullReadingAt)
    }
    return { session: new AppOnSwarm(swarm, { observe }).pass(5).press('2', 'G'), ages, fullReadings }
  }

  test('each step of a sequence follows a full reading', () => {
    const { session, ages } = openSession()
    session.press('d', 'g', 'y').passUntil('the drain', () => session.sent.includes('drain node5'))
    assert.deepEqual(
      ages.map(ms => ms <= 1000),
      [true, true, true, true],
    )
  })

  test('a maintenance reads everything before each change, and only as usual while it waits', () => {
    const { session, ages, fullReadings } = openSession()
    session.press('M', 'enter').passUntil('the turn of the user', () => session.steps().includes('node5 in-hand'))
    const count = fullReadings.size
    session.pass(65)
    assert.equal(fullReadings.size - count, 2)
    session.press('enter').passUntil('the return', () => session.sent.includes('activate node5'))
    assert(ages.length >= 2 && ages.every(ms => ms <= 1000), String(ages))
  })
})

test('the header shows the age of tasks that wait for their check, until a reading has checked all', () => {
  const app = watchChanges().pass(700)
  const header = () =>
    linkRow(app.state)
      .map(({ text }) => text)
      .join('')
  const requestId = app.state.swarm.polling.inFlight?.requestId ?? 0
  app.happen({
    kind: 'reading-received',
    requestId,
    host: 0,
    reading: apiReading(wellReading),
    roundTripMs: 5,
    tasksAgeMs: 6000,
  })
  app.pass(1000)
  assert.equal(header(), '● live, tasks  7 s old')
  app.answer(wellReading)
  assert.equal(header(), '● live')
})
