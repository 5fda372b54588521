import { formatNames } from '../basics/name-lists.ts'
import type { ApiNode } from '../swarm/api/node.ts'
import type { Cluster, ClusterNode, ClusterService } from '../swarm/cluster/cluster.ts'
import { hasOnlyStayedBriefly } from '../swarm/cluster/data/local-data.ts'
import { findRejoinedNode } from '../swarm/doctor/check-nodes.ts'
import { asObject, asText } from '../swarm/snapshot/read-field.ts'
import { acceptedOutcome, type Calls, readObject, readRefusal, refusedBy, refusedOutcome } from './changes/calls.ts'
import { formatNodeCommand } from './changes/docker-command.ts'
import { nodePath, type OnNode } from './changes/node-operation.ts'
import { type Consequence, info } from './consequences/consequence.ts'
import { tasksOnNode } from './consequences/tasks-on-node.ts'
import { findDataLeftBehind } from './data/data-effect.ts'
import { findDataOfService } from './data/service-data.ts'
import type { OperationDefinition } from './definition.ts'
import { demoteNode, explainDemotion, guardDemotion } from './demote.ts'
import { MAINTENANCE_LABELS } from './maintenance/lock.ts'
import { AWAITING_READING, converged } from './progress/progress.ts'
import { danger, note, type Risk, warning } from './risks/risk.ts'

/** `isForced`: removes even a Ready node, which is not notified. A node that is Down needs no force. */
export type RemoveNode = { readonly kind: 'remove-node'; readonly isForced: boolean } & OnNode

export const removeNode: OperationDefinition<RemoveNode> = {
  fields: { nodeId: 'node-id', name: 'node', isForced: 'flag' },
  title: ({ name, isForced }) => (isForced ? `Force ${name} out of the swarm?` : `Remove ${name} from the swarm?`),
  guard: guardRemoval,
  consequences: explainRemoval,
  data: (_, node, context) => ({
    ...findDataLeftBehind(tasksOnNode(node, context.cluster).moving, node, 'lost', context),
    otherRisks: explainLostData(node, context.cluster),
  }),
  mayStopTasks: () => true,
  command: formatCommand,
  calls,
  follow: ({ nodeId, name }, { after }) =>
    after.nodeById.has(nodeId) ? AWAITING_READING : converged({ kind: 'removed', name }),
  isRemoval: true,
  closesNode: true,
}

/**
 * Source: moby/swarmkit manager/controlapi/node.go (RemoveNode). A manager is demoted first, unless it has never joined the
 * raft. The connected node cannot be removed, since it would not answer any more.
 */
function guardRemoval({ isForced }: RemoveNode, entry: ClusterNode, cluster: Cluster): string | null {
  const { node, name, isSelf } = entry
  if (isSelf && cluster.nodes.length === 1) return `${name} is the only node: :leave deletes the swarm`
  if (isSelf && cluster.quorum.members.length === 1)
    return `${name} is the only manager: promote another node and demote ${name} first`
  if (isSelf) return `You are connected to ${name}: connect to another manager first (--host)`
  const isMember = isRaftMember(entry, cluster)
  const reason = isMember ? guardDemotion(entry, cluster) : null
  if (reason !== null) return reason
  return node.state === 'ready' && !isForced
    ? `${name} is Ready: ${explainLeaving(isMember)}; force it out only if its machine is gone for good`
    : null
}

const isRaftMember = ({ node }: ClusterNode, { quorum }: Cluster): boolean =>
  quorum.members.some(({ nodeId }) => nodeId === node.id)

/** An engine refuses to let a manager leave without force. */
const explainLeaving = (isManager: boolean): string =>
  isManager ? 'demote it, then run docker swarm leave on it' : 'run docker swarm leave on it first'

/**
 * The plan shows where the tasks start instead.
 * Source: moby/swarmkit manager/controlapi/node.go (RemoveNode, orphanNodeTasks)
 */
function explainRemoval({ isForced }: RemoveNode, entry: ClusterNode, cluster: Cluster): readonly Consequence[] {
  const { node, name } = entry
  const isMember = isRaftMember(entry, cluster)
  const labels = Object.keys(node.labels).filter(label => !MAINTENANCE_LABELS.includes(label))
  return [
    danger('removal', entry, `Removes ${name}. To return, it must join again.`),
    ...(isForced && node.state === 'ready'
      ? [
          danger(
            'forced-removal',
            entry,
            `${name} is Ready: ${explainLeaving(isMember)}. A forced removal does not notify it.`,
          ),
        ]
      : []),
    ...(isMember ? [info(`Demotes ${name} first`), ...explainDemotion(entry, cluster)] : []),
    ...(labels.length === 0
      ? []
      : [note('labels-deleted', entry, max => `Deletes the labels of ${name}: ${formatNames(labels, max)}`)]),
  ]
}

/** The data of services that run on the node, or ran there before they moved. */
function explainLostData({ node, name }: ClusterNode, cluster: Cluster): readonly Risk[] {
  const hasDataThere = (entry: ClusterService): boolean => {
    const { persistentMounts = [], nodes = [] } = findDataOfService(entry, cluster) ?? {}
    return persistentMounts.length > 0 && nodes.some(({ nodeId }) => nodeId === node.id)
  }
  const withData = cluster.services.filter(hasDataThere)
  const groups = Map.groupBy(withData, entry => hasOnlyStayedBriefly(entry, node.id, cluster))
  const successor = findRejoinedNode(node.id, cluster)
  return [...groups].map(([isBrief, services]) => {
    const names = services.map(({ service }) => service.name)
    if (isBrief)
      return warning(
        'data-unused',
        services,
        max => `${formatNames(names, max)} ran on ${name} for a while: only the data of that time stays there`,
      )
    const where = (max: number): string => `The data of ${formatNames(names, max)} stays on ${name}`
    return successor === null
      ? danger('data-abandoned', services, max => `${where(max)}: outside the swarm, no task can use it`)
      : warning('data-unused', services, max => `${where(max)}: check that ${successor.name} has its volumes`)
  })
}

function formatCommand({ nodeId, isForced }: RemoveNode, cluster: Cluster): string {
  const { role, manager = null } = cluster.nodeById.get(nodeId)?.node ?? {}
  const demotion =
    role === 'manager' && manager !== null ? `${formatNodeCommand(['demote'], [nodeId], cluster)} && ` : ''
  return `${demotion}${formatNodeCommand(['rm', ...(isForced ? ['--force'] : [])], [nodeId], cluster)}`
}

/**
 * Demotes a manager, waits until the raft has removed it, and removes the node. A raft member without a node would
 * still count for the quorum. A node that is a manager only by its role, as after a forced new cluster, cannot be
 * demoted and need not be. A demotion is not undone.
 * Source: moby/swarmkit manager/controlapi/node.go (RemoveNode)
 */
function* calls(operation: RemoveNode): Calls {
  const path = nodePath(operation)
  const { name, isForced } = operation
  const found = yield* readObject(path)
  if (!found.ok) return refusedBy(found)
  const isCounted = hasManagerStatus(found.value)
  const isManager = isCounted && asText(asObject(asObject(found.value as ApiNode).Spec).Role) === 'manager'
  if (isManager) {
    const demoted = yield* demoteNode(operation)
    if (demoted.kind === 'refused') return demoted
  }
  if (isCounted && !(yield* waitForRaft(path))) return refusedOutcome({ kind: 'still-a-manager', node: name })
  const removed = yield { kind: 'call', method: 'DELETE', path, query: isForced ? { force: 1 } : {} }
  if (removed.ok) return acceptedOutcome()
  return isManager
    ? refusedOutcome({ kind: 'refused-after-demotion', reason: readRefusal(removed), node: name })
    : refusedBy(removed)
}

/**
 * The leader removes a member from the raft within a second. If that fails, it tries again every five seconds. Errors
 * are ignored, since no manager answers while a leader is elected.
 */
function* waitForRaft(path: string): Calls<boolean> {
  for (let waitedMs = 0; waitedMs <= RAFT_LIMIT_MS; waitedMs += RAFT_POLL_MS) {
    const found = yield* readObject(path)
    if (found.ok ? !hasManagerStatus(found.value) : found.status === 404) return true
    yield { kind: 'wait', ms: RAFT_POLL_MS }
  }
  return false
}

function hasManagerStatus(answer: unknown): boolean {
  const { ManagerStatus: status } = asObject(answer as ApiNode)
  return typeof status === 'object' && status !== null
}

const RAFT_POLL_MS = 500
const RAFT_LIMIT_MS = 20_000
