import { formatList } from '../../basics/name-lists.ts'
import type { Cluster } from '../../swarm/cluster/cluster.ts'
import { isRecentCrash } from '../../swarm/cluster/slots/crash-loops.ts'
import type { RiskSubject } from '../consequences/consequence.ts'
import { tasksOnNode } from '../consequences/tasks-on-node.ts'
import type { Drain } from '../drain.ts'
import type { Operation } from '../operation.ts'
import type { Plan } from '../plan/plan.ts'
import { findNewRisks } from '../risks/find-new-risks.ts'
import { findRisks } from '../risks/find-risks.ts'
import type { KnownRisk } from '../risks/risk.ts'
import { type RiskKind, ROOM_RISKS } from '../risks/risk-kinds.ts'
import { summariseRisks } from '../risks/summarise-risks.ts'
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

/** `confirmedRisks`: those that the confirmation has shown. */
type SequenceSoFar = { readonly halted: HaltedServices | null; readonly confirmedRisks?: readonly KnownRisk[] }

/** The risks after which a user is prepared for the loss of any task of the service. */
const TOTAL_LOSSES: readonly RiskKind[] = ['stays-down', 'may-stay-down', 'no-address', 'failing', 'still-failing']

const isAnnounced = (serviceId: string, kinds: readonly RiskKind[], { confirmedRisks = [] }: SequenceSoFar): boolean =>
  confirmedRisks.some(({ kind, subjects }) => kinds.includes(kind) && subjects.some(({ id }) => id === serviceId))

/**
 * Why a sequence must not drain its next node, or `null`. The node has working tasks of a service whose moved tasks have no
 * node or keep failing, and the confirmation has not announced that.
 */
export function explainHarmfulDrain(operation: Operation, sequence: SequenceSoFar, cluster: Cluster): string | null {
  const { halted } = sequence
  const entry = operation.kind === 'drain' ? cluster.nodeById.get(operation.nodeId) : undefined
  if (entry === undefined || halted === null) return null
  const harmed = [...halted.short, ...halted.failing]
  const names = tasksOnNode(entry, cluster).moving.flatMap(({ task, service: { service } }) =>
    task.state === 'running' &&
    harmed.includes(service.name) &&
    !isAnnounced(service.id, [...TOTAL_LOSSES, 'stays-short'], sequence)
      ? service.name
      : [],
  )
  return names.length === 0 ? null : `${entry.name} has working tasks of ${formatList([...new Set(names)])}`
}

/**
 * Why a sequence must not drain its next node, or `null`: the drain would cause a lasting shortage that the confirmation
 * has not announced. Another node may have failed since then. `plan`: of this drain alone.
 */
export function explainNewShortage(
  drain: Drain,
  plan: Plan | null,
  sequence: SequenceSoFar,
  cluster: Cluster,
): string | null {
  // The size of a shortage varies from plan to plan while tasks crash, so any announcement covers it.
  const isAccepted = ({ id }: RiskSubject): boolean =>
    isAnnounced(id, hasRecentCrash(id, cluster) ? ROOM_RISKS : TOTAL_LOSSES, sequence)
  const shortages = findRisks([drain], cluster, plan).filter(
    ({ kind, subjects }) => ROOM_RISKS.includes(kind) && !subjects.every(isAccepted),
  )
  // A shortage that depended on chance was announced too.
  const known = (sequence.confirmedRisks ?? []).map(risk => ({ ...risk, isCertain: true }))
  const [worst] = summariseRisks(findNewRisks(known, shortages))
  return worst === undefined ? null : `without ${drain.name}, ${worst.text}`
}

function hasRecentCrash(serviceId: string, cluster: Cluster): boolean {
  const entry = cluster.serviceById.get(serviceId)
  const now = cluster.snapshot.takenAt
  return entry?.slots.some(({ tasks }) => tasks.some(task => isRecentCrash(task, entry.kind, now))) === true
}
