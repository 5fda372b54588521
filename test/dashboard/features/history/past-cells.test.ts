import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { type PastSign, pastCells } from '../../../../source/dashboard/features/history/past-cells.ts'
import type { PastOutline } from '../../../../source/dashboard/state/observations.ts'

const LETTERS: Readonly<Record<PastSign, string>> = {
  quiet: '.',
  unseen: 'u',
  warning: 'w',
  'below-desired': 'b',
  failure: 'f',
  'no-answer': 'a',
  election: 'l',
  'no-quorum': 'q',
}

const drawBar = (outline: Partial<PastOutline>, at: number, width = 10) =>
  pastCells({ from: 0, to: 1000, periods: [], events: [], clock: [], ...outline }, at, width)
    .map(({ sign, isCursor }) =>
      (isCursor ? LETTERS[sign].toUpperCase() : LETTERS[sign]).replace('.', isCursor ? '^' : '.'),
    )
    .join('')

describe('the bar of a recording', () => {
  const table: readonly (readonly [title: string, outline: Partial<PastOutline>, at: number, cells: string])[] = [
    ['has no signs without problems', {}, 0, '^.........'],
    ['has the cursor in the last cell at the end', {}, 1000, '.........^'],
    ['has the cursor in the last cell for a time after the end', {}, 5000, '.........^'],
    ['marks each cell of a period', { periods: [{ kind: 'no-quorum', from: 250, to: 620 }] }, 0, '^.qqqqq...'],
    [
      'marks the cell of a very short period',
      { periods: [{ kind: 'no-answer', from: 511, to: 512 }] },
      0,
      '^....a....',
    ],
    [
      'marks the visible part of a period that starts before the bar',
      { periods: [{ kind: 'unseen', from: -50, to: 150 }] },
      999,
      'uu.......^',
    ],
    [
      'distinguishes an election from a lost quorum',
      {
        periods: [
          { kind: 'election', from: 200, to: 390 },
          { kind: 'election', from: 600, to: 750 },
          { kind: 'no-quorum', from: 750, to: 890 },
        ],
      },
      0,
      '^.ll..lqq.',
    ],
    [
      'shows the worst sign of each cell',
      {
        periods: [
          { kind: 'below-desired', from: 300, to: 590 },
          { kind: 'no-quorum', from: 400, to: 480 },
        ],
        events: [
          { at: 310, weight: 'danger' },
          { at: 450, weight: 'danger' },
          { at: 820, weight: 'warning' },
          { at: 910, weight: 'info' },
        ],
      },
      820,
      '...fqb..W.',
    ],
  ]
  for (const [title, outline, at, cells] of table) test(title, () => assert.equal(drawBar(outline, at), cells))

  test('supports a recording of a single moment, and a width of 0', () => {
    assert.equal(drawBar({ from: 5, to: 5, events: [{ at: 5, weight: 'danger' }] }, 5, 3), 'F..')
    assert.equal(drawBar({}, 0, 0), '')
  })
})
