import { memoizeLast } from '../../../basics/memoize.ts'
import type { Cluster, ClusterNode, Slot } from '../../../swarm/cluster/cluster.ts'
import { findPendingCause } from '../../../swarm/cluster/pending-tasks.ts'
import { findAwaitedNode, formatUnavailability } from '../../../swarm/cluster/placement.ts'
import type { Finding } from '../../../swarm/doctor/finding.ts'
import type { Service } from '../../../swarm/snapshot/service.ts'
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
        name: `${services.length} services wait${node === null ? '' : ` for ${node.name}`}`,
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

/** The drained or paused nodes that are up, and that services wait for. */
export function listNodesToActivate(state: State): readonly ClusterNode[] {
  const cluster = state.swarm.reading?.cluster
  const blockers = cluster === undefined ? [] : [...findBlockers(problemsOf(state), cluster).values()]
  return [...new Set(blockers.flatMap(({ node }) => (node === null || node.isAbsent ? [] : node)))]
}

/** A cause outside the service. `key`: the ID of the node, or else the reason why no node is suitable. */
type Blocker = { readonly key: string; readonly node: ClusterNode | null }

/** By the ID of the service. A service with a second cause is left out, because a group would hide that cause. */
const findBlockers = memoizeLast((problems: Problems, cluster: Cluster): ReadonlyMap<string, Blocker> => {
  const blockers = new Map<string, Blocker>()
  for (const { id, slots, findings } of problems.values()) {
    const service = cluster.serviceById.get(id)?.service
    if (service === undefined || findings.some(({ kind }) => OWN_CAUSES.has(kind))) continue
    const [first = null, ...others] = slots.map(slot => findBlocker(slot, service, cluster))
    if (first !== null && others.every(other => other?.key === first.key)) blockers.set(id, first)
  }
  return blockers
})

const OWN_CAUSES: ReadonlySet<Finding['kind']> = new Set([
  'update-paused',
  'update-stalled',
  'stop-overdue',
  'duplicate-task',
])

/** Failures have no blocker: two services that exit with 1 seldom do so for one reason. */
function findBlocker({ downReason, liveTask }: Slot, service: Service, cluster: Cluster): Blocker | null {
  const { nodeById } = cluster
  if (downReason?.kind === 'unreported' || downReason?.kind === 'on-down-node') {
    const node = nodeById.get(downReason.nodeId)
    return node === undefined ? null : { key: node.node.id, node }
  }
  if (downReason?.kind !== 'pending' || downReason.error === '') return null
  const node = findAwaitedNode(service, nodeById)
  return { key: node?.node.id ?? findPendingCause(liveTask, cluster) ?? downReason.error, node }
}
