import type { Plan } from '../operations/plan/plan.ts'
import { matchesConstraints } from '../simulator/scheduler/filters.ts'
import { isLiveTask, type StoredService } from '../simulator/state/objects.ts'
import { findSharedData, type SharedData } from '../swarm/cluster/data/shared-data.ts'
import { guessStore } from '../swarm/rules/data-folders.ts'
import { isSameSpec } from '../swarm/rules/same-spec.ts'
import type { Service } from '../swarm/snapshot/service.ts'
import type { SwarmCopy } from './copy-swarm.ts'
import { readSpec, readStoredService } from './service-kinds.ts'

type Objects = SwarmCopy['initial']

/** Finds the stores that a change brings to one folder: now, or at a later restart on a node that the constraints allow. */
export function findNewSharedData({ initial, swarm }: SwarmCopy, moves: Plan['moves']): readonly SharedData[] {
  const listTargets = (id: string): readonly string[] =>
    moves.flatMap(({ serviceId, to }) => (serviceId === id ? (to ?? []) : [])).map(({ nodeId }) => nodeId)
  const isChanged = ({ id, spec }: StoredService): boolean =>
    !isSameSpec(spec, initial.services[id]?.spec) || listTargets(id).length > 0
  const listStores = ({ services }: Objects): readonly Service[] =>
    Object.values(services)
      .filter(({ spec }) => guessStore(readSpec(spec).image) !== null)
      .toSorted((one, other) => Number(isChanged(other)) - Number(isChanged(one)))
      .map(readStoredService)
  const [before, after] = [listStores(initial), listStores(swarm)]
  const later = subtract(
    findSharedData(after, ({ id }) => listAllowedIds(id, swarm)),
    findSharedData(before, ({ id }) => listAllowedIds(id, initial)),
  )
  const now = subtract(
    findSharedData(after, ({ id }) => [...listTargets(id), ...listUsedIds(id, swarm)]),
    findSharedData(before, ({ id }) => listUsedIds(id, initial)),
  )
  return [...new Map([...later, ...now].map(shared => [shared.place, shared])).values()]
}

/** Keeps the data that gets another service, or whose services certainly meet only afterwards. */
const subtract = (after: readonly SharedData[], before: readonly SharedData[]): readonly SharedData[] =>
  after.filter(({ place, services, isCertain }) => {
    const old = before.find(shared => shared.place === place)
    const hasNewService = services.some(({ id }) => !old?.services.some(service => service.id === id))
    return hasNewService || (isCertain && !old?.isCertain)
  })

const listAllowedIds = (id: string, { services, nodes }: Objects): readonly string[] =>
  Object.values(nodes).flatMap(node => (matchesConstraints(services[id]?.spec.TaskTemplate, node) ? node.id : []))

const listUsedIds = (id: string, { tasks }: Objects): readonly string[] =>
  Object.values(tasks).flatMap(task => (task.serviceId === id && isLiveTask(task) && task.nodeId) || [])
