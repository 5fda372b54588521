import { formatDockerCommand } from '../../../operations/operation.ts'
import { listWaysAroundOldTask } from '../../../operations/remedies/remedies-for-service.ts'
import type { Cluster, ClusterService } from '../../../swarm/cluster/cluster.ts'
import {
  canBeMissingNetwork,
  explainReferenceReplacement,
  findRemovedReference,
  RECREATE_SERVICE_ADVICE,
} from '../../../swarm/cluster/removed-references.ts'
import { findBlockedSlots } from '../../../swarm/cluster/shortage.ts'
import { findStalledUpdate, isFailingAfterUpdate } from '../../../swarm/cluster/updates.ts'
import { commandLine, type Fact, type FactLine, fact, factList } from '../../components/facts/fact.ts'
import { span } from '../../components/text/row.ts'
import type { KeyBinding } from '../../state/key-bindings.ts'
import { findKeyName } from '../../state/key-hints.ts'

/** An operation that finishes an update that Swarm does not finish by itself. */
export type WayToFinish = 'roll-back' | 'resume-update' | 'force-update'

/**
 * Safest first. Empty if Swarm finishes the update by itself, and if the swarm would refuse every operation because an
 * object was removed.
 */
export function findWaysToFinish(entry: ClusterService, cluster: Cluster): readonly WayToFinish[] {
  const { update, hasPreviousSpec } = entry.service
  if (findRemovedReference(entry) !== null || canBeMissingNetwork(entry)) return []
  const rollBack = hasPreviousSpec && !update?.state.startsWith('rollback') ? (['roll-back'] as const) : []
  if (update?.state === 'paused' || update?.state === 'rollback_paused') return [...rollBack, 'resume-update']
  if (isFailingAfterUpdate(entry)) return rollBack
  const stalled = findStalledUpdate(entry, cluster)
  if (stalled === null) return findBlockedSlots(entry, cluster).length > 0 ? rollBack : []
  return stalled.isUnplaced ? rollBack : ['force-update', ...rollBack]
}

/** `u roll back, U resume`, without the operations that have no key. */
export const formatWaysToFinish = (ways: readonly WayToFinish[], bindings: readonly KeyBinding[]): string =>
  ways
    .map(way => ({ key: findKeyName(bindings, way), way }))
    .flatMap(({ key, way }) => (key === '' ? [] : [`${key} ${OPERATION_NAMES[way]}`]))
    .join(', ')

const OPERATION_NAMES: Readonly<Record<WayToFinish, string>> = {
  'roll-back': 'roll back',
  'resume-update': 'resume',
  'force-update': 'force update',
}

/** How to finish an update that Swarm does not finish: the key and the command for each way. */
export function finishFacts(entry: ClusterService, cluster: Cluster, keys: readonly KeyBinding[]): readonly Fact[] {
  const { id: serviceId, name } = entry.service
  const removed = findRemovedReference(entry)
  if (removed !== null) {
    const { next, command } = explainReferenceReplacement(removed, entry.service)
    return factList('what to do', [
      { name: 'replace', parts: [span(next)] },
      { name: 'replace command', ...commandLine('', command) },
    ])
  }
  if (canBeMissingNetwork(entry)) return [fact('what to do', span(RECREATE_SERVICE_ADVICE))]
  const waysAround = listWaysAroundOldTask(entry, cluster).flatMap(({ instruction, command }): readonly FactLine[] => [
    { name: instruction, parts: [span(instruction)] },
    { name: command, ...commandLine('', command) },
  ])
  if (waysAround.length > 0) return factList('what to do', waysAround)
  const waysToFinish = findWaysToFinish(entry, cluster).map((way): FactLine => {
    const key = findKeyName(keys, way)
    const label = `${FINISH_LABELS[way]}${key && ` (${key})`}: `
    return { name: way, ...commandLine(label, formatDockerCommand({ kind: way, serviceId, name }, cluster)) }
  })
  // A forced update is also an update.
  const newUpdate = waysToFinish.some(({ name: way }) => way === 'force-update')
    ? []
    : [{ name: 'update', parts: [span('fix the cause, then update again')] }]
  return factList('what to do', [...newUpdate, ...waysToFinish])
}

const FINISH_LABELS: Readonly<Record<WayToFinish, string>> = {
  'roll-back': 'or roll back',
  'resume-update': 'or resume',
  'force-update': 'start the update again',
}
