import { type Clock, SYSTEM_CLOCK } from '../../basics/clock.ts'
import type { Program } from '../runtime/program.ts'
import type { State } from '../state/state.ts'

const MAX_FIRST_FRAME_DELAY_MS = 150

/**
 * Resolves when the first reading has arrived or failed, or after 150 ms. A near engine answers before that, and the
 * first frame shows data instead of "connecting".
 */
export function waitForFirstReading(
  program: Pick<Program, 'state' | 'subscribe'>,
  clock: Clock = SYSTEM_CLOCK,
): Promise<void> {
  return new Promise(resolve => {
    if (hasFirstResult(program.state())) return resolve()
    const timer = clock.after(MAX_FIRST_FRAME_DELAY_MS, done)
    const unsubscribe = program.subscribe(state => {
      if (hasFirstResult(state)) done()
    })
    function done() {
      timer.cancel()
      unsubscribe()
      resolve()
    }
  })
}

/** A failure counts only if no request to the next host is in flight. A simulation also reports its machines. */
function hasFirstResult({ past, swarm: { polling, reading, simulation } }: State): boolean {
  if (past !== null) return past.moment !== null
  if (reading !== null) return simulation?.isRequesting !== true
  return polling.link.kind !== 'connecting' && polling.inFlight === null
}
