import { findPeriodMs, type ReadingScope } from '../../../swarm/connection/reading-periods.ts'
import type { State } from '../../state/state.ts'

/** A reading asks only for changes, unless a full one is due, the connection was interrupted, or a guard depends on it. */
export function chooseScope(state: State): ReadingScope {
  const { intervalMs } = state.settings
  const { reading, polling } = state.swarm
  if (reading?.host !== polling.host || polling.link.kind !== 'live') return FULL
  const periodMs = findPeriodMs('tasks', reading.cluster.snapshot.tasks.length, intervalMs)
  const isDue = polling.needsFullReading || state.now - polling.fullReadingAt >= periodMs
  return isDue ? FULL : { kind: 'changes', intervalMs }
}

const FULL: ReadingScope = { kind: 'full' }

/** Whether a decision has to wait for a full reading. While the swarm does not answer, the guards refuse on their own. */
export function isFullReadingAwaited({ swarm: { reading, polling }, now }: State): boolean {
  const isOutdated = polling.outdatedRequestId !== null || polling.fullReadingAt < now - FRESH_MS
  return reading !== null && polling.link.kind === 'live' && isOutdated
}

const FRESH_MS = 1_000
