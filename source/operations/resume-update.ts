import type { ApiService } from '../swarm/api/service.ts'
import type { Cluster, ClusterService } from '../swarm/cluster/cluster.ts'
import { createWantedFilter } from '../swarm/cluster/updates/task-version.ts'
import { judgePausedUpdate } from '../swarm/cluster/updates/update-condition.ts'
import { explainStoppedUpdate } from '../swarm/cluster/updates/update-progress.ts'
import { isPausedState } from '../swarm/rules/update-states.ts'
import { asObject, asText } from '../swarm/snapshot/read-field.ts'
import { type Calls, readObject } from './changes/calls.ts'
import { formatServiceCommand } from './changes/docker-command.ts'
import { followService, type OnService, servicePath, updateService } from './changes/service-operation.ts'
import { explainRunningUpdate } from './consequences/any-update.ts'
import { type Consequence, info } from './consequences/consequence.ts'
import { mayReplaceTasks } from './consequences/task-replacement.ts'
import { findDataEffectOfUpdate } from './data/data-effect.ts'
import { findDataOfService } from './data/service-data.ts'
import { explainSharedWrites } from './data/shared-writes.ts'
import type { OperationDefinition } from './definition.ts'
import { describeReplaced, followUpdate, hasBegun } from './progress/follow-update.ts'
import { failed, type Progress, type WatchedOperation } from './progress/progress.ts'
import { warning } from './risks/risk.ts'

/** Continues an update or a rollback that is paused. */
export type ResumeUpdate = { readonly kind: 'resume-update' } & OnService

export const resumeUpdate: OperationDefinition<ResumeUpdate> = {
  fields: { serviceId: 'service-id', name: 'service' },
  title: ({ name }) => `Resume the update of ${name}?`,
  guard: (_, { service }) => guardResume(service),
  consequences: (_, service, cluster) => explainResume(service, cluster),
  data: (_, entry, { cluster }) =>
    judgePausedUpdate(entry, cluster.snapshot.takenAt) === 'done'
      ? {}
      : findDataEffectOfUpdate(entry.service, findDataOfService(entry, cluster), cluster),
  mayStopTasks: (_, service) => mayReplaceTasks(service),
  command: ({ serviceId }, cluster) => formatServiceCommand(['update'], serviceId, cluster),
  calls,
  replaces: 'service',
  followsUpdate: true,
  follow: (operation, watch) => followService(operation, watch, entry => followResumed(entry, watch)),
}

function guardResume({ name, update }: ClusterService['service']): string | null {
  if (isPausedState(update?.state)) return null
  const state = update === null ? 'no update' : update.state.replace('_', ' ')
  return `${name} has no paused update (${state})`
}

/**
 * Source: moby/swarmkit manager/orchestrator/update/updater.go; any update clears the status that holds this one up.
 */
function explainResume(entry: ClusterService, cluster: Cluster): readonly Consequence[] {
  const state = judgePausedUpdate(entry, cluster.snapshot.takenAt)
  const reason = `Reason for the pause: ${explainStoppedUpdate(entry, cluster)}`
  if (state === 'done') return [info('All tasks run the new version already: this only ends the pause'), info(reason)]
  return [
    { ...warning('paused-update', entry, reason), isOngoing: true },
    ...(state === 'failing' ? explainRunningUpdate(entry, cluster) : []),
    ...explainSharedWrites(entry, entry.service, cluster),
    info('Continues with the slots that are not updated yet. Failures count from 0 again.'),
  ]
}

/**
 * Sends the same spec again, which continues the update. The orchestrator can miss this: after each task event it
 * checks whether a paused update has to continue, and a spec that arrives during the check seems to belong to the
 * running update. So the spec is sent again until an update runs. This changes nothing if there is nothing left to
 * update.
 * Source: moby/swarmkit manager/orchestrator/update/updater.go (Supervisor.Update)
 */
function* calls(operation: ResumeUpdate): Calls {
  const path = servicePath(operation)
  const before = yield* readObject(path)
  let outcome = yield* sendSpecAgain(operation)
  for (let tries = 1; tries < TRIES && outcome.kind === 'accepted'; tries += 1) {
    yield { kind: 'wait', ms: RESUMES_WITHIN_MS }
    const found = yield* readObject(path)
    if (!before.ok || !found.ok || hasUpdate(found.value) || !isSameSpec(before.value, found.value)) return outcome
    const again = yield* sendSpecAgain(operation)
    if (again.kind === 'refused') return outcome
    outcome = again
  }
  return outcome
}

const TRIES = 4
const RESUMES_WITHIN_MS = 1_000

const sendSpecAgain = (operation: ResumeUpdate): Calls => updateService(operation, spec => ({ body: spec }))

/** If someone else has changed the spec, sending it again would make it the target of a later rollback. */
const isSameSpec = (one: unknown, other: unknown): boolean =>
  JSON.stringify(asObject(one as ApiService).Spec) === JSON.stringify(asObject(other as ApiService).Spec)

const hasUpdate = (answer: unknown): boolean =>
  asText(asObject(asObject(answer as ApiService).UpdateStatus).State) !== ''

/**
 * The orchestrator can miss all requests, see `calls`. Then nothing happens until the service is updated again.
 * Source: moby/swarmkit manager/orchestrator/update/updater.go (Supervisor.Update)
 */
function followResumed(entry: ClusterService, watch: WatchedOperation): Progress {
  const { before, after, elapsedMs } = watch
  const requested = { isNew: createWantedFilter(entry), before, isRollback: false, hasBegun: hasBegun(watch) }
  const progress = followUpdate(entry, after, requested)
  const isMissed = progress.kind === 'running' && entry.service.update === null && elapsedMs >= MISSED_AFTER_MS
  return isMissed ? failed({ kind: 'not-resumed', ...describeReplaced(entry, after, requested) }) : progress
}

const MISSED_AFTER_MS = 20_000
