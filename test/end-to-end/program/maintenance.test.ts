import assert from 'node:assert/strict'
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, type TestContext, test } from 'node:test'
import { onSockets, simulate, swarmtop } from '../../helpers/built-program.ts'
import { temporaryFolder } from '../../helpers/process/temporary-folder.ts'
import { waitFor } from '../../helpers/process/wait-for.ts'
import { allShown, pointedAt, type Shown } from '../../helpers/terminal/dashboard-screen.ts'
import { pressUntilShown } from '../../helpers/terminal/maintenance-keys.ts'
import type { Terminal } from '../../helpers/terminal/terminal.ts'

const SCENARIO = `
machines:
  - { name: node, count: 3, role: manager }
  - { name: node, count: 2 }
images:
  shop/api: { pull: 0s, start: 1s, stop: 3s }
services:
  api: { image: 'shop/api:1', replicas: 6, update: { parallelism: 2, monitor: 1s, order: start-first } }
`

/** Starts a swarm for several sessions, with one folder for their maintenance files. */
async function startSwarm(t: TestContext) {
  const folder = temporaryFolder(t)
  const scenario = join(folder, 'swarm.yaml')
  writeFileSync(scenario, SCENARIO)
  const { directory } = await simulate(t, scenario)
  const env = { XDG_STATE_HOME: folder }
  const open = (...more: readonly string[]) =>
    swarmtop([...onSockets(`${directory}/node1.sock`, `${directory}/node2.sock`), ...more], {
      columns: 80,
      rows: 24,
      env,
    }).open(t)
  // SIGKILL can interrupt a write and leave its temporary file.
  const maintenanceFiles = () => readdirSync(join(folder, 'swarmtop')).filter(name => /^maintenance-/.test(name))
  return { directory, open, maintenanceFiles, folder: join(folder, 'swarmtop') }
}

const waitForAll = (terminal: Terminal, ...wanted: readonly Shown[]): Promise<string> =>
  terminal.waitForScreen(allShown(...wanted))

async function selectNode5(terminal: Terminal): Promise<void> {
  await waitForAll(terminal, '● live')
  terminal.press('2')
  await waitForAll(terminal, 'Nodes 5', 'node5')
  terminal.press('end')
  await waitForAll(terminal, pointedAt('node5'))
}

async function maintainNode5(terminal: Terminal, manner: 'plain' | 'graceful' = 'plain'): Promise<void> {
  await selectNode5(terminal)
  terminal.press('M')
  await waitForAll(terminal, NOT_STARTED, 'plain drain')
  if (manner === 'graceful') await pressUntilShown(terminal, 'g', 'graceful drain')
  await pressUntilShown(terminal, 'enter', screen => !screen.includes(NOT_STARTED))
}

const NOT_STARTED = 'y start'

describe('the next session continues a maintenance', () => {
  const moments = [
    ['SIGHUP while a service moves', 'SIGHUP', 'moving'],
    ['SIGTERM while the node is drained', 'SIGTERM', 'drain'],
    ['SIGKILL while the node is empty', 'SIGKILL', 'Do your work'],
    ['SIGKILL while the node is monitored', 'SIGKILL', 's of monitoring left'],
  ] as const

  for (const [name, signal, shown] of moments) {
    test(`after ${name}`, async t => {
      const { directory, open, maintenanceFiles } = await startSwarm(t)
      const first = open()
      await maintainNode5(first, 'graceful')
      if (shown === 's of monitoring left') {
        await waitForAll(first, 'node5 is empty. Do your work')
        await pressUntilShown(first, 'enter', shown)
      }
      await waitForAll(first, shown)
      first.kill(signal)
      await first.exited
      assert.equal(maintenanceFiles().length, 1)

      const second = open()
      await waitForAll(second, 'stopped at node5', 'Enter continue')
      assert.doesNotMatch(second.screen(), /Since then,/)
      const isWatched = allShown('s of monitoring left', 'W skip the wait')
      if (shown === 's of monitoring left') await pressUntilShown(second, 'enter', isWatched)
      else {
        await pressUntilShown(second, 'enter', 'node5 is empty. Do your work')
        await pressUntilShown(second, 'enter', isWatched)
      }
      const screen = await pressUntilShown(second, 'W', /Now unbalanced: api|Finished: 1 node/)
      if (!screen.includes('Finished')) await pressUntilShown(second, 'enter', 'Finished: 1 node')
      await waitFor('the file to be gone', () => maintenanceFiles().length === 0)
      const { out } = await swarmtop(['status', '--json', ...onSockets(`${directory}/node1.sock`)]).run()
      assert.doesNotMatch(out, /swarmtop\.maintenance|"drain"/)
    })
  }
})

test('a damaged maintenance file is reported and renamed', async t => {
  const { open, maintenanceFiles, folder } = await startSwarm(t)
  const first = open()
  await maintainNode5(first)
  await waitForAll(first, 'Do your work')
  first.kill('SIGKILL')
  await first.exited
  const [file = ''] = maintenanceFiles()
  const text = readFileSync(join(folder, file), 'utf8')
  writeFileSync(join(folder, file), text.slice(0, 100))
  const second = open()
  await waitForAll(second, 'is damaged')
  assert.match(maintenanceFiles().join(' '), /^maintenance-\w+\.json\.damaged-\d+T\d+Z$/)
})

test('a second operator sees that the node is in maintenance, and a read-only session can watch it', async t => {
  const swarm = await startSwarm(t)
  const first = swarm.open()
  await maintainNode5(first)
  await waitForAll(first, 'Do your work')
  const watcher = swarm.open('--read-only')
  await waitForAll(watcher, 'Another session here', 'is running this maintenance')
  watcher.press('T')
  await waitForAll(watcher, 'Nothing can be changed')
  const other = swarmtop(onSockets(`${swarm.directory}/node2.sock`), { columns: 80, rows: 24 }).open(t)
  await selectNode5(other)
  other.press('d')
  await waitForAll(other, /node5 is already drained|in maintenance by/)
  other.press('a')
  await waitForAll(other, 'Activate node5?', 'in maintenance by')
  other.press('esc')
  await waitForAll(other, screen => !screen.includes('Activate node5?'))
  other.press('M')
  await waitForAll(other, NOT_STARTED)
  await pressUntilShown(other, 'enter', 'On hold: node5 is in maintenance by', 'T take over')
})
