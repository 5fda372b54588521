import { formatDockerCommand } from '../../../operations/operation.ts'
import { listFixes } from '../../../operations/remedies/remedies-for-failure.ts'
import { listWaysAroundOldTask } from '../../../operations/remedies/remedies-for-service.ts'
import type { Advice } from '../../../operations/remedies/remedy.ts'
import type { Cluster, ClusterService } from '../../../swarm/cluster/cluster.ts'
import {
  canBeMissingNetwork,
  explainReferenceReplacement,
  findRemovedReference,
  RECREATE_SERVICE_ADVICE,
} from '../../../swarm/cluster/removed-references.ts'
import { findBlockedSlots } from '../../../swarm/cluster/shortage.ts'
import { findPausingFailure } from '../../../swarm/cluster/update-progress.ts'
import { findStalledUpdate, isFailingAfterUpdate } from '../../../swarm/cluster/updates.ts'
import { commandLine, type Fact, type FactLine, factList } from '../../components/facts/fact.ts'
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
  const failed = findPausingFailure(entry)
  const fixes = failed === null ? [] : listFixes(failed, entry.service, cluster)
  const lines = listFinishSteps(entry, cluster, keys, fixes).flatMap(
    ({ instruction, command }): readonly FactLine[] => {
      if (command === '') return [{ name: instruction, parts: [span(instruction)] }]
      // The service's page does not wrap, so a long instruction would push its command out of sight.
      return instruction.length <= MAX_INLINE_LENGTH
        ? [{ name: command, ...commandLine(`${instruction}: `, command) }]
        : [
            { name: instruction, parts: [span(instruction)] },
            { name: command, ...commandLine('', command) },
          ]
    },
  )
  return factList('what to do', lines)
}

const MAX_INLINE_LENGTH = 30

/** `fixes`: the remedies for the failure that stopped the update, if they are known. They come first. */
export function listFinishSteps(
  entry: ClusterService,
  cluster: Cluster,
  keys: readonly KeyBinding[],
  fixes: readonly Advice[] = [],
): readonly Advice[] {
  const { id: serviceId, name } = entry.service
  const removed = findRemovedReference(entry)
  if (removed !== null) {
    const { next, command } = explainReferenceReplacement(removed, entry.service)
    return [{ instruction: next, command }]
  }
  if (canBeMissingNetwork(entry)) return [{ instruction: RECREATE_SERVICE_ADVICE, command: '' }]
  const waysAround = listWaysAroundOldTask(entry, cluster)
  if (waysAround.length > 0) return waysAround
  const ways = findWaysToFinish(entry, cluster)
  const operations = ways.map(way => {
    const key = findKeyName(keys, way)
    return {
      instruction: `${FINISH_LABELS[way]}${key && ` (${key})`}`,
      command: formatDockerCommand({ kind: way, serviceId, name }, cluster),
    }
  })
  // A forced update is also an update.
  const needsHint = fixes.length === 0 && !ways.includes('force-update')
  return [
    ...fixes,
    ...(needsHint ? [{ instruction: 'Fix the cause, then update again', command: '' }] : []),
    ...operations,
  ]
}

const FINISH_LABELS: Readonly<Record<WayToFinish, string>> = {
  'roll-back': 'Or roll back',
  'resume-update': 'Or resume',
  'force-update': 'Start the update again',
}

/** Whether the update of the service is paused, stalled or blocked. */
export function isUpdateStopped(entry: ClusterService, cluster: Cluster): boolean {
  const state = entry.service.update?.state
  if (state === undefined || state === 'completed' || state === 'rollback_completed') return false
  const isPaused = state === 'paused' || state === 'rollback_paused'
  return isPaused || findStalledUpdate(entry, cluster) !== null || findBlockedSlots(entry, cluster).length > 0
}
