import { formatDuration, formatShortDuration } from '../../../basics/durations.ts'
import { memoizeLast } from '../../../basics/memoize.ts'
import { formatOnNodes } from '../../../basics/name-lists.ts'
import { capitalise, formatCount } from '../../../basics/text.ts'
import { SECOND_MS } from '../../../basics/time-units.ts'
import { describeCompletion } from '../../../swarm/cluster/build-slots.ts'
import type { Cluster, ClusterService, Slot } from '../../../swarm/cluster/cluster.ts'
import {
  findServiceIdleReason,
  formatAge,
  formatIdleReason,
  formatUpdateState,
  nameTaskState,
} from '../../../swarm/cluster/docker-format.ts'
import { findPendingCause, withPendingCause } from '../../../swarm/cluster/placement/pending-tasks.ts'
import { explainDownReason } from '../../../swarm/cluster/slots/down-reason.ts'
import { findActivity } from '../../../swarm/cluster/slots/find-activity.ts'
import {
  explainExitCode,
  hasProbablyFailedHealthCheck,
  PROBABLY_UNHEALTHY,
  shortenPullError,
} from '../../../swarm/cluster/slots/task-end.ts'
import {
  explainStoppedUpdate,
  findNewestFailureIfPaused,
  findTaskThatStoppedUpdate,
  findUpdateSlots,
  hasUnfinishedUpdate,
  listUpdateFailures,
  type SlotProgress,
} from '../../../swarm/cluster/updates/update-progress.ts'
import {
  describeUpdate,
  findActiveUpdateSettings,
  findStalledUpdate,
  type StalledUpdate,
} from '../../../swarm/cluster/updates/updates.ts'
import { formatErrorCause } from '../../../swarm/errors/explain-error.ts'
import { hasFailed } from '../../../swarm/life/outcome.ts'
import { stateRank } from '../../../swarm/rules/task-states.ts'
import { isPausedState } from '../../../swarm/rules/update-states.ts'
import { isJob, type Service, type ServiceUpdateStatus } from '../../../swarm/snapshot/service.ts'
import type { UpdateSettings } from '../../../swarm/snapshot/service-settings.ts'
import { formatNodeName, type Task } from '../../../swarm/snapshot/task.ts'
import { span } from '../../../text/row.ts'
import { DANGER, GOOD, type Look, PLAIN, QUIET, STRONG, WARNING } from '../../../text/theme/theme.ts'
import { type Fact, type FactLine, type FactPart, fact, factList, heading, meter } from '../../components/facts/fact.ts'
import { formatClockTime } from '../../state/calendar.ts'
import type { KeyBinding } from '../../state/key-bindings.ts'
import { listChangeBindings } from '../../state/key-hints.ts'
import { findKnownUntil, isStale } from '../../state/last-known.ts'
import { screenOf } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import { findShownService } from '../shown-service.ts'
import { finishFacts, isUpdateStopped } from './finish-update.ts'

/** The page about the progress of an update, a rollback or a job, slot by slot. */
export function progressFacts(state: State, service = findShownService(state)): readonly Fact[] {
  const cluster = state.swarm.reading?.cluster
  if (service === null || cluster === undefined) return []
  const knownUntil = findKnownUntil(state)
  const facts = factsOf(service, cluster, Math.floor(knownUntil / SECOND_MS) * SECOND_MS, listChangeBindings(state))
  if (!isStale(state)) return facts
  const time = formatClockTime(knownUntil, state.ui.preferences.timeZone)
  return facts.toSpliced(1, 0, fact('last known', span(`all of this is as of ${time}`)))
}

const factsOf = memoizeLast(
  (entry: ClusterService, cluster: Cluster, now: number, keys: readonly KeyBinding[]): readonly Fact[] => {
    if (isJob(entry.service)) return jobFacts(entry, cluster, now)
    return hasUnfinishedUpdate(entry.service) ? updateFacts(entry, cluster, now, keys) : idleFacts(entry, cluster, now)
  },
)

/** For an update or a rollback that is running or has stopped. */
function updateFacts(
  entry: ClusterService,
  cluster: Cluster,
  now: number,
  keys: readonly KeyBinding[],
): readonly Fact[] {
  const { service } = entry
  const { update } = service
  if (update === null) return []
  const settings = findActiveUpdateSettings(service)
  const slots = findUpdateSlots(entry)
  const replacedCount = slots.filter(({ stage }) => stage === 'new').length
  const isPaused = isPausedState(update.state)
  const stalled = findStalledUpdate(entry, cluster)
  const isStopped = isUpdateStopped(entry, cluster)
  const text = describeUpdate(entry, cluster)?.text ?? ''
  return [
    heading(capitalise(text), span(`  ${replacedCount} of ${formatCount(slots.length, 'task')} replaced`)),
    fact(
      'progress',
      meter(slots.length === 0 ? 1 : replacedCount / slots.length, isStopped ? DANGER : GOOD),
      span(formatStageCounts(slots)),
    ),
    ...(isStopped || update.message === '' ? [] : [fact('message', span(update.message))]),
    ...(isPaused ? causeFacts(entry, cluster) : []),
    ...(stalled === null ? [] : stalledFacts(stalled, now)),
    ...(isStopped ? finishFacts(entry, cluster, keys) : []),
    ...(update.startedAt === null ? [] : [fact('started', span(formatAge(update.startedAt, now)))]),
    fact('pace', span(formatUpdatePace(settings))),
    ...(isStopped ? [] : [fact('next', span(formatRemaining(slots, settings, update, now)))]),
    ...failureFacts(listUpdateFailures(entry), cluster, now),
    heading('Slots'),
    ...slots.map(slot => slotFact(slot, entry, cluster, now)),
  ]
}

function formatStageCounts(slots: readonly SlotProgress[]): string {
  const counts = Map.groupBy(slots, ({ stage }) => stage)
  return (['new', 'starting', 'failed', 'waiting', 'old'] as const)
    .flatMap(stage => (counts.has(stage) ? [`${counts.get(stage)?.length} ${STAGE_TEXTS[stage]}`] : []))
    .join(', ')
}

const STAGE_TEXTS: Readonly<Record<SlotProgress['stage'], string>> = {
  new: 'new',
  starting: 'starting',
  failed: 'failed',
  waiting: 'without a task',
  old: 'old',
}

function formatUpdatePace({ parallelism, delayMs, monitorMs, order }: UpdateSettings): string {
  const atOnce = parallelism === 0 ? 'all at once' : `${parallelism} at a time`
  const delay = delayMs === 0 ? '' : `, delay ${formatDuration(delayMs)}`
  return `${atOnce}${delay}, ${order}, monitored for ${formatDuration(monitorMs)}`
}

/**
 * After the last slot the updater monitors the tasks for the monitor time, or for the delay plus one second if that is
 * longer.
 */
function formatRemaining(
  slots: readonly SlotProgress[],
  { parallelism, delayMs, monitorMs }: UpdateSettings,
  { startedAt }: ServiceUpdateStatus,
  now: number,
): string {
  const monitorTime = formatDuration(delayMs >= monitorMs ? delayMs + SECOND_MS : monitorMs)
  const left = slots.filter(({ stage }) => stage !== 'new').length
  if (left === 0) return `${monitorTime} of monitoring, then finished`
  const replacedCount = slots.length - left
  const isSteady = parallelism > 0 && replacedCount > 0 && slots.every(({ stage }) => stage !== 'failed')
  const perSlot = startedAt === null || !isSteady ? null : (now - startedAt) / replacedCount
  const estimate = perSlot === null ? '' : ` (about ${formatShortDuration(perSlot * left)})`
  return `${formatCount(left, 'slot')} left${estimate}, then ${monitorTime} of monitoring`
}

/** Swarm's message only names the task. The error is in the task itself, unless Swarm has deleted it. */
function causeFacts(entry: ClusterService, cluster: Cluster): readonly Fact[] {
  const failure = findTaskThatStoppedUpdate(entry)
  const text =
    failure === null
      ? explainStoppedUpdate(entry, cluster)
      : `${failure.name} ${formatTaskFailure(failure.task, cluster)}`
  const newest = findNewestFailureIfPaused(entry)
  const cause = newest === null ? '' : formatErrorCause(newest, cluster)
  return factList('cause', [
    ...(text === '' ? [] : [{ name: 'failure', parts: [span(text, DANGER)] }]),
    ...(cause === '' ? [] : [{ name: 'explanation', parts: [span(cause)] }]),
  ])
}

const stalledFacts = ({ since, cause }: StalledUpdate, now: number): readonly Fact[] => [
  fact('last change', span(formatAge(since, now), DANGER)),
  fact('cause', span(cause || 'no task explains it: Swarm has probably lost track of the update', DANGER)),
]

/** Equal failures share one line: count, nodes, and age of the newest. */
function failureFacts(failures: readonly Task[], cluster: Cluster, now: number): readonly Fact[] {
  const groups = [...Map.groupBy(failures, task => formatTaskEnd(task)).values()]
  const lines = groups.slice(0, MAX_FAILURES).map((tasks): FactLine => {
    const [newest] = tasks
    if (newest === undefined) return { name: '', parts: [] }
    const nodes = [...new Set(tasks.map(({ nodeId }) => formatNodeName(nodeId, cluster)))].filter(Boolean)
    return {
      name: formatTaskEnd(newest),
      parts: [
        span(tasks.length === 1 ? '' : `${tasks.length} × `, STRONG),
        span(formatTaskEnd(newest), DANGER),
        span(`${formatOnNodes(nodes)}, ${tasks.length === 1 ? '' : 'last '}${formatAge(newest.stateAt, now)}`, QUIET),
      ],
    }
  })
  return factList('failed', lines)
}

const MAX_FAILURES = 5

function formatTaskEnd(task: Task): string {
  const { state, error, exitCode } = task
  if (hasProbablyFailedHealthCheck(task)) return PROBABLY_UNHEALTHY
  return [
    shortenPullError(error) || (exitCode === null ? state : `exit code ${exitCode}`),
    explainExitCode(exitCode, error),
  ]
    .filter(Boolean)
    .join(', ')
}

const formatTaskFailure = (task: Task, cluster: Cluster): string =>
  `${task.state}${task.nodeId === '' ? '' : ` on ${formatNodeName(task.nodeId, cluster)}`}: ${formatTaskEnd(task)}`

/** A bar that fills up with the state of the new task, as in the docker CLI. The CLI shows at most 20 of them. */
function slotFact(progress: SlotProgress, entry: ClusterService, cluster: Cluster, now: number): Fact {
  const look = STAGE_LOOKS[progress.stage]
  return createSlotFact(progress.slot, entry, () => [
    meter(progressShare(progress), look),
    span(formatSlotProgress(progress, cluster, now), look),
  ])
}

/** A service can have thousands of slots, and the screen shows a few. The getter formats a slot when it is drawn. */
function createSlotFact(
  { key, name }: Slot,
  { service }: ClusterService,
  createParts: () => readonly FactPart[],
): Fact {
  return {
    id: `slot ${key}`,
    label: name,
    opens: screenOf({ kind: 'slot', serviceId: service.id, slot: key }),
    get parts() {
      return createParts()
    },
  }
}

const STAGE_LOOKS: Readonly<Record<SlotProgress['stage'], Look>> = {
  new: GOOD,
  starting: WARNING,
  failed: DANGER,
  waiting: WARNING,
  old: QUIET,
}

/** Source: docker/cli cli/command/service/progress/progress.go (numberedStates) */
function progressShare(progress: SlotProgress): number {
  if (progress.stage === 'new') return 1
  return progress.stage === 'starting' ? (stateRank(progress.task.state) + 1) / (stateRank('running') + 1) : 0
}

function formatSlotProgress(progress: SlotProgress, cluster: Cluster, now: number): string {
  const { slot } = progress
  if (progress.stage === 'waiting')
    return slot.downReason === null ? 'no task' : formatSlotDownReason(slot, cluster, now)
  const { task } = progress
  const where = task.nodeId === '' ? '' : ` on ${formatNodeName(task.nodeId, cluster)}`
  const state = nameTaskState(task, findActivity(task, cluster))
  const age = formatShortDuration(now - task.stateAt)
  switch (progress.stage) {
    case 'new':
      return `running${where} for ${age}`
    case 'starting':
      if (slot.downReason?.kind === 'stopping')
        return `old, stopping on ${formatNodeName(slot.downReason.nodeId, cluster)}`
      return `${state}${where} for ${age}${task.error && `: ${findPendingCause(task, cluster) ?? shortenPullError(task.error)}`}`
    case 'failed':
      return formatTaskFailure(task, cluster)
    case 'old':
      return `old, ${state}${where}`
  }
}

const formatSlotDownReason = (slot: Slot, cluster: Cluster, now: number): string =>
  slot.downReason === null
    ? ''
    : explainDownReason(
        withPendingCause(slot.downReason, slot.liveTask, cluster),
        id => formatNodeName(id, cluster),
        now,
      )

/** For a service without an update: the result of the last update, and the slots that are not running. */
function idleFacts(entry: ClusterService, cluster: Cluster, now: number): readonly Fact[] {
  const { running, desired, service } = entry
  const idle = findServiceIdleReason(entry)
  const hasAllTasks = running + entry.idle >= desired
  const isRolledBack = findTaskThatStoppedUpdate(entry) !== null
  return [
    hasAllTasks
      ? heading(isRolledBack ? 'Rolled back' : 'No update running')
      : heading('Below target', span('  no update running', QUIET)),
    idle !== null
      ? fact('tasks', span(formatIdleReason(idle, now)))
      : fact(
          'running',
          meter(desired === 0 ? 1 : running / desired, hasAllTasks ? GOOD : running === 0 ? DANGER : WARNING),
          span(`${running} of ${desired}`),
        ),
    fact('last update', ...lastUpdateParts(service, now)),
    ...(isRolledBack ? causeFacts(entry, cluster) : messageFacts(service)),
    ...notRunningFacts(entry, cluster, now),
  ]
}

const messageFacts = ({ update }: Service): readonly Fact[] =>
  update === null || update.message === '' ? [] : [fact('message', span(update.message))]

function lastUpdateParts({ update, hasPreviousSpec }: Service, now: number) {
  if (update === null) return [span(hasPreviousSpec ? 'none since the last change' : 'never', QUIET)]
  const { startedAt, completedAt } = update
  const ended = completedAt === null ? '' : ` ${formatAge(completedAt, now)}`
  const took =
    completedAt === null || startedAt === null ? '' : `, took ${formatShortDuration(completedAt - startedAt)}`
  const look = update.state === 'completed' ? GOOD : WARNING
  return [span(formatUpdateState(update), look), span(`${ended}${took}`)]
}

function notRunningFacts(entry: ClusterService, cluster: Cluster, now: number): readonly Fact[] {
  const missing = entry.slots.filter(({ downReason }) => downReason !== null)
  if (missing.length === 0) return []
  return [
    heading('Not running'),
    ...missing.map(slot =>
      createSlotFact(slot, entry, () => [span(formatSlotDownReason(slot, cluster, now), WARNING)]),
    ),
  ]
}

/** Slots also keep tasks from earlier iterations of the job. Only the current iteration counts. */
function jobFacts(entry: ClusterService, cluster: Cluster, now: number): readonly Fact[] {
  const { service, slots, running, desired } = entry
  const tasks = slots.flatMap(slot => slot.tasks).filter(task => task.jobIteration === service.jobIteration)
  const failed = tasks.filter(hasFailed)
  const completed = Math.max(service.status?.completed ?? 0, tasks.filter(({ state }) => state === 'complete').length)
  const isDone = completed >= desired
  const atOnce = service.mode.kind === 'replicated-job' ? `, ${service.mode.maxConcurrent} at a time` : ''
  return [
    heading(
      isDone ? 'Completed' : running > 0 ? 'Running' : 'Not finished',
      span(service.jobIteration === 0 ? '' : `  run ${service.jobIteration + 1}`, QUIET),
    ),
    fact('completed', meter(desired === 0 ? 1 : completed / desired, GOOD), span(`${completed} of ${desired}`)),
    fact('running', span(`${running}${atOnce}`)),
    ...(isDone ? [] : [fact('remaining', span(String(desired - completed)))]),
    fact('failed attempts', span(String(failed.length), failed.length === 0 ? PLAIN : WARNING)),
    ...failureFacts(
      failed.toSorted((one, other) => other.stateAt - one.stateAt),
      cluster,
      now,
    ),
    heading('Slots'),
    ...slots.map(slot => jobSlotFact(slot, entry, cluster, now)),
  ]
}

function jobSlotFact(slot: Slot, entry: ClusterService, cluster: Cluster, now: number): Fact {
  return createSlotFact(slot, entry, () => {
    const task = slot.liveTask ?? slot.tasks[0]
    const isDone = task?.state === 'complete' && task.jobIteration === entry.service.jobIteration
    const look: Look = isDone ? GOOD : slot.downReason === null ? PLAIN : WARNING
    return [meter(isDone ? 1 : slot.isRunning ? 0.5 : 0, look), span(formatJobSlot(slot, task, cluster, now), look)]
  })
}

function formatJobSlot(slot: Slot, task: Task | undefined, cluster: Cluster, now: number): string {
  if (slot.downReason !== null) return formatSlotDownReason(slot, cluster, now)
  if (task === undefined) return 'no task'
  const where = task.nodeId === '' ? '' : ` on ${formatNodeName(task.nodeId, cluster)}`
  const { at, isEndUnknown } = describeCompletion(task, cluster)
  return `${nameTaskState(task, findActivity(task, cluster))}${where}${isEndUnknown ? ', began' : ''} ${formatAge(at, now)}`
}
