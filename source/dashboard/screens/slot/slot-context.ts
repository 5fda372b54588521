import type { Cluster, ClusterService, Slot } from '../../../swarm/cluster/cluster.ts'
import type { ObservedTask } from '../../../swarm/life/task-life.ts'
import type { Network } from '../../../swarm/snapshot/network.ts'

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
}
