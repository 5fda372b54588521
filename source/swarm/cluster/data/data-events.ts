import { memoize } from '../../../basics/memoize.ts'
import { MINUTE_MS } from '../../../basics/time-units.ts'
import { hasFailed } from '../../life/outcome.ts'
import { isTerminal } from '../../rules/task-states.ts'
import type { Task } from '../../snapshot/task.ts'
import { formatNodeName, formatTaskName } from '../../snapshot/task.ts'
import type { ClusterService, ComparableCluster, SwarmEvent } from '../cluster.ts'
import { findEligibleNodes } from '../placement/placement.ts'
import { lifetimeOf } from '../slots/stability.ts'
import { isSameVersion } from '../updates/task-version.ts'
import { findPersistentMounts, hasRun, isPath, isSameMachine, mayNodesShare } from './local-data.ts'
import { sortVolumes } from './node-volumes.ts'
import { isFalseStart, predatesMounts, wasStopped } from './slot-home.ts'
import { listOpenedVolumes } from './task-volumes.ts'

/** Returns an event if a task has started on another node than the one where its slot has last worked. */
export function findDataLeftEvents(
  task: Task,
  before: ComparableCluster,
  after: ComparableCluster,
): readonly SwarmEvent[] {
  const { serviceId, nodeId, slot, createdAt, stateAt } = task
  const entry = after.serviceById.get(serviceId)
  if (entry?.service.mode.kind !== 'replicated') return []
  const { service, kind } = entry
  const mounts = findPersistentMounts(entry)
  if (mounts.length === 0) return []
  // With a short task history, Swarm may already have deleted the predecessor. The earlier reading still has it.
  const histories = [before.serviceById.get(serviceId), entry].flatMap(one =>
    one === undefined ? [] : indexTasks(one),
  )
  const remembered = after.rememberedTasks?.get(serviceId)?.get(slot) ?? []
  const listed = histories.flatMap(({ tasksInSlot }) => tasksInSlot.get(slot) ?? [])
  const known = new Map([...remembered, ...listed].map(one => [one.id, one]))
  const earlier = [...known.values()]
    .filter(other => other.createdAt < createdAt)
    .toSorted((one, other) => other.createdAt - one.createdAt)
  const worked = earlier.filter((other, index) => {
    const runMs = isTerminal(other.state) ? lifetimeOf(other) : createdAt - other.createdAt
    return hasRun(other) && !isFalseStart(other, earlier[index + 1], runMs, kind)
  })
  const [[last], [previous]] = [earlier, worked]
  if (last === undefined) return []
  const move = { from: previous === undefined ? [] : [previous.nodeId], to: [nodeId] }
  const { left } = sortVolumes(listOpenedVolumes(service, task, after), move, after)
  if (left.length === 0) return []
  const event = {
    at: stateAt,
    kind: 'data-left',
    task: entry.desired === 1 ? service.name : formatTaskName(task, after),
    to: formatNodeName(nodeId, after),
    what: left.every(isPath) ? 'data' : 'volume',
    ...(!left.every(isPath) && left.every(mayNodesShare) && { mayBeShared: true }),
  } as const
  // A crash loop would repeat its event with each restart.
  const isRestart = hasRun(last) && isSameVersion(last, task, service)
  if (previous === undefined) {
    const isHistoryCut = earlier.every(other => other.createdAt - service.createdAt > MINUTE_MS)
    const mayHaveMoved = isHistoryCut && earlier.some(hasFailed) && findEligibleNodes(service, after.nodes).length > 1
    return mayHaveMoved && !isRestart ? [{ ...event, from: '', isBack: false }] : []
  }
  const isLongLoop = previous !== last && !listed.includes(previous)
  if (isRestart && (last.nodeId === nodeId || isLongLoop)) return []
  if (isSameMachine(previous.nodeId, nodeId, after) || predatesMounts(previous, task, mounts)) return []
  // The stop has deleted the real predecessor.
  if (wasStopped(entry) && previous.createdAt < service.updatedAt) return []
  const isBack = worked.some(other => other.nodeId === nodeId)
  const wasNodeUsed = histories.some(({ tasksOnNode }) =>
    tasksOnNode.get(nodeId)?.some(other => other.slot !== slot && other.createdAt < createdAt),
  )
  const hasSlotVolume = left.some(({ isPerSlot }) => isPerSlot)
  const from = formatNodeName(previous.nodeId, after)
  return [{ ...event, from, isBack, ...(wasNodeUsed && !isBack && !hasSlotVolume && { isOfOtherSlot: true }) }]
}

/** Memoized, because an update can start thousands of tasks of one service between two readings. */
const indexTasks = memoize(({ slots }: ClusterService) => ({
  tasksInSlot: new Map(slots.map(({ number, tasks }) => [number, tasks])),
  tasksOnNode: Map.groupBy(
    slots.flatMap(({ tasks }) => tasks.filter(hasRun)),
    ({ nodeId }) => nodeId,
  ),
}))
