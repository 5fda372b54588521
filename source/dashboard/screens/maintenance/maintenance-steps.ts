import { assertNever } from '../../../basics/assert-never.ts'
import { isOnlyNode } from '../../../operations/maintenance/check-node.ts'
import { findNodeWork, type MaintainedNode, workProgressOf } from '../../../operations/maintenance/maintenance.ts'
import type { Cluster } from '../../../swarm/cluster/cluster.ts'
import { formatTimeSince } from '../../state/clock.ts'
import type { MaintenanceRun } from '../../state/maintenance.ts'
import type { State } from '../../state/state.ts'
import type { MaintenanceRow } from './maintenance-rows.ts'
import { formatNodeTrouble } from './result-text.ts'
import { isAskingToContinue } from './work-text.ts'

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
      return run !== null && isAskingToContinue(run) ? 'go on?' : 'recovering'
    case 'waiting':
      return stage === 'local' ? 'by hand' : run?.phase === 'proposed' ? '' : 'waiting'
    case 'checks':
      return 'checking'
    case 'moving':
      return node.renewing === null ? 'moving services' : `moving ${node.renewing.name}`
    case 'draining':
      return node.isUndrained ? 'checking' : 'draining'
    case 'emptying':
      return node.isUndrained ? 'checking' : 'emptying'
    case 'in-hand':
      return 'your turn'
    case 'returning':
      return 'coming back'
    case 'activating':
      return node.before === 'active' && !node.isUndrained ? 'activating' : 'restoring'
    case 'spreading':
      return 'rebalance?'
    case 'over':
      return (
        formatNodeTrouble(state, node) ||
        (stage === 'not-needed' ? 'not needed' : node.outcome === 'done' ? 'finished' : 'skipped')
      )
    default:
      return assertNever(node.step)
  }
}

function formatAge(state: State, since: number): string {
  return since === 0 ? '' : `, ${formatTimeSince(state, since)}`
}

/** The steps for a node and the index of the current one. −1: not started or skipped. The number of steps: done. */
export function listMaintenanceSteps(
  { maintenance }: MaintenanceRun,
  node: MaintainedNode,
  cluster: Cluster,
): { readonly steps: readonly string[]; readonly at: number } {
  const work = findNodeWork(maintenance, node)
  const entry = cluster.nodeById.get(node.nodeId)
  const isDrained = node.before === null ? entry === undefined || !isOnlyNode(entry, cluster) : !node.isUndrained
  const drain = [maintenance.manner === 'graceful' && 'move services', 'drain', 'empty']
  const restore = (node.before ?? 'active') === 'active' ? 'activate' : 'restore'
  const steps = (
    work === null
      ? ['checks', ...(isDrained ? drain : []), 'your turn', 'back', isDrained && restore]
      : [
          work.condition !== '' && 'if',
          'checks',
          isDrained && 'drain',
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
    activating: restore,
    spreading: restore,
    over: '',
    testing: 'if',
    working: workProgressOf(node).stage === 'command' ? 'run' : 'reboot',
    recovering: restore,
    confirming: '',
    // With a word for each of these, the line would not fit into 80 columns.
    ...(work && { moving: 'drain', emptying: 'drain', activating: 'recover', recovering: 'recover' }),
    ...(!isDrained && { draining: 'checks', emptying: 'checks' }),
    ...(!isDrained && work === null && { activating: 'back', spreading: 'back', recovering: 'back' }),
  }
  const isDone = (node.step === 'over' || node.step === 'confirming') && node.outcome === 'done'
  return { steps, at: isDone ? steps.length : steps.indexOf(names[node.step]) }
}
