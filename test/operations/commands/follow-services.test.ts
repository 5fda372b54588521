import assert from 'node:assert/strict'
import { test } from 'node:test'
import { RUNS_COMMAND } from '../../../source/operations/commands/follow-services.ts'
import { clusterOf } from '../../helpers/builders/cluster.ts'
import { Onlookers } from '../../helpers/dashboard/onlookers.ts'
import { withContainer } from '../../helpers/operations/command-plans.ts'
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
