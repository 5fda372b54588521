import { CopyOnWrite } from '../../../../basics/copy-on-write.ts'
import { compareNaturally } from '../../../../basics/text.ts'
import type { ReadingFacts, RecordedEntry, RecordedLine } from '../../../../recording/line.ts'
import type { RecordedSwarm, SwarmDifference } from '../../../../recording/recorded-swarm.ts'
import { isAwaitingFirstReport } from '../../../../swarm/cluster/engines/absent-node.ts'
import { estimateClockOffset } from '../../../../swarm/life/node-times.ts'
import type { Node } from '../../../../swarm/snapshot/node.ts'
import { moveLinkBack } from '../../../state/clock.ts'
import { appendEntries, nameJoinedNodes } from '../../../state/journal.ts'
import { addNodeReport, NO_NODE_REPORTS } from '../../../state/node-reports.ts'
import type { TrendSample } from '../../../state/observations.ts'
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

/** A reading that has been applied to `swarm`. */
type AppliedReading = SwarmDifference & {
  readonly swarm: RecordedSwarm
  readonly before: ReadingContext | null
  readonly facts: ReadingFacts & { readonly receivedAt: number }
  readonly sinceLastMs: number
  readonly intervalMs: number
}

/** Builds the derived state from recorded readings and events, as the live dashboard builds it from real ones. */
export class DerivedStateBuilder {
  #state: DerivedState
  /** The collections in `#state` that have not been shared. Only these are changed in place. */
  #ownCollections = new CopyOnWrite()
  /** A new leader's wait for a node ends with time alone, so the next reading may change the absences. */
  #mayAwaitNode = true
  #compared: ComparedReading | null = null

  constructor(state: DerivedState) {
    this.#state = state
  }

  /** Returns the state. It is not changed in place after that. */
  share(): DerivedState {
    this.#ownCollections = new CopyOnWrite()
    return this.#state
  }

  /** `keepsTasks`: the run continues the history of the slots. Its first reading then shows their events as earlier ones. */
  beginRun(at: number, keepsTasks: boolean): void {
    const taskHistory = keepsTasks ? { ...this.#state.taskHistory, firstServices: null } : NO_TASK_HISTORY
    this.#state = { ...initialDerivedState(at), taskHistory }
    this.#mayAwaitNode = true
  }

  setLink(link: DerivedState['link']): void {
    this.#set({ link })
  }

  setClockBack(byMs: number): void {
    this.setLink(moveLinkBack(this.#state.link, byMs))
  }

  addNodeReport(line: Extract<RecordedLine, { kind: 'node' }>): void {
    this.#set({ nodeReports: addNodeReport(this.#state.nodeReports, line.at, line) })
  }

  addReading({ swarm, before, tasks, haveNodesChanged, facts, sinceLastMs, intervalMs }: AppliedReading): void {
    const derived = this.#state
    const after = swarm.context()
    const { takenAt, clusterId } = after.snapshot
    const { receivedAt, running, desired, roundTripMs } = facts
    const at = after.isSimulated && takenAt !== 0 ? takenAt : receivedAt
    const arrival = { link: derived.link, roundTripMs, sinceLastMs, intervalMs }
    const history = addTaskDifference(addGap(derived.taskHistory, arrival, before, after), before, after, () => tasks, {
      copies: this.#ownCollections,
    })
    const nodes = haveNodesChanged || this.#mayAwaitNode ? swarm.nodes() : null
    this.#mayAwaitNode = nodes?.some(node => isAwaitingFirstReport(node, takenAt)) ?? false
    const taskHistory = nodes === null ? history : addNodeAbsences(history, nodes, after.snapshot, this.#ownCollections)
    const { nodeNames } = taskHistory
    const clockOffsetMs = after.isSimulated ? 0 : estimateClockOffset(receivedAt, roundTripMs, takenAt)
    this.#compared = { changed: tasks.changed, serviceById: after.serviceById, clockOffsetMs }
    this.#set({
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
          ...sampleUsage(derived.nodeReports, receivedAt, derived.trends.at(-1)?.usage, id => swarm.findServiceId(id)),
        },
      }),
      taskHistory,
      ...(nodes === null ? {} : { statusTimes: updateStatusTimes(derived.statusTimes, toClusterStatus(nodes), at) }),
    })
  }

  /** Adds journal entries. They belong to the reading before them, so failures are counted in its trend sample. */
  addEntries(entries: readonly RecordedEntry[]): void {
    const failures = countEndedTasks(entries.flatMap(entry => (entry.kind === 'happening' ? [entry.happening] : [])))
    const { journal, taskHistory } = this.#state
    const marked =
      failures === 0 || this.#compared === null ? entries : markLosses(entries, this.#compared, taskHistory)
    this.#set({
      journal: appendEntries(journal, marked),
      ...(failures === 0 ? {} : { trends: addFailures(this.#state.trends, failures) }),
    })
  }

  #set(change: Partial<DerivedState>): void {
    this.#state = { ...this.#state, ...change }
  }
}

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
