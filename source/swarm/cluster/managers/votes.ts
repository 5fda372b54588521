import type { Node } from '../../snapshot/node.ts'

/** `successorId`: the member whose engine answers at the raft address of this one. */
export type Vote = { readonly canVote: boolean; readonly successorId: string | null }

type ListedNode = Pick<Node, 'id' | 'state' | 'manager' | 'createdAt'>

/**
 * Decides which raft members can vote, by node ID. All members count toward the majority.
 *
 * Docker's `Reachable` only means that some manager answers at the member's address. A machine that leaves and joins
 * again is a new member, and its old entry stays Reachable: first Ready, and some seconds later Down. The state alone
 * decides nothing, because it describes the agent. A manager whose agent is Down still votes.
 * Source: moby/swarmkit manager/state/raft/raft.go (GetMemberlist, ProcessRaftMessage)
 */
export function judgeVotes(nodes: readonly ListedNode[]): ReadonlyMap<string, Vote> {
  const members = nodes.filter(({ manager }) => manager !== null)
  const votes = new Map<string, Vote>()
  for (const sharing of Map.groupBy(members, identifyEngine).values()) {
    const owner = sharing.reduce(chooseAddressOwner)
    for (const { id, manager, createdAt } of sharing) {
      // Two entries of one machine are never created at the same time.
      const successorId = createdAt === owner.createdAt ? null : owner.id
      votes.set(id, { canVote: successorId === null && manager?.reachability === 'reachable', successorId })
    }
  }
  return votes
}

const identifyEngine = ({ id, manager }: ListedNode): string =>
  manager === null || UNSPECIFIED_ADDRESS.test(manager.address) ? id : manager.address

const UNSPECIFIED_ADDRESS = /^(?:0\.0\.0\.0|\[::\])?(?::\d+)?$/

/** Usually the newer member. A machine that was restored from a backup runs as the older one. */
function chooseAddressOwner(one: ListedNode, other: ListedNode): ListedNode {
  const difference =
    Number(one.manager?.isLeader) - Number(other.manager?.isLeader) ||
    Number(one.state !== 'down') - Number(other.state !== 'down') ||
    one.createdAt - other.createdAt
  return difference > 0 ? one : other
}
