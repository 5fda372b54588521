import assert from 'node:assert/strict'
import { existsSync, globSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, test } from 'node:test'
import { copyBuild, swarmtop } from '../../helpers/built-program.ts'
import { temporaryFolder } from '../../helpers/process/temporary-folder.ts'
import type { Terminal } from '../../helpers/terminal/terminal.ts'

const LIVE = /● live/
const CHARTS = /CPU used: [\s\S]*[\u2801-\u28ff]/

describe('the trends screen', () => {
  test('does not change the modes of the terminal at any size', async t => {
    const terminal = swarmtop(['--simulate', 'crash-loop']).open(t)
    // The mouse and bracketed paste are enabled after the first frame.
    await terminal.waitForScreen(
      screen => LIVE.test(screen) && terminal.mouseTracking() !== 'none' && terminal.isBracketedPaste(),
    )
    const before = modesOf(terminal)
    const lengthBefore = terminal.rawOutput().length
    terminal.press('9')
    await terminal.waitForScreen(CHARTS)
    for (const [columns, rows] of [
      [80, 24],
      [200, 50],
      [60, 16],
      [120, 36],
    ] as const) {
      terminal.resize(columns, rows)
      await terminal.waitForScreen(screen => CHARTS.test(screen) && isComplete(screen, rows))
      assert.deepEqual(modesOf(terminal), before, `${columns}x${rows}`)
    }
    terminal.press('esc')
    await terminal.waitForScreen('Quorum')
    assert.deepEqual(modesOf(terminal), before)
    const written = terminal.rawOutput().slice(lengthBefore)
    assert.doesNotMatch(written, KEYPAD_OR_SCROLL_REGION)
    terminal.press('q')
    assert.deepEqual(await terminal.exited, { exitCode: 0, signal: 0 })
    assert.deepEqual(modesOf(terminal), {
      isAlternate: false,
      isPasteBracketed: false,
      isCursorVisible: true,
      mouse: 'none',
    })
  })
})

test('the dashboard reports charts that an update has deleted, and continues', async t => {
  const dist = copyBuild(t)
  for (const chunk of globSync('blessed-charts-*.js', { cwd: dist })) rmSync(join(dist, chunk))
  const terminal = swarmtop(['--simulate'], { build: dist }).open(t)
  await terminal.waitForScreen(LIVE)
  terminal.press('9')
  await terminal.waitForScreen("Can't load the charts: ")
  terminal.press('esc')
  await terminal.waitForScreen('Quorum')
})

test('blessed is loaded only when a chart is shown', async t => {
  const dist = copyBuild(t)
  const marker = join(temporaryFolder(t), 'loaded')
  const spy = `process.getBuiltinModule('node:fs').writeFileSync('${marker}', ''); throw new Error('a spy')`
  for (const chunk of globSync('blessed-charts-*.js', { cwd: dist })) writeFileSync(join(dist, chunk), spy)
  const terminal = swarmtop(['--simulate', 'tutorial'], { build: dist, columns: 200, rows: 50 }).open(t)
  await terminal.waitForScreen(/CPU used[\s\S]*Events/)
  assert.equal(existsSync(marker), false)
  terminal.press('9')
  await terminal.waitForScreen("Can't load the charts: ")
  assert.equal(existsSync(marker), true)
})

/** Sequences that blessed writes when it starts. */
const KEYPAD_OR_SCROLL_REGION = /\u001b[=>]|\u001b\[\?1h|\u001b\[\d*;\d*r|\u001b\(0/

const modesOf = (terminal: Terminal) => ({
  isAlternate: terminal.isAlternateScreen(),
  isPasteBracketed: terminal.isBracketedPaste(),
  isCursorVisible: terminal.isCursorVisible(),
  mouse: terminal.mouseTracking(),
})

/** The last line is the key bar. */
const isComplete = (screen: string, rows: number): boolean => screen.split('\n').length === rows
