import type { ObjectKind, Ref } from '../../swarm/api/references.ts'
import type { Task } from '../../swarm/snapshot/task.ts'
import { currentView, type ScreenRef, serviceIdOfScreen } from '../state/screen.ts'
import type { State } from '../state/state.ts'
import { findSelectedRow } from './panels/rows.ts'
import { focusedPanel } from './registry.ts'

/** The task of the selected row, for its log and for inspect. */
export function findSelectedTask(state: State): Task | null {
  const panel = focusedPanel(state)
  const row = findSelectedRow(state, panel)
  return row === null ? null : (panel.taskOf?.(row, state) ?? null)
}

/** The object of the selected row. Without a selection: the object of the screen. */
export function findInspectedObject(state: State): Ref<ObjectKind> | null {
  const panel = focusedPanel(state)
  if (panel.inspects !== undefined) {
    const row = findSelectedRow(state, panel)
    return row === null ? null : panel.inspects(row, state)
  }
  const task = findSelectedTask(state)
  return task === null ? objectOfScreen(currentView(state).screen) : { kind: 'task', id: task.id }
}

function objectOfScreen(screen: ScreenRef): Ref<ObjectKind> | null {
  if (screen.kind === 'swarm') return { kind: 'swarm', id: '' }
  if (screen.kind === 'inspect') return null
  const serviceId = serviceIdOfScreen(screen)
  if (serviceId !== null) return { kind: 'service', id: serviceId }
  const { ref } = screen
  return ref?.kind === 'node' || ref?.kind === 'service' || ref?.kind === 'task' ? ref : null
}
