import { formatList } from '../../basics/name-lists.ts'
import type { Cluster } from '../../swarm/cluster/cluster.ts'
import { tasksOnNode } from '../consequences/tasks-on-node.ts'
import type { Operation } from '../operation.ts'
import type { Risk } from '../risks/risk.ts'
import type { RiskKind } from '../risks/risk-kinds.ts'
import type { HaltedServices, ResultDetail } from './result-detail.ts'

/** Adds the result of a step to the services that the earlier drains of a sequence have left without their tasks. */
export function addHaltedServices(earlier: HaltedServices | null, detail: ResultDetail): HaltedServices | null {
  if (detail.kind !== 'node-emptied') return earlier
  const merge = (key: keyof HaltedServices): readonly string[] => [
    ...new Set([...(earlier?.[key] ?? []), ...detail[key]]),
  ]
  const down = merge('down')
  return { down, short: merge('short').filter(name => !down.includes(name)), failing: merge('failing') }
}

/** The IDs of the services that a confirmation expects to end with fewer working tasks. */
export const listAcceptedHalts = (risks: readonly Risk[]): readonly string[] =>
  risks.flatMap(({ kind, subjects }) => (LASTING_SHORTAGES.includes(kind) ? subjects.map(({ id }) => id) : []))

const LASTING_SHORTAGES: readonly RiskKind[] = [
  'stays-down',
  'may-stay-down',
  'stays-short',
  'failing',
  'still-failing',
]

type SequenceSoFar = { readonly halted: HaltedServices | null; readonly acceptedHalts?: readonly string[] }

/**
 * Why a sequence must not drain its next node, or `null`. The node has working tasks of a service whose moved tasks have no
 * node or keep failing, and the confirmation has not announced that.
 */
export function explainHarmfulDrain(
  operation: Operation,
  { halted, acceptedHalts = [] }: SequenceSoFar,
  cluster: Cluster,
): string | null {
  const entry = operation.kind === 'drain' ? cluster.nodeById.get(operation.nodeId) : undefined
  if (entry === undefined || halted === null) return null
  const harmed = [...halted.short, ...halted.failing]
  const names = tasksOnNode(entry, cluster).moving.flatMap(({ task, service: { service } }) =>
    task.state === 'running' && harmed.includes(service.name) && !acceptedHalts.includes(service.id)
      ? service.name
      : [],
  )
  return names.length === 0 ? null : `${entry.name} has working tasks of ${formatList([...new Set(names)])}`
}
