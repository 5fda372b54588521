import { memoize } from '../../../basics/memoize.ts'
import type { OnNode } from '../../../operations/changes/node-operation.ts'
import type { OnService } from '../../../operations/changes/service-operation.ts'
import type { Subject } from '../../../swarm/doctor/subject.ts'
import { selectedId } from '../../screens/registry.ts'
import { findSelectedTask } from '../../screens/selection.ts'
import { findShownNodeId, findShownService, listMarkedSubjects } from '../../screens/shown-service.ts'
import { TASKS } from '../../screens/tasks/tasks.tsx'
import { currentView, serviceIdOfScreen } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'

/** The IDs of the nodes marked in the list in focus, else of the selected or shown node. */
export function targetNodes(state: State): readonly string[] {
  return markedOrShown(state, ['nodes'], idsOf(listMarkedSubjects(state), 'node'), findShownNodeId(state))
}

/** The same for services. In a list with the tasks of several services: the services of these tasks, each once. */
export function targetServices(state: State): readonly string[] {
  const { focus, screen } = currentView(state)
  if (focus === 'tasks' && serviceIdOfScreen(screen) === null) return servicesOfTasks(state)
  const { service } = findShownService(state) ?? {}
  return markedOrShown(state, ['services', 'matrix'], idsOf(listMarkedSubjects(state), 'service'), service?.id ?? null)
}

/** Memoized, because the key bar asks once for each service key, and the list can have 100,000 tasks. */
const servicesOfTasks = memoize((state: State): readonly string[] => {
  const marked = new Set(currentView(state).marks.tasks)
  const tasks =
    marked.size === 0
      ? [findSelectedTask(state)]
      : TASKS.rows(state).flatMap(({ task }) => (marked.has(task.id) ? task : []))
  const serviceIds = new Set(tasks.map(task => task?.serviceId ?? ''))
  return [...serviceIds].filter(id => state.swarm.reading?.cluster.serviceById.has(id))
})

const idsOf = (subjects: readonly Subject[], kind: 'node' | 'service'): readonly string[] => [
  ...new Set(subjects.flatMap(subject => (subject.kind === kind ? [subject.id] : []))),
]

/** The same for stacks, without the row for the services that have no stack. */
export function targetStacks(state: State): readonly string[] {
  const { focus } = currentView(state)
  return markedOrShown(state, ['stacks'], [], focus === 'stacks' ? selectedId(state, focus) : null).filter(
    stack => stack !== '',
  )
}

function markedOrShown(
  state: State,
  lists: readonly string[],
  markedInFindings: readonly string[],
  shown: string | null,
): readonly string[] {
  const { focus, marks } = currentView(state)
  const marked = lists.includes(focus) ? (marks[focus] ?? []) : markedInFindings
  return marked.length > 0 ? marked : [shown].filter(id => id !== null)
}

/** The node as the target of an operation. A node that was removed has its ID as its name. */
export const nodeTarget = ({ swarm: { reading } }: State, nodeId: string): OnNode => ({
  nodeId,
  name: reading?.cluster.nodeById.get(nodeId)?.name ?? nodeId,
})

export const serviceTarget = ({ swarm: { reading } }: State, serviceId: string): OnService => ({
  serviceId,
  name: reading?.cluster.serviceById.get(serviceId)?.service.name ?? serviceId,
})
