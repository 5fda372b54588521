import assert from 'node:assert/strict'
import { test } from 'node:test'
import { paint } from '../../../../source/dashboard/components/text/paint.ts'
import type { Palette } from '../../../../source/dashboard/components/theme/theme.ts'
import { DANGER, PLAIN, QUIET, selectedLook, styleOf } from '../../../../source/dashboard/components/theme/theme.ts'

const colourful: Palette = { theme: 'safe', depth: 256 }

test('the look of a danger has no style on a terminal without colours', () => {
  assert.deepEqual(styleOf(DANGER, { ...colourful, depth: 1 }), {})
  assert.equal(paint('text', {}), 'text')
})

test('a selected row is inverse in the focused panel, where it keeps only the colours of warnings', () => {
  assert.deepEqual(styleOf(selectedLook(DANGER, true), colourful), { ...styleOf(DANGER, colourful), inverse: true })
  assert.deepEqual(styleOf(selectedLook(PLAIN, true), colourful), { inverse: true })
  assert.deepEqual(styleOf(selectedLook(QUIET, false), colourful), { ...styleOf(QUIET, colourful), bold: true })
})

test('a style is written as ANSI codes and reset after the text', () => {
  const table = [
    [{ colour: 3 }, '\u001b[33mtext\u001b[39m'],
    [{ colour: 11 }, '\u001b[93mtext\u001b[39m'],
    [{ colour: 208, bold: true }, '\u001b[38;5;208m\u001b[1mtext\u001b[39m\u001b[22m'],
    [{ dim: true, inverse: true }, '\u001b[2m\u001b[7mtext\u001b[22m\u001b[27m'],
  ] as const
  for (const [style, written] of table) assert.equal(paint('text', style), written)
})
