import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import type { ApiNode } from '../../../../source/swarm/api/node.ts'
import { buildCluster } from '../../../../source/swarm/cluster/build-cluster.ts'
import type { QuorumAdvice } from '../../../../source/swarm/cluster/cluster.ts'
import {
  canBePromoted,
  findMember,
  listMissingManagers,
  listOldEntries,
} from '../../../../source/swarm/cluster/managers/quorum.ts'
import { readSnapshot } from '../../../../source/swarm/snapshot/snapshot.ts'
import { apiInfo, apiManager, apiNode, apiReading, apiTask, apiTasks, nodeIdOf } from '../../../helpers/builders/api.ts'
import { clusterOf, nodeNamed } from '../../../helpers/builders/cluster.ts'
import { withDescription } from '../../../helpers/builders/placement.ts'

const assess = (nodes: readonly ApiNode[]) => clusterOf({ nodes }).quorum

const adviceFor = (nodes: readonly ApiNode[]) => assess(nodes).advice.map(({ kind }) => kind)

/** `count` managers. The first is the leader, and the last `dead` of them are down. */
const managers = (count: number, dead = 0): readonly ApiNode[] =>
  Array.from({ length: count }, (_, index) =>
    apiManager(`m${index + 1}`, {
      isLeader: index === 0,
      ...(index >= count - dead ? ({ state: 'down', reachability: 'unreachable' } as const) : {}),
    }),
  )

type Row = readonly [
  members: number,
  dead: number,
  majority: number,
  canLose: number,
  advice: readonly QuorumAdvice['kind'][],
]

const TABLE: readonly Row[] = [
  [1, 0, 1, 0, ['single-manager']],
  [2, 0, 2, 0, ['no-tolerance', 'even-managers']],
  [2, 1, 2, -1, ['even-managers', 'down-but-counted']],
  [3, 0, 2, 1, []],
  [3, 1, 2, 0, ['no-tolerance', 'down-but-counted']],
  [3, 2, 2, -1, ['down-but-counted']],
  [4, 0, 3, 1, ['even-managers']],
  [4, 1, 3, 0, ['no-tolerance', 'even-managers', 'down-but-counted']],
  [5, 0, 3, 2, []],
  [5, 1, 3, 1, ['down-but-counted']],
  [5, 2, 3, 0, ['no-tolerance', 'down-but-counted']],
  [6, 0, 4, 2, ['even-managers']],
  [7, 0, 4, 3, []],
  [8, 0, 5, 3, ['too-many-managers']],
  [9, 0, 5, 4, ['too-many-managers']],
  [9, 5, 5, -1, ['too-many-managers', 'down-but-counted']],
]

for (const [members, dead, majority, canLose, advice] of TABLE) {
  test(`${members} managers, ${dead} of them dead: majority ${majority}, can lose ${canLose}`, () => {
    const quorum = assess(managers(members, dead))
    assert.equal(quorum.members.length, members)
    assert.equal(quorum.reachable, members - dead)
    assert.equal(quorum.majority, majority)
    assert.equal(quorum.toleratedLosses, canLose)
    assert.equal(quorum.hasQuorum, canLose >= 0)
    assert.equal(quorum.leader?.name, 'm1')
    assert.deepEqual(
      quorum.advice.map(({ kind }) => kind),
      advice,
    )
  })
}

test('raft members count, not roles: a node being promoted is not a member yet, a node being demoted still is', () => {
  const promoted = apiManager('m4', { reachability: null })
  const demoted = { ...apiManager('m5'), Spec: { Role: 'worker' } }
  const quorum = assess([...managers(3), promoted, demoted, apiNode({ name: 'w1' })])
  assert.deepEqual(
    quorum.members.map(({ name }) => name),
    ['m1', 'm2', 'm3', 'm5'],
  )
  assert.deepEqual(quorum.unjoinedManagers, [{ nodeId: 'node-m4', name: 'm4' }])
})

test('a manager that was just killed is unreachable, but not down yet', () => {
  const quorum = assess([...managers(2), apiManager('m3', { reachability: 'unreachable' })])
  assert.equal(quorum.toleratedLosses, 0)
  assert.deepEqual(quorum.members[2]?.isDown, false)
  assert.deepEqual(
    quorum.advice.map(({ kind }) => kind),
    ['no-tolerance'],
  )
})

const inZones = (...zones: readonly string[]) =>
  zones.map((zone, index) => apiManager(`m${index + 1}`, { isLeader: index === 0, labels: { zone } }))

const ZONES: readonly (readonly [zones: readonly string[], loses: string | null])[] = [
  [['a', 'b', 'c'], null],
  [['a', 'a', 'b'], 'a'],
  [['a', 'a', 'a'], 'a'],
  [['a', 'a', 'b', 'b', 'c'], null],
  [['a', 'b', 'b', 'b', 'c'], 'b'],
  [['a', 'a', 'a', 'b', 'b', 'c', 'c'], null],
]

for (const [zones, loses] of ZONES) {
  test(`managers in zones ${zones.join(' ')}: losing ${loses ?? 'any one'} ${loses ? 'loses' : 'keeps'} the quorum`, () => {
    const advice = assess(inZones(...zones)).advice.find(({ kind }) => kind === 'one-zone')
    assert.equal(advice?.kind === 'one-zone' ? advice.zone : null, loses)
  })
}

test('zone advice lists the managers of each zone, and stays the same while a manager is unreachable', () => {
  const [m1, m2] = inZones('a', 'a')
  const m3 = apiManager('m3', { reachability: 'unreachable', labels: { zone: 'b' } })
  assert.ok(m1 && m2)
  assert.deepEqual(assess([m1, m2, m3]).advice.at(-1), {
    kind: 'one-zone',
    zone: 'a',
    zones: [
      { zone: 'a', names: ['m1', 'm2'] },
      { zone: 'b', names: ['m3'] },
    ],
    move: null,
  })
})

test('no zone advice if a zone is unknown, or if no manager may fail anyway', () => {
  assert.deepEqual(adviceFor([...inZones('a', 'a'), apiManager('m3')]), [])
  assert.deepEqual(adviceFor(inZones('a')), ['single-manager'])
  assert.deepEqual(adviceFor(inZones('a', 'a')), ['no-tolerance', 'even-managers'])
})

test('the zone is a label of the node or of its engine', () => {
  const zoneOf = (overrides: Parameters<typeof apiManager>[1]) => assess([apiManager('m1', overrides)]).members[0]?.zone
  assert.equal(zoneOf({ labels: { datacenter: 'fra', zone: 'fra-1' } }), 'fra-1')
  assert.equal(zoneOf({ labels: { 'topology.kubernetes.io/zone': 'b' }, engineLabels: { zone: 'a' } }), 'b')
  assert.equal(zoneOf({ engineLabels: { dc: 'fra' } }), 'fra')
  assert.equal(zoneOf({ labels: { rack: '7' } }), '')
})

test('with a configured zone label, other labels are ignored', () => {
  const labels = { zone: 'a', 'example.com/hall': '7' }
  const zoneOf = (zoneLabel: string) => {
    const snapshot = readSnapshot(apiReading({ nodes: [apiManager('m1', { labels })] }))
    return buildCluster(snapshot, { zoneLabel }).quorum.members[0]?.zone
  }
  assert.equal(zoneOf('example.com/hall'), '7')
  assert.equal(zoneOf('rack'), '')
  assert.equal(zoneOf(''), 'a')
})

test('the advice never demotes the connected manager', () => {
  for (const [connected, demoted] of [
    ['m1', 'm4'],
    ['m4', 'm3'],
  ]) {
    const info = { ...apiInfo(), Swarm: { ...apiInfo().Swarm, NodeID: nodeIdOf(connected) } }
    const change = clusterOf({ info, nodes: managers(4) }).quorum.recommendedChange
    assert.deepEqual([change.kind, ...change.nodes.map(({ name }) => name)], ['demote', demoted])
  }
})

const worker = (name, fields = {}) => apiNode({ name, ...fields })
const inZone = (name, zone) => worker(name, { labels: { zone } })
const namesOf = nodes => nodes.map(({ name }) => name)

/** The entry of a manager that has left. Its machine has the address 10.0.0.3. */
const oldEntry = (fields = {}) =>
  apiManager('m3', { id: 'old', address: '10.0.0.3', state: 'down', reachability: 'unreachable', ...fields })
const newEntry = (fields = {}) => worker('m3', { id: 'new', address: '10.0.0.3', createdAgoMs: 1000, ...fields })

describe('a manager without a vote', () => {
  for (const [hasJoinedAgain, reason, old, newer] of [
    [true, 'a newer manager has its raft address', oldEntry(), newEntry({ name: 'renamed', role: 'manager' })],
    [true, 'a newer worker has its hostname and address', oldEntry(), newEntry()],
    [false, 'it is not down', oldEntry({ state: 'ready' }), newEntry()],
    [false, 'that worker is older', oldEntry({ createdAgoMs: 1 }), newEntry()],
    [false, 'that worker has only its address, as behind a NAT', oldEntry(), newEntry({ name: 'w1' })],
    [false, 'that worker has only its hostname', oldEntry(), newEntry({ address: '10.0.0.4' })],
  ]) {
    test(`has ${hasJoinedAgain ? '' : 'not '}joined again if ${reason}`, () => {
      const quorum = assess([...managers(2), old, newer])
      const member = findMember(quorum, 'old')
      assert.equal(member.successor?.nodeId, hasJoinedAgain ? 'new' : undefined)
      assert.deepEqual(
        [listOldEntries(quorum), listMissingManagers(quorum)],
        hasJoinedAgain ? [[member], []] : [[], [member]],
      )
    })
  }

  test('that has joined again comes before the number of managers and their zones', () => {
    const labels = { zone: 'a' }
    const quorum = assess([...inZones('a', 'a'), oldEntry({ labels }), newEntry({ role: 'manager', labels })])
    assert.deepEqual(
      quorum.advice.map(({ kind }) => kind),
      ['no-tolerance', 'down-but-counted'],
    )
    assert.deepEqual([quorum.recommendedChange.kind, quorum.recommendedChange.nodes[0].nodeId], ['restore', 'old'])
  })
})

test('an empty zone label does not hide the next one', () => {
  assert.equal(assess([apiManager('m1', { labels: { zone: '', dc: 'fra' } })]).members[0].zone, 'fra')
})

test('zones with as many managers are listed by name', () => {
  const { zones } = assess(inZones('c', 'b', 'd', 'a', 'a', 'a', 'a')).advice.at(-1)
  assert.deepEqual(
    zones.map(({ zone }) => zone),
    ['a', 'b', 'c', 'd'],
  )
})

describe('a node', () => {
  const rejections = [1, 2].map(slot => {
    const error = 'cannot create a swarm scoped network when swarm is not active'
    return apiTask({ service: 'api', slot, node: 'w1', state: 'rejected', error })
  })
  for (const [expected, reason, node, tasks = []] of [
    [true, 'is an active worker', worker('w1')],
    [false, 'is being promoted', apiManager('w1', { reachability: null })],
    [false, 'is being demoted', { ...apiManager('w1'), Spec: worker('w1').Spec }],
    [false, 'is down', worker('w1', { state: 'down' })],
    [false, 'is drained', worker('w1', { availability: 'drain' })],
    [false, 'runs Windows', withDescription(worker('w1'), { Platform: { OS: 'windows' } })],
    [false, 'has a stopped agent', worker('w1'), rejections],
  ]) {
    test(`can${expected ? '' : 'not'} be promoted if it ${reason}`, () =>
      assert.equal(canBePromoted(nodeNamed(clusterOf({ nodes: [node], tasks }), 'w1')), expected))
  }
})

describe('the recommended change', () => {
  const [w1, w2, w3] = ['w1', 'w2', 'w3'].map(name => worker(name))
  const unjoined = apiManager('m9', { reachability: null })
  for (const [expected, situation, nodes, tasks = []] of [
    ['nothing', 'three managers', [...managers(3), w1]],
    ['nothing', 'a lost quorum', managers(3, 2)],
    ['restore m3', 'a manager that is down, before one that has not joined', [...managers(3, 1), unjoined]],
    ['restore m9', 'a manager that has not joined', [...managers(2), unjoined, w1]],
    ['join 1', 'one manager with one worker', [...managers(1), w1]],
    ['promote w1 w2', 'one manager with three workers', [...managers(1), w3, w2, w1]],
    ['join 1', 'two managers', managers(2)],
    ['promote w2', 'two managers, if w1 has more tasks', [...managers(2), w1, w2], apiTasks('api', ['w1'])],
    ['promote w2', 'two managers in the zone of w1', [...inZones('a', 'a'), inZone('w1', 'a'), inZone('w2', 'b')]],
    ['demote m2', 'four managers, two of them in one zone', inZones('a', 'a', 'b', 'c')],
    ['demote m8 m9', 'nine managers', managers(9)],
    [
      'demote m2',
      'eight managers, if m2 is down',
      managers(8).with(1, apiManager('m2', { reachability: 'unreachable' })),
    ],
  ]) {
    test(`is ${expected} for ${situation}`, () => {
      const change = clusterOf({ nodes, tasks }).quorum.recommendedChange
      const words = change === null ? ['nothing'] : [change.kind, change.count ?? namesOf(change.nodes)]
      assert.equal(words.flat().join(' '), expected)
    })
  }
})

describe('a manager of a crowded zone', () => {
  const findMove = nodes => assess(nodes).advice.find(({ kind }) => kind === 'one-zone').move

  for (const [zone, expected, reason] of [
    ['c', ['w1', 'm2'], 'is replaced by a worker in a zone without managers'],
    ['b', null, 'is not replaced by a worker whose zone would be crowded then'],
    ['a', null, 'is not replaced by a worker in the same zone'],
    ['', null, 'is not replaced by a worker in an unknown zone'],
  ]) {
    test(reason, () => {
      const move = findMove([...inZones('a', 'a', 'b'), inZone('w1', zone)])
      assert.deepEqual(move && namesOf([move.promoted, move.demoted]), expected)
    })
  }

  test('is not replaced if it is the leader or the connected one', () => {
    const nodes = [
      apiManager('m1', { labels: { zone: 'a' } }),
      apiManager('m2', { labels: { zone: 'a' }, isLeader: true }),
      apiManager('m3', { labels: { zone: 'b' } }),
    ]
    assert.equal(findMove([...nodes, inZone('w1', 'c')]), null)
  })
})
