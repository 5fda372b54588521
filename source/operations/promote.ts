import { formatAlternatives } from '../basics/name-lists.ts'
import { formatCount } from '../basics/text.ts'
import type { Cluster, ClusterNode, Quorum } from '../swarm/cluster/cluster.ts'
import { findMember } from '../swarm/cluster/managers/quorum.ts'
import type { Node } from '../swarm/snapshot/node.ts'
import { formatNodeCommand } from './changes/docker-command.ts'
import { followNode, type OnNode, updateNode } from './changes/node-operation.ts'
import { type Consequence, guess, info } from './consequences/consequence.ts'
import { explainNextStep, findStepBeforePromotion } from './consequences/replace-manager.ts'
import { explainExpelled, hasExpelled } from './consequences/tasks-on-node.ts'
import {
  explainManagerCount,
  explainNotJoined,
  explainRoleChanges,
  explainToleranceChange,
  formatToleranceChange,
  toleranceNow,
  toleranceOf,
  toleranceWithNewMember,
} from './consequences/tolerance.ts'
import { findDataEffectOfNodeChange } from './data/data-effect.ts'
import type { OperationDefinition } from './definition.ts'
import { converged, failed, type Progress, running } from './progress/progress.ts'
import { danger, note, SWARM, warning } from './risks/risk.ts'

export type Promote = { readonly kind: 'promote' } & OnNode

export const promote: OperationDefinition<Promote> = {
  fields: { nodeId: 'node-id', name: 'node' },
  title: ({ name }) => `Promote ${name} to manager?`,
  guard: (_, node) => guardPromotion(node),
  isDone: (_, { node }) => node.role === 'manager',
  consequences: (_, node, cluster) => explainPromotion(node, cluster),
  consequencesTogether: explainPromotions,
  predictNode: (_, node) => promoted(node),
  data: (_, node, context) => findDataEffectOfNodeChange(promoted(node.node), node, context),
  mayStopTasks: (_, node, cluster) => hasExpelled(promoted(node.node), node, cluster),
  command: ({ nodeId }, cluster) => formatNodeCommand(['promote'], [nodeId], cluster),
  calls: operation => updateNode(operation, spec => ({ ...spec, Role: 'manager' })),
  replaces: 'other',
  follow: (operation, watch) =>
    followNode(operation, watch, node =>
      node.node.role === 'manager'
        ? followPromotion(node, watch.after, watch.elapsedMs)
        : failed({ kind: 'role-changed', node: node.name, role: 'worker' }),
    ),
}

const promoted = (node: Node): Node => ({
  ...node,
  manager: { isLeader: false, reachability: 'unknown', address: '' },
})

function guardPromotion({ node, name }: ClusterNode): string | null {
  if (node.role === 'worker') return null
  return node.manager === null
    ? `${name} is already promoted: ${explainNotJoined(node.state)}`
    : `${name} is already a manager`
}

/**
 * Source: moby/swarmkit manager/role_manager.go, node/node.go. Neither promotion nor demotion moves a task by itself.
 */
function explainPromotion(entry: ClusterNode, cluster: Cluster): readonly Consequence[] {
  const { node, name } = entry
  if (node.manager !== null) return [info(`${name} still counts as a manager, so their number stays the same`)]
  const isUp = node.state !== 'down'
  const after = toleranceWithNewMember(cluster.quorum)
  const before = toleranceNow(cluster.quorum)
  const firstStep = findStepBeforePromotion(cluster.quorum)
  return [
    ...explainMovedManager(cluster),
    ...explainBlockedPromotion(entry, cluster),
    ...(isUp ? [] : [warning('node-down', entry, `${name} is Down: it becomes a manager when it is back`)]),
    isUp ? guess(explainToleranceChange(before, after)) : info(`After that: ${formatToleranceChange(before, after)}`),
    ...(firstStep === null ? explainManagerCount(after) : [explainNextStep('First', firstStep)]),
    ...explainLostWayIn(entry, cluster),
    ...explainExpelled(promoted(node), entry, cluster),
    info(`${name} gets full control of the swarm, including its secrets`),
  ]
}

function explainPromotions(nodes: readonly ClusterNode[], cluster: Cluster): readonly Consequence[] {
  const before = toleranceNow(cluster.quorum)
  const joining = nodes.filter(({ node }) => node.manager === null && node.state !== 'down').length
  const after = toleranceOf(before.members + joining, before.reachable + joining)
  return explainRoleChanges(
    nodes.flatMap(node => explainPromotion(node, cluster)),
    before,
    after,
  )
}

/**
 * The only manager may have a new address, which the other nodes do not use. A second manager could not reach it, and
 * two managers need each other for a quorum. Seen on engines 20.10 and 28.
 */
function explainMovedManager({ nodes, quorum }: Cluster): readonly Consequence[] {
  const self = nodes.find(({ isSelf }) => isSelf)
  if (self?.node.state !== 'down' || quorum.members.length > 1) return []
  return [
    danger(
      'quorum-lost',
      SWARM,
      `The other nodes can't reach ${self.name}, the only manager: with a second one you lose the quorum`,
    ),
  ]
}

/**
 * A demoted manager that is Down blocks a promotion as an unreachable one does. A reading does not show that a node was a
 * manager, but an even number of managers suggests it. Seen on engine 28.
 */
function explainLostWayIn(entry: ClusterNode, { nodes, quorum }: Cluster): readonly Consequence[] {
  const down = nodes.filter(other => other !== entry && other.node.state === 'down').map(({ name }) => name)
  if (down.length === 0 || quorum.members.length % 2 === 1 || quorum.reachable < quorum.members.length) return []
  const text = `If ${entry.name} joined the swarm through ${formatAlternatives(down)}, restart its engine afterwards`
  return [note('next-step', entry, text)]
}

function explainBlockedPromotion(entry: ClusterNode, cluster: Cluster): readonly Consequence[] {
  const blocked = predictBlockedPromotion(entry, cluster.quorum)
  if (blocked === null) return []
  const { name, running } = entry
  const managers = formatAlternatives(blocked.managers)
  if (!blocked.goesDown) {
    return [
      danger(
        'blocked-promotion',
        entry,
        `This can fail without notice if ${name} joined through ${managers}, which is unreachable`,
      ),
    ]
  }
  const tasks =
    running === 0 ? '' : `, and its ${formatCount(running, 'task')} ${running === 1 ? 'is' : 'are'} replaced elsewhere`
  return [
    danger(
      'blocked-promotion',
      entry,
      `If ${name} joined through ${managers}, which is unreachable, it goes Down after a few seconds${tasks}`,
    ),
  ]
}

/**
 * A promoted node that joined the swarm through an unreachable manager waits for this manager: its engine asks no other
 * one to let it join the raft. The API does not report through which manager a node joined. `goesDown`: engines before
 * 23 also stop working as a worker, so that the node goes Down and its tasks are replaced. Later engines are listed as
 * Reachable. Engine 28 joins through another manager, but reports the state `error` until it is restarted.
 * Source: moby/swarmkit node/node.go (runManager); seen on engines 20.10 and 28.
 */
type BlockedPromotion = { readonly managers: readonly string[]; readonly goesDown: boolean }

/** `null` if all managers are reachable. */
function predictBlockedPromotion({ node }: ClusterNode, quorum: Quorum): BlockedPromotion | null {
  // A manager answers at the address of an old entry if its machine has joined again as a manager.
  const managers = quorum.members
    .filter(({ canVote, successor }) => !canVote && findMember(quorum, successor?.nodeId ?? '') === undefined)
    .map(({ name }) => name)
  if (managers.length === 0) return null
  return { managers, goesDown: Number.parseInt(node.engineVersion, 10) < 23 }
}

/**
 * The new role takes effect when the raft has the member, usually within a second. A node that is already a member
 * waits for no other manager.
 */
function followPromotion(entry: ClusterNode, after: Cluster, elapsedMs: number): Progress {
  const { node, name } = entry
  const blocked = predictBlockedPromotion(entry, after.quorum)
  const lost = blocked === null || node.manager !== null ? '' : formatAlternatives(blocked.managers)
  if (findMember(after.quorum, node.id)?.canVote) {
    const { members, reachable } = toleranceNow(after.quorum)
    return converged(
      blocked === null || blocked.goesDown
        ? { kind: 'managers', members, reachable }
        : { kind: 'joined-in-doubt', members, reachable, node: name, waitsFor: blocked.managers },
    )
  }
  if (node.state === 'down') {
    return reportTrouble(
      lost === ''
        ? `${name} is Down and joins the managers when it is back`
        : `${name} is Down. If its engine runs, it waits for ${lost}: bring ${lost} back`,
    )
  }
  const text =
    node.manager === null
      ? `${name} has not joined the managers yet`
      : `${name} has joined, but the leader can't reach it`
  if (elapsedMs < SLOW_JOIN_MS) return running(text, 0, 1)
  return reportTrouble(
    lost === ''
      ? `${text}: check port 2377 between it and the managers`
      : `${name} has not joined the managers yet: it probably waits for ${lost}, which is unreachable`,
  )
}

const reportTrouble = (text: string): Progress => running('', 0, 1, { kind: 'trouble', text })

const SLOW_JOIN_MS = 10_000
