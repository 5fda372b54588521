import { memoize } from '../basics/memoize.ts'
import type { StoredService, StoredTask } from '../simulator/state/objects.ts'
import { tasksOfService } from '../simulator/state/store.ts'
import type { Swarm } from '../simulator/state/swarm.ts'
import type { ApiServiceSpec } from '../swarm/api/service.ts'
import {
  findServiceKind,
  hasEndedUnexpectedly,
  isAlwaysServer,
  type ServiceKind,
} from '../swarm/cluster/service-kind.ts'
import { readServiceVersion, type Service } from '../swarm/snapshot/service.ts'

/** The kind of a service of the copy, as the dashboard would decide it now. A removed service counts as a server. */
export function findKindInCopy(swarm: Swarm, serviceId: string): ServiceKind {
  return decideKind(swarm.services[serviceId], () => tasksOfService(swarm, serviceId))
}

/** `listTasks` is called only if the spec leaves the kind open. Most services of a large swarm never need it. */
export function decideKind(service: StoredService | undefined, listTasks: () => readonly StoredTask[]): ServiceKind {
  if (service === undefined || isServerSpec(service.spec)) return 'server'
  const times = listTasks().map(task => ({ ...task, state: task.status.state, stateAt: task.status.at }))
  // The objects of a copy have no clock. The age of a running task shows as soon as a plan stops it.
  const latest = times.reduce((time, { stateAt }) => Math.max(time, stateAt), 0)
  return findServiceKind(readSpec(service.spec), times, latest)
}

export const readSpec = memoize((spec: ApiServiceSpec): Service => readServiceVersion('', spec))

export const readStoredService = ({ id, spec }: StoredService): Service => ({ ...readSpec(spec), id })

const isServerSpec = memoize((spec: ApiServiceSpec): boolean => isAlwaysServer(readSpec(spec)))

/** Whether the task has ended although it should not have, and has not recycled itself. */
export const hasFailedAs = (kind: ServiceKind, { status, isRecycled }: StoredTask): boolean =>
  hasEndedUnexpectedly(status, kind) && isRecycled !== true

/** Like `hasFailedAs`, for the present kind of its service. */
export function hasFailedInCopy(swarm: Swarm, task: StoredTask): boolean {
  // The kind matters only for a task that has completed. The service of a job may be removed already.
  const needsKind = task.status.state === 'complete' && task.jobIteration === null
  return hasFailedAs(needsKind ? findKindInCopy(swarm, task.serviceId) : 'job', task)
}
