import { DAY_MS, MILLISECOND_NS } from '../../basics/time-units.ts'
import { DEFAULT_CLUSTER_SPEC } from '../state/new-swarm.ts'
import { hasReservations, type NodeStatus, type StoredNode } from '../state/objects.ts'
import { drawWithin } from '../state/random.ts'
import { tasksOfNode, transact } from '../state/store.ts'
import type { Swarm } from '../state/swarm.ts'
import { setLeaderTimer } from '../state/timers.ts'
import type { World } from '../state/world.ts'

const JITTER_MS = 500
const GRACE_PERIODS = 3
const UNKNOWN_GRACE_PERIODS = 6
const ORPHANED_AFTER_MS = DAY_MS

const UNKNOWN_MESSAGE = 'Node moved to "unknown" state due to leadership change in cluster'

/**
 * Starts the heartbeat timeout of a node that has lost its connection: three periods from its last heartbeat. Single
 * heartbeats are not simulated, so the time of the last one is drawn here.
 *
 * Source: moby/swarmkit manager/dispatcher/{dispatcher,nodes,period}.go
 */
export function startHeartbeatTimeout(world: World, swarm: Swarm, nodeId: string): void {
  const sinceHeartbeatMs = drawWithin(world.random, [0, drawPeriodMs(world, swarm)])
  setDownTimer(world, swarm, nodeId, GRACE_PERIODS * drawPeriodMs(world, swarm) - sinceHeartbeatMs)
}

/**
 * Marks all nodes unknown after a new leader was elected, except for those that are down. Each node has six heartbeat
 * periods to register.
 */
export function markNodesUnknown(world: World, swarm: Swarm): void {
  transact(world, swarm, transaction => {
    for (const { id, status } of Object.values(swarm.nodes)) {
      if (status.state === 'down') {
        setOrphanTimer(world, swarm, id)
        continue
      }
      transaction.updateNode(id, { status: { ...status, state: 'unknown', message: UNKNOWN_MESSAGE } })
      setDownTimer(world, swarm, id, UNKNOWN_GRACE_PERIODS * drawPeriodMs(world, swarm))
    }
  })
}

/**
 * Marks a node down after its timeout. `serial` is the timer's number. It is outdated if the node has registered since.
 */
export function markNodeDown(world: World, swarm: Swarm, nodeId: string, serial: number): void {
  const node = swarm.nodes[nodeId]
  if (node === undefined || swarm.leaderMemory.dispatcher.missingNodes[nodeId] !== serial) return
  transact(world, swarm, transaction => transaction.updateNode(nodeId, { status: downStatus(node) }))
  setOrphanTimer(world, swarm, nodeId)
}

/** Marks the tasks of a node as orphaned after the node has been down for a day. */
export function markTasksOrphaned(world: World, swarm: Swarm, nodeId: string, serial: number): void {
  if (swarm.leaderMemory.dispatcher.missingNodes[nodeId] !== serial) return
  const orphaned = tasksOfNode(swarm, nodeId).filter(hasReservations)
  transact(world, swarm, transaction => {
    for (const { id, status } of orphaned) {
      transaction.updateTask(id, { status: { ...status, state: 'orphaned' } })
    }
  })
}

function downStatus({ status }: StoredNode): NodeStatus {
  const isUnknown = status.state === 'unknown'
  const message = isUnknown ? 'heartbeat failure for node in "unknown" state' : 'heartbeat failure'
  return { ...status, state: 'down', message }
}

function setDownTimer(world: World, swarm: Swarm, nodeId: string, delayMs: number): void {
  setLeaderTimer(world, swarm, delayMs, { kind: 'node-down', nodeId, serial: replaceTimerSerial(swarm, nodeId) })
}

function setOrphanTimer(world: World, swarm: Swarm, nodeId: string): void {
  setLeaderTimer(world, swarm, ORPHANED_AFTER_MS, { kind: 'orphan', nodeId, serial: replaceTimerSerial(swarm, nodeId) })
}

function replaceTimerSerial({ leaderMemory }: Swarm, nodeId: string): number {
  const { dispatcher } = leaderMemory
  const serial = dispatcher.missingNodeSerial++
  dispatcher.missingNodes[nodeId] = serial
  return serial
}

/** The time until the next heartbeat. The leader chooses it again for each heartbeat. */
function drawPeriodMs(world: World, swarm: Swarm): number {
  const period =
    Number(swarm.cluster.spec.Dispatcher?.HeartbeatPeriod || DEFAULT_CLUSTER_SPEC.Dispatcher.HeartbeatPeriod) /
    MILLISECOND_NS
  return period + drawWithin(world.random, [-JITTER_MS, JITTER_MS])
}
