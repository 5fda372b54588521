import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import type { Fault } from '../../../source/operations/questions/question.ts'
import { askBeforeFault, askBeforeNewCluster } from '../../../source/operations/questions/quorum-questions.ts'
import type { ApiMachine } from '../../../source/swarm/api/simulation.ts'
import { apiManager } from '../../helpers/builders/api.ts'
import { clusterOf } from '../../helpers/builders/cluster.ts'
import { nodeRef } from '../../helpers/builders/operation.ts'

const managers = (unreachable = '') =>
  clusterOf({
    nodes: ['m1', 'm2', 'm3'].map(name =>
      apiManager(name, { isLeader: name === 'm1', reachability: name === unreachable ? 'unreachable' : 'reachable' }),
    ),
  })

describe('a fault of a simulated machine', () => {
  const ask = (action: Fault['action'], unreachable = '', machines: readonly ApiMachine[] = []) =>
    askBeforeFault(
      { kind: 'fault', action, nodeId: nodeRef('m2').nodeId, machine: 'm2' },
      { cluster: managers(unreachable), machines, directory: '/sim' },
    )

  test('has a question if it loses the quorum', () => {
    const question = ask('cut', 'm3')
    assert.equal(question?.title, 'Cut the network of m2?')
    assert.deepEqual(
      question?.consequences.map(({ text }) => text),
      [
        'Loses the quorum (1 of 3 managers reachable, majority 2, too few). Running tasks keep running, but nothing can be changed or replaced.',
        'This is a simulation: you can heal the network again',
      ],
    )
    assert.deepEqual(question?.commands, ['swarmtop machine cut m2 --listen /sim'])
  })

  test('has a question if a machine is off that the swarm still lists as reachable', () => {
    const off = { name: 'm3', address: '', power: 'off', isCut: false, swarm: 'active', role: 'manager' } as const
    assert.notEqual(ask('kill', '', [off]), null)
  })

  test('has no question if the quorum stays, or if the machine is started', () => {
    assert.equal(ask('kill'), null)
    assert.equal(ask('start', 'm3'), null)
  })
})

test('the question before a forced new cluster names the lost managers, and those that can be started instead', () => {
  const action = { kind: 'new-cluster', ...nodeRef('m1'), machine: 'm1', address: '10.0.0.1' } as const
  const { title, consequences, confirmation } = askBeforeNewCluster(action, managers('m3'), ['m3'])
  assert.equal(title, 'Force a new cluster on m1?')
  assert.deepEqual(
    consequences.slice(0, 2).map(({ text }) => text),
    ['m1 becomes the only manager. Changes that only m2, m3 had are lost.', 'Starting m3 is enough, and safer'],
  )
  assert.deepEqual(confirmation, { kind: 'type', name: 'm1' })
})
