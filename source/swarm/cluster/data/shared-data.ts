/* Finds well-known stores that write to the same folder. Plans and the doctor use this rule. */

import { posix } from 'node:path'
import { memoize } from '../../../basics/memoize.ts'
import type { Mount } from '../../snapshot/mount.ts'
import { isJob, type Service } from '../../snapshot/service.ts'
import { findDataFolder } from './store-data.ts'
import { fillMountSource, isPersistent } from './task-volumes.ts'

export type SharedData = {
  /** Identifies the folder. */
  readonly place: string
  /** The volume or path, with its template filled in. */
  readonly mount: Mount
  /** At least two. */
  readonly services: readonly Service[]
  /** False if they meet only on some of their nodes. */
  readonly isCertain: boolean
}

/** `listNodeIds`: the nodes on which a service runs, or may run. */
export function findSharedData(
  services: readonly Service[],
  listNodeIds: (service: Service) => readonly string[],
): readonly SharedData[] {
  const writers = services.flatMap(service => findWriter(service) ?? [])
  return [...Map.groupBy(writers, ({ place }) => place)].flatMap(([place, alike]) => {
    const [first, second] = alike
    if (first === undefined || second === undefined) return []
    const uses = alike.flatMap(({ service, mount }) => {
      // On shared storage, all nodes count as one.
      const nodeIds = new Set(listNodeIds(service).map(id => (isOnSharedStorage(mount) ? '' : id)))
      return [...nodeIds].map(nodeId => ({ service, nodeId, isOnlyNode: nodeIds.size === 1 }))
    })
    const meetings = [...Map.groupBy(uses, ({ nodeId }) => nodeId).values()].filter(({ length }) => length > 1)
    const meeting = [...new Set(meetings.flat().map(({ service }) => service))]
    const isCertain = meetings.some(onNode => onNode.every(({ isOnlyNode }) => isOnlyNode))
    return meetings.length === 0 ? [] : { place, mount: first.mount, services: meeting, isCertain }
  })
}

type Writer = Pick<SharedData, 'place' | 'mount'> & { readonly service: Service }

/** `null` unless the service runs a store with its data in a volume or path that another service can have too. */
const findWriter = memoize((service: Service): Writer | null => {
  const data = findDataFolder(service)
  if (!data?.isServer || data.isPerTask || data.storage.kind !== 'mount') return null
  const { mount, pathInSource } = data.storage
  const isStopped = service.mode.kind === 'replicated' && service.mode.replicas === 0
  if (isJob(service) || isStopped || mount.isReadOnly || !(isPersistent(mount) || isOnSharedStorage(mount))) return null
  const fill = (source: string): string =>
    fillMountSource({ ...mount, source }, service, { slot: 1, nodeId: '' }, { nodeById: new Map() })
  const place = fill(posix.join(mount.source, pathInSource, '/'))
  // The rest of a template may differ between the services.
  if (mount.source === '' || place.includes('{{')) return null
  return { service, place, mount: { ...mount, source: fill(mount.source) } }
})

const isOnSharedStorage = ({ isNetworkShare, dataAfterMove }: Mount): boolean =>
  isNetworkShare === true || dataAfterMove === 'shared'
