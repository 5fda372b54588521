import { formatList } from '../../basics/name-lists.ts'
import type { Cluster, ClusterService } from '../../swarm/cluster/cluster.ts'
import { hasHealthCheck } from '../../swarm/cluster/service-kind.ts'
import type { UpdateSettings } from '../../swarm/snapshot/service-settings.ts'
import { DELAY_SECONDS } from '../changes/update-delay.ts'
import { definitionOf, type Operation } from '../operation.ts'
import { note, type Risk, warning } from '../risks/risk.ts'
import type { Question } from './question.ts'

/** Letters would be part of a name that the user has to type. */
export const DELAY_SWITCH_KEY = 'ctrl+t'

/**
 * Without a health check or a delay, Swarm stops the next task as soon as the new one has started. A version that fails
 * a second later has then replaced all of them. Returns the lines about that, and the switch for a delay where it helps.
 */
export function offerDelay(
  operations: readonly Operation[],
  cluster: Cluster,
): Pick<Question, 'switches'> & { readonly risks: readonly Risk[] } {
  const updates = operations.flatMap(operation => findHastyUpdate(operation, cluster) ?? [])
  const { delayed = [], hasty = [] } = Object.groupBy(updates, ({ hasDelay }) => (hasDelay ? 'delayed' : 'hasty'))
  const isRotation = operations.some(({ kind }) => kind === 'replace-versions')
  const risks = [...explainHaste(hasty, isRotation), ...explainDelay(delayed)]
  const delay = { name: `wait ${DELAY_SECONDS} s after each task`, key: DELAY_SWITCH_KEY, isOn: delayed.length > 0 }
  return updates.some(({ canStop }) => canStop) ? { risks, switches: [delay] } : { risks }
}

/** Adds the delay if it can stop the update, or removes it. */
export function switchDelay<One extends Operation>(operation: One, isOn: boolean, cluster: Cluster): One {
  if ('addsDelay' in operation && !isOn) return { ...operation, addsDelay: false }
  return isOn && findHastyUpdate(operation, cluster)?.canStop ? { ...operation, addsDelay: true } : operation
}

/** `canStop`: with a delay, failures end the update while an old task still runs. */
type HastyUpdate = { readonly entry: ClusterService; readonly canStop: boolean; readonly hasDelay: boolean }

function findHastyUpdate(operation: Operation, cluster: Cluster): HastyUpdate | null {
  const entry = 'serviceId' in operation ? cluster.serviceById.get(operation.serviceId) : undefined
  if (entry?.kind !== 'server' || entry.desired < 2) return null
  const next = definitionOf(operation).findUntriedSpec?.(operation, entry, cluster) ?? null
  if (next === null || hasHealthCheck(next) || next.settings.updateConfig.delayMs > 0) return null
  const hasDelay = 'addsDelay' in operation && operation.addsDelay === true
  return { entry, canStop: canStopEarly(next.settings.updateConfig, entry.desired), hasDelay }
}

/** Source: moby/swarmkit manager/orchestrator/update/updater.go (Run: failureTriggersAction) */
function canStopEarly({ failureAction, maxFailureRatio, parallelism }: UpdateSettings, tasks: number): boolean {
  if (failureAction === 'continue' || parallelism === 0) return false
  const neededFailures = Math.floor(maxFailureRatio * tasks) + 1
  return Math.ceil(neededFailures / parallelism) * parallelism < tasks
}

function explainHaste(updates: readonly HastyUpdate[], isRotation: boolean): readonly Risk[] {
  if (updates.length === 0) return []
  const entries = updates.map(({ entry }) => entry)
  const names = entries.map(({ service }) => service.name)
  const format = (max: number): string =>
    `No health check or delay: a bad version may stop all tasks${isRotation ? ` of ${formatList(names, max)}` : ''}`
  return [(isRotation ? warning : note)('no-delay', entries, format)]
}

function explainDelay(updates: readonly HastyUpdate[]): readonly Risk[] {
  const entries = updates.map(({ entry }) => entry)
  const text = 'The delay and its monitor time stay until a rollback or the next deploy'
  return entries.length === 0 ? [] : [note('adds-delay', entries, text)]
}
