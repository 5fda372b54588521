import { assertNever } from '../../basics/assert-never.ts'
import { formatDockerDuration } from '../../basics/durations.ts'
import { capitalise, formatCount } from '../../basics/text.ts'
import { MAX_MANAGERS } from '../rules/quorum.ts'
import { isJob } from '../snapshot/service.ts'
import { formatNodeName } from '../snapshot/task.ts'
import { findEngineAddresses } from './absent-node.ts'
import { adviseUnlock, listMaybeLocked } from './autolock.ts'
import type {
  Cluster,
  ClusterNode,
  ClusterService,
  ComparableCluster,
  DownReason,
  ManagerChange,
  Quorum,
  QuorumAdvice,
  Slot,
  SwarmProblem,
  Verdict,
} from './cluster.ts'
import { findCurrentDownReason, formatStartupState, SLOW_STARTUP_MS } from './down-reason.ts'
import { formatFailureReason } from './failures.ts'
import { findStuckSlots, type StuckSlot } from './stuck-slots.ts'
import { findNotableNodes, findTroubledServices } from './troubled.ts'
import { explainStoppedUpdate } from './update-progress.ts'
import { findStalledUpdate, type StalledUpdate } from './updates.ts'

type FoundProblem = Omit<SwarmProblem, 'object'>
type ClusterParts = Pick<Cluster, 'snapshot' | 'nodes' | 'services' | 'quorum' | 'nodeById'>

/** Finds all problems, the worst first. With equal severity, the quorum comes first, then nodes, then services. */
export function findSwarmProblems(cluster: ClusterParts): readonly SwarmProblem[] {
  const problems = [
    ...findQuorumProblems(cluster).map(found => ({ ...found, object: { kind: 'quorum' } as const })),
    ...findNotableNodes(cluster.nodes).flatMap(node =>
      findNodeProblems(node, cluster).map(found => ({
        ...found,
        object: { kind: 'node', id: node.node.id, name: node.name } as const,
      })),
    ),
    ...findTroubledServices(cluster.services).flatMap(service =>
      findServiceProblems(service, cluster).map(found => ({
        ...found,
        object: { kind: 'service', id: service.service.id, name: service.service.name } as const,
      })),
    ),
  ]
  return problems.toSorted((a, b) => SEVERITY_ORDER.indexOf(a.severity) - SEVERITY_ORDER.indexOf(b.severity))
}

const SEVERITY_ORDER: readonly SwarmProblem['severity'][] = ['critical', 'degraded', 'advice']

/** Advice does not affect the verdict. */
export function determineVerdict(problems: readonly SwarmProblem[]): Verdict {
  if (problems.some(({ severity }) => severity === 'critical')) return 'critical'
  return problems.some(({ severity }) => severity === 'degraded') ? 'degraded' : 'healthy'
}

function findQuorumProblems(cluster: ClusterParts): readonly FoundProblem[] {
  const { quorum } = cluster
  const maybeLocked = listMaybeLocked(cluster)
  const { members, reachable, majority, hasQuorum, advice } = quorum
  const lostMajority: FoundProblem = {
    severity: 'critical',
    text: formatLostMajority({ reachable, members: members.length, majority }),
  }
  return [
    ...(hasQuorum ? [] : [lostMajority]),
    ...(maybeLocked.length === 0 ? [] : [{ severity: 'advice' as const, text: adviseUnlock(maybeLocked) }]),
    ...advice.map(item => ({ severity: 'advice' as const, ...explainAdvice(item, quorum) })),
  ]
}

type Votes = { readonly reachable: number; readonly members: number; readonly majority: number }

/** A leader that is cut off still answers for some seconds, while the other managers elect a new one. */
export const formatLostMajority = ({ reachable, members, majority }: Votes): string =>
  `The leader reaches ${reachable} of ${formatCount(members, 'manager')}, and ${majority} are needed`

function explainAdvice(
  advice: QuorumAdvice,
  { majority, recommendedChange }: Quorum,
): Pick<SwarmProblem, 'text' | 'jsonText'> {
  switch (advice.kind) {
    case 'single-manager':
      return {
        text: "Only one manager. If it fails, you can't change the swarm",
        jsonText: 'There is one manager only: without it nothing can be changed',
      }
    case 'no-tolerance':
      return {
        text: "If one more manager fails, you can't change the swarm",
        jsonText: 'One more manager down stops the control plane',
      }
    case 'even-managers': {
      const { members } = advice
      return {
        text: `${members} managers are no safer than ${members - 1}${formatManagerChange(recommendedChange) || '. Use an odd number'}`,
        jsonText: `${members} managers survive no more losses than ${members - 1}${formatManagerChange(recommendedChange)}`,
      }
    }
    case 'too-many-managers': {
      const { members } = advice
      return {
        text: `${members} managers make changes slower than ${MAX_MANAGERS} do${formatManagerChange(recommendedChange)}`,
        jsonText: `${members} managers make each change slower than ${MAX_MANAGERS}${formatManagerChange(recommendedChange)}`,
      }
    }
    case 'down-but-counted': {
      const names = advice.names.join(', ')
      const isOne = advice.names.length === 1
      return {
        text: `${names} ${isOne ? 'is down but keeps its vote' : 'are down but keep their votes'} until you demote ${isOne ? 'it' : 'them'}`,
        jsonText: `${names}: down, and still counted for the majority of ${majority} until demoted`,
      }
    }
    case 'one-zone': {
      const zones = advice.zones.map(({ zone, names }) => `${zone} ${names.join(' ')}`).join(', ')
      const all = advice.zones.flatMap(({ names }) => names).length
      const here = advice.zones.find(({ zone }) => zone === advice.zone)?.names.length ?? 0
      return {
        text: `If zone ${advice.zone} fails, you can't change the swarm: ${here} of ${all} managers are there`,
        jsonText: `Losing zone ${advice.zone} loses the quorum: ${zones}`,
      }
    }
    default:
      return assertNever(advice)
  }
}

/** `: promote w1`, the same change that the doctor suggests. */
function formatManagerChange(change: ManagerChange | null): string {
  if (change?.kind !== 'promote' && change?.kind !== 'demote') return ''
  const [first, ...others] = change.nodes
  return first === undefined
    ? ''
    : `: ${change.kind} ${others.length === 0 ? first.name : `${others.length + 1} of them`}`
}

function findNodeProblems(entry: ClusterNode, { snapshot }: ClusterParts): readonly FoundProblem[] {
  const { node, name, running } = entry
  const isUnreachable = node.manager !== null && node.manager.reachability !== 'reachable'
  const message = node.stateMessage && `: ${node.stateMessage}`
  if (node.state === 'down' && entry.isSelf) {
    const { listed, own } = findEngineAddresses(entry, snapshot)
    const cause = listed === own || own === '' ? message : `: its address has probably changed from ${listed} to ${own}`
    return [{ severity: 'degraded', text: `${name} answers, but the swarm lists it as Down${cause}` }]
  }
  if (node.state === 'down') {
    return [{ severity: 'degraded', text: `${name} is down${isUnreachable ? ' and unreachable' : ''}${message}` }]
  }

  const problems: FoundProblem[] = []
  if (isUnreachable) problems.push({ severity: 'degraded', text: `Manager ${name} is unreachable` })
  if (node.state !== 'ready') problems.push({ severity: 'advice', text: `${name} is ${node.state}${message}` })
  if (node.role === 'manager' && node.manager === null) {
    problems.push({
      severity: 'advice',
      text: `${name} should be a manager but has not joined the others`,
      jsonText: `${name} should be a manager and is no member of the raft`,
    })
  }
  if (node.availability === 'drain' && running > 0) {
    problems.push({ severity: 'advice', text: `${name} is drained and still runs ${formatCount(running, 'task')}` })
  }
  return problems
}

function findServiceProblems(entry: ClusterService, cluster: ClusterParts): readonly FoundProblem[] {
  const { service } = entry
  const problems: FoundProblem[] = [...findShortage(entry, cluster)]
  if (service.update?.state === 'paused' || service.update?.state === 'rollback_paused') {
    const subject = service.update.state === 'paused' ? 'The update' : 'The rollback'
    const formatPaused = (message: string) => `${subject} of ${service.name} is paused${message && `: ${message}`}`
    problems.push({
      severity: 'degraded',
      text: formatPaused(explainStoppedUpdate(entry, cluster)),
      jsonText: formatPaused(service.update.message),
    })
  }
  const stalled = findStalledUpdate(entry, cluster)
  if (stalled !== null) {
    const { name } = service
    const [text, jsonText] = [
      formatStalledUpdate(name, stalled, cluster.snapshot.takenAt),
      formatStalledUpdate(name, stalled),
    ]
    problems.push({ severity: findStalledUpdateSeverity(stalled), text, jsonText })
  }
  return problems
}

/** A job is not below its target while all its tasks are starting, although one of them may be stuck. */
function findShortage(entry: ClusterService, cluster: ClusterParts): readonly FoundProblem[] {
  const { service, slots, isBelowTarget } = entry
  if (!isBelowTarget && !isJob(service)) return []
  const [stuck] = findStuckSlots(entry, cluster.snapshot.takenAt)
  const stuckCause = stuck === undefined ? '' : formatStuckTask(stuck, cluster)
  if (!isBelowTarget) return stuck === undefined ? [] : [createShortage(entry, stuckCause)]
  return [createShortage(entry, stuckCause || formatShortageCause(slots, cluster), formatJsonCause(slots, cluster))]
}

/** If all tasks are replaced, the service is fine and only the state of its update is out of date. */
export const findStalledUpdateSeverity = ({ renewed, total }: StalledUpdate): 'degraded' | 'advice' =>
  renewed < total ? 'degraded' : 'advice'

/**
 * `The update of web has made no progress for 3 days: 1 of 4 tasks replaced`. Without `now`, the duration is left out,
 * so that the text stays the same.
 */
export function formatStalledUpdate(
  name: string,
  { isRollback, since, renewed, total, cause }: StalledUpdate,
  now: number | null = null,
): string {
  const duration = now === null ? '' : ` for ${formatDockerDuration(now - since)}`
  const progress = `${renewed} of ${formatCount(total, 'task')} replaced`
  return `The ${isRollback ? 'rollback' : 'update'} of ${name} has made no progress${duration}: ${progress}${cause && `; ${cause}`}`
}

function createShortage({ service, running, desired }: ClusterService, cause: string, jsonCause = cause): FoundProblem {
  const { name } = service
  const jsonSuffix = jsonCause && `: ${jsonCause}`
  if (isJob(service)) {
    return {
      severity: 'degraded',
      text: formatStuckJob(name, cause),
      jsonText: `Job ${name} does not get on${jsonSuffix}`,
    }
  }
  const text = formatBelowTarget(name, { running, desired, cause })
  return running === 0
    ? { severity: 'critical', text, jsonText: `${name} has nothing running, ${desired} wanted${jsonSuffix}` }
    : { severity: 'degraded', text, jsonText: `${name} runs ${running} of ${desired}${jsonSuffix}` }
}

export const formatStuckJob = (name: string, cause: string): string => `Job ${name} is stuck${cause && `: ${cause}`}`

type BelowTarget = { readonly running: number; readonly desired: number; readonly cause: string }

/** `web: 2 of 3 running; m3 is down`. */
export const formatBelowTarget = (name: string, { running, desired, cause }: BelowTarget): string =>
  `${name}: ${running} of ${desired} running${cause && `; ${cause}`}`

/** `agent.w1 is still Assigned: w1 has not accepted it`. */
const formatStuckTask = (
  { name, downReason }: Pick<StuckSlot, 'name' | 'downReason'>,
  cluster: Pick<Cluster, 'nodeById'>,
): string =>
  `${name} is still ${capitalise(downReason.state)}${formatStartupState(downReason.state, formatNodeName(downReason.nodeId, cluster))}`

/**
 * Formats the first known cause: `m3 is down`. Durations are left out, so that the text stays the same while nothing
 * changes. A startup state is a cause only if it lasts longer than usual and no other slot has an error.
 */
export function formatShortageCause(
  slots: readonly Slot[],
  cluster: Pick<ComparableCluster, 'nodeById' | 'snapshot'>,
): string {
  const now = cluster.snapshot.takenAt
  const waiting: string[] = []
  for (const slot of slots) {
    const reason = findCurrentDownReason(slot, now)
    const cause = reason === null ? '' : formatCause(slot.name, reason, cluster)
    if (cause === '') continue
    if (reason?.kind !== 'under-way' && reason?.kind !== 'waiting-to-start') return cause
    waiting.push(cause)
  }
  return waiting[0] ?? ''
}

function formatCause(
  name: string,
  reason: DownReason,
  cluster: Pick<ComparableCluster, 'nodeById' | 'snapshot'>,
): string {
  const isSlow = 'since' in reason && cluster.snapshot.takenAt - reason.since >= SLOW_STARTUP_MS
  switch (reason.kind) {
    case 'pending':
      return reason.error || (isSlow ? 'no node has been chosen yet' : '')
    case 'under-way':
      return isSlow ? formatStuckTask({ name, downReason: reason }, cluster) : ''
    case 'waiting-to-start':
      return isSlow
        ? `${name} waits to start on ${formatNodeName(reason.nodeId, cluster)}: restart delay, or the old task is still stopping`
        : ''
    case 'on-down-node':
      return `${formatNodeName(reason.nodeId, cluster)} is ${cluster.nodeById.has(reason.nodeId) ? 'down' : 'no longer in the swarm'}`
    case 'failing':
      return formatFailure(reason)
    case 'ended':
      if (!isSlow) return formatFailure(reason)
      return `${name} is not restarted: ${[capitalise(reason.state), formatFailure(reason)].filter(Boolean).join(', ')}`
    case 'no-task':
      return ''
    default:
      return assertNever(reason)
  }
}

const formatFailure = ({ error, exitCode }: { readonly error: string; readonly exitCode: number | null }): string =>
  error === '' && exitCode === null ? '' : formatFailureReason({ error, exitCode })

/** The cause in the wording of `problems` in `status --json`, which never changes. */
function formatJsonCause(slots: readonly Slot[], cluster: Pick<Cluster, 'nodeById'>): string {
  for (const { downReason } of slots) {
    if (downReason === null) continue
    if (downReason.kind === 'on-down-node') return `${formatNodeName(downReason.nodeId, cluster)} is down`
    if ('error' in downReason && downReason.error !== '') return downReason.error
  }
  return ''
}
