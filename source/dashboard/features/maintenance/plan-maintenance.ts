import { isBeforeDrain } from '../../../operations/maintenance/check-access.ts'
import { isOnlyNode } from '../../../operations/maintenance/check-node.ts'
import { findCurrentNode, type MaintainedNode } from '../../../operations/maintenance/maintenance.ts'
import type { Operation } from '../../../operations/operation.ts'
import type { Plan } from '../../../operations/plan/plan.ts'
import { gracefulDrain } from '../../../operations/questions/graceful-drain.ts'
import type { Cluster } from '../../../swarm/cluster/cluster.ts'
import { MAX_CHECKED_NODES } from '../../screens/maintenance/maintenance-inputs.ts'
import { withOperations } from '../../state/change-state.ts'
import { type Step, stay } from '../../state/effect.ts'
import type { MaintenanceRun, NodePlanRequest } from '../../state/maintenance.ts'
import { currentView } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import { changeWorkSession, setMaintenanceRun, takeRequestId } from './maintenance-run.ts'

/** The swarm changes while the user decides, so the plan is renewed. */
const REPLAN_AFTER_MS = 5_000
/** After this time an answer is no longer expected. */
const REQUEST_TIMEOUT_MS = 30_000

/**
 * Requests a plan for taking down the current node until that begins. A question on the screen has its own plan, which
 * comes first.
 */
export function planNodeIfDue(state: State): Step {
  const { run } = state.swarm.maintenance
  const { settings } = state
  const { reading, operations } = state.swarm
  if (run === null || reading === null || operations.question !== null || settings.isReadOnly) return stay(state)
  const node = findUndecidedNode(run, reading.cluster)
  if (node === null || !isPlanNeeded(state, run) || !isPlanDue(state, run, node)) return stay(state)
  const requestId = operations.lastId + 1
  const { manner } = run.maintenance
  const current = isPlanFor(run.planRequest, node, run) ? run.planRequest : null
  const planRequest = {
    nodeId: node.nodeId,
    manner,
    requestId,
    requestedAt: state.now,
    plan: current?.plan ?? null,
  }
  return {
    state: setMaintenanceRun(withOperations(state, { lastId: requestId }), { ...run, planRequest }),
    effects: [
      {
        kind: 'request-plan',
        requestId,
        host: reading.host,
        operations: drainOperations(node, manner, reading.cluster),
      },
    ],
  }
}

function findUndecidedNode(run: MaintenanceRun, cluster: Cluster): MaintainedNode | null {
  if (run.phase !== 'proposed' && run.phase !== 'going') return null
  const node = findCurrentNode(run.maintenance, cluster)
  return node !== null && isBeforeDrain(node) ? node : null
}

/** While nothing continues automatically, the plan is only needed on the maintenance screen. */
function isPlanNeeded(state: State, { phase, maintenance }: MaintenanceRun): boolean {
  return (phase === 'going' && maintenance.held === null) || currentView(state).screen.kind === 'maintenance'
}

/** A slow request is waited for. A request that was dropped in favour of a question's plan never gets an answer. */
function isPlanDue(state: State, run: MaintenanceRun, node: MaintainedNode): boolean {
  const { planRequest } = run
  if (!isPlanFor(planRequest, node, run)) return true
  return state.now >= planRequest.requestedAt + (planRequest.requestId === null ? REPLAN_AFTER_MS : REQUEST_TIMEOUT_MS)
}

const isPlanFor = (
  request: NodePlanRequest | null,
  { nodeId }: MaintainedNode,
  { maintenance }: MaintenanceRun,
): request is NodePlanRequest => request?.nodeId === nodeId && request.manner === maintenance.manner

function drainOperations(
  { nodeId, name }: MaintainedNode,
  manner: NodePlanRequest['manner'],
  cluster: Cluster,
): readonly Operation[] {
  const entry = cluster.nodeById.get(nodeId)
  return manner === 'graceful' && entry !== undefined
    ? gracefulDrain(entry, cluster).sequence.operations
    : [{ kind: 'drain', nodeId, name }]
}

/** `plan`: `null` if it could not be computed. Answers to other requests are ignored. */
export function onNodePlanned(state: State, requestId: number, plan: Plan | null): State {
  const { run } = state.swarm.maintenance
  if (run?.planRequest?.requestId !== requestId) return state
  return setMaintenanceRun(state, { ...run, planRequest: { ...run.planRequest, requestId: null, plan } })
}

/** Requests the plan of a whole maintenance, while the user decides whether to start it. */
export function planWorkIfDue(before: State): Step {
  const { maintenance, reading } = before.swarm
  const { run } = maintenance
  if (run?.phase !== 'proposed' || reading === null) return stay(before)
  // Without commands, it only finds replicas that gather on one node. That is not worth its cost in a large swarm.
  if (run.maintenance.work === undefined && reading.cluster.nodes.length > MAX_CHECKED_NODES) return stay(before)
  // The plan is about drains.
  if (reading.cluster.nodes.some(entry => isOnlyNode(entry, reading.cluster))) return stay(before)
  const { manner } = run.maintenance
  const { plan } = run.session
  const nodes = run.maintenance.nodes.flatMap(({ nodeId, name, step }) => (step === 'over' ? [] : { nodeId, name }))
  const current = JSON.stringify(plan?.request) === JSON.stringify({ manner, nodes }) ? plan : null
  const isOld = current?.requestId === null && Math.abs(before.now - current.answeredAt) >= REPLAN_WORK_AFTER_MS
  if ((current !== null && !isOld) || !isPlanNeeded(before, run)) return stay(before)
  const { state, requestId } = takeRequestId(before)
  const request = { manner, nodes }
  return {
    state: changeWorkSession(state, {
      plan: { request, requestId, answeredAt: 0, result: current?.result ?? null },
      ...(current === null && { scrolledRows: 0 }),
    }),
    effects: [{ kind: 'plan-maintenance', requestId, host: reading.host, request }],
  }
}

const REPLAN_WORK_AFTER_MS = 30_000
