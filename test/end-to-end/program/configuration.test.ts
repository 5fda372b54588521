import assert from 'node:assert/strict'
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, type TestContext, test } from 'node:test'
import { swarmtop } from '../../helpers/built-program.ts'
import { temporaryFolder } from '../../helpers/process/temporary-folder.ts'

/** Writes a configuration file. Returns its path and the environment that selects it. */
function writeConfiguration(t: TestContext, text: string) {
  const home = temporaryFolder(t)
  const file = join(home, 'swarmtop', 'config.yaml')
  mkdirSync(join(home, 'swarmtop'))
  writeFileSync(file, text)
  return { file, env: { XDG_CONFIG_HOME: home } }
}

describe('the configuration', () => {
  test('with a doubtful shared path loads with a warning, also on the screen', async t => {
    const { file, env } = writeConfiguration(t, 'shared-paths: /a, /b\n')
    const { code, error } = await swarmtop(['--simulate', '--print-config'], { env }).run()
    assert.equal(code, 0)
    assert.ok(error.startsWith(`swarmtop: ${file}:1:`))
    // The notice leaves the screen after ten real seconds, so only `test:all` looks for it.
    if (!process.env.WHOLE_SWEEPS) return
    const terminal = swarmtop(['--simulate'], { env, columns: 80, rows: 24 }).open(t)
    await terminal.waitForScreen(screen => /Overview.*config\.yaml:1:.*write \[\/a, \/b\]/s.test(screen))
  })

  test('is printed by --print-config, together with all defaults', async t => {
    const { file, env } = writeConfiguration(
      t,
      'interval: 2s\ntheme: light\ntime: utc\nbell: true\ncolumns: { nodes: [hostname] }\nkeys: { drain: x }\n',
    )
    const { code, out, error } = await swarmtop(['--simulate', '--print-config'], { env }).run()
    assert.deepEqual([code, error], [0, ''])
    assert.deepEqual(JSON.parse(out), {
      file,
      source: { kind: 'simulator', name: 'quiet-day', scenario: 'quiet-day', seed: 1, speed: 1 },
      hosts: [],
      interval: 2,
      readOnly: false,
      ascii: false,
      color: true,
      theme: 'light',
      screen: 'overview',
      time: 'utc',
      zoneLabel: null,
      sharedPaths: [],
      bell: true,
      mouse: true,
      measure: null,
      columns: { nodes: ['hostname'] },
      keys: { drain: ['x'], shell: [] },
      nodes: {},
      record: null,
    })
  })

  test('has a lower priority than the command line and NO_COLOR, and a higher one than the locale', async t => {
    const { env } = writeConfiguration(t, 'interval: 5s\nascii: false\ncolor: true\n')
    const environment = { ...env, LANG: 'C', NO_COLOR: '1', SSH_CONNECTION: '10.0.0.1 1 10.0.0.2 22' }
    const { out } = await swarmtop(['--simulate', '--print-config', '--interval', '3', '--read-only'], {
      env: environment,
    }).run()
    const { interval, readOnly, ascii, color, mouse } = JSON.parse(out)
    assert.deepEqual([interval, readOnly, ascii, color, mouse], [3, true, false, false, false])
  })

  test('with an error stops every command, and the message names its place', async t => {
    const { file, env } = writeConfiguration(t, 'theme: lihgt\nkeys: { drian: x }\n')
    for (const args of [[], ['status'], ['--print-config']]) {
      const { code, out, error } = await swarmtop(['--simulate', ...args], { env }).run()
      assert.deepEqual([code, out], [66, ''])
      assert.equal(
        error,
        `swarmtop: ${file}:1:1: theme should be one of safe, dark, light, high-contrast, not "lihgt"\n`,
      )
    }
  })

  test('is reported if it is not a file', async t => {
    const home = temporaryFolder(t)
    mkdirSync(join(home, 'swarmtop', 'config.yaml'), { recursive: true })
    const { code, error } = await swarmtop(['--print-config'], { env: { XDG_CONFIG_HOME: home } }).run()
    assert.equal(code, 66)
    assert.match(error, /config\.yaml is not a file: remove it, or replace it with a file\n$/)
  })

  test('sets the first screen, the columns and the keys of the dashboard', async t => {
    const { env } = writeConfiguration(
      t,
      'screen: nodes\ncolumns: { nodes: [hostname, status] }\nkeys: { kill: D, services: Z }\n',
    )
    const terminal = swarmtop(['--simulate'], { env }).open(t)
    const screen = await terminal.waitForScreen(/node5 +Ready/)
    assert.match(screen, /HOSTNAME +STATUS +│/)
    assert.match(screen, / D kill /)
    terminal.press('3')
    terminal.press('Z')
    await terminal.waitForScreen(/IMAGE/)
    terminal.press('esc')
    await terminal.waitForScreen(/Quorum/)
  })
})
