import { memoizeLast } from '../../../basics/memoize.ts'
import { SECOND_MS } from '../../../basics/time-units.ts'
import type { Cluster, ClusterService, Slot } from '../../../swarm/cluster/cluster.ts'
import { findCurrentDownReason } from '../../../swarm/cluster/slots/down-reason.ts'
import type { ObservedTask } from '../../../swarm/life/task-life.ts'
import { type ContainerEnds, NO_CONTAINER_ENDS } from '../../../swarm/snapshot/container-end.ts'
import { type Network, readNetworkList } from '../../../swarm/snapshot/network.ts'
import type { Service } from '../../../swarm/snapshot/service.ts'
import { swarmNow } from '../../state/clock.ts'
import { findResource } from '../../state/resource.ts'
import { findObservedTasks } from '../../state/slot-tasks.ts'
import type { State } from '../../state/state.ts'

/** A slot with everything that its explanation depends on. `now` is by the swarm's clock. */
export type SlotContext = {
  readonly slot: Slot
  readonly service: ClusterService
  readonly cluster: Cluster
  /** Newest first. */
  readonly tasks: readonly ObservedTask[]
  readonly now: number
  /** `null` before the networks were read. */
  readonly networks: readonly Network[] | null
  readonly containers: ContainerEnds
  readonly earlierDeploys: readonly Service[]
}

/** Returns the same object during each second, so that layout, selection and drawing share one explanation. */
export function findSlotContext(state: State, slot: Slot, service: ClusterService, cluster: Cluster): SlotContext {
  const answer = findResource(state, { kind: 'networks' })?.value ?? null
  return createContext(
    slot,
    service,
    cluster,
    findObservedTasks(state, service, slot.key),
    Math.floor(swarmNow(state) / SECOND_MS) * SECOND_MS,
    answer === null ? null : readNetworkList(answer),
    state.past === null ? state.swarm.containerEnds : NO_CONTAINER_ENDS,
    state.swarm.earlierDeploys,
  )
}

const createContext = memoizeLast(
  (
    listed: Slot,
    service: ClusterService,
    cluster: Cluster,
    tasks: SlotContext['tasks'],
    now: number,
    networks: SlotContext['networks'],
    containers: ContainerEnds,
    earlierDeploys: readonly Service[],
  ): SlotContext => {
    const slot = { ...listed, downReason: findCurrentDownReason(listed, now) }
    return { slot, service, cluster, tasks, now, networks, containers, earlierDeploys }
  },
)
