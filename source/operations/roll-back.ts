import { formatShortDuration } from '../basics/durations.ts'
import { DAY_MS } from '../basics/time-units.ts'
import type { Cluster, ClusterService } from '../swarm/cluster/cluster.ts'
import { isApiBelow } from '../swarm/cluster/engines/engine-versions.ts'
import { findEligibleNodes } from '../swarm/cluster/placement/placement.ts'
import { hasPreviousVersionCrashed, judgePreviousVersion } from '../swarm/cluster/updates/earlier-versions.ts'
import { createWantedFilter, haveSameTasks, readPreviousVersion } from '../swarm/cluster/updates/task-version.ts'
import { judgePausedUpdate } from '../swarm/cluster/updates/update-condition.ts'
import { explainStoppedUpdate, findUpdateSlots } from '../swarm/cluster/updates/update-progress.ts'
import { findLastUpdateTime } from '../swarm/cluster/updates/versions.ts'
import { isSameSpec } from '../swarm/rules/same-spec.ts'
import { whyNothingDiffers } from '../swarm/snapshot/diff-specs.ts'
import type { Service } from '../swarm/snapshot/service.ts'
import type { Task } from '../swarm/snapshot/task.ts'
import { formatServiceCommand } from './changes/docker-command.ts'
import { followService, type OnService, updateService } from './changes/service-operation.ts'
import { explainRunningUpdate } from './consequences/any-update.ts'
import { type Consequence, guess, info } from './consequences/consequence.ts'
import {
  explainSettingChange,
  joinMounts,
  listSettingChanges,
  replaceNetworkId,
} from './consequences/setting-changes.ts'
import { explainNewRun, mayReplaceTasks } from './consequences/task-replacement.ts'
import { explainChangedMounts } from './data/changed-mounts.ts'
import { findDataEffectOfUpdate } from './data/data-effect.ts'
import { explainNewPlacement } from './data/new-placement.ts'
import { findDataOfService } from './data/service-data.ts'
import { explainSharedWrites } from './data/shared-writes.ts'
import type { OperationDefinition } from './definition.ts'
import { followUpdate, hasBegun } from './progress/follow-update.ts'
import { danger, warning } from './risks/risk.ts'

export type RollBack = { readonly kind: 'roll-back' } & OnService

export const rollBack: OperationDefinition<RollBack> = {
  fields: { serviceId: 'service-id', name: 'service' },
  title: ({ name }) => `Roll ${name} back?`,
  guard: (_, { service }, cluster) =>
    explainUnsupportedRollback(cluster) ??
    (service.hasPreviousSpec ? null : `${service.name} has no previous version to roll back to`),
  consequences: (_, entry, cluster) => [
    ...explainRollback(entry, cluster),
    ...explainChangedMounts(entry, readPreviousVersion(entry.service), cluster),
    ...explainNewPlacement(entry, readPreviousVersion(entry.service), cluster.nodes, cluster),
  ],
  keepsWayBack: () => true,
  data: (_, entry, { cluster }) => {
    const data = findDataOfService(entry, cluster)
    return findDataEffectOfUpdate(readPreviousVersion(entry.service), data && { ...data, isRolledBack: true }, cluster)
  },
  mayStopTasks: (_, service) => mayReplaceTasks(service),
  command: ({ serviceId }, cluster) => formatServiceCommand(['rollback'], serviceId, cluster),
  // The engine ignores the spec and uses its own copy of the previous one.
  calls: operation => updateService(operation, spec => ({ body: spec, query: { rollback: 'previous' } })),
  followsUpdate: true,
  follow: (operation, watch) =>
    followService(operation, watch, entry =>
      followUpdate(entry, watch.after, {
        isNew: createWantedFilter(entry),
        before: watch.before,
        isRollback: true,
        hasBegun: hasBegun(watch),
      }),
    ),
}

/** An engine without the parameter `rollback` makes a plain update, which stores the present spec as the previous one. */
export const explainUnsupportedRollback = ({ snapshot }: Cluster): string | null =>
  isApiBelow(snapshot, '1.30')
    ? `A rollback may lose the previous spec on API ${snapshot.apiVersion}: upgrade to Docker 17.06`
    : null

/** Source: moby/swarmkit manager/controlapi/service.go (UpdateService, ROLLBACK_PREVIOUS): the whole spec goes back. */
function explainRollback(entry: ClusterService, cluster: Cluster): readonly Consequence[] {
  const { service } = entry
  const { present, previous } = service.specs
  const changes = listSettingChanges(present, previous)
  const old = readPreviousVersion(service)
  const next = { ...old, settings: { ...old.settings, updateConfig: old.settings.rollbackConfig } }
  const ageMs = cluster.snapshot.takenAt - findLastUpdateTime(service)
  return [
    ...(ageMs > DAY_MS
      ? [{ ...info(`Undoes an update from ${formatShortDuration(ageMs)} ago`), isSummaryLine: true }]
      : []),
    ...joinMounts(changes).map(change => explainSettingChange(replaceNetworkId(change, cluster.lastNetworks ?? []))),
    ...(changes.length === 0 ? [info(NOTHING_DIFFERS[whyNothingDiffers(present, previous)])] : []),
    ...(haveSameTasks(service, old)
      ? explainResumedFailure(entry, cluster)
      : [
          ...explainDoubtfulTarget(entry, old, cluster),
          ...explainNewRun(entry),
          ...explainSharedWrites(entry, next, cluster, '--rollback-order'),
        ]),
    { ...info('Roll back again to return to this version'), needsObjects: true },
    ...explainCancelledUpdate(entry),
  ]
}

/** After two bad updates in a row, the previous version is the first bad one. */
function explainDoubtfulTarget(entry: ClusterService, old: Service, cluster: Cluster): readonly Consequence[] {
  const { name } = entry.service
  if (entry.desired > 0 && findEligibleNodes(old, cluster.nodes).length === 0)
    return [
      guess(danger('may-stay-down', entry, `No available node can run the previous version: ${name} may stay down`)),
    ]
  if (judgePreviousVersion(entry, cluster) === 'fails-alike')
    return [danger('may-stay-down', entry, `The previous version has the same fault: ${name} may stay down`)]
  if (hasPreviousVersionCrashed(entry, cluster))
    return [warning('may-fail', entry, `The previous version may fail too: its tasks have crashed`)]
  const survivors = findUpdateSlots(entry).flatMap(slot =>
    slot.stage === 'old' && slot.slot.runningTasks.includes(slot.task) ? slot.task : [],
  )
  const hasVersion = ({ image, limit, reservation }: Task): boolean =>
    image === old.image && isSameSpec(limit, old.settings.limits) && isSameSpec(reservation, old.reservation)
  return survivors.length === 0 || survivors.some(hasVersion)
    ? []
    : [warning('may-fail', entry, `The previous version may fail too: the tasks of ${name} that run are older than it`)]
}

/** After any update of a paused one, the previous spec is the one that fails. */
const explainResumedFailure = (entry: ClusterService, cluster: Cluster): readonly Consequence[] =>
  judgePausedUpdate(entry, cluster.snapshot.takenAt) === 'failing' ? explainRunningUpdate(entry, cluster) : []

/** Some tasks may still be replaced; the plan shows which. */
const NOTHING_DIFFERS = {
  same: 'The previous settings are the same as now',
  'same as recorded': 'The previous settings are the same as now, as far as they are recorded',
  'other form': 'The previous settings mean the same: only their order, empty fields or defaults differ',
} as const

function explainCancelledUpdate(entry: ClusterService): readonly Consequence[] {
  const { update } = entry.service
  if (update?.state === 'updating')
    return [warning('cancels-update', entry, 'Cancels the running update and undoes it')]
  if (update?.state === 'rollback_started') return [warning('cancels-update', entry, 'Cancels the running rollback')]
  return update?.state === 'paused' ? [info(`Cancels the paused update (${explainStoppedUpdate(entry)})`)] : []
}
