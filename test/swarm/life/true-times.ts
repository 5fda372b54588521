import assert from 'node:assert/strict'
import { restartDelayMs } from '../../../source/simulator/orchestrator/restart.ts'
import { isLiveTask, isTerminalTask, type StoredTask } from '../../../source/simulator/state/objects.ts'
import type { Played } from './play-history.ts'

/** The facts about a task in the simulator's world. Times are in seconds, and infinite if the event never happened. */
export type TrueTimes = {
  readonly createdAt: number
  readonly restartDelayS: number
  /** When Swarm let the task start. */
  readonly permittedAt: number
  readonly startedAt: number
  /** When Swarm told the task to stop. */
  readonly shutdownRequestedAt: number
  /** When the managers stored the last report that a reading had. */
  readonly reportStoredAt: number
  readonly hasEnded: boolean
  /** The scheduler found no node for the task at first. */
  readonly hasLackedNode: boolean
  /** The clock of the task's node minus the true time. */
  readonly clockS: number
  /** The `Status.Timestamp` of each version that a reading had. */
  readonly timestamps: readonly number[]
  /** A reading had the time of the start. Later reports overwrite it. */
  readonly wasStartRead: boolean
  /** How far the first reading of the last state dates it before the task's creation, or after the managers stored it. */
  readonly impossibleS: number
}

const NEVER = Number.POSITIVE_INFINITY

/** Returns a lookup by task ID. `readAt`: the seconds in which the dashboard got a reading, in ascending order. */
export function collectTrueTimes(played: Played, readAt: readonly number[]): (id: string) => TrueTimes {
  const all = new Map(Array.from(played.versions, ([id, versions]) => [id, describeTask(played, versions, readAt)]))
  return id => all.get(id) ?? assert.fail(`the simulator has no task ${id}`)
}

function describeTask(played: Played, versions: readonly StoredTask[], readAt: readonly number[]): TrueTimes {
  const [{ id, createdAt }] = versions
  const findStored = (matches: (task: StoredTask) => boolean) => (versions.find(matches)?.updatedAt ?? NEVER) / 1000
  const read = versions.filter(({ updatedAt }, index) => {
    const at = readAt.find(second => second * 1000 >= updatedAt) ?? NEVER
    return at * 1000 < (versions[index + 1]?.updatedAt ?? NEVER) && played.seconds.get(at)?.listedTasks.has(id)
  })
  const last = read.at(-1)
  const sighted = read.find(({ status }) => status.state === last?.status.state)
  const clockS = versions.some(({ nodeId }) => nodeId === played.wrongClockId) ? played.clockS : 0
  const startedAtMs = played.starts.get(id) ?? NEVER
  return {
    createdAt: createdAt / 1000,
    restartDelayS: restartDelayMs(versions[0]) / 1000,
    permittedAt: findStored(({ desiredState }) => desiredState === 'running'),
    startedAt: startedAtMs / 1000,
    shutdownRequestedAt: findStored(task => !isLiveTask(task)),
    reportStoredAt: findStored(({ status }) => status.at === last?.status.at),
    hasEnded: read.some(isTerminalTask),
    hasLackedNode: versions.some(({ status }) => status.state === 'pending' && status.error !== ''),
    clockS,
    timestamps: read.map(({ status }) => status.at / 1000),
    wasStartRead: read.some(({ status }) => status.state === 'running' && status.at === startedAtMs + clockS * 1000),
    impossibleS: sighted ? Math.max(0, createdAt - sighted.status.at, sighted.status.at - sighted.updatedAt) / 1000 : 0,
  }
}
