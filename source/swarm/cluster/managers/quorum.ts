import { lazy, memoize } from '../../../basics/memoize.ts'
import { compareNaturally } from '../../../basics/text.ts'
import { checkManagerCount, faultToleranceOf, MAX_MANAGERS, majorityOf } from '../../rules/quorum.ts'
import type { Node } from '../../snapshot/node.ts'
import type {
  ClusterNode,
  ManagerChange,
  NodeIdentity,
  Quorum,
  QuorumAdvice,
  QuorumMember,
  ZoneMove,
} from '../cluster.ts'
import { isAgentProbablyStopped } from '../engines/stopped-agent.ts'
import { judgeVotes } from './votes.ts'

/**
 * Counts the managers that belong to raft, including those that are down, and finds improvements. `zoneLabel`: the
 * label that names the zone of a node; `''` tries `ZONE_LABELS`.
 * Source: moby/swarmkit manager/state/raft/raft.go (GetMemberlist, CanRemoveMember).
 */
export function assessQuorum(nodes: readonly ClusterNode[], zoneLabel: string): Quorum {
  const zoneLabels = listZoneLabels(zoneLabel)
  const members = listMembers(nodes, zoneLabels)
  const reachable = members.filter(member => member.canVote).length
  const toleratedLosses = faultToleranceOf(members.length, reachable)
  const unjoinedManagers = nodes
    .filter(({ node }) => node.role === 'manager' && node.manager === null)
    .map(({ node, name }) => ({ nodeId: node.id, name }))
  const selfId = nodes.find(({ isSelf }) => isSelf)?.node.id
  const managers = members.map(member => ({ ...member, isSelf: member.nodeId === selfId }))
  const candidates = lazy(() =>
    nodes
      .filter(canBePromoted)
      .map(
        ({ node, name, running }): Candidate => ({ nodeId: node.id, name, running, zone: findZone(node, zoneLabels) }),
      ),
  )
  return {
    members,
    reachable,
    majority: majorityOf(members.length),
    toleratedLosses,
    hasQuorum: toleratedLosses >= 0,
    leader: members.find(member => member.isLeader) ?? null,
    unjoinedManagers,
    advice: [
      ...findAdvice(managers, toleratedLosses),
      ...findZoneAdvice(members).map(advice => ({
        ...advice,
        move: suggestZoneMove(managers, candidates(), advice.zone),
      })),
    ],
    recommendedChange: toleratedLosses >= 0 ? suggestManagerChange(managers, unjoinedManagers, candidates) : null,
  }
}

function listMembers(nodes: readonly ClusterNode[], zoneLabels: readonly string[]): readonly QuorumMember[] {
  const managers = nodes.filter(({ node }) => node.manager !== null)
  const votes = judgeVotes(managers.map(({ node }) => node))
  return managers.map(({ node, name }) => {
    const { canVote = false, successorId } = votes.get(node.id) ?? {}
    const successor = canVote
      ? undefined
      : (managers.find(other => other.node.id === successorId) ?? nodes.find(other => isSameMachine(node, other.node)))
    return {
      nodeId: node.id,
      name,
      address: node.manager?.address ?? '',
      isLeader: node.manager?.isLeader === true,
      canVote,
      successor: successor === undefined ? null : { nodeId: successor.node.id, name: successor.name },
      isDown: node.state === 'down',
      zone: findZone(node, zoneLabels),
    }
  })
}

/** A machine that has joined again as a worker has no raft address. Several workers behind a NAT share an address. */
const isSameMachine = (old: Node, newer: Node): boolean =>
  old.state === 'down' &&
  newer.createdAt > old.createdAt &&
  newer.hostname === old.hostname &&
  newer.address === old.address

type Members = Pick<Quorum, 'members'>

export const findMember = ({ members }: Members, nodeId: string): QuorumMember | undefined =>
  members.find(member => member.nodeId === nodeId)

/** The members without a vote that can come back. */
export const listMissingManagers = ({ members }: Members): readonly QuorumMember[] =>
  members.filter(({ canVote, successor }) => !canVote && successor === null)

/** The members whose machines have joined again. Only a demotion helps. */
export const listOldEntries = ({ members }: Members): readonly QuorumMember[] =>
  members.filter(({ successor }) => successor !== null)

/** For an old reading. Its members still show which one was the leader. */
export const withoutLeader = memoize((quorum: Quorum): Quorum => ({ ...quorum, leader: null }))

/** A worker that can be promoted. `zone`: `''` if unknown. */
type Candidate = NodeIdentity & { readonly zone: string; readonly running: number }

/** `isSelf`: the engine of this manager answered the reading. */
type Manager = QuorumMember & { readonly isSelf: boolean }

/** The first label that is set counts. Labels of the node are checked before those of its engine. */
export const ZONE_LABELS = [
  'zone',
  'az',
  'availability-zone',
  'topology.kubernetes.io/zone',
  'datacenter',
  'dc',
  'region',
] as const

export const listZoneLabels = (zoneLabel: string): readonly string[] => (zoneLabel === '' ? ZONE_LABELS : [zoneLabel])

/** `''` if the node has none of the labels. */
export function findZone(node: Node, zoneLabels: readonly string[]): string {
  for (const labels of [node.labels, node.engineLabels]) {
    const label = zoneLabels.find(name => Object.hasOwn(labels, name) && labels[name] !== '')
    if (label !== undefined) return labels[label] ?? ''
  }
  return ''
}

function findAdvice(members: readonly Manager[], toleratedLosses: number): readonly QuorumAdvice[] {
  const down = members.filter(({ isDown, isSelf, canVote }) => isDown && !isSelf && !canVote)
  const advice: QuorumAdvice[] = []
  // The number of managers changes when the old entries are demoted.
  const judgement = listOldEntries({ members }).length > 0 ? null : checkManagerCount(members.length)
  if (judgement === 'single') advice.push({ kind: 'single-manager' })
  if (members.length > 1 && toleratedLosses === 0) advice.push({ kind: 'no-tolerance' })
  if (judgement === 'even') advice.push({ kind: 'even-managers', members: members.length })
  if (judgement === 'too-many') advice.push({ kind: 'too-many-managers', members: members.length })
  if (down.length > 0) advice.push({ kind: 'down-but-counted', names: down.map(member => member.name) })
  return advice
}

/**
 * Advises if one zone has so many managers that the others are no majority. Based on all managers, reachable or not.
 * Without tolerance for any failure, the zones do not matter.
 */
function findZoneAdvice(members: readonly QuorumMember[]) {
  const maxLosses = faultToleranceOf(members.length, members.length)
  if (maxLosses < 1 || members.some(({ zone, successor }) => zone === '' || successor !== null)) return []

  const byZone = Map.groupBy(members, member => member.zone)
  const zones = [...byZone]
    .map(([zone, inZone]) => ({ zone, names: inZone.map(member => member.name) }))
    .toSorted((a, b) => b.names.length - a.names.length || (a.zone < b.zone ? -1 : 1))
  const [largest] = zones
  if (largest === undefined || largest.names.length <= maxLosses) return []
  return [{ kind: 'one-zone' as const, zone: largest.zone, zones }]
}

/** Whether the node is a worker that is up, accepts tasks and, as far as a reading shows, can reach the managers. */
export const canBePromoted = (entry: ClusterNode): boolean => {
  const { role, manager, state, availability, platform } = entry.node
  const isWorker = role === 'worker' && manager === null
  return (
    isWorker &&
    state === 'ready' &&
    availability === 'active' &&
    platform.os !== 'windows' &&
    !isAgentProbablyStopped(entry)
  )
}

/**
 * Finds the change that leads to a recommended number of managers. Unreachable managers have to return first, because
 * one more manager would increase the majority. `unjoined`: nodes with the role `manager` that have not joined raft.
 */
function suggestManagerChange(
  members: readonly Manager[],
  unjoined: readonly NodeIdentity[],
  findCandidates: () => readonly Candidate[],
): ManagerChange | null {
  const oldEntries = listOldEntries({ members })
  if (oldEntries.length > 0) return { kind: 'restore', nodes: oldEntries.map(toNodeIdentity) }
  const judgement = checkManagerCount(members.length)
  if (judgement === 'too-many') return { kind: 'demote', nodes: chooseDemoted(members, members.length - MAX_MANAGERS) }
  const unreachable = listMissingManagers({ members })
  const missing = unreachable.length > 0 ? unreachable : unjoined
  if (missing.length > 0) return { kind: 'restore', nodes: missing.map(toNodeIdentity) }
  if (judgement === null) return null
  const candidates = findCandidates()
  switch (judgement) {
    case 'single':
      return candidates.length < 2
        ? { kind: 'join', count: 2 - candidates.length }
        : { kind: 'promote', nodes: choosePromoted(members, candidates, 2) }
    case 'even': {
      if (candidates.length > 0) return { kind: 'promote', nodes: choosePromoted(members, candidates, 1) }
      return members.length === 2 ? { kind: 'join', count: 1 } : { kind: 'demote', nodes: chooseDemoted(members, 1) }
    }
  }
}

/** Replaces a manager in the crowded zone by a worker in another zone that does not get too many managers by it. */
function suggestZoneMove(
  members: readonly Manager[],
  candidates: readonly Candidate[],
  crowded: string,
): ZoneMove | null {
  const elsewhere = candidates.filter(({ zone }) => {
    const present = members.filter(member => member.zone === zone).length
    return zone !== '' && present + 1 <= faultToleranceOf(members.length, members.length)
  })
  const [promoted] = choosePromoted(members, elsewhere, 1)
  const [demoted] = chooseDemoted(
    members.filter(({ zone }) => zone === crowded),
    1,
  )
  return promoted === undefined || demoted === undefined ? null : { promoted, demoted }
}

/** Prefers the zone with the fewest managers, then the worker with the fewest tasks. */
function choosePromoted(
  members: readonly Manager[],
  candidates: readonly Candidate[],
  count: number,
): readonly NodeIdentity[] {
  const zones = members.map(({ zone }) => zone)
  const chosen: Candidate[] = []
  while (chosen.length < count) {
    const managerZones = [...zones, ...chosen.map(({ zone }) => zone)]
    const inZone = (zone: string) => managerZones.filter(other => other === zone).length
    const [next] = candidates
      .filter(candidate => !chosen.includes(candidate))
      .toSorted((a, b) => inZone(a.zone) - inZone(b.zone) || a.running - b.running || compareNaturally(a.name, b.name))
    if (next === undefined) break
    chosen.push(next)
  }
  return chosen.map(toNodeIdentity)
}

/**
 * Prefers unreachable managers, then the zone with the most managers. Never chooses the leader or the manager that
 * answered the reading.
 */
function chooseDemoted(members: readonly Manager[], count: number): readonly NodeIdentity[] {
  const remaining = [...members]
  const chosen: Manager[] = []
  while (chosen.length < count) {
    const inZone = (zone: string) => remaining.filter(other => other.zone === zone).length
    const [next] = remaining
      .filter(({ isLeader, isSelf }) => !isLeader && !isSelf)
      .toSorted(
        (a, b) =>
          Number(a.canVote) - Number(b.canVote) || inZone(b.zone) - inZone(a.zone) || compareNaturally(b.name, a.name),
      )
    if (next === undefined) break
    remaining.splice(remaining.indexOf(next), 1)
    chosen.push(next)
  }
  return chosen.toSorted((a, b) => compareNaturally(a.name, b.name)).map(toNodeIdentity)
}

export const toNodeIdentity = ({ nodeId, name }: NodeIdentity): NodeIdentity => ({ nodeId, name })
