import assert from 'node:assert/strict'
import { appendFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { test } from 'node:test'
import { copyBuild, STILL_SWARM, swarmtop } from '../../helpers/built-program.ts'

const RESTART = 'swarmtop was replaced: restart it'

function startInstalled(t, scenario) {
  const folder = copyBuild(t)
  const terminal = swarmtop(['--simulate', scenario], { build: folder }).open(t)
  return { terminal, folder }
}

test('a dashboard whose files are gone creates a swarm, and asks for a restart', async t => {
  const { terminal, folder } = startInstalled(t, 'first-swarm')
  await terminal.waitForScreen(/\bI +create/i)
  rmSync(folder, { recursive: true })
  await terminal.waitForScreen(RESTART)
  terminal.press('I')
  await terminal.waitForScreen('First manager')
  terminal.press('enter')
  await terminal.waitForScreen('y init')
  terminal.press('y')
  await terminal.waitForScreen('manager1 created a swarm')
  await terminal.waitForScreen(/● live/)
  await terminal.waitForScreen(RESTART)
  terminal.press('ctrl+c')
  assert.equal((await terminal.exited).exitCode, 0)
})

test('after an upgrade, the running version plans a drain with its own code', async t => {
  const { terminal, folder } = startInstalled(t, STILL_SWARM)
  await terminal.waitForScreen(/● live/)
  rmSync(folder, { recursive: true })
  copyBuild(t, folder)
  for (const file of ['cli.js', 'plan-worker.js']) appendFileSync(join(folder, file), '\nthrow new Error("newer")')
  await terminal.waitForScreen(RESTART)
  terminal.press('2 d')
  await terminal.waitForScreen('Takes about')
})
