import { formatList } from '../../basics/name-lists.ts'
import type { ApiServiceSpec } from '../../swarm/api/service.ts'
import type { Cluster, ClusterService } from '../../swarm/cluster/cluster.ts'
import { dropStackName, listStackServices } from '../../swarm/cluster/stacks.ts'
import { acceptedOutcome, type Calls, refusedOutcome, type SpecChange } from '../changes/calls.ts'
import { formatServiceCommand } from '../changes/docker-command.ts'
import { changeLabels, formatLabelOptions } from '../changes/labels.ts'
import { updateService } from '../changes/service-operation.ts'
import { type Consequence, toSummaryLine } from '../consequences/consequence.ts'
import type { DataEffect } from '../data/data-effect.ts'
import type { OperationDefinition } from '../definition.ts'
import { AWAITING_READING, failed, type Progress, type WatchedOperation } from '../progress/progress.ts'
import type { LabelChange, ScaledService } from '../progress/recorded-values.ts'
import { explainDataOfScaled } from '../scale.ts'

/**
 * The common part of stopping and starting a stack. All `scaled` services change at once: in a sequence, a server that
 * fails without its database would keep the database from starting.
 */
export type StackScale = { readonly stack: string; readonly name: string; readonly scaled: readonly ScaledService[] }

/** Gets the spec that the engine has at the moment of the update. */
type SpecEditor = (service: ScaledService, spec: ApiServiceSpec) => SpecChange

/** The definition of a stop or a start, without its consequences and its progress. */
export const defineStackScale = (
  verb: 'Start' | 'Stop',
  editSpec: SpecEditor,
  explainNothingToDo: (operation: StackScale, cluster: Cluster) => string,
): Omit<OperationDefinition<StackScale>, 'consequences' | 'follow' | 'removeSecrets'> => ({
  fields: { stack: 'stack', name: 'stack', scaled: 'scaled-services' },
  title: ({ name }) => `${verb} the stack ${name}?`,
  guard: (operation, _, cluster) => (operation.scaled.length > 0 ? null : explainNothingToDo(operation, cluster)),
  data: (operation, _, { cluster }) => explainData(operation, cluster),
  mayStopTasks: () => verb === 'Stop',
  command: formatCommands,
  calls: operation => updateScaledServices(operation, editSpec),
  replaces: 'service',
})

function explainData({ scaled }: StackScale, cluster: Cluster): DataEffect {
  const effects = scaled.flatMap(({ serviceId, replicas }) => {
    const entry = cluster.serviceById.get(serviceId)
    return entry === undefined ? [] : explainDataOfScaled(replicas, entry, cluster)
  })
  return {
    updatedServices: effects.flatMap(({ updatedServices = [] }) => updatedServices),
    otherRisks: effects.flatMap(({ otherRisks = [] }) => otherRisks),
  }
}

const formatCommands = ({ scaled }: StackScale, cluster: Cluster): readonly string[] =>
  scaled.map(one => {
    const scale = changesReplicas(one, cluster) ? ['--replicas', String(one.replicas)] : []
    const words = ['update', '--detach', ...scale, ...formatLabelOptions(one.labels)]
    return formatServiceCommand(words, one.serviceId, cluster)
  })

/** A start changes only the labels of a service that already runs. */
export const changesReplicas = ({ serviceId, replicas }: ScaledService, cluster: Cluster): boolean =>
  cluster.serviceById.get(serviceId)?.desired !== replicas

export const listScaledEntries = ({ scaled }: StackScale, cluster: Cluster): readonly ClusterService[] =>
  scaled.flatMap(({ serviceId }) => cluster.serviceById.get(serviceId) ?? [])

/** `Left alone: agent (global) and migrate (job)`. `findReason` returns `''` for a service that needs no mention. */
export function explainLeftAlone(
  { stack }: StackScale,
  cluster: Cluster,
  findReason: (entry: ClusterService) => string,
): readonly Consequence[] {
  const names = listStackServices(stack, cluster).flatMap(entry => {
    const reason = findReason(entry)
    return reason === '' ? [] : `${dropStackName(entry.service.name, stack)} (${reason})`
  })
  return names.length === 0 ? [] : [toSummaryLine(max => `Left alone: ${formatList(names, max)}`)]
}

/** Updates each service, and continues after a refusal. */
function* updateScaledServices({ scaled }: StackScale, change: SpecEditor): Calls {
  const outcomes = []
  for (const service of scaled)
    outcomes.push({ name: service.name, ...(yield* updateService(service, spec => change(service, spec))) })
  const versions = outcomes.flatMap(outcome => (outcome.kind === 'accepted' ? outcome.version : []))
  const refused = outcomes.find(outcome => outcome.kind === 'refused')
  if (refused === undefined)
    return acceptedOutcome({ version: Math.max(0, ...versions), forceUpdate: null, warnings: [] })
  const { name: service, detail } = refused
  if (versions.length === 0) return refusedOutcome(detail)
  const reason = detail.kind === 'refused' || detail.kind === 'forbidden' ? detail : INVALID_ANSWER
  return refusedOutcome({ kind: 'partly-scaled', done: versions.length, total: scaled.length, service, reason })
}

const INVALID_ANSWER = { kind: 'refused', text: 'invalid answer' } as const

export const scaleWithLabels = (spec: ApiServiceSpec, replicas: number, labels: LabelChange): SpecChange => ({
  body: { ...spec, Labels: changeLabels(labels, spec.Labels), Mode: { Replicated: { Replicas: replicas } } },
})

/** The progress while a reading shows a service that is not scaled. `null` if all of them are. */
export function followUnscaled(unscaled: readonly ClusterService[], { version }: WatchedOperation): Progress | null {
  const changed = unscaled.find(({ service }) => service.version > version)
  if (changed !== undefined) return failed({ kind: 'replicas-changed', replicas: changed.desired })
  return unscaled.length > 0 ? AWAITING_READING : null
}
