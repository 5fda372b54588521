import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { closeSync, constants, openSync, writeFileSync, writeSync } from 'node:fs'
import { join } from 'node:path'
import { Readable } from 'node:stream'
import { text } from 'node:stream/consumers'
import { test } from 'node:test'
import { setImmediate } from 'node:timers/promises'
import { pollForEnd } from '../../source/files/open-file.ts'
import { temporaryFolder } from '../helpers/process/temporary-folder.ts'

/** A named pipe whose stream hears nothing from the system. */
function openSilentPipe(t) {
  const path = join(temporaryFolder(t), 'pipe')
  execFileSync('mkfifo', [path])
  const fd = openSync(path, constants.O_RDONLY | constants.O_NONBLOCK)
  t.after(() => closeSync(fd))
  t.mock.timers.enable({ apis: ['setInterval'] })
  const stream = new Readable({ read() {} })
  pollForEnd(stream, fd)
  const hasEnded = async () => {
    for (let turn = 0; turn < 3; turn += 1) {
      t.mock.timers.tick(1000)
      await setImmediate()
    }
    return stream.readableEnded
  }
  return { path, stream, hasEnded, content: text(stream) }
}

test('a polled pipe waits for its first writer, and ends when that has closed it', async t => {
  const { path, hasEnded, content } = openSilentPipe(t)
  assert.equal(await hasEnded(), false)
  const writer = openSync(path, 'w')
  writeSync(writer, 'one ')
  assert.equal(await hasEnded(), false)
  writeSync(writer, 'two')
  closeSync(writer)
  assert.equal(await hasEnded(), true)
  assert.equal(await content, 'one two')
})

test('a polled pipe ends if the system has delivered all its data', async t => {
  const { stream, hasEnded, content } = openSilentPipe(t)
  stream.push('all')
  assert.equal(await hasEnded(), true)
  assert.equal(await content, 'all')
})

test('a polled pipe ends after a writer that wrote nothing', async t => {
  const { path, hasEnded } = openSilentPipe(t)
  const writer = openSync(path, 'w')
  assert.equal(await hasEnded(), false)
  closeSync(writer)
  assert.equal(await hasEnded(), true)
})

test('a closed pipe is not polled, because another file may have its descriptor', async t => {
  const { path, stream, content } = openSilentPipe(t)
  const push = t.mock.method(stream, 'push')
  writeFileSync(path, 'late')
  stream.destroy()
  t.mock.timers.tick(1000)
  await assert.rejects(content)
  assert.equal(push.mock.callCount(), 0)
})
