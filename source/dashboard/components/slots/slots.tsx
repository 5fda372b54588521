import type { ReactNode } from 'react'
import { useTypesetter } from '../contexts.ts'
import type { ListProps } from '../table/list.tsx'
import { List, ListRow, useListWidth } from '../table/list.tsx'
import { MEASURED_ROWS } from '../table/place-columns.ts'
import type { Row } from '../text/row.ts'
import { mergeSpans, span } from '../text/row.ts'
import type { Glyphs } from '../theme/glyphs.ts'
import { QUIET, WARNING } from '../theme/theme.ts'
import { MOMENT_LOOKS } from './lane-row.ts'
import type { TimeLineCell } from './time-line.ts'

/** The parts of the row of a slot. */
export type SlotParts<T> = {
  /** The number of the slot. `''` if it has none. */
  readonly labelOf: (slot: T) => string
  readonly nodeOf: (slot: T) => string
  /** The names of all nodes, so that a node has the same short name everywhere. */
  readonly nodeNames: readonly string[]
  /** Empty if there is no room for a time line. */
  readonly cellsOf: (slot: T) => readonly TimeLineCell[]
  readonly statusOf: (slot: T) => Row
}

/** A row for each slot: its number, its node, its recent history and its state. */
export function Slots<T>(props: ListProps<T> & SlotParts<T>): ReactNode {
  const { labelOf, nodeOf, nodeNames, cellsOf, statusOf, ...list } = props
  const { measure, fit, fitDomain, shorten, glyphs } = useTypesetter()
  const width = useListWidth()
  const measured = [...list.rows.slice(0, MEASURED_ROWS), ...list.rows.slice(-1)]
  const maxNodeWidth = Math.max(MIN_NODE_WIDTH, Math.floor(width / 4))
  const shortName = shorten(nodeNames, maxNodeWidth)
  const labelWidth = Math.max(1, ...measured.map(slot => labelOf(slot).length))
  const nodeWidth = Math.min(maxNodeWidth, Math.max(1, ...measured.map(slot => measure(shortName(nodeOf(slot))))))
  function rowOf(slot: T): Row {
    const label = labelOf(slot)
    const start = [
      ...(label === '' ? [] : fit([span(`${label.padStart(labelWidth)}  `)], labelWidth + 2)),
      ...fit([span(shortName(nodeOf(slot)))], nodeWidth),
      span(' '),
      ...timeLineRow(cellsOf(slot), glyphs),
    ]
    return [...start, ...fitDomain(statusOf(slot), width - measure(start))]
  }
  return <List {...list}>{slot => <ListRow>{rowOf(slot)}</ListRow>}</List>
}

/** Longer names of nodes can take a quarter of the row. */
const MIN_NODE_WIDTH = 16

/** A running task is a thin line, so that everything else stands out. Times without a task are blank. */
function timeLineRow(cells: readonly TimeLineCell[], glyphs: Glyphs): Row {
  if (cells.length === 0) return []
  const signs = { ...glyphs, nothing: ' ', unknown: ' ', over: ' ', running: glyphs.line, lost: '?' }
  return [
    span(glyphs.barStart, QUIET),
    ...mergeSpans(cells.map(({ moment }) => span(signs[moment], moment === 'lost' ? WARNING : MOMENT_LOOKS[moment]))),
    span(`${glyphs.barEnd} `, QUIET),
  ]
}
