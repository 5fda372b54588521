import { type Clock, SYSTEM_CLOCK, sleep, withTimeout } from '../basics/clock.ts'
import { withPolling } from '../dashboard/features/connection/polling.ts'
import type { Program } from '../dashboard/runtime/program.ts'
import { haveAllHostsFailed } from '../dashboard/state/hosts.ts'
import {
  isLeaderUncertain,
  judgeLeaderlessPhase,
  judgeMajority,
  MAX_ELECTION_MS,
  MAX_STEP_DOWN_MS,
  measureLeaderlessMs,
} from '../dashboard/state/lost-quorum.ts'
import type { State } from '../dashboard/state/state.ts'
import type { Engine } from '../engine/engine.ts'
import type { ConnectionStatus } from '../recording/entry.ts'
import type { EngineProblem } from '../swarm/connection/engine-problem.ts'

/** Together with its other steps, a command ends within 100 s. */
const MAX_WAIT_MS = 96_000
const PING_EVERY_MS = 5000

export type WaitOptions = {
  /** How long to wait for a leader. */
  readonly waitMs?: number
  /** Called once when the wait for a leader begins. Left out: prints a message to standard error. */
  readonly onWait?: () => void
  readonly clock?: Clock
}

type PolledConnection = {
  readonly program: Pick<Program, 'subscribe'>
  readonly engines: { readonly at: (host: number) => Engine }
}

/**
 * Resolves with the first state that can be reported: a reading, a failure of all hosts, or a swarm without a leader.
 * Waits for the end of an election, unless a majority of the managers is lost. The link's phase is `no-quorum` then.
 */
export function waitForVerdict(
  { program, engines }: PolledConnection,
  { waitMs = MAX_ELECTION_MS, onWait = () => printWaiting(waitMs), clock = SYSTEM_CLOCK }: WaitOptions = {},
): Promise<State> {
  const startedAt = clock.now()
  const end = new AbortController()
  /** The number of hosts that do not answer a ping. Null before the first pings are done. */
  let silentHosts: number | null = null
  let isPinging = false
  let isWaiting = false

  return new Promise(resolve => {
    const unsubscribe = program.subscribe(state => {
      const verdict = judge(state)
      if (verdict === null) return
      unsubscribe()
      end.abort()
      resolve(verdict)
    })
  })

  function judge(state: State): State | null {
    const { link } = state.swarm.polling
    const { hosts: known, namedHostCount: hosts = known.length } = state.settings
    const waitedMs = state.now - startedAt
    if (haveAllHostsFailed(state) || waitedMs >= MAX_WAIT_MS) return state
    if (state.swarm.reading !== null && !isLeaderUncertain(state)) return state
    if (link.kind === 'live' && waitedMs >= Math.min(waitMs, MAX_STEP_DOWN_MS)) return state
    if (link.kind !== 'no-leader') return null
    if (hosts > 1 && !isPinging) {
      isPinging = true
      void countSilentHosts(hosts)
    }
    const isLost = judgeLeaderlessPhase(state) === 'no-quorum' || areTooManySilent(state, silentHosts ?? 0)
    if (isLost) return withPolling(state, { link: { ...link, phase: 'no-quorum' } })
    const isSimulationUnseen = state.swarm.simulation !== null && state.swarm.simulation.lastAnsweredId === 0
    if (isSimulationUnseen || (hosts > 1 && silentHosts === null)) return null
    if (measureLeaderlessMs(state) >= waitMs) return state
    if (!isWaiting) onWait()
    isWaiting = true
    return null
  }

  async function countSilentHosts(hosts: number): Promise<void> {
    while (!end.signal.aborted) {
      const pings = Array.from({ length: hosts }, (_, host) => isSilent(engines.at(host), clock, end.signal))
      silentHosts = (await Promise.all(pings)).filter(Boolean).length
      await sleep(clock, PING_EVERY_MS, end.signal)
    }
  }
}

function printWaiting(waitMs: number): void {
  const hint = waitMs < MAX_ELECTION_MS ? '' : ' (--wait SECONDS to wait less)'
  process.stderr.write(`swarmtop: The swarm has no leader; waiting up to ${waitMs / 1000} s for an election${hint}\n`)
}

/** Explains a connection that has neither a reading nor a failure. */
export const explainMissingReading = ({ kind }: ConnectionStatus): string =>
  kind === 'no-leader'
    ? 'the swarm has no leader yet; an election can take 90 s, so try again'
    : 'no complete answer in time; check the engine and the connection to it'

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
  return !answer.ok && UNREACHABLE_PROBLEMS[answer.problem.kind] === true
}

/** Other problems, such as a rejected login or an unknown host name, do not mean that the manager is down. */
const UNREACHABLE_PROBLEMS: Readonly<Partial<Record<EngineProblem['kind'], true>>> = {
  refused: true,
  unreachable: true,
  closed: true,
  'no-socket': true,
}
