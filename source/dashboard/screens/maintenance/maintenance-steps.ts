import { assertNever } from '../../../basics/assert-never.ts'
import { formatShortDuration } from '../../../basics/durations.ts'
import { checkAccess, isBeforeDrain } from '../../../operations/maintenance/check-access.ts'
import { checkNode, checkQuorumWithoutNode } from '../../../operations/maintenance/check-node.ts'
import { type MaintainedNode, type NodeCheck, workProgressOf } from '../../../operations/maintenance/maintenance.ts'
import { findMachineStatus, type MaintenanceRun } from '../../state/maintenance.ts'
import type { State } from '../../state/state.ts'
import { maintenanceInputOf } from './maintenance-inputs.ts'
import type { MaintenanceRow } from './maintenance-rows.ts'

/** The checks of a node, for the cluster as it is now. */
export function findMaintenanceChecks(state: State, { entry, node }: MaintenanceRow): readonly NodeCheck[] {
  const { reading } = state.swarm
  const { run } = state.swarm.maintenance
  if (reading === null || entry === null || node === null || run === null) return []
  const isAway = AWAY.has(node.step)
  if (!isAway && !isBeforeDrain(node)) return []
  // A node that reboots is expected to be out of reach.
  const isRead = run.phase === 'proposed' || (run.phase === 'going' && (!isAway || run.maintenance.held !== null))
  const access =
    isRead && run.maintenance.work?.isMasked === false
      ? [checkAccess(node.name, findMachineStatus(run, node.nodeId))]
      : []
  return isAway
    ? [...access, checkQuorumWithoutNode(entry, reading.cluster)]
    : [...access, ...checkNode(entry, run.maintenance, reading.cluster, maintenanceInputOf(state, reading))]
}

/** While a node may be off, the only question is whether the other managers have a quorum. */
const AWAY: ReadonlySet<MaintainedNode['step']> = new Set(['in-hand', 'working', 'returning'])

/** The step of a node in a word or two, or the user who has locked the node. */
export function formatMaintenanceStep(state: State, { node, lock }: MaintenanceRow): string {
  if (node === null) return lock === null ? '' : `by ${lock.by}${formatAge(state, lock.since)}`
  const { run } = state.swarm.maintenance
  const { stage } = workProgressOf(node)
  const isStarted = node.step !== 'waiting' && node.step !== 'over'
  if (isStarted && run?.session.unlock != null) return 'locked'
  switch (node.step) {
    case 'testing':
    case 'working':
      if (run?.phase === 'found' || run?.maintenance.held != null) return 'on hold'
      return stage === 'condition' ? 'testing --if' : stage === 'reboot' ? 'rebooting' : 'running'
    case 'recovering':
      return 'recovering'
    case 'confirming':
      return 'go on?'
    case 'waiting':
      return run?.phase === 'proposed' ? '' : 'waiting'
    case 'checks':
      return 'checking'
    case 'moving':
      return node.renewing === null ? 'moving services' : `moving ${node.renewing.name}`
    case 'draining':
      return 'draining'
    case 'emptying':
      return 'emptying'
    case 'in-hand':
      return 'your turn'
    case 'returning':
      return 'coming back'
    case 'activating':
      return node.before === 'active' ? 'activating' : 'restoring'
    case 'spreading':
      return 'rebalance?'
    case 'over':
      if (stage === 'not-needed' || stage === 'local') return stage === 'local' ? 'left out' : 'not needed'
      return node.outcome === 'done' ? 'finished' : 'skipped'
    default:
      return assertNever(node.step)
  }
}

function formatAge({ now }: State, since: number): string {
  return since === 0 ? '' : `, ${formatShortDuration(Math.max(0, now - since))}`
}

/** The steps for a node and the index of the current one. −1: not started or skipped. The number of steps: done. */
export function listMaintenanceSteps(
  { maintenance }: MaintenanceRun,
  node: MaintainedNode,
): { readonly steps: readonly string[]; readonly at: number } {
  const { manner, work } = maintenance
  const isGraceful = manner === 'graceful'
  const steps = (
    work === undefined
      ? ['checks', isGraceful && 'move services', 'drain', 'empty', 'your turn', 'back', 'activate']
      : [
          work.condition !== '' && 'if',
          'checks',
          'drain',
          work.command !== '' && 'run',
          work.reboot !== null && 'reboot',
          'back',
          'recover',
        ]
  ).filter(step => step !== false)
  const names: Readonly<Record<MaintainedNode['step'], string>> = {
    waiting: '',
    checks: 'checks',
    moving: 'move services',
    draining: 'drain',
    emptying: 'empty',
    'in-hand': 'your turn',
    returning: 'back',
    activating: 'activate',
    spreading: 'activate',
    over: '',
    testing: 'if',
    working: workProgressOf(node).stage === 'command' ? 'run' : 'reboot',
    recovering: 'recover',
    confirming: '',
    // With a word for each of these, the line would not fit into 80 columns.
    ...(work && { moving: 'drain', emptying: 'drain', activating: 'recover' }),
  }
  const isDone = (node.step === 'over' || node.step === 'confirming') && node.outcome === 'done'
  return { steps, at: isDone ? steps.length : steps.indexOf(names[node.step]) }
}
