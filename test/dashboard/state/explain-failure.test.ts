import assert from 'node:assert/strict'
import { test } from 'node:test'
import { describeFailure, explainFailure } from '../../../source/dashboard/state/explain-failure.ts'
import { createSimulationState } from '../../../source/dashboard/state/initial-state.ts'
import type { Settings } from '../../../source/dashboard/state/state.ts'
import type { ApiSimulation } from '../../../source/swarm/api/simulation.ts'
import type { EngineProblem } from '../../../source/swarm/connection/engine-problem.ts'
import { NOW } from '../../helpers/builders/api.ts'
import { apiMachine, apiSimulation } from '../../helpers/builders/simulation.ts'
import { stateOf } from '../../helpers/builders/state.ts'

const noSocket: EngineProblem = { kind: 'no-socket', path: '/sim/m2.sock' }
const notASwarm: EngineProblem = { kind: 'not-a-swarm', node: 'manager2' }

/** `status`: the last status of the simulation, or null if it no longer answers. */
function explainInSimulation(
  problem: EngineProblem,
  status: ApiSimulation | null,
  settings: Partial<Settings> = {},
): string {
  const simulation = { ...createSimulationState('/sim/control.sock', NOW), status, lastAnsweredId: 3 }
  return explainFailure(stateOf({ settings, change: { simulation } }), problem)
}

test('a simulated engine without a socket is off, or its simulation has stopped', () => {
  const withMachineOff = apiSimulation({ machines: [apiMachine({ name: 'm2', power: 'off' })] })
  assert.equal(explainInSimulation(noSocket, withMachineOff), 'm2 is off: select it and press S')
  assert.equal(
    explainInSimulation({ kind: 'refused', address: 'unix:///sim/m2.sock' }, withMachineOff),
    'm2 is off: select it and press S',
  )
  assert.equal(explainInSimulation(noSocket, null), 'The simulation has stopped')
})

test('all other failures in a simulation are explained as on a real engine', () => {
  const missingSocket = /^There is no Docker socket at \/sim\/m2\.sock; start Docker/
  assert.match(explainInSimulation(noSocket, apiSimulation()), missingSocket)
  assert.match(explainFailure(stateOf(), noSocket), missingSocket)
  assert.match(explainInSimulation({ kind: 'locked', node: 'm2' }, null), /is locked/)
})

test('a simulation without a swarm shows the command that creates one', () => {
  const settings: Partial<Settings> = {
    source: { kind: 'simulator', name: 'first-swarm' },
    hosts: ['unix:///sim/manager1.sock', 'unix:///sim/worker1.sock'],
  }
  const simulation = createSimulationState('/sim/control.sock', NOW)
  assert.deepEqual(describeFailure(stateOf({ settings, change: { simulation } }), notASwarm), {
    text: 'There is no swarm yet',
    remedy: { text: 'This command creates a swarm:', command: 'docker -H unix:///sim/manager1.sock swarm init' },
  })
  assert.match(explainInSimulation(notASwarm, apiSimulation()), /^manager2 is not in a swarm/)
})
