import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { swarmtop } from '../../helpers/built-program.ts'
import type { Terminal } from '../../helpers/terminal/terminal.ts'

const READY = /node5 +Ready/

/** The text colours in the output, such as `38;5;75` or `31`. */
const coloursOf = (terminal: Terminal): readonly string[] =>
  Array.from(terminal.rawOutput().matchAll(/\u001b\[([\d;]+)m/g), ([, codes = '']) => codes).filter(codes =>
    /(^|;)(3[0-8]|9[0-7])(;|$)/.test(codes),
  )

const beyondAscii = (text: string): readonly string[] => text.match(/[^\x00-\x7f]/g) ?? []

describe('the dashboard', () => {
  test('uses 256 colours if the terminal has them', async t => {
    const terminal = swarmtop(['--simulate'], { env: { TERM: 'screen-256color' } }).open(t)
    await terminal.waitForScreen(READY)
    assert.ok(coloursOf(terminal).some(codes => codes.includes('38;5;')))
  })

  test('uses no colours with NO_COLOR', async t => {
    const terminal = swarmtop(['--simulate'], { env: { TERM: 'xterm-256color', NO_COLOR: '1' } }).open(t)
    await terminal.waitForScreen(READY)
    assert.deepEqual(coloursOf(terminal), [])
  })

  test('uses only ASCII on all numbered screens if the locale is not UTF-8', async t => {
    const terminal = swarmtop(['--simulate'], { env: { LANG: 'de_DE.UTF-8', LC_ALL: 'POSIX' } }).open(t)
    await terminal.waitForScreen(READY)
    for (const key of ['2', '3', '4', '5', '6', '7', '8', '9', '?']) {
      const before = terminal.screen()
      terminal.press(key)
      await terminal.waitForScreen(screen => screen !== before)
    }
    assert.deepEqual(beyondAscii(terminal.rawOutput()), [])
  })

  test('uses 16 colours and the characters of the console font on a Linux console', async t => {
    const terminal = swarmtop(['--simulate'], { env: { TERM: 'linux' } }).open(t)
    await terminal.waitForScreen(READY)
    assert.ok(coloursOf(terminal).length > 0)
    assert.deepEqual(
      coloursOf(terminal).filter(codes => codes.includes('38;')),
      [],
    )
    const characters = new Set(beyondAscii(terminal.screen()))
    for (const missing of ['●', '›', '━', '┏', '…', '▕', '▏', '×']) assert.ok(!characters.has(missing), missing)
    for (const available of ['─', '│', '═', '•']) assert.ok(characters.has(available), available)
  })

  test('prints the status once with TERM=dumb, and explains why', async t => {
    const terminal = swarmtop(['--simulate'], { env: { TERM: 'dumb' }, columns: 160 }).open(t)
    const { exitCode } = await terminal.exited
    assert.ok([0, 1].includes(exitCode), String(exitCode))
    assert.match(
      terminal.screen(),
      /^swarmtop: The dashboard can't run with TERM=dumb.*TERM=xterm-256color\. The status is printed once instead$/m,
    )
    assert.match(terminal.screen(), /node5 +Ready/)
    assert.doesNotMatch(terminal.rawOutput(), /\u001b/)
  })

  test('is complete after many resizes, also below the smallest size', async t => {
    const terminal = swarmtop(['--simulate', '--speed', '0.01']).open(t)
    await terminal.waitForScreen(READY)
    terminal.press('\\')
    await terminal.waitForScreen(/paused/)
    for (let round = 0; round < 20; round += 1) {
      terminal.resize(120 - 5 * round, 36 - round)
      terminal.resize(60 + 7 * round, 12 + 3 * round)
    }
    terminal.resize(59, 15)
    await terminal.waitForScreen(/too small[\s\S]*it has 59x15,\nswarmtop needs 60x16/)
    terminal.resize(200, 50)
    await terminal.waitForScreen(READY)
    terminal.resize(120, 36)
    const lines = (await terminal.waitForScreen(screen => isComplete(screen, 120, 36))).split('\n')
    assert.equal(lines.filter(line => line.includes('HOSTNAME')).length, 1)
    assert.match(lines[0] ?? '', /SIMULATION/)
    assert.match(lines.at(-1) ?? '', /Paused/)
  })

  test('is complete after the terminal was resized and restored while the program was stopped', async t => {
    const terminal = swarmtop(['--simulate']).open(t)
    await terminal.waitForScreen(READY)
    terminal.kill('SIGSTOP')
    terminal.resize(70, 20)
    terminal.resize(120, 36)
    terminal.kill('SIGCONT')
    await terminal.waitForScreen(screen => isComplete(screen, 120, 36))
  })
})

/** Whether the frame fills all rows and its borders end in the last column. */
function isComplete(screen: string, columns: number, rows: number): boolean {
  const lines = screen.split('\n')
  const borders = lines.filter(line => /^[│┃┌┏└┗]/.test(line))
  return (
    lines.length === rows &&
    borders.length > 10 &&
    borders.every(line => line.length === columns && /[│┃┐┓┘┛]$/.test(line))
  )
}
