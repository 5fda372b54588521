import { Box } from 'ink'
import type { ClusterNode, ClusterService } from '../../../swarm/cluster/cluster.ts'
import { cutRows } from '../../../text/command.ts'
import type { Passage } from '../../../text/passage.ts'
import { BORDER_COLUMNS, BORDER_ROWS, TABLE_ROWS } from '../../components/area.ts'
import type { Fact } from '../../components/facts/fact.ts'
import { FactColumns, measureFactColumns } from '../../components/facts/fact-columns.tsx'
import { Panel } from '../../components/panel.tsx'
import { ListRows } from '../../components/table/list.tsx'
import { formatPosition, listWidth } from '../../components/table/list-size.ts'
import { Table } from '../../components/table/table.tsx'
import { findNodeUsage } from '../../state/node-reports.ts'
import type { State } from '../../state/state.ts'
import { typesetterOf } from '../../state/typesetting.ts'
import type { Detail, DetailPane, PanelDefinition } from '../panels/panel.ts'
import { listColumns } from '../panels/table-columns.ts'
import { countSlots } from '../slots/share-rows.ts'
import { SlotsOfServices } from '../slots/slots-panel.tsx'
import { NODE_TRENDS } from '../trends/node-trends.ts'
import { LargeCharts } from '../trends/trend-chart.tsx'

/** Facts in columns, below a text. */
export function factsDetail(
  state: State,
  title: string,
  facts: readonly Fact[],
  describe: (width: number) => readonly Passage[] = () => [],
): Detail {
  const layOutText = (width: number) => {
    const textWidth = listWidth({ width })
    return typesetterOf(state).layOut(describe(textWidth), textWidth)
  }
  return {
    name: 'facts',
    measure: width => BORDER_ROWS + layOutText(width).length + measureFactColumns(facts, width - BORDER_COLUMNS),
    draw: ({ offset, ...pane }) => {
      const room = pane.height - BORDER_ROWS
      const wholeText = layOutText(pane.width)
      const text = cutRows(wholeText.slice(offset), room)
      const factRows = measureFactColumns(facts, pane.width - BORDER_COLUMNS)
      const position = formatPosition({ first: offset, end: offset + room }, wholeText.length + factRows)
      return (
        <Panel {...pane} title={title} position={position}>
          <ListRows rows={text} />
          <Box flexDirection="column" marginTop={Math.min(0, wholeText.length - offset)}>
            <FactColumns facts={facts} height={pane.isFocused ? factRows : room - text.length} />
          </Box>
        </Panel>
      )
    },
  }
}

/** Only a text. */
export const textDetail = (state: State, title: string, describe: (width: number) => readonly Passage[]): Detail => ({
  ...factsDetail(state, title, [], describe),
  name: 'text',
})

/** Some rows of another panel, with its columns. None if there are no rows. */
export function tableDetail<T>(
  state: State,
  title: string,
  panel: PanelDefinition<T>,
  rows: readonly T[],
): readonly Detail[] {
  const draw = ({ offset, ...pane }: DetailPane) => {
    const window = { first: offset, end: Math.min(rows.length, offset + pane.height - TABLE_ROWS) }
    const columns = listColumns(state, panel, pane.width)
    return (
      <Panel {...pane} title={title} position={formatPosition(window, rows.length)}>
        <Table columns={columns} rows={rows} idOf={row => panel.idOf(row)} window={window} />
      </Panel>
    )
  }
  return rows.length === 0 ? [] : [{ name: panel.name, measure: () => TABLE_ROWS + rows.length, draw }]
}

/** The time lines of the slots of some services. None if they have no slots. */
export function slotsDetail(title: string, services: readonly ClusterService[]): readonly Detail[] {
  const count = countSlots(services)
  const draw = (pane: DetailPane) => <SlotsOfServices {...pane} title={title} services={services} />
  return count === 0 ? [] : [{ name: 'slots', measure: () => BORDER_ROWS + count, draw }]
}

/** The used CPU and memory of a node over time. None unless the node is being measured. */
export function usageChartsDetail(state: State, { node, name }: ClusterNode): readonly Detail[] {
  const range = NODE_TRENDS.findRange(state)
  if (range === null || node.state === 'down' || findNodeUsage(state, node.id) === null) return []
  const draw = ({ width, height }: DetailPane) => (
    <LargeCharts {...{ width, height, range }} list={NODE_TRENDS} row={{ id: node.id, name }} footer={[]} isDetail />
  )
  return [{ name: 'charts', isChart: true, measure: () => MIN_CHART_HEIGHT, draw }]
}

const MIN_CHART_HEIGHT = 9
