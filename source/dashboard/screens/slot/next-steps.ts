import { assertNever } from '../../../basics/assert-never.ts'
import { formatShortDuration } from '../../../basics/durations.ts'
import { formatCount } from '../../../basics/text.ts'
import { SECOND_MS } from '../../../basics/time-units.ts'
import { type AddressUse, findAddressUse } from '../../../swarm/cluster/address-use.ts'
import type { Cluster, ClusterService, DownReason } from '../../../swarm/cluster/cluster.ts'
import { formatAge } from '../../../swarm/cluster/docker-format.ts'
import { findTaskStuckOnError, hasTaskStuckOnError } from '../../../swarm/cluster/down-reason.ts'
import { explainJobOnDownNode, FAILED_JOB_RUNS_AGAIN } from '../../../swarm/cluster/jobs.ts'
import { findUnusedNode, mayBeDropped } from '../../../swarm/cluster/pending-tasks.ts'
import { findBlockedSlots } from '../../../swarm/cluster/shortage.ts'
import { hasCondition } from '../../../swarm/cluster/slot-condition.ts'
import { SLOT_PROOF } from '../../../swarm/cluster/stability.ts'
import { isSameVersion } from '../../../swarm/cluster/task-version.ts'
import { judgePauseOutlook } from '../../../swarm/cluster/update-condition.ts'
import { countOldTasks } from '../../../swarm/cluster/update-progress.ts'
import { describeUpdate, findStalledUpdate, formatNoProgress } from '../../../swarm/cluster/updates.ts'
import { hasVersionToReturnTo, isUpdateSuspect, wasRolledBack } from '../../../swarm/cluster/versions.ts'
import { MAX_STOP_WAIT_MS } from '../../../swarm/life/task-times.ts'
import { isTerminal } from '../../../swarm/rules/task-states.ts'
import type { Network } from '../../../swarm/snapshot/network.ts'
import { isJob, type Service } from '../../../swarm/snapshot/service.ts'
import { formatNodeName, type Task } from '../../../swarm/snapshot/task.ts'
import { span } from '../../../text/row.ts'
import { DANGER, QUIET, WARNING } from '../../../text/theme/theme.ts'
import { type Fact, type FactLine, fact, factList } from '../../components/facts/fact.ts'
import { screenOf } from '../../state/screen.ts'
import { findChangeTime, summariseLastChange } from '../service/change-summary.ts'
import { isUpdateStopped } from '../service/finish-update.ts'
import { explainStopBriefly, isLatestError } from './explained-error.ts'
import { findOwnUpdateFailure, type SlotContext } from './slot-context.ts'

/**
 * The next steps of Swarm.
 * Source: moby/swarmkit manager/orchestrator/restart/restart.go (Restart, shouldRestart)
 */
export function nextStepFacts(context: SlotContext): readonly Fact[] {
  const { service, slot, tasks } = context
  const { downReason } = slot
  if (downReason === null || findHeldUpTask(context) !== null) return []
  if (downReason.kind !== 'under-way' && !isUnscheduled(downReason))
    return nextFacts(explainNextSteps(downReason, context))
  const hasEndedBefore = service.kind === 'server' && tasks.some(({ task }) => task.state === 'complete')
  return nextFacts([hasEndedBefore ? 'Starting again' : 'Starting'])
}

/** The live task of the slot, if a step of its start has an error or takes longer than usual. */
export function findHeldUpTask(context: SlotContext): Task | null {
  const { downReason, liveTask } = context.slot
  if (findTaskStuckOnError(context.slot) !== null) return liveTask
  if (downReason === null || downReason.kind === 'no-task') return null
  if (downReason.kind !== 'under-way' && !isUnscheduled(downReason)) return null
  return context.now - downReason.since >= SLOW_AFTER_MS || hasExhaustedNetwork(context) ? liveTask : null
}

const isUnscheduled = (reason: DownReason): boolean => reason.kind === 'pending' && reason.error === ''

const nextFacts = (lines: readonly string[]): readonly Fact[] =>
  lines.map((text, index) => ({ id: `next-${index}`, label: index === 0 ? 'next' : '', parts: [span(text)] }))

const SLOW_AFTER_MS = 30_000

function explainNextSteps(
  reason: Exclude<DownReason, { readonly kind: 'under-way' }>,
  context: SlotContext,
): readonly string[] {
  switch (reason.kind) {
    case 'pending':
      return [explainDroppedTask(context) ?? 'Starts once a node fits']
    case 'waiting-to-start':
    case 'stopping':
      return explainDelayedStart(context)
    case 'unreported':
      return ['Swarm keeps the task until it marks the node as down, usually within 30 s']
    case 'on-down-node':
      return explainNodeDown(reason.nodeId, context)
    case 'failing':
      return explainNextAttempt(context)
    case 'ended':
      return [explainNoRestart(context), ...(context.service.kind === 'job' ? [FAILED_JOB_RUNS_AGAIN] : [])]
    case 'no-task':
      return ['Swarm creates tasks only while it has a leader. Check whether an update is running.']
    default:
      return assertNever(reason)
  }
}

function explainDroppedTask({ service: { service }, slot: { liveTask }, cluster }: SlotContext): string | null {
  if (liveTask === null || !mayBeDropped(liveTask, service)) return null
  return findUnusedNode(liveTask, service, cluster) === null
    ? 'May need a force update once a node fits: Swarm drops pending tasks when their service changes'
    : 'Probably never starts by itself: Swarm drops pending tasks when their service changes'
}

function explainDelayedStart(context: SlotContext): readonly string[] {
  const { service, slot, cluster, now } = context
  const { liveTask, downReason } = slot
  const afterStop =
    downReason?.kind === 'stopping' &&
    `Starts when the task on ${formatNodeName(downReason.nodeId, cluster)} has stopped`
  // A task without a node waits for the room of the old one, without a time limit.
  if (afterStop && liveTask?.state === 'pending') return [explainDroppedTask(context) ?? afterStop]
  const startsBy = (liveTask?.createdAt ?? now) + Math.max(service.service.settings.restart.delayMs, MAX_STOP_WAIT_MS)
  if (now - startsBy > SLOW_AFTER_MS) {
    return [
      `It should have started ${formatShortDuration(now - startsBy)} ago. Check the managers, then force update the service.`,
    ]
  }
  if (afterStop) return [`${afterStop}, within a minute`]
  return [`Starts ${formatStartTime(liveTask?.createdAt ?? now, service.service, now)}`]
}

/** The restart delay begins when the previous task ends. Swarm creates the new task at that moment. */
function formatStartTime(createdAt: number, { settings }: Service, now: number): string {
  const left = createdAt + settings.restart.delayMs - now
  return left > 0 ? `in ${Math.ceil(left / SECOND_MS)} s` : 'now'
}

/** Source: moby/swarmkit manager/dispatcher/dispatcher.go (markNodeNotReady, moveTasksToOrphaned) */
function explainNodeDown(nodeId: string, { service, cluster }: SlotContext): readonly string[] {
  const { service: spec } = service
  const node = cluster.nodeById.get(nodeId)
  const name = formatNodeName(nodeId, cluster)
  if (node === undefined) {
    return spec.mode.kind === 'global-job'
      ? ['The job keeps waiting for this node. To run it again, force update it.']
      : ['Swarm starts a new task on another node, unless the restart condition is none']
  }
  const message = node.node.stateMessage === '' ? '' : ` (${node.node.stateMessage})`
  const warning = `${name} can't be reached${message}. The container may still be running there.`
  if (isJob(spec)) return [warning, explainJobOnDownNode(spec)]
  if (spec.mode.kind === 'global')
    return [warning, `Global service, one task per node: it will restart when ${name} is back`]
  if (spec.restartCondition === 'none') return [warning, 'Not replaced: the restart condition is none']
  return [
    warning,
    `Swarm starts a new task on another node ${formatShortDuration(spec.settings.restart.delayMs)} after ${name} went down. The old one is stopped when ${name} is back.`,
  ]
}

function explainNextAttempt(context: SlotContext): readonly string[] {
  const { service, slot, tasks, now } = context
  const { restart } = service.service.settings
  const { liveTask } = slot
  const hasNewAttempt = liveTask !== null && !isTerminal(liveTask.state)
  const latest = tasks.find(({ task }) => isTerminal(task.state))
  const timing = hasNewAttempt
    ? liveTask.desired === 'ready'
      ? `Next attempt ${formatStartTime(liveTask.createdAt, service.service, now)}`
      : `New attempt: ${liveTask.state} for ${formatShortDuration(now - liveTask.stateAt)}`
    : `Next attempt ${formatStartTime(latest?.task.createdAt ?? now, service.service, now)}`
  const attempts = restart.maxAttempts === 0 ? '' : ` (${formatUsedAttempts(context)})`
  return [`${timing}${attempts}`]
}

/** Swarm counts every replacement, whatever its cause. A new spec restarts the count. */
function formatUsedAttempts({ service, slot, tasks }: SlotContext): string {
  if (service.service.mode.kind === 'global-job') return 'max_attempts has no effect on a global job'
  const { maxAttempts, windowMs } = service.service.settings.restart
  const latest = slot.liveTask ?? slot.tasks[0]
  const created = tasks.filter(
    ({ task }) => latest !== undefined && isSameVersion(task, latest, service.service),
  ).length
  const within = windowMs === 0 ? '' : ` within ${formatShortDuration(windowMs)}`
  return `${Math.min(maxAttempts, Math.max(0, created - 1))} of ${formatCount(maxAttempts, 'attempt')} used${within}`
}

function explainNoRestart(context: SlotContext): string {
  const { service, slot, tasks } = context
  const { restartCondition: condition, settings } = service.service
  const state = tasks[0]?.task.state
  if (condition === 'none') return 'Not restarted: the restart condition is none'
  if (state === 'complete' && condition === 'on-failure') {
    return 'Not restarted: it exited with code 0, and the restart condition is on-failure'
  }
  if (settings.restart.maxAttempts > 0) {
    return `Not restarted: ${formatUsedAttempts(context)} (max_attempts)`
  }
  return slot.liveTask === null ? 'Not replaced' : 'Stopped. What happens next is unknown.'
}

/**
 * The networks that a task in state New waits for, with their free addresses. A taken port is not visible here.
 * Source: moby/swarmkit manager/allocator/network.go (allocateTask)
 */
export const networkFacts = (context: SlotContext): readonly Fact[] =>
  factList(
    'networks',
    findNetworks(context).map(({ target, network, use }): FactLine => {
      const opens = { kind: 'inspect', ref: { kind: 'network', id: network?.id ?? target } } as const
      if (network === null) {
        // The list has no entry for a node's own networks, such as host.
        return { name: target, parts: [span(`${target} was removed, or is the network host`, WARNING)] }
      }
      return { name: target, parts: [use === null ? span(network.name) : addressUsePiece(use)], opens }
    }),
  )

/** A network without free addresses certainly keeps the task in state New. */
export const hasExhaustedNetwork = (context: SlotContext): boolean =>
  findNetworks(context).some(({ use }) => use?.free === 0)

/** `network`: `null` if the list has no network with this ID or name. */
type TargetNetwork = {
  readonly target: string
  readonly network: Network | null
  readonly use: AddressUse | null
}

function findNetworks({ service, slot, networks, cluster }: SlotContext): readonly TargetNetwork[] {
  if (slot.liveTask?.state !== 'new' || networks === null) return []
  const uses = findAddressUse(networks, cluster)
  const { networks: serviceNetworks, ports } = service.service
  const ingress = ports.some(({ mode }) => mode === 'ingress') ? networks.filter(({ isIngress }) => isIngress) : []
  return [...serviceNetworks, ...ingress.map(({ id }) => id)].map(target => {
    const network = networks.find(({ id, name }) => id === target || name === target) ?? null
    return { target, network, use: network === null ? null : (uses.get(network.id) ?? null) }
  })
}

function addressUsePiece({ name, subnets, total, free, isEstimated }: AddressUse) {
  const where = `${name} (${subnets.join(', ')})`
  if (free === 0) return span(`${where} has no free address`, DANGER)
  if (free === Number.POSITIVE_INFINITY) return span(`${where} has free addresses`)
  return span(`${where}: ${isEstimated ? 'about ' : ''}${free} of ${total} addresses free`)
}

/**
 * How an update of the service affects the slot.
 * Source: moby/swarmkit manager/orchestrator/update/updater.go
 */
export function updateFacts(context: SlotContext): readonly Fact[] {
  const { service: entry, cluster, now } = context
  const { id: serviceId, update } = entry.service
  const described = describeUpdate(entry, cluster)
  if (update === null || described === null) return []
  const isOver = update.state === 'completed' || update.state === 'rollback_completed'
  if (isOver && findOwnUpdateFailure(context) === null) return []
  const stalled = findStalledUpdate(entry, cluster)
  const isBlocked = findBlockedSlots(entry).length > 0
  const isStopped = isUpdateStopped(entry, cluster)
  const stop = isBlocked ? '' : explainStopBriefly(entry, cluster, error => isLatestError(context.slot, error, now))
  const reason = stalled === null ? stop : formatNoProgress(stalled, now)
  return [
    {
      id: 'update',
      label: 'update',
      parts: [
        span(described.text, WARNING),
        span(reason && `: ${reason}`),
        span(
          `; ${explainUpdateEffect(entry, cluster, isStopped && (!isBlocked || hasTaskStuckOnError(entry)))}`,
          QUIET,
        ),
      ],
      opens: screenOf({ kind: 'service', id: serviceId }),
    },
  ]
}

/** The last change of the service, while it is a suspect. A failing slot also gets an older one, for the user to judge. */
export function changeFacts({ service: entry, slot, cluster, now, networks }: SlotContext): readonly Fact[] {
  const { service } = entry
  const isFailing = hasCondition(slot, ['unproven', 'failing', 'ended'], { proof: SLOT_PROOF.screen, entry, cluster })
  if (!isUpdateSuspect(entry, cluster) && !(isFailing && hasVersionToReturnTo(service))) return []
  const changes = summariseLastChange(service, networks ?? [])
  if (changes === null) return []
  const when = `${formatAge(findChangeTime(service), now)}${wasRolledBack(service) ? ' by a rollback' : ''}: `
  return [
    {
      ...fact('changed', span(when, QUIET), span(changes.text)),
      maxRows: 3,
      copies: when + changes.recorded,
      opens: screenOf({ kind: 'service', id: service.id }),
    },
  ]
}

function explainUpdateEffect(entry: ClusterService, { snapshot }: Cluster, isStopped: boolean): string {
  const { service } = entry
  if (judgePauseOutlook(entry, snapshot.takenAt) === 'promising')
    return 'all tasks run the new version, and have outlived the failed one'
  if (isStopped) {
    const count = countOldTasks(entry)
    return count === 0
      ? 'no old task runs any more'
      : `${formatCount(count, 'old task')} still ${count === 1 ? 'runs' : 'run'}`
  }
  if (service.update?.state === 'rollback_completed') return 'the service has its previous version'
  if (service.update?.state === 'rollback_started') return 'tasks go back to the previous version'
  return service.settings.updateConfig.order === 'start-first'
    ? 'each new task starts before the old one stops, so there must be room for both'
    : 'each old task stops before its new one starts'
}
