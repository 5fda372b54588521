import { memoize, memoizeLast } from '../../../basics/memoize.ts'
import { MINUTE_MS } from '../../../basics/time-units.ts'
import { joinedPartsOf } from '../../../swarm/cluster/build-cluster.ts'
import type { Cluster, ClusterService, JoinedParts } from '../../../swarm/cluster/cluster.ts'
import { findOldestRecentFailure } from '../../../swarm/cluster/notable.ts'
import { findActivity } from '../../../swarm/cluster/slots/find-activity.ts'
import { hasFailedOrWasLost } from '../../../swarm/life/outcome.ts'
import type { TaskActivity } from '../../../swarm/rules/task-activity.ts'
import { isLive } from '../../../swarm/rules/task-states.ts'
import type { Task } from '../../../swarm/snapshot/task.ts'
import { dropDomain } from '../../../text/short-names.ts'
import type { Typesetter } from '../../../text/typesetter.ts'
import { currentView } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import { typesetterOf } from '../../state/typesetting.ts'
import { layoutMatrix, type MatrixLayout } from './matrix-layout.ts'

/**
 * How a task is shown, in the order within a cell. `lost`: on a node that is down or was removed. The other words
 * for a task that has not ended are those of `TaskActivity`.
 */
export type TaskSign = (typeof TASK_SIGNS)[number]

export const TASK_SIGNS = [
  'running',
  'complete',
  'stopping',
  'starting',
  'waiting',
  'unknown',
  'lost',
  'failed',
] as const

/** The tasks of one service on one node. */
export type MatrixCell = readonly TaskSign[]

export type Matrix = {
  readonly cellOf: (serviceId: string, nodeId: string) => MatrixCell
  readonly maxTasksPerCell: number
  /** All signs that occur in the matrix. */
  readonly signs: ReadonlySet<TaskSign>
  /** Running tasks by node. Nodes that are down have none, since their tasks have an unknown state. */
  readonly runningOn: ReadonlyMap<string, number>
}

/** The column of tasks without a node, and of tasks on a node that was removed. */
export const NO_NODE = ''

/** How long a failure stays in the matrix. */
const RECENT_FAILURE_MS = 5 * MINUTE_MS

/** Services by nodes. Cached until the swarm changes or a failure is no longer recent. */
export const matrixOf = memoize((cluster: Cluster): Matrix => {
  const now = readingTime(cluster)
  return buildMatrix(
    joinedPartsOf(cluster),
    findOldestRecentFailure(cluster, at => now - at < RECENT_FAILURE_MS),
  )
})

const buildMatrix = memoizeLast((cluster: JoinedParts, failuresSince: number): Matrix => {
  const rows = new Map<string, ReadonlyMap<string, MatrixCell>>()
  const runningOn = new Map<string, number>()
  const signs = new Set<TaskSign>()
  let maxTasksPerCell = 0
  for (const entry of cluster.services) {
    const row = rowOf(entry, cluster, failuresSince)
    rows.set(entry.service.id, row)
    for (const [nodeId, cell] of row) {
      maxTasksPerCell = Math.max(maxTasksPerCell, cell.length)
      for (const sign of cell) signs.add(sign)
      const runningCount = cell.lastIndexOf('running') + 1
      if (runningCount > 0) runningOn.set(nodeId, (runningOn.get(nodeId) ?? 0) + runningCount)
    }
  }
  return {
    cellOf: (serviceId, nodeId) => rows.get(serviceId)?.get(nodeId) ?? EMPTY_CELL,
    maxTasksPerCell,
    signs,
    runningOn,
  }
})

/** The cells of a service, by node. Each cell has the order of `TASK_SIGNS`. */
function rowOf(
  { service, kind, slots }: ClusterService,
  cluster: JoinedParts,
  failuresSince: number,
): ReadonlyMap<string, MatrixCell> {
  const cells = new Map<string, TaskSign[]>()
  for (const { tasks, idleReason } of slots) {
    for (const task of tasks) {
      if (kind === 'job' && task.jobIteration !== service.jobIteration) continue
      const node = cluster.nodeById.get(task.nodeId)
      const isDown = node === undefined ? task.nodeId !== '' : node.node.state === 'down'
      const sign = signOf(task, {
        isResult: idleReason?.kind === 'completed' && task === tasks[0],
        activity: findActivity(task, cluster),
        isDown,
        failuresSince,
      })
      if (sign === null) continue
      const nodeId = node === undefined ? NO_NODE : task.nodeId
      cells.getOrInsert(nodeId, []).push(sign)
    }
  }
  for (const cell of cells.values()) {
    if (cell.length > 1) cell.sort((one, other) => TASK_SIGNS.indexOf(one) - TASK_SIGNS.indexOf(other))
  }
  return cells
}

const EMPTY_CELL: MatrixCell = []

/** The columns on the screen. The view stores the leftmost node by its ID. */
export function matrixColumns(state: State): MatrixLayout & { readonly first: number } {
  const cluster = state.swarm.reading?.cluster
  const nodes = cluster?.nodes ?? []
  const typesetter = typesetterOf(state)
  const layout = layoutMatrix(state.ui.size.columns, {
    nodeNames: listVisibleNames(nodes, typesetter),
    maxTasksPerCell: cluster === undefined ? 0 : matrixOf(cluster).maxTasksPerCell,
    serviceWidth: measureServices(cluster?.services ?? [], typesetter),
    sumWidth: Math.max('RUNNING'.length, `▲ ${cluster?.desired ?? 0}/${cluster?.desired ?? 0}`.length),
  })
  const leftmost = currentView(state).selectedParts.matrix
  const firstIndex = leftmost === undefined ? 0 : nodes.findIndex(({ node }) => node.id === leftmost)
  return { ...layout, first: Math.min(Math.max(0, firstIndex), nodes.length - layout.visibleNodes) }
}

const listVisibleNames = memoizeLast((nodes: Cluster['nodes'], { toVisible, domain }: Typesetter) =>
  nodes.map(({ name }) => toVisible(dropDomain(name, domain))),
)

const measureServices = memoizeLast((services: Cluster['services'], { measure }: Typesetter): number =>
  services.reduce((widest, { service }) => Math.max(widest, measure(service.name)), 0),
)

/** The time of the reading. If the engine did not report it, the last change of a task. */
function readingTime({ snapshot }: Cluster): number {
  return snapshot.takenAt !== 0 ? snapshot.takenAt : snapshot.tasks.reduce((at, task) => Math.max(at, task.stateAt), 0)
}

/** `isResult`: the task has done the work of its slot. */
type TaskContext = {
  readonly isResult: boolean
  readonly activity: TaskActivity
  readonly isDown: boolean
  readonly failuresSince: number
}

/** `null` for a task that is over. Only recent failures and results stay visible. */
function signOf(task: Task, { isResult, activity, isDown, failuresSince }: TaskContext): TaskSign | null {
  if (hasFailedOrWasLost(task)) return task.stateAt >= failuresSince ? 'failed' : null
  if (task.state === 'complete') return isResult ? 'complete' : null
  if (activity === 'unknown' && isDown) return isLive(task.desired) ? 'lost' : null
  return activity === 'ended' ? null : activity
}
