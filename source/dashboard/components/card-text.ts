import type { Area } from './area.ts'
import { BORDER_COLUMNS } from './drawn-panel.ts'
import { type Row, span, wrapText } from './text/row.ts'
import { type Look, type Looks, PLAIN } from './theme/theme.ts'

/** The width of the text of a card. */
export const cardTextWidth = (body: Area): number => cardWidth(body) - BORDER_COLUMNS

export const cardWidth = (body: Area): number => cardColumns(body.width)

/** A paragraph. Its lines after the first are indented by the width of `sign`. */
export function paragraph(text: string, width: number, looks: Looks, look: Look = PLAIN, sign = ''): readonly Row[] {
  const indent = ' '.repeat(sign.length)
  return wrapText(text, width - sign.length, looks).map((line, index) => [
    span((index === 0 ? sign : indent) + line, look),
  ])
}

/** The width of a card on a terminal with this many columns. A single free column beside it would look like a fault. */
export const cardColumns = (columns: number): number => (columns < MAX_CARD_COLUMNS + 2 ? columns : MAX_CARD_COLUMNS)

/** Longer lines of text are hard to read. */
const MAX_CARD_COLUMNS = 92
