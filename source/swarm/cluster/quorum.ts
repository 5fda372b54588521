import { lazy } from '../../basics/memoize.ts'
import { compareNaturally, formatCount } from '../../basics/text.ts'
import { checkManagerCount, faultToleranceOf, MAX_MANAGERS, majorityOf } from '../rules/quorum.ts'
import type { ManagerStatus, Node } from '../snapshot/node.ts'
import type {
  ClusterNode,
  ManagerChange,
  NodeIdentity,
  Quorum,
  QuorumAdvice,
  QuorumMember,
  ZoneMove,
} from './cluster.ts'
import { isAgentProbablyStopped } from './stopped-agent.ts'

/**
 * Counts the managers that belong to raft, including those that are down, and finds improvements. `zoneLabel`: the
 * label that names the zone of a node; `''` tries `ZONE_LABELS`.
 * Source: moby/swarmkit manager/state/raft/raft.go (GetMemberlist, CanRemoveMember).
 */
export function assessQuorum(nodes: readonly ClusterNode[], zoneLabel: string): Quorum {
  const zoneLabels = zoneLabel === '' ? ZONE_LABELS : [zoneLabel]
  const members = nodes.flatMap(({ node, name }) =>
    node.manager === null ? [] : [toMember(node, node.manager, name, zoneLabels)],
  )
  const reachable = members.filter(member => member.isReachable).length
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
        move: planZoneMove(managers, candidates(), advice.zone),
      })),
    ],
    recommendedChange: toleratedLosses >= 0 ? planManagerChange(managers, unjoinedManagers, candidates) : null,
  }
}

const toMember = (node: Node, manager: ManagerStatus, name: string, zoneLabels: readonly string[]): QuorumMember => ({
  nodeId: node.id,
  name,
  address: manager.address,
  isLeader: manager.isLeader,
  isReachable: manager.reachability === 'reachable',
  isDown: node.state === 'down',
  zone: findZone(node, zoneLabels),
})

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

function findZone(node: Node, zoneLabels: readonly string[]): string {
  for (const labels of [node.labels, node.engineLabels]) {
    const label = zoneLabels.find(name => Object.hasOwn(labels, name) && labels[name] !== '')
    if (label !== undefined) return labels[label] ?? ''
  }
  return ''
}

function findAdvice(members: readonly Manager[], toleratedLosses: number): readonly QuorumAdvice[] {
  const down = members.filter(({ isDown, isSelf }) => isDown && !isSelf)
  const advice: QuorumAdvice[] = []
  const judgement = checkManagerCount(members.length)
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
  if (maxLosses < 1 || members.some(member => member.zone === '')) return []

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
function planManagerChange(
  members: readonly Manager[],
  unjoined: readonly NodeIdentity[],
  findCandidates: () => readonly Candidate[],
): ManagerChange | null {
  const judgement = checkManagerCount(members.length)
  if (judgement === 'too-many') return { kind: 'demote', nodes: chooseDemoted(members, members.length - MAX_MANAGERS) }
  const unreachable = members.filter(({ isReachable }) => !isReachable)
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
function planZoneMove(members: readonly Manager[], candidates: readonly Candidate[], crowded: string): ZoneMove | null {
  const elsewhere = candidates.filter(({ zone }) => {
    const present = members.filter(member => member.zone === zone).length
    return zone !== '' && zone !== crowded && present + 1 <= faultToleranceOf(members.length, members.length)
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
          Number(a.isReachable) - Number(b.isReachable) ||
          inZone(b.zone) - inZone(a.zone) ||
          compareNaturally(b.name, a.name),
      )
    if (next === undefined) break
    remaining.splice(remaining.indexOf(next), 1)
    chosen.push(next)
  }
  return chosen.toSorted((a, b) => compareNaturally(a.name, b.name)).map(toNodeIdentity)
}

export const toNodeIdentity = ({ nodeId, name }: NodeIdentity): NodeIdentity => ({ nodeId, name })

type Votes = { readonly reachable: number; readonly members: number; readonly majority: number }

/** A leader that is cut off still answers for some seconds, while the other managers elect a new one. */
export const formatLostMajority = ({ reachable, members, majority }: Votes): string =>
  `The leader reaches ${reachable} of ${formatCount(members, 'manager')}, and ${majority} are needed`
