import assert from 'node:assert/strict'
import { test } from 'node:test'
import fc from 'fast-check'
import { type Row, rowWidth, span } from '../../../../source/dashboard/components/text/row.ts'
import type { Looks } from '../../../../source/dashboard/components/theme/theme.ts'
import { wrapLogRow } from '../../../../source/dashboard/screens/logs/wrap-log-row.ts'

const LOOKS: Looks = { theme: 'safe', depth: 1, isAscii: false }
const texts = (rows: readonly Row[]) => rows.map(row => row.map(({ text }) => text).join(''))
const wrap = (text: string, width: number, maxRows = 99) => texts(wrapLogRow([span(text)], width, maxRows, LOOKS))

test('a line is wrapped where the row is full, even within a word', () => {
  assert.deepEqual(wrap('one two three', 5), ['one t', 'wo th', 'ree'])
  assert.deepEqual(wrap('', 5), [''])
  assert.deepEqual(wrap('12345', 5), ['12345'])
})

test('a wide character is not split', () => {
  assert.deepEqual(wrap('漢字漢字', 5), ['漢字', '漢字'])
  assert.deepEqual(wrap('漢字', 1), ['漢', '字'])
})

test('the last row ends with … if the line does not fit', () => {
  assert.deepEqual(wrap('abcdefghij', 3, 2), ['abc', 'de…'])
})

test('a wrapped part keeps its look on each row', () => {
  const rows = wrapLogRow([span('ab'), span('cdef', { role: 'danger' })], 3, 9, LOOKS)
  assert.deepEqual(rows, [[span('ab'), span('c', { role: 'danger' })], [span('def', { role: 'danger' })]])
})

test('no text is lost, and no row is too wide', () => {
  const text = fc.string({ unit: fc.constantFrom('a', ' ', '漢', '🚀', 'é', '\u001b', '\u202e'), maxLength: 60 })
  fc.assert(
    fc.property(text, fc.integer({ min: 8, max: 20 }), (line, width) => {
      const rows = wrapLogRow([span(line)], width, 999, LOOKS)
      assert.ok(rows.every(row => rowWidth(row, LOOKS) <= width))
      assert.equal(texts(rows).join(''), texts(wrapLogRow([span(line)], 9999, 1, LOOKS)).join(''))
    }),
    { seed: 1 },
  )
})
