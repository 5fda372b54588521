import type { PastEvent, PastOutline, PastPeriod } from '../../state/observations.ts'

/** The worst that happened during one cell of the bar. `quiet`: nothing of interest. */
export type PastSign = PastPeriod['kind'] | 'failure' | 'warning' | 'quiet'

/** The signs with their names, for the legend and the help. */
export const PAST_SIGNS: readonly (readonly [sign: PastSign, words: string])[] = [
  ['no-quorum', 'no quorum'],
  ['election', 'no leader'],
  ['no-answer', 'no answer'],
  ['failure', 'failure'],
  ['below-desired', 'below target'],
  ['warning', 'warning'],
  ['unseen', 'not recorded'],
]

export type PastCell = { readonly sign: PastSign; readonly isCursor: boolean }

/** The recorded period in `width` cells. Each cell shows its worst sign, however short the problem was. */
export function pastCells({ from, to, periods, events }: PastOutline, at: number, width: number): readonly PastCell[] {
  if (width <= 0) return []
  const cellMs = Math.max(1, (to - from) / width)
  const cellAt = (time: number) => Math.min(width - 1, Math.max(0, Math.floor((time - from) / cellMs)))
  const signs: PastSign[] = Array.from({ length: width }, () => 'quiet')
  const mark = (cell: number, sign: PastSign) => {
    if (SEVERITY[sign] > SEVERITY[signs[cell] ?? 'quiet']) signs[cell] = sign
  }
  for (const period of periods) {
    const last = cellAt(period.to)
    for (let cell = cellAt(period.from); cell <= last; cell += 1) mark(cell, period.kind)
  }
  for (const event of events) mark(cellAt(event.at), signOf(event))
  const cursor = cellAt(at)
  return signs.map((sign, cell) => ({ sign, isCursor: cell === cursor }))
}

const signOf = ({ weight }: PastEvent): PastSign =>
  weight === 'danger' ? 'failure' : weight === 'warning' ? 'warning' : 'quiet'

const SEVERITY: Readonly<Record<PastSign, number>> = {
  quiet: 0,
  unseen: 1,
  warning: 2,
  'below-desired': 3,
  failure: 4,
  'no-answer': 5,
  election: 6,
  'no-quorum': 7,
}
