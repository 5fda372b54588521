import type { Plan, PlannedMove, PlannedShortage } from '../../../source/operations/plan/plan.ts'
import type { Outcome, SeenMove } from './outcome.ts'

/** How far a plan was right, by what was seen afterwards. */
export type Comparison = {
  /** Slots whose task was to end, to start or to give way, and did, on the node where it was. */
  readonly moves: Score
  /** Of these, tasks that came up where the plan has them, or on one of the nodes that it names; but for slots drawn by lot. */
  readonly places: Score
  /** Places for which the plan names one node and no other. */
  readonly certain: number
  /** Slots that wait for a place, with the scheduler's explanation word for word. */
  readonly reasons: Score
  /** Updates that ended as planned, and said so in the planned words. */
  readonly updates: Score
  /** Everything that was not as planned, in words. Spans of time are not among it. */
  readonly differences: readonly string[]
  readonly down: readonly DownTime[]
}

export type Score = { readonly right: number; readonly of: number }

/** Null: until somebody mends it; undefined: not at all. */
export type DownTime = {
  readonly service: string
  readonly planned: number | null | undefined
  readonly seen: number | null | undefined
}

/**
 * Compares a plan with what happened, slot by slot. Where the plan says that something happens to one of several tasks, only
 * the number of these tasks has to be as planned.
 */
export function comparePlan(plan: Plan, outcome: Outcome): Comparison {
  const choices = [...plan.moves, ...plan.pendingTasks]
    .map(({ possibleTasks }) => possibleTasks)
    .filter(({ length }) => length > 1)
  const callOf = ({ task }: { readonly task: string }): string => {
    const possibleTasks = choices.find(tasks => tasks.includes(task))
    return possibleTasks === undefined ? task : `one of ${possibleTasks.join(', ')}`
  }
  const sayMove = (move: PlannedMove | SeenMove): string => {
    const [from] = [move.from].flat()
    return `${callOf(move)} ${move.change}${callOf(move) === move.task && from ? ` from ${from.name}` : ''}`
  }
  const sayWait = (wait: { readonly task: string; readonly reason: string }): string =>
    `${callOf(wait)} waits: ${wait.reason}`
  const sayUpdate = (update: { readonly service: string; readonly state: string; readonly message: string }): string =>
    `${update.service} ${stateOf(update.state)}: ${withoutTask(update.message)}`

  const moves = lay(plan.moves.flatMap(asSeen).map(sayMove), outcome.moves.map(sayMove))
  const reasons = lay(plan.pendingTasks.map(sayWait), outcome.unplaced.map(sayWait))
  const updates = lay(plan.updates.map(sayUpdate), outcome.updates.map(sayUpdate))
  const places = outcome.moves.flatMap(seen => placeOf(plan, seen, sayMove) ?? [])
  return {
    moves: moves.score,
    places: { right: places.filter(({ problem }) => problem === null).length, of: places.length },
    certain: places.filter(({ isCertain }) => isCertain).length,
    reasons: reasons.score,
    updates: updates.score,
    differences: [
      ...moves.differences,
      ...places.flatMap(({ problem }) => problem ?? []),
      ...reasons.differences,
      ...updates.differences,
      ...quorumDifference('before', plan, outcome),
      ...quorumDifference('after', plan, outcome),
      ...leaderDifference(plan, outcome),
    ],
    down: downTimes(plan, outcome),
  }
}

/** An observer of running tasks misses those that fail at once. */
function asSeen(move: PlannedMove): readonly (PlannedMove | SeenMove)[] {
  const { task, change, fails, from } = move
  if (fails === 'never' || change === 'ends' || change === 'lost') return [move]
  if (fails === 'before') return [{ ...move, change: 'starts', from: null }]
  return fails === 'after' && change === 'moves' ? [{ task, change: 'lost', from: from?.[0] ?? null, to: null }] : []
}

function lay(planned: readonly string[], seen: readonly string[]) {
  const left = [...planned]
  const surprises = seen.filter(text => {
    const index = left.indexOf(text)
    if (index >= 0) left.splice(index, 1)
    return index < 0
  })
  return {
    score: { right: seen.length - surprises.length, of: seen.length + left.length },
    differences: [...left.map(text => `planned only: ${text}`), ...surprises.map(text => `seen only: ${text}`)],
  }
}

/** Null where nothing came up, or where it was not foreseen to, which has been told of already. */
function placeOf(plan: Plan, seen: SeenMove, say: (move: PlannedMove | SeenMove) => string) {
  const planned = plan.moves.find(move => move.task === seen.task && asSeen(move).some(one => say(one) === say(seen)))
  if (seen.to === null || planned === undefined) return null
  const names = (planned.to ?? []).map(({ name }) => name)
  const problem = `${seen.task} came up on ${seen.to.name}, planned on ${names.join(', ')}`
  return { isCertain: names.length === 1, problem: names.includes(seen.to.name) ? null : problem }
}

function quorumDifference(when: 'before' | 'after', plan: Plan, outcome: Outcome): readonly string[] {
  const [planned, seen] = [plan.quorum[when], outcome.quorum[when]]
  const isSame = planned.members === seen.members && planned.reachable === seen.reachable
  return isSame ? [] : [`quorum ${when}: planned ${JSON.stringify(planned)}, seen ${JSON.stringify(seen)}`]
}

function leaderDifference(plan: Plan, { leader: { before, after } }: Outcome): readonly string[] {
  const planned = plan.leaderChange?.to?.map(({ name }) => name) ?? [before]
  return planned.includes(after) ? [] : [`${after} leads in the end, planned: ${planned.join(', ')}`]
}

function downTimes(plan: Plan, outcome: Outcome): readonly DownTime[] {
  const services = [...new Set([...plan.shortages, ...outcome.gaps].map(({ service }) => service))].toSorted()
  return services.map(service => ({
    service,
    planned: plannedFor(plan.shortages.find(gap => gap.service === service)),
    seen: outcome.gaps.find(gap => gap.service === service)?.durationMs,
  }))
}

const plannedFor = (gap: PlannedShortage | undefined): number | null | undefined =>
  gap?.isPermanent ? null : gap?.durationMs

/** What goes on in the end has no word of its own in the swarm. */
function stateOf(state: string): string {
  return state === 'updating' || state === 'rollback_started' ? 'unfinished' : state
}

/** A task that was made since is known by its ID to the one, and by its name to the other. */
function withoutTask(message: string): string {
  return message.replace(/ of task \S+$/, ' of a task')
}
