import assert from 'node:assert/strict'
import { test } from 'node:test'
import { textWidth } from '../../../../source/dashboard/components/text/row.ts'
import {
  ASCII_GLYPHS,
  CONSOLE_GLYPHS,
  type Glyphs,
  UNICODE_GLYPHS,
} from '../../../../source/dashboard/components/theme/glyphs.ts'

const charactersOf = (glyphs: Glyphs): readonly string[] =>
  Object.values(glyphs).flatMap(glyph => (typeof glyph === 'string' ? [glyph] : Object.values(glyph)))

/** Code page 437 without ASCII, and the glyphs of its control characters. */
const CODE_PAGE_437 = new Set(
  '☺☻♥♦♣♠•◘○◙♂♀♪♫☼►◄↕‼¶§▬↨↑↓→←∟↔▲▼⌂ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜ¢£¥₧ƒáíóúñÑªº¿⌐¬½¼¡«»' +
    '░▒▓│┤╡╢╖╕╣║╗╝╜╛┐└┴┬├─┼╞╟╚╔╩╦╠═╬╧╨╤╥╙╘╒╓╫╪┘┌█▄▌▐▀αßΓπΣσµτΦΘΩδ∞φε∩≡±≥≤⌠⌡÷≈°∙·√ⁿ²■',
)

test('every glyph of every set is one cell wide', () => {
  for (const glyphs of [UNICODE_GLYPHS, CONSOLE_GLYPHS, ASCII_GLYPHS]) {
    assert.deepEqual(
      charactersOf(glyphs).filter(character => textWidth(character) !== 1),
      [],
    )
  }
})

test('the ASCII glyphs are ASCII', () => {
  assert.deepEqual(
    charactersOf(ASCII_GLYPHS).filter(character => !/^[ -~]$/.test(character)),
    [],
  )
})

test('the glyphs for the Linux console are in its font', () => {
  assert.deepEqual(
    charactersOf(CONSOLE_GLYPHS).filter(character => !/^[ -~]$/.test(character) && !CODE_PAGE_437.has(character)),
    [],
  )
})
