import { type Tolerance, toleranceOf } from '../operations/consequences/tolerance.ts'
import { isMemberReachable } from '../simulator/raft.ts'
import { judgeVotes } from '../swarm/cluster/managers/votes.ts'
import type { SwarmCopy } from './copy-swarm.ts'

type Copy = Pick<SwarmCopy, 'world' | 'swarm'>

export const currentTolerance = (copy: Copy): Tolerance =>
  toleranceOf(Object.keys(copy.swarm.raft.members).length, listVoterIds(copy).length)

/** The raft members that can vote, as a reading of the copy would show them. */
export function listVoterIds({ world, swarm }: Copy): readonly string[] {
  const members = Object.entries(swarm.raft.members).map(([id, { address }]) => ({
    id,
    state: swarm.nodes[id]?.status.state ?? 'down',
    createdAt: swarm.nodes[id]?.createdAt ?? 0,
    manager: {
      address,
      isLeader: id === swarm.raft.leaderId,
      reachability: isMemberReachable(world, swarm, id) ? 'reachable' : 'unreachable',
    } as const,
  }))
  return [...judgeVotes(members)].flatMap(([id, { canVote }]) => (canVote ? id : []))
}
