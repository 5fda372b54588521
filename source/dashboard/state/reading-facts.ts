import type { ReadingFacts } from '../../recording/line.ts'
import { maskRecordedText } from '../../recording/mask-texts.ts'
import { swarmPace } from './clock.ts'
import type { Reading } from './observations.ts'
import type { State } from './state.ts'

export const readingFactsOf = (state: State, { cluster, roundTripMs, host }: Reading): ReadingFacts => ({
  roundTripMs,
  host: maskedHost(state, host),
  pace: swarmPace(state),
  running: cluster.running,
  desired: cluster.desired,
  short: cluster.services.filter(({ isBelowTarget }) => isBelowTarget).length,
  ...loadsOf(state),
})

function loadsOf({ swarm: { trends } }: State): Pick<ReadingFacts, 'loads'> {
  const loads = trends.at(-1)?.loads
  return loads === undefined ? {} : { loads }
}

export const maskedHost = ({ settings }: State, host: number): string => maskRecordedText(settings.hosts[host] ?? '')
