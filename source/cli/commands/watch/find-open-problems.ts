import { formatShortDuration } from '../../../basics/durations.ts'
import { MINUTE_MS } from '../../../basics/time-units.ts'
import { addressUseOf, knownNetworksOf } from '../../../dashboard/state/address-use.ts'
import { observedContextOf } from '../../../dashboard/state/diagnosis-context.ts'
import { explainFailure, explainOtherManagers } from '../../../dashboard/state/explain-failure.ts'
import { haveAllHostsFailed } from '../../../dashboard/state/hosts.ts'
import { MAX_STEP_DOWN_MS } from '../../../dashboard/state/lost-quorum.ts'
import { isElectionImpossible, isLeaderUncertain, listKnownManagers } from '../../../dashboard/state/manager-states.ts'
import type { Reading } from '../../../dashboard/state/observations.ts'
import { findAwaitedManager } from '../../../dashboard/state/planned-outage.ts'
import type { Settings, State } from '../../../dashboard/state/state.ts'
import { formatLock, readLock } from '../../../operations/maintenance/lock.ts'
import type { Cluster, ClusterNode, ClusterService, Slot } from '../../../swarm/cluster/cluster.ts'
import { findMember } from '../../../swarm/cluster/managers/quorum.ts'
import { hasCrashed } from '../../../swarm/cluster/service-kind.ts'
import { hasTaskStuckOnError } from '../../../swarm/cluster/slots/down-reason.ts'
import { judgeSlot } from '../../../swarm/cluster/slots/slot-condition.ts'
import { type EngineProblem, needsUserLogin } from '../../../swarm/connection/engine-problem.ts'
import { isCountedLogin } from '../../../swarm/connection/ssh-refusal.ts'
import { type Blocker, findBlockers } from '../../../swarm/doctor/blockers.ts'
import { findBrokenObjects } from '../../../swarm/doctor/broken-objects.ts'
import { diagnose, EMPTY_CONTEXT } from '../../../swarm/doctor/diagnose.ts'
import type { Finding } from '../../../swarm/doctor/finding.ts'
import {
  listSwarmProblems,
  type ProblemKind,
  type SwarmProblem,
  type SwarmProblemObject,
} from '../../../swarm/doctor/verdict.ts'
import { explainNeededManagers, formatKindAndName } from '../../../swarm/status-report.ts'
import { type Observation, type OpenProblem, QUIET_MS } from './follow-problems.ts'
import {
  isReplacingTasks,
  joinSummary,
  listAbsentManagers,
  listFailureClues,
  listNodeEffects,
  listServiceClauses,
} from './summary.ts'
import { followCrashLoops, isNormalStart, isOnlyRecycling, onlyWaitsForLostNodes } from './unsettled-services.ts'

/**
 * The returned function finds the problems in each state of the program. It returns null for a state without new data.
 * `machine`: the name of the machine that this program runs on. `now`: milliseconds of a monotonic clock, which stands
 * still while the program is paused.
 */
export function createProblemFinder(machine: string, forMs: number): (state: State, now: number) => Observation | null {
  let lastReading: Reading | null = null
  let silentSince = Number.POSITIVE_INFINITY
  let pausedMs = 0
  const findUnprovenServices = followCrashLoops()

  return (state, now) => {
    const { reading, polling } = state.swarm
    if (polling.link.kind !== 'live') silentSince = Math.min(silentSince, now)
    const silentMs = now - silentSince
    if (reading === null || reading === lastReading) {
      pausedMs = polling.pause?.durationMs ?? 0
      const problem = findNoDataProblem(state, machine, silentMs)
      return problem === null ? null : { now, time: state.now, data: 'missing', problems: [problem] }
    }
    const data = pausedMs >= QUIET_MS || silentMs >= Math.max(forMs, MAX_SILENCE_MS) ? 'resumed' : 'current'
    pausedMs = 0
    lastReading = reading
    silentSince = now + Math.max(0, state.settings.intervalMs - MAX_COUNTED_WAIT_MS)
    const { cluster } = reading
    const findings = diagnose(cluster, {
      ...EMPTY_CONTEXT,
      ...observedContextOf(state),
      addressUse: addressUseOf(state),
      networks: knownNetworksOf(state),
    })
    const { problems, starting } = findProblems(state, cluster, findings, machine)
    const held = [...starting.filter(entry => !isOnlyRecycling(entry)), ...findUnprovenServices(cluster, findings)]
    // An election makes the state of a node unknown until the node reports.
    const unknownNodes = cluster.nodes.filter(({ node }) => node.state === 'unknown')
    const heldKeys = new Set([
      ...held.map(({ service }) => nameKey('service', service.name, cluster)),
      ...unknownNodes.map(({ node }) => nodeKey(node.id)),
      ...cluster.nodes.flatMap(({ node, isAbsent }) => (isAbsent ? flappingKey(node.id) : [])),
    ])
    return { now, time: state.now, data, problems, heldKeys, endTexts: explainRemainingData(findings, cluster) }
  }
}

/** Longer than a change to another manager over ssh, and than most elections. */
const MAX_SILENCE_MS = MINUTE_MS
/** Only this much of the wait for the next reading is time without data. Otherwise a long interval would raise alerts. */
const MAX_COUNTED_WAIT_MS = 5000

/**
 * One problem for each object, with its worst severity and all texts. Left data and a flapping node get one more. Disks are
 * left out, as by `status`. `starting`: the services whose only problem is a normal start.
 */
function findProblems(
  state: State,
  cluster: Cluster,
  findings: readonly Finding[],
  machine: string,
): { readonly problems: readonly OpenProblem[]; readonly starting: readonly ClusterService[] } {
  const blockers = findBlockers(findBrokenObjects(cluster, findings), cluster)
  const byKey = Map.groupBy(
    listSwarmProblems(cluster, findings).filter(one => one.severity !== 'advice' || isSilentNode(one, cluster)),
    ({ object, kind }) => {
      if (object.kind === 'quorum') return quorumKey(state, machine)
      if (kind === 'node-flapping') return flappingKey(findObjectId(object))
      return kind === 'data-left' && 'name' in object ? dataKey(object.name, cluster) : keyOf(object, cluster)
    },
  )
  const { starts = [], troubles = [] } = Object.groupBy(byKey, ([, all]) =>
    all.every(problem => isNormalStart(problem, cluster)) ? 'starts' : 'troubles',
  )
  const problems = troubles.flatMap(([key, all]): OpenProblem | [] => {
    const [worst] = all
    if (worst === undefined) return []
    const { object: subject } = worst
    const id = findObjectId(subject)
    const cause = blockers.get(id)?.node
    const node = subject.kind === 'quorum' ? findAwaitedManager(state) : (cause ?? cluster.nodeById.get(id))
    const maintenance = explainMaintenance(node ?? null)
    const entry = worst.kind === 'data-left' ? undefined : cluster.serviceById.get(id)
    const kinds = [...new Set(all.flatMap(problem => problem.kinds))]
    return {
      key,
      severity: worst.severity === 'critical' ? 'critical' : 'degraded',
      subject,
      object: formatKindAndName(subject),
      kinds,
      text: joinClauses(...all.map(({ text }) => text), maintenance),
      summary: joinSummary(maintenance, ...listSummaryClauses(all, state, blockers, cluster)),
      minDurationMs: findMinDurationMs(all, entry, state),
      ...(entry !== undefined && judgeFailures(kinds, entry)),
      ...(subject.kind === 'node' && judgeNodeLoss(kinds)),
      ...(cause && { causeKey: nodeKey(cause.node.id) }),
    }
  })
  const starting = starts.flatMap(([, [first]]) => cluster.serviceById.get(findObjectId(first?.object)) ?? [])
  return { problems, starting }
}

/** `entry`: the service of the problems, if they have one. */
function findMinDurationMs(problems: readonly SwarmProblem[], entry: ClusterService | undefined, state: State): number {
  if (entry !== undefined) return onlyWaitsForLostNodes(problems, entry, state) ? Number.POSITIVE_INFINITY : 0
  return problems[0]?.object.kind === 'quorum' && isLeaderUncertain(state) ? MAX_STEP_DOWN_MS : 0
}

function judgeFailures(
  kinds: readonly ProblemKind[],
  entry: ClusterService,
): Pick<OpenProblem, 'hasTaskStuckOnError' | 'keepsFailing' | 'coversFailures'> {
  const isGivenUp = (slot: Slot): boolean =>
    judgeSlot(slot) === 'ended' && slot.tasks[0] !== undefined && hasCrashed(slot.tasks[0], entry.kind)
  const keepsFailing = kinds.includes('crash-loop') || kinds.includes('update-paused') || entry.slots.some(isGivenUp)
  const isStuck = hasTaskStuckOnError(entry)
  const hasFailed = keepsFailing || isStuck || entry.slots.some(slot => judgeSlot(slot) === 'failing')
  return { hasTaskStuckOnError: isStuck, keepsFailing, coversFailures: hasFailed || isReplacingTasks(entry) }
}

/** The loss of a node is news only to an alert that was about its engine alone, and only once. */
function judgeNodeLoss(kinds: readonly ProblemKind[]): Pick<OpenProblem, 'keepsFailing' | 'coversFailures'> {
  if (kinds.every(kind => ENGINE_KINDS.has(kind))) return {}
  return { keepsFailing: kinds.some(kind => LOSS_KINDS.has(kind)), coversFailures: true }
}

const ENGINE_KINDS: ReadonlySet<ProblemKind> = new Set(['engine-restarted', 'agent-stuck'])
const LOSS_KINDS: ReadonlySet<ProblemKind> = new Set([
  'node-down',
  'node-unready',
  'manager-down',
  'manager-unreachable',
])

/** Whether the problem is the tip about a node that does not report its tasks. An unreachable manager needs no second line. */
function isSilentNode({ object, kinds }: SwarmProblem, { nodeById, quorum }: Cluster): boolean {
  const id = findObjectId(object)
  const hasUnknownTasks = (nodeById.get(id)?.unknown ?? 0) > 0
  return kinds.includes('node-unready') && hasUnknownTasks && findMember(quorum, id)?.canVote !== false
}

/** `problems`: those of one object. */
function listSummaryClauses(
  problems: readonly SwarmProblem[],
  state: State,
  blockers: ReadonlyMap<string, Blocker>,
  cluster: Cluster,
): readonly string[] {
  const object = problems[0]?.object
  const service = cluster.serviceById.get(findObjectId(object))
  if (service !== undefined) return [...listServiceClauses(problems, service), ...listFailureClues(service, cluster)]
  const texts = problems.map(({ text }) => text)
  const node = cluster.nodeById.get(findObjectId(object))
  if (node !== undefined) return [...texts, ...listNodeEffects(node, blockers, cluster)]
  return object?.kind === 'quorum' ? [...texts, ...listAbsentManagers(state)] : texts
}

const findObjectId = (object: SwarmProblemObject | undefined): string => (object && 'id' in object ? object.id : '')

/** Left data has its own alert. It usually follows an outage of the service, whose alert would hide it. */
const dataKey = (service: string, cluster: Cluster): string => nameKey('data', service, cluster)

/** A flapping node has its own alert too. It lasts half an hour, and would hide that the node stays down. */
const flappingKey = (nodeId: string): string => `flapping ${nodeId}`

/** The alert about left data ends after an hour, also if the service has not returned. */
function explainRemainingData(findings: readonly Finding[], cluster: Cluster): ReadonlyMap<string, string> {
  const left = findings
    .filter(finding => finding.kind === 'data-left')
    .filter(({ missing }) => missing[0].evidence !== 'visited')
  return new Map(
    left.map(({ service, missing: [missing] }) => [
      dataKey(service, cluster),
      `${service} still runs on ${missing.currentNodeName}, and its data is still on ${missing.dataNode.name}`,
    ]),
  )
}

/**
 * A service that is removed and created again is the same one to its users. A node that joins again leaves an old entry
 * behind.
 */
function keyOf(object: SwarmProblemObject, cluster: Cluster): string {
  return object.kind === 'node'
    ? nodeKey(object.id)
    : nameKey(object.kind, 'name' in object ? object.name : '', cluster)
}

const nodeKey = (id: string): string => `node ${id}`
const nameKey = (kind: string, name: string, { snapshot }: Cluster): string => `${kind} ${snapshot.clusterId} ${name}`

/** Without a leader, an engine does not report the ID of its swarm. */
function quorumKey({ swarm: { reading }, settings }: State, machine: string): string {
  return `quorum ${reading?.cluster.snapshot.clusterId || nameEngine(settings, machine)}`
}

/**
 * Identifies the engine that the user has named. The path of a socket is the same on every machine, so the name of this
 * machine is added. Other URLs contain a host, and need no name that changes with each new container.
 */
function nameEngine({ source, hosts }: Settings, machine: string): string {
  return /^unix:/i.test(hosts[0] ?? '') ? `${machine} ${source.name}` : source.name
}

/** Null while a failed connection or a missing leader can still be normal. */
function findNoDataProblem(state: State, machine: string, silentMs: number): OpenProblem | null {
  const { link } = state.swarm.polling
  const isCertain = link.kind === 'failed' ? haveAllHostsFailed(state) : isQuorumGone(state)
  if (!isCertain && silentMs < MAX_SILENCE_MS) return null
  const problem = { severity: 'critical', ...explainNoData(state, silentMs), lastedMs: silentMs } as const
  if (isLeaderMissing(state))
    return { ...problem, object: 'quorum', kinds: ['no-leader'], key: quorumKey(state, machine) }
  const key = `engine ${nameEngine(state.settings, machine)}`
  // A stuck login outlasts the lost link, whose alert may have been sent.
  const needsOwnAlert = link.kind === 'failed' && isLoginStuck(link.problem) && isCertain
  const isLocked = link.kind === 'failed' && link.problem.kind === 'locked'
  const kinds: ProblemKind[] = ['no-data']
  if (isLocked) kinds.push('locked')
  if (needsOwnAlert) kinds.push('needs-login')
  return { ...problem, object: 'engine', kinds, key: needsOwnAlert ? `login to ${key}` : key, needsOwnAlert }
}

/** Whether the data has stopped, and the reason is a lost quorum, not an election. */
function isQuorumGone(state: State): boolean {
  const { link } = state.swarm.polling
  if (link.kind === 'no-leader' && link.phase === 'no-quorum') return true
  return (link.kind === 'no-leader' || link.kind === 'late') && isElectionImpossible(state)
}

/** An engine that answers only pings may hang, so that alone does not show a missing leader. */
function isLeaderMissing(state: State): boolean {
  const { link, leaderless } = state.swarm.polling
  return isQuorumGone(state) || (link.kind === 'no-leader' && leaderless?.reportedAtMs != null)
}

const isLoginStuck = (problem: EngineProblem): boolean =>
  needsUserLogin(problem) || (problem.kind === 'ssh' && isCountedLogin(problem))

/** A maintenance replaces the advice, except for a locked manager, which does not return by itself. */
function explainNoData(state: State, silentMs: number): Pick<OpenProblem, 'text' | 'summary'> {
  const { link } = state.swarm.polling
  const maintenance = explainMaintenance(findAwaitedManager(state))
  const absent = isLeaderMissing(state) ? listAbsentManagers(state) : []
  const summarize = (fact: string, advice: string | null): string =>
    maintenance === null ? joinSummary(fact, ...absent, advice) : joinSummary(maintenance, fact, ...absent)

  if (link.kind === 'failed' && (maintenance === null || link.problem.kind === 'locked')) {
    const [failure, advice] = [explainFailure(state, link.problem), explainOtherManagers(state)]
    return { text: joinClauses(failure, maintenance ?? advice), summary: summarize(`No data. ${failure}`, advice) }
  }
  const duration = formatShortDuration(silentMs)
  const noLeader = isQuorumGone(state) ? 'The swarm has no leader' : `The swarm has had no leader for ${duration}`
  const [fact, advice] = isLeaderMissing(state)
    ? [noLeader, explainNeededManagers(listKnownManagers(state).length || null)]
    : [`No data for ${duration}`, 'check the engine and the connection to it']
  return { text: joinClauses(fact, ...absent, maintenance ?? advice), summary: summarize(fact, advice) }
}

function explainMaintenance(entry: ClusterNode | null): string | null {
  const lock = entry && readLock(entry.node)
  return lock && `${entry.name} is in maintenance ${formatLock(lock)}`
}

const joinClauses = (...clauses: readonly (string | null)[]): string => clauses.filter(Boolean).join('; ')
