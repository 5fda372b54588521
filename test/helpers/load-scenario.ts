import assert from 'node:assert/strict'
import { loadSimulationStart } from '../../source/connections/load-scenario.ts'
import type { Scenario } from '../../source/simulator/state/scenario.ts'

/** `name`: of a built-in scenario, or the path of a YAML file. An error fails the test. */
export async function loadScenario(name: string): Promise<Scenario> {
  const loaded = await loadSimulationStart(name)
  assert.ok(loaded.ok, loaded.ok ? '' : loaded.text)
  return loaded.start.scenario ?? assert.fail(`${name} is a recording`)
}
