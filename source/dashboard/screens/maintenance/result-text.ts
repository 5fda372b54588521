import { formatNames } from '../../../basics/name-lists.ts'
import { formatCount } from '../../../basics/text.ts'
import { HOUR_MS } from '../../../basics/time-units.ts'
import { formatRejections } from '../../../operations/maintenance/finished-nodes.ts'
import { findForeignLock } from '../../../operations/maintenance/lock.ts'
import { type MaintainedNode, type Maintenance, workProgressOf } from '../../../operations/maintenance/maintenance.ts'
import {
  findUnusualExitCode,
  formatSystemChange,
  isRebootStillDue,
} from '../../../operations/maintenance/work-result.ts'
import { findAllowedNodes, isTiedToNode } from '../../../swarm/cluster/placement/placement.ts'
import { readPreviousVersion } from '../../../swarm/cluster/updates/task-version.ts'
import type { Service } from '../../../swarm/snapshot/service.ts'
import type { MaintenanceRun } from '../../state/maintenance.ts'
import type { State } from '../../state/state.ts'
import { listNodeLeftovers } from './leftovers.ts'
import { type MaintenanceLine, weightedLine } from './maintenance-line.ts'

/** The result of the whole maintenance, and then all that needs the user. */
export function summariseResult(state: State, run: MaintenanceRun): readonly MaintenanceLine[] {
  const { nodes } = run.maintenance
  const due = formatNames(nodes.filter(isRebootStillDue).map(({ name }) => name))
  const troubles = [
    ...groupNodes(nodes, 'danger', formatNewRejections),
    ...nodes.flatMap(node => listNodeLeftovers(state, node)),
    ...groupNodes(nodes, 'warning', node => formatConditionError(run, node)),
    ...(due === '' ? [] : [weightedLine('warning', `A reboot is still due on ${due}`)]),
  ]
  return [weightedLine(troubles.length === 0 ? 'good' : 'plain', formatCounts(nodes)), ...troubles]
}

function formatCounts(nodes: readonly MaintainedNode[]): string {
  const done = nodes.filter(({ outcome }) => outcome === 'done').length
  const unneeded = nodes.filter(
    node => workProgressOf(node).stage === 'not-needed' && findUnusualExitCode(node) === null,
  ).length
  const skipped = nodes.length - done - unneeded
  const others = `${unneeded === 0 ? '' : `, ${unneeded} needed nothing`}${skipped === 0 ? '' : `, ${skipped} skipped`}`
  return done === 0 && skipped > 0
    ? `Stopped: no nodes done${others}`
    : `Finished: ${formatCount(done, 'node')}${others}`
}

/** The nodes that the maintenance has begun, and does not leave active. */
export const listUnrestoredNodes = (
  { swarm: { reading } }: State,
  maintenance: Maintenance,
  nodes: readonly MaintainedNode[],
): readonly MaintenanceLine[] =>
  groupNodes(nodes, 'plain', ({ nodeId, before, outcome }) => {
    const node = before !== null && outcome === 'skipped' ? reading?.cluster.nodeById.get(nodeId)?.node : undefined
    const lock = node && findForeignLock(node, maintenance)
    if (lock) return `left as it is, in maintenance by ${lock.by}`
    return { active: '', pause: 'left paused', drain: 'left drained' }[before ?? 'active']
  })

/** The services that were tied to these nodes for the maintenance, as its checks advise. The maintenance removes no tie. */
export function listRemainingTies({ swarm: { reading } }: State, maintenance: Maintenance): readonly MaintenanceLine[] {
  if (reading === null) return []
  const { services, nodeById } = reading.cluster
  const since = (maintenance.swarmStartedAt ?? maintenance.startedAt) - PREPARATION_MS
  const nodes = maintenance.nodes.flatMap(({ nodeId }) => nodeById.get(nodeId) ?? [])
  return services.flatMap(({ service }) => {
    const [node] = service.updatedAt >= since && isTiedByLastUpdate(service) ? findAllowedNodes(service, nodes) : []
    return node === undefined
      ? []
      : weightedLine('plain', `${service.name} stays tied to ${node.name}: no other node can run it`)
  })
}

const isTiedByLastUpdate = (service: Service): boolean =>
  isTiedToNode(service) && service.hasPreviousSpec && !isTiedToNode(readPreviousVersion(service))

/** The checks give their advice before the start. */
const PREPARATION_MS = HOUR_MS

/** The kernels and engines of the nodes that are back from their commands. */
export const listSystemChanges = (nodes: readonly MaintainedNode[]): readonly MaintenanceLine[] =>
  groupNodes(nodes, 'plain', formatSystemChange)

/** The result of one node. */
export const listNodeResult = (state: State, run: MaintenanceRun, node: MaintainedNode): readonly MaintenanceLine[] => [
  ...listNodeLeftovers(state, node),
  ...groupNodes([node], 'warning', one => formatConditionError(run, one)),
  ...groupNodes([node], isRebootStillDue(node) ? 'warning' : 'plain', formatSystemChange),
]

/** A word or two for a node that is over but needs the user; `''` for any other. */
export function formatNodeTrouble(state: State, node: MaintainedNode): string {
  const exitCode = findUnusualExitCode(node)
  if (formatNewRejections(node) !== '') return 'rejects tasks'
  const [leftover] = listNodeLeftovers(state, node)
  if (leftover?.label) return leftover.label
  return exitCode !== null ? `--if: code ${exitCode}` : isRebootStillDue(node) ? 'reboot due' : ''
}

function formatNewRejections({ rejections = [] }: MaintainedNode): string {
  const added = rejections.filter(({ state }) => state === 'open' || state === 'accepted')
  return added.length === 0 ? '' : formatRejections(added)
}

/** The output is not stored, so a later session has only the exit code. */
function formatConditionError({ session }: MaintenanceRun, node: MaintainedNode): string {
  const exitCode = findUnusualExitCode(node)
  const error = session.conditionErrors.get(node.nodeId) ?? ''
  return exitCode === null ? '' : `--if ended with exit code ${exitCode}${error && `: ${error}`}`
}

/** Nodes with the same text share a line. Those with `''` get none. */
const groupNodes = (
  nodes: readonly MaintainedNode[],
  weight: MaintenanceLine['weight'],
  format: (node: MaintainedNode) => string,
): readonly MaintenanceLine[] =>
  [...Map.groupBy(nodes, format)].flatMap(([text, group]) =>
    text === '' ? [] : weightedLine(weight, `${group.map(({ name }) => name).join(', ')}: ${text}`),
  )
