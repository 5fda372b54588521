import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { STILL_SWARM, swarmtop } from '../../helpers/built-program.ts'
import { confirmQuestion, QUESTION_WITH_PLAN } from '../../helpers/terminal/answer-question.ts'
import { allShown } from '../../helpers/terminal/dashboard-screen.ts'

const LIVE = /● live/

describe('the dashboard on the simulator', () => {
  test('shows five nodes, the quorum and the events of a simulation', async t => {
    const terminal = swarmtop(['--simulate', '--speed', '10']).open(t)
    const screen = await terminal.waitForScreen(LIVE)
    for (const word of ['SIMULATION', 'node1', 'node5', '★ Leader', '3 of 3 managers'])
      assert.ok(screen.includes(word), word)
    await terminal.waitForScreen(/updating|scaled|failed/)
  })

  test('drains a node, and lists the operation on the events screen', async t => {
    const terminal = swarmtop(['--simulate', STILL_SWARM, '--speed', '10']).open(t)
    await terminal.waitForScreen(LIVE)
    terminal.press('2 G d')
    await terminal.waitForScreen(allShown(...QUESTION_WITH_PLAN))
    await confirmQuestion(terminal)
    await terminal.waitForScreen(/node5 +Ready +Drain/)
    terminal.press('7')
    await terminal.waitForScreen(/drain node5: /)
  })

  test('fits every terminal size, and shows the smallest size that it needs', async t => {
    const terminal = swarmtop(['--simulate']).open(t)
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
    const terminal = swarmtop(['--simulate', '--max-bytes-per-second', '10']).open(t)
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
    const terminal = swarmtop(['--simulate', '--no-color', '--ascii']).open(t)
    await terminal.waitForScreen(/live/)
    assert.doesNotMatch(terminal.rawOutput(), /\u001b\[(3|4|9|10)\dm|\u001b\[[34]8;/)
    assert.match(terminal.rawOutput(), /^[\0-\x7f]*$/)
  })
})

function widest(screen: string): number {
  return Math.max(...screen.split('\n').map(line => line.length))
}
