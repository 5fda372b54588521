import { EXIT_NO_READING, STATUS_EXIT_CODES } from '../basics/exit-codes.ts'
import type { Cluster, ClusterNode, ClusterService, Slot } from './cluster/cluster.ts'
import type { ServiceKind } from './cluster/service-kind.ts'
import type { Severity } from './doctor/finding.ts'
import {
  determineVerdict,
  type ProblemKind,
  type SwarmProblem,
  type SwarmProblemObject,
  type Verdict,
} from './doctor/verdict.ts'
import { majorityOf } from './rules/quorum.ts'
import { decideActivity } from './rules/task-activity.ts'
import type { UpdateState } from './rules/update-states.ts'

/**
 * The output of `swarmtop status --json`. Scripts depend on it, so keys never change. The values are words of the
 * Engine API, in lower case.
 */
type StatusReport = {
  /** The time of the reading, ISO 8601. */
  readonly time: string
  /** Only if the swarm stopped answering while the command waited: the age of the reading. */
  readonly ageSeconds?: number
  readonly source: StatusSource
  readonly verdict: Verdict
  readonly quorum: {
    /** Each number is `null` if it is unknown, which happens only without a leader. */
    readonly managers: number | null
    readonly reachable: number | null
    readonly majority: number | null
    readonly canLose: number | null
    /** Its hostname. */
    readonly leader: string | null
  }
  readonly nodes: readonly NodeReport[]
  readonly services: readonly ServiceReport[]
  readonly problems: readonly ProblemReport[]
  /** Findings of the doctor, the most severe first: the reasons and remedies for `problems`, then tips. */
  readonly advice: readonly AdviceReport[]
}

export type StatusSource = { readonly kind: 'engine' | 'simulator' | 'recording'; readonly name: string }

type NodeReport = {
  readonly hostname: string
  readonly role: string
  readonly status: string
  readonly availability: string
  /** `leader`, `reachable` or `unreachable`; `null` for a node that is not a raft member. */
  readonly managerStatus: string | null
  /** Running tasks that should run. For a node that does not report, these are the last known ones. */
  readonly tasks: number
  readonly stopping: number
  readonly unknown: number
}

type ServiceReport = {
  readonly name: string
  readonly mode: string
  /** Only a `server` is meant to keep running. */
  readonly kind: ServiceKind
  readonly running: number
  readonly stopping: number
  readonly desired: number
  /** The slots whose task has completed; `null` for a server. */
  readonly completed: number | null
  /** The state of the last update; `null` if there was none. */
  readonly update: string | null
}

type ProblemReport = {
  readonly severity: Severity
  /** `quorum`, `swarm`, `node w1`, `service api` or `network front`. */
  readonly object: string
  readonly kinds: readonly ProblemKind[]
  /** For people: its words may change. */
  readonly text: string
}

/** Scripts match `kind`. The sentences (`text`, `why`, `helps`, `note`) may change. */
export type AdviceReport = {
  /** `node-drained`, `single-replica` …; see swarm/doctor/finding.ts. */
  readonly kind: string
  readonly severity: Severity
  /** `id`: that of the service for a slot; `null` for the swarm and its managers. `note`: only about this subject. */
  readonly subjects: readonly {
    readonly kind: string
    readonly id: string | null
    readonly name: string
    readonly note: string
  }[]
  readonly text: string
  readonly why: string
  /** `helps`: what to do, the most likely remedy first. `commands`: the shell commands for it. */
  readonly helps: readonly string[]
  readonly commands: readonly string[]
}

type ReportSource = { readonly source: StatusSource; readonly time: string }

/** Creates the report of a reading. `time`: the time of the reading, ISO 8601. */
export function createStatusReport({
  cluster,
  source,
  time,
  ageSeconds,
  problems,
  advice,
}: ReportSource &
  Pick<StatusReport, 'advice' | 'ageSeconds'> & {
    readonly cluster: Cluster
    readonly problems: readonly SwarmProblem[]
  }): StatusReport {
  const { members, reachable, majority, toleratedLosses, leader } = cluster.quorum
  const updateStates = new Map(cluster.snapshot.services.map(({ id, update }) => [id, update?.state]))
  return {
    time,
    ...(ageSeconds !== undefined && { ageSeconds }),
    source,
    verdict: determineVerdict(problems),
    quorum: { managers: members.length, reachable, majority, canLose: toleratedLosses, leader: leader?.name ?? null },
    nodes: cluster.nodes.map(entry => createNodeReport(entry, leader !== null)),
    services: cluster.services.map(entry => createServiceReport(entry, updateStates.get(entry.service.id) ?? null)),
    problems: problems.map(createProblemReport),
    advice,
  }
}

/**
 * Creates the report for a manager that answers but has no leader, so there is no reading. `remoteManagers`: the number
 * of managers in its last `/info`, itself included. `detail`: its error message. Either may be unknown.
 */
export function createNoLeaderReport({
  source,
  time,
  remoteManagers = null,
  detail = '',
}: ReportSource & { readonly remoteManagers?: number | null; readonly detail?: string }): StatusReport {
  const majority = remoteManagers === null ? null : majorityOf(remoteManagers)
  return {
    time,
    source,
    verdict: 'critical',
    quorum: { managers: remoteManagers, reachable: null, majority, canLose: null, leader: null },
    nodes: [],
    services: [],
    problems: [createProblemReport(createNoLeaderProblem(detail))],
    advice: [],
  }
}

export const createNoLeaderProblem = (detail: string): SwarmProblem => ({
  severity: 'critical',
  object: { kind: 'quorum' },
  kinds: ['no-leader'],
  text: `The swarm has no leader${detail && `: ${detail}`}`,
})

/**
 * Explains how many managers are needed. It does not name the managers that are down, because one manager cannot see
 * them, and the election may only be slow.
 */
export function explainNeededManagers(managers: number | null): string {
  if (managers === 1) return 'its only manager must be restarted'
  const needed =
    managers === null ? 'more than half of its managers' : `${majorityOf(managers)} of its ${managers} managers`
  return `${needed} must be up and connected; start or reconnect the others`
}

export function findExitCode(report: StatusReport | null): number {
  return report === null ? EXIT_NO_READING : STATUS_EXIT_CODES[report.verdict]
}

function createNodeReport({ node, name, tasks, stopping, unknown }: ClusterNode, hasLeader: boolean): NodeReport {
  const { role, state, availability, manager } = node
  const managerStatus = hasLeader && manager?.isLeader ? 'leader' : (manager?.reachability ?? null)
  const running = tasks.filter(task => decideActivity(task, false) === 'running').length
  return { hostname: name, role, status: state, availability, managerStatus, tasks: running, stopping, unknown }
}

/** With a task history limit of 1, the last run of a timer is not known. */
const hasCompleted = ({ idleReason, downReason, tasks }: Slot): boolean =>
  downReason?.kind === 'ended'
    ? downReason.state === 'complete'
    : idleReason !== null && tasks.some(({ state }) => state === 'complete')

/** `update`: the engine's own word, also for an update that is paused only because a task has completed. */
function createServiceReport(entry: ClusterService, update: UpdateState | null): ServiceReport {
  const { service, kind, running, stopping, desired, idle, slots } = entry
  const completed = kind === 'job' ? idle : slots.filter(hasCompleted).length
  return {
    name: service.name,
    mode: service.mode.kind,
    kind,
    running,
    stopping,
    desired,
    completed: kind === 'server' ? null : completed,
    update,
  }
}

const createProblemReport = ({ severity, object, kinds, text }: SwarmProblem): ProblemReport => ({
  severity,
  object: formatKindAndName(object),
  kinds,
  text,
})

export const formatKindAndName = (object: SwarmProblemObject): string =>
  'name' in object ? `${object.kind} ${object.name}` : object.kind
