import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import * as fc from 'fast-check'
import { EMPTY_CELL } from '../../../source/demo/cast/headless-screen.ts'
import { DARK_WINDOW } from '../../../source/demo/picture/palette.ts'
import { castToGif, castToPng } from '../../../source/demo/pixels/cast-to-pixels.ts'
import { DEFAULT_PIXEL_SETTINGS, layOutPicture } from '../../../source/demo/pixels/picture-layout.ts'
import { WindowPainter } from '../../../source/demo/pixels/window-painter.ts'
import { castOf, oddCast, output } from '../../helpers/builders/cast.ts'
import { seeded } from '../../helpers/properties.ts'
import {
  colourAt,
  decodeGif,
  decodePng,
  isSamePicture,
  readGifDelays,
  readGifSize,
} from '../../helpers/rendering/pictures.ts'

const OPTIONS = {
  ...DEFAULT_PIXEL_SETTINGS,
  window: DARK_WINDOW,
  fontSize: 14,
  stillAt: null,
  onMissingCharacter: () => {},
}

const gifOf = async (cast, options = {}) =>
  Buffer.concat(await Array.fromAsync(castToGif(cast, { ...OPTIONS, ...options })))
const pngOf = async (cast, options = {}) => decodePng(await castToPng(cast, { ...OPTIONS, ...options }))

/** Outputs at these times. Each changes the screen. */
const changesAt = (...times) => castOf(times.map((at, index) => output(at, `\r${index}`)))

/** A PNG is painted completely from the screen of one moment, and a GIF from the changes before it. */
async function assertFramesShowCast(cast, options = {}) {
  const gif = await gifOf(cast)
  let count = 0
  for (const frame of decodeGif(gif)) {
    const expected = await pngOf(cast, { stillAt: frame.at, ...options })
    assert.ok(isSamePicture(frame, expected), `the frame at ${frame.at} ms differs`)
    count += 1
  }
  return count
}

describe('the frames of a GIF', () => {
  test('show the screens of the cast, with all kinds of characters and styles', async () => {
    const { events, ...cast } = oddCast()
    const withoutResize = { ...cast, events: events.filter(({ kind }) => kind !== 'resize') }
    assert.equal(await assertFramesShowCast(withoutResize), 4)
  })

  test('show the screens of any output', async () => {
    const piece = fc.constantFrom(
      ...['a', 'W', ' ', '服', '🚀', 'e\u0301', '█', '┼', '\r\n', '\b'],
      ...['[2J', '[K', '[P', '[@', '[H', '[2;8H', '[7m', '[4m', '[41m', '[1m', '[0m'].map(code => `\u001b${code}`),
    )
    const outputs = fc.array(fc.array(piece, { maxLength: 12, size: 'max' }), { minLength: 1, maxLength: 6 })
    const toCast = all =>
      castOf(
        all.map((pieces, index) => output(index * 100, pieces.join(''))),
        { columns: 9, rows: 3 },
      )
    await fc.assert(
      fc.property(outputs, async all => (await assertFramesShowCast(toCast(all))) > 0),
      seeded(40),
    )
  })

  test('change with each style of a cell, and show it', async () => {
    const styles = ['0', '1', '0', '2', '0', '3', '0', '4', '0', '7', '0', '31', '0', '41']
    const gif = await gifOf(castOf(styles.map((style, index) => output(index * 100, `\r\u001b[${style}ma`))))
    const pictures = Array.from(decodeGif(gif), ({ pixels }) => pixels.join())
    assert.deepEqual([pictures.length, new Set(pictures).size], [14, 8])
  })

  test('leave out half of a wide character at the right edge', async () => {
    const screen = [{ ...EMPTY_CELL, text: '服', width: 2 }]
    const painter = new WindowPainter(layOutPicture({ columns: 1, rows: 1 }, { ...OPTIONS, padding: 0 }), '', OPTIONS)
    assert.equal(painter.paint([screen]).width, 8)
  })

  test('have the largest size of the terminal, and are empty outside of a smaller one', async () => {
    const resize = (at, columns, rows) => ({ at, kind: 'resize', columns, rows })
    const cast = castOf([
      resize(0, 10, 2),
      output(0, 'a'),
      resize(100, 20, 3),
      output(100, `\r${'x'.repeat(19)}`),
      resize(200, 5, 1),
      output(200, '\u001b[H\u001b[2Jb'),
    ])
    const last = [...decodeGif(await gifOf(cast))].at(-1)
    assert.ok(isSamePicture(last, await pngOf(castOf([output(0, 'b')], { columns: 20, rows: 3 }))))
  })

  const TIMES = [
    ['last until the next change, and the last one a second', changesAt(0, 250, 1250), [250, 1000, 1000]],
    ['last until the end of the cast', castOf([output(0, 'a'), output(5000, '')]), [5000]],
    ['begin with output of the first half second', changesAt(499, 900), [900, 1000]],
    ['begin empty before later output', changesAt(500, 900), [500, 400, 1000]],
    ['join output within 30 ms', changesAt(0, 29, 30), [30, 1000]],
    [
      'leave out output that changes nothing',
      castOf([output(0, '\ra'), output(500, '\ra'), output(700, 'b')]),
      [700, 1000],
    ],
    ['do not add up their rounding errors', changesAt(0, 34, 68, 102, 136), [30, 40, 30, 40, 1000]],
    ['are repeated for a time that is too long for one', changesAt(0, 700_000), [655_350, 44_650, 1000]],
    ['exist for a cast without output', castOf([]), [1000]],
  ]
  for (const [what, cast, delays] of TIMES)
    test(what, async () => assert.deepEqual(readGifDelays(await gifOf(cast)), delays))

  test('begin at the chosen moment, and end with the time before it', async () => {
    const cast = changesAt(0, 1000, 3000)
    const gif = await gifOf(cast, { stillAt: 1500 })
    assert.deepEqual(readGifDelays(gif), [1500, 1000, 1000, 500])
    const moments = [1500, 3000, 0, 1000]
    for (const frame of decodeGif(gif)) assert.ok(isSamePicture(frame, await pngOf(cast, { stillAt: moments.shift() })))
  })

  test('are never so short that a browser slows them down', async () => {
    assert.deepEqual(readGifDelays(await gifOf(changesAt(0, 1000), { stillAt: 990 })), [1000, 990])
  })
})

describe('a picture', () => {
  const BARE = { padding: 4, hasTitleBar: false }

  test('has each character in its cell and in its colours', async () => {
    const cast = castOf([output(0, '\u001b[2;3H\u001b[38;5;226m█\u001b[48;2;1;2;3m \u001b[0;7m ')])
    const picture = await pngOf(cast, BARE)
    const colours = [1, 2, 3, 4].map(column => colourAt(picture, 4 + column * 8, 4 + 17))
    assert.deepEqual(colours, [DARK_WINDOW.paper, '#ffff00', '#010203', DARK_WINDOW.ink])
    assert.equal(colourAt(picture, 4 + 2 * 8, 4 + 16), DARK_WINDOW.paper)
  })

  test('has twice the pixels of an SVG by default, and fewer for a wide terminal', async () => {
    assert.equal(readGifSize(await gifOf(castOf([]), { ...BARE, fontSize: null })), `${40 * 16 + 8}x${4 * 34 + 8}`)
    const wide = castOf([], { columns: 120 })
    assert.equal(readGifSize(await gifOf(wide, { ...BARE, fontSize: null })), `${120 * 13 + 8}x${4 * 28 + 8}`)
  })

  test('does not show concealed text', async () => {
    assert.ok(isSamePicture(await pngOf(castOf([output(0, '\u001b[8msecret')])), await pngOf(castOf([]))))
  })

  test('has a colour near each of more than 256', async () => {
    const colourOf = index =>
      index === 399 ? [0, 0, 1] : [(index * 37) % 256, (index * 11) % 256, Math.floor(index / 2)]
    const cells = Array.from({ length: 400 }, (_, index) => `\u001b[48;2;${colourOf(index).join(';')}m `)
    const [frame] = decodeGif(await gifOf(castOf([output(0, cells.join(''))], { rows: 10 }), BARE))
    assert.ok(
      frame.pixels.every(pixel => pixel >>> 24 === 255),
      'no pixel is transparent',
    )
    for (let index = 0; index < 400; index += 1) {
      const found = Buffer.from(colourAt(frame, 4 + (index % 40) * 8, 4 + Math.floor(index / 40) * 17).slice(1), 'hex')
      const errors = colourOf(index).map((part, at) => Math.abs(part - found[at]))
      assert.ok(Math.hypot(...errors) < 45, `cell ${index} is ${errors} off`)
    }
  })

  test('keeps its background exact next to more than 256 colours', async () => {
    const colours = Array.from({ length: 256 }, (_, index) => `\u001b[48;5;${255 - index}m `).join('')
    const last = [
      ...decodeGif(await gifOf(castOf([output(0, ''), output(100, `${colours}\u001b[0m`)], { rows: 7 }), BARE)),
    ].at(-1)
    assert.equal(colourAt(last, 4 + 30 * 8, 4 + 6 * 17), DARK_WINDOW.paper)
  })

  test('has its title, cut to its width, and reports the characters that it lacks', async () => {
    const missing = new Set()
    const options = { onMissingCharacter: character => missing.add(character) }
    const cast = castOf([output(0, 'aé─服')])
    const picture = await pngOf({ ...cast, title: `务\u0007${'x'.repeat(100)}🚀` }, options)
    assert.deepEqual([...missing], ['务', '␇', '服'])
    assert.equal(picture.width, (await pngOf(cast)).width)
  })

  test('can be tiny, and has no border without padding', async () => {
    const cast = castOf([output(0, ' ')], { columns: 2, rows: 1 })
    const [frame] = decodeGif(await gifOf(cast, { padding: 0 }))
    assert.ok(isSamePicture(frame, await pngOf(cast, { padding: 0 })))
    assert.equal(colourAt(frame, 0, frame.height - 1), DARK_WINDOW.paper)
  })
})
