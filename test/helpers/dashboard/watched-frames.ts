import assert from 'node:assert/strict'
import type { Timeline } from '../../../source/dashboard/features/history/replay/timeline.ts'
import { beginReplay, onMomentFound, seek } from '../../../source/dashboard/features/history/seek.ts'
import { goTo } from '../../../source/dashboard/features/navigation/views.ts'
import { KEY_ACTIONS } from '../../../source/dashboard/input/key-actions.ts'
import type { Observe } from '../../../source/dashboard/runtime/program.ts'
import { trackedOperations } from '../../../source/dashboard/screens/operations/tracked-operations.ts'
import { withSwarm, withUi } from '../../../source/dashboard/state/change-state.ts'
import { createInitialState } from '../../../source/dashboard/state/initial-state.ts'
import { isRoutine } from '../../../source/dashboard/state/journal.ts'
import { NO_NODE_REQUESTS } from '../../../source/dashboard/state/node-requests.ts'
import type { ScreenRef } from '../../../source/dashboard/state/screen.ts'
import type { State } from '../../../source/dashboard/state/state.ts'
import { frameOf } from '../rendering/frame.tsx'

/** A frame of the dashboard. `at`: milliseconds since 1970. */
export type WatchedFrame = {
  readonly at: number
  readonly screen: ScreenRef
  readonly size: State['ui']['size']
  /** The user's selection, which the replay also uses. */
  readonly navigation: State['ui']['navigation']
  readonly rows: readonly string[]
  /** The number of rows above the keys that show the progress of the user's own operations. */
  readonly ownRows: number
}

/**
 * Records frames of the dashboard: one screen for each reading, in turn, and all screens after an event. If several
 * changes have the same time, only the last one is recorded. Frames with an open question are left out. `screensOf`:
 * the screens that exist in a state.
 */
export function watchFrames(screensOf: (state: State) => readonly ScreenRef[]) {
  const frames: WatchedFrame[] = []
  let turn = 0
  let latest: { readonly state: State; readonly isEvent: boolean } | null = null
  const draw = () => {
    if (latest === null) return
    const { state, isEvent } = latest
    const screens = screensOf(state)
    for (const screen of isEvent ? screens : screens.slice(turn % screens.length).slice(0, 1)) {
      const { now: at } = state
      const { size, navigation } = state.ui
      frames.push({ at, screen, size, navigation, rows: rowsOf(state, screen), ownRows: ownRowsOf(state) })
    }
    turn += 1
    latest = null
  }
  const observe: Observe = (event, before, after) => {
    if (latest !== null && latest.state.now !== after.now) draw()
    const hasRead = event.kind === 'reading-received' && after.swarm.reading !== before.swarm.reading
    const isEvent =
      countEvents(after) > countEvents(before) || after.swarm.polling.link.kind !== before.swarm.polling.link.kind
    if (
      after.swarm.reading === null ||
      !(hasRead || isEvent || latest !== null) ||
      after.swarm.operations.question !== null
    )
      return
    latest = { state: after, isEvent: isEvent || latest?.isEvent === true }
  }
  return {
    observe,
    frames: (): readonly WatchedFrame[] => {
      draw()
      return frames
    },
  }
}

/** Counts the events in the journal. Repeated entries, new tasks and regular ends of tasks are not events. */
const countEvents = ({ swarm: { journal } }: State): number => journal.filter(entry => !isRoutine(entry)).length

/**
 * Replays each frame and compares the parts that must be equal. A replay has another header, other keys, no progress of
 * the user's own operations, and one more row for the time bar.
 */
export function compareWithReplay(frames: readonly WatchedFrame[], moments: Timeline): void {
  let state = createReplayState(0, 0)
  for (const { at, screen, size, navigation, rows, ownRows } of frames) {
    const found = moments.seek({ kind: 'time', at })
    assert.ok(typeof found !== 'string', String(found))
    const sought = seek(withUi(state, { size: { ...size, rows: size.rows + 1 } }), { kind: 'time', at }).state
    state = onMomentFound(sought, sought.past?.lastRequestId ?? 0, found, moments.outline()).state
    const replayed = rowsOf(withUi(state, { navigation }), screen)
    const where = `${JSON.stringify(screen)} at ${new Date(at).toISOString()}`
    assert.deepEqual(replayed.slice(1, -2 - ownRows), rows.slice(1, -1 - ownRows).map(dropMeasureHint), where)
  }
}

/** The screen at the end of a recording. */
export function drawLastMoment(moments: Timeline, screen: ScreenRef, columns: number, rows: number): string {
  const sought = seek(createReplayState(columns, rows), { kind: 'last' }).state
  const found = moments.seek({ kind: 'last' })
  return rowsOf(onMomentFound(sought, sought.past?.lastRequestId ?? 0, found, moments.outline()).state, screen).join(
    '\n',
  )
}

function createReplayState(columns: number, rows: number): State {
  const settings = {
    source: { kind: 'recording', name: 'test' },
    hosts: [],
    bindings: KEY_ACTIONS,
    intervalMs: 1000,
    isReadOnly: true,
  } as const
  return beginReplay(createInitialState({ settings, now: 0, columns, rows }))
}

/** Nothing can be measured in the past. A card may cover the end of the hint. */
const dropMeasureHint = (row: string): string =>
  row.replace(/([─━]) % measure[A-Za-z ]*/, (hint, line: string) => line.repeat(hint.length))

const ownRowsOf = (state: State): number => Math.min(1, trackedOperations(state).length)

const rowsOf = (state: State, screen: ScreenRef): readonly string[] => {
  // As after a key: until then the result of the latest operation stands before newer events.
  const navigation = { ...state.ui.navigation, notice: null, lastSeenEntry: Number.POSITIVE_INFINITY }
  const shown = goTo(withUi(state, { navigation }), screen)
  // The trends report on running requests to nodes, which are not recorded.
  return frameOf(screen.kind === 'trends' ? withSwarm(shown, { nodeRequests: NO_NODE_REQUESTS }) : shown).split('\n')
}
