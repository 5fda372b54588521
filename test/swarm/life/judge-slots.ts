import assert from 'node:assert/strict'
import { drawTimeLine, type TimeLineMoment } from '../../../source/dashboard/components/slots/time-line.ts'
import { findSlotLives, observedTasksBySlot } from '../../../source/dashboard/state/slot-tasks.ts'
import type { TaskLife } from '../../../source/swarm/life/task-life.ts'
import type { Task } from '../../../source/swarm/snapshot/task.ts'
import { SIGNS } from '../../helpers/rendering/slot-pictures.ts'
import { EPOCH_MS } from '../../helpers/simulated-swarm.ts'
import type { Played, Second } from './play-history.ts'
import { collectTrueTimes, type TrueTimes } from './true-times.ts'

/** Compares the slots of a dashboard with the containers that really ran in the simulator, second by second. */

/** Readings are a second apart, so are the cells, and a failure takes a cell of its own. */
export const TOLERANCE_S = 3
/** Swarm notices a lost node after up to three heartbeats and their jitter. A shorter outage leaves no trace. */
export const measureHeartbeatsS = ({ heartbeatS }: Played): number => 3 * heartbeatS + 5
/** A leader that has lost its majority answers for this long, and can mark no node as down. */
export const STALE_LEADER_S = 20
/** A new leader waits six heartbeats for each node, and keeps no trace of the time before it led. */
export const measureNewLeaderS = ({ heartbeatS }: Played): number => 6 * heartbeatS + 5
/** The manual says that a start which Swarm has overwritten is unknown for this long, and then shown as running. */
const USUAL_START_S = 15
/** Docker's default, which all services of the histories have. */
const STOP_GRACE_S = 10

/** A cell of one second, and what is needed to judge it. */
type Cell = {
  readonly at: number
  readonly moment: TimeLineMoment
  readonly life: TaskLife
  readonly slot: string
  readonly tasks: readonly Task[]
}

/** The judge of one dashboard. `isWrong` has the rules, and each exception is something that Swarm can't know. */
function createJudge(played: Played, listed: readonly Task[], hasWatched: boolean) {
  const { seconds, successors, now } = played
  const [heartbeatsS, newLeaderS] = [measureHeartbeatsS(played), measureNewLeaderS(played)]
  const readAt = hasWatched ? [...seconds].flatMap(([at, { isAnswered }]) => (isAnswered ? at : [])) : [now]
  const findTimes = collectTrueTimes(played, readAt)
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
    const isUnseen = !hasWatched || !seconds.get(at)?.isAnswered
    if (isUnseen && isShiftedByHiddenClock(cell)) return false
    if (moment === 'unknown' && isStoppedAtStart(cell)) return false
    if (moment === 'unknown' && !hasWatched) return !(isStartUnknown(cell) || isEndUnknown(cell))
    if (moment === 'lost' && isStoppedAfterReturn(cell)) return false
    if (moment === 'unknown' || moment === 'lost') {
      const around = between(at - TOLERANCE_S, at + (moment === 'lost' ? heartbeatsS : TOLERANCE_S))
      return hasWatched && !around.some(second => isSilent(cell)(second) || !second.isAnswered)
    }
    if (moment === 'failed') {
      const failedAt = findFirst(second => second.failedTasks.has(life.task.id)) ?? at
      if (!hasWatched && isFailureAfterUnknownTime(cell, failedAt)) return false
      return Math.abs(failedAt - at) > TOLERANCE_S && !between(failedAt - 1, failedAt + 1).some(isSilent(cell))
    }
    if (moment === 'running' || moment === 'stopping') {
      if (near(cell).some(({ running }) => running.has(slot)) || isUnnoticedLoss(cell)) return false
      if (isUnseen && isLongStart(cell)) return false
      return hasWatched || !(isLossWithoutLeader(cell) || isUnboundedEnd(cell) || isHiddenByUpdate(cell))
    }
    // Less than a second passes between two tasks of an update, so one task has to run in both seconds.
    const runsOn = (second: Second, index: number, all: readonly Second[]) =>
      tasks.some(({ id }) => second.runningTasks.has(id) && all[index + 1]?.runningTasks.has(id) !== false)
    const isUnreported = near(cell).some(second => isSilent(cell)(second) || second.isManagerCut)
    return near(cell).every(runsOn) && !(hasWatched && isUnreported) && !isLostWhileStopping(cell)
  }

  /** A lost task that nothing replaces stays lost until its node has returned and stopped it. */
  const isStoppedAfterReturn = (cell: Cell): boolean =>
    !successors.has(cell.life.task.id) && between(cell.at - STOP_GRACE_S - TOLERANCE_S, cell.at).some(isSilent(cell))

  /** A node fails while it stops a task for an update. The request then looks like one for the loss of that node. */
  const isLostWhileStopping = ({ at, tasks }: Cell): boolean =>
    tasks.some(({ id, nodeId }) => {
      const requestedAt = Math.floor(findTimes(id).shutdownRequestedAt)
      const silentIndex = between(requestedAt, requestedAt + STOP_GRACE_S).findIndex(({ silent }) => silent.has(nodeId))
      return silentIndex > 0 && at >= requestedAt && at <= requestedAt + silentIndex
    })

  /** A task was started and told to stop between two readings. That overwrites the time of the start. */
  function isStoppedAtStart({ at, life }: Cell): boolean {
    const { wasStartRead, startedAt, shutdownRequestedAt } = findTimes(life.task.id)
    return !wasStartRead && [startedAt, shutdownRequestedAt].every(time => Math.abs(Math.floor(time) - at) <= 1)
  }

  /**
   * A latecomer can't date a start that was overwritten, that came late, or that a wrong clock dated. Swarm keeps no trace
   * of how long the task waited for the restart delay, for the old task, or for a node.
   */
  function isStartUnknown({ at, life }: Cell): boolean {
    const times = findTimes(life.task.id)
    const afterDelay = times.createdAt + times.restartDelayS
    if (times.wasStartRead && times.clockS === 0 && times.startedAt <= afterDelay + USUAL_START_S) return false
    if (times.hasLackedNode && (times.clockS !== 0 || at <= times.reportStoredAt + TOLERANCE_S)) return true
    const stopS = [...successors.values()].includes(life.task.id) ? STOP_GRACE_S : 0
    return at <= Math.max(times.permittedAt, afterDelay + stopS) + USUAL_START_S + TOLERANCE_S
  }

  /**
   * A latecomer can't date an end that a wrong clock dated, or that the node reported after it was silent. With
   * start-first, only the start of the next task shows when Swarm told this one to stop.
   */
  function isEndUnknown(cell: Cell): boolean {
    const { hasEnded, clockS, createdAt, shutdownRequestedAt, reportStoredAt } = findTimes(cell.life.task.id)
    if (!hasEnded) return false
    if (clockS !== 0 || between(cell.at - TOLERANCE_S, Math.ceil(reportStoredAt)).some(isSilent(cell))) return true
    const overlaps = (next: TrueTimes) => next.createdAt > createdAt && next.permittedAt < shutdownRequestedAt
    const hidesRequest = (next: TrueTimes) =>
      overlaps(next) && !next.wasStartRead && cell.at >= next.createdAt - heartbeatsS
    // After a short drain, the next task of a global service appears as this one ends, like after a restart of the engine.
    const looksLikeRestart = (next: TrueTimes) =>
      cell.life.task.slot === 0 &&
      next.createdAt > shutdownRequestedAt &&
      next.createdAt <= reportStoredAt + TOLERANCE_S
    return cell.tasks.map(({ id }) => findTimes(id)).some(next => hidesRequest(next) || looksLikeRestart(next))
  }

  function isUnnoticedLoss(cell: Cell): boolean {
    const before = between(cell.at - heartbeatsS - (near(cell).some(lacksLeader) ? STALE_LEADER_S : 0), cell.at)
    return before.some(second => second.runningTasks.has(cell.life.task.id)) && before.some(isSilent(cell))
  }

  const isLossWithoutLeader = (cell: Cell) =>
    near(cell).some(isSilent(cell)) && between(cell.at - newLeaderS - heartbeatsS, cell.at).some(lacksLeader)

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

  /** Nothing dates a failure whose successor Swarm has deleted. Its symbol ends an unknown time that has to include it. */
  function isFailureAfterUnknownTime({ at, life: { task, phases } }: Cell, failedAt: number): boolean {
    const last = phases.at(-1)
    const isIncluded = last?.doing === 'unknown' && last.from <= EPOCH_MS + failedAt * 1000 && failedAt <= at
    return isIncluded && !listed.some(({ id }) => id === successors.get(task.id))
  }

  /** A task needed more than the usual time to start, and no reading had its start by a right clock. */
  function isLongStart({ at, life }: Cell): boolean {
    const { wasStartRead, clockS, permittedAt, startedAt } = findTimes(life.task.id)
    return (!wasStartRead || clockS !== 0) && at >= permittedAt + USUAL_START_S - TOLERANCE_S && at < startedAt
  }

  /** An error within the tolerance proves nothing, because healthy clocks differ too. */
  const isClockProven = listed.some(({ id }) => findTimes(id).impossibleS > TOLERANCE_S)

  /** No task proves that its node's clock is wrong, and the cell is between a timestamp of that node and the true time. */
  function isShiftedByHiddenClock({ at, tasks }: Cell): boolean {
    const isBetween = (one: number, other: number) =>
      at >= Math.min(one, other) - TOLERANCE_S && at <= Math.max(one, other) + TOLERANCE_S
    const isShifted = ({ clockS, timestamps }: TrueTimes) =>
      clockS !== 0 && timestamps.some(timestamp => isBetween(timestamp, timestamp - clockS))
    return !isClockProven && tasks.some(({ id }) => isShifted(findTimes(id)))
  }

  return isWrong
}

/** Describes the first wrong second of each slot, and counts the cells by their moment. */
export function compareSlots(
  played: Played,
  who: 'watcher' | 'latecomer',
  counts: Record<string, number>,
): readonly string[] {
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

/** The tasks that the engine listed for two intervals, and that the watcher did not show by then or has lost since. */
export function findMissedTasks({ seconds, watcher }: Played): readonly string[] {
  const { reading, taskHistory } = watcher.app.state.swarm
  const slots = (reading?.cluster.services ?? []).flatMap(entry => [
    ...observedTasksBySlot(taskHistory, entry).values(),
  ])
  const seen = new Set(slots.flat().map(({ task }) => task.id))
  const isListed = (id: string, at: number) =>
    seconds.get(at)?.isAnswered && !seconds.get(at)?.isManagerCut && seconds.get(at)?.listedTasks.has(id)
  return [...seconds].flatMap(([at, { listedTasks }]) =>
    [...listedTasks].filter(
      id => isListed(id, at) && isListed(id, at + 1) && !(seen.has(id) && seconds.get(at + 1)?.shownTasks.has(id)),
    ),
  )
}
