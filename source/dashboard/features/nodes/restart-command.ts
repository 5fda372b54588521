import { createTaskRestart, explainNoSuccessor, type RestartTask } from '../../../operations/restart-task.ts'
import type { NodeResult } from '../../../swarm/nodes/node-problem.ts'
import type { Task } from '../../../swarm/snapshot/task.ts'
import { hasContainer } from '../../../swarm/snapshot/task.ts'
import { findSelectedTask } from '../../screens/selection.ts'
import type { NamedRef, PromptCommand } from '../../state/action.ts'
import { warn } from '../../state/change-state.ts'
import { type Step, stay } from '../../state/effect.ts'
import { keyHint } from '../../state/key-hints.ts'
import { explainNoChangeNow } from '../../state/read-only-reason.ts'
import { currentView } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import { endNodeCall, showNodeProblem, startNodeCall } from '../connection/node-calls.ts'
import { askForOperations } from '../operations/ask-question.ts'
import { findObstacle } from '../operations/send-operation.ts'
import { targetServices } from '../operations/targets.ts'

export const RESTART_TASK_COMMAND: PromptCommand = {
  name: 'restart-task',
  argument: ['task'],
  description: 'restart one task: restart-task api.3',
  run: state => {
    const { focus, marks } = currentView(state)
    if ((marks[focus] ?? []).length > 0) return warn(state, 'Tasks restart one at a time. Clear the marks first.')
    const task = findSelectedTask(state)
    return task === null ? warn(state, 'Select a task, or name one: :restart-task api.3') : reachNode(state, task)
  },
  runOn: (state, named) => {
    const task = findNamedTask(state, named)
    return task === undefined ? warn(state, `${named.name} has no task`) : reachNode(state, task)
  },
  whyNot: explainNoChangeNow,
}

const findNamedTask = ({ swarm: { reading } }: State, { id }: NamedRef): Task | undefined =>
  reading?.cluster.snapshot.tasks.find(task => task.id === id)

/** Connects before the question, so that the user confirms only a restart that can be sent. */
function reachNode(state: State, task: Task): Step {
  const cluster = state.swarm.reading?.cluster
  const entry = cluster?.serviceById.get(task.serviceId)
  if (cluster === undefined || entry === undefined) return warn(state, "Swarm won't replace a task without a service")
  const operation = createTaskRestart(task, entry, cluster)
  const obstacle = findObstacle(state, operation)
  if (obstacle !== null) {
    const needsUpdate = obstacle === explainNoSuccessor(task, entry, cluster)
    return warn(state, needsUpdate ? `${obstacle}. ${formatWayOn(state, operation)}` : obstacle)
  }
  const node = cluster.nodeById.get(task.nodeId)
  if (node === undefined || !hasContainer(task))
    return warn(state, `The swarm lists no container for it. ${formatWayOn(state, operation)}`)
  const call = { task: operation.task, text: `Connecting to ${node.name}…` }
  return startNodeCall(state, node, call, sent => ({ kind: 'reach-task', ...sent, operation }))
}

/** A task that was named may belong to another service than the selected one. */
function formatWayOn(state: State, { serviceId, name }: RestartTask): string {
  const isSelected = targetServices(state).join() === serviceId
  const format = (key: string): string =>
    isSelected ? `${key} force-updates its service` : `Use ${key} on its service`
  return keyHint(state, 'force-update', format) || `Use :force ${name}`
}

export function onTaskReached(before: State, requestId: number, result: NodeResult<RestartTask>): Step {
  const call = before.ui.nodeCall
  if (call?.requestId !== requestId) return stay(before)
  const state = endNodeCall(before)
  return result.ok ? askForOperations(state, [result.value]) : stay(showNodeProblem(state, call.name, result.problem))
}
