import assert from 'node:assert/strict'
import { request } from 'node:http'
import { before, type TestContext, test } from 'node:test'
import { onSockets, swarmtop } from '../helpers/built-program.ts'
import { atEnd } from '../helpers/process/at-end.ts'
import { temporaryFolder } from '../helpers/process/temporary-folder.ts'
import { waitFor } from '../helpers/process/wait-for.ts'
import { allShown, type Shown } from '../helpers/terminal/dashboard-screen.ts'
import { pressUntilShown } from '../helpers/terminal/maintenance-keys.ts'
import type { Terminal } from '../helpers/terminal/terminal.ts'
import type { Lab } from './lab/lab.ts'
import { newSwarm } from './lab/process-lab.ts'
import { nodeStates } from './lab/swarm.ts'

/** A whole rolling maintenance of five real engines, by keys, while a service must not lose a single task. */
let lab: Lab

const REPLICAS = 6
const MANAGERS = ['node1', 'node2', 'node3']

before(async () => {
  lab = await newSwarm()
  const order = ['--update-order', 'start-first', '--update-parallelism', '5', '--update-monitor', '1s']
  const create = ['service', 'create', '--no-resolve-image', '--detach', '--name', 'web', ...order]
  await lab.docker('node1', ...create, '--replicas', String(REPLICAS), 'swarmtop-lab:1')
  await waitFor('the service to run', countRunning, { until: running => running === REPLICAS })
})

test('no task is missed, and the quorum is never lost, while each node is drained, stopped and started', async t => {
  const env = { XDG_STATE_HOME: temporaryFolder(t) }
  const watched = watch(t)
  let dashboard = open(t, env)
  await shows(dashboard, '● live')
  dashboard.press('2')
  await shows(dashboard, 'Nodes 5', 'node5')
  dashboard.press('home space space space space space M')
  await shows(dashboard, '5 nodes', 'y start', 'g graceful')
  await pressUntilShown(dashboard, 'g', 'Replaced before the drain: web')
  await pressUntilShown(dashboard, 'enter', screen => !screen.includes('y start'))

  const leader = (await nodeStates(lab, 'node1')).find(({ manager }) => manager === 'Leader')?.name ?? ''
  const order = ['node4', 'node5', ...MANAGERS.filter(name => name !== leader), leader]
  for (const name of order) {
    await shows(dashboard, `${name} is empty. Do your work`)
    assert.equal(await tasksOn(name), 0)
    if (name === 'node5') {
      // The connection to the person is lost, and somebody opens the dashboard anew.
      dashboard.kill('SIGHUP')
      await dashboard.exited
      dashboard = open(t, env)
      await shows(dashboard, 'stopped at node5')
      await pressUntilShown(dashboard, 'enter', 'node5 is empty. Do your work')
    }
    if (name === 'node4' || name === order[2]) {
      await lab.stop(name)
      await shows(dashboard, 'Offline for')
      await lab.start(name)
      await shows(dashboard, 'Back online for')
    }
    await pressUntilShown(dashboard, 'enter', new RegExp(`${name} is back, \\d+ s of monitoring left`))
    const hasReturned = new RegExp(`${name} is active again. Its old tasks|${name} .* finished `)
    const screen = await pressUntilShown(dashboard, 'W', hasReturned)
    if (screen.includes('Its old tasks')) {
      await pressUntilShown(dashboard, 'enter', new RegExp(`${name} .* finished |Finished: 5 nodes`))
    }
  }
  await shows(dashboard, 'Finished: 5 nodes')
  const { samples, least, leastManagers } = watched.stop()
  assert.ok(samples > 100, `${samples} samples`)
  assert.equal(least, REPLICAS)
  assert.ok(leastManagers >= 2, `${leastManagers} managers`)
  const nodes = await nodeStates(lab, 'node1')
  assert.deepEqual(new Set(nodes.map(({ availability }) => availability)), new Set(['Active']))
  const labels = await Promise.all(
    nodes.map(({ name }) => lab.docker('node1', 'node', 'inspect', name, '--format', '{{.Spec.Labels}}')),
  )
  assert.deepEqual(new Set(labels), new Set(['map[]']))
})

function open(t: TestContext, env: Readonly<Record<string, string>>): Terminal {
  return swarmtop(onSockets(...MANAGERS.map(lab.socket)), { columns: 140, rows: 40, env }).open(t)
}

function shows(dashboard: Terminal, ...wanted: readonly Shown[]): Promise<string> {
  return dashboard.waitForScreen(allShown(...wanted))
}

type Watched = { readonly samples: number; readonly least: number; readonly leastManagers: number }

/** Looks four times a second how many tasks run and how many managers are reachable, at whichever manager answers. */
function watch(t: TestContext): { readonly stop: () => Watched } {
  let seen: Watched = { samples: 0, least: Number.POSITIVE_INFINITY, leastManagers: Number.POSITIVE_INFINITY }
  const timer = setInterval(async () => {
    const [running, managers] = await Promise.all([countRunning(), countManagers()]).catch(() => [null, null])
    if (running === null || managers === null) return
    seen = {
      samples: seen.samples + 1,
      least: Math.min(seen.least, running),
      leastManagers: Math.min(seen.leastManagers, managers),
    }
  }, 250)
  const stop = () => {
    clearInterval(timer)
    return seen
  }
  atEnd(t, stop)
  return { stop }
}

type Task = { readonly Status?: { readonly State?: string }; readonly DesiredState?: string; readonly NodeID?: string }

async function countRunning(): Promise<number> {
  return (await tasks()).length
}

/** Those of the service that run and are meant to. */
async function tasks(): Promise<readonly Task[]> {
  const all = await ask<readonly Task[]>(`/tasks?filters=${encodeURIComponent('{"service":{"web":true}}')}`)
  return all.filter(({ Status, DesiredState }) => Status?.State === 'running' && DesiredState === 'running')
}

async function tasksOn(name: string): Promise<number> {
  const [id] = (await lab.docker('node1', 'node', 'inspect', name, '--format', '{{.ID}}')).split('\n')
  return (await tasks()).filter(({ NodeID }) => NodeID === id).length
}

async function countManagers(): Promise<number> {
  const nodes = await ask<readonly { readonly ManagerStatus?: { readonly Reachability?: string } }[]>('/nodes')
  return nodes.filter(({ ManagerStatus }) => ManagerStatus?.Reachability === 'reachable').length
}

/** What the first of the managers that answers says. */
async function ask<T>(path: string): Promise<T> {
  for (const name of MANAGERS.filter(lab.isRunning)) {
    const answer = await askOf<T>(lab.socket(name), path)
    if (answer !== null) return answer
  }
  throw new Error('no manager answers')
}

function askOf<T>(socketPath: string, path: string): Promise<T | null> {
  return new Promise(resolve => {
    const asked = request({ socketPath, path, timeout: 2000 }, answer => {
      const chunks: Buffer[] = []
      answer.on('data', chunk => chunks.push(chunk))
      answer.on('end', () => resolve(answer.statusCode === 200 ? JSON.parse(Buffer.concat(chunks).toString()) : null))
      answer.on('error', () => resolve(null))
    })
    asked.on('timeout', () => asked.destroy())
    asked.on('error', () => resolve(null))
    asked.end()
  })
}
