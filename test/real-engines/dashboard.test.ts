import assert from 'node:assert/strict'
import { before, beforeEach, type TestContext, test } from 'node:test'
import { onSockets, swarmtop } from '../helpers/built-program.ts'
import { allShown, isDrawnAsOld, row, type Shown } from '../helpers/terminal/dashboard-screen.ts'
import type { Terminal } from '../helpers/terminal/terminal.ts'
import type { Lab } from './lab/lab.ts'
import { newSwarm } from './lab/process-lab.ts'
import { createService, leaderOf, MANAGERS, mendSwarm, SERVICE } from './lab/whole-swarm.ts'

/** The whole program in a terminal, on one swarm of five real engines that is made whole before each test. */
let lab: Lab

before(async () => {
  lab = await newSwarm()
  await createService(lab)
})

beforeEach(() => mendSwarm(lab))

test('of two hosts, the loss of ours is survived, and it is used again when it is back', async t => {
  const [ours, other] = await leaderLast()
  const dashboard = open(t, ours, other)
  await shows(dashboard, '● live', `${ours} * `)
  await lab.kill(ours)
  await shows(dashboard, '● live', `${other} * `, `✗ ${ours} `, /▲ connected to /)
  await lab.start(ours)
  await shows(dashboard, '● live', `${ours} * `, '3 of 3 managers')
})

test('when the leader of three dies the new one is shown, and the dead node Down; status exits 1', async t => {
  const [watched, , leader] = await leaderLast()
  const dashboard = open(t, watched)
  await shows(dashboard, '● live', `★ ${leader} `)
  await lab.kill(leader)
  await shows(dashboard, `✗ ${leader} `, '2 of 3 managers', 'can lose 0')
  const newLeader = await leaderOf(lab, watched)
  await shows(dashboard, row(newLeader, 'Ready', '★ Leader'), row(leader, 'Down', '✗ manager'))
  dashboard.press('7')
  await shows(dashboard, `leader ${leader} → ${newLeader}`, `${leader} is down`)
  assert.equal((await runStatus(watched)).code, 1)
})

test('when two of three die the loss is told, keys answer, and starting one mends it; status exits 2', async t => {
  const [survivor, follower, leader] = await leaderLast()
  const dashboard = open(t, survivor)
  await shows(dashboard, '● live', row('node5', 'Ready'))
  await Promise.all([lab.kill(leader), lab.kill(follower)])
  await shows(dashboard, 'electing a leader', /Data is \d+ s old/)
  await answersKeysWhileSwarmHangs(dashboard, survivor)

  const { address } = lab.machines.find(({ name }) => name === survivor) ?? { address: '' }
  const lost = [follower, leader].toSorted().join(' or [^]*?')
  const lastResort = `docker swarm init --force-new-cluster --advertise-addr ${address}`
  await shows(
    dashboard,
    'no quorum',
    new RegExp(`Start or reconnect ${lost}\\. The swarm`),
    `Last resort, on ${survivor} only`,
    lastResort,
  )
  const status = await swarmtop(['status', ...onSockets(...[survivor, follower, leader].map(lab.socket))]).run()
  assert.equal(status.code, 2, status.error)

  dashboard.press('esc')
  await shows(dashboard, screen => !screen.includes('Last resort'), /Data is \d+ s old/)
  assert.match(dashboard.screen(), row('node5', 'Ready'))
  assert.ok(isDrawnAsOld(dashboard, 'node5'), 'drawn as old')

  await lab.start(follower)
  await shows(dashboard, '● live', '2 of 3 managers', /★ node\d/)
  await shows(dashboard, screen => !screen.includes('Data is'))
  await lab.docker(survivor, 'service', 'update', '--detach', '--label-add', 'again=1', SERVICE.name)
})

test('status exits 3 when there is nobody to ask', async () => {
  const worker = await runStatus('node5')
  assert.deepEqual([worker.code, /connect to a manager/.test(worker.error)], [3, true])
  await lab.kill('node5')
  assert.equal((await runStatus('node5')).code, 3)
})

/** A call that was made before the keys were pressed, and is not answered when they have been, shows that it hangs. */
async function answersKeysWhileSwarmHangs(dashboard: Terminal, survivor: string): Promise<void> {
  let isAnswered = false
  const call = lab.docker(survivor, 'node', 'ls').catch(() => '')
  call.then(() => {
    isAnswered = true
  })
  dashboard.press('?')
  await shows(dashboard, 'Help: menu')
  dashboard.press('?')
  await shows(dashboard, screen => !screen.includes('Help: menu'))
  assert.equal(isAnswered, false)
}

function open(t: TestContext, ...machines: readonly string[]): Terminal {
  return swarmtop(onSockets(...machines.map(lab.socket)), { columns: 140, rows: 50 }).open(t)
}

/** How `swarmtop status` on a machine ended, and what it printed. */
function runStatus(machine: string) {
  return swarmtop(['status', ...onSockets(lab.socket(machine))]).run()
}

/** The screen on which all of it is to be seen at once. */
function shows(dashboard: Terminal, ...wanted: readonly Shown[]) {
  return dashboard.waitForScreen(allShown(...wanted))
}

/** The managers, the leader last. */
async function leaderLast(): Promise<readonly [string, string, string]> {
  const leader = await leaderOf(lab, 'node1')
  const [one = '', two = ''] = MANAGERS.filter(name => name !== leader)
  return [one, two, leader]
}
