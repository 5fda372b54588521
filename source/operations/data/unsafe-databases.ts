/*
 * Finds the databases that a force update would harm by their own settings. A crash, a reboot or a pipeline does the same
 * without a confirmation, so the plan that creates one warns, and the doctor has a tip.
 */

import { memoize } from '../../basics/memoize.ts'
import { memoizeUntilChanged } from '../../swarm/cluster/build-cluster.ts'
import type { Cluster, ClusterService } from '../../swarm/cluster/cluster.ts'
import { acceptsDataLoss, isServiceAccepted } from '../../swarm/cluster/data/accepted-risk.ts'
import { NO_INVENTORY } from '../../swarm/cluster/data/inventory.ts'
import { findServedFolder } from '../../swarm/cluster/data/store-data.ts'
import { type CheckResult, groupIntoFinding } from '../../swarm/doctor/finding.ts'
import { serviceSubject } from '../../swarm/doctor/subject.ts'
import type { Service } from '../../swarm/snapshot/service.ts'
import { findInventoryRisks } from '../risks/inventory-risks.ts'
import { createClauseRisk, type Risk } from '../risks/risk.ts'
import { predictReplacement } from '../risks/service-moves.ts'
import { explainAnonymousVolumes, explainTaskFolder } from './explain-data-loss.ts'
import { findDataOfService } from './service-data.ts'
import { explainSharedWrites } from './shared-writes.ts'

export type UnsafeSetting = 'no-volume' | 'no-hostname' | 'start-first'

/** The settings by which the next task of a running database loses its data, or shares it with the old one. */
export function findUnsafeSettings(entry: ClusterService, cluster: Cluster): readonly UnsafeSetting[] {
  if (!isGuardedDatabase(entry.service)) return []
  const data = findDataOfService(entry, cluster)
  const risks: readonly (readonly [UnsafeSetting, readonly Risk[]])[] = [
    [
      'no-volume',
      [
        ...findInventoryRisks([predictReplacement(entry, cluster)], cluster, NO_INVENTORY),
        ...explainAnonymousVolumes(data === null ? [] : [data]),
      ],
    ],
    ['no-hostname', data === null ? [] : explainTaskFolder(data)],
    ['start-first', explainSharedWrites(entry, entry.service, cluster)],
  ]
  return risks.flatMap(([setting, found]) => (found.some(({ harmsStore }) => harmsStore) ? setting : []))
}

/** Whether the service runs a well-known database, and no label accepts a harm to it. */
export const isGuardedDatabase = memoize(
  (service: Service): boolean =>
    findServedFolder(service)?.owner === 'database' && !isServiceAccepted(service) && !acceptsDataLoss(service),
)

/** For a service that a plan has created, in the cluster afterwards. It has no data yet, so these are only warnings. */
export const explainUnsafeSettings = (entry: ClusterService, cluster: Cluster): readonly Risk[] =>
  findUnsafeSettings(entry, cluster).map(setting => {
    const { harm, fix } = WORDS[setting]
    return createClauseRisk('warning', 'unsafe-database', entry.service, `${harm}: ${fix(entry.service)}`)
  })

/** One tip for all of them. */
export function checkUnsafeDatabases(cluster: Cluster): readonly CheckResult[] {
  const cache = cacheOf(cluster)
  cache.results ??= groupIntoFinding(
    cluster.services.flatMap(entry => {
      const harms = findUnsafeSettings(entry, cluster).map(setting => WORDS[setting].harm)
      return harms.length === 0 ? [] : serviceSubject(entry, { detail: harms.join('; ') })
    }),
    { kind: 'unsafe-database', severity: 'advice' },
  )
  return cache.results
}

/** The rules take a whole cluster, but their answers don't depend on its time. */
const cacheOf = memoizeUntilChanged((): { results?: readonly CheckResult[] } => ({}))

/** `fix`: for a database without data. */
const WORDS: Readonly<Record<UnsafeSetting, { readonly harm: string; readonly fix: (service: Service) => string }>> = {
  'no-volume': {
    harm: 'the data is deleted with each task',
    fix: service => `give it a named volume at ${findVolumeTarget(service)}`,
  },
  'no-hostname': { harm: 'each new task starts empty', fix: () => 'set a hostname, which names its data folder' },
  'start-first': { harm: 'two tasks may write to the same data in each update', fix: () => 'use the order stop-first' },
}

/** The place in the container for the missing volume. */
export function findVolumeTarget(service: Service): string {
  const { storage, path = '' } = findServedFolder(service) ?? {}
  if (storage?.kind === 'mount') return storage.mount.target
  return storage !== undefined && 'target' in storage ? storage.target : path
}
