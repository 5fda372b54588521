import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { info } from '../../../source/operations/consequences/consequence.ts'
import { toleranceOf } from '../../../source/operations/consequences/tolerance.ts'
import type { Operation } from '../../../source/operations/operation.ts'
import { addPlanToQuestion } from '../../../source/operations/plan/explain-plan.ts'
import type { Plan } from '../../../source/operations/plan/plan.ts'
import { decideConfirmation, stricterConfirmation } from '../../../source/operations/questions/confirmation.ts'
import { createQuestion } from '../../../source/operations/questions/create-question.ts'
import type { Confirmation } from '../../../source/operations/questions/question.ts'
import { createSequence, type Sequence } from '../../../source/operations/sequence.ts'
import type { Cluster } from '../../../source/swarm/cluster/cluster.ts'
import { apiManager, apiNode, apiService, nodeIdOf } from '../../helpers/builders/api.ts'
import { clusterOf, wellReading } from '../../helpers/builders/cluster.ts'
import { forceUpdate, nodeRef, onNode, serviceRef } from '../../helpers/builders/operation.ts'
import { planOf } from '../../helpers/builders/plan.ts'
import { danger, warning } from '../../helpers/builders/risk.ts'

const remove = (name: string): Operation => ({ kind: 'remove-service', serviceId: 'abcdefghijklmnopq', name })
const typed = (name: string): Confirmation => ({ kind: 'type', name })

const { nodes = [], services = [], tasks = [] } = wellReading
const healthy = clusterOf(wellReading)
const api = serviceRef('api')

describe('the preselected answer', () => {
  const kindOf = (operation: Operation, cluster: Cluster = healthy) => decideConfirmation([operation], [], cluster).kind

  test('is No if running tasks may stop or move, or if the quorum can lose fewer managers', () => {
    const operations: readonly Operation[] = [
      onNode('drain', 'w1'),
      onNode('demote', 'm2'),
      forceUpdate('api'),
      { kind: 'change-image', image: 'api:2', ...api },
      { kind: 'roll-back', ...api },
      { kind: 'resume-update', ...api },
      { kind: 'scale', replicas: 1, ...api },
    ]
    for (const operation of operations) assert.equal(kindOf(operation), 'default-no', operation.kind)
  })

  test('is No if tasks are replaced, even if none of them runs now', () => {
    const failing = clusterOf({ ...wellReading, tasks: [] })
    const operations: readonly Operation[] = [
      forceUpdate('api'),
      { kind: 'change-image', image: 'api:2', ...api },
      { kind: 'roll-back', ...api },
      { kind: 'resume-update', ...api },
    ]
    for (const operation of operations) assert.equal(kindOf(operation, failing), 'default-no', operation.kind)
  })

  test('is Yes if no task stops and the operation is easy to undo', () => {
    const drained = clusterOf({
      ...wellReading,
      nodes: nodes.map(node =>
        node.Description?.Hostname === 'w1' ? apiNode({ name: 'w1', availability: 'drain' }) : node,
      ),
    })
    assert.equal(kindOf(onNode('activate', 'w1'), drained), 'enter')
    const operations: readonly Operation[] = [
      onNode('pause', 'w1'),
      onNode('promote', 'w1'),
      { kind: 'label-node', ...nodeRef('w1'), set: { zone: 'a' }, unset: [] },
      { kind: 'label-service', set: { tier: 'web' }, unset: [], ...api },
      { kind: 'scale', replicas: 9, ...api },
      { kind: 'set-history-limit', limit: 3, name: 'history limit' },
    ]
    for (const operation of operations) assert.equal(kindOf(operation), 'enter', operation.kind)
    const scaledToNone = clusterOf({ services: [apiService({ name: 'api', replicas: 0 })] })
    assert.equal(kindOf(forceUpdate('api'), scaledToNone), 'enter')
    const empty = clusterOf({ ...wellReading, tasks: tasks.filter(({ NodeID }) => NodeID !== nodeIdOf('w1')) })
    assert.equal(kindOf(onNode('drain', 'w1'), empty), 'enter')
  })

  test('is No if the node no longer meets the constraints of its tasks', () => {
    const withConstraint = (constraint: string) =>
      clusterOf({
        ...wellReading,
        nodes: nodes.map(node =>
          node.Description?.Hostname === 'w1' ? apiNode({ name: 'w1', labels: { zone: 'a' } }) : node,
        ),
        services: services.map(service => ({
          ...service,
          Spec: {
            ...service.Spec,
            TaskTemplate: { ...service.Spec?.TaskTemplate, Placement: { Constraints: [constraint] } },
          },
        })),
      })
    const relabel = { kind: 'label-node', ...nodeRef('w1'), set: { zone: 'b' }, unset: [] } as const
    assert.equal(kindOf(relabel, withConstraint('node.labels.zone == a')), 'default-no')
    assert.equal(kindOf(onNode('promote', 'w1'), withConstraint('node.role == worker')), 'default-no')
  })

  test('is No if the question lists a danger', () => {
    assert.deepEqual(decideConfirmation([onNode('pause', 'w1')], [info('a'), warning('b')], healthy), { kind: 'enter' })
    assert.deepEqual(decideConfirmation([onNode('pause', 'w1')], [danger('b')], healthy), { kind: 'default-no' })
  })
})

test('the user types the name of a removed object, or the number of several', () => {
  assert.deepEqual(decideConfirmation([remove('api')], [info('a')], healthy), typed('api'))
  assert.deepEqual(decideConfirmation([remove('api'), remove('db')], [], healthy), typed('remove 2'))
})

test('the start of the ID replaces a name that cannot be typed', () => {
  for (const name of ['', 'データ', 'a b', 'x\u001b[31m', 'n'.repeat(65)]) {
    assert.deepEqual(decideConfirmation([remove(name)], [], healthy), typed('abcdefghijkl'), name)
  }
  assert.deepEqual(
    decideConfirmation([{ kind: 'remove-stack', stack: 'データ', name: 'データ' }], [], healthy),
    typed('stack'),
  )
})

test('the user types the number of demotions that together lose the quorum', () => {
  const managers = ['m1', 'm2', 'm3', 'm4', 'm5'].map(name =>
    apiManager(name, { isLeader: name === 'm1', reachability: name === 'm5' ? 'unreachable' : 'reachable' }),
  )
  const demotions = ['m2', 'm3', 'm4'].map(name => onNode('demote', name))
  assert.deepEqual(decideConfirmation(demotions, [], clusterOf({ nodes: managers })), typed('demote 3'))
})

test('the user types a name if only the plan shows that the quorum is lost', () => {
  const quorum = { before: toleranceOf(3, 3), during: toleranceOf(2, 1), after: toleranceOf(2, 1) }
  const ask = (action: Operation | Sequence, plan: Plan) =>
    addPlanToQuestion(createQuestion(action, healthy), plan, healthy).confirmation
  assert.deepEqual(ask(onNode('demote', 'm2'), planOf({ quorum })), typed('m2'))
  assert.deepEqual(
    ask(createSequence([onNode('demote', 'm2'), onNode('demote', 'm3')]), planOf({ quorum })),
    typed('demote 2'),
  )
  const lostBefore = { ...quorum, before: toleranceOf(3, 1) }
  assert.deepEqual(ask(onNode('pause', 'w1'), planOf({ quorum: lostBefore })), { kind: 'enter' })
})

test('the stricter of two confirmations is used', () => {
  assert.deepEqual(stricterConfirmation({ kind: 'enter' }, { kind: 'default-no' }), { kind: 'default-no' })
  assert.deepEqual(stricterConfirmation(typed('api'), { kind: 'enter' }), typed('api'))
  assert.deepEqual(stricterConfirmation(typed('remove 3'), typed('remove 2')), typed('remove 2'))
})
