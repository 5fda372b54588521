import type { Area } from '../../components/area.ts'
import type { Fact } from '../../components/facts/fact.ts'
import { type ScreenRef, serviceIdOfScreen } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import { CONTEXTS, describeContext } from '../contexts/contexts.tsx'
import { hasWork, MAINTENANCE } from '../maintenance/maintenance.tsx'
import { MATRIX } from '../matrix/matrix-panel.tsx'
import { NETWORKS, networkRowFacts } from '../networks/networks.tsx'
import { nodeDetails } from '../node/node-details.ts'
import { NODES } from '../nodes/nodes.tsx'
import { describeOperationRow, OPERATIONS_PANEL } from '../operations/operations.tsx'
import { placeAlone } from '../panels/layout.ts'
import { type Detail, type PanelDefinition, screenWith } from '../panels/panel.ts'
import { findSelectedRow } from '../panels/rows.ts'
import { listVisibleColumns } from '../panels/table-columns.ts'
import { CONFIGS, SECRETS, secretFacts } from '../secrets/secrets.tsx'
import { serviceDetails } from '../service/service-details.ts'
import { SERVICES } from '../services/services.tsx'
import { STACKS } from '../stacks/stacks.tsx'
import { selectedTaskDetails } from '../tasks/task-details.ts'
import { TASKS } from '../tasks/tasks.tsx'
import { VOLUMES, volumeFacts } from '../volumes/volumes.tsx'
import { factsDetail, slotsDetail, tableDetail, textDetail, usageChartsDetail } from './details.tsx'
import { addDetails } from './place-details.ts'

/** The screen of a list, with the details of the selected row below it. */
function screenWithDetails<T, Name extends string>(
  panel: PanelDefinition<T, Name>,
  listDetails: (state: State, row: T) => readonly Detail[],
) {
  const details = (state: State): readonly Detail[] => {
    const row = findSelectedRow(state, panel)
    return row === null ? [] : listDetails(state, row)
  }
  return { ...screenWith(panel), details } as const
}

const NODE_LIST = screenWithDetails(NODES, (state, entry) => [
  ...nodeDetails(state, entry, listVisibleColumns(state, NODES, { width: state.ui.size.columns })),
  ...usageChartsDetail(state, entry),
])

export const NODES_SCREEN = { ...NODE_LIST, hasCharts: hasNodeCharts } as const

function hasNodeCharts(state: State, body: Area): boolean {
  const { bands } = addDetails(state, { top: 0, bands: [[placeAlone(NODES, body)]] }, NODE_LIST.details)
  return bands.flat().some(({ details }) => details?.at(-1)?.detail.isChart)
}

export const SERVICES_SCREEN = screenWithDetails(SERVICES, serviceDetails)
export const MATRIX_SCREEN = screenWithDetails(MATRIX, serviceDetails)
export const TASKS_SCREEN = { ...screenWith(TASKS), details: selectedTaskDetails } as const

export const STACKS_SCREEN = screenWithDetails(STACKS, (state, { id, services }) => [
  ...tableDetail(state, id === '' ? 'Services without a stack' : `Services of ${id}`, SERVICES, services),
  ...slotsDetail('Slots', services),
])

export const NETWORKS_SCREEN = screenWithDetails(NETWORKS, (state, row) =>
  resourceDetails(state, `Network ${row.network.name}`, networkRowFacts(state, row), row.usedBy),
)
export const VOLUMES_SCREEN = screenWithDetails(VOLUMES, (state, { volume, usedBy }) =>
  resourceDetails(state, `Volume ${volume.name}`, volumeFacts(state, volume), usedBy ?? []),
)
export const SECRETS_SCREEN = screenWithDetails(SECRETS, (state, { secret, usedBy }) =>
  resourceDetails(state, `Secret ${secret.name}`, secretFacts(state, secret), usedBy),
)
export const CONFIGS_SCREEN = screenWithDetails(CONFIGS, (state, { secret, usedBy }) =>
  resourceDetails(state, `Config ${secret.name}`, secretFacts(state, secret), usedBy),
)

export const CONTEXTS_SCREEN = screenWithDetails(CONTEXTS, (state, context) => [
  textDetail(state, `Context ${context.name}`, () => describeContext(context)),
])

export const OPERATIONS_SCREEN = screenWithDetails(OPERATIONS_PANEL, (state, row) => [
  textDetail(state, 'Details', () => describeOperationRow(row)),
  ...objectDetails(state, OPERATIONS_PANEL.opens?.(row, state)),
])

export const MAINTENANCE_SCREEN = screenWithDetails(MAINTENANCE, (state, { entry }) =>
  hasWork(state) ? [] : nodeDetails(state, entry),
)

/** The node or the service that an operation changes. */
function objectDetails(state: State, screen: ScreenRef | null | undefined): readonly Detail[] {
  const cluster = state.swarm.reading?.cluster
  if (screen == null || cluster === undefined) return []
  return screen.ref?.kind === 'node'
    ? nodeDetails(state, cluster.nodeById.get(screen.ref.id))
    : serviceDetails(state, cluster.serviceById.get(serviceIdOfScreen(screen) ?? ''))
}

/** `usedBy`: names of services. */
function resourceDetails(
  state: State,
  title: string,
  facts: readonly Fact[],
  usedBy: readonly string[],
): readonly Detail[] {
  const names = new Set(usedBy)
  const users = state.swarm.reading?.cluster.services.filter(({ service }) => names.has(service.name)) ?? []
  return [factsDetail(state, title, facts), ...tableDetail(state, 'Used by', SERVICES, users)]
}
