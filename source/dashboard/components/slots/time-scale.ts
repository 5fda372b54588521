/**
 * The scale of all time lines in a panel, by the swarm's clock. `endsAt`: the end of the last cell. It lies in the past
 * if nothing has happened since, so the last cell always shows the present state.
 */
export type TimeScale = { readonly cells: number; readonly cellMs: number; readonly endsAt: number }

export const scaleStart = ({ cells, cellMs, endsAt }: TimeScale): number => endsAt - cells * cellMs

/** The `spanMs` before `end`. The scale moves by whole cells, so it stays the same for a while. */
export function createScale(cells: number, end: number, spanMs: number): TimeScale {
  const cellMs = Math.max(1, Math.round(spanMs / Math.max(1, cells)))
  return { cells: Math.max(0, cells), cellMs, endsAt: Math.ceil((end + 1) / cellMs) * cellMs }
}

/** The changes of some slots of one service, in any order. `updateStartedAt`: 0 if it was never updated. */
export type Changes = {
  readonly times: readonly number[]
  readonly updateStartedAt: number
  /** Infinite while the update runs. */
  readonly updateEndedAt: number
}

/**
 * The scale for the latest burst of changes. It stops when they are in its middle. So an update stays readable hours
 * later, and the picture of a still swarm costs no bytes. `services`: the selected one first.
 */
export function followChanges(services: readonly Changes[], cells: number, now: number): TimeScale {
  const limitMs = roundSpan(cells * MAX_CELL_MS)
  const bursts = services.flatMap(changes => findLastBurst(changes, limitMs, now) ?? [])
  const last = Math.max(...bursts.map(({ to }) => to))
  if (bursts.length === 0) return createScale(cells, now, roundSpan(0))
  const [selected] = services.slice(0, 1).map(changes => findLastBurst(changes, limitMs, now))
  const starts = [
    ...bursts.filter(({ from, to }) => to >= last - MAX_PAUSE_MS || from >= last - limitMs).map(({ from }) => from),
    ...(selected != null && selected.from >= last - SELECTED_REACH * limitMs ? [selected.from] : []),
  ]
  const burstMs = last - Math.min(...starts)
  const spanMs = roundSpan(burstMs / (1 - 2 * MARGIN_SHARE))
  const [quietMs, stepMs] = [now - last, spanMs * STEP_SHARE]
  // Each move rewrites all time lines, so a pause moves them only in steps.
  const shownQuietMs = Math.max(Math.min(quietMs, SMOOTH_MS), Math.floor(quietMs / stepMs) * stepMs)
  return createScale(cells, last + Math.min(shownQuietMs, (spanMs - burstMs) / 2), spanMs)
}

/** Whether the scale ends well before the present. */
export const hasStopped = ({ cells, cellMs, endsAt }: TimeScale, now: number): boolean =>
  now - endsAt > cells * cellMs * STEP_SHARE

const STEP_SHARE = 1 / 6
/** Most tasks start within this time. */
const SMOOTH_MS = 4_000

/** A scale with the same end that includes an earlier time. */
export const extendScale = ({ cells, endsAt }: TimeScale, at: number): TimeScale =>
  createScale(cells, endsAt - 1, roundSpan((endsAt - at) / (1 - MARGIN_SHARE)))

/** The steps of an update are a few seconds apart, and each needs a cell of its own. */
const MAX_CELL_MS = 1_500
/** A longer pause ends a burst. */
const MAX_PAUSE_MS = 120_000
/** The span grows by up to this factor to include the last burst of the selected service. */
const SELECTED_REACH = 3
/** At each end of a burst, for the names of the versions. */
const MARGIN_SHARE = 1 / 6

type Burst = { readonly from: number; readonly to: number }

/** A whole update is one burst, however long it takes. Other bursts are cut to `limitMs`. */
function findLastBurst({ times, updateStartedAt, updateEndedAt }: Changes, limitMs: number, now: number): Burst | null {
  // The clock of a node can be ahead.
  const latestFirst = times.map(at => Math.min(at, now)).sort((one, other) => other - one)
  const [to] = latestFirst
  if (to === undefined) return null
  const updateFrom = updateStartedAt > 0 && to <= updateEndedAt + MAX_PAUSE_MS ? updateStartedAt : to
  let from = to
  for (const at of latestFirst) {
    if (at < updateFrom && (from - at > MAX_PAUSE_MS || to - at > limitMs)) break
    from = at
  }
  return { from, to }
}

const SPAN_MINUTES = [1, 2, 3, 5, 10, 15, 30, 60, 120, 180, 360, 720, 1440]

function roundSpan(ms: number): number {
  const minutes = SPAN_MINUTES.find(count => count * 60_000 >= ms) ?? Math.ceil(ms / 86_400_000) * 1440
  return minutes * 60_000
}
