import assert from 'node:assert/strict'
import { test } from 'node:test'
import { setImmediate } from 'node:timers/promises'
import fc from 'fast-check'
import { drawTimeLine, type TimeLineMoment } from '../../../source/dashboard/components/slots/time-line.ts'
import { createVisibilityTracker } from '../../../source/dashboard/features/history/replay/visibility.ts'
import { findSlotLives, observedTasksBySlot } from '../../../source/dashboard/state/slot-tasks.ts'
import { createFactGatherer } from '../../../source/report/gather-facts.ts'
import type { TaskLife } from '../../../source/swarm/life/task-life.ts'
import type { Task } from '../../../source/swarm/snapshot/task.ts'
import {
  briefTraces,
  healthyUpdates,
  histories,
  type Played,
  play,
  record,
  type Second,
} from '../../helpers/dashboard/play-history.ts'
import { HAS_USUAL_CASES, seeded } from '../../helpers/properties.ts'
import { SIGNS } from '../../helpers/rendering/slot-pictures.ts'
import { EPOCH_MS } from '../../helpers/simulated-swarm.ts'
import { sweepRuns } from '../../helpers/sweeps.ts'

/** Compares the slots and the summaries of a dashboard with the containers that really ran in the simulator, second by second. */

/** Readings are a second apart, so are the cells, and a failure takes a cell of its own. */
const TOLERANCE_S = 3
/** Swarm notices a lost node after up to three heartbeats and their jitter. A shorter outage leaves no trace. */
const HEARTBEATS_S = 20
/** A leader that has lost its majority answers for this long, and can mark no node as down. */
const STALE_LEADER_S = 20
/** A new leader waits this long for each node, and keeps no trace of the time before it led. */
const NEW_LEADER_S = 35
/** A start whose time Swarm has overwritten is taken to be no later than this after Swarm let the task start. */
const USUAL_START_S = 15

/** A cell of one second, and what is needed to judge it. */
type Cell = {
  readonly at: number
  readonly moment: TimeLineMoment
  readonly life: TaskLife
  readonly slot: string
  readonly tasks: readonly Task[]
}

/** The judge of one dashboard. `isWrong` has the rules, and each exception is something that Swarm can't know. */
function createJudge({ seconds, successors, wrongClockId }: Played, listed: readonly Task[], hasWatched: boolean) {
  const between = (from: number, to: number) =>
    Array.from({ length: to - from + 1 }, (_, index) => seconds.get(from + index) ?? []).flat()
  const findFirst = (matches: (second: Second) => boolean) => [...seconds].find(([, second]) => matches(second))?.[0]
  const isSilent =
    ({ life }: Cell) =>
    (second: Second) =>
      second.silent.has(life.task.nodeId)
  const near = ({ at }: Cell) => between(at - TOLERANCE_S, at + TOLERANCE_S)
  const lacksLeader = (second: Second) => !second.hasLeader

  function isWrong(cell: Cell): boolean {
    const { at, moment, life, slot, tasks } = cell
    if (!hasWatched && tasks.some(({ nodeId }) => hasUnprovenClock(nodeId))) return false
    if (moment === 'unknown' && isStoppedAtStart(cell)) return false
    if (moment === 'unknown' || moment === 'lost') {
      const around = between(at - TOLERANCE_S, at + (moment === 'lost' ? HEARTBEATS_S : TOLERANCE_S))
      return hasWatched && !around.some(second => isSilent(cell)(second) || !second.isAnswered)
    }
    if (moment === 'failed') {
      const failedAt = findFirst(second => second.failedTasks.has(life.task.id)) ?? at
      return Math.abs(failedAt - at) > TOLERANCE_S && !between(failedAt - 1, failedAt + 1).some(isSilent(cell))
    }
    if (moment === 'running' || moment === 'stopping') {
      if (near(cell).some(({ running }) => running.has(slot)) || isUnnoticedLoss(cell)) return false
      return (
        hasWatched ||
        !(isLossWithoutLeader(cell) || isUnboundedEnd(cell) || isHiddenByUpdate(cell) || isLongStart(cell))
      )
    }
    // Less than a second passes between two tasks of an update, so one task has to run in both seconds.
    const runsOn = (second: Second, index: number, all: readonly Second[]) =>
      tasks.some(({ id }) => second.runningTasks.has(id) && all[index + 1]?.runningTasks.has(id) !== false)
    return near(cell).every(runsOn) && !(hasWatched && near(cell).some(isSilent(cell)))
  }

  /** A task was started and released between two readings. The release overwrites the time of the start. */
  function isStoppedAtStart({ at, life: { start, task } }: Cell): boolean {
    const times = [start?.earliest, task.sighting.releasedAt]
    return times.every(time => time != null && Math.abs((time - EPOCH_MS) / 1000 - at) <= 1)
  }

  function isUnnoticedLoss(cell: Cell): boolean {
    const before = between(cell.at - HEARTBEATS_S - (near(cell).some(lacksLeader) ? STALE_LEADER_S : 0), cell.at)
    return before.some(second => second.runningTasks.has(cell.life.task.id)) && before.some(isSilent(cell))
  }

  const isLossWithoutLeader = (cell: Cell) =>
    near(cell).some(isSilent(cell)) && between(cell.at - NEW_LEADER_S - HEARTBEATS_S, cell.at).some(lacksLeader)

  /** Swarm deletes the tasks of a slot in any order. Without the next task, nothing bounds an end that was reported late. */
  function isUnboundedEnd(cell: Cell): boolean {
    const { task, ending } = cell.life
    const evidence = near(cell).some(isSilent(cell)) ? listed.filter(({ nodeId }) => nodeId === task.nodeId) : [task]
    return ending !== null && evidence.some(({ id }) => !listed.some(next => next.id === (successors.get(id) ?? id)))
  }

  /** The task of a global service is reported as stopped when its node returns. If an update waited, it looks like its cause. */
  const isHiddenByUpdate = (cell: Cell) => {
    const { task } = cell.life
    const next = listed.find(({ id }) => id === successors.get(task.id))
    const isUpdated = next !== undefined && next.template.version !== task.template.version
    return task.slot === 0 && task.state === 'shutdown' && isUpdated && near(cell).some(isSilent(cell))
  }

  const isLongStart = ({ at, life: { start, task } }: Cell) =>
    start !== null &&
    start.latest - start.earliest >= USUAL_START_S * 1000 &&
    at < (findFirst(second => second.runningTasks.has(task.id)) ?? Number.POSITIVE_INFINITY)

  /** Each time of the node's tasks is possible, although its clock is wrong. */
  const hasUnprovenClock = (nodeId: string) =>
    nodeId === wrongClockId &&
    listed.every(
      ({ nodeId: id, createdAt, sighting }) =>
        id !== nodeId || (sighting.at >= createdAt - 2000 && sighting.at <= sighting.storedAt + 2000),
    )

  return isWrong
}

/** Describes the first wrong second of each slot, and counts the cells by their moment. */
function compare(played: Played, who: 'watcher' | 'latecomer', counts: Record<string, number>): readonly string[] {
  const { seconds, now } = played
  const { state } = played[who].app
  const cluster = state.swarm.reading?.cluster ?? assert.fail(`the ${who} has no reading`)
  const isWrong = createJudge(played, cluster.snapshot.tasks, who === 'watcher')
  const scale = { cells: now, cellMs: 1000, endsAt: EPOCH_MS + now * 1000 }
  return cluster.services.flatMap(entry =>
    [...observedTasksBySlot(state.swarm.taskHistory, entry)].flatMap(([key, observed]) => {
      const [slot, tasks] = [`${entry.service.name} ${key}`, observed.map(({ task }) => task)]
      const cells = drawTimeLine(
        findSlotLives(state, entry, observed, scale.endsAt - scale.cells * scale.cellMs),
        scale,
        entry.kind,
      )
      for (const { moment } of cells) counts[moment] = (counts[moment] ?? 0) + 1
      const wrong = cells.findIndex(
        ({ moment, life }, at) => life !== null && at >= TOLERANCE_S && isWrong({ at, moment, life, slot, tasks }),
      )
      if (wrong < 0) return []
      const excerpt = (signs: readonly string[]) => signs.slice(Math.max(0, wrong - 60), wrong + 60).join('')
      const drawn = excerpt(cells.map(({ moment }) => SIGNS[moment]))
      const real = excerpt(cells.map((_, at) => (seconds.get(at)?.running.has(slot) ? '#' : ' ')))
      return `${who}, ${slot}, second ${wrong}:\ndrawn |${drawn}|\nreal  |${real}|`
    }),
  )
}

/** The periods of over 30 s in which a service that had run had no running container, in seconds. */
function listRealOutages({ seconds }: Played, service: string): readonly { from: number; to: number }[] {
  const upAt = [...seconds].flatMap(([at, { up }]) => (up.has(service) ? at : []))
  const ends = [...upAt.slice(1), Math.max(...seconds.keys()) + 1]
  return upAt.map((at, index) => ({ from: at + 1, to: ends[index] ?? at })).filter(({ from, to }) => to - from > 30)
}

/** Describes each all-clear during an outage, and each outage that the report misses, repeats, misdates or invents. */
async function compareSummaries(played: Played, counts: Record<string, number>): Promise<readonly string[]> {
  const { seconds } = played
  const between = (from: number, to: number) => [...seconds].flatMap(([at, one]) => (at >= from && at <= to ? one : []))
  const isBlind = (second: Second) => !second.isAnswered || !second.hasLeader
  const hasSilentNode = (second: Second) => second.silent.size > 0
  /** A node that returns before Swarm misses it leaves no trace of when it left. */
  const hasQuickReturn = (at: number) =>
    [...(seconds.get(at)?.silent ?? [])].some(id =>
      between(at, at + HEARTBEATS_S).some(({ silent }) => !silent.has(id)),
    )
  /** How much later than its start Swarm can show an outage. */
  const measureDelay = (at: number) => {
    if (between(at - TOLERANCE_S, at + HEARTBEATS_S).some(isBlind)) return STALE_LEADER_S + NEW_LEADER_S
    return between(at - 1, at + 1).some(hasSilentNode) ? HEARTBEATS_S + TOLERANCE_S : TOLERANCE_S
  }
  const [visibility, lines] = [createVisibilityTracker(), await record(played)]
  for (const line of lines) visibility.add(line, line.at)
  const { periods, recorded } = visibility.result()
  const gatherer = createFactGatherer(periods, recorded)
  for (const line of lines) gatherer.add(line)
  const { services, problems } = gatherer.result() ?? assert.fail('no report')
  const toSecond = (at: number) => Math.round((at - EPOCH_MS) / 1000)

  return services.flatMap(({ name, outages }) => {
    const listed = problems
      .filter(({ object, isOutage }) => isOutage && 'name' in object && object.name === name)
      .map(({ firstAt }) => outages.find(({ from }) => from === firstAt) ?? assert.fail('an unknown outage'))
      .map(({ from, to }) => ({ from: toSecond(from), to: toSecond(to) }))
    const invented = listed.filter(({ from, to }) =>
      between(from + HEARTBEATS_S, to - TOLERANCE_S).every(second => second.serving.has(name)),
    )
    const firstRunAt = [...seconds].find(([, { up }]) => up.has(name))?.[0] ?? Number.POSITIVE_INFINITY
    const falseAllClear = [...seconds].filter(
      ([at, { isAllClear }]) =>
        isAllClear && at > firstRunAt && !between(at - findUnnoticed(at), at).some(({ up }) => up.has(name)),
    )
    function findUnnoticed(at: number): number {
      const lastUpAt = [...seconds].findLast(([other, { up }]) => other <= at && up.has(name))?.[0] ?? at
      return measureDelay(lastUpAt + 1)
    }
    const wrong = listRealOutages(played, name).filter(real => {
      const found = listed.filter(({ from, to }) => from < real.to && to > real.from + TOLERANCE_S)
      const blindS = between(real.from - TOLERANCE_S, real.to).filter(isBlind).length
      // Nothing shows an outage while no manager answers.
      if (found.length === 0 && blindS > 0 && real.to - real.from - blindS - measureDelay(real.from) <= 30) return false
      counts.outages = (counts.outages ?? 0) + 1
      // Swarm does not count a task that is stopping, or that it can't reach.
      const lastServedAt = [...seconds].findLast(([at, { serving }]) => at < real.from && serving.has(name))?.[0] ?? 0
      const [{ from } = { from: Number.NaN }] = found
      const lateS = blindS > 0 || hasQuickReturn(real.from) ? blindS + measureDelay(real.from) : 2 * TOLERANCE_S
      return found.length !== 1 || !(from >= lastServedAt - 2 * TOLERANCE_S && from <= real.from + lateS)
    })
    return [
      ...falseAllClear.slice(0, 1).map(([at]) => `${name} is down, but all is clear in second ${at}`),
      ...invented.map(({ from, to }) => `${name} ran from ${from} to ${to}, but the report has an outage`),
      ...wrong.map(
        ({ from, to }) => `${name} was down from ${from} to ${to}, but the report has ${JSON.stringify(listed)}`,
      ),
    ]
  })
}

/** Too rare in random histories: a service is down for many seconds before that is a problem. */
const SLOW_REPLACEMENT = {
  seed: 1,
  clockS: 0,
  steps: [{ change: { kind: 'update', service: 'db', image: 'slow:1' }, pauseS: 70 }],
} as const

test('the slots and the summaries show what really ran, for a dashboard that watched and for one that starts afterwards', async () => {
  const counts = { watcher: {}, latecomer: {} } as Record<'watcher' | 'latecomer', Record<string, number>>
  const summaries = { outages: 0 }
  await fc.assert(
    fc.asyncProperty(histories, async history => {
      // Caches hold their weak references until the event loop turns.
      await setImmediate()
      const played = play(history)
      assert.deepEqual(findMissedTasks(played), [])
      const wrong = [
        ...compare(played, 'watcher', counts.watcher),
        ...compare(played, 'latecomer', counts.latecomer),
        ...(await compareSummaries(played, summaries)),
      ]
      assert.ok(wrong.length === 0, wrong.join('\n'))
    }),
    { ...seeded(16), examples: [[SLOW_REPLACEMENT]], endOnFailure: true },
  )
  if (!HAS_USUAL_CASES) return
  assert.ok(summaries.outages >= 5, 'the histories have outages')
  for (const { running = 0, waiting = 0, lost = 0, failed = 0, unknown = 0 } of Object.values(counts)) {
    assert.ok(waiting > 0 && lost > 0 && failed > 0 && unknown > 0, 'the histories have all kinds of trouble')
    assert.ok(unknown < running / 4, 'unknown time is the exception')
  }
})

/** The tasks that the engine listed for two intervals, and that the watcher did not show by then or has lost since. */
function findMissedTasks({ seconds, watcher }: Played): readonly string[] {
  const { reading, taskHistory } = watcher.app.state.swarm
  const slots = (reading?.cluster.services ?? []).flatMap(entry => [
    ...observedTasksBySlot(taskHistory, entry).values(),
  ])
  const seen = new Set(slots.flat().map(({ task }) => task.id))
  const isListed = (id: string, at: number) => seconds.get(at)?.isAnswered && seconds.get(at)?.listedTasks.has(id)
  return [...seconds].flatMap(([at, { listedTasks }]) =>
    [...listedTasks].filter(
      id => isListed(id, at) && isListed(id, at + 1) && !(seen.has(id) && seconds.get(at + 1)?.shownTasks.has(id)),
    ),
  )
}

test('the slots have every task that was listed for two intervals, with a low history limit and no restart delay', async () => {
  await fc.assert(
    fc.asyncProperty(histories, briefTraces, async (history, traces) => {
      await setImmediate()
      const crash = { change: { kind: 'crash', service: 'web' }, pauseS: 10 } as const
      const played = play({ ...history, steps: [crash, ...history.steps] }, traces)
      assert.deepEqual(findMissedTasks(played), [])
      const wrong = [...compare(played, 'watcher', {}), ...(await compareSummaries(played, {}))]
      assert.ok(wrong.length === 0, wrong.join('\n'))
    }),
    { ...seeded(sweepRuns(10)), endOnFailure: true },
  )
})

test('healthy rolling updates raise no alert', async () => {
  await fc.assert(
    fc.asyncProperty(healthyUpdates, async history => {
      await setImmediate()
      const played = play(history)
      assert.deepEqual([...played.alerts, ...(await compareSummaries(played, {}))], [])
    }),
    { ...seeded(sweepRuns(5)), endOnFailure: true },
  )
})
