import { formatList, formatNames } from '../../basics/name-lists.ts'
import { formatCount } from '../../basics/text.ts'
import type { ApiServiceSpec } from '../../swarm/api/service.ts'
import type { Cluster, ClusterService } from '../../swarm/cluster/cluster.ts'
import { sortVolumes } from '../../swarm/cluster/data/node-volumes.ts'
import { canTakeTasks, formatUnavailability } from '../../swarm/cluster/placement/placement.ts'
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
import { formatNodeConstraint } from '../changes/docker-command.ts'
import { areLabelsSet, changeLabels } from '../changes/labels.ts'
import { RUNS_COMMAND } from '../commands/follow-services.ts'
import { explainLostRollback, resumesUpdate } from '../consequences/any-update.ts'
import { type Consequence, info, toDetailLine, toSummaryLine } from '../consequences/consequence.ts'
import { checkOtherNodes } from '../consequences/open-nodes.ts'
import type { OperationDefinition } from '../definition.ts'
import { failed, type Progress, type WatchedOperation } from '../progress/progress.ts'
import type { LabelChange, ScaledService } from '../progress/recorded-values.ts'
import {
  changesReplicas,
  defineStackScale,
  explainLeftAlone,
  followUnscaled,
  listScaledEntries,
  type StackScale,
  scaleWithLabels,
} from './scale-stack.ts'

/** Restores the replicas of the stopped services that are still at 0, and removes the labels of the stop also from those that run. */
export type StartStack = { readonly kind: 'start-stack' } & StackScale

export function createStackStart(stack: string, cluster: Cluster): StartStack {
  const scaled = listStackServices(stack, cluster).flatMap((entry): readonly ScaledService[] => {
    const { service, desired } = entry
    const replicas = isScaledToZero(service) ? readKeptReplicas(service.labels) : desired
    const unset = listStopLabels(entry)
    if (replicas === null || unset.length === 0 || findReasonToKeepLabels(entry) !== null) return []
    return [{ serviceId: service.id, name: service.name, replicas, labels: { set: {}, unset } }]
  })
  return { kind: 'start-stack', stack, name: stack, scaled }
}

export const startStack: OperationDefinition<StartStack> = {
  ...defineStackScale('Start', startService, explainNothingToStart),
  consequences: (operation, _, cluster) => explainStart(operation, cluster),
  follow: followStart,
}

function startService({ replicas, labels }: ScaledService, spec: ApiServiceSpec): SpecChange {
  return spec.Mode?.Replicated?.Replicas === 0 ? scaleWithLabels(spec, replicas, labels) : removeLabels(spec, labels)
}

/** An update without a change would overwrite the previous spec. */
const removeLabels = (spec: ApiServiceSpec, labels: LabelChange): SpecChange =>
  areLabelsSet(labels, spec.Labels ?? {})
    ? { isUnchanged: true }
    : { body: { ...spec, Labels: changeLabels(labels, spec.Labels) } }

const listStopLabels = ({ service }: ClusterService): readonly string[] =>
  [REPLICAS_LABEL, DATA_NODES_LABEL].filter(label => Object.hasOwn(service.labels, label))

/** Any update replaces tasks of these services, even if it only removes a label. */
function findReasonToKeepLabels(entry: ClusterService): string | null {
  if (entry.kind === 'job') return 'job'
  return resumesUpdate(entry) && !isScaledToZero(entry.service) ? 'paused update' : null
}

const lacksNumber = ({ service, kind }: ClusterService): boolean =>
  kind !== 'cron' && isScaledToZero(service) && readKeptReplicas(service.labels) === null

function explainNothingToStart({ stack, name }: StackScale, cluster: Cluster): string {
  const { service } = listStackServices(stack, cluster).find(lacksNumber) ?? {}
  return service === undefined
    ? `Nothing to start: ${name} has no stopped service`
    : `${service.name} has no number in the label ${REPLICAS_LABEL}: use :scale`
}

const listStarted = ({ scaled }: StartStack, cluster: Cluster): readonly ScaledService[] =>
  scaled.filter(one => changesReplicas(one, cluster))

function explainStart(operation: StartStack, cluster: Cluster): readonly Consequence[] {
  const shorten = (name: string): string => dropStackName(name, operation.stack)
  const numbers = listStarted(operation, cluster).map(({ name, replicas }) => `${shorten(name)} ${replicas}`)
  const running = listScaledEntries(operation, cluster).filter(({ service }) => !isScaledToZero(service))
  const names = running.map(({ service }) => shorten(service.name))
  const formatRemoval = (max: number): string =>
    `Removes the labels of the stop from ${formatList(names, max)}, without a restart`
  const risks = running.flatMap(entry => explainLostRollback(entry, cluster))
  if (numbers.length === 0) return [...risks, toSummaryLine(formatRemoval)]
  return [
    ...risks,
    toSummaryLine(max => `Replicas: ${formatList(numbers, max)}`),
    ...explainTies(operation, cluster),
    ...explainLeftAlone(operation, cluster, findReasonToLeave),
    ...(names.length === 0 ? [] : [toDetailLine(formatRemoval)]),
    info(`Scales up ${formatCount(numbers.length, 'service')}`),
    toDetailLine('Afterwards, the rollback of a service stops it again'),
  ]
}

/** The details have a command for each service. The start can't be undone, so the short question has the constraints too. */
function explainTies(operation: StartStack, cluster: Cluster): readonly Consequence[] {
  const ties = listScaledEntries(operation, cluster).flatMap(({ service }) => {
    const [nodeId, other] = listKeptDataNodes(service, cluster)
    if (nodeId === undefined || other !== undefined || checkOtherNodes(service, new Set([nodeId]), cluster) === 'none')
      return []
    const { node } = cluster.nodeById.get(nodeId) ?? {}
    const wait =
      node === undefined || canTakeTasks(node) ? '' : ` (it waits while that node is ${formatUnavailability(node)})`
    return `${formatNodeConstraint(nodeId, cluster)} to ${dropStackName(service.name, operation.stack)}${wait}`
  })
  return ties.length === 0
    ? []
    : [toSummaryLine(max => `To avoid a move, first add the constraint ${formatNames(ties, max)}`)]
}

function findReasonToLeave(entry: ClusterService): string {
  if (lacksNumber(entry)) return 'no stored number'
  if (listStopLabels(entry).length === 0 || isScaledToZero(entry.service)) return ''
  const reason = findReasonToKeepLabels(entry)
  return reason === null ? `already at ${entry.desired}` : `${reason}, so it keeps the labels of the stop`
}

function followStart(operation: StartStack, watch: WatchedOperation): Progress {
  const scaled = listStarted(operation, watch.before)
  const entries = listScaledEntries({ ...operation, scaled }, watch.after)
  const unscaled = entries.filter(({ service }) => isScaledToZero(service))
  const [withoutData] = entries.flatMap(entry => findStartWithoutData(entry, watch) ?? [])
  const services = scaled.map(({ name }) => name)
  return followUnscaled(unscaled, watch) ?? withoutData ?? RUNS_COMMAND.follow({ services }, watch)
}

/** The result is the last record of the nodes with the volumes, because the start removes their label. */
function findStartWithoutData(
  { service, slots }: ClusterService,
  { before, after }: WatchedOperation,
): Progress | null {
  const stopped = before.serviceById.get(service.id)?.service
  const kept = stopped === undefined ? [] : listKeptDataNodes(stopped, before)
  const other = slots.map(({ liveTask }) => liveTask?.nodeId ?? '').find(id => id !== '' && !kept.includes(id))
  if (kept.length === 0 || other === undefined) return null
  const { left } = sortVolumes(service.mounts, { from: kept, to: [other] }, after)
  if (!left.some(({ dataAfterMove }) => dataAfterMove === 'volume')) return null
  const dataNodes = kept.map(id => formatNodeName(id, before))
  return failed({ kind: 'started-without-data', service: service.name, node: formatNodeName(other, after), dataNodes })
}
