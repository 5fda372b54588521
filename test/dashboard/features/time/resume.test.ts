import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { MINUTE_MS } from '../../../../source/basics/time-units.ts'
import { createSessionRecorder } from '../../../../source/dashboard/features/history/recorder/session-recorder.ts'
import { entryRow, formatEventTime } from '../../../../source/dashboard/screens/events/entry-row.ts'
import { measureLeaderlessMs } from '../../../../source/dashboard/state/lost-quorum.ts'
import type { ApiReading } from '../../../../source/swarm/api/info.ts'
import { apiInfo, apiManager, apiNode, apiService, NOW } from '../../../helpers/builders/api.ts'
import { wellReading } from '../../../helpers/builders/cluster.ts'
import { App, appWith } from '../../../helpers/dashboard/app.ts'
import { frameOf } from '../../../helpers/rendering/frame.tsx'

describe('after a pause', () => {
  test('the calls in flight are dropped, and the same host is asked for everything', () => {
    const app = appWith(wellReading, { hosts: ['m1', 'm2'] })
      .pass(1000)
      .pass(2000)
    const requestId = app.state.swarm.polling.inFlight?.requestId ?? -1
    app.asked()
    app.pause(MINUTE_MS).happen({ kind: 'ping-answered', requestId })
    assert.deepEqual(app.asked(), ['abandon', 'unwatch', 'read 0'])
    assert.ok(app.state.swarm.polling.inFlight?.isFull)
    assert.match(frameOf(app.state), /Data is 63 s old.*connecting to m1/)
    assert.deepEqual(app.pass(100).answer(wellReading).journal(), ['swarmtop was paused for 60 s'])
  })

  test('a silent connection is replaced before it counts as a missing leader', () => {
    const app = appWith(wellReading).pause(MINUTE_MS)
    assert.deepEqual(app.pass(2000).answerPing().journal(), [])
    assert.deepEqual(app.pass(2000).answerPing().journal(), ['the swarm has no leader'])
  })

  for (const [pauseMs, leaderlessMs] of [
    [30_000, 80_000],
    [2 * MINUTE_MS, 1000],
  ] as const) {
    test(`of ${pauseMs} ms, an election of 79 s continues at ${leaderlessMs} ms`, () => {
      const app = appWith(wellReading)
        .refuse(80)
        .pause(pauseMs)
        .refuse(pauseMs > MINUTE_MS ? 2 : 1)
      assert.equal(measureLeaderlessMs(app.state), leaderlessMs)
      assert.ok(!app.journal().includes('quorum lost'))
      assert.ok(app.refuse(90).journal().includes('quorum lost'))
    })
  }

  const askToDrain = (app: App) => app.type(':drain w1').press('enter')

  test('an operation has the rest of its time', () => {
    const app = askToDrain(appWith(wellReading)).consider().press('y')
    const [sent] = app.state.swarm.operations.running
    assert.ok(sent)
    const outcome = { kind: 'accepted', version: 1000, forceUpdate: null, warnings: [] } as const
    app.happen({ kind: 'operation-answered', requestId: sent.id, operation: sent.operation, outcome })
    assert.doesNotMatch(
      app
        .pause(10 * MINUTE_MS)
        .answer(wellReading)
        .journal()
        .join(),
      /failed/,
    )
    assert.match(
      app
        .pass(10 * MINUTE_MS)
        .answer(wellReading)
        .journal()
        .join(),
      /failed/,
    )
  })

  test('a yes that was still waiting has to be given again', () => {
    const app = askToDrain(appWith(wellReading)).pass(500).press('y')
    assert.ok(app.state.swarm.operations.question?.isConfirmed)
    app.pause(MINUTE_MS).answer(wellReading).consider()
    assert.ok(!app.asked().includes('operate 0'))
    assert.ok(app.press('y').asked().includes('operate 0'))
  })

  test('the history shows that time as unseen, also in an election', async () => {
    const app = new App()
    const { observe, timeline, whenDone } = createSessionRecorder({ bytes: 1e6, ms: 60 * MINUTE_MS })
    app.observe = observe
    app.pass(0).answer(wellReading).refuse(10).pause(MINUTE_MS).answer(wellReading).readNext(wellReading)
    await whenDone()
    const period = timeline.outline().periods.find(({ to }) => to > NOW + 30_000)
    assert.equal(period?.kind, 'unseen')
  })
})

describe('events of a pause', () => {
  /** The clock of the engine is an hour ahead. */
  const timeAt = (second: number) => new Date(NOW + 60 * MINUTE_MS + second * 1000).toISOString()
  const readingAt = (second: number, fields: Partial<ApiReading>) => ({
    ...fields,
    info: { ...apiInfo(), SystemTime: timeAt(second) },
  })
  const listEvents = ({ state }: App) =>
    state.swarm.journal.map(entry =>
      entryRow(state, entry, `${formatEventTime(entry, state)} `, 80)
        .map(({ text }) => text)
        .join('')
        .replace(/^\d\d:/, ''),
    )
  const created = (name: string) => ({ ...apiService({ name }), CreatedAt: timeAt(10) })

  test('have their own time if Swarm has stored one; later events have the time of their reading', () => {
    const app = appWith(readingAt(0, { services: [apiService({ name: 'old' })] }))
    app.pause(MINUTE_MS).answer(readingAt(60, { services: [created('web')] }))
    assert.deepEqual(listEvents(app.readNext(readingAt(61, { services: [] }))), [
      '00:10 web created',
      'in pause old removed',
      '01:00 swarmtop was paused for 60 s',
      '01:01 web removed',
    ])
  })

  test('have no time if a new leader has overwritten it', () => {
    const managers = (leader: string) => ['m1', 'm2', 'm3'].map(name => apiManager(name, { isLeader: name === leader }))
    const drained = { ...apiNode({ name: 'w1', availability: 'drain' }), UpdatedAt: timeAt(40) }
    const resume = (leader: string) =>
      appWith(readingAt(0, { nodes: [...managers('m1'), apiNode({ name: 'w1' })] }))
        .pause(MINUTE_MS)
        .answer(readingAt(60, { nodes: [...managers(leader), drained] }))
    assert.match(listEvents(resume('m1')).join('\n'), /^00:40 .*w1/)
    assert.match(listEvents(resume('m2')).join('\n'), /^in pause .*w1.*\nin pause .*m2/)
    assert.doesNotMatch(frameOf(resume('m2').state), /elected at/)
  })
})
