/* A service that is renamed in a stack file is removed and created. Only its volumes and paths connect the two. */

import { explainChangedMounts } from '../../operations/data/changed-mounts.ts'
import { explainTaskFolder } from '../../operations/data/explain-data-loss.ts'
import { findDataOfService } from '../../operations/data/service-data.ts'
import { isWritten } from '../../operations/data/shared-writes.ts'
import type { Risk } from '../../operations/risks/risk.ts'
import type { Cluster, ClusterService } from '../../swarm/cluster/cluster.ts'
import { acceptsDataLoss } from '../../swarm/cluster/data/accepted-risk.ts'
import { findDataFolder } from '../../swarm/cluster/data/store-data.ts'
import { isSameRepository } from '../../swarm/rules/images.ts'
import { isJob, type Service } from '../../swarm/snapshot/service.ts'
import { readStoredService } from '../service-kinds.ts'
import type { CommandRun } from './command-trial.ts'

/** The only new service that has the same program as a removed one, and writes to one of its mounts. */
export function findRenamedService({ service }: ClusterService, { copy, before }: CommandRun): Service | null {
  const sources = service.mounts.filter(isWritten).map(({ source }) => source)
  const hasData = ({ mounts }: Service): boolean =>
    mounts.some(mount => isWritten(mount) && sources.includes(mount.source) && !mount.source.includes('.Service.'))
  const [successor = null, second] = Object.values(copy.swarm.services)
    .filter(({ id }) => before.services[id] === undefined)
    .map(readStoredService)
    .filter(next => !isJob(next) && isSameRepository(next.image, service.image) && hasData(next))
  return second === undefined ? successor : null
}

/** Judges the successor of a removed service as its new version. */
export function explainRenamedService(entry: ClusterService, run: CommandRun, cluster: Cluster): readonly Risk[] {
  const next = findRenamedService(entry, run)
  if (next === null) return []
  const data = findDataFolder(next)?.isPerTask ? findDataOfService(entry, cluster) : null
  return [
    ...explainChangedMounts(entry, next, cluster),
    ...(data === null ? [] : explainTaskFolder({ ...data, isAccepted: data.isAccepted || acceptsDataLoss(next) })),
  ].map(risk => ({ ...risk, subjects: [{ id: next.id, name: next.name }] }))
}
