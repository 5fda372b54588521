import type { ResourceRef } from '../../../swarm/api/references.ts'
import { addRowsBelow, type DrawnPanel } from '../../components/drawn-panel.ts'
import { type Row, span } from '../../components/text/row.ts'
import { drawTable } from '../draw-table.ts'
import type { PanelContext, PanelDefinition } from '../panel.ts'
import { emptyText } from '../rows.ts'
import { type ResourceStatus, resourceStatus } from './resource-status.ts'

/**
 * Draws a panel whose data is requested separately: with the age of old data, and with the reason below it if the last
 * request failed.
 */
export function drawResource(
  resource: ResourceRef,
  context: PanelContext,
  draw: (context: PanelContext, status: ResourceStatus) => DrawnPanel,
): DrawnPanel {
  const { state, area, looks } = context
  const status = resourceStatus(state, resource, area.width - 2, looks)
  const { problem } = status
  const drawn = draw({ ...context, area: { ...area, height: area.height - problem.length } }, status)
  return addRowsBelow(
    drawn,
    problem.map(row => [span(' '), ...row]),
  )
}

/** `note`: shown while the data is fresh. */
export function drawResourceTable<T>(
  panel: PanelDefinition<T>,
  resource: ResourceRef,
  context: PanelContext,
  note: Row = [],
): DrawnPanel {
  return drawResource(resource, context, (smaller, { placeholder, age }) =>
    drawTable(panel, smaller, {
      note: age.length > 0 ? age : note,
      ...(placeholder === null ? {} : { emptyText: emptyText(context.state, { ...panel, empty: placeholder }) }),
    }),
  )
}
