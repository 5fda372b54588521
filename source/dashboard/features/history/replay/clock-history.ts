import type { RecordedLine } from '../../../../recording/line.ts'
import { applyPatch } from '../../../../recording/patch.ts'
import { readSwarmInfo } from '../../../../recording/recorded-swarm.ts'
import type { ApiInfo } from '../../../../swarm/api/info.ts'
import { type ClockPoint, type DisplayClock, toDisplayTime } from '../../../state/display-clock.ts'

/**
 * The times that a simulation's clock showed, collected line by line from a recording. A recording of a real swarm has
 * none: its times are all by the recorder's own clock. `at` is always monotonic time.
 */
export class ClockHistory {
  #points: ClockPoint[] = []
  #copy: DisplayClock | null = null
  #info: ApiInfo = {}
  #begunAt: number | null = null
  #lastAt = 0
  /** The number of points at the end that come from journal entries, not from readings. */
  #entryPoints = 0
  #isDiscontinuous = false
  /** The start of the current part that is of a real swarm; `null` in a part that is of a simulation. */
  #realStart: ClockPoint | null = null

  /** Returns the same array until a point is added or dropped. */
  get clock(): DisplayClock {
    this.#copy ??= [...this.#points]
    return this.#copy
  }

  /** `at`: the line's monotonic time. */
  add(line: RecordedLine, at: number): void {
    switch (line.kind) {
      case 'header':
        if (this.#begunAt !== null && this.#begunAt !== line.begunAt) this.#endRun()
        this.#begunAt = line.begunAt
        break
      case 'full':
        this.#info = line.state.info
        this.#addReading(at, line.at, line.reading.pace)
        break
      case 'difference':
        if (!('is' in line.patch)) this.#info = applyPatch(this.#info, line.patch.set?.info ?? {})
        if (line.reading !== null) this.#addReading(at, line.at, line.reading.pace)
        break
      case 'told':
        // Swarm events are dated when they happened, which may be earlier. Other entries have the clock's current time.
        for (const entry of line.entries) if (entry.kind !== 'happening') this.#addEntry(at, entry.at)
        break
      case 'link':
      case 'node':
        break
    }
    this.#lastAt = at
  }

  /** Drops the points before this time, except the last of them: it dates what follows. */
  dropBefore(before: number): void {
    const first = this.#points.findLastIndex(({ at }) => at <= before)
    if (first <= 0) return
    this.#points = this.#points.slice(first)
    this.#copy = null
  }

  #addReading(at: number, recordedAt: number, pace: number): void {
    const { takenAt, scenario } = readSwarmInfo(this.#info)
    if (scenario === '' || takenAt === 0) this.#addRealReading(at, recordedAt)
    else {
      if (this.#points.length === 0 && this.#realStart !== null) this.#addPoint(this.#realStart)
      if (this.#realStart !== null) this.#isDiscontinuous = true
      this.#realStart = null
      this.#addSimulatedReading({ at, displayTime: takenAt, pace, isRestart: false })
    }
  }

  #addRealReading(at: number, displayTime: number): void {
    if (this.#realStart !== null) return
    this.#realStart = { at, displayTime, pace: 1, isRestart: true }
    if (this.#points.length > 0) this.#addPoint(this.#realStart)
  }

  /** Removes points from journal entries if they are later than this reading: the reading is more exact. */
  #addSimulatedReading(point: ClockPoint): void {
    while (this.#entryPoints > 0 && (this.#points.at(-1)?.displayTime ?? 0) > point.displayTime) {
      this.#points.pop()
      this.#entryPoints -= 1
    }
    this.#entryPoints = 0
    const isBack = point.displayTime < (this.#points.at(-1)?.displayTime ?? 0)
    this.#addPoint({ ...point, isRestart: this.#isDiscontinuous || isBack })
    this.#isDiscontinuous = false
  }

  /** Adds the time of a journal entry. Entries are the only source of times while no engine answers. */
  #addEntry(at: number, displayTime: number): void {
    const last = this.#points.at(-1)
    if (
      last === undefined ||
      this.#isDiscontinuous ||
      this.#realStart !== null ||
      displayTime < last.displayTime ||
      at <= last.at
    )
      return
    this.#addPoint({ at, displayTime, pace: last.pace, isRestart: false })
    this.#entryPoints += 1
  }

  /** Keeps only the first point of each time. */
  #addPoint(point: ClockPoint): void {
    const last = this.#points.at(-1)
    if (last !== undefined && point.at <= last.at) return
    this.#points.push(point)
    this.#copy = null
  }

  /** Stops the clock at the last line of the run, because nothing was recorded until the next run. */
  #endRun(): void {
    const last = this.#points.at(-1)
    this.#info = {}
    this.#entryPoints = 0
    if (last === undefined) return
    this.#isDiscontinuous = true
    if (last.at === this.#lastAt) this.#points.pop()
    const at = this.#lastAt
    this.#addPoint({ at, displayTime: toDisplayTime([last], at), pace: 0, isRestart: last.at === at && last.isRestart })
  }
}

/**
 * Returns by how many milliseconds the clock was set back between two lines, plus one. The extra millisecond gives the
 * second line a later monotonic time. Returns 0 if the clock was not set back.
 */
export const clockSetBackMs = (previousAt: number, at: number): number => (at < previousAt ? previousAt - at + 1 : 0)
