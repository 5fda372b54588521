import { assertNever } from '../../basics/assert-never.ts'
import { formatDuration, formatShortDuration } from '../../basics/durations.ts'
import { formatClause, formatNames, formatOnNodes } from '../../basics/name-lists.ts'
import { compareNaturally, formatCount } from '../../basics/text.ts'
import { SECOND_MS } from '../../basics/time-units.ts'
import { formatOperation } from '../../operations/operation.ts'
import { formatPortPlace } from '../../operations/progress/port-places.ts'
import { formatHaltedServices, formatResultDetail } from '../../operations/progress/result-detail.ts'
import type { Fault } from '../../operations/questions/question.ts'
import { formatSequence, formatSequenceStop, type SequenceTitle } from '../../operations/sequence.ts'
import type { OperationResult, RecordedEntry, SequenceResult } from '../../recording/entry.ts'
import type { MachineAction } from '../../swarm/api/simulation.ts'
import { ALL_MACHINES } from '../../swarm/api/simulation.ts'
import type { SwarmEvent } from '../../swarm/cluster/cluster.ts'
import { formatImageDifference } from '../../swarm/cluster/docker-format.ts'
import { formatMinimum } from '../../swarm/cluster/slots/failure-series.ts'
import { formatLoss, PROBABLY_UNHEALTHY, shortenPullError } from '../../swarm/cluster/slots/task-end.ts'
import { explainUpdateChange } from '../../swarm/cluster/updates/update-progress.ts'
import { explainEngineProblem } from '../../swarm/connection/engine-problem.ts'
import type { JournalEntry, RepeatedFailure } from './observations.ts'

/** The text of a journal entry. It contains names from the cluster, which are untrusted. */
export type EntryText = { readonly weight: 'good' | 'info' | 'warning' | 'danger'; readonly text: string }

/** The text in the event strip and in the list of events, and the text that a filter searches. */
export function describeEntry(entry: DescribedEntry): EntryText {
  switch (entry.kind) {
    case 'happening':
      return entry.repeated === undefined
        ? describeHappening(entry.happening)
        : describeRepeated(entry.happening, entry.repeated)
    case 'operation':
      return describeOperation(entry)
    case 'sequence':
      return describeSequence(entry)
    case 'maintenance':
      return describeMaintenance(entry)
    case 'shell':
      return info(`${entry.isCommand ? 'ran a command' : 'opened a shell'} in ${entry.task} on ${entry.node}`)
    case 'fault':
      return describeFault(entry.fault)
    case 'new-cluster':
      return describeNewCluster(entry)
    case 'membership':
      return describeMembership(entry)
    case 'no-answer':
      return danger(formatNoAnswer(entry))
    case 'host-changed': {
      const { from, to } = entry.nodes ?? entry
      return warning(`connected to ${to} instead of ${from}`)
    }
    case 'leader-lost':
      return danger('the swarm has no leader')
    case 'quorum-lost':
      return danger('quorum lost')
    case 'answers-again':
      return good(
        `connected again after ${formatDuration(SECOND_MS * Math.max(1, Math.round(entry.afterMs / SECOND_MS)))}`,
      )
    case 'resumed':
      return info(`swarmtop was paused for ${formatShortDuration(entry.pausedMs)}`)
    case 'recording-stopped':
      return danger(entry.text)
    case 'memory-short':
      return warning(entry.text)
    default:
      return assertNever(entry)
  }
}

/** An entry of the journal, or one that has no number yet. */
type DescribedEntry = RecordedEntry & Partial<Pick<JournalEntry, 'number' | 'repeated'>>

function formatNoAnswer({ host, node, problem, isSimulated }: RecordedEntry & { readonly kind: 'no-answer' }): string {
  if (isSimulated) return `${machineOfSocket(host)} stopped responding`
  if (problem.kind === 'ssh' && problem.isLost)
    return explainEngineProblem({ ...problem, target: node ?? problem.target })
  if (problem.kind === 'unreachable' && problem.isLost) return explainEngineProblem(problem)
  return `lost the connection to ${node ?? host}: ${explainEngineProblem(problem)}`
}

/** `api (3 slots) failed on w1, w2: task: non-zero exit (1) (12 times)` */
function describeRepeated(happening: SwarmEvent, { times, isMinimum, tasks, nodes }: RepeatedFailure): EntryText {
  const [task = ''] = tasks
  if (happening.kind === 'task-ended' && happening.lostWith !== undefined)
    return danger(formatLoss(happening, happening.node, [...tasks]))
  const subject = tasks.size > 1 ? `${serviceOfTaskName(task)} (${formatCount(tasks.size, 'slot')})` : task
  const where = formatOnNodes([...nodes].toSorted(compareNaturally))
  const { weight, text } = describeHappening('task' in happening ? { ...happening, task: subject } : happening, where)
  return { weight, text: times > tasks.size ? `${text} (${formatMinimum(times, isMinimum)} times)` : text }
}

function describeOperation(entry: RecordedEntry & { kind: 'operation' }): EntryText {
  const { result } = entry
  switch (result.kind) {
    case 'asked':
      return info(entry.command)
    case 'converged': {
      const text = `${formatOperation(entry.operation)}${result.isAfterFailure ? ' ' : ': '}${formatOperationResult(result)}`
      return needsAttention(result) ? warning(text) : good(text)
    }
    case 'failed':
      return danger(`${formatOperation(entry.operation)} failed: ${formatResultDetail(result.detail)}`)
    case 'left':
      return info(`stopped tracking: ${formatOperation(entry.operation)}`)
    default:
      return assertNever(result)
  }
}

/** Whether a finished operation has left something for the user: a host port has moved, or services lack tasks. */
const needsAttention = ({ detail, portPlaces = [] }: OperationResult & { readonly kind: 'converged' }): boolean =>
  detail.kind === 'node-emptied' || portPlaces.some(({ hasMoved }) => hasMoved)

const AFTER_ALL = 'succeeded after all'

/** The result of an operation, without its name. */
export function formatOperationResult(result: OperationResult & { readonly kind: 'converged' | 'failed' }): string {
  if (result.kind === 'failed') return formatResultDetail(result.detail)
  // The ports come first, because a narrow terminal cuts the end.
  const text = [...(result.portPlaces ?? []).map(formatPortPlace), formatResultDetail(result.detail)].join('; ')
  return result.isAfterFailure ? `${AFTER_ALL}: ${text}` : text
}

function describeSequence({ title, result }: RecordedEntry & { kind: 'sequence' }): EntryText {
  const name = formatSequence(title)
  const exceptions = listExceptions(result, title)
  if (result.kind === 'converged') {
    const text = [`${name}: done in ${formatShortDuration(result.afterMs)}`, ...exceptions].join('; ')
    return exceptions.length === 0 ? good(text) : warning(text)
  }
  const reason = [formatSequenceStop(result.stop), ...exceptions].join('; ')
  return result.done < result.of
    ? warning(`${name} stopped after ${result.done} of ${result.of}: ${reason}`)
    : danger(`${name} failed after its last step: ${reason}`)
}

/** The services that need the user after a sequence, as clauses. */
export function listExceptions(result: SequenceResult, { isUndo }: SequenceTitle): readonly string[] {
  const version = `the ${isUndo ? 'new' : 'old'} version`
  return [
    ...formatClause(result.kind === 'converged' ? result.failing : [], 'still fails', 'still fail'),
    ...(result.halted === undefined ? [] : formatHaltedServices(result.halted)),
    ...formatClause(result.leftOut, `keeps ${version}`, `keep ${version}`),
    ...formatClause(
      result.deployed,
      'is left out: a deploy has replaced its tasks',
      'are left out: deploys have replaced their tasks',
    ),
    ...formatClause(result.lostRollbacks, 'lost the rollback of a new deploy', 'lost the rollbacks of new deploys'),
  ]
}

function describeMaintenance({ what, nodes, skipped, reason }: RecordedEntry & { kind: 'maintenance' }): EntryText {
  const name = formatNames(nodes)
  switch (what) {
    case 'begun':
      return info(`maintenance of ${name} started`)
    case 'gone-on':
      return info(`maintenance of ${name} continued`)
    case 'command-started':
      return info(`command on ${name} started`)
    case 'reboot-started':
      return info(`reboot of ${name} started`)
    case 'handed-over':
      return warning(`${name} is ready for your work`)
    case 'held':
      return warning(`maintenance of ${name} on hold: ${reason}`)
    case 'done':
      return good(`maintenance of ${name} finished${reason && `: ${reason}`}`)
    case 'skipped':
      return info(`maintenance of ${name} skipped`)
    case 'over':
      if (name === '') return info(`maintenance stopped: no nodes done, skipped ${formatNames(skipped)}`)
      return good(`all maintenance finished: ${name}${skipped.length === 0 ? '' : `; skipped ${formatNames(skipped)}`}`)
    default:
      return assertNever(what)
  }
}

/** `machine node2 killed` */
export function describeFault({ action, machine }: Fault): EntryText {
  const text = (machine === ALL_MACHINES ? 'all machines' : `machine ${machine}`) + FAULT_TEXTS[action]
  return action === 'start' || action === 'heal' ? info(text) : warning(text)
}

const FAULT_TEXTS: Readonly<Record<MachineAction, string>> = {
  kill: ' killed',
  poweroff: ' powered off',
  stop: ' stopped',
  start: ' started',
  cut: ': network cut',
  heal: ': network healed',
}

/** `w1 left the swarm` */
export function describeMembership({
  action,
  name,
  result,
}: Omit<RecordedEntry & { kind: 'membership' }, 'at'>): EntryText {
  if (result.kind === 'failed') return danger(`docker swarm ${action} failed on ${name}: ${result.text}`)
  const [running, done] = MEMBERSHIP_TEXTS[action]
  return result.kind === 'asked' ? info(`${name} ${running}`) : good(`${name} ${done}`)
}

const MEMBERSHIP_TEXTS = {
  init: ['is creating a swarm', 'created a swarm'],
  join: ['is joining the swarm', 'joined the swarm'],
  leave: ['is leaving the swarm', 'left the swarm'],
} as const

function describeNewCluster({ name, result }: RecordedEntry & { kind: 'new-cluster' }): EntryText {
  switch (result.kind) {
    case 'asked':
      return warning(`forcing a new cluster on ${name}`)
    case 'failed':
      return danger(`new cluster on ${name} failed: ${result.text}`)
    case 'seen':
      return warning(`new cluster forced: ${name} is the only manager`)
    case 'made-good':
      return good(`recovered from the new cluster on ${name}`)
    default:
      return assertNever(result)
  }
}

/** `where`: replaces the event's own node. */
function describeHappening(happening: SwarmEvent, where: string | null = null): EntryText {
  switch (happening.kind) {
    case 'leader-changed':
      if (happening.to === null)
        return danger(happening.from === null ? 'the swarm has no leader' : `${happening.from} is no longer the leader`)
      return warning(happening.from === null ? `leader ${happening.to}` : `leader ${happening.from} → ${happening.to}`)
    case 'manager-reachability-changed':
      return happening.isReachable
        ? good(`${happening.node} is reachable`)
        : danger(`${happening.node} became unreachable`)
    case 'node-joined':
      return info(`${happening.node} joined`)
    case 'node-removed':
      return info(`${happening.node} was removed`)
    case 'node-renamed':
      return warning(`${happening.from} is now named ${happening.node}`)
    case 'node-state-changed':
      return describeNodeState(happening)
    case 'node-availability-changed':
      return info(`${happening.node} ${happening.from} → ${happening.to}`)
    case 'node-role-changed':
      return info(`${happening.to === 'manager' ? 'promoting' : 'demoting'} ${happening.node}`)
    case 'service-created':
      return info(`${happening.service} created`)
    case 'service-removed':
      return info(`${happening.service} removed`)
    case 'service-scaled':
      return info(`${happening.service} scaled ${happening.from} → ${happening.to}`)
    case 'service-image-changed':
      return info(`${happening.service} image ${formatImageDifference(happening.from, happening.to)}`)
    case 'update-changed':
      return describeUpdate(happening)
    case 'task-ended':
      if (happening.lostWith !== undefined) return danger(formatLoss(happening, happening.node, [happening.task]))
      return danger(formatTaskEnd(happening, where ?? formatOnNodes(happening.node === '' ? [] : [happening.node])))
    case 'task-pending':
      return warning(`${happening.task} pending: ${happening.cause ?? happening.error}`)
    case 'tasks-started':
    case 'tasks-stopped':
    case 'tasks-finished':
      return info(describeTaskCount(happening))
    case 'data-left':
      return describeDataLeft(happening)
    default:
      return assertNever(happening)
  }
}

/** `api: 5 tasks started on w1, w2` */
function describeTaskCount({ kind, service, count, nodes }: SwarmEvent & { kind: RoutineKind }): string {
  return `${service}: ${formatCount(count, 'task')} ${kind.replace('tasks-', '')}${formatOnNodes(nodes)}`
}

type RoutineKind = 'tasks-started' | 'tasks-stopped' | 'tasks-finished'

/** `db moved to node1, its volume stayed on node5` */
function describeDataLeft({
  task,
  from,
  to,
  what,
  isBack,
  isOfOtherSlot,
  mayBeShared,
}: SwarmEvent & { kind: 'data-left' }): EntryText {
  if (from === '') return (what === 'data' ? warning : danger)(`${task} may have started without its data`)
  if (isOfOtherSlot)
    return warning(`${task} moved from ${from} to ${to}, and uses the ${what} of another replica there`)
  if (what === 'data')
    return warning(
      `${task} moved ${isBack ? 'back ' : ''}to ${to}, its ${isBack ? 'newer ' : ''}data stayed on ${from}, unless the nodes share this path`,
    )
  const caveat = mayBeShared ? ', unless the nodes share this volume' : ''
  return isBack
    ? warning(`${task} moved back to ${to} and its old volume; the newer volume stayed on ${from}${caveat}`)
    : danger(`${task} moved to ${to}, its volume stayed on ${from}${caveat}`)
}

/** Adds the exit code unless the error contains it. */
function formatTaskEnd(
  { task, state, error, exitCode, isProbablyUnhealthy }: SwarmEvent & { kind: 'task-ended' },
  where: string,
): string {
  if (isProbablyUnhealthy) return `${task} exited${where} with code 0, ${PROBABLY_UNHEALTHY}`
  if (state === 'complete') return `${task} exited${where} with code 0`
  const why = error === '' ? '' : `: ${shortenPullError(error)}`
  const needsNoExitCode = exitCode === null || exitCode === 0 || error.includes(String(exitCode))
  return `${task} ${state}${where}${why}${needsNoExitCode ? '' : ` (exit code ${exitCode})`}`
}

function describeNodeState(happening: SwarmEvent & { kind: 'node-state-changed' }): EntryText {
  const because = happening.message === '' ? '' : `: ${happening.message}`
  switch (happening.to) {
    case 'ready':
      return good(`${happening.node} is ready`)
    case 'down':
      return danger(`${happening.node} is down${because}`)
    case 'unknown':
    case 'disconnected':
      return warning(`${happening.node} is ${happening.to}${because}`)
    default:
      return assertNever(happening.to)
  }
}

function describeUpdate(happening: SwarmEvent & { kind: 'update-changed' }): EntryText {
  const reason = explainUpdateChange(happening)
  const because = reason === '' ? '' : `: ${reason}`
  switch (happening.to) {
    case 'updating':
      return info(`${happening.service} updating`)
    case 'completed':
      return happening.below === undefined
        ? good(`${happening.service} update completed`)
        : warning(`${happening.service} update completed, but ${formatRunning(happening.below)}`)
    case 'paused':
      return danger(`${happening.service} update paused${because}`)
    case 'rollback_started':
      return warning(`${happening.service} rolling back${because}`)
    case 'rollback_paused':
      return danger(`${happening.service} rollback paused${because}`)
    case 'rollback_completed':
      return warning(
        `${happening.service} rolled back${happening.below === undefined ? '' : `, but ${formatRunning(happening.below)}`}`,
      )
    default:
      return assertNever(happening.to)
  }
}

const formatRunning = ({ running, desired }: { readonly running: number; readonly desired: number }): string =>
  `${running} of ${desired} running`

const good = (text: string): EntryText => ({ weight: 'good', text })
const info = (text: string): EntryText => ({ weight: 'info', text })
const warning = (text: string): EntryText => ({ weight: 'warning', text })
const danger = (text: string): EntryText => ({ weight: 'danger', text })

/** `api` for `api.3`. The names of services contain no dots, but those of nodes may. */
export const serviceOfTaskName = (task: string): string => task.split('.', 1)[0] ?? ''

/** The machine that a socket belongs to: `node1` for `unix:///tmp/swarm/node1.sock`. */
export function machineOfSocket(host: string): string {
  return host.replace(/^.*\//, '').replace(/\.sock$/, '')
}
