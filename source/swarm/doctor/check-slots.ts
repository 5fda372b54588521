import { capitalise, formatCount } from '../../basics/text.ts'
import { MINUTE_MS } from '../../basics/time-units.ts'
import type { Cluster, ClusterService, Slot } from '../cluster/cluster.ts'
import { findNotableServices, isIrregular } from '../cluster/notable.ts'
import { explainPendingTasks, findPendingCause, findUnusedNode } from '../cluster/placement/pending-tasks.ts'
import { evaluatePlacement, explainMissingNodes, hasNoNode } from '../cluster/placement/placement.ts'
import { formatStartupState, isStuckOnError, SLOW_STARTUP_MS } from '../cluster/slots/down-reason.ts'
import { explainTaskState } from '../cluster/slots/explain-state.ts'
import { explainJobOnDownNode, FAILED_JOB_RUNS_AGAIN } from '../cluster/slots/jobs.ts'
import { findProblemSlots, formatShortage, formatShortageCause, isLeftEnded } from '../cluster/slots/shortage.ts'
import { judgeSlot } from '../cluster/slots/slot-condition.ts'
import { findStuckSlots } from '../cluster/slots/stuck-slots.ts'
import { formatErrorCause } from '../errors/explain-error.ts'
import { formatNodeName } from '../snapshot/task.ts'
import { checkFailures } from './check-failures.ts'
import { type CheckResult, type Explanations, type FindingOf, groupIntoFinding, rateShortage } from './finding.ts'
import { formatSubjects, serviceSubject, slotSubject } from './subject.ts'

/** Finds slots that should run and do not. Slots of a service with the same reason share a finding. */
export function checkSlots(cluster: Cluster): readonly CheckResult[] {
  const { services, snapshot } = cluster
  return findNotableServices(services).flatMap(service => {
    const failures = checkFailures(service, cluster)
    // A shortcut for the many services that have failures only in their history.
    if (!isIrregular(service)) return failures
    const causes = [
      ...failures.filter(({ kind }) => kind === 'crash-loop'),
      ...findPending(service, cluster),
      ...findStuckTasks(service, cluster),
    ]
    return [
      ...causes,
      ...findBelowTarget(service, cluster, causes.length > 0),
      ...findMissingNodes(service, cluster),
      ...findOverdueRuns(service, snapshot.takenAt),
      ...failures.filter(({ kind }) => kind !== 'crash-loop'),
    ]
  })
}

/** A task that is pending for longer is reported even without an error. */
const LONG_PENDING_MS = MINUTE_MS

function findPending(service: ClusterService, cluster: Cluster): readonly CheckResult[] {
  const now = cluster.snapshot.takenAt
  const waiting = service.slots.flatMap(slot => {
    const { downReason } = slot
    if (downReason?.kind !== 'pending' || (downReason.error === '' && now - downReason.since < LONG_PENDING_MS))
      return []
    return [{ slot, error: slot.liveTask?.error ?? '', since: downReason.since }]
  })
  return [...Map.groupBy(waiting, ({ error }) => error)].flatMap(([error, group], index) => {
    const slots = group.map(({ slot }) => slot)
    const firstTask = slots[0]?.liveTask ?? null
    return groupIntoFinding(
      group.map(({ slot, since }) => slotSubject(service, slot, { since })),
      {
        id: `pending ${service.service.id} ${index}`,
        kind: 'pending',
        severity: rateShortage(service),
        service: service.service.name,
        isDropped: firstTask !== null && findUnusedNode(firstTask, service.service, cluster) !== null,
        cause: error && (explainPendingSlots(service, slots, cluster) ?? error),
      },
    )
  })
}

function explainPendingSlots({ service }: ClusterService, slots: readonly Slot[], cluster: Cluster): string | null {
  const tasks = slots.flatMap(({ liveTask }) => liveTask ?? [])
  // Only the tasks of a global service have different nodes to examine.
  if (tasks[0]?.nodeId === '') return findPendingCause(tasks[0], cluster)
  return explainMissingNodes(service, cluster.nodeById) ?? explainPendingTasks(service, tasks, cluster)
}

/** A task is stuck if it stays in one step of its start for much too long. Tasks in the same step share a finding. */
function findStuckTasks(service: ClusterService, cluster: Cluster): readonly CheckResult[] {
  const stuck = findStuckSlots(service, cluster.snapshot.takenAt)
  return [...Map.groupBy(stuck, ({ downReason }) => downReason.state)].flatMap(([state, group]) => {
    const first = group.find(({ downReason }) => isStuckOnError(downReason)) ?? group[0]
    if (first?.liveTask == null) return []
    const nodes = new Set(group.map(({ downReason }) => downReason.nodeId))
    return groupIntoFinding(
      group.map(slot => slotSubject(service, slot, { since: slot.downReason.since })),
      {
        id: `stuck-task ${service.service.id} ${state}`,
        kind: 'stuck-task',
        severity: rateShortage(service),
        state,
        spec: service.service,
        task: first.liveTask,
        node: nodes.size === 1 ? formatNodeName(first.downReason.nodeId, cluster) : 'its node',
        cause: formatErrorCause(first.liveTask, cluster),
      },
    )
  })
}

/** Each service below its target has a finding. `isExplained`: it has one already, which names the reason. */
function findBelowTarget(entry: ClusterService, cluster: Cluster, isExplained: boolean): readonly CheckResult[] {
  const { service, kind, isBelowTarget, running, desired } = entry
  if (!isBelowTarget) return []
  const down = findProblemSlots(entry, cluster.snapshot.takenAt)
  const ended = down.filter(slot => judgeSlot(slot) === 'ended')
  if (isExplained && ended.length === 0) return []
  const lastTask = ended[0]?.tasks[0] ?? null
  return [
    {
      id: `short ${service.id}`,
      kind: 'short',
      severity: rateShortage(entry),
      subjects: [serviceSubject(entry)],
      ...(down.length === 0 && !lacksNewTasks(entry, cluster.snapshot.takenAt) && { phase: 'starting' }),
      running,
      desired,
      serviceKind: kind,
      cause: formatShortageCause(ended.length > 0 ? { service, slots: ended } : entry, cluster),
      lastTask,
      lastCause: lastTask === null ? '' : formatErrorCause(lastTask, cluster),
      hasTaskOnDownNode: down.some(({ downReason }) => downReason?.kind === 'on-down-node'),
      spec: service,
    },
  ]
}

/** Whether Swarm has not created the missing tasks of a job in time. No slot shows that. */
function lacksNewTasks({ service, slots }: ClusterService, now: number): boolean {
  if (slots.some(({ downReason }) => downReason !== null)) return false
  const changedAt = slots.reduce((at, { tasks }) => Math.max(at, tasks[0]?.stateAt ?? 0), service.updatedAt)
  return now - changedAt >= SLOW_STARTUP_MS
}

function findMissingNodes(entry: ClusterService, { nodes, nodeById }: Cluster): readonly CheckResult[] {
  if (!hasNoNode(entry)) return []
  const { availableNodes, unavailableNodes, error } = evaluatePlacement(entry.service, nodes)
  // Swarm needs a moment to create the tasks.
  if (availableNodes.length > 0) return []
  return [
    {
      id: `no-node ${entry.service.id}`,
      kind: 'no-node',
      severity: 'degraded',
      subjects: [serviceSubject(entry)],
      cause: error ?? explainMissingNodes(entry.service, nodeById) ?? 'all nodes are down, drained or paused',
      hasMatchingNodes: unavailableNodes.length > 0,
    },
  ]
}

function findOverdueRuns(entry: ClusterService, now: number): readonly CheckResult[] {
  const subjects = entry.slots.flatMap(slot =>
    slot.idleReason?.kind === 'next-run' && now - slot.idleReason.at >= OVERDUE_MS
      ? [slotSubject(entry, slot, { since: slot.idleReason.at })]
      : [],
  )
  const { id, name } = entry.service
  return groupIntoFinding(subjects, {
    id: `run-overdue ${id}`,
    kind: 'run-overdue',
    severity: 'degraded',
    service: name,
  })
}

/** Covers an election, and the time until all tasks are read again. */
const OVERDUE_MS = 5 * MINUTE_MS

export const SLOT_EXPLANATIONS = {
  pending: ({ service, cause, isDropped, subjects }) => ({
    text: `${formatSubjects(subjects, 'slot', 'is', `of ${service} are`)} pending: ${cause || 'no node has been chosen yet'}`,
    why: isDropped
      ? 'Swarm does not try a pending task again after an update of its service'
      : "It waits for a node that meets all its needs and has room. Swarm doesn't move other tasks to make room",
  }),
  'stuck-task': ({ spec, task, state, node, cause, subjects }) => ({
    text: `${formatSubjects(subjects, 'slot', 'stays', `of ${spec.name} stay`)} ${capitalise(state)}${formatStartupState(state, node)}`,
    why:
      task.error === ''
        ? `Usual causes: ${explainTaskState(task, { service: spec, node }).causes}`
        : `${cause || `Its error: ${task.error}`}. Swarm waits for this task without a time limit`,
  }),
  short: finding => ({
    text: formatShortage(finding.subjects[0].name, {
      ...finding,
      kind: finding.serviceKind,
      isStarting: finding.phase === 'starting',
    }),
    why: [...explainShortage(finding), finding.lastCause].filter(Boolean).join('. '),
  }),
  'no-node': ({ cause, subjects: [first] }) => ({
    text: `${first.name} runs on no node: ${cause}`,
    why: 'Swarm creates no tasks for a global service without a suitable node, so docker service ls shows 0/0 and no error',
  }),
  'run-overdue': ({ service, subjects }) => ({
    text: `The next run of ${subjects.length === 1 ? subjects[0].name : service} is overdue`,
    why: 'Its restart delay is over, but Swarm has not started the task',
  }),
} satisfies Partial<Explanations>

function explainShortage(finding: FindingOf<'short'>): readonly string[] {
  const { serviceKind, running, severity, lastTask, hasTaskOnDownNode, spec } = finding
  const noRestart = explainNoRestart(finding)
  const outage = severity === 'critical' ? 'The service is down' : 'The service may be down'
  if (serviceKind === 'server') return [running === 0 ? outage : 'The remaining replicas take all the load', noRestart]
  if (serviceKind === 'timer' && lastTask !== null) return ['Each run of a timer counts as a restart', noRestart]
  if (serviceKind !== 'job') return ['Its tasks are meant to end with exit code 0, and the last one has not', noRestart]
  if (finding.phase === 'starting') return ['Swarm starts its tasks by itself, and tries failed ones again']
  if (noRestart !== '') return [noRestart, FAILED_JOB_RUNS_AGAIN]
  return [
    hasTaskOnDownNode
      ? explainJobOnDownNode(spec)
      : 'Fewer of its tasks are running than allowed, and some are not finished',
  ]
}

function explainNoRestart({ lastTask, serviceKind, spec }: FindingOf<'short'>): string {
  if (lastTask === null) return ''
  if (isLeftEnded(lastTask.state, spec)) return "Swarm doesn't restart it by itself"
  const { maxAttempts, windowMs } = spec.settings.restart
  if (maxAttempts === 0) return ''
  const span =
    windowMs === 0 && serviceKind === 'server' ? '. Every move counts, and without --restart-window none expires' : ''
  return `Swarm stopped restarting it after ${formatCount(maxAttempts, 'attempt')} (max_attempts)${span}`
}
