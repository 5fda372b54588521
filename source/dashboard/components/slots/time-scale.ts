import { DAY_HOURS, DAY_MS, HOUR_MINUTES, MINUTE_MS } from '../../../basics/time-units.ts'

/**
 * The scale of all time lines in a panel, by the swarm's clock. `endsAt`: the end of the last cell, which contains the
 * present unless `isPast` is set.
 */
export type TimeScale = {
  readonly cells: number
  readonly cellMs: number
  readonly endsAt: number
  readonly isPast?: true
}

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
  /** Nothing has happened but the first starts. */
  readonly isUneventful: boolean
}

/**
 * The scale from the latest burst of changes to the present. It grows with their age, so the picture of a still swarm
 * changes less and less often. `services`: the selected one first.
 */
export function followChanges(services: readonly Changes[], cells: number, now: number): TimeScale {
  const limitMs = roundSpan(cells * MAX_CELL_MS)
  const all = services.flatMap(changes => {
    const burst = findLastBurst(changes, limitMs, now)
    return burst === null ? [] : [{ ...burst, isCalm: changes.isUneventful && now - burst.to >= CALM_MS }]
  })
  const bursts = all.filter(burst => !burst.isCalm)
  if (all.length === 0) return moveInSteps(cells, now, roundSpan(0))
  if (bursts.length === 0) return moveInSteps(cells, now, findSpanWithin(now - Math.max(...all.map(({ to }) => to))))
  const last = Math.max(...bursts.map(({ to }) => to))
  const selected = services[0]?.isUneventful === false ? findLastBurst(services[0], limitMs, now) : null
  const starts = [
    ...bursts.filter(({ from, to }) => to >= last - MAX_PAUSE_MS || from >= last - limitMs).map(({ from }) => from),
    ...(selected !== null && selected.from >= last - SELECTED_REACH * limitMs ? [selected.from] : []),
  ]
  return moveInSteps(cells, now, findSpanSince(Math.min(now, ...starts), now))
}

/** `followChanges` ignores the changes of a service before this time. `changedAt`: the time of any of its changes. */
export const findBurstLimit = (update: UpdatePeriod, changedAt: number, cells: number): number =>
  Math.min(findUpdateStart(update, changedAt), changedAt - roundSpan(cells * MAX_CELL_MS))

type UpdatePeriod = Pick<Changes, 'updateStartedAt' | 'updateEndedAt'>

/** The start of the update to which a change belongs, or else the time of the change. */
const findUpdateStart = ({ updateStartedAt, updateEndedAt }: UpdatePeriod, at: number): number =>
  updateStartedAt > 0 && at <= updateEndedAt + MAX_PAUSE_MS ? updateStartedAt : at

/** The first start of a service is news for this long. Then its lines are whole, and reach back as far as they can. */
const CALM_MS = 5 * MINUTE_MS

/**
 * Each move rewrites all time lines, so the scale moves in steps, a little ahead of the present. Wider lines cost more
 * bytes and move less often.
 */
function moveInSteps(cells: number, now: number, spanMs: number): TimeScale {
  const scale = createScale(cells, now, spanMs)
  const leadMs = Math.min(MAX_LEAD_MS, Math.max(cells * LEAD_MS_PER_CELL, spanMs * LEAD_SHARE))
  const stepMs = scale.cellMs * Math.max(1, Math.round(leadMs / scale.cellMs))
  return { ...scale, endsAt: Math.ceil((now + 1) / stepMs) * stepMs }
}

const LEAD_MS_PER_CELL = 80
const LEAD_SHARE = 1 / 20
const MAX_LEAD_MS = 30_000

/** The start of the shortest scale that `followChanges` gives for this last change, whatever its number of cells. */
export const findLatestStart = (lastChange: number, now: number): number =>
  Math.min(lastChange - MAX_PAUSE_MS, now - findSpanSince(lastChange, now))

const findSpanSince = (at: number, now: number): number => roundSpan((now - at) / (1 - MARGIN_SHARE))

/** The scale with the burst around a time in its middle, so that an old update can be read. `null` if that is recent. */
export function focusOnChanges(changes: Changes, at: number, cells: number, now: number): TimeScale | null {
  const limitMs = roundSpan(cells * MAX_CELL_MS)
  const isInUpdate = at >= changes.updateStartedAt && at <= changes.updateEndedAt
  const until = isInUpdate ? changes.updateEndedAt : at + limitMs / 2
  const times = changes.times.filter(time => time <= until)
  const updateStartedAt = isInUpdate ? changes.updateStartedAt : 0
  const { from, to } = findLastBurst({ ...changes, times, updateStartedAt }, limitMs, now) ?? { from: at, to: at }
  const burstMs = to - Math.min(from, at)
  const spanMs = roundSpan(burstMs / (1 - 2 * MARGIN_SHARE))
  const end = to + (spanMs - burstMs) / 2
  return now - end > spanMs ? { ...createScale(cells, end, spanMs), isPast: true } : null
}

/** A scale with the same end that includes an earlier time. */
export const extendScale = ({ cells, endsAt }: TimeScale, at: number): TimeScale =>
  createScale(cells, endsAt - 1, findSpanSince(at, endsAt))

/** The steps of an update are a few seconds apart, and each needs a cell of its own. */
const MAX_CELL_MS = 1_500
/** A longer pause ends a burst. */
const MAX_PAUSE_MS = 2 * MINUTE_MS
/** The span grows by up to this factor to include the last burst of the selected service. */
const SELECTED_REACH = 3
/** Before a burst, for the names of the versions. */
const MARGIN_SHARE = 1 / 6

type Burst = { readonly from: number; readonly to: number }

/** A whole update is one burst, however long it takes. Other bursts are cut to `limitMs`. */
function findLastBurst(changes: Changes, limitMs: number, now: number): Burst | null {
  const latestFirst = new Float64Array(changes.times.map(at => Math.min(at, now))).sort().reverse()
  const [to] = latestFirst
  if (to === undefined) return null
  const updateFrom = findUpdateStart(changes, to)
  let from = to
  for (const at of latestFirst) {
    if (at < updateFrom && (from - at > MAX_PAUSE_MS || to - at > limitMs)) break
    from = at
  }
  return { from, to }
}

const SPAN_MINUTES = [1, 2, 3, 4, 5, 7, 10, 15, 20, 30, 45, 60, 90, 120, 180, 240, 360, 480, 720, 1080, 1440, 2160]

/** The longest round span that is not longer than `ms`, up to a day. */
const findSpanWithin = (ms: number): number =>
  (SPAN_MINUTES.findLast(count => count * MINUTE_MS <= Math.min(ms, DAY_MS)) ?? 1) * MINUTE_MS

function roundSpan(ms: number): number {
  const minutes =
    SPAN_MINUTES.find(count => count * MINUTE_MS >= ms) ?? Math.ceil(ms / DAY_MS) * DAY_HOURS * HOUR_MINUTES
  return minutes * MINUTE_MS
}
