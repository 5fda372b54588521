import { MINUTE_MS } from '../../../basics/time-units.ts'
import { addressUseOf, knownNetworksOf } from '../../../dashboard/state/address-use.ts'
import { observedContextOf } from '../../../dashboard/state/diagnosis-context.ts'
import { explainFailure, explainOtherManagers } from '../../../dashboard/state/explain-failure.ts'
import { haveAllHostsFailed } from '../../../dashboard/state/hosts.ts'
import { isLeaderUncertain, MAX_ELECTION_MS, MAX_STEP_DOWN_MS } from '../../../dashboard/state/lost-quorum.ts'
import type { Reading } from '../../../dashboard/state/observations.ts'
import type { Settings, State } from '../../../dashboard/state/state.ts'
import type { Cluster } from '../../../swarm/cluster/cluster.ts'
import { isUpdateRunning } from '../../../swarm/cluster/update-progress.ts'
import { isCountedLogin, needsUserLogin } from '../../../swarm/connection/engine-problem.ts'
import { diagnose, EMPTY_CONTEXT } from '../../../swarm/doctor/diagnose.ts'
import { listSwarmProblems, type SwarmProblem, type SwarmProblemObject } from '../../../swarm/doctor/verdict.ts'
import { createNoLeaderReport, createProblemReport, explainNeededManagers } from '../../../swarm/status-report.ts'
import { type Observation, type OpenProblem, QUIET_MS } from './follow-problems.ts'

/**
 * The returned function finds the problems in each state of the program. It returns null for a state without new data.
 * `machine`: the name of the machine that this program runs on. `now`: milliseconds of a monotonic clock.
 */
export function findOpenProblems(machine: string): (state: State, now: number) => Observation | null {
  let lastReading: Reading | null = null
  let silentSince: number | null = null
  let pausedMs = 0

  return (state, now) => {
    const { reading, polling } = state.swarm
    if (reading !== null && reading !== lastReading) {
      const isResumed = silentSince !== null && now - silentSince + pausedMs >= QUIET_MS
      pausedMs = 0
      lastReading = reading
      silentSince = null
      return {
        now,
        time: state.now,
        data: isResumed ? 'resumed' : 'current',
        problems: problemsIn(state, reading.cluster, machine),
      }
    }
    if (polling.link.kind === 'live' && silentSince === null) return null
    silentSince ??= now
    if (polling.pause !== null && polling.pause.durationMs > pausedMs) {
      pausedMs = polling.pause.durationMs
      silentSince = now
    }
    const problem = explainMissingData(state, machine, now - silentSince)
    return problem === null ? null : { now, time: state.now, data: 'missing', problems: [problem] }
  }
}

/** One problem for each object: the worst severity, and all texts. Disks are left out, as by `status`. */
function problemsIn(state: State, cluster: Cluster, machine: string): readonly OpenProblem[] {
  const findings = diagnose(cluster, {
    ...EMPTY_CONTEXT,
    ...observedContextOf(state),
    addressUse: addressUseOf(state),
    networks: knownNetworksOf(state),
  })
  const found = new Map<string, OpenProblem>()
  for (const problem of listSwarmProblems(cluster, findings)) {
    const { severity, object, text } = createProblemReport(problem)
    if (severity === 'advice' || isPartOfUpdate(problem, cluster)) continue
    const key = problem.object.kind === 'quorum' ? quorumKey(state, machine) : keyOf(problem.object, cluster)
    const known = found.get(key)
    const minDurationMs = object === 'quorum' && isLeaderUncertain(state) ? MAX_STEP_DOWN_MS : 0
    // The worst problem is the first.
    found.set(
      key,
      known === undefined
        ? { key, severity, object, text, minDurationMs }
        : { ...known, text: `${known.text}; ${text}` },
    )
  }
  return [...found.values()]
}

/** Some tasks are always missing while an update replaces them. */
function isPartOfUpdate({ object, severity, isStarting }: SwarmProblem, { serviceById }: Cluster): boolean {
  const service = object.kind === 'service' ? serviceById.get(object.id)?.service : undefined
  return isStarting === true && severity === 'degraded' && service !== undefined && isUpdateRunning(service)
}

/**
 * A service that is removed and created again is the same one to its users. A node that joins again leaves an old entry
 * behind.
 */
function keyOf(object: SwarmProblemObject, { snapshot }: Cluster): string {
  if (object.kind === 'node') return `node ${object.id}`
  return `${object.kind} ${snapshot.clusterId} ${'name' in object ? object.name : ''}`
}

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
function explainMissingData(state: State, machine: string, silentMs: number): OpenProblem | null {
  const { link } = state.swarm.polling
  if (link.kind === 'no-leader' && link.phase === 'no-quorum') {
    const remoteManagers = link.problem?.managers?.length ?? null
    const report = createNoLeaderReport({
      source: state.settings.source,
      time: '',
      remoteManagers,
      detail: explainNeededManagers(remoteManagers),
    })
    const text = report.problems.map(problem => problem.text).join('; ')
    return { key: quorumKey(state, machine), severity: 'critical', object: 'quorum', text, lastedMs: silentMs }
  }
  const key = `engine ${nameEngine(state.settings, machine)}`
  const engine = { key, severity: 'critical', object: 'engine', lastedMs: silentMs } as const
  if (link.kind === 'failed' && haveAllHostsFailed(state)) {
    const text = [explainFailure(state, link.problem), explainOtherManagers(state) ?? []].flat().join('; ')
    // A refused login is an alert of its own. It outlasts the lost link, whose alert may have been sent.
    const isLoginStuck = needsUserLogin(link.problem) || (link.problem.kind === 'ssh' && isCountedLogin(link.problem))
    return { ...engine, text, ...(isLoginStuck && { key: `login to ${key}` }) }
  }
  if (silentMs < MAX_SILENCE_MS) return null
  return {
    ...engine,
    text: `No complete data for ${MAX_SILENCE_MS / MINUTE_MS} minutes; check the engine and the connection to it`,
  }
}

/** Longer than any election, also in a swarm whose leaders change repeatedly. */
const MAX_SILENCE_MS = 2 * MAX_ELECTION_MS
