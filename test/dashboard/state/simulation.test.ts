import assert from 'node:assert/strict'
import { test } from 'node:test'
import { findMeasuredMemory } from '../../../source/dashboard/state/node-reports.ts'
import { isSimulatedCopy } from '../../../source/dashboard/state/simulation.ts'
import { simulateRecordedSwarm } from '../../../source/planning/simulate-recorded-swarm.ts'
import { App } from '../../helpers/dashboard/app.ts'
import { readWholeSwarm } from '../../helpers/operations/command-plans.ts'
import { readingOf } from '../../helpers/planning-builders.ts'
import { driveSwarm, EPOCH_MS, serviceSpec, simulatedSwarm } from '../../helpers/simulated-swarm.ts'

test('the overview and a what-if use the memory and disks of a scenario, but not those of a copy', () => {
  const swarm = simulatedSwarm()
  swarm.create(serviceSpec('api', { replicas: 5 }))
  swarm.pass(60_000)
  const copy = driveSwarm(simulateRecordedSwarm(readWholeSwarm(swarm), { name: 'export', seed: 1, epochMs: EPOCH_MS }))
  const describe = simulated => {
    const { state, nodeReads } = new App().pass(0).answer(readingOf(simulated)).pass(1000)
    const report = { at: state.now, value: { tasks: { t1: { memoryBytes: 1e9 } } } }
    const nodeReports = { ...state.swarm.nodeReports, usage: new Map([['n1', [report]]]) }
    const memory = findMeasuredMemory({ ...state, swarm: { ...state.swarm, nodeReports } })
    return [isSimulatedCopy(state), nodeReads.length > 0, memory.size]
  }
  assert.deepEqual(describe(swarm), [false, true, 1])
  assert.deepEqual(describe(copy), [true, false, 0])
})
