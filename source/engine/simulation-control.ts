import { dirname, join } from 'node:path'
import type {
  ApiClockChange,
  ApiPortAnswer,
  ApiPortTarget,
  ApiSimulation,
  MachineAction,
} from '../swarm/api/simulation.ts'

/**
 * A client of the control socket of a running simulation. Failures of the socket and wrong answers are returned, never
 * thrown.
 */
export type SimulationControl = {
  readonly readState: (signal: AbortSignal) => Promise<ControlResult<ApiSimulation>>
  /** Returns the state after the change. */
  readonly changeClock: (change: ApiClockChange, signal: AbortSignal) => Promise<ControlResult<ApiSimulation>>
  /** Resolves with the changed machines, when their sockets exist or have been removed. */
  readonly changeMachine: (
    machine: string,
    action: MachineAction,
    signal: AbortSignal,
  ) => Promise<ControlResult<readonly string[]>>
  readonly tryPorts: (
    targets: readonly ApiPortTarget[],
    signal: AbortSignal,
  ) => Promise<ControlResult<readonly ApiPortAnswer[]>>
}

/**
 * `absent`: no simulation answers at the socket. `refused`: the simulation refuses the change. `text` is one sentence
 * for the user.
 */
export type ControlResult<T> =
  | { readonly ok: true; readonly value: T }
  | { readonly ok: false; readonly kind: 'absent' | 'refused'; readonly text: string }

/** Returns the path of the control socket. It is in the same folder as the sockets of the simulated engines. */
export function getControlSocketPath(socketPath: string): string {
  return join(dirname(socketPath), 'control.sock')
}
