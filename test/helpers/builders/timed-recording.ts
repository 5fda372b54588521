import { SECOND_MS } from '../../../source/basics/time-units.ts'
import type { ConnectionStatus } from '../../../source/recording/entry.ts'
import type {
  HeaderLine,
  ReadingFacts,
  RecordedEntry,
  RecordedLine,
  RecordedState,
} from '../../../source/recording/line.ts'
import { diffJson } from '../../../source/recording/patch.ts'
import type { ApiReading } from '../../../source/swarm/api/info.ts'
import { apiInfo, apiReading, NOW } from './api.ts'
import { headerLine } from './recording.ts'
import { recordedState } from './recording-lines.ts'

/** Builds the lines of a recording. Times are in seconds after `NOW`. */
type RecordingBuilder = {
  readonly lines: readonly RecordedLine[]
  /** Begins a run of the recorder, or continues the recording. */
  readonly begin: (seconds: number, header?: Partial<HeaderLine>) => void
  /** Adds a reading. Fields that are left out keep their last value. */
  readonly read: (seconds: number, fields?: Partial<ApiReading>, facts?: Partial<ReadingFacts>) => void
  readonly link: (seconds: number, link: ConnectionStatus) => void
  readonly tell: (seconds: number, ...entries: readonly RecordedEntry[]) => void
}

/** The first `read` after `begin` adds a full state. */
export function recordingOf(): RecordingBuilder {
  const lines: RecordedLine[] = []
  let state: RecordedState | null = null
  let fields: Partial<ApiReading> = {}
  let isOpen = false
  return {
    lines,
    begin: (seconds, header = {}) => {
      const at = NOW + seconds * SECOND_MS
      lines.push(headerLine({ at, begunAt: at, source: { kind: 'engine', name: 'prod-eu' }, ...header }))
      isOpen = true
    },
    read: (seconds, changed = {}, facts = {}) => {
      const at = NOW + seconds * SECOND_MS
      fields = { info: apiInfo({ SystemTime: new Date(at).toISOString() }), ...fields, ...changed }
      const next = recordedState(
        apiReading({ ...fields, info: { ...fields.info, SystemTime: new Date(at).toISOString() } }),
        null,
      )
      const reading = { ...READING, ...facts }
      if (isOpen || state === null) lines.push({ kind: 'full', at, state: next, reading })
      else lines.push({ kind: 'difference', at, patch: diffJson(state, next) ?? {}, reading })
      isOpen = false
      state = next
    },
    link: (seconds, link) => lines.push({ kind: 'link', at: NOW + seconds * SECOND_MS, link, host: READING.host }),
    tell: (seconds, ...entries) => lines.push({ kind: 'told', at: NOW + seconds * SECOND_MS, entries }),
  }
}

/** The counts of tasks are 0, because these tests count the tasks themselves. */
const READING: ReadingFacts = { roundTripMs: 12, host: 'ssh://ops@m1', pace: 1, running: 0, desired: 0, short: 0 }
