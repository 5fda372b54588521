import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { type ServiceOptions, type Stage, type StageOptions, stage } from '../conformance/harness.ts'

/*
 * Cases that Swarm's own tests do not cover. An old task takes about 1.3 s to stop here: 1.1 s for the container, and
 * the rest until the managers have stored the report.
 */

/** Starts a service `web` with the image `v:1`. */
function startWeb(service: ServiceOptions, options: StageOptions = {}): Stage {
  const swarm = stage({ nodes: { n1: {}, n2: {} }, ...options })
  swarm.create('web', { restart: { delay: 1 }, ...service })
  swarm.pass(2)
  return swarm
}

const updatedTasks = (swarm: Stage) => swarm.tasks('web').filter(({ spec }) => spec.ContainerSpec?.Image === 'v:2')
const runningImages = (swarm: Stage) =>
  swarm.tasks('web').flatMap(({ status, spec }) => (status.state === 'running' ? [spec.ContainerSpec?.Image] : []))

describe('pace', () => {
  test('with parallelism 2, two workers update slots, each with its own delay', () => {
    const swarm = startWeb({ replicas: 5, update: { parallelism: 2, delay: 10 } })
    swarm.update('web', { image: 'v:2' })
    const begun = [0, 9, 4, 9, 4].map(seconds => {
      swarm.pass(seconds)
      return updatedTasks(swarm).length
    })
    assert.deepEqual(begun, [2, 2, 4, 4, 5])
  })

  test('parallelism 0 updates all slots at once', () => {
    const swarm = startWeb({ replicas: 5, update: { parallelism: 0 } })
    swarm.update('web', { image: 'v:2' })
    assert.equal(updatedTasks(swarm).length, 5)
  })

  test('the delay also applies after the last slot, and a delay as long as the monitoring period extends that period', () => {
    const swarm = startWeb({ replicas: 1, update: { delay: 2, monitor: 1 } })
    swarm.update('web', { image: 'v:2' })
    swarm.passUntil(() => swarm.findTask('web.1').status.state === 'running')
    const { now } = swarm.world
    swarm.passUntil(() => swarm.updateState('web') === 'completed')
    assert.equal(Math.round((swarm.world.now - now) / 1_000), 2 + 3)
  })
})

describe('order start-first', () => {
  test('the old task is shut down when the new one runs', () => {
    const swarm = startWeb({ replicas: 3, update: { order: 'start-first' } })
    swarm.update('web', { image: 'v:2' })
    assert.equal(swarm.findTask('web.1').desiredState, 'running')
    swarm.passUntil(() => swarm.findTask('web.1').status.state === 'running')
    assert.equal(swarm.replicas('web'), '4/3')
    assert.deepEqual(
      swarm.tasks('web').flatMap(({ slot, desiredState }) => (slot === 1 ? [desiredState] : [])),
      ['running', 'shutdown'],
    )
  })

  test('the old task is kept if the new one fails', () => {
    const swarm = startWeb({ replicas: 1, update: { order: 'start-first' } })
    swarm.setOutcomes('v:2', ['fails'])
    swarm.update('web', { image: 'v:2' })
    swarm.passUntil(() => swarm.updateState('web') === 'paused')
    swarm.pass(10)
    assert.deepEqual(runningImages(swarm).toSorted(), ['v:1', 'v:2'])
  })

  test('without room for one more task, the update waits until the order is changed', () => {
    const swarm = startWeb({ replicas: 2, maxPerNode: 1, update: { order: 'start-first' } })
    swarm.update('web', { image: 'v:2' })
    swarm.pass(60)
    assert.equal(swarm.updateState('web'), 'updating')
    assert.equal(
      swarm.findTask('web.1').status.error,
      'no suitable node (max replicas per node limit exceed; 1 node not available for new tasks)',
    )
    assert.deepEqual(runningImages(swarm), ['v:1', 'v:1'])
    swarm.update('web', { update: { order: 'stop-first' } })
    swarm.passUntil(() => swarm.updateState('web') === 'completed')
    assert.deepEqual(runningImages(swarm), ['v:2', 'v:2'])
  })
})

describe('failures', () => {
  test('with the action continue, an update completes even if its tasks fail', () => {
    const swarm = startWeb({ replicas: 3, update: { action: 'continue' } }, { images: { 'v:2': { isMissing: true } } })
    swarm.update('web', { image: 'v:2' })
    swarm.passUntil(() => swarm.updateState('web') === 'completed')
    assert.deepEqual(runningImages(swarm), [])
  })

  test('a rejected task breaks one slot, and is still replaced while the update is paused', () => {
    const swarm = startWeb({ replicas: 3, update: {} }, { images: { 'v:2': { isMissing: true } } })
    swarm.update('web', { image: 'v:2' })
    swarm.passUntil(() => swarm.updateState('web') === 'paused')
    assert.deepEqual([...new Set(updatedTasks(swarm).map(({ slot }) => slot))], [1])
    swarm.pass(10)
    assert.equal(swarm.replicas('web'), '2/3')
    swarm.expect('web', [
      'web.1@* Ready/Rejected',
      ...Array(4).fill('web.1@* Shutdown/Rejected'),
      'web.2@* Running/Running',
      'web.3@* Running/Running',
    ])
  })

  test('a version that exits at once breaks more slots if the next slot starts earlier', () => {
    const exits = { exit: { chance: 1, afterMs: [0, 0], code: 1 } } as const
    const table = [
      { update: {}, broken: 2 },
      { update: { order: 'start-first' }, broken: 2 },
      { update: { action: 'rollback' }, broken: 2 },
      { update: { action: 'continue' }, broken: 4 },
      { update: { ratio: 0.5 }, broken: 4 },
      { update: { parallelism: 2 }, broken: 4 },
      { update: { delay: 1 }, broken: 1 },
    ] as const
    for (const { update, broken } of table) {
      const swarm = startWeb({ replicas: 4, update }, { images: { 'v:2': exits } })
      swarm.update('web', { image: 'v:2' })
      swarm.passUntil(() => swarm.updateState('web') !== 'updating')
      assert.equal(new Set(updatedTasks(swarm).map(({ slot }) => slot)).size, broken, JSON.stringify(update))
    }
  })

  test('a task that is rejected while the old one stops is replaced only when the old one has stopped', () => {
    const swarm = startWeb({ replicas: 1, update: { action: 'rollback' } }, { images: { 'v:2': { isMissing: true } } })
    swarm.update('web', { image: 'v:2' })
    swarm.passUntil(() => swarm.tasks('web').some(({ status }) => status.state === 'rejected'))
    assert.equal(swarm.updateState('web'), 'updating')
    swarm.expect('web', ['web.1@* Ready/Rejected', 'web.1@* Shutdown/Running'])
    swarm.passUntil(() => swarm.updateState('web') === 'rollback_completed')
    swarm.expect('web', [
      'web.1@* Running/Running',
      'web.1@* Shutdown/Shutdown',
      'web.1@* Shutdown/Rejected',
      'web.1@* Shutdown/Shutdown',
    ])
    assert.equal(updatedTasks(swarm).length, 2)
  })

  test('a failure in the last slot takes effect after the update delay', () => {
    const swarm = startWeb({ replicas: 1, update: { delay: 10, monitor: 20 } })
    swarm.setOutcomes('v:2', ['fails'])
    swarm.update('web', { image: 'v:2' })
    swarm.passUntil(() => swarm.tasks('web').some(({ status }) => status.state === 'failed'))
    swarm.pass(9.8)
    assert.equal(swarm.updateState('web'), 'updating')
    swarm.pass(0.3)
    assert.equal(swarm.updateState('web'), 'paused')
  })

  test('a failure after the monitoring period does not count', () => {
    const swarm = startWeb({ replicas: 2, update: { delay: 3, monitor: 4 } })
    swarm.update('web', { image: 'v:2' })
    swarm.passUntil(
      () => swarm.findTask('web.2').status.state === 'running' && swarm.findTask('web.2').desiredState === 'running',
    )
    swarm.passUntil(() => updatedTasks(swarm).length === 2 && swarm.findTask('web.2').status.state === 'running')
    swarm.fail('web.1')
    swarm.passUntil(() => swarm.updateState('web') !== 'updating')
    assert.equal(swarm.updateState('web'), 'completed')
  })

  test('a task that fails in a slot not yet updated is replaced by the new version, even if the update is paused', () => {
    const swarm = startWeb({ replicas: 2, update: {} })
    swarm.setOutcomes('v:2', ['fails'])
    swarm.update('web', { image: 'v:2' })
    swarm.passUntil(() => swarm.updateState('web') === 'paused')
    swarm.fail('web.2')
    swarm.pass(3)
    assert.deepEqual(runningImages(swarm), ['v:2', 'v:2'])
    assert.equal(swarm.updateState('web'), 'paused')
  })

  test('any update of the service resumes a paused update, even one that changes nothing', () => {
    const swarm = startWeb({ replicas: 3, update: {} })
    swarm.setOutcomes('v:2', ['fails'])
    swarm.update('web', { image: 'v:2' })
    swarm.passUntil(() => swarm.updateState('web') === 'paused')
    swarm.pass(10)
    swarm.update('web', {})
    assert.equal(swarm.updateState('web'), 'updating')
    swarm.passUntil(() => swarm.updateState('web') === 'completed')
    assert.deepEqual(runningImages(swarm), ['v:2', 'v:2', 'v:2'])
  })
})

describe('slots without a running task', () => {
  test('a slot whose task has ended for good is updated at once', () => {
    const swarm = startWeb({ replicas: 1, restart: { condition: 'none' } })
    swarm.finish('web.1')
    swarm.update('web', { image: 'v:2' })
    swarm.pass(0.5)
    swarm.expect('web', ['web.1@* Running/Running', 'web.1@* Shutdown/Complete'])
  })

  test('a pending task that fits on no node is replaced, and ends without a node', () => {
    const swarm = startWeb({ replicas: 1, reserve: { memoryBytes: 1e12 } })
    swarm.expect('web', ['web.1 Running/Pending'])
    swarm.update('web', { reserve: { memoryBytes: 1e9 } })
    swarm.pass(2)
    swarm.expect('web', ['web.1@* Running/Running', 'web.1 Shutdown/Shutdown'])
  })
})

test('a rollback that changes only the number of replicas completes at once', () => {
  const swarm = startWeb({ replicas: 2 })
  swarm.update('web', { replicas: 3 })
  swarm.pass(2)
  assert.equal(swarm.updateState('web'), null)
  swarm.rollBack('web')
  assert.equal(swarm.updateState('web'), 'rollback_completed')
})

test('a rollback of a job never completes, and runs the job again', () => {
  const swarm = stage({ nodes: { n1: {} } })
  swarm.create('web', { job: { concurrent: 1, total: 1 } })
  swarm.update('web', { image: 'v:2' })
  swarm.rollBack('web')
  swarm.pass(60)
  assert.equal(swarm.updateState('web'), 'rollback_started')
  assert.equal(swarm.service('web').job?.iteration, 2)
})
