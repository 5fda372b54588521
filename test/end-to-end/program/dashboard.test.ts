import assert from 'node:assert/strict'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, type TestContext, test } from 'node:test'
import { fileURLToPath } from 'node:url'
import { STILL_SWARM } from '../../helpers/built-program.ts'
import { atEnd } from '../../helpers/process/at-end.ts'
import { confirmQuestion, QUESTION_WITH_PLAN } from '../../helpers/terminal/answer-question.ts'
import { allShown } from '../../helpers/terminal/dashboard-screen.ts'
import { openTerminal, type Terminal } from '../../helpers/terminal/terminal.ts'

const PROGRAM = fileURLToPath(new URL('../../../dist/cli.js', import.meta.url))
const LIVE = /● live/

/** Opens the dashboard on the simulator, in a terminal that closes after the test. */
function open(t: TestContext, options: Partial<Parameters<typeof openTerminal>[0]> = {}, ...args: string[]): Terminal {
  const home = mkdtempSync(join(tmpdir(), 'swarmtop-test-'))
  const env = { HOME: home, TMPDIR: home, ...options.env }
  const command = [process.execPath, PROGRAM, '--simulate', ...args]
  const terminal = openTerminal({ columns: 120, rows: 36, ...options, command, env })
  atEnd(t, async () => {
    await terminal.close()
    rmSync(home, { recursive: true })
  })
  return terminal
}

describe('the dashboard on the simulator', () => {
  test('shows five nodes, the quorum and the events of a simulation', async t => {
    const terminal = open(t, {}, '--speed', '10')
    const screen = await terminal.waitForScreen(LIVE)
    for (const word of ['SIMULATION', 'node1', 'node5', '★ Leader', '3 of 3 managers'])
      assert.ok(screen.includes(word), word)
    await terminal.waitForScreen(/updating|scaled|failed/)
  })

  test('drains a node, and lists the operation on the events screen', async t => {
    const terminal = open(t, {}, STILL_SWARM, '--speed', '10')
    await terminal.waitForScreen(LIVE)
    terminal.press('2 G d')
    await terminal.waitForScreen(allShown(...QUESTION_WITH_PLAN))
    await confirmQuestion(terminal)
    await terminal.waitForScreen(/node5 +Ready +Drain/)
    terminal.press('7')
    await terminal.waitForScreen(/drain node5: /)
  })

  test('fits every terminal size, and shows the smallest size that it needs', async t => {
    const terminal = open(t)
    await terminal.waitForScreen(LIVE)
    for (const [columns, rows] of [
      [80, 24],
      [200, 50],
      [60, 16],
    ] as const) {
      terminal.resize(columns, rows)
      await terminal.waitForScreen(screen => screen.includes('node1') && widest(screen) <= columns)
    }
    terminal.resize(50, 10)
    await terminal.waitForScreen(/60 ?[x×] ?16/)
    terminal.resize(120, 36)
    await terminal.waitForScreen(LIVE)
    // A narrower terminal wraps the lines of the last frame.
    for (const columns of [119, 118, 117, 116, 115]) {
      terminal.resize(columns, 36)
      await terminal.waitForScreen(screen => {
        const rows = screen.split('\n')
        const [header = '', border = ''] = rows
        return header.startsWith(' swarmtop ') && border.startsWith('┌─ Quorum') && border.length === columns
      })
    }
  })

  test('responds to keys even if every frame exceeds the byte limit', async t => {
    const terminal = open(t, {}, '--max-bytes-per-second', '10')
    await terminal.waitForScreen(LIVE)
    for (const [key, wanted] of [
      ['?', /Everywhere/],
      ['esc', /Quorum/],
      ['l', /Log of/],
    ] as const) {
      terminal.press(key)
      await terminal.waitForScreen(wanted)
    }
  })

  test('sends no colours with --no-color, and only ASCII with --ascii', async t => {
    const terminal = open(t, {}, '--no-color', '--ascii')
    await terminal.waitForScreen(/live/)
    assert.doesNotMatch(terminal.rawOutput(), /\u001b\[(3|4|9|10)\dm|\u001b\[[34]8;/)
    assert.match(terminal.rawOutput(), /^[\0-\x7f]*$/)
  })
})

function widest(screen: string): number {
  return Math.max(...screen.split('\n').map(line => line.length))
}
