import type { ObservedTask } from '../../../swarm/life/task-life.ts'
import type { Lane } from '../../screens/lanes/lane-rows.ts'
import { findTaskInLane } from '../../screens/lanes/lanes.tsx'
import { problemsOf } from '../../screens/problems/problems.ts'
import { selectedRow } from '../../screens/registry.ts'
import { findSelectedTask } from '../../screens/selection.ts'
import { findShownService } from '../../screens/shown-service.ts'
import { explainNoService } from '../../screens/tasks/tasks.tsx'
import { notify, notifyNoEffect, withView } from '../../state/change-state.ts'
import { swarmNow } from '../../state/clock.ts'
import { keyHint } from '../../state/key-hints.ts'
import { currentView, type ScreenRef } from '../../state/screen.ts'
import { findSlotLives } from '../../state/slot-tasks.ts'
import type { State } from '../../state/state.ts'
import { slotKeyOf } from '../../state/task-history.ts'
import { formatTimeWindow } from '../../state/time-window.ts'
import { push } from './views.ts'

/** Opens the slots over time, for the shown service or the service of the selected task. */
export function openLanes(state: State): State {
  const { screen, focus } = currentView(state)
  const task = findSelectedTask(state)
  const serviceId = task?.serviceId ?? findShownService(state)?.service.id
  if (serviceId === undefined) return notifyNoEffect(state, 'No service is selected here')
  const missing = task === null ? null : explainNoService(state, task)
  if (missing !== null) return notifyNoEffect(state, missing)
  const slot =
    task === null
      ? (slotOf(screen) ?? problemsOf(state).get(serviceId)?.slots[0]?.key ?? null)
      : slotKeyOf(task, state.swarm.reading?.cluster ?? null)
  return push(
    state,
    { kind: 'lanes', ref: { kind: 'service', id: serviceId } },
    {
      ...(slot === null ? {} : { selection: { lanes: slot } }),
      ...(focus === 'tasks' && task !== null ? { selectedParts: { lanes: task.id } } : {}),
    },
  )
}

const slotOf = (screen: ScreenRef): string | null => (screen.ref?.kind === 'slot' ? screen.ref.slot : null)

/** Selects the previous or next visible task of the selected lane. */
export function moveInLane(state: State, direction: 1 | -1): State {
  const lane = selectedRow(state, 'lanes')
  if (lane === null) return state
  const shown = tasksInWindow(state, lane)
  const index = shown.findIndex(({ task }) => task.id === findTaskInLane(state, lane)?.task.id)
  // The tasks of a lane are sorted newest first.
  const next = shown[index - direction]
  if (next !== undefined) {
    return withView(state, { selectedParts: { ...currentView(state).selectedParts, lanes: next.task.id } })
  }
  return notify(
    state,
    'info',
    direction === 1
      ? 'This is the newest task'
      : shown.length === lane.tasks.length
        ? 'This is the oldest known task'
        : `No older task (${formatTimeWindow(state)})${keyHint(state, 'longer-window', key => `; ${key} shows more`)}`,
  )
}

/** The tasks within a time span that the user has set, newest first. Any other span follows the selected task. */
function tasksInWindow(state: State, { tasks }: Lane): readonly ObservedTask[] {
  const { windowMs } = state.ui.preferences
  if (typeof windowMs !== 'number') return tasks
  const start = swarmNow(state) - windowMs
  const service = findShownService(state)
  const lives = service === null ? [] : findSlotLives(state, service, tasks, start)
  const visible = new Set(lives.flatMap(({ task, endsAt }) => (endsAt >= start ? task : [])))
  return tasks.filter(({ task }) => visible.has(task))
}
