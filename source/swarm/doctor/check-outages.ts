import { memoize } from '../../basics/memoize.ts'
import { formatCount } from '../../basics/text.ts'
import { MINUTE_MS } from '../../basics/time-units.ts'
import { compareNodes } from '../cluster/build-nodes.ts'
import type { Cluster, ClusterService, Slot } from '../cluster/cluster.ts'
import { findNotableServices, findNotableSlots } from '../cluster/notable.ts'
import { endsByItself } from '../cluster/service-kind.ts'
import { groupByCause, toFailureFacts } from '../cluster/slots/failure-series.ts'
import { judgeSlot } from '../cluster/slots/slot-condition.ts'
import { JUST_FAILED_MS, LOOP_WINDOW_MS, RECENT_CRASH_MS } from '../cluster/slots/stability.ts'
import { MAX_REPORT_DELAY_MS } from '../life/node-times.ts'
import { mayHaveBeenStopped } from '../life/outcome.ts'
import type { Task } from '../snapshot/task.ts'
import {
  type CheckResult,
  type DiagnosisContext,
  type Explanations,
  type FindingOf,
  groupIntoFinding,
} from './finding.ts'
import { formatSubjects, nodeSubject } from './subject.ts'

/** Finds nodes that go down again and again. A drained node is left out, because its outages do no harm. */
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

/**
 * A restart of an engine is one problem until its tasks run again, and not a failure of each service. An engine that keeps
 * restarting stays a problem, like a crash loop.
 */
export function checkEngineRestarts({ services, nodeById, snapshot }: Cluster): readonly CheckResult[] {
  const now = snapshot.takenAt
  return [...groupRestarts(services)].flatMap(([nodeId, restarts]): readonly CheckResult[] => {
    const [node, [latest = []]] = [nodeById.get(nodeId), restarts]
    const [since = 0, ...earlier] = restarts.map(([{ task }]) => task.stateAt)
    const times = now - since < RECENT_CRASH_MS ? 1 + earlier.filter(at => now - at < LOOP_WINDOW_MS).length : 1
    const slots = latest.filter(isJustReplaced).map(({ slot }) => slot)
    const starting = slots.filter(slot => judgeSlot(slot) === 'starting').length
    const isLasting = starting > 0 || times >= MIN_OUTAGES
    const hasJustEnded = slots.some(({ runningTasks: [task] }) => now - (task?.stateAt ?? 0) < JUST_FAILED_MS)
    if (node === undefined || !(isLasting || hasJustEnded)) return []
    return [
      {
        id: `engine-restarted ${nodeId}`,
        kind: 'engine-restarted',
        ...(isLasting ? { severity: 'degraded' } : { severity: 'advice', phase: 'just-ended' }),
        subjects: [nodeSubject(node, { since })],
        times,
        starting,
        running: slots.filter(({ isRunning }) => isRunning).length,
        isGuess: latest.every(({ task }) => mayHaveBeenStopped(task)),
      },
    ]
  })
}

type LostTask = { readonly slot: Slot; readonly task: Task }

/** The restarts of each engine by the ID of its node, the latest first. */
const groupRestarts = memoize((services: readonly ClusterService[]) => {
  const restarts = groupByCause(findNotableServices(services).flatMap(listLostTasks), ({ task }) =>
    toFailureFacts(task),
  )
  return Map.groupBy(restarts, ([{ task }]) => task.nodeId)
})

/** Other kinds of services have lost a run, which is their own problem. */
const listLostTasks = memoize((entry: ClusterService): readonly LostTask[] =>
  (endsByItself(entry.kind) ? [] : findNotableSlots(entry))
    .filter(({ tasks }) => tasks.some(isLostWithEngine))
    .flatMap(slot => slot.tasks.filter(isLostWithEngine).map(task => ({ slot, task }))),
)

const isLostWithEngine = ({ lostWith }: Task): boolean => lostWith === 'engine'

/** Whether the live task of the slot is the successor of the lost one. */
const isJustReplaced = ({ slot: { tasks, liveTask }, task }: LostTask): boolean =>
  tasks.indexOf(task) <= 1 && liveTask !== null && liveTask.createdAt - task.stateAt < MAX_REPORT_DELAY_MS

/** `restarted, and 11 tasks are starting`. A slot that neither starts nor runs has a problem of its own. */
export function formatRestart({ times, starting, running, isGuess }: FindingOf<'engine-restarted'>): string {
  const tasks = starting > 0 ? starting : running
  const restarted = `${isGuess ? 'probably ' : ''}restarted${times < MIN_OUTAGES ? '' : ` ${times} times`}`
  const verb = starting > 0 ? `${tasks === 1 ? 'is' : 'are'} starting` : 'recovered'
  return tasks === 0 ? restarted : `${restarted}, and ${formatCount(tasks, 'task')} ${verb}`
}

export const OUTAGE_EXPLANATIONS = {
  'engine-restarted': finding => ({
    text: `The engine of ${finding.subjects[0].name} ${formatRestart(finding)}`,
    why: 'A restart of Docker or of its machine ends all tasks there. Swarm lists them as failed or complete, and replaces them',
  }),
  'node-flapping': ({ subjects }) => ({
    text: formatSubjects(subjects, 'node', `was down ${subjects[0].detail}`, 'were down several times'),
    why: 'Swarm replaces all tasks of a node whenever it misses three heartbeats. Usual causes: packet loss on the way to the managers, too little memory or CPU, a virtual machine that pauses for backups, or an engine that restarts',
  }),
} satisfies Partial<Explanations>
