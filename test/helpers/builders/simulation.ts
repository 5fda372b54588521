import type { ApiReading } from '../../../source/swarm/api/info.ts'
import type { ApiMachine, ApiSimulation } from '../../../source/swarm/api/simulation.ts'
import { apiInfo } from './api.ts'
import { wellReading } from './cluster.ts'

/** A simulation of `wellReading` in real time, with five machines that are on. */
export function apiSimulation(fields: Partial<ApiSimulation> = {}): ApiSimulation {
  return {
    scenario: 'quiet-day',
    seed: 1,
    now: '2026-11-21T12:00:00Z',
    speed: 1,
    isPaused: false,
    machines: ['m1', 'm2', 'm3', 'w1', 'w2'].map(name => apiMachine({ name })),
    load: [],
    ...fields,
  }
}

export function apiMachine(fields: Partial<ApiMachine> = {}): ApiMachine {
  return {
    name: 'm1',
    address: '10.0.0.1',
    power: 'on',
    isCut: false,
    swarm: 'active',
    role: 'manager',
    raftMembers: 3,
    ...fields,
  }
}

/** `wellReading` as the engine of a simulation sends it. */
export const simulatedReading: Partial<ApiReading> = {
  ...wellReading,
  info: apiInfo({ Labels: ['swarmtop.simulation=quiet-day', 'swarmtop.control=/sim/control.sock'] }),
}
