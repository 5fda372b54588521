import { AGE_WIDTH, formatAge } from '../../../swarm/cluster/docker-format.ts'
import { type Row, type Span, span } from '../../../text/row.ts'
import type { TableColumn } from '../../components/table/place-columns.ts'
import { swarmNow } from '../../state/clock.ts'
import type { State } from '../../state/state.ts'

/**
 * Everything that a cell depends on, apart from its row. `isNarrow`: headings and errors are shorter than the docker
 * CLI's.
 */
export type CellContext = { readonly state: State; readonly isNarrow: boolean }

/** A column of a list: its heading, its order and its cells. */
export type Column<T> = Omit<
  TableColumn<T>,
  'title' | 'cell' | 'nameOf' | 'among' | 'rank' | 'minWidth' | 'isMinor' | 'yieldsToNames'
> & {
  /** Also in the user's configuration and for `:sort`. */
  readonly name: string
  /** `''` for a column without a heading. */
  readonly title?: string
  readonly narrowTitle?: string
  /** If there is no room for all columns, those with the highest rank are left out first. */
  readonly rank?: number | ((state: State) => number)
  /** Shows CPU or memory in use, which the nodes report apart from readings. Sorts the largest first. */
  readonly isUsage?: true
  /** Omitted for a column that only sorts. */
  cell?(row: T, context: CellContext): Span | Row
  /** The value that the rows are sorted by. Omitted if they cannot be sorted by this column. */
  sortBy?(row: T, state: State): string | number
  nameOf?(row: T, state: State): string
  readonly minWidth?: number | ((state: State) => number)
  readonly isMinor?: boolean | ((state: State) => boolean)
  readonly yieldsToNames?: boolean | ((state: State) => boolean)
  readonly among?: (state: State) => readonly string[]
  /** Omitted: always. */
  readonly isShown?: (state: State) => boolean
}

/** The column that names each row. It is left out last, and its shortened names differ from each other. */
export function nameColumn<T>(
  name: string,
  minWidth: NonNullable<Column<T>['minWidth']>,
  nameOf: (row: T) => string,
): Column<T> {
  return { name, title: name.toUpperCase(), rank: 0, minWidth, nameOf, sortBy: nameOf, cell: row => span(nameOf(row)) }
}

/** Sorts the newest first. */
export function ageColumn<T>(name: string, rank: number, timeOf: (row: T) => number): Column<T> {
  const cell = (row: T, { state }: CellContext): Span => span(formatAge(timeOf(row), swarmNow(state)))
  return { name, title: name.toUpperCase(), rank, reservedWidth: AGE_WIDTH, sortBy: row => -timeOf(row), cell }
}

/**
 * The columns as `<Table>` expects them. A cell that needs no context keeps its function, so that the measured
 * width of the column is cached from frame to frame.
 */
export function toTableColumns<T>(columns: readonly Column<T>[], context: CellContext): readonly TableColumn<T>[] {
  const { state, isNarrow } = context
  return columns.flatMap(column => {
    const {
      cell,
      nameOf,
      among,
      isShown,
      minWidth,
      title = '',
      narrowTitle = title,
      rank = 0,
      isMinor = false,
      yieldsToNames = false,
      sortBy: _,
      isUsage: __,
      ...rest
    } = column
    if (cell === undefined || isShown?.(state) === false) return []
    return {
      ...rest,
      rank: typeof rank === 'number' ? rank : rank(state),
      isMinor: typeof isMinor === 'boolean' ? isMinor : isMinor(state),
      yieldsToNames: typeof yieldsToNames === 'boolean' ? yieldsToNames : yieldsToNames(state),
      title: isNarrow ? narrowTitle : title,
      cell: cell.length < 2 ? (cell as TableColumn<T>['cell']) : (row: T) => cell(row, context),
      ...(minWidth === undefined ? {} : { minWidth: typeof minWidth === 'number' ? minWidth : minWidth(state) }),
      ...(nameOf === undefined ? {} : { nameOf: (row: T) => nameOf(row, state) }),
      ...(among === undefined ? {} : { among: among(state) }),
    }
  })
}

/** From this width on, headings and errors are those of the docker CLI. */
export const MIN_WIDTH_FOR_DOCKER_TITLES = 100
