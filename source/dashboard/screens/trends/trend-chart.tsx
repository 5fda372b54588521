import { Box } from 'ink'
import type { ReactNode } from 'react'
import { DAY_MS } from '../../../basics/time-units.ts'
import { joinRows, type Row, span } from '../../../text/row.ts'
import { borderLook, QUIET, STRONG, WARNING } from '../../../text/theme/theme.ts'
import { type Area, BORDER_COLUMNS, BORDER_ROWS, titleWidth } from '../../components/area.ts'
import { findGaps, gapSign } from '../../components/chart/bars.ts'
import { Chart, type Curve } from '../../components/chart/chart.tsx'
import { drawMarks, type Mark } from '../../components/chart/marks.ts'
import { fitAxis, type ValueAxis } from '../../components/chart/value-axis.ts'
import { WithCharts } from '../../components/chart/with-charts.tsx'
import { useDashboardState, useTypesetter, useWidth, WidthContext } from '../../components/contexts.ts'
import { Line } from '../../components/line.tsx'
import { Panel } from '../../components/panel.tsx'
import { axisRow } from '../../components/slots/time-axis.ts'
import { formatClockTime, formatDate } from '../../state/calendar.ts'
import { isStale } from '../../state/last-known.ts'
import type { State } from '../../state/state.ts'
import { fixedWindowMs } from '../../state/time-window.ts'
import { shortenName, typesetterOf } from '../../state/typesetting.ts'
import { findScale, formatSpan, measureExtent, type Series, type TrendList, type TrendRow } from './series.ts'
import { explainMarks, placeMarks } from './trend-marks.ts'
import type { TimeRange } from './trend-points.ts'

type LargeChartsProps = Area & {
  readonly list: TrendList
  readonly row: TrendRow
  readonly range: TimeRange
  readonly footer: readonly Row[]
  /**
   * The charts are below a list. They always stand side by side, because the selection changes their height. They have
   * no time axis, and no growing span in their title, so that a measurement of a still swarm rewrites nothing.
   */
  readonly isDetail?: boolean
}

/** A chart for each series of the selected row, with its incidents. They stand side by side, unless the panel is high. */
export function LargeCharts({ list, row, range, footer, width, height, isDetail }: LargeChartsProps): ReactNode {
  const state = useDashboardState()
  const { glyphs, isCoarse } = useTypesetter()
  const all = list.listSeries(state, row.id, range)
  const incidents = list.listIncidents(state, row.id).filter(({ at }) => at > range.from)
  const innerHeight = height - BORDER_ROWS - footer.length
  const across = !isDetail && innerHeight >= all.length * MIN_STACKED_HEIGHT ? 1 : all.length
  const area = {
    width: Math.floor((width - BORDER_COLUMNS + GAP) / across) - GAP,
    height: Math.floor((innerHeight * across) / all.length) - ROWS_ABOVE_CURVE,
  }
  const { charts, axisWidth, columns } = fitCharts(all, area)
  const marks = placeMarks(incidents, range, columns, glyphs)
  const times = drawTimes(state, range, axisWidth, columns)
  const caption = joinRows(Array<Row>(across).fill(times), span(glyphs.border.bottom.repeat(GAP), borderLook(false)))
  const isGrowing = range.to - range.from < (fixedWindowMs(state) ?? DAY_MS)
  const start = formatClockTime(range.from, state.ui.preferences.timeZone)
  const during = isDetail && isGrowing ? ` since ${start}` : ` ${formatSpan(state, range)}`
  const title = [
    span(shortenName(state, row.name, titleWidth({ width, height }) - during.length), STRONG),
    span(during, QUIET),
  ]
  const hasGap = charts.some(({ curve }) => findGaps(curve.measured ?? curve.values).includes(true))
  const gapNote = span(`${incidents.length > 0 ? '  ' : ''}${gapSign(isCoarse)} not measured`, QUIET)
  const note = [...explainMarks(incidents, glyphs), ...(hasGap ? [gapNote] : [])]
  return (
    <Panel {...{ width, height, title, footer, note }} caption={isDetail ? [] : caption}>
      <WithCharts>
        <Box flexDirection={across === 1 ? 'column' : 'row'} columnGap={GAP}>
          <WidthContext value={area.width}>
            {charts.map(chart => (
              <MarkedChart key={chart.series.title} {...{ chart, axisWidth, marks }} />
            ))}
          </WidthContext>
        </Box>
      </WithCharts>
    </Panel>
  )
}

const GAP = 2
const MIN_STACKED_HEIGHT = 11
/** The heading and the marks. */
const ROWS_ABOVE_CURVE = 2

type MarkedChartProps = { readonly chart: FittedChart; readonly axisWidth: number; readonly marks: readonly Mark[] }

function MarkedChart({ chart: { series, curve, axis }, axisWidth, marks }: MarkedChartProps): ReactNode {
  const typesetter = useTypesetter()
  const width = useWidth()
  const { title, present, detail = '', formatPeak, shape } = series
  const isKnown = curve.values.some(value => value !== null)
  const parts: readonly Row[] = [
    [span(`${title}: `, STRONG), present],
    [span(detail && ` ${detail}`, QUIET)],
    isKnown && formatPeak ? [span(`, peak ${formatPeak(measureExtent(curve).top)}`, QUIET)] : [],
    curve.targets?.some(target => target !== null)
      ? [span(`  ${typesetter.glyphs.line}`, WARNING), span(' target', QUIET)]
      : [],
  ]
  return (
    <Box flexDirection="column" flexShrink={0} width={width}>
      <Line>{typesetter.takeFitting(parts, span(''), width)}</Line>
      <Line>{[span(' '.repeat(axisWidth)), ...drawMarks(typesetter, marks, curve.values.length)]}</Line>
      <Chart {...{ curve, shape, axis, axisWidth }} marked={marks.map(({ column }) => column)} />
    </Box>
  )
}

type FittedChart = { readonly series: Series; readonly curve: Curve; readonly axis: ValueAxis }
type FittedCharts = { readonly charts: readonly FittedChart[]; readonly axisWidth: number; readonly columns: number }

/** Charts of one size, with equal columns. The labels depend on the values, and their number on the width of the labels. */
export function fitCharts(all: readonly Series[], area: Area, axisWidth = MIN_AXIS_WIDTH): FittedCharts {
  const columns = Math.max(1, area.width - axisWidth)
  const charts = all.map(series => {
    const curve = series.createCurve(columns)
    return { series, curve, axis: fitAxis(series.quantity, Math.max(1, area.height), findScale(series, curve)) }
  })
  const needed = 1 + Math.max(...charts.flatMap(({ axis }) => axis.labels.map(({ length }) => length)))
  return needed > axisWidth ? fitCharts(all, area, needed) : { charts, axisWidth, columns }
}

const MIN_AXIS_WIDTH = '100% '.length

/** Clock times, for the border below a chart. */
function drawTimes(state: State, range: TimeRange, axisWidth: number, columns: number): Row {
  const { glyphs } = typesetterOf(state)
  const { timeZone } = state.ui.preferences
  const line = span(glyphs.border.bottom, borderLook(false))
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
  return [span(line.text.repeat(axisWidth), line.look), ...times]
}
