import { DOCTOR } from '../../screens/doctor/doctor.tsx'
import { findSelectedRow } from '../../screens/panels/rows.ts'
import { findPanel } from '../../screens/registry.ts'
import { notify, withView } from '../../state/change-state.ts'
import { currentView, type ScreenRef } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import { goTo, push } from './views.ts'

/** Opens the selected item of the panel that has the focus. */
export function openSelected(state: State): State {
  const { focus, screen } = currentView(state)
  if (focus === 'events' && screen.kind !== 'events') return goTo(state, { kind: 'events' })
  const target = findTarget(state, focus)
  if (target !== null) return push(state, target)
  if (focus === 'doctor') return unfoldFinding(state)
  return focus === 'events' ? notify(state, 'info', 'Nothing to open for this event') : state
}

/** The screen that Enter opens for the selected row. */
export function findTarget(state: State, name: string): ScreenRef | null {
  const panel = findPanel(name)
  const row = findSelectedRow(state, panel)
  return row === null ? null : (panel.opens?.(row, state) ?? null)
}

/** Lists the subjects of the selected finding below it, or hides them again. */
function unfoldFinding(state: State): State {
  const { selectedParts } = currentView(state)
  const row = findSelectedRow(state, DOCTOR)
  if (row === null) return state
  const { id } = row.finding
  return withView(state, { selectedParts: { ...selectedParts, doctor: selectedParts.doctor === id ? '' : id } })
}
