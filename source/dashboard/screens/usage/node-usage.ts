import { formatPercent } from '../../../basics/amounts.ts'
import type { ClusterNode } from '../../../swarm/cluster/cluster.ts'
import {
  formatUsedShare,
  measureUsedShare,
  type NodeUsage,
  type Usage,
  type UsedShare,
} from '../../../swarm/nodes/usage.ts'
import { type Row, type Span, span } from '../../../text/row.ts'
import { levelLook, PLAIN, QUIET } from '../../../text/theme/theme.ts'
import { lacksTasks } from '../../state/live-state.ts'
import { findNodeUsage, isMeasuring } from '../../state/node-reports.ts'
import type { State } from '../../state/state.ts'

/** `null` if the use of the node is not reported. */
export function findUsedShare(state: State, { node }: ClusterNode, name: keyof Usage): UsedShare | null {
  const usage = findNodeUsage(state, node.id)
  return usage === null ? null : measureUsedShare(usage, name)
}

export const drawUsedShare = (used: UsedShare | null): Span =>
  used === null ? span('?', QUIET) : span(formatUsedShare(used), levelLook(used.share, PLAIN))

export const hasKnownReservations = (state: State, { node, reservedShare }: ClusterNode): boolean =>
  reservedShare !== null && node.state !== 'down' && !lacksTasks(state)

export const formatReservedShare = ({ node, reserved }: ClusterNode, name: keyof Usage): string =>
  node.capacity[name] === 0 ? '?' : formatPercent(reserved[name] / node.capacity[name])

/** `CPU reserved 80%, used 12%   memory reserved 50%, used 31%`. Without `used` if the node was not measured. */
export function drawReservedAndUsed(state: State, entry: ClusterNode): Row {
  const isMeasured = findNodeUsage(state, entry.node.id) !== null
  if (!isMeasured && !hasKnownReservations(state, entry)) return []
  const drawPart = (label: string, name: keyof Usage): Row => [
    span(`${label} reserved ${formatReservedShare(entry, name)}`),
    ...(isMeasured ? [span(', used '), drawUsedShare(findUsedShare(state, entry, name))] : []),
  ]
  return [...drawPart('CPU', 'nanoCpus'), span('   '), ...drawPart('memory', 'memoryBytes')]
}

/** The overview shows no older measurement while it does not measure. In the past, it shows what was recorded. */
export const findShownUsage = (state: State, nodeId: string): NodeUsage | null =>
  isMeasuring(state) || state.past !== null ? findNodeUsage(state, nodeId) : null
