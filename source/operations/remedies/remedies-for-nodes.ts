import { formatList } from '../../basics/name-lists.ts'
import { formatShellCommand } from '../../basics/shell-command.ts'
import { compareNaturally } from '../../basics/text.ts'
import type { Cluster, ClusterNode, NodeIdentity } from '../../swarm/cluster/cluster.ts'
import { ENABLE_MEMORY_CGROUP } from '../../swarm/cluster/engines/memory-cgroup.ts'
import {
  listMaybeLocked,
  locksOnRestart,
  UNLOCK_COMMAND,
  UNLOCK_KEY_COMMAND,
} from '../../swarm/cluster/managers/autolock.ts'
import { canBePromoted } from '../../swarm/cluster/managers/quorum.ts'
import { isBoundToNode } from '../../swarm/cluster/placement/node-bindings.ts'
import { findEligibleNodes } from '../../swarm/cluster/placement/placement.ts'
import { findRejoinedNode } from '../../swarm/doctor/check-nodes.ts'
import type { Finding } from '../../swarm/doctor/finding.ts'
import type { Subject } from '../../swarm/doctor/subject.ts'
import { formatNodeName, type Task } from '../../swarm/snapshot/task.ts'
import { findOtherOpenNodes } from '../consequences/open-nodes.ts'
import { tasksOnNode } from '../consequences/tasks-on-node.ts'
import { guardRemedies } from './guard-remedies.ts'
import {
  formatRemedy,
  listingRemedy,
  manualRemedy,
  operationRemedy,
  optional,
  type Pronouns,
  type Proposal,
  restartRemedy,
  returnRemedy,
  viewRemedy,
} from './remedy.ts'

/** With autolock, the unlock is the first remedy for a missing manager. The key is needed before a restart. */
export function remediesForAutolock(finding: Finding, subject: Subject, cluster: Cluster): readonly Proposal[] {
  const { kind, subjects } = finding
  const unlock = (name: string): Proposal =>
    manualRemedy('bring-back', `Unlock ${name} if it has restarted; run there:`, UNLOCK_COMMAND)
  if (subject.kind === 'managers') return listMaybeLocked(cluster).map(unlock)
  if (kind === 'dead-counted')
    return listMaybeLocked(cluster)
      .filter(name => finding.downNodes.includes(name))
      .map(unlock)
  const entry = subject.kind === 'node' ? cluster.nodeById.get(subject.id) : undefined
  if (entry === undefined || !locksOnRestart(entry, cluster)) return []
  if (NEEDS_RESTART.includes(kind))
    return [manualRemedy('look', 'First get the unlock key: a manager needs it after a restart', UNLOCK_KEY_COMMAND)]
  const hasRejoined = findRejoinedNode(entry.node.id, cluster) !== null
  if (!MISSING_MANAGER.includes(kind) || hasRejoined) return []
  // The doctor shows no commands for several subjects.
  return [
    subjects.length > 1
      ? manualRemedy('bring-back', `Run ${UNLOCK_COMMAND} on each restarted manager`)
      : unlock(entry.name),
  ]
}

const MISSING_MANAGER: readonly Finding['kind'][] = [
  'quorum-lost',
  'manager-down',
  'manager-unreachable',
  'no-raft-member',
  'node-down',
  'node-unready',
  'rotation-waits',
]
const NEEDS_RESTART: readonly Finding['kind'][] = ['agent-stuck', 'down-but-answers', 'mixed-engines']

/**
 * For a node that answers but is listed as Down. It recovers within seconds if it gets its old address again, even in
 * addition to the new one. `docker swarm init --force-new-cluster --advertise-addr` does not help, because managers
 * keep advertising the old address to the others. Seen on engines 20.10 and 28.
 */
export function remediesForNewAddress(
  nodeId: string,
  name: string,
  { listed, own }: { readonly listed: string; readonly own: string },
  cluster: Cluster,
): readonly Proposal[] {
  if (listed === own || listed === '' || own === '')
    return [restartRemedy(`Restart the engine on ${name}`, { nodeId, name }, cluster)]
  const restoreAddress = manualRemedy(
    'bring-back',
    `Give ${name} the address ${listed} again; it can keep ${own} as well`,
  )
  return cluster.quorum.members.length < 2 ? [restoreAddress] : [restoreAddress, rejoinRemedy(nodeId, name, cluster)]
}

/** A manager that leaves without a demotion still counts as a member, so the others may lose the quorum. */
export const rejoinRemedy = (nodeId: string, name: string, cluster: Cluster): Proposal =>
  operationRemedy(
    'other',
    `Or demote ${name}, then make it leave the swarm and join again as a manager; it loses its tasks, ID and labels`,
    { kind: 'demote', nodeId, name },
    cluster,
  )

/**
 * If the connected manager is listed as Down, the other nodes use an old address for it. This must be fixed before
 * another manager joins: the new manager could not reach the first one, and the quorum would be lost. Seen on engines
 * 20.10 and 28. `null` if there is nothing to fix.
 */
export function remediesForOldAddress({ nodes }: Cluster): readonly Proposal[] | null {
  const self = nodes.find(({ isSelf }) => isSelf)
  return self?.node.state === 'down'
    ? [manualRemedy('bring-back', `First give ${self.name} an address that the other nodes can reach`)]
    : null
}

export function remediesForDownNode(subject: Subject, { it, its }: Pronouns, cluster: Cluster): readonly Proposal[] {
  const entry = subject.kind === 'node' ? cluster.nodeById.get(subject.id) : undefined
  if (entry === undefined) return []
  const { id: nodeId } = entry.node
  const { name } = entry
  return [
    returnRemedy(`Start ${its} machine`, nodeId),
    CHECK_RUNNING_MACHINE,
    operationRemedy(
      'other',
      `Remove ${it} if it never comes back`,
      { kind: 'remove-node', nodeId, name, isForced: false },
      cluster,
    ),
  ]
}

/** A node is also Down if its engine has stopped, or if a firewall keeps it from the managers. */
export const CHECK_RUNNING_MACHINE: Proposal = manualRemedy(
  'look',
  'If the machine is on, read the log of its engine, and check port 2377 between it and the managers',
)

/** The managers can't end a task: only the engine of its node can. */
export function remediesForOverdueStop({ nodeId, containerId }: Task, cluster: Cluster): readonly Proposal[] {
  const name = formatNodeName(nodeId, cluster)
  const command = containerId === '' ? '' : formatShellCommand(['docker', 'stop', containerId.slice(0, 12)])
  return [
    manualRemedy('other', `On ${name}, stop the container of the old task`, command),
    restartRemedy(`If that hangs or the task stays, restart the engine on ${name}`, { nodeId, name }, cluster),
  ]
}

/** A rotation of the root certificate waits for every node, including those that are Down. */
export function remediesForRootCertificate({ nodes, snapshot }: Cluster): readonly Proposal[] {
  const down = nodes.filter(({ node }) => node.state === 'down').map(({ name }) => name)
  return [
    ...(down.length === 0
      ? []
      : [manualRemedy('bring-back', `First start ${formatList(down)}: the change waits for every node`)]),
    snapshot.isRootRotating
      ? manualRemedy('look', 'Wait for the rotation that has begun')
      : manualRemedy('other', 'Rotate the root certificate while all nodes are running', 'docker swarm ca --rotate'),
  ]
}

/** For a node that is down and holds up a rotation of the root CA. Swarm refuses to remove a manager. */
export function remediesForRotation(
  nodeId: string,
  name: string,
  { it, its }: Pronouns,
  cluster: Cluster,
): readonly Proposal[] {
  const isManager = cluster.nodeById.get(nodeId)?.node.role === 'manager'
  return [
    returnRemedy(`Start ${its} machine: the rotation then continues`, nodeId),
    CHECK_RUNNING_MACHINE,
    isManager
      ? operationRemedy(
          'other',
          `Demote ${it} if it never comes back, then remove it`,
          { kind: 'demote', nodeId, name },
          cluster,
        )
      : operationRemedy(
          'other',
          `Remove ${it} if it never comes back`,
          { kind: 'remove-node', nodeId, name, isForced: false },
          cluster,
        ),
  ]
}

/** Suggests a drain only if every moved task finds another node and leaves no data behind. */
export function remediesForManagerWorkloads(
  nodeId: string,
  services: readonly string[],
  cluster: Cluster,
): readonly Proposal[] {
  const entry = cluster.nodeById.get(nodeId)
  const limits = listingRemedy(services, names =>
    manualRemedy(
      'other',
      `Reserve and limit memory for ${names}. Read :plan first: the tasks restart, and may leave their data`,
    ),
  )
  if (entry === undefined || !canBeDrained(entry, cluster)) return [limits]
  const globals = tasksOnNode(entry, cluster).global.length === 0 ? '' : '; global services stop there too'
  const drain = { kind: 'drain', nodeId, name: entry.name } as const
  return [
    limits,
    listingRemedy([entry.name], (names, count) =>
      optional(
        operationRemedy(
          'other',
          `Or drain ${names}, so that ${count === 1 ? 'it only manages' : 'they only manage'} the swarm${globals}`,
          drain,
          cluster,
        ),
      ),
    ),
  ]
}

function canBeDrained(entry: ClusterNode, cluster: Cluster): boolean {
  const workers = findOtherOpenNodes(entry, cluster).filter(canBePromoted)
  const { moving, lost, jobs } = tasksOnNode(entry, cluster)
  return (
    workers.length > 1 &&
    lost.length === 0 &&
    jobs.length === 0 &&
    moving.every(
      ({ service }) => !isBoundToNode(service, cluster) && findEligibleNodes(service.service, workers).length > 1,
    )
  )
}

/** A node with an unusual engine version is either outdated or was upgraded first. */
export function remediesForEngineVersion(node: NodeIdentity, version: string, usual: string): readonly Proposal[] {
  if (compareNaturally(version, usual) >= 0)
    return [manualRemedy('other', `Upgrade the other nodes to ${version}, one after another (use :maintenance)`)]
  const upgrade = listingRemedy([node.name], names =>
    viewRemedy('other', 'maintenance', `Upgrade ${names} to ${usual}`),
  )
  return [
    {
      ...upgrade,
      changes: [{ kind: 'restart-engine', ...node }],
      action: { kind: 'maintenance', nodeId: node.nodeId },
    },
  ]
}

/** The steps for a node without memory cgroups, with their warnings. Untrusted text. */
export const adviseMemoryCgroup = ({ node, name }: ClusterNode, cluster: Cluster): string =>
  adviseRestart(ENABLE_MEMORY_CGROUP, { nodeId: node.id, name }, cluster)

const adviseRestart = (instruction: string, node: NodeIdentity, cluster: Cluster): string =>
  guardRemedies([restartRemedy(instruction, node, cluster)], cluster)
    .map(formatRemedy)
    .join()

/**
 * For a manager that answers although its state is `error`; otherwise `null`. Docker sets this state when the swarm
 * component fails, and clears it only when the whole engine is restarted.
 */
export function explainEngineState(cluster: Cluster): string | null {
  const { nodeId, name, state } = cluster.snapshot.self
  if (state !== 'error') return null
  const advice = adviseRestart('restart its engine', { nodeId, name }, cluster)
  return `${name} reports the swarm state "error": ${advice}. Until then it may refuse tasks on overlay networks`
}
