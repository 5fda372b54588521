/** A timer holds only data, so that the world can be saved. `simulator.ts` maps its event to a function. */
export type Timer = {
  readonly due: number
  /** Timers with the same due time run in the order in which they were set. */
  readonly serial: number
  readonly event: TimerEvent
}

/**
 * The fields of `World` that timers need. `world.ts` imports this file, so its type cannot be used here. `timers` is a
 * binary heap.
 */
type TimerQueue = { readonly now: number; readonly timers: Timer[]; timerSerial: number }

/** The same for `Swarm`. */
type LeaderTerm = { readonly key: string; readonly raft: { readonly term: number } }

export type TimerEvent =
  /** Set by a leader. Dropped if a new term has begun, and delayed while the leader has no majority. */
  | { readonly kind: 'leader'; readonly swarm: string; readonly term: number; readonly event: LeaderTimerEvent }
  /** `serial` is the number of the task's step. The timer is ignored if another step has begun since. */
  | { readonly kind: 'agent-step'; readonly machine: string; readonly taskId: string; readonly serial: number }
  | { readonly kind: 'plain-exit'; readonly machine: string; readonly containerId: string }
  | { readonly kind: 'timeline'; readonly step: number; readonly round: number }
  | { readonly kind: 'stream-end'; readonly stream: string }
  /** A followed log may have new lines. */
  | { readonly kind: 'log-lines'; readonly stream: string }
  | MachineTimerEvent
  | { readonly kind: 'call-deadline'; readonly call: string }
  | MembershipTimerEvent
  /** `serial` is the number of the join. The timer is ignored if the machine has started another join since. */
  | { readonly kind: 'join'; readonly machine: string; readonly serial: number }
  /** An engine or a leader may answer again, so pending calls are retried. */
  | { readonly kind: 'retry-calls' }

/** A step of a machine's membership. Ignored if the machine is no longer this node. */
export type MembershipTimerEvent = {
  readonly kind: 'certificate' | 'certificate-renewal' | 'raft-join' | 'manager-ready' | 'fork'
  readonly machine: string
  readonly nodeId: string
}

/** Each kind has a due time in the machine's state. The timer is ignored if that time has changed since. */
export type MachineTimerEvent = {
  readonly kind: 'boot' | 'election' | 'step-down' | 'reconnect'
  readonly machine: string
}

export type LeaderTimerEvent =
  | { readonly kind: 'schedule' }
  | { readonly kind: 'reap' }
  | { readonly kind: 'flush-reports' }
  | { readonly kind: 'assign'; readonly nodeId: string }
  | { readonly kind: 'restart-delay'; readonly taskId: string }
  | { readonly kind: 'stop-timeout'; readonly taskId: string }
  | { readonly kind: 'update-delay'; readonly serviceId: string; readonly update: number }
  | { readonly kind: 'update-monitored'; readonly serviceId: string; readonly update: number }
  | { readonly kind: 'role'; readonly nodeId: string }
  | { readonly kind: 'node-ready'; readonly nodeId: string }
  | { readonly kind: 'node-down'; readonly nodeId: string; readonly serial: number }
  | { readonly kind: 'orphan'; readonly nodeId: string; readonly serial: number }
  | { readonly kind: 'transfer' }

export function setLeaderTimer(world: TimerQueue, swarm: LeaderTerm, delayMs: number, event: LeaderTimerEvent): void {
  setTimer(world, delayMs, { kind: 'leader', swarm: swarm.key, term: swarm.raft.term, event })
}

/**
 * Timers cannot be cancelled. The function that handles the event must check whether it is still wanted.
 *
 * The delay is rounded up, so that a timer never runs early. Otherwise a handler that finds it too early would set it
 * again for the same instant, in an endless loop.
 */
export function setTimer(world: TimerQueue, delayMs: number, event: TimerEvent): void {
  const timer = { due: world.now + Math.max(0, Math.ceil(delayMs)), serial: world.timerSerial++, event }
  const heap = world.timers
  let index = heap.length
  heap.push(timer)
  while (index > 0) {
    const parentIndex = (index - 1) >> 1
    const parent = heap[parentIndex]
    if (parent === undefined || isEarlier(parent, timer)) break
    heap[index] = parent
    index = parentIndex
  }
  heap[index] = timer
}

/** Removes and returns the earliest timer if it is due at `until` or before. */
export function takeDueTimer(world: TimerQueue, until: number): Timer | null {
  const heap = world.timers
  const first = heap[0]
  if (first === undefined || first.due > until) return null
  const last = heap.pop()
  if (last !== undefined && heap.length > 0) siftDown(heap, last)
  return first
}

function siftDown(heap: Timer[], timer: Timer): void {
  let index = 0
  for (;;) {
    let childIndex = 2 * index + 1
    let child = heap[childIndex]
    if (child === undefined) break
    const sibling = heap[childIndex + 1]
    if (sibling !== undefined && isEarlier(sibling, child)) {
      child = sibling
      childIndex++
    }
    if (isEarlier(timer, child)) break
    heap[index] = child
    index = childIndex
  }
  heap[index] = timer
}

function isEarlier(one: Timer, other: Timer): boolean {
  return one.due < other.due || (one.due === other.due && one.serial < other.serial)
}
