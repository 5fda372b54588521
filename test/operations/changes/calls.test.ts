import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { createCalls } from '../../../source/operations/operation.ts'
import { formatResultDetail } from '../../../source/operations/progress/result-detail.ts'
import { onNode } from '../../helpers/builders/operation.ts'
import { carryOut, findService, serviceOn, swarmWithApi } from '../../helpers/operations/carry-out.ts'
import type { SimulatedSwarm } from '../../helpers/simulated-swarm.ts'

describe('if another user changes the object at the same time', () => {
  const changeLabels = (swarm: SimulatedSwarm) =>
    swarm.changeService('api', spec => ({
      ...spec,
      Labels: { ...spec.Labels, other: String(swarm.simulator.world.now) },
    }))

  test('the object is read again, and both changes are kept', () => {
    const swarm = swarmWithApi()
    const { outcome, calls } = carryOut(swarm, { kind: 'scale', ...serviceOn(swarm), replicas: 4 }, (_, index) => {
      if (index === 1) changeLabels(swarm)
    })
    assert.equal(outcome.kind, 'accepted')
    assert.equal(calls.length, 4)
    const { Mode, Labels } = findService(swarm).Spec ?? {}
    assert.equal(Mode?.Replicated?.Replicas, 4)
    assert.ok(Labels?.other)
  })

  test('the operation is refused after the second conflict', () => {
    const swarm = swarmWithApi()
    const { refusal, calls } = carryOut(swarm, { kind: 'scale', ...serviceOn(swarm), replicas: 4 }, call => {
      if (call.startsWith('POST')) changeLabels(swarm)
    })
    assert.match(refusal, /update out of sequence;/)
    assert.equal(calls.length, 4)
  })
})

test('nothing is sent if the answer has no version or no spec', () => {
  for (const value of [null, [], { Spec: {} }, { Version: { Index: 1 } }]) {
    const calls = createCalls(onNode('drain', 'w1'))
    calls.next()
    const { done, value: outcome } = calls.next({ ok: true, value })
    assert.ok(done && outcome.kind === 'refused')
    assert.match(formatResultDetail(outcome.detail), /\(nothing was changed\)$/)
  }
})

test('the warnings of the engine are returned', () => {
  const calls = createCalls(onNode('drain', 'w1'))
  calls.next()
  calls.next({ ok: true, value: { Version: { Index: 7 }, Spec: {} } })
  assert.deepEqual(calls.next({ ok: true, value: { Warnings: ['deprecated'] } }).value, {
    kind: 'accepted',
    version: 7,
    forceUpdate: null,
    warnings: ['deprecated'],
  })
})
