import { MINUTE_MS } from '../../basics/time-units.ts'
import type { ApiMachine } from '../../swarm/api/simulation.ts'
import { majorityOf } from '../../swarm/rules/quorum.ts'
import { displayNow, measureDisplayMs, swarmPace } from './clock.ts'
import type { LeaderlessTime } from './polling.ts'
import type { State } from './state.ts'

/** Whether a majority of the managers is known to be lost, and not only their leader. */
export function isQuorumLost({ swarm: { polling, reading } }: State): boolean {
  const { link } = polling
  return link.kind === 'no-leader' && link.phase === 'no-quorum' && reading !== null
}

/**
 * The managers that an engine without a quorum lists, for a recovery before the first reading. Empty in the program's own
 * simulation, which shows the commands for its machines instead.
 */
export function listAddressesForRecovery({ past, settings, swarm: { polling } }: State): readonly string[] {
  const { link } = polling
  if (past !== null || settings.source.kind === 'simulator') return []
  return link.kind === 'no-leader' && link.phase === 'no-quorum' ? (link.problem?.managers ?? []) : []
}

/** The majority of the managers while they have no leader. `unknown`: they may be electing one. */
export type Majority = 'up' | 'lost' | 'unknown'

/**
 * Decides from the managers' machines if these are known, as in a simulation. Otherwise decides from the time without a
 * leader. A last reading without a majority proves nothing: a leader whose own network is cut reports the other managers
 * as unreachable.
 */
export function judgeMajority({
  managers,
  leaderlessMs,
}: {
  readonly managers: { readonly up: number; readonly all: number } | null
  readonly leaderlessMs: number
}): Majority {
  if (managers !== null) return managers.up >= majorityOf(managers.all) ? 'up' : 'lost'
  return leaderlessMs >= MAX_ELECTION_MS ? 'lost' : 'unknown'
}

/**
 * A manager that was cut off for 15 s or more causes new elections when it returns. Together they take 20 to 70 s, although
 * all managers are healthy.
 */
export const MAX_ELECTION_MS = 90_000

/**
 * The quorum counts as lost only if the machines are known or an engine has reported the missing leader. Without a report,
 * the engine may only be slow.
 */
export function judgeLeaderlessPhase(state: State): LeaderlessTime['phase'] {
  const isReported = countManagers(state) !== null || (state.swarm.polling.leaderless?.reportedAtMs ?? null) !== null
  return findMajority(state) === 'lost' && isReported ? 'no-quorum' : 'election'
}

/** Whether the swarm has no leader, or one without a majority, and the machines of the managers do not rule out a loss. */
export const mayHaveLostQuorum = (state: State): boolean => lacksLeader(state) && findMajority(state) !== 'up'

export const findMajority = (state: State): Majority =>
  judgeMajority({ managers: countManagers(state), leaderlessMs: measureLeaderlessMs(state) })

/** A leader that has lost its majority still answers for up to 20 s, but can change nothing. */
export const lacksLeader = ({ swarm: { polling, reading } }: State): boolean =>
  polling.link.kind === 'no-leader' ||
  (reading !== null && reading.cluster.quorum.members.length > 0 && !reading.cluster.quorum.hasQuorum)

/** Whether the swarm has had no leader for longer than a usual election takes, and its majority may be lost. */
export function isElectionOverdue(state: State): boolean {
  const { link, leaderless } = state.swarm.polling
  const isReported = (leaderless?.reportedAtMs ?? null) !== null
  if (link.kind !== 'no-leader' || link.phase !== 'election' || !isReported) return false
  return countManagers(state) === null && measureLeaderlessMs(state) >= USUAL_ELECTION_MS
}

const USUAL_ELECTION_MS = 20_000

/** Whether the engine has answered only pings for longer than any election takes. */
export function isEngineHanging(state: State): boolean {
  const { leaderless } = state.swarm.polling
  return leaderless !== null && leaderless.durationMs - (leaderless.reportedAtMs ?? 0) >= MAX_ELECTION_MS
}

/** How long the swarm has had no leader, by the swarm's clock. */
export function measureLeaderlessMs(state: State): number {
  const { leaderless, link } = state.swarm.polling
  if (leaderless !== null) return leaderless.durationMs + measureGapMs(leaderless, state)
  return link.kind === 'no-leader' ? measureDisplayMs(state, link.since) : 0
}

/**
 * Adds a sign that the swarm has no leader. `isReported`: an engine reported the missing leader. Otherwise the engine
 * answered only a ping. `waitedMs`: how long its calls have been without an answer, not counting a login.
 */
export function addLeaderlessSign(
  state: State,
  { isReported, waitedMs }: { readonly isReported: boolean; readonly waitedMs: number },
): LeaderlessTime {
  const { leaderless, link, lastStartedAt } = state.swarm.polling
  const known = leaderless !== null && state.now - leaderless.lastSignAt <= MAX_GAP_MS ? leaderless : null
  // A connected engine has waited for a leader since the reading started.
  const readingMs = link.kind === 'live' || link.kind === 'late' ? state.now - lastStartedAt : 0
  const silentMs = Math.max(readingMs, Math.min(waitedMs, MAX_CALL_MS))
  const pace = swarmPace(state)
  const durationMs =
    known === null
      ? Math.max(silentMs * pace, measureLostMajorityMs(state))
      : Math.max(measureLeaderlessMs(state), known.durationMs + Math.min(silentMs, state.now - known.lastSignAt) * pace)
  return {
    durationMs,
    lastSignAt: state.now,
    reportedAtMs: isReported ? durationMs : (known?.reportedAtMs ?? null),
    phase: known?.phase ?? 'election',
  }
}

/** A pause does not count as time without a leader. After a long one, a missing leader is another election. */
export const skipLeaderlessPause = (leaderless: LeaderlessTime, pausedMs: number): LeaderlessTime | null =>
  pausedMs < MAX_GAP_MS ? { ...leaderless, lastSignAt: leaderless.lastSignAt + pausedMs } : null

/**
 * A call waits this long for a leader. A longer silence has another cause.
 * Source: moby/moby daemon/cluster/cluster.go (swarmRequestTimeout)
 */
const MAX_CALL_MS = 20_000

/** Source: moby/swarmkit manager/state/raft/raft.go (DefaultRaftConfig: CheckQuorum looks once in 10 ticks) */
export const MAX_STEP_DOWN_MS = 20_000

/** A manager of a simulated swarm and its machine. */
export type ManagerMachine = {
  readonly nodeId: string
  readonly name: string
  readonly machine: string
  readonly address: string
  /** `left`: its engine runs, but is not part of a swarm, or has joined again as another node. */
  readonly state: 'up' | 'booting' | 'off' | 'cut' | 'left' | 'locked'
}

/**
 * The managers of the last reading, by the present state of their machines. The simulation reports this state even while
 * the swarm has no leader. Empty for a real swarm.
 */
export function findManagerMachines({ swarm: { simulation, reading } }: State): {
  readonly present: readonly ManagerMachine[]
  readonly absent: readonly ManagerMachine[]
} {
  const machines = simulation?.status?.machines ?? []
  const managers = (reading?.cluster.quorum.members ?? []).flatMap(({ nodeId, name, successor }) => {
    const hostname = reading?.cluster.nodeById.get(nodeId)?.node.hostname
    const machine = machines.find(candidate => candidate.name === hostname)
    if (machine === undefined) return []
    const state = successor === null ? findMachineState(machine) : 'left'
    return [{ nodeId, name, machine: machine.name, address: machine.address, state }]
  })
  return {
    present: managers.filter(({ state }) => state === 'up'),
    absent: managers.filter(({ state }) => state !== 'up'),
  }
}

/** The managers that are known to be locked: a simulation reports them, and so does each engine that was asked. */
export function listLockedManagers({ swarm: { simulation, polling } }: State): readonly string[] {
  const machines = simulation?.status?.machines
  if (machines === undefined) return [...new Set(Object.values(polling.lockedHosts))]
  return machines.flatMap(({ name, power, swarm }) => (power === 'on' && swarm === 'locked' ? name : []))
}

/**
 * How long the last leader has had no majority, by the swarm's clock. It answers until it steps down. This time counts as
 * time without a leader, because the managers that it reaches cannot elect another one.
 */
function measureLostMajorityMs(state: State): number {
  const { reading, statusTimes, polling } = state.swarm
  if (reading === null || reading.cluster.quorum.hasQuorum || polling.pause !== null) return 0
  const { members, majority } = reading.cluster.quorum
  const lost = members.filter(({ canVote }) => !canVote)
  const times = lost
    .flatMap(({ nodeId }) => statusTimes.nodes[nodeId]?.reachabilitySince ?? [])
    .toSorted((a, b) => a - b)
  const lostAt = times[members.length - majority]
  return lostAt === undefined ? 0 : Math.min(MAX_STEP_DOWN_MS, Math.max(0, displayNow(state) - lostAt))
}

/** The part of the time since the last sign that counts as time without a leader. */
function measureGapMs({ lastSignAt }: LeaderlessTime, state: State): number {
  return Math.min(MAX_COUNTED_GAP_MS, Math.max(0, state.now - lastSignAt)) * swarmPace(state)
}

/** Signs that are further apart belong to different elections. */
const MAX_GAP_MS = MINUTE_MS
/** While no engine was reached, the swarm may have had a leader. */
const MAX_COUNTED_GAP_MS = 15_000

/** `null` if the machines of the managers are unknown. Before the first reading, the machines' own roles are used. */
function countManagers(state: State): { readonly up: number; readonly all: number } | null {
  const { simulation, reading } = state.swarm
  if (simulation?.status == null) return null
  if (reading === null) {
    const managers = simulation.status.machines.filter(({ role }) => role === 'manager')
    const all = Math.max(managers.length, ...managers.map(({ raftMembers }) => raftMembers))
    return all === 0 ? null : { up: managers.filter(isMachineUp).length, all }
  }
  const { present, absent } = findManagerMachines(state)
  const all = reading.cluster.quorum.members.length
  return present.length + absent.length < all ? null : { up: present.length, all }
}

const isMachineUp = (machine: ApiMachine): boolean => findMachineState(machine) === 'up'

function findMachineState({ power, isCut, swarm }: ApiMachine): ManagerMachine['state'] {
  if (power !== 'on') return power
  if (swarm === 'inactive') return 'left'
  if (isCut) return 'cut'
  return swarm === 'locked' ? 'locked' : 'up'
}
