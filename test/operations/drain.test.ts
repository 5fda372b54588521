import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { guardOperation } from '../../source/operations/guard-operation.ts'
import { formatDockerCommand, isAlreadyDone } from '../../source/operations/operation.ts'
import type { ApiNode } from '../../source/swarm/api/node.ts'
import { apiManager, apiNode, apiService, apiTask, apiTasks } from '../helpers/builders/api.ts'
import { clusterOf, wellReading } from '../helpers/builders/cluster.ts'
import { onNode } from '../helpers/builders/operation.ts'
import { changeSpec } from '../helpers/operations/carry-out.ts'
import { followAsText } from '../helpers/operations/follow-as-text.ts'
import { readQuestion } from '../helpers/operations/read-question.ts'

const drain = onNode('drain', 'w1')
const workers = [apiNode({ name: 'w1' }), apiNode({ name: 'w2' })]
const leader = apiManager('m1', { isLeader: true })
const drained = apiNode({ name: 'w1', availability: 'drain' })
const containersOn = (node: string) => `Containers started outside the swarm keep running on ${node}`

test('only a node that is not drained can be drained', () => {
  const healthy = clusterOf(wellReading)
  const after = clusterOf({ nodes: [leader, drained] })
  assert.equal(guardOperation(drain, healthy, { isReadOnly: false }), null)
  assert.equal(guardOperation(onNode('drain', 'm1'), healthy, { isReadOnly: false }), null)
  assert.equal(guardOperation(drain, after, { isReadOnly: false }), 'w1 is already drained')
  assert.equal(isAlreadyDone(drain, healthy), false)
  assert.equal(isAlreadyDone(drain, after), true)
})

describe('the question about a worker', () => {
  test('lists the tasks that move, stop and stay, and the services that are down for a moment', () => {
    const services = [
      apiService({ name: 'api', replicas: 3 }),
      apiService({ name: 'web', replicas: 2, updateOrder: 'start-first' }),
      apiService({ name: 'agent', mode: { Global: {} } }),
      apiService({ name: 'backup', mode: { ReplicatedJob: { TotalCompletions: 1 } } }),
    ]
    const tasks = [
      ...apiTasks('api', ['w1', 'w1', 'w2']),
      ...apiTasks('web', ['w1', 'w1']),
      apiTask({ service: 'agent', node: 'w1' }),
      apiTask({ service: 'agent', node: 'w2' }),
      apiTask({ service: 'backup', node: 'w1', desired: 'complete' }),
      apiTask({ service: 'api', slot: 3, node: 'w1', state: 'failed' }),
    ]
    assert.deepEqual(readQuestion(drain, { nodes: [leader, ...workers], services, tasks }), [
      'Drain w1?',
      '!! web is down for a moment',
      'Moves 4 tasks to other nodes: api (2), web (2)',
      'Stops old tasks before new ones start, despite start-first: web',
      'Stops 1 task of global services while the node is drained: agent',
      'Leaves 1 task of jobs running here: backup',
      containersOn('w1'),
      'Enter: no',
    ])
  })

  test('does not count tasks on a dead node as running', () => {
    const [, first] = readQuestion(drain, {
      nodes: [leader, apiNode({ name: 'w1' }), apiNode({ name: 'w2', state: 'down' })],
      services: [apiService({ name: 'api', replicas: 2 })],
      tasks: apiTasks('api', ['w1', 'w2']),
    })
    assert.equal(first, '!! api is down for a moment')
  })

  test('warns of a service that no other node can run', () => {
    const lines = readQuestion(drain, {
      nodes: [leader, ...workers],
      services: [apiService({ name: 'db', constraints: ['node.hostname==w1'] }), apiService({ name: 'api' })],
      tasks: [...apiTasks('db', ['w1']), ...apiTasks('api', ['w1'])],
    })
    assert.deepEqual(lines.slice(1, 4), [
      '!! db stays down: only this node can run it',
      '!! api is down for a moment',
      'Moves 1 task to other nodes: api',
    ])
  })

  test('warns of tasks that Swarm does not restart', () => {
    const lines = readQuestion(drain, {
      nodes: [leader, ...workers],
      services: [apiService({ name: 'once', restartCondition: 'none' })],
      tasks: apiTasks('once', ['w1']),
    })
    assert.equal(lines[1], '!! once stays down: its restart condition is none')
    assert.equal(lines.at(-1), 'Enter: no')
  })

  test('preselects Yes if the node has no tasks', () => {
    assert.deepEqual(readQuestion(onNode('drain', 'w2'), { nodes: [leader, ...workers] }), [
      'Drain w2?',
      'No service has a task on this node',
      containersOn('w2'),
      'Enter: yes',
    ])
  })

  test('warns about the last node that takes tasks', () => {
    const nodes = [
      apiManager('m1', { isLeader: true, availability: 'drain' }),
      apiNode({ name: 'w1' }),
      apiNode({ name: 'w2', state: 'down' }),
      apiNode({ name: 'w3', availability: 'pause' }),
    ]
    const services = [apiService({ name: 'api' })]
    assert.deepEqual(readQuestion(drain, { nodes, services, tasks: apiTasks('api', ['w1']) }), [
      'Drain w1?',
      '!! api stays down: only this node can run it',
      '!! No other node is ready and active: no task can start until one is',
      containersOn('w1'),
      'Enter: no',
    ])
  })
})

describe('the question about a manager shows how many managers are left if it is switched off', () => {
  const managers = (...names: readonly string[]) => [leader, ...names.map(name => apiManager(name)), ...workers]
  const dead = (name: string) => apiManager(name, { state: 'down', reachability: 'unreachable' })

  const cases: readonly (readonly [name: string, target: string, nodes: readonly ApiNode[], readonly string[]])[] = [
    [
      'one of five',
      'm2',
      managers('m2', 'm3', 'm4', 'm5'),
      [
        'No service has a task on this node',
        'm2 stays a manager',
        'If you switch it off: 4 of 5 managers reachable, majority 3, can lose 1',
        containersOn('m2'),
        'Enter: yes',
      ],
    ],
    [
      'one of three',
      'm2',
      managers('m2', 'm3'),
      [
        'No service has a task on this node',
        'm2 stays a manager',
        'If you switch it off: 2 of 3 managers reachable, majority 2, can lose 0',
        containersOn('m2'),
        'Enter: no',
      ],
    ],
    [
      'a reachable one of three, with one dead',
      'm2',
      [...managers('m2'), dead('m3')],
      [
        '! m2 stays a manager. Switching it off loses the quorum: 1 of 3 managers reachable, majority 2, too few',
        'No service has a task on this node',
        containersOn('m2'),
        'Enter: no',
      ],
    ],
    [
      'the dead one of three',
      'm3',
      [...managers('m2'), dead('m3')],
      [
        '! m3 stays a manager. It is unreachable, and counts against the majority until you demote it.',
        'No service has a task on this node',
        containersOn('m3'),
        'Enter: yes',
      ],
    ],
    [
      'the leader, which is the connected node',
      'm1',
      managers('m2', 'm3'),
      [
        'No service has a task on this node',
        'm1 stays a manager',
        'If you switch it off: 2 of 3 managers reachable, majority 2, can lose 0',
        'm1 is the leader: if you switch it off, an election usually takes 10 to 20 s',
        'You are connected to m1: if you switch it off, you need another manager',
        containersOn('m1'),
        'Enter: no',
      ],
    ],
    [
      'the only manager',
      'm1',
      managers(),
      [
        "! m1 stays a manager, the only one: while it is off, you can't see or change the swarm",
        'No service has a task on this node',
        'You are connected to m1: if you switch it off, you need another manager',
        containersOn('m1'),
        'Enter: no',
      ],
    ],
  ]
  for (const [name, target, nodes, lines] of cases) {
    test(name, () => assert.deepEqual(readQuestion(onNode('drain', target), { nodes }), [`Drain ${target}?`, ...lines]))
  }
})

test('the docker command and the call set the availability', () => {
  assert.equal(formatDockerCommand(drain, clusterOf(wellReading)), 'docker node update --availability drain w1')
  const spec = { Name: '', Labels: { zone: 'a' }, Role: 'worker', Availability: 'active' }
  assert.deepEqual(changeSpec(drain, spec), { ...spec, Availability: 'drain' })
})

test('the operation has converged when the node is drained and has no tasks', () => {
  const follow = (node: ApiNode) => followAsText(drain, { nodes: [leader, node] })
  assert.deepEqual(follow(drained), { kind: 'converged', text: 'no tasks to move' })
  assert.deepEqual(follow(apiNode({ name: 'w1' })), { kind: 'failed', text: 'w1 was set to active by someone else' })
})
