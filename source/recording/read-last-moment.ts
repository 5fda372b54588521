import type { ApiReading } from '../swarm/api/info.ts'
import type { ConnectionStatus } from './entry.ts'
import { type ReadOptions, readRecording } from './read-recording.ts'
import { type OtherResources, RecordedSwarm } from './recorded-swarm.ts'

/** The state of the swarm at the end of a recording. */
export type LastMoment = {
  readonly reading: ApiReading
  readonly otherResources: OtherResources
  readonly link: ConnectionStatus
}

type LastMomentResult =
  | { readonly ok: true; readonly moment: LastMoment; readonly notices: readonly string[] }
  /** `text`: why there is no such state, in one sentence with the file name. */
  | { readonly ok: false; readonly text: string }

/** Reads a recording to its end. Invalid content of the file gives a result with `ok: false`, not an exception. */
export async function readLastMoment(file: string, options: ReadOptions = {}): Promise<LastMomentResult> {
  let swarm: RecordedSwarm | null = null
  let link: ConnectionStatus = { kind: 'live' }
  const read = await readRecording(
    file,
    line => {
      if (line.kind === 'full') swarm = new RecordedSwarm(line.state)
      else if (line.kind === 'difference') swarm?.patch(line.patch)
      else if (line.kind === 'link') link = line.link
      else if (line.kind === 'header') link = { kind: 'live' }
    },
    options,
  )
  if (!read.ok) return read
  const swarmAtEnd = swarm as RecordedSwarm | null
  if (swarmAtEnd === null) return { ok: false, text: `${file} has no data of a swarm: record for longer` }
  const moment = { reading: swarmAtEnd.toReading(), otherResources: swarmAtEnd.otherResources, link }
  return { ok: true, moment, notices: read.notices }
}
