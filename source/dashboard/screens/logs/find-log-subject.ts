import { formatCount } from '../../../basics/text.ts'
import type { LogSource } from '../../../swarm/api/references.ts'
import type { Cluster } from '../../../swarm/cluster/cluster.ts'
import { formatNodeName } from '../../../swarm/snapshot/task.ts'
import { currentView, type LogSubject, serviceIdOfScreen, type View } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import { selectedId } from '../registry.ts'
import { findSelectedTask } from '../selection.ts'
import { findShownSubject } from '../shown-service.ts'
import { runningTasksOn, serviceSource, servicesOf, taskSource } from './log-sources.ts'

/**
 * The log that the user can open here: of the marked items, else of the selected one, else of the screen. `null` if
 * none has a log.
 */
export function findLogSubject(state: State): LogSubject | null {
  const cluster = state.swarm.reading?.cluster
  if (cluster === undefined) return null
  const view = currentView(state)
  const markedIds = view.marks[view.focus] ?? []
  if (markedIds.length > 0) return subjectOfMarks(cluster, view, markedIds)
  const task = findSelectedTask(state)
  if (task !== null) return { kind: 'task', id: task.id }
  const subject = findShownSubject(state)
  if (subject?.kind === 'node') return subjectOfNode(cluster, subject.id)
  if (subject?.kind === 'service') return { kind: 'service', id: subject.id }
  return subjectOfRow(cluster, view, selectedId(state, view.focus)) ?? subjectOfScreen(cluster, view)
}

function subjectOfMarks(cluster: Cluster, { focus, screen }: View, markedIds: readonly string[]): LogSubject | null {
  switch (focus) {
    case 'services':
    case 'matrix':
    case 'service-trends':
      return createGroupSubject(formatCount(markedIds.length, 'service'), markedIds.map(serviceSource))
    case 'tasks':
      return createGroupSubject(formatCount(markedIds.length, 'task'), markedIds.map(taskSource))
    case 'nodes':
    case 'trends':
      return createGroupSubject(
        `tasks on ${formatCount(markedIds.length, 'node')}`,
        markedIds.flatMap(id => runningTasksOn(cluster, id)),
      )
    case 'stacks':
      return createGroupSubject(
        formatCount(markedIds.length, 'stack'),
        markedIds.flatMap(stack => servicesOf(cluster, stack)),
      )
    case 'slots':
    case 'lanes': {
      const service = cluster.serviceById.get(serviceIdOfScreen(screen) ?? '')
      const slots = service?.slots.filter(({ key }) => markedIds.includes(key)) ?? []
      const sources = slots.flatMap(({ liveTask, tasks }) => [liveTask ?? tasks[0]].flatMap(task => task?.id ?? []))
      return createGroupSubject(formatCount(sources.length, 'slot'), sources.map(taskSource))
    }
    default:
      return null
  }
}

function subjectOfRow(cluster: Cluster, { focus }: View, id: string | null): LogSubject | null {
  if (id === null) return null
  if (['services', 'matrix', 'rebalance', 'service-trends'].includes(focus)) return { kind: 'service', id }
  if (focus === 'stacks') return { kind: 'stack', id }
  return ['nodes', 'maintenance', 'trends'].includes(focus) ? subjectOfNode(cluster, id) : null
}

function subjectOfScreen(cluster: Cluster, { screen }: View): LogSubject | null {
  const { kind, ref } = screen
  if (kind === 'stack' && ref !== undefined) return ref
  if (kind === 'node' && ref !== undefined) return subjectOfNode(cluster, ref.id)
  const serviceId = serviceIdOfScreen(screen)
  return serviceId === null ? null : { kind: 'service', id: serviceId }
}

const subjectOfNode = (cluster: Cluster, nodeId: string): LogSubject | null =>
  createGroupSubject(`tasks on ${formatNodeName(nodeId, cluster)}`, runningTasksOn(cluster, nodeId))

const createGroupSubject = (name: string, sources: readonly LogSource[]): LogSubject | null =>
  sources.length === 0 ? null : { kind: 'several', name, refs: sources }
