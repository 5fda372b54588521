import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { rebindKeys } from '../../../../source/cli/configuration/rebind-keys.ts'
import { activeKeyGroups } from '../../../../source/dashboard/features/navigation/active-keys.ts'
import { KEY_ACTIONS } from '../../../../source/dashboard/input/key-actions.ts'
import { diagnosisOf } from '../../../../source/dashboard/screens/doctor/diagnosis.ts'
import { selectedId } from '../../../../source/dashboard/screens/registry.ts'
import type { ApiReading } from '../../../../source/swarm/api/info.ts'
import {
  apiManager,
  apiNode,
  apiService,
  apiTask,
  apiTasks,
  nodeIdOf,
  serviceIdOf,
} from '../../../helpers/builders/api.ts'
import { wellReading } from '../../../helpers/builders/cluster.ts'
import { troubledReading } from '../../../helpers/builders/readings.ts'
import { type App, appWith } from '../../../helpers/dashboard/app.ts'
import { frameOf } from '../../../helpers/rendering/frame.tsx'
import { rowsOf } from '../../../helpers/rendering/panel-rows.ts'

const reserved = { MemoryBytes: 2 ** 20 }
const drained = (name: string) => apiNode({ name, availability: 'drain' })
const managers = ['m1', 'm2', 'm3'].map((name, index) => apiManager(name, { isLeader: index === 0 }))
const service = apiService({ name: 'api', replicas: 3, status: [3, 3], reservations: reserved })
const healthy: Partial<ApiReading> = { ...wellReading, services: [service], tasks: apiTasks('api', ['m1', 'm2', 'm3']) }
const oneDrained: Partial<ApiReading> = { ...healthy, nodes: [...managers, drained('w1'), apiNode({ name: 'w2' })] }
const twoDrained: Partial<ApiReading> = { ...healthy, nodes: [...managers, drained('w1'), drained('w2')] }

const openDoctor = (fields: Partial<ApiReading>): App => appWith(fields).press(':').type('doctor').press('enter')
const select = (app: App, id: string): App => {
  while (selectedId(app.state, 'doctor') !== id) app.press('down')
  return app
}
const rows = (app: App): readonly string[] =>
  rowsOf(app.state, 'doctor').map(
    ({ finding, subject, isPart }) => `${isPart ? '  ' : ''}${finding.kind} ${subject?.name ?? '…'}`,
  )

test('the diagnosis stays the same list until the swarm changes', () => {
  const app = openDoctor(oneDrained)
  const first = diagnosisOf(app.state)
  assert.equal(diagnosisOf(app.press('down').pass(100).state), first)
  assert.equal(diagnosisOf(app.readNext(oneDrained).state), first)
  assert.notEqual(diagnosisOf(app.readNext(wellReading).state), first)
})

describe('a network without free addresses', () => {
  const full = {
    Id: 'tiny',
    Name: 'tiny',
    Driver: 'overlay',
    Scope: 'swarm',
    IPAM: { Config: [{ Subnet: '10.0.1.0/24' }] },
    Status: { IPAM: { Subnets: { '10.0.1.0/24': { DynamicIPsAvailable: 0 } } } },
  }
  const answerNetworks = (app: App): App => {
    const requestId = app.state.swarm.resources.networks?.requestId ?? -1
    return app.happen({ kind: 'fetched', key: 'networks', requestId, value: [full] })
  }

  test('is found on every screen, because the networks are read once a minute', () => {
    const app = appWith(healthy).pass(0)
    const requestTime = () => app.state.swarm.resources.networks?.requestedAt
    assert.deepEqual(
      diagnosisOf(answerNetworks(app).state).map(({ kind }) => kind),
      ['few-addresses'],
    )
    const first = requestTime()
    app.readNext(healthy).pass(50_000).readNext(healthy)
    assert.equal(requestTime(), first)
    app.pass(10_000)
    assert.notEqual(requestTime(), first)
  })

  test('is not searched for without a leader, unless the list of networks is open', () => {
    const app = answerNetworks(appWith(healthy).pass(0))
    const requestTime = () => app.state.swarm.resources.networks?.requestedAt
    const first = requestTime()
    app.pass(1000).fail({ kind: 'no-leader', how: 'quorum', detail: '' }).pass(70_000)
    assert.equal(requestTime(), first)
    app.press(':').type('networks').press('enter').pass(0)
    assert.notEqual(requestTime(), first)
  })

  test('is opened with Enter, which shows the list of networks', () => {
    const app = answerNetworks(openDoctor(healthy).pass(0))
    assert.deepEqual(rows(app), ['few-addresses tiny'])
    assert.deepEqual(app.press('enter').view.screen, { kind: 'networks' })
  })
})

const titleOf = (app: App): string | undefined => app.state.swarm.operations.question?.question.title

describe('a key on a finding', () => {
  test('Enter opens the node, and node keys act on it', () => {
    const app = openDoctor(oneDrained)
    assert.deepEqual(rows(app), ['node-drained w1'])
    assert.ok(activeKeyGroups(app.state).includes('node'))
    app.press('a')
    assert.equal(titleOf(app), 'Activate w1?')
    app.consider().press('n', 'enter')
    assert.deepEqual(app.view.screen, { kind: 'node', ref: { kind: 'node', id: nodeIdOf('w1') } })
    assert.deepEqual(rows(app.press('esc')), ['node-drained w1'])
  })

  test('Enter expands and collapses a finding about several nodes', () => {
    const app = openDoctor(twoDrained)
    assert.deepEqual(rows(app), ['node-drained …'])
    app.press('a')
    assert.equal(titleOf(app), undefined)
    assert.match(app.notice, /^a activates a node. Go to the nodes with 2 first.$/)
    assert.deepEqual(rows(app.press('enter')), ['node-drained …', '  node-drained w1', '  node-drained w2'])
    app.press('down', 'down', 'a')
    assert.equal(titleOf(app), 'Activate w2?')
    app.consider().press('n', 'up', 'up', 'enter')
    assert.deepEqual(rows(app), ['node-drained …'])
  })

  test('an operation on several marked nodes asks one question', () => {
    const app = openDoctor(twoDrained).press('enter', 'down', 'space', 'space', 'a')
    assert.equal(titleOf(app), 'Activate w1 and w2?')
    const bothMarked = openDoctor(twoDrained).press('space', 'enter', 'down', 'a')
    assert.equal(titleOf(bothMarked), 'Activate w1 and w2?', 'the row of both stands for both')
  })

  test('Enter on a finding about the managers opens the list of nodes', () => {
    const app = openDoctor({ nodes: managers.slice(0, 2) })
    assert.deepEqual(app.press('enter').view.screen, { kind: 'nodes' })
  })

  test('service keys act on the service, and open its log, its document and its history', () => {
    const fields = {
      ...healthy,
      services: [apiService({ name: 'api', replicas: 2 })],
      tasks: apiTasks('api', ['w1', 'w1']),
    }
    assert.deepEqual(rows(openDoctor(fields)), ['idle-node …', 'all-on-one-node api'])
    const app = openDoctor(fields).press('down', 'f')
    assert.equal(titleOf(app), 'Force update api?')
    assert.deepEqual(openDoctor(fields).press('down', 'l').view.screen, {
      kind: 'logs',
      ref: { kind: 'service', id: serviceIdOf('api') },
    })
    assert.deepEqual(openDoctor(fields).press('down', 'i').view.screen, {
      kind: 'inspect',
      ref: { kind: 'service', id: serviceIdOf('api') },
    })
    assert.deepEqual(openDoctor(fields).press('down', 't').view.screen, {
      kind: 'lanes',
      ref: { kind: 'service', id: serviceIdOf('api') },
    })
    assert.equal(openDoctor(fields).press('down', 'w').view.screen.kind, 'slot')
  })

  test('w on a pending slot explains why it is not running', () => {
    const app = select(openDoctor(troubledReading), `pending ${serviceIdOf('api')} 0`)
    assert.deepEqual(app.press('w').view.screen, {
      kind: 'slot',
      ref: { kind: 'slot', serviceId: serviceIdOf('api'), slot: '3' },
    })
    assert.equal(app.view.focus, 'story')
  })

  test('Enter on a finding about several slots opens their service', () => {
    const pending = [1, 2].map(slot => apiTask({ service: 'api', slot, state: 'pending', error: 'full' }))
    const app = openDoctor({ ...healthy, services: [apiService({ name: 'api', replicas: 2 })], tasks: pending })
    assert.deepEqual(rows(app), ['pending api'])
    assert.deepEqual(app.press('enter').view.screen, {
      kind: 'service',
      ref: { kind: 'service', id: serviceIdOf('api') },
    })
  })
})

test('if the selected finding disappears, the next one is selected and a notice says so', () => {
  const app = openDoctor({
    ...oneDrained,
    nodes: [...managers, drained('w1'), apiNode({ name: 'w2', availability: 'pause' })],
  })
  assert.deepEqual(rows(app), ['node-drained w1', 'node-paused w2'])
  app.press('up', 'tab').readNext({
    ...oneDrained,
    nodes: [...managers, apiNode({ name: 'w1' }), apiNode({ name: 'w2', availability: 'pause' })],
  })
  assert.equal(selectedId(app.state, 'doctor'), 'node-paused')
  assert.equal(app.view.focus, 'doctor')
  assert.match(app.notice, /is gone/)
})

describe("the tip for an idle node has the user's key", () => {
  const reading = {
    nodes: [...managers, apiNode({ name: 'w1' })],
    services: [apiService({ name: 'api', replicas: 6, reservations: reserved })],
    tasks: apiTasks('api', ['m1', 'm1', 'm2', 'm2', 'm3', 'm3']),
  }
  test('also with a single manager', () => {
    const nodes = [...managers.slice(0, 1), ...['m2', 'm3', 'w1'].map(name => apiNode({ name }))]
    assert.match(/Tip: .*/.exec(frameOf(appWith({ ...reading, nodes }).state))?.[0] ?? '', /w1 is idle/)
  })

  for (const [keys, tip, remedy] of [
    [['B'], 'press B to rebalance', '\\(B\\)'],
    [['Z'], 'press Z to rebalance', '\\(Z\\)'],
    [[], 'type :rebalance', ' '],
  ] as const) {
    test(tip, () => {
      const app = appWith(reading, { bindings: rebindKeys(KEY_ACTIONS, { rebalance: keys }) })
      assert.match(frameOf(app.state), new RegExp(`Tip: w1 is idle; ${tip}`))
      assert.match(
        frameOf(app.press(':').type('doctor').press('enter').state),
        new RegExp(`▸ See which.*:rebalance ${remedy}`),
      )
      for (const key of keys) assert.equal(app.press(key).view.screen.kind, 'rebalance')
    })
  }
})

test('a filter by node finds the findings about this node', () => {
  const app = openDoctor(troubledReading).press('/').type('node:w1').press('enter')
  assert.deepEqual(rows(app), ['node-drained w1'])
})

test('sorting keeps the nodes of a finding below it', () => {
  const app = openDoctor({
    ...twoDrained,
    nodes: [...(twoDrained.nodes ?? []), apiNode({ name: 'w3', availability: 'pause' })],
  })
  app.press('enter', 'o', 'o', 'O')
  assert.deepEqual(rows(app), ['node-paused w3', 'node-drained …', '  node-drained w1', '  node-drained w2'])
})
