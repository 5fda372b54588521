import { formatNames, formatRepeatedNames } from '../basics/name-lists.ts'
import { formatCount } from '../basics/text.ts'
import type { Cluster, ClusterNode } from '../swarm/cluster/cluster.ts'
import { listSolePorts } from '../swarm/cluster/placement/node-bindings.ts'
import { type AvailabilityChange, defineAvailabilityChange } from './changes/availability.ts'
import { type Consequence, info } from './consequences/consequence.ts'
import { checkOtherNodes, findOtherOpenNodes } from './consequences/open-nodes.ts'
import { listAllTasks, tasksOnNode } from './consequences/tasks-on-node.ts'
import { type DataEffect, findTasksLeavingData } from './data/data-effect.ts'
import type { ServiceData } from './data/service-data.ts'
import type { OperationDefinition } from './definition.ts'
import { converged } from './progress/progress.ts'
import { danger, note, type Risk, SWARM, warning } from './risks/risk.ts'

export type Pause = { readonly kind: 'pause' } & AvailabilityChange

export const pause: OperationDefinition<Pause> = {
  ...defineAvailabilityChange('pause', ({ name }) => converged({ kind: 'gets-no-tasks', node: name })),
  title: ({ name }) => `Pause ${name}?`,
  consequences: (_, node, cluster) => explainPause(node, cluster),
  data: (_, node, context) => explainData(node, context),
  mayStopTasks: () => false,
  closesNode: true,
}

function explainPause(entry: ClusterNode, cluster: Cluster): readonly Consequence[] {
  const tasks = tasksOnNode(entry, cluster)
  const staying = listAllTasks(tasks)
  const services = staying.map(({ service }) => service.service.name)
  return [
    info(`${entry.name} gets no new tasks (${entry.node.availability} → pause)`),
    ...(staying.length === 0
      ? []
      : [
          info(
            max =>
              `Keeps ${formatCount(staying.length, 'task')} on ${entry.name}: ${formatRepeatedNames(services, max)}`,
          ),
        ]),
    ...(tasks.global.length === 0
      ? []
      : [info('If a task of a global service stops there, it is not replaced. Updates skip it.')]),
    ...(findOtherOpenNodes(entry, cluster).length === 0
      ? [
          danger(
            'no-open-node',
            SWARM,
            'No other node is ready and active: stopped tasks are not replaced until one is',
          ),
        ]
      : explainTiedServices(entry, cluster)),
  ]
}

function explainTiedServices(entry: ClusterNode, cluster: Cluster): readonly Risk[] {
  const closed = new Set([entry.node.id])
  const tied = [...new Set(tasksOnNode(entry, cluster).moving.map(({ service }) => service))].filter(
    ({ service }) => checkOtherNodes(service, closed, cluster) === 'none',
  )
  const names = tied.map(({ service }) => service.name)
  const explain = (max: number): string =>
    `If a task of ${formatNames(names, max)} stops, it stays down until ${entry.name} is active again`
  return tied.length === 0 ? [] : [note('not-replaced', tied, explain)]
}

function explainData(
  entry: ClusterNode,
  context: { readonly cluster: Cluster; readonly closed: ReadonlySet<string> },
): DataEffect {
  const tasksLeaving = findTasksLeavingData(tasksOnNode(entry, context.cluster).moving, entry, context)
  const hasPort = ({ id }: ServiceData): boolean => {
    const service = context.cluster.serviceById.get(id)
    return service !== undefined && listSolePorts(service, context.cluster).length > 0
  }
  const services = tasksLeaving.flatMap(({ data }) => (data.persistentMounts.length > 0 || hasPort(data) ? data : []))
  if (services.length === 0) return {}
  const names = services.map(({ name }) => name)
  const explain = (max: number): string =>
    `If a task of ${formatNames(names, max)} stops while ${entry.name} is paused, the next one starts elsewhere without its ${services.some(hasPort) ? 'data or address' : 'data'}`
  return { otherRisks: [warning('data-exposed', services, explain)] }
}
