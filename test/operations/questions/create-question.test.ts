import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { LOCK_LABEL } from '../../../source/operations/maintenance/lock.ts'
import type { Operation } from '../../../source/operations/operation.ts'
import { createQuestion } from '../../../source/operations/questions/create-question.ts'
import { createSequence } from '../../../source/operations/sequence.ts'
import { apiManager, apiNode, apiService, apiTasks } from '../../helpers/builders/api.ts'
import { clusterOf, wellReading } from '../../helpers/builders/cluster.ts'
import { forceUpdate, onNode, serviceRef } from '../../helpers/builders/operation.ts'
import { warning } from '../../helpers/builders/risk.ts'
import { readQuestion } from '../../helpers/operations/read-question.ts'

test('a removed node or service is a danger', () => {
  assert.deepEqual(readQuestion(onNode('drain', 'w9')), ['Drain w9?', '!! w9 is no longer in the swarm', 'Enter: no'])
  assert.deepEqual(readQuestion(forceUpdate('web')), ['Force update web?', '!! web no longer exists', 'Enter: no'])
})

test('a node in maintenance has a warning', () => {
  const labels = { [LOCK_LABEL]: 'ops@bastion 2026-11-21T11:00:00Z' }
  const nodes = [apiManager('m1', { isLeader: true }), apiNode({ name: 'w1', labels })]
  assert.equal(
    readQuestion(onNode('pause', 'w1'), { nodes })[1],
    '! w1 is in maintenance by ops@bastion since 2026-11-21 11:00 UTC: ask before you change it',
  )
})

test('additional consequences are sorted by severity', () => {
  const { consequences } = createQuestion(onNode('pause', 'w1'), clusterOf(wellReading), [warning('Additional')])
  assert.equal(consequences[0]?.text, 'Additional')
})

describe('the question about a sequence', () => {
  const remark = "One after another. If one fails, the rest don't start; finished ones stay."
  const ask = (operations: readonly [Operation, ...Operation[]], reading = wellReading) => {
    const { title, consequences, commands } = createQuestion(createSequence(operations), clusterOf(reading))
    return { title, lines: consequences.map(({ text }) => text), commands }
  }

  test('explains several drains together', () => {
    assert.deepEqual(ask([onNode('drain', 'm2'), onNode('drain', 'm3')]), {
      title: 'Drain m2 and m3?',
      lines: [
        'm2 and m3 stay managers. Switching them all off loses the quorum: 1 of 3 managers reachable, majority 2, too few',
        'No service has a task on these nodes',
        'Containers started outside the swarm keep running on m2 and m3',
        remark,
      ],
      commands: ['docker node update --availability drain m2', 'docker node update --availability drain m3'],
    })
  })

  test('names the maintenance of a node that is drained with others', () => {
    const labels = { [LOCK_LABEL]: 'ops@bastion 2026-11-21T11:00:00Z' }
    const nodes = [apiManager('m1', { isLeader: true }), apiNode({ name: 'w1', labels }), apiNode({ name: 'w2' })]
    const { lines } = ask([onNode('drain', 'w1'), onNode('drain', 'w2')], { ...wellReading, nodes, tasks: [] })
    assert.ok(lines.some(text => text.startsWith('w1 is in maintenance by ops@bastion')))
  })

  test('lists only warnings and dangers, with the name of the service', () => {
    const services = ['api', 'web'].map(name => apiService({ name, replicas: 2 }))
    const tasks = ['api', 'web'].flatMap(name => apiTasks(name, ['w1', 'w2']))
    const scaleToOne = (name: string) => ({ kind: 'scale', ...serviceRef(name), replicas: 1 }) as const
    assert.deepEqual(ask([scaleToOne('api'), scaleToOne('web')], { ...wellReading, services, tasks }).lines, [
      'api, web: One replica: if its node fails, the service is down',
      remark,
    ])
  })
})
