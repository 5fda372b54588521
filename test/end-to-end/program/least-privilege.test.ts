import assert from 'node:assert/strict'
import { join } from 'node:path'
import { describe, type TestContext, test } from 'node:test'
import { READ_ONLY } from '../../../source/operations/guard-operation.ts'
import { onSockets, simulate, swarmtop } from '../../helpers/built-program.ts'
import { EVERY_KEY } from '../../helpers/dashboard/every-screen.ts'
import { temporaryFolder } from '../../helpers/process/temporary-folder.ts'
import {
  OPTIONAL_ENDPOINTS,
  type ProxiedRequest,
  REQUIRED_ENDPOINTS,
  startSocketProxy,
} from '../../helpers/servers/socket-proxy.ts'
import { focusOn } from '../../helpers/terminal/dashboard-screen.ts'
import type { Terminal } from '../../helpers/terminal/terminal.ts'
import { withoutVersion } from '../../helpers/texts/without-version.ts'

/** The endpoint as the manual writes it. A single object belongs to the endpoint of its list. */
const endpointOf = ({ path }: ProxiedRequest): string =>
  withoutVersion(path).replace(/^(\/\w+)\/(?!json$)[^/]+(\/logs|\/stats)?$/, (_, list: string, part = '') =>
    part === '' ? list : `${list}/{id}${part}`,
  )

/** Screens with requests of their own: the command, a text on the screen, and the endpoint that it needs. */
const SCREENS = [
  ['networks', 'ingress', '/networks'],
  ['volumes', 'docker volume create', '/volumes'],
  ['secrets', 'db-password', '/secrets'],
  ['configs', 'No configs yet', '/configs'],
  ['swarm', 'docker swarm join --token', '/swarm'],
  ['logs checkout', /Log of checkout · [1-9]/, '/services/'],
  ['logs checkout.1', /Log of checkout\.1 · [1-9]/, '/tasks/'],
] as const

/** Starts a simulation behind a proxy for its engine and its control socket. */
async function startBehindProxy(t: TestContext, isAllowed?: (request: ProxiedRequest) => boolean) {
  const { directory } = await simulate(t)
  const sockets = ['node1.sock', 'control.sock'].map(name => join(directory, name))
  const proxy = await startSocketProxy(t, sockets, isAllowed)
  const hosts = onSockets(join(proxy.directory, 'node1.sock'))
  return { ...proxy, hosts, simulation: directory }
}

async function openScreen(terminal: Terminal, name: string, shown: string | RegExp): Promise<void> {
  terminal.type(`:${name}\r`)
  await terminal.waitForScreen(shown)
}

describe('access to the Docker API', () => {
  test('is limited by --read-only to GET requests for the documented endpoints', async t => {
    const { asked, hosts, simulation } = await startBehindProxy(t)
    const terminal = swarmtop(['--read-only', ...hosts]).open(t)
    await terminal.waitForScreen(/● live/)
    terminal.press('2 d')
    await terminal.waitForScreen(READ_ONLY)
    for (const screen of '123456789') {
      // In a log and in a form, the number keys do not open other screens.
      terminal.press('+ enter esc')
      for (const key of EVERY_KEY.filter(key => key !== 'l' && key !== '+'))
        terminal.press(`${key} enter y end ${screen}`)
    }
    for (const [name, shown] of SCREENS) await openScreen(terminal, name, shown)
    await openScreen(terminal, 'node node1', /memory reserved \S+, used [<\d]/)
    await focusOn(terminal, 'Details')
    // A reading of the node from the flood of keys may be incomplete, and is kept for two minutes.
    terminal.press('R')
    await terminal.waitForScreen(/unused images/)
    for (const machine of ['node2', 'node3']) await swarmtop(['machine', 'kill', machine, '--listen', simulation]).run()
    await terminal.waitForScreen(/no quorum/i)
    terminal.press('enter y c j enter y esc')
    await openScreen(terminal, 'help', /Help: menu/)
    assert.deepEqual(
      asked.filter(({ method }) => method !== 'GET'),
      [],
    )
    const endpoints = new Set(asked.map(endpointOf).filter(endpoint => endpoint !== '/simulation'))
    assert.deepEqual([...endpoints].toSorted(), [...REQUIRED_ENDPOINTS, ...OPTIONAL_ENDPOINTS].toSorted())
  })

  test('is limited to GET requests in status and export', async t => {
    const { asked, hosts } = await startBehindProxy(t, ({ method }) => method === 'GET')
    assert.equal((await swarmtop(['status', ...hosts]).run()).error, '')
    const output = join(temporaryFolder(t), 'told.jsonl')
    assert.deepEqual(await swarmtop(['export', '--scrub', '--output', output, ...hosts]).run(), {
      code: 0,
      out: '',
      error: '',
    })
    assert.deepEqual(
      asked.filter(({ method }) => method !== 'GET'),
      [],
    )
  })

  test('can be limited by a proxy, and each screen names the blocked endpoint', async t => {
    const { hosts } = await startBehindProxy(
      t,
      request => request.method === 'GET' && REQUIRED_ENDPOINTS.includes(endpointOf(request)),
    )
    const terminal = swarmtop(hosts).open(t)
    await terminal.waitForScreen(/● live/)
    for (const [name, , refused] of SCREENS) await openScreen(terminal, name, `blocks ${refused}`)
  })
})
