import { sum } from '../../basics/amounts.ts'
import type { ApiService } from '../api/service.ts'
import { asCount, asObject } from '../snapshot/read-field.ts'
import type { Service } from '../snapshot/service.ts'
import type { Snapshot } from '../snapshot/snapshot.ts'
import { buildCluster, compareServices, summarizeServices } from './build-cluster.ts'
import type { Cluster, ClusterService } from './cluster.ts'
import { findServiceKind } from './service-kind.ts'

/**
 * A cluster from nodes and services alone, for the time in which the tasks of a large swarm are read. Services have
 * the manager's counts and no slots.
 */
export function buildEarlyCluster(snapshot: Snapshot, zoneLabel = ''): Cluster {
  const services = snapshot.services.map(toEarlyService).sort(compareServices)
  return {
    ...buildCluster({ ...snapshot, services: [] }, { zoneLabel }),
    snapshot,
    services,
    ...summarizeServices(services),
  }
}

function toEarlyService(service: Service): ClusterService {
  const dockerCounts = service.status ?? { running: 0, desired: 0, completed: 0 }
  const desired = service.mode.kind === 'replicated-job' ? service.mode.totalCompletions : dockerCounts.desired
  const kind = findServiceKind(service, [], 0)
  return {
    service,
    kind,
    slots: [],
    running: dockerCounts.running,
    stopping: 0,
    unreported: 0,
    desired,
    idle: 0,
    isBelowTarget: false,
    dockerCounts,
  }
}

/** Whether the tasks take much longer to read than all else. Engines before API 1.41 report no counts. */
export const hasManyTasks = (services: readonly ApiService[], isLinkSlow = false): boolean =>
  sum(services.map(({ ServiceStatus }) => asCount(asObject(ServiceStatus).DesiredTasks))) >
  (isLinkSlow ? MANY_TASKS_ON_SLOW_LINK : MANY_TASKS)

/** More than a megabyte. */
const MANY_TASKS = 2_000
/** With their history, about a second at 256 kbit/s. */
const MANY_TASKS_ON_SLOW_LINK = 50
