import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { swarmtop } from '../../helpers/built-program.ts'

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
    const terminal = swarmtop(['--simulate'], { preload: REPORT_RAW_MODE }).open(t)
    await terminal.waitForScreen('● live')
    const output = terminal.rawOutput()
    const raw = output.indexOf('\u001b]7777;raw')
    assert.ok(raw >= 0 && raw < output.indexOf('\u001b[?1049h'), 'raw first, then the screen')
  })

  test('do not shift it, and take effect after the first reading', async t => {
    const terminal = swarmtop(['--simulate']).open(t)
    terminal.type('2\rjj')
    // Enter opens a node only if the first reading was there before the key.
    const screen = await terminal.waitForScreen(/● live\n[┌┏]. Nodes? /)
    const [header = '', border = ''] = screen.split('\n')
    assert.match(header, /^ swarmtop /)
    assert.match(border, /^[┌┏].*[┐┓]$/)
  })
})
