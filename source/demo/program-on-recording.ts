import { NO_ENGINES, type Replay } from '../dashboard/entry-points/open-replay.ts'
import { beginReplay, withPast } from '../dashboard/features/history/seek.ts'
import { KEY_ACTIONS } from '../dashboard/input/key-actions.ts'
import { createPerform } from '../dashboard/runtime/perform.ts'
import { createInitialState, DEFAULT_PREFERENCES } from '../dashboard/state/initial-state.ts'
import type { Preferences } from '../dashboard/state/state.ts'
import { createVirtualClock } from './virtual-clock.ts'
import { startVirtualTimeProgram, type VirtualTimeProgram } from './virtual-time-program.ts'

/** Starts the dashboard on a recording, with a virtual clock that begins at `startAt`, milliseconds since 1970. */
export function startProgramOnRecording(options: {
  readonly replay: Replay
  readonly speed: number
  readonly startAt: number
  readonly columns: number
  readonly rows: number
  readonly preferences: Partial<Preferences>
}): VirtualTimeProgram {
  const { replay, speed, startAt, columns, rows } = options
  const clock = createVirtualClock(startAt)
  const state = createInitialState({
    settings: {
      source: { kind: 'recording', name: replay.name },
      hosts: [],
      bindings: KEY_ACTIONS,
      intervalMs: 1000,
      isReadOnly: false,
    },
    preferences: { ...DEFAULT_PREFERENCES, timeZone: 'utc', ...options.preferences },
    now: startAt,
    columns,
    rows,
  })
  return startVirtualTimeProgram({
    clock,
    hasRealData: true,
    state: withPast(beginReplay(state), { speed }),
    perform: terminal => createPerform(NO_ENGINES, terminal, { clock, timeline: replay.timeline }),
    activityCount: () => 0,
    close: async () => {},
  })
}
