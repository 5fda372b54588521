import { assertNever } from '../basics/assert-never.ts'
import { formatList } from '../basics/name-lists.ts'
import { formatShellCommand } from '../basics/shell-command.ts'
import { formatCount } from '../basics/text.ts'
import type { ApiServiceSpec } from '../swarm/api/service.ts'
import type { Cluster, ClusterService, Slot } from '../swarm/cluster/cluster.ts'
import { findBindings } from '../swarm/cluster/placement/node-bindings.ts'
import { findEligibleNodes } from '../swarm/cluster/placement/placement.ts'
import { isUnlikelyToRun, judgeSlot } from '../swarm/cluster/slots/slot-condition.ts'
import type { SteadyTime } from '../swarm/cluster/slots/stability.ts'
import type { Service } from '../swarm/snapshot/service.ts'
import { formatTaskName } from '../swarm/snapshot/task.ts'
import type { SpecChange } from './changes/calls.ts'
import { formatServiceArgument } from './changes/docker-command.ts'
import { followService, type OnService, updateService } from './changes/service-operation.ts'
import { explainRunningUpdate, resumesUpdate } from './consequences/any-update.ts'
import { type Consequence, guess, info } from './consequences/consequence.ts'
import { checkOtherNodes, listNodesWithRoom } from './consequences/open-nodes.ts'
import { findStartRisksAnywhere, mayReplaceTasks } from './consequences/task-replacement.ts'
import type { DataEffect } from './data/data-effect.ts'
import {
  explainMixedSlots,
  explainUnknownPlace,
  formatMounts,
  formatPlaces,
  formatVolumeCaveat,
  offerTieBeforeStart,
} from './data/explain-data-loss.ts'
import { describeClosedPorts, guessMovedBindings } from './data/moved-bindings.ts'
import { findDataOfService, hasSlotVolumes, type ServiceData } from './data/service-data.ts'
import { explainUncheckedVolumes, listNodeIds, selectLocalData } from './data/shared-volumes.ts'
import { isWrittenByAll } from './data/shared-writes.ts'
import type { ValueOperationDefinition } from './definition.ts'
import { followJob, isReadingFinal } from './progress/follow-update.ts'
import {
  converged,
  countDown,
  describeReplicas,
  failed,
  formatReplicaProgress,
  monitorTasks,
  type Progress,
  type ProgressWait,
  running,
  type WatchedOperation,
  waitForSlotState,
} from './progress/progress.ts'
import { describeSlot } from './progress/slot-state.ts'
import { danger, note, type Risk, warning } from './risks/risk.ts'
import { formatPresentValues, parseCount } from './values/typed-value.ts'

/** `replicas`: for a job, the number of completions. */
export type Scale = { readonly kind: 'scale'; readonly replicas: number } & OnService

export const scale: ValueOperationDefinition<Scale> = {
  fields: { serviceId: 'service-id', name: 'service', replicas: 'count' },
  value: {
    label: targets => `Replicas of ${targets}`,
    hint: services => formatPresentValues(services.flatMap(entry => replicasOf(entry) ?? [])),
    parse: text => parseCount(text, 'replicas', replicas => ({ replicas })),
    probe: { replicas: -1 },
  },
  format: ({ name, replicas }) => `scale ${name} to ${replicas}`,
  title: ({ name, replicas }) => `Scale ${name} to ${replicas}?`,
  guard: guardScale,
  isDone: ({ replicas }, entry) => replicasOf(entry) === replicas,
  consequences: explainScale,
  data: ({ replicas }, entry, { cluster }) => explainDataOfScaled(replicas, entry, cluster),
  mayStopTasks: ({ replicas }, service) => mayReplaceTasks(service, replicas) || resumesUpdate(service),
  command: ({ serviceId, replicas }, cluster) =>
    formatShellCommand(['docker', 'service', 'scale'], [`${formatServiceArgument(serviceId, cluster)}=${replicas}`]),
  calls: operation => updateService(operation, spec => changeReplicas(operation.replicas, spec)),
  replaces: 'service',
  follow: (operation, watch) => followService(operation, watch, entry => followScale(operation, entry, watch)),
}

/** `null` for a global service. */
function replicasOf({ service: { mode } }: ClusterService): number | null {
  if (mode.kind === 'replicated') return mode.replicas
  return mode.kind === 'replicated-job' ? mode.totalCompletions : null
}

/** Source: docker/cli cli/command/service/scale.go (runServiceScale) */
function guardScale({ replicas }: Scale, { service }: ClusterService): string | null {
  const { mode, name } = service
  switch (mode.kind) {
    case 'replicated':
      return mode.replicas === replicas ? `${name} is already scaled to ${replicas}` : null
    case 'replicated-job':
      return mode.totalCompletions === replicas
        ? `${name} is already set to ${formatCount(replicas, 'completion')}`
        : null
    case 'global':
    case 'global-job':
      return `${name} is global: it runs one task on each node and can't be scaled`
    default:
      return assertNever(mode)
  }
}

function changeReplicas(replicas: number, spec: ApiServiceSpec): SpecChange {
  const mode = spec.Mode ?? {}
  if (mode.Global !== undefined || mode.GlobalJob !== undefined) return { refusal: { kind: 'not-scalable' } }
  if (mode.ReplicatedJob !== undefined) {
    const job = { ...mode.ReplicatedJob, TotalCompletions: replicas }
    return { body: { ...spec, Mode: { ...mode, ReplicatedJob: job } } }
  }
  return { body: { ...spec, Mode: { ...mode, Replicated: { ...mode.Replicated, Replicas: replicas } } } }
}

/** The plan shows which tasks stop, and where new ones start. */
function explainScale({ replicas }: Scale, entry: ClusterService, cluster: Cluster): readonly Consequence[] {
  const { mode } = entry.service
  if (mode.kind === 'replicated-job') {
    return [info(`Completions: ${mode.totalCompletions} → ${replicas}`)]
  }
  const addsToWorking = replicas > entry.desired && entry.running > 0 && !entry.isBelowTarget
  return [
    info(`Replicas: ${mode.kind === 'replicated' ? mode.replicas : entry.desired} → ${replicas}`),
    ...explainFewReplicas(replicas, entry),
    ...(addsToWorking ? findStartRisksAnywhere(entry, entry.service, true, cluster) : []),
    ...explainRunningUpdate(entry, cluster),
  ]
}

export function explainFewReplicas(replicas: number, entry: ClusterService): readonly Risk[] {
  const { name } = entry.service
  return [
    ...(replicas === 0 && entry.idle < entry.desired
      ? [danger('requested-stop', entry, `Stops all tasks of ${name}`)]
      : []),
    ...(replicas === 0 && entry.kind === 'timer'
      ? [warning('misses-run', entry, `${name} does not run again until you scale it up`)]
      : []),
    ...(replicas === 1 && entry.kind === 'server'
      ? [note('one-replica', entry, 'One replica: if its node fails, the service is down')]
      : []),
  ]
}

/** `next`: the service afterwards, if its placement changes too. */
export function explainDataOfScaled(
  replicas: number,
  entry: ClusterService,
  cluster: Cluster,
  next = entry.service,
): DataEffect {
  const all = findDataOfService(entry, cluster)
  if (all === null) return {}
  const data = selectLocalData(all, listNodeIds(findEligibleNodes(next, cluster.nodes)), cluster)
  const { otherRisks = [], ...effect } = findDataEffectOfScale(replicas, entry, next, data, cluster)
  const unchecked = replicas > entry.desired ? explainUncheckedVolumes(data).map(guess) : []
  return { ...effect, otherRisks: [...otherRisks, ...unchecked, ...explainPortsOfScaled(replicas, entry, cluster)] }
}

function explainPortsOfScaled(replicas: number, entry: ClusterService, cluster: Cluster): readonly Risk[] {
  const data = findDataOfService(entry, cluster)
  const { ports } = findBindings(entry, cluster)
  if (data === null || ports.length === 0 || replicas === 0) return []
  const present = data.nodes.flatMap(({ name, tasks }) => (tasks > 0 ? name : []))
  if (replicas < present.length) return [describeClosedPorts(data, ports, present, false)]
  const from = data.lastNodes.map(({ name }) => name)
  const start = { data, tasks: 1, left: [], from, to: [], isCertain: false, whenTied: 'stays' } as const
  return entry.desired === 0 && replicas === 1 ? guessMovedBindings([start], cluster) : []
}

function findDataEffectOfScale(
  replicas: number,
  entry: ClusterService,
  next: Service,
  data: ServiceData,
  cluster: Cluster,
): DataEffect {
  const { service } = entry
  if (!data.isReplicated) return {}
  const before = service.mode.kind === 'replicated' ? service.mode.replicas : 0
  const { name, persistentMounts, nodes } = data
  const present = nodes.filter(({ tasks }) => tasks > 0)
  const names = (before === 0 ? nodes : present).map(node => node.name)
  if (names.length === 0 || replicas === before) return {}
  if (persistentMounts.length === 0) return replicas < before ? { updatedServices: [data] } : {}
  if (before > 0 && replicas > before) return { otherRisks: explainNewReplicas(next, data, cluster).map(guess) }
  const isAlone = checkOtherNodes(service, new Set(nodes.map(({ nodeId }) => nodeId)), cluster) === 'none'
  if (hasSlotVolumes(data) && (replicas === 0 || before === 0)) {
    const isOnOneNode = names.length === 1 && checkOtherNodes(service, new Set(data.placeIds), cluster) === 'none'
    if (replicas > 0) return isOnOneNode ? {} : { otherRisks: [guess(explainMixedSlots(data))] }
    return { updatedServices: [data], otherRisks: isOnOneNode ? [] : [explainMixedSlots(data, 'may start again')] }
  }
  // A service that stops or starts on all of its possible nodes finds data on each.
  const usedNodes = replicas === 0 ? present.length : before === 0 ? replicas : 1
  const isTied = isAlone && nodes.length <= usedNodes
  if (replicas < before) return { updatedServices: [data], otherRisks: isTied ? [] : explainUnusedData(replicas, data) }
  if (isTied) return {}
  const text = (max: number): string =>
    data.placeIds === null
      ? explainUnknownPlace(data, max)
      : `${name} may start on a node without its data: the data is on ${formatPlaces(data, max)}${formatVolumeCaveat(data)}`
  return { otherRisks: [guess({ ...danger('data-left', entry, text), ...offerTieBeforeStart(data) })] }
}

/** A new slot with its own volume neither lacks data nor shares it. The scheduler prefers a node without a replica. */
function explainNewReplicas(next: Service, data: ServiceData, cluster: Cluster): readonly Risk[] {
  const { name, persistentMounts, nodes } = data
  const present = nodes.filter(({ tasks }) => tasks > 0)
  const open = listNodesWithRoom(next, new Set(), cluster)
  const hasFreeNode = open.some(({ node }) => !present.some(({ nodeId }) => nodeId === node.id))
  const volumes = persistentMounts.filter(volume => (hasFreeNode ? !volume.isPerSlot : isWrittenByAll(volume)))
  if (open.length === 0 || volumes.length === 0) return []
  const names = present.map(node => node.name)
  const text = (max: number): string =>
    hasFreeNode
      ? `New replicas of ${name} start empty on other nodes: they don't share the data on ${formatList(names, max)}`
      : `${present.length === 1 ? 'All' : 'Some'} replicas of ${name} write to the same data on ${formatList(names, max)} at the same time`
  return [
    danger(hasFreeNode ? 'data-left' : 'shared-writes', data, max => `${text(max)} (${formatMounts(volumes, max)})`),
  ]
}

function explainUnusedData(replicas: number, data: ServiceData): readonly Risk[] {
  const { name, persistentMounts, nodes } = data
  const present = nodes.filter(({ tasks }) => tasks > 0)
  const places = formatMounts(persistentMounts)
  if (replicas > 0) {
    const isShared = present.length === 1 && !hasSlotVolumes(data)
    return isShared
      ? []
      : [guess(danger('data-unused', data, `The data of stopped replicas stays on their nodes (${places})`))]
  }
  const names = present.map(node => node.name)
  const older = data.home === null ? '' : `. Its older data is on ${data.home}`
  const text = (max: number): string =>
    `The data of ${name} stays on ${formatList(names, max)} (${places}): scaled up again, ${name} may start elsewhere without it${older}`
  return [{ ...danger('data-unused', data, text), ...offerTieBeforeStart(data) }]
}

/**
 * A scale has converged when the extra tasks have stopped, and the desired number of tasks has run for the monitor time
 * of updates without a failure. Tasks that are not meant to keep running must have completed instead.
 * Source: docker/cli cli/command/service/progress/progress.go (ServiceProgress)
 */
function followScale({ replicas }: Scale, entry: ClusterService, watch: WatchedOperation): Progress {
  const { after, isReview } = watch
  const { mode, settings } = entry.service
  if (mode.kind === 'replicated-job') {
    return mode.totalCompletions === replicas ? followJob(entry, after) : changedByOthers(mode.totalCompletions)
  }
  if (mode.kind !== 'replicated' || mode.replicas !== replicas) return changedByOthers(entry.desired)
  const waiting = entry.slots.filter(({ downReason }) => downReason !== null)
  const leaving = entry.slots.flatMap(({ stoppingTasks }) => stoppingTasks)
  const [first] = leaving
  const ended =
    waiting.every(slot => judgeSlot(slot) === 'ended') && isReadingFinal(entry.service, after) ? waiting[0] : undefined
  const slot = ended === undefined ? null : describeSlot(ended, after)
  if (slot !== null) return failed({ kind: 'task-failed', slot })
  const done = entry.kind === 'server' ? entry.running : entry.idle
  if (done < replicas || waiting.length > 0) {
    return running(formatReplicaProgress(entry), done, replicas, findWait(waiting, after))
  }
  if (first !== undefined) {
    const wait: ProgressWait = { kind: 'usual', text: `${formatTaskName(first, after)} is stopping` }
    return running(formatCount(leaving.length, 'extra task'), entry.running, entry.running + leaving.length, wait)
  }
  if (entry.kind !== 'server' || isReview) return converged(describeReplicas(entry))
  return reportMonitoring(replicas, monitorTasks(watch, settings.updateConfig.monitorMs))
}

const changedByOthers = (replicas: number): Progress => failed({ kind: 'replicas-changed', replicas })

function findWait(waiting: readonly Slot[], after: Cluster): ProgressWait | undefined {
  const first = waiting.find(isUnlikelyToRun) ?? waiting[0]
  return first && waitForSlotState(describeSlot(first, after), isUnlikelyToRun(first))
}

function reportMonitoring(replicas: number, { steadySince, leftMs }: SteadyTime): Progress {
  if (replicas === 0 || leftMs <= 0) return converged({ kind: 'running', running: replicas })
  const text = `${replicas} of ${replicas} running`
  return { kind: 'running', text, done: replicas, total: replicas, wait: countDown(leftMs), steadySince }
}
