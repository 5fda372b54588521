import { judgeCluster } from '../../../source/operations/remedies/judge-cluster.ts'
import type { ApiReading } from '../../../source/swarm/api/info.ts'
import { buildCluster } from '../../../source/swarm/cluster/build-cluster.ts'
import type { Cluster, ClusterNode, ClusterService } from '../../../source/swarm/cluster/cluster.ts'
import { determineVerdict } from '../../../source/swarm/doctor/verdict.ts'
import { readSnapshot } from '../../../source/swarm/snapshot/snapshot.ts'
import { apiManager, apiNode, apiReading, apiService, apiTasks } from './api.ts'

/** Builds a cluster from API objects: `clusterOf({ nodes: […], services: […], tasks: […] })`. */
export const clusterOf = (fields: Partial<ApiReading> = {}): Cluster => buildCluster(readSnapshot(apiReading(fields)))

/**
 * A healthy swarm: the managers m1 (leader), m2 and m3, the workers w1 and w2, and the service api with three running
 * replicas.
 */
export const wellReading: Partial<ApiReading> = {
  nodes: [
    apiManager('m1', { isLeader: true, address: '10.0.0.1' }),
    apiManager('m2', { address: '10.0.0.2' }),
    apiManager('m3', { address: '10.0.0.3' }),
    apiNode({ name: 'w1', address: '10.0.0.4' }),
    apiNode({ name: 'w2', address: '10.0.0.5' }),
  ],
  services: [apiService({ name: 'api', replicas: 3, status: [3, 3] })],
  tasks: apiTasks('api', ['m1', 'w1', 'w2']),
}

export function nodeNamed(cluster: Cluster, name: string): ClusterNode {
  return found(
    cluster.nodes.find(node => node.name === name),
    name,
  )
}

export function serviceNamed(cluster: Cluster, name: string): ClusterService {
  return found(
    cluster.services.find(({ service }) => service.name === name),
    name,
  )
}

function found<T>(value: T | undefined, name: string): T {
  if (value === undefined) throw new Error(`There is no ${name} in this cluster`)
  return value
}

export const problemsIn = (cluster: Cluster) => judgeCluster(cluster).problems
export const verdictOf = (cluster: Cluster) => determineVerdict(problemsIn(cluster))
export const reportAdvice = (...input: Parameters<typeof judgeCluster>) =>
  judgeCluster(...input).advice.map(({ steps: _, ...report }) => report)
