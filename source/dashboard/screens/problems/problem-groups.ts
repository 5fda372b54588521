import { memoizeLast } from '../../../basics/memoize.ts'
import { readLock } from '../../../operations/maintenance/lock.ts'
import type { Cluster, ClusterNode } from '../../../swarm/cluster/cluster.ts'
import { formatUnavailability } from '../../../swarm/cluster/placement/placement.ts'
import { findBlockers, formatWaitingServices } from '../../../swarm/doctor/blockers.ts'
import type { State } from '../../state/state.ts'
import type { Cause } from './cause.ts'
import { explainProblem } from './explain-problem.ts'
import { type ListedProblem, listProblems } from './problem-list.ts'
import { type Problems, problemsOf } from './problems.ts'

/** A problem, or several with one cause. A group has the ID and the severity of its worst service. */
export type ProblemGroup = ListedProblem & {
  /** The names of the services. Omitted for a single problem. */
  readonly members?: readonly string[]
}

/** The problems with one entry for each cause. A node that is the cause has no entry of its own. */
export function groupProblems(state: State): readonly ProblemGroup[] {
  const cluster = state.swarm.reading?.cluster
  return cluster === undefined ? listProblems(state) : groupCached(listProblems(state), problemsOf(state), cluster)
}

const groupCached = memoizeLast(
  (listed: readonly ListedProblem[], problems: Problems, cluster: Cluster): readonly ProblemGroup[] => {
    const blockers = findBlockers(problems, cluster)
    const groupOf = new Map<ListedProblem, ProblemGroup>()
    for (const all of Map.groupBy(listed, ({ id }) => blockers.get(id)?.key ?? id).values()) {
      const services = all.filter(({ kind }) => kind === 'service')
      const [worst, second] = services
      if (worst === undefined || second === undefined) continue
      const node = blockers.get(worst.id)?.node ?? null
      const group: ProblemGroup = {
        ...worst,
        name: formatWaitingServices(services.length, node),
        members: services.map(({ name }) => name),
        explain: state => explainBlocker(state, worst, node),
      }
      for (const problem of all) groupOf.set(problem, group)
    }
    return [...new Set(listed.map(problem => groupOf.get(problem) ?? problem))]
  },
)

function explainBlocker(state: State, worst: ListedProblem, entry: ClusterNode | null): Cause {
  if (entry === null) return worst.explain(state)
  const own = problemsOf(state).get(entry.node.id)
  const status = entry.isAbsent ? 'node does not report' : `node is ${formatUnavailability(entry.node)}`
  if (own === undefined) return { ...worst.explain(state), text: status }
  const cause = explainProblem(state, own)
  return entry.isAbsent ? cause : { ...worst.explain(state), text: `${status}; ${cause.text}` }
}

/** The drained or paused nodes that are up, are in no maintenance, and that services wait for. */
export function listNodesToActivate(state: State): readonly ClusterNode[] {
  const cluster = state.swarm.reading?.cluster
  const blockers = cluster === undefined ? [] : [...findBlockers(problemsOf(state), cluster).values()]
  return [
    ...new Set(
      blockers.flatMap(({ node }) => (node === null || node.isAbsent || readLock(node.node) !== null ? [] : node)),
    ),
  ]
}
