import assert from 'node:assert/strict'
import { test } from 'node:test'
import { MINUTE_MS } from '../../../../source/basics/time-units.ts'
import { nodeFacts } from '../../../../source/dashboard/screens/node/node-facts.ts'
import { withSwarm } from '../../../../source/dashboard/state/change-state.ts'
import type { ApiReading } from '../../../../source/swarm/api/info.ts'
import { apiManager, apiNode, apiService, apiTask, NOW, nodeIdOf, serviceIdOf } from '../../../helpers/builders/api.ts'
import { troubledReading } from '../../../helpers/builders/readings.ts'
import type { StateChange } from '../../../helpers/builders/state.ts'
import { stateOf } from '../../../helpers/builders/state.ts'
import { appWith } from '../../../helpers/dashboard/app.ts'
import { answered, linesOf, textsUnder } from '../../../helpers/rendering/fact-lines.ts'

const factsOf = (name: string, reading: Partial<ApiReading>, change: StateChange = {}) =>
  nodeFacts(stateOf({ reading, view: { screen: { kind: 'node', ref: { kind: 'node', id: nodeIdOf(name) } } }, change }))

test('the page of a manager that is down shows the reason and the age of each state', () => {
  const facts = factsOf('m3', troubledReading)
  assert.deepEqual(textsUnder(facts, 'state'), ['Down: heartbeat failure  for at least 60 min'])
  assert.deepEqual(textsUnder(facts, 'role'), ['✗ manager, unreachable  for at least 2 min'])
  assert.deepEqual(textsUnder(facts, 'raft address'), ['10.0.0.3:2377'])
  assert.deepEqual(textsUnder(facts, 'zone'), ['b'])
})

test('a node that was down before the first reading has an age, and its running tasks are in an unknown state', () => {
  const nodes = [
    apiManager('m1', { isLeader: true }),
    apiNode({ name: 'w1', state: 'down', message: 'heartbeat failure', updatedAgoMs: 50 * MINUTE_MS }),
  ]
  const tasks = [
    apiTask({ service: 'api', slot: 1, node: 'w1' }),
    apiTask({ service: 'api', slot: 2, node: 'w1', state: 'failed' }),
  ]
  const app = appWith({ nodes, services: [apiService({ name: 'api' })], tasks })
  const view = { screen: { kind: 'node', ref: { kind: 'node', id: nodeIdOf('w1') } } } as const
  const facts = nodeFacts(
    stateOf({ reading: { nodes, tasks }, view, change: { taskHistory: app.state.swarm.taskHistory } }),
  )
  assert.deepEqual(textsUnder(facts, 'state'), ['Down: heartbeat failure  for at least 50 min'])
  assert.deepEqual(textsUnder(facts, 'tasks'), ['1 unknown, 1 failed'])
})

test('the age of a leader counts from the start of its leadership, not of its reachability', () => {
  const leader = { nodeId: nodeIdOf('m1'), since: NOW - 5 * MINUTE_MS, isExact: true }
  const state = stateOf({
    reading: troubledReading,
    view: { screen: { kind: 'node', ref: { kind: 'node', id: nodeIdOf('m1') } } },
  })
  const facts = nodeFacts(withSwarm(state, { statusTimes: { ...state.swarm.statusTimes, leader } }))
  assert.deepEqual(textsUnder(facts, 'role'), ['★ Leader  for at least 5 min'])
})

test('a drained node shows how many tasks are left on it', () => {
  const nodes = [apiManager('m1', { isLeader: true }), apiNode({ name: 'w1', availability: 'drain' })]
  const stopping = apiTask({ service: 'api', slot: 1, node: 'w1', desired: 'shutdown' })
  const gone = apiTask({ service: 'api', slot: 1, node: 'w1', state: 'shutdown', createdAgoMs: MINUTE_MS })
  assert.match(
    textsUnder(factsOf('w1', { nodes, tasks: [stopping, gone] }), 'availability').join(),
    /^Draining, 1 stopping/,
  )
  assert.deepEqual(textsUnder(factsOf('w1', { nodes, tasks: [gone] }), 'drained'), ['no tasks left'])
  assert.deepEqual(textsUnder(factsOf('m1', { nodes, tasks: [gone] }), 'drained'), [])
  const nextRun = apiTask({ service: 'backup', slot: 1, node: 'w1', state: 'ready', desired: 'ready' })
  assert.deepEqual(textsUnder(factsOf('w1', { nodes, tasks: [nextRun] }), 'drained'), [
    'nothing runs; 1 task to be moved later',
  ])
})

test('reserved and free resources are shown, including generic resources', () => {
  const GenericResources = [{ DiscreteResourceSpec: { Kind: 'gpu', Value: 4 } }]
  const resources = { NanoCPUs: 2e9, MemoryBytes: 4 * 2 ** 30, GenericResources }
  const oneGpu = { DiscreteResourceSpec: { Kind: 'gpu', Value: 1 } }
  const reservations = { NanoCPUs: 5e8, MemoryBytes: 2 ** 30, GenericResources: [oneGpu] }
  const reading = {
    nodes: [apiManager('m1', { isLeader: true, resources })],
    services: [apiService({ name: 'api', reservations })],
    tasks: [
      apiTask({ service: 'api', slot: 1, node: 'm1', reservations }),
      apiTask({ service: 'api', slot: 2, node: 'm1', reservations }),
      apiTask({ service: 'api', slot: 3, node: 'm1', reservations, state: 'failed' }),
    ],
  }
  const facts = factsOf('m1', reading)
  assert.deepEqual(textsUnder(facts, 'CPU reserved'), ['[50]  50%  1 of 2  1 free'])
  assert.deepEqual(textsUnder(facts, 'memory reserved'), ['[50]  50%  2 GiB of 4 GiB  2 GiB free'])
  assert.deepEqual(textsUnder(facts, 'gpu reserved'), ['[50]  50%  2 of 4  2 free'])
  assert.deepEqual(textsUnder(facts, 'tasks'), ['2 running, 1 failed'])
})

test('a node can have more reserved than its total, and a new node has no total yet', () => {
  const reservations = { NanoCPUs: 3e9 }
  const tasks = [apiTask({ service: 'api', slot: 1, node: 'm1', reservations })]
  const reading = { nodes: [apiManager('m1', { isLeader: true }), { ID: nodeIdOf('new') }], tasks }
  assert.deepEqual(textsUnder(factsOf('m1', reading), 'CPU reserved'), ['[100] 150%  3 of 2  1 over'])
  const newNode = factsOf('new', reading)
  assert.deepEqual(textsUnder(newNode, 'hostname'), ['unknown'])
  assert.deepEqual(textsUnder(newNode, 'CPU reserved'), ['0, total unknown'])
  assert.deepEqual(textsUnder(newNode, 'joined'), ['unknown'])
})

test('services that can run only on this node are listed and open their pages', () => {
  const services = [
    apiService({ name: 'db', constraints: ['node.hostname == W1'] }),
    apiService({ name: 'web', constraints: ['node.role==worker'] }),
    apiService({ name: 'odd', constraints: ['no constraint'] }),
  ]
  const facts = factsOf('w1', { nodes: [apiManager('m1', { isLeader: true }), apiNode({ name: 'w1' })], services })
  assert.deepEqual(textsUnder(facts, 'pinned here'), ['db  node.hostname==W1'])
  const [pinned] = facts.filter(({ label }) => label === 'pinned here')
  assert.deepEqual(pinned?.opens, { kind: 'service', ref: { kind: 'service', id: serviceIdOf('db') } })
})

test('a service that two constraints pin to the node has two lines with different IDs', () => {
  const constraints = [`node.id==${nodeIdOf('w1')}`, 'node.hostname==w1']
  const services = [apiService({ name: 'db', constraints })]
  const facts = factsOf('w1', { nodes: [apiManager('m1', { isLeader: true }), apiNode({ name: 'w1' })], services })
  const ids = facts.map(({ id }) => id)
  assert.equal(textsUnder(facts, 'pinned here').length, 2)
  assert.equal(new Set(ids).size, ids.length)
})

test('a label with a secret name is masked, on the screen and in copies', () => {
  const labels = { 'registry-password': 'hunter2', zone: 'a' }
  const facts = factsOf('w1', { nodes: [apiManager('m1', { isLeader: true }), apiNode({ name: 'w1', labels })] })
  const text = JSON.stringify(facts)
  assert.ok(!text.includes('hunter2') && text.includes('registry-password=•••') && text.includes('zone=a'))
})

test('plugins and the certificate issuer are loaded separately', () => {
  const reading = { nodes: [apiManager('m1', { isLeader: true })] }
  const ref = { kind: 'node', id: nodeIdOf('m1') } as const
  assert.deepEqual(textsUnder(factsOf('m1', reading), 'plugins'), ['loading…'])
  const value = {
    Description: {
      Engine: {
        Plugins: [
          { Type: 'Volume', Name: 'local' },
          { Type: 'Network', Name: 'bridge' },
          { Type: 'Volume', Name: 'nfs' },
        ],
      },
      TLSInfo: { CertIssuerSubject: 'MBMxETAPBgNVBAMTCHN3YXJtLWNh' },
    },
  }
  const facts = factsOf('m1', reading, { resources: answered(ref, value) })
  assert.deepEqual(textsUnder(facts, 'volume plugins'), ['local, nfs'])
  assert.deepEqual(textsUnder(facts, 'network plugins'), ['bridge'])
  assert.deepEqual(textsUnder(facts, 'TLS issuer'), ['swarm-ca'])
})

test('every line of the page has a unique ID', () => {
  const labels = { state: 'x', 'heading Tasks': 'y', ID: '', __proto__: 'z' }
  const nodes = [apiManager('m1', { isLeader: true, labels, engineLabels: { state: 'x' } })]
  const facts = factsOf('m1', { nodes })
  assert.equal(new Set(facts.map(({ id }) => id)).size, facts.length)
  assert.ok(linesOf(facts).includes('ID: (no value)'))
})

test('the page is empty for a removed node and before the first reading', () => {
  assert.deepEqual(factsOf('gone', troubledReading), [])
  assert.deepEqual(nodeFacts(stateOf({ reading: null })), [])
})
