import { SCENARIO_NAMES } from '../../../source/simulator/scenarios/names.ts'
import type { ApiReading } from '../../../source/swarm/api/info.ts'
import { apiReading } from '../builders/api.ts'
import { type ScenarioRun, startScenario } from './scenario-run.ts'

/**
 * `first-swarm` and `one-machine` begin without a swarm. `thousand-nodes` takes seconds to build and has a test of its
 * own.
 */
export const SCENARIOS_WITH_A_SWARM = SCENARIO_NAMES.filter(
  name => !['first-swarm', 'one-machine', 'thousand-nodes'].includes(name),
)

const EVENTFUL_SECONDS = [0, 5, 12, 20, 35, 50, 70, 90, 120, 150, 200, 290, 400, 600]

/** Yields the readings of a scenario at times with events. Times without a leader are skipped. */
export function* readScenario(name: string): Generator<{ readonly moment: string; readonly reading: ApiReading }> {
  const story = startScenario(name)
  for (const seconds of EVENTFUL_SECONDS) {
    story.goTo(seconds)
    const reading = readStory(story)
    if (reading !== null) yield { moment: `${name} after ${seconds} s`, reading }
  }
}

export function readStory(story: ScenarioRun): ApiReading | null {
  const [info, nodes, services, tasks] = ['/info', '/nodes', '/services?status=true', '/tasks'].map(
    path => story.ask(path).value,
  )
  return nodes && services && tasks ? apiReading({ info, nodes, services, tasks } as Partial<ApiReading>) : null
}
