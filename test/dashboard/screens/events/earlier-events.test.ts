import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { HOUR_MS, MINUTE_MS } from '../../../../source/basics/time-units.ts'
import { listEventRows } from '../../../../source/dashboard/screens/events/event-rows.ts'
import { findEventScreen } from '../../../../source/dashboard/screens/events/event-target.ts'
import { formatEvent } from '../../../../source/dashboard/screens/events/events.tsx'
import { withUi } from '../../../../source/dashboard/state/change-state.ts'
import { findSlotLives, observedTasksBySlot } from '../../../../source/dashboard/state/slot-tasks.ts'
import { App } from '../../../helpers/dashboard/app.ts'
import { Onlookers } from '../../../helpers/dashboard/onlookers.ts'
import { frameOf } from '../../../helpers/rendering/frame.tsx'
import { serviceSpec, simulatedSwarm } from '../../../helpers/simulated-swarm.ts'

/** `api` has run for a minute on each of three nodes. No dashboard has seen that. */
function createSwarm() {
  const crash = { exit: { chance: 1, afterMs: [1000, 1000], code: 1 } }
  const swarm = simulatedSwarm({ managers: 1, workers: 2, images: { 'app:1': {}, 'app:2': crash, 'app:3': crash } })
  swarm.create(serviceSpec('api', { image: 'app:1', replicas: 3 }))
  swarm.pass(MINUTE_MS)
  return swarm
}

function deploy(swarm, image, waitMs = MINUTE_MS) {
  swarm.changeService('api', spec => ({
    ...spec,
    TaskTemplate: { ...spec.TaskTemplate, ContainerSpec: { ...spec.TaskTemplate.ContainerSpec, Image: image } },
  }))
  swarm.pass(waitMs)
  return swarm
}

const textsOf = ({ app: { state } }) => listEventRows(state).map(row => formatEvent(row, state))
const smallFrameOf = ({ app: { state } }) => frameOf(withUi(state, { size: { columns: 80, rows: 18 } }))

describe('a node that died before the start', () => {
  function start(t, meanwhile = () => {}) {
    const swarm = createSwarm()
    swarm.strike('node2', 'kill')
    swarm.pass(5 * MINUTE_MS)
    meanwhile(swarm)
    return new Onlookers(t, swarm).pass(1)
  }

  for (const [what, meanwhile] of Object.entries({
    'has an event': () => {},
    'and got a label later has an event': swarm => swarm.changeNode('node2', { Labels: { rack: '2' } }),
  })) {
    test(`${what} with the time that its slot shows`, t => {
      const seen = start(t, meanwhile)
      const { state } = seen.app
      const [service] = state.swarm.reading.cluster.services
      const [lostAt] = [...observedTasksBySlot(state.swarm.taskHistory, service).values()]
        .flatMap(tasks => findSlotLives(state, service, tasks, 0))
        .flatMap(life => life.lostAt ?? [])
      const time = new Date(lostAt).toISOString().slice(11, 19)
      for (const screen of [seen.screen(), seen.screen('7')])
        assert.match(screen, new RegExp(`${time} +node2 is down: heartbeat failure`))
    })
  }

  test('keeps its one event after its return, and Enter opens the node', t => {
    const seen = start(t)
    seen.swarm.strike('node2', 'start')
    const texts = textsOf(seen.pass(60, 10)).filter(text => text.startsWith('node2 is'))
    assert.deepEqual(texts, ['node2 is ready', 'node2 is down: heartbeat failure'])
    assert.match(seen.screen('7', '/', ...'down', 'enter', 'enter'), /Node node2/)
  })
})

test('the death of a node without tasks may be earlier than its last change', t => {
  const swarm = simulatedSwarm({ managers: 1, workers: 1 })
  swarm.strike('node2', 'kill')
  swarm.pass(5 * MINUTE_MS)
  assert.deepEqual(textsOf(new Onlookers(t, swarm).pass(1)), ['node2 is down: heartbeat failure (or earlier)'])
})

test('a node that dies after the start has one event too', t => {
  const seen = new Onlookers(t, createSwarm()).pass(1)
  seen.swarm.strike('node2', 'kill')
  assert.equal(textsOf(seen.pass(30, 5)).filter(text => text.includes('is down')).length, 1)
})

describe('a crash loop after an update', () => {
  const countFailures = seen => Number(/\((\d+)\+? times\)$/.exec(textsOf(seen)[0])?.[1])

  test('is one row of the overview, before and after the start, and the update follows it', t => {
    const seen = new Onlookers(t, deploy(createSwarm(), 'app:2')).pass(1)
    const before = countFailures(seen)
    assert.equal(before, seen.swarm.tasks().filter(({ Status }) => Status.State === 'failed').length)
    assert.ok(countFailures(seen.pass(20)) > before)
    const [failures, update] = textsOf(seen)
    assert.match(failures, /^api.* failed on .*: task: non-zero exit \(1\)/)
    assert.equal(update, 'api updated: image app 1 → 2')
  })

  test('stays one row however long it lasts, and Enter opens its service', t => {
    const seen = new Onlookers(t, deploy(createSwarm(), 'app:2')).pass(1)
    const [row] = listEventRows(seen.app.state)
    assert.equal(findEventScreen(row, seen.app.state.swarm.reading.cluster).ref.kind, 'service')
    assert.equal(textsOf(seen.pass(2400, 120))[1], 'api updated: image app 1 → 2')
  })

  test('has all its rows on the events screen', t => {
    const screen = new Onlookers(t, deploy(createSwarm(), 'app:2')).pass(1).screen('7')
    for (const row of [/failed on/g, /created on \w+ with app:2/g]) assert.ok(screen.match(row).length > 3)
    assert.doesNotMatch(screen, /times\)/)
  })

  test('has a new row after the next update', t => {
    const seen = new Onlookers(t, deploy(createSwarm(), 'app:2')).pass(1)
    deploy(seen.swarm, 'app:3', 0)
    assert.equal(textsOf(seen.pass(40)).filter(text => text.includes('times)')).length, 2)
  })
})

test('failures with a long break between them have a row each', t => {
  const swarm = simulatedSwarm({ images: { 'app:1': { exit: { chance: 1, afterMs: [HOUR_MS, HOUR_MS], code: 1 } } } })
  swarm.create(serviceSpec('api', { image: 'app:1' }))
  swarm.pass(3.5 * HOUR_MS)
  assert.equal(textsOf(new Onlookers(t, swarm).pass(1)).filter(text => text.includes('failed')).length, 3)
})

test('a deploy that changed nothing has a row only on the events screen', t => {
  const seen = new Onlookers(t, deploy(createSwarm(), 'app:1')).pass(1)
  assert.doesNotMatch(seen.screen(), /api updated/)
  assert.match(seen.screen('7'), /api updated: no setting changed/)
})

test('the overview has the time of an event for 24 hours, and then its day', t => {
  const seen = new Onlookers(t, createSwarm()).pass(1).pass(23.9 * 3600, 23.9 * 3600)
  assert.match(seen.screen(), /│ {3}12:00:\d\d {2}api\.1 created/)
  assert.match(seen.screen('7'), /Nov 21 12:00:\d\d {2}api\.1 created/)
  assert.match(seen.pass(600, 600).screen(), /│ {3}Nov 21 {4}api\.1 created/)
})

test('without a list of events, the strip has the newest event of the last hour', t => {
  const swarm = createSwarm()
  swarm.changeService('api', spec => ({ ...spec, Labels: { team: 'shop' } }))
  swarm.pass(59 * MINUTE_MS)
  const seen = new Onlookers(t, swarm).pass(1)
  assert.match(smallFrameOf(seen), /^ 12:01:\d\d api updated: label team/m)
  assert.match(smallFrameOf(seen.pass(60, 60)), /^ No new events/m)
})

describe('a row from before the start stays', () => {
  function start(t) {
    const swarm = deploy(createSwarm(), 'app:2')
    swarm.strike('node3', 'kill')
    swarm.pass(MINUTE_MS)
    return new Onlookers(t, swarm).pass(1)
  }
  const earlierTextsOf = ({ app: { state } }) =>
    listEventRows(withUi(state, new App().press('7').state.ui))
      .filter(row => row.kind === 'earlier')
      .map(row => `${row.at} ${formatEvent(row, state)}`)

  for (const [what, change] of Object.entries({
    'a rollback': swarm => swarm.changeService('api', () => swarm.services()[0].PreviousSpec),
    'another deploy': swarm => deploy(swarm, 'app:3', 0),
    'the removal of its service': swarm => swarm.call('DELETE', '/services/api'),
    'the removal of its node': swarm => swarm.call('DELETE', '/nodes/node3?force=true'),
  })) {
    test(`after ${what}`, t => {
      const seen = start(t)
      const before = earlierTextsOf(seen)
      for (const text of [/api updated: image/, /api.\d created on node3/, /api.\d failed/, /node3 is down/])
        assert.match(before.join('\n'), text)
      change(seen.swarm)
      const after = earlierTextsOf(seen.pass(10, 2).pass(1200, 600))
      assert.deepEqual(
        before.filter(text => !after.includes(text)),
        [],
      )
    })
  }

  test('and opens nothing if its service is gone', t => {
    const seen = start(t)
    seen.swarm.call('DELETE', '/services/api')
    const { state } = seen.pass(10, 2).app
    const row = listEventRows(state).find(row => row.kind === 'earlier' && 'service' in row)
    assert.equal(findEventScreen(row, state.swarm.reading.cluster), null)
  })
})
