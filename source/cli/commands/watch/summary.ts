/* The parts of an alert's `summary`, which is for people. All are untrusted. */

import { formatClause, formatNames } from '../../../basics/name-lists.ts'
import { listKnownManagers, mayVote } from '../../../dashboard/state/manager-states.ts'
import type { State } from '../../../dashboard/state/state.ts'
import { parseHost } from '../../../engine/endpoints/parse-host.ts'
import type { Cluster, ClusterNode, ClusterService } from '../../../swarm/cluster/cluster.ts'
import { formatAge, formatShortImage } from '../../../swarm/cluster/docker-format.ts'
import { formatLocked } from '../../../swarm/cluster/managers/autolock.ts'
import { hasTaskStuckOnError } from '../../../swarm/cluster/slots/down-reason.ts'
import { formatShortage } from '../../../swarm/cluster/slots/shortage.ts'
import { hasCondition } from '../../../swarm/cluster/slots/slot-condition.ts'
import { SLOT_PROOF, UPDATE_PROOF } from '../../../swarm/cluster/slots/stability.ts'
import { shortenPullError } from '../../../swarm/cluster/slots/task-end.ts'
import { isScaledToZero } from '../../../swarm/cluster/stacks.ts'
import { readPreviousVersion } from '../../../swarm/cluster/updates/task-version.ts'
import { isUpdateFailing } from '../../../swarm/cluster/updates/update-condition.ts'
import { findUpdateStop, isUpdateRunning } from '../../../swarm/cluster/updates/update-progress.ts'
import type { Blocker } from '../../../swarm/doctor/blockers.ts'
import type { SwarmProblem } from '../../../swarm/doctor/verdict.ts'
import { listQuorumWarnings } from '../../../swarm/doctor/warnings.ts'
import { isPausedState } from '../../../swarm/rules/update-states.ts'
import { wasRolledBack } from '../../../swarm/snapshot/service.ts'
import { formatNodeName } from '../../../swarm/snapshot/task.ts'
import type { ProblemChange } from './follow-problems.ts'

/**
 * A short name for the swarm: the docker context, or the first host. A socket has the name of its engine, or that of this
 * `machine` while there is no data.
 */
export function nameSwarm({ settings: { source, hosts }, swarm: { reading } }: State, machine: string): string {
  if (source.kind !== 'engine') return source.name
  if (source.context) return source.context
  const parsed = parseHost(hosts[0] ?? '', null)
  return parsed.ok && 'host' in parsed.address ? parsed.address.host : reading?.cluster.snapshot.self.name || machine
}

/** Joins the clauses of a summary. A clause with a capital letter begins a sentence. */
export const joinSummary = (...clauses: readonly (string | null)[]): string =>
  clauses
    .filter(clause => clause !== null)
    .reduce((summary, clause) => `${summary}${/^[A-Z]/.test(clause) ? '.' : ';'} ${clause}`)

/** The problems of a service, with a cause for a normal start, and no error twice. */
export function listServiceClauses(problems: readonly SwarmProblem[], entry: ClusterService): readonly string[] {
  const operation = wasRolledBack(entry.service) ? 'rollback' : 'update'
  return problems.flatMap(({ kind, text, isStarting }, index) => {
    if (kind === 'update-paused' && hasErrorOfPause(problems.slice(0, index), entry))
      return `the ${operation} is paused`
    if ((kind === 'short' || kind === 'stuck-task') && isReplacingTasks(entry)) {
      const subject = operation === 'update' ? 'an update' : 'a rollback'
      return [text, `${subject} is replacing its ${entry.desired === 1 ? 'task' : 'tasks'}`]
    }
    return isStarting && !hasTaskStuckOnError(entry) ? [text, 'new tasks are starting'] : text
  })
}

/** The first facts that an operator looks for when tasks fail: a recent deploy, and the nodes of a global service. */
export function listFailureClues(entry: ClusterService, cluster: Cluster): readonly string[] {
  const { service, slots } = entry
  const demand = { proof: SLOT_PROOF.screen, entry, cluster }
  const failing = slots.filter(slot => hasCondition(slot, ['failing', 'unproven'], demand))
  if (failing.length === 0) return []
  const hasWorkingNode = service.mode.kind === 'global' && slots.some(slot => hasCondition(slot, ['working'], demand))
  const nodes = failing.flatMap(({ tasks: [task] }) => (task === undefined ? [] : formatNodeName(task.nodeId, cluster)))
  return [...(hasWorkingNode ? [`it fails only on ${formatNames(nodes)}`] : []), ...describeDeploy(entry, cluster)]
}

/** Names a recent update whose tasks fail. A paused update has a clause of its own. */
function describeDeploy(entry: ClusterService, { snapshot: { takenAt } }: Cluster): readonly string[] {
  const { service } = entry
  const startedAt = service.update?.startedAt ?? null
  if (
    startedAt === null ||
    isPausedState(service.update?.state) ||
    !isUpdateFailing(entry, takenAt, UPDATE_PROOF.recentUpdate)
  )
    return []
  const hasNewImage = readPreviousVersion(service).image !== service.image
  const change = hasNewImage ? `${formatShortImage(service.image)} was deployed` : 'it was updated'
  return [`${change} ${formatAge(startedAt, takenAt)}`]
}

/** Whether one of the problems quotes the error that has paused the update of the service. */
function hasErrorOfPause(problems: readonly SwarmProblem[], entry: ClusterService): boolean {
  const stop = findUpdateStop(entry)
  return (
    stop.kind === 'task' &&
    stop.error !== '' &&
    problems.some(({ text }) => text.includes(shortenPullError(stop.error)))
  )
}

/** Whether an update or a rollback runs, and the missing tasks are on their way without an error. */
export const isReplacingTasks = ({ service, kind, slots }: ClusterService): boolean =>
  kind === 'server' &&
  isUpdateRunning(service) &&
  slots.every(slot => hasCondition(slot, ['working', 'finished', 'starting']))

/**
 * The effects of a node's problem: the services that wait for the node, and for a manager the risk to the quorum. Other
 * advice about the managers is left out, because it can wait for the morning, and a manager may only be rebooting.
 */
export function listNodeEffects(
  { node }: ClusterNode,
  blockers: ReadonlyMap<string, Blocker>,
  { serviceById, snapshot, quorum }: Cluster,
): readonly string[] {
  const waiting = [...blockers].flatMap(([id, { key }]) => (key === node.id && serviceById.get(id)?.service.name) || [])
  const advice = quorum.advice.filter(({ kind }) => kind === 'no-tolerance')
  const warnings = node.manager === null ? [] : listQuorumWarnings({ snapshot, quorum: { ...quorum, advice } })
  return [...formatClause(waiting, 'waits for it', 'wait for it'), ...warnings.map(({ text }) => text)]
}

/**
 * Names the managers that have no vote and can come back. They may be up, because a leader that is cut off reports the others
 * as unreachable.
 */
export function listAbsentManagers(state: State): readonly string[] {
  const absent = listKnownManagers(state).filter(manager => !mayVote(manager) && manager.condition !== 'old-entry')
  const locked = absent.flatMap(({ name, condition }) => (condition === 'locked' ? name : []))
  const others = absent.flatMap(({ name, condition }) => (condition === 'locked' ? [] : name))
  return [
    ...(locked.length === 0 ? [] : [formatLocked(locked)]),
    ...formatClause(others, 'was last seen unreachable', 'were last seen unreachable'),
  ]
}

/** The state of an object at the end of its alert. */
export type FinalState = {
  readonly text: string
  /** The log needs the text too, or the end would look like a recovery. */
  readonly isRemark?: boolean
}

export function describeFinalState({ problem, isUnsolved }: ProblemChange, cluster: Cluster | null): FinalState {
  const { subject, object, text, summary } = problem
  if (isUnsolved) return { text }
  if (object === 'engine') return { text: 'Data arrives again' }
  if (object === 'quorum' && cluster?.quorum.leader)
    return { text: `The swarm has a leader again: ${cluster.quorum.leader.name}` }
  if (cluster !== null && subject?.kind === 'node') return describeNode(subject.name, cluster.nodeById.get(subject.id))
  const ofService = cluster !== null && subject?.kind === 'service' ? describeService(subject.name, cluster) : null
  return ofService ?? { text: `it was: ${summary}` }
}

function describeNode(name: string, entry: ClusterNode | undefined): FinalState {
  if (entry === undefined) return { text: `${name} was removed`, isRemark: true }
  const { state, availability } = entry.node
  return { text: `${name} is ${state}${availability === 'drain' ? ' and drained' : ''}`, isRemark: state === 'down' }
}

/** Null if the number of its running tasks says nothing, because they are meant to end. */
function describeService(name: string, { services }: Cluster): FinalState | null {
  const entry = services.find(({ service }) => service.name === name)
  if (entry === undefined) return { text: `${name} was removed`, isRemark: true }
  // A cron service has no replicas between its runs.
  if (entry.kind !== 'cron' && isScaledToZero(entry.service)) return { text: `${name} was scaled to 0`, isRemark: true }
  return entry.kind === 'server' ? { text: formatShortage(name, { ...entry, cause: '' }) } : null
}
