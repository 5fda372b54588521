import { formatCores, formatMemory, formatPercent } from '../../../basics/amounts.ts'
import { formatShortDuration } from '../../../basics/durations.ts'
import { memoizeLast } from '../../../basics/memoize.ts'
import { capitalise, formatCount } from '../../../basics/text.ts'
import { SECOND_MS } from '../../../basics/time-units.ts'
import { formatLock, readLock } from '../../../operations/maintenance/lock.ts'
import { explainEngineState } from '../../../operations/remedies/remedies-for-nodes.ts'
import { memoizeUntilChanged } from '../../../swarm/cluster/build-cluster.ts'
import type { Cluster, ClusterNode, ClusterService } from '../../../swarm/cluster/cluster.ts'
import { formatAge, formatPlatform, nameTaskState } from '../../../swarm/cluster/docker-format.ts'
import { findActivity, formatBusyTasks, isDraining } from '../../../swarm/cluster/slots/find-activity.ts'
import { maskSetting } from '../../../swarm/masking/mask-text.ts'
import type { NodeHealth } from '../../../swarm/nodes/health.ts'
import { lacksAccess, type NodeProblem } from '../../../swarm/nodes/node-problem.ts'
import {
  findUsed,
  formatUsedShare,
  isLowerBound,
  measureUsedShare,
  type NodeUsage,
  sumUsage,
  type Usage,
} from '../../../swarm/nodes/usage.ts'
import { parseConstraints } from '../../../swarm/rules/constraints.ts'
import { countResourcesOfKind } from '../../../swarm/rules/generic-resources.ts'
import { decideActivity } from '../../../swarm/rules/task-activity.ts'
import { holdsResources } from '../../../swarm/rules/task-states.ts'
import { readNodeDetails } from '../../../swarm/snapshot/node.ts'
import type { Task } from '../../../swarm/snapshot/task.ts'
import { span } from '../../../text/row.ts'
import {
  CPU_LOOK,
  DANGER,
  GOOD,
  type Look,
  levelLook,
  MEMORY_LOOK,
  PLAIN,
  QUIET,
  STRONG,
  WARNING,
} from '../../../text/theme/theme.ts'
import { type Fact, type FactPart, fact, factList, heading, meter } from '../../components/facts/fact.ts'
import { displayNow, swarmNow } from '../../state/clock.ts'
import type { KeyBinding } from '../../state/key-bindings.ts'
import { isStale } from '../../state/last-known.ts'
import { adviseOnNode, findAllHealth, findNodeProblem, findNodeUsage, isMeasuring } from '../../state/node-reports.ts'
import type { NodeStatusTimes, Resource, StatusTimes } from '../../state/observations.ts'
import { findResource } from '../../state/resource.ts'
import { screenOf } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import { describeRole } from '../nodes/manager-status.ts'
import { labelFacts } from '../panels/labels.ts'
import { findShownNodeId } from '../shown-service.ts'
import { healthFacts, memoryCgroupFacts } from './health-facts.ts'
import { measureNodeStateAgeMs } from './node-state-age.ts'

/** The page about a node: status, tasks, health, resources, labels and machine. */
export function nodeFacts(state: State): readonly Fact[] {
  const nodeId = findShownNodeId(state) ?? ''
  const cluster = state.swarm.reading?.cluster
  const entry = cluster?.nodeById.get(nodeId)
  if (cluster === undefined || entry === undefined) return []
  const facts = factsOf(
    entry,
    cluster,
    state.swarm.statusTimes.nodes[nodeId],
    roundToSeconds(measureNodeStateAgeMs(state, nodeId) ?? 0),
    state.swarm.statusTimes.leader,
    roundToSeconds(displayNow(state)),
    roundToSeconds(swarmNow(state)),
    findResource(state, { kind: 'node', id: nodeId }),
    findNodeUsage(state, nodeId),
    findAllHealth(state).get(nodeId),
    findNodeProblem(state, nodeId, 'health'),
    isMeasuring(state),
    state.settings.bindings,
    state.past === null,
  )
  return addRole(state, entry, markLastKnown(state, facts))
}

/** The role is not cached, because it also depends on the connection. */
const addRole = (state: State, { node }: ClusterNode, facts: readonly Fact[]): readonly Fact[] =>
  facts.map(line => (line.id === 'role' ? { ...line, parts: [...describeRole(state, node), ...line.parts] } : line))

const markLastKnown = (state: State, facts: readonly Fact[]): readonly Fact[] =>
  isStale(state)
    ? facts.map(line => (line.id === 'tasks' ? { ...line, parts: [span('last known: ', QUIET), ...line.parts] } : line))
    : facts

/**
 * The facts that need no further request, without the ages that count seconds: each would cost a frame. `listed`: the
 * columns of a table of nodes on the same screen, whose facts are left out.
 */
export function briefNodeFacts(
  state: State,
  entry: ClusterNode,
  cluster: Cluster,
  listed: readonly string[],
): readonly Fact[] {
  const health = findAllHealth(state).get(entry.node.id)
  const repeated = listRepeatedFacts(entry, listed)
  return [
    ...addRole(state, entry, statusFacts(entry, undefined, 0, null, 0)),
    ...markLastKnown(state, taskFacts(entry, cluster)),
    ...engineFacts(entry),
    ...(health === undefined ? [] : healthFacts(entry, health, null, state.past === null)),
    ...resourceFacts(entry, findNodeUsage(state, entry.node.id), listed.length === 0 ? 'share' : 'amount'),
    ...memoryCgroupFacts(entry, cluster, health),
    ...labelFacts('Labels', entry.node.labels),
  ].filter(({ id }) => !repeated.includes(id))
}

/** The facts that say no more than these columns. */
function listRepeatedFacts({ node }: ClusterNode, columns: readonly string[]): readonly string[] {
  const byColumn: Readonly<Record<string, string | null>> = {
    status: node.stateMessage === '' ? 'state' : null,
    avail: node.availability === 'active' ? 'availability' : null,
    manager: 'role',
    engine: 'engine',
    address: 'address',
    platform: 'platform',
  }
  return columns.flatMap(name => byColumn[name] ?? [])
}

/** The page shows ages in seconds, so the cached facts are valid for a whole second. */
const roundToSeconds = (ms: number): number => Math.floor(ms / SECOND_MS) * SECOND_MS

const factsOf = memoizeLast(
  (
    entry: ClusterNode,
    cluster: Cluster,
    statusTimes: NodeStatusTimes | undefined,
    stateAgeMs: number,
    leader: StatusTimes['leader'],
    displayTime: number,
    now: number,
    resource: Resource | null,
    usage: NodeUsage | null,
    health: NodeHealth | undefined,
    problem: NodeProblem | null,
    isHealthRequested: boolean,
    bindings: readonly KeyBinding[],
    isLive: boolean,
  ): readonly Fact[] => [
    ...statusFacts(entry, statusTimes, stateAgeMs, leader, displayTime),
    ...engineStateFact(entry, cluster),
    ...taskFacts(entry, cluster),
    ...(problem !== null && lacksAccess(problem) && !isHealthRequested
      ? []
      : healthFacts(entry, health, problem && adviseOnNode(bindings, entry.name, problem), isLive)),
    ...resourceFacts(entry, usage, 'free'),
    ...memoryCgroupFacts(entry, cluster, health),
    ...labelFacts('Labels', entry.node.labels),
    heading('Machine'),
    ...engineFacts(entry),
    ...pluginFacts(resource),
    ...ageFacts(entry, now),
  ],
)

function statusFacts(
  entry: ClusterNode,
  statusTimes: NodeStatusTimes | undefined,
  stateAgeMs: number,
  leader: StatusTimes['leader'],
  now: number,
): readonly Fact[] {
  const { node } = entry
  const agePiece = (at: number | undefined) =>
    span(at === undefined ? '' : `  for at least ${formatShortDuration(now - at)}`, QUIET)
  const isLeader = node.manager?.isLeader === true && leader?.nodeId === node.id
  return [
    fact(
      'state',
      span(capitalise(node.state), node.state === 'ready' ? GOOD : node.state === 'down' ? DANGER : WARNING),
      span(node.stateMessage === '' ? '' : `: ${node.stateMessage}`),
      agePiece(statusTimes === undefined ? undefined : now - stateAgeMs),
    ),
    fact(
      'availability',
      span(
        isDraining(entry) ? `Draining, ${formatBusyTasks(entry)}` : AVAILABILITY_TEXTS[node.availability],
        node.availability === 'active' ? PLAIN : WARNING,
      ),
      agePiece(statusTimes?.availabilitySince),
    ),
    ...(node.availability === 'drain' && !isDraining(entry) ? [remainingTasksFact(entry)] : []),
    ...lockFacts(entry),
    fact('role', node.manager === null ? span('') : agePiece(isLeader ? leader.since : statusTimes?.reachabilitySince)),
    ...raftFacts(entry),
    ...(node.hostname === entry.name ? [] : [fact('hostname', span(node.hostname || 'unknown'))]),
    fact('address', span(node.address || 'unknown'), span(entry.isSelf ? '  swarmtop is connected to it' : '', QUIET)),
    { ...fact('ID', span(node.id)), copies: node.id },
  ]
}

function engineStateFact({ isSelf }: ClusterNode, cluster: Cluster): readonly Fact[] {
  const text = isSelf ? explainEngineState(cluster) : null
  return text === null ? [] : [fact('engine state', span(text, WARNING))]
}

/** Any client can write this label, so the text is untrusted. */
function lockFacts({ node }: ClusterNode): readonly Fact[] {
  const lock = readLock(node)
  return lock === null ? [] : [fact('maintenance', span(formatLock(lock), WARNING))]
}

const AVAILABILITY_TEXTS = {
  active: 'Active',
  pause: 'Paused: keeps its tasks, gets no new ones',
  drain: 'Drained',
} as const

/** Swarm moves a task that waits for its restart delay only when the delay is over. */
function remainingTasksFact({ tasks, isAbsent }: ClusterNode): Fact {
  const { length } = tasks.filter(task => decideActivity(task, isAbsent) !== 'ended')
  if (length === 0) return fact('drained', span('no tasks left', GOOD))
  const count = formatCount(length, 'task')
  return fact(
    'drained',
    isAbsent ? span(`${count} in an unknown state`) : span(`nothing runs; ${count} to be moved later`, GOOD),
  )
}

function raftFacts({ node: { manager, role } }: ClusterNode): readonly Fact[] {
  if (manager !== null) return [fact('raft address', span(manager.address))]
  return role === 'manager' ? [fact('manager', span('not a raft member yet, or no longer', WARNING))] : []
}

function taskFacts({ tasks, node }: ClusterNode, cluster: Cluster): readonly Fact[] {
  const stateOf = (task: Task) => nameTaskState(task, findActivity(task, cluster))
  const counts = [...Map.groupBy(tasks, stateOf)].map(([state, group]) => `${group.length} ${state}`)
  const pins = pinnedServices(cluster).get(node.id) ?? []
  return [
    fact('tasks', span(counts.length === 0 ? 'none' : counts.join(', '))),
    ...factList(
      'pinned here',
      pins.map(({ service, constraint }) => ({
        name: `${service.service.id} ${constraint}`,
        parts: [span(service.service.name, STRONG), span(`  ${constraint}`, QUIET)],
        opens: screenOf({ kind: 'service', id: service.service.id }),
      })),
    ),
  ]
}

type PinnedService = { readonly service: ClusterService; readonly constraint: string }

/** Services with a constraint on the ID or hostname of one node. They cannot run anywhere else. */
const pinnedServices = memoizeUntilChanged((cluster): ReadonlyMap<string, readonly PinnedService[]> => {
  const pins = cluster.services.flatMap(service =>
    nodeConstraints(service).flatMap(({ key, value }) =>
      cluster.nodes
        .filter(({ node }) => (key === 'node.id' ? node.id : node.hostname).toLowerCase() === value.toLowerCase())
        .map(({ node }) => ({ nodeId: node.id, service, constraint: `${key}==${value}` })),
    ),
  )
  return Map.groupBy(pins, ({ nodeId }) => nodeId)
})

function nodeConstraints({ service }: ClusterService) {
  const parsed = parseConstraints(service.constraints)
  if (!parsed.ok) return []
  return parsed.constraints
    .map(({ key, ...rest }) => ({ ...rest, key: key.toLowerCase() }))
    .filter(({ key, operator }) => operator === '==' && (key === 'node.id' || key === 'node.hostname'))
}

/** `amount`: only `1 of 4`. `share`: with a meter and a percentage. `free`: with those, and `3 free`. */
type ResourceDetail = 'amount' | 'share' | 'free'

function resourceFacts(entry: ClusterNode, usage: NodeUsage | null, detail: ResourceDetail): readonly Fact[] {
  const { capacity, genericResources } = entry.node
  const hasOnlyTasks = usage !== null && isLowerBound(usage)
  const percentWidth = (hasOnlyTasks ? '≥ 99%' : '100%').length
  const drawShare = (bar: FactPart, percent: string, look: Look): readonly FactPart[] =>
    detail === 'amount' ? [] : [bar, span(`${percent.padStart(percentWidth)}  `, look)]

  function reservedFact(label: string, reserved: number, total: number, format: (amount: number) => string): Fact {
    if (total === 0) return fact(label, span(`${format(reserved)}, total unknown`))
    const share = reserved / total
    const isTight = share > 0.9
    const rest = span(`  ${format(Math.abs(total - reserved))} ${reserved > total ? 'over' : 'free'}`, STRONG)
    return fact(
      label,
      ...drawShare(meter(share, isTight ? WARNING : QUIET), formatPercent(share), isTight ? WARNING : PLAIN),
      span(`${format(reserved)} of ${format(total)}`),
      ...(detail === 'free' ? [rest] : []),
    )
  }

  function usedFacts(
    label: string,
    name: keyof Usage,
    format: (amount: number) => string,
    look: Look,
  ): readonly Fact[] {
    if (usage === null) return []
    const [amount, used] = [findUsed(usage)[name], measureUsedShare(usage, name)]
    if (amount === null) return [fact(label, span('not reported', QUIET))]
    const text = `${hasOnlyTasks ? '≥ ' : ''}${format(amount)}`
    if (used === null) return [fact(label, span(text))]
    const bar = { ...meter(used.share, levelLook(used.share, look)), hasGradient: true }
    return [
      fact(
        label,
        ...drawShare(bar, formatUsedShare(used), PLAIN),
        span(`${text} of ${format(capacity[name])}`),
        span(detail === 'free' ? formatTaskShare(usage, name) : '', QUIET),
      ),
    ]
  }

  const generic = entry.tasks.flatMap(task => (holdsResources(task.state) ? task.genericReservations : []))
  return [
    heading('Resources'),
    reservedFact('CPU reserved', entry.reserved.nanoCpus, capacity.nanoCpus, formatCores),
    ...usedFacts('CPU used', 'nanoCpus', formatCores, CPU_LOOK),
    reservedFact('memory reserved', entry.reserved.memoryBytes, capacity.memoryBytes, formatMemory),
    ...usedFacts('memory used', 'memoryBytes', formatMemory, MEMORY_LOOK),
    ...[...new Set(genericResources.map(({ kind }) => kind))].map(kind =>
      reservedFact(
        `${kind} reserved`,
        countResourcesOfKind(generic, kind),
        countResourcesOfKind(genericResources, kind),
        String,
      ),
    ),
  ]
}

/** The part of the capacity that the tasks use. */
function formatTaskShare(usage: NodeUsage, name: keyof Usage): string {
  if (isLowerBound(usage)) return '  only tasks'
  const used = sumUsage(usage)[name]
  return used === null ? '' : `  tasks ${formatPercent(used / usage.capacity[name])}`
}

const detailsOf = (resource: Resource | null) =>
  resource === null || resource.receivedAt === null ? null : readNodeDetails(resource.value)

function engineFacts({ node }: ClusterNode): readonly Fact[] {
  return [
    fact('engine', span(node.engineVersion || 'unknown')),
    fact('platform', span(formatPlatform(node) || 'unknown')),
    ...factList(
      'engine labels',
      Object.entries(node.engineLabels).map(([name, value]) => ({
        name,
        parts: [span(`${name}=${maskSetting(name, value)}`)],
      })),
    ),
  ]
}

function pluginFacts(resource: Resource | null): readonly Fact[] {
  const details = detailsOf(resource)
  return details === null ? [unreadPluginsFact(resource)] : detailFacts(details)
}

function unreadPluginsFact(resource: Resource | null): Fact {
  const isFailed = resource !== null && resource.problem !== null
  return fact('plugins', span(isFailed ? 'could not be read' : 'loading…', isFailed ? WARNING : QUIET))
}

function detailFacts({ plugins, certificateIssuer }: ReturnType<typeof readNodeDetails>): readonly Fact[] {
  return [
    ...[...plugins].map(([kind, names]) => fact(`${kind.toLowerCase()} plugins`, span(names.join(', ')))),
    ...(certificateIssuer === '' ? [] : [fact('TLS issuer', span(certificateIssuer))]),
  ]
}

function ageFacts({ node }: ClusterNode, now: number): readonly Fact[] {
  return [
    fact('joined', span(formatAge(node.createdAt, now) || 'unknown')),
    fact('last change', span(formatAge(node.updatedAt, now) || 'unknown')),
  ]
}
