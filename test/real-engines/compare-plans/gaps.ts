import type { ApiReading } from '../../../source/swarm/api/info.ts'
import type { ApiTask } from '../../../source/swarm/api/task.ts'
import { isTerminal } from '../../../source/swarm/rules/task-states.ts'
import { isRunning, isWanted } from './task-state.ts'
import type { Sight } from './watch-swarm.ts'

/** `durationMs`: how long fewer slots ran than before and than desired, in all; null where too few run in the end. */
export type SeenGap = {
  readonly service: string
  readonly desired: number
  readonly lowestRunning: number
  readonly durationMs: number | null
}

/**
 * Finds the services that had too few running slots. The status of a task says when it started and when it ended, which
 * is more exact than the times of the looks.
 */
export function gapsOf(sights: readonly Sight[]): readonly SeenGap[] {
  const services = new Map(
    sights.flatMap(({ reading }) => reading.services.map(({ ID, Spec }) => [ID, Spec?.Name ?? ''] as const)),
  )
  return [...services]
    .toSorted(([, one], [, other]) => one.localeCompare(other))
    .flatMap(([id, name]) => gapOf(sights, id, name) ?? [])
}

function gapOf(sights: readonly Sight[], serviceId: string, service: string): SeenGap | null {
  const [first, last] = [sights[0], sights.at(-1)]
  if (first === undefined || last === undefined) return null
  const lives = livesOf(sights, serviceId)
  const moments = [first.atMs, last.atMs, ...lives.flatMap(({ from, until }) => [from, until])]
    .filter(atMs => atMs >= first.atMs && atMs <= last.atMs)
    .toSorted((one, other) => one - other)
  const counts = moments.map((atMs, index) => ({
    ms: (moments[index + 1] ?? atMs) - atMs,
    running: countRunning(lives, atMs),
    desired: desiredOf((sights.find(sight => sight.atMs >= atMs) ?? last).reading, serviceId),
  }))
  const [before, after] = [counts[0], counts.at(-1)]
  if (before === undefined || after === undefined) return null
  const short = counts.filter(({ running, desired }) => running < Math.min(desired, before.running))
  const isForGood = after.running < after.desired && (after.running < before.running || after.desired > before.desired)
  if (short.length === 0 && !isForGood) return null
  return {
    service,
    desired: before.desired,
    lowestRunning: Math.min(after.running, ...short.map(({ running }) => running)),
    durationMs: isForGood ? null : short.reduce((sum, { ms }) => sum + ms, 0),
  }
}

/** When a task ran: until it ended, or was told to stop. */
type Life = { readonly slot: string; readonly from: number; readonly until: number }

function livesOf(sights: readonly Sight[], serviceId: string): readonly Life[] {
  const lives = new Map<string, Life>()
  for (const { atMs, reading } of sights) {
    const tasks = new Map(reading.tasks.filter(({ ServiceID }) => ServiceID === serviceId).map(task => [task.ID, task]))
    for (const [id, task] of tasks) {
      if (lives.has(id) || !isRunning(reading, task) || !isWanted(task)) continue
      lives.set(id, { slot: slotOf(task), from: momentOf(task), until: Number.POSITIVE_INFINITY })
    }
    for (const [id, life] of lives) {
      const task = tasks.get(id)
      if (life.until < atMs || (task !== undefined && isRunning(reading, task) && isWanted(task))) continue
      lives.set(id, { ...life, until: task === undefined ? atMs : Math.min(atMs, endOf(task) ?? atMs) })
    }
  }
  return [...lives.values()]
}

function endOf(task: ApiTask): number | null {
  if (isTerminal(task.Status?.State ?? '')) return momentOf(task)
  return isWanted(task) ? null : Date.parse(task.UpdatedAt ?? '')
}

const momentOf = ({ Status }: ApiTask): number => Date.parse(Status?.Timestamp ?? '')

const slotOf = ({ Slot, NodeID }: ApiTask): string => String(Slot ?? NodeID)

const countRunning = (lives: readonly Life[], atMs: number): number =>
  new Set(lives.filter(({ from, until }) => from <= atMs && atMs < until).map(({ slot }) => slot)).size

function desiredOf({ services, tasks }: ApiReading, serviceId: string): number {
  const service = services.find(({ ID }) => ID === serviceId)
  if (service === undefined) return 0
  const wanted = tasks.filter(task => task.ServiceID === serviceId && isWanted(task))
  return service.Spec?.Mode?.Replicated?.Replicas ?? new Set(wanted.map(slotOf)).size
}
