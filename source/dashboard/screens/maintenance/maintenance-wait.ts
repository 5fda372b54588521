import { isCheckSkippable } from '../../../operations/maintenance/apply-command.ts'
import { MAX_WAIT_MS } from '../../../operations/maintenance/await-recovery.ts'
import { isNeededForQuorum } from '../../../operations/maintenance/check-node.ts'
import { findNodeWork, isNodeAway, type MaintainedNode } from '../../../operations/maintenance/maintenance.ts'
import { formatProgress } from '../../../operations/progress/progress.ts'
import { measureDisplayMs } from '../../state/clock.ts'
import { isStale } from '../../state/last-known.ts'
import type { MaintenanceRun } from '../../state/maintenance.ts'
import type { State } from '../../state/state.ts'
import { measureNodeStateAgeMs } from '../node/node-state-age.ts'
import { type MaintenanceLine, weightedLine } from './maintenance-line.ts'

/** The reason for waiting; `''` if the maintenance waits for the user. */
export function describeWait(state: State, run: MaintenanceRun): string {
  const running = state.swarm.operations.running.find(({ id }) => id === run.operation?.id)
  return running?.progress.kind === 'running' ? formatProgress(running.progress) : run.waitReason
}

/** Whether the engine has accepted the current operation, and its result is not known yet. */
export function isOperationWatched({ swarm: { operations } }: State, { operation }: MaintenanceRun): boolean {
  return operations.running.some(({ id, phase }) => id === operation?.id && phase === 'watched')
}

/** Whether the user may continue in spite of a failed or pending check. */
export function canSkipCheck(state: State, run: MaintenanceRun): boolean {
  if (run.phase !== 'going' || run.failedSave !== null || state.swarm.reading === null) return false
  const { held } = run.maintenance
  return (
    (held === null && isOperationWatched(state, run)) || isCheckSkippable(run.maintenance, state.swarm.reading.cluster)
  )
}

/** Says where to look if the node is not back in time. With commands, the time limits end in a hold. */
export function listOverdueLines(
  state: State,
  { maintenance }: MaintenanceRun,
  node: MaintainedNode,
): readonly MaintenanceLine[] {
  const offlineMs = isNodeAway(node) ? measureOfflineMs(state, node) : null
  if (offlineMs === null) return []
  const isHeld = maintenance.held !== null && maintenance.held.by !== 'person'
  const isOverdue = findNodeWork(maintenance, node) === null ? offlineMs >= MAX_WAIT_MS : isHeld
  const advice = `Check that ${node.name}'s machine is on, and run journalctl -u docker there`
  return isOverdue ? [weightedLine('warning', advice)] : []
}

/** `null` while the node is Ready. A manager without which the swarm does not answer stays Ready in the last reading. */
function measureOfflineMs(state: State, { nodeId }: MaintainedNode): number | null {
  const { reading } = state.swarm
  const entry = reading?.cluster.nodeById.get(nodeId)
  if (reading === null || entry === undefined) return null
  if (entry.node.state !== 'ready') return measureNodeStateAgeMs(state, nodeId)
  const isMissed = isStale(state) && (entry.isSelf || isNeededForQuorum(entry, reading.cluster))
  return isMissed ? measureDisplayMs(state, reading.receivedAt) : null
}
