import { assertNever } from '../../basics/assert-never.ts'
import { formatShellCommand } from '../../basics/shell-command.ts'
import type { Cluster } from '../../swarm/cluster/cluster.ts'
import { ENABLE_MEMORY_CGROUP } from '../../swarm/cluster/memory-cgroup.ts'
import { needsLabel } from '../../swarm/cluster/placement.ts'
import { isServiceFailing } from '../../swarm/cluster/versions.ts'
import { listOverdueStops } from '../../swarm/doctor/check-extra-tasks.ts'
import { findRejoinedNode } from '../../swarm/doctor/check-nodes.ts'
import type { Finding, FindingOf } from '../../swarm/doctor/finding.ts'
import type { Subject } from '../../swarm/doctor/subject.ts'
import { DEFAULT_HISTORY_LIMIT } from '../../swarm/rules/history-limit.ts'
import { formatNodeCommand, formatServiceCommand } from '../changes/docker-command.ts'
import { readLock } from '../maintenance/lock.ts'
import { formatDockerCommand } from '../operation.ts'
import { guardRemedies } from './guard-remedies.ts'
import { remediesForEndedTask, remediesForFailure, remediesForStuckTask } from './remedies-for-failure.ts'
import {
  remediesForDeadManager,
  remediesForDemoted,
  remediesForManagers,
  remediesForUnjoined,
  remediesForZone,
} from './remedies-for-managers.ts'
import {
  rejoinRemedy,
  remediesForAutolock,
  remediesForDownNode,
  remediesForEngineVersion,
  remediesForManagerWorkloads,
  remediesForNewAddress,
  remediesForOldAddress,
  remediesForOverdueStop,
  remediesForRootCertificate,
  remediesForRotation,
} from './remedies-for-nodes.ts'
import { remediesForPendingSlot } from './remedies-for-pending.ts'
import { listDataRecoverySteps, remediesForService } from './remedies-for-service.ts'
import {
  asTip,
  manualRemedy,
  operationRemedy,
  type Proposal,
  pruneRemedy,
  type Remedy,
  restartRemedy,
  viewRemedy,
} from './remedy.ts'

/** Returns the remedies for one subject of a finding, the most likely ones first. Names in commands are quoted. */
export function findRemedies(finding: Finding, subject: Subject, cluster: Cluster): readonly Remedy[] {
  const proposals = [...remediesForAutolock(finding, subject, cluster), ...proposeRemedies(finding, subject, cluster)]
  return finding.severity === 'advice'
    ? guardRemedies(proposals.map(asTip), cluster)
    : guardRemedies(proposals, cluster, cluster.serviceById.get(serviceIdOf(subject)))
}

function proposeRemedies(finding: Finding, subject: Subject, cluster: Cluster): readonly Proposal[] {
  const { name } = subject
  const { it, its } = finding.subjects.length > 1 ? { it: 'it', its: 'its' } : { it: name, its: `${name}'s` }
  const nodeId = subject.kind === 'node' ? subject.id : ''
  const serviceId = serviceIdOf(subject)
  const nodeWord = finding.subjects.length > 1 ? 'NODE' : name
  const restart = (words: string): Proposal => restartRemedy(words, { nodeId, name }, cluster, nodeWord)
  const showTasks = (words: string): Proposal =>
    viewRemedy('why', words, formatServiceCommand(['ps', '--no-trunc'], serviceId, cluster))
  switch (finding.kind) {
    case 'quorum-lost':
      return [
        manualRemedy(`Bring back ${formatManagerCount(finding.majority - finding.reachable)} of the missing managers`),
      ]
    case 'low-disk':
      return [
        pruneRemedy(`Delete ${its} unused images with :prune ${nodeWord}`, nodeId),
        manualRemedy(`On ${it}, see what else takes the space`, 'docker system df --verbose'),
      ]
    case 'unused-images':
      return [pruneRemedy(`Delete them with :prune ${nodeWord}`, nodeId)]
    case 'clock-off':
      return [manualRemedy(`On ${it}, turn on time synchronisation`, 'sudo timedatectl set-ntp true')]
    case 'root-ends':
      return remediesForRootCertificate(cluster)
    case 'rotation-waits':
      return remediesForRotation(nodeId, name, { it, its }, cluster)
    case 'no-memory-cgroup':
      return [restart(`On ${it}, ${ENABLE_MEMORY_CGROUP}`)]
    case 'down-but-answers':
      return remediesForNewAddress(nodeId, name, finding, cluster)
    case 'manager-moved':
      return [
        manualRemedy(`Give ${name} its old address again; it can keep ${finding.own} as well`),
        rejoinRemedy(nodeId, name, cluster),
      ]
    case 'manager-unreachable':
      return [manualRemedy(`Check ${its} engine, and port 2377 between it and the other managers`)]
    case 'manager-down': {
      const demotion = { kind: 'demote', nodeId, name } as const
      if (finding.vote === 'kept') return [manualRemedy(`Check docker info and the engine's log on ${it}`)]
      if (finding.vote === 'lost')
        return [operationRemedy(`Demote ${it}: its machine joined again as another node`, demotion, cluster)]
      if (subject.detail !== undefined) return remediesForMaintainedNode(nodeId, its, subject.detail)
      return [manualRemedy(`Start ${its} machine`), ...remediesForDeadManager({ nodeId, name }, it, cluster)]
    }
    case 'agent-stuck':
      return [restartRemedy(`Restart the engine on ${name}`, { nodeId, name }, cluster)]
    case 'short':
      return finding.lastTask === null
        ? [showTasks('Check what is blocking it')]
        : [
            ...remediesForEndedTask(finding.lastTask, finding.spec, cluster),
            ...(finding.lastTask.error === '' ? [] : [showTasks('Check what failed')]),
          ]
    case 'pending': {
      const entry = cluster.serviceById.get(serviceId)
      const slot = entry?.slots.find(other => other.name === name)
      const remedies = entry === undefined || slot === undefined ? [] : remediesForPendingSlot(slot, entry, cluster)
      return [showTasks('Check what is blocking it'), ...remedies]
    }
    case 'network-fault':
    case 'recovered':
    case 'agent-was-stuck':
      return []
    case 'update-rolled-back':
      return [showTasks('Check what failed')]
    case 'run-overdue':
      return [operationRemedy('Start it now', { kind: 'force-update', serviceId, name: finding.service }, cluster)]
    case 'invalid-label':
      return [manualRemedy('Set the label to true or false, or remove it')]
    case 'mixed-versions':
      return [remedyForOldVersion(finding, subject, cluster)]
    case 'short-history': {
      const raise = { kind: 'set-history-limit', limit: DEFAULT_HISTORY_LIMIT, name } as const
      return [manualRemedy(`Raise it with :history-limit ${raise.limit}`, formatDockerCommand(raise, cluster), raise)]
    }
    case 'no-node': {
      if (finding.hasMatchingNodes) return [manualRemedy('Start or activate a node that meets its constraints')]
      const service = cluster.serviceById.get(serviceId)?.service
      return service !== undefined && needsLabel(service)
        ? [manualRemedy('Give a node the label that the service needs, or correct its constraints')]
        : [manualRemedy('Add a node that meets its constraints, or correct them')]
    }
    case 'stuck-task':
      return [
        ...remediesForStuckTask(finding.task, finding.spec, finding.node, cluster),
        showTasks('Check what is blocking it'),
      ]
    case 'crash-loop':
      return [...remediesForFailure(finding.task, finding.spec, cluster), showTasks('Check what failed')]
    case 'data-left':
      if (finding.missing.length > 1) return [manualRemedy('Copy the data from the old nodes, or restore a backup')]
      // Only the first command can be run now: the second one would stop the service until its old node is back.
      return listDataRecoverySteps(finding.missing[0], cluster).map((step, index) =>
        index === 0 || step.command === ''
          ? step
          : { ...step, instruction: `${step.instruction}: ${step.command}`, command: '' },
      )
    case 'node-down':
      if (subject.detail !== undefined) return remediesForMaintainedNode(nodeId, its, subject.detail)
      return remediesForOldAddress(cluster) ?? remediesForDownNode(subject, { it, its }, cluster)
    case 'single-manager':
    case 'no-tolerance':
    case 'even-managers':
    case 'too-many-managers':
      return remediesForOldAddress(cluster) ?? remediesForManagers(cluster)
    case 'one-zone':
      return remediesForZone(finding.zone, cluster)
    case 'no-raft-member':
      return remediesForUnjoined(finding, { nodeId, name }, { it, its }, cluster)
    case 'still-raft-member':
      return remediesForDemoted(finding, { nodeId, name }, { it, its }, cluster)
    case 'node-flapping':
      return [
        manualRemedy(`On ${it}, look for missed heartbeats and restarts`, 'journalctl --unit docker --since -30min'),
        manualRemedy(`Check ${its} memory and CPU, and port 2377 between it and the managers`),
      ]
    case 'engine-restarted':
      return [manualRemedy(`On ${it}, see why it stopped`, 'journalctl --unit docker --since -30min')]
    case 'stop-overdue': {
      const slot = cluster.serviceById.get(serviceId)?.slots.find(other => other.name === name)
      return slot === undefined
        ? []
        : listOverdueStops(slot, cluster).flatMap(task => remediesForOverdueStop(task, cluster))
    }
    case 'duplicate-task':
      return [
        showTasks('Check which tasks run'),
        operationRemedy(
          'Force an update, which leaves one task in each slot',
          { kind: 'force-update', serviceId, name: finding.service },
          cluster,
        ),
      ]
    case 'node-unready':
      return [manualRemedy(`Check ${its} engine, and port 2377 between it and the managers`)]
    case 'update-paused':
    case 'update-stalled':
    case 'update-blocked':
    case 'no-spare-node':
    case 'all-on-one-node':
    case 'mixed-digests':
    case 'moved-tag':
    case 'single-replica': {
      const service = cluster.serviceById.get(serviceId)
      return service === undefined ? [] : remediesForService(finding, service, cluster)
    }
    case 'unreserved-on-manager':
      return remediesForManagerWorkloads(nodeId, finding.services.get(nodeId) ?? [], cluster)
    case 'dead-counted': {
      const isInMaintenance = cluster.nodes.some(
        ({ node, name: n }) => finding.downNodes.includes(n) && readLock(node) !== null,
      )
      const hasRejoined = cluster.nodes.every(
        ({ node, name: n }) => !finding.downNodes.includes(n) || findRejoinedNode(node.id, cluster) !== null,
      )
      const usual = isInMaintenance ? 'Start the machine' : 'Bring the node back, or remove it'
      const words = hasRejoined ? 'Remove the old entry' : usual
      return remediesForOldAddress(cluster) ?? [manualRemedy(`${words}: its tasks then no longer count`)]
    }
    case 'removed-counted':
      return [manualRemedy(`Ignore it, or remove ${it} and create it again: the new service counts right`)]
    case 'dead-double': {
      const newNode = findRejoinedNode(nodeId, cluster)
      const address = cluster.nodeById.get(nodeId)?.node.address
      const words =
        newNode === null || newNode.node.address === address
          ? `Remove ${it}`
          : `Remove ${it} if its machine is now ${newNode.name} at ${newNode.node.address}`
      return [operationRemedy(words, { kind: 'remove-node', nodeId, name, isForced: false }, cluster)]
    }
    case 'node-drained': {
      const activation = { kind: 'activate', nodeId, name } as const
      if (subject.detail !== undefined) {
        return [
          continueMaintenance(nodeId),
          operationRemedy(`Activate ${it} if ${subject.detail} has finished`, activation, cluster),
        ]
      }
      const isManager = cluster.nodeById.get(nodeId)?.node.role === 'manager'
      return [
        operationRemedy(
          isManager ? `Activate ${it}, unless it should only manage the swarm` : `Activate ${it}`,
          activation,
          cluster,
        ),
      ]
    }
    case 'node-paused':
      return [operationRemedy(`Activate ${it}`, { kind: 'activate', nodeId, name }, cluster)]
    case 'idle-node':
      return [
        {
          ...viewRemedy('rebalance', 'See which services would move, and move them, with :rebalance'),
          action: { kind: 'rebalance' },
        },
      ]
    case 'drained-with-tasks':
      return [viewRemedy('open', 'Check which tasks', formatNodeCommand(['ps'], [nodeId], cluster))]
    case 'mixed-engines':
      return remediesForEngineVersion({ nodeId, name }, subject.detail ?? '', finding.usualVersion)
    case 'few-addresses':
      return remediesForNetwork(subject)
    case 'subnet-overlap':
      return [manualRemedy('Replace the network with one whose --subnet is unused on all nodes')]
    case 'mixed-encryption':
      return [
        manualRemedy('Update these nodes to Docker 29.2.1 or later'),
        manualRemedy('Then test it with :check-network --traffic'),
      ]
    default:
      return assertNever(finding)
  }
}

/** Advises to continue the rotation, unless a service fails with the new version. */
function remedyForOldVersion(
  { newVersion, renewed }: FindingOf<'mixed-versions'>,
  { detail }: Subject,
  cluster: Cluster,
): Proposal {
  const failing = cluster.services.find(
    entry => renewed.includes(entry.service.name) && isServiceFailing(entry, cluster),
  )
  return manualRemedy(
    failing === undefined
      ? `Continue with :rotate ${detail} FILE, where FILE has the content of ${newVersion}`
      : `First find out why ${failing.service.name} fails with ${newVersion}`,
  )
}

const continueMaintenance = (nodeId: string): Proposal => ({
  ...viewRemedy('maintenance', 'Continue its maintenance'),
  action: { kind: 'maintenance', nodeId },
})

const remediesForMaintainedNode = (nodeId: string, its: string, operator: string): readonly Proposal[] => [
  continueMaintenance(nodeId),
  manualRemedy(`Start ${its} machine if ${operator} has finished`),
]

/** The user has to replace the words in capitals in these commands. */
const remediesForNetwork = (subject: Subject): readonly Proposal[] =>
  subject.kind === 'network' && subject.isIngress
    ? [
        manualRemedy('Publish ports in host mode, or stop tasks that are not needed'),
        manualRemedy(
          'Or replace the ingress network with a larger one; until then, no service can publish ports through it',
        ),
      ]
    : [
        manualRemedy('Create a larger network: docker network create --driver overlay --subnet ADDRESS/22 NEW'),
        manualRemedy(
          `Move services to it, and read the plan first: :plan ${formatShellCommand(['docker', 'service', 'update', '--network-add', 'NEW', '--network-rm', subject.name])} SERVICE`,
        ),
        manualRemedy('Or stop tasks that are not needed'),
      ]

const formatManagerCount = (count: number): string => (count > 1 ? String(count) : 'one')

const serviceIdOf = (subject: Subject): string =>
  subject.kind === 'service' ? subject.id : subject.kind === 'slot' ? subject.serviceId : ''
