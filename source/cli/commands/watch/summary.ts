/* The parts of an alert's `summary`, which is for people. Unlike its `text`, their wording may change. All are untrusted. */

import { formatClause } from '../../../basics/name-lists.ts'
import type { State } from '../../../dashboard/state/state.ts'
import { parseHost } from '../../../engine/endpoints/parse-host.ts'
import type { Cluster, ClusterNode } from '../../../swarm/cluster/cluster.ts'
import { formatShortage } from '../../../swarm/cluster/shortage.ts'
import { isScaledToZero } from '../../../swarm/cluster/stacks.ts'
import type { Blocker } from '../../../swarm/doctor/blockers.ts'
import type { SwarmProblem } from '../../../swarm/doctor/verdict.ts'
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

/** Adds a cause for tasks that start normally, because the dashboard's text has none. */
export const formatSummaryClause = ({ text, isStarting }: SwarmProblem): string =>
  isStarting ? `${text}; new tasks are starting` : text

/** The effects of a node's problem: the services that wait for the node, and for a manager the warnings about the quorum. */
export function listNodeEffects(
  nodeId: string,
  problems: readonly SwarmProblem[],
  blockers: ReadonlyMap<string, Blocker>,
  { nodeById, serviceById }: Cluster,
): readonly string[] {
  const waiting = [...blockers].flatMap(([id, { key }]) => (key === nodeId && serviceById.get(id)?.service.name) || [])
  const isManager = nodeById.get(nodeId)?.node.manager != null
  return [
    ...formatClause(waiting, 'waits for it', 'wait for it'),
    ...problems.flatMap(({ object, text }) => (isManager && object.kind === 'quorum' ? text : [])),
  ]
}

/** The state of an object at the end of its alert. */
export type FinalState = {
  readonly text: string
  /** The log needs the text too, or the end would look like a recovery. */
  readonly isRemark?: boolean
}

export function describeFinalState({ problem, isUnsolved }: ProblemChange, cluster: Cluster | null): FinalState {
  const { subject, text, summary } = problem
  if (isUnsolved) return { text }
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
