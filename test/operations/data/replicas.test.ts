import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { judgePlan } from '../../../source/operations/commands/command-plan.ts'
import { colourOf } from '../../../source/operations/consequences/consequence.ts'
import { acceptRisks, listOpenChecks } from '../../../source/operations/maintenance/accepted-risks.ts'
import { checkNode } from '../../../source/operations/maintenance/check-node.ts'
import { createQuestion } from '../../../source/operations/questions/create-question.ts'
import { createStackStart } from '../../../source/operations/stacks/start-stack.ts'
import { createStackStop } from '../../../source/operations/stacks/stop-stack.ts'
import { findSwarmEvents } from '../../../source/swarm/cluster/events.ts'
import { reportAdvice } from '../../helpers/builders/cluster.ts'
import { carryOut } from '../../helpers/operations/carry-out.ts'
import { planRequests, printPlan } from '../../helpers/operations/command-plans.ts'
import { forceUpdate, onNode, scale } from '../../helpers/planning-builders.ts'
import { serviceSpec, simulatedSwarm } from '../../helpers/simulated-swarm.ts'
import { whatIf } from '../../helpers/what-if.ts'
import { askWithPlan, readCluster } from '../risks/play-confirmation.ts'

const PER_SLOT = 'db-{{.Task.Slot}}'

/** The service `db` of the stack `shop`, on three managers. `source`: the name of its volume. */
function swarmWith(source, options = {}, workers = 0) {
  const swarm = simulatedSwarm({ managers: 3, workers })
  const spec = serviceSpec('db', { image: 'shop/db:1', replicas: 3, ...options })
  spec.Labels['com.docker.stack.namespace'] = 'shop'
  spec.TaskTemplate.ContainerSpec.Mounts = [{ Type: 'volume', Source: source, Target: '/data' }]
  swarm.create(spec)
  swarm.pass(600_000)
  return swarm
}

function nodeOfSlot(swarm, number) {
  const { services, nodeById } = readCluster(swarm)
  return nodeById.get(services[0].slots.find(slot => slot.number === number).liveTask.nodeId).name
}

const listNotes = ({ risks }) =>
  risks.filter(({ kind }) => /^data-|^shared-writes$/.test(kind)).map(risk => `${colourOf(risk)} ${risk.text}`)
const ask = (swarm, action) => listNotes(askWithPlan(swarm, action))
const guess = (swarm, action) => listNotes(createQuestion(action, readCluster(swarm)))
const assertNotes = (swarm, action, expected) =>
  assert.deepEqual({ guess: guess(swarm, action), plan: ask(swarm, action) }, { guess: expected, plan: expected })

/** Drains the node of the third slot. */
function moveReplica(swarm) {
  const [before, from] = [readCluster(swarm), nodeOfSlot(swarm, 3)]
  swarm.changeNode(from, { Availability: 'drain' })
  swarm.pass(120_000)
  const after = readCluster(swarm)
  const event = findSwarmEvents(before, after).find(({ kind }) => kind === 'data-left')
  return { from, to: nodeOfSlot(swarm, 3), event, advice: reportAdvice(after).find(({ kind }) => kind === 'data-left') }
}

const checkData = (swarm, name) => {
  const cluster = readCluster(swarm)
  const entry = cluster.nodes.find(node => node.name === name)
  const checks = checkNode(entry, { nodes: [] }, cluster, { nodePlan: null, otherHostCount: 1 })
  return checks.filter(({ kind }) => kind === 'data')
}

describe('replicas with a volume for each slot', () => {
  const cause = 'without their data: each slot has its own volume on one node (db-1, db-2, db-3)'

  test('may start without their data after a stop, and Enter does not start them', () => {
    const swarm = swarmWith(PER_SLOT)
    const stop = createStackStop('shop', readCluster(swarm))
    assertNotes(swarm, stop, [`red Replicas of db may start again ${cause}`])
    assert.deepEqual(stop.scaled[0].labels.set, {
      'swarmtop.replicas': '3',
      'swarmtop.data-nodes': 'node1,node2,node3',
    })
    carryOut(swarm, stop)
    swarm.pass(60_000)
    const start = createStackStart('shop', readCluster(swarm))
    assertNotes(swarm, start, [`red Replicas of db may start ${cause}`])
    assert.equal(askWithPlan(swarm, start).confirmation.kind, 'default-no')
  })

  for (const [what, source, options] of [
    ['only one node can take them', PER_SLOT, { constraints: ['node.hostname==node2'] }],
    ['they have one volume name', 'db', {}],
  ])
    test(`a stop and a start have no note if ${what}`, () => {
      const swarm = swarmWith(source, options)
      const stop = createStackStop('shop', readCluster(swarm))
      assertNotes(swarm, stop, [])
      carryOut(swarm, stop)
      swarm.pass(60_000)
      assertNotes(swarm, createStackStart('shop', readCluster(swarm)), [])
    })

  for (const workers of [0, 1])
    test(`a new replica gets no note, with ${workers} free nodes`, () => {
      const swarm = swarmWith(PER_SLOT, {}, workers)
      assertNotes(swarm, scale(swarm, 'db', 4), [])
    })

  test('a drain names the volume that stays, and fails a plan', () => {
    const swarm = swarmWith(PER_SLOT)
    const from = nodeOfSlot(swarm, 3)
    const drain = onNode(swarm, 'drain', from)
    for (const notes of [guess(swarm, drain), ask(swarm, drain)])
      assert.match(
        notes.join('\n'),
        new RegExp(`^red 1 task of db starts without its data on .*: the data stays on ${from} \\(db-3\\)$`),
      )
    assert.equal(
      judgePlan(planRequests(swarm, ({ changeNode }) => changeNode(from, { Availability: 'drain' }))),
      'harmful',
    )
  })

  for (const [update, isWarned] of [
    [{ Parallelism: 1 }, false],
    [{ Parallelism: 0 }, true],
  ])
    test(`a force update of ${update.Parallelism || 'all'} at a time ${isWarned ? 'may exchange' : 'keeps'} their nodes`, () => {
      const swarm = swarmWith(PER_SLOT, { update })
      for (const notes of [guess, ask].map(read => read(swarm, forceUpdate(swarm, 'db'))))
        assert.match(notes.join('\n'), isWarned ? /^red .*may start without their data.*db-1, db-2, db-3\)$/ : /^$/)
    })

  test('a removed replica leaves its volume unused, although its node keeps a task', () => {
    const swarm = swarmWith(PER_SLOT, { constraints: ['node.hostname==node2'] })
    assert.match(ask(swarm, scale(swarm, 'db', 2)).join('\n'), /^yellow The data of .* unused \(db-/)
  })

  test('a moved replica gets the event of a single task, and a tip without a constraint', () => {
    const { from, to, event, advice } = moveReplica(swarmWith(PER_SLOT))
    assert.deepEqual(
      { ...event, at: 0 },
      { at: 0, kind: 'data-left', task: 'db.3', from, to, what: 'volume', isBack: false },
    )
    assert.deepEqual(
      [advice.severity, advice.text],
      ['advice', `db.3 runs on ${to}, its volume db-3 stayed on ${from}`],
    )
    assert.doesNotMatch(JSON.stringify(advice), /constraint/)
  })

  test('what-if names the volume of the lost slot', () => {
    const swarm = swarmWith(PER_SLOT)
    const from = nodeOfSlot(swarm, 3)
    assert.equal(whatIf(swarm, from).cases[0].services[0].cause, `db-3 stays on ${from}`)
  })

  test('the simulator creates the volume with the number of the slot', () => {
    const swarm = swarmWith(PER_SLOT)
    const { Volumes } = swarm.call('GET', '/volumes', undefined, nodeOfSlot(swarm, 3)).value
    assert.deepEqual(
      Volumes.map(({ Name }) => Name),
      ['db-3'],
    )
  })
})

describe('replicas with one volume name', () => {
  const SHARING = 'red db.3 and other tasks of db write to the same data at the same time (db)'

  test('a drained replica writes to the data of another one', () => {
    const swarm = swarmWith('db')
    const from = nodeOfSlot(swarm, 3)
    assertNotes(swarm, onNode(swarm, 'drain', from), [SHARING])
    const plan = planRequests(swarm, ({ changeNode }) => changeNode(from, { Availability: 'drain' }))
    assert.match(printPlan(plan), /several tasks write to the same data/)
    assert.doesNotMatch(printPlan(plan), /without its data/)
    assert.match(whatIf(swarm, from).cases[0].services[0].cause, /two replicas then write to the same data$/)
  })

  test('a drained replica starts empty if a node has no replica', () => {
    const swarm = swarmWith('db', {}, 1)
    const drain = onNode(swarm, 'drain', nodeOfSlot(swarm, 3))
    for (const notes of [guess(swarm, drain), ask(swarm, drain)])
      assert.match(notes.join('\n'), /^red 1 task of db starts (?:empty|without its data) on [^\n]*$/)
  })

  test('more new replicas than free nodes also share a volume', () => {
    const swarm = swarmWith('db', {}, 1)
    assert.match(
      ask(swarm, scale(swarm, 'db', 5)).join('\n'),
      /db\.4 and db\.5 and other tasks of db write to the same/,
    )
  })

  test('a moved replica is not said to be back, and is no finding', () => {
    const { event, advice } = moveReplica(swarmWith('db'))
    assert.deepEqual([event.isBack, event.isOfOtherSlot, advice], [false, true, undefined])
  })

  test('a maintenance asks only once', () => {
    const swarm = swarmWith('db')
    const from = nodeOfSlot(swarm, 3)
    const accepted = acceptRisks({}, checkData(swarm, from)[0].risks)
    const { to } = moveReplica(swarm)
    swarm.changeNode(from, { Availability: 'active' })
    assert.equal(checkData(swarm, to).length, 1)
    assert.deepEqual(listOpenChecks(checkData(swarm, to), accepted, { accepted: [] }), [])
  })

  for (const order of ['stop-first', 'start-first'])
    test(`those that already share it get no note in a force update: ${order}`, () => {
      const swarm = swarmWith('uploads', { replicas: 5, update: { Parallelism: 1, Order: order } })
      assertNotes(swarm, forceUpdate(swarm, 'db'), [])
      carryOut(swarm, forceUpdate(swarm, 'db'))
      swarm.pass(120_000)
      assert.equal(
        reportAdvice(readCluster(swarm)).find(({ kind }) => kind === 'data-left'),
        undefined,
      )
    })
})

describe('at most one replica on each node', () => {
  for (const source of ['db', PER_SLOT])
    test(`a task that can't move leaves no volume behind: ${source}`, () => {
      const swarm = swarmWith(source, { maxReplicasPerNode: 1 })
      assertNotes(swarm, onNode(swarm, 'drain', 'node2'), [])
      assertNotes(swarm, scale(swarm, 'db', 4), [])
      assert.deepEqual(checkData(swarm, 'node2'), [])
    })

  for (const [source, isWarned] of [
    ['db', false],
    [PER_SLOT, true],
  ])
    test(`an exchange of nodes ${isWarned ? 'loses' : 'keeps'} the data of ${source}`, () => {
      const swarm = swarmWith(source, { maxReplicasPerNode: 1 })
      swarm.strike('node2', 'poweroff')
      swarm.pass(120_000)
      for (const notes of [guess, ask].map(read => read(swarm, forceUpdate(swarm, 'db'))))
        assert.equal(/empty|without (?:its|their) data/.test(notes.join()), isWarned, notes.join())
    })
})

describe('a replica that waits for the limit per node', () => {
  for (const [maxReplicasPerNode, replicas, expected] of [
    [1, 4, /^red A waiting task of db may write to the same data as one that is stopping \(db\)/],
    [2, 7, /^$/],
  ])
    test(`is named in a force update only if the replicas don't share their volume yet: limit ${maxReplicasPerNode}`, () => {
      const swarm = swarmWith('db', { maxReplicasPerNode, replicas })
      assert.match(ask(swarm, forceUpdate(swarm, 'db')).join('\n'), expected)
    })
})

describe('templates', () => {
  for (const source of ['db-{{.Task.ID}}', '{{ .Task.Name }}'])
    test(`${source} counts as an anonymous volume`, () => {
      const swarm = swarmWith(source, { replicas: 1, constraints: ['node.hostname==node2'] })
      assertNotes(swarm, forceUpdate(swarm, 'db'), ['red db loses its data at /data: each task gets a new volume'])
    })

  for (const [source, name] of [
    ['{{.Service.Name}}-{{- .Task.Slot -}}', 'db-1'],
    ['db-{{.Node.Hostname}}', 'db-NODE'],
    ['db{{printf "-%s" .Task.Slot}}', 'db{{printf "-%s" "1"}}'],
  ])
    test(`${source} is named ${name}`, () => {
      const swarm = swarmWith(source, { replicas: 1 })
      const from = nodeOfSlot(swarm, 1)
      assert.ok(guess(swarm, onNode(swarm, 'drain', from))[0].endsWith(`(${name.replace('NODE', from)})`))
    })
})
