import { memoize } from '../../../basics/memoize.ts'
import { listSharedStarts, measureWidest } from '../../../text/cut-name.ts'

/** The widths of the matrix, in cells. */
export type MatrixLayout = {
  readonly nameWidth: number
  /** The room for the tasks of one service on one node, one cell each. */
  readonly cellWidth: number
  /** With the blank after the tasks. */
  readonly columnWidth: number
  readonly hasVerticalNames: boolean
  /** The rows of each node's name. `null`: the names are cut or vertical. */
  readonly headings: Headings | null
  /** How many nodes are on the screen. */
  readonly visibleNodes: number
}

type Headings = readonly (readonly string[])[]

/** The column of the tasks without a node. */
export const NO_NODE_WIDTH = 7

/** The border of the panel, and the mark at the start of a row. */
const FRAME_WIDTH = 6
const GAP = 2
/** Names that do not fit are cut if each has this many cells, and vertical if not. */
const MIN_CUT_NAME = 12
const MAX_NAME_COLUMN = 16
const MIN_SERVICE_WIDTH = 12
const MAX_HEADING_ROWS = 3

/** The content that the widths depend on. */
export type MatrixSize = {
  /** Visible text, without the domain that all share. */
  readonly nodeNames: readonly string[]
  /** The tasks in the fullest cell. If possible, columns have room for all of them. */
  readonly maxTasksPerCell: number
  /** The longest name of a service, in cells. */
  readonly serviceWidth: number
  readonly sumWidth: number
}

/**
 * Services get a quarter of the width. The rest goes to the narrowest horizontal names of nodes, then to whole names of
 * services, then to wider columns. `columns`: the width of the screen.
 */
export function layoutMatrix(
  columns: number,
  { nodeNames, maxTasksPerCell, serviceWidth, sumWidth }: MatrixSize,
): MatrixLayout {
  const inner = columns - FRAME_WIDTH
  const room = inner - 3 * GAP - NO_NODE_WIDTH - sumWidth
  const nodes = nodeNames.length
  const shareBeside = (width: number) => Math.floor((room - width) / Math.max(1, nodes))
  const minNameWidth = Math.min(30, Math.max(MIN_SERVICE_WIDTH, Math.floor(inner / 4)))
  const minColumn = maxTasksPerCell > 1 || nodeNames.some(name => WIDE_CHARACTERS.test(name)) ? 3 : 2
  const choices = listHeadings(nodeNames)
  const horizontalColumn = Math.max(minColumn, Math.min(MIN_CUT_NAME, ...choices.map(({ width }) => width + 1)))
  const wholeNameWidth = Math.max(MIN_SERVICE_WIDTH, serviceWidth)
  const hasVerticalNames = horizontalColumn > Math.max(minColumn, shareBeside(Math.min(minNameWidth, wholeNameWidth)))
  const spare = room - nodes * (hasVerticalNames ? minColumn : horizontalColumn)
  // If the nodes scroll, their range stands above the names of the services.
  const nameWidth = spare < Math.min(minNameWidth, wholeNameWidth) ? minNameWidth : Math.min(wholeNameWidth, spare)
  const maxColumn = hasVerticalNames
    ? Math.max(3, maxTasksPerCell + 1)
    : Math.max(MAX_NAME_COLUMN, measureWidest(nodeNames) + GAP)
  const columnWidth = Math.min(maxColumn, Math.max(minColumn, shareBeside(nameWidth)))
  return {
    nameWidth,
    cellWidth: columnWidth - 1,
    columnWidth,
    hasVerticalNames,
    headings: choices.find(({ width }) => width < columnWidth)?.headings ?? null,
    visibleNodes: Math.min(nodes, Math.max(1, Math.floor((room - nameWidth) / columnWidth))),
  }
}

/** Korean letters are the first wide characters in Unicode. */
const WIDE_CHARACTERS = /[\u1100-\uffff]/

/** The ways to write the names horizontally, the best first: whole, then without their shared start in more and more rows. */
const listHeadings = memoize((names: readonly string[]) => {
  const shared = listSharedStarts(names).at(-1) ?? ''
  const broken = Array.from({ length: MAX_HEADING_ROWS }, (_, index) =>
    names.map(name => breakAtHyphens(name.slice(shared.length), index + 1)),
  )
  return [names.map(name => [name]), ...broken].map(headings => ({ headings, width: measureWidest(headings.flat()) }))
})

/** Counts words instead of cells, so that similar names break at the same places. */
function breakAtHyphens(name: string, rows: number): readonly string[] {
  const words = name.split('-')
  const startOf = (row: number) => Math.floor((row * words.length) / rows)
  return Array.from({ length: rows }, (_, row) => words.slice(startOf(row), startOf(row + 1)).join('-'))
}
