/* Finds well-known stores that write to the same folder. Plans and the doctor use this rule. */

import { posix } from 'node:path'
import { memoize } from '../../../basics/memoize.ts'
import type { Mount } from '../../snapshot/mount.ts'
import type { Service } from '../../snapshot/service.ts'
import { readPreviousVersion } from '../updates/task-version.ts'
import { findServedFolder } from './store-data.ts'
import { fillMountSource, isPersistent } from './task-volumes.ts'
import { locateSource, removeServer } from './volume-options.ts'

export type SharedData = {
  /** Identifies the folder. */
  readonly place: string
  /** The volume or path, with its template filled in. For volumes with different names, the path of their device. */
  readonly mount: Mount
  /** At least two. */
  readonly services: readonly Service[]
  /** False if they meet only on some of their nodes. */
  readonly isCertain: boolean
  /** They reach the folder under different names, through the device of a volume. */
  readonly isByDevice: boolean
  /** One of them does so by the earlier options of its volume. */
  readonly hasOldOptions: boolean
}

/** `listNodeIds`: the nodes on which a service runs, or may run. */
export function findSharedData(
  services: readonly Service[],
  listNodeIds: (service: Service) => readonly string[],
): readonly SharedData[] {
  const writers = services.flatMap(service => [findWriter(service) ?? [], findOldWriter(service) ?? []].flat())
  // A node has one volume for each name, so the options of one service count for the others too.
  const devices = new Map(writers.flatMap(({ mount, device }) => (device === null ? [] : [[mount.source, device]])))
  const locate = ({ mount }: Writer): string => devices.get(mount.source) ?? mount.source
  return [...Map.groupBy(writers, writer => posix.join(locate(writer), writer.folder, '/'))].flatMap(
    ([place, alike]) => {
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
      const hasOneName = alike.every(({ mount }) => mount.source === first.mount.source)
      const mount = hasOneName ? first.mount : { ...first.mount, source: removeServer(locate(first)) }
      const isByDevice = !hasOneName && alike.some(({ device, isOld }) => device !== null || isOld)
      const hasOldOptions = alike.some(({ isOld }) => isOld)
      return meeting.length < 2 ? [] : { place, mount, services: meeting, isCertain, isByDevice, hasOldOptions }
    },
  )
}

type Writer = Pick<SharedData, 'mount'> & {
  readonly service: Service
  /** The files behind the mount, if they have another name than its source. */
  readonly device: string | null
  /** The data folder within the source. */
  readonly folder: string
  readonly isOld?: true
}

/** `null` unless the service runs a store with its data in a volume or path that another service can have too. */
const findWriter = memoize((service: Service): Writer | null => {
  const data = findServedFolder(service)
  if (data === null || data.isPerTask || data.storage.kind !== 'mount') return null
  const { mount, pathInSource } = data.storage
  if (mount.isReadOnly || !(isPersistent(mount) || isOnSharedStorage(mount))) return null
  const fill = (source: string): string =>
    fillMountSource({ ...mount, source }, service, { slot: 1, nodeId: '' }, { nodeById: new Map() })
  const [source, located, folder] = [
    fill(mount.source),
    fill(locateSource(mount.source, [service])),
    fill(pathInSource),
  ]
  // The rest of a template may differ between the services.
  if (source === '' || `${source}${folder}`.includes('{{')) return null
  const device = located === source || located.includes('{{') ? null : located
  return { service, mount: { ...mount, source }, device, folder }
})

/** The last update has given the volume another device, but the nodes that have it keep the old one. */
const findOldWriter = memoize((service: Service): Writer | null => {
  const present = service.hasPreviousSpec ? findWriter(service) : null
  const old = present && findWriter(readPreviousVersion(service))
  if (old?.device == null || old.mount.source !== present?.mount.source || old.device === present.device) return null
  // The device stands for the name, because the name leads to the new one.
  return { ...old, service, mount: { ...old.mount, source: old.device }, device: null, isOld: true }
})

const isOnSharedStorage = ({ isNetworkShare, dataAfterMove }: Mount): boolean =>
  isNetworkShare === true || dataAfterMove === 'shared'
