import assert from 'node:assert/strict'
import { test } from 'node:test'
import { judgePlan } from '../../../../source/operations/commands/command-plan.ts'
import { formatTrouble, listTrouble } from '../../../../source/operations/commands/list-trouble.ts'
import { addPlanToQuestion } from '../../../../source/operations/plan/explain-plan.ts'
import { createQuestion } from '../../../../source/operations/questions/create-question.ts'
import { planOperations } from '../../../../source/planning/plan-operations.ts'
import { buildWorld } from '../../../../source/simulator/scenarios/build-world.ts'
import { createSimulator } from '../../../../source/simulator/simulator.ts'
import { explainError } from '../../../../source/swarm/errors/explain-error.ts'
import { apiManager, apiNode, apiService, apiTask } from '../../../helpers/builders/api.ts'
import { clusterOf } from '../../../helpers/builders/cluster.ts'
import { planRequests } from '../../../helpers/operations/command-plans.ts'
import { onNode, readingOf } from '../../../helpers/planning-builders.ts'
import { driveSwarm, EPOCH_MS, emptyScenario } from '../../../helpers/simulated-swarm.ts'

/** node2 runs Linux and node3 Windows. `web` starts while node3 is paused, unless it `usesBoth`. */
function mixedSwarm(Placement, usesBoth = false) {
  const scenario = emptyScenario({ managers: 1, workers: 2 })
  const machines = scenario.machines.with(2, { ...scenario.machines[2], os: 'windows' })
  const swarm = driveSwarm(createSimulator(buildWorld({ ...scenario, machines }, 1, EPOCH_MS)))
  swarm.changeNode('node1', { Availability: 'drain' })
  swarm.changeNode('node3', { Availability: usesBoth ? 'active' : 'pause' })
  const TaskTemplate = { ContainerSpec: { Image: 'web:1' }, Placement }
  swarm.create({ Name: 'web', Mode: { Replicated: { Replicas: 2 } }, TaskTemplate })
  swarm.pass(60_000)
  swarm.changeNode('node3', { Availability: 'active' })
  swarm.pass(1000)
  return swarm
}

/** The notes about systems in the confirmation, before its plan has arrived and with it. */
function listNotes(swarm, operation) {
  const reading = readingOf(swarm)
  const cluster = clusterOf(reading)
  const first = createQuestion(operation, cluster)
  return [first, addPlanToQuestion(first, planOperations({ reading, operations: [operation] }), cluster)].map(
    ({ consequences }) => consequences.flatMap(({ kind, text }) => (kind === 'other-system' ? text : [])),
  )
}

const NOTE =
  'web: may fail on node3 (Windows); earlier tasks ran only on Linux. Add the constraint node.platform.os==linux'

test('a drain and a force update warn of a node with another operating system, once', () => {
  const swarm = mixedSwarm({})
  const update = { kind: 'force-update', serviceId: swarm.services()[0].ID, name: 'web' }
  for (const operation of [onNode(swarm, 'drain', 'node2'), update])
    assert.deepEqual(listNotes(swarm, operation), [[NOTE], [NOTE]], operation.kind)
})

test('the plan of a drain command has the warnings of its confirmation, and no error', () => {
  const swarm = mixedSwarm({})
  swarm.create({
    Name: 'agent',
    Mode: { Global: {} },
    TaskTemplate: { ContainerSpec: { Image: 'agent:1' }, Placement: { Constraints: ['node.hostname==node2'] } },
  })
  swarm.changeNode('node2', { Labels: { 'swarmtop.maintenance': 'ops@second' } })
  swarm.pass(60_000)
  const plan = planRequests(swarm, ({ changeNode }) => changeNode('node2', { Availability: 'drain' }))
  const texts = listTrouble(plan).map(trouble => formatTrouble(trouble, 3))
  assert.deepEqual(texts, [
    'node node2: node2 is in maintenance by ops@second: ask before you change it',
    NOTE,
    'web: no task runs for 6 s',
    'agent: runs nowhere: no active node meets node.hostname==node2',
  ])
  assert.equal(judgePlan(plan), 'changes')
})

for (const [name, swarm] of [
  ['has a list of platforms', () => mixedSwarm({ Platforms: [{ OS: 'linux' }, { OS: 'windows' }] })],
  ['has a constraint', () => mixedSwarm({ Constraints: ['node.platform.os==linux'] })],
  ['has run on both', () => mixedSwarm({}, true)],
])
  test(`a drain has no such warning if the service ${name}`, () => {
    const built = swarm()
    assert.deepEqual(listNotes(built, onNode(built, 'drain', 'node2')), [[], []])
  })

const windows = name => {
  const node = apiNode({ name })
  return { ...node, Description: { ...node.Description, Platform: { OS: 'windows', Architecture: 'x86_64' } } }
}

for (const [name, rejectedOn, ranOn, constraints, system] of [
  ['on Windows after a run on Linux', 'win1', 'm1', [], 'linux'],
  ['on Windows without a history', 'win1', null, [], 'linux'],
  ['on Linux after a run on Windows', 'm1', 'win2', [], 'windows'],
  ['on Linux without a history', 'm1', null, []],
  ['on Windows after a run on Windows', 'win1', 'win2', []],
  ['on Windows, where its constraint keeps it', 'win1', null, ['node.platform.os==windows']],
])
  test(`a missing image ${name} is ${system ? '' : 'not '}explained by the operating system`, () => {
    const error = 'No such image: web:1'
    const cluster = clusterOf({
      nodes: [apiManager('m1', { isLeader: true }), windows('win1'), windows('win2')],
      services: [apiService({ name: 'web', constraints })],
      tasks: [
        apiTask({ service: 'web', slot: 1, node: rejectedOn, state: 'rejected', error, createdAgoMs: 5000 }),
        ...(ranOn ? [apiTask({ service: 'web', slot: 1, node: ranOn, state: 'shutdown' })] : []),
      ],
    })
    const { guess, fixes } = explainError(cluster.services[0].slots[0].tasks[0], cluster)
    assert.equal(guess.includes('no list of platforms'), system !== undefined, guess)
    assert.deepEqual(fixes[0].flags, system && ['--constraint-add', `node.platform.os==${system}`])
  })

test('an image that Linux nodes lack too is not explained by the operating system', () => {
  const rejected = { service: 'web', slot: 1, state: 'rejected', error: 'No such image: web:1' }
  const cluster = clusterOf({
    nodes: [apiManager('m1', { isLeader: true }), windows('win1')],
    services: [apiService({ name: 'web' })],
    tasks: [apiTask({ ...rejected, node: 'win1', createdAgoMs: 5000 }), apiTask({ ...rejected, node: 'm1' })],
  })
  assert.match(explainError(cluster.services[0].slots[0].tasks[0], cluster).guess, /name or tag is wrong/)
})
