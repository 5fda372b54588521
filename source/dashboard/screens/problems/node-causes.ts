import type { Cluster, ClusterNode } from '../../../swarm/cluster/cluster.ts'
import { findEngineAddresses } from '../../../swarm/cluster/engines/absent-node.ts'
import type { BrokenObject } from '../../../swarm/doctor/broken-objects.ts'
import { formatRestart } from '../../../swarm/doctor/check-outages.ts'
import { explainFinding } from '../../../swarm/doctor/explain-finding.ts'
import type { Finding } from '../../../swarm/doctor/finding.ts'
import { afterComma, formatMaintenance } from '../../../swarm/doctor/subject.ts'
import { displayNow, measureDisplayMs, swarmNow } from '../../state/clock.ts'
import { hasLeftSwarm, isEndOfPause } from '../../state/journal.ts'
import type { State } from '../../state/state.ts'
import { measureNodeStateAgeMs } from '../node/node-state-age.ts'
import { type Age, type Cause, measureAge } from './cause.ts'

export function listNodeCauses(
  state: State,
  { findings }: BrokenObject,
  entry: ClusterNode,
  cluster: Cluster,
): readonly Cause[] {
  // A manager that counts for a lost quorum has another finding, which says whether it is down or unreachable.
  // The old entry of a manager is a manager that is down, too.
  const isManagerDown = findings.some(({ kind }) => kind === 'manager-down')
  return findings
    .filter(({ kind }) => kind !== 'quorum-lost' && !(kind === 'dead-double' && isManagerDown))
    .map(finding => ({
      text:
        isDownFinding(finding) && hasLeftSwarm(state.swarm.journal, entry)
          ? 'has left the swarm, and is listed until you remove it'
          : formatFinding(finding, entry, cluster, swarmNow(state)),
      age: measureFindingAge(state, finding, entry),
    }))
}

const isDownFinding = (finding: Finding): boolean =>
  finding.kind === 'node-down' || (finding.kind === 'manager-down' && finding.vote === 'missing')

/** The texts of the doctor, without the name of the node, which stands beside them. */
function formatFinding(finding: Finding, entry: ClusterNode, { snapshot }: Cluster, now: number): string {
  const { state, stateMessage } = entry.node
  const [subject] = finding.subjects
  // Every node that is down has missed its heartbeats.
  const message = stateMessage === '' || stateMessage.startsWith('heartbeat failure') ? '' : `: ${stateMessage}`
  switch (finding.kind) {
    case 'node-down':
      return `node is down${afterComma(formatMaintenance(subject))}${message}`
    case 'manager-down':
      if (finding.vote === 'lost') return "old entry that can't vote: demote it"
      return `manager is down${finding.vote === 'kept' ? ' but still votes' : ''}${afterComma(formatMaintenance(subject))}${message}`
    case 'dead-double':
      return 'is down, and a newer node has the same host name'
    case 'node-flapping':
      return `was down ${subject.detail}: usually packet loss, overload or restarts`
    case 'engine-restarted':
      return `its engine ${formatRestart(finding)}`
    case 'node-unready':
      return `no reports, state ${state}${message}`
    case 'down-but-answers': {
      const { listed, own } = findEngineAddresses(entry, snapshot)
      return `answers, but is listed as Down${listed === own || own === '' ? message : `: its address changed from ${listed} to ${own}`}`
    }
    case 'manager-unreachable':
      return "the other managers can't reach it"
    case 'manager-moved':
      return `unreachable: its address is ${finding.own}, but the others use ${finding.listed}`
    case 'no-raft-member':
      if (finding.origin === 'promotion')
        return `promoted, but has not joined${finding.unreachableManagers.length === 0 ? ': check its port 2377' : ` the managers${message}`}`
      return `${finding.origin === 'recovery' ? '' : 'probably '}was a manager before the recovery`
    case 'still-raft-member':
      return 'demoted, but still counts as a manager'
    case 'agent-stuck':
      return 'rejects tasks on overlay networks until its engine restarts'
    case 'low-disk':
      return `low on disk: ${subject.detail}`
    default:
      return explainFinding(finding, now).text
  }
}

function measureFindingAge(state: State, { kind, subjects }: Finding, { node, tasks }: ClusterNode): Age | null {
  const { statusTimes, nodeReports } = state.swarm
  const isFromFirstReading = (since: number) => since <= (statusTimes.firstReadAt ?? since)
  switch (kind) {
    case 'manager-unreachable':
    case 'manager-moved': {
      const since = statusTimes.nodes[node.id]?.reachabilitySince
      return since === undefined
        ? null
        : {
            ms: displayNow(state) - since,
            isMinimum: isFromFirstReading(since) || isEndOfPause(state.swarm.journal, since),
          }
    }
    case 'node-flapping':
      return null
    case 'engine-restarted':
      return measureAge(state, subjects[0].since ?? 0)
    case 'no-raft-member':
    case 'still-raft-member':
      return measureAge(state, subjects[0].since ?? node.updatedAt, true)
    case 'agent-stuck': {
      const times = tasks.flatMap(task => (task.state === 'rejected' ? [task.stateAt] : []))
      return measureAge(
        state,
        times.reduce((one, other) => Math.min(one, other)),
        true,
      )
    }
    case 'low-disk':
      return {
        ms: measureDisplayMs(state, nodeReports.health.get(node.id)?.sameDiskSince ?? state.now),
        isMinimum: true,
      }
    default: {
      const ms = measureNodeStateAgeMs(state, node.id)
      const since = statusTimes.nodes[node.id]?.stateSince ?? 0
      return ms === null ? null : { ms, isMinimum: isFromFirstReading(since) }
    }
  }
}
