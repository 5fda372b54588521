import assert from 'node:assert/strict'
import { test } from 'node:test'
import { SECOND_NS } from '../../source/basics/time-units.ts'
import { carryOut } from '../helpers/operations/carry-out.ts'
import { forceUpdate, onNode, readingOf, rehearseOn } from '../helpers/planning-builders.ts'
import { serviceSpec, simulatedSwarm } from '../helpers/simulated-swarm.ts'
import { isAtRest } from '../real-engines/compare-plans/at-rest.ts'
import { gapsOf } from '../real-engines/compare-plans/gaps.ts'

/** Creating a container takes about a second, while the old task still stops. Starting it takes another second. */
const IMAGES = { slow: { createMs: [900, 1_200], startMs: [1_000, 1_300], pullMs: [0, 0] } } as const
const UPDATES = {
  'one after the other': { Parallelism: 1 },
  'two at a time, with a delay': { Parallelism: 2, Delay: 5 * SECOND_NS },
  'all at once': { Parallelism: 0 },
} as const

for (const [name, update] of Object.entries(UPDATES)) {
  test(`the plan predicts how long an update takes and how long replicas are missing: ${name}`, () => {
    const swarm = simulatedSwarm({ images: IMAGES })
    swarm.create(serviceSpec('api', { image: 'slow:1', replicas: 6, update }))
    swarm.pass(60_000)
    for (const _ of ['after the first start', 'after an update']) {
      const operation = forceUpdate(swarm, 'api')
      const plan = rehearseOn(swarm, [operation], { defaults: { images: IMAGES } })
      const readNow = () => ({
        atMs: swarm.simulator.world.epochMs + swarm.simulator.world.now,
        reading: readingOf(swarm),
      })
      const samples = [readNow()]
      carryOut(swarm, operation)
      do {
        swarm.pass(250)
        samples.push(readNow())
      } while (!isAtRest(readingOf(swarm)))
      const tookMs = (samples.at(-1)?.atMs ?? 0) - (samples[0]?.atMs ?? 0)
      assertClose(plan.end.afterMs, tookMs)
      assertClose(plan.shortages[0]?.durationMs, gapsOf(samples)[0]?.durationMs)
    }
  })
}

test('an image pull before the first start does not count as a slow start', () => {
  const images = { big: { pullMs: [15_000, 15_000] }, small: {} } as const
  const swarm = simulatedSwarm({ images })
  swarm.create(serviceSpec('api', { image: 'big:1', replicas: 5 }))
  swarm.create(serviceSpec('web', { image: 'small:1', replicas: 5 }))
  swarm.pass(60_000)
  const [gap] = rehearseOn(swarm, [forceUpdate(swarm, 'api')], { defaults: { images } }).shortages
  assert.ok((gap?.durationMs ?? 0) > 6_000 && (gap?.durationMs ?? 0) < 10_000, `${gap?.durationMs}`)
})

test('an image pull before the first start does not count as a late health check', () => {
  const images = { big: { pullMs: [20_000, 20_000] } } as const
  const swarm = simulatedSwarm({ images })
  const { TaskTemplate, ...spec } = serviceSpec('api', { image: 'big:1', replicas: 5 })
  const Healthcheck = { Test: ['CMD', 'true'], Interval: 5 * SECOND_NS }
  swarm.create({
    ...spec,
    TaskTemplate: { ...TaskTemplate, ContainerSpec: { ...TaskTemplate?.ContainerSpec, Healthcheck } },
  })
  swarm.pass(60_000)
  const { updates } = rehearseOn(swarm, [forceUpdate(swarm, 'api')], { defaults: { images } })
  assert.deepEqual(
    updates.map(({ state }) => state),
    ['completed'],
  )
})

test('a plan includes the slower start of tasks with a network', () => {
  const joined = { createMs: [2_500, 2_500], startMs: [2_500, 2_500] } as const
  const swarm = simulatedSwarm({ images: { joined, small: {} } })
  swarm.create(serviceSpec('api', { image: 'joined:1', replicas: 3, ports: [8080] }))
  swarm.create(serviceSpec('web', { image: 'small:1', replicas: 5 }))
  swarm.pass(60_000)
  const [gap] = rehearseOn(swarm, [forceUpdate(swarm, 'api')], {
    defaults: { images: { joined: { pullMs: [0, 0] } } },
  }).shortages
  assert.ok((gap?.durationMs ?? 0) > 16_000 && (gap?.durationMs ?? 0) < 20_000, `${gap?.durationMs}`)
})

test('waiting for a suitable node does not count as a slow start', () => {
  const swarm = simulatedSwarm()
  swarm.create(serviceSpec('api', { replicas: 2, constraints: ['node.hostname==node5'] }))
  swarm.create(serviceSpec('web', { replicas: 5 }))
  swarm.pass(60_000)
  swarm.changeNode('node5', { Availability: 'drain' })
  swarm.pass(30_000)
  swarm.changeNode('node5', { Availability: 'active' })
  swarm.pass(60_000)
  const [gap] = rehearseOn(swarm, [forceUpdate(swarm, 'api')]).shortages
  assert.ok((gap?.durationMs ?? 0) > 500 && (gap?.durationMs ?? 0) < 5_000, `${gap?.durationMs}`)
})

test('the next operation of a series starts when the previous one is done', () => {
  const swarm = simulatedSwarm()
  swarm.create(serviceSpec('api', { replicas: 5 }))
  swarm.pass(60_000)
  const drains = ['node4', 'node5'].map(name => onNode(swarm, 'drain', name))
  const [one, both] = [drains.slice(0, 1), drains].map(operations => rehearseOn(swarm, operations).end.afterMs)
  assert.ok((both ?? 0) < 2 * (one ?? 0) + 3_000, `one ${one} ms, both ${both} ms`)
})

function assertClose(plannedMs: number | undefined, realMs: number | null | undefined): void {
  const [planned, real] = [plannedMs ?? Number.NaN, realMs ?? Number.NaN]
  assert.ok(Math.abs(planned - real) < real / 4, `planned ${planned} ms, was ${real} ms`)
}
