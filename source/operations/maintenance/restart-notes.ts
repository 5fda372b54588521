import { formatNames } from '../../basics/name-lists.ts'
import type { Cluster, ClusterNode } from '../../swarm/cluster/cluster.ts'
import { formatLeftoverContainers } from '../../swarm/cluster/engines/leftover-containers.ts'
import type { NodeHealth } from '../../swarm/nodes/health.ts'
import { listAllTasks, tasksOnNode } from '../consequences/tasks-on-node.ts'

/** The effects of a restart that no drain prevents. They never hold a maintenance. Untrusted text. */
export function listRestartNotes(
  entries: readonly ClusterNode[],
  cluster: Cluster,
  health: ReadonlyMap<string, NodeHealth>,
): readonly string[] {
  const ports = listPublishedPorts(entries, cluster)
  const which = entries.length === 1 ? entries[0]?.name : 'a node'
  return [
    ...(ports === '' ? [] : [`While ${which} restarts, its published ports don't answer: ${ports}`]),
    ...entries.flatMap(({ node, name }) => {
      const names = formatNames(health.get(node.id)?.otherContainers ?? [], MAX_NAMES)
      return names === '' ? [] : `A restart of ${name} stops containers outside the swarm: ${names}`
    }),
    ...entries.flatMap(entry => {
      const leftovers = formatLeftoverContainers(entry, health.get(entry.node.id), cluster)
      return leftovers === '' ? [] : `A restart of ${entry.name} stops ${leftovers}`
    }),
  ]
}

const MAX_NAMES = 6

/** Each node answers at the ports of the routing mesh, even if it is drained. */
function listPublishedPorts(entries: readonly ClusterNode[], cluster: Cluster): string {
  const here = new Set(
    entries.flatMap(entry => listAllTasks(tasksOnNode(entry, cluster)).map(({ service }) => service)),
  )
  const ports = cluster.services.flatMap(entry =>
    entry.service.ports.filter(({ mode, published }) => published > 0 && (mode === 'ingress' || here.has(entry))),
  )
  const numbers = [...new Set(ports.map(({ published }) => published))].toSorted((one, other) => one - other)
  return formatNames(numbers.map(String), MAX_NAMES)
}
