import { setImmediate } from 'node:timers/promises'
import type { Clock } from '../basics/clock.ts'
import { type Event, type Observe, type Perform, startProgram } from '../dashboard/runtime/program.ts'
import { type SwitchedProgram, switchPrograms } from '../dashboard/runtime/switch-programs.ts'
import type { ProgramTerminal } from '../dashboard/runtime/terminal-port.ts'
import type { Effect } from '../dashboard/state/effect.ts'
import type { State } from '../dashboard/state/state.ts'
import { DASHBOARD_LOGIC } from '../dashboard/update.ts'
import { FILE_EXISTS } from '../files/file-error.ts'
import { createDemoShell } from './demo-shell.ts'
import type { VirtualClock } from './virtual-clock.ts'

/**
 * The dashboard with a virtual clock. Time passes only in `advanceTo`, as fast as the work is done. The result does not
 * depend on this machine: not on its clock, load, files or network.
 */
export type VirtualTimeProgram = {
  /** The running loop and its clock, for a view that draws its own frames. */
  readonly loop: SwitchedProgram
  readonly clock: Clock
  /** Whether the program shows a recording or a copy of its swarm, and not a scenario. */
  readonly hasRealData: boolean
  /** Prepares the effects of a second program for the virtual time. */
  readonly adapt: (perform: Perform) => Perform
  readonly state: () => State
  /** The virtual time, milliseconds since 1970. */
  readonly now: () => number
  /** Dispatches an event. Resolves when all work that follows without a delay is done. */
  readonly dispatch: (event: Event) => Promise<void>
  /**
   * Advances the virtual time and runs the timers that are due. Calls `onStep` after the timers of each moment, and
   * once at the end. Stops early if `onStep` returns true.
   */
  readonly advanceTo: (until: number, onStep: () => Promise<boolean>) => Promise<void>
  /** The text that the dashboard copied last. */
  readonly clipboard: () => string
  /** The screen of a shell in a task; `null` while the dashboard has the terminal. */
  readonly drawShell: () => string | null
  readonly hasQuit: () => boolean
  readonly close: () => Promise<void>
}

/**
 * Starts the program. `perform`: creates the program's effects for the given terminal. `activityCount`: a counter that
 * grows with all traffic between the program and the swarm. `close`: closes the engines.
 */
export function startVirtualTimeProgram(options: {
  readonly clock: VirtualClock
  readonly hasRealData: boolean
  readonly state: State
  readonly perform: (terminal: ProgramTerminal) => Perform
  readonly activityCount: () => number
  readonly observe?: Observe
  /** Resolves when the observer has processed all steps. */
  readonly whenObserverDone?: () => Promise<void>
  readonly close: () => Promise<void>
}): VirtualTimeProgram {
  const { clock, hasRealData, state, activityCount, observe, whenObserverDone, close } = options
  let clipboard = ''
  let hasQuit = false
  const shell = createDemoShell()
  const terminal = {
    copy: async (text: string) => {
      clipboard = text
      return true
    },
    ring: () => {},
    open: async () => "A demo can't open other programs",
    edit: async () => "A demo can't open other programs",
    openShell: shell.open,
    quit: () => {
      hasQuit = true
      program.stop()
    },
  }
  const effects = trackEffects()
  const adapt = (perform: Perform): Perform => effects.track(withoutLocalFiles(perform))
  const main = startProgram({
    logic: DASHBOARD_LOGIC,
    state,
    clock,
    perform: adapt(options.perform(terminal)),
    ...(observe === undefined ? {} : { observe }),
  })
  const program = switchPrograms(main)
  const settle = async () => {
    await waitUntilQuiet(
      () => effects.areRunning(),
      () => effects.activityCount() + activityCount(),
    )
    await whenObserverDone?.()
  }

  return {
    loop: program,
    adapt,
    clock,
    hasRealData,
    state: program.state,
    now: clock.now,
    dispatch: async event => {
      if (!shell.receive(event)) program.dispatch(event)
      await settle()
    },
    advanceTo: async (until, onStep) => {
      for (let at = clock.nextTimerAt(); at !== null && at <= until; at = clock.nextTimerAt()) {
        for (let calls = 0; clock.nextTimerAt() === at; calls += 1) {
          if (calls === MAX_TIMERS_AT_ONCE)
            throw new Error('Simulated time is stuck: a timer fires again and again at the same moment')
          clock.runNextTimer()
          await settle()
        }
        if (await onStep()) return
      }
      clock.advanceTo(until)
      await onStep()
    },
    clipboard: () => clipboard,
    drawShell: () => shell.drawFrame(program.state().ui.size),
    hasQuit: () => hasQuit,
    close: async () => {
      program.stop()
      await close()
    },
  }
}

/** A swarm of thousands of nodes can have this many timers in one millisecond. */
const MAX_TIMERS_AT_ONCE = 100_000

/**
 * Answers effects that would use the files or the Docker contexts of this machine, so that a demo does not show them.
 */
function withoutLocalFiles(perform: Perform): Perform {
  const savedFiles = new Set<string>()
  return async (effect, dispatch) => {
    switch (effect.kind) {
      case 'save-file': {
        const { file } = effect
        const error = savedFiles.has(file) ? FILE_EXISTS : null
        savedFiles.add(file)
        return dispatch({ kind: 'file-saved', file, error })
      }
      case 'list-folder':
        return dispatch({ ...effect, kind: 'folder-listed', names: [] })
      case 'list-contexts':
        return dispatch({ kind: 'contexts-listed', list: [] })
      case 'change-context': {
        const { requestId } = effect
        return dispatch({ kind: 'context-refused', requestId, text: 'A demo has no Docker contexts' })
      }
      default:
        return perform(effect, dispatch)
    }
  }
}

type TrackedEffects = {
  readonly track: (perform: Perform) => Perform
  /** Whether effects are running that end without a change of the virtual time. */
  readonly areRunning: () => boolean
  /** Grows when an effect starts, ends or dispatches an event. */
  readonly activityCount: () => number
}

function trackEffects(): TrackedEffects {
  let running = 0
  let activityCount = 0
  return {
    track: perform => async (effect, dispatch) => {
      const endsAtOnce = !MAY_NEED_TIME.has(effect.kind)
      if (endsAtOnce) running += 1
      activityCount += 1
      try {
        await perform(effect, event => {
          activityCount += 1
          dispatch(event)
        })
      } finally {
        activityCount += 1
        if (endsAtOnce) running -= 1
      }
    },
    areRunning: () => running > 0,
    activityCount: () => activityCount,
  }
}

/**
 * Effects that may end only at a later virtual time. The clock stands still while the program waits for effects, so it
 * does not wait for these.
 */
const MAY_NEED_TIME: ReadonlySet<Effect['kind']> = new Set([
  'read',
  'ping',
  'probe',
  'operate',
  'fetch',
  'request-plan',
  'look-up-image',
  'look-up-references',
  'look-up-secrets',
  'read-usage',
  'read-health',
  'read-inventory',
  'read-containers',
  'check-images',
  'list-images',
  'reach-task',
  'operate-on-node',
  'open-shell',
  'force-new-cluster',
  'change-membership',
  'leave-swarm',
  'read-machine',
  'run-on-machine',
  'unlock-machine',
  'check-network',
  'watch',
])

/**
 * Resolves when nothing has happened for some turns of the event loop. Turns are counted instead of milliseconds, so a
 * slow machine gives the same result.
 */
async function waitUntilQuiet(areEffectsRunning: () => boolean, activityCount: () => number): Promise<void> {
  let countBefore = activityCount()
  for (let quietTurns = 0; quietTurns < MIN_QUIET_TURNS;) {
    await setImmediate()
    const count = activityCount()
    quietTurns = count === countBefore && !areEffectsRunning() ? quietTurns + 1 : 0
    countBefore = count
  }
}

/** More turns than any stream of Node needs to pass on its data. */
const MIN_QUIET_TURNS = 16
