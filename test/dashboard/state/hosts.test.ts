import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { bannerRow } from '../../../source/dashboard/frame/connection-text.ts'
import { withSwarm } from '../../../source/dashboard/state/change-state.ts'
import { findReadingSource, listUsableHosts } from '../../../source/dashboard/state/hosts.ts'
import type { ConnectionSettings } from '../../../source/swarm/connection/connection-settings.ts'
import type { EngineProblem } from '../../../source/swarm/connection/engine-problem.ts'
import { apiInfo, nodeIdOf } from '../../helpers/builders/api.ts'
import { wellReading } from '../../helpers/builders/cluster.ts'
import { App, appWith, placeOfContext } from '../../helpers/dashboard/app.ts'

const refused: EngineProblem = { kind: 'refused', address: 'm1:2376' }
const noLeader: EngineProblem = { kind: 'no-leader', how: 'quorum', detail: '' }

const [M1, M2, FOUND, OTHER] = ['tcp://m1:2376', 'tcp://m2:2376', 'tcp://10.0.0.2:2376', 'tcp://10.0.0.3:2376']
const CONNECTION: ConnectionSettings = {
  source: { kind: 'engine', name: M1 },
  hosts: [M1, FOUND, OTHER],
  namedHostCount: 1,
  usableHosts: [0, 1, 2],
}

/** A program with one named host and two discovered ones. */
const appWithDiscoveredHosts = (connection: Partial<ConnectionSettings> = {}): App => {
  const app = appWith(wellReading, { hosts: [M1] }).happen({
    kind: 'hosts-found',
    connection: { ...CONNECTION, ...connection },
  })
  app.pass(1000).asked()
  return app
}

const readingOfCluster = (clusterId: string) => ({
  ...wellReading,
  info: apiInfo({ Swarm: { Cluster: { ID: clusterId } } }),
})

const answerProbe = (app: App, clusterId = 'cluster') =>
  app.happen({ kind: 'probe-answered', requestId: app.state.swarm.polling.probe?.requestId ?? -1, clusterId })

const banner = (app: App) => (bannerRow(app.state) ?? []).map(({ text }) => text).join('')

describe('the name of the swarm in reports', () => {
  const nameAfterFailure = (connection: Partial<ConnectionSettings>) =>
    findReadingSource(new App(connection).pass(0).fail(refused).answer(wellReading).state).name

  test('is the host that gave the reading', () => {
    assert.equal(nameAfterFailure({ source: { kind: 'engine', name: M1 }, hosts: [M1, M2] }), M2)
  })

  test('is the docker context with that host', () => {
    const source = { kind: 'engine', name: `prod (${M1})`, context: 'prod' } as const
    const app = appWith(wellReading, { source, hosts: [M1] })
    assert.equal(findReadingSource(app.state).name, `prod (${M1})`)
    app.happen({ kind: 'hosts-found', connection: { ...CONNECTION, source } }).pass(1000)
    app.fail(refused)
    assert.equal(findReadingSource(app.state).name, `prod (${M1})`)
    app.answer(wellReading)
    assert.equal(findReadingSource(app.state).name, `prod (${FOUND})`)
  })

  test('is the name of a simulation, whichever machine answers', () => {
    assert.equal(nameAfterFailure({ source: { kind: 'simulator', name: 'rack' }, hosts: [M1, M2] }), 'rack')
  })
})

describe('discovered hosts', () => {
  test('are searched again only when the list of managers changes, without the manager in use', () => {
    const app = appWith(wellReading, { hosts: [M1] })
    const effects = () => app.effects.splice(0).filter(({ kind }) => kind === 'find-hosts')
    app.state = withSwarm(app.state, { polling: { ...app.state.swarm.polling, knownManagers: '' } })
    app.readNext(wellReading)
    const managers = ['2', '3'].map(digit => ({
      hostname: `m${digit}`,
      hasUniqueHostname: true,
      address: `10.0.0.${digit}:2377`,
    }))
    assert.deepEqual(effects(), [{ kind: 'find-hosts', host: 0, isSimulated: false, managers }])
    assert.deepEqual(app.readNext(wellReading) && effects(), [])
    const [, ...others] = wellReading.nodes ?? []
    app.readNext({ ...wellReading, nodes: others.filter(({ ID }) => ID !== nodeIdOf('m2')) })
    assert.deepEqual(effects(), [{ kind: 'find-hosts', host: 0, isSimulated: false, managers: managers.slice(1) }])
  })

  test('are tried after each named host has failed, and then in turn with them', () => {
    const app = appWithDiscoveredHosts({ hosts: [M1, M2, FOUND, OTHER], namedHostCount: 2, usableHosts: [0, 1, 2, 3] })
    const triedHosts = [1, 2, 3, 4, 5, 6].map(() => {
      app.fail(refused).pass(10_000)
      return app.state.swarm.polling.host
    })
    assert.deepEqual(triedHosts, [1, 2, 3, 0, 1, 2])
  })

  test('are tried at once, are shown in the banner, and are left as soon as the named host works', () => {
    const app = appWithDiscoveredHosts()
    assert.deepEqual(app.fail(refused).asked(), ['unwatch', 'read 1'])
    app.answer(wellReading).asked()
    assert.match(
      banner(app),
      /^connected to tcp:\/\/10\.0\.0\.2:2376, another manager, instead of tcp:\/\/m1:2376: Connection refused: m1:2376/,
    )
    assert.ok(app.readNext(wellReading).pass(10_000).asked().includes('probe 0'))
    assert.equal(answerProbe(app).answer(wellReading).state.swarm.reading?.host, 0)
    assert.equal(banner(app), '')
  })

  test('are in use while each named host is probed in turn', () => {
    const app = appWithDiscoveredHosts({ hosts: [M1, M2, FOUND], namedHostCount: 2, usableHosts: [0, 1, 2] })
      .fail(refused)
      .fail(refused)
    app.answer(wellReading)
    const probed = [1, 2, 3].map(() => {
      app.pass(10_000).answer(wellReading)
      const { probe } = app.state.swarm.polling
      app.happen({ kind: 'probe-failed', requestId: probe?.requestId ?? -1, problem: { kind: 'refused', address: '' } })
      return probe?.host
    })
    assert.deepEqual(probed, [1, 0, 1])
    app.pass(1000).asked()
    assert.deepEqual(
      app
        .fail(refused)
        .asked()
        .filter(effect => effect.startsWith('read')),
      ['read 0'],
    )
  })

  for (const clusterId of ['another', '']) {
    test(`of a cluster with the ID "${clusterId}" are not used, even if they gave readings before`, () => {
      const app = appWithDiscoveredHosts().fail(refused).answer(readingOfCluster(clusterId))
      assert.deepEqual([app.state.swarm.reading?.host, app.state.swarm.polling.host], [0, 2])
      app.answer(wellReading).readNext(readingOfCluster(clusterId))
      assert.equal(app.state.swarm.reading?.cluster.snapshot.clusterId, 'cluster')
      assert.deepEqual([app.state.swarm.polling.link.kind, app.state.swarm.polling.host], ['failed', 0])
    })
  }

  test('are asked only for readings until they have given one', () => {
    const app = appWithDiscoveredHosts().press(':').type('secrets').press('enter')
    app.fail(refused).fail(noLeader).asked()
    const effects = app.pass(3000).fail(noLeader).pass(30_000).asked()
    assert.equal(app.state.swarm.polling.link.kind, 'no-leader')
    assert.deepEqual(
      effects.filter(effect => effect.startsWith('fetch')),
      [],
    )
  })

  test('are not probed in a short election, but in a long one', () => {
    const app = appWithDiscoveredHosts().fail(noLeader)
    assert.deepEqual(
      app
        .pass(5000)
        .fail(noLeader)
        .asked()
        .filter(effect => effect.startsWith('probe')),
      [],
    )
    assert.ok(app.pass(5000).asked().includes('probe 1'))
    assert.equal(answerProbe(app, 'another').state.swarm.polling.host, 0)
    app.fail(noLeader).pass(10_000)
    assert.equal(answerProbe(app).state.swarm.polling.host, 2)
  })

  test('that also fail do not hide why the named host failed', () => {
    const app = appWithDiscoveredHosts().fail(refused).fail({ kind: 'refused', address: FOUND })
    assert.match(banner(app), /Connection refused: m1:2376[^·]*$/)
    app.fail({ kind: 'unreachable', address: OTHER, detail: 'waited 4 s' })
    assert.match(banner(app), /Connection refused: m1:2376.* · can't use m2 \(Connection refused.* or m3 \(no answer\)/)
  })

  test('are dropped when the docker context changes', () => {
    const app = appWithDiscoveredHosts().fail(refused).answer(wellReading).press(':').type('ctx prod').press('enter')
    const { contextChange } = app.state.ui
    const requestId = contextChange?.kind === 'under-way' ? contextChange.requestId : -1
    app
      .happen({ kind: 'context-changed', requestId, connection: placeOfContext('prod') })
      .pass(0)
      .fail(refused)
    assert.deepEqual([app.state.swarm.polling.host, listUsableHosts(app.state.settings)], [0, [0]])
    assert.equal(app.answer(readingOfCluster('another')).state.swarm.polling.host, 0)
  })

  test('that are no longer managers are not tried', () => {
    const app = appWithDiscoveredHosts({ usableHosts: [0, 2] })
    assert.deepEqual(app.fail(refused).asked(), ['unwatch', 'read 2'])
  })
})
