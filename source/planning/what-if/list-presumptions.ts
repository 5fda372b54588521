import { formatList } from '../../basics/name-lists.ts'
import { formatCount } from '../../basics/text.ts'
import { listWorkingNodes } from '../../operations/what-if/outage.ts'
import type { WhatIfCase, WhatIfRequest } from '../../operations/what-if/what-if-case.ts'
import type { Cluster, ClusterService } from '../../swarm/cluster/cluster.ts'
import { ACCEPT_RISK_LABEL, readAcceptance } from '../../swarm/cluster/data/accepted-risk.ts'
import { hasUnfinishedUpdate } from '../../swarm/cluster/updates/update-progress.ts'
import type { Baseline } from './baseline.ts'

/** The facts that the copy cannot have, and the objects that it leaves out. Untrusted sentences without a full stop. */
export function listPresumptions(
  { cluster, tasksByService, failingTasksByService, reconnectingIds }: Baseline,
  { outages, memoryByTask }: WhatIfRequest,
  cases: readonly WhatIfCase[],
): readonly string[] {
  // The loss of the only node needs no simulation.
  if (cluster.nodes.length === 1) return explainIgnoredLabels(cluster)
  const nameServices = (isMeant: (entry: ClusterService) => boolean): readonly string[] =>
    cluster.services.filter(isMeant).map(({ service }) => service.name)
  const working = new Set(listWorkingNodes(cluster))
  const lacksZones = outages.length > 1 && outages.every(({ kind }) => kind === 'node')
  return [
    ...explainIgnoredLabels(cluster),
    'Images need no time to pull, and new tasks start like the present ones',
    'No service depends on another one',
    explainMeasurements(cluster, memoryByTask),
    ...withNames(
      'New tasks get the spec of an unfinished update',
      nameServices(({ service }) => hasUnfinishedUpdate(service)),
    ),
    ...withNames(
      'The mounted paths exist on every node',
      nameServices(
        ({ service }) =>
          service.mode.kind === 'replicated' &&
          service.mounts.some(({ dataAfterMove }) => dataAfterMove === 'files' || dataAfterMove === 'path'),
      ),
    ),
    ...withNames(
      'The task history shows all used restart attempts',
      nameServices(({ kind, service }) => kind === 'server' && service.settings.restart.maxAttempts > 0),
    ),
    ...withNames(
      'Services that are meant to end are left out',
      nameServices(({ kind }) => kind !== 'server'),
    ),
    ...withNames(
      'Services that are down or failing now are left out',
      nameServices(({ kind, desired, service }) => kind === 'server' && desired > 0 && !tasksByService.has(service.id)),
    ),
    ...withNames(
      'The downtime of services that fail by themselves is not predicted',
      nameServices(({ service: { id } }) => tasksByService.has(id) && failingTasksByService.has(id)),
    ),
    ...withNames(
      'Nodes that are reconnecting, as after an election, are up',
      [...working].flatMap(({ node, name }) => (reconnectingIds.includes(node.id) ? name : [])),
    ),
    ...withNames(
      'Managers that are Ready but unreachable run their tasks, although they may be down',
      [...working].flatMap(({ node, name }) => (node.manager?.reachability === 'unreachable' ? name : [])),
    ),
    ...withNames(
      'Nodes that are down or unreachable now stay so',
      cluster.nodes.flatMap(entry => (working.has(entry) ? [] : entry.name)),
    ),
    ...(lacksZones ? ['No zone fails: no label such as zone=a divides the nodes'] : []),
    ...explainSampling(cases),
  ]
}

const withNames = (text: string, names: readonly string[]): readonly string[] =>
  names.length === 0 ? [] : [`${text}: ${formatList(names)}`]

function explainMeasurements({ nodes }: Cluster, memoryByTask: WhatIfRequest['memoryByTask']): string {
  const busy = nodes.filter(({ running }) => running > 0)
  const { length } = busy.filter(({ tasks }) => tasks.some(({ id }) => memoryByTask.has(id)))
  if (length === 0) return 'Only reservations count: the memory in use was not measured'
  const rest = length < busy.length ? "; other tasks have their service's mean, or none" : ''
  return `Tasks use as much memory as measured on ${length} of ${formatCount(busy.length, 'node')} with tasks${rest}`
}

function explainIgnoredLabels({ nodes, services }: Cluster): readonly string[] {
  const ofServices = services.map(({ service: { name, labels, settings } }) => ({
    name,
    labels,
    misplaced: settings.containerLabels,
  }))
  const ofNodes = nodes.map(({ name, node }) => ({ name, labels: node.labels, misplaced: node.engineLabels }))
  const nameMisplaced = (all: typeof ofNodes): readonly string[] =>
    all.flatMap(({ name, labels, misplaced }) =>
      readAcceptance(misplaced) !== 'false' && readAcceptance(labels) !== 'true' ? name : [],
    )
  const ignored = `The label ${ACCEPT_RISK_LABEL} is ignored`
  return [
    ...withNames(`${ignored} on containers, so move it from labels to deploy.labels`, nameMisplaced(ofServices)),
    ...withNames(`${ignored} on engines, so set it with docker node update`, nameMisplaced(ofNodes)),
    ...withNames(
      `${ignored} unless it is true or false`,
      [...ofServices, ...ofNodes].flatMap(({ name, labels }) =>
        ['true', 'false'].includes(readAcceptance(labels)) ? [] : name,
      ),
    ),
  ]
}

function explainSampling(cases: readonly WhatIfCase[]): readonly string[] {
  const shared = cases.filter(({ sampledFrom }) => sampledFrom.length > 0)
  const { size } = new Set(shared.flatMap(({ sampledFrom }) => sampledFrom))
  return size === 0 ? [] : [`${size} sampled nodes stand for ${shared.length} more with equal role, labels and size`]
}
