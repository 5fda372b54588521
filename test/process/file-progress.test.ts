import assert from 'node:assert/strict'
import { test } from 'node:test'
import { showFileProgress } from '../../source/process/file-progress.ts'
import { HeldClock } from '../helpers/held-clock.ts'

function startProgress(isTTY: boolean) {
  const clock = new HeldClock()
  const written: string[] = []
  const output = { isTTY, write: (text: string) => written.push(text) }
  return { clock, written, progress: showFileProgress('/tmp/night.jsonl', { clock, output }) }
}

test('without a terminal, one line is printed if a recording takes long to read', () => {
  const { clock, written, progress } = startProgress(false)
  clock.advance(2000)
  progress.show(0.02, 640 * 2 ** 20)
  assert.deepEqual(written, [])
  clock.advance(60_000)
  progress.show(0.9, 640 * 2 ** 20)
  progress.end()
  assert.deepEqual(written, ['swarmtop: reading night.jsonl, 640 MiB; this takes a while\n'])
})

test('without a terminal, no progress is printed for a short recording or after another message', () => {
  const short = startProgress(false)
  short.progress.end()
  short.clock.advance(60_000)
  assert.deepEqual(short.written, [])
  const withMessage = startProgress(false)
  withMessage.progress.print('Not enough memory')
  withMessage.clock.advance(60_000)
  assert.deepEqual(withMessage.written, ['swarmtop: Not enough memory\n'])
})

test('in a terminal, a line shows the percentage until the recording is read', () => {
  const { clock, written, progress } = startProgress(true)
  progress.show(0.1, 1000)
  clock.advance(5000)
  progress.show(0.5, 1000)
  progress.end()
  assert.deepEqual(written, ['\r\u001b[Kswarmtop: reading night.jsonl, 50 %', '\r\u001b[K'])
})
