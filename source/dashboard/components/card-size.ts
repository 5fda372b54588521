import { type Area, BORDER_COLUMNS } from './area.ts'

/** The width of the text of a card. */
export const cardTextWidth = (body: Area): number => cardColumns(body.width) - BORDER_COLUMNS

/** The width of a card on a terminal with this many columns. A single free column beside it would look like a fault. */
export const cardColumns = (columns: number): number => (columns < MAX_CARD_COLUMNS + 2 ? columns : MAX_CARD_COLUMNS)

/** Facts and keys begin in the same column as the text behind a symbol. */
export const CARD_INDENT = '  '

/** The height of `<CardKeys>`. */
export const KEY_ROWS = 1

/** Longer lines of text are hard to read. */
const MAX_CARD_COLUMNS = 92
