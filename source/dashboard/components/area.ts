/** A size in cells. */
export type Area = { readonly width: number; readonly height: number }

/** The cells of an area that the border of its panel takes: a line above and below, a line and a blank at each side. */
export const BORDER_ROWS = 2
export const BORDER_COLUMNS = 4

/** The column of the first letter of a title. */
export const TITLE_COLUMN = 3

/** The columns that a title can have. */
export const titleWidth = (area: Area): number => area.width - BORDER_COLUMNS - 2

/** The border and the heading of a table. */
export const TABLE_ROWS = BORDER_ROWS + 1

/** The blanks around the title and the note of a panel, and a piece of the border between them. */
export const NOTE_MARGIN = 3
