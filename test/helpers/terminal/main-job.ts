import assert from 'node:assert/strict'
import type { TestContext } from 'node:test'
import Docker from 'dockerode'
import { onSockets, swarmtop } from '../built-program.ts'
import { waitFor } from '../process/wait-for.ts'
import { controlByKeys, type Dashboard, ROOM_FOR_DETAILS } from './dashboard-keys.ts'
import { pointedAt, row } from './dashboard-screen.ts'

const NODES = ['node1', 'node2', 'node3', 'node4', 'node5']
const SLOTS = [1, 2, 3, 4, 5]

/**
 * The built dashboard watches a swarm and changes it by keys. The engine's API confirms each change. The swarm has
 * three managers, the workers node4 and node5, and five tasks of `web`.
 *
 * Every awaited state lasts, and no step depends on the choices of the scheduler.
 */
export async function doMainJob(t: TestContext, socketPath: string): Promise<void> {
  const engine = new Docker({ socketPath })
  const dashboard = controlByKeys(swarmtop(onSockets(socketPath), ROOM_FOR_DETAILS).open(t))
  await watch(dashboard, engine)
  assert.equal((await swarmtop(['status', ...onSockets(socketPath)]).run()).code, 0)
  await forceUpdate(dashboard, engine)
  await drainAndActivate(dashboard, engine)
  await promote(dashboard, engine)
  dashboard.terminal.press('ctrl+c')
  assert.equal((await dashboard.terminal.exited).exitCode, 0)
}

async function watch({ shows }: Dashboard, engine: Docker): Promise<void> {
  const leader = (await engine.listNodes()).find(node => node.ManagerStatus?.Leader).Description.Hostname
  await shows('● live', 'Nodes 5', ...NODES.map(name => row(name, 'Ready')), row(leader, 'Ready', '★ Leader'))
  await shows(`★ ${leader} `, '3 of 3 managers', 'can lose 1')
  await shows(row('web', '5/5', '●●●●●', 'swarmtop-lab:1'), ...(await expectSlots(engine)))
}

async function forceUpdate({ terminal, shows, agree }: Dashboard, engine: Docker): Promise<void> {
  const before = await listRunningTasks(engine)
  await shows('● live', pointedAt('web'))
  terminal.press('f')
  await agree('Force update web?', /docker service update .*--force/)
  await shows('force update web: 5 tasks replaced', row('web', '5/5'))
  // A label can cover the whole line of the old task, up to the sign of its start.
  await shows(...SLOTS.map(slot => new RegExp(`^│ +${slot} .*[─●].*[●◆] (1 )?force`, 'm')))
  const after = await listRunningTasks(engine)
  const kept = after.filter(({ ID }) => before.some(task => task.ID === ID))
  assert.deepEqual([after.length, kept], [SLOTS.length, []])
}

async function drainAndActivate({ shows, onNode, agree, overview }: Dashboard, engine: Docker): Promise<void> {
  const [{ NodeID }] = await listRunningTasks(engine)
  const node = engine.getNode(NodeID)
  const name = (await node.inspect()).Description.Hostname
  await onNode(name, 'd')
  await agree(`Drain ${name}?`, `docker node update --availability drain ${name}`)
  overview()
  await waitFor(`all tasks to run on other nodes than ${name}`, () => listRunningTasks(engine), {
    until: tasks => tasks.length === SLOTS.length && tasks.every(task => task.NodeID !== NodeID),
  })
  await shows(new RegExp(`drain ${name}: \\d tasks? moved`), row(name, 'Drained'))
  await shows(new RegExp(`━ .*on ${name} .*◆|◆.* was on ${name} `), row('web', '5/5'), ...(await expectSlots(engine)))
  assert.equal((await node.inspect()).Spec.Availability, 'drain')

  await onNode(name, 'a')
  await agree(`Activate ${name}?`, `docker node update --availability active ${name}`)
  overview()
  await shows(`activate ${name}: `, row(name, 'Ready'))
  assert.equal((await node.inspect()).Spec.Availability, 'active')
}

async function promote({ shows, onNode, agree, overview }: Dashboard, engine: Docker): Promise<void> {
  await onNode('node4', 'p')
  await agree('Promote node4 to manager?', 'docker node promote node4')
  overview()
  await shows('promote node4: ', '4 of 4 managers', 'can lose 1', row('node4', 'Ready', 'manager'))
  const { Spec, ManagerStatus } = await engine.getNode('node4').inspect()
  assert.deepEqual([Spec.Role, ManagerStatus.Reachability], ['manager', 'reachable'])
}

/** A row for each slot, with the node that the engine reports and the line of its running task. */
async function expectSlots(engine: Docker): Promise<readonly RegExp[]> {
  const [nodes, tasks] = await Promise.all([engine.listNodes(), listRunningTasks(engine)])
  return SLOTS.map(slot => {
    const { NodeID } = tasks.find(({ Slot }) => Slot === slot)
    const { Hostname } = nodes.find(({ ID }) => ID === NodeID).Description
    return new RegExp(`^│ +${slot} .*[━●◆].* ${Hostname} +Running`, 'm')
  })
}

async function listRunningTasks(engine: Docker) {
  const tasks = await engine.listTasks()
  return tasks.filter(({ DesiredState, Status }) => DesiredState === 'running' && Status.State === 'running')
}
