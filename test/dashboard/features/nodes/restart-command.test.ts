import assert from 'node:assert/strict'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { test } from 'node:test'
import { apiManager, apiService, apiTask } from '../../../helpers/builders/api.ts'
import { appWith } from '../../../helpers/dashboard/app.ts'
import { temporaryFolder } from '../../../helpers/process/temporary-folder.ts'
import { readRows } from '../../../helpers/rendering/read-panels.ts'
import { startDashboard } from '../../../helpers/start-dashboard.ts'

function start(t, settings) {
  const file = join(temporaryFolder(t), 'swarm.yaml')
  const machines = [{ name: 'm1', role: 'manager' }, { name: 'w1' }]
  const api = { image: 'api:1', replicas: 2, networks: ['back'], ...settings }
  writeFileSync(file, JSON.stringify({ history: '1h', machines, networks: ['back'], services: { api } }))
  return startDashboard(t, file, { columns: 80, rows: 24, isRecorded: true })
}

const listLiveIds = program =>
  program.state().swarm.reading.cluster.services[0].slots.map(({ liveTask }) => liveTask.id)

for (const seconds of [0, 5, 45]) {
  test(`three restarts of one slot are no problem, with a delay of ${seconds} s`, async t => {
    const program = await start(t, { restart: { delay: `${seconds}s` } })
    for (let round = 0; round < 3; round++) {
      const before = listLiveIds(program)
      await program.enter(':restart-task api.2')
      assert.match(program.screen(), /Replaces 1 task.*\$ docker .*stop/s)
      assert.doesNotMatch(program.screen(), /fail|estimate/)
      await program.press('y')
      for (let passed = 0; passed < seconds + 12; passed += 3) {
        assert.match(program.screen(), /Problems 0/)
        assert.doesNotMatch(program.screen(), /✗|▲/)
        await program.pass(3000)
      }
      assert.match(program.screen(), /restart api.2: runs on/)
      assert.deepEqual(
        listLiveIds(program).map(id => before.includes(id)),
        [true, false],
      )
    }
    await program.press(', , ,')
    assert.notEqual(program.state().past, null)
    assert.doesNotMatch(program.screen(), /✗|▲/)
  })
}

test('a refusal has its reason and f in one line', async t => {
  const program = await start(t, { restart: { condition: 'on-failure' } })
  await program.press('4')
  await program.enter(':restart-task')
  assert.match(program.screen(), /Swarm may not replace it \(restart: on-failure\)\. f force-updates its service/)
})

test('the question warns if the new task may start without its data', async t => {
  const program = await start(t, { replicas: 1, volumes: ['data:/data'] })
  await program.enter(':restart-task api.1')
  assert.match(program.screen(), /✗ api may start empty on/)
})

test('the menu of a task, and :restart with a task, name the command', async t => {
  const program = await start(t, {})
  await program.enter(':restart api.1')
  assert.match(program.screen(), /use :restart-task api.1/)
  await program.press('4 ?')
  assert.match(program.screen(), /:restart-task/)
})

test('the details of a task have its address, and the filter finds it', async t => {
  const program = await start(t, {})
  await program.press('4 down')
  const [, address] = /IP +([\d.]+) /.exec(program.screen())
  await program.enter(`/${address}`)
  assert.deepEqual(
    readRows(program.screen(), 'Tasks').flatMap(row => /api\.\d/.exec(row) ?? []),
    ['api.2'],
  )
})

test('the end of a task is no longer expected after its node has refused the stop', () => {
  const task = apiTask({ service: 'api', slot: 1, node: 'm1' })
  const tasks = [{ ...task, Status: { ...task.Status, ContainerStatus: { ContainerID: 'abc' } } }]
  const app = appWith({ nodes: [apiManager('m1', { isLeader: true })], services: [apiService({ name: 'api' })], tasks })
  const findEffect = wanted => app.effects.find(({ kind }) => kind === wanted)
  app.type(':restart-task api.1').press('enter')
  const reach = findEffect('reach-task')
  app.happen({ kind: 'task-reached', requestId: reach.requestId, result: { ok: true, value: reach.operation } })
  app.consider().press('y')
  const { requestId, operation } = findEffect('operate-on-node')
  assert.deepEqual(app.state.swarm.operations.restartedTaskIds, [task.ID])
  const outcome = { kind: 'refused', detail: { kind: 'refused', text: 'permission denied' } }
  app.happen({ kind: 'operation-answered', requestId, operation, outcome })
  assert.deepEqual(app.state.swarm.operations.restartedTaskIds, [])
})
