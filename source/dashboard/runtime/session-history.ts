import { HOUR_MS } from '../../basics/time-units.ts'
import type { SessionRecorder } from '../features/history/recorder/session-recorder.ts'
import type { SeekableTimeline } from './perform-seek.ts'
import type { Observe } from './program.ts'

/** The history of this session, for looking back in the live dashboard. Old parts are dropped to limit memory use. */
export type SessionHistory = SeekableTimeline & {
  readonly observe: Observe
  /** Loads the recorder and passes it the events that have been observed so far. */
  readonly start: () => Promise<void>
}

/** Twelve hours. On a busy swarm 8 MiB are less: a few hours with five nodes. */
const BOUNDS = { bytes: 8 * 2 ** 20, ms: 12 * HOUR_MS }

/** Its modules are loaded in `begin`, after the first frame, so that they do not delay it. */
export function createSessionHistory(): SessionHistory {
  let recorder: SessionRecorder | null = null
  let earlierEvents: Parameters<Observe>[] | null = []

  return {
    observe: (event, before, after) => {
      if (recorder !== null) recorder.observe(event, before, after)
      else earlierEvents?.push([event, before, after])
    },
    start: async () => {
      const { createSessionRecorder } = await import('../features/history/recorder/session-recorder.ts')
      recorder = createSessionRecorder(BOUNDS)
      for (const step of earlierEvents ?? []) recorder.observe(...step)
      earlierEvents = null
    },
    seek: target => recorder?.timeline.seek(target) ?? 'No history yet',
    outline: () => recorder?.timeline.outline() ?? { from: 0, to: 0, periods: [], events: [], clock: [] },
    dropBefore: before => recorder?.timeline.dropBefore(before),
  }
}

/** For programs without a screen. It stores nothing. */
export const NO_SESSION_HISTORY: SessionHistory = {
  observe: () => {},
  start: async () => {},
  seek: () => 'No history',
  outline: () => ({ from: 0, to: 0, periods: [], events: [], clock: [] }),
  dropBefore: () => {},
}
