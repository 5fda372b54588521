import assert from 'node:assert/strict'
import { test } from 'node:test'
import { alignColumns, formatMarkdownTable } from '../../source/text/tables.ts'

test('columns are aligned by cells, and lines end without spaces', () => {
  const rows = [
    ['NAME', 'ROLE'],
    ['東京都', 'leader'],
    ['a', ''],
  ]
  assert.deepEqual(alignColumns(rows), ['NAME     ROLE', '東京都   leader', 'a'])
  assert.deepEqual(alignColumns(rows, { gap: 1, minWidth: 8 }), ['NAME    ROLE', '東京都  leader', 'a'])
})

test('a Markdown table aligns numbers to the right, and is left out without rows', () => {
  const table = formatMarkdownTable(['name', 'tasks'], [['api', '3']], new Set(['tasks']))
  assert.deepEqual(table, ['| name | tasks |', '| --- | ---: |', '| api | 3 |'])
  assert.deepEqual(formatMarkdownTable(['name'], []), [])
})
