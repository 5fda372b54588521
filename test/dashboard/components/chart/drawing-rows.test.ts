import assert from 'node:assert/strict'
import { test } from 'node:test'
import { asciiOf, type ChartInk, drawingRows } from '../../../../source/dashboard/components/chart/drawing-rows.ts'
import { DANGER, PLAIN, QUIET } from '../../../../source/dashboard/components/theme/theme.ts'

const cells = (text: string, ink: ChartInk) => Array.from(text, character => ({ character, ink }))

test('cells with the same look become one span', () => {
  const rows = drawingRows(
    [[...cells('⡇ ⣀', 'axis'), ...cells('⠉⠉', 'first')], cells('48', 'text')],
    ink => (ink === 'first' ? { look: DANGER, sign: '·' } : { look: ink === 'axis' ? QUIET : PLAIN }),
    false,
  )
  assert.deepEqual(rows, [
    [
      { text: '⡇ ⣀', look: QUIET },
      { text: '··', look: DANGER },
    ],
    [{ text: '48', look: PLAIN }],
  ])
})

test('every character of a chart has an ASCII character of similar height and slope', () => {
  const flat = { '⠀': ' ', '⠉': '"', '⠒': '-', '⣀': '_', '⡇': '|', '⠁': "'", '⡀': '.', '⡠': '_', '⠑': '-' }
  const steep = { '⡈': '/', '⢁': '\\', '⣿': '#', '▁': '_', '█': '#', a: 'a' }
  for (const [character, ascii] of Object.entries({ ...flat, ...steep })) {
    assert.equal(asciiOf(character), ascii, character)
  }
  const braille = Array.from({ length: 256 }, (_, dots) => asciiOf(String.fromCharCode(0x2800 + dots)))
  assert.ok(braille.every(character => /^[\x20-\x7e]$/.test(character)))
})
