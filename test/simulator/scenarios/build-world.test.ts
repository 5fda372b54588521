import assert from 'node:assert/strict'
import { test } from 'node:test'
import { SCENARIO_NAMES } from '../../../source/simulator/scenarios/names.ts'
import { findBuiltInScenario } from '../../../source/simulator/scenarios/parse.ts'
import type { ApiNode } from '../../../source/swarm/api/node.ts'
import { placement, startScenario } from '../../helpers/simulator/scenario-run.ts'

test('an unknown scenario name gives null', () => {
  for (const name of ['', 'default', 'quiet-day.yaml', 'constructor']) assert.equal(findBuiltInScenario(name), null)
})

test('each built-in scenario is found by its name', () => {
  assert.deepEqual(
    SCENARIO_NAMES.map(name => findBuiltInScenario(name)?.name),
    SCENARIO_NAMES,
  )
  assert.equal(findBuiltInScenario('Lost-Leader')?.name, 'lost-leader')
})

test('high-availability: a manager and two workers, and the tasks of ping on the same nodes as in the walkthrough', () => {
  const story = startScenario('high-availability')
  assert.deepEqual(story.nodes().map(formatNode).toSorted(), [
    'aws-node1 ready active leader',
    'aws-node2 ready active worker',
    'aws-node3 ready active worker',
  ])
  assert.deepEqual(placement(story.tasks('ping'), story.nodes()), [
    '1@aws-node2',
    '2@aws-node3',
    '3@aws-node1',
    '4@aws-node2',
  ])
  assert.equal(story.tasks('ping').length, 4)
})

test('maintenance: three managers, two workers and two running services', () => {
  const story = startScenario('maintenance')
  assert.deepEqual(story.nodes().map(formatNode).toSorted(), [
    'node1 ready active leader',
    'node2 ready active reachable',
    'node3 ready active reachable',
    'node4 ready active worker',
    'node5 ready active worker',
  ])
  assert.deepEqual([story.replicas('web'), story.replicas('ping')], ['5/5', '5/5'])
})

test('lifecycle: a manager and a worker without services, and a machine that can join', () => {
  const story = startScenario('lifecycle')
  assert.deepEqual(story.nodes().map(formatNode).toSorted(), ['dev01 ready active leader', 'dev02 ready active worker'])
  assert.deepEqual(story.ask('/services').value, [])
  assert.equal(story.info('dev03').Swarm?.LocalNodeState, 'inactive')
})

for (const [name, machines] of [
  ['first-swarm', ['manager1', 'worker1', 'worker2']],
  ['one-machine', ['server-01']],
] as const) {
  test(`${name}: ${machines.join(', ')} start outside a swarm`, () => {
    const story = startScenario(name)
    assert.deepEqual(Object.keys(story.simulator.world.machines), machines)
    for (const machine of machines) assert.equal(story.info(machine).Swarm?.LocalNodeState, 'inactive')
  })
}

function formatNode({ Description, Status, Spec, ManagerStatus }: ApiNode): string {
  const role = ManagerStatus?.Leader ? 'leader' : (ManagerStatus?.Reachability ?? 'worker')
  return [Description?.Hostname, Status?.State, Spec?.Availability, role].join(' ')
}
