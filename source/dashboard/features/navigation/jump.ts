import { findSelectedTask } from '../../screens/selection.ts'
import { explainNoService } from '../../screens/tasks/tasks.tsx'
import type { Action } from '../../state/action.ts'
import { notifyNoEffect } from '../../state/change-state.ts'
import { stay } from '../../state/effect.ts'
import { screenOf } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import { hasOtherScreen, push } from './views.ts'

export const TASK_KEYS: readonly Action[] = [
  {
    name: 'to-service',
    menuLabel: 'go to service',
    keys: ['J'],
    group: 'task',
    description: 'go to its service',
    barLabel: 'service',
    effect: 'goes to the service of a task',
    run: state => stay(jump(state, 'service')),
    isUseful: state => hasOtherScreen(state, jump(state, 'service')),
  },
  {
    name: 'to-node',
    menuLabel: 'go to node',
    keys: ['H'],
    group: 'task',
    description: 'go to its node',
    barLabel: 'node',
    effect: 'goes to the node of a task',
    run: state => stay(jump(state, 'node')),
    isUseful: state => hasOtherScreen(state, jump(state, 'node')),
  },
]

/** Opens the service or the node of the selected task. */
function jump(state: State, to: 'service' | 'node'): State {
  const task = findSelectedTask(state)
  if (task === null) return notifyNoEffect(state, 'No task is selected here')
  if (to === 'service') {
    const missing = explainNoService(state, task)
    return missing === null
      ? push(state, screenOf({ kind: 'service', id: task.serviceId }))
      : notifyNoEffect(state, missing)
  }
  if (task.nodeId === '') return notifyNoEffect(state, 'This task has no node')
  return state.swarm.reading?.cluster.nodeById.has(task.nodeId)
    ? push(state, screenOf({ kind: 'node', id: task.nodeId }))
    : notifyNoEffect(state, 'The node of this task was removed')
}
