import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import type { Operation } from '../../../source/operations/operation.ts'
import { createQuestion } from '../../../source/operations/questions/create-question.ts'
import { gracefulDrain } from '../../../source/operations/questions/graceful-drain.ts'
import { createSequence } from '../../../source/operations/sequence.ts'
import type { ApiReading } from '../../../source/swarm/api/info.ts'
import type { ApiTask } from '../../../source/swarm/api/task.ts'
import { apiManager, apiNode, apiService, apiTask, apiTasks } from '../../helpers/builders/api.ts'
import { clusterOf, nodeNamed } from '../../helpers/builders/cluster.ts'
import { forceUpdate, nodeRef, onNode, serviceRef } from '../../helpers/builders/operation.ts'

const volume = { Type: 'volume', Source: 'dbdata', Target: '/data' }
const anonymous = { Type: 'volume', Target: '/data' }
const path = { Type: 'bind', Source: '/srv/db', Target: '/data' }
const networkShare = {
  ...volume,
  VolumeOptions: { DriverConfig: { Name: 'local', Options: { type: 'nfs', o: 'addr=10.0.0.9', device: ':/db' } } },
}

const nodes = [
  apiManager('m1', { isLeader: true, availability: 'drain' }),
  apiNode({ name: 'node1', labels: { disk: 'ssd' } }),
  apiNode({ name: 'node5', labels: { disk: 'ssd' } }),
]
const onNode5 = apiTasks('db', ['node5'])
type ServiceFields = Partial<Parameters<typeof apiService>[0]>
const db = (fields: ServiceFields = {}, tasks: readonly ApiTask[] = onNode5): Partial<ApiReading> => ({
  nodes,
  services: [apiService({ name: 'db', mounts: [volume], ...fields })],
  tasks,
})

/** db ran on node5, and its new task is pending. */
const pendingDb = (fields: ServiceFields = {}) =>
  db(fields, [
    apiTask({ service: 'db', slot: 1, state: 'pending', createdAgoMs: 1000 }),
    apiTask({ service: 'db', slot: 1, node: 'node5', state: 'shutdown', stateAgoMs: 1000 }),
  ])

const drain = onNode('drain', 'node5')
const update = forceUpdate('db')
const scale = (replicas: number): Operation => ({ kind: 'scale', ...serviceRef('db'), replicas })

const ask = (operation: Operation, reading = db()) => createQuestion(operation, clusterOf(reading))

describe('a service that loses its data is the first danger in the question, after a removal itself', () => {
  const cases: readonly (readonly [name: string, operation: Operation, reading: Partial<ApiReading>, first: string])[] =
    [
      ['drain', drain, db(), 'db starts empty on another node: the data stays on node5 (dbdata)'],
      [
        'drain with a bind mount',
        drain,
        db({ mounts: [path] }),
        'db starts without its data on another node: the data stays on node5 (/srv/db), unless the nodes share /srv/db; no task starts where the path is missing',
      ],
      [
        'drain with an anonymous volume',
        drain,
        db({ mounts: [anonymous] }),
        'db loses its data at /data: an anonymous volume is deleted with its task',
      ],
      ['force update', update, db(), 'db may start empty on another node: the data stays on node5 (dbdata)'],
      [
        'another image',
        { kind: 'change-image', ...serviceRef('db'), image: 'db:2' },
        db(),
        'db may start empty on another node: the data stays on node5 (dbdata)',
      ],
      [
        'rollback to a spec without the constraint',
        { kind: 'roll-back', ...serviceRef('db') },
        db({ constraints: ['node.hostname==node5'], previous: { mounts: [volume] } }),
        'db may start empty on another node: the data stays on node5 (dbdata)',
      ],
      [
        'resumed update',
        { kind: 'resume-update', ...serviceRef('db') },
        db({ update: { State: 'paused' } }),
        'db may start empty on another node: the data stays on node5 (dbdata)',
      ],
      [
        'demotion, if only managers can run the service',
        onNode('demote', 'm2'),
        {
          ...db({ constraints: ['node.role==manager'] }, apiTasks('db', ['m2'])),
          nodes: [apiManager('m1', { isLeader: true }), apiManager('m2'), apiManager('m3')],
        },
        'db starts empty on another node: the data stays on m2 (dbdata)',
      ],
      [
        'another value of a label in its constraints',
        { kind: 'label-node', ...nodeRef('node5'), set: { disk: 'hdd' }, unset: [] },
        db({ constraints: ['node.labels.disk==ssd'] }),
        'db starts empty on another node: the data stays on node5 (dbdata)',
      ],
      [
        'another replica',
        scale(2),
        db(),
        "New replicas of db start empty on other nodes: they don't share the data on node5 (dbdata)",
      ],
      [
        'another replica, with a constraint to one node',
        scale(2),
        db({ constraints: ['node.hostname==node5'] }),
        'All replicas of db write to the same data on node5 at the same time (dbdata)',
      ],
      [
        'one replica less',
        scale(1),
        db({ replicas: 2 }, apiTasks('db', ['node1', 'node5'])),
        'The data of stopped replicas stays on their nodes (dbdata)',
      ],
      [
        'one replica again, after a scale to 0 has deleted the last task',
        scale(1),
        db({ replicas: 0 }, [apiTask({ service: 'db', slot: 1, node: 'node5', state: 'shutdown' })]),
        "db may start without its data (dbdata): the task history doesn't show which node has it",
      ],
      [
        'no replica',
        scale(0),
        db(),
        'The data of db stays on node5 (dbdata): scaled up again, db may start elsewhere without it',
      ],
      [
        'removal of the service',
        { kind: 'remove-service', ...serviceRef('db') },
        db(),
        'The data of db stays on node5 (dbdata): a new service finds it only there',
      ],
      [
        'removal of the stack',
        { kind: 'remove-stack', stack: 'shop', name: 'shop' },
        db({ labels: { 'com.docker.stack.namespace': 'shop' } }),
        'The data of db stays on node5 (dbdata): a new service finds it only there',
      ],
      [
        'removal of a node where the service ran before',
        { kind: 'remove-node', ...nodeRef('node5'), isForced: false },
        {
          ...db({}, [
            apiTask({ service: 'db', slot: 1, node: 'node1', createdAgoMs: 1000 }),
            apiTask({ service: 'db', slot: 1, node: 'node5', desired: 'shutdown' }),
          ]),
          nodes: [...nodes.slice(0, 2), apiNode({ name: 'node5', state: 'down' })],
        },
        'The data of db stays on node5: outside the swarm, no task can use it',
      ],
      [
        'activation of a paused node that no longer meets its constraints',
        onNode('activate', 'node5'),
        {
          ...db({ constraints: ['node.labels.disk==ssd'] }),
          nodes: [...nodes.slice(0, 2), apiNode({ name: 'node5', availability: 'pause' })],
        },
        'db starts empty on another node: the data stays on node5 (dbdata)',
      ],
      [
        'activation of a node without the data, while its task is pending',
        onNode('activate', 'node1'),
        {
          ...pendingDb(),
          nodes: ['node1', 'node5'].map(name => apiNode({ name, availability: 'drain' })),
        },
        'db.1 may start empty on node1: the data of db is on node5 (dbdata)',
      ],
      [
        'label that lets its pending task start on a node without the data',
        { kind: 'label-node', ...nodeRef('node1'), set: { disk: 'nvme' }, unset: [] },
        pendingDb({ constraints: ['node.labels.disk==nvme'] }),
        'db.1 may start empty on node1: the data of db is on node5 (dbdata)',
      ],
    ]

  for (const [name, operation, reading, first] of cases) {
    test(name, () => {
      const question = ask(operation, reading)
      const worst = question.consequences.find(({ kind }) => kind !== 'removal')
      assert.deepEqual([worst?.weight, worst?.text], ['danger', first])
      assert.notEqual(question.confirmation.kind, 'enter')
    })
  }

  test('a pause is only a warning, since no task moves', () => {
    const question = ask(onNode('pause', 'node5'))
    assert.equal(
      question.consequences[0]?.text,
      'If a task of db stops while node5 is paused, the next one starts elsewhere without its data',
    )
  })

  test('a graceful drain moves the service without its data, too', () => {
    const cluster = clusterOf(db({ updateOrder: 'start-first' }))
    const question = createQuestion(gracefulDrain(nodeNamed(cluster, 'node5'), cluster).sequence, cluster)
    assert.equal(question.consequences[0]?.text, 'db starts empty on another node: the data stays on node5 (dbdata)')
    assert.deepEqual(question.commands, ['docker node update --availability drain node5'])
  })

  test('a drain of all possible nodes leaves the service pending, with its data', () => {
    const both = createSequence([drain, onNode('drain', 'node1')])
    assert.deepEqual(
      createQuestion(both, clusterOf(db())).consequences.filter(({ text }) => text.includes('dbdata')),
      [],
    )
    const third = { ...db(), nodes: [...nodes, apiNode({ name: 'node2' })] }
    assert.match(createQuestion(both, clusterOf(third)).consequences[0]?.text ?? '', /^db starts empty on another node/)
  })
})

describe('the question does not mention data that the tasks keep', () => {
  const cases: readonly (readonly [name: string, operation: Operation, reading: Partial<ApiReading>])[] = [
    ['a network share', update, db({ mounts: [networkShare] })],
    ['a constraint to one node', update, db({ constraints: ['node.hostname==node5'] })],
    ['no replicas, with a constraint to one node', scale(0), db({ constraints: ['node.hostname==node5'] })],
    ['a global service', update, db({ mode: { Global: {} } }, [apiTask({ service: 'db', node: 'node5' })])],
    ['labels of the service', { kind: 'label-service', ...serviceRef('db'), set: { a: 'b' }, unset: [] }, db()],
    ['activation of another node', onNode('activate', 'm1'), db()],
    [
      'activation of the node with the data',
      onNode('activate', 'node5'),
      { ...pendingDb(), nodes: [...nodes.slice(0, 2), apiNode({ name: 'node5', availability: 'drain' })] },
    ],
  ]
  for (const [name, operation, reading] of cases) {
    test(name, () => {
      assert.deepEqual(
        ask(operation, reading).consequences.filter(({ text }) => /dbdata|data stays|empty/.test(text)),
        [],
      )
    })
  }
})

describe('the command that keeps a service with its data', () => {
  const command = 'docker service update --constraint-add node.hostname==node5 db'

  test('stops the service until a drained node is active again', () => {
    assert.deepEqual(ask(drain).consequences[0]?.remedy, {
      text: 'To keep db with its data, run this first (the : prompt takes it). It is then down until node5 is active again:',
      command,
    })
  })

  test('keeps an updated service on its node', () => {
    assert.deepEqual(ask(update).consequences[0]?.remedy, {
      text: 'To keep db with its data, run this first (the : prompt takes it):',
      command,
    })
  })

  test('contains the ID of the node if another node has the same name', () => {
    const twins = [...nodes, apiNode({ name: 'NODE5', id: 'other' })]
    assert.match(
      ask(drain, { ...db(), nodes: twins }).consequences[0]?.remedy?.command ?? '',
      /--constraint-add node\.id==node-node5 db$/,
    )
  })

  test('is left out if the node can no longer run the service', () => {
    const demoted = ask(onNode('demote', 'm2'), {
      ...db({ constraints: ['node.role==manager'] }, apiTasks('db', ['m2'])),
      nodes: [apiManager('m1', { isLeader: true }), apiManager('m2'), apiManager('m3')],
    })
    assert.equal(demoted.consequences[0]?.remedy, undefined)
  })

  test('is left out for replicas on several nodes', () => {
    const reading = db({ replicas: 2 }, apiTasks('db', ['node1', 'node5']))
    assert.deepEqual(
      ask(drain, reading).consequences.filter(({ remedy }) => remedy !== undefined),
      [],
    )
  })
})
