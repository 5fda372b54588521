import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import type { ApiTask } from '../../../../source/swarm/api/task.ts'
import { ESC, renderLive, TEST_TERMINAL } from '../../../helpers/rendering/render-live.tsx'
import type { SimulatedSwarm } from '../../../helpers/simulated-swarm.ts'
import { startDashboard } from '../../../helpers/start-dashboard.ts'

/** node1 to node3 are managers, node4 and node5 workers. The services ping and web have five tasks each. */
const SCENARIO = 'maintenance'
const SELECT_NODE5 = '2G'
const SELECT_WEB = '3G'

const node5Of = (swarm: SimulatedSwarm) => swarm.nodes().find(node => node.Description?.Hostname === 'node5')
const listRunning = (tasks: readonly ApiTask[]) => tasks.filter(task => task.Status?.State === 'running')
const listRunningIds = (swarm: SimulatedSwarm, service: string) => listRunning(swarm.tasks(service)).map(({ ID }) => ID)

test('d and y drain the selected node, and its tasks move', async t => {
  const { swarm, press, frame, passUntil } = renderLive(t, await startDashboard(t, SCENARIO, TEST_TERMINAL))
  const nodeId = node5Of(swarm)?.ID
  const countOnNode = () => listRunning(swarm.tasks()).filter(({ NodeID }) => NodeID === nodeId).length
  await press(`${SELECT_NODE5}d`)
  assert.match(frame(), /Drain node5\?/)
  assert.match(frame(), /Moves 2 tasks/)
  assert.match(frame(), /\$ docker node update --availability drain node5/)
  assert.equal(node5Of(swarm)?.Spec?.Availability, 'active')
  assert.equal(countOnNode(), 2)

  await press('y')
  await passUntil(/drain node5: 2 tasks moved/)
  assert.equal(node5Of(swarm)?.Spec?.Availability, 'drain')
  assert.equal(countOnNode(), 0)
  assert.equal(listRunning(swarm.tasks()).length, 10)
  assert.match(frame(), /node5 +Ready +Drain +0 /)
})

test('p and y promote the selected node', async t => {
  const { swarm, press, frame, passUntil } = renderLive(t, await startDashboard(t, SCENARIO, TEST_TERMINAL))
  await press(`${SELECT_NODE5}p`)
  assert.match(frame(), /Promote node5 to manager\?/)
  assert.match(frame(), /4 managers are no safer than 3/)
  assert.match(frame(), /\$ docker node promote node5/)
  assert.equal(node5Of(swarm)?.Spec?.Role, 'worker')

  await press('y')
  await passUntil(/promote node5: 4 of 4 managers reachable/)
  assert.equal(node5Of(swarm)?.Spec?.Role, 'manager')
  assert.equal(node5Of(swarm)?.ManagerStatus?.Reachability, 'reachable')
  assert.match(frame(), /node5 +Ready +Active +Reachable/)
})

test('f and y replace all tasks of the selected service, and no others', async t => {
  const { swarm, press, frame, passUntil } = renderLive(t, await startDashboard(t, SCENARIO, TEST_TERMINAL))
  const before = { web: listRunningIds(swarm, 'web'), ping: listRunningIds(swarm, 'ping') }
  await press(`${SELECT_WEB}f`)
  assert.match(frame(), /Force update web\?/)
  assert.match(frame(), /Replaces 5 tasks one at a time/)
  assert.match(frame(), /\$ docker service update --force web/)
  assert.deepEqual(listRunningIds(swarm, 'web'), before.web)

  await press('y')
  await passUntil(/force update web: 5 tasks replaced/)
  assert.equal(listRunningIds(swarm, 'web').filter(id => !before.web.includes(id)).length, 5)
  assert.deepEqual(listRunningIds(swarm, 'ping'), before.ping)
  assert.match(frame(), /web +5\/5 .* updated/)
})

describe('Esc and n close the question and change nothing', () => {
  for (const [select, key, title] of [
    [SELECT_NODE5, 'd', 'Drain node5?'],
    [SELECT_NODE5, 'p', 'Promote node5 to manager?'],
    [SELECT_WEB, 'f', 'Force update web?'],
  ] as const) {
    test(title, async t => {
      const { swarm, press, frame } = renderLive(t, await startDashboard(t, SCENARIO, TEST_TERMINAL))
      const readSwarm = () => [swarm.nodes(), swarm.services(), swarm.tasks()]
      const before = readSwarm()
      await press(select)
      for (const answer of [ESC, 'n']) {
        await press(key)
        assert.ok(frame().includes(title), frame())
        await press(answer)
        assert.ok(!frame().includes(title), frame())
        assert.deepEqual(readSwarm(), before)
      }
    })
  }
})
