/* A node that is added or labelled for one service also takes the tasks of others. */

import { memoize, memoizeText } from '../../basics/memoize.ts'
import { formatList } from '../../basics/name-lists.ts'
import type { Cluster, ClusterService } from '../../swarm/cluster/cluster.ts'
import { findNodeLocalMounts } from '../../swarm/cluster/local-data.ts'
import { isTiedToNode, needsLabel } from '../../swarm/cluster/placement.ts'
import { hasServiceRun } from '../../swarm/cluster/replacement.ts'

/** Whether the service has local data, and may have worked before. */
export const mayHaveData = memoize(
  (entry: ClusterService): boolean => findNodeLocalMounts(entry.service).length > 0 && hasServiceRun(entry),
)

/** The services with data that have one of these constraints. Any later restart may move them to a node that meets it. */
export const listUntiedServices = (constraints: readonly string[], cluster: Cluster): readonly ClusterService[] =>
  listMovableServices(cluster).withData.filter(({ service }) =>
    service.constraints.some(text => isAmong(text, constraints)),
  )

/** The services whose pending tasks may start on a node that has only the labels of these constraints. */
export const listWaitingServices = (constraints: readonly string[], cluster: Cluster): readonly ClusterService[] =>
  listMovableServices(cluster).waiting.filter(
    ({ service }) => !needsLabel({ constraints: service.constraints.filter(text => !isAmong(text, constraints)) }),
  )

export const adviseAgainstNewNode = (endangered: readonly ClusterService[]): string =>
  `Don't add or label a node: ${formatList(endangered.map(({ service }) => service.name))} could start empty there`

const listMovableServices = memoize(({ services }: Cluster) => {
  const movable = services.filter(({ service }) => service.mode.kind === 'replicated' && !isTiedToNode(service))
  return {
    withData: movable.filter(mayHaveData),
    waiting: movable.filter(({ slots }) => slots.some(({ liveTask }) => liveTask?.state === 'pending')),
  }
})

const isAmong = (text: string, constraints: readonly string[]): boolean =>
  constraints.some(other => normalise(other) === normalise(text))

const normalise = memoizeText(text => text.replaceAll(' ', '').toLowerCase())
