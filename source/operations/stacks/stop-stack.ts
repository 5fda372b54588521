import { formatCount } from '../../basics/text.ts'
import type { Labels } from '../../swarm/api/field.ts'
import type { ApiServiceSpec } from '../../swarm/api/service.ts'
import type { Cluster, ClusterService } from '../../swarm/cluster/cluster.ts'
import { listSolePorts } from '../../swarm/cluster/placement/node-bindings.ts'
import {
  DATA_NODES_LABEL,
  isScaledToZero,
  isStoppedWithStack,
  listStackServices,
  REPLICAS_LABEL,
  readKeptReplicas,
} from '../../swarm/cluster/stacks.ts'
import { hasUnfinishedUpdate } from '../../swarm/cluster/updates/update-progress.ts'
import type { SpecChange } from '../changes/calls.ts'
import { explainLostRollback } from '../consequences/any-update.ts'
import { type Consequence, info, toSummaryLine } from '../consequences/consequence.ts'
import { findDataOfService } from '../data/service-data.ts'
import type { OperationDefinition } from '../definition.ts'
import { converged, type Progress, type WatchedOperation } from '../progress/progress.ts'
import type { ScaledService } from '../progress/recorded-values.ts'
import { followRemovedTasks } from '../remove-service.ts'
import { danger, type Risk, warning } from '../risks/risk.ts'
import {
  defineStackScale,
  explainLeftAlone,
  followUnscaled,
  listScaledEntries,
  type StackScale,
  scaleWithLabels,
} from './scale-stack.ts'

/** Scales the replicated services of a stack to 0. The same update stores their replicas in a label. */
export type StopStack = { readonly kind: 'stop-stack' } & StackScale

export function createStackStop(stack: string, cluster: Cluster): StopStack {
  const scaled = listStackServices(stack, cluster)
    .filter(entry => findReasonToLeave(entry) === '' && !isScaledToZero(entry.service))
    .map((entry): ScaledService => {
      const { id, name, labels } = entry.service
      const set = { ...keepReplicas(entry.desired, labels), ...keepDataNodes(entry, cluster) }
      return { serviceId: id, name, replicas: 0, labels: { set, unset: [] } }
    })
  return { kind: 'stop-stack', stack, name: stack, scaled }
}

export const stopStack: OperationDefinition<StopStack> = {
  ...defineStackScale('Stop', stopService, explainNothingToStop),
  consequences: (operation, _, cluster) => explainStop(operation, cluster),
  follow: followStop,
}

/** A one-shot service that has completed would run again at the start. A scheduler scales a cron service itself. */
function findReasonToLeave({ service, kind, idle, desired }: ClusterService): string {
  if (kind === 'job' || kind === 'cron') return kind
  if (service.mode.kind === 'global') return 'global'
  return kind === 'one-shot' && desired > 0 && idle >= desired ? 'completed' : ''
}

/** The number of an earlier stop stays. */
const keepReplicas = (replicas: number, labels: Labels): Labels => ({
  [REPLICAS_LABEL]: String(readKeptReplicas(labels) ?? replicas),
})

/** Stores the nodes with the data or the port. For a service that has left its home, that is the home. */
function keepDataNodes(entry: ClusterService, cluster: Cluster): Labels {
  const { persistentMounts = [], placeIds } = findDataOfService(entry, cluster) ?? {}
  const hostnames = (placeIds ?? []).flatMap(nodeId => cluster.nodeById.get(nodeId)?.node.hostname ?? [])
  const isBound = persistentMounts.length > 0 || listSolePorts(entry, cluster).length > 0
  return isBound && hostnames.length > 0 ? { [DATA_NODES_LABEL]: hostnames.toSorted().join() } : {}
}

function stopService({ labels }: ScaledService, spec: ApiServiceSpec): SpecChange {
  const replicas = Number(spec.Mode?.Replicated?.Replicas ?? 1)
  if (replicas === 0) return { isUnchanged: true }
  return scaleWithLabels(spec, 0, { ...labels, set: { ...labels.set, ...keepReplicas(replicas, spec.Labels ?? {}) } })
}

function explainNothingToStop({ stack, name }: StackScale, cluster: Cluster): string {
  const services = listStackServices(stack, cluster)
  if (services.length === 0) return `The stack ${name} no longer has any services`
  return services.some(({ service }) => isStoppedWithStack(service))
    ? `${name} is already stopped: use :start ${name}`
    : `Nothing to stop in ${name}: its services are global, jobs or at 0`
}

function explainStop(operation: StopStack, cluster: Cluster): readonly Consequence[] {
  const entries = listScaledEntries(operation, cluster)
  const services = `${formatCount(entries.length, 'service')} ${entries.length === 1 ? 'is' : 'are'}`
  return [
    danger('requested-stop', entries, `${services} down until :start ${operation.name}`),
    ...entries.flatMap(entry => [
      ...explainUnfinishedUpdate(entry),
      ...explainLostRollback(entry, cluster),
      ...explainEarlierStop(entry),
    ]),
    ...explainLeftAlone(operation, cluster, findReasonToLeave),
    toSummaryLine('Overwrites the rollback: no service can return to an older version'),
    info('Keeps the replicas in labels'),
  ]
}

const explainUnfinishedUpdate = (entry: ClusterService): readonly Risk[] =>
  hasUnfinishedUpdate(entry.service)
    ? [
        warning(
          'resumes-update',
          entry,
          `${entry.service.name} has an unfinished update: all its tasks will start with that version`,
        ),
      ]
    : []

function explainEarlierStop(entry: ClusterService): readonly Risk[] {
  const { name, labels } = entry.service
  const kept = readKeptReplicas(labels) ?? entry.desired
  if (kept === entry.desired) return []
  const text = `${name} will start with ${formatCount(kept, 'replica')}, not ${entry.desired}, as an earlier stop has stored. To change that first: :label ${name} ${REPLICAS_LABEL}-`
  return [danger('earlier-stop', entry, text)]
}

function followStop(operation: StopStack, watch: WatchedOperation): Progress {
  const entries = listScaledEntries(operation, watch.after)
  const unscaled = entries.filter(({ service }) => !isScaledToZero(service))
  const ids = new Set(entries.map(({ service }) => service.id))
  const progress = followUnscaled(unscaled, watch) ?? followRemovedTasks(ids, operation.name, watch)
  return progress.kind === 'converged' ? converged({ kind: 'services-stopped', services: ids.size }) : progress
}
