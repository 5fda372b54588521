import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import type { ApiReading } from '../../source/swarm/api/info.ts'
import { createNoLeaderReport, createStatusReport, findExitCode } from '../../source/swarm/status-report.ts'
import { apiInfo, apiManager, apiNode, apiService, apiTask, apiTasks } from '../helpers/builders/api.ts'
import { clusterOf, problemsIn, wellReading } from '../helpers/builders/cluster.ts'

const TIME = '2026-11-21T12:00:00.000Z'
const source = { kind: 'engine', name: 'unix:///var/run/docker.sock' } as const

const report = (overrides: Parameters<typeof clusterOf>[0]) =>
  createStatusReport({
    cluster: clusterOf(overrides),
    problems: problemsIn(clusterOf(overrides)),
    source,
    time: TIME,
    advice: [],
  })

test('a report contains the quorum, nodes, services and problems', () => {
  const nodes = [
    apiManager('m1', { isLeader: true }),
    apiManager('m2'),
    apiManager('m3', { reachability: 'unreachable', state: 'down', message: 'heartbeat failure' }),
    apiNode({ name: 'w1', availability: 'drain' }),
  ]
  const services = [apiService({ name: 'api', replicas: 2, update: { State: 'completed' } })]
  assert.deepEqual(report({ nodes, services, tasks: apiTasks('api', ['m1', 'm2']) }), {
    time: TIME,
    source: { kind: 'engine', name: 'unix:///var/run/docker.sock' },
    verdict: 'degraded',
    quorum: { managers: 3, reachable: 2, majority: 2, canLose: 0, leader: 'm1' },
    nodes: [
      {
        hostname: 'm1',
        role: 'manager',
        status: 'ready',
        availability: 'active',
        managerStatus: 'leader',
        tasks: 1,
        stopping: 0,
        unknown: 0,
      },
      {
        hostname: 'm2',
        role: 'manager',
        status: 'ready',
        availability: 'active',
        managerStatus: 'reachable',
        tasks: 1,
        stopping: 0,
        unknown: 0,
      },
      {
        hostname: 'm3',
        role: 'manager',
        status: 'down',
        availability: 'active',
        managerStatus: 'unreachable',
        tasks: 0,
        stopping: 0,
        unknown: 0,
      },
      {
        hostname: 'w1',
        role: 'worker',
        status: 'ready',
        availability: 'drain',
        managerStatus: null,
        tasks: 0,
        stopping: 0,
        unknown: 0,
      },
    ],
    services: [
      {
        name: 'api',
        mode: 'replicated',
        kind: 'server',
        running: 2,
        stopping: 0,
        desired: 2,
        completed: null,
        update: 'completed',
      },
    ],
    problems: [
      {
        severity: 'degraded',
        object: 'node m3',
        kinds: ['manager-down'],
        text: 'm3 is down and unreachable: heartbeat failure',
      },
      {
        severity: 'advice',
        object: 'quorum',
        kinds: ['no-tolerance'],
        text: "If one more manager fails, you can't change the swarm",
      },
      {
        severity: 'advice',
        object: 'quorum',
        kinds: ['down-but-counted'],
        text: 'm3 is down but counts toward the majority until you demote it',
      },
    ],
    advice: [],
  })
})

test('the exit code is 0 for healthy, 1 for degraded, 2 for critical and 3 without a reading', () => {
  const services = [apiService({ name: 'api', replicas: 4 })]
  assert.equal(findExitCode(report(wellReading)), 0)
  assert.equal(findExitCode(report({ ...wellReading, services })), 1)
  assert.equal(findExitCode(report({ ...wellReading, services, tasks: [] })), 2)
  assert.equal(findExitCode(null), 3)
})

test('advice does not change the exit code 0', () => {
  const single = report({})
  assert.deepEqual(
    single.problems.map(({ severity }) => severity),
    ['advice'],
  )
  assert.equal(findExitCode(single), 0)
})

test('without a leader, the exit code is 2 and the number of managers is the last known one', () => {
  const lost = createNoLeaderReport({ source, time: TIME, remoteManagers: 3, detail: 'too few managers are online' })
  assert.equal(findExitCode(lost), 2)
  assert.deepEqual(lost, {
    time: TIME,
    source,
    verdict: 'critical',
    quorum: { managers: 3, reachable: null, majority: 2, canLose: null, leader: null },
    nodes: [],
    services: [],
    problems: [
      {
        severity: 'critical',
        object: 'quorum',
        kinds: ['no-leader'],
        text: 'The swarm has no leader: too few managers are online',
      },
    ],
    advice: [],
  })
})

test('without a leader, the number of managers can be unknown', () => {
  const { quorum, problems } = createNoLeaderReport({ source, time: TIME })
  assert.deepEqual(quorum, { managers: null, reachable: null, majority: null, canLose: null, leader: null })
  assert.deepEqual(problems, [
    { severity: 'critical', object: 'quorum', kinds: ['no-leader'], text: 'The swarm has no leader' },
  ])
})

/** Scripts match both. */
describe('the kinds and the text of a problem', () => {
  const managers = (count: number, overrides: Parameters<typeof apiManager>[1] = {}) =>
    Array.from({ length: count }, (_, index) => apiManager(`m${index + 1}`, { isLeader: index === 0, ...overrides }))
  const three = managers(3)
  const web = (replicas: number) => [apiService({ name: 'web', replicas })]
  const noNode = apiTask({ service: 'web', slot: 2, state: 'pending', error: 'no suitable node' })
  const updated = (State: string, Message: string) => ({
    nodes: three,
    services: [apiService({ name: 'web', update: { State, Message } })],
    tasks: apiTasks('web', ['m1']),
  })
  const away = { state: 'down', reachability: 'unreachable' } as const

  const cases: readonly (readonly [name: string, overrides: Partial<ApiReading>, texts: readonly string[]])[] = [
    [
      'no quorum',
      { nodes: [...managers(1), apiManager('m2', { reachability: 'unreachable' })] },
      [
        'quorum-lost: The leader reaches 1 of 2 managers, and 2 are needed',
        'manager-unreachable: Manager m2 is unreachable',
        'even-managers: 2 managers are no safer than 1. Use an odd number',
      ],
    ],
    [
      'one manager',
      { nodes: managers(1) },
      ["single-manager: Only one manager. If it fails, you can't change the swarm"],
    ],
    [
      'no manager can be lost',
      { nodes: [...managers(2), apiManager('m3', away)] },
      [
        'manager-down: m3 is down and unreachable',
        "no-tolerance: If one more manager fails, you can't change the swarm",
        'down-but-counted: m3 is down but counts toward the majority until you demote it',
      ],
    ],
    [
      'an even number of managers',
      { nodes: managers(4) },
      ['even-managers: 4 managers are no safer than 3. Use an odd number'],
    ],
    ['too many managers', { nodes: managers(9) }, ['too-many-managers: 9 managers make changes slower than 7 do']],
    [
      'a zone with too many managers',
      { nodes: managers(3, { labels: { zone: 'a' } }) },
      ["one-zone: If zone a fails, you can't change the swarm: 3 of 3 managers are there"],
    ],
    [
      'a node that is down',
      { nodes: [...three, apiNode({ name: 'w1', state: 'down', message: 'heartbeat failure' })] },
      ['node-down: w1 is down: heartbeat failure'],
    ],
    [
      'a node that answers and is listed as Down',
      {
        info: apiInfo({ Swarm: { NodeAddr: '10.0.0.9' } }),
        nodes: [apiManager('m1', { isLeader: true, state: 'down' }), ...three.slice(1)],
      },
      [
        'down-but-answers: m1 answers, but the swarm lists it as Down: its address has probably changed from 10.0.0.1 to 10.0.0.9',
      ],
    ],
    [
      'a node that is not ready',
      { nodes: [...three, apiNode({ name: 'w1', state: 'unknown' })] },
      ['node-unready: w1 is unknown'],
    ],
    [
      'a promoted node that has not joined',
      { nodes: [...three, apiManager('m4', { reachability: null })] },
      ['no-raft-member: m4 should be a manager but has not joined'],
    ],
    [
      'a drained node with tasks',
      {
        nodes: [...three, apiNode({ name: 'w1', availability: 'drain' })],
        services: web(1),
        tasks: apiTasks('web', ['w1']),
      },
      ['drained-with-tasks: w1 is drained and still runs 1 task'],
    ],
    [
      'a service without tasks',
      { nodes: three, services: web(2), tasks: [noNode] },
      ['pending: web: 0 of 2 running; no suitable node'],
    ],
    [
      'a service with too few tasks',
      { nodes: three, services: web(2), tasks: [...apiTasks('web', ['m1']), noNode] },
      ['pending: web: 1 of 2 running; no suitable node'],
    ],
    [
      'a service whose tasks are missing for several reasons',
      {
        nodes: three,
        services: web(2),
        tasks: [apiTask({ service: 'web', node: 'm1', state: 'preparing', stateAgoMs: 3_600_000 }), noNode],
      },
      ['pending stuck-task: web: 0 of 2 running; web.0 is still Preparing on m1'],
    ],
    [
      'an unreachable manager that may be locked',
      {
        info: apiInfo({ Swarm: { Cluster: { Spec: { EncryptionConfig: { AutoLockManagers: true } } } } }),
        nodes: [...managers(4), apiManager('m5', { reachability: 'unreachable' })],
      },
      [
        'manager-unreachable: Manager m5 is unreachable',
        'maybe-locked: Run docker swarm unlock on m5 if it has restarted',
      ],
    ],
    [
      'a job that is stuck',
      {
        nodes: three,
        services: [apiService({ name: 'web', mode: { ReplicatedJob: { MaxConcurrent: 1, TotalCompletions: 1 } } })],
        tasks: [],
      },
      ['short: Job web is stuck'],
    ],
    [
      'a paused update',
      updated('paused', 'update paused'),
      ['update-paused: The update of web is paused: update paused'],
    ],
    ['a paused rollback', updated('rollback_paused', ''), ['update-paused: The rollback of web is paused']],
  ]
  for (const [name, overrides, texts] of cases) {
    test(name, () =>
      assert.deepEqual(
        report(overrides).problems.map(({ kinds, text }) => `${kinds.join(' ')}: ${text}`),
        texts,
      ),
    )
  }
})
