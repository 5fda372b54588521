import assert from 'node:assert/strict'
import { test } from 'node:test'
import { paintRow } from '../../../source/text/paint.ts'
import { span } from '../../../source/text/row.ts'
import type { Palette } from '../../../source/text/theme/theme.ts'
import { DANGER, GOOD, PLAIN, QUIET, STRONG, selectedLook, styleOf, WARNING } from '../../../source/text/theme/theme.ts'

const colourful: Palette = { theme: 'safe', depth: 256 }

test('the look of a danger has no style on a terminal without colours', () => {
  assert.deepEqual(styleOf(DANGER, { ...colourful, depth: 1 }), {})
  assert.equal(paintRow([span('text', DANGER)], { ...colourful, depth: 1 }), 'text')
})

test('with 256 colours, a selected row keeps its colours on a grey that is lighter with the focus', () => {
  assert.deepEqual(styleOf(selectedLook(DANGER, true), colourful), { ...styleOf(DANGER, colourful), background: 237 })
  assert.deepEqual(styleOf(selectedLook(GOOD, false), colourful), { ...styleOf(GOOD, colourful), background: 235 })
  assert.deepEqual(styleOf(selectedLook(QUIET, true), colourful), styleOf(selectedLook(PLAIN, true), colourful))
})

test('with 16 colours, a selected row is inverse in the focused panel, where only warnings keep their colour', () => {
  const plain: Palette = { theme: 'safe', depth: 16 }
  assert.deepEqual(styleOf(selectedLook(DANGER, true), plain), { colour: 9, inverse: true })
  assert.deepEqual(styleOf(selectedLook(GOOD, true), plain), { inverse: true })
  assert.deepEqual(styleOf(selectedLook(QUIET, false), plain), { ...styleOf(QUIET, plain), bold: true })
})

test('a row has the codes of its first style, then only those that differ, and resets them at its end', () => {
  const few: Palette = { theme: 'dark', depth: 16 }
  const table = [
    [few, [WARNING], '[33ma[39m'],
    [{ ...few, theme: 'safe' }, [WARNING], '[93ma[39m'],
    [colourful, [DANGER], '[38;5;202m[1ma[22m[39m'],
    [few, [WARNING, GOOD, PLAIN], '[33ma[32mb[39mc'],
    [few, [STRONG, QUIET], '[1ma[22m[2mb[22m'],
    [few, [{ ...QUIET, bold: true }, QUIET], '[1m[2ma[22m[2mb[22m'],
    [colourful, [selectedLook(PLAIN, true), selectedLook(GOOD, true)], '[38;5;254m[48;5;237ma[38;5;43mb[49m[39m'],
    [few, [{ ...STRONG, ownColours: '31' }, STRONG], '[1m[31ma[0m[1mb[22m'],
  ] as const
  for (const [palette, looks, written] of table) {
    const row = looks.map((look, index) => span('abc'.charAt(index), look))
    assert.equal(paintRow(row, palette).replaceAll('\u001b', ''), written)
  }
})
