/*
 * Swarm keeps a service off nodes with another operating system only if the service lists the platforms of its image. The
 * docker CLI gets that list from the registry, so local images and `--no-resolve-image` leave it empty.
 * Source: moby/swarmkit manager/scheduler/filter.go (PlatformFilter)
 */

import { memoize } from '../../../basics/memoize.ts'
import { hasFailedToStart } from '../../life/outcome.ts'
import type { Cluster, ClusterNode, ClusterService } from '../cluster.ts'
import { hasRun } from '../data/local-data.ts'

/** Whether only its constraints decide which operating system the tasks of the service get. */
export const mayChangeSystem = ({ service }: ClusterService, { nodes }: Cluster): boolean =>
  service.settings.platforms.length === 0 && listSystems(nodes).length > 1

/** The operating systems on which the known tasks of the service have run. */
export function listUsedSystems({ slots }: ClusterService, { nodeById }: Cluster): readonly string[] {
  const started = slots.flatMap(({ tasks }) => tasks).filter(task => hasRun(task) && !hasFailedToStart(task))
  // A task that Swarm stopped during its pull has no container.
  const withContainer = started.filter(({ state, containerId }) => state === 'running' || containerId !== '')
  return listSystems(withContainer.flatMap(({ nodeId }) => nodeById.get(nodeId) ?? []))
}

/** `linux` and `windows`. A node that has never reported has no system. */
export const listSystems = memoize((nodes: readonly ClusterNode[]): readonly string[] => [
  ...new Set(nodes.map(({ node }) => node.platform.os).filter(Boolean)),
])

export const formatSystemConstraint = (os: string): string => `node.platform.os==${os}`
