import assert from 'node:assert/strict'
import { test } from 'node:test'
import fc from 'fast-check'
import omggif from 'omggif'
import { encodeGifFrame, encodeGifStart, GIF_END } from '../../../source/demo/pixels/gif-format.ts'
import { decodeGif } from '../../helpers/pictures.ts'

/** `pixels`: a row of indexes from 1 to `colourCount`. The red of each colour is its index. */
function assertDecoded(pixels, colourCount) {
  const palette = Array.from({ length: colourCount + 1 }, (_, index) => [index, 0, 0])
  const bitmap = { x: 0, y: 0, width: pixels.length, height: 1, pixels: Uint8Array.from(pixels), palette }
  const [frame] = decodeGif(Buffer.concat([encodeGifStart(pixels.length, 1), encodeGifFrame(bitmap, 2), GIF_END]))
  assert.ok(Buffer.from(Array.from(frame.pixels, pixel => pixel & 0xff)).equals(Buffer.from(pixels)))
}

for (const colourCount of [1, 3, 4, 16, 127, 128, 255]) {
  test(`another decoder reads pixels of ${colourCount} colours, wherever their codes end`, t => {
    // The decoder only logs a stream that is too long or too short.
    const log = t.mock.method(console, 'log', () => {})
    const pixels = fc.sample(fc.noBias(fc.integer({ min: 1, max: colourCount })), { seed: 1, numRuns: 40_000 })
    for (let length = 1; length < 300; length += 1) assertDecoded(pixels.slice(0, length), colourCount)
    assertDecoded(pixels, colourCount)
    assert.equal(log.mock.callCount(), 0)
  })
}

test('a GIF repeats forever', () => {
  assert.equal(new omggif.GifReader(Buffer.concat([encodeGifStart(1, 1), GIF_END])).loopCount(), 0)
})
