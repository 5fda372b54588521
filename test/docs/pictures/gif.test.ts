import assert from 'node:assert/strict'
import { join } from 'node:path'
import { test } from 'node:test'
import { DARK_WINDOW } from '../../../source/demo/picture/palette.ts'
import { castToGif, castToPng } from '../../../source/demo/pixels/cast-to-pixels.ts'
import { DEFAULT_PIXEL_SETTINGS } from '../../../source/demo/pixels/picture-layout.ts'
import { oddCast } from '../../helpers/builders/cast.ts'
import { decodeGif } from '../../helpers/rendering/pictures.ts'
import { runInPage } from './chromium.ts'
import { playersObstacle } from './players-obstacle.ts'

test('Chromium shows each frame of a GIF for its time, and the last one as a PNG', {
  skip: playersObstacle() ?? false,
}, async () => {
  const options = { ...DEFAULT_PIXEL_SETTINGS, window: DARK_WINDOW, stillAt: null, onMissingCharacter: () => {} }
  const gif = Buffer.concat(await Array.fromAsync(castToGif(oddCast(), options)))
  const png = Buffer.from(await castToPng(oddCast(), options))
  const given = Object.entries({ gif, png }).map(([kind, bytes]) => ({
    type: `image/${kind}`,
    base64: bytes.toString('base64'),
  }))
  const [frames, [still]] = await runInPage({ script: join(import.meta.dirname, 'read-gif.js'), given })
  const expected = Array.from(decodeGif(gif), ({ ms, pixels }) => ({
    ms,
    checksum: pixels.reduce((sum, pixel) => (Math.imul(sum, 31) + pixel) | 0, 0),
  }))
  assert.deepEqual(frames, expected)
  assert.equal(still.checksum, expected.at(-1).checksum)
})
