import assert from 'node:assert/strict'
import { test } from 'node:test'
import { onSockets, swarmtop } from '../helpers/built-program.ts'
import { allShown } from '../helpers/terminal/dashboard-screen.ts'
import { newSwarm } from './lab/process-lab.ts'

test('a restart of the only engine is one problem and one event, in order and after a power loss', async t => {
  const lab = await newSwarm({ nodes: 1, managers: 1 })
  // An engine needs longer to remove a container with a network, and ends before that. Its task is then Complete.
  await lab.docker('node1', 'network', 'create', '--driver', 'overlay', 'back')
  for (const name of ['api', 'web']) {
    const create = ['service', 'create', '--no-resolve-image', '--detach', '--name', name, '--replicas', '2']
    await lab.docker('node1', ...create, '--network', 'back', '--endpoint-mode', 'dnsrr', 'swarmtop-lab:1')
  }
  const dashboard = swarmtop(onSockets(lab.socket('node1')), { columns: 120, rows: 36 }).open(t)
  const shows = (...expected) => dashboard.waitForScreen(allShown(...expected))
  for (const action of ['stop', 'kill'] as const) {
    // Young tasks that exit together prove nothing.
    await shows('No problems', '4/4 tasks', /Running [3-5]\d s/)
    await lab[action]('node1')
    await lab.start('node1')
    await shows('Problems 1', /its engine (probably )?restarted, and 4 tasks (are|recovered)/)
  }
  dashboard.press('7')
  await shows(/(the engine of node1 (probably )?restarted, which ended 4 tasks.*){2}/s)
  assert.doesNotMatch(dashboard.screen(), /(failed|exited) on node1/)
})
