import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import type { AppEvent } from '../../../source/dashboard/state/event.ts'
import { rateChange, type Urgency } from '../../../source/dashboard/terminal/change-urgency.ts'
import { apiReading } from '../../helpers/builders/api.ts'
import { wellReading } from '../../helpers/builders/cluster.ts'
import { logLine } from '../../helpers/builders/log-lines.ts'
import { troubledReading } from '../../helpers/builders/readings.ts'
import { App, appWith } from '../../helpers/dashboard/app.ts'
import { frameOf } from '../../helpers/rendering/frame.tsx'

type EventWithoutTime = Parameters<App['happen']>[0]

/** Rates an event that follows a frame of the current state. */
function rateEvent(app: App, event: EventWithoutTime): Urgency {
  const drawn = app.state
  app.happen(event)
  return rateChange(drawn, app.state, { ...event, now: app.now } as AppEvent)
}

/** The answer to the pending request. */
const receiveReading = ({ state }: App, fields = wellReading): EventWithoutTime => ({
  kind: 'reading-received',
  requestId: state.swarm.polling.inFlight?.requestId ?? -1,
  host: 0,
  reading: apiReading(fields),
  roundTripMs: 12,
})

const receiveLog = ({ state }: App): EventWithoutTime => ({
  kind: 'log-received',
  requestId: state.swarm.log?.requestId ?? -1,
  lines: [logLine('listening')],
  size: 9,
  origins: [],
  skipped: 0,
})

describe('the user waits for', () => {
  test('the result of a key', () => {
    assert.equal(rateEvent(appWith(wellReading), { kind: 'key-pressed', key: 'down' }), 'answer')
  })

  test('the first reading, but not for an equal one or a changed one', () => {
    const app = new App().pass(0)
    assert.equal(rateEvent(app, receiveReading(app)), 'answer')
    app.pass(1000)
    assert.equal(rateEvent(app, receiveReading(app)), 'time')
    app.pass(1000)
    assert.equal(rateEvent(app, receiveReading(app, troubledReading)), 'news')
  })

  test('the first lines of a log, but not for new ones', () => {
    const app = appWith(wellReading).press('3', 'l').pass(0)
    assert.equal(rateEvent(app, receiveLog(app)), 'answer')
    assert.equal(rateEvent(app, receiveLog(app)), 'news')
  })

  test('the data of a new screen, but not for its refresh', () => {
    const app = appWith(wellReading).press('6').pass(0)
    const fetched = (): EventWithoutTime => ({
      kind: 'fetched',
      key: 'swarm',
      requestId: app.state.swarm.resources.swarm?.requestId ?? -1,
      value: {},
    })
    assert.equal(rateEvent(app, fetched()), 'answer')
    app.pass(5000)
    assert.equal(rateEvent(app, fetched()), 'news')
  })

  test('a question that starts to accept keys', () => {
    const app = appWith(wellReading).press('2', 'down', 'd').plan()
    assert.notEqual(app.state.swarm.operations.question, null)
    app.now += 1000
    assert.equal(rateEvent(app, { kind: 'ticked' }), 'answer')
  })
})

test('an event that changes nothing on the screen needs no frame', () => {
  const app = appWith(wellReading).pass(1000)
  const requestId = app.state.swarm.polling.inFlight?.requestId ?? -1
  const invisibleEvents: readonly EventWithoutTime[] = [
    { kind: 'reading-progressed', requestId },
    { kind: 'swarm-event-received' },
    { kind: 'watch-ended' },
    { kind: 'ping-answered', requestId },
    { kind: 'probe-failed', requestId: 1 },
  ]
  for (const event of invisibleEvents) {
    const drawn = app.state
    app.now += 5
    assert.equal(rateEvent(app, event), 'nothing', event.kind)
    assert.notEqual(app.state, drawn)
    assert.equal(frameOf(app.state), frameOf(drawn))
  }
})

test('an answered ping needs a frame while a reading is late', () => {
  const app = appWith(wellReading).pass(1000).pass(4000)
  const requestId = app.state.swarm.polling.inFlight?.requestId ?? -1
  assert.notEqual(app.state.swarm.polling.link.kind, 'live')
  assert.equal(rateEvent(app, { kind: 'ping-answered', requestId }), 'news')
})

test('a tick only changes ages, also while the screen shows the past', () => {
  const app = appWith(wellReading).pass(0)
  app.now += 1000
  assert.equal(rateEvent(app, { kind: 'ticked' }), 'time')
  app.press(',').now += 1000
  assert.equal(rateEvent(app, { kind: 'ticked' }), 'time')
})

test('a measurement gets a frame only on a screen that shows it', () => {
  for (const [keys, urgency] of [
    [['9'], 'news'],
    [['9', '7'], 'nothing'],
  ] as const) {
    const app = appWith(wellReading).press(...keys)
    const [
      {
        requestId,
        target: { node },
      },
    ] = app.nodeReads
    const value = { nodeId: node.id, usage: { capacity: { nanoCpus: 1, memoryBytes: 1 }, tasks: {} } }
    assert.equal(
      rateEvent(app, { kind: 'node-answered', requestId, nodeId: node.id, result: { ok: true, value } }),
      urgency,
    )
  }
})
