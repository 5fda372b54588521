import { ClockHistory, clockSetBackMs } from '../dashboard/features/history/replay/clock-history.ts'
import { parseSpan, type RequestedSpan } from '../dashboard/features/history/replay/parse-span.ts'
import {
  createVisibilityTracker,
  type TimeSpan,
  type VisibilityHistory,
} from '../dashboard/features/history/replay/visibility.ts'
import { formatDateTime, type TimeZone } from '../dashboard/state/calendar.ts'
import { type DisplayClock, fromDisplayTime, isMonotonic, toDisplayTime } from '../dashboard/state/display-clock.ts'
import { identifySwarm, type RecordedLine } from '../recording/line.ts'
import { formatReport } from './format-report.ts'
import { createFactGatherer } from './gather-facts.ts'

export type { RequestedSpan }

/**
 * Passes all lines of a recording to `onLine`, from the first one at each call. `text`: why the recording is
 * unreadable.
 */
export type ReadLines = (
  onLine: (line: RecordedLine) => void,
) => Promise<{ readonly ok: true } | { readonly ok: false; readonly text: string }>

/**
 * `isUsageError`: `--from` or `--to` is wrong. Otherwise the recording is unreadable, or contains nothing in the span.
 */
export type ReportResult =
  | { readonly ok: true; readonly markdown: string }
  | { readonly ok: false; readonly text: string; readonly isUsageError: boolean }

/**
 * Reports in Markdown what happened in a span of a recording, with one report for each swarm. The lines are read twice,
 * first for the times and then for the facts, so that a long recording does not have to fit into memory. For a
 * simulation, times and durations are simulated, as in a replay. `zone`: for the times of `given` and of the report.
 */
export async function createReport(readLines: ReadLines, given: RequestedSpan, zone: TimeZone): Promise<ReportResult> {
  const swarmTracker = trackSwarms()
  const firstPass = await readLines(swarmTracker.add)
  if (!firstPass.ok) return { ...firstPass, isUsageError: false }
  const { swarms, hasState } = swarmTracker.result()
  const recorded = uniteSpans(Array.from(swarms.values(), ({ history }) => history.recorded))
  if (recorded.from === recorded.to) {
    const text = hasState
      ? `Nothing to report: the recording has only one point in time, ${formatDateTime(recorded.from, zone)}. View it with swarmtop replay`
      : 'Nothing to report: the recording ends before any data of the swarm'
    return { ok: false, isUsageError: false, text }
  }
  const hasSimulatedTimes = [...swarms.values()].some(({ clock, recorderClock }) => clock !== recorderClock)
  const recorderSpans = Array.from(swarms.values(), swarm => toRecorderSpan(swarm, swarm.history.recorded))
  const parsed = parseSpan(given, recorded, zone, hasSimulatedTimes ? uniteSpans(recorderSpans) : null)
  if (!parsed.ok) return parsed
  const gatherers = createGatherers(swarms, parsed.span)
  if (gatherers.size === 0) return { ok: false, isUsageError: false, text: 'Nothing was recorded in that time span' }
  const secondPass = await readLines(
    withTimeAndSwarm((line, at, id) =>
      gatherers.get(id)?.add({ ...line, at: toDisplayTime(swarms.get(id)?.clock ?? [], at) }),
    ),
  )
  if (!secondPass.ok) return { ...secondPass, isUsageError: false }
  const reports = Array.from(gatherers, ([id, { result }]) => {
    const [facts, swarm] = [result(), swarms.get(id)]
    if (facts === null || swarm === undefined) return []
    return formatReport(facts, zone, swarm.clock === swarm.recorderClock ? null : toRecorderSpan(swarm, facts.span))
  })
  return { ok: true, markdown: reports.flat().join('\n') }
}

/** Returns the shortest span that contains all of these. */
const uniteSpans = (spans: readonly TimeSpan[]): TimeSpan => ({
  from: Math.min(...spans.map(({ from }) => from)),
  to: Math.max(...spans.map(({ to }) => to)),
})

/** Converts a span from the clock of the report to the recorder's clock. */
const toRecorderSpan = ({ clock, recorderClock }: RecordedSwarm, { from, to }: TimeSpan): TimeSpan => ({
  from: toDisplayTime(recorderClock, fromDisplayTime(clock, from)[0]),
  to: toDisplayTime(recorderClock, fromDisplayTime(clock, to)[0]),
})

/** Leaves out the swarms that were not recorded in the span. */
function createGatherers(
  swarms: ReadonlyMap<string, RecordedSwarm>,
  span: TimeSpan,
): ReadonlyMap<string, ReturnType<typeof createFactGatherer>> {
  const gatherers = new Map<string, ReturnType<typeof createFactGatherer>>()
  for (const [id, { history }] of swarms) {
    const { recorded, periods } = history
    const overlap = { from: Math.max(recorded.from, span.from), to: Math.min(recorded.to, span.to) }
    if (overlap.from < overlap.to) gatherers.set(id, createFactGatherer(periods, overlap))
  }
  return gatherers
}

/**
 * `history`: when the swarm was visible. `clock`: the clock of all times in its report. It differs from the recorder's
 * clock for a simulation.
 */
type RecordedSwarm = {
  readonly history: VisibilityHistory
  readonly clock: DisplayClock
  readonly recorderClock: DisplayClock
}

function trackSwarms() {
  const trackers = new Map<string, ReturnType<typeof trackSwarm>>()
  const clockHistory = new ClockHistory()
  let hasState = false
  return {
    add: withTimeAndSwarm((line, at, id) => {
      const tracker = trackers.getOrInsertComputed(id, trackSwarm)
      tracker.add(line, at)
      clockHistory.add(line, at)
      if (line.kind === 'full') hasState = true
    }),
    /** `swarms`: by the ID that `withTimeAndSwarm` gives them. `hasState`: at least one of them answered. */
    result(): { readonly swarms: ReadonlyMap<string, RecordedSwarm>; readonly hasState: boolean } {
      // If the simulated clock was set back, also between two runs, some of its times are ambiguous.
      const isUnambiguous = isMonotonic(clockHistory.clock)
      return { swarms: new Map(Array.from(trackers, ([id, { result }]) => [id, result(isUnambiguous)])), hasState }
    },
  }
}

function trackSwarm() {
  const visibility = createVisibilityTracker()
  const clockHistory = new ClockHistory()
  let recorderClock: DisplayClock = []
  return {
    add(line: RecordedLine, at: number): void {
      visibility.add(line, at)
      clockHistory.add(line, at)
      recorderClock = [{ at, displayTime: line.at, pace: 1, isRestart: false }]
    },
    result(canUseSimulatedTimes: boolean): RecordedSwarm {
      const clock = canUseSimulatedTimes && clockHistory.clock.length > 0 ? clockHistory.clock : recorderClock
      return { history: convertHistory(visibility.result(), clock), clock, recorderClock }
    },
  }
}

/**
 * Adds two arguments to each line: its time by a clock that is never set back, and the ID of its swarm. The time in the
 * line itself can be earlier than that of the line before. Each swarm has its own clock, because recordings that were
 * made at the same time can be joined.
 */
export function withTimeAndSwarm(
  onLine: (line: RecordedLine, at: number, id: string) => void,
): (line: RecordedLine) => void {
  const clocks = new Map<string, { lastLineAt: number; setBackMs: number }>()
  let id = ''
  return line => {
    if (line.kind === 'header') id = identifySwarm(line)
    const clock = clocks.getOrInsert(id, { lastLineAt: Number.NEGATIVE_INFINITY, setBackMs: 0 })
    clock.setBackMs += clockSetBackMs(clock.lastLineAt, line.at)
    clock.lastLineAt = line.at
    onLine(line, line.at + clock.setBackMs, id)
  }
}

const convertHistory = ({ recorded, periods }: VisibilityHistory, clock: DisplayClock): VisibilityHistory => ({
  recorded: toShownSpan(recorded, clock),
  periods: periods.map(period => ({ ...period, ...toShownSpan(period, clock) })),
})

const toShownSpan = ({ from, to }: TimeSpan, clock: DisplayClock): TimeSpan => ({
  from: toDisplayTime(clock, from),
  to: toDisplayTime(clock, to),
})
