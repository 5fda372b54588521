import assert from 'node:assert/strict'
import { PassThrough } from 'node:stream'
import { test } from 'node:test'
import { delayResize } from '../../../source/dashboard/terminal/delay-resize.ts'

test('a resize draws nothing while another program uses the terminal', () => {
  const stream = new PassThrough()
  let isLent = true
  const terminal = delayResize(stream as unknown as NodeJS.WriteStream, () => isLent)
  const clearInk = () => void stream.write('forget ')
  terminal.emitResize(clearInk)
  assert.equal(stream.read(), null)
  isLent = false
  terminal.emitResize(clearInk)
  assert.equal(String(stream.read(stream.readableLength)), 'forget \u001b[H\u001b[J')
})
