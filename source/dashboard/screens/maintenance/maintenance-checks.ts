import { listOpenChecks } from '../../../operations/maintenance/accepted-risks.ts'
import type { OpenCheck } from '../../../operations/maintenance/ask-maintenance.ts'
import { checkAccess, isBeforeDrain } from '../../../operations/maintenance/check-access.ts'
import { checkNode, checkQuorumWithoutNode } from '../../../operations/maintenance/check-node.ts'
import {
  findNodeWork,
  isNodeAway,
  type MaintainedNode,
  type NodeCheck,
} from '../../../operations/maintenance/maintenance.ts'
import { listRestartNotes } from '../../../operations/maintenance/restart-notes.ts'
import { findMachineStatus, type MaintenanceRun } from '../../state/maintenance.ts'
import { findAllHealth } from '../../state/node-reports.ts'
import { findAwaitedManager } from '../../state/planned-outage.ts'
import type { State } from '../../state/state.ts'
import { MAX_CHECKED_NODES, maintenanceInputOf } from './maintenance-inputs.ts'

/**
 * The checks of a node, for the cluster as it is now. After its drain has begun, the only question is whether it may be
 * switched off. `waitsForPlan`: otherwise the reading decides until the plan is ready.
 */
export function findMaintenanceChecks(state: State, node: MaintainedNode, waitsForPlan = true): readonly NodeCheck[] {
  const { reading } = state.swarm
  const { run } = state.swarm.maintenance
  const entry = reading?.cluster.nodeById.get(node.nodeId)
  if (reading === null || entry === undefined || run === null) return []
  const isAway = isNodeAway(node)
  const isHeld = run.maintenance.held !== null
  if (!isAway && !isBeforeDrain(node) && !(isHeld && DRAIN_STEPS.includes(node.step))) return []
  // A node that reboots is expected to be out of reach.
  const isRead = run.phase === 'proposed' || (run.phase === 'going' && (!isAway || isHeld))
  const access =
    isRead && findNodeWork(run.maintenance, node)?.isMasked === false && !DRAIN_STEPS.includes(node.step)
      ? [checkAccess(node.name, findMachineStatus(run, node.nodeId))]
      : []
  if (!isBeforeDrain(node))
    return findAwaitedManager(state) === null
      ? [...access, checkQuorumWithoutNode(entry, run.maintenance, reading.cluster)]
      : access
  const input = maintenanceInputOf(state, reading)
  const nodePlan = input.nodePlan?.plan === 'awaited' && !waitsForPlan ? null : input.nodePlan
  return [...access, ...checkNode(entry, run.maintenance, reading.cluster, { ...input, nodePlan })]
}

const DRAIN_STEPS: readonly MaintainedNode['step'][] = ['moving', 'draining', 'emptying']

/** The checks that have not passed and that the user has not accepted, of the next nodes and of all managers. */
export function findOpenChecks(state: State, { maintenance }: MaintenanceRun): readonly OpenCheck[] {
  const { nodeById } = state.swarm.reading?.cluster ?? {}
  return maintenance.nodes
    .filter(({ step }) => step !== 'over')
    .filter(({ nodeId }, index) => index < MAX_CHECKED_NODES || nodeById?.get(nodeId)?.node.manager != null)
    .flatMap(node =>
      listOpenChecks(findMaintenanceChecks(state, node, false), maintenance, node).map(check => ({ node, check })),
    )
}

/** The notes for those of the nodes whose restart is still to come. */
export function findRestartNotes(state: State, nodes: readonly MaintainedNode[]): readonly string[] {
  const cluster = state.swarm.reading?.cluster
  const entries = nodes
    .filter(node => isBeforeDrain(node) || DRAIN_STEPS.includes(node.step) || node.step === 'in-hand')
    .slice(0, MAX_CHECKED_NODES)
    .flatMap(({ nodeId }) => cluster?.nodeById.get(nodeId) ?? [])
  return cluster === undefined || entries.length === 0 ? [] : listRestartNotes(entries, cluster, findAllHealth(state))
}
