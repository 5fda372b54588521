import assert from 'node:assert/strict'
import { describe, type TestContext, test } from 'node:test'
import type { ApiServiceSpec } from '../../../source/swarm/api/service.ts'
import { diagnose } from '../../../source/swarm/doctor/diagnose.ts'
import { clusterOf } from '../../helpers/builders/cluster.ts'
import { Onlookers } from '../../helpers/dashboard/onlookers.ts'
import { serviceSpec, setHistoryLimit, simulatedSwarm } from '../../helpers/simulated-swarm.ts'

const crashes = (code: number, afterMs: number) => ({ exit: { chance: 1, afterMs: [afterMs, afterMs] as const, code } })
const crashesAtFirst = (times: number) => ({
  ...crashes(1, 2000),
  exitPattern: Array.from({ length: 10 }, (_, index) => index < times),
})

const IMAGES = {
  'crash:1': crashes(1, 20_000),
  'crash:255': crashes(255, 20_000),
  'shaky:1': crashesAtFirst(1),
  'shaky:2': crashesAtFirst(2),
  'shaky:3': crashesAtFirst(3),
}

function watch(context: TestContext, limit: number, spec: ApiServiceSpec): Onlookers {
  const swarm = simulatedSwarm({ managers: 1, workers: 1, images: IMAGES })
  setHistoryLimit(swarm, limit)
  swarm.create(spec)
  return new Onlookers(context, swarm)
}

/** How often a loop is found in the next seconds, with the earlier readings and without them. */
function findLoops(seen: Onlookers, seconds: number): 'always' | 'sometimes' | 'never' {
  const found = Array.from({ length: seconds / 2 })
    .flatMap(() => [seen.pass(2, 2).json().advice, diagnose(clusterOf(seen.reading))])
    .map(findings => findings.some(({ kind }) => kind === 'crash-loop'))
  if (found.every(Boolean)) return 'always'
  return found.some(Boolean) ? 'sometimes' : 'never'
}

describe('the task history limit', () => {
  for (const [limit, image, expected] of [
    [3, 'shaky:1', 'never'],
    [2, 'shaky:1', 'never'],
    [1, 'shaky:1', 'never'],
    [3, 'shaky:2', 'sometimes'],
    [4, 'shaky:2', 'never'],
    [-1, 'shaky:2', 'never'],
  ] as const) {
    test(`${limit}: ${image} is ${expected} in a loop, and then healthy`, context => {
      const seen = watch(context, limit, serviceSpec('web', { image }))
      assert.equal(findLoops(seen, 60), expected)
      assert.equal(seen.status().code, 0)
    })
  }

  test('3: a loop is a problem for everyone, also while a task runs', async context => {
    const seen = watch(context, 3, serviceSpec('web', { image: 'crash:1' })).pass(90, 2)
    assert.equal(findLoops(seen, 60), 'always')
    assert.match(seen.screen(), /[▲✗] web/)
    assert.match(seen.alerts.join(), /^begin \w+ service web$/)
    assert.match(await seen.report(), /not ended: `web/)
  })

  test('is replaced by max_attempts', context => {
    const restart = { MaxAttempts: 2, Window: 10e9 }
    const short = watch(context, 5, serviceSpec('web', { image: 'crash:1', restart })).pass(90, 10)
    assert.equal(findLoops(short, 30), 'always')
    const long = watch(context, 3, serviceSpec('web', { image: 'shaky:2', restart: { MaxAttempts: 3 } }))
    assert.equal(findLoops(long, 30), 'never')
  })

  for (const limit of [-1, 0, 1, 2, 3, 4, 5]) {
    test(`${limit}: an update and a drain raise no alarm, and only a low limit gets a tip`, context => {
      const seen = watch(context, limit, serviceSpec('web', { replicas: 3, update: { Parallelism: 1 } })).pass(10)
      seen.swarm.changeService('web', spec => ({ ...spec, TaskTemplate: { ...spec.TaskTemplate, ForceUpdate: 1 } }))
      assert.equal(findLoops(seen, 30), 'never')
      seen.swarm.changeNode('node2', { Availability: 'drain' })
      assert.equal(findLoops(seen, 40), 'never')
      const { code, text } = seen.status()
      assert.deepEqual([code, seen.alerts], [0, []])
      assert.equal(/hides crash loops.*--task-history-limit 5/s.test(text), [0, 1, 2].includes(limit))
    })
  }
})

test('errors that differ only in IDs are one series', context => {
  const { reading } = watch(context, 5, serviceSpec('web', { image: 'crash:1', restart: { Delay: 50e9 } })).pass(
    180,
    180,
  )
  const tasks = reading.tasks?.map(task =>
    task.Status?.Err ? { ...task, Status: { ...task.Status, Err: `endpoint web.1.${task.ID} exists` } } : task,
  )
  assert.partialDeepStrictEqual(clusterOf({ ...reading, tasks }).services[0]?.slots[0]?.downReason, { times: 3 })
})

describe('a power loss', () => {
  const constraints = ['node.role == worker']
  function cutPower(seen: Onlookers, seconds: number): void {
    seen.swarm.simulator.inject({ kind: 'machine', machine: 'node2', action: 'kill' })
    seen.pass(seconds, 2).swarm.simulator.inject({ kind: 'machine', machine: 'node2', action: 'start' })
  }

  for (const replicas of [1, 'global'] as const) {
    for (const seconds of [2, 40]) {
      test(`of ${seconds} s revives no loop that has ended (replicas: ${replicas})`, context => {
        const seen = watch(context, 5, serviceSpec('web', { image: 'shaky:3', replicas, constraints })).pass(90, 10)
        cutPower(seen, seconds)
        assert.equal(findLoops(seen, 60), 'never')
      })
    }

    test(`is no loop if it happens again and again (replicas: ${replicas})`, context => {
      const seen = watch(context, 3, serviceSpec('web', { replicas, constraints })).pass(30, 10)
      for (let outage = 0; outage < 3; outage++) {
        cutPower(seen, 40)
        assert.equal(findLoops(seen, 40), 'never')
      }
    })

    test(`is not assumed for a program that keeps exiting with 255 (replicas: ${replicas})`, context => {
      const seen = watch(context, 5, serviceSpec('web', { image: 'crash:255', replicas, constraints })).pass(90, 10)
      assert.equal(findLoops(seen, 60), 'always')
    })
  }
})
