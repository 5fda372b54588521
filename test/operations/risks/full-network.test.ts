/* A replaced task frees its address, and a task that waits for one may take it. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { addPlanToQuestion } from '../../../source/operations/plan/explain-plan.ts'
import { createQuestion } from '../../../source/operations/questions/create-question.ts'
import { buildCluster } from '../../../source/swarm/cluster/build-cluster.ts'
import { readSnapshot } from '../../../source/swarm/snapshot/snapshot.ts'
import { forceUpdate, onNode, readingOf, rehearseOn } from '../../helpers/planning-builders.ts'
import { serviceSpec, simulatedSwarm } from '../../helpers/simulated-swarm.ts'

/** The network `small` has five addresses: for the node, `site`, the two tasks of `api`, and `shop`. `late` needs a sixth. */
function fillNetwork({ lateNetworks = ['small'], waitedMs = 10_000 } = {}) {
  const swarm = simulatedSwarm({ managers: 1, workers: 1 })
  for (const [Name, Subnet] of Object.entries({ small: '10.77.0.0/29', large: '10.78.0.0/24' }))
    swarm.call('POST', '/networks/create', { Name, Driver: 'overlay', IPAM: { Config: [{ Subnet }] } })
  const create = (name, networks, options = {}) => {
    const spec = serviceSpec(name, options)
    const TaskTemplate = { ...spec.TaskTemplate, Networks: networks.map(Target => ({ Target })) }
    swarm.create({ ...spec, TaskTemplate, EndpointSpec: { Mode: 'dnsrr' } })
  }
  swarm.changeNode('node1', { Availability: 'pause' })
  create('site', ['small'])
  create('api', ['small'], { replicas: 2 })
  create('shop', ['small'], { update: { Order: 'start-first' } })
  create('other', ['large'])
  swarm.pass(30_000)
  swarm.changeNode('node1', { Availability: 'active' })
  if (lateNetworks.length > 0) create('late', lateNetworks)
  swarm.pass(waitedMs)
  return swarm
}

/** The lines of the confirmation about addresses and outages. They must be the same before its plan and with it. */
function listNotes(swarm, operation) {
  const cluster = buildCluster(readSnapshot(readingOf(swarm)))
  const guessed = createQuestion(operation, cluster)
  const planned = addPlanToQuestion(guessed, rehearseOn(swarm, [operation]), cluster)
  const [before, after] = [guessed, planned].map(({ risks }) =>
    risks.flatMap(({ kind, text }) => (kind === 'no-address' ? text : [])).toSorted(),
  )
  assert.deepEqual(before, after)
  const promisesTime = [...planned.summary.risks, ...planned.summary.effects].some(({ text }) =>
    /Takes about/.test(text),
  )
  assert.equal(promisesTime, after.length === 0)
  return after
}

const CAUSE = 'a network is full, and late may take the next free address'

for (const [name, harm] of [
  ['site', 'stay down'],
  ['api', 'stay below target'],
  ['shop', 'never finish its update'],
])
  test(`after a force update in a full network, ${name} may ${harm}`, () => {
    const swarm = fillNetwork()
    assert.deepEqual(listNotes(swarm, forceUpdate(swarm, name)), [`${name} may ${harm}: ${CAUSE}`])
  })

test('a drain has the same risk', () => {
  const swarm = fillNetwork()
  assert.deepEqual(
    listNotes(swarm, onNode(swarm, 'drain', 'node2')),
    ['api', 'shop', 'site'].map(name => `${name} may stay down: ${CAUSE}`),
  )
})

test('of the networks of a waiting task, only the full one counts', () => {
  const swarm = fillNetwork({ lateNetworks: ['large', 'small'] })
  assert.equal(listNotes(swarm, forceUpdate(swarm, 'site')).length, 1)
  assert.deepEqual(listNotes(swarm, forceUpdate(swarm, 'other')), [])
})

for (const [what, options] of [
  ['no task waits', { lateNetworks: [] }],
  ['a task has only just been created', { waitedMs: 1000 }],
])
  test(`there is no such risk if ${what}`, () => {
    const swarm = fillNetwork(options)
    assert.deepEqual(listNotes(swarm, forceUpdate(swarm, 'site')), [])
  })
