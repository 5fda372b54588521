/* Tasks that end by themselves, with or without a change. A plan does not blame the change for them. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { explainPlan } from '../../source/operations/plan/explain-plan.ts'
import { buildPlan } from '../../source/planning/build-plan.ts'
import { copySwarm } from '../../source/planning/copy-swarm.ts'
import { planMaintenance } from '../../source/planning/plan-maintenance.ts'
import { simulateOperations } from '../../source/planning/simulate-operations.ts'
import { formatMoves, onNode, readingOf, rehearseOn } from '../helpers/planning-builders.ts'
import { serviceSpec, simulatedSwarm } from '../helpers/simulated-swarm.ts'

function startPool(code, afterMs, spec = serviceSpec('pool', { image: 'pool:1', replicas: 4 })) {
  const swarm = simulatedSwarm({ managers: 1, workers: 3, images: { pool: { exit: { chance: 1, afterMs, code } } } })
  swarm.create(spec)
  swarm.pass(600_000)
  return swarm
}

for (const code of [0, 1])
  test(`a drain has no risk for workers that exit with ${code} every two minutes`, () => {
    const swarm = startPool(code, [90_000, 150_000])
    for (let count = 0; count < 6; count += 1) {
      const plan = rehearseOn(swarm, [onNode(swarm, 'drain', 'node2')])
      assert.deepEqual(
        explainPlan(plan).filter(({ weight }) => weight !== 'info'),
        [],
      )
      if (code === 0) assert.ok(plan.moves.every(({ fails }) => fails === 'never'))
      swarm.pass(23_000)
    }
  })

test('workers that recycle themselves after their command are working in the plan of a maintenance', () => {
  const spec = serviceSpec('pool', { image: 'alpine', replicas: 4 })
  spec.TaskTemplate.ContainerSpec.Command = ['sleep', '70']
  const swarm = startPool(0, [0, 0], spec)
  const nodes = ['node2', 'node3', 'node4'].map(name => onNode(swarm, 'drain', name))
  const plan = planMaintenance(readingOf(swarm), {
    manner: 'plain',
    nodes: nodes.map(({ nodeId, name }) => ({ nodeId, name })),
  })
  assert.deepEqual(plan.failing, [])
  assert.ok(plan.shortages.every(({ lowestRunning, isPermanent }) => lowestRunning >= 2 && !isPermanent))
})

test('a maintenance shows the gap of a worker that is between two runs', () => {
  const swarm = startPool(0, [90_000, 90_000], serviceSpec('pool', { image: 'pool:1' }))
  while (swarm.tasks().some(({ Status }) => Status.State === 'running')) swarm.pass(1000)
  const nodes = swarm.nodes().map(({ ID, Description }) => ({ nodeId: ID, name: Description.Hostname }))
  const { shortages } = planMaintenance(readingOf(swarm), { manner: 'plain', nodes })
  assert.deepEqual(
    shortages.map(({ lowestRunning, isPermanent }) => [lowestRunning, isPermanent]),
    [[0, false]],
  )
})

test('exits with 0 after a few seconds stay failures', () => {
  const swarm = startPool(0, [3000, 3000])
  const { moves } = rehearseOn(swarm, [onNode(swarm, 'drain', 'node2')])
  assert.deepEqual([...new Set(moves.map(({ fails }) => fails))], ['always'])
})

test('the crash of another service is no effect, even if the run without the drain ends before it', () => {
  const swarm = startPool(
    1,
    [3000, 3000],
    serviceSpec('pool', { image: 'pool:1', constraints: ['node.hostname==node1'] }),
  )
  swarm.create(serviceSpec('web', { constraints: ['node.hostname!=node1'], replicas: 3 }))
  swarm.pass(30_000)
  do swarm.pass(1000)
  while (swarm.tasks().filter(({ Status }) => Status.State === 'running').length < 4)
  const [reading, operations] = [readingOf(swarm), [onNode(swarm, 'drain', 'node2')]]
  const simulate = (some, untilMs) =>
    simulateOperations(copySwarm(reading, {}, 1), some, [], { simulatedMs: 60_000, steps: 10_000 }, untilMs)
  const run = simulate(operations)
  assert.ok(run.failedTasks.size > 0)
  assert.match(formatMoves(buildPlan(reading, operations, [run], simulate([], 0))).join(), /^web\.\d moves[^,]*$/)
})
