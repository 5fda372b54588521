import type { ReactNode } from 'react'
import { textWidth } from '../../../basics/cells.ts'
import { memoize } from '../../../basics/memoize.ts'
import type { Cluster, ClusterService } from '../../../swarm/cluster/cluster.ts'
import { joinRows, mergeSpans, type Row, span, textOfRow } from '../../../text/row.ts'
import { PLAIN } from '../../../text/theme/theme.ts'
import { BORDER_ROWS } from '../../components/area.ts'
import { useDashboardState, useTypesetter } from '../../components/contexts.ts'
import { Panel } from '../../components/panel.tsx'
import { List, ListRow, ListRows } from '../../components/table/list.tsx'
import { listWidth } from '../../components/table/list-size.ts'
import { findStoppedNodes, isStale } from '../../state/last-known.ts'
import { screenOf } from '../../state/screen.ts'
import { measureNodeNames } from '../../state/typesetting.ts'
import type { PanelDefinition, PaneProps } from '../panels/panel.ts'
import { listRows } from '../panels/rows.ts'
import { useList } from '../panels/use-list.ts'
import { SERVICES } from '../services/services.tsx'
import { matrixColumns } from './matrix.ts'
import { type MatrixLayout, NO_NODE_WIDTH } from './matrix-layout.ts'
import {
  type MatrixLine,
  type MatrixView,
  measureFrameRows,
  serviceLine,
  sumLines,
  useHeading,
  useLegend,
} from './matrix-lines.ts'

/** The matrix panel shows where tasks run: a row for each service, a column for each node, a symbol for each task. */
export const MATRIX: PanelDefinition<ClusterService, 'matrix'> = {
  name: 'matrix',
  title: 'Matrix',
  isCounted: true,
  hasFixedColumns: true,
  command: { aliases: ['mx'], argument: null, description: 'matrix of services and nodes' },
  keys: ['service'],
  rows: SERVICES.rows,
  idOf: SERVICES.idOf,
  fieldsOf: SERVICES.fieldsOf,
  columns: SERVICES.columns ?? [],
  opens: ({ service }) => screenOf({ kind: 'service', id: service.id }),
  inspects: ({ service }) => ({ kind: 'service', id: service.id }),
  measure: ({ state }) =>
    BORDER_ROWS + listRows(state, MATRIX).length + measureFrameRows(matrixColumns(state), measureNodeNames(state)),
  empty: 'No services yet: docker service create makes one',
  Component: MatrixPanel,
}

function MatrixPanel(pane: PaneProps): ReactNode {
  const cluster = useDashboardState().swarm.reading?.cluster
  return cluster === undefined ? null : <TaskMatrix pane={pane} cluster={cluster} />
}

function TaskMatrix({ pane, cluster }: { readonly pane: PaneProps; readonly cluster: Cluster }): ReactNode {
  const { shorten, glyphs } = useTypesetter()
  const state = useDashboardState()
  const { first, ...layout } = matrixColumns(state)
  const view: MatrixView = {
    cluster,
    layout,
    first,
    nodes: cluster.nodes.slice(first, first + layout.visibleNodes),
    glyphs,
    isLastKnown: isStale(state),
    stoppedNodes: findStoppedNodes(state),
  }
  const heading = useHeading(view, pane.height - BORDER_ROWS)
  const sums = sumLines(view)
  const legend = useLegend(view, listWidth(pane))
  const list = useList(MATRIX, pane, { above: heading.length, below: sums.length + legend.length })
  const shortenName = shorten(serviceNames(cluster), layout.nameWidth)
  const alignLine = useLineAligner(layout)
  return (
    <Panel {...pane} position={list.position}>
      <ListRows rows={heading.map(alignLine)} />
      <List {...list}>
        {entry => <ListRow>{alignLine(serviceLine(view, entry, shortenName(entry.service.name)))}</ListRow>}
      </List>
      <ListRows rows={[...sums.map(alignLine), ...legend]} />
    </Panel>
  )
}

const serviceNames = memoize((cluster: Cluster) => cluster.services.map(({ service }) => service.name))

/** Returns a function that aligns the parts of a line in the columns of the matrix. */
function useLineAligner({ nameWidth, columnWidth }: MatrixLayout): (line: MatrixLine) => Row {
  const { fit } = useTypesetter()
  // Nearly every cell is empty or has one symbol. Padding these cells directly is faster than `fit`.
  function fitCell(cell: Row): Row {
    const text = textOfRow(cell)
    const isShort = text.length <= 1 && textWidth(text) < columnWidth
    return isShort ? [...cell, span(' '.repeat(columnWidth - text.length))] : fit(cell, columnWidth)
  }
  return ({ name = [], cells, withoutNode = [], sum = [] }) =>
    mergeSpaces(
      joinRows([fit(name, nameWidth), cells.flatMap(fitCell), fit(withoutNode, NO_NODE_WIDTH), sum], span('  ')),
    )
}

/** Merges spaces into the span before them, so that a row has fewer spans to draw. */
function mergeSpaces(row: Row): Row {
  let look = PLAIN
  return mergeSpans(
    row.map(part => {
      if (part.text.trim() !== '') look = part.look
      return span(part.text, look)
    }),
  )
}
