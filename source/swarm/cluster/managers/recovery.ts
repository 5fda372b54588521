import { formatShellCommand } from '../../../basics/shell-command.ts'
import { compareNaturally, formatCount } from '../../../basics/text.ts'
import { majorityOf } from '../../rules/quorum.ts'
import { removePort } from '../../rules/subnets.ts'
import type { Cluster, NodeIdentity, QuorumMember } from '../cluster.ts'
import { locksOnRestart } from './autolock.ts'
import { findMember, listMissingManagers, listOldEntries, toNodeIdentity } from './quorum.ts'

/**
 * The steps to restore the majority of managers in a swarm without a quorum. Names are from the cluster: untrusted text.
 */
export type QuorumRecovery = {
  readonly members: number
  readonly majority: number
  /** The managers that are known to run, and the others that can return. */
  readonly up: readonly Manager[]
  readonly missing: readonly Manager[]
  /** Managers that have left by force. They count as members, but can never vote again. */
  readonly left: readonly Manager[]
  /** The number of `missing` managers that have to return. */
  readonly neededCount: number
  /** The manager on which `command` has to run. `null` if none is known to run. */
  readonly survivor: Manager | null
  readonly otherManagers: readonly Manager[]
  /** `unknown`: no engine has reported the swarm's settings. Without a leader, none does. */
  readonly autolock: 'on' | 'off' | 'unknown'
  /** The names of the managers that are known to be locked. */
  readonly locked: readonly string[]
  /** The last resort: a shell command for the survivor. With autolock, Docker refuses it. */
  readonly command: string
}

/** `address`: without the port; `''` if unknown. */
type Manager = { readonly name: string; readonly address: string }

/**
 * Suggests the recovery from the last reading. `survivorId`: the node that still answers, or `null`. `upIds`: the managers
 * that are known to run now. Without `upIds`, the reachable managers count as running if the quorum was already lost in
 * the last reading. Otherwise only the survivor does.
 * The effects of the command were checked in moby/moby daemon/cluster/swarm.go (Init with ForceNewCluster) and
 * moby/swarmkit manager/state/raft/storage.go.
 */
export function suggestRecovery(
  cluster: Cluster,
  {
    survivorId = cluster.snapshot.self.nodeId,
    upIds = null,
    leftIds = [],
    lockedNames = [],
  }: {
    readonly survivorId?: string | null
    readonly upIds?: readonly string[] | null
    readonly leftIds?: readonly string[]
    readonly lockedNames?: readonly string[]
  } = {},
): QuorumRecovery {
  const { members, majority, hasQuorum } = cluster.quorum
  const isUp = ({ nodeId, canVote }: QuorumMember): boolean =>
    upIds === null ? nodeId === survivorId || (!hasQuorum && canVote) : upIds.includes(nodeId)
  const survivor = members.find(({ nodeId }) => nodeId === survivorId)
  const up = members.filter(member => isUp(member) && !leftIds.includes(member.nodeId))
  const left = members.filter(({ nodeId }) => leftIds.includes(nodeId))
  const machines = members.filter(member => member.successor === null && !left.includes(member))
  const missing = machines.filter(member => !isUp(member))
  return {
    members: members.length,
    majority,
    up: up.map(toManager),
    missing: missing.map(toManager),
    left: left.map(toManager),
    neededCount: Math.min(missing.length, Math.max(1, majority - up.length)),
    survivor: survivor === undefined ? null : toManager(survivor),
    otherManagers: machines.filter(member => member !== survivor).map(toManager),
    autolock: lockedNames.length > 0 ? 'on' : readAutolock(cluster),
    locked: lockedNames,
    command: formatForceCommand(
      chooseAddress(survivor === undefined ? [] : [removePort(survivor.address), cluster.snapshot.self.address]),
    ),
  }
}

/** Suggests the recovery before the first reading. `addresses`: of all managers, as an engine without a leader lists them. */
export function suggestRecoveryByAddresses(
  addresses: readonly string[],
  ownAddress: string | undefined,
  locked: readonly string[],
  hasSeenLock: boolean,
): QuorumRecovery {
  // An engine lists them in another order each time.
  const managers = addresses.toSorted(compareNaturally).map(address => ({ name: address, address: '' }))
  const majority = majorityOf(managers.length)
  const up = managers.filter(({ name }) => managers.length === 1 || name === ownAddress || name === `[${ownAddress}]`)
  const [survivor = null] = up
  const others = managers.filter(manager => manager !== survivor)
  return {
    members: managers.length,
    majority,
    up,
    missing: others,
    left: [],
    neededCount: majority - up.length,
    survivor,
    otherManagers: others,
    autolock: hasSeenLock ? 'on' : 'unknown',
    locked,
    command: formatForceCommand(chooseAddress(survivor === null ? [] : [survivor.name, ownAddress ?? ''])),
  }
}

function readAutolock({ snapshot }: Cluster): QuorumRecovery['autolock'] {
  if (snapshot.swarm.isAutolocked) return 'on'
  return snapshot.clusterId === '' ? 'unknown' : 'off'
}

const formatForceCommand = (address: string): string =>
  formatShellCommand(['docker', 'swarm', 'init', '--force-new-cluster', '--advertise-addr', address])

const toManager = ({ name, address }: QuorumMember): Manager => ({ name, address: removePort(address) })

const chooseAddress = (known: readonly string[]): string =>
  known.find(address => ADDRESS_PATTERN.test(address)) ?? ADDRESS_PLACEHOLDER

/** Docker stops the manager before it checks the address, so a command with the placeholder must not be copied. */
export const lacksAddress = ({ command }: QuorumRecovery): boolean =>
  command === formatForceCommand(ADDRESS_PLACEHOLDER)

const ADDRESS_PLACEHOLDER = 'ADDRESS'

/** Users copy the command into a root shell, so it must not contain anything but an address. */
const ADDRESS_PATTERN = /^[\w.:%-]+$/

/** A new cluster that was forced on one manager, and the other managers of the old one. Names are untrusted text. */
export type ForcedCluster = { readonly survivor: NodeIdentity; readonly lost: readonly NodeIdentity[] }

/** A step that completes the recovery. `nodeId`: the node that it concerns; `null` for several nodes. */
export type RecoveryStep = {
  readonly id: string
  readonly isDone: boolean
  readonly text: string
  readonly nodeId: string | null
}

/**
 * Finds out if a new cluster was forced between two readings. In that case one of several managers is left in raft.
 * Others still have the role `manager`, but are no longer raft members. Demoted managers would have the role `worker`.
 * Source: moby/swarmkit manager/state/raft/storage.go (newRaftLogs with forceNewCluster)
 */
export function findForcedCluster(before: Cluster, after: Cluster): ForcedCluster | null {
  const [survivor, ...otherMembers] = after.quorum.members
  const formerManagers = before.quorum.members.filter(({ nodeId }) => nodeId !== survivor?.nodeId)
  if (survivor === undefined || otherMembers.length > 0 || formerManagers.length === 0) return null
  if (formerManagers.length === before.quorum.members.length) return null
  const outside = new Set(after.quorum.unjoinedManagers.map(({ nodeId }) => nodeId))
  if (!formerManagers.some(({ nodeId }) => outside.has(nodeId))) return null
  return { survivor: toNodeIdentity(survivor), lost: formerManagers.map(toNodeIdentity) }
}

/**
 * Lists what remains to be done after a new cluster was forced, and which steps a reading shows as done. An old manager
 * that returns becomes a manager again by itself, about a minute later. One that does not return can be removed without
 * being demoted, and cannot be demoted.
 * Source: moby/swarmkit manager/controlapi/node.go (UpdateNode, RemoveNode)
 */
export function listRecoverySteps({ survivor, lost }: ForcedCluster, cluster: Cluster): readonly RecoveryStep[] {
  const { leader } = cluster.quorum
  const areSeveralDown = lost.filter(({ nodeId }) => cluster.nodeById.get(nodeId)?.node.state === 'down').length > 1
  return [
    {
      id: 'leader',
      isDone: leader !== null,
      text: leader === null ? 'no leader yet' : `${leader.name} is the leader`,
      nodeId: leader?.nodeId ?? survivor.nodeId,
    },
    ...lost.map(node => createNodeStep(node, cluster, areSeveralDown)),
    createManagerCountStep(cluster),
  ]
}

function createNodeStep({ nodeId, name }: NodeIdentity, cluster: Cluster, areSeveralDown: boolean): RecoveryStep {
  const entry = cluster.nodeById.get(nodeId)
  const step = (isDone: boolean, text: string): RecoveryStep => ({ id: `node ${nodeId}`, isDone, text, nodeId })
  if (entry === undefined) return step(true, `${name} is removed`)
  const { node } = entry
  if (findMember(cluster.quorum, nodeId)?.canVote) return step(true, `${entry.name} is a manager again`)
  if (node.state === 'down') {
    const whenBack = node.role === 'manager' ? ' (it becomes a manager again)' : ''
    const start = locksOnRestart(entry, cluster) ? 'start and unlock' : 'start'
    const how = areSeveralDown ? ' alone (several together can form a second swarm)' : whenBack
    return step(false, `${entry.name} is down: ${start} it${how}, or remove it and its labels with docker node rm`)
  }
  if (node.state !== 'ready') return step(false, `Waiting until ${entry.name} is Ready or Down`)
  if (node.role === 'worker') return step(true, `${entry.name} is a worker now`)
  return step(false, `${entry.name} is back and joins the managers automatically in about a minute`)
}

function createManagerCountStep({ quorum, nodeById }: Cluster): RecoveryStep {
  const count = quorum.members.length
  const step = (isDone: boolean, text: string): RecoveryStep => ({ id: 'managers', isDone, text, nodeId: null })
  const summary = `${formatCount(count, 'manager')}, can lose ${Math.max(0, quorum.toleratedLosses)}`
  if (count % 2 === 1 && quorum.toleratedLosses >= 1) return step(true, summary)
  const oldEntries = listOldEntries(quorum).map(({ name }) => name)
  if (oldEntries.length > 0) return step(false, `${summary}: demote ${oldEntries.join(', ')}`)
  const unreachable = listMissingManagers(quorum).map(({ name }) => name)
  if (unreachable.length > 0)
    return step(false, `${summary}: bring back ${unreachable.join(', ')}, or promote a replacement`)
  const { recommendedChange } = quorum
  if (recommendedChange === null) return step(true, summary)
  if (recommendedChange.kind === 'join')
    return step(false, `${summary}: join more managers, see docker swarm join-token manager`)
  const { kind, nodes } = recommendedChange
  const names = nodes.map(({ name }) => name).join(' and ')
  const areUp = nodes.every(({ nodeId }) => nodeById.get(nodeId)?.node.state === 'ready')
  if (kind === 'restore') return step(false, `${summary}: ${areUp ? 'wait for' : 'first start or remove'} ${names}`)
  // Only the doctor checks which nodes can change their role without harm to a service.
  const which = formatCount(nodes.length, kind === 'promote' ? 'worker' : 'manager')
  return step(false, `${summary}: ${kind} ${which}; :doctor suggests which`)
}
