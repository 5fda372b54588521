import { assertNever } from '../../../../basics/assert-never.ts'
import { CopyOnWrite } from '../../../../basics/copy-on-write.ts'
import { compareNaturally } from '../../../../basics/text.ts'
import type { ReadingFacts, RecordedEntry, RecordedLine, RecordedState } from '../../../../recording/line.ts'
import { diffJson, type Patch } from '../../../../recording/patch.ts'
import {
  type OtherResources,
  RecordedSwarm,
  restoreResources,
  type SwarmDifference,
} from '../../../../recording/recorded-swarm.ts'
import { isAwaitingFirstReport } from '../../../../swarm/cluster/absent-node.ts'
import { estimateClockOffset } from '../../../../swarm/life/node-times.ts'
import type { Node } from '../../../../swarm/snapshot/node.ts'
import { moveLinkBack } from '../../../state/clock.ts'
import { appendEntries, nameJoinedNodes } from '../../../state/journal.ts'
import { addNodeReport, NO_NODE_REPORTS } from '../../../state/node-reports.ts'
import type { PastMoment, PastReading, TrendSample } from '../../../state/observations.ts'
import type { SwarmState } from '../../../state/state.ts'
import { type ClusterStatus, updateStatusTimes } from '../../../state/status-times.ts'
import {
  addGap,
  addNodeAbsences,
  addTaskDifference,
  NO_TASK_HISTORY,
  type ReadingContext,
} from '../../../state/task-history.ts'
import { addCountsToTrends, countEndedTasks } from '../../../state/trends.ts'
import { sampleUsage } from '../../../state/usage-sample.ts'
import { clockSetBackMs } from './clock-history.ts'
import { type ComparedReading, markLosses } from './mark-losses.ts'

/** The parts of the dashboard's state that depend on all earlier readings and events, not only on the last reading. */
export type DerivedState = Pick<SwarmState, 'statusTimes' | 'journal' | 'taskHistory' | 'trends' | 'nodeReports'> &
  Pick<SwarmState['polling'], 'link'>

/** The state of a dashboard that has just started. */
export const initialDerivedState = (at: number): DerivedState => ({
  statusTimes: { leader: null, nodes: {} },
  journal: [],
  taskHistory: NO_TASK_HISTORY,
  trends: [],
  nodeReports: NO_NODE_REPORTS,
  link: { kind: 'connecting', since: at },
})

/**
 * Rebuilds the data of the dashboard from the lines of a recording. It has the state after the last applied line. If
 * the recorder's clock was set back, all earlier times are shifted by the same amount, as in the live dashboard.
 */
export class ReplayState {
  #derived: DerivedState
  /**
   * The collections in `#derived` that are not shared with a moment or another replay state. Only these are changed in
   * place.
   */
  #ownCollections = new CopyOnWrite()
  /** The time of the last applied line. */
  at: number
  /** The total time by which the recorder's clock has been set back. */
  setBackMs = 0
  readingCount = 0
  #runStartedAt: number | null = null
  #intervalMs = 0
  #swarm: RecordedSwarm | null = null
  #facts: (ReadingFacts & { readonly receivedAt: number }) | null = null
  /** When each of the other resources was last read. */
  #resourceReadAt: Readonly<Record<string, number>> = {}
  /** A new leader's wait for a node ends with time alone, so the next reading may change the absences. */
  #mayAwaitNode = true
  #reading: PastReading | null = null
  #compared: ComparedReading | null = null
  #resources: PastMoment['resources'] | null = null

  constructor(at: number, derived: DerivedState = initialDerivedState(at)) {
    this.at = at
    this.#derived = derived
  }

  /** `derived`: the derived state for the copy, if the caller has it already. */
  copy(derived: DerivedState = this.#shareDerived()): ReplayState {
    const copy = new ReplayState(this.at, derived)
    copy.setBackMs = this.setBackMs
    copy.readingCount = this.readingCount
    copy.#runStartedAt = this.#runStartedAt
    copy.#intervalMs = this.#intervalMs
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

  /**
   * Applies the next line. `isDerivedElsewhere`: the caller has the derived state already, so it is not computed here.
   */
  apply(line: RecordedLine, isDerivedElsewhere = false): void {
    this.#moveClock(line.at)
    switch (line.kind) {
      case 'header':
        if (this.#runStartedAt !== null && this.#runStartedAt !== line.begunAt) this.#reset()
        this.#runStartedAt = line.begunAt
        this.#intervalMs = line.intervalMs
        return
      case 'full':
        this.#applyReading(() => this.#load(line.state), line.reading, isDerivedElsewhere)
        return
      case 'difference':
        if (line.reading === null) this.#applyResource(line.patch)
        else this.#applyReading(() => this.#patch(line.patch, isDerivedElsewhere), line.reading, isDerivedElsewhere)
        return
      case 'link':
        if (!isDerivedElsewhere) this.#setDerived({ link: line.link })
        return
      case 'told':
        if (!isDerivedElsewhere) this.#addEntries(line.entries)
        return
      case 'node':
        if (!isDerivedElsewhere)
          this.#setDerived({ nodeReports: addNodeReport(this.#derived.nodeReports, line.at, line) })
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
    this.#setDerived({ link: moveLinkBack(this.#derived.link, setBackMs) })
    if (this.#facts !== null) this.#facts = { ...this.#facts, receivedAt: this.#facts.receivedAt - setBackMs }
    this.#resourceReadAt = Object.fromEntries(
      Object.entries(this.#resourceReadAt).map(([name, readAt]) => [name, readAt - setBackMs]),
    )
    this.#reading = null
    this.#resources = null
  }

  /** Starts from nothing, as the dashboard did when this run began. */
  #reset(): void {
    this.#derived = initialDerivedState(this.at)
    this.#swarm = null
    this.#facts = null
    this.#resourceReadAt = {}
    this.#reading = null
    this.#resources = null
  }

  #load(state: RecordedState): SwarmDifference {
    this.#swarm = new RecordedSwarm(state)
    this.#dateResources(this.#swarm.otherResources)
    return NOT_COMPARED
  }

  #patch(patch: Patch, isDerivedElsewhere: boolean): SwarmDifference | null {
    if (this.#swarm === null) return null
    if (!isDerivedElsewhere) return this.#swarm.patchAndCompare(patch)
    this.#swarm.patch(patch)
    return NOT_COMPARED
  }

  #applyReading(change: () => SwarmDifference | null, facts: ReadingFacts, isDerivedElsewhere: boolean): void {
    const before = isDerivedElsewhere || this.#facts === null ? null : (this.#swarm?.context() ?? null)
    const changed = change()
    if (changed === null) return
    const sinceLastMs = this.at - (this.#facts?.receivedAt ?? this.at)
    this.#facts = { ...facts, receivedAt: this.at }
    this.#reading = null
    this.readingCount += 1
    if (!isDerivedElsewhere) this.#updateDerived(before, changed, facts, sinceLastMs)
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

  #updateDerived(
    before: ReadingContext | null,
    { tasks, haveNodesChanged }: SwarmDifference,
    facts: ReadingFacts,
    sinceLastMs: number,
  ): void {
    const [derived, swarm] = [this.#derived, this.#swarm]
    if (swarm === null) return
    const after = swarm.context()
    const { takenAt, clusterId } = after.snapshot
    const at = after.isSimulated && takenAt !== 0 ? takenAt : this.at
    const { running, desired, roundTripMs } = facts
    const arrival = { link: derived.link, roundTripMs, sinceLastMs, intervalMs: this.#intervalMs }
    const history = addTaskDifference(addGap(derived.taskHistory, arrival, before, after), before, after, () => tasks, {
      copies: this.#ownCollections,
    })
    const nodes = haveNodesChanged || this.#mayAwaitNode ? swarm.nodes() : null
    this.#mayAwaitNode = nodes?.some(node => isAwaitingFirstReport(node, takenAt)) ?? false
    const taskHistory = nodes === null ? history : addNodeAbsences(history, nodes, takenAt, this.#ownCollections)
    const { nodeNames } = taskHistory
    const clockOffsetMs = after.isSimulated ? 0 : estimateClockOffset(this.at, roundTripMs, takenAt)
    this.#compared = { changed: tasks.changed, serviceById: after.serviceById, clockOffsetMs }
    this.#setDerived({
      link: { kind: 'live' },
      ...(nodeNames !== derived.taskHistory.nodeNames && { journal: nameJoinedNodes(derived.journal, nodeNames) }),
      trends: addCountsToTrends(derived.trends, {
        at,
        isSameSwarm: before?.snapshot.clusterId === clusterId,
        link: derived.link,
        loads: facts.loads,
        counts: {
          running,
          desired,
          failures: 0,
          roundTripMs,
          ...sampleUsage(derived.nodeReports, this.at, derived.trends.at(-1)?.usage, id => swarm.findServiceId(id)),
        },
      }),
      taskHistory,
      ...(nodes === null ? {} : { statusTimes: updateStatusTimes(derived.statusTimes, toClusterStatus(nodes), at) }),
    })
  }

  /** Adds journal entries. They belong to the reading before them, so failures are counted in its trend sample. */
  #addEntries(entries: readonly RecordedEntry[]): void {
    const failures = countEndedTasks(entries.flatMap(entry => (entry.kind === 'happening' ? [entry.happening] : [])))
    const { journal, taskHistory } = this.#derived
    const marked =
      failures === 0 || this.#compared === null ? entries : markLosses(entries, this.#compared, taskHistory)
    this.#setDerived({
      journal: appendEntries(journal, marked),
      ...(failures === 0 ? {} : { trends: addFailures(this.#derived.trends, failures) }),
    })
  }

  /** Hands out the derived state. It is not changed in place after that. */
  #shareDerived(): DerivedState {
    this.#ownCollections = new CopyOnWrite()
    return this.#derived
  }

  #setDerived(change: Partial<DerivedState>): void {
    this.#derived = { ...this.#derived, ...change }
  }
}

const NOT_COMPARED: SwarmDifference = { tasks: { removed: [], added: [], changed: [] }, haveNodesChanged: true }

/** If two nodes claim to be the leader, the first by hostname counts. */
function toClusterStatus(nodes: readonly Node[]): ClusterStatus {
  const leaders = nodes.filter(({ manager }) => manager?.isLeader)
  const [leader] = leaders.length < 2 ? leaders : leaders.toSorted((a, b) => compareNaturally(a.hostname, b.hostname))
  return {
    snapshot: { nodes },
    quorum: { leader: leader === undefined ? null : { nodeId: leader.id } },
  }
}

function addFailures(trends: readonly TrendSample[], failures: number): readonly TrendSample[] {
  const last = trends.at(-1)
  return last === undefined ? trends : [...trends.slice(0, -1), { ...last, failures: last.failures + failures }]
}
