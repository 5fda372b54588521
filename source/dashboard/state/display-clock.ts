import { findLargestPassing } from '../../basics/sorted-lists.ts'

/**
 * The display time at one time of the recorder's clock, both in milliseconds since 1970.
 * `pace`: how many seconds of display time pass per second after this point.
 * `isRestart`: not connected to the point before, because another run begins here, or the clock has jumped.
 */
export type ClockPoint = {
  readonly at: number
  readonly displayTime: number
  readonly pace: number
  readonly isRestart: boolean
}

/**
 * Converts times of the recorder's clock to displayed times. Points are in order of time.
 * The times of a real swarm are displayed as recorded, so it has no points. A recorded simulation has a point for each
 * reading, because its speed may change.
 */
export type DisplayClock = readonly ClockPoint[]

/**
 * The display time at a time of the recorder's clock, in whole milliseconds. Interpolates between points. After the
 * last point, uses its pace.
 */
export function toDisplayTime(clock: DisplayClock, at: number): number {
  const [first] = clock
  if (first === undefined) return at
  const index = findPointIndex(clock, at)
  const point = clock[index]
  return Math.round(point === undefined ? first.displayTime + at - first.at : timeAfter(point, clock[index + 1], at))
}

/**
 * The times at which the clock showed this display time, in order. There are several if the clock was set back. Never
 * empty.
 */
export function fromDisplayTime(clock: DisplayClock, shown: number): readonly [number, ...number[]] {
  const [first, ...others] = [...findTimes(clock, shown)]
  return [first ?? shown, ...others]
}

/** Adds a reported time, unless the clock predicts it. */
export function extendClock(clock: DisplayClock, point: Omit<ClockPoint, 'isRestart'>): DisplayClock {
  const errorMs = Math.abs(toDisplayTime(clock, point.at) - point.displayTime)
  const isPredicted = point.pace === clock.at(-1)?.pace && errorMs <= MAX_ERROR_MS
  return isPredicted ? clock : [...clock, { ...point, isRestart: true }].slice(-MAX_POINTS)
}

const MAX_ERROR_MS = 100
/** At least an hour of reports. */
const MAX_POINTS = 3600

/** Whether the clock never goes back, so that events can be shown on one time line. */
export const isMonotonic = (clock: DisplayClock): boolean =>
  clock.every((point, index) => {
    const before = clock[index - 1]
    return (
      before === undefined ||
      (point.displayTime >= before.displayTime && point.displayTime >= timeAfter(before, point, point.at))
    )
  })

function* findTimes(clock: DisplayClock, shown: number): Generator<number> {
  const [first] = clock
  if (first === undefined) return
  if (shown < first.displayTime) yield first.at - (first.displayTime - shown)
  for (const [index, point] of clock.entries()) {
    const next = clock[index + 1]
    if (next === undefined) {
      if (shown >= point.displayTime) yield point.at + (shown - point.displayTime) / (point.pace || 1)
      continue
    }
    const end = timeAfter(point, next, next.at)
    if (shown >= point.displayTime && shown < end) {
      yield point.at + ((shown - point.displayTime) * (next.at - point.at)) / (end - point.displayTime)
    }
    // The clock jumped over this time.
    if (shown >= end && shown < next.displayTime) yield next.at
  }
}

function timeAfter(point: ClockPoint, next: ClockPoint | undefined, at: number): number {
  const pace =
    next === undefined || next.isRestart ? point.pace : (next.displayTime - point.displayTime) / (next.at - point.at)
  return point.displayTime + (at - point.at) * pace
}

/** The index of the last point at or before this time; -1 if there is none. */
const findPointIndex = (clock: DisplayClock, at: number): number =>
  findLargestPassing(clock.length, count => (clock[count - 1]?.at ?? at) <= at) - 1
