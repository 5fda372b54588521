import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { test } from 'node:test'
import opentype from 'opentype.js'
import { EMPTY_CELL } from '../../../../source/demo/cast/headless-screen.ts'
import { drawGlyph } from '../../../../source/demo/pixels/draw-glyph.ts'
import { readFallbackFont } from '../../../../source/demo/pixels/fallback-font.ts'
import { folderWith } from '../../../helpers/builders/recording.ts'
import { renderInMemory } from '../../../helpers/render-in-memory.ts'

const SQUARE = 'M100 0L900 0L900 800L100 800Z'
const OUTLINES = {
  한: SQUARE,
  A: SQUARE,
  א: SQUARE,
  겹: 'M100 0L700 0L700 800L100 800Z M300 0L900 0L900 800L300 800Z',
  큰: 'M100 0L900 0L500 1600Z',
  원: 'M100 0C100 800 900 800 900 0Z',
  빈: '',
}

function buildFont(): Buffer {
  const glyphs = Object.entries({ '\0': '', ...OUTLINES }).map(([letter, outline], index) => {
    const path = opentype.Path.fromSVG(outline, { flipY: false })
    const name = index === 0 ? { name: '.notdef' } : { name: `g${index}`, unicode: letter.codePointAt(0) }
    return new opentype.Glyph({ ...name, advanceWidth: 1000, path })
  })
  const metrics = { unitsPerEm: 1000, ascender: 800, descender: -200 }
  return Buffer.from(
    new opentype.Font({ familyName: 'Tiny', styleName: 'Regular', ...metrics, glyphs }).toArrayBuffer(),
  )
}

const FONT = buildFont()
const TRUETYPE = readFileSync(new URL(import.meta.resolve('dejavu-fonts-ttf/ttf/DejaVuSans.ttf')))

async function render(t, text: string, font: Buffer | null, output = 'a.png') {
  const cast = `{"version":2,"width":20,"height":2}\n${JSON.stringify([0, 'o', text])}\n`
  const path = folderWith(t, { 'a.cast': cast, 'a.otf': font ?? '' })
  const result = await renderInMemory(path('a.cast'), [output], font === null ? [] : ['--font', path('a.otf')])
  const message = (result.ok ? result.notices.join('\n') : result.text).replace(path('a.otf'), 'a.otf')
  return { message, bytes: result.files?.[0].bytes, errorKind: result.errorKind }
}

for (const output of ['a.png', 'a.gif'])
  test(`--font draws only the letters that the bundled font lacks in ${output}`, async t => {
    const korean = await render(t, '한A', FONT, output)
    assert.equal(korean.message, '')
    assert.notDeepEqual(korean.bytes, (await render(t, '한A', null, output)).bytes)
    assert.deepEqual(await render(t, '한A'.normalize('NFD'), FONT, output), korean)
    assert.deepEqual(await render(t, 'A', FONT, output), await render(t, 'A', null, output))
  })

test('the notice names a font that lacks a letter too, or has no outline for it', async t => {
  assert.equal(
    (await render(t, '한글빈', FONT)).message,
    'Drew a box for characters that a.otf lacks too: 글, 빈. Choose another --font, or write an SVG',
  )
})

test('--font reads TrueType, and the first font of a collection', async t => {
  assert.equal((await render(t, 'אǄ', TRUETYPE)).message, '')
  const collection = Buffer.concat([Buffer.from('ttcf\0\x01\0\0\0\0\0\x01\0\0\0\x10'), FONT])
  for (let table = 0, at = 36; table < FONT.readUInt16BE(4); table += 1, at += 16)
    collection.writeUInt32BE(collection.readUInt32BE(at) + 16, at)
  assert.deepEqual(await render(t, '한', collection), await render(t, '한', FONT))
})

test('letters stand on the baseline, in the middle of their cells, and are not clipped', async t => {
  const font = await readFallbackFont(folderWith(t, { 'a.otf': FONT })('a.otf'))
  const draw = (text, more = {}) =>
    drawGlyph({ ...EMPTY_CELL, text, width: 2, ...more }, { width: 16, height: 34, stroke: 2 }, font)
      .mask.join('')
      .match(more.width === 1 ? /.{16}/g : /.{32}/g)
  const hasInk = row => /[12]/.test(row)
  const findHeight = rows => [rows.findIndex(hasInk), rows.findLastIndex(hasInk)]
  assert.deepEqual(findHeight(draw('한')), [2, 25])
  assert.match(draw('한')[10], /^0{4}[12]{24}0{4}$/)
  assert.match(draw('한', { isBold: true })[10], /^0{4}2{24}0{4}$/)
  assert.notDeepEqual(draw('한', { isBold: true }), draw('한'))
  assert.deepEqual(draw('겹'), draw('한'), 'overlapping contours leave no hole')
  assert.deepEqual(findHeight(draw('원')), [8, 25], 'a cubic curve')
  assert.match(draw('큰')[2], /^0{15}[12]{2}0{15}$/, 'the tip of a tall letter')
  assert.deepEqual(findHeight(draw('א', { width: 1 })), [4, 25], 'a narrowed letter keeps its height')
})

const findTable = (font: Buffer, name: string) => font.readUInt32BE(font.indexOf(name) + 8)
const overwrite = (font: Buffer, at: number, length: number, byte: number) =>
  Buffer.from(font).fill(byte, at, at + length)

const DAMAGED = 'the file is damaged or has no outlines'
/** In CFF, these bytes move to 100, 0. */
const FIRST_MOVE = FONT.indexOf(Buffer.of(239, 139, 21))
const RANGES = TRUETYPE.indexOf('\0\x0c\0\0\0\0', findTable(TRUETYPE, 'cmap'))

for (const [name, font, reason] of [
  ['an empty file', Buffer.alloc(0), 'the file is empty'],
  ['a web page', Buffer.from('<!doctype html>'), 'the format is not supported'],
  ['WOFF2', Buffer.from('wOF2OTTO'), 'the format is not supported'],
  ['half a header', FONT.subarray(0, 20), DAMAGED],
  ['a truncated file', TRUETYPE.subarray(0, -8), DAMAGED],
  ['a damaged table', overwrite(FONT, findTable(FONT, 'head'), 20, 0), DAMAGED],
  ['a range of billions of characters', overwrite(TRUETYPE, RANGES + 20, 4, 255), DAMAGED],
  ['an unknown operator in a glyph', overwrite(FONT, FIRST_MOVE + 2, 1, 2), 'its character 한 is damaged'],
  ['a glyph without coordinates', overwrite(FONT, FIRST_MOVE, 3, 21), 'its character 한 is damaged'],
])
  test(`--font refuses ${name} with one message`, async t => {
    const log = t.mock.method(console, 'log')
    assert.deepEqual(await render(t, '한', font), {
      message: `Can't read the font a.otf: ${reason}. Give --font another TTF, OTF or TTC file`,
      bytes: undefined,
      errorKind: 'input',
    })
    assert.equal(log.mock.callCount(), 0)
    assert.equal(console.log, log)
  })

test('a missing font and a folder are refused before the tape runs', async t => {
  const path = folderWith(t, { 'a.tape': 'Wait@1s /never/' })
  const refuse = async name => (await renderInMemory(path('a.tape'), ['a.png'], ['--font', path(name)])).text
  assert.match(await refuse('a.ttf'), /^Can't read the font .*a\.ttf: no such file\. Give --font/)
  assert.match(await refuse(''), /^Can't read the font .*(folder|directory)/)
})
