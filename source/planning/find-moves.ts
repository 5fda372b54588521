/*
 * Finds the tasks that operations move, start or stop. Swarm chooses slots and nodes partly by chance, so the operations
 * are simulated several times, each with its own seed. Each of these simulations is a *run*. The *baseline* simulates
 * the same time without the operations.
 *
 * 1. In each run, compare every slot before and after. Leave out the changes that happen in the baseline too.
 * 2. Show the changes of the first run.
 * 3. Add what differs between the runs: the slots that may change instead, their possible nodes, and their number.
 */

import { memoizePair } from '../basics/memoize.ts'
import { compareNaturally } from '../basics/text.ts'
import type { Plan, PlannedCount, PlannedFailure, PlannedMove } from '../operations/plan/plan.ts'
import { isInvalidNode, isLiveTask, type SlotKey, type StoredTask, slotKey } from '../simulator/state/objects.ts'
import { tasksOfService, tasksOfSlot } from '../simulator/state/store.ts'
import type { NodeIdentity } from '../swarm/cluster/cluster.ts'
import {
  type ComparedSlot,
  compareSlots,
  findCompletedRun,
  findEffect,
  findFailure,
  findNewlyPendingTask,
  findNewTask,
  findPreviousTask,
  isUnschedulable,
} from './compare-slots.ts'
import { createCauseFinder } from './placement-obstacles.ts'
import type { SimulationRun } from './simulate-operations.ts'

export type SimulationRuns = readonly [SimulationRun, ...SimulationRun[]]
/** By node ID. */
export type NodeNames = ReadonlyMap<string, string>

export function toPlannedNode(nodeNames: NodeNames, nodeId: string): NodeIdentity {
  return { nodeId, name: nodeNames.get(nodeId) ?? nodeId }
}

/** The results are ordered by service and slot. `baseline`: null if nothing would happen without the operations. */
export function findMoves(
  runs: SimulationRuns,
  baseline: SimulationRun | null,
  nodeNames: NodeNames,
): Pick<Plan, 'moves' | 'pendingTasks'> {
  const changesByRun = runs.map(run => findSlotChanges(run, baseline))
  const shownChanges = listShownChanges(changesByRun)
    .map(change => ({ ...change, name: describeSlot(change.slot.sample, nodeNames) }))
    .toSorted(
      (one, other) =>
        compareNaturally(one.name.service, other.name.service) || compareNaturally(one.name.task, other.name.task),
    )
  const counts = countMoves(runs, changesByRun)
  const findAlternatives = createAlternativesFinder(runs, changesByRun, nodeNames)
  const findCause = createCauseFinder(runs[0].copy.swarm, id => nodeNames.get(id) ?? id)
  const moves = shownChanges.flatMap(({ slot, change, fails, name }): readonly PlannedMove[] => {
    if (change === null) return []
    const { possibleTasks, from, to } = findAlternatives(slot, change)
    const isEmpty = change === 'lost' || findNewTask(slot, runs[0]) === undefined
    const count = counts.get(moveKey(slot.serviceId, change, fails)) ?? null
    return [{ ...name, change, fails, from, to: isEmpty ? null : to, possibleTasks, count }]
  })
  return {
    moves: runs.length > 1 ? sharePossibleNodes(moves) : moves,
    pendingTasks: [
      ...shownChanges.flatMap(({ slot, pendingTask, name }) => {
        if (pendingTask === null) return []
        return [
          {
            ...name,
            reason: pendingTask.status.error,
            cause: findCause(pendingTask),
            wasPending: false,
            ...(!(slot.serviceId in runs[0].copy.initial.services) && { isServiceNew: true as const }),
            possibleTasks: findAlternatives(slot, 'waits').possibleTasks,
          },
        ]
      }),
      ...findStillPending(runs[0], changesByRun[0], nodeNames, findCause),
    ],
  }
}

/**
 * Returns the changes of the first run. Adds the starts of services that only another run changes: their pending tasks
 * may take the room that the operations free. Also adds the moves of services whose tasks the first run does not stop,
 * because an update without room stops at a random slot.
 */
function listShownChanges([first, ...others]: readonly SlotChanges[]): readonly SlotChange[] {
  const shown = [...(first?.values() ?? [])]
  for (const changes of others) {
    const shownIds = new Set(shown.map(({ slot }) => slot.serviceId))
    const stops = shown.filter(({ change }) => change !== null && change !== 'starts')
    const stoppedIds = new Set(stops.map(({ slot }) => slot.serviceId))
    for (const one of changes.values()) {
      const knownIds = one.change === 'starts' ? shownIds : stoppedIds
      if ((one.change === 'starts' || one.change === 'moves') && !knownIds.has(one.slot.serviceId)) shown.push(one)
    }
  }
  return shown
}

type Effect = PlannedMove['change'] | 'waits'
type Alternatives = Pick<PlannedMove, 'possibleTasks' | 'from' | 'to'>

/**
 * Returns a function that finds the tasks which may be affected instead of a given one. A slot that is affected in
 * every run has no alternative. Otherwise, these are all slots of the service that are affected in only some of the
 * runs. They share one result, which is computed once.
 */
function createAlternativesFinder(runs: SimulationRuns, changesByRun: readonly SlotChanges[], nodeNames: NodeNames) {
  const slotsByKey = new Map<EffectKey, Map<SlotKey, { readonly slot: ComparedSlot; readonly times: number }>>()
  for (const [key, { slot, change, pendingTask }] of changesByRun.flatMap(run => [...run])) {
    const hasSecondPendingTask = slot.after.filter(isUnschedulable).length > 1
    for (const effect of [change, pendingTask !== null || hasSecondPendingTask ? ('waits' as const) : null]) {
      if (effect === null) continue
      const slots = slotsByKey.get(effectKey(slot, effect)) ?? new Map()
      slotsByKey.set(effectKey(slot, effect), slots.set(key, { slot, times: (slots.get(key)?.times ?? 0) + 1 }))
    }
  }
  const alternativesByKey = new Map<EffectKey, Alternatives>()
  const findPossibleNodes = createNodeFinder(runs, nodeNames)
  return (slot: ComparedSlot, change: Effect): Alternatives => {
    const slots = slotsByKey.get(effectKey(slot, change))
    if (slots === undefined || slots.get(slotKey(slot.sample))?.times === runs.length) return describeSlots([slot])
    const cached = alternativesByKey.get(effectKey(slot, change))
    if (cached !== undefined) return cached
    const alternatives = describeSlots(
      [...slots.values()].flatMap(entry => (entry.times < runs.length ? [entry.slot] : [])),
    )
    alternativesByKey.set(effectKey(slot, change), alternatives)
    return alternatives
  }

  function describeSlots(slots: readonly ComparedSlot[]): Alternatives {
    const [first = '', ...others] = slots
      .map(({ sample }) => formatTaskName(sample, nodeNames))
      .toSorted(compareNaturally)
    return {
      possibleTasks: [first, ...others],
      from: sortNodes(
        slots.flatMap(slot => findPreviousTask(slot)?.nodeId ?? []).map(id => toPlannedNode(nodeNames, id)),
      ),
      to: findPossibleNodes(slots.map(({ sample }) => slotKey(sample))),
    }
  }
}

/** Groups the slots of a service that can take each other's place: those with the same effect. */
type EffectKey = `${string} ${Effect}`

const effectKey = ({ serviceId }: ComparedSlot, change: Effect): EffectKey => `${serviceId} ${change}`

/** Groups the moves of a service that are counted together: those with the same effect and failure. */
type MoveKey = `${string} ${SlotChange['change']} ${PlannedFailure}`

const moveKey = (serviceId: string, change: SlotChange['change'], fails: PlannedFailure): MoveKey =>
  `${serviceId} ${change} ${fails}`

/** Counts the tasks of a service that are replaced or started, if the runs differ in their number. */
function countMoves(runs: SimulationRuns, changesByRun: readonly SlotChanges[]): ReadonlyMap<MoveKey, PlannedCount> {
  const counts = changesByRun.map((run, index) => {
    const started = [...run.values()].filter(({ change }) => change === 'moves' || change === 'starts')
    const movesByKey = Map.groupBy(started, ({ slot, change, fails }) => moveKey(slot.serviceId, change, fails))
    return { movesByKey, spared: countSparedSlots(runs[index], run) }
  })
  const keys = new Set(counts.flatMap(({ movesByKey }) => [...movesByKey.keys()]))
  return new Map(
    [...keys].flatMap(key => {
      const countByRun = counts.map(({ movesByKey }) => movesByKey.get(key)?.length ?? 0)
      const least = Math.min(...countByRun)
      const most = Math.max(...countByRun.map((count, index) => count + (counts[index]?.spared.get(key) ?? 0)))
      return least < most ? [[key, { least, most }] as const] : []
    }),
  )
}

/**
 * Counts the slots that keep their task because a rollback starts before the new task runs. A few milliseconds decide
 * this.
 */
function countSparedSlots(run: SimulationRun | undefined, changes: SlotChanges): ReadonlyMap<MoveKey, number> {
  if (run === undefined || run.rollbackStarts.size === 0) return new Map()
  const serviceIdBySlot = new Map([...run.failedTasks.values()].map(task => [slotKey(task), task.serviceId]))
  const spared = [...serviceIdBySlot].flatMap(([key, id]) =>
    run.rollbackStarts.has(id) && !changes.get(key)?.change ? [id] : [],
  )
  const sparedByKey = Map.groupBy(spared, id => moveKey(id, 'moves', 'never'))
  return new Map([...sparedByKey].map(([key, { length }]) => [key, length]))
}

type SlotChange = {
  readonly slot: ComparedSlot
  readonly change: PlannedMove['change'] | null
  readonly fails: PlannedFailure
  readonly pendingTask: StoredTask | null
}

type SlotChanges = ReadonlyMap<SlotKey, SlotChange>

function findSlotChanges(run: SimulationRun, baseline: SimulationRun | null): SlotChanges {
  const slots = compareSlots(run.copy, baseline?.copy ?? null)
  return new Map(
    slots.map(slot => [
      slotKey(slot.sample),
      {
        slot,
        change: findEffect(slot, run, baseline),
        fails: findFailure(slot, run, baseline),
        pendingTask: findNewlyPendingTask(slot),
      },
    ]),
  )
}

/** Returns one task for each slot of a changed service that was already pending, and still finds no suitable node. */
function findStillPending(
  { copy, changedServiceIds }: SimulationRun,
  changes: SlotChanges | undefined,
  nodeNames: NodeNames,
  findCause: (task: StoredTask) => string | null,
): Plan['pendingTasks'] {
  const pendingTasks = [...changedServiceIds]
    .flatMap(id => tasksOfService(copy.swarm, id))
    .filter(task => isLiveTask(task) && isUnschedulable(task) && !changes?.get(slotKey(task))?.pendingTask)
  return [...new Map(pendingTasks.map(task => [slotKey(task), task])).values()]
    .map(task => {
      const name = describeSlot(task, nodeNames)
      return {
        ...name,
        reason: task.status.error,
        cause: findCause(task),
        wasPending: true,
        possibleTasks: [name.task] as const,
      }
    })
    .toSorted((one, other) => compareNaturally(one.task, other.task))
}

function describeSlot(task: StoredTask, nodeNames: NodeNames) {
  const { serviceId, serviceName: service, slot, isBound, nodeId } = task
  return { serviceId, service, slot: isBound ? nodeId : String(slot), task: formatTaskName(task, nodeNames) }
}

function formatTaskName({ serviceId, serviceName, slot, isBound, nodeId }: StoredTask, nodeNames: NodeNames): string {
  return `${serviceName || serviceId}.${isBound ? (nodeNames.get(nodeId) ?? nodeId) : slot}`
}

/**
 * Which slot of a service is placed first is random too. So a slot with several possible nodes may also get the
 * possible nodes of other such slots, even if none of the runs shows it.
 */
function sharePossibleNodes(moves: readonly PlannedMove[]): readonly PlannedMove[] {
  const randomMoves = moves.filter(({ to }) => (to?.length ?? 0) > 1)
  const nodesByService = new Map(
    [...Map.groupBy(randomMoves, ({ serviceId }) => serviceId)].map(([serviceId, serviceMoves]) => {
      const nodes = new Map(serviceMoves.flatMap(({ to }) => to ?? []).map(node => [node.nodeId, node]))
      return [serviceId, sortNodes([...nodes.values()])]
    }),
  )
  return moves.map(move =>
    (move.to?.length ?? 0) > 1 ? { ...move, to: nodesByService.get(move.serviceId) ?? move.to } : move,
  )
}

/**
 * Returns a function that finds every node that some slots may get, in any of the runs. Tasks that were placed together
 * share their list of nodes, so a thousand of them need it sorted only once.
 */
function createNodeFinder(runs: SimulationRuns, nodeNames: NodeNames): (keys: readonly SlotKey[]) => PlannedMove['to'] {
  const toSortedNodes = (ids: readonly string[]) => sortNodes(ids.map(id => toPlannedNode(nodeNames, id)))
  // A node that was drained later in the run would have lost the task again.
  const sortValidNodes = memoizePair(({ swarm }: SimulationRun['copy'], ids: readonly string[]) =>
    toSortedNodes(ids.filter(id => !isInvalidNode(swarm.nodes[id]))),
  )
  return keys => {
    const lists = runs.flatMap(({ copy, possibleNodeIds }) =>
      keys
        .flatMap(key => [...tasksOfSlot(copy.swarm, key).filter(isLiveTask), ...findCompletedRun(copy, key)])
        .filter(task => task.nodeId !== '' && !wasOnNode(copy.initial.tasks[task.id], task.nodeId))
        .flatMap(({ id, nodeId }) => {
          const possible = sortValidNodes(copy, possibleNodeIds.get(id) ?? [])
          return possible?.some(node => node.nodeId === nodeId) ? [possible] : [possible, toSortedNodes([nodeId])]
        }),
    )
    const [first = null, ...others] = new Set(lists)
    return others.length === 0 ? first : sortNodes([first, ...others].flatMap(nodes => nodes ?? []))
  }
}

/** A task of a global service has its node while it is still pending. */
const wasOnNode = (task: StoredTask | undefined, nodeId: string): boolean =>
  task?.nodeId === nodeId && task.status.state !== 'pending'

export function sortNodes(nodes: readonly NodeIdentity[]): PlannedMove['to'] {
  const unique = [...new Map(nodes.map(node => [node.nodeId, node])).values()]
  const [first, ...others] = unique.toSorted((one, other) => compareNaturally(one.name, other.name))
  return first === undefined ? null : [first, ...others]
}
