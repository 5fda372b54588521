import { isSameData } from '../../basics/objects.ts'
import {
  applyChanges,
  changedItem,
  diffLists,
  type Groups,
  type ItemChange,
  sortById,
  updateGroups,
} from '../../basics/sorted-lists.ts'
import type { ApiReading } from '../../swarm/api/info.ts'
import type { ApiNode } from '../../swarm/api/node.ts'
import type { ApiService } from '../../swarm/api/service.ts'
import type { ApiTask } from '../../swarm/api/task.ts'
import { isTerminal } from '../../swarm/rules/task-states.ts'

/** The nodes, services and tasks of a swarm, sorted by ID. Unchanged items and lists stay the same objects. */
export type KnownObjects = Pick<ApiReading, 'nodes' | 'services' | 'tasks'> & {
  readonly tasksByService: Groups<ApiTask>
}

export const NO_OBJECTS: KnownObjects = { nodes: [], services: [], tasks: [], tasksByService: new Map() }

type Identified = { readonly ID: string }

/** Compares an answer with the known objects that match its query. */
export function findChanges<Item extends Identified>(
  known: readonly Item[],
  answered: readonly Item[],
): readonly ItemChange<Item>[] {
  const sorted = sortById(known, idOf)
  const changes = diffLists(sorted, sortById(answered, idOf, sorted), idOf)
  return changes.filter(({ before, after }) => !isSameData(before, after))
}

export type ObjectChanges = {
  readonly nodes?: readonly ItemChange<ApiNode>[]
  readonly services?: readonly ItemChange<ApiService>[]
  readonly tasks?: readonly ItemChange<ApiTask>[]
}

export const withChanges = (
  known: KnownObjects,
  { nodes = [], services = [], tasks = [] }: ObjectChanges,
): KnownObjects => ({
  nodes: applyChanges(known.nodes, nodes, idOf),
  services: applyChanges(known.services, services, idOf),
  tasks: applyChanges(known.tasks, tasks, idOf),
  tasksByService: updateGroups(known.tasksByService, tasks, serviceIdOf, idOf).groups,
})

/** The IDs of the services whose tasks Swarm may change next, in reaction to these changes. */
export const listAffectedServices = (
  known: KnownObjects,
  { nodes = [], services = [], tasks = [] }: ObjectChanges,
): readonly string[] => [
  ...listServicesOnNodes(known, new Set(nodes.map(changedItem).map(idOf))),
  ...services.map(changedItem).map(idOf),
  ...tasks.map(changedItem).map(serviceIdOf),
]

/** Includes all global services, because each of them may get a task there. */
function listServicesOnNodes({ services, tasks }: KnownObjects, nodeIds: ReadonlySet<string>): readonly string[] {
  if (nodeIds.size === 0) return []
  const onNodes = tasks.filter(({ NodeID = '', Status }) => nodeIds.has(NodeID) && !isTerminal(Status?.State ?? ''))
  const global = services.filter(({ Spec }) => Spec?.Mode?.Global || Spec?.Mode?.GlobalJob)
  return [...onNodes.map(serviceIdOf), ...global.map(idOf)]
}

export const idOf = ({ ID }: Identified): string => ID
export const serviceIdOf = ({ ServiceID }: ApiTask): string => (typeof ServiceID === 'string' ? ServiceID : '')
