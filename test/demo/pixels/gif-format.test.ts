import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as fc from 'fast-check'
import omggif from 'omggif'
import { encodeGifFrame, encodeGifStart, GIF_END } from '../../../source/demo/pixels/gif-format.ts'
import { seededCount } from '../../helpers/properties.ts'
import { decodeGif } from '../../helpers/rendering/pictures.ts'

/** `pixels`: a row of indexes from 1 to `colourCount`. The red of each colour is its index. */
function assertDecoded(pixels, colourCount) {
  const palette = Array.from({ length: colourCount + 1 }, (_, index) => [index, 0, 0])
  const bitmap = { x: 0, y: 0, width: pixels.length, height: 1, pixels: Uint8Array.from(pixels), palette }
  const [frame] = decodeGif(Buffer.concat([encodeGifStart(pixels.length, 1), encodeGifFrame(bitmap, 2), GIF_END]))
  assert.ok(Buffer.from(Array.from(frame.pixels, pixel => pixel & 0xff)).equals(Buffer.from(pixels)))
}

for (const colourCount of [1, 3, 4, 16, 127, 128, 255]) {
  test(`another decoder reads pixels of ${colourCount} colours, wherever their codes end`, async t => {
    // The decoder only logs a stream that is too long or too short.
    const log = t.mock.method(console, 'log', () => {})
    const pixels = await fc.sample(fc.noBias(fc.integer({ min: 1, max: colourCount })), seededCount(40_000))
    for (let length = 1; length < 300; length += 1) assertDecoded(pixels.slice(0, length), colourCount)
    assertDecoded(pixels, colourCount)
    assert.equal(log.mock.callCount(), 0)
  })
}

test('a GIF repeats forever', () => {
  assert.equal(new omggif.GifReader(Buffer.concat([encodeGifStart(1, 1), GIF_END])).loopCount(), 0)
})

test('the end code has the length that a decoder expects after the last code', () => {
  // No pair repeats. The clear code and three pixels take 3 bits each, eight pixels 4 bits, and the end code 5 bits.
  const pixels = Uint8Array.of(0, 0, 1, 0, 2, 0, 3, 1, 1, 2, 1)
  const frame = encodeGifFrame({ x: 0, y: 0, width: 11, height: 1, pixels, palette: Array(4).fill([0, 0, 0]) }, 2)
  const [bits, byteCount] = frame.subarray(8 + 10 + 4 * 3)
  assert.deepEqual([bits, byteCount], [2, Math.ceil(49 / 8)])
})
