import { type Clock, SYSTEM_CLOCK, sleep, withTimeout } from '../../basics/clock.ts'
import { SECOND_MS } from '../../basics/time-units.ts'
import type { EngineConnection } from '../../dashboard/entry-points/connect.ts'
import { withPolling, withSwarm } from '../../dashboard/state/change-state.ts'
import { explainFailure } from '../../dashboard/state/explain-failure.ts'
import { findReadingSource, haveAllHostsFailed } from '../../dashboard/state/hosts.ts'
import {
  judgeLeaderlessPhase,
  judgeMajority,
  MAX_ELECTION_MS,
  MAX_STEP_DOWN_MS,
  measureLeaderlessMs,
} from '../../dashboard/state/lost-quorum.ts'
import { isLeaderUncertain } from '../../dashboard/state/manager-states.ts'
import type { State } from '../../dashboard/state/state.ts'
import type { Engine } from '../../engine/engine.ts'
import { printMessage } from '../../process/messages.ts'
import type { ConnectionStatus } from '../../recording/entry.ts'
import { isEngineSilent } from '../../swarm/connection/engine-problem.ts'

/** Together with its other steps, a command ends within 100 s. */
const MAX_WAIT_MS = 96_000
const PING_EVERY_MS = 5000
/** After this time without data, a command says that it waits: at the next tick, which comes within a second. */
const NOTICE_AFTER_MS = 1500

export type WaitOptions = {
  /** How long to wait for a leader. */
  readonly waitMs?: number
  /** Called once for each reason to wait. Left out: prints the notice to standard error. */
  readonly onWait?: (notice: string) => void
  readonly clock?: Clock
}

type PolledConnection = {
  readonly program: Pick<EngineConnection['program'], 'subscribe'>
  readonly engines: { readonly at: (host: number) => Engine }
}

/**
 * Resolves with the first state that can be reported: a reading, a failure of all hosts, or a swarm without a leader.
 * Waits for the end of an election, unless a majority of the managers is lost. The link's phase is `no-quorum` then.
 * After a pause, the wait starts again, and an earlier reading is dropped.
 */
export function waitForVerdict(
  { program, engines }: PolledConnection,
  { waitMs = MAX_ELECTION_MS, onWait = printMessage, clock = SYSTEM_CLOCK }: WaitOptions = {},
): Promise<State> {
  let startedAt = clock.now()
  const end = new AbortController()
  /** The number of hosts that do not answer a ping. Null before the first pings are done. */
  let silentHosts: number | null = null
  let isPinging = false
  const announced = new Set<WaitReason>()

  return new Promise(resolve => {
    const unsubscribe = program.subscribe((state, event) => {
      if (event.kind === 'resumed') {
        startedAt = state.now
        silentHosts = null
      }
      const verdict = judge(state)
      if (verdict === null) return announceWait(state)
      unsubscribe()
      end.abort()
      resolve(verdict.swarm.polling.pause === null ? verdict : withSwarm(verdict, { reading: null }))
    })
  })

  function judge(state: State): State | null {
    const { link, inFlight, pause } = state.swarm.polling
    const { hosts: known, namedHostCount: hosts = known.length } = state.settings
    const waitedMs = state.now - startedAt
    if (haveAllHostsFailed(state) || waitedMs >= MAX_WAIT_MS) return state
    if (state.swarm.reading !== null && pause === null && !isLeaderUncertain(state)) return state
    if (link.kind === 'live' && waitedMs >= Math.min(waitMs, MAX_STEP_DOWN_MS)) return state
    if (link.kind !== 'no-leader') return null
    // Data arrives again. A large swarm may need the rest of the time to send it.
    if (inFlight?.hasData === true) return null
    if (hosts > 1 && !isPinging) {
      isPinging = true
      void countSilentHosts(hosts)
    }
    const isLost = judgeLeaderlessPhase(state) === 'no-quorum' || areTooManySilent(state, silentHosts ?? 0)
    if (isLost) return withPolling(state, { link: { ...link, phase: 'no-quorum' } })
    const isSimulationUnseen = state.swarm.simulation !== null && state.swarm.simulation.lastAnsweredId === 0
    if (isSimulationUnseen || (hosts > 1 && silentHosts === null)) return null
    // An engine that has reported nothing for all of an election hangs. The polling finds that with its next ping.
    const mayHang = waitMs >= MAX_ELECTION_MS && state.swarm.polling.leaderless?.reportedAtMs === null
    if (measureLeaderlessMs(state) >= waitMs && !mayHang) return state
    if (link.problem !== undefined) announce('election', state)
    return null
  }

  function announceWait(state: State): void {
    const { inFlight } = state.swarm.polling
    const silentSince = inFlight?.hasData === true ? inFlight.lastDataAt : startedAt
    if (announced.size > 0) return
    if (isLeaderUncertain(state)) announce('majority', state)
    else if (state.now - silentSince >= NOTICE_AFTER_MS) announce('data', state)
  }

  function announce(reason: WaitReason, state: State): void {
    if (!announced.has(reason)) onWait(formatWait(reason, findReadingSource(state).name, waitMs))
    announced.add(reason)
  }

  async function countSilentHosts(hosts: number): Promise<void> {
    while (!end.signal.aborted) {
      const pings = Array.from({ length: hosts }, (_, host) => isSilent(engines.at(host), clock, end.signal))
      silentHosts = (await Promise.all(pings)).filter(Boolean).length
      await sleep(clock, PING_EVERY_MS, end.signal)
    }
  }
}

/** Silence alone may be a slow login or a slow engine, so only an engine's report makes it an `election`. */
type WaitReason = 'data' | 'majority' | 'election'

function formatWait(reason: WaitReason, name: string, waitMs: number): string {
  if (reason === 'data') return `Waiting for ${name} to answer`
  if (reason === 'majority') return 'The leader reaches too few managers; waiting for them or for an election'
  const hint = waitMs < MAX_ELECTION_MS ? '' : ' (--wait SECONDS to wait less)'
  return `The swarm has no leader; waiting up to ${waitMs / SECOND_MS} s for an election${hint}`
}

/** The reason why a command ends without data. */
export function explainFailedReading(state: State): string {
  const { link } = state.swarm.polling
  if (link.kind === 'failed') return explainFailure(state, link.problem)
  return `${findReadingSource(state).name}: ${explainMissingReading(link)}`
}

/** Explains a connection that has neither a reading nor a failure. */
export function explainMissingReading(link: ConnectionStatus): string {
  if (link.kind !== 'no-leader') return 'no complete answer in time; check the engine and the connection to it'
  return link.phase === 'election'
    ? 'the swarm has no leader yet; elections take up to 90 s, so try again'
    : 'the swarm has lost its quorum; start or reconnect its other managers'
}

/** Counts each host that the user named as a manager. At the address of a found host, there may be no engine at all. */
function areTooManySilent(state: State, silentHosts: number): boolean {
  const { link } = state.swarm.polling
  const managerCount = link.kind === 'no-leader' ? (link.problem?.managers?.length ?? 0) : 0
  if (managerCount === 0) return false
  return judgeMajority({ managers: { up: managerCount - silentHosts, all: managerCount }, leaderlessMs: 0 }) === 'lost'
}

async function isSilent(engine: Engine, clock: Clock, end: AbortSignal): Promise<boolean> {
  // Twice the time of a ping, because it may have to connect first.
  const limitMs = 2 * engine.timeouts.pingTimeoutMs
  const answer = await withTimeout(clock, limitMs, signal => engine.ping(AbortSignal.any([signal, end])))
  // A firewall may allow ssh to only some managers. That must not turn an election into exit code 2.
  return !answer.ok && answer.problem.kind !== 'ssh' && isEngineSilent(answer.problem)
}
