import { assertNever } from '../../../../basics/assert-never.ts'
import {
  type HeaderLine,
  identifySwarm,
  type ReadingFacts,
  type RecordedLine,
  type RecordedState,
} from '../../../../recording/line.ts'
import { diffJson, type Patch } from '../../../../recording/patch.ts'
import {
  type OtherResources,
  RecordedSwarm,
  restoreResources,
  type SwarmDifference,
} from '../../../../recording/recorded-swarm.ts'
import type { PastMoment, PastReading } from '../../../state/observations.ts'
import { clockSetBackMs } from './clock-history.ts'
import { type DerivedState, DerivedStateBuilder, initialDerivedState } from './derived-state.ts'

/**
 * Rebuilds the data of the dashboard from the lines of a recording. It has the state after the last applied line. If
 * the recorder's clock was set back, all earlier times are shifted by the same amount, as in the live dashboard.
 */
export class ReplayState {
  readonly #shareDerived: () => DerivedState
  /** `null` if the live dashboard provides the derived state. */
  readonly #builder: DerivedStateBuilder | null
  /** The time of the last applied line. */
  at: number
  /** The total time by which the recorder's clock has been set back. */
  setBackMs = 0
  readingCount = 0
  #header: HeaderLine | null = null
  #swarm: RecordedSwarm | null = null
  #facts: (ReadingFacts & { readonly receivedAt: number }) | null = null
  /** When each of the other resources was last read. */
  #resourceReadAt: Readonly<Record<string, number>> = {}
  #reading: PastReading | null = null
  #resources: PastMoment['resources'] | null = null

  /** `derived`: the state to build on, or a function that returns the live dashboard's state before the next line. */
  constructor(at: number, derived: DerivedState | (() => DerivedState) = initialDerivedState(at)) {
    this.at = at
    if (typeof derived === 'function') {
      this.#builder = null
      this.#shareDerived = derived
    } else {
      const builder = new DerivedStateBuilder(derived)
      this.#builder = builder
      this.#shareDerived = () => builder.share()
    }
  }

  /** The copy builds its own derived state. */
  copy(): ReplayState {
    const copy = new ReplayState(this.at, this.#shareDerived())
    copy.setBackMs = this.setBackMs
    copy.readingCount = this.readingCount
    copy.#header = this.#header
    copy.#swarm = this.#swarm?.copy() ?? null
    copy.#facts = this.#facts
    copy.#resourceReadAt = this.#resourceReadAt
    return copy
  }

  get size(): number {
    return this.#swarm?.size ?? 0
  }

  /** The monotonic time of the last applied line: the time that a clock which is never set back would show. */
  get monotonicAt(): number {
    return this.at + this.setBackMs
  }

  /** The monotonic time of a line that has not been applied yet. */
  monotonicTimeOf(line: RecordedLine): number {
    return line.at + this.setBackMs + clockSetBackMs(this.at, line.at)
  }

  /**
   * Turns the full state at the start of a segment into a difference, so that unchanged objects are kept and take no
   * extra memory. If it repeats the last reading, it does not count as a new one.
   */
  asDifference(line: RecordedLine): RecordedLine {
    if (line.kind !== 'full' || this.#swarm === null) return line
    const reading = this.#facts?.receivedAt === line.at ? null : line.reading
    return { kind: 'difference', at: line.at, patch: diffJson(this.#swarm.toState(), line.state) ?? {}, reading }
  }

  apply(line: RecordedLine): void {
    this.#moveClock(line.at)
    switch (line.kind) {
      case 'header':
        if (this.#header !== null && this.#header.begunAt !== line.begunAt)
          this.#beginRun(isSameSwarm(this.#header, line))
        this.#header = line
        return
      case 'full':
        this.#applyReading(() => this.#load(line.state), line.reading)
        return
      case 'difference':
        if (line.reading === null) this.#applyResource(line.patch)
        else this.#applyReading(() => this.#patch(line.patch), line.reading)
        return
      case 'link':
        this.#builder?.setLink(line.link)
        return
      case 'told':
        this.#builder?.addEntries(line.entries)
        return
      case 'node':
        this.#builder?.addNodeReport(line)
        return
      default:
        assertNever(line)
    }
  }

  /** `at`: a time between the last applied line and the next one. */
  toMoment(at: number): PastMoment {
    return { at, reading: this.#buildReading(), ...this.#shareDerived(), resources: this.#buildResources() }
  }

  /** Returns the same object until the next reading. */
  #buildReading(): PastReading | null {
    if (this.#swarm === null || this.#facts === null) return null
    const { receivedAt, roundTripMs, host, pace } = this.#facts
    this.#reading ??= { api: this.#swarm.toReading(), receivedAt, roundTripMs, host, pace }
    return this.#reading
  }

  /** Returns the same object until one of the resources is read again. */
  #buildResources(): PastMoment['resources'] {
    if (this.#swarm === null) return {}
    this.#resources ??= Object.fromEntries(
      Object.entries(restoreResources(this.#swarm.otherResources)).map(([name, value]) => [
        name,
        { value, receivedAt: this.#resourceReadAt[name] ?? this.at },
      ]),
    )
    return this.#resources
  }

  #moveClock(at: number): void {
    const setBackMs = clockSetBackMs(this.at, at)
    this.at = at
    if (setBackMs === 0) return
    this.setBackMs += setBackMs
    this.#builder?.setClockBack(setBackMs)
    if (this.#facts !== null) this.#facts = { ...this.#facts, receivedAt: this.#facts.receivedAt - setBackMs }
    this.#resourceReadAt = Object.fromEntries(
      Object.entries(this.#resourceReadAt).map(([name, readAt]) => [name, readAt - setBackMs]),
    )
    this.#reading = null
    this.#resources = null
  }

  /** Starts from nothing, as the dashboard did when this run began. The slots of the same swarm keep their history. */
  #beginRun(isContinued: boolean): void {
    this.#builder?.beginRun(this.at, isContinued)
    this.#resourceReadAt = {}
    this.#resources = null
    if (isContinued) return
    this.#swarm = null
    this.#facts = null
    this.#reading = null
  }

  #load(state: RecordedState): SwarmDifference {
    this.#swarm = new RecordedSwarm(state)
    this.#dateResources(this.#swarm.otherResources)
    return NOT_COMPARED
  }

  /** Only the builder needs the comparison. */
  #patch(patch: Patch): SwarmDifference {
    if (this.#builder !== null) return this.#swarm?.patchAndCompare(patch) ?? NOT_COMPARED
    this.#swarm?.patch(patch)
    return NOT_COMPARED
  }

  #applyReading(change: () => SwarmDifference, recorded: ReadingFacts): void {
    const before = this.#builder === null || this.#facts === null ? null : (this.#swarm?.context() ?? null)
    const difference = change()
    const swarm = this.#swarm
    if (swarm === null) return
    const sinceLastMs = this.at - (this.#facts?.receivedAt ?? this.at)
    const facts = { ...recorded, receivedAt: this.at }
    this.#facts = facts
    this.#reading = null
    this.readingCount += 1
    const intervalMs = this.#header?.intervalMs ?? 0
    this.#builder?.addReading({ ...difference, swarm, before, facts, sinceLastMs, intervalMs })
  }

  #applyResource(patch: Patch): void {
    if (this.#swarm === null) return
    this.#swarm.patch(patch)
    const names = 'is' in patch ? [] : Object.keys(patch.set ?? {})
    this.#resources = null
    this.#resourceReadAt = { ...this.#resourceReadAt, ...Object.fromEntries(names.map(name => [name, this.at])) }
  }

  /** Dates resources of a full state that have no date yet. They were read at an unknown earlier time. */
  #dateResources(resources: OtherResources): void {
    const read = Object.entries(resources).filter(
      ([name, value]) => value !== null && this.#resourceReadAt[name] === undefined,
    )
    this.#resources = null
    this.#resourceReadAt = { ...this.#resourceReadAt, ...Object.fromEntries(read.map(([name]) => [name, this.at])) }
  }
}

const isSameSwarm = (before: HeaderLine, after: HeaderLine): boolean => identifySwarm(before) === identifySwarm(after)

const NOT_COMPARED: SwarmDifference = { tasks: { removed: [], added: [], changed: [] }, haveNodesChanged: true }
