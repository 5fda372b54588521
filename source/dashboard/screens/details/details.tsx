import type { ClusterService } from '../../../swarm/cluster/cluster.ts'
import type { Area } from '../../components/area.ts'
import { BORDER_COLUMNS, BORDER_ROWS } from '../../components/area.ts'
import type { Fact } from '../../components/facts/fact.ts'
import { FactColumns, measureFactColumns } from '../../components/facts/fact-columns.tsx'
import { Panel } from '../../components/panel.tsx'
import { ListRows } from '../../components/table/list.tsx'
import { formatPosition, listWidth, visibleWindow } from '../../components/table/list-size.ts'
import { Table } from '../../components/table/table.tsx'
import { cutRows } from '../../components/text/command.ts'
import type { Passage } from '../../components/text/passage.ts'
import { typesetterOf } from '../../components/text/typesetter.ts'
import type { State } from '../../state/state.ts'
import type { Detail, PanelDefinition } from '../panels/panel.ts'
import { listColumns } from '../panels/table-columns.ts'
import { countSlots } from '../slots/share-rows.ts'
import { SlotsOfServices } from '../slots/slots-panel.tsx'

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
    draw: area => {
      const text = cutRows(layOutText(area.width), area.height - BORDER_ROWS)
      const height = area.height - BORDER_ROWS - text.length
      const position = formatPosition({ first: 0, end: height }, measureFactColumns(facts, area.width - BORDER_COLUMNS))
      return (
        <Panel {...area} title={title} position={height > 0 ? position : ''}>
          <ListRows rows={text} />
          <FactColumns facts={facts} height={height} />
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
  const draw = (area: Area) => {
    const window = visibleWindow(rows.length, area.height - TABLE_ROWS, 0)
    const columns = listColumns(state, panel, area.width)
    return (
      <Panel {...area} title={title} position={formatPosition(window, rows.length)}>
        <Table columns={columns} rows={rows} idOf={row => panel.idOf(row)} window={window} />
      </Panel>
    )
  }
  return rows.length === 0 ? [] : [{ name: panel.name, measure: () => TABLE_ROWS + rows.length, draw }]
}

/** The border and the heading. */
const TABLE_ROWS = BORDER_ROWS + 1

/** The time lines of the slots of some services. None if they have no slots. */
export function slotsDetail(title: string, services: readonly ClusterService[]): readonly Detail[] {
  const count = countSlots(services)
  const draw = (area: Area) => <SlotsOfServices {...area} title={title} services={services} />
  return count === 0 ? [] : [{ name: 'slots', measure: () => BORDER_ROWS + count, draw }]
}
