import { toleranceOf } from '../../../source/operations/consequences/tolerance.ts'
import type {
  Plan,
  PlannedMove,
  PlannedPendingTask,
  PlannedShortage,
  PlannedUpdate,
} from '../../../source/operations/plan/plan.ts'
import type { NodeIdentity } from '../../../source/swarm/cluster/cluster.ts'
import { nodeIdOf, serviceIdOf } from './api.ts'

/** By default a plan that moves no tasks, in a swarm with three managers. */
export function planOf(fields: Partial<Plan> = {}): Plan {
  const three = toleranceOf(3, 3)
  return {
    operations: [],
    moves: [],
    pendingTasks: [],
    shortages: [],
    stillFailing: [],
    assumptions: [],
    missingObjects: [],
    updates: [],
    quorum: { before: three, during: three, after: three },
    leaderChange: null,
    refusals: [],
    end: { kind: 'converged', afterMs: 12_000 },
    estimateReason: null,
    ...fields,
  }
}

/** `move('api.3', 'w1', 'w2', 'w3')`: the task moves from w1 to w2 or w3. */
export function move(task: string, from: string, ...to: string[]): PlannedMove {
  return {
    ...place(task),
    change: 'moves',
    fails: 'never',
    from: [node(from)],
    to: nodes(to),
    possibleTasks: [task],
    count: null,
  }
}

export const start = (task: string, ...to: string[]): PlannedMove => ({
  ...place(task),
  change: 'starts',
  fails: 'never',
  from: null,
  to: nodes(to),
  possibleTasks: [task],
  count: null,
})

/** A task that ends on a node as intended, or that is lost there. */
export const stop = (change: 'ends' | 'lost', task: string, from: string): PlannedMove => ({
  ...place(task),
  change,
  fails: 'never',
  from: [node(from)],
  to: null,
  possibleTasks: [task],
  count: null,
})

export const wait = (task: string, reason: string): PlannedPendingTask => ({
  ...place(task),
  reason,
  wasPending: false,
  possibleTasks: [task],
})

/** `forMs`: `null` if the number of running tasks stays at `lowest`. */
export const gap = (
  service: string,
  lowestRunning: number,
  desired: number,
  forMs: number | null,
): PlannedShortage => ({
  serviceId: serviceIdOf(service),
  service,
  desired,
  leastRunningAfter: forMs === null ? lowestRunning : desired,
  mostRunningAfter: forMs === null ? lowestRunning : desired,
  isPermanent: forMs === null,
  lowestRunning,
  durationMs: forMs ?? 0,
})

export const update = (service: string, state: PlannedUpdate['state'], message = ''): PlannedUpdate => ({
  serviceId: serviceIdOf(service),
  service,
  state,
  message,
})

function place(task: string) {
  const dot = task.lastIndexOf('.')
  const service = task.slice(0, dot)
  return { serviceId: serviceIdOf(service), service, slot: task.slice(dot + 1), task }
}

export const node = (name: string): NodeIdentity => ({ nodeId: nodeIdOf(name), name })

function nodes(names: readonly string[]): PlannedMove['to'] {
  const [first, ...others] = names.map(node)
  return first === undefined ? null : [first, ...others]
}
