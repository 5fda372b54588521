import assert from 'node:assert/strict'
import { test } from 'node:test'
import { apiManager, apiService, apiTask, NOW, nodeIdOf } from '../../../helpers/builders/api.ts'
import { HeldClock } from '../../../helpers/held-clock.ts'
import { waitFor } from '../../../helpers/process/wait-for.ts'
import { endlessReply, MANAGER, startFakeEngine } from '../../../helpers/servers/fake-engine.ts'
import { enginesAt, startDashboard } from '../../../helpers/start-dashboard.ts'

const containerId = (slot: number) => String(slot).padStart(2, '0').padEnd(64, 'c')

test('statistics without an end give ? and a notice, even if other containers answer, and are not requested again soon', async t => {
  const slots = Array.from({ length: 16 }, (_, index) => index + 1)
  const tasks = slots.map(slot => {
    const task = apiTask({ service: 'api', slot, node: 'm1' })
    return { ...task, Status: { ...task.Status, ContainerStatus: { ContainerID: containerId(slot) } } }
  })
  const { endpoint, requests } = await startFakeEngine(t, {
    '/info': { Name: 'm1', Swarm: { ...MANAGER['/info'].Swarm, NodeID: nodeIdOf('m1') } },
    '/nodes': [apiManager('m1', { isLeader: true })],
    '/services': [apiService({ name: 'api', replicas: 16 })],
    '/tasks': tasks,
    ...Object.fromEntries(
      slots.map(slot => [`/containers/${containerId(slot)}/stats`, slot === 1 ? {} : endlessReply()]),
    ),
  })
  const clock = new HeldClock(NOW)
  const program = await startDashboard(t, { source: enginesAt([endpoint]), clock }, { columns: 80, rows: 24 })
  await waitFor('a reading', () => program.pass(1000).then(() => program.state().swarm.reading))
  await program.dispatch({ kind: 'key-pressed', key: '4' })
  await waitFor('the answer', () => program.state().swarm.nodeRequests.byNode.get(nodeIdOf('m1'))?.usage)

  const frame = program.screen()
  assert.match(frame, /api\.1 .* \? +\? /)
  assert.match(
    frame.replace(/[\s┃]+/g, ' '),
    /Can't read m1: The answer to \/containers\/\d\dc{10}\/stats is larger than 1 MiB/,
  )
  await program.pass(30_000)
  assert.equal(requests.filter(request => request.includes('/stats')).length, 16)
})
