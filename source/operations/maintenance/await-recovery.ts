import { formatDuration } from '../../basics/durations.ts'
import { formatNames } from '../../basics/name-lists.ts'
import { MINUTE_MS } from '../../basics/time-units.ts'
import type { Cluster, ClusterService } from '../../swarm/cluster/cluster.ts'
import { judgeSlot } from '../../swarm/cluster/slots/slot-condition.ts'
import { countDownSteady, SLOT_PROOF, STEADY_MS } from '../../swarm/cluster/slots/stability.ts'
import { changeStep, keepWaiting, type MaintenanceInput, type NextAction, putOnHold } from './action.ts'
import { formatBusyMachine, isMachineBusy } from './check-access.ts'
import { mayAwaitStarts } from './check-node.ts'
import { findCurrentNode, isNodeUp, type Maintenance, mayCommandStillRun, workProgressOf } from './maintenance.ts'
import type { WorkProgress } from './node-work.ts'
import { AWAITED_READING, type WorkTurn } from './work-steps.ts'

/** Waits until each service has as many tasks as before the drain, and keeps them. */
export function awaitRecovery(turn: WorkTurn): NextAction {
  const { maintenance, node, input } = turn
  const { cluster, readAt, session } = input
  const obstacle = session.isReadingFresh
    ? (explainLostCommand(turn) ?? explainUnrecovered(cluster, workProgressOf(node)))
    : AWAITED_READING
  if (obstacle !== null)
    return node.steadySince === null ? keepWaiting(obstacle) : changeStep(maintenance, node, { steadySince: null })
  const { steadySince, leftMs } = countDownSteady(node.steadySince, readAt, STEADY_MS.tasks)
  if (steadySince !== node.steadySince) return changeStep(maintenance, node, { steadySince })
  return leftMs > 0
    ? keepWaiting('Checking that the services keep running')
    : changeStep(maintenance, node, { step: 'confirming', steadySince: null })
}

/** The command of a skipped node may still restart its engine. */
function explainLostCommand({ node, entry, input }: WorkTurn): string | null {
  if (!mayCommandStillRun(node) || !isNodeUp(entry)) return null
  const status = input.session.findStatus(node.nodeId)
  if (status?.kind !== 'reached') return `A command may still run on ${node.name}, which can't be reached`
  return status.isBusy ? formatBusyMachine(node.name, status) : null
}

/** After an election, nodes are `unknown` until they register again, and get no tasks. */
function explainUnrecovered({ services, nodes }: Cluster, { missingBefore }: WorkProgress): string | null {
  const allowed = new Map(missingBefore.map(({ serviceId, count }) => [serviceId, count]))
  const names = [
    ...services
      .filter(entry => countMissing(entry) > (allowed.get(entry.service.id) ?? 0))
      .map(({ service, running, desired }) => `${service.name} ${running}/${desired}`),
    ...nodes.flatMap(({ node, name }) => (node.state === 'unknown' ? name : [])),
  ]
  return names.length === 0 ? null : `Waiting for the recovery of ${formatNames(names)}`
}

const countMissing = ({ kind, desired, running }: ClusterService): number => (kind === 'server' ? desired - running : 0)

/** A slot in a crash loop counts as missing, even if its task runs at this moment. */
export function listMissingTasks(cluster: Cluster): WorkProgress['missingBefore'] {
  return cluster.services.flatMap(entry => {
    const unproven = entry.slots.filter(
      slot => judgeSlot(slot, { proof: SLOT_PROOF.maintenance, entry, cluster }) === 'unproven',
    )
    const count = countMissing(entry) + unproven.length
    return count > 0 ? { serviceId: entry.service.id, count } : []
  })
}

/** The user may not be watching, so a long wait becomes a hold. Commands and reboots have their own limits. */
export function limitWait(
  maintenance: Maintenance,
  { cluster, session }: MaintenanceInput,
  next: NextAction,
): NextAction {
  if (maintenance.work === undefined || maintenance.held !== null || session.waitedMs < MAX_WAIT_MS) return next
  if (next.kind !== 'waits' || next.text === '' || next.needsUnlockKey) return next
  const { nodeId = '', step, steadySince } = findCurrentNode(maintenance, cluster) ?? {}
  if (step === 'testing' || step === 'working' || steadySince !== null) return next
  const awaitsStarts = step === 'emptying' && mayAwaitStarts(cluster.nodeById.get(nodeId), cluster)
  const reason = `this step has taken ${formatDuration(MAX_WAIT_MS)}. ${next.text}`
  if (step === 'returning' && isMachineBusy(session.findStatus(nodeId)))
    return putOnHold(maintenance, 'check', reason, ['busy'])
  return putOnHold(maintenance, 'check', reason, step === 'recovering' ? ['services'] : awaitsStarts ? ['starts'] : [])
}

export const MAX_WAIT_MS = 10 * MINUTE_MS
