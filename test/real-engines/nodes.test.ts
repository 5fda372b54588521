import assert from 'node:assert/strict'
import { execFile, spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { connect, createServer } from 'node:net'
import { tmpdir, totalmem } from 'node:os'
import { join } from 'node:path'
import { after, before, describe, type TestContext, test } from 'node:test'
import { promisify } from 'node:util'
import { swarmtop } from '../helpers/built-program.ts'
import { atEnd } from '../helpers/process/at-end.ts'
import { temporaryFolder } from '../helpers/process/temporary-folder.ts'
import { waitFor } from '../helpers/process/wait-for.ts'
import { confirmQuestion } from '../helpers/terminal/answer-question.ts'
import { allShown, pointedAt, type Shown } from '../helpers/terminal/dashboard-screen.ts'
import type { Terminal } from '../helpers/terminal/terminal.ts'
import type { Lab } from './lab/lab.ts'
import { newSwarm } from './lab/process-lab.ts'
import { type SshServers, startSshServers } from './lab/ssh-servers.ts'

/** Five real engines, each with its own sshd and a task of `agent`. The key of node4 has changed; node5 has no sshd. */
let lab: Lab
let ssh: SshServers
const directory = mkdtempSync(join(tmpdir(), 'swarmtop-lab-ssh-'))

before(async () => {
  lab = await newSwarm({ managers: 1 })
  // Containers of earlier tests would keep their images.
  await lab.docker('node3', 'container', 'prune', '--force')
  const create = ['service', 'create', '--no-resolve-image', '--detach', '--name']
  await lab.docker('node1', ...create, 'agent', '--mode', 'global', '--limit-memory', '64M', 'swarmtop-lab:1')
  await lab.docker('node1', ...create, 'idle', '--replicas', '0', 'swarmtop-lab:2')
  await lab.docker(
    'node1',
    'service',
    'update',
    '--no-resolve-image',
    '--detach',
    '--image',
    'swarmtop-lab:done',
    'idle',
  )
  ssh = await startSshServers(lab.machines, directory)
  ssh.setKnownKey('node4', 'other')
  ssh.stop('node5')
  await waitFor('five tasks', async () => (await lab.docker('node1', 'service', 'ls')).includes('5/5'))
})

after(async () => {
  ssh.stopAll()
  // Other test files need the images that were pruned.
  const archive = join(directory, 'images.tar')
  await lab.docker('node1', 'save', '--output', archive, 'swarmtop-lab')
  await lab.docker('node3', 'load', '--input', archive)
  rmSync(directory, { recursive: true })
})

describe('through the manager, without rules', () => {
  test('tasks are measured over one connection to each node, and the overview opens none', async t => {
    const dashboard = await open(t, 'ssh://root@node1')
    assert.ok(ssh.listCommands().every(command => !command.includes('ssh -W') && !command.includes('while read')))
    dashboard.press('4')
    await shows(dashboard, ...['node1', 'node2', 'node3'].map(measured), unmeasured('node4'), unmeasured('node5'))
    assert.ok(ssh.listCommands().some(command => command.includes('while read')))
    await run(dashboard, 'node node2', /disk +.*free of/, /images +\d unused images/, /clock +within/)
    assert.deepEqual(['node1', 'node2', 'node3', 'node4'].map(ssh.countLogins), [1, 1, 1, 0])

    await run(dashboard, 'node node4', 'The host key of node4 has changed', /ssh-keygen -f \S+ -R 10\./)
    await run(dashboard, 'node node5', 'node5 refuses ssh connections', /ssh -J root@node1 root@10\./)
  })

  test('x opens a shell on another node', async t => {
    await useShell(await open(t, 'ssh://root@node1'), 'node2')
  })

  test('a shell on the manager uses the login of the dashboard', async t => {
    const before = ssh.countLogins('node1')
    await useShell(await open(t, 'ssh://root@node1'), 'node1')
    assert.equal(ssh.countLogins('node1'), before + 1)
  })

  test(':leave shows a command with the jump host', async t => {
    await run(await open(t, 'ssh://root@node1'), 'leave node3', /ssh -J root@node1 root@10\.\S+ docker swarm leave/)
  })

  test(':prune keeps the images of current and previous specs', async t => {
    const dashboard = await open(t, 'ssh://root@node1')
    await run(dashboard, 'prune node3', 'Delete 3 images on node3?', 'Type "node3"')
    dashboard.press('?')
    await shows(dashboard, 'swarmtop-lab:crash')
    await confirmQuestion(dashboard, () => dashboard.type('\u0015node3\r'))
    await shows(dashboard, '3 images deleted')
    const tags = await lab.docker('node3', 'image', 'ls', 'swarmtop-lab', '--format', '{{.Tag}}')
    assert.deepEqual(tags.split('\n').toSorted(), ['1', '2', 'done'])
  })

  test("a restarted container is a leftover on its node's page", async t => {
    const listContainers = () => lab.docker('node2', 'ps', '--quiet', '--filter', 'name=agent')
    const id = await listContainers()
    await lab.docker('node2', 'restart', id)
    atEnd(t, () => lab.docker('node2', 'rm', '--force', id))
    await waitFor('a second container', listContainers, { until: ids => ids.includes('\n') })
    await run(
      await open(t, 'ssh://root@node1'),
      'node node2',
      `leftover container of the ended task agent.node2: ${id}`,
    )
  })
})

describe('with rules', () => {
  test('each node is reached in its own way, and a wrong engine is not used', async t => {
    const rules = { node2: `unix://${lab.socket('node2')}`, node4: 'ssh://root@node2', '*': 'ssh://root@{hostname}' }
    const dashboard = await open(t, `unix://${lab.socket('node1')}`, rules)
    dashboard.press('4')
    await shows(dashboard, ...['node1', 'node2', 'node3'].map(measured), unmeasured('node4'))
    await useShell(dashboard, 'node2')
    await run(dashboard, 'node node4', 'ssh://root@node2 is not the engine of node4')
  })
})

describe('beside a busy loop and a large process outside Docker', () => {
  test('the numbers of a node agree with top and free, over ssh and on a local socket', async t => {
    const bytes = Math.min(totalmem() / 6, 4e9)
    const load = spawn(process.execPath, [
      '-e',
      `const kept = Buffer.alloc(${Math.round(bytes)}, 1); console.log(); while (kept[0]);`,
    ])
    atEnd(t, () => load.kill('SIGKILL'))
    await once(load.stdout, 'data')
    for (const [host, nodes] of [
      ['ssh://root@node1', ['node1', 'node2', 'node3']],
      [`unix://${lab.socket('node1')}`, ['node1']],
    ]) {
      const dashboard = await open(t, host)
      dashboard.press('2')
      await waitFor('the numbers of top and free', async () => {
        const truth = await measureMachine()
        const shown = nodes.map(node => readPercentages(dashboard, node))
        t.diagnostic(`${host}: top and free ${truth}, swarmtop ${shown.join(' ')}`)
        return (
          truth[1] > 10 &&
          shown.every(both => both.length === 2 && both.every((one, at) => Math.abs(one - truth[at]) <= 10))
        )
      })
      await dashboard.close()
    }
  })

  test('over tcp://, they are a lower bound', async t => {
    const server = createServer(client => {
      const engine = connect(lab.socket('node1')).on('error', () => client.destroy())
      client
        .on('error', () => engine.destroy())
        .pipe(engine)
        .pipe(client)
    })
    await once(server.listen(0, '127.0.0.1'), 'listening')
    atEnd(t, () => void server.close())
    const dashboard = await open(t, `tcp://127.0.0.1:${server.address().port}`)
    dashboard.press('2')
    await shows(dashboard, /node1 .* ≥ \d+% .* ≥ \d+% /)
  })
})

/** The percentages of CPU and memory in use. The machines of the lab share this one. */
async function measureMachine() {
  const run = async (...words) => (await promisify(execFile)('env', ['LC_ALL=C', ...words])).stdout
  const [, idle] = [...(await run('top', '-bn2', '-d5')).matchAll(/([\d.]+) id,/g)].at(-1)
  const [total, , , , , available] = /^Mem:(.*)/m
    .exec(await run('free'))[1]
    .trim()
    .split(/ +/)
  return [Math.round(100 - idle), Math.round(100 - (100 * available) / total)]
}

/** The columns of used CPU and memory, unless they are marked as a lower bound. */
const readPercentages = (dashboard: Terminal, node: string) =>
  new RegExp(`${node} .*% /.*?% [^≥\\n]*? (\\d+)% [^≥\\n]*? (\\d+)% `).exec(dashboard.screen())?.slice(1).map(Number) ??
  []

async function open(t: TestContext, host: string, nodes = {}): Promise<Terminal> {
  const folder = temporaryFolder(t)
  mkdirSync(join(folder, 'swarmtop'))
  writeFileSync(join(folder, 'swarmtop', 'config.yaml'), JSON.stringify({ nodes }))
  const env = { PATH: ssh.path, XDG_CONFIG_HOME: folder }
  const dashboard = swarmtop(['--host', host], { columns: 160, rows: 48, env }).open(t)
  await shows(dashboard, '● live', '5/5 tasks')
  return dashboard
}

const shows = (dashboard: Terminal, ...wanted: readonly Shown[]) => dashboard.waitForScreen(allShown(...wanted))

function run(dashboard: Terminal, command: string, ...wanted: readonly Shown[]) {
  dashboard.type(`:${command}\r`)
  return shows(dashboard, ...wanted)
}

const measured = (node: string) => new RegExp(`agent\\.${node} .* [\\d.]+[KM]/64M`)
const unmeasured = (node: string) => new RegExp(`agent\\.${node} .* \\? +\\?/64M`)

async function useShell(dashboard: Terminal, node: string): Promise<void> {
  dashboard.press('4')
  await shows(dashboard, pointedAt('agent\\.node1'))
  if (node !== 'node1') dashboard.press('down')
  await shows(dashboard, pointedAt(`agent\\.${node}`))
  dashboard.press('x')
  await shows(dashboard, `ash in agent.${node} of the service agent on ${node}`, '/ #')
  dashboard.type('until stty size | grep -q "^3[01] 100"; do sleep 0.1; done; echo re"sized"; sleep 600\r')
  // The docker CLI on the node misses a change of size in the moment after it has attached.
  let tries = 0
  await waitFor('the new size in the container', async () => {
    tries += 1
    dashboard.resize(100, 30 + (tries % 2))
    return dashboard.screen().includes('resized')
  })
  dashboard.press('ctrl+c')
  await shows(dashboard, /\^C\s+\/ #/)
  dashboard.type('exit\r')
  await shows(dashboard, '● live', pointedAt(`agent\\.${node}`), `opened a shell in agent.${node} on ${node}`)
}
