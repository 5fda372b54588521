import { formatDuration } from '../../../basics/durations.ts'
import { HOUR_MS, MINUTE_MS, SECOND_MS } from '../../../basics/time-units.ts'
import type { Row, Span } from '../../../text/row.ts'
import type { Look } from '../../../text/theme/theme.ts'
import type { ChartValues, CurveShape } from '../../components/chart/blessed-charts.ts'
import type { Curve } from '../../components/chart/chart.tsx'
import type { AxisScale, Quantity } from '../../components/chart/value-axis.ts'
import { formatClockTime } from '../../state/calendar.ts'
import { isStale } from '../../state/last-known.ts'
import type { State } from '../../state/state.ts'
import type { PanelDefinition } from '../panels/panel.ts'
import type { Incident } from './trend-marks.ts'
import type { TimeRange } from './trend-points.ts'

/** One number over time, for a small graph and for a large chart. */
export type Series = {
  readonly title: string
  /** The present value, or the reason why there is none. */
  readonly present: Span
  /** Follows the present value above a large chart: `of 4 cores`. */
  readonly detail?: string
  readonly quantity: Quantity
  readonly shape: CurveShape
  readonly createCurve: (columns: number) => Curve
  /** The values that the axis must have, from those of the curve. Omitted: from 0 to above the highest. */
  readonly widenScale?: (extent: AxisScale) => AxisScale
  /** Omitted if a peak has no meaning. */
  readonly formatPeak?: (value: number) => string
}

export type TrendRow = { readonly id: string; readonly name: string }

/** A list of small graphs. Each of its rows has one or two series. */
export type TrendList = Omit<PanelDefinition<TrendRow>, 'name' | 'idOf' | 'fieldsOf' | 'Component'> & {
  /** `null` while there are no numbers. */
  readonly findRange: (state: State) => TimeRange | null
  readonly listSeries: (state: State, id: string, range: TimeRange) => readonly Series[]
  readonly listIncidents: (state: State, id: string) => readonly Incident[]
  /** Omitted: each graph has its own scale. */
  readonly listHeadings?: (state: State) => readonly GraphHeading[]
  readonly drawNote?: (state: State) => Row
}

/** A column of small graphs with one scale from 0 to `top`. `name`: of the column that sorts by it. */
export type GraphHeading = {
  readonly name: string
  readonly title: string
  readonly top: number
  readonly topLabel: string
}

export const colourValues = (values: ChartValues, findLook: (value: number) => Look): Curve => ({
  values,
  looks: values.map(value => findLook(value ?? 0)),
})

/** The lowest and the highest number of a curve. Both are 0 if it has none. */
export function measureExtent({ values, targets = [] }: Curve): AxisScale {
  const known = [...values, ...targets].filter(value => value !== null)
  const top = Math.max(0, ...known)
  return { base: Math.min(top, ...known), top }
}

export function findScale({ widenScale }: Series, curve: Curve): AxisScale {
  const extent = measureExtent(curve)
  return widenScale?.(extent) ?? { base: 0, top: extent.top * HEADROOM }
}

/** A steady amount must not look like a full meter. */
export const HEADROOM = 1.2

/** `last 4 min 30 s`. Without a connection: `15 min to 12:03:10`. */
export function formatSpan(state: State, { from, to }: TimeRange): string {
  const unitMs = SPAN_UNITS_MS.findLast(ms => 5 * ms <= to - from) ?? SECOND_MS
  const length = formatDuration(Math.max(1, Math.round((to - from) / unitMs)) * unitMs)
  return isStale(state) ? `${length} to ${formatClockTime(to, state.ui.preferences.timeZone)}` : `last ${length}`
}

const SPAN_UNITS_MS = [10_000, MINUTE_MS, HOUR_MS]
