import assert from 'node:assert/strict'
import { test } from 'node:test'
import { noteHostProblem } from '../../../../source/dashboard/features/connection/polling.ts'
import { judgeLeaderlessPhase } from '../../../../source/dashboard/state/lost-quorum.ts'
import { wellReading } from '../../../helpers/builders/cluster.ts'
import { appWith } from '../../../helpers/dashboard/app.ts'
import { frameOf } from '../../../helpers/rendering/frame.tsx'
import { startDashboard } from '../../../helpers/start-dashboard.ts'

async function loseQuorum(t, scenario, killed = []) {
  const dashboard = await startDashboard(t, scenario)
  const { simulator, pass, screen } = dashboard
  simulator.handle({ machine: 'node2', method: 'POST', path: '/swarm/leave?force=1', headers: {}, body: '' })
  for (const machine of killed) simulator.inject({ kind: 'machine', machine, action: 'kill' })
  await pass(40_000)
  return { ...dashboard, text: () => screen().replace(/[\s┃]+/g, ' ') }
}

test('a manager that has left counts as lost, also before the first reading', async t => {
  const state = (await loseQuorum(t, 'tutorial')).state()
  assert.equal(judgeLeaderlessPhase({ ...state, swarm: { ...state.swarm, reading: null } }), 'no-quorum')
})

test('neither the card nor its confirmation advises to start a manager that has left', async t => {
  const { text, press } = await loseQuorum(t, 'tutorial')
  assert.match(text(), /node2 has left the swarm.*Too few managers are left/)
  assert.doesNotMatch(text(), /reconnect|bring .*back|docker node ls|joins again/)
  await press('enter')
  assert.match(text(), /Force a new cluster on node1\?/)
  assert.doesNotMatch(text(), /is enough/)
})

test('the card names the manager that can still return', async t => {
  const { text, press } = await loseQuorum(t, 'maintenance', ['node3'])
  assert.match(text(), /Start or reconnect node3\. /)
  await press('down enter')
  assert.match(text(), /Starting node3 is enough/)
})

test('on a real swarm, a manager has left only if its own engine describes itself so', () => {
  const { state } = appWith(wellReading).refuse(91)
  const withHosts = { ...state, settings: { ...state.settings, hosts: ['ssh://m1', 'ssh://m2'] } }
  const show = node => frameOf(noteHostProblem(withHosts, 1, { kind: 'not-a-swarm', node }))
  assert.match(show('m2'), /m2 has left the swarm.*Start or reconnect m3\./s)
  assert.match(show(''), /Start or reconnect m2 or m3\./)
})
