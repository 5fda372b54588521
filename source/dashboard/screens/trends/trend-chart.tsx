import type { ReactNode } from 'react'
import { type Area, BORDER_COLUMNS, BORDER_ROWS } from '../../components/area.ts'
import { Chart, MARK_ROWS } from '../../components/chart/chart.tsx'
import type { Legend } from '../../components/chart/legend.ts'
import type { Curve } from '../../components/chart/plot.ts'
import { fitAxis, type Quantity } from '../../components/chart/value-axis.ts'
import { WithCharts } from '../../components/chart/with-charts.tsx'
import { useDashboardState, useTypesetter } from '../../components/contexts.ts'
import { Panel } from '../../components/panel.tsx'
import { axisRow } from '../../components/slots/time-axis.ts'
import { type Row, span } from '../../components/text/row.ts'
import { borderLook } from '../../components/theme/theme.ts'
import { formatClockTime, formatDate } from '../../state/calendar.ts'
import { isStale } from '../../state/last-known.ts'
import { listMarks } from './trend-marks.ts'
import type { TimeRange } from './trend-points.ts'

/** The place of a chart, with its border. */
export type ChartPlace = Area & { readonly range: TimeRange; readonly isFocused: boolean }

type TrendChartProps = ChartPlace & {
  readonly title: string
  /** The first that fits is shown. */
  readonly notes: readonly Row[]
  readonly quantity: Quantity
  readonly listCurves: (columns: number) => readonly Curve[]
  /** The lowest value that the axis must have, from those of the curves. Omitted: 0. */
  readonly findLowest?: (lowest: number, highest: number) => number
  readonly legend?: Legend
}

/** A chart in a panel, with the marks of the journal, and with clock times on the lower border. */
export function TrendChart(props: TrendChartProps): ReactNode {
  const { width, height, range, isFocused, title, notes, legend } = props
  const state = useDashboardState()
  const { swarm, ui } = state
  const typesetter = useTypesetter()
  const { glyphs, measure } = typesetter
  const { timeZone } = ui.preferences
  const { axis, axisWidth, columns, curves } = fitCurves(props)
  const line = span((isFocused ? glyphs.focusedBorder : glyphs.border).bottom, borderLook(isFocused))
  const cellMs = (range.to - range.from) / columns
  const times = axisRow(
    // The axis ends with a blank, which takes the last column.
    { cells: columns - 1, cellMs, endsAt: range.to - cellMs },
    {
      now: range.to - cellMs,
      nowLabel: isStale(state) ? 'last data' : 'now',
      isDense: true,
      formatTime: at => formatClockTime(at, timeZone),
      formatDay: at => formatDate(at, timeZone),
      glyphs,
      line,
    },
  )
  const note = notes.find(row => measure(title) + measure(row) + HEADING_MARGINS < width - BORDER_COLUMNS)
  const caption = [span(line.text.repeat(axisWidth), line.look), ...times]
  const marks = listMarks(swarm.journal, range, columns, typesetter)
  return (
    <Panel {...{ width, height, isFocused, title, note, caption }}>
      <WithCharts>
        <Chart {...{ axis, axisWidth, columns, curves, marks, legend }} />
      </WithCharts>
    </Panel>
  )
}

/** A blank on each side of the title and of the note. */
const HEADING_MARGINS = 4

/** The labels depend on the values, and the number of values on the width of the labels. */
function fitCurves({ width, height, quantity, listCurves, findLowest = () => 0, legend }: TrendChartProps) {
  const rows = Math.max(1, height - BORDER_ROWS - MARK_ROWS)
  for (let axisWidth = MIN_AXIS_WIDTH; ; ) {
    const columns = Math.max(1, width - BORDER_COLUMNS - (legend?.width ?? 0) - axisWidth)
    const curves = listCurves(columns)
    const known = curves.flatMap(({ values }) => values.filter(value => value !== null))
    const highest = Math.max(0, ...known)
    const lowest = Math.max(0, findLowest(Math.min(highest, ...known), highest))
    const axis = fitAxis(quantity, rows, highest, lowest)
    const needed = Math.max(...axis.labels.map(({ length }) => length)) + 1
    if (needed <= axisWidth) return { axis, axisWidth, columns, curves }
    axisWidth = needed
  }
}

const MIN_AXIS_WIDTH = 4
