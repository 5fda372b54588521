import type { ReactNode } from 'react'
import { sum } from '../../../basics/amounts.ts'
import { type Row, span } from '../../../text/row.ts'
import type { Glyphs } from '../../../text/theme/glyphs.ts'
import { DANGER, GOOD, type Look, OLD_VERSIONS, QUIET, WARNING } from '../../../text/theme/theme.ts'
import { useTypesetter } from '../contexts.ts'
import { ListRow } from '../table/list.tsx'

/** The widths of the parts of a slot's row. A part of width 0 is left out. */
export type SlotColumns = Readonly<Record<'service' | 'number' | 'bar' | 'node' | 'status', number>>

/** The parts of a slot's row. `service`: empty below the first slot of a service. */
export type SlotParts = {
  readonly service: Row
  readonly number: string
  readonly bar: Row
  /** The present node, or `4 slots` in a row that stands for several. It may be one cell wider than its column. */
  readonly node: Row
  readonly status: Row
}

/** A slot in a `<List>`, or beside one: its service, its number, its time line, and then its present node and state. */
export function SlotRow({ columns, parts }: { readonly columns: SlotColumns; readonly parts: SlotParts }): ReactNode {
  const { fit, fitDomain } = useTypesetter()
  const cell = (row: Row, width: number): Row => (width === 0 ? [] : [...fit(row, width), span(' ')])
  return (
    <ListRow>
      {[
        ...cell(parts.service, columns.service),
        ...cell([span(parts.number.padStart(columns.number), QUIET)], columns.number),
        ...cell(parts.bar, columns.bar),
        ...cell(parts.node, columns.node + 1),
        ...fitDomain(parts.status, columns.status),
      ]}
    </ListRow>
  )
}

/** Gives the time line the room that the other parts leave in a list of this width. */
export function placeSlotColumns(others: Omit<SlotColumns, 'bar'>, width: number): SlotColumns {
  return {
    ...others,
    bar: Math.max(0, width - measureBeforeBar(others) - others.node - others.status - GAPS_AFTER_BAR),
  }
}

const GAPS_AFTER_BAR = 3

export const measureBeforeBar = ({ service, number }: Pick<SlotColumns, 'service' | 'number'>): number =>
  sum([service, number].map(width => (width === 0 ? 0 : width + 1)))

/** The signs of a time line with their meanings. */
export function slotLegend({ slot, waiting, cross }: Glyphs): readonly Row[] {
  const entries: readonly (readonly [sign: string, look: Look, text: string])[] = [
    [slot.start, GOOD, 'new'],
    [slot.moved, GOOD, 'moved'],
    [cross, DANGER, 'failed'],
    [waiting, WARNING, 'waiting'],
    [slot.starting, QUIET, 'starting'],
    [slot.lost, WARNING, 'node down'],
    [slot.unknown, QUIET, 'unknown'],
    [slot.current, GOOD, 'current'],
    [slot.old, OLD_VERSIONS[0], 'old'],
    [slot.stopped, QUIET, 'stopped'],
  ]
  return entries.map(([sign, look, text]) => [span(sign, look), span(` ${text}`, QUIET)])
}
