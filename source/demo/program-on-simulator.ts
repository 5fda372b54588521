import { EventEmitter } from 'node:events'
import { HOUR_MS, SECOND_MS } from '../basics/time-units.ts'
import { openEngines } from '../connections/engines.ts'
import type { SimulationStart } from '../connections/load-scenario.ts'
import { createSessionRecorder } from '../dashboard/features/history/recorder/session-recorder.ts'
import { KEY_ACTIONS } from '../dashboard/input/key-actions.ts'
import { createPerform } from '../dashboard/runtime/perform.ts'
import { playOutage } from '../dashboard/runtime/play-outage.ts'
import type { Observe } from '../dashboard/runtime/program.ts'
import { createInitialState, DEFAULT_PREFERENCES } from '../dashboard/state/initial-state.ts'
import type { Preferences } from '../dashboard/state/state.ts'
import type { ReadLogin } from '../engine/registry/read-login.ts'
import type { PlanWorker } from '../planning/worker-calls.ts'
import { createPlanMessageHandler, type PlanWorkerMessage } from '../planning/worker-messages.ts'
import { createMemorySockets } from '../simulator/server/memory-sockets.ts'
import { serveWorld } from '../simulator/server/serve.ts'
import type { Simulator } from '../simulator/simulator.ts'
import { explainMissingLogin } from '../swarm/connection/image-lookup.ts'
import { withDemoDeploys } from './deploy-on-simulator.ts'
import { createVirtualClock } from './virtual-clock.ts'
import { startVirtualTimeProgram, type VirtualTimeProgram } from './virtual-time-program.ts'

/**
 * Starts the dashboard on a simulated swarm. Both run in this thread and on one virtual clock, which begins at
 * `startAt`, milliseconds since 1970.
 */
export async function startProgramOnSimulator(options: {
  readonly start: SimulationStart
  readonly seed: number
  readonly speed: number
  readonly startAt: number
  readonly columns: number
  readonly rows: number
  readonly preferences: Partial<Preferences>
  readonly isReadOnly?: boolean
  /** Null: the default, one second. */
  readonly intervalMs?: number | null
  /** Whether `observe` writes a recording. The dashboard then also reads data that only recordings need. */
  readonly isRecorded?: boolean
  readonly observe?: Observe
}): Promise<VirtualTimeProgram & { readonly simulator: Simulator }> {
  const { start, seed, speed, startAt, columns, rows, observe } = options
  await preloadModules()
  const clock = createVirtualClock(startAt)
  const sockets = createMemorySockets()
  const simulator = start.createSimulator(seed, startAt)
  const simulation = await serveWorld(simulator, {
    seed,
    speed,
    directory: SOCKET_DIRECTORY,
    clock,
    sockets: sockets.backend,
  })
  const managers = simulation.sockets.filter(({ isManager }) => isManager)
  const endpoints = (managers.length > 0 ? managers : simulation.sockets).map(
    ({ path }) => ({ kind: 'unix', name: `unix://${path}`, context: '', path }) as const,
  )
  const source = { kind: 'simulator', name: start.name, endpoints, close: simulation.close } as const
  const engines = openEngines(source, { clock, connect: sockets.connect })
  const history = createSessionRecorder(HISTORY_LIMITS)
  // A large reading reaches the worker in many turns of the event loop. Time must not pass meanwhile.
  let planMessageCount = 0
  const dependencies = {
    clock,
    timeline: history.timeline,
    connect: sockets.connect,
    // A stack file must not show the variables of this machine, nor use its docker configuration.
    environment: { PATH: process.env.PATH, HOME: '/nonexistent' },
    readLogin: reportMissingLogin,
    startPlanWorker: () => createSynchronousPlanWorker(() => planMessageCount++),
  }
  const program: VirtualTimeProgram = startVirtualTimeProgram({
    clock,
    hasRealData: start.scenario === null,
    state: createInitialState({
      settings: {
        ...engines.connectionSettings(),
        bindings: KEY_ACTIONS,
        intervalMs: options.intervalMs ?? SECOND_MS,
        isReadOnly: options.isReadOnly ?? false,
        operator: 'demo',
        ...(options.isRecorded ? { recording: { file: '', startedAt: null, stopReason: null, stoppedAt: null } } : {}),
      },
      preferences: { ...DEFAULT_PREFERENCES, timeZone: 'utc', ...options.preferences },
      now: startAt,
      columns,
      rows,
    }),
    perform: terminal => {
      const perform = createPerform(engines, terminal, {
        ...dependencies,
        playOutage: (outage, reading) =>
          playOutage(outage, reading, {
            ...dependencies,
            program: program.loop,
            adapt: program.adapt,
            terminal,
            sockets,
          }),
      })
      return withDemoDeploys(perform, { ...dependencies, engines, simulator })
    },
    activityCount: () => sockets.activityCount() + planMessageCount,
    observe: (event, before, after) => {
      history.observe(event, before, after)
      observe?.(event, before, after)
    },
    whenObserverDone: history.whenDone,
    close: engines.close,
  })
  return { ...program, simulator }
}

/** A demo has no logins. It reads no file for them, because virtual time would pass meanwhile. */
const reportMissingLogin: ReadLogin = async image => ({ ok: false, text: explainMissingLogin(image) })

/** The path of the simulated sockets. They exist only in memory. */
const SOCKET_DIRECTORY = '/swarm'

/** More than any demo needs. */
const HISTORY_LIMITS = { bytes: 64 * 2 ** 20, ms: 12 * HOUR_MS }

/**
 * Loads the modules that the dashboard imports on demand. Loading takes an unpredictable time, which must not change
 * the order of events in the demo.
 */
async function preloadModules(): Promise<void> {
  await Promise.all([
    import('../engine/open-control.ts'),
    import('../engine/force-new-cluster.ts'),
    import('../dashboard/runtime/perform-membership.ts'),
    import('../dashboard/runtime/perform-nodes.ts'),
  ])
}

/** Replaces the worker thread that computes plans. It works in this thread and answers before `postMessage` returns. */
export function createSynchronousPlanWorker(onMessage = (): void => {}): PlanWorker {
  const events = new EventEmitter()
  const handleMessage = createPlanMessageHandler(answer => events.emit('message', answer))
  return {
    on: (event: string, listener: (...values: never[]) => void) => events.on(event, listener as () => void),
    postMessage: (message: PlanWorkerMessage) => {
      onMessage()
      try {
        handleMessage(structuredClone(message))
      } catch (error) {
        events.emit('error', error)
      }
    },
    ref: () => {},
    unref: () => {},
    terminate: async () => 0,
  }
}
