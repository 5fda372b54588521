import {
  isMaintenanceOver,
  type MaintainedNode,
  type Maintenance,
} from '../../../operations/maintenance/maintenance.ts'
import { formatSystemChange } from '../../../operations/maintenance/work-result.ts'
import type { MaintenanceEvent } from '../../../recording/entry.ts'
import { addToJournal } from '../../state/add-to-journal.ts'
import type { State } from '../../state/state.ts'

/** Records what the user wants to read afterwards: nodes handed over, results, and holds. */
export function addMaintenanceToJournal(state: State, before: Maintenance, after: Maintenance): State {
  const events = [
    ...after.nodes.flatMap((node, index) => nodeEvents(before.nodes[index], node)),
    ...holdEvents(before, after),
    ...(isMaintenanceOver(after) && !isMaintenanceOver(before) ? [resultEvent(after)] : []),
  ]
  return addMaintenanceEvents(state, events)
}

function holdEvents(before: Maintenance, after: Maintenance): readonly NewMaintenanceEvent[] {
  const { held } = after
  if (held === null || held.by === 'person' || before.held !== null) return []
  const { reason, cause } = held
  return [{ what: 'held', nodes: maintainedNodeNames(after), reason, ...(cause !== undefined && { cause }) }]
}

function resultEvent({ nodes }: Maintenance): NewMaintenanceEvent {
  const namesWith = (result: MaintainedNode['outcome']) =>
    nodes.flatMap(({ name, outcome }) => (outcome === result ? [name] : []))
  return { what: 'over', nodes: namesWith('done'), skipped: namesWith('skipped') }
}

/** `skipped` and `reason`: empty if omitted. */
export type NewMaintenanceEvent = Pick<MaintenanceEvent, 'what' | 'nodes'> & Partial<MaintenanceEvent>

export function addMaintenanceEvents(state: State, events: readonly NewMaintenanceEvent[]): State {
  return addToJournal(
    state,
    events.map(event => ({ kind: 'maintenance', skipped: [], reason: '', ...event })),
  )
}

function nodeEvents(before: MaintainedNode | undefined, node: MaintainedNode): readonly NewMaintenanceEvent[] {
  const { step, name, outcome } = node
  if (before === undefined || before.step === step) return []
  if (step === 'in-hand') return [{ what: 'handed-over', nodes: [name] }]
  return step === 'over' ? [{ what: outcome, nodes: [name], reason: formatSystemChange(node) }] : []
}

export const maintainedNodeNames = ({ nodes }: Maintenance): readonly string[] => nodes.map(({ name }) => name)
