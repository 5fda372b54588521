import type { Fault } from '../../../operations/questions/question.ts'
import type { ApiClockChange, ApiMachine, ApiSimulation, MachineAction } from '../../../swarm/api/simulation.ts'
import { ALL_MACHINES } from '../../../swarm/api/simulation.ts'
import { addToJournal } from '../../state/add-to-journal.ts'
import { notify, notifyNotDone, warn, withSwarm } from '../../state/change-state.ts'
import { paceOfSimulation, swarmNow } from '../../state/clock.ts'
import { extendClock } from '../../state/display-clock.ts'
import { andThen, type Step, stay } from '../../state/effect.ts'
import { createSimulationState } from '../../state/initial-state.ts'
import { describeFault } from '../../state/journal-text.ts'
import type { SimulationState, State } from '../../state/state.ts'
import { readNow } from './polling.ts'

const STATUS_INTERVAL_MS = 1000

/**
 * `isSimulated`: the engine's labels say that it belongs to a simulation. They do not name its control socket, because
 * an engine must not choose what we connect to: control.sock is in the same folder as the socket that we use.
 */
export function detectSimulation(state: State, host: number, isSimulated: boolean): SimulationState | null {
  const { settings, now } = state
  const { simulation } = state.swarm
  if (settings.source.kind === 'simulator') return simulation
  const controlSocket = settings.controlSockets?.[host] ?? null
  if (!isSimulated || controlSocket === null) return null
  return simulation?.controlSocket === controlSocket ? simulation : createSimulationState(controlSocket, now)
}

/** The folder with control.sock and the sockets of the machines. */
export function socketFolderOf({ controlSocket }: SimulationState): string {
  return controlSocket.replace(/\/[^/]*$/, '')
}

/** The value of `--host` for a simulated machine. */
export const formatMachineUrl = (simulation: SimulationState, machine: string): string =>
  `unix://${socketFolderOf(simulation)}/${machine}.sock`

/** Requests the status regularly, because other clients can change the simulation too. */
export function requestSimulationIfDue(state: State): Step {
  const { simulation } = state.swarm
  if (simulation === null || state.now < simulationDueAt(state)) return stay(state)
  const requestId = simulation.lastRequestId + 1
  return {
    state: withSimulation(state, {
      lastRequestId: requestId,
      isRequesting: true,
      nextRequestAt: state.now + STATUS_INTERVAL_MS,
    }),
    effects: [{ kind: 'look-at-simulation', requestId, controlSocket: simulation.controlSocket }],
  }
}

/** When the status is requested next, milliseconds since 1970. */
export function simulationDueAt({ swarm: { simulation } }: State): number {
  return simulation === null || simulation.isRequesting ? Number.POSITIVE_INFINITY : simulation.nextRequestAt
}

/** `status`: `null` if the simulation has ended or is busy. Readings from its engines show which. */
export function onSimulationReported(state: State, requestId: number, status: ApiSimulation | null): State {
  const { simulation } = state.swarm
  if (simulation === null) return state
  const answered = withSimulation(state, { isRequesting: false })
  if (requestId < simulation.lastAnsweredId) return answered
  const reportedTime = status === null ? Number.NaN : Date.parse(status.now)
  return withStatus(withSimulation(answered, { lastAnsweredId: requestId }), status, reportedTime)
}

/** Stores a status, whose speed applies from now on. Without a valid `reportedTime`, the clock continues as counted. */
function withStatus(state: State, status: ApiSimulation | null, reportedTime = Number.NaN): State {
  const { simulation, reading } = state.swarm
  const isCounted = Number.isNaN(reportedTime)
  if (isCounted && reading === null) return withSimulation(state, { status, clock: [] })
  const point = {
    at: state.now,
    displayTime: isCounted ? swarmNow(state) : reportedTime,
    pace: paceOfSimulation(status),
  }
  return withSimulation(state, { status, clock: extendClock(simulation?.clock ?? [], point) })
}

/** The clock did not change. The next status shows its actual state. */
export function onClockRefused(state: State, requestId: number, text: string): State {
  const { simulation } = state.swarm
  if (simulation === null) return state
  const lastAnsweredId = Math.max(requestId, simulation.lastAnsweredId)
  return notify(withSimulation(state, { lastAnsweredId, nextRequestAt: state.now }), 'warning', text)
}

/**
 * Changes the simulation's clock. The requested values appear in the state at once, so that the next key press builds
 * on them. Older answers are dropped.
 */
export function changeClock(state: State, change: ApiClockChange): Step {
  const { simulation } = state.swarm
  if (simulation === null || simulation.status === null) return warn(state, SIMULATION_NOT_RESPONDING)
  const requestId = simulation.lastRequestId + 1
  const { stepMs, ...clock } = change
  const status = { ...simulation.status, ...clock }
  return {
    state: withStatus(withSimulation(state, { lastRequestId: requestId, lastAnsweredId: requestId }), status),
    effects: [{ kind: 'change-clock', requestId, controlSocket: simulation.controlSocket, change }],
  }
}

/**
 * Injects a fault. The machine gets its expected state at once, because the next key press may be for another machine.
 */
export function sendFault(state: State, fault: Fault): Step {
  const { simulation } = state.swarm
  if (simulation === null || simulation.status === null) return warn(state, SIMULATION_NOT_RESPONDING)
  const requestId = simulation.lastRequestId + 1
  const machines = simulation.status.machines.map(machine =>
    isChangedBy(fault, machine) ? { ...machine, ...EXPECTED_CHANGES[fault.action] } : machine,
  )
  return {
    state: withSimulation(state, {
      lastRequestId: requestId,
      lastAnsweredId: requestId,
      status: { ...simulation.status, machines },
    }),
    effects: [{ kind: 'strike', controlSocket: simulation.controlSocket, fault }],
  }
}

const isChangedBy = ({ action, machine }: Fault, { name, power }: ApiMachine): boolean =>
  (machine === name || machine === ALL_MACHINES) && (action !== 'start' || power === 'off')

const EXPECTED_CHANGES: Readonly<Record<MachineAction, Partial<ApiMachine>>> = {
  kill: { power: 'off' },
  poweroff: { power: 'off' },
  stop: { power: 'off' },
  start: { power: 'booting' },
  cut: { isCut: true },
  heal: { isCut: false },
}

/** The machine did not change. The next status shows its actual state. */
export function onFaultRefused(state: State, text: string): State {
  return notifyNotDone(withSimulation(state, { nextRequestAt: state.now }), 'warning', text)
}

/** Reads the swarm at once. The consequences appear there, as in a real swarm. */
export function onFaultInjected(state: State, fault: Fault): Step {
  const notified = notify(state, 'info', describeFault(fault).text)
  const logged = addToJournal(notified, [{ kind: 'fault', fault }])
  return andThen(readNow(withSimulation(logged, { nextRequestAt: state.now })), requestSimulationIfDue)
}

export const SIMULATION_NOT_RESPONDING = "Can't control this simulation: it isn't responding"

function withSimulation(state: State, change: Partial<SimulationState>): State {
  return state.swarm.simulation === null
    ? state
    : withSwarm(state, { simulation: { ...state.swarm.simulation, ...change } })
}
