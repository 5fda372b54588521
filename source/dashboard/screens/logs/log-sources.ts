import { memoize } from '../../../basics/memoize.ts'
import type { LogSource } from '../../../swarm/api/references.ts'
import type { Cluster } from '../../../swarm/cluster/cluster.ts'
import { servicesByStack } from '../../../swarm/cluster/stacks.ts'
import { stackOf } from '../../../swarm/snapshot/service.ts'
import { formatTaskName, type Task } from '../../../swarm/snapshot/task.ts'
import type { LogSubject } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'

/** Each source needs a connection. Over ssh, that is one process here and two on the host. */
const MAX_SOURCES = 20
const MAX_SSH_SOURCES = 5

/** The service of a task, or the stack of a service. `null` if there is none. */
export function findWiderSubject(state: State, subject: LogSubject): LogSubject | null {
  const cluster = state.swarm.reading?.cluster
  if (cluster === undefined) return null
  if (subject.kind === 'task') {
    const serviceId = taskById(cluster).get(subject.id)?.serviceId
    return serviceId === undefined ? null : { kind: 'service', id: serviceId }
  }
  if (subject.kind !== 'service') return null
  const service = cluster.serviceById.get(subject.id)?.service
  const stack = service === undefined ? '' : stackOf(service)
  return stack === '' ? null : { kind: 'stack', id: stack }
}

export const serviceSource = (serviceId: string): LogSource => ({ kind: 'service', id: serviceId })
export const taskSource = (taskId: string): LogSource => ({ kind: 'task', id: taskId })

export const runningTasksOn = (cluster: Cluster, nodeId: string): readonly LogSource[] =>
  (cluster.nodeById.get(nodeId)?.tasks ?? []).filter(({ state }) => state === 'running').map(({ id }) => taskSource(id))

export const servicesOf = (cluster: Cluster, stack: string): readonly LogSource[] =>
  (servicesByStack(cluster).get(stack) ?? []).map(({ service }) => serviceSource(service.id))

/** The streams of a log, and how many there would be without the limit. */
export function listLogSources(
  state: State,
  subject: LogSubject,
): { readonly sources: readonly LogSource[]; readonly total: number } {
  const all = allSources(state.swarm.reading?.cluster ?? null, subject)
  const isBySsh = (state.settings.hosts[state.swarm.polling.host] ?? '').startsWith('ssh://')
  return { sources: all.slice(0, isBySsh ? MAX_SSH_SOURCES : MAX_SOURCES), total: all.length }
}

function allSources(cluster: Cluster | null, subject: LogSubject): readonly LogSource[] {
  if (subject.kind === 'several') return subject.refs
  if (subject.kind === 'stack') return cluster === null ? [] : servicesOf(cluster, subject.id)
  return [subject]
}

/** `api`, `api.3`, `stack shop`, `3 services`. */
export function formatLogSubject(state: State, subject: LogSubject): string {
  switch (subject.kind) {
    case 'service':
    case 'task':
      return formatLogSource(state, subject)
    case 'stack':
      return `stack ${subject.id}`
    case 'several':
      return subject.name
  }
}

/** The ID if the service or the task no longer exists. */
export function formatLogSource(state: State, source: LogSource): string {
  const cluster = state.swarm.reading?.cluster
  if (source.kind === 'service') return cluster?.serviceById.get(source.id)?.service.name || source.id
  const task = cluster === undefined ? undefined : taskById(cluster).get(source.id)
  return task === undefined || cluster === undefined ? source.id : formatTaskName(task, cluster)
}

export function tasksOfLog(cluster: Cluster, sources: readonly LogSource[]): readonly Task[] {
  return sources.flatMap(source => {
    if (source.kind === 'task') return taskById(cluster).get(source.id) ?? []
    return (cluster.serviceById.get(source.id)?.slots ?? []).flatMap(({ tasks }) => tasks)
  })
}

export const taskById = ({ snapshot }: Cluster): ReadonlyMap<string, Task> => indexTasks(snapshot.tasks)

const indexTasks = memoize((tasks: readonly Task[]) => new Map(tasks.map(task => [task.id, task])))
