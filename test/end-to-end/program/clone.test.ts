/* The npm scripts that run swarmtop in a clone. */
import assert from 'node:assert/strict'
import { execFile } from 'node:child_process'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { test } from 'node:test'
import { promisify } from 'node:util'
import { STILL_SWARM } from '../../helpers/built-program.ts'
import { copyRepository } from '../../helpers/copy-repository.ts'
import { atEnd } from '../../helpers/process/at-end.ts'
import { temporaryFolder } from '../../helpers/process/temporary-folder.ts'
import { openTerminal } from '../../helpers/terminal/terminal.ts'

const ROOT = join(import.meta.dirname, '../../..')

test('npm run dev shows the dashboard from the source, and plans a drain', async t => {
  const env = { HOME: temporaryFolder(t), npm_config_update_notifier: 'false' }
  const command = ['npm', 'run', '-s', 'dev', '--', '--simulate', STILL_SWARM]
  const terminal = openTerminal({ command, cwd: ROOT, columns: 120, rows: 36, env })
  atEnd(t, terminal.close)
  await terminal.waitForScreen(/● live/)
  terminal.press('d')
  await terminal.waitForScreen(/Drain node1\?.*Takes about/)
  terminal.press('ctrl+c')
  assert.equal((await terminal.exited).exitCode, 0)
})

test('npm start builds only after a change, and never runs an old build', async t => {
  const clone = temporaryFolder(t)
  await copyRepository(clone)
  const start = () => promisify(execFile)('npm', ['start', '-s', '--', '--version'], { cwd: clone })
  assert.match((await start()).stderr, /^Building swarmtop/)
  assert.equal((await start()).stderr, '')

  const file = join(clone, 'source/cli/main.ts')
  writeFileSync(file, `${readFileSync(file, 'utf8')}\nconst = unfinished`)
  await assert.rejects(start(), { code: 1, stdout: '', stderr: /source\/cli\/main\.ts/ })
})
