import type { Clock } from '../../basics/clock.ts'
import { isSameList } from '../../basics/objects.ts'
import { hasUnfinishedUpdate } from '../../swarm/cluster/updates/update-progress.ts'
import { loadCharts, loadedCharts } from '../components/chart/load-charts.ts'
import { layoutDashboard } from '../frame/layout-dashboard.ts'
import type { FrameLimits } from '../options.ts'
import type { Program } from '../runtime/program.ts'
import { problemsOf } from '../screens/problems/problems.ts'
import { findScreen } from '../screens/registry.ts'
import { currentView } from '../state/screen.ts'
import type { State } from '../state/state.ts'
import { hasOtherContent, rateChange, type Urgency } from './change-urgency.ts'
import { type FrameOutput, paceFrames } from './frame-pace.ts'

/** Decides which states of a running program become frames. */
export type Frames = {
  /** The state to render. A new object for each frame. */
  readonly latest: () => { readonly state: State }
  /** Calls the listener when `latest` has changed. Returns a function that removes it. */
  readonly subscribe: (listener: () => void) => () => void
  /** Call this with the lines of each frame that looks different. */
  readonly onShown: (lines: readonly string[]) => void
  readonly stop: () => void
}

/** Ages wait for the next reading, and news for the events that follow it. Answers to the user do not wait. */
const DELAY_MS = { answer: 0, news: 40, time: 250 } as const satisfies Partial<Record<Urgency, number>>

/**
 * Time alone changes ages and charts. While the screen shows seconds, it changes within `TICKING_MS`,
 * and each second gets a frame. A screen that has been still for longer gets one only with every tenth tick.
 */
const TICKING_MS = 2_500
const STILL_MS = 9_500
/** A calm swarm is the exception: its seconds get frames only for this time after a change or a key. */
const ATTENTION_MS = 10_000

/** Draws the program's state at once, and again when the frame may look different, within the limits. */
export function drawOnChange(options: {
  readonly program: Program
  readonly clock: Clock
  readonly limits: FrameLimits
  readonly output: FrameOutput
  readonly onDrawn: (state: State) => void
}): Frames {
  const { program, clock, limits, output, onDrawn } = options
  const listeners = new Set<() => void>()
  const pace = paceFrames({ clock, limits, output, draw })
  let latest = { state: program.state() }
  let shownLines: readonly string[] = []
  let drawnAt = clock.monotonicNow()
  let changedAt = drawnAt
  let activeAt = drawnAt
  onDrawn(latest.state)
  const unsubscribe = program.subscribe((state, event) => {
    const urgency = rateChange(latest.state, state, event)
    if (urgency === 'answer' || (urgency === 'news' && hasOtherContent(latest.state, state)))
      activeAt = clock.monotonicNow()
    if (urgency !== 'nothing' && !(urgency === 'time' && isStill())) pace.requestFrame(DELAY_MS[urgency])
  })

  function isStill(): boolean {
    const now = clock.monotonicNow()
    const canWait = now - changedAt > TICKING_MS || (now - activeAt > ATTENTION_MS && isCalm(program.state()))
    return canWait && now - drawnAt < STILL_MS && [latest.state, program.state()].every(isFresh)
  }

  function draw(): void {
    latest = { state: program.state() }
    drawnAt = clock.monotonicNow()
    for (const listener of listeners) listener()
    onDrawn(latest.state)
  }

  function onShown(lines: readonly string[]): void {
    // A change in the header is no sign that the screen shows seconds again.
    if (drawnAt - changedAt <= TICKING_MS || !isSameList(lines.slice(1), shownLines.slice(1))) changedAt = drawnAt
    shownLines = lines
    prepareCharts(latest.state)
  }

  /** The first frame with charts loads them, and is drawn again when they are there. */
  function prepareCharts(state: State): void {
    if (loadedCharts() === null && showsCharts(state)) {
      void loadCharts().then(() => pace.requestFrame(DELAY_MS.answer))
    }
  }

  return {
    latest: () => latest,
    subscribe: listener => {
      listeners.add(listener)
      return () => listeners.delete(listener)
    },
    onShown,
    stop: () => {
      unsubscribe()
      pace.stop()
    },
  }
}

const showsCharts = (state: State): boolean =>
  findScreen(currentView(state).screen).hasCharts?.(state, layoutDashboard(state).body) ?? false

/** Nothing is broken or under way, and the screen has no clock of a simulation or of the past. */
function isCalm(state: State): boolean {
  const { reading, simulation } = state.swarm
  // With a long interval, the header counts the age of the reading.
  if (state.settings.intervalMs >= FRESH_MS) return false
  if (reading === null || simulation !== null || state.past !== null || isOperating(state)) return false
  return (
    problemsOf(state).size === 0 &&
    reading.cluster.services.every(({ service, isBelowTarget }) => !isBelowTarget && !hasUnfinishedUpdate(service))
  )
}

/** Soon after this age of a reading, the header counts its seconds. */
const FRESH_MS = 1_500

const isFresh = ({ now, swarm: { reading } }: State): boolean =>
  reading !== null && !reading.tasksAgeMs && now - reading.receivedAt < FRESH_MS

const isOperating = ({ swarm: { operations, maintenance } }: State): boolean =>
  operations.question !== null ||
  operations.running.length + operations.sequences.length > 0 ||
  maintenance.run?.phase === 'going'
