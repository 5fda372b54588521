import { formatList } from '../../basics/name-lists.ts'
import { formatCount } from '../../basics/text.ts'
import type { ApiServiceSpec } from '../../swarm/api/service.ts'
import type { Cluster, ClusterService } from '../../swarm/cluster/cluster.ts'
import {
  DATA_NODES_LABEL,
  dropStackName,
  isScaledToZero,
  listKeptDataNodes,
  listStackServices,
  REPLICAS_LABEL,
  readKeptReplicas,
} from '../../swarm/cluster/stacks.ts'
import { formatNodeName } from '../../swarm/snapshot/task.ts'
import type { SpecChange } from '../changes/calls.ts'
import { RUNS_COMMAND } from '../commands/follow-services.ts'
import { type Consequence, info, remark, toStepLine } from '../consequences/consequence.ts'
import type { OperationDefinition } from '../definition.ts'
import { failed, type Progress, type WatchedOperation } from '../progress/progress.ts'
import type { ScaledService } from '../progress/recorded-fields.ts'
import {
  explainLeftAlone,
  followUnscaled,
  listScaledEntries,
  SCALES_STACK,
  type StackScale,
  scaleWithLabels,
  updateScaledServices,
} from './scale-stack.ts'

/** Restores the replicas of the stopped services that are still at 0, and removes the labels of the stop. */
export type StartStack = { readonly kind: 'start-stack' } & StackScale

export function createStackStart(stack: string, cluster: Cluster): StartStack {
  const scaled = listStackServices(stack, cluster).flatMap(({ service }): readonly ScaledService[] => {
    const replicas = readKeptReplicas(service.labels)
    if (replicas === null || !isScaledToZero(service)) return []
    const unset = [REPLICAS_LABEL, DATA_NODES_LABEL].filter(label => Object.hasOwn(service.labels, label))
    return [{ serviceId: service.id, name: service.name, replicas, labels: { set: {}, unset } }]
  })
  return { kind: 'start-stack', stack, name: stack, scaled }
}

export const startStack: OperationDefinition<StartStack> = {
  ...SCALES_STACK,
  title: ({ name }) => `Start the stack ${name}?`,
  guard: (operation, _, cluster) => (operation.scaled.length > 0 ? null : explainNothingToStart(operation, cluster)),
  consequences: (operation, _, cluster) => explainStart(operation, cluster),
  mayStopTasks: () => false,
  calls: operation => updateScaledServices(operation, startService),
  follow: followStart,
}

const startService = ({ replicas, labels }: ScaledService, spec: ApiServiceSpec): SpecChange =>
  spec.Mode?.Replicated?.Replicas === 0 ? scaleWithLabels(spec, replicas, labels) : { isUnchanged: true }

const lacksNumber = ({ service, kind }: ClusterService): boolean =>
  kind !== 'cron' && isScaledToZero(service) && readKeptReplicas(service.labels) === null

function explainNothingToStart({ stack, name }: StartStack, cluster: Cluster): string {
  const { service } = listStackServices(stack, cluster).find(lacksNumber) ?? {}
  return service === undefined
    ? `Nothing to start: ${name} has no stopped service`
    : `${service.name} has no number in the label ${REPLICAS_LABEL}: use :scale`
}

function explainStart(operation: StartStack, cluster: Cluster): readonly Consequence[] {
  const { stack, scaled } = operation
  const numbers = scaled.map(({ name, replicas }) => `${dropStackName(name, stack)} ${replicas}`)
  return [
    toStepLine(max => `Replicas: ${formatList(numbers, max)}`),
    ...explainLeftAlone(operation, cluster, findReasonToLeave),
    info(`Scales up ${formatCount(scaled.length, 'service')}`),
    remark('Afterwards, the rollback of a service stops it again'),
  ]
}

function findReasonToLeave(entry: ClusterService): string {
  if (lacksNumber(entry)) return 'no stored number'
  const { service, desired } = entry
  return readKeptReplicas(service.labels) === null || isScaledToZero(service) ? '' : `already at ${desired}`
}

function followStart(operation: StartStack, watch: WatchedOperation): Progress {
  const entries = listScaledEntries(operation, watch.after)
  const unscaled = entries.filter(({ service }) => isScaledToZero(service))
  const [withoutData] = entries.flatMap(entry => findStartWithoutData(entry, watch) ?? [])
  const services = operation.scaled.map(({ name }) => name)
  return followUnscaled(unscaled, watch) ?? withoutData ?? RUNS_COMMAND.follow({ services }, watch)
}

/** The result is the last record of the nodes with the volumes, because the start removes their label. */
function findStartWithoutData(
  { service, slots }: ClusterService,
  { before, after }: WatchedOperation,
): Progress | null {
  const stopped = before.serviceById.get(service.id)?.service
  const hasVolume = service.mounts.some(({ dataAfterMove }) => dataAfterMove === 'volume')
  const kept = stopped === undefined || !hasVolume ? [] : listKeptDataNodes(stopped, before)
  const other = slots.map(({ liveTask }) => liveTask?.nodeId ?? '').find(id => id !== '' && !kept.includes(id))
  if (kept.length === 0 || other === undefined) return null
  const dataNodes = kept.map(id => formatNodeName(id, before))
  return failed({ kind: 'started-without-data', service: service.name, node: formatNodeName(other, after), dataNodes })
}
