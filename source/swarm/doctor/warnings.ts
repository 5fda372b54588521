import { assertNever } from '../../basics/assert-never.ts'
import { formatCount } from '../../basics/text.ts'
import { adviseUnlock, listMaybeLocked } from '../cluster/autolock.ts'
import type { Cluster, ClusterNode, Quorum, QuorumAdvice } from '../cluster/cluster.ts'
import { isDraining } from '../cluster/find-activity.ts'
import { MAX_MANAGERS } from '../rules/quorum.ts'

/** A short tip in the `problems` of `status --json`. `jsonText`: its words there, which scripts match. */
type Warning = WarningTexts & { readonly severity: 'advice'; readonly kinds: readonly WarningKind[] }
type WarningTexts = { readonly text: string; readonly jsonText?: string }

/** Where the doctor has a finding about the same thing, its kind is used. */
export type WarningKind = QuorumAdvice['kind'] | 'maybe-locked' | 'node-unready' | 'drained-with-tasks'

export function listQuorumWarnings(cluster: Pick<Cluster, 'snapshot' | 'quorum'>): readonly Warning[] {
  const { quorum } = cluster
  const maybeLocked = listMaybeLocked(cluster)
  return [
    ...(maybeLocked.length === 0 ? [] : [toWarning('maybe-locked', { text: adviseUnlock(maybeLocked) })]),
    ...quorum.advice.map(item => toWarning(item.kind, explainAdvice(item, quorum))),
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
      : [toWarning('node-unready', { text: `${name} is ${node.state}${message}` })]),
    ...(isDraining(entry)
      ? [toWarning('drained-with-tasks', { text: `${name} is drained and still runs ${tasks}` })]
      : []),
  ]
}

const toWarning = (kind: WarningKind, texts: WarningTexts): Warning => ({ severity: 'advice', kinds: [kind], ...texts })

function explainAdvice(advice: QuorumAdvice, { majority }: Quorum): WarningTexts {
  switch (advice.kind) {
    case 'single-manager':
      return {
        text: "Only one manager. If it fails, you can't change the swarm",
        jsonText: 'There is one manager only: without it nothing can be changed',
      }
    case 'no-tolerance':
      return {
        text: "If one more manager fails, you can't change the swarm",
        jsonText: 'One more manager down stops the control plane',
      }
    case 'even-managers': {
      const { members } = advice
      return {
        text: `${members} managers are no safer than ${members - 1}. Use an odd number`,
        jsonText: `${members} managers survive no more losses than ${members - 1}`,
      }
    }
    case 'too-many-managers': {
      const { members } = advice
      return {
        text: `${members} managers make changes slower than ${MAX_MANAGERS} do`,
        jsonText: `${members} managers make each change slower than ${MAX_MANAGERS}`,
      }
    }
    case 'down-but-counted': {
      const names = advice.names.join(', ')
      const isOne = advice.names.length === 1
      return {
        text: `${names} ${isOne ? 'is down but counts' : 'are down but count'} toward the majority until you demote ${isOne ? 'it' : 'them'}`,
        jsonText: `${names}: down, and still counted for the majority of ${majority} until demoted`,
      }
    }
    case 'one-zone': {
      const zones = advice.zones.map(({ zone, names }) => `${zone} ${names.join(' ')}`).join(', ')
      const all = advice.zones.flatMap(({ names }) => names).length
      const here = advice.zones.find(({ zone }) => zone === advice.zone)?.names.length ?? 0
      return {
        text: `If zone ${advice.zone} fails, you can't change the swarm: ${here} of ${all} managers are there`,
        jsonText: `Losing zone ${advice.zone} loses the quorum: ${zones}`,
      }
    }
    default:
      return assertNever(advice)
  }
}
