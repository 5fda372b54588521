import type { Clock } from '../../basics/clock.ts'
import { SECOND_MS } from '../../basics/time-units.ts'
import { type Engines, openEngines } from '../../connections/engines.ts'
import type { Fault } from '../../operations/questions/question.ts'
import { assumeReconnected, type Outage } from '../../operations/what-if/outage.ts'
import { FIRST_SEED } from '../../planning/sample-runs.ts'
import { simulateRecordedSwarm } from '../../planning/simulate-recorded-swarm.ts'
import type { StartPlanWorker } from '../../planning/worker-calls.ts'
import { createMemorySockets, type MemorySockets } from '../../simulator/server/memory-sockets.ts'
import { serveWorld } from '../../simulator/server/serve.ts'
import type { ApiReading } from '../../swarm/api/info.ts'
import { findChecksTab, WHAT_IF_TAB } from '../screens/checks/checks.ts'
import { createInitialState } from '../state/initial-state.ts'
import type { State } from '../state/state.ts'
import { DASHBOARD_LOGIC } from '../update.ts'
import { confine } from './confine.ts'
import { createPerform } from './perform.ts'
import { type Perform, startProgram } from './program.ts'
import { createSessionHistory } from './session-history.ts'
import type { SwitchedProgram } from './switch-programs.ts'
import type { ProgramTerminal } from './terminal-port.ts'

/** `sockets`, `adapt`: for a program on virtual time, which has to see all traffic and all effects. */
export type PlayContext = {
  readonly program: SwitchedProgram
  readonly terminal: Omit<ProgramTerminal, 'quit'>
  readonly clock: Clock
  readonly startPlanWorker: StartPlanWorker
  readonly sockets?: MemorySockets
  readonly adapt?: (perform: Perform) => Perform
}

/** The user first sees the swarm as it is. */
const FAILURE_DELAY_MS = 2 * SECOND_MS
/** The sockets exist only in memory, and no file can have this path. */
const SOCKET_DIRECTORY = '/dev/null/copy'

/**
 * Covers the dashboard with a second one on a simulated copy, and cuts the power of the nodes there. It has a state and
 * engines of its own, so no key can reach the user's swarm. Resolves when it is shown.
 */
export async function playOutage(outage: Outage, reading: ApiReading, context: PlayContext): Promise<void> {
  const { program, clock, startPlanWorker, sockets = createMemorySockets(), adapt = perform => perform } = context
  const history = createSessionHistory()
  await history.start()
  if (!isWaitingForCopy(program.state())) return
  const { engines, controlSocket, faults } = await serveCopy(outage, assumeReconnected(reading), clock, sockets)
  // Ctrl+C goes on to the user's dashboard, which warns of unfinished work.
  const quit = (): void => {
    leave()
    program.dispatch({ kind: 'key-pressed', key: 'ctrl+c' })
  }
  const leave = (): void => {
    uncover()
    program.dispatch({ kind: 'copy-ended', error: null })
  }
  const performInCopy = createPerform(
    engines,
    { ...context.terminal, ring: () => {}, quit: () => {} },
    { clock, startPlanWorker, timeline: history, connect: sockets.connect, nodeVolumes: reading.nodeVolumes },
  )
  const perform = adapt(confine(performInCopy, { leave, quit }))
  const state = createCopyState(program.state(), outage, engines, clock.now())
  const copy = startProgram({ logic: DASHBOARD_LOGIC, state, clock, perform, observe: history.observe })
  const failure = clock.after(FAILURE_DELAY_MS, () => {
    for (const fault of faults) void perform({ kind: 'strike', controlSocket, fault }, copy.dispatch)
  })
  const uncover = program.cover({
    ...copy,
    stop: () => {
      copy.stop()
      failure.cancel()
      void performInCopy({ kind: 'quit' }, () => {}).then(engines.close)
    },
  })
}

/** Keys still work while the code of the simulator loads. */
function isWaitingForCopy(state: State): boolean {
  const { isQuitting, navigation } = state.ui
  const isBusy = isQuitting || navigation.prompt !== null || state.swarm.operations.question !== null
  return findChecksTab(state) === WHAT_IF_TAB && state.past === null && !isBusy
}

type ServedCopy = { readonly engines: Engines; readonly controlSocket: string; readonly faults: readonly Fault[] }

/** The first host is a manager that stays on, if there is one. */
async function serveCopy(
  { name, nodes }: Outage,
  reading: ApiReading,
  clock: Clock,
  { backend, connect }: MemorySockets,
): Promise<ServedCopy> {
  const initial = { reading, cluster: null, networks: null, secrets: null, configs: null, hasQuorum: true }
  const simulator = simulateRecordedSwarm(initial, { name: `without ${name}`, seed: FIRST_SEED, epochMs: clock.now() })
  const { sockets, control, close } = await serveWorld(simulator, {
    speed: 1,
    directory: SOCKET_DIRECTORY,
    clock,
    sockets: backend,
  })
  const lostIds = new Set(nodes.map(({ nodeId }) => nodeId))
  const { lost = [], spared = [] } = Object.groupBy(
    Object.values(simulator.world.machines).filter(({ power }) => power === 'on'),
    ({ membership }) => (lostIds.has(membership?.nodeId ?? '') ? 'lost' : 'spared'),
  )
  const isSpared = (machine: string): boolean => spared.some(other => other.name === machine)
  const endpoints = sockets
    .filter(({ isManager }) => isManager)
    .toSorted((one, other) => Number(isSpared(other.machine)) - Number(isSpared(one.machine)))
    .map(({ path }) => ({ kind: 'unix', name: `unix://${path}`, context: '', path }) as const)
  return {
    engines: openEngines({ kind: 'simulator', name: simulator.world.scenario, endpoints, close }, { clock, connect }),
    controlSocket: control,
    faults: lost.map(({ name: machine, membership }) => ({
      kind: 'fault',
      action: 'poweroff',
      machine,
      nodeId: membership?.nodeId ?? '',
    })),
  }
}

/** The use of simulated tasks is made up, so the copy does not measure it by itself. It stores nothing. */
function createCopyState({ settings, ui }: State, outage: Outage, engines: Engines, now: number): State {
  const { recording, stateFolder, ...kept } = settings
  const state = createInitialState({
    settings: { ...kept, ...engines.connectionSettings(), intervalMs: SECOND_MS, playedOutage: outage.name },
    preferences: { ...ui.preferences, isMeasuring: false },
    now,
    ...ui.size,
  })
  return { ...state, ui: { ...state.ui, terminal: ui.terminal } }
}
