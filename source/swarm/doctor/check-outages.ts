import { memoize } from '../../basics/memoize.ts'
import { formatCount } from '../../basics/text.ts'
import { MINUTE_MS } from '../../basics/time-units.ts'
import { compareNodes } from '../cluster/build-nodes.ts'
import type { Cluster, ClusterService, Slot } from '../cluster/cluster.ts'
import { isStartingNormally } from '../cluster/down-reason.ts'
import { groupByCause, toFailureFacts } from '../cluster/failure-series.ts'
import { findTroubledServices, findTroubledSlots } from '../cluster/troubled.ts'
import { MAX_REPORT_DELAY_MS } from '../life/node-times.ts'
import type { Task } from '../snapshot/task.ts'
import { JUST_FAILED_MS } from './check-failures.ts'
import {
  type CheckResult,
  type DiagnosisContext,
  type Explanations,
  type FindingOf,
  groupIntoFinding,
} from './finding.ts'
import { formatSubjects, nodeSubject } from './subject.ts'

/** Finds nodes that go down again and again. A drained node is left out, because a maintenance may restart it often. */
export function checkOutages({ nodeById, snapshot }: Cluster, { outages }: DiagnosisContext): readonly CheckResult[] {
  const now = snapshot.takenAt
  const subjects = [...outages.keys()]
    .flatMap(id => nodeById.get(id) ?? [])
    .filter(({ node }) => node.availability !== 'drain')
    .toSorted(compareNodes)
    .flatMap(entry => {
      const recent = outages.get(entry.node.id)?.filter(at => now - at < WINDOW_MS) ?? []
      const [since = now] = recent
      const detail = `${recent.length} times in ${Math.ceil((now - since) / MINUTE_MS)} min`
      return recent.length < MIN_OUTAGES ? [] : nodeSubject(entry, { since, detail })
    })
  return groupIntoFinding(subjects, { kind: 'node-flapping', severity: 'degraded' })
}

const MIN_OUTAGES = 3
const WINDOW_MS = 30 * MINUTE_MS

/** A restart of an engine is one problem until its tasks run again, and not a failure of each service. */
export function checkEngineRestarts({ services, nodeById, snapshot }: Cluster): readonly CheckResult[] {
  const [latestByNode, now] = [new Set<string>(), snapshot.takenAt]
  return groupRestarts(services).flatMap((lost): readonly CheckResult[] => {
    const { nodeId, stateAt: since } = lost[0].task
    const node = nodeById.get(nodeId)
    if (node === undefined || latestByNode.has(nodeId)) return []
    latestByNode.add(nodeId)
    const starting = lost.filter(({ slot }) => isStartingNormally(slot)).length
    const lastStartAt = lost.reduce((at, { slot }) => Math.max(at, slot.runningTasks[0]?.stateAt ?? 0), 0)
    // Without a task that runs again, each service has a problem of its own.
    if (starting === 0 && now - lastStartAt >= JUST_FAILED_MS) return []
    return [
      {
        id: `engine-restarted ${nodeId}`,
        kind: 'engine-restarted',
        ...(starting > 0 ? { severity: 'degraded' } : { severity: 'advice', phase: 'just-ended' }),
        subjects: [nodeSubject(node, { since })],
        tasks: lost.filter(({ slot }) => slot.isRunning || isStartingNormally(slot)).length,
        starting,
      },
    ]
  })
}

type LostTask = { readonly slot: Slot; readonly task: Task }

const groupRestarts = memoize((services: readonly ClusterService[]) =>
  groupByCause(findTroubledServices(services).flatMap(listLostTasks), ({ task }) => toFailureFacts(task)),
)

/** The tasks of a server that were lost with their engine, and whose successors are the live tasks. */
const listLostTasks = memoize((entry: ClusterService): readonly LostTask[] =>
  (entry.kind === 'server' ? findTroubledSlots(entry) : []).flatMap(slot => {
    const task = slot.tasks.slice(0, 2).find(({ lostWith }) => lostWith === 'engine')
    const isRestarted =
      (slot.liveTask?.createdAt ?? Number.POSITIVE_INFINITY) - (task?.stateAt ?? 0) < MAX_REPORT_DELAY_MS
    return task !== undefined && isRestarted ? [{ slot, task }] : []
  }),
)

/** `11 tasks start again`, or that they run again. */
export function formatRestartedTasks({ tasks, starting }: FindingOf<'engine-restarted'>): string {
  const verb = starting > 0 ? 'start' : 'run'
  return `${formatCount(tasks, 'task')} ${verb}${tasks === 1 ? 's' : ''} again`
}

export const OUTAGE_EXPLANATIONS = {
  'engine-restarted': finding => ({
    text: `The engine of ${finding.subjects[0].name} restarted, and ${formatRestartedTasks(finding)}`,
    why: 'A restart of Docker or of its machine ends all tasks there. Swarm lists them as failed, and replaces them',
  }),
  'node-flapping': ({ subjects }) => ({
    text: formatSubjects(subjects, 'node', `was down ${subjects[0].detail}`, 'were down several times'),
    why: 'Swarm replaces all tasks of a node whenever it misses three heartbeats. Usual causes: packet loss on the way to the managers, too little memory or CPU, a virtual machine that pauses for backups, or an engine that restarts',
  }),
} satisfies Partial<Explanations>
