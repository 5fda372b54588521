import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as fc from 'fast-check'
import { span, textOfRow } from '../../source/text/row.ts'
import { DANGER } from '../../source/text/theme/theme.ts'
import { createTypesetter } from '../../source/text/typesetter.ts'
import { seeded } from '../helpers/properties.ts'

const { wrap, measure } = createTypesetter('unicode')
const byWords = (text: string, width: number, options = {}) => wrap([span(text)], width, options).map(textOfRow)
const anywhere = (text: string, width: number, maxRows = 999) => byWords(text, width, { breaks: 'anywhere', maxRows })

test('a text is wrapped between words, and only a long word is split', () => {
  assert.deepEqual(byWords('drain it and wait', 9), ['drain it', 'and wait'])
  assert.deepEqual(byWords('drain it and wait', 8), ['drain it', 'and wait'])
  assert.deepEqual(byWords('drain it and wait', 7), ['drain', 'it and', 'wait'])
  assert.deepEqual(byWords('a verylongword b', 6), ['a', 'verylo', 'ngword', 'b'])
  assert.deepEqual(byWords('节点一号', 4), ['节点', '一号'])
  assert.deepEqual(byWords('', 4), [''])
})

test('printed text keeps a long word whole, in a row of its own', () => {
  assert.deepEqual(byWords('a verylongword b c', 6, { breaks: 'only-between-words' }), ['a', 'verylongword', 'b c'])
})

test('blanks neither begin nor end a row, and stay between words', () => {
  assert.deepEqual(byWords('  a  b   cd  ', 4), ['a  b', 'cd'])
})

test('the last row of a limited text is cut only if words are missing', () => {
  assert.deepEqual(byWords('one two three four', 7, { maxRows: 2 }), ['one two', 'three …'])
  assert.deepEqual(byWords('one two three', 7, { maxRows: 2 }), ['one two', 'three'])
})

test('wrapping between words loses no word, and no row is too wide', async () => {
  const text = fc.string({ unit: fc.constantFrom('a', 'b', ' ', '漢', 'é'), maxLength: 60 })
  await fc.assert(
    fc.property(text, fc.integer({ min: 2, max: 20 }), (line, width) => {
      const rows = byWords(line, width)
      assert.ok(rows.every(row => measure(row) <= width && row === row.trim()))
      assert.equal(rows.join('').replaceAll(' ', ''), line.replaceAll(' ', ''))
    }),
    seeded(),
  )
})

test('a line of a log is wrapped where the row is full, even within a word', () => {
  assert.deepEqual(anywhere('one two three', 5), ['one t', 'wo th', 'ree'])
  assert.deepEqual(anywhere('', 5), [''])
  assert.deepEqual(anywhere('12345', 5), ['12345'])
})

test('a wide character is not split', () => {
  assert.deepEqual(anywhere('漢字漢字', 5), ['漢字', '漢字'])
  assert.deepEqual(anywhere('漢字', 1), ['漢', '字'])
})

test('the last row ends with … if the line does not fit', () => {
  assert.deepEqual(anywhere('abcdefghij', 3, 2), ['abc', 'de…'])
})

test('a wrapped part keeps its look on each row', () => {
  const rows = wrap([span('ab'), span('cdef', DANGER)], 3, { breaks: 'anywhere' })
  assert.deepEqual(rows, [[span('ab'), span('c', DANGER)], [span('def', DANGER)]])
})

test('no text is lost, and no row is too wide', async () => {
  const text = fc.string({ unit: fc.constantFrom('a', ' ', '漢', '🚀', 'é', '\u001b', '\u202e'), maxLength: 60 })
  await fc.assert(
    fc.property(text, fc.integer({ min: 8, max: 20 }), (line, width) => {
      const rows = anywhere(line, width)
      assert.ok(rows.every(row => measure(row) <= width))
      assert.equal(rows.join(''), anywhere(line, 9999).join(''))
    }),
    seeded(),
  )
})
