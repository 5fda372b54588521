import assert from 'node:assert/strict'
import { before, type TestContext, test } from 'node:test'
import { onSockets, swarmtop } from '../helpers/built-program.ts'
import { waitFor } from '../helpers/process/wait-for.ts'
import { controlByKeys, type Dashboard, ROOM_FOR_DETAILS } from '../helpers/terminal/dashboard-keys.ts'
import { row } from '../helpers/terminal/dashboard-screen.ts'
import type { Lab } from './lab/lab.ts'
import { newSwarm } from './lab/process-lab.ts'
import { nodeStates } from './lab/swarm.ts'
import { leaderOf, MANAGERS } from './lab/whole-swarm.ts'

/** The steps of the walkthroughs that are keys of the dashboard, on five real engines: each goes on from the one before. */
let lab: Lab

before(async () => {
  lab = await newSwarm()
  const pace = ['--update-parallelism', '2', '--update-monitor', '1s', '--replicas', '5']
  const create = ['service', 'create', '--no-resolve-image', '--detach', '--name', 'web', ...pace, 'swarmtop-lab:1']
  await lab.docker('node1', ...create)
})

test('d and a: a node comes back empty, and B says what to renew until all carry alike', async t => {
  const { terminal, shows, onNode, agree } = open(t)
  await shows('● live', row('web', '5/5'))
  await onNode('node5', 'd')
  await agree('Drain node5?', 'docker node update --availability drain node5')
  await shows('drain node5: ')
  await onNode('node5', 'a')
  await agree('Activate node5?')
  await shows('activate node5: ')
  assert.equal((await placesOf('web')).includes('node5'), false)
  terminal.press('B')
  await shows(/Force update web \(5 tasks\): node\d has 2 tasks, node5 has 0/)
  terminal.press('enter')
  await agree('Rebalance web?', 'docker service update --force web', 'Replaces 5 tasks')
  await shows('rebalance web: done in', 'Already balanced: 1 task on each node')
  assert.deepEqual(await placesOf('web'), ['node1', 'node2', 'node3', 'node4', 'node5'])
})

test('a task restarts without a problem, and another dashboard starts a stopped stack', async t => {
  const create = ['service', 'create', '--no-resolve-image', '--detach', '--name', 'shop_api', '--replicas', '2']
  const place = ['--constraint', 'node.hostname==node1', '--label', 'com.docker.stack.namespace=shop']
  await lab.docker('node1', ...create, ...place, 'swarmtop-lab:1')
  const format = '{{.Spec.Mode.Replicated.Replicas}}/{{index .Spec.Labels "swarmtop.replicas"}}'
  const inspect = () => lab.docker('node1', 'service', 'inspect', '--format', format, 'shop_api')
  const run = async ({ terminal, shows, agree }: Dashboard, line: string, asked: string, result: string) => {
    terminal.press(':')
    await shows('Enter run')
    terminal.type(line)
    terminal.press('enter')
    await agree(asked)
    return shows(result)
  }
  const [first, second] = [open(t), open(t, 'node2')]
  await first.shows('● live', row('shop_api', '2/2'))
  const screen = await run(first, 'restart-task shop_api.2', 'stop -t 10', 'restart shop_api.2: runs on node1')
  assert.match(screen, /Problems 0/)
  await run(first, 'stop shop', 'Overwrites the rollback', '1 service stopped')
  assert.equal(await inspect(), '0/2')
  await second.shows(row('shop_api', '0/0'))
  await run(second, 'start shop', 'Replicas: api 2', '1 service runs as planned')
  assert.equal(await inspect(), '2/')
  await lab.docker('node1', 'service', 'rm', 'shop_api')
})

test('what the recovery card prints works when it is pasted, and what remains ticks itself', async t => {
  const leader = await leaderOf(lab, 'node1')
  const [survivor = '', other = ''] = MANAGERS.filter(name => name !== leader)
  const { terminal, shows, onNode, agree, agreeByName, overview } = open(t, survivor)
  await shows('● live', '3 of 3 managers')
  await Promise.all([lab.kill(leader), lab.kill(other)])
  const screen = await shows('no quorum', `Last resort, on ${survivor} only`, '$ docker swarm init --force-new-cluster')
  assert.equal(screen.includes('This is a simulation'), false)
  const [, words = ''] = /\$ docker (swarm init --force-new-cluster --advertise-addr \S+)/.exec(screen) ?? []
  assert.match(await lab.docker(survivor, ...words.split(' ')), /is now a manager/)
  await shows('● live', `New cluster on ${survivor}`, `[x] ${survivor} is the leader`, '[ ] 1 manager')
  await shows(`[ ] ${leader} is down`, `[ ] ${other} is down`)

  const [back = '', gone = ''] = [leader, other].toSorted()
  terminal.press('esc')
  await onNode(gone, 'ctrl+d')
  await agreeByName(gone, `Remove ${gone} from the swarm?`, `docker node rm ${gone}`)
  terminal.press(':')
  terminal.type('recovery')
  terminal.press('enter')
  await shows(`[x] ${gone} is removed`, `[ ] ${back} is down`)
  const left = (await nodeStates(lab, survivor)).map(({ name }) => name)
  assert.deepEqual([left.includes(gone), left.includes(back)], [false, true])

  await lab.start(back)
  await shows(`[x] ${back} is a manager again`, '[ ] 2 managers, can lose 0: promote 1 worker')
  terminal.press('esc')
  await onNode('node4', 'p')
  await agree('Promote node4 to manager?', 'docker node promote node4')
  overview()
  await shows('3 of 3 managers', row('web', '5/5'))
})

function open(t: TestContext, ...machines: readonly string[]): Dashboard {
  const own = machines.length === 0 ? ['node1'] : machines
  return controlByKeys(swarmtop(onSockets(...own.map(lab.socket)), ROOM_FOR_DETAILS).open(t))
}

/** The nodes of a service's running tasks, one for each, by name. */
async function placesOf(service: string): Promise<readonly string[]> {
  return (await runningOf(service)).map(([node = '']) => node).toSorted()
}

function runningOf(service: string): Promise<readonly (readonly string[])[]> {
  const format = '{{.Node}}|{{.Image}}|{{.CurrentState}}'
  const look = async () => {
    const filter = ['--filter', 'desired-state=running', '--format', format]
    const lines = (await lab.docker('node1', 'service', 'ps', service, ...filter)).split('\n')
    return lines.map(line => line.split('|'))
  }
  return waitFor('every task to run', look, {
    until: rows => rows.every(([, , state = '']) => state.startsWith('Running')),
  })
}
