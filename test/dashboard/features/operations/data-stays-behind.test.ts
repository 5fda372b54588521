import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { ApiMount } from '../../../../source/swarm/api/task.ts'
import { volume } from '../../../helpers/builders/mounts.ts'
import { AppOnSwarm } from '../../../helpers/dashboard/app-on-swarm.ts'
import { type SimulatedSwarm, serviceSpec, simulatedSwarm } from '../../../helpers/simulated-swarm.ts'

/** Three drained managers and two workers. One of the workers runs a database with this mount. */
function swarmWithDatabase(mount: ApiMount): SimulatedSwarm {
  const swarm = simulatedSwarm({ managers: 3, workers: 2 })
  for (const node of ['node1', 'node2', 'node3']) swarm.changeNode(node, { Availability: 'drain' })
  const spec = serviceSpec('db', { replicas: 1 })
  const { TaskTemplate: template } = spec
  const container = { ...template?.ContainerSpec, Mounts: [mount] }
  swarm.create({ ...spec, TaskTemplate: { ...template, ContainerSpec: container } })
  swarm.pass(30_000)
  return swarm
}

const nodeOfDatabase = (swarm: SimulatedSwarm): string => {
  const task = swarm.tasks('db').find(({ DesiredState: desired }) => desired === 'running')
  return swarm.nodes().find(({ ID: id }) => id === task?.NodeID)?.Description?.Hostname ?? ''
}

test('the question about a drain and the events report that a local volume stays behind', () => {
  const swarm = swarmWithDatabase(volume('dbdata'))
  const from = nodeOfDatabase(swarm)
  const to = from === 'node4' ? 'node5' : 'node4'
  const session = new AppOnSwarm(swarm).pass(1).type(`:drain ${from}`)
  session.press('enter')
  const question = session.app.state.swarm.operations.question?.question
  assert.equal(question?.consequences[0]?.text, `db starts empty on another node: the data stays on ${from} (dbdata)`)
  assert.equal(question?.confirmation.kind, 'default-no')
  session.press('y').pass(30)
  assert.ok(session.app.journal().includes(`db moved to ${to}, its volume stayed on ${from}`))

  swarm.changeNode(from, { Availability: 'active' })
  swarm.changeNode(to, { Availability: 'drain' })
  session.pass(30)
  assert.ok(
    session.app.journal().includes(`db moved back to ${from} and its old volume; the newer volume stayed on ${to}`),
  )
})

test('the events report that a local volume stays on a failed node', () => {
  const swarm = swarmWithDatabase(volume('dbdata'))
  const from = nodeOfDatabase(swarm)
  const session = new AppOnSwarm(swarm).pass(1)
  swarm.strike(from, 'kill')
  session.pass(60)
  assert.match(session.app.journal().join('\n'), new RegExp(`db moved to node[45], its volume stayed on ${from}`))
})

test('a drain of a database on a network share reports no volume that stays behind', () => {
  const swarm = swarmWithDatabase(volume('dbdata', { type: 'nfs', o: 'addr=10.0.0.9', device: ':/db' }))
  const from = nodeOfDatabase(swarm)
  const session = new AppOnSwarm(swarm).pass(1).type(`:drain ${from}`)
  session.press('enter')
  const texts = session.app.state.swarm.operations.question?.question.consequences.map(({ text }) => text) ?? []
  assert.doesNotMatch(texts.join('\n'), /data|empty/)
  session.press('y').pass(30)
  assert.doesNotMatch(session.app.journal().join('\n'), /stayed/)
})
