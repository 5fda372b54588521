import { assertNever } from '../../basics/assert-never.ts'
import type { Cluster } from '../../swarm/cluster/cluster.ts'
import { ENABLE_MEMORY_CGROUP } from '../../swarm/cluster/memory-cgroup.ts'
import { needsLabel } from '../../swarm/cluster/placement.ts'
import { isServiceFailing } from '../../swarm/cluster/update-condition.ts'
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
  activationRemedy,
  manualRemedy,
  newNodeRemedy,
  operationRemedy,
  type Proposal,
  pruneRemedy,
  type Remedy,
  restartRemedy,
  returnRemedy,
  viewRemedy,
} from './remedy.ts'

/** Returns the remedies for one subject of a finding, the most likely ones first. Names in commands are quoted. */
export function findRemedies(finding: Finding, subject: Subject, cluster: Cluster): readonly Remedy[] {
  const proposals = [...remediesForAutolock(finding, subject, cluster), ...proposeRemedies(finding, subject, cluster)]
  const service = cluster.serviceById.get(serviceIdOf(subject))
  return guardRemedies(proposals, cluster, { service, isTip: finding.severity === 'advice' })
}

function proposeRemedies(finding: Finding, subject: Subject, cluster: Cluster): readonly Proposal[] {
  const { name } = subject
  const { it, its } = finding.subjects.length > 1 ? { it: 'it', its: 'its' } : { it: name, its: `${name}'s` }
  const nodeId = subject.kind === 'node' ? subject.id : ''
  const serviceId = serviceIdOf(subject)
  const nodeWord = finding.subjects.length > 1 ? 'NODE' : name
  const restart = (words: string): Proposal => restartRemedy(words, { nodeId, name }, cluster, nodeWord)
  const showTasks = (words: string): Proposal =>
    viewRemedy('look', 'why', words, formatServiceCommand(['ps', '--no-trunc'], serviceId, cluster))
  switch (finding.kind) {
    case 'quorum-lost':
      return [
        manualRemedy(
          'bring-back',
          `Bring back ${formatManagerCount(finding.majority - finding.reachable)} of the missing managers`,
        ),
      ]
    case 'low-disk':
      return [
        pruneRemedy(`Delete ${its} unused images with :prune ${nodeWord}`, nodeId),
        manualRemedy('look', `On ${it}, see what else takes the space`, 'docker system df --verbose'),
      ]
    case 'unused-images':
      return [pruneRemedy(`Delete them with :prune ${nodeWord}`, nodeId)]
    case 'clock-off':
      return [manualRemedy('other', `On ${it}, turn on time synchronisation`, 'sudo timedatectl set-ntp true')]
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
        manualRemedy('bring-back', `Give ${name} its old address again; it can keep ${finding.own} as well`),
        rejoinRemedy(nodeId, name, cluster),
      ]
    case 'manager-unreachable':
      return [manualRemedy('look', `Check ${its} engine, and port 2377 between it and the other managers`)]
    case 'manager-down': {
      const demotion = { kind: 'demote', nodeId, name } as const
      if (finding.vote === 'kept') return [manualRemedy('look', `Check docker info and the engine's log on ${it}`)]
      if (finding.vote === 'lost')
        return [operationRemedy('other', `Demote ${it}: its machine joined again as another node`, demotion, cluster)]
      if (subject.detail !== undefined) return remediesForMaintainedNode(nodeId, its, subject.detail)
      return [returnRemedy(`Start ${its} machine`, nodeId), ...remediesForDeadManager({ nodeId, name }, it, cluster)]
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
      return [
        operationRemedy('other', 'Start it now', { kind: 'force-update', serviceId, name: finding.service }, cluster),
      ]
    case 'invalid-label':
      return [manualRemedy('other', 'Set the label to true or false, or remove it')]
    case 'mixed-versions':
      return [remedyForOldVersion(finding, subject, cluster)]
    case 'short-history': {
      const raise = { kind: 'set-history-limit', limit: DEFAULT_HISTORY_LIMIT, name } as const
      return [
        manualRemedy(
          'other',
          `Raise it with :history-limit ${raise.limit}`,
          formatDockerCommand(raise, cluster),
          raise,
        ),
      ]
    }
    case 'no-node': {
      if (finding.hasMatchingNodes)
        return [
          manualRemedy('bring-back', 'Start a node that meets its constraints, or activate it if its work is finished'),
        ]
      const service = cluster.serviceById.get(serviceId)?.service
      return service !== undefined && needsLabel(service)
        ? [
            newNodeRemedy(
              'Give a node the label that the service needs, or correct its constraints',
              service.constraints,
            ),
          ]
        : [newNodeRemedy('Add a node that meets its constraints, or correct them', service?.constraints ?? [])]
    }
    case 'stuck-task':
      return [
        ...remediesForStuckTask(finding.task, finding.spec, finding.node, cluster),
        showTasks('Check what is blocking it'),
      ]
    case 'crash-loop':
      return [...remediesForFailure(finding.task, finding.spec, cluster), showTasks('Check what failed')]
    case 'data-left':
      if (finding.missing.length > 1) return [manualRemedy('look', 'Check that these replicas have their data')]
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
        manualRemedy(
          'look',
          `On ${it}, look for missed heartbeats and restarts`,
          'journalctl --unit docker --since -30min',
        ),
        manualRemedy('look', `Check ${its} memory and CPU, and port 2377 between it and the managers`),
      ]
    case 'engine-restarted':
      return [manualRemedy('look', `On ${it}, see why it stopped`, 'journalctl --unit docker --since -30min')]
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
          'other',
          'Force an update, which leaves one task in each slot',
          { kind: 'force-update', serviceId, name: finding.service },
          cluster,
        ),
      ]
    case 'node-unready':
      return [manualRemedy('look', `Check ${its} engine, and port 2377 between it and the managers`)]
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
      const hasRejoined = cluster.nodes.every(
        ({ node, name: n }) => !finding.downNodes.includes(n) || findRejoinedNode(node.id, cluster) !== null,
      )
      const words = hasRejoined ? 'Remove the old entry' : 'Bring the node back'
      return (
        remediesForOldAddress(cluster) ?? [
          manualRemedy(hasRejoined ? 'other' : 'bring-back', `${words}: its tasks then no longer count`),
        ]
      )
    }
    case 'removed-counted':
      return [manualRemedy('look', 'Ignore it: only the count is wrong')]
    case 'dead-double': {
      const newNode = findRejoinedNode(nodeId, cluster)
      const address = cluster.nodeById.get(nodeId)?.node.address
      const words =
        newNode === null || newNode.node.address === address
          ? `Remove ${it}`
          : `Remove ${it} if its machine is now ${newNode.name} at ${newNode.node.address}`
      return [operationRemedy('other', words, { kind: 'remove-node', nodeId, name, isForced: false }, cluster)]
    }
    case 'node-drained':
    case 'node-paused': {
      const entry = cluster.nodeById.get(nodeId)
      if (entry === undefined) return []
      return [readLock(entry.node) === null ? activationRemedy(entry, cluster, it) : continueMaintenance(nodeId)]
    }
    case 'idle-node':
      return [
        {
          ...viewRemedy('other', 'rebalance', 'See which services would move, and move them, with :rebalance'),
          action: { kind: 'rebalance' },
        },
      ]
    case 'drained-with-tasks':
      return [viewRemedy('look', 'open', 'Check which tasks', formatNodeCommand(['ps'], [nodeId], cluster))]
    case 'mixed-engines':
      return remediesForEngineVersion({ nodeId, name }, subject.detail ?? '', finding.usualVersion)
    case 'few-addresses':
      return remediesForNetwork(subject)
    case 'subnet-overlap':
      return [
        manualRemedy(
          'other',
          'Move its services to a network with the same options, whose --subnet is unused on all nodes',
        ),
      ]
    case 'mixed-encryption':
      return [
        manualRemedy('other', 'Update these nodes to Docker 29.2.1 or later, one after another (use :maintenance)'),
        manualRemedy('look', 'Then test it with :check-network --traffic'),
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
  return failing === undefined
    ? manualRemedy('other', `Continue with :rotate ${detail} FILE, where FILE has the content of ${newVersion}`)
    : manualRemedy('look', `First find out why ${failing.service.name} fails with ${newVersion}`)
}

const continueMaintenance = (nodeId: string): Proposal => ({
  ...viewRemedy('bring-back', 'maintenance', 'Continue its maintenance'),
  action: { kind: 'maintenance', nodeId },
})

const remediesForMaintainedNode = (nodeId: string, its: string, operator: string): readonly Proposal[] => [
  continueMaintenance(nodeId),
  returnRemedy(`Start ${its} machine if ${operator} has finished`, nodeId),
]

/** The user has to replace the words in capitals in these commands. */
const remediesForNetwork = (subject: Subject): readonly Proposal[] =>
  subject.kind === 'network' && subject.isIngress
    ? [
        manualRemedy('other', 'Scale down services that are not needed'),
        manualRemedy(
          'other',
          'Or replace the ingress network with a larger one; until then, no service can publish ports through it',
        ),
      ]
    : [
        manualRemedy(
          'other',
          'Create a larger network with the same options: docker network create --driver overlay --subnet ADDRESS/22 NEW',
        ),
        manualRemedy(
          'other',
          `Add all its services to it before any leaves the old one. Read the plan first: :plan docker service update --network-add NEW SERVICE`,
        ),
        manualRemedy('other', 'Or scale down services that are not needed'),
      ]

const formatManagerCount = (count: number): string => (count > 1 ? String(count) : 'one')

const serviceIdOf = (subject: Subject): string =>
  subject.kind === 'service' ? subject.id : subject.kind === 'slot' ? subject.serviceId : ''
