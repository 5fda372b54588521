import packageJson from '../../../../package.json' with { type: 'json' }
import { SYSTEM_CLOCK } from '../../../basics/clock.ts'
import { LIMITS } from '../../../basics/limits.ts'
import type { Source } from '../../../connections/find-source.ts'
import type { EngineConnection } from '../../../dashboard/entry-points/connect.ts'
import type { Options } from '../../../dashboard/options.ts'
import { findReadingSource } from '../../../dashboard/state/hosts.ts'
import { readingFactsOf } from '../../../dashboard/state/reading-facts.ts'
import { FORMAT_VERSION, type HeaderLine, type RecordedLine } from '../../../recording/line.ts'
import { RECORDED_RESOURCES, type RecordedResource, recordState } from '../../../recording/record-state.ts'
import { explainEngineProblem } from '../../../swarm/connection/engine-problem.ts'
import { maskTextStrictly } from '../../../swarm/masking/mask-text.ts'
import { startReading } from '../../reading/read-once.ts'

export type RecordedMoment =
  /** A recording of one moment. `notices`: one sentence for each missing list. */
  | { readonly ok: true; readonly lines: readonly RecordedLine[]; readonly notices: readonly string[] }
  /** `text`: says why there is no reading. */
  | { readonly ok: false; readonly text: string }

/** After a late reading, there is less time for the lists, so that the command ends within 100 s. */
const MAX_MOMENT_MS = 99_000

/** Reads a swarm once, as `status` does, and its other lists. `waitMs`: how long to wait for a leader. */
export async function recordMoment(options: Options, source: Source, waitMs: number): Promise<RecordedMoment> {
  const startedAt = SYSTEM_CLOCK.monotonicNow()
  const { connection, read } = startReading(options, source)
  try {
    const found = await read(waitMs)
    if (!found.ok) return found
    const { state, reading, shown } = found
    const { answers, notices } = await readLists(
      connection,
      shown.host,
      Math.min(LIMITS.callsMs.lists, MAX_MOMENT_MS - (SYSTEM_CLOCK.monotonicNow() - startedAt)),
    )
    const at = shown.receivedAt
    const header: HeaderLine = {
      kind: 'header',
      format: FORMAT_VERSION,
      at,
      begunAt: at,
      intervalMs: options.intervalMs,
      tool: packageJson.version,
      clusterId: shown.cluster.snapshot.clusterId,
      source: {
        kind: source.kind === 'simulator' ? 'simulator' : 'engine',
        name: maskTextStrictly(findReadingSource(state).name),
      },
      isScrubbed: false,
    }
    const full: RecordedLine = {
      kind: 'full',
      at,
      state: recordState(reading, answers),
      reading: readingFactsOf(state, shown),
    }
    return { ok: true, lines: [header, full], notices }
  } finally {
    await connection.close()
  }
}

async function readLists(
  { engines }: EngineConnection,
  host: number,
  limitMs: number,
): Promise<{ readonly answers: Partial<Record<RecordedResource, unknown>>; readonly notices: readonly string[] }> {
  const limit = new AbortController()
  const timer = SYSTEM_CLOCK.after(Math.max(0, limitMs), () => limit.abort())
  const read = await Promise.all(
    RECORDED_RESOURCES.map(async kind => ({
      kind,
      answer: await engines.at(host).fetchResource({ kind }, limit.signal),
    })),
  )
  const isLate = limit.signal.aborted
  timer.cancel()
  limit.abort()
  return {
    answers: Object.fromEntries(read.flatMap(({ kind, answer }) => (answer.ok ? [[kind, answer.value]] : []))),
    notices: read.flatMap(({ kind, answer }) => {
      if (answer.ok) return []
      const reason = isLate ? 'the engine did not answer in time' : explainEngineProblem(answer.problem)
      return [`The snapshot has no ${kind}: ${reason}`]
    }),
  }
}
