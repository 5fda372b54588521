import assert from 'node:assert/strict'
import { test } from 'node:test'
import { MINUTE_MS } from '../../../source/basics/time-units.ts'
import { Onlookers } from '../../helpers/dashboard/onlookers.ts'
import { simulatedSwarm } from '../../helpers/simulated-swarm.ts'

/** A swarm whose only task is a backup on node2. It has run for two minutes, and began half an hour ago. */
function swarmAfterBackup(Mode) {
  const images = { 'backup:1': { exit: { chance: 1, afterMs: [2 * MINUTE_MS, 2 * MINUTE_MS], code: 0 } } }
  const swarm = simulatedSwarm({ managers: 1, workers: 1, images })
  swarm.pass(MINUTE_MS)
  const TaskTemplate = {
    ContainerSpec: { Image: 'backup:1' },
    RestartPolicy: { Condition: 'none' },
    Placement: { Constraints: ['node.role==worker'] },
  }
  swarm.create({ Name: 'backup', Mode, TaskTemplate })
  swarm.pass(30.2 * MINUTE_MS)
  return swarm
}

function restartNode(swarm) {
  swarm.strike('node2', 'stop')
  swarm.pass(2000)
  swarm.strike('node2', 'start')
  swarm.pass(10_000)
}

const ONE_SHOT = { Replicated: { Replicas: 1 } }

test('a run whose node has not restarted has the time of its end', context => {
  const seen = new Onlookers(context, swarmAfterBackup(ONE_SHOT)).pass(1)
  assert.match(seen.status().text, /\(completed 28 min ago\)/)
  assert.match(seen.screen('4'), /Complete 28 min/)
})

test('a restart of its node does not make an old run look fresh', context => {
  const swarm = swarmAfterBackup(ONE_SHOT)
  restartNode(swarm)
  const seen = new Onlookers(context, swarm).pass(1)
  assert.match(seen.status().text, /\(completed, began 30 min ago\)/)
  assert.match(seen.screen('3', 'w'), /backup\.1 completed, began 30 min ago on node2/)
  assert.match(seen.screen('4'), /Complete ≤30 min/)
})

test('the same holds for a job', context => {
  const swarm = swarmAfterBackup({ ReplicatedJob: {} })
  restartNode(swarm)
  const screen = new Onlookers(context, swarm).pass(1).screen('3')
  assert.match(screen, /began 30 min ago/i)
  assert.doesNotMatch(screen, /\d s ago/)
})

test('an end that the dashboard has seen stays after a restart', context => {
  const swarm = swarmAfterBackup(ONE_SHOT)
  swarm.changeService('backup', spec => ({ ...spec, TaskTemplate: { ...spec.TaskTemplate, ForceUpdate: 1 } }))
  const seen = new Onlookers(context, swarm).pass(740, 20)
  restartNode(swarm)
  assert.match(seen.pass(1).status().text, /\(completed 10 min ago\)/)
})
