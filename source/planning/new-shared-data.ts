import type { Plan } from '../operations/plan/plan.ts'
import { matchesConstraints } from '../simulator/scheduler/filters.ts'
import { isLiveTask, type StoredService } from '../simulator/state/objects.ts'
import { findSharedData, type SharedData } from '../swarm/cluster/data/shared-data.ts'
import { listVolumesWithIgnoredOptions } from '../swarm/cluster/data/volume-options.ts'
import { guessStore } from '../swarm/rules/data-folders.ts'
import { isSameSpec } from '../swarm/rules/same-spec.ts'
import { readService, type Service } from '../swarm/snapshot/service.ts'
import type { SwarmCopy } from './copy-swarm.ts'
import { readSpec } from './service-kinds.ts'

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
      .map(readWithPreviousSpec)
  const [before, after] = [listStores(initial), listStores(swarm)]
  const possible = findSharedData(after, ({ id }) => listAllowedIds(id, swarm))
  const later = subtract(
    possible,
    findSharedData(before, ({ id }) => listAllowedIds(id, initial)),
  )
  // A new device for the same volume looks like a repair, but is none.
  const keepsOptions = (next: Service): boolean =>
    before.some(old => old.id === next.id && listVolumesWithIgnoredOptions(old, next).length > 0)
  const kept = possible.filter(({ hasOldOptions, services }) => hasOldOptions && services.some(keepsOptions))
  const now = subtract(
    findSharedData(after, ({ id }) => [...listTargets(id), ...listUsedIds(id, swarm)]),
    findSharedData(before, ({ id }) => listUsedIds(id, initial)),
  )
  return [...new Map([...kept, ...later, ...now].map(shared => [shared.place, shared])).values()]
}

const readWithPreviousSpec = ({ id, spec, previous }: StoredService): Service =>
  readService({ ID: id, Spec: spec, ...(previous !== null && { PreviousSpec: previous.spec }) })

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
