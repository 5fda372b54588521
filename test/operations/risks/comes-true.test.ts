import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as fc from 'fast-check'
import { judgePlan } from '../../../source/operations/commands/command-plan.ts'
import { colourOf } from '../../../source/operations/consequences/consequence.ts'
import { createQuestion } from '../../../source/operations/questions/create-question.ts'
import { summariseQuestion } from '../../../source/operations/questions/summary.ts'
import { AppOnSwarm } from '../../helpers/dashboard/app-on-swarm.ts'
import { carryOut, nodeOn } from '../../helpers/operations/carry-out.ts'
import { planRequests, printPlan, withTaskSettings } from '../../helpers/operations/command-plans.ts'
import { forceUpdate, onNode, scale } from '../../helpers/planning-builders.ts'
import { seeded } from '../../helpers/properties.ts'
import { serviceSpec, simulatedSwarm } from '../../helpers/simulated-swarm.ts'
import { askWithPlan, CASES, judgeConfirmation, playConfirmation, playPast, readCluster } from './play-confirmation.ts'

test('red notes come true, and lasting harms are named, whatever the past of the swarm', async () => {
  await fc.assert(
    fc.property(CASES, given => void judgeConfirmation(playConfirmation(given))),
    { ...seeded(40), endOnFailure: true },
  )
})

const REPLICAS = { past: 'one crash', replicas: 2, constraint: 'node.role==worker', isDatabase: true }

for (const [action, volume, kind] of [
  ['drain', 'one name', 'shared-writes'],
  ['drain', 'for each slot', 'data-left'],
  ['force', 'for each task', 'data-deleted'],
  ['mount', 'one name', 'data-misplaced'],
])
  test(`${kind} comes true after the operation, and not without it: ${action}, ${volume}`, () => {
    const played = playConfirmation({ action, choice: 0, services: [{ ...REPLICAS, volume }] })
    assert.ok(judgeConfirmation(played).includes(kind))
    const store = playPast(played.given).swarm.simulator.world.swarms.s0
    assert.throws(() => judgeConfirmation({ ...played, after: played.anyway, store }), /False alarm/)
    assert.throws(() => judgeConfirmation({ ...played, question: { risks: [] } }), /No warning/)
  })

test('a task may get a node that the scheduler seems to avoid, because the history lacks failures on other nodes', () => {
  const slow = { stopsSlowly: true, limit: 'one per node' }
  const services = [
    { ...slow, past: 'typo', replicas: 2, constraint: 'node.role==manager' },
    { past: 'repaired loop', replicas: 3, stopsSlowly: true, volume: 'one name' },
    { ...slow, past: 'nothing', volume: 'for each slot', isDatabase: true },
  ]
  const played = playConfirmation({ seed: 7, action: 'drain', choice: 0, services })
  judgeConfirmation(played)
  assert.match(readNotes(played.question), /db.1 and other tasks of db may write to the same data/)
})

const TIED = { constraint: 'node.hostname==node4' }
const readNotes = question =>
  summariseQuestion(question)
    .risks.map(risk => `${colourOf(risk)}: ${risk.text}`)
    .join('\n')
const findNodeName = swarm => {
  const { services, nodeById } = readCluster(swarm)
  return nodeById.get(services[0].slots[0].liveTask.nodeId).name
}

for (const limit of ['host port', 'memory', 'one per node'])
  test(`a task starts after the slow stop of its predecessor: ${limit}`, () => {
    const { swarm } = playPast({ services: [{ ...TIED, past: 'force update', stopsSlowly: true, limit }] })
    assert.match(readNotes(askWithPlan(swarm, forceUpdate(swarm, 'api'))), /^yellow: api is down for 1\d s$/)
    const plan = planRequests(swarm, ({ changeService }) => changeService('api', withTaskSettings({ ForceUpdate: 9 })))
    assert.equal(judgePlan(plan), 'changes')
  })

for (const action of ['start', 'activate'])
  for (const [past, expected] of [
    ['undone typo', /^$/],
    ['repaired loop', /^$/],
    ['typo', /^red: api.* fail/],
    ['loop', /^red: api.* fail/],
  ])
    test(`:${action} predicts only an unrepaired failure: ${past}`, () => {
      assert.match(
        readNotes(playConfirmation({ action, choice: 0, secondsAgo: 400, services: [{ ...TIED, past }] }).question),
        expected,
      )
    })

test('a global service that loses its last node stays down', () => {
  const services = [{ replicas: 'global', constraint: 'node.role==worker' }]
  assert.match(
    readNotes(playConfirmation({ action: 'promote', choice: 0, deadNode: 'node5', services }).question),
    /^red: api stays down/,
  )
})

test('a new node lets a waiting update move tasks away from their data', () => {
  const services = [
    {
      past: 'force update',
      replicas: 3,
      constraint: 'node.role==manager',
      limit: 'memory',
      order: 'start-first',
      volume: 'one name',
    },
  ]
  assert.match(
    readNotes(playConfirmation({ action: 'promote', choice: 0, services }).question),
    /^red: .*api.* the data stays/,
  )
})

test('a demotion lets a start-first update continue that waits for its limit per node', () => {
  const services = [
    {
      past: 'force update',
      replicas: 2,
      constraint: 'node.role==worker',
      limit: 'one per node',
      order: 'start-first',
      volume: 'one name',
    },
  ]
  assert.match(
    readNotes(playConfirmation({ action: 'demote', choice: 2, services }).question),
    /^red: .*api.* the data stays/m,
  )
})

test('an update without room may stop at either slot', () => {
  const services = [{ ...TIED, replicas: 2, limit: 'one per node', order: 'start-first', volume: 'for each slot' }]
  assert.match(
    readNotes(playConfirmation({ action: 'constraint', choice: 3, services }).question),
    /^red: .*api may start empty/m,
  )
})

test('a global service stays down if its new constraint allows only a dead node', () => {
  const given = { action: 'constraint', choice: 3, deadNode: 'node5', services: [{ replicas: 'global' }] }
  assert.match(readNotes(playConfirmation(given).question), /^red: api stays down: no available node/)
})

test('a new constraint alone resumes a failing update', () => {
  const given = { action: 'constraint', choice: 2, services: [{ replicas: 'global', past: 'typo' }] }
  assert.match(readNotes(playConfirmation(given).question), /^red: Resumes the paused update of api/m)
})

function swarmWithProxy() {
  const swarm = simulatedSwarm()
  swarm.changeNode('node1', { Availability: 'pause' })
  swarm.create(serviceSpec('proxy', { constraints: ['node.role==manager'] }))
  swarm.pass(60_000)
  swarm.changeNode('node1', { Availability: 'active' })
  return swarm
}

test('a task that two demotions may evict is no crash loop', () => {
  const swarm = swarmWithProxy()
  const names = [...new Set([findNodeName(swarm), 'node2', 'node3'])]
  const operations = names.map(name => onNode(swarm, 'demote', name))
  const notes = readNotes(
    askWithPlan(swarm, { kind: 'sequence', title: { action: 'demote', names }, operations, undo: [] }),
  )
  assert.match(notes, /^yellow: proxy is down for \d+ s$/m)
  assert.doesNotMatch(notes, /^red: proxy/m)
})

for (const [what, paused, running] of [
  ['when its task runs again', [], 1],
  ['although its task finds no node', ['node1', 'node2', 'node3'], 0],
])
  test(`a demotion is done ${what}`, () => {
    const swarm = swarmWithProxy()
    const name = findNodeName(swarm)
    for (const other of paused.filter(one => one !== name)) swarm.changeNode(other, { Availability: 'pause' })
    const session = new AppOnSwarm(swarm)
    session.press(':').type(`demote ${name}`).press('enter', 'y')
    session.passUntil('the end', () => session.app.state.swarm.operations.running.length === 0)
    const { services, quorum } = readCluster(swarm)
    assert.deepEqual([quorum.members.length, services[0].running], [2, running])
  })

for (const [what, stayMs, expected] of [
  ['a visit', 50_000, /^yellow: api ran on node\d for a while/m],
  ['two hours', 7_200_000, /^red: The data of api stays on node\d/m],
])
  test(`the removal of a node from which a service has returned after ${what}`, () => {
    const { swarm } = playPast({ services: [{ constraint: 'node.role==worker', volume: 'one name' }] })
    const home = findNodeName(swarm)
    const askRemoval = name =>
      readNotes(createQuestion({ kind: 'remove-node', ...nodeOn(swarm, name) }, readCluster(swarm)))
    swarm.changeNode(home, { Availability: 'drain' })
    swarm.pass(stayMs)
    const visited = findNodeName(swarm)
    assert.match(askRemoval(visited), /^red: The data of api/m)
    swarm.changeNode(home, { Availability: 'active' })
    swarm.strike(visited, 'poweroff')
    swarm.pass(60_000)
    assert.match(askRemoval(visited), expected)
    assert.match(askRemoval(home), /^red: The data of api/m)
  })

test('a second replica is warned of the node that has rejected its image', () => {
  const swarm = simulatedSwarm({ managers: 1, workers: 1, images: { 'api:1': { onlyOn: ['node1'] } } })
  swarm.create(serviceSpec('api', { image: 'api:1', update: { Order: 'start-first', FailureAction: 'rollback' } }))
  swarm.pass(600_000)
  carryOut(swarm, forceUpdate(swarm, 'api'))
  swarm.pass(60_000)
  assert.match(readNotes(askWithPlan(swarm, scale(swarm, 'api', 2))), /^yellow: node2 rejected this version/)
})

for (const limit of ['host port', 'memory', 'one per node'])
  test(`a drain names the same cause before and after its plan: ${limit}`, () => {
    const { swarm } = playPast({ services: [{ replicas: 2, constraint: 'node.role==worker', limit }] })
    const drain = onNode(swarm, 'drain', 'node4')
    const notes = readNotes(askWithPlan(swarm, drain))
    assert.match(notes, /^yellow: api stays at 1 of 2 tasks: .*node5/)
    assert.equal(readNotes(createQuestion(drain, readCluster(swarm))), notes)
  })

test('an update that waits for a node does not hide the loss of the last task', () => {
  const { question } = playConfirmation({
    seed: 913085,
    action: 'promote',
    choice: 2,
    deadNode: 'node5',
    secondsAgo: 400,
    services: [
      {
        past: 'force update',
        replicas: 3,
        constraint: 'node.role==worker',
        limit: 'one per node',
        order: 'stop-first',
        stopsSlowly: true,
      },
      {
        past: 'rejected',
        replicas: 1,
        constraint: '',
        limit: '',
        order: 'stop-first',
        stopsSlowly: true,
      },
      {
        past: 'loop',
        replicas: 1,
        constraint: 'node.role==manager',
        limit: '',
        order: 'start-first',
        stopsSlowly: true,
      },
    ],
  })
  assert.match(readNotes(question), /^red: api stays down/)
})

test('an earlier wait for a node does not count as the time of a start', () => {
  const { swarm } = playPast({ action: 'activate', choice: 0, secondsAgo: 600, services: [TIED] })
  swarm.changeNode('node4', { Availability: 'active' })
  swarm.pass(30_000)
  assert.match(
    readNotes(askWithPlan(swarm, forceUpdate(swarm, 'api'))),
    /^yellow: api is down for \d s; the start may take longer$/,
  )
})

test('a new service that finds no node is red in a plan', () => {
  const spec = serviceSpec('search', { constraints: ['node.labels.disk==ssd'] })
  const plan = planRequests(simulatedSwarm(), ({ call }) => call('POST', '/services/create', spec))
  assert.match(printPlan(plan), /^✗ search: /)
})
