import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import type { MachineAction } from '../../source/swarm/api/simulation.ts'
import { serviceSpec, simulatedSwarm } from '../helpers/simulated-swarm.ts'
import { listNodes, secondsUntil } from '../helpers/simulator/list-nodes.ts'
import { members, type SwarmMembership } from '../helpers/simulator/membership.ts'

const LOCKED =
  'Swarm is encrypted and needs to be unlocked before it can be used. Please use "docker swarm unlock" to unlock it.'

test('autolock creates an unlock key and changes nothing else', () => {
  const swarm = members({ managers: 1, workers: 0 })
  assert.equal(unlockKeyOf(swarm), '')
  enableAutolock(swarm)
  assert.match(unlockKeyOf(swarm), /^SWMKEY-1-[A-Za-z0-9+/]{43}$/)
  assert.deepEqual(swarm.table(), ['node1 ready manager leader'])
})

test('a restarted manager stays locked until it receives the key', () => {
  const swarm = members({ managers: 3, workers: 0 })
  enableAutolock(swarm)
  const key = unlockKeyOf(swarm)
  swarm.strike('node3', 'kill')
  swarm.wait(20)
  swarm.strike('node3', 'start')
  swarm.wait(20)
  const { LocalNodeState, NodeID, Error: problem } = swarm.info('node3')
  assert.deepEqual([LocalNodeState, NodeID, problem], ['locked', '', LOCKED])
  assert.deepEqual(swarm.ask('node3', 'GET', '/nodes'), { status: 503, text: LOCKED, seconds: 0 })
  assert.match(swarm.leave('node3').text, /^Swarm is encrypted and locked\. Please unlock it first or use `--force`/)
  assert.match(swarm.init('node3', { ForceNewCluster: true }).text, /Worker nodes can't be used/)
  assert.equal(swarm.info('node3').LocalNodeState, 'locked')
  assert.equal(swarm.table()[2], 'node3 down manager unreachable')

  const wrong = 'swarm could not be unlocked: invalid key provided'
  assert.deepEqual(tryUnlock(swarm, 'node3', `SWMKEY-1-${'A'.repeat(43)}`), [401, wrong])
  assert.deepEqual(tryUnlock(swarm, 'node3', 'sesame'), [400, 'invalid key string'])
  assert.equal(swarm.ask('node3', 'POST', '/swarm/unlock', { UnlockKey: key }).status, 200)
  swarm.wait(10)
  assert.equal(swarm.table()[2], 'node3 ready manager reachable')
  assert.equal(swarm.info('node3').LocalNodeState, 'active')
})

/** The answers are those of Engine 28.5.2. */
describe('with autolock, a forced new cluster', () => {
  const FORCE = { ForceNewCluster: true }
  const REFUSED = { status: 503, text: LOCKED, seconds: 0 }

  function forceWithoutQuorum() {
    const swarm = members({ managers: 3, workers: 0 })
    enableAutolock(swarm)
    swarm.create(serviceSpec('web', { replicas: 'global' }))
    swarm.wait(10)
    const [key, token] = [unlockKeyOf(swarm), swarm.token('worker')]
    for (const name of ['node2', 'node3']) swarm.strike(name, 'kill')
    swarm.wait(30)
    assert.deepEqual(swarm.init('node1', FORCE), REFUSED)
    return { swarm, key, token }
  }

  function restart(swarm, name) {
    swarm.strike(name, 'stop')
    swarm.strike(name, 'start')
    swarm.wait(10)
  }

  test('is refused, and the engine reports no swarm while its containers run', () => {
    const { swarm, key } = forceWithoutQuorum()
    assert.equal(swarm.info('node1').LocalNodeState, 'inactive')
    assert.equal(swarm.call('GET', '/containers/json', undefined, 'node1').value.length, 1)
    assert.match(String(tryUnlock(swarm, 'node1', key)[1]), /Use "docker swarm init"/)
    assert.equal(swarm.leave('node1', true).text, 'This node is not part of a swarm')
  })

  test('keeps the swarm for a restart, and the unlock waits for a second manager', () => {
    const { swarm, key } = forceWithoutQuorum()
    assert.deepEqual(swarm.init('node1', FORCE), REFUSED)
    restart(swarm, 'node1')
    assert.partialDeepStrictEqual(swarm.info('node1'), { LocalNodeState: 'locked', NodeAddr: '10.0.1.1' })
    swarm.strike('node2', 'start')
    const unlock = swarm.begin('POST', '/swarm/unlock', { UnlockKey: key }, 'node1')
    swarm.wait(10)
    assert.equal(unlock(), null)
    assert.equal(tryUnlock(swarm, 'node2', key)[0], 200)
    swarm.wait(30)
    assert.equal(unlock()?.status, 200)
    assert.equal(swarm.call('GET', '/services').value.length, 1)
  })

  for (const change of ['init', 'join']) {
    test(`loses the swarm with the next ${change}, which fails too`, () => {
      const { swarm, token } = forceWithoutQuorum()
      assert.deepEqual(change === 'init' ? swarm.init('node1') : swarm.join('node1', token), REFUSED)
      restart(swarm, 'node1')
      assert.equal(swarm.info('node1').LocalNodeState, 'inactive')
      assert.equal(swarm.init('node1').status, 200)
    })
  }
})

test('only a locked manager can be unlocked', () => {
  const swarm = members({ managers: 1, workers: 1, strangers: 1 })
  assert.deepEqual(tryUnlock(swarm, 'node1', 'any'), [409, 'swarm is not locked'])
  assert.match(String(tryUnlock(swarm, 'node2', 'any')[1]), /Worker nodes can't be used/)
  assert.match(String(tryUnlock(swarm, 'node3', 'any')[1]), /Use "docker swarm init"/)
})

test('the unlock key can be rotated, and is removed with the lock', () => {
  const swarm = members({ managers: 1, workers: 0 })
  enableAutolock(swarm)
  const first = unlockKeyOf(swarm)
  enableAutolock(swarm, 'rotateManagerUnlockKey=true')
  assert.notEqual(unlockKeyOf(swarm), first)
  updateSwarm(swarm, { EncryptionConfig: { AutoLockManagers: false } })
  assert.equal(unlockKeyOf(swarm), '')
})

test('each join token is rotated separately, and the old one is immediately invalid', () => {
  const swarm = members({ managers: 1, workers: 0, strangers: 1 })
  const [worker, manager] = [swarm.token('worker'), swarm.token('manager')]
  updateSwarm(swarm, {}, 'rotateWorkerToken=true')
  assert.notEqual(swarm.token('worker'), worker)
  assert.equal(swarm.token('worker').slice(0, 60), worker.slice(0, 60))
  assert.equal(swarm.token('manager'), manager)
  assert.equal(swarm.join('node2', worker).status, 400)
  assert.equal(swarm.join('node2', swarm.token('worker')).status, 200)
})

test('an update of the swarm sets missing fields to zero', () => {
  const swarm = members({ managers: 1, workers: 0 })
  const events = swarm.listen('/events')
  assert.equal(swarm.ask('node1', 'POST', `/swarm/update?version=${versionOf(swarm)}`, {}).status, 200)
  const { Spec } = swarm.call('GET', '/swarm').value as { Spec: object }
  assert.deepEqual(Spec, {
    Name: 'default',
    Labels: {},
    Orchestration: { TaskHistoryRetentionLimit: 0 },
    Raft: { KeepOldSnapshots: 0, ElectionTick: 0, HeartbeatTick: 0 },
    Dispatcher: {},
    CAConfig: {},
    TaskDefaults: {},
    EncryptionConfig: { AutoLockManagers: false },
  })
  assert.deepEqual(events().events, [])
})

test('invalid updates of the swarm are refused', () => {
  const swarm = members({ managers: 1, workers: 0 })
  const version = versionOf(swarm)
  const cases: readonly (readonly [string, object, number, string])[] = [
    ['', {}, 400, `invalid swarm version '': strconv.ParseUint: parsing "": invalid syntax`],
    [`version=${version + 1}`, {}, 500, 'rpc error: code = Unknown desc = update out of sequence'],
    [`version=${version}`, { Name: 'mine' }, 400, 'swarm spec must be named "default"'],
    [
      `version=${version}`,
      { CAConfig: { NodeCertExpiry: 60e9 } },
      400,
      'rpc error: code = InvalidArgument desc = minimum certificate expiry time is: 1h0m0s',
    ],
    [`version=${version}&rotateWorkerToken=perhaps`, {}, 400, 'invalid value for rotateWorkerToken: perhaps'],
  ]
  for (const [query, body, status, text] of cases) {
    assert.deepEqual(swarm.ask('node1', 'POST', `/swarm/update?${query}`, body), { status, text, seconds: 0 }, text)
  }
  assert.equal(versionOf(swarm), version)
})

test('certificates are renewed between 50 % and 80 % of their lifetime, with two updates of the node', () => {
  const swarm = members({ managers: 1, workers: 1 })
  const days = 24 * 60 * 60
  const versions = () => swarm.nodes().map(({ Version }) => Version?.Index)
  const before = versions()
  swarm.wait(45 * days - 1)
  assert.deepEqual(versions(), before)
  const events = swarm.listen('/events?filters={"type":["node"]}')
  swarm.wait(27 * days + 2)
  assert.equal(events().events.length, 4)
  assert.ok(versions().every((version, index) => (version ?? 0) > (before[index] ?? 0)))
})

function unlockKeyOf(swarm: SwarmMembership): string {
  return (swarm.call('GET', '/swarm/unlockkey').value as { UnlockKey: string }).UnlockKey
}

function enableAutolock(swarm: SwarmMembership, query = ''): void {
  updateSwarm(swarm, { EncryptionConfig: { AutoLockManagers: true } }, query)
}

function updateSwarm(swarm: SwarmMembership, spec: object, query = ''): void {
  const { Spec } = swarm.call('GET', '/swarm').value as { Spec: object }
  const path = `/swarm/update?version=${versionOf(swarm)}&${query}`
  assert.equal(swarm.ask('node1', 'POST', path, { ...Spec, ...spec }).status, 200)
}

function versionOf(swarm: SwarmMembership): number {
  return (swarm.call('GET', '/swarm').value as { Version: { Index: number } }).Version.Index
}

function tryUnlock(swarm: SwarmMembership, machine: string, UnlockKey: string): readonly unknown[] {
  const { status, text } = swarm.ask(machine, 'POST', '/swarm/unlock', { UnlockKey })
  return [status, text]
}

test('an impossible machine action is refused in one sentence', () => {
  const { simulator } = simulatedSwarm({ managers: 1, workers: 1 })
  const change = (machine: string, action: MachineAction) => simulator.inject({ kind: 'machine', machine, action })
  assert.equal(change('node9', 'kill'), 'Unknown machine node9: use one of node1, node2')
  assert.equal(change('constructor', 'kill'), 'Unknown machine constructor: use one of node1, node2')
  assert.equal(change('node2', 'start'), 'node2 is already on')
  assert.equal(change('node2', 'heal'), 'node2 is not cut off')
  assert.equal(change('node2', 'cut'), null)
  assert.equal(change('node2', 'cut'), 'node2 is already cut off')
  for (const action of ['kill', 'poweroff', 'stop'] as const) {
    assert.equal(change('node2', action), null)
    assert.equal(change('node2', action), 'node2 is already off')
    assert.equal(change('node2', 'start'), null)
    assert.equal(change('node2', 'start'), 'node2 is already starting')
  }
})

test('a leader notices a refused connection immediately, and an unanswered one after its timeout', () => {
  for (const [action, from, to] of [
    ['kill', 0, 0.3],
    ['stop', 0, 0.3],
    ['poweroff', 2, 2.6],
    ['cut', 2, 2.6],
  ] as const) {
    const swarm = simulatedSwarm()
    swarm.strike('node2', action)
    const wait = secondsUntil(swarm, () => listNodes(swarm).node2 === 'ready unreachable')
    assert.ok(wait >= from && wait <= to, `${action}: ${wait} s`)
  }
})

test('a killed manager is ready and reachable again as soon as its engine answers: after 4 to 6.5 s', () => {
  const swarm = simulatedSwarm()
  swarm.strike('node2', 'kill')
  swarm.pass(30_000)
  swarm.strike('node2', 'start')
  const ping = swarm.begin('GET', '/_ping', undefined, 'node2')
  const wait = secondsUntil(swarm, () => ping() !== null)
  assert.ok(wait >= 4 && wait <= 6.7, `${wait} s`)
  assert.equal(listNodes(swarm, 'node2').node2, 'ready reachable')
})

test('tasks of a quickly restarted machine fail with exit code 255 and are replaced on the same node', () => {
  const swarm = simulatedSwarm({ managers: 1, workers: 1 })
  swarm.changeNode('node1', { Availability: 'drain' })
  swarm.create(serviceSpec('web'))
  swarm.pass(10_000)
  swarm.strike('node2', 'kill')
  swarm.pass(2_000)
  swarm.strike('node2', 'start')
  swarm.pass(20_000)
  const rows = swarm
    .tasks('web')
    .map(({ DesiredState, Status }) => `${DesiredState}/${Status?.State} ${Status?.Err ?? ''}`)
  assert.deepEqual(rows.toSorted(), ['running/running ', 'shutdown/failed task: non-zero exit (255)'])
})

test('a manager of a locked swarm waits for the key after its start', () => {
  const swarm = simulatedSwarm()
  const cluster = swarm.call('GET', '/swarm').value as { Version: { Index: number }; Spec: object }
  const spec = { ...cluster.Spec, EncryptionConfig: { AutoLockManagers: true } }
  assert.equal(swarm.call('POST', `/swarm/update?version=${cluster.Version.Index}`, spec).status, 200)
  const { UnlockKey } = swarm.call('GET', '/swarm/unlockkey').value as { UnlockKey: string }
  swarm.strike('node2', 'kill')
  swarm.pass(20_000)
  swarm.strike('node2', 'start')
  swarm.pass(10_000)
  assert.equal(swarm.call('GET', '/nodes', undefined, 'node2').status, 503)
  assert.equal(listNodes(swarm).node2, 'down unreachable')

  const unlock = swarm.begin('POST', '/swarm/unlock', { UnlockKey }, 'node2')
  swarm.pass(10_000)
  assert.equal(unlock()?.status, 200)
  assert.equal(listNodes(swarm, 'node2').node2, 'ready reachable')
})
