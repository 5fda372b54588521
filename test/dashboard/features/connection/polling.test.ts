import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import type { EngineProblem } from '../../../../source/swarm/connection/engine-problem.ts'
import { apiInfo, apiManager, apiReading } from '../../../helpers/builders/api.ts'
import { wellReading } from '../../../helpers/builders/cluster.ts'
import { App, appWith } from '../../../helpers/dashboard/app.ts'

const refused: EngineProblem = { kind: 'refused', address: 'm1' }
const noQuorum: EngineProblem = { kind: 'no-leader', how: 'quorum', detail: 'The swarm does not have a leader.' }
const TWO = { hosts: ['unix:///m1.sock', 'unix:///m2.sock'] }

describe('a reading', () => {
  test('is requested at the start, and one second after the last request', () => {
    const app = new App().pass(0)
    assert.deepEqual(app.asked(), ['read 0'])
    app.pass(300).answer(wellReading)
    assert.deepEqual(app.pass(600).asked(), ['watch 0', 'fetch 0'])
    assert.deepEqual(app.pass(100).asked(), ['read 0'])
  })

  test('is not requested while another request is pending', () => {
    const app = new App().pass(0)
    app.asked()
    assert.deepEqual(app.pass(1900).asked(), [])
  })

  test('that arrives after its request has failed is dropped', () => {
    const app = appWith(wellReading).pass(1000)
    const late = app.state.swarm.polling.inFlight?.requestId ?? -1
    app.fail(refused).pass(1000)
    const before = app.state.swarm.reading
    app.happen({ kind: 'reading-received', requestId: late, host: 0, reading: apiReading(), roundTripMs: 1 })
    assert.equal(app.state.swarm.reading, before)
  })

  test('is requested early after an event of the swarm, once for a burst of events', () => {
    const app = appWith(wellReading).pass(300)
    app.asked()
    for (let count = 0; count < 50; count += 1) app.happen({ kind: 'swarm-event-received' })
    assert.deepEqual(app.asked(), [])
    assert.deepEqual(app.pass(100).asked(), ['read 0'])
  })

  test('is requested early again if an event arrived during the last request', () => {
    const app = appWith(wellReading).pass(1000)
    app.happen({ kind: 'swarm-event-received' }).answer(wellReading)
    app.asked()
    assert.deepEqual(app.pass(250).asked(), ['read 0'])
  })

  test('is requested at once when the user presses R', () => {
    const app = appWith(wellReading).pass(300)
    app.asked()
    assert.deepEqual(app.press('R').asked(), ['read 0'])
  })
})

describe('a slow reading', () => {
  test('is late after two seconds, and causes a ping', () => {
    const app = appWith(wellReading).pass(1000)
    app.asked()
    assert.deepEqual(app.pass(2000).asked(), ['ping 0'])
    assert.equal(app.state.swarm.polling.link.kind, 'late')
  })

  test('with an answered ping means that the swarm has no leader, and is requested again after five seconds', () => {
    const app = appWith(wellReading).pass(1000).pass(2000).answerPing()
    assert.deepEqual(app.state.swarm.polling.link, { kind: 'no-leader', phase: 'election', since: app.now - 2000 })
    app.asked()
    assert.deepEqual(app.pass(3000).asked(), ['abandon', 'read 0'])
    app.answer(wellReading)
    assert.equal(app.state.swarm.polling.link.kind, 'live')
    assert.deepEqual(app.journal(), ['the swarm has no leader', 'connected again after 5 s'])
  })

  test('with a slow ping is not taken for a missing leader, and is requested again when pings are fast', () => {
    const app = appWith(wellReading).pass(1000).pass(2000).pass(3000).answerPing()
    assert.equal(app.state.swarm.polling.link.kind, 'late')
    app.asked()
    assert.deepEqual(app.pass(2000).asked(), ['ping 0'])
    assert.deepEqual(app.answerPing().asked(), ['abandon', 'read 0'])
    assert.equal(app.pass(2000).answerPing().state.swarm.polling.link.kind, 'no-leader')
  })

  test('is late only after twice the duration of the last reading', () => {
    const app = appWith(wellReading).pass(1000)
    const requestId = app.state.swarm.polling.inFlight?.requestId ?? -1
    app.happen({ kind: 'reading-received', requestId, host: 0, reading: apiReading(wellReading), roundTripMs: 3000 })
    app.pass(1000).asked()
    assert.deepEqual(app.pass(5900).press('R').asked(), [])
    assert.deepEqual(app.pass(100).asked(), ['ping 0'])
    assert.deepEqual(app.press('R').asked(), ['abandon', 'read 0'])
  })

  test('is not late while its data arrives', () => {
    const app = appWith(wellReading).pass(1000)
    app.happen({ kind: 'reading-progressed', requestId: app.state.swarm.polling.inFlight?.requestId ?? -1 })
    for (let second = 0; second < 30; second += 1) {
      app
        .pass(1000)
        .happen({ kind: 'reading-progressed', requestId: app.state.swarm.polling.inFlight?.requestId ?? -1 })
    }
    assert.equal(app.state.swarm.polling.link.kind, 'live')
    assert.ok(!app.asked().includes('abandon'))
  })

  test('that stalls after its first bytes is late, and is requested again', () => {
    const app = appWith(wellReading).pass(1000).pass(100)
    app.happen({ kind: 'reading-progressed', requestId: app.state.swarm.polling.inFlight?.requestId ?? -1 })
    app.asked()
    assert.deepEqual(app.pass(2000).asked(), ['ping 0'])
    assert.equal(app.state.swarm.polling.link.kind, 'late')
    app.answerPing()
    assert.deepEqual(app.pass(3000).asked(), ['abandon', 'read 0'])
  })

  test('is not taken for a missing leader if its first bytes arrived in the millisecond of its request', () => {
    const app = appWith(wellReading).pass(1000)
    app.happen({ kind: 'reading-progressed', requestId: app.state.swarm.polling.inFlight?.requestId ?? -1 })
    app.pass(2000).answerPing()
    assert.equal(app.state.swarm.polling.link.kind, 'late')
  })

  test('gets more time with each attempt if some of its data arrived', () => {
    const app = appWith(wellReading).pass(1000)
    const attempts = Array.from({ length: 4 }, () => {
      const { requestId = -1, startedAt = 0 } = app.state.swarm.polling.inFlight ?? {}
      app.happen({ kind: 'reading-progressed', requestId })
      while (app.state.swarm.polling.inFlight?.requestId === requestId) app.pass(1000).answerPing()
      return (app.now - startedAt) / 1000
    })
    assert.deepEqual(attempts, [5, 6, 12, 24])
  })

  test('is not abandoned for a slow ping while its data arrives', () => {
    const app = appWith(wellReading).pass(1000).pass(2000)
    app.happen({ kind: 'reading-progressed', requestId: app.state.swarm.polling.inFlight?.requestId ?? -1 })
    app.asked()
    app.pass(1900)
    assert.deepEqual(app.asked(), [])
    assert.equal(app.state.swarm.polling.link.kind, 'live')
  })

  test('causes a ping only after the timeout of its host', () => {
    const app = new App({ hostTimeouts: [{ pingAfterMs: 15_000, pingTimeoutMs: 15_000 }] }).pass(0)
    app.asked()
    assert.deepEqual(app.pass(14_000).asked(), [])
    assert.deepEqual(app.pass(1000).asked(), ['ping 0'])
  })

  test('gets the full timeout of its host only after all hosts have been tried', () => {
    const timeouts = { pingAfterMs: 75_000, pingTimeoutMs: 15_000 }
    const app = new App({ ...TWO, hostTimeouts: [timeouts, timeouts] }).pass(0)
    const waits = Array.from({ length: 3 }, () => {
      const { requestId = -1, startedAt = 0 } = app.state.swarm.polling.inFlight ?? {}
      while (app.state.swarm.polling.inFlight?.requestId === requestId) app.pass(1000)
      const waited = app.now - startedAt
      while (app.state.swarm.polling.inFlight === null) app.pass(1000)
      return waited / 1000
    })
    assert.deepEqual(waits, [30, 30, 90])
  })

  test('fails after 25 s if there is only one host', () => {
    const app = appWith(wellReading).pass(1000).pass(2000).pass(22_900)
    assert.equal(app.state.swarm.polling.link.kind, 'late')
    assert.equal(app.pass(100).state.swarm.polling.link.kind, 'failed')
  })

  test('without an answer to its ping is requested from the next host', () => {
    const app = appWith(wellReading, TWO).pass(1000).pass(2000)
    app.asked()
    assert.deepEqual(app.pass(2000).asked(), ['abandon', 'unwatch', 'read 1'])
  })
})

describe('an engine that answers pings again', () => {
  /** The pending request was sent while the engine was unreachable, and may never be answered. */
  const reconnect = () => {
    const app = appWith(wellReading).pass(1000).pass(2000).pass(25_000).pass(1000).pass(2000)
    app.asked()
    return app.answerPing()
  }

  test('gets a new request, and the connection counts as failed until its answer', () => {
    const app = reconnect()
    assert.deepEqual(app.asked(), ['abandon', 'read 0'])
    assert.equal(app.state.swarm.polling.link.kind, 'failed')
    app.pass(100).answer(wellReading)
    assert.match(app.journal().join('\n'), /lost the connection[\s\S]*connected again/)
  })

  test('but sends no reading has no leader', () => {
    const app = reconnect().pass(2000).answerPing()
    assert.equal(app.state.swarm.polling.link.kind, 'no-leader')
  })
})

describe('without a leader', () => {
  const phaseOf = ({ state }: App) =>
    state.swarm.polling.link.kind === 'no-leader' ? state.swarm.polling.link.phase : null

  test('the last reading is kept, and requests continue', () => {
    const app = appWith(wellReading).pass(1000).fail(noQuorum)
    assert.deepEqual(app.state.swarm.polling.link, {
      kind: 'no-leader',
      phase: 'election',
      since: app.now,
      problem: noQuorum,
    })
    assert.equal(app.state.swarm.reading?.cluster.nodes.length, 5)
    app.asked()
    assert.deepEqual(app.pass(1000).asked(), ['read 0'])
    assert.deepEqual(app.journal(), ['the swarm has no leader'])
  })

  test('the swarm counts as electing one for 90 s, and then as without a quorum', () => {
    const app = appWith(wellReading).refuse(90)
    assert.equal(phaseOf(app), 'election')
    assert.equal(phaseOf(app.refuse(1)), 'no-quorum')
    assert.deepEqual(app.refuse(10).journal(), ['the swarm has no leader', 'quorum lost'])
  })

  test('a lost quorum is also detected with a long interval', () => {
    const app = appWith(wellReading, { intervalMs: 3_600_000 }).pass(3_600_000).fail(noQuorum)
    for (let count = 0; count < 18; count += 1) app.pass(5000).fail(noQuorum)
    assert.equal(phaseOf(app), 'no-quorum')
  })

  test('the time of a leader that reached no majority counts towards the 90 s', () => {
    const others = ['m2', 'm3'].map(name => apiManager(name, { reachability: 'unreachable' }))
    const alone = { ...wellReading, nodes: [apiManager('m1', { isLeader: true }), ...others] }
    const app = appWith(wellReading).readNext(alone)
    for (let second = 0; second < 14; second += 1) app.readNext(alone)
    assert.equal(phaseOf(app.refuse(1)), 'election')
    assert.equal(phaseOf(app.refuse(74)), 'election')
    assert.equal(phaseOf(app.refuse(1)), 'no-quorum')
  })

  test('a new leader restarts the 90 s', () => {
    const app = appWith(wellReading).refuse(80).readNext(wellReading).refuse(80)
    assert.equal(phaseOf(app), 'election')
  })

  test('the 90 s continue while hosts alternate and fail', () => {
    const app = new App(TWO).pass(0)
    const startedAt = app.now
    while (phaseOf(app) !== 'no-quorum' && app.now < startedAt + 300_000) {
      app.refuse(10).pass(1000).fail(refused)
      assert.equal(app.state.swarm.polling.link.kind, 'failed')
      app.refuse(3)
    }
    const seconds = (app.now - startedAt) / 1000
    assert.ok(seconds > 90 && seconds < 120, `${seconds} s`)
    assert.equal(app.journal().filter(line => line === 'the swarm has no leader').length, 1)
  })

  test('time without a reachable engine does not count', () => {
    const app = appWith(wellReading)
    for (let count = 0; count < 300; count += 1) app.pass(1000).fail(refused)
    assert.equal(phaseOf(app.refuse(30)), 'election')
    app.now += 8 * 3_600_000
    assert.equal(phaseOf(app.refuse(80)), 'election', 'this machine slept')
  })

  test('an engine that answers only pings counts as hanging, and not as a lost quorum', () => {
    const app = appWith(wellReading).pass(1000)
    const phases = new Set<string | null>()
    for (let second = 0; second < 120; second += 1) {
      app.pass(1000).answerPing()
      phases.add(phaseOf(app))
    }
    assert.deepEqual([...phases], [null, 'election'])
    const { link } = app.state.swarm.polling
    assert.equal(link.kind === 'failed' && link.problem.kind, 'hanging')
    for (let second = 0; second < 600; second += 1) app.pass(1000).answerPing()
    assert.equal(app.journal().filter(line => line.includes('lost the connection')).length, 1)
  })

  test('a slow host that replaces a hanging one gets enough time for a reading', () => {
    const app = appWith(wellReading, TWO).pass(1000)
    while (app.state.swarm.polling.host === 0) app.pass(1000).answerPing()
    while (app.now - (app.state.swarm.polling.inFlight?.startedAt ?? 0) < 4000) app.pass(1000).answerPing()
    app.answer(wellReading)
    assert.deepEqual([app.state.swarm.polling.link.kind, app.state.swarm.reading?.host], ['live', 1])
  })

  test('another host is probed after 10 s, and used if it answers', () => {
    const app = appWith(wellReading, TWO).pass(1000).fail(noQuorum)
    app.asked()
    assert.ok(app.pass(10_000).asked().includes('probe 1'))
    app.happen({
      kind: 'probe-answered',
      requestId: app.state.swarm.polling.probe?.requestId ?? -1,
      clusterId: 'cluster',
    })
    assert.equal(app.state.swarm.polling.host, 1)
  })
})

describe('a system clock that is set back', () => {
  test('does not delay the next reading', () => {
    const app = appWith(wellReading)
    app.now -= 3_600_000
    app.happen({ kind: 'ticked' })
    assert.ok(app.pass(1000).asked().includes('read 0'))
  })

  const setBack = (app: App) => {
    app.now -= 3_600_000
    return app.happen({ kind: 'ticked' })
  }

  test('does not delay the data of a screen', () => {
    const app = appWith(wellReading).press(':').type('networks').press('enter').pass(0)
    const requestId = app.effects.find(effect => effect.kind === 'fetch')?.requestId ?? -1
    app.happen({ kind: 'fetched', key: 'networks', requestId, value: [] }).asked()
    assert.ok(setBack(app).pass(5000).asked().includes('fetch 0'))
  })

  test('does not restart the time without a leader', () => {
    const { link } = setBack(appWith(wellReading).refuse(90)).refuse(1).state.swarm.polling
    assert.equal(link.kind === 'no-leader' && link.phase, 'no-quorum')
  })

  test('does not delay the list of docker contexts', () => {
    const app = appWith(wellReading).press(':').type('ctx').press('enter').pass(0)
    app.happen({ kind: 'contexts-listed', list: [] }).asked()
    assert.ok(setBack(app).pass(5000).asked().includes('list-contexts'))
  })

  test('does not keep a notice on the screen', () => {
    const app = appWith(wellReading).press('N')
    assert.notEqual(app.state.ui.navigation.notice, null)
    assert.equal(setBack(app).pass(11_000).state.ui.navigation.notice, null)
  })
})

describe('a probed host', () => {
  const probeNextHost = () => appWith(wellReading, TWO).pass(1000).fail(noQuorum).pass(10_000)
  const answerProbe = (app: App, clusterId: string) =>
    app.happen({ kind: 'probe-answered', requestId: app.state.swarm.polling.probe?.requestId ?? -1, clusterId })

  test('is not used if the current host answers first', () => {
    const app = probeNextHost()
    const requestId = app.state.swarm.polling.probe?.requestId ?? -1
    app.answer(wellReading).happen({ kind: 'probe-answered', requestId, clusterId: 'cluster' })
    assert.deepEqual([app.state.swarm.polling.host, app.state.swarm.polling.link.kind], [0, 'live'])
  })

  test('is not used if it belongs to another swarm', () => {
    assert.equal(answerProbe(probeNextHost(), 'another').state.swarm.polling.host, 0)
    assert.equal(answerProbe(probeNextHost(), 'cluster').state.swarm.polling.host, 1)
  })

  test('is each of the other hosts in turn', () => {
    const app = appWith(wellReading, { hosts: ['a', 'b', 'c', 'd'] })
      .pass(1000)
      .fail(noQuorum)
    const probed = [1, 2, 3, 4].map(() => {
      app.fail(noQuorum).pass(10_000)
      const { probe } = app.state.swarm.polling
      app.happen({ kind: 'probe-failed', requestId: probe?.requestId ?? -1, problem: { kind: 'refused', address: '' } })
      return probe?.host
    })
    assert.deepEqual(probed, [1, 2, 3, 1])
  })
})

describe('a host that fails', () => {
  test('is retried after a pause that grows to ten seconds, and at once when the user presses R', () => {
    const app = appWith(wellReading)
    const pauses = [1, 2, 3, 4, 5, 6].map(() => {
      app.pass(20_000).fail(refused)
      const { link } = app.state.swarm.polling
      return link.kind === 'failed' ? (link.retryAt - app.now) / 1000 : 0
    })
    assert.deepEqual(pauses, [1, 2, 4, 8, 10, 10])
    app.pass(300).asked()
    assert.deepEqual(app.press('R').asked(), ['read 0'])
  })

  test('is replaced by the next host with an event, and used again when it answers', () => {
    const app = appWith(wellReading, TWO).pass(1000)
    app.asked()
    assert.deepEqual(app.fail(refused).asked(), ['unwatch', 'read 1'])
    app.answer(wellReading)
    assert.match(app.journal().join('\n'), /lost the connection to \S+m1\.sock[\s\S]*connected to unix:\/\/\/m2\.sock/)
    assert.ok(app.readNext(wellReading).pass(10_000).asked().includes('probe 0'))
    app.happen({
      kind: 'probe-answered',
      requestId: app.state.swarm.polling.probe?.requestId ?? -1,
      clusterId: 'cluster',
    })
    assert.equal(app.state.swarm.polling.host, 0)
  })

  test('is not replaced by a host of another swarm', () => {
    const app = appWith(wellReading, TWO).pass(1000).fail(refused)
    app.answer({ ...wellReading, info: apiInfo({ Swarm: { Cluster: { ID: 'another' } } }) })
    assert.equal(app.state.swarm.reading?.host, 0)
    const { link } = app.state.swarm.polling
    assert.equal(link.kind === 'failed' && link.problem.kind, 'other-swarm')
  })
})
