import { memoize, memoizeLast } from '../../../basics/memoize.ts'
import { capitalise, capitaliseFirstLetter, joinSentences } from '../../../basics/text.ts'
import type { Remedy } from '../../../operations/remedies/remedy.ts'
import type { ClusterService, NodeIndex } from '../../../swarm/cluster/cluster.ts'
import { formatImage } from '../../../swarm/cluster/docker-format.ts'
import { hasEndedUnexpectedly } from '../../../swarm/cluster/service-kind.ts'
import { isInCrashLoop } from '../../../swarm/cluster/slots/crash-loops.ts'
import { findReplacementBlocker, formatLastState } from '../../../swarm/cluster/slots/down-reason.ts'
import { explainTaskState } from '../../../swarm/cluster/slots/explain-state.ts'
import { createFailureKey, type EndedTaskGroup, groupFailures } from '../../../swarm/cluster/slots/failures.ts'
import { explainLoss, formatShortageCause } from '../../../swarm/cluster/slots/shortage.ts'
import { describeTaskEnd, formatFailureReason, PROBABLY_UNHEALTHY } from '../../../swarm/cluster/slots/task-end.ts'
import { createWantedFilter } from '../../../swarm/cluster/updates/task-version.ts'
import { hasUnfinishedUpdate } from '../../../swarm/cluster/updates/update-progress.ts'
import { explainError } from '../../../swarm/errors/explain-error.ts'
import { hasFailedOrWasLost, hasFailedToStart, isEvicted, UNHEALTHY_ERROR } from '../../../swarm/life/outcome.ts'
import { isLive, isTerminal } from '../../../swarm/rules/task-states.ts'
import { formatNodeName, type Task } from '../../../swarm/snapshot/task.ts'
import { type DatedChange, listServiceChanges } from './changes.ts'
import { withContainerEnd } from './failed-container.ts'
import { listSlotFixes } from './fixes.ts'
import { hasExhaustedNetwork } from './placement.ts'
import type { SlotContext } from './slot-context.ts'
import { findRecentFailure, findTroubledTask } from './troubled-task.ts'

/**
 * Everything that swarmtop knows about the trouble of a slot. The line in Problems and the why page print it. Its texts are
 * untrusted, and `''` if they do not apply.
 */
export type SlotExplanation = Reasons & {
  /** The task that has failed, or whose start is held up. */
  readonly task: Task | null
  /** What happens to that task: `keeps crashing`, `can't start`. */
  readonly state: string
  /** The failures like that of the task, in its version. */
  readonly failures: EndedTaskGroup | null
  /** These failures keep the slot from running steadily now. */
  readonly isFailing: boolean
  /** Why the slot waits, if its task has no error: `w3 is down`. */
  readonly obstacle: string
  /** The latest first. */
  readonly changes: readonly DatedChange[]
  readonly fixes: readonly Remedy[]
}

type Reasons = {
  /** No more than the data shows. */
  readonly cause: string
  readonly guess: string
  /** The cause as a clause for one line. */
  readonly brief: string
  /** The engine's error, if nothing explains it and it says more than the exit code. */
  readonly error: string
  /** `exit code 139`, with its meaning unless the cause is known. */
  readonly exit: string
}

export const explainSlot = memoize((context: SlotContext): SlotExplanation => {
  const troubled = findTroubledTask(context)
  const found = troubled ?? findRecentFailure(context)
  const task = found && withContainerEnd(found, context)
  const key = task && createFailureKey(task)
  const failures = (task && listFailures(context, task).find(group => group.key === key)) ?? null
  const isFailing = failures !== null && isFailingNow(context, failures)
  const reasons = findReasons(context, task, troubled !== null || isOfUnfinishedUpdate(context, task))
  const obstacle = isFailing || (failures === null && task?.error) ? '' : findObstacle(context)
  return {
    ...reasons,
    cause: joinSentences(explainObstacle(context, obstacle), reasons.cause),
    task,
    state: task === null ? '' : nameState(context, task, isFailing ? failures : null),
    failures,
    isFailing,
    obstacle,
    // Only the page needs these two, and the guards of the fixes take time.
    get changes() {
      return listServiceChanges(context)
    },
    get fixes() {
      return listSlotFixes(context)
    },
  }
})

/** The failures of the slot by their cause, the latest first. `sample`: only the tasks of its version count. */
export const listFailures = (
  { tasks, service, cluster }: SlotContext,
  sample: Task | null,
): readonly EndedTaskGroup[] =>
  groupOwnFailures(tasks, service, cluster.nodeById, cluster.lastNodeNames, sample?.template.unforcedVersion)

const groupOwnFailures = memoizeLast(
  (
    observed: SlotContext['tasks'],
    { service, kind }: ClusterService,
    nodeById: NodeIndex['nodeById'],
    lastNodeNames: NodeIndex['lastNodeNames'],
    version: string | undefined,
  ) =>
    groupFailures(
      [observed.map(({ task }) => task)],
      service,
      { nodeById, ...(lastNodeNames && { lastNodeNames }) },
      task =>
        (version === undefined || task.template.unforcedVersion === version) &&
        (hasFailedOrWasLost(task) || hasEndedUnexpectedly(task, kind)),
    ),
)

/** A slot in a crash loop runs between two failures. */
function isFailingNow({ service, slot, cluster }: SlotContext, { state }: EndedTaskGroup): boolean {
  const { downReason } = slot
  if (downReason === null) return isInCrashLoop(service, slot, cluster)
  return downReason.kind === 'failing' || (downReason.kind === 'ended' && downReason.state === state)
}

/** `failures`: `null` if they are over. */
function nameState({ service, slot, cluster }: SlotContext, task: Task, failures: EndedTaskGroup | null): string {
  const isHeldUp = !isTerminal(task.state)
  if (isHeldUp && !isLive(task.desired)) return formatLastState(task.state).toLowerCase()
  const isLoop = failures !== null && isInCrashLoop(service, slot, cluster)
  const cannot = isHeldUp || failures !== null ? "can't" : 'could not'
  if (task.error !== '' && explainError(task, cluster).step === 'pull')
    return `${cannot} pull ${formatImage(task.image)}`
  if (isHeldUp) return `stays ${capitalise(task.state)}`
  if (hasFailedToStart(task)) return `${cannot} start`
  if (isEvicted(task)) return 'taken off its node'
  if (task.state === 'orphaned') return 'lost with its node'
  if (task.state === 'complete') return isLoop ? 'keeps exiting' : 'exited'
  if (task.exitCode === null || UNHEALTHY_ERROR.test(task.error)) return isLoop ? 'keeps failing' : 'failed'
  return isLoop ? 'keeps crashing' : 'crashed'
}

/** The old task of a start-first update keeps its slot running. The failure is not over, in whichever slot it was. */
const isOfUnfinishedUpdate = ({ service: entry }: SlotContext, task: Task | null): boolean =>
  task !== null && hasUnfinishedUpdate(entry.service) && createWantedFilter(entry)(task)

/** `needsCause`: the error still matters. */
function findReasons(context: SlotContext, task: Task | null, needsCause: boolean): Reasons {
  if (task === null) return { ...NO_CAUSE, error: '', exit: '' }
  const { cause, guess, brief } = needsCause ? findCause(context, task) : NO_CAUSE
  const end = describeTaskEnd(task, context.service.service)
  const { exitCode } = end
  const hasExited = exitCode !== null && ['failed', 'complete'].includes(task.state) && !hasFailedToStart(task)
  const exit = brief === '' ? formatFailureReason({ ...end, error: '' }) : `exit code ${exitCode}`
  const error = brief !== '' || (hasExited && PLAIN_EXIT.test(task.error)) ? '' : task.error
  return { cause, guess, brief, error, exit: hasExited ? exit : '' }
}

const NO_CAUSE = { cause: '', guess: '', brief: '' } as const
const PLAIN_EXIT = /^task: non-zero exit \(\d+\)$/

function findCause(context: SlotContext, task: Task): Pick<Reasons, 'cause' | 'guess' | 'brief'> {
  const { service, cluster, networks, tasks } = context
  const known = explainError(
    task,
    cluster,
    networks,
    tasks.map(observed => observed.task),
  )
  if (known.cause !== '') return known
  if (describeTaskEnd(task, service.service).isProbablyUnhealthy)
    return { cause: '', guess: capitaliseFirstLetter(PROBABLY_UNHEALTHY), brief: PROBABLY_UNHEALTHY }
  if (isTerminal(task.state) || !isLive(task.desired) || hasExhaustedNetwork(context)) return NO_CAUSE
  const { causes } = explainTaskState(task, { service: service.service, node: formatNodeName(task.nodeId, cluster) })
  return { ...NO_CAUSE, guess: causes && `Usually ${causes}` }
}

function findObstacle({ service: { service }, slot, cluster }: SlotContext): string {
  const downReason = findReplacementBlocker(slot) ?? slot.downReason
  return formatShortageCause({ service, slots: [{ ...slot, downReason }] }, cluster)
}

/** The state of a slot already names most obstacles. It does not say why no node fits, or why the last task was lost. */
function explainObstacle({ slot, cluster }: SlotContext, obstacle: string): string {
  const reason = findReplacementBlocker(slot) ?? slot.downReason
  return reason?.kind === 'pending' && reason.error !== '' ? obstacle : explainLoss(slot, cluster)
}
