import { assertNever } from '../../basics/assert-never.ts'
import { formatShortDuration, SHORT_DURATION_WIDTH } from '../../basics/durations.ts'
import { memoize, memoizeLast } from '../../basics/memoize.ts'
import { formatList } from '../../basics/name-lists.ts'
import { capitalise, compareTexts, formatCount } from '../../basics/text.ts'
import { MINUTE_MS } from '../../basics/time-units.ts'
import type { Labels } from '../api/field.ts'
import { isCompletionTimeUnknown } from '../life/node-times.ts'
import { findStopBegin } from '../life/task-times.ts'
import { maskSetting } from '../masking/mask-text.ts'
import { removeDigest, repositoryOf } from '../rules/images.ts'
import type { TaskActivity } from '../rules/task-activity.ts'
import type { Node } from '../snapshot/node.ts'
import { isJob, type Port, type Service, type ServiceUpdateStatus } from '../snapshot/service.ts'
import type { Task } from '../snapshot/task.ts'
import type { ClusterNode, ClusterService, IdleReason, NodeIndex, Quorum } from './cluster.ts'
import { findMember } from './managers/quorum.ts'
import { endsByItself } from './service-kind.ts'
import { findActivity, isDraining } from './slots/find-activity.ts'

/**
 * The MANAGER STATUS column: `Leader`, `Reachable` or `Unreachable`. Empty for a node outside raft. Docker's word would
 * mislead for an old entry, and for the leader of an old reading: `quorum.leader` is `null` then.
 */
export function formatManagerStatus({ id, manager }: Node, quorum: Quorum): string {
  if (manager === null) return ''
  if (manager.isLeader) return quorum.leader === null ? 'Was leader' : 'Leader'
  return findMember(quorum, id)?.successor ? 'No vote' : capitalise(manager.reachability)
}

/** `linux/x86_64`. Empty until the node has reported its platform. */
export const formatPlatform = ({ platform }: Node): string =>
  [platform.os, platform.architecture].filter(Boolean).join('/')

/** The tasks of a node: `3`, `0 (2 stopping)`, or `?` if the node does not report them. */
export const formatRunningTasks = ({ running, stopping, unknown }: ClusterNode): string =>
  unknown > 0 ? '?' : `${running}${stopping === 0 ? '' : ` (${stopping} stopping)`}`

/** The AVAILABILITY column, with a word of its own for a drain that has not finished. */
export const formatAvailability = (entry: ClusterNode): string =>
  isDraining(entry) ? 'Draining' : capitalise(entry.node.availability)

/** The MODE column: `replicated`, `global`, `replicated job` or `global job`. */
export const formatServiceMode = ({ mode }: Service): string => mode.kind.replace('-', ' ')

/**
 * The REPLICAS column: running and desired slots. `now`: by the swarm's clock.
 * Source: docker/cli cli/command/service/formatter.go (Replicas).
 */
export function formatReplicas(entry: ClusterService, now: number): string {
  const { maxReplicasPerNode } = entry.service
  const completed = formatCompletions(entry)
  if (completed !== null) return `${formatRatio(entry)} (${completed} completed)`
  const idle = findServiceIdleReason(entry)
  if (idle !== null) return `${formatRatio(entry)} (${formatIdleReason(idle, now)})`
  return maxReplicasPerNode > 0 ? `${formatRatio(entry)} (max ${maxReplicasPerNode} per node)` : formatRatio(entry)
}

/** The next run or the last completion of a service that is not a job; `null` unless all its slots are idle. */
export const findServiceIdleReason = memoize(({ kind, slots }: ClusterService): IdleReason | null => {
  if (!endsByItself(kind) || slots.some(slot => slot.isRunning || slot.downReason !== null)) return null
  const reasons = slots.flatMap(({ idleReason }) => idleReason ?? []).toSorted((one, other) => one.at - other.at)
  return reasons.find(reason => reason.kind === 'next-run') ?? reasons.at(-1) ?? null
})

/** `completed 2 h ago`, `next run in 40 min`; if those are longer than `width`, `done 2 h ago`, `in 40 min`. */
export function formatIdleReason(reason: IdleReason, now: number, width = Number.POSITIVE_INFINITY): string {
  const texts = listIdleTexts(reason, now)
  return texts.find(text => text.length <= width) ?? texts.at(-1) ?? ''
}

function listIdleTexts({ kind, at, isEndUnknown }: IdleReason, now: number): readonly string[] {
  if (kind === 'next-run') {
    const left = `in ${formatShortDuration(at - now)}`
    return at <= now ? ['run is due'] : [`next run ${left}`, `next ${left}`, left]
  }
  const age = formatAge(at, now)
  return isEndUnknown
    ? [`completed, began ${age}`, `began ${age}`, 'completed']
    : [`completed ${age}`, `done ${age}`, 'completed']
}

/** A job desires the tasks that may run at once. */
export const formatRatio = ({ service, running, desired, dockerCounts }: ClusterService): string =>
  `${running}/${isJob(service) ? dockerCounts.desired : desired}`

/** REPLICAS as in `docker service ls`, which also counts stopping tasks. */
export const formatDockerRatio = ({ dockerCounts }: ClusterService): string =>
  `${dockerCounts.running}/${dockerCounts.desired}`

/** The completions of a job; `null` for other services. The desired count of a global job excludes completed tasks. */
export function formatCompletions({ service, dockerCounts }: ClusterService): string | null {
  switch (service.mode.kind) {
    case 'replicated-job':
      return `${dockerCounts.completed}/${service.mode.totalCompletions}`
    case 'global-job':
      return `${dockerCounts.completed}/${dockerCounts.desired + dockerCounts.completed}`
    case 'replicated':
    case 'global':
      return null
    default:
      return assertNever(service.mode)
  }
}

/** The IMAGE column, without the digest. */
export const formatImage = (image: string): string => removeDigest(image)

/** Without its registry and path too: `api:1.9`. */
export const formatShortImage = (image: string): string => formatImage(image).replace(/^.*\//, '')

/** With 12 digits of its digest: `registry:5000/team/api:1.9@41e449dda835`. */
export const formatPinnedImage = (image: string): string => image.replace(/@\w+:(\w{12})\w*$/, '@$1')

/** Keeps the start of the digest only if nothing else tells the image from `other`. */
export const formatImageBeside = (image: string, other: string): string =>
  formatImage(image) === formatImage(other) ? formatPinnedImage(image) : formatImage(image)

/** `api 1.5.0 → 1.6.0`. */
export function formatImageChange(from: string, to: string): string {
  const difference = formatImageDifference(from, to)
  return repositoryOf(from) === repositoryOf(to) ? `${formatShortImage(repositoryOf(to))} ${difference}` : difference
}

/** Only the parts that differ: `1.5.0 → 1.6.0`, `latest@41e449dda835 → latest@efd3ecf434a5`, `api:1 → web:1`. */
export function formatImageDifference(from: string, to: string): string {
  const repository = repositoryOf(from)
  if (repository !== repositoryOf(to)) return `${formatImage(from)} → ${formatImage(to)}`
  const formatVersion = (image: string): string => {
    const needsDigest = formatImage(from) === formatImage(to) || formatImage(image) === repository
    const shown = needsDigest ? formatPinnedImage(image) : formatImage(image)
    return shown.slice(repository.length + 1) || 'latest'
  }
  const versions = [from, to].map(formatVersion)
  // Many tags are the hash of a commit.
  const short = versions.map(version => version.replace(/\b([\da-f]{12})[\da-f]{28}\b/, '$1'))
  return (short[0] === short[1] ? versions : short).join(' → ')
}

/**
 * The CURRENT STATE column: `Running 3 min`. Seconds are counted only in the first minute, because each change costs a
 * frame. A run whose end is unknown has its age as a limit: `Complete ≤3 h`. `now`: by the swarm's clock.
 */
export function formatTaskState(task: Task, activity: TaskActivity, now: number, nodes: NodeIndex | undefined): string {
  if (activity === 'unknown') return 'Unknown'
  const isEndUnknown = isCompletionTimeUnknown(task, nodes?.nodeById.get(task.nodeId)?.node)
  const since = activity === 'stopping' ? findStopBegin(task) : task.stateAt
  const ageMs = now - (isEndUnknown ? task.createdAt : since)
  const age = Math.floor(ageMs / MINUTE_MS) === 1 ? '1 min' : formatShortDuration(ageMs)
  return `${capitalise(nameTaskState(task, activity))} ${isEndUnknown ? '≤' : ''}${age}`
}

/** Docker's word, unless it would mislead. */
export const nameTaskState = ({ state }: Task, activity: TaskActivity): string =>
  activity === 'stopping' || activity === 'unknown' ? activity : state

/** Fits every state at every age. */
export const TASK_STATE_WIDTH = 'Preparing '.length + SHORT_DURATION_WIDTH

/** The CREATED and UPDATED columns: `3 h ago`. Empty if the time is unknown. `at` and `now`: by the swarm's clock. */
export const formatAge = (at: number, now: number): string => (at === 0 ? '' : `${formatShortDuration(now - at)} ago`)

/** For a text that stays on the screen. Seconds would redraw it in each frame. */
export function formatAgeInMinutes(at: number, now: number): string {
  if (now - at >= 2 * MINUTE_MS) return formatAge(at, now)
  return now - at < MINUTE_MS ? '<1 min ago' : '1 min ago'
}

export const AGE_WIDTH = SHORT_DURATION_WIDTH + ' ago'.length

/**
 * The PORTS column of a service or a task, with adjacent ports merged into ranges. Unlike the docker CLI, it has the
 * host ports of a service too.
 * Source: docker/cli cli/command/service/formatter.go (Ports).
 */
export const formatPorts = (owner: Service | Task): string => findPortRanges(owner).map(formatPortRange).join(', ')

/** Without ranges, so that a filter finds each number. */
export const formatEachPort = ({ ports }: Service | Task): string =>
  ports.map(port => formatPortRange(toPortRange(port))).join(', ')

/** Only the published side: `:80 :443 :53/udp host:8081`. */
export const formatPublishedPorts = (service: Service): string =>
  findPortRanges(service)
    .map(
      ({ published, lastPublished, protocol, mode }) =>
        `${mode === 'host' ? 'host' : ''}:${formatRange(published, lastPublished)}${protocol === 'tcp' ? '' : `/${protocol}`}`,
    )
    .join(' ')

function findPortRanges({ ports }: Service | Task): readonly PortRange[] {
  const published = ports
    .filter(port => port.published > 0 || port.mode === 'host')
    .toSorted((a, b) => compareTexts(a.protocol, b.protocol) || a.published - b.published)
  const ranges: PortRange[] = []
  for (const port of published) {
    const last = ranges.at(-1)
    if (last !== undefined && extendsRange(last, port)) {
      ranges[ranges.length - 1] = { ...last, lastPublished: port.published, lastTarget: port.target }
    } else {
      ranges.push(toPortRange(port))
    }
  }
  return ranges
}

type PortRange = Port & { readonly lastPublished: number; readonly lastTarget: number }

const toPortRange = (port: Port): PortRange => ({ ...port, lastPublished: port.published, lastTarget: port.target })

function extendsRange(range: PortRange, port: Port): boolean {
  const isTargetRange = range.lastTarget !== range.target
  const targetStep = port.target - range.lastTarget
  const isNeighbour = port.published - range.lastPublished <= 1 && (targetStep === 0 || targetStep === 1)
  const isSameKind = port.protocol === range.protocol && port.mode === range.mode
  return isSameKind && isNeighbour && !(isTargetRange && targetStep <= 0)
}

function formatPortRange(range: PortRange): string {
  const published = formatRange(range.published, range.lastPublished)
  return `${range.mode === 'host' ? 'host' : '*'}:${published}->${formatRange(range.target, range.lastTarget)}/${range.protocol}`
}

/** The engine of each node chooses a host port that is 0. */
const formatRange = (first: number, last: number): string => (first === last ? `${first || 'any'}` : `${first}-${last}`)

/** `zone=a rack=7 ssd`. Secret values are masked. */
export const formatLabels = (labels: Labels): string =>
  Object.entries(labels)
    .map(([key, value]) => (value === '' ? key : `${key}=${maskSetting(key, value)}`))
    .join(' ')

/** Without the labels that `docker stack deploy` adds, which repeat the stack and the image. */
export const formatOwnLabels = (labels: Labels): string =>
  formatLabels(Object.fromEntries(Object.entries(labels).filter(([key]) => !key.startsWith('com.docker.stack.'))))

/** The UPDATE column, in one or two words. */
export function formatUpdateState(update: Pick<ServiceUpdateStatus, 'state'>): string {
  switch (update.state) {
    case 'updating':
    case 'paused':
    case 'completed':
      return update.state
    case 'rollback_started':
      return 'rolling back'
    case 'rollback_paused':
      return 'rollback paused'
    case 'rollback_completed':
      return 'rolled back'
    default:
      return assertNever(update.state)
  }
}

/**
 * Tasks of removed nodes that still have the state `running`. Engines from before 2019 did not end the tasks of a node
 * that was removed, and newer engines do not end them later.
 * Source: moby/swarmkit manager/controlapi/node.go (orphanNodeTasks)
 */
export const findTasksOfRemovedNodes = ({ service, slots }: ClusterService, { nodeById }: NodeIndex): readonly Task[] =>
  slots.flatMap(({ tasks }) =>
    tasks.filter(
      ({ state, nodeId, jobIteration }) =>
        state === 'running' && !nodeById.has(nodeId) && (!isJob(service) || jobIteration === service.jobIteration),
    ),
  )

/**
 * Explains why `docker service ls` shows other numbers: `docker counts 2/1: 1 task on w1, which is down`. The engine
 * counts every task with the state `running`, even on a node that is down or removed. `''` for jobs, and if the numbers
 * are the same.
 */
export const explainDockerCounts = memoizeLast((entry: ClusterService, nodes: NodeIndex): string => {
  const { service, dockerCounts, running, desired } = entry
  if (isJob(service) || (dockerCounts.running === running && dockerCounts.desired === desired)) return ''
  const tasks = entry.slots.flatMap(slot => slot.tasks).filter(({ state }) => state === 'running')
  const absent = tasks.flatMap(({ nodeId }) => nodes.nodeById.get(nodeId) ?? []).filter(({ isAbsent }) => isAbsent)
  const removed = findTasksOfRemovedNodes(entry, nodes).length
  const stopping = tasks.filter(task => findActivity(task, nodes) === 'stopping').length
  const reasons = [
    ...(removed === 0 ? [] : [`${formatCount(removed, 'task')} of a removed node`]),
    ...[...Map.groupBy(absent, ({ node }) => node.state === 'down').values()].map(formatAbsentTasks),
    ...(stopping === 0 ? [] : [`${formatCount(stopping, 'task')} stopping`]),
  ]
  const reason = reasons.length === 0 ? '' : `: ${reasons.join('; ')}`
  return `docker counts ${formatDockerRatio(entry)}${reason}`
})

/** `3 tasks on pi1 and pi2, which are down`. `nodes`: the node of each task. All are down, or none is. */
function formatAbsentTasks(nodes: readonly ClusterNode[]): string {
  const names = [...new Set(nodes.map(({ name }) => name))]
  const [one, many] = nodes[0]?.node.state === 'down' ? ['is down', 'are down'] : ['does not report', 'do not report']
  return `${formatCount(nodes.length, 'task')} on ${formatList(names)}, which ${names.length === 1 ? one : many}`
}
