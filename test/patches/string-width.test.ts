import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as fc from 'fast-check'
import originalWidth from 'original-string-width'
import stringWidth from 'string-width'
import { seeded } from '../helpers/properties.ts'
import { hostileText } from '../helpers/texts/hostile-text.ts'

test('the patched string-width measures each character as the original does', () => {
  const characters = Array.from({ length: 0x3000 }, (_, code) => String.fromCharCode(code))
  for (const options of [{}, { ambiguousIsNarrow: false }]) {
    const differs = (text: string) => stringWidth(text, options) !== originalWidth(text, options)
    assert.deepEqual(
      characters.filter(character => differs(`─${character}${character}`)),
      [],
    )
  }
})

test('the patched string-width measures emoji and escape sequences as the original does', async () => {
  const check = (text: string) => assert.equal(stringWidth(text), originalWidth(text))
  await fc.assert(fc.property(fc.oneof(hostileText, fc.string({ unit: 'grapheme' })), check), seeded())
})
