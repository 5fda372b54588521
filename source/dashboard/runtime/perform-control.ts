import { basename, dirname, join } from 'node:path'
import { assertNever } from '../../basics/assert-never.ts'
import { type Clock, withTimeout } from '../../basics/clock.ts'
import { LIMITS } from '../../basics/limits.ts'
import type { ConnectUnixSocket } from '../../engine/http/open-socket.ts'
import { explainEngineProblem } from '../../swarm/connection/engine-problem.ts'
import type { Effect } from '../state/effect.ts'
import type { Event } from './program.ts'

type ControlEffect = Extract<Effect, { readonly controlSocket: string }>

/**
 * Performs the effects that use the control socket of a simulation. With a real swarm, its modules are never loaded.
 * `connect`: for a simulation in this process.
 */
export async function performControl(
  effect: ControlEffect,
  dispatch: (event: Event) => void,
  clock: Clock,
  connect?: ConnectUnixSocket,
): Promise<void> {
  const { openControl } = await import('../../engine/open-control.ts')
  const control = openControl(effect.controlSocket, connect)
  switch (effect.kind) {
    case 'look-at-simulation': {
      const { requestId } = effect
      const state = await withTimeout(clock, LIMITS.callsMs.simulation, signal => control.readState(signal))
      if (state.ok) dispatch({ kind: 'simulation-reported', requestId, simulation: state.value })
      else dispatch({ kind: 'simulation-unavailable', requestId })
      return
    }
    case 'change-clock': {
      const { requestId } = effect
      const result = await withTimeout(clock, LIMITS.callsMs.simulation, signal =>
        control.changeClock(effect.change, signal),
      )
      if (result.ok) dispatch({ kind: 'clock-changed', requestId, simulation: result.value })
      else dispatch({ kind: 'clock-refused', requestId, text: result.text })
      return
    }
    case 'strike': {
      const { fault } = effect
      const result = await withTimeout(clock, LIMITS.callsMs.simulation, signal =>
        control.changeMachine(fault.machine, fault.action, signal),
      )
      if (result.ok) dispatch({ kind: 'fault-injected', fault })
      else dispatch({ kind: 'fault-refused', fault, text: result.text })
      return
    }
    case 'force-new-cluster': {
      const { newCluster } = effect
      const { forceNewCluster } = await import('../../engine/force-new-cluster.ts')
      const socket = join(dirname(effect.controlSocket), `${basename(newCluster.machine)}.sock`)
      const answer = await withTimeout(clock, LIMITS.callsMs.simulationChange, signal =>
        forceNewCluster(socket, newCluster.address, signal, connect),
      )
      const error = answer.ok ? null : explainEngineProblem(answer.problem)
      dispatch({ kind: 'new-cluster-answered', newCluster, error })
      return
    }
    default:
      assertNever(effect)
  }
}
