import assert from 'node:assert/strict'
import { SYSTEM_CLOCK } from '../../source/basics/clock.ts'
import { type Engines, openEngines } from '../../source/connections/engines.ts'
import type { Source } from '../../source/connections/find-source.ts'
import { loadSimulationStart } from '../../source/connections/load-scenario.ts'
import { KEY_ACTIONS } from '../../source/dashboard/input/key-actions.ts'
import { createPerform } from '../../source/dashboard/runtime/perform.ts'
import { type Observe, startProgram } from '../../source/dashboard/runtime/program.ts'
import { NO_TERMINAL, type ProgramTerminal } from '../../source/dashboard/runtime/terminal-port.ts'
import { createInitialState, DEFAULT_PREFERENCES } from '../../source/dashboard/state/initial-state.ts'
import type { Preferences } from '../../source/dashboard/state/state.ts'
import { DASHBOARD_LOGIC } from '../../source/dashboard/update.ts'
import { createSynchronousPlanWorker, startProgramOnSimulator } from '../../source/demo/program-on-simulator.ts'
import type { VirtualClock } from '../../source/demo/virtual-clock.ts'
import { startVirtualTimeProgram, type VirtualTimeProgram } from '../../source/demo/virtual-time-program.ts'
import type { Endpoint } from '../../source/engine/endpoints/endpoint.ts'
import type { createMemorySockets } from '../../source/simulator/server/memory-sockets.ts'
import type { Simulator } from '../../source/simulator/simulator.ts'
import { NOW } from './builders/api.ts'
import { atEnd, type TestScope } from './process/at-end.ts'
import { frameOf } from './rendering/frame.tsx'

type Options = {
  readonly columns?: number
  readonly rows?: number
  readonly preferences?: Partial<Preferences>
  readonly isReadOnly?: boolean
  readonly intervalMs?: number
  readonly observe?: Observe
  /** Runs after the timers of each moment. */
  readonly afterStep?: () => Promise<unknown>
  /** The remaining options apply to a scenario. */
  readonly startAt?: number
  readonly seed?: number
  readonly speed?: number
  readonly isRecorded?: boolean
}

/** Engines that the test has started. Without a `clock`, the dashboard runs in real time. */
type OwnEngines = {
  readonly source: Source
  readonly clock?: VirtualClock
  /** For sockets in memory. */
  readonly connect?: ReturnType<typeof createMemorySockets>['connect']
  /** Grows with the traffic to the engines. Virtual time stands still until it rests. */
  readonly activityCount?: () => number
}

export type RunningDashboard = Awaited<ReturnType<typeof startDashboard>>

/**
 * Runs the dashboard in this process, with all its effects, until the test ends. On a scenario, given by its name or
 * file, it has virtual time and resolves after the first reading.
 */
export async function startDashboard(t: TestScope, swarm: string | OwnEngines, options: Options = {}) {
  const sized = { columns: 120, rows: 36, preferences: {}, ...options }
  const program: Started =
    typeof swarm === 'string' ? await startOnScenario(swarm, sized) : startOnEngines(swarm, sized)
  atEnd(t, program.close)
  const pass = (ms: number) =>
    program.advanceTo(program.now() + ms, async () => {
      await options.afterStep?.()
      return false
    })
  /** A question ignores keys that come right after it has appeared. */
  const send = async (keys: readonly string[]) => {
    for (const key of keys) await program.dispatch({ kind: 'key-pressed', key: key === ' ' ? 'space' : key })
    await pass(1000)
  }
  if (typeof swarm === 'string') await pass(1000)
  return {
    ...program,
    pass,
    /** Presses keys that are separated by spaces. Then a second passes. */
    press: (keys: string) => send(keys.split(' ')),
    /** Types a line, and presses Enter. Then a second passes. */
    enter: (line: string) => send([...line, 'enter']),
    screen: () => program.drawShell() ?? frameOf(program.state()),
  }
}

/** The engines at these endpoints or socket paths, in the order in which the dashboard tries them. */
export function enginesAt(hosts: readonly (Endpoint | string)[], name = 'm1'): Source {
  const endpoints = hosts.map(host =>
    typeof host === 'string' ? ({ kind: 'unix', name: `unix://${host}`, context: '', path: host } as const) : host,
  )
  return { kind: 'engine', name, endpoints, close: async () => {} }
}

type Sized = Options & Required<Pick<Options, 'columns' | 'rows' | 'preferences'>>
type Started = VirtualTimeProgram & { readonly simulator?: Simulator; readonly engines?: Engines }

async function startOnScenario(name: string, options: Sized): Promise<Started> {
  const loaded = await loadSimulationStart(name)
  assert.ok(loaded.ok)
  return startProgramOnSimulator({ start: loaded.start, seed: 1, speed: 1, startAt: NOW, ...options })
}

function startOnEngines({ source, activityCount = () => 0, ...dependencies }: OwnEngines, options: Sized): Started {
  const { columns, rows, preferences, intervalMs = 1000, isReadOnly = false, observe = () => {} } = options
  const { clock } = dependencies
  const engines = openEngines(source, dependencies)
  const state = createInitialState({
    settings: { ...engines.connectionSettings(), bindings: KEY_ACTIONS, intervalMs, isReadOnly },
    preferences: { ...DEFAULT_PREFERENCES, ...preferences },
    now: (clock ?? SYSTEM_CLOCK).now(),
    columns,
    rows,
  })
  const perform = (terminal: ProgramTerminal) =>
    createPerform(engines, terminal, { ...dependencies, startPlanWorker: createSynchronousPlanWorker })
  const parts = { state, perform, observe, activityCount, close: engines.close }
  return {
    ...(clock === undefined ? startInRealTime(parts) : startVirtualTimeProgram({ ...parts, clock, hasRealData: true })),
    engines,
  }
}

type Parts = Omit<Parameters<typeof startVirtualTimeProgram>[0], 'clock'>

function startInRealTime({ perform, close, ...parts }: Parts): VirtualTimeProgram {
  const clock = SYSTEM_CLOCK
  const loop = startProgram({
    ...parts,
    logic: DASHBOARD_LOGIC,
    clock,
    perform: perform({ ...NO_TERMINAL, quit: () => {} }),
  })
  return {
    loop,
    clock,
    state: loop.state,
    now: clock.now,
    dispatch: async event => loop.dispatch(event),
    advanceTo: () => assert.fail('Real time cannot be advanced. Wait for a state.'),
    clipboard: () => '',
    drawShell: () => null,
    hasQuit: () => false,
    close: () => {
      loop.stop()
      return close()
    },
  }
}
