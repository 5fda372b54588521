import { formatList, formatRepeatedNames } from '../basics/name-lists.ts'
import { formatCount } from '../basics/text.ts'
import type { Cluster, ClusterService } from '../swarm/cluster/cluster.ts'
import { findActivity } from '../swarm/cluster/slots/find-activity.ts'
import { stackOf } from '../swarm/snapshot/service.ts'
import type { Task } from '../swarm/snapshot/task.ts'
import { acceptedOutcome, type Calls, refusedBy } from './changes/calls.ts'
import { formatServiceCommand } from './changes/docker-command.ts'
import { type OnService, servicePath } from './changes/service-operation.ts'
import { type Consequence, guess, info, toDetailLine } from './consequences/consequence.ts'
import { mayReplaceTasks } from './consequences/task-replacement.ts'
import { explainDataOfRemovedService } from './data/data-effect.ts'
import { findDataOfService } from './data/service-data.ts'
import type { OperationDefinition } from './definition.ts'
import { AWAITING_READING, converged, type Progress, running, type WatchedOperation } from './progress/progress.ts'
import { danger } from './risks/risk.ts'

export type RemoveService = { readonly kind: 'remove-service' } & OnService

export const removeService: OperationDefinition<RemoveService> = {
  fields: { serviceId: 'service-id', name: 'service' },
  title: ({ name }) => `Remove the service ${name}?`,
  guard: () => null,
  consequences: (_, entry) => explainRemoval(entry),
  data: (_, entry, { cluster }) => ({
    otherRisks: explainDataOfRemovedService(findDataOfService(entry, cluster)),
  }),
  mayStopTasks: (_, service) => mayReplaceTasks(service),
  command: ({ serviceId }, cluster) => formatServiceCommand(['rm'], serviceId, cluster),
  calls,
  // The service disappears at once, its tasks when their containers have stopped.
  follow: ({ serviceId, name }, watch) =>
    watch.after.serviceById.has(serviceId) ? AWAITING_READING : followRemovedTasks(new Set([serviceId]), name, watch),
  isRemoval: true,
}

function* calls(operation: RemoveService): Calls {
  const removed = yield { kind: 'call', method: 'DELETE', path: servicePath(operation), query: {} }
  return removed.ok ? acceptedOutcome() : refusedBy(removed)
}

function explainRemoval(entry: ClusterService): readonly Consequence[] {
  const { service } = entry
  return [
    danger('removal', entry, `Deletes ${service.name} and its settings. You can't undo this.`),
    ...explainRemovedTasks([entry]),
    ...(stackOf(service) === '' ? [] : [toDetailLine(`Keeps the rest of the stack ${stackOf(service)}`)]),
  ]
}

/** The tasks that stop, and the ports that are closed. */
export function explainRemovedTasks(services: readonly ClusterService[]): readonly Consequence[] {
  const running = services.reduce((sum, entry) => sum + entry.running + entry.unreported, 0)
  const ports = services.flatMap(({ service }) => service.ports).filter(({ published }) => published > 0)
  const numbers = [...new Set(ports.map(({ published }) => String(published)))]
  const words = numbers.length === 1 ? ['Port', 'stops'] : ['Ports', 'stop']
  return [
    guess(
      running === 0
        ? info('No tasks are running')
        : { ...danger('requested-stop', services, `Stops ${formatCount(running, 'running task')}`), size: running },
    ),
    ...(numbers.length === 0 ? [] : [info(max => `${words[0]} ${formatList(numbers, max)} ${words[1]} answering`)]),
  ]
}

/** Swarm deletes tasks as they stop, so only the cluster before the operation shows how many there were. */
export function followRemovedTasks(
  serviceIds: ReadonlySet<string>,
  name: string,
  { before, after }: Pick<WatchedOperation, 'before' | 'after'>,
): Progress {
  const left = findReportedTasks(serviceIds, after)
  if (left.length === 0) return converged({ kind: 'removed', name })
  const total = Math.max(left.length, findReportedTasks(serviceIds, before).length)
  const places = formatRepeatedNames(left.map(({ nodeId }) => after.nodeById.get(nodeId)?.name ?? nodeId))
  return running(`${formatCount(left.length, 'task')} still stopping on ${places}`, total - left.length, total)
}

/** An absent node does not report when a task has stopped. */
const findReportedTasks = (serviceIds: ReadonlySet<string>, cluster: Cluster): readonly Task[] =>
  cluster.snapshot.tasks.filter(
    task =>
      serviceIds.has(task.serviceId) &&
      task.nodeId !== '' &&
      !['ended', 'unknown'].includes(findActivity(task, cluster)),
  )
