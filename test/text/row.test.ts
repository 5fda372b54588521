import assert from 'node:assert/strict'
import { test } from 'node:test'
import { highlight, mergeSpans, span } from '../../source/text/row.ts'
import { HIT, QUIET } from '../../source/text/theme/theme.ts'

const ROW = [span('one tw'), span('o two', QUIET)]

test('a hit that reaches over two spans is highlighted in both', () => {
  assert.deepEqual(highlight(ROW, /two/g, HIT), [
    span('one '),
    span('tw', HIT),
    span('o', HIT),
    span(' ', QUIET),
    span('two', HIT),
  ])
})

test('hits that touch each other are all highlighted, and empty ones are not', () => {
  assert.deepEqual(mergeSpans(highlight([span('aab')], /a/g, HIT)), [span('aa', HIT), span('b')])
  assert.equal(highlight(ROW, /x*/g, HIT), ROW)
})

test('hits after the limit keep their look', () => {
  assert.deepEqual(highlight(ROW, /two/g, HIT, 1).at(-1), span(' two', QUIET))
})
