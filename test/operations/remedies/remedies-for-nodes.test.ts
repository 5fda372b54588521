import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import type { ApiNode } from '../../../source/swarm/api/node.ts'
import { apiManager, apiNode } from '../../helpers/builders/api.ts'
import { clusterOf, reportAdvice } from '../../helpers/builders/cluster.ts'
import { type ReportedSwarm, reportedCluster } from '../../helpers/builders/reported-swarm.ts'
import { REPORTED_SWARMS } from '../../helpers/builders/reported-swarms.ts'
import { listRemedies } from './list-remedies.ts'

/** `zones`: one letter for each node; left out for nodes without a zone. */
const managers = (count: number, zones = ''): readonly ApiNode[] =>
  Array.from({ length: count }, (_, index) =>
    apiManager(`m${index + 1}`, {
      isLeader: index === 0,
      labels: zones === '' ? {} : { zone: zones.charAt(index) },
    }),
  )
const workers = (count: number, zones = ''): readonly ApiNode[] =>
  Array.from({ length: count }, (_, index) =>
    apiNode({ name: `w${index + 1}`, labels: zones === '' ? {} : { zone: zones.charAt(index) } }),
  )

const unreachable = apiManager('m3', { reachability: 'unreachable', state: 'down' })

describe('the commands for 3, 5 or 7 managers', () => {
  const cases: readonly (readonly [name: string, nodes: readonly ApiNode[], commands: readonly string[]])[] = [
    ['one manager and three workers', [...managers(1), ...workers(3)], ['docker node promote w1 w2']],
    ['one manager and one worker', [...managers(1), ...workers(1)], ['docker swarm join-token worker']],
    ['two managers and a worker', [...managers(2), ...workers(1)], ['docker node promote w1']],
    ['two managers without workers', managers(2), ['docker swarm join-token manager']],
    ['four managers and a worker', [...managers(4), ...workers(1)], ['docker node promote w1']],
    [
      'four managers and a drained worker',
      [...managers(4), apiNode({ name: 'w1', availability: 'drain' })],
      ['docker node demote m4'],
    ],
    ['seven managers', managers(7), []],
    ['eight managers and a worker', [...managers(8), ...workers(1)], ['docker node demote m8']],
    ['nine managers, with four in one zone', managers(9, 'abcabcaba'), ['docker node demote m8 m9']],
    [
      'two managers, with a worker in a third zone',
      [...managers(2, 'ab'), ...workers(3, 'abc')],
      ['docker node promote w3'],
    ],
    [
      'three managers, with two in one zone and a worker in a third zone',
      [...managers(3, 'aab'), ...workers(2, 'ac')],
      ['docker node promote w2'],
    ],
    ['three managers in two zones', [...managers(3, 'aab'), ...workers(2, 'ab')], ['docker swarm join-token manager']],
    ['three managers, with one unreachable', [...managers(2), unreachable, ...workers(2)], ['docker node demote m3']],
  ]
  for (const [name, nodes, commands] of cases) {
    test(name, () => {
      const reports = reportAdvice(clusterOf({ nodes })).filter(({ subjects }) => subjects[0]?.kind === 'managers')
      assert.deepEqual([...new Set(reports.flatMap(advice => advice.commands))], commands)
    })
  }

  test('five of twelve managers are demoted, but neither the leader nor the connected manager', () => {
    const [advice] = reportAdvice(reportedCluster(REPORTED_SWARMS['twelve-managers']))
    assert.deepEqual(advice?.commands, ['docker node demote m8 m9 m10 m11 m12'])
  })
})

const adviceOn = (name: string, mock: ReportedSwarm) =>
  reportAdvice(reportedCluster(mock)).find(({ subjects }) => subjects.some(subject => subject.name === name))

test('more managers are suggested unless a member is unreachable', () => {
  assert.deepEqual(listRemedies('single-manager', { nodes: [...managers(1), ...workers(2)] }), [
    'promote: docker node promote w1 w2',
  ])
  assert.deepEqual(listRemedies('single-manager', { nodes: managers(1) }), [
    'Add 2 more machines as managers: docker swarm join-token manager',
  ])
  assert.deepEqual(listRemedies('single-manager', { nodes: [...managers(1), ...workers(1)] }), [
    'Add another machine as a worker, then promote two workers: docker swarm join-token worker',
  ])
  assert.deepEqual(listRemedies('no-tolerance', { nodes: [...managers(2), unreachable, ...workers(2)] }), [
    'Bring m3 back: ',
    'demote: docker node demote m3',
    'promote: ',
  ])
})

test('a node that is down may be running behind a firewall', () => {
  const [start, check] = listRemedies('node-down', { nodes: [...managers(3), apiNode({ name: 'w1', state: 'down' })] })
  assert.match(start, /^Start w1's machine/)
  assert.match(check, /^If the machine is on, read the log of its engine, and check port 2377/)
})

test('a manager that answers but is listed as Down gets its old address again', () => {
  const mock = REPORTED_SWARMS['moved-network']
  const advice = adviceOn('office', mock)
  assert.equal(advice?.text, 'office answers, but the swarm lists it as Down')
  assert.match(advice?.why ?? '', /still use 192\.168\.0\.46; its engine reports 192\.168\.1\.46/)
  assert.deepEqual(advice?.helps, ['Give office the address 192.168.0.46 again; it can keep 192.168.1.46 as well'])
  const all = reportAdvice(reportedCluster(mock)).flatMap(({ helps: texts, commands }) => [...texts, ...commands])
  assert.doesNotMatch(all.join('\n'), /start its machine|node (demote|rm|promote)|join-token/)
})

test('a manager with a new address is demoted and joins again', () => {
  const advice = adviceOn('m3', REPORTED_SWARMS['manager-at-new-address'])
  assert.equal(advice?.text, 'Manager m3 has a new address: 10.0.0.53')
  assert.deepEqual(advice?.commands, ['docker node demote m3'])
})

test('a manager with a new address is not demoted while the quorum is lost', () => {
  const moved = {
    ...apiManager('m3', { address: '10.0.0.53', reachability: 'unreachable' }),
    ManagerStatus: { Reachability: 'unreachable', Addr: '10.0.0.3:2377' },
  }
  assert.deepEqual(listRemedies('manager-moved', { nodes: [...managers(1), moved] }), [
    'Give m3 its old address again; it can keep 10.0.0.53 as well: ',
    'Nothing can be changed without a quorum: bring back m3 (1 of 2 managers can be reached): ',
  ])
})
