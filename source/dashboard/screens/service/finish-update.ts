import { guardRemedies } from '../../../operations/remedies/guard-remedies.ts'
import { remediesForStoppedUpdate } from '../../../operations/remedies/remedies-for-update.ts'
import { findRemedyAction, listWarnings, type Remedy } from '../../../operations/remedies/remedy.ts'
import type { Cluster, ClusterService } from '../../../swarm/cluster/cluster.ts'
import { findBlockedSlots } from '../../../swarm/cluster/slots/shortage.ts'
import { canBeMissingNetwork, findRemovedReference } from '../../../swarm/cluster/updates/removed-references.ts'
import { judgePauseOutlook } from '../../../swarm/cluster/updates/update-condition.ts'
import { findStalledUpdate, isShortAfterUpdate } from '../../../swarm/cluster/updates/updates.ts'
import { isPausedState, isUnfinishedUpdateState } from '../../../swarm/rules/update-states.ts'
import { span } from '../../../text/row.ts'
import { commandLine, type Fact, type FactLine, factList } from '../../components/facts/fact.ts'
import { drawRiskRow } from '../../components/level.ts'
import type { KeyBinding } from '../../state/key-bindings.ts'
import { findKeyName } from '../../state/key-hints.ts'
import { FIX } from '../problems/advice-facts.ts'

/** An operation that finishes an update that Swarm does not finish by itself. */
export type WayToFinish = 'roll-back' | 'resume-update' | 'force-update'

/**
 * Safest first. Empty if Swarm finishes the update by itself, and if the swarm would refuse every operation because an
 * object was removed. The gate for advice decides whether the rollback is shown.
 */
export function findWaysToFinish(entry: ClusterService, cluster: Cluster): readonly WayToFinish[] {
  if (findRemovedReference(entry) !== null || canBeMissingNetwork(entry)) return []
  const paused = judgePauseOutlook(entry, cluster.snapshot.takenAt)
  if (paused === 'failing') return ['roll-back', 'resume-update']
  if (paused !== null) return paused === 'done' ? ['resume-update'] : ['resume-update', 'roll-back']
  const stalled = findStalledUpdate(entry, cluster)
  if (stalled !== null) return stalled.isUnplaced ? ['roll-back'] : ['force-update', 'roll-back']
  return isShortAfterUpdate(entry) || findBlockedSlots(entry).length > 0 ? ['roll-back'] : []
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
  const remedies = guardRemedies(remediesForStoppedUpdate(entry, cluster), cluster, { service: entry })
  const withKey = (remedy: Remedy): Remedy => {
    const key =
      remedy.keyAction !== null && remedy.keyAction in OPERATION_NAMES ? findKeyName(keys, remedy.keyAction) : ''
    return key === '' ? remedy : { ...remedy, instruction: `${remedy.instruction} (${key})` }
  }
  return factList(FIX, remedies.map(withKey).flatMap(listRemedyLines))
}

/** A line for the instruction, each warning and the command, because the page of a service does not wrap. */
function listRemedyLines(remedy: Remedy): readonly FactLine[] {
  const { instruction, command } = remedy
  const [action, warnings] = [findRemedyAction(remedy), listWarnings(remedy)]
  if (command !== '' && warnings.length === 0 && instruction.length <= MAX_INLINE_LENGTH)
    return [{ name: instruction, ...commandLine(`${instruction.replace(/:$/, '')}: `, command), action }]
  return [
    { name: instruction, parts: [span(instruction)], action },
    ...warnings.map((warning, index) => ({
      name: `${instruction} ${index}`,
      parts: drawRiskRow(warning),
      warning,
    })),
    ...(command === '' ? [] : [{ name: command, ...commandLine('', command), warnings, action }]),
  ]
}

/** A longer instruction would push its command out of sight. */
const MAX_INLINE_LENGTH = 30

/** Whether the update of the service is paused, stalled or blocked. */
export function isUpdateStopped(entry: ClusterService, cluster: Cluster): boolean {
  const state = entry.service.update?.state
  if (!isUnfinishedUpdateState(state)) return false
  return isPausedState(state) || findStalledUpdate(entry, cluster) !== null || findBlockedSlots(entry).length > 0
}
