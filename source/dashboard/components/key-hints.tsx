import type { ReactNode } from 'react'
import { joinRows, type Row, span } from '../../text/row.ts'
import { KEY, type Look, PLAIN } from '../../text/theme/theme.ts'
import { CARD_INDENT } from './card-size.ts'
import { useTypesetter, useWidth } from './contexts.ts'
import { Line } from './line.tsx'

/** `isDefault`: Enter does the same. */
export type KeyHint = readonly [key: string, label: string, isDefault?: boolean]

/** Keys with their labels: `Enter run  Esc close`. */
export function keyHintsRow(hints: readonly KeyHint[], labelLook: Look = PLAIN): Row {
  const rows = hints.map(([key, label, isDefault]) => [
    span(isDefault ? `Enter/${key}` : key, KEY),
    span(` ${label}`, labelLook),
  ])
  return joinRows(rows, span('  '))
}

/** The last row of a card. A narrow card needs the room of the indent. */
export function CardKeys({ hints }: { readonly hints: readonly KeyHint[] }): ReactNode {
  const indented = [span(CARD_INDENT), ...keyHintsRow(hints)]
  const fits = useTypesetter().measure(indented) <= useWidth()
  return <Line>{fits ? indented : indented.slice(1)}</Line>
}
