import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { selectedId } from '../../../../source/dashboard/screens/registry.ts'
import type { ApiReading } from '../../../../source/swarm/api/info.ts'
import { apiManager, apiNode, apiService, apiTasks, nodeIdOf, serviceIdOf } from '../../../helpers/builders/api.ts'
import { type App, appWith } from '../../../helpers/dashboard/app.ts'
import { linesOf } from '../../../helpers/rendering/fact-lines.ts'
import { rowsOf } from '../../../helpers/rendering/panel-rows.ts'

/** w3 has returned without tasks: api and web run only on w1 and w2. db has one task, and agent is global. */
const reading: Partial<ApiReading> = {
  nodes: [
    apiManager('m1', { isLeader: true, availability: 'drain' }),
    ...['w1', 'w2', 'w3'].map(name => apiNode({ name })),
  ],
  services: [
    apiService({ name: 'agent', mode: { Global: {} } }),
    apiService({ name: 'api', replicas: 4 }),
    apiService({ name: 'db' }),
    apiService({ name: 'web', replicas: 6 }),
  ],
  tasks: [
    ...apiTasks('api', ['w1', 'w1', 'w2', 'w2']),
    ...apiTasks('db', ['w1']),
    ...apiTasks('web', ['w1', 'w1', 'w1', 'w2', 'w2', 'w2']),
  ],
}

const question = ({ state }: App) => state.swarm.operations.question?.question
const commandsOf = (app: App) => question(app)?.commands ?? []
const listCopied = ({ effects }: App) =>
  effects.flatMap(effect => (effect.kind === 'copy' ? effect.text.split('\n') : []))

describe('the rebalance screen', () => {
  test('opens with B from other screens, and Esc returns to them', () => {
    for (const key of ['1', '2', '3', '8']) {
      const app = appWith(reading).press(key)
      const before = app.view.screen
      assert.deepEqual(app.press('B').view.screen, { kind: 'rebalance' })
      assert.deepEqual(app.press('esc').view.screen, before)
    }
  })

  test('selects the service from which it was opened', () => {
    const inList = appWith(reading).press('3', 'j', 'j', 'B')
    assert.equal(selectedId(inList.state, 'rebalance'), serviceIdOf('db'))
    const onScreen = appWith(reading).press('3', 'G', 'enter', 'B')
    assert.equal(selectedId(onScreen.state, 'rebalance'), serviceIdOf('web'))
  })

  test('selects its first service if it was opened from a node', () => {
    const app = appWith(reading).press('2', 'G', 'B')
    assert.equal(selectedId(app.state, 'rebalance'), serviceIdOf('web'))
  })
})

describe('the choice of services', () => {
  test('changes with Space, which also selects the next service', () => {
    const app = appWith(reading).press('B', 'space')
    assert.equal(selectedId(app.state, 'rebalance'), serviceIdOf('api'))
    assert.deepEqual(listCopied(app.press('c')), ['docker service update --force api'])
    app.effects = []
    assert.deepEqual(listCopied(app.press('g', 'space', 'c')), [
      'docker service update --force web',
      'docker service update --force api',
    ])
  })

  test('can include a service that is not proposed, and survives the next reading', () => {
    const app = appWith(reading).press('B', 'j', 'j', 'space').readNext(reading).press('enter')
    assert.deepEqual(
      commandsOf(app),
      ['web', 'api', 'db'].map(name => `docker service update --force ${name}`),
    )
    assert.match(question(app)?.consequences.find(({ weight }) => weight === 'warning')?.text ?? '', /^db: one task/)
  })

  test('cannot include a global service, and says why', () => {
    const app = appWith(reading).press('B', 'G', 'space')
    assert.equal(app.notice, "agent can't be chosen: global: one per node")
  })
})

describe('a rebalance', () => {
  test('asks about all chosen services and starts with the first one', () => {
    const app = appWith(reading).press('B', 'enter').consider()
    assert.equal(question(app)?.title, 'Rebalance web, api?')
    assert.match(JSON.stringify(question(app)?.consequences), /Replaces 10 tasks: /)
    app.press('y')
    const operations = app.effects.flatMap(effect => (effect.kind === 'operate' ? [effect.operation] : []))
    assert.deepEqual(operations, [{ kind: 'force-update', serviceId: serviceIdOf('web'), name: 'web' }])
  })

  test('does not start if the swarm is balanced or no service is chosen', () => {
    const balanced = {
      ...reading,
      services: [apiService({ name: 'api', replicas: 3 })],
      tasks: apiTasks('api', ['w1', 'w2', 'w3']),
    }
    assert.equal(appWith(balanced).press('B', 'enter').notice, 'Already balanced: 1 task on each node')
    assert.match(appWith(reading).press('B', 'space', 'space', 'enter').notice, /^Nothing chosen: /)
    assert.match(appWith({}).press('B', 'c').notice, /^Already balanced: /)
  })

  test('does not start with --read-only, but its commands can be copied', () => {
    const app = appWith(reading, { isReadOnly: true }).press('B', 'enter')
    assert.equal(app.state.swarm.operations.question, null)
    assert.match(app.notice, /--read-only/)
    assert.equal(listCopied(app.press('c')).length, 2)
  })
})

test('the details of a service show the change in tasks on each node, and Enter opens the node', () => {
  const app = appWith(reading).press('B', 'j')
  assert.deepEqual(linesOf(rowsOf(app.state, 'rebalance-facts')), [
    '# api',
    'chosen: spread unevenly',
    'w1: [50] 2 → 1',
    'w2: [100] 2',
    'w3: [50] 0 → 1',
    'update: Replaces 4 tasks one at a time (old task stops first)',
    "api:1 isn't pinned: a node may start another build of this tag",
    'command: docker service update --force api',
  ])
  app.press('tab', 'j', 'j', 'enter')
  assert.deepEqual(app.view.screen, { kind: 'node', ref: { kind: 'node', id: nodeIdOf('w1') } })
})
