import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import {
  addHaltedServices,
  explainHarmfulDrain,
  explainNewShortage,
} from '../../../source/operations/progress/halted-services.ts'
import { apiManager, apiNode, apiService, apiTask, serviceIdOf } from '../../helpers/builders/api.ts'
import { clusterOf } from '../../helpers/builders/cluster.ts'
import { onNode } from '../../helpers/builders/operation.ts'

const halted = (fields = {}) => ({ down: [], short: [], failing: [], ...fields })
const drain = onNode('drain', 'w1')
const nodes = [apiManager('m1', { isLeader: true }), apiNode({ name: 'w1' }), apiNode({ name: 'w2' })]
const taskOn = (node, fields = {}) => apiTask({ service: 'api', slot: Number(node.at(-1)), node, ...fields })

/** A risk for these services that the confirmation has shown. */
const announced = (kind, names = ['api'], fields = {}) => [
  { kind, weight: 'danger', subjects: names.map(name => ({ id: serviceIdOf(name), name })), ...fields },
]

describe('the halted services of a sequence', () => {
  const earlier = halted({ short: ['api', 'web'], failing: ['queue'] })

  test('add up over its drains, and a service that is down is not short too', () => {
    const detail = { kind: 'node-emptied', node: 'w1', ...halted({ down: ['api'], short: ['web', 'wiki'] }) }
    assert.deepEqual(addHaltedServices(earlier, detail), { down: ['api'], short: ['web', 'wiki'], failing: ['queue'] })
  })

  test('stay the same after another result', () => {
    assert.equal(addHaltedServices(earlier, { kind: 'managers', members: 3, reachable: 3 }), earlier)
  })
})

describe('a node with a task of a halted service', () => {
  const short = halted({ short: ['api'] })
  for (const [isStopped, reason, sequence, { operation = drain, state = 'running' } = {}] of [
    [true, 'the moved tasks have no node', { halted: short }],
    [true, 'the moved tasks keep failing', { halted: halted({ failing: ['api'] }) }],
    [false, 'nothing is halted', { halted: null }],
    [false, 'only another service is halted', { halted: halted({ short: ['web'] }) }],
    [false, 'its task does not run', { halted: short }, { state: 'preparing' }],
    [false, 'it is only paused', { halted: short }, { operation: onNode('pause', 'w1') }],
    [false, 'the confirmation has announced a shortage', { halted: short, confirmedRisks: announced('stays-short') }],
    [true, 'it has announced only an outage', { halted: short, confirmedRisks: announced('outage') }],
    [
      true,
      'it has announced the shortage of another service',
      { halted: short, confirmedRisks: announced('stays-short', ['web']) },
    ],
  ]) {
    test(`${isStopped ? 'stops' : 'does not stop'} the sequence if ${reason}`, () => {
      const cluster = clusterOf({ nodes, services: [apiService({ name: 'api' })], tasks: [taskOn('w1', { state })] })
      assert.equal(explainHarmfulDrain(operation, sequence, cluster), isStopped ? 'w1 has working tasks of api' : null)
    })
  }
})

describe('a drain that leaves a task without a node', () => {
  const crash = taskOn('w2', { state: 'failed', exitCode: 1, createdAgoMs: 7_200_000, stateAgoMs: 10_000 })
  function explain(confirmedRisks, { constraints = ['node.role==worker'], tasks = [] } = {}) {
    const services = [apiService({ name: 'api', replicas: 2, maxReplicasPerNode: 1, constraints })]
    const cluster = clusterOf({
      nodes,
      services,
      tasks: [taskOn('w1'), taskOn('w2', { createdAgoMs: 10_000 }), ...tasks],
    })
    return explainNewShortage(drain, null, { halted: null, confirmedRisks }, cluster)
  }

  test('stops the sequence with the reason', () => assert.match(explain([]), /^without w1, api /))

  for (const [isStopped, reason, confirmedRisks, situation] of [
    [false, 'the confirmation has announced that shortage', announced('stays-short')],
    [false, 'it has announced that the service may stay down', announced('may-stay-down')],
    [true, 'it has announced a smaller shortage', announced('stays-short', ['api'], { size: 0 })],
    [false, 'the size varies because tasks crash', announced('stays-short', ['api'], { size: 0 }), { tasks: [crash] }],
  ]) {
    test(`${isStopped ? 'stops' : 'does not stop'} the sequence if ${reason}`, () =>
      assert.equal(explain(confirmedRisks, situation) !== null, isStopped))
  }
})

test('a drain with a short outage does not stop the sequence', () => {
  const cluster = clusterOf({ nodes, services: [apiService({ name: 'api' })], tasks: [taskOn('w1')] })
  assert.equal(explainNewShortage(drain, null, { halted: null }, cluster), null)
})
