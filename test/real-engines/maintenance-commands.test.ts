import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { type TestContext, test } from 'node:test'
import Docker from 'dockerode'
import { swarmtop } from '../helpers/built-program.ts'
import { atEnd } from '../helpers/process/at-end.ts'
import { temporaryFolder } from '../helpers/process/temporary-folder.ts'
import { waitFor } from '../helpers/process/wait-for.ts'
import { allShown } from '../helpers/terminal/dashboard-screen.ts'
import { pressUntilShown } from '../helpers/terminal/maintenance-keys.ts'
import type { Lab } from './lab/lab.ts'
import { newSwarm } from './lab/process-lab.ts'
import { startSshServers } from './lab/ssh-servers.ts'
import { nodeStates } from './lab/swarm.ts'

/* The machines share the kernel of this computer. So the reboot command only writes a file, and the test acts on it. */

test('three locked managers and a worker restart behind one jump host, and three replicas never drop below two', async t => {
  const { lab, folder, open, rebootNext, readRuns, readWrittenFiles } = await prepare(t)
  await lab.docker('node1', 'swarm', 'update', '--autolock')
  const key = await lab.docker('node1', 'swarm', 'unlock-key', '--quiet')
  const counts = watchContainers(t, lab)
  const dashboard = await open(':maintenance all --reboot -- upgrade')
  await dashboard.waitForScreen(
    allShown(/web will have too few tasks \(2\/3\) for/, 'Ready. 4 nodes', /reboot +touch /),
  )
  await pressUntilShown(dashboard, 'enter', 'Output of node4', 'unpacked-42 ␛[31m')
  writeFileSync(join(folder, 'release'), '')
  assert.equal(await rebootNext(), 'node4')
  await dashboard.waitForScreen('Go on with 3 more nodes')
  await pressUntilShown(dashboard, 'enter', /node4 .* finished/)
  // An election changes the order of the managers.
  for (const index of [1, 2, 3]) {
    const name = await rebootNext()
    await dashboard.waitForScreen(allShown(`${name} is locked`, 'Unlock key'))
    if (index === 1) {
      dashboard.type(`SWMKEY-1-${'A'.repeat(43)}\r`)
      await dashboard.waitForScreen(`Can't unlock ${name}`)
    }
    dashboard.type(`${key}\r`)
  }
  await dashboard.waitForScreen('Finished: 4 nodes')

  assert.deepEqual(readRuns().toSorted(), ['node1', 'node2', 'node3', 'node4'])
  assert.ok(counts.length > 100)
  assert.equal(Math.min(...counts), 2)
  const states = await nodeStates(lab, 'node1')
  assert.deepEqual(new Set(states.map(node => `${node.status} ${node.availability}`)), new Set(['Ready Active']))
  dashboard.press('ctrl+c')
  await dashboard.exited
  const written = readWrittenFiles()
  assert.match(written, /reboot-started/)
  for (const secret of [key.slice(-20), 'unpacked-42']) assert.ok(!written.includes(secret), secret)
})

test('after kill -9, the command finishes on its node and is not run again', async t => {
  const { folder, open, readRuns } = await prepare(t)
  const first = await open(':maintenance all --if test $LAB_MACHINE = node4 -- upgrade')
  await first.waitForScreen(allShown('web will have too few tasks', 'Ready. 4 nodes'))
  await pressUntilShown(first, 'enter', 'unpacked-42')
  first.kill('SIGKILL')
  await first.exited

  const second = await open()
  await second.waitForScreen('stopped at node4')
  await pressUntilShown(second, 'enter', 'its result is unknown', 'The command runs on node4')
  writeFileSync(join(folder, 'release'), '')
  await second.waitForScreen('The command does not run on node4 now')
  await pressUntilShown(second, 'W', 'Go on with 3 more nodes')
  await pressUntilShown(second, 'enter', 'Finished: 1 node, 3 needed nothing')
  assert.deepEqual(readRuns(), ['node4'])
})

test('one manager and two workers restart after one confirmation, and kill -9 in between loses nothing', async t => {
  const { lab, folder, open, rebootNext, readRuns, readWrittenFiles } = await prepare(t, { nodes: 3, managers: 1 })
  const create = ['service', 'create', '--no-resolve-image', '--name', 'proxy', '--constraint', 'node.role==manager']
  await lab.docker('node1', ...create, '--detach', 'swarmtop-lab:1')
  await lab.docker('node2', 'run', '--detach', '--rm', '--network', 'none', '--name', 'books-db', 'swarmtop-lab:1')
  await waitFor('the proxy', async () => (await lab.docker('node1', 'service', 'ls')).includes('1/1'))
  writeFileSync(join(folder, 'release'), '')
  const first = await open(':maintenance all --reboot -- upgrade')
  await first.waitForScreen(allShown('proxy will be down', 'node2 stops containers outside the swarm: books-db'))
  await pressUntilShown(first, 'enter', 'node1 is the only manager', 'proxy stays down', 'y start')
  await first.waitForScreen('? summary')
  first.type('node1\r')
  await rebootNext()
  await first.waitForScreen('Go on with 2 more nodes')
  await pressUntilShown(first, 'enter', /node2 .* finished/)
  await rebootNext()
  await first.waitForScreen(/node3 .* finished/)
  let second = first
  await rebootNext(async () => {
    await first.waitForScreen('waiting for node1, which is in maintenance')
    const containers = await Promise.all(['node2', 'node3'].map(name => lab.docker(name, 'ps')))
    assert.equal(containers.join().match(/ web\.\d/g)?.length, 3)
    first.kill('SIGKILL')
    await first.exited
    second = await open('', 'Waiting for node1, which is in maintenance')
  })

  await second.waitForScreen('stopped at node1')
  await pressUntilShown(second, 'enter', 'monitoring left')
  await second.waitForScreen('Finished: 3 nodes')
  assert.deepEqual(readRuns(), ['node2', 'node3', 'node1'])
  const states = await nodeStates(lab, 'node1')
  assert.deepEqual(new Set(states.map(node => `${node.status} ${node.availability}`)), new Set(['Ready Active']))
  assert.match(await lab.docker('node1', 'service', 'ls'), /proxy .* 1\/1 .*web .* 3\/3 /s)
  assert.doesNotMatch(readWrittenFiles(), /otherContainers|"addresses"/)
})

async function prepare(t: TestContext, size: { nodes: number; managers?: number } = { nodes: 4 }) {
  const lab = await newSwarm(size)
  const create = ['service', 'create', '--no-resolve-image', '--detach', '--name', 'web', '--replicas', '3']
  await lab.docker('node1', ...create, 'swarmtop-lab:1')
  await waitFor('three tasks', async () => (await lab.docker('node1', 'service', 'ls')).includes('3/3'))
  const folder = temporaryFolder(t)
  const within = (...names: string[]) => join(folder, ...names)
  const ssh = await startSshServers(lab.machines, within('ssh'))
  atEnd(t, ssh.stopAll)
  for (const { name } of lab.machines) writeFileSync(within(`${name}.boot`), randomUUID())
  for (const name of ['swarmtop', 'written']) mkdirSync(within(name))
  writeFileSync(
    within('swarmtop', 'config.yaml'),
    `maintenance:
      reboot: touch ${folder}/$LAB_MACHINE.restart
      boot-id: cat ${folder}/$LAB_MACHINE.boot
      timeout: 5m
      commands:
        upgrade: |
          printf 'unpacked-%s \\033[31m\\n' 42
          until test -f ${folder}/release; do sleep 0.2; done
          seq 50000 && echo $LAB_MACHINE >> ${folder}/runs`,
  )
  let readScreen = () => ''
  return {
    lab,
    folder,
    open: async (line = '', expected = '● live') => {
      const env = { PATH: ssh.path, XDG_CONFIG_HOME: folder, XDG_STATE_HOME: within('state') }
      const file = within('written', randomUUID())
      const flags = ['--host', 'ssh://root@node1', '--record', `${file}.jsonl`, '--cast', `${file}.cast`]
      const dashboard = swarmtop(flags, { columns: 120, rows: 36, env }).open(t)
      readScreen = dashboard.screen
      await dashboard.waitForScreen(expected)
      if (line !== '') dashboard.type(`${line}\r`)
      return dashboard
    },
    /** Restarts the machine that gets the next reboot command, and returns its name. */
    rebootNext: async (whileOff = async () => {}) => {
      const findMachine = () => lab.machines.find(({ name }) => existsSync(within(`${name}.restart`)))
      await waitFor('a reboot command', readScreen, { until: () => findMachine() !== undefined })
      const { name } = findMachine()
      rmSync(within(`${name}.restart`))
      await ssh.kill(name)
      await lab.stop(name)
      await whileOff()
      writeFileSync(within(`${name}.boot`), randomUUID())
      await lab.start(name)
      await ssh.start(name)
      return name
    },
    readRuns: () => readFileSync(within('runs'), 'utf8').trim().split('\n'),
    readWrittenFiles: () =>
      [
        ...readdirSync(within('written')).map(name => readFileSync(within('written', name))),
        ...ssh.listCommands(),
      ].join(),
  }
}

/** Asks the engines themselves, because no manager answers during an election. */
function watchContainers(t: TestContext, lab: Lab): readonly number[] {
  const engines = lab.machines.map(({ socket }) => new Docker({ socketPath: socket, timeout: 10_000 }))
  const filters = { label: ['com.docker.swarm.service.name=web'] }
  const counts: number[] = []
  const timer = setInterval(async () => {
    const lists = await Promise.all(engines.map(engine => engine.listContainers({ filters }).catch(() => [])))
    counts.push(lists.flat().length)
  }, 250)
  atEnd(t, () => clearInterval(timer))
  return counts
}
