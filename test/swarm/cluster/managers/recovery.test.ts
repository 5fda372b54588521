import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import type { ApiNode } from '../../../../source/swarm/api/node.ts'
import {
  findForcedCluster,
  listRecoverySteps,
  suggestRecovery,
} from '../../../../source/swarm/cluster/managers/recovery.ts'
import { apiInfo, apiManager, apiNode, nodeIdOf } from '../../../helpers/builders/api.ts'
import { clusterOf } from '../../../helpers/builders/cluster.ts'

const managers = (count: number, unreachable: readonly string[] = []) =>
  clusterOf({
    nodes: [
      ...Array.from({ length: count }, (_, index) => {
        const name = `m${index + 1}`
        const reachability = unreachable.includes(name) ? 'unreachable' : 'reachable'
        return apiManager(name, { isLeader: index === 0, reachability, address: `10.0.0.${index + 1}` })
      }),
      apiNode({ name: 'w1' }),
    ],
  })

const namesIn = (recovery: ReturnType<typeof suggestRecovery>) => ({
  up: recovery.up.map(({ name }) => name),
  missing: recovery.missing.map(({ name }) => name),
  neededCount: recovery.neededCount,
})

test('of three managers that were all reachable, two are missing and one has to return', () => {
  const [m1, m2, m3] = [1, 2, 3].map(index => ({ name: `m${index}`, address: `10.0.0.${index}` }))
  assert.deepEqual(suggestRecovery(managers(3)), {
    members: 3,
    majority: 2,
    up: [m1],
    missing: [m2, m3],
    left: [],
    neededCount: 1,
    survivor: m1,
    otherManagers: [m2, m3],
    autolock: 'off',
    locked: [],
    command: 'docker swarm init --force-new-cluster --advertise-addr 10.0.0.1',
  })
})

test('a manager that was already unreachable counts as missing too', () => {
  assert.deepEqual(namesIn(suggestRecovery(managers(3, ['m3']))), { up: ['m1'], missing: ['m2', 'm3'], neededCount: 1 })
})

test('a reading without a quorum shows which managers run', () => {
  const recovery = suggestRecovery(managers(5, ['m3', 'm4', 'm5']))
  assert.deepEqual(namesIn(recovery), { up: ['m1', 'm2'], missing: ['m3', 'm4', 'm5'], neededCount: 1 })
})

test('the current state of the machines takes precedence over the last reading', () => {
  const upIds = ['m2', 'm4'].map(nodeIdOf)
  const recovery = suggestRecovery(managers(5, ['m2']), { survivorId: nodeIdOf('m4'), upIds })
  assert.deepEqual(namesIn(recovery), { up: ['m2', 'm4'], missing: ['m1', 'm3', 'm5'], neededCount: 1 })
  assert.equal(recovery.survivor?.name, 'm4')
})

test('of five managers that were all reachable, two have to return', () => {
  assert.equal(suggestRecovery(managers(5)).neededCount, 2)
})

test('if the engine of the last reading does not answer, there is no survivor and the address is a placeholder', () => {
  const recovery = suggestRecovery(managers(3), { survivorId: null })
  assert.equal(recovery.survivor, null)
  assert.deepEqual(namesIn(recovery), { up: [], missing: ['m1', 'm2', 'm3'], neededCount: 2 })
  assert.match(recovery.command, /--advertise-addr ADDRESS$/)
})

test('the command contains the address without its port, and never a text that is not an address', () => {
  const commandFor = (address: string) =>
    suggestRecovery(
      clusterOf({
        info: apiInfo({ Swarm: { NodeID: nodeIdOf('m1'), NodeAddr: '' } }),
        nodes: [{ ...apiManager('m1'), ManagerStatus: { Leader: true, Reachability: 'reachable', Addr: address } }],
      }),
    ).command.replace(/^.*--advertise-addr /, '')
  assert.equal(commandFor('10.0.0.1:2377'), '10.0.0.1')
  assert.equal(commandFor('[fd00::1]:2377'), 'fd00::1')
  assert.equal(commandFor('10.0.0.1; rm -rf /'), 'ADDRESS')
})

/** A node with the role `manager` that is not a raft member. */
const outside = (name: string, state: 'ready' | 'down' | 'unknown' = 'down'): ApiNode =>
  apiManager(name, { reachability: null, state })

const m1 = apiManager('m1', { isLeader: true })
const three = [m1, apiManager('m2'), apiManager('m3'), apiNode({ name: 'w1' })]
const forced = [apiManager('m1', { isLeader: true }), outside('m2'), outside('m3'), apiNode({ name: 'w1' })]

const findForcedBetween = (before: readonly ApiNode[], after: readonly ApiNode[]) =>
  findForcedCluster(clusterOf({ nodes: before }), clusterOf({ nodes: after }))

describe('a forced new cluster', () => {
  test('is detected if one raft member is left and the others are managers only by their role', () => {
    assert.deepEqual(findForcedBetween(three, forced), {
      survivor: { nodeId: nodeIdOf('m1'), name: 'm1' },
      lost: ['m2', 'm3'].map(name => ({ nodeId: nodeIdOf(name), name })),
    })
  })

  const CASES: readonly [what: string, before: readonly ApiNode[], after: readonly ApiNode[]][] = [
    ['an unchanged swarm', three, three],
    ['an unchanged single manager', [m1], [m1]],
    ['the demotion of a second manager', [m1, apiManager('m2')], [m1, apiNode({ name: 'm2' })]],
    ['the removal of a second manager', [m1, apiManager('m2')], [m1]],
    ['a promotion that is not complete yet', [m1], [m1, outside('w1')]],
    ['a swarm without managers', three, [apiNode({ name: 'w1' })]],
    [
      'a single manager that was not a member before',
      three,
      [apiManager('w1', { isLeader: true }), outside('m1'), outside('m2')],
    ],
  ]
  for (const [what, before, after] of CASES) {
    test(`is not ${what}`, () => assert.equal(findForcedBetween(before, after), null))
  }
})

describe('the remaining steps after a forced new cluster', () => {
  const lost = { survivor: { nodeId: nodeIdOf('m1'), name: 'm1' }, lost: [{ nodeId: nodeIdOf('m2'), name: 'm2' }] }
  const steps = (...nodes: readonly ApiNode[]) =>
    listRecoverySteps(lost, clusterOf({ nodes })).map(({ isDone, text }) => `${isDone ? 'x' : ' '} ${text}`)
  const findNodeStep = (node: ApiNode | null) => steps(m1, ...(node === null ? [] : [node]))[1]

  test('an old manager is done if it is a manager again, a worker or removed', () => {
    assert.equal(
      findNodeStep(outside('m2')),
      '  m2 is down: start it (it becomes a manager again), or remove it and its labels with docker node rm',
    )
    assert.equal(findNodeStep(outside('m2', 'unknown')), '  Waiting until m2 is Ready or Down')
    assert.equal(
      findNodeStep(outside('m2', 'ready')),
      '  m2 is back and joins the managers automatically in about a minute',
    )
    assert.equal(
      findNodeStep(apiNode({ name: 'm2', state: 'down' })),
      '  m2 is down: start it, or remove it and its labels with docker node rm',
    )
    assert.equal(findNodeStep(apiManager('m2')), 'x m2 is a manager again')
    assert.equal(findNodeStep(apiNode({ name: 'm2' })), 'x m2 is a worker now')
    assert.equal(findNodeStep(null), 'x m2 is removed')
  })

  test('the number of managers must be odd, and one of them may fail', () => {
    const managers = (...namesIn: readonly string[]) =>
      namesIn.map(name => apiManager(name, { isLeader: name === 'm1' }))
    const workers = ['w1', 'w2', 'w3'].map(name => apiNode({ name }))
    assert.equal(steps(m1, ...workers).at(-1), '  1 manager, can lose 0: promote 2 workers; :doctor suggests which')
    assert.equal(
      steps(...managers('m1', 'm2'), ...workers).at(-1),
      '  2 managers, can lose 0: promote 1 worker; :doctor suggests which',
    )
    assert.equal(steps(m1).at(-1), '  1 manager, can lose 0: join more managers, see docker swarm join-token manager')
    assert.equal(steps(...managers('m1', 'm2', 'm3')).at(-1), 'x 3 managers, can lose 1')
    assert.equal(
      steps(...managers('m1', 'm2', 'm3', 'm4'), ...workers).at(-1),
      '  4 managers, can lose 1: promote 1 worker; :doctor suggests which',
    )
    assert.equal(
      steps(...managers('m1', 'm2'), apiManager('m3', { reachability: 'unreachable' })).at(-1),
      '  3 managers, can lose 0: bring back m3, or promote a replacement',
    )
  })

  test('the leader is done while there is one', () => {
    assert.equal(steps(m1)[0], 'x m1 is the leader')
    assert.equal(steps(apiManager('m1'))[0], '  no leader yet')
  })
})
