import assert from 'node:assert/strict'
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { test } from 'node:test'
import { STILL_SWARM, swarmtop } from '../../helpers/built-program.ts'
import { temporaryFolder } from '../../helpers/process/temporary-folder.ts'

const SCENARIO = `
machines: [{ name: m1, role: manager }]
images: { order: { log-first: ['결제 완료 ① café Привет.', '${'é'.repeat(100)}'] } }
services: { order: { image: 'order:1' } }`

test('a terminal with wide symbols gets ASCII symbols and the text of the swarm, and its cast keeps Unicode', async t => {
  const folder = temporaryFolder(t)
  const [scenario, cast] = [join(folder, 'korean.yaml'), join(folder, 'demo.cast')]
  writeFileSync(scenario, SCENARIO)
  const terminal = swarmtop(['--simulate', scenario, '--cast', cast], { isAmbiguousWide: true }).open(t)
  await terminal.waitForScreen(screen => /^ swarmtop .*\* live/.test(screen) && screen.includes('uses ASCII symbols'))
  assert.match(terminal.screen(), /^\p{ASCII}*$/u)
  terminal.type(':logs order')
  await terminal.waitForScreen(':logs order')
  terminal.press('enter')
  await terminal.waitForScreen(/결제 완료 ① café Привет\. +\|\n.*é{40}.*\|\n/)
  assert.doesNotMatch(terminal.screen(), /uses ASCII/)
  terminal.press('ctrl+c')
  await terminal.exited
  assert.doesNotMatch(readFileSync(cast, 'utf8'), /\* live/)
})

test('with an ascii setting, the terminal is not asked for its widths', async t => {
  const folder = temporaryFolder(t)
  mkdirSync(join(folder, 'swarmtop'))
  writeFileSync(join(folder, 'swarmtop/config.yaml'), 'ascii: false')
  for (const [flags, env] of [
    [['--ascii'], {}],
    [[], { XDG_CONFIG_HOME: folder }],
  ]) {
    const terminal = swarmtop(['--simulate', STILL_SWARM, ...flags], { env }).open(t)
    await terminal.waitForScreen(' live')
    assert.ok(!terminal.rawOutput().includes('\u001b[6n'))
  }
})
