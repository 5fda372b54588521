import { incrementCounter } from '../basics/exact-json.ts'
import type { Cluster, ClusterService } from '../swarm/cluster/cluster.ts'
import { formatImage } from '../swarm/cluster/docker-format.ts'
import { isApiBelow } from '../swarm/cluster/engines/engine-versions.ts'
import { asUint64 } from '../swarm/snapshot/read-field.ts'
import { formatServiceCommand } from './changes/docker-command.ts'
import { followService, type OnService, updateService } from './changes/service-operation.ts'
import { type Consequence, info } from './consequences/consequence.ts'
import { explainReplacement, mayReplaceTasks } from './consequences/task-replacement.ts'
import { findDataEffectOfUpdate } from './data/data-effect.ts'
import { findDataOfService } from './data/service-data.ts'
import type { OperationDefinition } from './definition.ts'
import { followUpdate } from './progress/follow-update.ts'

export type ForceUpdate = { readonly kind: 'force-update' } & OnService

export const forceUpdate: OperationDefinition<ForceUpdate> = {
  fields: { serviceId: 'service-id', name: 'service' },
  title: ({ name }) => `Force update ${name}?`,
  // A job can be forced, too: every update runs it again, and the question says so.
  guard: (_, { service }, cluster) => {
    if (!canForceUpdates(cluster))
      return `A force update does nothing on API ${cluster.snapshot.apiVersion}: upgrade to Docker 1.13`
    return service.mode.kind === 'replicated' && service.mode.replicas === 0
      ? `${service.name} is scaled to 0: there are no tasks to replace`
      : null
  },
  consequences: (_, service, cluster) => explainForceUpdate(service, cluster),
  data: (_, entry, { cluster }) => findDataEffectOfUpdate(entry.service, findDataOfService(entry, cluster), cluster),
  mayStopTasks: (_, service) => mayReplaceTasks(service),
  command: ({ serviceId }, cluster) => formatServiceCommand(['update', '--force'], serviceId, cluster),
  /**
   * Raises the present counter by one. If the request is repeated after a success, the tasks are replaced a second
   * time.
   * Source: docker/cli cli/command/service/{update,scale,rollback}.go (`--force` raises `ForceUpdate`, and that alone makes
   * every task dirty), moby/swarmkit manager/orchestrator/update/updater.go
   */
  calls: operation =>
    updateService(operation, spec => {
      const counter = incrementCounter(asUint64(spec.TaskTemplate?.ForceUpdate))
      return { body: { ...spec, TaskTemplate: { ...spec.TaskTemplate, ForceUpdate: counter } }, forceUpdate: counter }
    }),
  replaces: 'service',
  followsUpdate: true,
  follow: (operation, watch) =>
    followService(operation, watch, entry => {
      const counter = watch.forceUpdate ?? entry.service.forceUpdate
      return followUpdate(entry, watch.after, {
        isNew: task => task.forceUpdate >= counter,
        before: watch.before,
        isRollback: false,
        hasBegun: true,
      })
    }),
}

/** Source: moby/moby api/docs/CHANGELOG.md (v1.25). An older engine drops the counter without an error. */
export const canForceUpdates = ({ snapshot }: Cluster): boolean => !isApiBelow(snapshot, '1.25')

export const explainForceUpdate = (entry: ClusterService, cluster: Cluster): readonly Consequence[] => [
  ...explainReplacement(entry, cluster),
  ...(entry.kind === 'job' ? [] : [explainKeptImage(entry.service.image)]),
]

/** Without a digest, a node pulls the tag again, or uses the build that it has. */
const explainKeptImage = (image: string): Consequence =>
  image.includes('@')
    ? info(`Image stays the same: ${formatImage(image)}`)
    : info(`${formatImage(image)} isn't pinned: a node may start another build of this tag`)
