import assert from 'node:assert/strict'
import { suite, test } from 'node:test'
import * as fc from 'fast-check'
import { visibleText } from '../../source/basics/visible-text.ts'
import { codeSpan, formatFencedLine, tableCodeSpan } from '../../source/report/markdown.ts'
import { seeded } from '../helpers/properties.ts'
import { withoutCode } from '../helpers/texts/without-code.ts'

suite('untrusted text in Markdown', () => {
  const SPANS = [
    ['api', '`api`'],
    ['<b>*x*</b>', '`<b>*x*</b>`'],
    ['a`b', '``a`b``'],
    ['`', '`` ` ``'],
    ['a``b`c', '```a``b`c```'],
    [' a', '`  a `'],
    ['', '` `'],
    ['two\nlines\r\nthree\rfour', '`two␊lines␍␊three␍four`'],
    ['a\u2028b\u0085c', '`a b c`'],
    ['a|b', '`a|b`'],
    ['a`\ufe0f`b', '```a``b```'],
  ] as const
  for (const [text, expected] of SPANS) {
    test(`${JSON.stringify(text)} is written as ${expected}`, () => assert.equal(codeSpan(text), expected))
  }

  test('a `|` in a table stands between two code spans', () => {
    assert.equal(tableCodeSpan('api'), '`api`')
    assert.equal(tableCodeSpan('a|b\\|<c>`'), '`a`&#124;`b\\`&#124;`` <c>` ``')
  })

  test('long text is cut', () => {
    assert.equal(codeSpan('x'.repeat(1000)), `\`${'x'.repeat(300)}…\``)
    assert.equal(formatFencedLine('x'.repeat(1000)), `${'x'.repeat(300)}…`)
    assert.equal(codeSpan(`${'x'.repeat(299)}🐳`), `\`${'x'.repeat(299)}\ufffd…\``)
  })

  test('no text can leave its code span after printing', async () => {
    const hostile = fc.string({
      unit: fc.constantFrom('`', '``', '\\', '\n', '\r', ' ', '<', '|', '[x](y)', 'a', '\u2028', '\ufe0f', '🐳\u200d'),
    })
    await fc.assert(
      fc.property(hostile, text => {
        assert.equal(withoutCode(visibleText(`- ${codeSpan(text)} and on`)), '- • and on')
        const cell = visibleText(tableCodeSpan(text))
        assert.match(withoutCode(cell), /^(•|&#124;)*$/)
        assert.doesNotMatch(cell, /[|\n\r]/)
      }),
      seeded(),
    )
  })
})
