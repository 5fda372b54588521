import type { ApiLoad } from '../../../swarm/api/simulation.ts'
import { joinRows, type Row, span } from '../../../text/row.ts'
import { DANGER, QUIET } from '../../../text/theme/theme.ts'
import type { State } from '../../state/state.ts'
import { formatRate, measureFailureRate } from '../../state/trends.ts'

/** The simulated requests to a service at the last reading; `null` if it gets none, as on every real swarm. */
export const findLoad = ({ swarm: { trends } }: State, serviceName: string): ApiLoad | null =>
  trends.at(-1)?.loads?.find(({ service }) => service === serviceName) ?? null

/** `requests 1,000/s · 100/s per task · none failing · 312 failed in total`. */
export function loadRow(load: ApiLoad): Row {
  const { requestsPerSecond, backends, failures } = load
  const failureRate = measureFailureRate(load)
  const total = failures.toLocaleString('en')
  const outcome: Row =
    failureRate > 0
      ? [span(`✗ ${formatRate(failureRate)} failing`, DANGER), span(`, ${total} in total`)]
      : [span(failures === 0 ? 'none failed' : `none failing, ${total} failed in total`, QUIET)]
  return joinRows([
    [span(`requests ${formatRate(requestsPerSecond)}`)],
    [span(backends === 0 ? 'no task ready' : `${formatRate(requestsPerSecond / backends)} per task`)],
    outcome,
  ])
}
