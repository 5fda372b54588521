import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as fc from 'fast-check'
import { LIMITS } from '../../source/basics/limits.ts'
import { type LogFrame, LogFrameParser } from '../../source/engine/log-frames.ts'
import { logFrame } from '../helpers/builders/log-frame.ts'
import { seeded } from '../helpers/properties.ts'
import { anyCuts, damagedBytes, splitIntoChunks } from '../helpers/texts/damaged-input.ts'

/** Parses these bytes in chunks that end at these positions. */
function parseChunks(bytes: Buffer, cuts: readonly number[] = []): readonly LogFrame[] {
  const frames = new LogFrameParser()
  const read = splitIntoChunks(bytes, cuts).flatMap(chunk => frames.push(chunk) ?? assert.fail('this is no log'))
  return [...read, ...frames.flush()]
}

const formatFrames = (frames: readonly LogFrame[]) => frames.map(({ stream, payload }) => `${stream} ${payload}`)

test('Frames are the same wherever the chunks end', async () => {
  const line = fc.record({ stream: fc.constantFrom(1, 2, 3), text: fc.string({ unit: 'grapheme', maxLength: 60 }) })
  await fc.assert(
    fc.property(fc.array(line), fc.array(fc.nat()), (lines, cuts) => {
      const frames = parseChunks(Buffer.concat(lines.map(logFrame)), cuts)
      assert.deepEqual(
        formatFrames(frames),
        lines.map(({ stream, text }) => `${stream} ${text}\n`),
      )
    }),
    seeded(),
  )
})

test('Each line of a log without frames is a frame, wherever the chunks end', async () => {
  const text = fc.string({ unit: 'grapheme', maxLength: 60 }).map(part => part.replace(/[\r\n]/g, ''))
  await fc.assert(
    fc.property(fc.array(text, { minLength: 1 }), fc.array(fc.nat()), (lines, cuts) => {
      const bytes = Buffer.from(lines.map(part => `2026-11-21T12:00:00Z ${part}\r\n`).join(''))
      assert.deepEqual(
        formatFrames(parseChunks(bytes, cuts)),
        lines.map(part => `1 2026-11-21T12:00:00Z ${part}\r\n`),
      )
    }),
    seeded(),
  )
})

test('A last line without a line break is returned when the stream ends', () => {
  assert.deepEqual(formatFrames(parseChunks(Buffer.from('2026 one\n2026 two'))), ['1 2026 one\n', '1 2026 two'])
})

test('An empty frame is returned', () => {
  assert.deepEqual(formatFrames(parseChunks(logFrame({ text: '', ending: '' }))), ['1 '])
})

test('A frame that is too long is cut, and the next frame is read', () => {
  const frames = parseChunks(
    Buffer.concat([logFrame({ text: 'x'.repeat(5_000_000) }), logFrame({ text: 'after' })]),
    [70_000],
  )
  assert.deepEqual(
    frames.map(({ payload }) => payload.length),
    [LIMITS.streams.logFrameBytes, 'after\n'.length],
  )
})

test('A line that is too long is cut, and the next line is read', () => {
  const frames = new LogFrameParser()
  for (let piece = 0; piece < 100; piece += 1) assert.deepEqual(frames.push(Buffer.from('7'.repeat(10_000))), [])
  assert.deepEqual(
    frames.push(Buffer.from('\nafter\n'))?.map(({ payload }) => payload.length),
    [LIMITS.streams.logFrameBytes, 'after\n'.length],
  )
})

test('A stream that is not a log is detected', () => {
  for (const bytes of [
    [1, 0, 0, 7, 0, 0, 0, 1, 65],
    [2, 1, 0, 0, 0, 0, 0, 1, 65],
  ]) {
    assert.equal(new LogFrameParser().push(Buffer.from(bytes)), null)
  }
  const frames = new LogFrameParser()
  assert.equal(frames.push(logFrame({ text: 'good' }))?.length, 1)
  assert.equal(frames.push(Buffer.from('no header')), null)
})

test('A damaged log has the same frames or is refused, wherever the chunks end', async () => {
  const lines = ['GET /cart 200', '', 'timeout 蜂'].map(text => `2026-11-21T12:00:00Z ${text}`)
  const samples = [Buffer.concat(lines.map(text => logFrame({ text }))), lines.join('\r\n')]
  const property = fc.property(damagedBytes(samples), anyCuts, (bytes, cuts) => {
    const parser = new LogFrameParser()
    const isRefused = splitIntoChunks(bytes, cuts).some(chunk => parser.push(chunk) === null)
    assert.equal(isRefused, new LogFrameParser().push(bytes) === null)
    if (isRefused) return
    const frames = parseChunks(bytes, cuts)
    assert.deepEqual(frames, parseChunks(bytes))
    for (const { stream, payload } of frames) assert.ok(stream <= 3 && bytes.includes(payload))
  })
  await fc.assert(property, seeded(200))
})
