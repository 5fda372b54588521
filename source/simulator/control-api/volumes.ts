import { type Answer, granted, refused, refusedBySwarm } from '../state/answer.ts'
import type { StoredVolume } from '../state/objects.ts'
import { listObjects, transact } from '../state/store.ts'
import type { Swarm } from '../state/swarm.ts'
import type { World } from '../state/world.ts'

export function findClusterVolume(swarm: Swarm, idOrName: string): StoredVolume | undefined {
  return listObjects(swarm.volumes).find(({ id, name }) => id === idOrName || name === idOrName)
}

/**
 * Sets the availability of a cluster volume. The engine ignores the rest of the spec, and values that it does not know.
 *
 * Source: moby/moby daemon/cluster/volumes.go (UpdateVolume), moby/swarmkit manager/controlapi/volume.go
 * Leaves out: `drain`, which stops the tasks that use the volume.
 */
export function updateClusterVolume(
  world: World,
  swarm: Swarm,
  idOrName: string,
  version: number,
  availability: string,
): Answer<null> {
  const volume = findClusterVolume(swarm, idOrName)
  if (volume === undefined) return refused(404, `volume ${idOrName} not found`)
  if (availability === 'drain') return refused(501, 'draining a volume is not simulated')
  if (volume.version !== version) return refusedBySwarm('Unknown', 'update out of sequence')
  const isKnown = availability === 'active' || availability === 'pause'
  transact(world, swarm, transaction => transaction.update('volume', volume.id, isKnown ? { availability } : {}))
  return granted(null)
}
