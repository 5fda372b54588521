import assert from 'node:assert/strict'
import { test } from 'node:test'
import { READ_ONLY } from '../../../source/operations/guard-operation.ts'
import { apiManager, apiNode, apiService, apiTask } from '../../helpers/builders/api.ts'
import { appWith } from '../../helpers/dashboard/app.ts'
import { frameOf } from '../../helpers/rendering/frame.tsx'
import { startDashboard } from '../../helpers/start-dashboard.ts'

const manager = apiManager('m1', { isLeader: true })
const titleOf = app => app.state.swarm.operations.question?.question.title
const withTask = (task, node = {}, service = {}) => ({
  nodes: [manager, apiNode({ name: 'w1', ...node })],
  services: [apiService({ name: 'api', replicas: 1, ...service })],
  tasks: [apiTask({ service: 'api', slot: 1, ...task })],
})
const rejected = error => withTask({ node: 'w1', state: 'rejected', desired: 'shutdown', error })
const waiting = withTask(
  { state: 'pending', error: 'no suitable node (1 node not available for new tasks)' },
  { availability: 'drain' },
  { constraints: ['node.hostname==w1'] },
)

function choose(app, fix) {
  const isSelected = () => new RegExp(`┃ › .*${fix}`).test(frameOf(app.state))
  for (let count = 0; count < 20 && !isSelected(); count++) app.press('down')
  assert.ok(isSelected(), frameOf(app.state))
  return app.press('enter')
}

for (const [place, keys] of [
  ['w', ['w']],
  ['the doctor', ['!', 'tab']],
]) {
  test(`in ${place}, Enter on an operation opens its question, and sends nothing`, () => {
    const app = choose(appWith(waiting).press(...keys), '▸ Activate w1')
    assert.equal(titleOf(app), 'Activate w1?')
    assert.deepEqual(app.state.swarm.operations.running, [])
  })

  test(`in ${place}, a read-only user is offered no fix`, () => {
    const app = choose(appWith(waiting, { isReadOnly: true }).press(...keys), '· Activate w1')
    assert.deepEqual([titleOf(app), app.notice], [undefined, READ_ONLY])
  })

  test(`in ${place}, Enter prunes the node of a task that has found a full disk`, () => {
    const app = appWith(rejected('mkdir /var/lib/docker/overlay2/a: no space left on device'))
    choose(app.press(...keys), '▸ Delete unused images')
    assert.equal(app.effects.find(({ kind }) => kind === 'list-images').target.node.name, 'w1')
  })
}

test('the doctor promotes two nodes with one question', () => {
  const app = appWith({ nodes: [manager, apiNode({ name: 'w1' }), apiNode({ name: 'w2' })] })
  assert.equal(titleOf(app.press('!', 'tab', 'enter')), 'Promote w1 and w2?')
})

test('a finding about several nodes offers a fix only for each single one', () => {
  const nodes = [manager, ...['w1', 'w2'].map(name => apiNode({ name, availability: 'pause' }))]
  const app = appWith({ nodes }).press('!', 'end')
  assert.match(frameOf(app.state), /fix +Activate it/)
  assert.equal(titleOf(app.press('enter', 'end', 'tab', 'enter')), 'Activate w2?')
})

test('a fix with flags changes the service, and the problem ends', async t => {
  const { enter, press, pass, screen } = await startDashboard(t, 'full-disk')
  await enter(':update edge --constraint-add node.labels.gpu==yes')
  await press('y')
  await pass(20_000)
  await enter(':why edge')
  for (let count = 0; count < 20 && !/› .*▸ Or remove the constraint/.test(screen()); count++) await press('down')
  await press('enter')
  assert.match(screen(), /edge\? ━.*--constraint-rm/s)
  await press('y')
  await pass(60_000)
  assert.match(screen(), /2 of 2 running/)
})
