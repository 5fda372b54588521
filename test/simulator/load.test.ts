import assert from 'node:assert/strict'
import { test } from 'node:test'
import { readLoad, setLoad, updateAllLoads } from '../../source/simulator/load.ts'
import type { ApiServiceSpec } from '../../source/swarm/api/service.ts'
import { type SimulatedSwarm, serviceSpec, simulatedSwarm } from '../helpers/simulated-swarm.ts'

test('requests are counted without being simulated, and fail while no task answers', () => {
  const swarm = simulatedSwarm({ managers: 1, workers: 0, images: { image: {} } })
  setLoad(swarm.simulator.world, 'web', 100)
  swarm.pass(10_000)
  assert.deepEqual(readLoad(swarm.simulator.world), [
    { service: 'web', requestsPerSecond: 100, backends: 0, answeringBackends: 0, requests: 1_000, failures: 1_000 },
  ])
  swarm.create(spec({ replicas: 2 }))
  swarm.pass(5_000)
  assert.equal(readLoad(swarm.simulator.world)[0]?.failures, 0)
  assert.equal(failuresIn(swarm, 60_000), 0)
  setLoad(swarm.simulator.world, 'web', 0)
  const before = readLoad(swarm.simulator.world)[0]?.requests
  swarm.pass(60_000)
  assert.equal(readLoad(swarm.simulator.world)[0]?.requests, before)
})

test('a stop-first update of one replica causes failures, and a start-first update with a health check does not', () => {
  for (const [order, hasFailures] of [
    ['stop-first', true],
    ['start-first', false],
  ] as const) {
    const swarm = simulatedSwarm({ managers: 1, workers: 0, images: { image: {} } })
    swarm.create(spec({ order }))
    swarm.pass(30_000)
    setLoad(swarm.simulator.world, 'web', 100)
    swarm.changeService('web', change => ({
      ...change,
      TaskTemplate: {
        ...change.TaskTemplate,
        ContainerSpec: { ...change.TaskTemplate?.ContainerSpec, Image: 'image:2' },
      },
    }))
    assert.equal(failuresIn(swarm, 60_000) > 0, hasFailures, order)
    assert.equal(swarm.services()[0]?.UpdateStatus?.State, 'completed')
  }
})

test('load balancers keep the tasks of a dead machine until its node is down', () => {
  const swarm = simulatedSwarm({ managers: 1, workers: 1, images: { image: {} } })
  swarm.create(spec({ replicas: 'global' }))
  swarm.pass(30_000)
  setLoad(swarm.simulator.world, 'web', 100)
  swarm.strike('node2', 'kill')
  assert.equal(failuresIn(swarm, 5_000), 250)
  swarm.pass(20_000)
  assert.equal(failuresIn(swarm, 5_000), 0)
})

test('the backends that are updated with each change are the same as after a full recount', () => {
  const swarm = simulatedSwarm({ images: { image: { exit: { chance: 0.2, afterMs: [500, 9_000], code: 1 } } } })
  const { world } = swarm.simulator
  setLoad(world, 'web', 100)
  const actions = [
    () => swarm.create(spec({ replicas: 8, order: 'start-first' })),
    () => swarm.strike('node4', 'kill'),
    () => swarm.changeService('web', change => ({ ...change, Mode: { Replicated: { Replicas: 12 } } })),
    () => swarm.strike('node5', 'cut'),
    () => swarm.changeNode('node3', { Availability: 'drain' }),
    () => swarm.strike('node4', 'start'),
    () => swarm.strike('node5', 'heal'),
    () => swarm.strike('node2', 'stop'),
    () => swarm.call('DELETE', '/services/web'),
  ]
  let most = 0
  for (const action of actions) {
    action()
    for (let step = 0; step < 90; step++) {
      swarm.pass(370)
      const load = world.loads.web
      assert.ok(load)
      const { backendCount, answeringCount } = load
      const backends = { ...load.backends }
      updateAllLoads(world)
      assert.deepEqual(
        { backendCount, answeringCount, backends },
        { backendCount: load.backendCount, answeringCount: load.answeringCount, backends: load.backends },
      )
      most = Math.max(most, answeringCount)
    }
  }
  assert.ok(most >= 12)
  assert.deepEqual(world.loads.web?.backends, {})
})

test('a service may have any name that Swarm accepts', () => {
  const swarm = simulatedSwarm({ managers: 1, workers: 0 })
  setLoad(swarm.simulator.world, 'constructor', 10)
  swarm.pass(10_000)
  assert.deepEqual(readLoad(swarm.simulator.world), [
    { service: 'constructor', requestsPerSecond: 10, backends: 0, answeringBackends: 0, requests: 100, failures: 100 },
  ])
})

function failuresIn(swarm: SimulatedSwarm, ms: number): number {
  const failures = () => readLoad(swarm.simulator.world)[0]?.failures ?? 0
  const before = failures()
  swarm.pass(ms)
  return failures() - before
}

function spec({ replicas = 1, order }: { readonly replicas?: number | 'global'; readonly order?: string }) {
  const plain = serviceSpec('web', { image: 'image:1', replicas, ports: [80] })
  const check = { Test: ['CMD', 'true'], Interval: 2e9 }
  return {
    ...plain,
    TaskTemplate: {
      ...plain.TaskTemplate,
      ContainerSpec: { ...plain.TaskTemplate?.ContainerSpec, Healthcheck: check },
    },
    ...(order !== undefined && { UpdateConfig: { Parallelism: 1, Monitor: 1e9, Order: order } }),
  } satisfies ApiServiceSpec
}
