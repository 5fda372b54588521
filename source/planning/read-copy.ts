import { renderClusterVolumes } from '../simulator/engine-api/volumes.ts'
import { createSimulator } from '../simulator/simulator.ts'
import { machineOfNode } from '../simulator/state/world.ts'
import type { ApiReading } from '../swarm/api/info.ts'
import { buildCluster } from '../swarm/cluster/build-cluster.ts'
import type { Cluster } from '../swarm/cluster/cluster.ts'
import { endsByItself } from '../swarm/cluster/service-kind.ts'
import type { UpdateState } from '../swarm/rules/update-states.ts'
import { readSnapshot } from '../swarm/snapshot/snapshot.ts'
import type { SwarmCopy } from './copy-swarm.ts'
import { findKindInCopy } from './service-kinds.ts'

/** The copy as the dashboard would see it now. Without a leader, the cluster is empty. `serviceId`: only the tasks of this service are read. */
export const readCluster = (copy: SwarmCopy, serviceId?: string): Cluster =>
  buildCluster(readSnapshot({ ...readCopy(copy, serviceId), info: {}, version: {} }))

/** The answers of the copy's leader. */
export function readCopy({ world, swarm }: SwarmCopy, serviceId?: string): ApiReading {
  const machine = machineOfNode(world, swarm, swarm.raft.leaderId)?.name
  const get = (path: string) => {
    const reply =
      machine === undefined
        ? null
        : createSimulator(world).handle({ machine, method: 'GET', path, headers: {}, body: '' })
    return reply?.kind === 'answer' && reply.status === 200 ? JSON.parse(reply.body) : null
  }
  const list = (path: string) => get(path) ?? []
  const filter =
    serviceId === undefined ? '' : `?filters=${encodeURIComponent(JSON.stringify({ service: [serviceId] }))}`
  const lists = { nodes: list('/nodes'), services: list('/services'), tasks: list(`/tasks${filter}`) }
  const volumes = swarm.hasUnknownVolumes ? {} : { clusterVolumes: renderClusterVolumes(world, swarm) }
  return { info: get('/info') ?? {}, version: get('/version') ?? {}, ...lists, ...volumes }
}

/**
 * The state of an update as the dashboard would show it. Swarm also pauses an update when a task completes as it should,
 * and the dashboard counts such an update as completed.
 */
export function readUpdateState(copy: SwarmCopy, serviceId: string): UpdateState | undefined {
  const state = copy.swarm.services[serviceId]?.updateStatus?.state
  if (!state?.endsWith('paused') || !endsByItself(findKindInCopy(copy.swarm, serviceId))) return state
  return readCluster(copy, serviceId).serviceById.get(serviceId)?.service.update?.state ?? state
}
