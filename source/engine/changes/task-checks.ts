import { memoize, memoizeLast } from '../../basics/memoize.ts'
import { SECOND_MS } from '../../basics/time-units.ts'
import type { ApiNode } from '../../swarm/api/node.ts'
import type { ApiService } from '../../swarm/api/service.ts'
import type { ApiTask } from '../../swarm/api/task.ts'
import { isLive, isTerminal, isUnassigned } from '../../swarm/rules/task-states.ts'
import { readRestart } from '../../swarm/snapshot/service-settings.ts'
import { idOf, type KnownObjects } from './known-objects.ts'

/**
 * The cheapest way to notice that a task has changed. Each reading lists the tasks with the desired state `ready`.
 * `none`: the task or its successor is in that list, or only a change of its node or service can change it.
 * `end`: ask whether its desired state is `shutdown`. The answer is empty until the task ends.
 * `read`: read the task itself.
 */
export type TaskCheck = 'none' | 'end' | 'read'

export type CheckContext = {
  /** The longest time for which a change may have been unseen. */
  readonly unseenMs: number
  /** `TaskHistoryRetentionLimit`, which includes the current task. Negative: no limit. */
  readonly historyLimit: number
  readonly isNodeDown: boolean
  readonly isNodePaused: boolean
}

export function chooseCheck(task: ApiTask, context: CheckContext): TaskCheck {
  const [state, desired] = [task.Status?.State ?? '', task.DesiredState ?? '']
  if (desired === 'ready') return 'none'
  if (isTerminal(state)) return desired === 'running' || desired === 'remove' ? 'read' : 'none'
  // Without an agent, a task that should stop keeps its state for hours.
  if (!isLive(desired) && (context.isNodeDown || isUnassigned(state))) return 'none'
  return state === 'running' && desired === 'running' ? chooseCheckOfRunning(task, context) : 'read'
}

/**
 * An ended task gets the desired state `shutdown`. Its successor, if the policy allows one, is `ready` during the
 * restart delay. The ended task is deleted when successors have filled the history of its slot. A global task, which
 * has no `Slot`, gets no successor on a paused node.
 * Source: moby/swarmkit manager/orchestrator/restart/restart.go (Restart), taskreaper/task_reaper.go (tick),
 * global/global.go (tickTasks)
 */
function chooseCheckOfRunning(
  { Spec, Slot }: ApiTask,
  { unseenMs, historyLimit, isNodePaused }: CheckContext,
): TaskCheck {
  const condition = Spec?.RestartPolicy?.Condition || 'any'
  if (condition === 'none' || (isNodePaused && !Slot)) return 'end'
  const { delayMs, maxAttempts } = readRestart(Spec?.RestartPolicy)
  if (delayMs > unseenMs) return condition === 'any' && maxAttempts === 0 ? 'none' : 'end'
  const limit = maxAttempts > 0 ? maxAttempts + 1 : historyLimit
  return limit < 0 || (limit - 1) * delayMs > unseenMs ? 'end' : 'read'
}

export type DueChecks = Readonly<Record<Exclude<TaskCheck, 'none'>, readonly ApiTask[]>>

/** Times are by the swarm's clock. `changing`: the IDs of the services that have not settled. */
export type CheckRound = {
  readonly now: number
  readonly lastReadAt: number
  readonly intervalMs: number
  readonly historyLimit: number
  readonly changing: ReadonlySet<string>
}

/** Selects the tasks that a reading checks. If too many tasks need a check, their services take turns. */
export class CheckSchedule {
  /** When the waiting services were last checked, by their ID, oldest first. */
  readonly #waitingSince = new Map<string, number>()
  /** The number of tasks that may be checked. A large service overdraws it, and later readings check fewer tasks. */
  #budget = 0

  /** The last check of the service that has waited longest. `null` if none waits. */
  get oldestCheckAt(): number | null {
    return this.#waitingSince.values().next().value ?? null
  }

  takeDueChecks(known: KnownObjects, round: CheckRound): DueChecks {
    const allowance = (CHECKS_PER_SECOND * Math.max(SECOND_MS, round.intervalMs)) / SECOND_MS
    this.#budget = Math.min(0, this.#budget) + allowance
    const due: DueChecks[] = []
    for (const id of new Set([...this.#waitingSince.keys(), ...known.tasksByService.keys()])) {
      if (this.#budget <= 0 && this.#waitingSince.has(id) && !round.changing.has(id)) continue
      const checkedAt = this.#waitingSince.get(id) ?? round.lastReadAt
      const checks = findChecks(known, id, round, checkedAt)
      const count = checks.end.length + checks.read.length
      if (count > 0 && this.#budget <= 0) {
        this.#waitingSince.set(id, checkedAt)
        continue
      }
      this.#waitingSince.delete(id)
      this.#budget -= count
      due.push(checks)
    }
    return { end: due.flatMap(({ end }) => end), read: due.flatMap(({ read }) => read) }
  }
}

const CHECKS_PER_SECOND = 1_000

function findChecks(known: KnownObjects, serviceId: string, round: CheckRound, checkedAt: number): DueChecks {
  const tasks = known.tasksByService.get(serviceId) ?? []
  // The tasks of a changing service are read anyway, but only while it exists.
  if (round.changing.has(serviceId))
    return { end: [], read: findServiceIds(known.services).has(serviceId) ? [] : tasks }
  const sinceMs = Math.max(round.intervalMs, Math.abs(round.now - checkedAt))
  // Whole seconds keep the cached result valid. One more allows for the time that the calls take.
  const unseenMs = (Math.round(sinceMs / SECOND_MS) + 1) * SECOND_MS
  return groupByCheck(tasks, known.nodes, unseenMs, round.historyLimit)
}

const groupByCheck = memoizeLast(
  (tasks: readonly ApiTask[], nodes: readonly ApiNode[], unseenMs: number, historyLimit: number): DueChecks => {
    const upNodes = findUpNodes(nodes)
    const { end = [], read = [] } = Object.groupBy(tasks, task => {
      const node = upNodes.get(task.NodeID ?? '')
      const isNodePaused = node?.Spec?.Availability === 'pause'
      return chooseCheck(task, { unseenMs, historyLimit, isNodeDown: node === undefined, isNodePaused })
    })
    return { end, read }
  },
)

const findServiceIds = memoize((services: readonly ApiService[]): ReadonlySet<string> => new Set(services.map(idOf)))

const findUpNodes = memoize(
  (nodes: readonly ApiNode[]): ReadonlyMap<string, ApiNode> =>
    new Map(nodes.filter(({ Status }) => Status?.State !== 'down').map(node => [node.ID, node])),
)
