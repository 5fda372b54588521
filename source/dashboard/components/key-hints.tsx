import type { ReactNode } from 'react'
import { joinRows, type Row, span } from '../../text/row.ts'
import { KEY, type Look, PLAIN } from '../../text/theme/theme.ts'
import { Line } from './line.tsx'

/** `isDefault`: Enter does the same. */
export type KeyHint = readonly [key: string, label: string, isDefault?: boolean]

type Spacing = {
  /** The blanks between two hints. */
  readonly gap?: number
  readonly labelLook?: Look
}

/** Keys with their labels, in one line: `Enter run  Esc close`. */
export function KeyHints({ hints, ...spacing }: Spacing & { readonly hints: readonly KeyHint[] }): ReactNode {
  return <Line>{keyHintsRow(hints, spacing)}</Line>
}

/** The same text as a row, which callers can measure or join with other text. */
export function keyHintsRow(hints: readonly KeyHint[], { gap = 2, labelLook = PLAIN }: Spacing = {}): Row {
  const rows = hints.map(([key, label, isDefault]) =>
    isDefault ? [span(`Enter/${key} ${label}`, DEFAULT_KEY)] : [span(key, KEY), span(` ${label}`, labelLook)],
  )
  return joinRows(rows, span(' '.repeat(gap)))
}

const DEFAULT_KEY: Look = { ...KEY, inverse: true }
