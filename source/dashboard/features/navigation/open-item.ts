import { DOCTOR } from '../../screens/doctor/doctor.tsx'
import { findSelectedRow } from '../../screens/panels/rows.ts'
import { problemsOf } from '../../screens/problems/problems.ts'
import { findPanel, selectedId, selectedRow } from '../../screens/registry.ts'
import { notify, withView } from '../../state/change-state.ts'
import { currentView, type ScreenRef, screenOf } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import { openInDoctor, openWhy } from './open-why.ts'
import { goTo, hasOtherScreen, push, selectProblemObject } from './views.ts'

/** Opens the selected item of the panel that has the focus. */
export function openSelected(state: State): State {
  const { focus, screen } = currentView(state)
  if (focus === 'events' && screen.kind !== 'events') return goTo(state, { kind: 'events' })
  if (focus === 'problems') return explainSelectedProblem(selectProblemObject(state))
  const target = findTarget(state, focus)
  if (target !== null) return push(state, target)
  if (focus === 'doctor') return unfoldFinding(state)
  return focus === 'events' && selectedId(state, focus) !== null
    ? notify(state, 'info', 'Nothing to open for this event')
    : state
}

/** The screen that Enter opens for the selected row. */
export function findTarget(state: State, name: string): ScreenRef | null {
  const panel = findPanel(name)
  const row = findSelectedRow(state, panel)
  return row === null ? null : (panel.opens?.(row, state) ?? null)
}

/** A service has the explanation of `w`. The doctor explains the problems of all other objects. */
function explainSelectedProblem(state: State): State {
  const problem = selectedRow(state, 'problems')
  if (problem === null) return state
  const explained = problem.kind === 'service' ? openWhy(state) : state
  if (hasOtherScreen(state, explained)) return explained
  const broken = problemsOf(state).get(problem.id)
  return broken === undefined ? push(state, screenOf({ kind: 'service', id: problem.id })) : openInDoctor(state, broken)
}

/** Lists the subjects of the selected finding below it, or hides them again. */
function unfoldFinding(state: State): State {
  const { selectedParts } = currentView(state)
  const row = findSelectedRow(state, DOCTOR)
  if (row === null) return state
  const { id } = row.finding
  return withView(state, { selectedParts: { ...selectedParts, doctor: selectedParts.doctor === id ? '' : id } })
}
