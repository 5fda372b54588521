import { formatNames } from '../basics/name-lists.ts'
import { formatCount } from '../basics/text.ts'
import type { Cluster, ClusterNode, ClusterService, Slot } from '../swarm/cluster/cluster.ts'
import { mayBeDropped } from '../swarm/cluster/placement/pending-tasks.ts'
import type { Node } from '../swarm/snapshot/node.ts'
import { type AvailabilityChange, defineAvailabilityChange } from './changes/availability.ts'
import { explainUntriedImage } from './consequences/any-update.ts'
import { type Consequence, guess, info } from './consequences/consequence.ts'
import { explainExpelled, findAdmitted, hasExpelled } from './consequences/tasks-on-node.ts'
import { findDataEffectOfNodeChange } from './data/data-effect.ts'
import { explainWaitingTasks } from './data/shared-writes.ts'
import type { OperationDefinition } from './definition.ts'
import { converged } from './progress/progress.ts'
import { type Risk, warning } from './risks/risk.ts'

export type Activate = { readonly kind: 'activate' } & AvailabilityChange

export const activate: OperationDefinition<Activate> = {
  ...defineAvailabilityChange('active', ({ name }) => converged({ kind: 'gets-tasks', node: name })),
  title: ({ name }) => `Activate ${name}?`,
  consequences: (_, node, cluster) => explainActivation(node, cluster),
  predictNode: (_, node) => activated(node),
  data: (_, node, context) => findDataEffectOfNodeChange(activated(node.node), node, context),
  mayStopTasks: (_, node, cluster) => hasExpelled(activated(node.node), node, cluster),
}

const activated = (node: Node): Node => ({ ...node, availability: 'active' })

/** Source: moby/swarmkit manager/scheduler/filter.go (ReadyFilter), manager/orchestrator/global/global.go. */
function explainActivation(entry: ClusterNode, cluster: Cluster): readonly Consequence[] {
  const { node, name } = entry
  const pending = cluster.services
    .flatMap(({ slots }) => slots)
    .filter(({ downReason }) => downReason?.kind === 'pending')
  return [
    info(`New tasks can run on ${name} (${node.availability} → active)`),
    ...(node.state === 'down'
      ? [warning('node-down', entry, `${name} is Down: no task starts there until it is back`)]
      : []),
    ...(pending.length === 0
      ? []
      : [
          guess(
            info(
              max =>
                `${formatCount(pending.length, 'pending task')} may start: ${formatNames(
                  pending.map(({ name }) => name),
                  max,
                )}`,
            ),
          ),
        ]),
    guess(info('Missing tasks of global services start there right away')),
    ...explainExpelled(activated(node), entry, cluster),
    ...explainAdmittedUpdates(activated(node), entry, cluster),
    info("Tasks on other nodes don't move back. A force update spreads a service again."),
  ]
}

/** Warns of the updates that continue when the node, changed to `changed`, takes their waiting tasks, and of dropped tasks. */
export const explainAdmittedUpdates = (changed: Node, entry: ClusterNode, cluster: Cluster): readonly Risk[] =>
  cluster.services.flatMap(waiting => {
    const slots = findAdmitted(changed, entry, waiting, cluster)
    return slots.length === 0 ? [] : [...explainWaitingUpdate(waiting, cluster), ...explainDroppedTasks(slots, waiting)]
  })

/** A plan can't show this: its copy of the swarm has a new leader, which tries all tasks again. */
function explainDroppedTasks(slots: readonly Slot[], { service }: ClusterService): readonly Risk[] {
  const isDropped = slots.some(({ liveTask }) => liveTask !== null && mayBeDropped(liveTask, service))
  const clause = 'may need a force update afterwards: Swarm drops pending tasks when their service changes'
  return isDropped ? [{ ...warning('dropped-task', service, `${service.name} ${clause}`), clause }] : []
}

export const explainWaitingUpdate = (waiting: ClusterService, cluster: Cluster): readonly Risk[] => [
  ...explainUntriedImage(waiting),
  ...explainWaitingTasks(waiting, waiting.service.template.version, cluster),
]
