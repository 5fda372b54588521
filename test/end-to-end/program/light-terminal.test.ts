import assert from 'node:assert/strict'
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { test } from 'node:test'
import { THEMES } from '../../../source/text/theme/themes.ts'
import { STILL_SWARM, swarmtop } from '../../helpers/built-program.ts'
import { temporaryFolder } from '../../helpers/process/temporary-folder.ts'

const QUERY = '\u001b]11;?'
const WHITE = '\u001b]11;rgb:ffff/ffff/ffff\u001b\\'

const hasTheme = (terminal, theme) =>
  terminal.find('live') !== null && terminal.style('live').colour === THEMES[theme].good[256].colour

test('an unknown background gets neutral colours, and a late answer changes the theme, also in the cast', async t => {
  const cast = join(temporaryFolder(t), 'demo.cast')
  const terminal = swarmtop(['--simulate', STILL_SWARM, '--cast', cast], { reportsBackground: false }).open(t)
  await terminal.waitForScreen(() => hasTheme(terminal, 'neutral'))
  assert.ok(terminal.rawOutput().includes(QUERY))
  terminal.type(WHITE)
  await terminal.waitForScreen(() => hasTheme(terminal, 'light'))
  terminal.press('ctrl+c')
  assert.equal((await terminal.exited).exitCode, 0)
  assert.match(readFileSync(cast, 'utf8'), /"t", ?"light"/)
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
