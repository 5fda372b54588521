import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import type { ApiReading } from '../../../../source/swarm/api/info.ts'
import { apiNode, apiService, apiTasks, nodeIdOf } from '../../../helpers/builders/api.ts'
import { wellReading } from '../../../helpers/builders/cluster.ts'
import { type App, appWith } from '../../../helpers/dashboard/app.ts'

const reading: Partial<ApiReading> = {
  ...wellReading,
  services: [apiService({ name: 'api', replicas: 3, updateOrder: 'start-first' }), apiService({ name: 'redis' })],
  tasks: [...apiTasks('api', ['m1', 'w1', 'w2']), ...apiTasks('redis', ['w2'])],
}

const title = ({ state }: App) => state.swarm.operations.question?.question.title ?? ''
const commands = ({ state }: App) => state.swarm.operations.question?.question.commands ?? []
const askToDrain = () => appWith(reading).press('2', 'G', 'd').consider()

describe('the question about a drain', () => {
  test('switches between a plain and a graceful drain with g', () => {
    const app = askToDrain()
    assert.equal(title(app), 'Drain w2?')
    assert.equal(title(app.press('g').consider()), 'Drain w2 gracefully?')
    assert.deepEqual(commands(app), [
      'docker node update --availability pause w2',
      'docker service update --force api',
      'docker node update --availability drain w2',
    ])
    assert.equal(title(app.press('g')), 'Drain w2?')
  })

  test('ignores y right after g, before the user can have read the new question', () => {
    assert.deepEqual(askToDrain().press('g', 'y').asked(), [])
  })

  test('starts a graceful drain by pausing the node', () => {
    const app = askToDrain().press('g').consider()
    app.effects = []
    app.press('y')
    const [effect] = app.effects
    assert.ok(effect?.kind === 'operate' && effect.operation.kind === 'pause')
    assert.equal(effect.operation.nodeId, nodeIdOf('w2'))
  })

  test('updates the plan of a graceful drain when tasks have moved', () => {
    const app = askToDrain().press('g').consider()
    app.readNext({ ...reading, tasks: [...apiTasks('api', ['m1', 'w1', 'm2']), ...apiTasks('redis', ['w2'])] })
    assert.match(app.newNotes, /^redis is down for a moment/)
    assert.deepEqual(commands(app), ['docker node update --availability drain w2'])
  })

  test('does not share its key g with the question about a pause', () => {
    const app = appWith(reading).press('2', 'G', 'b').consider().press('g')
    assert.equal(title(app), 'Pause w2?')
  })

  test('offers no graceful drain for several nodes', () => {
    const app = appWith(reading).press('2', 'G', 'space', 'up', 'space', 'd').consider()
    const before = title(app)
    assert.match(before, /^Drain w/)
    assert.equal(title(app.press('g')), before)
  })
})

describe(':drain-gracefully', () => {
  test('asks about the named node, or else the selected one', () => {
    assert.equal(title(appWith(reading).type(':drain-gracefully w1').press('enter')), 'Drain w1 gracefully?')
    assert.equal(title(appWith(reading).press('2', 'G').type(':graceful').press('enter')), 'Drain w2 gracefully?')
  })

  test('says why a node cannot be drained', () => {
    const nodes = [...(wellReading.nodes ?? []).slice(0, 4), apiNode({ name: 'w2', availability: 'drain' })]
    const app = appWith({ ...reading, nodes })
      .type(':drain-gracefully w2')
      .press('enter')
    assert.match(app.notice, /w2 is already drained/)
    assert.equal(app.state.swarm.operations.question, null)
  })
})
