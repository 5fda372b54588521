import { drawPanel } from '../components/drawn-panel.ts'
import { type Row, span } from '../components/text/row.ts'
import { type Looks, titleLook } from '../components/theme/theme.ts'
import { currentView, serviceIdOf } from '../state/screen.ts'
import type { State } from '../state/state.ts'
import { nodeSummary } from './node/node-summary.ts'
import { formatMachineState } from './nodes/nodes.ts'
import { type PanelDefinition, WITHOUT_ROWS } from './panel.ts'
import { serviceSummary } from './service/service-summary.ts'
import { stackSummary } from './stacks/stack-summary.ts'
import { findStack } from './stacks/stacks.ts'
import { drawReservedAndUsed } from './usage/node-usage.ts'

/** A few rows about the object of the screen. The panel can't have the focus. */
export const SUMMARY: PanelDefinition<never, 'summary'> = {
  name: 'summary',
  title: '',
  ...WITHOUT_ROWS,
  draw: ({ state, area, looks }) => {
    const { title, rows, note = [] } = summaryOf(state, looks)
    return drawPanel({ area, title: [span(title, titleLook(false))], note, rows })
  },
}

type Summary = { readonly title: string; readonly rows: readonly Row[]; readonly note?: Row }

function summaryOf(state: State, looks: Looks): Summary {
  const { screen } = currentView(state)
  const cluster = state.swarm.reading?.cluster
  if (cluster === undefined) return NOTHING
  if (screen.ref?.kind === 'node') {
    const entry = cluster.nodeById.get(screen.ref.id)
    if (entry === undefined) return NOTHING
    return {
      title: `Node ${entry.name}${formatMachineState(state, entry)}`,
      rows: nodeSummary(entry, state, looks),
      note: drawReservedAndUsed(state, entry),
    }
  }
  if (screen.kind === 'service' || screen.kind === 'slot') {
    const entry = cluster.serviceById.get(serviceIdOf(screen) ?? '')
    if (entry === undefined) return NOTHING
    return { title: `Service ${entry.service.name}`, rows: serviceSummary(entry, cluster, state, looks) }
  }
  if (screen.ref?.kind === 'stack') {
    const row = findStack(state, screen.ref.id)
    if (row === null) return NOTHING
    return {
      title: screen.ref.id === '' ? 'Services without a stack' : `Stack ${screen.ref.id}`,
      rows: stackSummary(row, cluster, looks),
    }
  }
  return NOTHING
}

const NOTHING = { title: '', rows: [] }
