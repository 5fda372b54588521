import assert from 'node:assert/strict'
import { join } from 'node:path'
import { describe, type TestContext, test } from 'node:test'
import { onSockets, simulate, swarmtop } from '../../helpers/built-program.ts'
import { allShown, pointedAt } from '../../helpers/terminal/dashboard-screen.ts'

async function openShell(t: TestContext) {
  const { directory } = await simulate(t, 'full-disk')
  const terminal = swarmtop(onSockets(join(directory, 'node1.sock'))).open(t)
  await terminal.waitForScreen('● live')
  terminal.press('4 down down x')
  const [, node = ''] = /api\.2 of the service api on (\w+)/.exec(await terminal.waitForScreen('/ #')) ?? []
  return { terminal, kill: () => swarmtop(['machine', 'kill', node, '--listen', directory]).run() }
}

describe('a shell', () => {
  test('gets the size of the terminal and Ctrl+C, and Ctrl+] leaves it without a warning', async t => {
    const { terminal } = await openShell(t)
    assert.equal(terminal.isAlternateScreen(), false)
    terminal.type('stty size\rhalf a line\u0003')
    await terminal.waitForScreen(allShown('36 120', 'half a line^C'))
    terminal.type('\u001d')
    const screen = await terminal.waitForScreen(allShown(pointedAt('api\\.2'), 'opened a shell', 'x shell'))
    assert.doesNotMatch(screen, /ended before/)
  })

  test('that ends by itself keeps the rest of a line from the dashboard', async t => {
    const { terminal, kill } = await openShell(t)
    await kill()
    await terminal.waitForScreen('Press Enter to return to swarmtop')
    for (const key of '2d\r') terminal.type(key)
    await terminal.waitForScreen(allShown('─ Tasks', /ended before the process|was killed/))
  })
})
