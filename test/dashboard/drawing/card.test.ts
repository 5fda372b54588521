import assert from 'node:assert/strict'
import { test } from 'node:test'
import { coverWithCard } from '../../../source/dashboard/drawing/card.ts'
import { rowWidth, span } from '../../../source/dashboard/drawing/row.ts'

const LOOKS = { theme: 'safe', depth: 1, isAscii: false } as const

test('the edges of a card turn halves of wide characters into blanks', () => {
  const body = { width: 98, height: 3 }
  const below = Array.from({ length: body.height }, () => [span('日'.repeat(49))])

  const rows = coverWithCard(below, { title: 'Drain?', rows: [[span('text')]] }, body, LOOKS)

  assert.deepEqual(
    rows.map(row => rowWidth(row, LOOKS)),
    [98, 98, 98],
  )
  assert.match(rows[1]?.map(({ text }) => text).join('') ?? '', /^日 ┃ text +┃ 日$/)
})
