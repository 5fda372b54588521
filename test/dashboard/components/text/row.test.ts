import assert from 'node:assert/strict'
import { test } from 'node:test'
import fc from 'fast-check'
import {
  cutStart,
  fitRow,
  justifyRows,
  type Row,
  rowWidth,
  span,
  takeFitting,
  wrapText,
} from '../../../../source/dashboard/components/text/row.ts'
import type { Looks } from '../../../../source/dashboard/components/theme/theme.ts'

const looks: Looks = { theme: 'safe', depth: 1, isAscii: false }
const textOf = (row: Row) => row.map(piece => piece.text).join('')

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
      textOf(
        fitRow(
          texts.map(text => span(text)),
          width,
          looks,
        ),
      ),
      fitted,
    )
  })
}

test('a fitted row has the given width, whatever its text is', () => {
  const texts = fc.array(fc.string({ unit: 'grapheme' }), { maxLength: 4 })
  fc.assert(
    fc.property(texts, fc.integer({ min: 0, max: 40 }), fc.boolean(), (pieces, width, isAscii) => {
      const rowLooks = { ...looks, isAscii }
      const row = fitRow(
        pieces.map(text => span(text)),
        width,
        rowLooks,
      )
      assert.equal(rowWidth(row, rowLooks), width)
    }),
    { seed: 1 },
  )
})

test('the left part of a row is cut if both parts do not fit', () => {
  assert.equal(textOf(justifyRows([span('left')], [span('right')], 12, looks)), 'left   right')
  assert.equal(textOf(justifyRows([span('left')], [span('right')], 7, looks)), 'l…right')
})

test('a row takes as many parts as fit, but at least one', () => {
  const rows = ['one', 'two', 'three'].map(text => [span(text)])
  assert.equal(textOf(takeFitting(rows, span(' · '), 9, looks)), 'one · two')
  assert.equal(textOf(takeFitting(rows, span(' · '), 2, looks)), 'one')
})

test('the end of a text is kept if its start is cut', () => {
  assert.equal(cutStart('registry.example.com/api:1.9', 8, looks), '…api:1.9')
  assert.equal(cutStart('api:1.9', 8, looks), 'api:1.9')
})

test('a text is wrapped between words, and only a long word is split', () => {
  assert.deepEqual(wrapText('drain it and wait', 9, looks), ['drain it', 'and wait'])
  assert.deepEqual(wrapText('a verylongword', 6, looks), ['a', 'verylo', 'ngword'])
  assert.deepEqual(wrapText('节点一号', 4, looks), ['节点', '一号'])
})
