import { formatRoughDuration } from '../../basics/durations.ts'
import { ALL_NAMES, formatList, formatOneOf, MAX_SHOWN_NAMES } from '../../basics/name-lists.ts'
import { capitaliseFirstLetter, compareNaturally, formatCount } from '../../basics/text.ts'
import type { NodeIdentity } from '../../swarm/cluster/cluster.ts'
import { type Consequence, compareBySeverity } from '../consequences/consequence.ts'
import type { Risk } from '../risks/risk.ts'
import type { RiskKind } from '../risks/risk-kinds.ts'
import type { Plan, PlannedFailure, PlannedMove, PlannedPendingTask, PlannedShortage, PlannedUpdate } from './plan.ts'
import { findShortageRisk, groupByService, type PlannedService } from './planned-service.ts'

/**
 * Explains the changes of each service in one line: `api: moves 3 tasks from w1: 2 (each to one of w2 and w3), 1 to m1;
 * 2 of 3 running for 6 s`. Services share a line if the same happens to one task of each. The most severe lines come
 * first.
 */
export function explainPlannedServices(plan: Plan): readonly Consequence[] {
  return mergeSimilarLines(groupByService(plan).map(explainService)).toSorted(compareBySeverity)
}

/** `clause`: `1 task stays pending: …`. */
type Harm = Pick<Risk, 'kind' | 'weight'> & { readonly clause: string }

/** The dangers and warnings of a service, apart from its number of running tasks. */
export function listHarms(service: PlannedService): readonly Harm[] {
  const parts = [
    ...formatUpdate(service),
    ...formatMoves(listPlacedMoves(service), false),
    ...formatPendingTasks(service, false),
  ]
  return parts.flatMap(({ kind, format }) =>
    kind === null ? [] : { kind, weight: weigh(kind), clause: format('', false) },
  )
}

const weigh = (kind: RiskKind): Risk['weight'] =>
  kind === 'shortage' || kind === 'update-waits' ? 'warning' : 'danger'

function findWorst(parts: readonly Part[]): Pick<Consequence, 'weight' | 'kind'> {
  const risks = parts.flatMap(({ kind }) => (kind === null ? [] : { kind, weight: weigh(kind), text: '' }))
  const [worst] = risks.toSorted(compareBySeverity)
  return worst === undefined ? { weight: 'info' } : { weight: worst.weight, kind: worst.kind }
}

/** A task that stays pending is explained as such. */
function listPlacedMoves({ moves, pending }: PlannedService): readonly PlannedMove[] {
  const pendingSlots = new Set(pending.map(({ slot }) => slot))
  return moves.filter(({ change, slot }) => change !== 'lost' || !pendingSlots.has(slot))
}

/**
 * `subject`: the only affected task of the service. Lines that differ only in the subject are merged, and `format`
 * repeats the text for all subjects. `null` if several tasks are affected.
 */
type Line = Consequence & { readonly subject: string | null; readonly format: Format }

/** Returns the text for one task or for a list of tasks. */
type Format = (subject: string, isMany: boolean) => string

/** `kind`: `null` if the part is no risk. */
type Part = { readonly kind: RiskKind | null; readonly format: Format }

function explainService(service: PlannedService): Line | null {
  const { name, pending, shortage } = service
  const placed = listPlacedMoves(service)
  const [onlyTask] = [...placed, ...pending]
  const isOnlyTask = placed.length + pending.length === 1 && placed.every(({ count }) => count === null)
  const parts: readonly Part[] = [
    ...formatMoves(placed, isOnlyTask),
    ...formatPendingTasks(service, isOnlyTask),
    ...formatUpdate(service),
    ...formatShortage(shortage),
  ]
  const worst = findWorst(parts)
  if (parts.length === 0) return null
  const formatParts: Format = (subject, isMany) => parts.map(part => part.format(subject, isMany)).join('; ')
  const format: Format = (subject, isMany) => capitaliseUnlessName(formatParts(subject, isMany), subject)
  if (isOnlyTask && onlyTask !== undefined) {
    const subject = formatTask(onlyTask)
    return { ...worst, text: format(subject, false), subject, format }
  }
  return { ...worst, text: `${name}: ${formatParts('', false)}`, subject: null, format }
}

/** `api.1`, `one of api.1 and api.2`, `one of 6 tasks of api`. */
function formatTask({ service, task, possibleTasks }: PlannedMove | PlannedPendingTask): string {
  if (possibleTasks.length === 1) return task
  return possibleTasks.length > MAX_SHOWN_NAMES
    ? `one of ${possibleTasks.length} tasks of ${service}`
    : `one of ${formatList(possibleTasks)}`
}

/** Names of tasks are never capitalised. */
const capitaliseUnlessName = (text: string, subject: string): string =>
  text.startsWith(subject) && !subject.startsWith('one of ') ? text : capitaliseFirstLetter(text)

function formatMoves(moves: readonly PlannedMove[], isOnlyTask: boolean): readonly Part[] {
  const isInPlace = ({ change, from, to }: PlannedMove): boolean =>
    change === 'moves' && to?.length === 1 && from?.length === 1 && to[0].nodeId === from[0].nodeId
  const selectMoves = (change: PlannedMove['change'], ...fails: readonly PlannedFailure[]) =>
    moves.filter(move => move.change === change && (fails.length === 0 || fails.includes(move.fails)))
  const isAnywhere = (move: PlannedMove): boolean =>
    !isInPlace(move) && move.to?.some(({ nodeId }) => move.from?.some(node => node.nodeId === nodeId)) === true
  const replaced = selectMoves('moves', 'never')
  // If the number of tasks is uncertain, the tasks can't be divided by the nodes on which they start.
  const isIndivisible =
    replaced.some(({ count }) => count !== null) && replaced.some(move => isInPlace(move) || isAnywhere(move))
  const inPlace = isIndivisible ? [] : replaced.filter(isInPlace)
  const anywhere = isIndivisible ? replaced : replaced.filter(isAnywhere)
  const elsewhere = isIndivisible ? [] : replaced.filter(move => !isInPlace(move) && !isAnywhere(move))
  return [
    ...createPart(elsewhere, isOnlyTask, 'moves', formatFromTo),
    ...createPart(anywhere, isOnlyTask, 'replaces', formatOnNewNodes),
    ...createPart(inPlace, isOnlyTask, 'replaces', group => (group.length === 1 ? formatOn(group) : ' on their nodes')),
    ...createPart(
      selectMoves('moves', 'before'),
      isOnlyTask,
      'replaces',
      (group, isMany) => `${formatOnNewNodes(group, isMany)} (failing now)`,
    ),
    ...createPart(selectMoves('moves', 'always'), isOnlyTask, 'replaces', formatFailure),
    ...createPart(selectMoves('moves', 'after'), isOnlyTask, 'replaces', formatNewFailure, 'failing'),
    ...createPart(selectMoves('starts', 'never', 'before'), isOnlyTask, 'starts', formatOnNewNodes),
    ...createPart(selectMoves('starts', 'after'), isOnlyTask, 'starts', formatFailure, 'failing'),
    ...createPart(selectMoves('starts', 'always'), isOnlyTask, 'starts', formatFailure, 'still-failing'),
    ...createPart(selectMoves('ends'), isOnlyTask, 'stops', formatOn),
    ...createPart(
      selectMoves('lost'),
      isOnlyTask,
      'stops',
      group => `${formatOn(group)} without a replacement`,
      'not-replaced',
    ),
  ]
}

const formatOnNewNodes = (moves: readonly PlannedMove[], isMany: boolean): string =>
  `${formatEachWord(moves, isMany)} on ${formatAllPossibleNodes(moves)}`

/** Without "each", a list of possible nodes would read as if all tasks started on the same one. */
const formatEachWord = (moves: readonly PlannedMove[], isMany: boolean): string =>
  isMany && isSameChoice(moves) ? ', each' : ''

function isSameChoice([first, ...others]: readonly PlannedMove[]): boolean {
  if (first === undefined || (first.to?.length ?? 0) < 2) return false
  const places = formatPossibleNodes(first)
  return others.every(move => formatPossibleNodes(move) === places)
}

const keepVerb = (isMany: boolean): string => (isMany ? 'keep' : 'keeps')

const formatFailure = (_: readonly PlannedMove[], isMany: boolean): string => `, which ${keepVerb(isMany)} failing`

const formatNewFailure = (_: readonly PlannedMove[], isMany: boolean): string =>
  `, and the new ${isMany ? 'tasks' : 'task'} ${keepVerb(isMany)} failing`

/** `moves api.1 from w1 to w2`, `moves 3 tasks from w1 to w2`. */
function createPart(
  moves: readonly PlannedMove[],
  isOnlyTask: boolean,
  verb: string,
  rest: (moves: readonly PlannedMove[], isMany: boolean) => string,
  kind: RiskKind | null = null,
): readonly Part[] {
  if (moves.length === 0) return []
  if (isOnlyTask) return [{ kind, format: (subject, isMany) => `${verb} ${subject}${rest(moves, isMany)}` }]
  const { least, most } = moves[0]?.count ?? { least: moves.length, most: moves.length }
  const text = `${verb} ${formatTaskCount(least, most)}${rest(moves, most > 1)}`
  return [{ kind, format: () => text }]
}

/** `2 tasks`, `1 or 2 tasks`, `1 to 4 tasks`, `at most 2 tasks`. */
export function formatTaskCount(least: number, most: number): string {
  const tasks = formatCount(most, 'task')
  if (least === most) return tasks
  if (least === 0) return `at most ${tasks}`
  return `${least} ${most === least + 1 ? 'or' : 'to'} ${tasks}`
}

function formatFromTo(moves: readonly PlannedMove[], isMany: boolean): string {
  return `${formatFrom(moves)}${formatTo(moves, isMany)}`
}

const formatFrom = (moves: readonly PlannedMove[]): string => formatOldNodes('from', moves)

const formatOn = (moves: readonly PlannedMove[]): string => formatOldNodes('on', moves)

/** ` on w1 and w2`, or `''` if Swarm may choose between tasks on different nodes. */
function formatOldNodes(preposition: string, moves: readonly PlannedMove[]): string {
  if (moves.some(({ from }) => (from?.length ?? 0) > 1)) return ''
  return ` ${preposition} ${formatList(uniqueNames(moves.flatMap(({ from }) => from ?? [])).toSorted(compareNaturally), ALL_NAMES)}`
}

/** ` to w2`, `, each to one of w2 and w3` or `: 2 (each to one of w2 and w3), 1 to m1`. */
function formatTo(moves: readonly PlannedMove[], isMany: boolean): string {
  const groups = [...Map.groupBy(moves, formatPossibleNodes)]
  const isCounted = moves.every(({ count }) => count === null)
  if (groups.length === 1 || groups.length > MAX_GROUPS || !isCounted)
    return `${formatEachWord(moves, isMany)} to ${formatAllPossibleNodes(moves)}`
  const formatGroup = (places: string, group: readonly PlannedMove[]): string => {
    const [first] = group
    if (first === undefined || group.length === 1 || !isSameChoice(group)) return `${group.length} to ${places}`
    // A long list of nodes has brackets of its own, so only their number is given.
    return `${group.length} (each to ${(first.to?.length ?? 0) > MAX_SHOWN_NAMES ? formatNodeCount(first) : places})`
  }
  return `: ${groups.map(([places, group]) => formatGroup(places, group)).join(', ')}`
}

const MAX_GROUPS = 3

/** Above this number, no node names are given as examples. */
const MAX_NAMED_NODES = 20

const formatNodeCount = ({ to }: PlannedMove): string => `one of ${to?.length} nodes`

/** Reads no names if there are many nodes, because thousands of tasks may each have a thousand possible nodes. */
const formatPossibleNodes = (move: PlannedMove): string =>
  (move.to?.length ?? 0) > MAX_NAMED_NODES ? formatNodeCount(move) : formatOneOf(uniqueNames(move.to ?? []))

function formatAllPossibleNodes(moves: readonly PlannedMove[]): string {
  const groups = new Set(moves.map(formatPossibleNodes))
  const [only = ''] = groups
  if (groups.size === 1) return only
  if (moves.some(({ to }) => (to?.length ?? 0) > MAX_NAMED_NODES)) return 'many nodes'
  return formatList(uniqueNames(moves.flatMap(({ to }) => to ?? [])), MAX_NAMED_NODES)
}

const uniqueNames = (nodes: readonly (NodeIdentity | null)[]): readonly string[] => [
  ...new Set(nodes.flatMap(node => node?.name ?? [])),
]

function formatPendingTasks({ pending, moves }: PlannedService, isOnlyTask: boolean): readonly Part[] {
  return [
    ...Map.groupBy(
      pending,
      ({ reason, cause, wasPending }) => `${wasPending ? 'old' : 'new'} ${cause ?? reason}`,
    ).values(),
  ].flatMap(group => {
    const [first] = group
    if (first === undefined) return []
    const format: Format = (subject, isMany) => {
      const verb = first.wasPending ? `${isMany ? 'are' : 'is'} still` : isMany ? 'stay' : 'stays'
      return `${subject} ${verb} pending: ${first.cause ?? first.reason}`
    }
    const text = format(formatCount(group.length, 'task'), group.length > 1)
    const kind = first.isServiceNew && moves.length === 0 ? 'never-starts' : 'pending'
    return [{ kind, format: isOnlyTask ? format : () => text }]
  })
}

function formatUpdate({ update, isRollback, isCut, pending }: PlannedService): readonly Part[] {
  if (update === undefined) return []
  if (update.state === 'unfinished' && !isCut) {
    const outcome = pending.length > 0 ? 'waits for a suitable node' : "can't finish"
    return [{ kind: 'update-waits', format: () => `${isRollback ? 'the rollback' : 'its update'} ${outcome}` }]
  }
  const result = (isRollback ? ROLLBACKS[update.state] : undefined) ?? UPDATES[update.state]
  if (result === null) return []
  // Swarm's message: `update paused due to failure or early termination of task api.2`.
  const [, task] = / of (a task|task \S+)$/.exec(update.message) ?? []
  const text = task === undefined ? result : `${result} because ${task} fails`
  return [{ kind: update.state === 'unfinished' ? 'update-waits' : 'update-fails', format: () => text }]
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
function formatShortage(shortage: PlannedShortage | undefined): readonly Part[] {
  if (shortage === undefined || shortage.lowestRunning >= shortage.desired) return []
  const { leastRunningAfter, mostRunningAfter, isPermanent, lowestRunning, desired, durationMs } = shortage
  const kind = findShortageRisk(shortage)
  const span = formatRoughDuration(durationMs)
  if (isPermanent) {
    const lowestText = durationMs > 0 && lowestRunning < leastRunningAfter ? `, ${lowestRunning} for ${span}` : ''
    const figure = `${leastRunningAfter < mostRunningAfter ? 'perhaps ' : ''}${formatRunning(leastRunningAfter, desired)}`
    return [{ kind, format: () => `${figure} afterwards${lowestText}` }]
  }
  const text = `${formatRunning(lowestRunning, desired)} for ${span}${leastRunningAfter < desired ? `, then ${leastRunningAfter} as now` : ''}`
  return [{ kind, format: () => text }]
}

const formatRunning = (running: number, desired: number): string =>
  running === 0 && desired === 1 ? 'down' : `${running} of ${desired} running`

function mergeSimilarLines(lines: readonly (Line | null)[]): readonly Consequence[] {
  const existing = lines.filter(line => line !== null)
  const keyOf = (line: Line) => (line.subject === null ? line : `${line.weight} ${line.format('', true)}`)
  return [...Map.groupBy(existing, keyOf).values()].flatMap(group =>
    group.slice(0, 1).map(({ subject: _, format, ...line }) => {
      const subjects = group.flatMap(({ subject }) => subject ?? [])
      return group.length === 1 ? line : { ...line, text: format(formatList(subjects, ALL_NAMES), true) }
    }),
  )
}
