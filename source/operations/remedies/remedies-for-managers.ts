import { assertNever } from '../../basics/assert-never.ts'
import { formatAlternatives, formatList } from '../../basics/name-lists.ts'
import type { Cluster, NodeIdentity } from '../../swarm/cluster/cluster.ts'
import { canBePromoted, findMember } from '../../swarm/cluster/managers/quorum.ts'
import { findRejoinedNode } from '../../swarm/doctor/check-nodes.ts'
import type { FindingOf } from '../../swarm/doctor/finding.ts'
import type { NodeRole } from '../../swarm/rules/node-spec.ts'
import { formatNodeCommand } from '../changes/docker-command.ts'
import { findStepAfterDemotion } from '../consequences/replace-manager.ts'
import { adviseTiesBeforeNewManager } from '../data/new-placement.ts'
import { createSequence } from '../sequence.ts'
import { harmsService } from './guard-remedies.ts'
import { manualRemedy, newNodeRemedy, operationRemedy, type Pronouns, type Proposal, returnRemedy } from './remedy.ts'

/** For a node that has the role `manager`, but is no raft member. Swarm refuses to demote such a node. */
export function remediesForUnjoined(
  { origin, isDown, unreachableManagers }: FindingOf<'no-raft-member'>,
  node: NodeIdentity,
  { it, its }: Pronouns,
  cluster: Cluster,
): readonly Proposal[] {
  if (findRejoinedNode(node.nodeId, cluster) !== null)
    return [manualRemedy('other', `Remove the old entry ${node.name}`)]
  const removal = isDown
    ? [
        operationRemedy(
          'other',
          `Remove ${it} if it never comes back`,
          { kind: 'remove-node', ...node, isForced: false },
          cluster,
        ),
      ]
    : []
  if (origin !== 'promotion' && cluster.nodeById.get(node.nodeId)?.node.state !== 'ready')
    return [
      returnRemedy(`Start ${its} machine: it joins the managers about a minute later`, node.nodeId),
      manualRemedy('look', 'If it runs, check its port 2377 and docker info there'),
      ...removal,
    ]
  if (unreachableManagers.length > 0) {
    return [manualRemedy('bring-back', `Bring ${formatAlternatives(unreachableManagers)} back`), ...removal]
  }
  return [
    manualRemedy('look', `Check that the managers reach port 2377 on ${it} (firewall, proxy)`),
    manualRemedy('look', `Run docker info on ${it}: it shows the error under Swarm`),
    ...removal,
  ]
}

/**
 * For a demoted node that is still a raft member. The leader logs why it can't remove the member, and tries again every
 * five seconds.
 * Source: moby/swarmkit manager/role_manager.go (removeMember)
 */
export function remediesForDemoted(
  { unreachableManagers }: FindingOf<'still-raft-member'>,
  node: NodeIdentity,
  { it }: Pronouns,
  cluster: Cluster,
): readonly Proposal[] {
  const others = unreachableManagers.filter(name => name !== node.name)
  return [
    others.length > 0
      ? manualRemedy('bring-back', `Bring ${formatAlternatives(others)} back: the remaining managers need a majority`)
      : manualRemedy(
          'look',
          `On ${cluster.quorum.leader?.name ?? 'the leader'}, look for the reason in the engine's log`,
          'journalctl -u docker',
        ),
    ...(findRejoinedNode(node.nodeId, cluster) === null
      ? [
          operationRemedy(
            'other',
            `Promote ${it} again if it should stay a manager`,
            { kind: 'promote', ...node },
            cluster,
          ),
        ]
      : []),
  ]
}

/** A node that has not joined and an old entry have findings of their own, with the commands. */
function remediesForMissingVote(missing: NodeIdentity, cluster: Cluster): readonly Proposal[] {
  const { nodeId, name } = missing
  const node = cluster.nodeById.get(nodeId)?.node
  if (findRejoinedNode(nodeId, cluster) !== null)
    return [manualRemedy('other', `${node?.manager === null ? 'Remove' : 'Demote'} the old entry ${name}`)]
  if (node?.manager === null)
    return [
      node.state === 'down'
        ? returnRemedy(`Bring ${name} back`, nodeId)
        : manualRemedy('look', `Check why ${name} has not joined the managers`),
    ]
  return [returnRemedy(`Bring ${name} back`, nodeId), ...remediesForDeadManager(missing, name, cluster)]
}

/** The demotion, and the step that restores the number of managers. `it`: the word for the node. */
export function remediesForDeadManager(node: NodeIdentity, it: string, cluster: Cluster): readonly Proposal[] {
  const member = findMember(cluster.quorum, node.nodeId)
  const next = member === undefined ? null : findStepAfterDemotion(member, cluster)
  const demotion = operationRemedy(
    'other',
    `Demote ${it} if it doesn't come back soon`,
    { kind: 'demote', ...node },
    cluster,
  )
  if (next === null) return [demotion]
  const words = `After the demotion, ${next.text}`
  const step = next.keyAction === 'join' ? newNodeRemedy(words, ['node.role==manager']) : manualRemedy('other', words)
  return [demotion, { ...step, keyAction: next.keyAction }]
}

/** Suggests how to reach a recommended number of managers. New machines replace a promotion that harms a service. */
export function remediesForManagers(cluster: Cluster): readonly Proposal[] {
  const { recommendedChange, members } = cluster.quorum
  if (recommendedChange === null) return []
  switch (recommendedChange.kind) {
    case 'promote': {
      const { nodes } = recommendedChange
      const promotion = changeRoles('promote', nodes, `Promote ${formatList(nodes.map(({ name }) => name))}`, cluster)
      return harmsService(promotion, cluster) ? listStepsToJoin(nodes.length, cluster) : [promotion]
    }
    case 'demote': {
      const targetCount = members.length - recommendedChange.nodes.length
      const words = `Demote ${formatList(recommendedChange.nodes.map(({ name }) => name))}: ${targetCount} managers are enough`
      return [changeRoles('demote', recommendedChange.nodes, words, cluster)]
    }
    case 'restore':
      return recommendedChange.nodes.flatMap(node => remediesForMissingVote(node, cluster))
    case 'join': {
      // The recommended count assumes that the only worker is promoted. If it must stay a worker, one more machine is needed.
      const workers = cluster.nodes.filter(canBePromoted).map(({ node, name }) => ({ nodeId: node.id, name }))
      const staysWorker = harmsService(changeRoles('promote', workers, '', cluster), cluster)
      return listStepsToJoin(recommendedChange.count + (staysWorker ? workers.length : 0), cluster)
    }
    default:
      return assertNever(recommendedChange)
  }
}

const listStepsToJoin = (count: number, cluster: Cluster): readonly Proposal[] =>
  putTiesFirst(joinRemedy(count, cluster.quorum.members.length), cluster)

function putTiesFirst(newManager: Proposal, cluster: Cluster): readonly Proposal[] {
  const advice = adviseTiesBeforeNewManager(cluster)
  return advice === null ? [newManager] : [manualRemedy('tie', advice), newManager]
}

/** Two managers lose the quorum if either one fails. So a single manager gets two more at the same time. */
function joinRemedy(count: number, managers: number): Proposal {
  if (managers === 1 && count === 1)
    return newMachineRemedy('Add another machine as a worker, then promote two workers', 'worker')
  return newMachineRemedy(
    count === 1 ? 'Add another machine as a manager' : `Add ${count} more machines as managers`,
    'manager',
  )
}

const newMachineRemedy = (instruction: string, role: NodeRole): Proposal => ({
  ...newNodeRemedy(instruction, [`node.role==${role}`]),
  command: `docker swarm join-token ${role}`,
})

/** Promotes a node in another zone first, so that the number of managers never drops. */
export function remediesForZone(zone: string, cluster: Cluster): readonly Proposal[] {
  const { recommendedChange } = cluster.quorum
  // One more manager may raise the majority above the number of reachable managers.
  if (recommendedChange?.kind === 'restore')
    return [
      manualRemedy('bring-back', `First bring ${formatList(recommendedChange.nodes.map(({ name }) => name))} back`),
    ]
  const advice = cluster.quorum.advice.find(piece => piece.kind === 'one-zone')
  const addMachine = newMachineRemedy('Add a machine in another zone as a manager', 'manager')
  if (advice?.kind !== 'one-zone' || advice.move === null) return putTiesFirst(addMachine, cluster)
  const { promoted, demoted } = advice.move
  // One remedy, so that the demotion is not advised without the promotion.
  const instruction = `Promote ${promoted.name}, which is in another zone. Then use :demote ${demoted.name} in ${zone}`
  const promotion = operationRemedy('other', instruction, { kind: 'promote', ...promoted }, cluster)
  return harmsService(promotion, cluster) ? putTiesFirst(addMachine, cluster) : [promotion]
}

function changeRoles(
  kind: 'promote' | 'demote',
  nodes: readonly NodeIdentity[],
  instruction: string,
  cluster: Cluster,
): Proposal {
  const [first, ...others] = nodes.map(node => ({ kind, ...node }))
  return {
    effect: 'other',
    keyAction: kind,
    instruction,
    command: formatNodeCommand(
      [kind],
      nodes.map(({ nodeId }) => nodeId),
      cluster,
    ),
    changes: first === undefined ? [] : [createSequence([first, ...others])],
  }
}
