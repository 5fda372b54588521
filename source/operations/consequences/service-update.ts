import type { Cluster } from '../../swarm/cluster/cluster.ts'
import { hasOtherVersion } from '../../swarm/cluster/updates/versions.ts'
import { isSameSpec } from '../../swarm/rules/same-spec.ts'
import type { Service } from '../../swarm/snapshot/service.ts'
import { findDataEffectOfUpdate } from '../data/data-effect.ts'
import { explainDataEffect } from '../data/explain-data-effects.ts'
import { findDataOfService } from '../data/service-data.ts'
import { explainAnyUpdate, explainJobRestart, explainUntriedImage, resumesUpdate } from './any-update.ts'
import type { Consequence } from './consequence.ts'
import { findReplacementRisks } from './task-replacement.ts'

/** A `docker service update` for which swarmtop has no operation: a printed remedy, or a call of a planned command. */
export type ServiceUpdate = {
  readonly kind: 'update-service'
  readonly serviceId: string
  readonly name: string
  /** `moved-to-data`: they are replaced on the node that has their data. */
  readonly tasks: 'kept' | 'replaced' | 'moved-to-data'
  /** The service afterwards. Left out if only the flags of the command are known. */
  readonly next?: Service
}

export function explainServiceUpdate(update: ServiceUpdate, cluster: Cluster): readonly Consequence[] {
  const entry = cluster.serviceById.get(update.serviceId)
  if (entry === undefined) return []
  const { tasks, next = entry.service } = update
  const isRollback = hasOtherVersion(entry.service) && isSameSpec(next.specs.present, entry.service.specs.previous)
  const isReplacing = tasks !== 'kept' || resumesUpdate(entry)
  // The flags may lower the needs of the service, so nodes that are full now count too.
  const modest = { ...next, reservation: { nanoCpus: 0, memoryBytes: 0 }, maxReplicasPerNode: 0 }
  const data = findDataEffectOfUpdate(modest, findDataOfService(entry, cluster), cluster)
  return [
    ...(isRollback ? explainJobRestart(entry) : explainAnyUpdate(entry, cluster)),
    ...(next.image === entry.service.image ? explainUntriedImage(entry) : []),
    ...(isReplacing ? findReplacementRisks(entry, next, cluster) : []),
    ...(isReplacing && tasks !== 'moved-to-data' ? explainDataEffect([data], cluster) : []),
  ]
}
