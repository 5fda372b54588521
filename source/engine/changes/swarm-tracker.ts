import { parseTime } from '../../basics/durations.ts'
import { memoize } from '../../basics/memoize.ts'
import { isSameData } from '../../basics/objects.ts'
import { changedItem, type ItemChange } from '../../basics/sorted-lists.ts'
import type { ApiInfo, ApiReading } from '../../swarm/api/info.ts'
import type { ApiService } from '../../swarm/api/service.ts'
import type { ApiTask } from '../../swarm/api/task.ts'
import { findPeriodMs } from '../../swarm/connection/reading-periods.ts'
import { isUpdatingState } from '../../swarm/rules/update-states.ts'
import { asNumber, asText } from '../../swarm/snapshot/read-field.ts'
import type { NamedObjects } from './event-inbox.ts'
import {
  findChanges,
  idOf,
  type KnownObjects,
  listAffectedServices,
  NO_OBJECTS,
  type ObjectChanges,
  serviceIdOf,
  withChanges,
} from './known-objects.ts'
import { type ItemOf, type Queries, queryByIds, queryInfo, queryList, queryTasksOfServices } from './queries.ts'
import { CheckSchedule } from './task-checks.ts'

export type TrackerRequest = {
  readonly intervalMs: number
  /** By the swarm's clock. `null`: the engine has to be asked for its time. */
  readonly now: number | null
  readonly named: NamedObjects
}

/** `tasksAgeMs`: the time since the last check of the tasks that wait for their turn; 0 if none do. */
export type PartialReading = { readonly reading: ApiReading; readonly tasksAgeMs: number }

/**
 * Keeps a full reading up to date with small queries. Nodes and services have events. Tasks have none, so checks find
 * the services whose tasks have changed, and only those are read. All times are by the swarm's clock, which may run at
 * any speed in a simulation. After a failed query, a new tracker is needed.
 */
export class SwarmTracker {
  readonly #version: ApiReading['version']
  readonly #schedule = new CheckSchedule()
  /** When a change last affected each service, by its ID, until the service has settled. */
  readonly #changedAt: Map<string, number>
  readonly #readAt: Record<'info' | 'nodes' | 'services', number>
  #info: ApiInfo
  #known: KnownObjects
  #now: number

  /** `previous`: an earlier tracker. The difference shows which services are changing. */
  constructor(full: ApiReading, previous: SwarmTracker | null = null) {
    this.#version = full.version
    this.#info = full.info
    this.#now = readTime(full.info)
    this.#readAt = { info: this.#now, nodes: this.#now, services: this.#now }
    this.#known = previous === null ? NO_OBJECTS : previous.#known
    this.#changedAt = new Map(previous === null ? [] : previous.#changedAt)
    this.#apply({
      nodes: findChanges(this.#known.nodes, full.nodes),
      services: findChanges(this.#known.services, full.services),
      tasks: findChanges(this.#known.tasks, full.tasks),
    })
    if (previous === null) this.#changedAt.clear()
    this.#dropSettled()
  }

  /** Returns `null` if the swarm's settings or managers have changed. That needs a full reading. */
  *readChanges({ intervalMs, now, named }: TrackerRequest): Queries<PartialReading | null> {
    const lastReadAt = this.#now
    this.#now = now ?? lastReadAt
    if ((now === null || this.#isDue('info', intervalMs)) && !(yield* this.#readInfo())) return null

    // The reachability of a manager has no event.
    const managerIds = this.#known.nodes.filter(({ ManagerStatus }) => ManagerStatus).map(idOf)
    const needsAllNodes = named === null || this.#isDue('nodes', intervalMs)
    const nodes = yield* this.#compare('nodes', needsAllNodes ? null : new Set([...managerIds, ...named.nodes]))
    if (nodes.some(({ before, after }) => before?.ManagerStatus || after?.ManagerStatus)) return null
    this.#apply({ nodes })

    this.#markChanged([...(named?.services ?? []), ...listUpdatingIds(this.#known.services)])
    yield* this.#checkTasks(lastReadAt, intervalMs)
    const needsAllServices = named === null || this.#isDue('services', intervalMs)
    this.#apply({
      services: yield* this.#compare('services', needsAllServices ? null : new Set(this.#changedAt.keys())),
    })
    yield* this.#readChangingTasks()
    this.#dropSettled()
    return this.#toReading()
  }

  /** Readings start a little early or late, so the nearest one counts. The clock may have been set back. */
  #isDue(name: 'info' | 'nodes' | 'services', intervalMs: number): boolean {
    const periodMs = findPeriodMs(name, name === 'info' ? 1 : this.#known[name].length, intervalMs)
    return Math.abs(this.#now - this.#readAt[name]) >= periodMs - intervalMs / 2
  }

  /** Returns false if the engine reports no time, no leader, another swarm or other settings. */
  *#readInfo(): Queries<boolean> {
    const before = this.#info
    this.#info = yield* queryInfo()
    this.#now = readTime(this.#info)
    this.#readAt.info = this.#now
    return this.#now > 0 && isSameData(before.Swarm?.Cluster, this.#info.Swarm?.Cluster)
  }

  /** `ids`: `null` for the whole list. */
  *#compare<Name extends 'nodes' | 'services'>(
    name: Name,
    ids: ReadonlySet<string> | null,
  ): Queries<readonly ItemChange<ItemOf<Name>>[]> {
    const known: readonly ItemOf<Name>[] = this.#known[name]
    if (ids === null) {
      this.#readAt[name] = this.#now
      return findChanges(known, yield* queryList(name))
    }
    const asked = known.filter(({ ID }) => ids.has(ID))
    return findChanges(asked, yield* queryByIds(name, ids))
  }

  *#checkTasks(lastReadAt: number, intervalMs: number): Queries<void> {
    const waiting = selectWaiting(yield* queryList('tasks', { 'desired-state': ['ready'] }))
    this.#markChanged(findChanges(selectWaiting(this.#known.tasks), waiting).map(changedItem).map(serviceIdOf))

    const historyLimit = asNumber(this.#info.Swarm?.Cluster?.Spec?.Orchestration?.TaskHistoryRetentionLimit)
    const round = { now: this.#now, lastReadAt, intervalMs, historyLimit, changing: new Set(this.#changedAt.keys()) }
    const { end, read } = this.#schedule.takeDueChecks(this.#known, round)
    const ended = yield* queryByIds('tasks', new Set(end.map(idOf)), { 'desired-state': ['shutdown'] })
    this.#markChanged(ended.filter(({ DesiredState }) => DesiredState === 'shutdown').map(serviceIdOf))
    this.#apply({ tasks: findChanges(read, yield* queryByIds('tasks', new Set(read.map(idOf)))) })
  }

  *#readChangingTasks(): Queries<void> {
    const ids = new Set(this.#known.services.map(idOf).filter(id => this.#changedAt.has(id)))
    const known = [...ids].flatMap(id => this.#known.tasksByService.get(id) ?? [])
    this.#apply({ tasks: findChanges(known, yield* queryTasksOfServices(ids)) })
  }

  #apply(changes: ObjectChanges): void {
    this.#known = withChanges(this.#known, changes)
    this.#markChanged(listAffectedServices(this.#known, changes))
  }

  #markChanged(serviceIds: readonly string[]): void {
    for (const id of serviceIds) this.#changedAt.set(id, this.#now)
  }

  #dropSettled(): void {
    for (const [id, at] of this.#changedAt) if (Math.abs(this.#now - at) >= SETTLE_MS) this.#changedAt.delete(id)
  }

  #toReading(): PartialReading {
    const { nodes, services, tasks } = this.#known
    const isInfoNew = this.#readAt.info === this.#now
    const info = isInfoNew ? this.#info : { ...this.#info, SystemTime: new Date(this.#now).toISOString() }
    const tasksAgeMs = Math.abs(this.#now - (this.#schedule.oldestCheckAt ?? this.#now))
    return { reading: { info, version: this.#version, nodes, services, tasks }, tasksAgeMs }
  }
}

/** The orchestrator and the task reaper react to a change within this time. */
const SETTLE_MS = 1_500

export const readTime = ({ SystemTime }: ApiInfo): number => parseTime(asText(SystemTime))

const selectWaiting = memoize((tasks: readonly ApiTask[]): readonly ApiTask[] =>
  tasks.filter(({ DesiredState }) => DesiredState === 'ready'),
)

/** An update replaces tasks without an event and without a restart delay. */
const listUpdatingIds = memoize((services: readonly ApiService[]): readonly string[] =>
  services.filter(({ UpdateStatus }) => isUpdatingState(UpdateStatus?.State)).map(idOf),
)
