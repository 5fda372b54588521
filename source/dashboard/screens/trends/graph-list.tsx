import { Box } from 'ink'
import { memo, type ReactNode } from 'react'
import { memoizeLast } from '../../../basics/memoize.ts'
import { isSameData } from '../../../basics/objects.ts'
import { addMargins, joinRows, type Row, span, textOfRow } from '../../../text/row.ts'
import { QUIET } from '../../../text/theme/theme.ts'
import type { Typesetter } from '../../../text/typesetter.ts'
import { BORDER_ROWS } from '../../components/area.ts'
import { type Curve, drawSmallGraph } from '../../components/chart/chart.tsx'
import type { AxisScale } from '../../components/chart/value-axis.ts'
import { useCharts, WithCharts } from '../../components/chart/with-charts.tsx'
import { useDashboardState, useTypesetter, useWidth, WidthContext } from '../../components/contexts.ts'
import { Line } from '../../components/line.tsx'
import { Panel } from '../../components/panel.tsx'
import { List, ListRow } from '../../components/table/list.tsx'
import { listWidth, MARKER_COLUMNS } from '../../components/table/list-size.ts'
import { currentView } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import { typesetterOf } from '../../state/typesetting.ts'
import type { PanelDefinition, PaneProps } from '../panels/panel.ts'
import { useList } from '../panels/use-list.ts'
import { findScale, formatSpan, type GraphHeading, type Series, type TrendList, type TrendRow } from './series.ts'

export type TrendPanel = TrendList & PanelDefinition<TrendRow>

/** `peers`: all lists of the screen. */
type GraphListProps = { readonly panel: TrendPanel; readonly peers: readonly TrendPanel[]; readonly pane: PaneProps }

/** A name, and a small graph with the present value for each series. */
export function GraphList({ panel, peers, pane }: GraphListProps): ReactNode {
  const state = useDashboardState()
  const { measure } = useTypesetter()
  const range = panel.findRange(state)
  const { headings, rowHeight } = layOutList(state, panel, pane.width)
  const hasHeadings = headings.length > 0
  const list = useList(panel, pane, { above: Number(hasHeadings), rowHeight })
  const visible = list.rows.slice(list.window.first, list.window.end)
  const seriesByRow = new Map(visible.map(row => [row, range === null ? [] : panel.listSeries(state, row.id, range)]))
  const drawLabel = ({ title, present }: Series): Row =>
    hasHeadings ? [present] : [present, span(` ${title.toLowerCase()}`, QUIET)]
  const labels = [...seriesByRow.values()].flat().map(series => textOfRow(drawLabel(series)).length)
  // With enough room, the graphs of all lists have the same columns.
  const longestOfAll = Math.max(...peers.map(peer => measureLongestName(peer.rows(state), measure)))
  const isAligned = measureCell(pane.width, longestOfAll) > TITLED_VALUE_WIDTH + WIDE_GRAPH_WIDTH
  const nameWidth = isAligned ? longestOfAll : rowHeight === 1 ? measureLongestName(list.rows, measure) : 0
  const cellWidth = measureCell(pane.width, nameWidth)
  const labelWidth = Math.max(isAligned || !hasHeadings ? TITLED_VALUE_WIDTH : VALUE_WIDTH, ...labels)

  function toGraph(series: Series, index: number): Graph {
    const curve = series.createCurve(Math.max(1, cellWidth - labelWidth - 1))
    const top = headings[index]?.top
    return { label: drawLabel(series), curve, scale: top === undefined ? findScale(series, curve) : { base: 0, top } }
  }

  const note = panel.drawNote?.(state) ?? []
  return (
    <Panel
      {...pane}
      note={range === null ? '' : formatSpan(state, range)}
      position={list.position}
      caption={note.length === 0 ? [] : addMargins(note)}
    >
      <WithCharts>
        {hasHeadings && <ListRow>{drawHeadings(state, panel, headings, nameWidth, cellWidth)}</ListRow>}
        <List {...list} selectedId={pane.isFocused ? list.selectedId : null}>
          {row => (
            <GraphRow
              name={row.name}
              graphs={seriesByRow.get(row)?.map(toGraph) ?? []}
              {...{ nameWidth, labelWidth }}
            />
          )}
        </List>
      </WithCharts>
    </Panel>
  )
}

/** The height that shows all rows, with the border. A filter does not change it. */
export function measureGraphList(state: State, panel: TrendPanel, width: number): number {
  const { headings, rowHeight } = layOutList(state, panel, width)
  return BORDER_ROWS + Number(headings.length > 0) + Math.max(1, rowHeight * panel.rows(state).length)
}

type ListLayout = {
  readonly headings: readonly GraphHeading[]
  readonly rowHeight: number
}

/** Names are not cut. If they leave no room for the graphs, these stand below them. */
function layOutList(state: State, panel: TrendPanel, width: number): ListLayout {
  const { measure } = typesetterOf(state)
  const rows = panel.rows(state)
  return {
    headings: rows.length === 0 ? [] : (panel.listHeadings?.(state) ?? []),
    rowHeight: measureCell(width, measureLongestName(rows, measure)) > VALUE_WIDTH + MIN_GRAPH_WIDTH ? 1 : 2,
  }
}

/** The width of a graph with its value. */
const measureCell = (width: number, nameWidth: number): number =>
  Math.floor((listWidth({ width }) - nameWidth) / 2) - GAP.text.length

const measureLongestName = memoizeLast((rows: readonly TrendRow[], measure: Typesetter['measure']): number =>
  Math.max(MIN_NAME_WIDTH, ...rows.map(({ name }) => measure(name))),
)

const GAP = span('  ')
const MIN_NAME_WIDTH = 6
const WIDE_GRAPH_WIDTH = 24
const MIN_GRAPH_WIDTH = 6
const VALUE_WIDTH = '12.5 GiB'.length
const TITLED_VALUE_WIDTH = '100/100 running'.length

/** `CPU used, 0 to 100%`, or as much of it as fits. */
function drawHeadings(
  state: State,
  panel: TrendPanel,
  headings: readonly GraphHeading[],
  nameWidth: number,
  cellWidth: number,
): Row {
  const { fit, glyphs } = typesetterOf(state)
  const sort = currentView(state).sorts[panel.name]
  const markSort = (name: string) =>
    sort?.column === name ? glyphs[sort.isDescending ? 'descending' : 'ascending'] : ''
  const cells = headings.map(({ name, title, topLabel }) => {
    const long = `${title} used${markSort(name)}, 0 to ${topLabel}`
    return fit(
      [span(long.length <= cellWidth ? long : `${title}${markSort(name) || ' '}0-${topLabel}`, QUIET)],
      cellWidth,
    )
  })
  return joinRows([nameWidth === 0 ? [] : fit([span(`NAME${markSort('name')}`, QUIET)], nameWidth), ...cells], GAP)
}

type Graph = { readonly label: Row; readonly curve: Curve; readonly scale: AxisScale }

type GraphRowProps = {
  readonly name: string
  readonly graphs: readonly Graph[]
  /** 0 if the name has a line of its own. */
  readonly nameWidth: number
  readonly labelWidth: number
}

/** Only the name shows the selection, because reverse video would turn a graph upside down. */
const GraphRow = memo(function GraphRow({ name, graphs, nameWidth, labelWidth }: GraphRowProps): ReactNode {
  const charts = useCharts()
  const width = useWidth()
  const typesetter = useTypesetter()
  const cells = graphs.flatMap(({ label, curve, scale }) => [
    GAP,
    ...drawSmallGraph(charts, typesetter, curve, scale),
    span(' '),
    ...typesetter.fit(label, labelWidth),
  ])
  const indent = MARKER_COLUMNS + nameWidth
  const isBelow = nameWidth === 0
  return (
    <Box flexDirection={isBelow ? 'column' : 'row'} flexShrink={0}>
      <WidthContext value={isBelow ? width : indent}>
        <ListRow>{[span(name)]}</ListRow>
      </WidthContext>
      <Box marginLeft={isBelow ? indent : 0}>
        <Line isTableRow width={width - indent}>
          {cells}
        </Line>
      </Box>
    </Box>
  )
}, isSameData)
