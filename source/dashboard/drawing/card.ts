import type { Area } from './area.ts'
import { cardWidth } from './card-text.ts'
import { BORDER_ROWS, drawPanel } from './panel.ts'
import { dropStart, fitRow, keepStart, type Row, span } from './row.ts'
import { type Looks, titleLook } from './theme.ts'

export type Card = { readonly title: string; readonly rows: readonly Row[] }

/** Covers the middle of the body's rows with a card. Rows of the card that do not fit are cut off at the bottom. */
export function coverWithCard(below: readonly Row[], { title, rows }: Card, body: Area, looks: Looks): readonly Row[] {
  const area = { width: cardWidth(body), height: Math.min(rows.length + BORDER_ROWS, body.height) }
  const top = Math.floor((body.height - area.height) / 2)
  const left = Math.floor((body.width - area.width) / 2)
  const panel = drawPanel({ area, title: [span(title, titleLook(true))], isFocused: true, rows, looks })
  return below.map((row, index) => {
    const cover = panel.rows[index - top]
    if (cover === undefined) return row
    const fitted = fitRow(row, body.width, looks)
    return [
      ...keepStart(fitted, left),
      ...fitRow(cover, area.width, looks),
      ...dropStart(fitted, left + area.width, looks),
    ]
  })
}
