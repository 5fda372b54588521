import type { Quorum, QuorumMember } from '../../swarm/cluster/cluster.ts'
import { withoutLeader } from '../../swarm/cluster/managers/quorum.ts'
import { majorityOf } from '../../swarm/rules/quorum.ts'
import { displayNow, measureDisplayMs } from './clock.ts'
import { findManagerOfHost } from './hosts.ts'
import { isStale } from './last-known.ts'
import {
  findMajority,
  findManagerMachines,
  listLockedManagers,
  MAX_STEP_DOWN_MS,
  type ManagerMachine,
} from './lost-quorum.ts'
import type { State } from './state.ts'

/**
 * `voting`: by a current reading. The states of machines and `unknown` apply to an old reading. A manager that is `up`
 * may still be cut off from the others.
 */
export type ManagerCondition = 'voting' | 'unreachable' | 'old-entry' | 'unknown' | ManagerMachine['state']

export type KnownManager = QuorumMember & { readonly condition: ManagerCondition }

/** The managers of the last reading, with everything that swarmtop has learned about them since. */
export function listKnownManagers(state: State): readonly KnownManager[] {
  const members = state.swarm.reading?.cluster.quorum.members ?? []
  const news = isQuorumOutdated(state) ? collectNews(state) : null
  const conditionOf = ({ nodeId, canVote, successor }: QuorumMember): ManagerCondition => {
    if (successor !== null) return 'old-entry'
    if (news === null) return canVote ? 'voting' : 'unreachable'
    return news.get(nodeId) ?? (canVote ? 'unknown' : 'unreachable')
  }
  return members.map(member => ({ ...member, condition: conditionOf(member) }))
}

export const mayVote = ({ condition }: KnownManager): boolean =>
  condition === 'voting' || condition === 'up' || condition === 'unknown'

/**
 * Whether the data shows that no election can succeed. That is no proof of a lost quorum, because the missing managers
 * may have a majority among themselves. `isQuorumLost` therefore waits longer.
 */
export function isMajorityMissing(state: State): boolean {
  const {
    reading,
    polling: { link },
  } = state.swarm
  if (reading !== null) {
    const managers = listKnownManagers(state)
    return managers.length > 0 && managers.filter(mayVote).length < majorityOf(managers.length)
  }
  const count = link.kind === 'no-leader' ? (link.problem?.managers?.length ?? 0) : 0
  return count > 0 && count - listLockedManagers(state).length < majorityOf(count)
}

/**
 * Whether the last leader reached no majority, and the managers that it had just lost are not a majority either, as when
 * another one was off before. A leader that is only cut off steps down within 20 s, and can't mark a node as Down.
 */
export function isElectionImpossible(state: State): boolean {
  const { reading, statusTimes } = state.swarm
  if (reading === null || reading.cluster.quorum.hasQuorum || !isMajorityMissing(state)) return false
  const { members, majority } = reading.cluster.quorum
  const readAt = displayNow(state) - measureDisplayMs(state, reading.receivedAt)
  const lost = members.flatMap(({ nodeId, canVote }) => (canVote ? [] : (statusTimes.nodes[nodeId] ?? [])))
  const justLost = lost.filter(times => times.state !== 'down' && readAt - times.reachabilitySince <= MAX_STEP_DOWN_MS)
  return justLost.length < majority
}

/**
 * Whether the leader reaches no majority, but may only be cut off itself. The other managers then elect a new leader, and
 * the old one steps down within 20 s.
 */
export function isLeaderUncertain(state: State): boolean {
  const quorum = state.swarm.reading?.cluster.quorum
  if (quorum === undefined || quorum.members.length === 0 || quorum.hasQuorum) return false
  return findMajority(state) !== 'lost' && !isElectionImpossible(state)
}

/** The recovery needs a manager that runs. */
export function explainMissingMajority(state: State): string {
  const [first, ...others] = listKnownManagers(state)
  if (first !== undefined && others.length === 0)
    return `Start ${first.name}, the only manager. If its disk is lost, restore /var/lib/docker/swarm or create a new swarm.`
  return 'No majority: bring managers back. The recovery opens after 90 s.'
}

export const OVERDUE_ELECTION_ADVICE =
  'No leader: start or reconnect managers that are down. The recovery opens after 90 s.'

/** Whether the leader and the votes are only the last known ones. Calls hang as soon as the leader is gone. */
export function isQuorumOutdated(state: State): boolean {
  const { link } = state.swarm.polling
  return isStale(state) || (link.kind === 'late' && state.now - link.since >= MAX_LATE_MS)
}

const MAX_LATE_MS = 5000

/** The quorum of the last reading. It has no leader if it is outdated. */
export const toKnownQuorum = (state: State, quorum: Quorum): Quorum =>
  isQuorumOutdated(state) ? withoutLeader(quorum) : quorum

/** The conditions that simulated machines and the answers of hosts show, by node ID. Later entries replace earlier ones. */
function collectNews(state: State): ReadonlyMap<string, ManagerCondition> {
  const { reading, polling } = state.swarm
  const news = new Map<string, ManagerCondition>()
  // If no engine answers, the fault may be in swarmtop's own network.
  if (polling.link.kind === 'no-leader') {
    for (const [host, condition] of Object.entries(polling.hostConditions))
      news.set(findManagerOfHost(state, Number(host))?.id ?? '', condition)
    news.set(findManagerOfHost(state, polling.host)?.id ?? '', 'up')
  }
  const locked = listLockedManagers(state)
  for (const { nodeId } of reading?.cluster.quorum.members ?? [])
    if (locked.includes(reading?.cluster.nodeById.get(nodeId)?.node.hostname ?? '')) news.set(nodeId, 'locked')
  const { present, absent } = findManagerMachines(state)
  for (const machine of [...present, ...absent]) news.set(machine.nodeId, machine.state)
  return news
}
