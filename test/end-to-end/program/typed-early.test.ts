import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { fileURLToPath } from 'node:url'
import { openProgram } from '../../helpers/built-program.ts'
import { atEnd } from '../../helpers/process/at-end.ts'
import { temporaryFolder } from '../../helpers/process/temporary-folder.ts'
import { openTerminal } from '../../helpers/terminal/terminal.ts'

const PROGRAM = fileURLToPath(new URL('../../../dist/cli.js', import.meta.url))

/** Makes Node write an invisible sequence when it enables raw mode. */
const REPORT_RAW_MODE = `data:text/javascript,${encodeURIComponent(`
  import { ReadStream } from 'node:tty'
  const { setRawMode } = ReadStream.prototype
  ReadStream.prototype.setRawMode = function (isRaw) {
    const result = setRawMode.call(this, isRaw)
    if (isRaw) process.stdout.write('\\u001b]7777;raw\\u0007')
    return result
  }
`)}`

describe('keys that are pressed before the first frame', () => {
  test('are not echoed, because raw mode is enabled before it', async t => {
    const home = temporaryFolder(t)
    const command = [process.execPath, '--import', REPORT_RAW_MODE, PROGRAM, '--simulate']
    const terminal = openTerminal({ command, columns: 120, rows: 36, env: { HOME: home, TMPDIR: home } })
    atEnd(t, terminal.close)
    await terminal.waitForScreen('● live')
    const output = terminal.rawOutput()
    const raw = output.indexOf('\u001b]7777;raw')
    assert.ok(raw >= 0 && raw < output.indexOf('\u001b[?1049h'), 'raw first, then the screen')
  })

  test('do not shift it, and take effect after the first reading', async t => {
    const terminal = openProgram(t, ['--simulate'])
    terminal.type('2\rjj')
    // Enter opens a node only if the first reading was there before the key.
    const screen = await terminal.waitForScreen(/● live\n[┌┏]. Nodes? /)
    const [header = '', border = ''] = screen.split('\n')
    assert.match(header, /^ swarmtop /)
    assert.match(border, /^[┌┏].*[┐┓]$/)
  })
})
