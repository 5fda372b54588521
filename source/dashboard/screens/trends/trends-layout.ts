import type { Area } from '../../components/area.ts'

/** Divides an area between charts, row by row. The first row has fewer charts if they do not come out even. */
export function placeCharts(count: number, { width, height }: Area): readonly Area[] {
  const columns = chooseColumns(count, { width, height })
  const rows = Math.ceil(count / columns)
  return divide(height, rows).flatMap((rowHeight, row) =>
    divide(width, row === 0 ? count - (rows - 1) * columns : columns).map(cells => ({
      width: cells,
      height: rowHeight,
    })),
  )
}

/** Whether each of these charts would be large enough to read. */
export const hasRoomFor = (count: number, area: Area): boolean =>
  rateSize(count, chooseColumns(count, area), area) >= MIN_RATING

const chooseColumns = (count: number, area: Area): number =>
  Array.from({ length: count }, (_, index) => index + 1).reduce((best, columns) =>
    rateSize(count, columns, area) > rateSize(count, best, area) ? columns : best,
  )

/** The rows of the largest well-shaped chart that fits into each place. */
const rateSize = (count: number, columns: number, { width, height }: Area): number =>
  Math.min(width / columns / COLUMNS_PER_ROW, height / Math.ceil(count / columns))

const COLUMNS_PER_ROW = 5
const MIN_RATING = 8

/** Whole parts that differ by 1 at most. */
export const divide = (total: number, count: number): readonly number[] =>
  Array.from(
    { length: count },
    (_, index) => Math.ceil((total * (index + 1)) / count) - Math.ceil((total * index) / count),
  )
