import type { Cluster, ClusterService, Slot } from '../../../swarm/cluster/cluster.ts'
import { findTaskThatStoppedUpdate } from '../../../swarm/cluster/update-progress.ts'
import type { ObservedTask } from '../../../swarm/life/task-life.ts'
import type { ContainerEnds } from '../../../swarm/snapshot/container-end.ts'
import type { Network } from '../../../swarm/snapshot/network.ts'
import type { Task } from '../../../swarm/snapshot/task.ts'

/** A slot with everything that its explanation depends on. `now` is by the swarm's clock. */
export type SlotContext = {
  readonly service: ClusterService
  readonly slot: Slot
  /** Newest first. */
  readonly tasks: readonly ObservedTask[]
  readonly cluster: Cluster
  readonly now: number
  /** `null` before the networks were read. */
  readonly networks: readonly Network[] | null
  readonly containers: ContainerEnds
}

/** The task that made Swarm pause the last update or roll it back, if it belongs to this slot. */
export function findOwnUpdateFailure({ service, slot }: SlotContext): Task | null {
  const failure = findTaskThatStoppedUpdate(service)
  return failure !== null && slot.tasks.includes(failure.task) ? failure.task : null
}
