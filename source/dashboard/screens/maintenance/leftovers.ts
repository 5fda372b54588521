import { formatNames } from '../../../basics/name-lists.ts'
import type { MaintainedNode } from '../../../operations/maintenance/maintenance.ts'
import { findMovedPorts, formatPortPlace } from '../../../operations/progress/port-places.ts'
import { RISK_COLOURS } from '../../../operations/risks/risk-kinds.ts'
import { findNodeProblem } from '../../state/node-reports.ts'
import type { State } from '../../state/state.ts'
import { type MaintenanceLine, riskLine, weightedLine } from './maintenance-line.ts'

/** Something that ran on a node before its maintenance, and may not run there now. `label`: for the node's row. */
export type Leftover = MaintenanceLine & { readonly label: string }

export const listNodeLeftovers = (state: State, node: MaintainedNode): readonly Leftover[] => [
  ...listMovedPorts(state, node),
  ...listMissingContainers(state, node),
]

/** The restored nodes that are read until their containers outside the swarm run again. */
export const listNodesToRecheck = (state: State): readonly MaintainedNode[] =>
  state.swarm.maintenance.run?.maintenance.nodes.filter(node => listMissingContainers(state, node).length > 0) ?? []

function listMovedPorts({ swarm: { reading } }: State, node: MaintainedNode): readonly Leftover[] {
  const { nodeId, name, portServiceIds = [], restoredAt } = node
  if (reading === null || restoredAt === undefined) return []
  return portServiceIds
    .flatMap(serviceId => findMovedPorts(serviceId, nodeId, reading.cluster) ?? [])
    .map(place => riskLine(RISK_COLOURS['port-moves'], `${formatPortPlace(place)}: it was on ${name}`))
    .map(line => ({ ...line, label: 'port moved' }))
}

/** A report from before the node was restored says nothing about its containers. */
function listMissingContainers(state: State, node: MaintainedNode): readonly Leftover[] {
  const { nodeId, name, containers, restoredAt } = node
  if (containers === undefined || restoredAt === undefined) return []
  const report = state.swarm.nodeReports.health.get(nodeId)
  const health = report !== undefined && report.at >= restoredAt ? report.value : null
  const running = health?.otherContainers
  const unseen = containers.filter(container => !running?.includes(container))
  const missing = formatNames(unseen, MAX_NAMES)
  if (missing === '') return []
  if (running !== undefined) {
    const text = `Containers outside the swarm have not returned on ${name}: ${missing}`
    return [{ ...riskLine('red', text), label: 'containers down' }]
  }
  const isDown = (state.swarm.reading?.cluster.nodeById.get(nodeId)?.node.state ?? 'down') === 'down'
  if (health === null && !isDown && findNodeProblem(state, nodeId, 'health') === null)
    return [{ ...weightedLine('quiet', `Checking the containers outside the swarm on ${name}…`), label: '' }]
  const text = `Can't check whether containers outside the swarm have returned on ${name}: ${missing}`
  return [{ ...riskLine('yellow', text), label: 'containers?' }]
}

/** No other screen lists these containers. */
const MAX_NAMES = 12
