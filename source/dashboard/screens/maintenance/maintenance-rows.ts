import { memoizeLast } from '../../../basics/memoize.ts'
import { type Lock, readLock } from '../../../operations/maintenance/lock.ts'
import { findCurrentNode, type MaintainedNode } from '../../../operations/maintenance/maintenance.ts'
import type { Cluster, ClusterNode } from '../../../swarm/cluster/cluster.ts'
import type { MaintenanceRun } from '../../state/maintenance.ts'
import type { State } from '../../state/state.ts'
import { findFailedAccess } from './work-text.ts'

/** A node of the maintenance. Without a maintenance: a node that someone else has locked. */
export type MaintenanceRow = {
  readonly nodeId: string
  readonly name: string
  /** `null` if the node is no longer in the swarm. */
  readonly entry: ClusterNode | null
  /** `null` if only the lock is known. */
  readonly node: MaintainedNode | null
  readonly lock: Lock | null
}

/** In the order of the maintenance. */
export const listMaintainedNodes = ({ swarm: { reading, maintenance } }: State): readonly MaintenanceRow[] =>
  reading === null ? NONE : listNodes(reading.cluster, maintenance.run)

const NONE: readonly MaintenanceRow[] = []

const listNodes = memoizeLast((cluster: Cluster, run: MaintenanceRun | null): readonly MaintenanceRow[] =>
  run === null ? lockedRows(cluster) : runRows(run, cluster),
)

function lockedRows({ nodes }: Cluster): readonly MaintenanceRow[] {
  return nodes.flatMap(entry => {
    const lock = readLock(entry.node)
    return lock === null ? [] : [{ nodeId: entry.node.id, name: entry.name, entry, node: null, lock }]
  })
}

function runRows({ maintenance }: MaintenanceRun, { nodeById }: Cluster): readonly MaintenanceRow[] {
  return maintenance.nodes.map(node => {
    const entry = nodeById.get(node.nodeId) ?? null
    const lock = entry === null ? null : readLock(entry.node)
    return { nodeId: node.nodeId, name: entry?.name ?? node.name, entry, node, lock }
  })
}

/** The current node, or the one whose access keeps the maintenance from starting. */
export function findNodeInTurn({ swarm: { reading, maintenance } }: State): string | null {
  const { run } = maintenance
  if (reading === null || run === null) return null
  const current = findCurrentNode(run.maintenance, reading.cluster)
  const isChecked = run.maintenance.work !== undefined && (current?.step === 'waiting' || current?.step === 'checks')
  return ((isChecked ? findFailedAccess(run)?.node : null) ?? current)?.nodeId ?? null
}
