import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { applyMaintenanceCommand } from '../../../source/operations/maintenance/apply-command.ts'
import type { Maintenance } from '../../../source/operations/maintenance/maintenance.ts'
import { decideNextAction } from '../../../source/operations/maintenance/next-action.ts'
import { nodeIdOf } from '../../helpers/builders/api.ts'
import { clusterOf, wellReading } from '../../helpers/builders/cluster.ts'
import { createInput, createMaintenance, drained, formatNextAction, healthy, withW1 } from './maintenance-builders.ts'

describe('commands of the user', () => {
  const apply = (
    maintenance: Maintenance,
    command: Parameters<typeof applyMaintenanceCommand>[1],
    cluster = healthy,
  ) => {
    const result = applyMaintenanceCommand(maintenance, command, cluster)
    return typeof result === 'string'
      ? result
      : result.nodes.map(({ name, step, outcome }) => `${name} ${step} ${outcome}`).join(', ')
  }
  const inHand = createMaintenance(['w1', 'w2'], { step: 'in-hand', before: 'active' })

  test('continue once the node is back', () =>
    assert.equal(apply(inHand, { kind: 'go-on' }), 'w1 returning done, w2 waiting done'))

  test('skip the wait after the node is back', () => {
    const returning = createMaintenance(['w1'], { step: 'returning', before: 'active' })
    assert.equal(apply(returning, { kind: 'go-on' }), 'The maintenance continues automatically as soon as it can')
    const back = createMaintenance(['w1'], { step: 'returning', before: 'active', steadySince: 1 })
    assert.equal(apply(back, { kind: 'skip-check' }), 'w1 activating done')
    assert.equal(apply(returning, { kind: 'skip-check' }), 'w1 is not back yet: wait for it, or skip it')
    assert.match(apply(back, { kind: 'skip-check' }, withW1({ state: 'down' })), /^w1 is not back yet/)
  })

  test('skip a node', () => {
    const skip = (name: string) => ({ kind: 'skip', nodeId: nodeIdOf(name) }) as const
    assert.equal(apply(inHand, skip('w1')), 'w1 activating skipped, w2 waiting done')
    assert.equal(apply(inHand, skip('w2')), 'w1 in-hand done, w2 over skipped')
    assert.equal(apply(createMaintenance(['w1'], { step: 'checks' }), skip('w1')), 'w1 over skipped')
  })

  describe('about a node that was removed from the swarm', () => {
    const without = clusterOf({
      ...wellReading,
      nodes: (wellReading.nodes ?? []).filter(({ ID }) => ID !== nodeIdOf('w1')),
    })

    test('skip it', () => {
      assert.equal(apply(inHand, { kind: 'skip', nodeId: nodeIdOf('w1') }, without), 'w1 over skipped, w2 waiting done')
    })

    test('skip it before its turn, which ends its hold', () => {
      const asked = decideNextAction(createMaintenance(['w1', 'w2']), createInput(without))
      assert.ok(asked.kind === 'changed' && asked.maintenance.held !== null)
      const skipped = applyMaintenanceCommand(asked.maintenance, { kind: 'skip', nodeId: nodeIdOf('w1') }, without)
      assert.ok(typeof skipped === 'object')
      assert.equal(formatNextAction(skipped, without), 'w2 checks')
    })

    test('give up', () => {
      for (const isAvailabilityRestored of [true, false]) {
        assert.equal(
          apply(inHand, { kind: 'give-up', isAvailabilityRestored }, without),
          'w1 over skipped, w2 over skipped',
        )
      }
    })
  })

  test('give up and restore the node', () => {
    assert.equal(
      apply(inHand, { kind: 'give-up', isAvailabilityRestored: true }),
      'w1 activating skipped, w2 over skipped',
    )
  })

  test('give up and leave the node as it is, without the lock', () => {
    const cluster = withW1(drained)
    const left = applyMaintenanceCommand(inHand, { kind: 'give-up', isAvailabilityRestored: false }, cluster)
    assert.ok(typeof left === 'object')
    const { maintenance } = decideNextAction(left, createInput(cluster))
    assert.equal(formatNextAction(maintenance, cluster), 'do drain w1 -lock')
  })

  test('hold and continue', () => {
    const held = applyMaintenanceCommand(inHand, { kind: 'hold' }, healthy)
    assert.ok(typeof held === 'object')
    assert.equal(formatNextAction(held, healthy), 'waits')
    assert.equal(apply(held, { kind: 'go-on' }), 'w1 in-hand done, w2 waiting done')
  })
})
