import { formatNames } from '../../basics/name-lists.ts'
import type { Cluster, ClusterNode, Quorum } from '../../swarm/cluster/cluster.ts'
import { compareEngineVersions } from '../../swarm/cluster/engines/engine-versions.ts'
import { findMember, listMissingManagers, listOldEntries } from '../../swarm/cluster/managers/quorum.ts'
import { type DataEffect, findDataLeftBehind } from '../data/data-effect.ts'
import { explainDataEffect } from '../data/explain-data-effects.ts'
import { explainLock } from '../maintenance/lock.ts'
import { danger, isRisk, type Risk, warning } from '../risks/risk.ts'
import { explainEviction } from './eviction.ts'
import { explainRepeatedJobs } from './new-leader.ts'
import { mayBeRunning, tasksOnNode } from './tasks-on-node.ts'
import { formatTolerance, toleranceWithoutHosts } from './tolerance.ts'

/** A restart of a node's engine or machine, which the user makes there. */
export type EngineRestart = { readonly kind: 'restart-engine'; readonly nodeId: string; readonly name: string }

/** The tasks of the node stop as in a drain, and a manager does not vote for a while. */
export function explainEngineRestart({ nodeId }: EngineRestart, cluster: Cluster): readonly Risk[] {
  const entry = cluster.nodeById.get(nodeId)
  if (entry === undefined) return []
  const jobs = tasksOnNode(entry, cluster).jobs.map(({ service }) => service)
  const names = jobs.map(({ service }) => service.name)
  return [
    ...explainLock(entry),
    ...explainMissingVote(entry, cluster),
    ...explainRepeatedJobs(nodeId, cluster),
    ...explainEviction([entry], cluster, 'restart').filter(isRisk),
    ...explainMissedRestarts(entry, cluster),
    ...explainDataEffect([findDataEffectOfRestart(entry, cluster)], cluster),
    ...(jobs.length === 0 ? [] : [warning('stops-run', jobs, max => `Stops the jobs ${formatNames(names, max)}`)]),
  ]
}

/**
 * An engine that ends before it has removed a stopped container reports its task as Complete. Any engine does so for a task in
 * an overlay network, which takes 2 s longer to stop. Engine 29 often does so for the others too.
 */
function explainMissedRestarts(entry: ClusterNode, cluster: Cluster): readonly Risk[] {
  const endsEarly = compareEngineVersions(entry.node.engineVersion, '29.0.0') >= 0
  const { moving, global } = tasksOnNode(entry, cluster)
  const affected = [...moving, ...global].filter(
    one => mayBeRunning(one) && (endsEarly || one.task.networkIds.length > 0),
  )
  const running = new Set(affected.map(({ service }) => service))
  const services = [...running].filter(
    ({ kind, service }) => kind === 'server' && service.restartCondition === 'on-failure',
  )
  const names = services.map(({ service }) => service.name)
  const explain = (max: number): string =>
    `Tasks of ${formatNames(names, max)} may stay down: Docker can list a stopped task as Complete, which on-failure does not restart`
  return services.length === 0 ? [] : [warning('may-stay-down', services, explain)]
}

/** After a quick restart, the scheduler may choose the same node again. */
function findDataEffectOfRestart(entry: ClusterNode, cluster: Cluster): DataEffect {
  const { moving, global } = tasksOnNode(entry, cluster)
  const effect = findDataLeftBehind([...moving, ...global], entry, 'waits', { closed: new Set(), cluster })
  return { ...effect, tasksLeaving: effect.tasksLeaving?.map(group => ({ ...group, isCertain: false })) ?? [] }
}

/** The risk that the other managers have no quorum while this node is off. */
export function explainMissingVote(entry: ClusterNode, { quorum }: Cluster): readonly Risk[] {
  const { node, name } = entry
  const member = findMember(quorum, node.id)
  if (member === undefined || !member.canVote) return []
  if (quorum.members.length === 1)
    return [
      danger('quorum-if-off', entry, `${name} is the only manager: while it is off, you can't see or change the swarm`),
    ]
  const remaining = toleranceWithoutHosts(quorum, [member])
  if (remaining.canLose >= 0) return []
  const text = `Without ${name} you lose the quorum: ${formatTolerance(remaining)}; ${adviseMoreTolerance(quorum)} first`
  return [danger('quorum-lost', entry, text)]
}

function adviseMoreTolerance(quorum: Quorum): string {
  const oldEntries = listOldEntries(quorum).map(({ name }) => name)
  if (oldEntries.length > 0) return `demote ${formatNames(oldEntries)}`
  const missing = listMissingManagers(quorum).map(({ name }) => name)
  return missing.length === 0 ? 'promote another node' : `bring back ${formatNames(missing)}`
}
