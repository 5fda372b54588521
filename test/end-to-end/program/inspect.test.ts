import assert from 'node:assert/strict'
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { type TestContext, test } from 'node:test'
import { swarmtop } from '../../helpers/built-program.ts'
import { temporaryFolder } from '../../helpers/process/temporary-folder.ts'
import type { Terminal } from '../../helpers/terminal/terminal.ts'

type Opened = { readonly terminal: Terminal; readonly home: string }

/** Opens the dashboard on the simulator, and inspects a node. */
async function inspectNode(t: TestContext, env: (home: string) => Readonly<Record<string, string>>): Promise<Opened> {
  const home = temporaryFolder(t)
  const terminal = swarmtop(['--simulate'], { env: { HOME: home, ...env(home) } }).open(t)
  await terminal.waitForScreen(/● live/)
  terminal.press('2 i')
  await terminal.waitForScreen(/YAML of node node1(?:.*\n)*.*EngineVersion/)
  return { terminal, home }
}

/** Writes a program that prints the first line of its file, saves the file modes and waits for Enter. */
function writeScript(home: string, name: string): string {
  const file = join(home, name)
  const lines = [
    '#!/bin/sh',
    'trap "" INT',
    'stat -c %a "$1" "$(dirname "$1")" > "$HOME/modes"',
    'echo "$1" > "$HOME/name"',
    'echo "$DEBUG,$NODE_ENV" > "$HOME/variables"',
    'echo "reading $(head -n 1 "$1")"',
    'read answer',
  ]
  writeFileSync(file, `${lines.join('\n')}\n`, { mode: 0o755 })
  return file
}

const readLines = (home: string, name: string) => readFileSync(join(home, name), 'utf8').trim().split('\n')

function assertDashboardOpen(terminal: Terminal): void {
  assert.equal(terminal.isAlternateScreen(), true)
  assert.equal(terminal.isBracketedPaste(), true)
  assert.equal(terminal.isCursorVisible(), false)
}

test('P opens the object in the pager, and the dashboard returns when the pager closes', async t => {
  const { terminal, home } = await inspectNode(t, home => ({ PAGER: `${writeScript(home, 'pager')} ` }))
  terminal.press('P')
  await terminal.waitForScreen(/^reading # node node1$/m)
  assert.equal(terminal.isAlternateScreen(), false)
  assert.equal(terminal.isBracketedPaste(), false)
  assert.equal(terminal.isCursorVisible(), true)
  const [fileMode, folderMode] = readLines(home, 'modes')
  assert.deepEqual([fileMode, folderMode], ['600', '700'])
  // Ctrl+C discards earlier input, so Enter is pressed after it.
  terminal.press('ctrl+c')
  await terminal.waitForScreen('^C')
  terminal.press('enter')
  await terminal.waitForScreen(/YAML of node node1/)
  assertDashboardOpen(terminal)
  assert.ok(!readdirSync(home).includes(readLines(home, 'name')[0]?.split('/').at(-2) ?? ''))
  terminal.press('esc')
  await terminal.waitForScreen(/Nodes 5/)
  terminal.press('q q')
  assert.deepEqual(await terminal.exited, { exitCode: 0, signal: 0 })
  assert.equal(terminal.isAlternateScreen(), false)
})

test('e opens a copy in the editor, and a notice says that changes are not sent', async t => {
  const { terminal, home } = await inspectNode(t, home => ({
    EDITOR: writeScript(home, 'editor'),
    VISUAL: '',
    DEBUG: '*',
  }))
  terminal.press('e')
  await terminal.waitForScreen(/^reading # node node1$/m)
  assert.deepEqual(readLines(home, 'variables'), ['*,'])
  terminal.press('enter')
  await terminal.waitForScreen(/your changes are not sent to the swarm/)
  assertDashboardOpen(terminal)
})

test('P reports a missing pager, and leaves no temporary file', async t => {
  const { terminal, home } = await inspectNode(t, () => ({ PAGER: 'no-such-pager -R' }))
  terminal.press('P')
  await terminal.waitForScreen(/Can't run no-such-pager -R: set \$PAGER to an installed program/)
  assertDashboardOpen(terminal)
  assert.deepEqual(
    readdirSync(home).filter(
      name => /^swarmtop-.{6}$/.test(name) && readdirSync(join(home, name)).includes('node-node1.yaml'),
    ),
    [],
  )
})

test('SIGTERM during an open pager ends the dashboard and deletes the temporary file', async t => {
  const { terminal, home } = await inspectNode(t, home => ({ PAGER: writeScript(home, 'pager') }))
  terminal.press('P')
  await terminal.waitForScreen(/^reading # node node1$/m)
  terminal.kill('SIGTERM')
  assert.deepEqual(await terminal.exited, { exitCode: 0, signal: 0 })
  assert.equal(terminal.isAlternateScreen(), false)
  assert.equal(terminal.isCursorVisible(), true)
  assert.ok(!readdirSync(home).includes(readLines(home, 'name')[0]?.split('/').at(-2) ?? ''))
})

test('c copies the selected value with OSC 52', async t => {
  const { terminal } = await inspectNode(t, () => ({}))
  terminal.press('j c')
  await terminal.waitForScreen(/(Copied|Asked the terminal to copy) \w+/)
  const [, copied = ''] = /\u001b\]52;c;([A-Za-z0-9+/=]+)\u0007/.exec(terminal.rawOutput()) ?? []
  const id = Buffer.from(copied, 'base64').toString()
  assert.match(id, /^[a-z0-9]{25}$/)
  assert.match(terminal.screen(), new RegExp(`ID: ${id}`))
})
