import { formatAlternatives, formatNames } from '../../../basics/name-lists.ts'
import { suggestWord } from '../../../basics/text.ts'
import { MINUTE_MS, SECOND_MS } from '../../../basics/time-units.ts'
import { addressUseOf, knownNetworksOf } from '../../../dashboard/state/address-use.ts'
import { explainFailure } from '../../../dashboard/state/explain-failure.ts'
import { haveAllHostsFailed } from '../../../dashboard/state/hosts.ts'
import { isQuorumOutdated } from '../../../dashboard/state/manager-states.ts'
import type { Reading } from '../../../dashboard/state/observations.ts'
import type { State } from '../../../dashboard/state/state.ts'
import { formatResultDetail } from '../../../operations/progress/result-detail.ts'
import type { Cluster, ClusterService } from '../../../swarm/cluster/cluster.ts'
import { dropStackName } from '../../../swarm/cluster/stacks.ts'
import { diagnose, EMPTY_CONTEXT } from '../../../swarm/doctor/diagnose.ts'
import type { FindingKind } from '../../../swarm/doctor/finding.ts'
import { listSwarmProblems, type SwarmProblem } from '../../../swarm/doctor/verdict.ts'
import { type Service, stackOf, wasRolledBack, wasRolledBackBySwarm } from '../../../swarm/snapshot/service.ts'
import { explainFailedReading } from '../../reading/wait-for-verdict.ts'
import { findRollbackTime, judgeService, type Readiness } from './judge-service.ts'

export type WaitRequest = {
  /** Of stacks and services. */
  readonly names: readonly string[]
  /** How long tasks must have run. `null`: by the settings of each service. */
  readonly forMs: number | null
  readonly timeoutMs: number
}

/** A service in the last reading. */
export type ServiceReport = {
  readonly service: Service
  readonly kind: Readiness['kind']
  /** Its name with its state, or with the cause of its failure. Untrusted text. */
  readonly line: string
  /** The finding of the doctor that has the fixes for this line. */
  readonly finding?: FindingKind | undefined
}

export type DeployOutcome =
  | {
      readonly kind: 'ready' | 'failed' | 'timed-out'
      readonly reports: readonly ServiceReport[]
      readonly cluster: Cluster
    }
  | { readonly kind: 'no-data' | 'unknown-name'; readonly text: string }

/** Both receive untrusted text. */
type DeployListeners = {
  /** The state of a service has changed. */
  readonly onChange: (line: string) => void
  /** The data has stopped. Called once for each gap. */
  readonly onGap: (reason: string) => void
}

/** The lines of a service since it last became ready or stopped being so. `atMs`: the time of the last one. */
type PrintedLines = { readonly kind: Readiness['kind']; readonly lines: readonly string[]; readonly atMs: number }

/** Follows the services of a deploy through the states of the program, until the outcome is known. */
export class DeployFollower {
  readonly #request: WaitRequest
  readonly #listeners: DeployListeners
  /** Each service as it was first seen, by its ID. */
  readonly #firstSeen = new Map<string, Service>()
  readonly #printed = new Map<string, PrintedLines>()
  #reports: readonly ServiceReport[] = []
  #reading: Reading | null = null
  #firstReadingMs: number | null = null
  /** Set while the swarm can't be read, or has no working leader. */
  #gap: 'silent' | 'announced' | null = null
  #resumedAt: number | null = null

  constructor(request: WaitRequest, listeners: DeployListeners) {
    this.#request = request
    this.#listeners = listeners
  }

  /** Returns `null` until the outcome is known. `elapsedMs`: since the start of the command. */
  observe(state: State, elapsedMs: number): DeployOutcome | null {
    const { reading, polling } = state.swarm
    if (reading === null && haveAllHostsFailed(state)) return { kind: 'no-data', text: explainFailedReading(state) }
    const isLost = polling.link.kind === 'no-leader' || (polling.link.kind === 'failed' && reading !== null)
    if (isLost || isFrozen(state)) this.#noteGap(state)
    else if (reading !== null && reading !== this.#reading) {
      const outcome = this.#judgeReading(state, reading, elapsedMs)
      if (outcome !== null) return outcome
    }
    if (elapsedMs < this.#request.timeoutMs) return null
    if (reading === null || this.#gap !== null || isQuorumOutdated(state)) {
      const reason = explainGap(state) ?? explainFailedReading(state)
      return { kind: 'no-data', text: `Timed out without data, so the result is unknown. ${reason}` }
    }
    const { cluster } = reading
    return this.#findUnknownName(cluster) ?? { kind: 'timed-out', reports: this.#reports, cluster }
  }

  #noteGap(state: State): void {
    if (this.#gap === 'announced') return
    const reason = explainGap(state)
    this.#gap = reason === null ? 'silent' : 'announced'
    if (reason !== null) this.#listeners.onGap(reason)
  }

  #judgeReading(state: State, reading: Reading, elapsedMs: number): DeployOutcome | null {
    const { cluster } = reading
    if (this.#gap !== null) this.#resumedAt = cluster.snapshot.takenAt
    this.#gap = null
    this.#reading = reading
    this.#firstReadingMs ??= elapsedMs
    for (const { service } of cluster.services)
      if (isSelected(service, this.#request.names)) this.#firstSeen.getOrInsert(service.id, service)
    const unknown = this.#findUnknownName(cluster)
    if (unknown !== null) return elapsedMs - this.#firstReadingMs >= UNKNOWN_NAME_MS ? unknown : null

    const causes = findCauses(state, cluster)
    const reports = [...this.#firstSeen.values()].map(first => this.#report(first, reading, causes.get(first.id)))
    this.#reports = reports
    if (reports.some(({ kind }) => kind === 'failed')) return { kind: 'failed', reports, cluster }
    for (const report of reports) this.#printChange(report, elapsedMs)
    return reports.every(({ kind }) => kind === 'ready') ? { kind: 'ready', reports, cluster } : null
  }

  #findUnknownName(cluster: Cluster): DeployOutcome | null {
    const seen = [...this.#firstSeen.values()]
    const name = this.#request.names.find(one => !seen.some(service => isSelected(service, [one])))
    return name === undefined ? null : { kind: 'unknown-name', text: explainUnknownName(name, cluster) }
  }

  /** `cause`: the problem of the service, if it has one. */
  #report(first: Service, { cluster, tasksAgeMs = 0 }: Reading, cause: SwarmProblem | undefined): ServiceReport {
    const { names, forMs } = this.#request
    const entry = cluster.serviceById.get(first.id)
    if (entry === undefined) return { service: first, kind: 'failed', line: `${first.name}: removed by someone else` }
    const { service } = entry
    const change = explainChangeByOthers(first, entry)
    if (change !== null) return { service, kind: 'failed', line: `${service.name}: ${change}` }
    const { takenAt } = cluster.snapshot
    const proof = { forMs, knownUntil: takenAt - tasksAgeMs, resumedAt: this.#resumedAt }
    const { kind, text, finding = cause?.kind } = judgeService(entry, cluster, proof)
    const hint = hasOldRollback(first, takenAt) && !names.includes(first.name) ? `. ${OLD_ROLLBACK_HINT}` : ''
    const line = kind === 'waiting' && cause !== undefined ? cause.text : `${service.name}: ${text}${hint}`
    return { service, kind, line, finding }
  }

  /** Prints no line twice while a service waits, because a crash loop would repeat its states until the timeout. */
  #printChange({ service, kind, line }: ServiceReport, elapsedMs: number): void {
    const last = this.#printed.get(service.id)
    const lines = last?.kind === kind ? last.lines : []
    const isTooSoon = last !== undefined && elapsedMs - last.atMs < MIN_LINE_GAP_MS
    if (kind === 'undecided' || isTooSoon || lines.includes(line)) return
    this.#printed.set(service.id, { kind, lines: [...lines, line], atMs: elapsedMs })
    this.#listeners.onChange(line)
  }
}

/** The deploy may still be creating its services. */
const UNKNOWN_NAME_MS = 5 * SECOND_MS
const MIN_LINE_GAP_MS = 3 * SECOND_MS

const OLD_ROLLBACK_HINT = 'If it is no longer in the stack file, name the services instead of the stack'

/** `null` while another manager may still take over, or an answer may still come. */
function explainGap(state: State): string | null {
  const { link } = state.swarm.polling
  if (link.kind === 'failed') return haveAllHostsFailed(state) ? explainFailure(state, link.problem) : null
  if (link.kind === 'no-leader') return 'The swarm has no leader'
  return isFrozen(state) ? 'The leader reaches too few managers' : null
}

/** A leader without a majority still answers, but can't store the changes of tasks. */
const isFrozen = ({ swarm: { reading } }: State): boolean => reading?.cluster.quorum.hasQuorum === false

/** A deploy clears the update status of the services in its file, so an old rollback is probably not its result. */
const hasOldRollback = (service: Service, now: number): boolean =>
  wasRolledBackBySwarm(service) && now - findRollbackTime(service) >= MINUTE_MS

/** `null` if the service still has the version that was first seen, or if Swarm has rolled it back. */
function explainChangeByOthers(first: Service, { service, kind }: ClusterService): string | null {
  if (wasRolledBackBySwarm(service)) return null
  const isNewRollback = wasRolledBack(service) && service.update?.startedAt !== first.update?.startedAt
  if (isNewRollback) return 'rolled back by someone else'
  // The scheduler of a cron service starts each run with a force update.
  const version = kind === 'cron' ? 'unforcedVersion' : 'version'
  return service.template[version] === first.template[version] ? null : formatResultDetail({ kind: 'update-replaced' })
}

/** The worst problem of each service by its ID, as `status` prints it. Left data keeps no task from running. */
function findCauses(state: State, cluster: Cluster): ReadonlyMap<string, SwarmProblem> {
  const context = { ...EMPTY_CONTEXT, addressUse: addressUseOf(state), networks: knownNetworksOf(state) }
  const causes = new Map<string, SwarmProblem>()
  for (const problem of listSwarmProblems(cluster, diagnose(cluster, context))) {
    const { object, kind, isStarting } = problem
    if (object.kind === 'service' && kind !== 'data-left' && !isStarting) causes.getOrInsert(object.id, problem)
  }
  return causes
}

/** `docker service create --detach` prints the ID, so that selects a service too. */
const isSelected = (service: Service, names: readonly string[]): boolean =>
  [service.name, service.id, stackOf(service)].some(name => names.includes(name))

/** Suggests a similar name, or the services that have this name in their stack files. */
function explainUnknownName(name: string, { services }: Cluster): string {
  const all = services.map(({ service }) => service)
  const meant = all.flatMap(service => (dropStackName(service.name, stackOf(service)) === name ? service.name : []))
  const known = [...all.map(stackOf).filter(Boolean), ...all.map(service => service.name)]
  const choice = `the swarm has ${formatNames(known) || 'no services'}`
  const advice = meant.length > 0 ? `did you mean ${formatAlternatives(meant)}?` : suggestWord(name, known, choice)
  return `There is no stack or service "${name}": ${advice}`
}
