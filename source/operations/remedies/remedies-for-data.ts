import { assertNever } from '../../basics/assert-never.ts'
import { formatList, formatNames } from '../../basics/name-lists.ts'
import { formatShellCommand } from '../../basics/shell-command.ts'
import type { Cluster, ClusterService } from '../../swarm/cluster/cluster.ts'
import {
  findPersistentMounts,
  formatMountName,
  isOnlyCache,
  type MissingData,
} from '../../swarm/cluster/data/local-data.ts'
import { findTaskFolder } from '../../swarm/cluster/data/store-data.ts'
import { isWorkerEntry } from '../../swarm/cluster/placement/node-bindings.ts'
import { findRejoinedNode } from '../../swarm/doctor/check-nodes.ts'
import type { Mount } from '../../swarm/snapshot/mount.ts'
import { ALSO_AT_SOURCE } from '../data/new-placement.ts'
import { findUnsafeSettings, findVolumeTarget } from '../data/unsafe-databases.ts'
import { listReturnSteps, manualRemedy, type Proposal, tieRemedy, updateRemedy } from './remedy.ts'

/** Lists the steps that bring a service back to its home, the node with its data. If that is uncertain, the user has to find it. */
export function listDataRecoverySteps(missing: MissingData, cluster: Cluster): readonly Proposal[] {
  const { entry, evidence, dataNode } = missing
  const { service } = entry
  const { node, name } = dataNode
  if (entry.desired !== 1) return [manualRemedy('look', 'Check that this replica has its data')]
  const hasRejoined = findRejoinedNode(node.id, cluster) !== null
  const wantsManager = node.role === 'manager'
  const isRoleChanging = isWorkerEntry(dataNode) ? wantsManager : !wantsManager
  // With its new ID or role, the node may not meet the constraints.
  if (evidence !== 'home' || hasRejoined || isRoleChanging) return listComparisonSteps(missing)
  const preparation = listReturnSteps(dataNode, cluster)
  const words = `${preparation.length === 0 ? 'Limit' : 'Then limit'} ${service.name} to ${name}${isOnlyCache(missing) ? ' if this data matters' : ''}; it leaves what it has written on ${missing.currentNodeName}`
  const tie = tieRemedy(words, service, { nodeId: node.id, tasks: 'moved-to-data' }, cluster)
  // The tie has no action before the node is back, because the constraint would stop the service.
  return [...preparation, preparation.length === 0 ? tie : { ...tie, action: undefined }]
}

export function remedyForUncheckedVolumes({ mounts, currentNodeName }: MissingData): Proposal {
  const names = mounts.map(formatMountName)
  const instruction = `On ${currentNodeName}, check the driver and the options of ${formatNames(names)}`
  return manualRemedy('look', instruction, formatShellCommand(['docker', 'volume', 'inspect'], names))
}

function listComparisonSteps(missing: MissingData): readonly Proposal[] {
  const { entry, mounts, nodeNames } = missing
  const condition = isOnlyCache(missing) ? ', if this data matters' : ''
  const differsByNode = findPersistentMounts(entry).some(({ isPerNode }) => isPerNode)
  return [
    manualRemedy(
      'look',
      `On ${formatList(nodeNames)}, compare the size of ${formatNames(mounts.map(formatMountName))}`,
      differsByNode ? '' : formatSizeCommand(mounts),
    ),
    manualRemedy(
      'tie',
      `Then limit ${entry.service.name} to the node with the right data, once that node can run it${condition}`,
    ),
  ]
}

/** Prints the sizes of the volumes, or else of the paths. `''` for a template that is not filled in. */
function formatSizeCommand(mounts: readonly Mount[]): string {
  const measure = ['sudo', 'du', '-sh']
  const sources = mounts.map(({ source }) => source)
  const volumes = mounts.flatMap(({ type, source }) => (type === 'volume' ? source : []))
  if (sources.some(source => source.includes('{{'))) return ''
  if (volumes.length === 0) return formatShellCommand(measure, sources)
  const findFolders = formatShellCommand(['docker', 'volume', 'inspect', '-f', '{{.Mountpoint}}'], volumes)
  return `${findFolders} | xargs ${formatShellCommand(measure)}`
}

export const SAVE_DATA = 'Save its data from the running task'

/** Only the order of updates can change without a new task, so only that fix has a command. */
export function remediesForUnsafeDatabase(entry: ClusterService, cluster: Cluster): readonly Proposal[] {
  const { service } = entry
  return findUnsafeSettings(entry, cluster).map(setting => {
    switch (setting) {
      case 'no-volume':
        return manualRemedy('other', `${SAVE_DATA}, then give it a named volume at ${findVolumeTarget(service)}`)
      case 'no-hostname': {
        const hostname = findTaskFolder(entry)?.hostname ?? null
        const keep = `Give it the hostname ${hostname}, which names its data folder now, ${ALSO_AT_SOURCE}`
        return manualRemedy('other', hostname === null ? `${SAVE_DATA}, then give it a fixed hostname` : keep)
      }
      case 'start-first': {
        const update = { flags: ['--update-order', 'stop-first'], tasks: 'kept' } as const
        return updateRemedy('other', `Stop the old task first, ${ALSO_AT_SOURCE}`, service, update, cluster)
      }
      default:
        return assertNever(setting)
    }
  })
}
