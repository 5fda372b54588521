import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { SECOND_NS } from '../../source/basics/time-units.ts'
import type { Operation } from '../../source/operations/operation.ts'
import { explainPlan } from '../../source/operations/plan/explain-plan.ts'
import type { Plan } from '../../source/operations/plan/plan.ts'
import { planOperations } from '../../source/planning/plan-operations.ts'
import type { ApiUpdateConfig } from '../../source/swarm/api/service.ts'
import { carryOut } from '../helpers/operations/carry-out.ts'
import {
  changeImage,
  forceUpdate,
  formatGaps,
  formatMoves,
  formatUnplaced,
  formatUpdates,
  onNode,
  readingOf,
  rehearseOn,
  scale,
  serviceIdIn,
} from '../helpers/planning-builders.ts'
import { type SimulatedSwarm, serviceSpec, simulatedSwarm } from '../helpers/simulated-swarm.ts'

/** Containers start in a second, and stop almost immediately. */
const QUICK = { redis: { pullMs: [0, 0], startMs: [1_000, 1_000], stopMs: [50, 50] } } as const
const BEHAVIOURS = {
  images: { ...QUICK, bad: { exit: { chance: 1, afterMs: [0, 0], code: 1 } }, none: { isMissing: true } },
} as const

test('an update replaces one task after the other, with its delay between them', () => {
  const swarm = swarmWith({ replicas: 3, update: { Parallelism: 1, Delay: 10 * SECOND_NS } })
  const plan = rehearseOn(swarm, [forceUpdate(swarm, 'api')], { defaults: BEHAVIOURS })
  assert.deepEqual(formatEffects(plan), ['api.1 moves', 'api.2 moves', 'api.3 moves'])
  assert.deepEqual(formatUpdates(plan), ['api completed: update completed'])
  const [gap] = plan.shortages
  assert.deepEqual([gap?.lowestRunning, gap?.desired], [2, 3])
  // The delays do not count, because all tasks run during them. The update ends after the delay that follows the last
  // task.
  assert.ok((gap?.durationMs ?? 0) > 4_000 && (gap?.durationMs ?? 0) < 8_000, `${gap?.durationMs}`)
  assert.ok(plan.end.afterMs > 35_000 && plan.end.afterMs < 60_000, `${plan.end.afterMs}`)
})

test('a gap that an unfinished update of another service causes is not in the plan', () => {
  const swarm = swarmWith({ replicas: 3, update: { Parallelism: 1, Delay: 10 * SECOND_NS } })
  swarm.create(serviceSpec('other', { replicas: 2 }))
  swarm.pass(60_000)
  carryOut(swarm, forceUpdate(swarm, 'api'))
  swarm.pass(5_000)
  assert.deepEqual(formatGaps(rehearseOn(swarm, [scale(swarm, 'other', 4)], { defaults: BEHAVIOURS })), [])
})

test('slots with several possible nodes have the same ones, because their order is random', () => {
  const swarm = simulatedSwarm({ managers: 3, workers: 3, seed: 136_937, memoryBytes: 6e9, images: { redis: {} } })
  const update = { Parallelism: 2, Delay: 3 * SECOND_NS }
  swarm.create(serviceSpec('api', { replicas: 6, maxReplicasPerNode: 1, update }))
  swarm.create(serviceSpec('db', { replicas: 'global' }))
  swarm.pass(120_000)
  swarm.changeNode('node4', { Availability: 'drain' })
  swarm.pass(120_000)
  const { moves } = rehearseOn(swarm, [forceUpdate(swarm, 'api')])
  const places = moves.flatMap(({ to }) => (to !== null && to.length > 1 ? [to.map(({ name }) => name).join()] : []))
  assert.deepEqual(new Set(places), new Set(['node1,node2,node3,node5,node6']))
})

test('an update with start-first has no gap', () => {
  const swarm = swarmWith({ replicas: 3, update: { Parallelism: 1, Order: 'start-first' } })
  const plan = rehearseOn(swarm, [forceUpdate(swarm, 'api')], { defaults: BEHAVIOURS })
  assert.deepEqual([formatEffects(plan), plan.shortages], [['api.1 moves', 'api.2 moves', 'api.3 moves'], []])
})

test('an update of all tasks at once has a gap without any running task', () => {
  const swarm = swarmWith({ replicas: 3, update: { Parallelism: 0 } })
  const plan = rehearseOn(swarm, [forceUpdate(swarm, 'api')], { defaults: BEHAVIOURS })
  assert.deepEqual(
    plan.shortages.map(({ lowestRunning, desired }) => `${lowestRunning} of ${desired}`),
    ['0 of 3'],
  )
})

test('an update with start-first does not finish if every node is full', () => {
  const swarm = swarmWith({ replicas: 3, maxReplicasPerNode: 1, update: { Parallelism: 1, Order: 'start-first' } })
  const plan = rehearseOn(swarm, [forceUpdate(swarm, 'api')], { defaults: BEHAVIOURS })
  assert.deepEqual([plan.moves, formatUpdates(plan)], [[], ['api unfinished: update in progress']])
  assert.deepEqual(
    plan.pendingTasks.map(({ reason }) => reason),
    ['no suitable node (max replicas per node limit exceed)'],
  )
  assert.deepEqual(plan.pendingTasks[0]?.possibleTasks, ['api.1', 'api.2', 'api.3'])
})

for (const [replicas, expected] of [
  [4, ['new: one of api.1, api.2, api.3, api.4', 'old']],
  [1, ['old']],
] as const)
  test(`an update with start-first lists a pending slot once, with ${replicas - 1} running tasks`, () => {
    const constraints = replicas === 1 ? ['node.labels.gpu==yes'] : []
    for (const seed of [1, 2, 3, 4, 5, 6]) {
      const swarm = simulatedSwarm({ managers: 1, workers: 2, seed, images: QUICK })
      const update = { Parallelism: 1, Order: 'start-first' }
      swarm.create(serviceSpec('api', { replicas, constraints, maxReplicasPerNode: 1, update }))
      swarm.pass(20_000)
      assert.deepEqual(
        rehearseOn(swarm, [forceUpdate(swarm, 'api')]).pendingTasks.map(({ wasPending, possibleTasks }) =>
          wasPending ? 'old' : `new: one of ${possibleTasks.join(', ')}`,
        ),
        expected,
      )
    }
  })

test('an update settles when its last free worker has ended, although another service keeps failing', () => {
  const swarm = simulatedSwarm({ images: { bad: BEHAVIOURS.images.bad, redis: {} } })
  const update = { Parallelism: 2 }
  const constraints = ['node.hostname==node4']
  swarm.create(serviceSpec('loop', { image: 'bad:2' }))
  swarm.create(serviceSpec('api', { replicas: 2, maxReplicasPerNode: 1, constraints, update }))
  swarm.pass(60_000)
  swarm.changeNode('node4', { Availability: 'drain' })
  swarm.pass(60_000)
  carryOut(swarm, forceUpdate(swarm, 'api'))
  swarm.pass(60_000)
  const plan = rehearseOn(swarm, [onNode(swarm, 'activate', 'node4')], { limits: { steps: 500 } })
  assert.equal(plan.end.kind, 'converged')
})

describe('an update whose last task is starting, and will fail', () => {
  function startUpdate(): SimulatedSwarm {
    const swarm = swarmWith({ update: { FailureAction: 'rollback' } })
    carryOut(swarm, changeImage(swarm, 'api', 'bad:1'))
    swarm.pass(100)
    return swarm
  }

  test('is not rolled back after another change of the service', () => {
    const swarm = startUpdate()
    const plan = rehearseOn(swarm, [changeImage(swarm, 'api', 'bad:1')], { defaults: BEHAVIOURS })
    assert.deepEqual(formatGaps(plan), ['api 0 of 1 for good'])
  })

  test('is rolled back by the user, although Swarm would do that later', () => {
    const swarm = startUpdate()
    assert.deepEqual(formatEffects(rehearseOn(swarm, [rollBack(swarm, 'api')], { defaults: BEHAVIOURS })), [
      'api.1 moves',
    ])
  })
})

test('an image that fails immediately: the update replaces two tasks before it pauses', () => {
  const swarm = swarmWith({ replicas: 3, update: { Parallelism: 1 } })
  const plan = rehearseOn(swarm, [changeImage(swarm, 'api', 'bad:2')], { defaults: BEHAVIOURS })
  assert.equal(plan.updates[0]?.state, 'paused')
  assert.match(plan.updates[0]?.message ?? '', /^update paused due to failure or early termination of a task$/)
  assert.deepEqual(
    plan.moves.map(({ change, fails }) => [change, fails]),
    Array(2).fill(['moves', 'after']),
  )
  assert.deepEqual(formatGaps(plan), ['api 1 of 3 for good'])
  assert.equal(plan.end.kind, 'converged')
})

test('an image that fails, with a rollback: all tasks run again afterwards', () => {
  const swarm = swarmWith({ replicas: 3, update: { Parallelism: 1, FailureAction: 'rollback' } })
  const plan = rehearseOn(swarm, [changeImage(swarm, 'api', 'bad:2')], { defaults: BEHAVIOURS })
  assert.deepEqual(formatUpdates(plan), ['api rollback_completed: rollback completed'])
  assert.ok(plan.moves.length > 0 && plan.moves.every(({ change }) => change === 'moves'))
  assert.ok(plan.shortages.every(({ durationMs }) => durationMs !== null))
})

test('a plan contains the rollback of a failed update, even if another status follows it', () => {
  const swarm = simulatedSwarm({ images: { redis: {} } })
  const update = { Parallelism: 1, Order: 'start-first', FailureAction: 'rollback' }
  swarm.create(serviceSpec('api', { replicas: 4, update }))
  swarm.pass(20_000)
  const plan = rehearseOn(swarm, [changeImage(swarm, 'api', 'bad:2')], {
    defaults: { images: { bad: BEHAVIOURS.images.bad } },
  })
  assert.equal(plan.updates[0]?.state, 'rollback_completed')
  assert.match(explain(plan)[0] ?? '', /^api \(1 or 2 tasks\): its update fails and is rolled back/)
})

test('if any task may be replaced, the plan has the nodes of all of them', () => {
  const swarm = swarmWith({ replicas: 3, update: { Parallelism: 1, Order: 'start-first', FailureAction: 'rollback' } })
  const [move] = rehearseOn(swarm, [changeImage(swarm, 'api', 'bad:2')], { defaults: BEHAVIOURS }).moves
  assert.deepEqual(move?.possibleTasks, ['api.1', 'api.2', 'api.3'])
  assert.deepEqual(
    move.from?.map(({ name }) => name),
    ['node1', 'node2', 'node3'],
  )
})

test('an image that fails after some seconds: the number of replaced tasks is random', () => {
  const update = { Parallelism: 1, Order: 'start-first', FailureAction: 'rollback' }
  const swarm = swarmWith({ replicas: 4, update })
  const bad = { ...QUICK.redis, exit: { chance: 1, afterMs: [0, 3_000], code: 1 } } as const
  const plan = rehearseOn(swarm, [changeImage(swarm, 'api', 'bad:2')], { defaults: { images: { bad } } })
  assert.match(explain(plan)[0] ?? '', /^api \(1 to \d tasks\): its update fails.* → any of 3 nodes$/)
})

test('an image that fails, and the update continues: no task runs afterwards', () => {
  const swarm = swarmWith({ replicas: 2, update: { Parallelism: 1, FailureAction: 'continue' } })
  const plan = rehearseOn(swarm, [changeImage(swarm, 'api', 'bad:2')], { defaults: BEHAVIOURS })
  assert.deepEqual(explain(plan), [
    'api (2 tasks): 0 of 2 running afterwards; the new task keeps failing → any of 3 nodes',
  ])
})

test('an image that does not exist, with start-first: the old tasks stay', () => {
  const swarm = swarmWith({ replicas: 2, update: { Parallelism: 1, Order: 'start-first' } })
  const plan = rehearseOn(swarm, [changeImage(swarm, 'api', 'none:1')], { defaults: BEHAVIOURS })
  assert.deepEqual([plan.moves, plan.shortages, plan.pendingTasks], [[], [], []])
  assert.equal(plan.updates[0]?.state, 'paused')
})

test('the plan mentions that an image fails in another service', () => {
  const swarm = simulatedSwarm({ managers: 1, workers: 2, images: { bad: BEHAVIOURS.images.bad, redis: {} } })
  swarm.create(serviceSpec('loop', { image: 'bad:2', replicas: 2 }))
  swarm.create(serviceSpec('api', { replicas: 2 }))
  swarm.pass(60_000)
  assert.equal(
    explain(rehearseOn(swarm, [changeImage(swarm, 'api', 'bad:2')])).at(-1),
    'bad:2 keeps failing in loop. This plan assumes that it works in api.',
  )
})

test('an image without any task is assumed to start, and the plan says so', () => {
  const swarm = swarmWith({ replicas: 2, update: { Parallelism: 1 } })
  const plan = rehearseOn(swarm, [changeImage(swarm, 'api', 'registry.local/never:9')])
  assert.equal(explain(plan).at(-1), 'Assumes that registry.local/never:9 starts: no task of api has used it yet')
  assert.deepEqual(formatEffects(plan), ['api.1 moves', 'api.2 moves'])
  assert.deepEqual(formatUpdates(plan), ['api completed: update completed'])
})

test('a plan shows the replaced tasks even if the update gets stuck at once in some runs', () => {
  for (const seed of [1, 2, 3, 4, 5, 6]) {
    const swarm = simulatedSwarm({ workers: 3, seed, images: { redis: {} } })
    const places = { constraints: ['node.role==worker'], maxReplicasPerNode: 1 }
    swarm.create(serviceSpec('api', { replicas: 6, ...places, update: { Parallelism: 2 } }))
    swarm.pass(20_000)
    assert.ok(rehearseOn(swarm, [forceUpdate(swarm, 'api')]).moves.length > 0, `${seed}`)
  }
})

describe('a service whose tasks keep failing', () => {
  /** The nodes node2 and node3 have a task of each service. */
  function failingSwarm(): SimulatedSwarm {
    const swarm = simulatedSwarm({ managers: 1, workers: 2, images: { bad: BEHAVIOURS.images.bad, redis: {} } })
    const workers = { constraints: ['node.role==worker'] }
    swarm.create(serviceSpec('loop', { replicas: 2, ...workers }))
    swarm.create(serviceSpec('api', { replicas: 2, ...workers }))
    swarm.pass(20_000)
    carryOut(swarm, changeImage(swarm, 'loop', 'bad:1'))
    swarm.changeService('loop', spec => ({ ...spec, UpdateConfig: { Parallelism: 0, FailureAction: 'continue' } }))
    swarm.pass(100_000)
    return swarm
  }

  test('is not in the plan for another service', () => {
    const swarm = failingSwarm()
    const plan = rehearseOn(swarm, [scale(swarm, 'api', 3)])
    assert.deepEqual([formatEffects(plan), plan.shortages, plan.end.kind], [['api.3 starts'], [], 'converged'])
  })

  test('is repaired by a rollback, which replaces all tasks', () => {
    const swarm = failingSwarm()
    swarm.changeService('loop', spec => ({ ...spec, Labels: { a: 'b' } }))
    const same = rehearseOn(swarm, [rollBack(swarm, 'loop')])
    assert.deepEqual(explain(same), ['loop: tasks that fail now keep failing'])
    carryOut(swarm, changeImage(swarm, 'loop', 'redis:8'))
    swarm.pass(20_000)
    carryOut(swarm, changeImage(swarm, 'loop', 'bad:1'))
    swarm.pass(60_000)
    assert.match(
      explain(rehearseOn(swarm, [rollBack(swarm, 'loop')]))[0] ?? '',
      /^loop \(2 tasks\): is replaced \(failing now\) → /,
    )
  })

  test('gets new tasks by a forced update, another image or a drain', () => {
    const swarm = failingSwarm()
    assert.deepEqual(explain(rehearseOn(swarm, [forceUpdate(swarm, 'loop')])), [
      'loop (2 tasks): is replaced, and keeps failing → node2, node3',
    ])
    assert.match(
      explain(rehearseOn(swarm, [changeImage(swarm, 'loop', 'redis:8')]))[0] ?? '',
      /^loop \(2 tasks\): is replaced \(failing now\) → /,
    )
    const drained = swarm.tasks('loop').find(({ DesiredState }) => DesiredState !== 'shutdown')
    const name = swarm.nodes().find(({ ID }) => ID === drained?.NodeID)?.Description?.Hostname ?? ''
    assert.ok(formatEffects(rehearseOn(swarm, [onNode(swarm, 'drain', name)])).includes(`loop.${drained?.Slot} moves`))
  })

  test('can be scaled and removed', () => {
    const swarm = failingSwarm()
    assert.deepEqual(explain(rehearseOn(swarm, [scale(swarm, 'loop', 3)])), [
      'loop.3: 0 of 3 running afterwards; starts, and keeps failing → node2, node3',
    ])
    assert.deepEqual(formatEffects(rehearseOn(swarm, [scale(swarm, 'loop', 0)])), ['loop.1 ends', 'loop.2 ends'])
    const remove = { kind: 'remove-service', name: 'loop', serviceId: serviceIdIn(swarm, 'loop') } as const
    assert.deepEqual(formatEffects(rehearseOn(swarm, [remove])), ['loop.1 ends', 'loop.2 ends'])
  })
})

describe('an update that paused because its first task failed', () => {
  function pausedSwarm(): { readonly swarm: SimulatedSwarm; readonly failing: string } {
    const swarm = simulatedSwarm({ managers: 1, workers: 2, images: { redis: {}, none: BEHAVIOURS.images.none } })
    swarm.create(serviceSpec('api', { replicas: 3, update: { Parallelism: 1 } }))
    swarm.pass(20_000)
    carryOut(swarm, changeImage(swarm, 'api', 'none:2'))
    swarm.pass(60_000)
    assert.equal(swarm.services()[0]?.UpdateStatus?.State, 'paused')
    const rejected = swarm.tasks('api').find(({ Status }) => Status?.State === 'rejected')
    return { swarm, failing: `api.${rejected?.Slot}` }
  }

  test('a rollback replaces only the failing task', () => {
    const { swarm, failing } = pausedSwarm()
    const plan = rehearseOn(swarm, [rollBack(swarm, 'api')], { defaults: BEHAVIOURS })
    assert.deepEqual(formatEffects(plan), [`${failing} moves`])
    assert.match(explain(plan)[0] ?? '', new RegExp(`^${failing}: is replaced \\(failing now\\)`))
  })

  test('a resumed update fails again', () => {
    const { swarm } = pausedSwarm()
    const resume = { kind: 'resume-update', name: 'api', serviceId: serviceIdIn(swarm, 'api') } as const
    const plan = rehearseOn(swarm, [resume], { defaults: BEHAVIOURS })
    assert.deepEqual(
      plan.moves.map(({ fails }) => fails),
      ['after'],
    )
    assert.equal(plan.updates[0]?.state, 'paused')
  })
})

test('pending tasks are still pending after a forced update', () => {
  const swarm = swarmWith({ replicas: 2, constraints: ['node.labels.gpu==yes'] })
  assert.deepEqual(explain(rehearseOn(swarm, [forceUpdate(swarm, 'api')], { defaults: BEHAVIOURS })), [
    'api (2 tasks): its update waits for a suitable node; is still pending: no node meets node.labels.gpu==yes',
  ])
})

test('tasks that failed with their machine are not expected to fail again', () => {
  const swarm = simulatedSwarm({ managers: 1, workers: 2, images: QUICK })
  swarm.create(serviceSpec('api', { replicas: 6 }))
  swarm.pass(10_000)
  swarm.strike('node3', 'kill')
  swarm.pass(3_000)
  swarm.strike('node3', 'start')
  swarm.pass(15_000)
  const failed = swarm.tasks('api').filter(({ Status }) => Status?.State === 'failed')
  assert.deepEqual(
    failed.map(({ Status }) => Status?.Err),
    ['task: non-zero exit (255)', 'task: non-zero exit (255)'],
  )
  assert.equal(rehearseOn(swarm, [forceUpdate(swarm, 'api')]).moves.length, 6)
})

test('scaling up starts tasks on the nodes with the fewest, and the rest stays pending', () => {
  const swarm = swarmWith({ replicas: 1, memoryBytes: 5e9 })
  const plan = rehearseOn(swarm, [scale(swarm, 'api', 4)], { defaults: BEHAVIOURS })
  assert.deepEqual(plan.moves.map(({ task, change, to }) => `${task} ${change} ${to?.length}`).length, 2)
  assert.ok(plan.moves.every(({ change, to }) => change === 'starts' && to?.length === 2))
  assert.deepEqual(
    plan.pendingTasks.map(({ reason, possibleTasks }) => [reason, possibleTasks.length]),
    [['no suitable node (insufficient resources on 3 nodes)', 3]],
  )
  assert.match(explain(plan)[0] ?? '', /: 3 of 4 running afterwards; stays pending/)
})

test('scaling down ends tasks without a gap', () => {
  const swarm = swarmWith({ replicas: 3 })
  const plan = rehearseOn(swarm, [scale(swarm, 'api', 1)], { defaults: BEHAVIOURS })
  assert.deepEqual(
    [plan.moves.map(({ change }) => change), plan.shortages, formatUnplaced(plan)],
    [['ends', 'ends'], [], []],
  )
})

test('the tasks of a removed service end without a gap', () => {
  const swarm = swarmWith({ replicas: 2 })
  const plan = rehearseOn(swarm, [{ kind: 'remove-service', name: 'api', serviceId: serviceIdIn(swarm, 'api') }], {
    defaults: BEHAVIOURS,
  })
  assert.deepEqual(formatEffects(plan), ['api.1 ends', 'api.2 ends'])
  assert.deepEqual(plan.shortages, [])
})

test('a rollback replaces the tasks of the last update', () => {
  const swarm = swarmWith({ replicas: 2, update: { Parallelism: 1 } })
  swarm.changeService('api', spec => ({ ...spec, TaskTemplate: { ...spec.TaskTemplate, ForceUpdate: 7 } }))
  swarm.pass(60_000)
  const plan = rehearseOn(swarm, [rollBack(swarm, 'api')], { defaults: BEHAVIOURS })
  assert.deepEqual(formatEffects(plan), ['api.1 moves', 'api.2 moves'])
  assert.deepEqual(formatUpdates(plan), ['api rollback_completed: rollback completed'])
})

test('the same reading gives the same plan', () => {
  const swarm = swarmWith({ replicas: 5 })
  const [one, other] = [1, 2].map(() => rehearseOn(swarm, [forceUpdate(swarm, 'api')]))
  assert.deepEqual(one, other)
  assert.ok(formatMoves(one ?? assert.fail('no plan')).length === 5)
})

type Options = NonNullable<Parameters<typeof serviceSpec>[1]> & { readonly update?: ApiUpdateConfig }

function swarmWith(options: Options): SimulatedSwarm {
  const swarm = simulatedSwarm({ managers: 1, workers: 2, images: QUICK })
  swarm.create(serviceSpec('api', options))
  swarm.pass(60_000)
  return swarm
}

const rollBack = (swarm: SimulatedSwarm, name: string): Operation => ({
  kind: 'roll-back',
  name,
  serviceId: serviceIdIn(swarm, name),
})

/** The explanation without the line about the duration. */
const explain = (plan: Plan): readonly string[] =>
  explainPlan(plan).flatMap(({ text }) => (text.startsWith('Takes ') ? [] : [text]))

const formatEffects = ({ moves }: Plan): readonly string[] => moves.map(({ task, change }) => `${task} ${change}`)

test('a rollback to a removed secret pauses, if the list of secrets is known', () => {
  const swarm = swarmWith({ replicas: 2 })
  const { value } = swarm.call('POST', '/secrets/create', { Name: 'key', Data: 'c2VjcmV0' })
  const { ID } = value as { readonly ID: string }
  const Secrets = [{ SecretID: ID, SecretName: 'key', File: { Name: 'key', UID: '0', GID: '0', Mode: 292 } }]
  const giveSecrets = (secrets: typeof Secrets) =>
    swarm.changeService('api', ({ TaskTemplate, ...spec }) => ({
      ...spec,
      TaskTemplate: { ...TaskTemplate, ContainerSpec: { ...TaskTemplate?.ContainerSpec, Secrets: secrets } },
    }))
  assert.equal(giveSecrets(Secrets).status, 200)
  swarm.pass(60_000)
  assert.equal(giveSecrets([]).status, 200)
  swarm.pass(60_000)
  assert.equal(swarm.call('DELETE', `/secrets/${ID}`).status, 204)

  const back = rollBack(swarm, 'api')
  const existingIds = { networks: null, secrets: [], configs: null }
  const plan = rehearseOn(swarm, [back], { defaults: BEHAVIOURS, existingIds })
  assert.equal(plan.updates[0]?.state, 'rollback_paused')
  assert.equal(explain(plan)[0], "New tasks of api can't start: the secret key no longer exists")
  assert.equal(
    rehearseOn(swarm, [back], { defaults: BEHAVIOURS }).updates[0]?.state,
    'rollback_completed',
    'the lists were not read',
  )

  carryOut(swarm, back)
  swarm.pass(20_000)
  const mended = rehearseOn(swarm, [changeImage(swarm, 'api', 'redis:9')], { defaults: BEHAVIOURS })
  assert.match(
    JSON.stringify(mended.refusals[0]?.detail),
    /secret not found: key/,
    'the failed task shows that the secret was removed',
  )
})

test('a rollback to a removed network does not finish, unless the network may be a local one of the engine', () => {
  const swarm = swarmWith({ replicas: 2 })
  const { value } = swarm.call('POST', '/networks/create', { Name: 'shop', Driver: 'overlay' })
  const Networks = [{ Target: (value as { readonly Id: string }).Id }]
  for (const networks of [Networks, []]) {
    const change = swarm.changeService('api', ({ TaskTemplate, ...spec }) => ({
      ...spec,
      TaskTemplate: { ...TaskTemplate, Networks: networks },
    }))
    assert.equal(change.status, 200)
    swarm.pass(60_000)
  }
  assert.equal(swarm.call('DELETE', '/networks/shop').status, 204)
  const back = rollBack(swarm, 'api')
  const existingIds = { networks: [], secrets: null, configs: null }
  assert.equal(rehearseOn(swarm, [back], { defaults: BEHAVIOURS, existingIds }).updates[0]?.state, 'unfinished')

  const reading = readingOf(swarm)
  const tasks = reading.tasks.map(task => ({ ...task, NetworksAttachments: [] }))
  const plan = planOperations({
    reading: { ...reading, tasks },
    operations: [back],
    defaults: BEHAVIOURS,
    existingIds,
  })
  assert.equal(plan.updates[0]?.state, 'rollback_completed')
})

test('the plan of a rollback mentions a removed network', () => {
  const swarm = swarmWith({ replicas: 2 })
  const { value } = swarm.call('POST', '/networks/create', { Name: 'shop', Driver: 'overlay' })
  const { Id } = value as { readonly Id: string }
  const join = (...Networks: readonly { readonly Target: string }[]) => {
    const answer = swarm.changeService('api', ({ TaskTemplate, ...spec }) => ({
      ...spec,
      TaskTemplate: { ...TaskTemplate, Networks },
    }))
    assert.equal(answer.status, 200)
    swarm.pass(60_000)
  }
  join({ Target: Id })
  join()
  assert.equal(swarm.call('DELETE', `/networks/${Id}`).status, 204)
  const back = rollBack(swarm, 'api')
  const existingIds = { networks: [], secrets: null, configs: null }
  const plan = rehearseOn(swarm, [back], { defaults: BEHAVIOURS, existingIds })
  assert.equal(explain(plan)[0], `New tasks of api can't start: the network ${Id} no longer exists`)

  swarm.create(serviceSpec('other', { image: 'bad' }))
  const { end } = rehearseOn(swarm, [back], {
    defaults: BEHAVIOURS,
    existingIds,
    limits: { simulatedMs: 600_000 },
  })
  assert.equal(end.kind, 'converged', 'a failing service does not extend the plan of another one')
})
