import type { Clock } from '../../basics/clock.ts'
import type { Effect, Logic } from '../state/effect.ts'
import type { AppEvent } from '../state/event.ts'
import { liveStateOf, realNow } from '../state/live-state.ts'
import type { State } from '../state/state.ts'

type WithoutNow<T> = T extends unknown ? Omit<T, 'now'> : never
/** An event without its time, which the program adds. */
export type Event = WithoutNow<AppEvent>

export type Listener = (state: State, event: AppEvent) => void

/** Handles each event in this order: update the state, start the effects, call the subscribers. */
export type Program = {
  readonly state: () => State
  readonly dispatch: (event: Event) => void
  /** Calls the listener after every event. Returns a function that removes it. */
  readonly subscribe: (listener: Listener) => () => void
  /** Resolves when no effect is pending. The stream of swarm events does not count. */
  readonly whenIdle: () => Promise<void>
  readonly stop: () => void
}

/** Performs one effect and dispatches its results. Resolves after the last of them. */
export type Perform = (effect: Effect, dispatch: (event: Event) => void) => Promise<void>

/**
 * Receives every event, for example to record it. The states are those of the live swarm, even while the user looks at
 * the past. In a replay, they are those of the moment on the screen.
 */
export type Observe = (event: AppEvent, before: State, after: State) => void

/** The screen shows ages in whole seconds, so the state needs the time every second. */
const TICK_EVERY_MS = 1000

/** Starts the loop. Its first tick requests the first reading at once. */
export function startProgram(options: {
  readonly logic: Logic
  readonly state: State
  readonly clock: Clock
  readonly perform: Perform
  /** Called before the subscribers and before the effects of the event start. */
  readonly observe?: Observe
}): Program {
  const { logic, clock, perform, observe } = options
  const listeners = new Set<Listener>()
  const idleWaiters = new Set<() => void>()
  let state = options.state
  let pendingEffects = 0
  let isStopped = false
  let knownPausedMs = clock.pausedMs()
  let timer = clock.after(0, tick)

  /** Reports a pause of this process first. Otherwise the pause would count as time without answers. */
  function dispatch(event: Event): void {
    const pausedMs = clock.pausedMs() - knownPausedMs
    knownPausedMs += pausedMs
    if (pausedMs > 0) handle({ kind: 'resumed', pausedMs })
    handle(event)
  }

  function handle(event: Event): void {
    if (isStopped) return
    const timedEvent = { ...event, now: clock.now() } as AppEvent
    const before = state
    const step = logic.update(before, timedEvent)
    state = step.state
    observe?.(timedEvent, liveStateOf(before), liveStateOf(state))
    for (const effect of step.effects) performEffect(effect)
    scheduleTick()
    for (const listener of listeners) listener(state, timedEvent)
  }

  function performEffect(effect: Effect): void {
    const isEndless = effect.kind === 'watch'
    if (!isEndless) pendingEffects += 1
    void perform(effect, dispatch).finally(() => {
      if (!isEndless) pendingEffects -= 1
      if (pendingEffects === 0) for (const onIdle of idleWaiters) onIdle()
    })
  }

  function tick(): void {
    dispatch({ kind: 'ticked' })
  }

  function scheduleTick(): void {
    timer.cancel()
    const dueAt = Math.min(logic.nextDueAt(state), realNow(state) + TICK_EVERY_MS)
    timer = clock.after(Math.max(0, dueAt - clock.now()), tick)
  }

  return {
    state: () => state,
    dispatch,
    subscribe: listener => {
      listeners.add(listener)
      return () => listeners.delete(listener)
    },
    whenIdle: () =>
      new Promise(resolve => {
        const onIdle = () => {
          idleWaiters.delete(onIdle)
          resolve()
        }
        if (pendingEffects === 0) resolve()
        else idleWaiters.add(onIdle)
      }),
    stop: () => {
      isStopped = true
      timer.cancel()
    },
  }
}

/** A running program and the resources that it uses. */
export type Connection = {
  readonly program: Program
  /** Resolves when the program wants to end. */
  readonly whenQuit: Promise<void>
  /** Call this after the first frame. It starts the work that must not delay that frame. */
  readonly onFirstFrame: () => Promise<void>
  /** Call this when memory is short. It drops the oldest part of the history. */
  readonly onMemoryShort: () => void
  /** The size of the old parts of the recording that this run has deleted. */
  readonly countDeletedBytes?: () => number
  readonly close: () => Promise<void>
}
