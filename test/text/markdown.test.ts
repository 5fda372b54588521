import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as fc from 'fast-check'
import { toCodeBlock, toMarkdown } from '../../source/text/markdown.ts'
import { seeded } from '../helpers/properties.ts'

for (const [text, expected] of [
  ['shop_api <b> a|b', 'shop\\_api \\<b\\> a\\|b'],
  ['ask @all about #12', 'ask `@all` about `#12`'],
  ['a@b\\|<b>', '`a@b\\`&#124;`<b>`'],
  ['|@all', '&#124;`@all`'],
  ['@a`<b>', '``@a`<b>``'],
]) {
  test(`${text} is written as ${expected}`, () => assert.equal(toMarkdown(text), expected))
}

/** From left to right, as in CommonMark: an escaped character, the entity of `|`, or a code span without a `|`. */
const HARMLESS = /\\[!-~]|&#124;|(`+)(?!`)[^|]*?(?<!`)\1(?!`)/g

test('no text can leave its cell, add markup or mention a person', async () => {
  const unit = fc.constantFrom('`', '\\', '|', '@', '#', '<b>', '[x](y)', ' ', '\n', 'a', '\ufe0f')
  await fc.assert(
    fc.property(fc.string({ unit }), text =>
      assert.doesNotMatch(toMarkdown(text).replace(HARMLESS, ''), /[`\\|@#<[\n]/),
    ),
    seeded(),
  )
})

test('backticks with an invisible character between them cannot close a block', () => {
  assert.deepEqual(toCodeBlock(['``\ufe0f`', '@all']), ['````', '```', '@all', '````'])
})
