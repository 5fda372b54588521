import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as fc from 'fast-check'
import { span, textOfRow } from '../../source/text/row.ts'
import { createTypesetter } from '../../source/text/typesetter.ts'
import { seeded } from '../helpers/properties.ts'

const { fit, takeFitting, keepEnd } = createTypesetter('unicode')

const FITS: readonly (readonly [texts: readonly string[], width: number, fitted: string])[] = [
  [['ab', 'cd'], 6, 'abcd  '],
  [['ab', 'cd'], 4, 'abcd'],
  [['ab', 'cd'], 3, 'ab…'],
  [['ab', 'cd'], 2, 'a…'],
  [['ab', ''], 2, 'ab'],
  [['ab'], 0, ''],
  [[], 3, '   '],
  [['节点'], 4, '节点'],
  [['节点'], 3, '节…'],
  [['节点一'], 4, '节… '],
  [['e\u0301e\u0301'], 2, 'e\u0301e\u0301'],
  [['🐳🐳'], 3, '🐳…'],
  [['a\nb'], 4, 'a␊b '],
]

for (const [texts, width, fitted] of FITS) {
  test(`fits ${JSON.stringify(texts)} into ${width} cells`, () => {
    assert.equal(
      textOfRow(
        fit(
          texts.map(text => span(text)),
          width,
        ),
      ),
      fitted,
    )
  })
}

test('a fitted row has the given width, whatever its text is', async () => {
  const texts = fc.array(fc.string({ unit: 'grapheme' }), { maxLength: 4 })
  await fc.assert(
    fc.property(texts, fc.integer({ min: 0, max: 40 }), fc.boolean(), (parts, width, isAscii) => {
      const { fit, measure } = createTypesetter(isAscii ? 'ascii' : 'unicode')
      const row = fit(
        parts.map(text => span(text)),
        width,
      )
      assert.equal(measure(row), width)
    }),
    seeded(),
  )
})

test('a row takes as many parts as fit, but at least one', () => {
  const rows = ['one', 'two', 'three'].map(text => [span(text)])
  assert.equal(textOfRow(takeFitting(rows, span(' · '), 9)), 'one · two')
  assert.equal(textOfRow(takeFitting(rows, span(' · '), 2)), 'one')
})

test('the end of a text is kept if its start is cut', () => {
  assert.equal(keepEnd('registry.example.com/api:1.9', 8), '…api:1.9')
  assert.equal(keepEnd('api:1.9', 8), 'api:1.9')
})

test('where ambiguous letters are wide, they count two cells, and a command has none of them', () => {
  const { measure, toVisible, keepEnd, toPrintable } = createTypesetter('wide')
  assert.deepEqual(['café', 'ä', '서울', '①', 'é\u0301'].map(measure), [5, 1, 4, 2, 2])
  assert.equal(toVisible('▲ 서울 · 1 → 2\u001b'), '! 서울 - 1 -> 2␛')
  assert.equal(toVisible(toVisible('café é\u0301')), toVisible('café é\u0301'))
  assert.equal(keepEnd('ééé', 4), toVisible('~é'))
  assert.equal(toPrintable("docker node update --label-add 'a=서울' m1"), "docker node update --label-add 'a=서울' m1")
  assert.match(toPrintable("docker node update --label-add 'a=é·' m1"), /\\xc3\\xa9\\xc2\\xb7/)
})
