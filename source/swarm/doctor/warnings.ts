import { assertNever } from '../../basics/assert-never.ts'
import { formatCount } from '../../basics/text.ts'
import type { Cluster, ClusterNode, Quorum, QuorumAdvice } from '../cluster/cluster.ts'
import { adviseUnlock, listMaybeLocked } from '../cluster/managers/autolock.ts'
import { isDraining } from '../cluster/slots/find-activity.ts'
import { MAX_MANAGERS } from '../rules/quorum.ts'
import type { Finding } from './finding.ts'

/** A short tip in the `problems` of `status --json`. */
type Warning = { readonly severity: 'advice'; readonly kinds: readonly WarningKind[]; readonly text: string }

/** Where the doctor has a finding about the same thing, its kind is used. */
export type WarningKind = QuorumAdvice['kind'] | 'maybe-locked' | 'node-unready' | 'drained-with-tasks'

export function listQuorumWarnings(cluster: Pick<Cluster, 'snapshot' | 'quorum'>): readonly Warning[] {
  const maybeLocked = listMaybeLocked(cluster)
  return [
    ...(maybeLocked.length === 0 ? [] : [toWarning('maybe-locked', adviseUnlock(maybeLocked))]),
    ...cluster.quorum.advice.map(item => toWarning(item.kind, explainAdvice(item))),
  ]
}

/** `isStateNamed`: a problem says already that the node is not ready. */
export function listNodeWarnings(entry: ClusterNode, isStateNamed: boolean): readonly Warning[] {
  const { node, name, running, stopping } = entry
  if (node.state === 'down') return []
  const message = node.stateMessage && `: ${node.stateMessage}`
  const tasks = formatCount(running + stopping, 'task')
  return [
    ...(node.state === 'ready' || isStateNamed
      ? []
      : [toWarning('node-unready', `${name} is ${node.state}${message}`)]),
    ...(isDraining(entry) ? [toWarning('drained-with-tasks', `${name} is drained and still runs ${tasks}`)] : []),
  ]
}

/** Whether the tip is about the design of the swarm, which can stay for years. */
export function isLastingTip(tip: Finding | { readonly kind: WarningKind }, { members, reachable }: Quorum): boolean {
  if (tip.kind === 'no-tolerance') return reachable === members.length
  if (tip.kind === 'no-spare-node') return tip.because === 'placement'
  return LASTING_TIPS.has(tip.kind)
}

const LASTING_TIPS: ReadonlySet<Finding['kind'] | WarningKind> = new Set([
  'single-manager',
  'even-managers',
  'too-many-managers',
  'one-zone',
  'unreserved-on-manager',
  'single-replica',
])

const toWarning = (kind: WarningKind, text: string): Warning => ({ severity: 'advice', kinds: [kind], text })

function explainAdvice(advice: QuorumAdvice): string {
  switch (advice.kind) {
    case 'single-manager':
      return "Only one manager. If it fails, you can't change the swarm"
    case 'no-tolerance':
      return "If one more manager fails, you can't change the swarm"
    case 'even-managers':
      return `${advice.members} managers are no safer than ${advice.members - 1}. Use an odd number`
    case 'too-many-managers':
      return `${advice.members} managers make changes slower than ${MAX_MANAGERS} do`
    case 'down-but-counted': {
      const names = advice.names.join(', ')
      const isOne = advice.names.length === 1
      return `${names} ${isOne ? 'is down but counts' : 'are down but count'} toward the majority until you demote ${isOne ? 'it' : 'them'}`
    }
    case 'one-zone': {
      const all = advice.zones.flatMap(({ names }) => names).length
      const here = advice.zones.find(({ zone }) => zone === advice.zone)?.names.length ?? 0
      return `If zone ${advice.zone} fails, you can't change the swarm: ${here} of ${all} managers are there`
    }
    default:
      return assertNever(advice)
  }
}
