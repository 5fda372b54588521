import { formatList } from '../basics/name-lists.ts'
import type { Cluster, ClusterNode, QuorumMember } from '../swarm/cluster/cluster.ts'
import { findMember, listMissingManagers, listOldEntries } from '../swarm/cluster/managers/quorum.ts'
import type { Node } from '../swarm/snapshot/node.ts'
import { formatNodeCommand } from './changes/docker-command.ts'
import { followNode, type OnNode, updateNode } from './changes/node-operation.ts'
import { type Consequence, guess, info } from './consequences/consequence.ts'
import { explainRepeatedJobs } from './consequences/new-leader.ts'
import { explainNextStep, findStepAfterDemotion } from './consequences/replace-manager.ts'
import { explainExpelled, hasExpelled } from './consequences/tasks-on-node.ts'
import {
  explainManagerCount,
  explainNotJoined,
  explainRoleChanges,
  explainToleranceChange,
  formatOneOfMembers,
  formatTolerance,
  toleranceNow,
  toleranceOf,
  toleranceWithoutMember,
} from './consequences/tolerance.ts'
import { findDataEffectOfNodeChange } from './data/data-effect.ts'
import type { OperationDefinition } from './definition.ts'
import { listMaintainedManagers } from './maintenance/lock.ts'
import { converged, failed, running } from './progress/progress.ts'
import { danger, type Risk, SWARM, warning } from './risks/risk.ts'

export type Demote = { readonly kind: 'demote' } & OnNode

export const demote: OperationDefinition<Demote> = {
  fields: { nodeId: 'node-id', name: 'node' },
  title: ({ name }) => `Demote ${name} to worker?`,
  guard: (_, node, cluster) => guardDemotion(node, cluster),
  isDone: (_, { node }) => node.role === 'worker',
  consequences: (_, node, cluster) => explainDemotion(node, cluster),
  consequencesTogether: explainDemotions,
  predictNode: (_, node) => demoted(node),
  data: (_, node, context) => findDataEffectOfNodeChange(demoted(node.node), node, context),
  mayStopTasks: (_, node, cluster) => hasExpelled(demoted(node.node), node, cluster),
  command: ({ nodeId }, cluster) => formatNodeCommand(['demote'], [nodeId], cluster),
  calls: demoteNode,
  replaces: 'other',
  follow: (operation, watch) =>
    followNode(operation, watch, ({ node, name }) => {
      if (node.role !== 'worker') return failed({ kind: 'role-changed', node: name, role: 'manager' })
      // The role changes first. The node counts as a manager until the leader has removed it from the raft.
      if (node.manager !== null) return running(`${name} still counts as a manager`, 0, 1)
      const { members, reachable } = toleranceNow(watch.after.quorum)
      return converged({ kind: 'managers', members, reachable })
    }),
  applyTo: ({ nodeId }, cluster) => {
    const members = cluster.quorum.members.filter(member => member.nodeId !== nodeId)
    const reachable = members.filter(({ canVote }) => canVote).length
    return { ...cluster, quorum: { ...cluster.quorum, members, reachable } }
  },
}

const demoted = (node: Node): Node => ({ ...node, manager: null })

export function demoteNode(operation: OnNode) {
  return updateNode(operation, spec => ({ ...spec, Role: 'worker' }))
}

/**
 * Returns the reason for which the engine would refuse the demotion, in the order of the engine's checks. The engine
 * counts an old entry as a vote, so it accepts some demotions that lose the quorum. These are refused too.
 * Source: moby/swarmkit manager/controlapi/node.go (UpdateNode), manager/state/raft/raft.go (CanRemoveMember).
 */
export function guardDemotion({ node, name }: ClusterNode, { quorum, nodes }: Cluster): string | null {
  if (node.role === 'worker') return `${name} is already a worker`
  const member = findMember(quorum, node.id)
  if (member === undefined) return `${name} can't be demoted yet: ${explainNotJoined(node.state)}`
  if (nodes.length === 1) return `${name} is the only node: add another node and promote it first`
  if (quorum.members.length === 1) return `${name} is the last manager: promote another node first`
  return guardQuorum(member, quorum.members)
}

/** The other managers need a quorum of their own. */
function guardQuorum(demoted: QuorumMember, members: readonly QuorumMember[]): string | null {
  const others = members.filter(member => member !== demoted)
  const reachable = others.filter(member => member.canVote).length
  const { majority, canLose } = toleranceOf(others.length, reachable)
  if (canLose >= 0) return null
  const oldEntries = listOldEntries({ members: others })
  const advice =
    oldEntries.length > 0
      ? `demote ${formatOneOfMembers(oldEntries)}`
      : `bring back or demote ${formatOneOfMembers(listMissingManagers({ members: others }))}`
  const count = `${reachable} of the other ${others.length} managers can be reached, ${majority} needed`
  // The advice comes first, since a narrow terminal cuts the end of a long notice.
  return `The quorum needs ${demoted.name}: first ${advice} (${count})`
}

/** Explains the effects of a demotion that the engine allows. `guardDemotion` explains the others. */
export function explainDemotion(entry: ClusterNode, cluster: Cluster): readonly Consequence[] {
  const { quorum } = cluster
  const member = findMember(quorum, entry.node.id)
  if (member === undefined) return [info(`${entry.name} has not joined the managers, so their number stays the same`)]
  const after = toleranceWithoutMember(quorum, member)
  const replacement = findStepAfterDemotion(member, cluster)
  return [
    guess(explainToleranceChange(toleranceNow(quorum), after)),
    ...(member.canVote
      ? []
      : [
          info(
            `${entry.name} is ${member.successor === null ? 'unreachable' : 'an old entry'}. Once demoted, it no longer counts.`,
          ),
        ]),
    ...listOldEntries(quorum)
      .filter(({ successor }) => successor?.nodeId === member.nodeId)
      .map(({ name }) =>
        danger(
          'old-entry',
          entry,
          `${entry.name} is the working manager. The old entry of its machine is ${name}: demote that one.`,
        ),
      ),
    ...(member.isLeader
      ? [
          guess(
            warning(
              'leader-change',
              entry,
              `${entry.name} is the leader: another manager takes over. The swarm may not answer for a few seconds.`,
            ),
          ),
        ]
      : []),
    ...explainMaintainedManagers(
      quorum.members.filter(other => other !== member),
      cluster,
    ),
    ...explainRepeatedJobs(member.nodeId, cluster),
    ...(entry.isSelf
      ? [
          warning(
            'connected',
            entry,
            `You are connected to ${entry.name}. Workers can't show the swarm: you need another manager.`,
          ),
        ]
      : []),
    ...(replacement === null ? explainManagerCount(after) : [explainNextStep('Next,', replacement)]),
    ...explainExpelled(demoted(entry.node), entry, cluster),
  ]
}

function explainDemotions(nodes: readonly ClusterNode[], cluster: Cluster): readonly Consequence[] {
  const { quorum } = cluster
  const remaining = quorum.members.filter(({ nodeId }) => !nodes.some(({ node }) => node.id === nodeId))
  const after = toleranceOf(remaining.length, remaining.filter(({ canVote }) => canVote).length)
  const each = nodes
    .flatMap(node => explainDemotion(node, cluster))
    .filter(({ kind }) => kind !== 'quorum-if-off' && kind !== 'next-step')
  return [...explainRoleChanges(each, toleranceNow(quorum), after), ...explainMaintainedManagers(remaining, cluster)]
}

/** Warns if some of the remaining managers are in maintenance, and still vote. */
function explainMaintainedManagers(remaining: readonly QuorumMember[], cluster: Cluster): readonly Risk[] {
  const voters = remaining.filter(({ canVote }) => canVote)
  const locked = listMaintainedManagers(voters, cluster)
  if (locked.length === 0) return []
  const after = toleranceOf(remaining.length, voters.length - locked.length)
  const names = formatList(locked.map(({ name, lock }) => `${name} (by ${lock.by})`))
  const cause =
    locked.length === 1
      ? `${names} is in maintenance. While it is off`
      : `${names} are in maintenance. While they are off`
  return after.canLose < 0
    ? [danger('quorum-if-off', SWARM, `${cause}, the quorum is lost`)]
    : [warning('quorum-if-off', SWARM, `${cause}: ${formatTolerance(after)}`)]
}
