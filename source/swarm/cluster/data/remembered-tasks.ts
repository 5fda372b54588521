/*
 * Five failed tries, which take 25 s, make Swarm delete the task that shows where the data of a slot is. The dashboard,
 * `watch` and reports remember such tasks. This memory is small, and outlasts a crash loop of any length.
 */

import { memoizePair } from '../../../basics/memoize.ts'
import { DAY_MS, MINUTE_MS } from '../../../basics/time-units.ts'
import { hasEndedByItself, isEvicted, isMeantToEnd } from '../../life/outcome.ts'
import { mayHaveRun } from '../../life/task-times.ts'
import { isLive, isTerminal } from '../../rules/task-states.ts'
import type { Service } from '../../snapshot/service.ts'
import type { Task } from '../../snapshot/task.ts'
import type { Cluster, ClusterService, RememberedTasks, Slot } from '../cluster.ts'
import { lifetimeOf } from '../slots/stability.ts'
import { isPersistent } from './task-volumes.ts'

/** The listed and the remembered tasks of a slot, in the order of `Slot.tasks`. */
export function listSlotHistory(slot: Slot, { service }: ClusterService, cluster: Cluster): readonly Task[] {
  const remembered = cluster.rememberedTasks?.get(service.id)?.get(slot.number) ?? []
  const justDeleted = groupJustDeleted(service, cluster).get(slot.number) ?? []
  if (remembered.length + justDeleted.length === 0) return slot.tasks
  const byId = new Map([...remembered, ...justDeleted, ...slot.tasks].map(task => [task.id, task]))
  return [...byId.values()].sort(
    (one, other) => Number(other === slot.liveTask) - Number(one === slot.liveTask) || other.createdAt - one.createdAt,
  )
}

/** The tasks that Swarm has deleted since the reading before, by slot. They are remembered from the next reading on. */
const groupJustDeleted = memoizePair((service: Service, { lastTasksByService, tasksByService }: Cluster) => {
  const [last = [], listed = []] = [lastTasksByService?.get(service.id), tasksByService.get(service.id)]
  const deleted = last === listed || !isRemembered(service) ? [] : [...new Set(last).difference(new Set(listed))]
  return Map.groupBy(
    deleted.filter(task => !isAtWork(task)),
    ({ slot }) => slot,
  )
})

type Services = ReadonlyMap<string, { readonly service: Service }>

/**
 * Adds the tasks that Swarm has deleted since the reading at `lastReadAt`, and drops those of removed services. Returns the
 * same object if no deleted task matters.
 */
export function rememberTasks(
  known: RememberedTasks,
  deleted: readonly Task[],
  lastReadAt: number,
  services: Services,
): RememberedTasks {
  const added = deleted.filter(
    ({ serviceId }) => known.has(serviceId) || isRemembered(services.get(serviceId)?.service),
  )
  if (added.length === 0) return known
  const result = new Map(known)
  for (const [id, ofService] of Map.groupBy(added, ({ serviceId }) => serviceId)) {
    const slots = new Map(known.get(id))
    for (const task of ofService) {
      const ended = isAtWork(task) ? endUnseen(task, lastReadAt) : task
      slots.set(task.slot, addTask(slots.get(task.slot) ?? [], ended))
    }
    result.set(id, slots)
  }
  return new Map([...result].filter(([id]) => services.has(id)))
}

const isRemembered = (service: Service | undefined): boolean =>
  service?.mode.kind === 'replicated' && service.mounts.some(isPersistent)

const isAtWork = ({ state, desired }: Task): boolean => isLive(desired) && !isTerminal(state)

/** With a short history, Swarm deletes a task before a reading shows its end. A young one has shown no work, like a failed try. */
function endUnseen(task: Task, lastReadAt: number): Task {
  const ended: Task = { ...task, desired: 'shutdown', updatedAt: lastReadAt }
  return lastReadAt - task.createdAt < MINUTE_MS ? { ...ended, state: 'failed' } : ended
}

/** `tasks`: oldest first. Beyond the limit, the oldest one is dropped, except the best evidence of the slot's home. */
function addTask(tasks: readonly Task[], added: Task): readonly Task[] {
  const all = [...tasks.filter(({ id }) => id !== added.id), added].sort(
    (one, other) => one.createdAt - other.createdAt,
  )
  const joined = joinFailedTries(all)
  if (joined.length <= MAX_TASKS_PER_SLOT) return joined
  const measure = (task: Task): number => (isFailedTry(task) ? 0 : Math.min(task.updatedAt - task.createdAt, DAY_MS))
  const longest = joined.reduce((best, task) => (measure(task) >= measure(best) ? task : best))
  return joined.toSpliced(joined[0] === longest ? 1 : 0, 1)
}

const MAX_TASKS_PER_SLOT = 20

/** Keeps only the first of a series of failed tries. It gets the `updatedAt` of the last one, so the series leaves no gap. */
function joinFailedTries(tasks: readonly Task[]): readonly Task[] {
  const joined: Task[] = []
  for (const task of tasks) {
    const first = joined.at(-1)
    // An unseen task in a shorter break has not worked either.
    const isSeries = first !== undefined && isFailedTry(first) && task.createdAt - first.updatedAt < MINUTE_MS
    if (isSeries && isFailedTry(task))
      joined.splice(-1, 1, { ...first, updatedAt: Math.max(first.updatedAt, task.updatedAt) })
    else joined.push(task)
  }
  return joined
}

/** Whether a task has never run, or has crashed within a minute. */
function isFailedTry(task: Task): boolean {
  if (!mayHaveRun(task)) return true
  return hasEndedByItself(task) && !isEvicted(task) && !isMeantToEnd(task) && lifetimeOf(task) < MINUTE_MS
}
