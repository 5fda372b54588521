import { formatRoughDuration } from '../../basics/durations.ts'
import { ALL_NAMES, formatList, MAX_SHOWN_NAMES } from '../../basics/name-lists.ts'
import { formatCount, sortUnique } from '../../basics/text.ts'
import type { NodeIdentity } from '../../swarm/cluster/cluster.ts'
import { type Consequence, compareBySeverity, type TaskCells } from '../consequences/consequence.ts'
import type { Risk } from '../risks/risk.ts'
import type { RiskKind } from '../risks/risk-kinds.ts'
import { formatDoubt } from '../risks/service-risks.ts'
import type { Plan, PlannedFailure, PlannedMove, PlannedPendingTask, PlannedShortage, PlannedUpdate } from './plan.ts'
import { findShortageRisk, groupByService, type PlannedService } from './planned-service.ts'

/**
 * A table with a row for the tasks of a service to which the same happens: `api.3`, `2 of 3 running for 6 s`,
 * `any of 5 nodes`. The most severe rows come first, then those with a target.
 */
export function explainPlannedServices(plan: Plan): readonly Consequence[] {
  const changedNodeIds = plan.operations.flatMap(operation => ('nodeId' in operation ? operation.nodeId : []))
  const rows = groupByService(plan).flatMap(service => explainService(service, changedNodeIds))
  return mergeRepeatedRisks(rows)
    .toSorted((one, other) => Number(one.target === '') - Number(other.target === ''))
    .map(toConsequence)
    .toSorted(compareBySeverity)
}

/** Services that stay down for one cause share a row, so that it leaves room for other risks. */
function mergeRepeatedRisks(rows: readonly TableRow[]): readonly TableRow[] {
  const groups = Map.groupBy(rows, row => (row.kind !== null && row.target === '' ? `${row.kind} ${row.effect}` : row))
  return [...groups.values()].flatMap(group =>
    group.slice(0, 1).map(row => ({ ...row, task: group.map(({ task }) => task).join(', ') })),
  )
}

const toConsequence = ({ kind, task, effect, target }: TableRow): Consequence => ({
  ...rateEffect({ kind, effect }),
  text: `${task}: ${effect}${target && ` → ${target}`}`,
  cells: { task, effect, target },
})

/** `clause`: `1 task stays pending: …`. */
type Harm = Pick<Risk, 'kind' | 'weight'> & { readonly clause: string }

/** The dangers and warnings of a service, apart from its number of running tasks. */
export function listHarms(service: PlannedService): readonly Harm[] {
  const moves = groupMoves(service).flatMap(({ moves, harm }) =>
    harm === undefined ? [] : { kind: harm.kind, clause: harm.format(moves) },
  )
  const pending = groupPendingTasks(service).map(({ kind, tasks }) => ({
    kind,
    clause: `${formatCount(tasks.length, 'task')} ${formatPending(tasks[0], tasks.length > 1)}`,
  }))
  const update = explainUpdate(service).map(({ kind, effect }) => ({ kind, clause: effect }))
  return [...update, ...moves, ...pending].map(harm => ({ ...harm, weight: weigh(harm.kind) }))
}

const weigh = (kind: RiskKind): Risk['weight'] =>
  kind === 'shortage' || kind === 'update-waits' ? 'warning' : 'danger'

/** `kind`: `null` if the effect is no risk. */
type Effect = { readonly kind: RiskKind | null; readonly effect: string }

type TableRow = Effect & TaskCells

const rateEffect = ({ kind, effect: text }: Effect): Consequence =>
  kind === null ? { weight: 'info', text } : { weight: weigh(kind), kind, text }

const sortWorstFirst = <E extends Effect>(effects: readonly E[]): readonly E[] =>
  effects.toSorted((one, other) => compareBySeverity(rateEffect(one), rateEffect(other)))

/** The result for the whole service stands in its worst row. */
function explainService(service: PlannedService, changedNodeIds: readonly string[]): readonly TableRow[] {
  const results = sortWorstFirst([...explainUpdate(service), ...explainShortage(service.shortage)])
  const rows: readonly TableRow[] = [
    ...groupMoves(service).map(group => explainMoves(group, changedNodeIds)),
    ...groupPendingTasks(service).map(({ kind, tasks }) => ({
      kind,
      task: formatTasks(tasks),
      effect: formatPending(tasks[0], false),
      target: '',
    })),
  ]
  const [worst, ...others] = sortWorstFirst(rows)
  const isImplied = worst === undefined || (results.length > 0 && [MOVES, IS_REPLACED].includes(worst.effect))
  const effects = isImplied ? results : [...results, worst]
  const [mostSevere] = sortWorstFirst(effects)
  if (mostSevere === undefined) return []
  const { task = service.name, target = '' } = worst ?? {}
  return [{ kind: mostSevere.kind, task, effect: effects.map(({ effect }) => effect).join('; '), target }, ...others]
}

/** A target shows these effects, so they give way to the result for the service. */
const MOVES = 'moves'
const IS_REPLACED = 'is replaced'

type Moves = readonly [PlannedMove, ...PlannedMove[]]

type MoveKind = {
  readonly change: PlannedMove['change']
  /** Omitted: any. */
  readonly fails?: readonly PlannedFailure[]
  readonly effect: string
  /** `format`: the clause for the short question. */
  readonly harm?: { readonly kind: RiskKind; readonly format: (moves: Moves) => string }
}

const MOVE_KINDS: readonly MoveKind[] = [
  { change: 'moves', fails: ['never'], effect: IS_REPLACED },
  { change: 'moves', fails: ['before'], effect: 'is replaced (failing now)' },
  { change: 'moves', fails: ['always'], effect: 'is replaced, and keeps failing' },
  {
    change: 'moves',
    fails: ['after'],
    effect: 'the new task keeps failing',
    harm: { kind: 'failing', format: formatNewFailure },
  },
  { change: 'starts', fails: ['never', 'before'], effect: 'starts' },
  {
    change: 'starts',
    fails: ['after'],
    effect: 'starts, and keeps failing',
    harm: { kind: 'failing', format: formatFailingStart },
  },
  {
    change: 'starts',
    fails: ['always'],
    effect: 'starts, and keeps failing',
    harm: { kind: 'still-failing', format: formatFailingStart },
  },
  { change: 'ends', effect: 'stops' },
  { change: 'lost', effect: 'is not replaced after it stops', harm: { kind: 'not-replaced', format: formatLoss } },
]

type MoveGroup = MoveKind & { readonly moves: Moves }

/** A task that stays pending is explained as such. */
function groupMoves({ moves, pending }: PlannedService): readonly MoveGroup[] {
  const pendingSlots = new Set(pending.map(({ slot }) => slot))
  const placed = moves.filter(({ change, slot }) => change !== 'lost' || !pendingSlots.has(slot))
  return MOVE_KINDS.flatMap(kind => {
    const [first, ...others] = placed.filter(
      ({ change, fails }) => change === kind.change && (kind.fails?.includes(fails) ?? true),
    )
    return first === undefined ? [] : { ...kind, moves: [first, ...others] }
  })
}

/** Names the node of a task that stops, unless the title of the question does. */
function explainMoves({ moves, effect, harm }: MoveGroup, changedNodeIds: readonly string[]): TableRow {
  const row = { kind: harm?.kind ?? null, task: formatTasks(moves), effect, target: formatTarget(moves) }
  const leavesChangedNode = moves.every(({ from }) => from?.every(({ nodeId }) => changedNodeIds.includes(nodeId)))
  if (leavesChangedNode) return effect === IS_REPLACED ? { ...row, effect: MOVES } : row
  const places = moves[0].to === null ? listOldNodes(moves) : []
  return places.length === 0 ? row : { ...row, effect: `${effect} on ${nameOrCountNodes(places)}` }
}

/** `api.1`, `one of api.1 and api.2`, `api (3 tasks)`. The task of a global service is named without its node. */
function formatTasks(tasks: Moves | PendingTasks): string {
  const [first] = tasks
  const { service, task, possibleTasks } = first
  const count = 'count' in first ? first.count : null
  if (tasks.length > 1 || count !== null) {
    return `${service} (${formatTaskCount(count?.least ?? tasks.length, count?.most ?? tasks.length)})`
  }
  if (possibleTasks.length > MAX_SHOWN_NAMES) return `one of ${possibleTasks.length} tasks of ${service}`
  if (possibleTasks.length > 1) return `one of ${formatList(possibleTasks)}`
  const node = 'from' in first ? (first.from ?? first.to)?.[0] : undefined
  return task === `${service}.${node?.name}` ? service : task
}

/** `2 tasks`, `1 or 2 tasks`, `1 to 4 tasks`, `at most 2 tasks`. */
export function formatTaskCount(least: number, most: number): string {
  const tasks = formatCount(most, 'task')
  if (least === most) return tasks
  if (least === 0) return `at most ${tasks}`
  return `${least} ${most === least + 1 ? 'or' : 'to'} ${tasks}`
}

/** `w2`, `w2, w3`, `5 nodes`, and `any of 5 nodes` if Swarm has a choice. */
function formatTarget(moves: Moves): string {
  const mostChoices = moves.reduce((most, { to }) => Math.max(most, to?.length ?? 0), 0)
  if (mostChoices > MAX_COMPARED_NODES) return `any of ${mostChoices} nodes`
  const names = listNames(moves.flatMap(({ to }) => to ?? []))
  return `${mostChoices > 1 && names.length > MAX_NAMED_NODES ? 'any of ' : ''}${nameOrCountNodes(names)}`
}

/** Thousands of tasks may each have a thousand possible nodes. The longest of such lists then stands for all. */
const MAX_COMPARED_NODES = 20
const MAX_NAMED_NODES = 2

const nameOrCountNodes = (names: readonly string[]): string =>
  names.length > MAX_NAMED_NODES ? `${names.length} nodes` : names.join(', ')

const listNames = (nodes: readonly NodeIdentity[]): readonly string[] => sortUnique(nodes.map(({ name }) => name))

/** Empty if Swarm may choose between tasks on different nodes. */
const listOldNodes = (moves: Moves): readonly string[] =>
  moves.some(({ from }) => (from?.length ?? 0) > 1) ? [] : listNames(moves.flatMap(({ from }) => from ?? []))

function countMoves(moves: Moves): { readonly tasks: string; readonly isMany: boolean } {
  const { least, most } = moves[0].count ?? { least: moves.length, most: moves.length }
  return { tasks: formatTaskCount(least, most), isMany: most > 1 }
}

function formatNewFailure(moves: Moves): string {
  const { tasks, isMany } = countMoves(moves)
  return `replaces ${tasks}, and the new ${isMany ? 'tasks keep' : 'task keeps'} failing`
}

function formatFailingStart(moves: Moves): string {
  const { tasks, isMany } = countMoves(moves)
  return `starts ${tasks}, which ${isMany ? 'keep' : 'keeps'} failing`
}

function formatLoss(moves: Moves): string {
  const places = formatList(listOldNodes(moves), ALL_NAMES)
  return `stops ${countMoves(moves).tasks}${places && ` on ${places}`} without a replacement`
}

type PendingTasks = readonly [PlannedPendingTask, ...PlannedPendingTask[]]
type PendingGroup = { readonly kind: RiskKind; readonly tasks: PendingTasks }

function groupPendingTasks({ pending, moves }: PlannedService): readonly PendingGroup[] {
  return [...Map.groupBy(pending, task => formatPending(task, false)).values()].flatMap(([first, ...others]) => {
    if (first === undefined) return []
    return { kind: first.isServiceNew && moves.length === 0 ? 'never-starts' : 'pending', tasks: [first, ...others] }
  })
}

function formatPending({ wasPending, cause, reason }: PlannedPendingTask, isMany: boolean): string {
  const verb = wasPending ? `${isMany ? 'are' : 'is'} still` : isMany ? 'stay' : 'stays'
  return `${verb} pending: ${cause ?? reason}`
}

type UpdateEffect = Effect & { readonly kind: RiskKind }

function explainUpdate({ update, isRollback, isCut, pending, moves }: PlannedService): readonly UpdateEffect[] {
  if (update === undefined) return []
  if (update.state === 'unfinished' && !isCut) {
    const outcome = pending.length > 0 ? 'waits for a suitable node' : "can't finish"
    return [{ kind: 'update-waits', effect: `${isRollback ? 'the rollback' : 'its update'} ${outcome}` }]
  }
  const result = (isRollback ? ROLLBACKS[update.state] : undefined) ?? UPDATES[update.state]
  if (result === null) return []
  // Swarm's message: `update paused due to failure or early termination of task api.2`.
  const [, task] = / of (a task|task \S+)$/.exec(update.message) ?? []
  // The user may have fixed the cause of the present failures, and the plan can't see that.
  const failsAlready =
    moves.length > 0 && moves.every(({ from, fails }) => from === null || fails === 'before' || fails === 'always')
  const withCause = failsAlready ? `${task} may fail again, and then ${result}` : `${result} because ${task} fails`
  const effect = task === undefined ? result : withCause
  return [{ kind: update.state === 'unfinished' ? 'update-waits' : 'update-fails', effect }]
}

const UPDATES: Readonly<Record<PlannedUpdate['state'], string | null>> = {
  completed: null,
  paused: 'its update is paused',
  rollback_completed: 'its update fails and is rolled back',
  rollback_paused: 'its update fails, and its rollback is paused',
  unfinished: 'its update takes longer than this plan covers',
}

const ROLLBACKS: Readonly<Partial<typeof UPDATES>> = {
  rollback_paused: 'the rollback is paused',
  unfinished: 'the rollback takes longer than this plan covers',
}

/** `10 of 12 running afterwards, 8 for 6 s`. */
function explainShortage(shortage: PlannedShortage | undefined): readonly Effect[] {
  if (shortage === undefined || shortage.lowestRunning >= shortage.desired) return []
  const { leastRunningAfter, mostRunningAfter, isPermanent, lowestRunning, desired, durationMs } = shortage
  const kind = findShortageRisk(shortage)
  const span = formatRoughDuration(durationMs)
  if (isPermanent) {
    const lowestText = durationMs > 0 && lowestRunning < leastRunningAfter ? `, ${lowestRunning} for ${span}` : ''
    const figure = `${leastRunningAfter < mostRunningAfter ? 'perhaps ' : ''}${formatRunning(leastRunningAfter, desired)}`
    return [{ kind, effect: `${figure} afterwards${lowestText}` }]
  }
  const rest = leastRunningAfter < desired ? `, then ${leastRunningAfter} as now` : ''
  const doubt = kind === null ? '' : formatDoubt(shortage)
  return [{ kind, effect: `${formatRunning(lowestRunning, desired)} for ${span}${rest}${doubt}` }]
}

const formatRunning = (running: number, desired: number): string =>
  running === 0 && desired === 1 ? 'down' : `${running} of ${desired} running`
