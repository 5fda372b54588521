import assert from 'node:assert/strict'
import { test } from 'node:test'
import { textWidth } from '../../../source/basics/cells.ts'
import { visibleText } from '../../../source/basics/visible-text.ts'
import type { Glyphs } from '../../../source/text/theme/glyphs.ts'
import { GLYPHS } from '../../../source/text/theme/glyphs.ts'

const charactersOf = (glyphs: Glyphs): readonly string[] =>
  Object.values(glyphs).flatMap(glyph => (typeof glyph === 'string' ? [glyph] : Object.values(glyph)))

/** Code page 437 without ASCII, and the glyphs of its control characters. */
const CODE_PAGE_437 = new Set(
  '☺☻♥♦♣♠•◘○◙♂♀♪♫☼►◄↕‼¶§▬↨↑↓→←∟↔▲▼⌂ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜ¢£¥₧ƒáíóúñÑªº¿⌐¬½¼¡«»' +
    '░▒▓│┤╡╢╖╕╣║╗╝╜╛┐└┴┬├─┼╞╟╚╔╩╦╠═╬╧╨╤╥╙╘╒╓╫╪┘┌█▄▌▐▀αßΓπΣσµτΦΘΩδ∞φε∩≡±≥≤⌠⌡÷≈°∙·√ⁿ²■',
)

test('every glyph of every set is one cell wide', () => {
  for (const glyphs of Object.values(GLYPHS)) {
    assert.deepEqual(
      charactersOf(glyphs).filter(character => textWidth(character) !== 1),
      [],
    )
  }
})

test('the ASCII glyphs are ASCII', () => {
  assert.deepEqual(
    charactersOf(GLYPHS.ascii).filter(character => !/^[ -~]$/.test(character)),
    [],
  )
})

test('the glyphs for the Linux console are in its font', () => {
  assert.deepEqual(
    charactersOf(GLYPHS.console).filter(character => !/^[ -~]$/.test(character) && !CODE_PAGE_437.has(character)),
    [],
  )
})

test('the signs that texts contain directly are one cell wide on every terminal', () => {
  assert.ok(CODE_PAGE_437.has('▲') && CODE_PAGE_437.has('·'))
  assert.equal(visibleText('▲·', true), '!-')
})
