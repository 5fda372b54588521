import { describeChange } from '../../../../source/cli/commands/watch/alert.ts'
import { createProblemFinder } from '../../../../source/cli/commands/watch/find-open-problems.ts'
import { followProblems } from '../../../../source/cli/commands/watch/follow-problems.ts'
import { HEADLESS_LOGIC } from '../../../../source/dashboard/headless.ts'
import type { ApiReading } from '../../../../source/swarm/api/info.ts'
import { NOW } from '../../../helpers/builders/api.ts'
import { wellReading } from '../../../helpers/builders/cluster.ts'
import { App } from '../../../helpers/dashboard/app.ts'

/** The loop of `watch`, after its first reading. Collects the reported changes with their time in seconds: `31 begin critical engine: …`. */
export function watch(
  hosts: readonly string[] = ['unix:///m1.sock'],
  { forMs = 30_000, first = wellReading, ...settings } = {},
) {
  const app = new App({ hosts, bindings: [], hasHistory: false, ...settings })
  app.logic = HEADLESS_LOGIC
  const changes: string[] = []
  /** Without their status and the name of the swarm. */
  const summaries: string[] = []
  /** The kinds of each alert. */
  const kinds: string[] = []
  const observe = createProblemFinder('here', forMs)
  const follow = followProblems(forMs)
  let pausedMs = 0
  app.observe = (cause, _before, state) => {
    if (cause.kind === 'resumed') pausedMs += cause.pausedMs
    const observation = observe(state, state.now - pausedMs)
    for (const change of observation === null ? [] : follow(observation)) {
      const { event, problem } = change
      const { alert } = describeChange(change, state, 'here')
      summaries.push(alert.summary.split('] ')[1])
      kinds.push(alert.kinds.join(' '))
      changes.push(`${(state.now - NOW) / 1000} ${event} ${problem.severity} ${problem.object}: ${problem.text}`)
    }
  }
  app.pass(0).answer(first)
  const read = (seconds: number, reading: Partial<ApiReading> = wellReading) => {
    for (let second = 0; second < seconds; second += 1) app.readNext(reading)
  }
  return { app, changes, summaries, kinds, read }
}
