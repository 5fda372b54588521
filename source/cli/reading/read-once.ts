import type { Source } from '../../connections/find-source.ts'
import { connect, type EngineConnection } from '../../dashboard/entry-points/connect.ts'
import type { Options } from '../../dashboard/options.ts'
import type { Reading } from '../../dashboard/state/observations.ts'
import type { State } from '../../dashboard/state/state.ts'
import type { ApiReading } from '../../swarm/api/info.ts'
import { explainFailedReading, waitForVerdict } from './wait-for-verdict.ts'

/** `reading`: the answers of the engine. `shown`: the same, as the state has it. */
export type FirstReading = { readonly state: State; readonly reading: ApiReading; readonly shown: Reading }

/** `text`: says why there is no reading. */
type ReadResult = ({ readonly ok: true } & FirstReading) | { readonly ok: false; readonly text: string }

/**
 * Connects to a swarm for one reading, as `status` does. `read` waits up to `waitMs` for a leader, and then ends the
 * polling. The engines stay open until the caller closes the connection.
 */
export function startReading(
  options: Options,
  source: Source,
): { readonly connection: EngineConnection; readonly read: (waitMs: number) => Promise<ReadResult> } {
  let reading: ApiReading | null = null
  const connection = connect({
    options,
    source,
    needsVolumes: () => false,
    observe: event => {
      if (event.kind === 'reading-received') reading = event.reading
    },
  })
  const read = async (waitMs: number): Promise<ReadResult> => {
    const state = await waitForVerdict(connection, { waitMs })
    connection.program.stop()
    const shown = state.swarm.reading
    return shown === null || reading === null
      ? { ok: false, text: explainFailedReading(state) }
      : { ok: true, state, reading, shown }
  }
  return { connection, read }
}
