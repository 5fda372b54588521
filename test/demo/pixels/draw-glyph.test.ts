import assert from 'node:assert/strict'
import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { test } from 'node:test'
import { EMPTY_CELL } from '../../../source/demo/cast/headless-screen.ts'
import { countInkShades, drawGlyph } from '../../../source/demo/pixels/draw-glyph.ts'
import { DEFAULT_PIXEL_SETTINGS, layOutPicture } from '../../../source/demo/pixels/picture-layout.ts'
import { GLYPHS } from '../../../source/text/theme/glyphs.ts'

const cellOf = fontSize => layOutPicture({ columns: 1, rows: 1 }, { ...DEFAULT_PIXEL_SETTINGS, fontSize }).cell
const glyphOf = (text, more = {}, fontSize = 26) => drawGlyph({ ...EMPTY_CELL, text, ...more }, cellOf(fontSize))

/** The rows of a character: `#` for full ink, `+` for some, a blank for none. */
function rowsOf(text, more = {}, fontSize = 26) {
  const cell = cellOf(fontSize)
  const signs = Array.from(glyphOf(text, more, fontSize).mask, ink =>
    ink === countInkShades(cell) ? '#' : ink > 0 ? '+' : ' ',
  )
  return signs.join('').match(new RegExp(`.{${signs.length / cell.height}}`, 'g'))
}

for (const fontSize of [12, 14, 16, 18, 20, 22, 26, 32]) {
  test(`lines and blocks join without gaps at size ${fontSize}`, () => {
    const edgesOf = text => {
      const rows = rowsOf(text, {}, fontSize)
      return {
        l: rows.map(row => row[0]).join(''),
        r: rows.map(row => row.at(-1)).join(''),
        u: rows[0],
        d: rows.at(-1),
      }
    }
    for (const [left, right] of ['──', '┌─', '─┐', '├┼', '┴┤', '━━', '┗┛', '╔═', '╰╯', '▄▄', '▐▌', '█▏']) {
      assert.match(edgesOf(left).r, /^ *#[# ]*$/, left)
      assert.equal(edgesOf(left).r, edgesOf(right).l, left + right)
    }
    for (const [top, bottom] of ['││', '┌│', '│┘', '┬┴', '┃┃', '┏┗', '║╝', '██', '▄▀', '▌▌', '▕▕']) {
      assert.match(edgesOf(top).d, /^ *#[# ]*$/, top)
      assert.equal(edgesOf(top).d, edgesOf(bottom).u, top + bottom)
    }
    assert.match(rowsOf('█', {}, fontSize).join(''), /^#+$/)
  })

  test(`shades are dotted, and each is darker than the one before, at size ${fontSize}`, () => {
    const [light, medium, dark, full] = [...'░▒▓█'].map(
      text => rowsOf(text, {}, fontSize).join('').replaceAll(' ', '').length,
    )
    assert.ok(0 < light && light < medium && medium < dark && light < full / 3, `${[light, medium, dark, full]}`)
  })

  test(`letters have sharp tops and bottoms at size ${fontSize}`, () => {
    const cell = cellOf(fontSize)
    const middle = glyphOf('z', {}, fontSize).mask.filter((ink, at) => ink > 0 && at % cell.width === cell.width >> 1)
    for (const ink of [middle[0], middle.at(-1)]) assert.ok(ink > 0.7 * countInkShades(cell), `${middle}`)
  })
}

test('a letter has its shape', () => {
  const shape = rowsOf('H').map(row => row.replaceAll('+', '#').replace(/(.)\1+/g, '$1'))
  assert.deepEqual(
    shape.filter((row, index) => row !== shape[index - 1]),
    [' ', ' # # ', ' # ', ' # # ', ' '],
  )
  assert.match(rowsOf('o')[19], /^ +[#+]+ +[#+]+ +$/)
})

test('each character and style has its own picture', () => {
  const ascii = Array.from({ length: 95 }, (_, index) => String.fromCharCode(32 + index))
  const glyphs = [
    ...[...ascii, ...'éßłλжї€●○◐◆■★✗▲√…›'].map(text => glyphOf(text)),
    ...[{ isBold: true }, { isItalic: true }, { isUnderlined: true }].map(style => glyphOf('a', style)),
    glyphOf('q\u0301'),
  ]
  assert.equal(new Set(glyphs.map(({ mask }) => mask.join(''))).size, glyphs.length)
  assert.ok(glyphs.every(({ isMissing }) => !isMissing))
})

test('other spellings of a character have the same picture', () => {
  for (const [one, other] of [
    ['e\u0301', 'é'],
    ['\u00a0', ' '],
    ['❤\ufe0f', '❤'],
  ])
    assert.deepEqual(glyphOf(one), glyphOf(other))
  assert.deepEqual(glyphOf('ж', { isBold: true }), glyphOf('ж'))
})

test('a character that the font lacks is a box as wide as its cells', () => {
  assert.equal(glyphOf('服', { width: 2 }).isMissing, true)
  assert.deepEqual(
    [...new Set(rowsOf('服', { width: 2 }))],
    [' '.repeat(32), `  ${'#'.repeat(28)}  `, `  ##${' '.repeat(24)}##  `],
  )
})

test('the font has all characters of the dashboard', () => {
  const frames = globSync(join(import.meta.dirname, '../../dashboard/expected-frames/*/*')).map(file =>
    readFileSync(file, 'utf8'),
  )
  // Some frames show names in other scripts, and the pictures of control characters.
  const own = [JSON.stringify(GLYPHS), ...frames]
    .join('')
    .replace(/[\p{Lo}\p{Lm}\p{Emoji_Presentation}\u2400-\u2421]/gu, '')
  assert.deepEqual(
    [...new Set(own)].filter(character => glyphOf(character).isMissing),
    [],
  )
})
