import assert from 'node:assert/strict'
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { test } from 'node:test'
import { swarmtop } from '../../helpers/built-program.ts'
import { temporaryFolder } from '../../helpers/process/temporary-folder.ts'
import { waitFor } from '../../helpers/process/wait-for.ts'
import type { Terminal } from '../../helpers/terminal/terminal.ts'

test('the dashboard continues to record while the terminal is blocked, and responds to keys afterwards', async t => {
  const file = join(temporaryFolder(t), 'night.jsonl')
  const size = { columns: 300, rows: 90 }
  const terminal = swarmtop(['--simulate', 'crash-loop', '--speed', '20', '--record', file], size).open(t)
  await terminal.waitForScreen(/● live/)
  const unblock = terminal.stall()
  await fillTerminalBuffer(terminal)
  const recorded = () => readFileSync(file, 'utf8').split('\n').length
  const before = recorded()
  await waitFor('readings to be recorded', () => recorded() - before, { until: lines => lines >= 5, limitMs: 20_000 })
  terminal.press('?')
  unblock()
  await terminal.waitForScreen(/Everywhere/)
  terminal.press('ctrl+c')
  assert.equal((await terminal.exited).exitCode, 0)
  assert.equal(terminal.isAlternateScreen(), false)
})

test('the program ends on SIGTERM while the terminal is blocked, and its recording is complete', async t => {
  const file = join(temporaryFolder(t), 'night.jsonl')
  const terminal = swarmtop(['--simulate', 'quiet-day', '--record', file], { columns: 300, rows: 90 }).open(t)
  await terminal.waitForScreen(/● live/)
  terminal.stall()
  await fillTerminalBuffer(terminal)
  terminal.kill('SIGTERM')
  await waitFor('the end of the program', () => !existsSync(`/proc/${terminal.pid}/exe`))
  assert.equal(existsSync(`${file}.lock`), false)
  assert.equal(readFileSync(file, 'utf8').at(-1), '\n')
})

async function fillTerminalBuffer(terminal: Terminal): Promise<void> {
  let pressed = 0
  const pressAnother = () => {
    terminal.press(pressed % 2 === 0 ? '4' : '3')
    pressed += 1
    return pressed
  }
  await waitFor('more frames than the buffer can hold', pressAnother, { until: count => count === 30 })
}
