import { assertNever } from '../../basics/assert-never.ts'
import type { Cluster } from '../../swarm/cluster/cluster.ts'
import { ACCEPT_RISK_LABEL } from '../../swarm/cluster/data/accepted-risk.ts'
import { ENABLE_MEMORY_CGROUP } from '../../swarm/cluster/engines/memory-cgroup.ts'
import { needsLabel } from '../../swarm/cluster/placement/placement.ts'
import { isServiceFailing } from '../../swarm/cluster/updates/update-condition.ts'
import { listOverdueStops } from '../../swarm/doctor/check-extra-tasks.ts'
import { findRejoinedNode } from '../../swarm/doctor/check-nodes.ts'
import type { Finding, FindingOf } from '../../swarm/doctor/finding.ts'
import { findServiceId, type Subject } from '../../swarm/doctor/subject.ts'
import { DEFAULT_HISTORY_LIMIT } from '../../swarm/rules/history-limit.ts'
import { formatNodeCommand, formatServiceCommand } from '../changes/docker-command.ts'
import { OWN_FOLDER } from '../data/shared-writes.ts'
import { readLock } from '../maintenance/lock.ts'
import { formatDockerCommand } from '../operation.ts'
import { guardRemedies } from './guard-remedies.ts'
import { correctUnknownKey, followRenamedNode } from './remedies-for-constraint.ts'
import { listDataRecoverySteps, remediesForUnsafeDatabase, remedyForUncheckedVolumes } from './remedies-for-data.ts'
import { remediesForEndedTask, remediesForFailure, remediesForStuckTask } from './remedies-for-failure.ts'
import {
  remediesForDeadManager,
  remediesForDemoted,
  remediesForManagers,
  remediesForUnjoined,
  remediesForZone,
} from './remedies-for-managers.ts'
import {
  CHECK_RUNNING_MACHINE,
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
import { addRollback, remediesForPendingSlot } from './remedies-for-pending.ts'
import { remediesForService } from './remedies-for-service.ts'
import { remediesForStoppedUpdate } from './remedies-for-update.ts'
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

/**
 * Returns the remedies for one subject of a finding, the most likely ones first. The `remediesFor…` functions make proposals,
 * and `guardRemedies` drops the harmful ones and adds the risks. Names in shell commands are quoted.
 */
export function findRemedies(finding: Finding, subject: Subject, cluster: Cluster): readonly Remedy[] {
  const proposals = [...remediesForAutolock(finding, subject, cluster), ...proposeRemedies(finding, subject, cluster)]
  const service = cluster.serviceById.get(findServiceId(subject))
  return guardRemedies(proposals, cluster, { service, isTip: finding.severity === 'advice' })
}

function proposeRemedies(finding: Finding, subject: Subject, cluster: Cluster): readonly Proposal[] {
  const { name } = subject
  // Several subjects get the same words, without their names, so that `mergeRemedies` shows each instruction once.
  const hasSeveralSubjects = finding.subjects.length > 1
  const { it, its } = hasSeveralSubjects ? { it: 'it', its: 'its' } : { it: name, its: `${name}'s` }
  const nodeArgument = hasSeveralSubjects ? 'NODE' : name
  const nodeId = subject.kind === 'node' ? subject.id : ''
  const serviceId = findServiceId(subject)
  const entry = cluster.serviceById.get(serviceId)
  const showTasks = (words: string): Proposal =>
    viewRemedy('look', 'why', words, formatServiceCommand(['ps', '--no-trunc'], serviceId, cluster))
  const forceUpdate = (words: string, serviceName: string): Proposal =>
    operationRemedy('other', words, { kind: 'force-update', serviceId, name: serviceName }, cluster)
  switch (finding.kind) {
    case 'quorum-lost': {
      const needed = finding.majority - finding.reachable
      return [manualRemedy('bring-back', `Bring back ${needed > 1 ? needed : 'one'} of the missing managers`)]
    }
    case 'low-disk':
      return [
        pruneRemedy(`Delete ${its} unused images with :prune ${nodeArgument}`, nodeId),
        manualRemedy('look', `On ${it}, see what else takes the space`, 'docker system df --verbose'),
      ]
    case 'unused-images':
      return [pruneRemedy(`Delete them with :prune ${nodeArgument}`, nodeId)]
    case 'clock-off':
      return [manualRemedy('other', `On ${it}, turn on time synchronisation`, 'sudo timedatectl set-ntp true')]
    case 'root-ends':
      return remediesForRootCertificate(cluster)
    case 'rotation-waits':
      return remediesForRotation(nodeId, name, { it, its }, cluster)
    case 'no-memory-cgroup':
      return [restartRemedy(`On ${it}, ${ENABLE_MEMORY_CGROUP}`, { nodeId, name }, cluster, nodeArgument)]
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
      // The manager still votes, so only its agent is down.
      if (finding.vote === 'kept') return [manualRemedy('look', `Check docker info and the engine's log on ${it}`)]
      if (finding.vote === 'lost')
        return [operationRemedy('other', `Demote ${it}: its machine joined again as another node`, demotion, cluster)]
      const maintainedBy = subject.detail
      if (maintainedBy !== undefined) return remediesForMaintainedNode(nodeId, its, maintainedBy)
      return [
        returnRemedy(`Start ${its} machine`, nodeId),
        CHECK_RUNNING_MACHINE,
        ...remediesForDeadManager({ nodeId, name }, it, cluster),
      ]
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
      return [forceUpdate('Start it now', finding.service)]
    case 'shared-data':
      return [
        manualRemedy('other', 'Stop all but one of them. Then check the data, or restore a backup'),
        manualRemedy('other', `If you need them all, give each ${OWN_FOLDER}`),
      ]
    case 'unsafe-database':
      return entry === undefined ? [] : remediesForUnsafeDatabase(entry, cluster)
    case 'shared-name':
      return [
        manualRemedy(
          'other',
          'Give each stack its own network for its database and the clients. Then take the databases off the shared one',
        ),
      ]
    case 'invalid-label':
      return [manualRemedy('other', 'Set the label to true or false, or remove it')]
    case 'mixed-versions':
      return [remedyForOldVersion(finding, subject, cluster)]
    case 'short-history': {
      const raise = { kind: 'set-history-limit', limit: DEFAULT_HISTORY_LIMIT, name } as const
      const command = formatDockerCommand(raise, cluster)
      return [manualRemedy('other', `Raise it with :history-limit ${raise.limit}`, command, raise)]
    }
    case 'no-node': {
      if (finding.hasMatchingNodes)
        return [
          manualRemedy('bring-back', 'Start a node that meets its constraints, or activate it if its work is finished'),
        ]
      if (entry === undefined) return []
      const renamed = followRenamedNode(entry, cluster)
      if (renamed !== null) return [renamed]
      const words = needsLabel(entry.service)
        ? 'Give a node the label that the service needs, or correct its constraints'
        : 'Add a node that meets its constraints, or correct them'
      const [fix = newNodeRemedy(words, entry.service.constraints)] = correctUnknownKey(entry.service, cluster)
      return addRollback([fix], entry, cluster)
    }
    case 'stuck-task':
      return [
        ...remediesForStuckTask(finding.task, finding.spec, finding.node, cluster),
        showTasks('Check what is blocking it'),
      ]
    case 'crash-loop':
      return [...remediesForFailure(finding.task, finding.spec, cluster), showTasks('Check what failed')]
    case 'data-left':
      return remediesForLeftData(finding, cluster)
    case 'unchecked-volume':
      return [remedyForUncheckedVolumes(finding.moved)]
    case 'node-down': {
      const maintainedBy = subject.detail
      if (maintainedBy !== undefined) return remediesForMaintainedNode(nodeId, its, maintainedBy)
      return unlessOwnAddressIsOld(remediesForDownNode(subject, { it, its }, cluster), cluster)
    }
    case 'single-manager':
    case 'no-tolerance':
    case 'even-managers':
    case 'too-many-managers':
      return unlessOwnAddressIsOld(remediesForManagers(cluster), cluster)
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
      const slot = entry?.slots.find(other => other.name === name)
      return slot === undefined
        ? []
        : listOverdueStops(slot, cluster).flatMap(task => remediesForOverdueStop(task, cluster))
    }
    case 'duplicate-task':
      return [
        showTasks('Check which tasks run'),
        forceUpdate('Force an update, which leaves one task in each slot', finding.service),
      ]
    case 'node-unready':
      return [manualRemedy('look', `Check ${its} engine, and port 2377 between it and the managers`)]
    case 'update-paused':
      // The finding about the failing tasks has their fixes.
      return entry === undefined ? [] : remediesForStoppedUpdate(entry, cluster, [])
    case 'update-stalled':
    case 'update-blocked': {
      if (finding.kind === 'update-stalled' && finding.renewed >= finding.total)
        return [manualRemedy('look', 'Nothing to do: the next update corrects this state')]
      return entry === undefined
        ? []
        : [...remediesForStoppedUpdate(entry, cluster), showTasks('Check what is blocking it')]
    }
    case 'no-spare-node':
    case 'all-on-one-node':
    case 'mixed-digests':
    case 'moved-tag':
    case 'single-replica':
      return entry === undefined ? [] : remediesForService(finding, entry, cluster)
    case 'unreserved-on-manager':
      return remediesForManagerWorkloads(nodeId, finding.services.get(nodeId) ?? [], cluster)
    case 'dead-counted':
      return unlessOwnAddressIsOld([remedyForCountedTasks(finding, cluster)], cluster)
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
      const inactive = cluster.nodeById.get(nodeId)
      if (inactive === undefined) return []
      return [readLock(inactive.node) === null ? activationRemedy(inactive, cluster, it) : continueMaintenance(nodeId)]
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
    case 'mixed-engines': {
      const engineVersion = subject.detail ?? ''
      return remediesForEngineVersion({ nodeId, name }, engineVersion, finding.usualVersion)
    }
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

/** If the connected manager is listed as Down, the other nodes use an old address for it. Its fix then replaces the usual ones. */
const unlessOwnAddressIsOld = (usual: readonly Proposal[], cluster: Cluster): readonly Proposal[] =>
  remediesForOldAddress(cluster) ?? usual

/** Several replicas get no steps: a constraint applies to the whole service, so it can't send each to its own data. */
function remediesForLeftData({ missing, severity }: FindingOf<'data-left'>, cluster: Cluster): readonly Proposal[] {
  if (missing.length > 1) return [manualRemedy('look', 'Check that these replicas have their data')]
  // Only the first step can be run now. A later one adds a constraint, which stops the service until its old node is back.
  const steps = listDataRecoverySteps(missing[0], cluster)
  const accept = manualRemedy('other', `If this data doesn't matter, label the service ${ACCEPT_RISK_LABEL}=true`)
  return [
    ...steps.map((step, index) => (index === 0 ? step : moveCommandIntoText(step))),
    ...(severity === 'advice' ? [] : [accept]),
  ]
}

const moveCommandIntoText = (step: Proposal): Proposal =>
  step.command === '' ? step : { ...step, instruction: `${step.instruction}: ${step.command}`, command: '' }

/** For tasks on down nodes that Docker still counts as running. */
function remedyForCountedTasks({ downNodes }: FindingOf<'dead-counted'>, cluster: Cluster): Proposal {
  const down = cluster.nodes.filter(({ name }) => downNodes.includes(name))
  const haveAllRejoined = down.every(({ node }) => findRejoinedNode(node.id, cluster) !== null)
  return haveAllRejoined
    ? manualRemedy('other', 'Remove the old entry: its tasks then no longer count')
    : manualRemedy('bring-back', 'Bring the node back: its tasks then no longer count')
}

/** Advises to continue the rotation, unless a service fails with the new version. */
function remedyForOldVersion(
  { newVersion, renewed }: FindingOf<'mixed-versions'>,
  { detail: oldVersion }: Subject,
  cluster: Cluster,
): Proposal {
  const failing = cluster.services.find(
    entry => renewed.includes(entry.service.name) && isServiceFailing(entry, cluster),
  )
  return failing === undefined
    ? manualRemedy('other', `Continue with :rotate ${oldVersion} FILE, where FILE has the content of ${newVersion}`)
    : manualRemedy('look', `First find out why ${failing.service.name} fails with ${newVersion}`)
}

const continueMaintenance = (nodeId: string): Proposal => ({
  ...viewRemedy('bring-back', 'maintenance', 'Continue its maintenance'),
  action: { kind: 'maintenance', nodeId },
})

const remediesForMaintainedNode = (nodeId: string, its: string, operator: string): readonly Proposal[] => [
  continueMaintenance(nodeId),
  returnRemedy(`Start ${its} machine if ${operator} has finished`, nodeId),
  { ...CHECK_RUNNING_MACHINE, command: 'journalctl -u docker' },
]

/** Commands with placeholders in capitals stay in the instruction, because they can't be run as they are. */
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
