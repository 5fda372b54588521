import type { Area } from './area.ts'
import type { Row } from './text/row.ts'

/** The cells of an area that the border of its panel takes: a line above and below, a line and a blank at each side. */
export const BORDER_ROWS = 2
export const BORDER_COLUMNS = 4

/** The column of the first letter of a title. */
export const TITLE_COLUMN = 3

/** The columns that a title can have. */
export const titleWidth = (area: Area): number => area.width - BORDER_COLUMNS - 2

/** The content of the area of a panel, from top to bottom. */
export type DrawnPanel = {
  readonly boxes: readonly PanelBox[]
  /** Rows without a border. */
  readonly rowsBelow?: readonly Row[]
  /** The identities of the rows of a list, the first of them in line `top`. */
  readonly ids?: readonly string[]
  readonly top?: number
}

/** The props and the rows of a `<Panel>`. */
export type PanelBox = {
  readonly area: Area
  readonly title: Row
  readonly note?: Row
  readonly isFocused?: boolean
  readonly rows: readonly Row[]
}

/** A panel that is one box. */
export const drawPanel = (box: PanelBox): DrawnPanel => ({ boxes: [box] })

export const addRowsBelow = (drawn: DrawnPanel, rows: readonly Row[]): DrawnPanel => ({
  ...drawn,
  rowsBelow: [...(drawn.rowsBelow ?? []), ...rows],
})
