import assert from 'node:assert/strict'
import { test } from 'node:test'
import { withSwarm } from '../../../source/dashboard/state/change-state.ts'
import { displayNow, swarmNow } from '../../../source/dashboard/state/clock.ts'
import { createSimulationState } from '../../../source/dashboard/state/initial-state.ts'
import { NOW } from '../../helpers/builders/api.ts'
import { apiSimulation, simulatedReading } from '../../helpers/builders/simulation.ts'
import { stateOf } from '../../helpers/builders/state.ts'

test("the swarm's clock advances between readings, and at the speed of a simulation", () => {
  const read = stateOf({ readAgoMs: 400 })
  const ahead = withSwarm(read, { reading: read.swarm.reading && { ...read.swarm.reading, clockOffsetMs: -5_000 } })
  assert.equal(swarmNow(read), NOW)
  assert.equal(swarmNow(ahead), NOW + 5_000)
  const simulated = (seen: Parameters<typeof apiSimulation>[0]) =>
    swarmNow(
      withSwarm(read, {
        simulation: { ...createSimulationState('/sim/control.sock', NOW), status: apiSimulation(seen) },
      }),
    )
  assert.equal(simulated({ speed: 10 }), NOW - 400 + 4_000)
  assert.equal(simulated({ speed: 10, isPaused: true }), NOW - 400)
})

test('observations have local time, or the simulated time of a simulation', () => {
  const aheadBy = (ms: number, state = stateOf()) =>
    withSwarm(state, { reading: state.swarm.reading && { ...state.swarm.reading, clockOffsetMs: -ms } })
  assert.equal(displayNow(aheadBy(60_000)), NOW)
  assert.equal(displayNow(aheadBy(60_000, stateOf({ reading: simulatedReading }))), NOW + 60_000)
})
