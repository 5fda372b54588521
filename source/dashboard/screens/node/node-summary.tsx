import type { ReactNode } from 'react'
import { formatCores, formatMemory } from '../../../basics/amounts.ts'
import { formatShortDuration } from '../../../basics/durations.ts'
import { capitalise, formatCount } from '../../../basics/text.ts'
import type { ClusterNode } from '../../../swarm/cluster/cluster.ts'
import { formatAvailability, formatLabels, formatPlatform } from '../../../swarm/cluster/docker-format.ts'
import { formatLeftoverContainers } from '../../../swarm/cluster/engines/leftover-containers.ts'
import { formatBusyTasks } from '../../../swarm/cluster/slots/find-activity.ts'
import { joinRows, type Row, span } from '../../../text/row.ts'
import { availabilityLook, nodeStateLook, QUIET, WARNING } from '../../../text/theme/theme.ts'
import { useDashboardState } from '../../components/contexts.ts'
import { Line } from '../../components/line.tsx'
import { displayNow } from '../../state/clock.ts'
import { isStale, withShownCounts } from '../../state/last-known.ts'
import { findAllHealth } from '../../state/node-reports.ts'
import type { State } from '../../state/state.ts'
import { describeRole } from '../nodes/manager-status.ts'
import { formatMachineState } from '../nodes/nodes.tsx'
import { Summary } from '../panels/panes.tsx'
import { drawReservedAndUsed } from '../usage/node-usage.ts'
import { measureNodeStateAgeMs } from './node-state-age.ts'

/** The status, the machine and the labels of a node, one row each. */
export function NodeSummary({ entry, height }: { readonly entry: ClusterNode; readonly height: number }): ReactNode {
  const state = useDashboardState()
  const title = `Node ${entry.name}${formatMachineState(state, entry)}`
  return (
    <Summary height={height} title={title} note={drawReservedAndUsed(state, entry)}>
      <Line>{statusRow(entry, state)}</Line>
      <Line>{machineRow(entry)}</Line>
      <Line>{labelRow(entry, state)}</Line>
    </Summary>
  )
}

function statusRow(entry: ClusterNode, state: State): Row {
  const { node } = entry
  const statusTimes = state.swarm.statusTimes.nodes[node.id]
  const message = node.stateMessage === '' ? '' : ` (${node.stateMessage})`
  return joinRows([
    [
      span(`${capitalise(node.state)}${message}`, nodeStateLook(node.state)),
      span(formatMinAge(measureNodeStateAgeMs(state, node.id)), QUIET),
    ],
    [
      span(formatAvailability(entry), availabilityLook(node.availability)),
      span(formatMinAge(statusTimes === undefined ? null : displayNow(state) - statusTimes.availabilitySince), QUIET),
    ],
    describeRole(state, node),
    [span(formatTaskCount(entry, state))],
    [span(formatReservation(entry))],
  ])
}

function machineRow({ node }: ClusterNode): Row {
  const isDescribed = node.engineVersion !== '' || formatPlatform(node) !== ''
  return joinRows([
    ...(node.address === '' ? [] : [[span(node.address)]]),
    ...(isDescribed
      ? [
          [span(`Engine ${node.engineVersion}`)],
          [span(formatPlatform(node))],
          [span(`${formatCores(node.capacity.nanoCpus)} CPU, ${formatMemory(node.capacity.memoryBytes)}`)],
        ]
      : [[span('engine and platform not known yet', QUIET)]]),
    [span(node.id, QUIET)],
  ])
}

/** A leftover container comes first, because the list of tasks does not show it. */
function labelRow(entry: ClusterNode, state: State): Row {
  const cluster = state.swarm.reading?.cluster
  const leftovers = cluster && formatLeftoverContainers(entry, findAllHealth(state).get(entry.node.id), cluster)
  return joinRows([
    ...(leftovers ? [[span(`Runs ${leftovers}`, WARNING)]] : []),
    [span('labels ', QUIET), span(formatLabels(entry.node.labels) || 'none')],
  ])
}

/** Ages count from when swarmtop first saw a state: the API does not report when the state began. */
const formatMinAge = (ageMs: number | null): string => (ageMs === null ? '' : ` ≥ ${formatShortDuration(ageMs)}`)

function formatTaskCount(entry: ClusterNode, state: State): string {
  const { unknown } = withShownCounts(state, entry)
  if (unknown > 0) return `${formatCount(unknown, 'task')} in an unknown state`
  return `${formatBusyTasks(entry) || '0 running'}${isStale(state) ? ' (last known)' : ''}`
}

function formatReservation({ reserved, reservedShare }: ClusterNode): string {
  if (reservedShare === null) return 'reserved ?'
  return `reserved ${formatCores(reserved.nanoCpus)} CPU, ${formatMemory(reserved.memoryBytes)}`
}
