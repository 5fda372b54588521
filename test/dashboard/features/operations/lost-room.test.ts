/* A sequence of drains loses a node that a later drain needs. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { describeEntry } from '../../../../source/dashboard/state/journal-text.ts'
import { AppOnSwarm } from '../../../helpers/dashboard/app-on-swarm.ts'
import { serviceSpec, simulatedSwarm } from '../../../helpers/simulated-swarm.ts'

const PAY = serviceSpec('pay', { constraints: ['node.labels.pci==yes'] })

/**
 * Confirms the drain of node3 and node4, and returns during the first one. node4 and the spare node2 have the label `pci`.
 * The services start while node2 is paused.
 */
function startDrains(services, { hasPlans = true, images = {} } = {}) {
  const swarm = simulatedSwarm({ managers: 1, workers: 3, images })
  swarm.create(serviceSpec('web', { replicas: 4, update: { Monitor: 40e9 } }))
  swarm.pass(10_000)
  swarm.changeNode('node2', { Labels: { pci: 'yes' }, Availability: 'pause' })
  swarm.changeNode('node4', { Labels: { pci: 'yes' } })
  for (const spec of services) swarm.create(spec)
  swarm.pass(10_000)
  swarm.changeNode('node2', { Availability: 'active' })
  swarm.pass(600_000)
  const session = Object.assign(new AppOnSwarm(swarm, { machines: ['node1'] }), { hasPlans })
  return session.press('2', 'G', 'up', 'space', 'space', 'd', 'y').pass(3)
}

function readResult(session) {
  const findEntry = () => session.app.state.swarm.journal.find(({ kind }) => kind === 'sequence')
  session.passUntil('the end', () => findEntry() !== undefined)
  return describeEntry(findEntry()).text
}

const LOSSES = {
  dies: swarm => swarm.strike('node2', 'poweroff'),
  'is drained': swarm => swarm.changeNode('node2', { Availability: 'drain' }),
  'loses its label': swarm => swarm.changeNode('node2', { Labels: {} }),
}

for (const [how, lose] of Object.entries(LOSSES))
  for (const hasPlans of [true, false])
    test(`the sequence stops if the spare node ${how}, ${hasPlans ? 'by' : 'without'} a plan`, () => {
      const session = startDrains([PAY], { hasPlans })
      lose(session.swarm)
      assert.match(
        readResult(session),
        /stopped after 1 of 2: without node4, pay stays down: only this node can run it$/,
      )
      assert.match(session.app.notice, /^Stopped: without node4, pay stays down/)
      assert.deepEqual(session.sent, ['drain node3'])
    })

test('it stops if a new service has taken the room', () => {
  const session = startDrains([serviceSpec('pay', { constraints: ['node.labels.pci==yes'], memoryBytes: 5e9 })])
  session.swarm.create(serviceSpec('search', { constraints: ['node.hostname==node2'], memoryBytes: 5e9 }))
  assert.match(readResult(session), /without node4, pay stays down: no node has room/)
})

test('it stops if the room that is left fits each service, but not both', () => {
  const options = { constraints: ['node.labels.pci==yes'], memoryBytes: 3e9 }
  const session = startDrains([serviceSpec('pay', options), serviceSpec('cart', options)])
  session.swarm.create(serviceSpec('search', { constraints: ['node.hostname==node2'], memoryBytes: 3e9 }))
  assert.match(readResult(session), /without node4, .*stay down/)
})

test('it stops for a shortage that is worse than announced', () => {
  const session = startDrains([serviceSpec('pay', { replicas: 3, maxReplicasPerNode: 1 })])
  LOSSES.dies(session.swarm)
  assert.match(readResult(session), /without node4, pay stays at 1 of 3 tasks/)
})

for (const [what, services] of [
  ['the lost node is not needed', [serviceSpec('pay')]],
  ['the confirmation has announced the outage', [serviceSpec('pay', { constraints: ['node.hostname==node4'] })]],
  ['workers recycle themselves', [serviceSpec('pool', { image: 'pool:1', replicas: 6 })]],
])
  test(`it goes on if ${what}`, () => {
    const images = { pool: { exit: { chance: 1, afterMs: [90_000, 150_000], code: 0 } } }
    const session = startDrains(services, { images })
    LOSSES['is drained'](session.swarm)
    assert.match(readResult(session), /: done in /)
  })

test('a harmless change does not stop it for the announced shortage of a crashing service', () => {
  const pool = serviceSpec('pool', { image: 'pool:1', constraints: ['node.hostname==node4'] })
  for (const exitMs of [70_000, 90_000, 110_000, 130_000]) {
    const images = { pool: { exit: { chance: 1, afterMs: [exitMs, exitMs + 20_000], code: 1 } } }
    const session = startDrains([pool], { images })
    session.swarm.changeNode('node1', { Labels: { a: 'b' } })
    assert.doesNotMatch(readResult(session), /without node4/)
  }
})

test('it decides without a plan if the swarm keeps changing while no plan arrives', () => {
  const session = Object.assign(startDrains([PAY]), { hasPlans: 'silent' })
  LOSSES['is drained'](session.swarm)
  let count = 0
  session.pass(90, () => session.swarm.changeNode('node1', { Labels: { count: `${count++}` } }))
  assert.match(session.app.journal().join(), /without node4, pay stays down/)
})

test('an undisturbed sequence requests no further plan', () => {
  const session = startDrains([PAY])
  session.pass(60, () => assert.equal(session.app.state.swarm.operations.sequences[0]?.drainPlan, undefined))
  assert.match(readResult(session), /: done in [^;]*$/)
})
