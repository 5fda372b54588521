import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { startSequence } from '../../../../source/dashboard/features/operations/sequences.ts'
import { describeEntry } from '../../../../source/dashboard/state/journal-text.ts'
import { createSequence } from '../../../../source/operations/sequence.ts'
import { AppOnSwarm } from '../../../helpers/dashboard/app-on-swarm.ts'
import { withContainer } from '../../../helpers/operations/command-plans.ts'
import { serviceSpec, simulatedSwarm } from '../../../helpers/simulated-swarm.ts'
import { setImageBehaviour } from '../../../helpers/simulator/ending-services.ts'

const NAMES = ['api', 'web', 'worker']
const exitAfter = seconds => ({ exit: { chance: 1, afterMs: [seconds * 1000, seconds * 1000], code: 1 } })

/** Replaces the tasks of three services, about 9 s for each. */
function runSequence(action, prepare) {
  const swarm = simulatedSwarm()
  for (const name of NAMES) swarm.create(serviceSpec(name, { image: `${name}:1`, replicas: 2 }))
  swarm.pass(30_000)
  prepare(swarm)
  const session = new AppOnSwarm(swarm)
  const { app } = session
  const sequence = createSequence(
    NAMES.map(name => ({ kind: 'force-update', name, serviceId: swarm.call('GET', `/services/${name}`).value.ID })),
  )
  const { state, effects } = startSequence(app.state, { ...sequence, title: { ...sequence.title, action } })
  app.state = state
  app.effects.push(...effects)
  session.settle()
  session.passUntil('the end', () => app.state.swarm.operations.sequences.length === 0)
  const results = () =>
    app.state.swarm.journal.flatMap(entry => (entry.kind === 'sequence' ? describeEntry(entry).text : [])).join('\n')
  return { swarm, session, results }
}

for (const action of ['force-update', 'rebalance'])
  describe(`a ${action} of three services`, () => {
    test('stops before its next step if a finished service fails', () => {
      const { session, results } = runSequence(action, swarm => setImageBehaviour(swarm, 'api:1', exitAfter(12)))
      assert.deepEqual(session.sent, ['force-update api', 'force-update web'])
      assert.match(results(), /stopped after 2 of 3: api: api\.\d failed: task: non-zero exit \(1\)$/)
    })

    test('is not done if a service fails during the last step', () => {
      const { results } = runSequence(action, swarm => setImageBehaviour(swarm, 'web:1', exitAfter(12)))
      assert.match(results(), /^[^\n]* failed after its last step: web: /)
    })
  })

for (const [seconds, result] of [
  [110, /^[^\n]* failed after its last step: worker: [^\n]*$/],
  [150, /^[^\n]*: done in \d+ s$/],
])
  test(`a task that fails after ${seconds} s leaves the result ${result.source}`, () => {
    const { session, results } = runSequence('force-update', swarm =>
      setImageBehaviour(swarm, 'worker:1', exitAfter(seconds)),
    )
    assert.match(results(), /done in/)
    session.pass(170)
    assert.match(results(), result)
    assert.deepEqual(session.app.state.swarm.operations.watched, [])
  })

test('the failures of a later version do not count, also after its rollback', () => {
  const { swarm, session, results } = runSequence('force-update', one => setImageBehaviour(one, 'api:2', exitAfter(1)))
  swarm.changeService('api', withContainer({ Image: 'api:2' }))
  session.pass(30)
  swarm.changeService('api', withContainer({ Image: 'api:1' }))
  session.pass(30)
  assert.match(results(), /^[^\n]*: done in \d+ s$/)
})

for (const seconds of [1, 20])
  test(`a service whose tasks exited after ${seconds} s before the sequence does not stop it`, () => {
    const { session, results } = runSequence('force-update', swarm => {
      setImageBehaviour(swarm, 'api:2', exitAfter(seconds))
      swarm.changeService('api', withContainer({ Image: 'api:2' }))
      swarm.pass(75_000)
    })
    session.pass(60)
    assert.equal(session.sent.length, 3)
    assert.match(results(), /^[^\n]*: done in \d+ s; api still fails$/)
  })

test('a service that has recovered from a crash stops the sequence if it fails again', () => {
  const { session, results } = runSequence('force-update', swarm => {
    setImageBehaviour(swarm, 'api:2', exitAfter(3))
    swarm.changeService('api', spec =>
      withContainer({ Image: 'api:2' })({ ...spec, UpdateConfig: { FailureAction: 'continue' } }),
    )
    swarm.pass(15_000)
    setImageBehaviour(swarm, 'api:2', {})
    swarm.pass(45_000)
    setImageBehaviour(swarm, 'api:2', exitAfter(1))
  })
  assert.ok(session.sent.length < 3)
  assert.match(results(), /stopped after/)
})

describe('a service that lacked room before', () => {
  const run = () =>
    runSequence('force-update', swarm => {
      swarm.changeNode('node5', { Availability: 'drain' })
      swarm.changeService('api', () =>
        serviceSpec('api', { image: 'api:1', replicas: 6, maxReplicasPerNode: 1, update: { Parallelism: 0 } }),
      )
      swarm.pass(60_000)
    })

  test('turns the result into a failure if it loses tasks soon afterwards', () => {
    const { swarm, session, results } = run()
    session.pass(30)
    swarm.changeNode('node4', { Availability: 'drain' })
    session.pass(60)
    assert.match(results(), /failed after its last step: api: its working tasks fell from 4 to 3$/)
  })

  test('leaves the result if one of its tasks crashes once', () => {
    const { swarm, session, results } = run()
    const { NodeID, Status } = swarm.tasks('api').find(task => task.Status.State === 'running')
    const { Hostname } = swarm.call('GET', `/nodes/${NodeID}`).value.Description
    assert.equal(
      swarm.call('POST', `/containers/${Status.ContainerStatus.ContainerID}/kill`, undefined, Hostname).status,
      204,
    )
    session.pass(90)
    assert.match(results(), /^[^\n]*: done in .*; api still fails$/)
  })

  test('leaves the result if one of its tasks only moves', () => {
    const { swarm, session, results } = run()
    session.pass(30)
    swarm.changeNode('node5', { Availability: 'active' })
    swarm.changeNode('node4', { Availability: 'drain' })
    session.pass(60)
    assert.match(results(), /^[^\n]*: done in .*; api still fails$/)
  })
})
