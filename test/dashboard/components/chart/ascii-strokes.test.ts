import assert from 'node:assert/strict'
import { test } from 'node:test'
import { asciiOf } from '../../../../source/dashboard/components/chart/ascii-strokes.ts'

test('every character of a chart has an ASCII character of similar height and slope', () => {
  const flat = { '⠀': ' ', '⠉': '"', '⠒': '-', '⣀': '_', '⡇': '|', '⠁': "'", '⡀': '.', '⡠': '_', '⠑': '-' }
  const steep = { '⡈': '/', '⢁': '\\', '⣿': '#', '▁': '_', '█': '#', a: 'a' }
  for (const [character, ascii] of Object.entries({ ...flat, ...steep })) {
    assert.equal(asciiOf(character), ascii, character)
  }
  const braille = Array.from({ length: 256 }, (_, dots) => asciiOf(String.fromCharCode(0x2800 + dots)))
  assert.ok(braille.every(character => /^[\x20-\x7e]$/.test(character)))
})
