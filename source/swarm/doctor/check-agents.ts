import { formatShortDuration } from '../../basics/durations.ts'
import { memoize } from '../../basics/memoize.ts'
import { HOUR_MS, MINUTE_MS } from '../../basics/time-units.ts'
import { compareNodes } from '../cluster/build-nodes.ts'
import type { Cluster, ClusterService, Slot } from '../cluster/cluster.ts'
import { findAgentRejections, isRejectedByAgent } from '../cluster/engines/stopped-agent.ts'
import { findIrregularServices, findIrregularSlots, findNotableNodes } from '../cluster/notable.ts'
import type { Task } from '../snapshot/task.ts'
import { type CheckResult, type Explanations, groupIntoFinding } from './finding.ts'
import { formatSubjects, nodeSubject } from './subject.ts'

/** A node is known to reject tasks only while a slot is down for that reason. */
export function checkAgents({ nodes, nodeById, services, snapshot }: Cluster): readonly CheckResult[] {
  const rejections = findIrregularServices(services)
    .flatMap(listRejectedSlots)
    .flatMap(slot => listPresentFailures(slot, snapshot.takenAt).filter(isRejectedByAgent))
  const rejecting = [...Map.groupBy(rejections, ({ nodeId }) => nodeId)]
    .flatMap(([id, { length }]) => (length < 2 ? [] : (nodeById.get(id) ?? [])))
    .filter(entry => entry.node.state !== 'down')
  const earlier = findNotableNodes(nodes).flatMap((entry): readonly CheckResult[] => {
    const lastAt = Math.max(...findAgentRejections(entry).map(({ stateAt }) => stateAt))
    if (rejecting.includes(entry) || snapshot.takenAt - lastAt > RECENT_REJECTION_MS) return []
    const id = `agent-was-stuck ${entry.node.id}`
    return [{ id, kind: 'agent-was-stuck', severity: 'advice', subjects: [nodeSubject(entry)], lastAt }]
  })
  const subjects = rejecting.toSorted(compareNodes).map(entry => nodeSubject(entry))
  return [...groupIntoFinding(subjects, { kind: 'agent-stuck', severity: 'degraded' }), ...earlier]
}

const listRejectedSlots = memoize((entry: ClusterService): readonly Slot[] =>
  findIrregularSlots(entry).filter(({ tasks }) => tasks.some(isRejectedByAgent)),
)

/** The rejections of a slot that Swarm does not restart count only for a few minutes. */
function listPresentFailures({ downReason, tasks }: Slot, now: number): readonly Task[] {
  if (downReason?.kind === 'failing') return tasks.filter(({ stateAt }) => stateAt >= downReason.since)
  return downReason?.kind === 'ended' && now - downReason.since < GIVEN_UP_MS ? tasks : []
}

const GIVEN_UP_MS = 5 * MINUTE_MS
const RECENT_REJECTION_MS = HOUR_MS

export const AGENT_EXPLANATIONS = {
  'agent-stuck': ({ subjects }) => ({
    text: formatSubjects(subjects, 'node', 'rejects tasks on overlay networks', 'reject tasks on overlay networks'),
    why: 'It is listed as Ready, but docker info there probably says Swarm: error. Only a restart of the engine clears this state',
  }),
  'agent-was-stuck': ({ lastAt, subjects: [first] }, now) => ({
    text: `${first.name} rejected tasks on overlay networks ${formatShortDuration(now - lastAt)} ago`,
    why: 'No service is waiting for this node. It has started no such task since, so docker info there may still say Swarm: error',
  }),
} satisfies Partial<Explanations>
