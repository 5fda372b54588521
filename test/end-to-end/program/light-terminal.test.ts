import assert from 'node:assert/strict'
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { test } from 'node:test'
import { PAINTED_COLOURS, THEMES } from '../../../source/text/theme/themes.ts'
import { STILL_SWARM, swarmtop } from '../../helpers/built-program.ts'
import { temporaryFolder } from '../../helpers/process/temporary-folder.ts'

const QUERY = '\u001b]11;?'
const WHITE = '\u001b]11;rgb:ffff/ffff/ffff\u001b\\'

const hasTheme = (terminal, theme) =>
  terminal.find('live') !== null && terminal.style('live').colour === THEMES[theme].good[256].colour

/** The different backgrounds of all cells. */
const listBackgrounds = terminal => [
  ...new Set(
    terminal
      .lines()
      .flatMap((_, row) => Array.from({ length: 80 }, (_, column) => terminal.style({ row, column }).background)),
  ),
]
const isPainted = terminal =>
  listBackgrounds(terminal).includes(PAINTED_COLOURS.background) && !listBackgrounds(terminal).includes('default')
const isUnpainted = terminal => !listBackgrounds(terminal).includes(PAINTED_COLOURS.background)

test('an unknown background is painted in each cell, until the user chooses a theme', async t => {
  const terminal = swarmtop(['--simulate', STILL_SWARM], { reportsBackground: false, env: { TERM: 'alacritty' } }).open(
    t,
  )
  await terminal.waitForScreen(() => hasTheme(terminal, 'safe') && isPainted(terminal))
  assert.equal(terminal.style('swarmtop').colour, PAINTED_COLOURS.text)
  terminal.press('3 l')
  await terminal.waitForScreen(screen => screen.includes('Log of web') && isPainted(terminal))
  terminal.type(':theme safe\r')
  await terminal.waitForScreen(() => isUnpainted(terminal))
  assert.equal(terminal.style('swarmtop').colour, 'default')
})

test('no painted colour stays for the next program', async t => {
  const terminal = swarmtop(['--simulate', STILL_SWARM], { reportsBackground: false }).open(t)
  await terminal.waitForScreen(() => isPainted(terminal))
  // The program can't restore anything after this signal.
  terminal.kill('SIGKILL')
  await terminal.exited
  await terminal.print('prompt')
  assert.deepEqual([terminal.style('prompt').colour, terminal.style('prompt').background], ['default', 'default'])
})

test('an unknown background gets neutral colours if the terminal has only 16', async t => {
  const terminal = swarmtop(['--simulate', STILL_SWARM], { reportsBackground: false, env: { TERM: 'xterm' } }).open(t)
  await terminal.waitForScreen(screen => screen.includes('live') && terminal.style('live').colour === 'default')
  assert.deepEqual(listBackgrounds(terminal), ['default'])
})

test('a cast is not painted, and a late answer changes the theme, also in the cast', async t => {
  const cast = join(temporaryFolder(t), 'demo.cast')
  const terminal = swarmtop(['--simulate', STILL_SWARM, '--cast', cast], { reportsBackground: false }).open(t)
  await terminal.waitForScreen(() => isPainted(terminal))
  assert.ok(terminal.rawOutput().includes(QUERY))
  terminal.type(WHITE)
  await terminal.waitForScreen(() => hasTheme(terminal, 'light') && isUnpainted(terminal))
  terminal.press('ctrl+c')
  assert.equal((await terminal.exited).exitCode, 0)
  assert.match(readFileSync(cast, 'utf8'), /"t", ?"light"/)
  assert.doesNotMatch(readFileSync(cast, 'utf8'), /48;5;233/)
})

test('a configured theme wins', async t => {
  const folder = temporaryFolder(t)
  mkdirSync(join(folder, 'swarmtop'))
  writeFileSync(join(folder, 'swarmtop/config.yaml'), 'theme: dark')
  const terminal = swarmtop(['--simulate', STILL_SWARM], { env: { XDG_CONFIG_HOME: folder } }).open(t)
  await terminal.waitForScreen('● live')
  terminal.type(`${WHITE}2`)
  await terminal.waitForScreen('┌─ Nodes')
  await terminal.waitForScreen(() => hasTheme(terminal, 'dark'))
  assert.ok(!terminal.rawOutput().includes(QUERY))
})

test('a command has neutral colours, unless the environment or the configuration gives a theme', async t => {
  const folder = temporaryFolder(t)
  mkdirSync(join(folder, 'swarmtop'))
  writeFileSync(join(folder, 'swarmtop/config.yaml'), 'theme: dark')
  for (const [env, theme] of [
    [{}, 'neutral'],
    [{ COLORFGBG: '0;15' }, 'light'],
    [{ XDG_CONFIG_HOME: folder }, 'dark'],
  ]) {
    const terminal = swarmtop(['what-if', '--simulate', STILL_SWARM], { env }).open(t)
    await terminal.exited
    assert.equal(terminal.style('✓').colour, THEMES[theme].good[256].colour)
  }
})
