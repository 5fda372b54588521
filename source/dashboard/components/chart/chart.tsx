import { memo, type ReactNode } from 'react'
import { isSameData } from '../../../basics/objects.ts'
import { useTypesetter } from '../contexts.ts'
import { Lines } from '../line.tsx'
import { mergeSpans, type Row, span } from '../text/row.ts'
import { FAINT, QUIET } from '../theme/theme.ts'
import { drawLegend, type Legend } from './legend.ts'
import { drawMarks, type Mark } from './marks.ts'
import { type Curve, drawPlot, fillBlanks } from './plot.ts'
import type { ValueAxis } from './value-axis.ts'
import { useCharts } from './with-charts.tsx'

type ChartProps = {
  readonly axis: ValueAxis
  /** The cells of the value axis, and the columns of the curves. */
  readonly axisWidth: number
  readonly columns: number
  readonly curves: readonly Curve[]
  readonly marks: readonly Mark[]
  readonly legend?: Legend | undefined
}

/** A row of marks above curves over time, with a legend beside them. Drawing is slow, so equal data is not drawn again. */
export const Chart = memo(function Chart({ axis, axisWidth, columns, curves, marks, legend }: ChartProps): ReactNode {
  const charts = useCharts()
  const typesetter = useTypesetter()
  const { glyphs, fit } = typesetter
  const guided = marks.length * MIN_COLUMNS_PER_GUIDE <= columns ? marks : []
  const guides = new Map(guided.map(({ column }) => [column, span(glyphs.border.left, FAINT)]))
  const plot = drawPlot(charts, typesetter, curves, axis, columns).map((cells, row): Row => {
    const label = axis.labels[row] ?? ''
    const grid = label === '' ? null : span(glyphs.waiting, FAINT)
    const shown = cells.map((cell, column) => {
      const isBackground = cell === null || cell.isFill === true
      return (isBackground ? guides.get(column) : cell) ?? cell ?? (column % 2 === 0 ? grid : null)
    })
    return [span(`${label} `.padStart(axisWidth), QUIET), ...mergeSpans(fillBlanks(shown))]
  })
  const top = [span(' '.repeat(axisWidth)), ...fit(drawMarks(typesetter, marks, columns), columns)]
  const beside = legend === undefined ? [] : drawLegend(charts, typesetter, legend)
  return <Lines rows={[top, ...plot].map((row, index) => [...row, ...(beside[index] ?? [])])} isTable />
}, isSameData)

/** More guides would hide the curves. */
const MIN_COLUMNS_PER_GUIDE = 6

/** The rows of a chart that its value axis does not have. */
export const MARK_ROWS = 1
