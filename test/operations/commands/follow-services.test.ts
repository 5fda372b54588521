import assert from 'node:assert/strict'
import { test } from 'node:test'
import { RUNS_COMMAND } from '../../../source/operations/commands/follow-services.ts'
import { clusterOf } from '../../helpers/builders/cluster.ts'
import { Onlookers } from '../../helpers/dashboard/onlookers.ts'
import { withContainer } from '../../helpers/operations/command-plans.ts'
import { simulatedSwarm } from '../../helpers/simulated-swarm.ts'
import { ENDING_SERVICES, swarmAfterRuns } from '../../helpers/simulator/ending-services.ts'

test('the same deploy again does not succeed while Swarm retries a migration', context => {
  const swarm = swarmAfterRuns([ENDING_SERVICES.migrate])
  swarm.changeService('migrate', withContainer({ Image: 'work:bad' }))
  const seen = new Onlookers(context, swarm).pass(22, 22)
  const before = clusterOf(seen.reading)
  swarm.changeService('migrate', spec => spec)
  let progress = null
  do {
    const after = clusterOf(seen.pass(1).reading)
    progress = RUNS_COMMAND.follow({ services: ['migrate'] }, { before, after, previous: progress })
  } while (progress.kind === 'running' && seen.seconds < 120)
  assert.equal(progress.kind, 'failed')
})

/** Creates a job whose tasks fail, and follows it. `onReading` can repair its image. */
function followFailingJob(context, RestartPolicy, onReading = () => {}) {
  const exit = { chance: 1, afterMs: [2000, 2000], code: 1 }
  const swarm = simulatedSwarm({ images: { 'migrate:1': { exit } } })
  const seen = new Onlookers(context, swarm).pass(1)
  const before = clusterOf(seen.reading)
  const TaskTemplate = { ContainerSpec: { Image: 'migrate:1' }, RestartPolicy }
  swarm.create({ Name: 'migrate', Mode: { ReplicatedJob: {} }, TaskTemplate })
  const texts = new Set()
  let progress = null
  do {
    const after = clusterOf(seen.pass(1).reading)
    progress = RUNS_COMMAND.follow({ services: ['migrate'] }, { before, after, previous: progress })
    texts.add(progress.text).add(seen.status().text.match(/Job migrate [a-z ]+/)?.[0])
    onReading(swarm)
  } while (progress.kind === 'running' && seen.seconds < 120)
  const failures = swarm.tasks().filter(({ Status }) => Status.State === 'failed').length
  return { result: progress.kind, failures, texts: [...texts].join('\n'), alerts: seen.alerts }
}

test('a job that fails once and then completes is awaited, and is never stuck', context => {
  const { result, failures, texts, alerts } = followFailingJob(context, { Condition: 'on-failure' }, swarm => {
    if (swarm.tasks().length > 1) swarm.simulator.world.images['migrate:1'].exit.code = 0
  })
  assert.deepEqual([result, failures, alerts], ['converged', 1, []])
  assert.match(texts, /the job has failed, and runs again/)
  assert.match(texts, /Job migrate will run again/)
  assert.doesNotMatch(texts, /stuck/)
})

for (const [policy, failures] of [
  [{ Condition: 'on-failure' }, 3],
  [{ Condition: 'on-failure', MaxAttempts: 1 }, 2],
  [{ Condition: 'on-failure', Delay: 3600e9 }, 1],
  [{ Condition: 'none' }, 1],
])
  test(`a job with the restart policy ${JSON.stringify(policy)} has failed after ${failures} tasks`, context => {
    const followed = followFailingJob(context, policy)
    assert.deepEqual([followed.result, followed.failures], ['failed', failures])
    assert.match(followed.texts, /Job migrate is stuck/)
  })
