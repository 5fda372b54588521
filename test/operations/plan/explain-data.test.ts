import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { Operation } from '../../../source/operations/operation.ts'
import { addPlanToQuestion } from '../../../source/operations/plan/explain-plan.ts'
import type { PlannedMove } from '../../../source/operations/plan/plan.ts'
import { createQuestion } from '../../../source/operations/questions/create-question.ts'
import type { ApiTask } from '../../../source/swarm/api/task.ts'
import { apiManager, apiNode, apiService, apiTask, apiTasks } from '../../helpers/builders/api.ts'
import { clusterOf } from '../../helpers/builders/cluster.ts'
import { forceUpdate, onNode, serviceRef } from '../../helpers/builders/operation.ts'
import { move, node, planOf, start, stop } from '../../helpers/builders/plan.ts'

type ServiceFields = Partial<Parameters<typeof apiService>[0]>

const drain = onNode('drain', 'node5')
const scale = (replicas: number): Operation => ({ kind: 'scale', ...serviceRef('db'), replicas })

const nodes = [
  apiManager('m1', { isLeader: true, availability: 'drain' }),
  apiNode({ name: 'node1' }),
  apiNode({ name: 'node5' }),
]
const onNode5 = apiTasks('db', ['node5'])
const ranOnNode1 = apiTask({ service: 'db', slot: 1, node: 'node1', state: 'shutdown' })

/** The question with a plan of these moves. By default db has a volume and one task, which is on node5. */
function ask(operation: Operation, moves: readonly PlannedMove[], service: ServiceFields = {}, tasks = onNode5) {
  const mounts = [{ Type: 'volume', Source: 'dbdata', Target: '/data' }]
  const cluster = clusterOf({ nodes, services: [apiService({ name: 'db', mounts, ...service })], tasks })
  return addPlanToQuestion(createQuestion(operation, cluster), planOf({ operations: [operation], moves }), cluster)
}

const dangersIn = ({ consequences }: ReturnType<typeof ask>): readonly string[] =>
  consequences.flatMap(({ weight, text }) => (weight === 'danger' ? [text] : []))

test('the node on which the service starts without its data is named, with a command that prevents it', () => {
  const question = ask(drain, [move('db.1', 'node5', 'node1')])
  assert.deepEqual(dangersIn(question), ['db starts empty on node1: the data stays on node5 (dbdata)'])
  assert.deepEqual(question.consequences[0]?.remedy, {
    text: 'To keep db with its data, run this first (the : prompt takes it). It is then down until node5 is active again:',
    command: 'docker service update --constraint-add node.hostname==node5 db',
  })
  assert.equal(question.confirmation.kind, 'default-no')
})

test('a service that may start on its own node or on another one may start empty', () => {
  assert.equal(
    dangersIn(ask(forceUpdate('db'), [move('db.1', 'node5', 'node1', 'node5')]))[0],
    'db may start empty on node1: the data stays on node5 (dbdata)',
  )
})

test('a task that stays on its node keeps its data', () => {
  const question = ask(forceUpdate('db'), [move('db.1', 'node5', 'node5')])
  assert.deepEqual(dangersIn(question), [])
  assert.equal(question.confirmation.kind, 'default-no')
})

test('the volume is not empty on a node where the service has run before', () => {
  assert.equal(
    dangersIn(ask(drain, [move('db.1', 'node5', 'node1')], {}, [...onNode5, ranOnNode1]))[0],
    'db starts without its data on node1: the data stays on node5 (dbdata)',
  )
})

test('missing files that a service only reads are a warning, except where it has run before', () => {
  const mounts = [{ Type: 'bind', Source: '/srv/db', Target: '/data', ReadOnly: true }]
  const warnings = (tasks: readonly ApiTask[]) =>
    ask(drain, [move('db.1', 'node5', 'node1')], { mounts }, tasks).consequences.flatMap(({ weight, text }) =>
      weight === 'warning' ? [text] : [],
    )
  assert.deepEqual(warnings(onNode5), ['db does not start if node1 has no /srv/db'])
  assert.deepEqual(warnings([...onNode5, ranOnNode1]), [])
})

test('a new replica starts empty on another node, or shares the data on the same node', () => {
  assert.equal(
    dangersIn(ask(scale(2), [start('db.2', 'node1')]))[0],
    'db.2 starts empty on node1: the data of db is on node5 (dbdata)',
  )
  assert.equal(
    dangersIn(ask(scale(2), [start('db.2', 'node5')]))[0],
    'db.2 and other tasks of db write to the same data at the same time (dbdata)',
  )
})

test('the data of a stopped replica stays on its node', () => {
  const askToStop = (stopped: PlannedMove) =>
    dangersIn(ask(scale(1), [stopped], { replicas: 2 }, apiTasks('db', ['node5', 'node1'])))[0]
  const stopped = stop('ends', 'db.2', 'node1')
  assert.equal(askToStop(stopped), 'The data of db.2 stays on node1, unused (dbdata)')
  assert.equal(
    askToStop({ ...stopped, from: [node('node1'), node('node5')] }),
    'The data of 1 task of db may stay on its node, unused (dbdata)',
  )
})

test('the data of a node stays in use unless all its replicas may stop', () => {
  const stopEither = (task: string, one: string, other: string): PlannedMove => ({
    ...stop('ends', task, one),
    from: [node(one), node(other)],
  })
  const tasks = apiTasks('db', ['node1', 'node1', 'node5', 'node5', 'm1', 'm1', 'm1'])
  const askToStop = (second: PlannedMove) =>
    dangersIn(ask(scale(5), [stopEither('db.7', 'm1', 'node1'), second], { replicas: 7 }, tasks))
  assert.deepEqual(askToStop(stopEither('db.6', 'm1', 'node5')), [])
  assert.deepEqual(askToStop(stopEither('db.6', 'm1', 'node1')), [
    'The data of 2 tasks of db may stay on their nodes, unused (dbdata)',
  ])
})
