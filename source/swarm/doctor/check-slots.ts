import { formatShortDuration } from '../../basics/durations.ts'
import { capitalise, capitaliseFirstLetter, formatCount } from '../../basics/text.ts'
import type { Cluster, ClusterService, Slot } from '../cluster/cluster.ts'
import { formatStartupState } from '../cluster/down-reason.ts'
import { explainTaskState } from '../cluster/explain-state.ts'
import { createFailureKey, formatFailureReason } from '../cluster/failures.ts'
import {
  findStalledUpdateSeverity,
  formatBelowTarget,
  formatShortageCause,
  formatStalledUpdate,
  formatStuckJob,
} from '../cluster/problems.ts'
import { findStuckSlots } from '../cluster/stuck-slots.ts'
import { hasFailed, toObservedTask } from '../cluster/task-life.ts'
import { findTroubledServices, findTroubledSlots } from '../cluster/troubled.ts'
import { explainStoppedUpdate } from '../cluster/update-progress.ts'
import { findStalledUpdate, type StalledUpdate } from '../cluster/updates.ts'
import { isJob } from '../snapshot/service.ts'
import { formatNodeName, type Task } from '../snapshot/task.ts'
import { type CheckResult, type Explanations, type FindingOf, groupIntoFinding } from './finding.ts'
import { formatSubjects, serviceSubject, slotSubject } from './subject.ts'

/** Finds slots that should run and do not. Slots of a service with the same reason share a finding. */
export function checkSlots(cluster: Cluster): readonly CheckResult[] {
  const { services, snapshot } = cluster
  return findTroubledServices(services).flatMap(service => {
    const causes = [
      ...findCrashLoops(service, snapshot.takenAt),
      ...findPending(service, snapshot.takenAt),
      ...findStuckTasks(service, cluster),
    ]
    return [
      ...causes,
      ...(causes.length === 0 || findTroubledSlots(service).some(hasEnded) ? findBelowTarget(service, cluster) : []),
      ...reportPausedUpdate(service, cluster),
      ...reportStalledUpdate(service, cluster),
    ]
  })
}

/** A task that is pending for longer is reported even without an error. */
const LONG_PENDING_MS = 60_000

function findPending(service: ClusterService, now: number): readonly CheckResult[] {
  const waiting = findTroubledSlots(service).flatMap(slot => {
    const { downReason } = slot
    if (downReason?.kind !== 'pending' || (downReason.error === '' && now - downReason.since < LONG_PENDING_MS))
      return []
    return [{ slot, error: downReason.error, since: downReason.since }]
  })
  return [...Map.groupBy(waiting, ({ error }) => error)].flatMap(([error, group], index) =>
    groupIntoFinding(
      group.map(({ slot, since }) => slotSubject(service, slot, { since })),
      {
        id: `pending ${service.service.id} ${index}`,
        kind: 'pending',
        severity: severityOf(service),
        service: service.service.name,
        error,
      },
    ),
  )
}

/** Stuck tasks in the same step share a finding. */
function findStuckTasks(service: ClusterService, cluster: Cluster): readonly CheckResult[] {
  const stuck = findStuckSlots({ ...service, slots: findTroubledSlots(service) }, cluster.snapshot.takenAt)
  return [...Map.groupBy(stuck, ({ downReason }) => downReason.state)].flatMap(([state, group]) => {
    const [first] = group
    if (first?.liveTask == null) return []
    const nodes = new Set(group.map(({ downReason }) => downReason.nodeId))
    return groupIntoFinding(
      group.map(slot => slotSubject(service, slot, { since: slot.downReason.since })),
      {
        id: `stuck-task ${service.service.id} ${state}`,
        kind: 'stuck-task',
        severity: severityOf(service),
        state,
        spec: service.service,
        task: first.liveTask,
        node: nodes.size === 1 ? formatNodeName(first.downReason.nodeId, cluster) : 'its node',
      },
    )
  })
}

/** A service without a running task is critical. A job is not. */
const severityOf = ({ service, running, isBelowTarget }: ClusterService): CheckResult['severity'] =>
  isBelowTarget && running === 0 && !isJob(service) ? 'critical' : 'degraded'

/** A slot is in a crash loop after this many failures in this time, if the latest one is recent. */
const MIN_LOOP_FAILURES = 3
const LOOP_WITHIN_MS = 15 * 60_000
const LOOP_LATEST_MS = 5 * 60_000
/** While a slot is not running, its failures are a crash loop if they are at most this far apart on average. */
const MAX_LOOP_INTERVAL_MS = 30 * 60_000

/** Swarm starts no other task in such a slot. */
const hasEnded = ({ downReason }: Slot): boolean => downReason?.kind === 'ended'

/** Includes slots that run at the moment: a crash loop can run between two failures. */
function findCrashLoops(service: ClusterService, now: number): readonly CheckResult[] {
  const looping = findTroubledSlots(service).flatMap(slot => {
    const failures = hasEnded(slot) ? [] : findLoopFailures(slot, now)
    return failures.length < MIN_LOOP_FAILURES ? [] : [{ slot, failures }]
  })
  const all = looping.flatMap(({ failures }) => failures).toSorted((one, other) => other.stateAt - one.stateAt)
  const [latest] = all
  const first = all.at(-1)
  if (latest === undefined || first === undefined) return []
  return groupIntoFinding(
    looping.map(({ slot, failures }) => slotSubject(service, slot, { count: failures.length })),
    {
      id: `crash-loop ${service.service.id}`,
      kind: 'crash-loop',
      severity: severityOf(service),
      service: service.service.name,
      times: all.length,
      withinMs: latest.stateAt - first.stateAt,
      error: latest.error,
      exitCode: latest.exitCode,
      task: latest,
      spec: service.service,
    },
  )
}

/** Ignores failures of earlier images, and those before the last forced update. */
function findLoopFailures({ liveTask, tasks, downReason }: Slot, now: number): readonly Task[] {
  const [newest] = tasks
  const current = liveTask ?? newest
  if (current === undefined) return []
  const failures = tasks.filter(
    task => hasFailed(task) && task.image === current.image && task.forceUpdate === current.forceUpdate,
  )
  if (
    downReason?.kind === 'failing' &&
    downReason.times >= MIN_LOOP_FAILURES &&
    (now - downReason.since) / downReason.times <= MAX_LOOP_INTERVAL_MS
  ) {
    return failures.filter(isSameFailureAs(failures[0]))
  }
  const latest = Math.max(...failures.map(({ stateAt }) => stateAt))
  return now - latest > LOOP_LATEST_MS ? [] : failures.filter(({ stateAt }) => now - stateAt <= LOOP_WITHIN_MS)
}

const isSameFailureAs = (latest: Task | undefined) => (task: Task) =>
  latest !== undefined && createFailureKey(toObservedTask(task)) === createFailureKey(toObservedTask(latest))

/** Finds services with too few running tasks, for reasons that the other checks do not cover. */
function findBelowTarget(service: ClusterService, cluster: Cluster): readonly CheckResult[] {
  const now = cluster.snapshot.takenAt
  const { isBelowTarget, running, desired } = service
  if (!isBelowTarget || (running > 0 && !service.slots.some(slot => isLastingReason(slot, now)))) return []
  const isJobService = isJob(service.service)
  const ended = service.slots.filter(hasEnded)
  return [
    {
      id: `short ${service.service.id}`,
      kind: 'short',
      severity: severityOf(service),
      subjects: [serviceSubject(service)],
      running,
      desired,
      isJob: isJobService,
      cause: formatShortageCause(ended.length > 0 ? ended : service.slots, cluster),
      lastTask: ended[0]?.tasks[0] ?? null,
      spec: service.service,
    },
  ]
}

/** After a task has ended, it takes a moment until the next one runs. */
function isLastingReason({ downReason }: Slot, now: number): boolean {
  if (downReason === null) return false
  return downReason.kind === 'no-task' || downReason.kind === 'on-down-node' || now - downReason.since >= LASTING_MS
}

const LASTING_MS = 30_000

function reportPausedUpdate(service: ClusterService, cluster: Cluster): readonly CheckResult[] {
  const { id, update } = service.service
  if (update?.state !== 'paused' && update?.state !== 'rollback_paused') return []
  return [
    {
      id: `update-paused ${id}`,
      kind: 'update-paused',
      severity: 'degraded',
      subjects: [serviceSubject(service)],
      isRollback: update.state === 'rollback_paused',
      message: explainStoppedUpdate(service, cluster),
    },
  ]
}

function reportStalledUpdate(service: ClusterService, cluster: Cluster): readonly CheckResult[] {
  const stalled = findStalledUpdate(service, cluster)
  if (stalled === null) return []
  return [
    {
      id: `update-stalled ${service.service.id}`,
      kind: 'update-stalled',
      severity: findStalledUpdateSeverity(stalled),
      subjects: [serviceSubject(service)],
      ...stalled,
    },
  ]
}

export const SLOT_EXPLANATIONS = {
  'crash-loop': finding => {
    const { times, withinMs } = finding
    const often = `${formatCount(times, 'failure')} in ${formatShortDuration(withinMs)}`
    return {
      text: `${formatSubjects(finding.subjects, 'slot', 'keeps', `of ${finding.service} keep`)} failing: ${formatFailureReason(finding)}`,
      why: `${capitaliseFirstLetter(often)}. It can count as running between two failures, so the service may look healthy`,
    }
  },
  pending: ({ service, error, subjects }) => ({
    text: `${formatSubjects(subjects, 'slot', 'is', `of ${service} are`)} pending: ${error || 'no node has been chosen yet'}`,
    why: "It waits for a node with enough room that fits its constraints, ports and limits. Swarm doesn't move other tasks to make room",
  }),
  'stuck-task': ({ spec, task, state, node, subjects }) => ({
    text: `${formatSubjects(subjects, 'slot', 'stays', `of ${spec.name} stay`)} ${capitalise(state)}${formatStartupState(state, node)}`,
    why: `Usual causes: ${explainTaskState(task, { service: spec, node }).causes}`,
  }),
  short: finding => {
    const { running, desired, isJob, cause } = finding
    const notRestarted = explainNoRestart(finding)
    return isJob
      ? {
          text: formatStuckJob(finding.subjects[0].name, cause),
          why: `Fewer of its tasks are running than allowed, and some are not finished${notRestarted}`,
        }
      : {
          text: formatBelowTarget(finding.subjects[0].name, { running, desired, cause }),
          why: `${running === 0 ? 'The service is down' : 'The remaining replicas take all the load'}${notRestarted}`,
        }
  },
  'update-paused': ({ isRollback, message, subjects: [first] }) => {
    const what = isRollback ? 'rollback' : 'update'
    return {
      text: `The ${what} of ${first.name} is paused${message && `: ${message}`}`,
      why: `Old and new versions run side by side until you resume ${isRollback ? 'the rollback' : 'or roll back'}`,
    }
  },
  'update-stalled': (finding, now) => ({
    text: formatStalledUpdate(finding.subjects[0].name, finding, now),
    why: explainStalledUpdate(finding),
  }),
} satisfies Partial<Explanations>

/** Source: moby/swarmkit manager/orchestrator/restart/restart.go (shouldRestart) */
function explainNoRestart({ lastTask, spec }: FindingOf<'short'>): string {
  if (lastTask === null) return ''
  const { restartCondition: condition, settings } = spec
  if (condition === 'none' || (condition === 'on-failure' && lastTask.state === 'complete')) {
    return `. Swarm doesn't restart it: the restart condition is ${condition}`
  }
  const { maxAttempts } = settings.restart
  return maxAttempts === 0 ? '' : `. Swarm stopped restarting it after ${formatCount(maxAttempts, 'attempt')}`
}

function explainStalledUpdate({ cause, renewed, total }: StalledUpdate): string {
  if (renewed >= total) return 'All tasks run the new version, but Swarm has not marked the update as completed'
  return cause === ''
    ? 'Old and new versions run side by side. Swarm can lose track of an update when the leader changes, a node is lost or another update follows at once'
    : 'Swarm waits until this task runs or fails, without a time limit. The remaining slots keep their old tasks'
}
