import { setImmediate } from 'node:timers/promises'
import { memoizeLast } from '../../../../basics/memoize.ts'
import { runInSteps } from '../../../../basics/steps.ts'
import { FORMAT_VERSION, type HeaderLine, type RecordedLine } from '../../../../recording/line.ts'
import {
  EMPTY_RECORDER_STATE,
  type RecordedResource,
  type RecorderState,
  recordReading,
  recordResource,
  toRecordedState,
} from '../../../../recording/record-state.ts'
import type { Templates } from '../../../../recording/record-templates.ts'
import type { ApiReading } from '../../../../swarm/api/info.ts'
import type { ObservedReading, StepObservation } from './observe-step.ts'

/** The lines made of one observation. */
export type LineBatch = {
  readonly lines: readonly RecordedLine[]
  /**
   * Makes a header and the full state after the reading, so that a new segment can start here. The full state replaces the
   * reading's difference. `null` if the observation has no reading.
   */
  readonly makeOpening: (() => Promise<readonly [HeaderLine, FullLine]>) | null
  /** `true` if `lines` already has a header and a full state: a run has started, or the swarm is another one. */
  readonly isOpening: boolean
}

type FullLine = RecordedLine & { readonly kind: 'full' }

export type LineBuilder = {
  /** Adds a result of `observeStep`. Returns at once; observations are processed in order. */
  readonly add: (observation: StepObservation) => void
  /** The task templates that have been recorded so far. */
  readonly templates: () => Templates
  /** Resolves when the lines of all observations have been passed on. */
  readonly whenDone: () => Promise<void>
}

/**
 * Makes recorded lines of observations. Large readings are processed in pieces, so that the screen can be drawn in
 * between. Lines from before the first reading are held back until it arrives: only the reading has the ID of the
 * swarm.
 */
export function createLineBuilder(options: {
  /** The version of swarmtop. */
  readonly tool: string
  /** Receives the lines of each observation. The next observation is processed when the returned promise resolves. */
  readonly onLines: (batch: LineBatch) => void | Promise<void>
  /** Called if an observation cannot be processed. That is a bug in swarmtop. */
  readonly onError: (error: unknown) => void | Promise<void>
}): LineBuilder {
  const { tool, onLines, onError } = options
  const waiting: StepObservation[] = []
  let processing: Promise<void> | null = null
  let state = EMPTY_RECORDER_STATE
  let header: HeaderLine | null = null
  const heldLines: RecordedLine[] = []

  async function processWaiting(): Promise<void> {
    // Lets the dashboard draw the new state first.
    await setImmediate()
    for (let next = waiting.shift(); next !== undefined; next = waiting.shift()) {
      try {
        const batch = await makeLines(next)
        if (batch.lines.length > 0) await onLines(batch)
      } catch (error) {
        await onError(error)
      }
    }
    processing = null
  }

  async function makeLines({ at, reading, resource, node, entries, link }: StepObservation): Promise<LineBatch> {
    const fromReading = reading === null ? null : await makeReadingLines(at, reading)
    const lines: RecordedLine[] = [...(fromReading?.lines ?? [])]
    if (resource !== null) {
      const change = recordResourceOnce(state, resource.name, resource.answer)
      state = change.state
      lines.push({ kind: 'difference', at, patch: change.patch, reading: null })
    }
    if (node !== null) lines.push({ kind: 'node', at, ...node })
    if (entries.length > 0) lines.push({ kind: 'told', at, entries })
    if (link !== null) lines.push({ kind: 'link', at, ...link })
    if (header === null) heldLines.push(...lines.splice(0))
    limitBacklog(heldLines)
    return { lines, makeOpening: fromReading?.makeOpening ?? null, isOpening: fromReading?.isOpening ?? false }
  }

  async function makeReadingLines(at: number, { api, facts, run }: ObservedReading): Promise<LineBatch> {
    const isOpening = header?.clusterId !== run.clusterId
    if (isOpening) state = EMPTY_RECORDER_STATE
    const earlierLines = heldLines.splice(0)
    const begunAt = isOpening || header === null ? (earlierLines[0]?.at ?? at) : header.begunAt
    const change = await recordReadingOnce(api, state)
    state = change.state
    const current: HeaderLine = { kind: 'header', format: FORMAT_VERSION, at, begunAt, tool, ...run, isScrubbed: false }
    header = current
    const makeFullLine = async (): Promise<FullLine> => ({
      kind: 'full',
      at,
      state: await runInSteps(toRecordedState(change.state)),
      reading: facts,
    })
    const lines = isOpening
      ? [{ ...current, at: begunAt }, ...earlierLines, await makeFullLine()]
      : [{ kind: 'difference', at, patch: change.patch, reading: facts } as const]
    return { lines, makeOpening: async () => [current, await makeFullLine()], isOpening }
  }

  return {
    add: observation => {
      if (observation.reading !== null) dropOldestReading(waiting)
      waiting.push(observation)
      limitBacklog(waiting)
      processing ??= processWaiting()
    },
    templates: () => state.templates,
    whenDone: async () => {
      while (processing !== null) await processing
    },
  }
}

/** Cached, because the history in memory and `--record` each make lines of the same readings. */
const recordReadingOnce = memoizeLast((api: ApiReading, before: RecorderState) =>
  runInSteps(recordReading(before, api)),
)
const recordResourceOnce = memoizeLast((before: RecorderState, name: RecordedResource, answer: unknown) =>
  recordResource(before, name, answer),
)

/**
 * Drops the oldest waiting reading if the disk or this machine is too slow. Its events are kept, and the next
 * difference covers both readings.
 */
function dropOldestReading(waiting: StepObservation[]): void {
  const readings = waiting.flatMap((observation, index) => (observation.reading === null ? [] : [index]))
  const [oldest] = readings
  const observation = oldest === undefined ? undefined : waiting[oldest]
  if (readings.length < MAX_WAITING_READINGS || oldest === undefined || observation === undefined) return
  waiting[oldest] = { ...observation, reading: null }
}

const MAX_WAITING_READINGS = 3

/** Keeps the start and the end of a list that grows while the disk hangs, or while no engine has ever answered. */
export function limitBacklog(backlog: unknown[]): void {
  if (backlog.length > MAX_BACKLOG) backlog.splice(MAX_BACKLOG / 2, backlog.length - MAX_BACKLOG)
}

const MAX_BACKLOG = 10_000
