import type { RecordedEntry } from '../../../recording/entry.ts'
import type { SwarmEvent } from '../../../swarm/cluster/cluster.ts'
import { isNodeLoss } from '../../../swarm/cluster/events.ts'
import { estimateClockOffset, SLACK_MS } from '../../../swarm/life/node-times.ts'
import { withSwarm } from '../../state/change-state.ts'
import { isReadFromSimulation } from '../../state/clock.ts'
import type { Reading } from '../../state/observations.ts'
import type { State } from '../../state/state.ts'

/**
 * Turns the events before the next reading into journal entries. Events of a simulation keep their own times. The clocks
 * of real engines differ from ours, so their events get our time, unless they were missed in a pause, or a task ended
 * while its node or the managers did not answer.
 */
export function dateEvents(state: State, next: Reading, events: readonly SwarmEvent[]): readonly RecordedEntry[] {
  const { reading, polling } = state.swarm
  const { pause, leaderless } = polling
  const isSimulated = isReadFromSimulation(withSwarm(state, { reading: next }))
  if (pause === null || reading === null) {
    const { takenAt } = next.cluster.snapshot
    const offsetMs = estimateClockOffset(state.now, next.roundTripMs, takenAt)
    const wasDisconnected = polling.link.kind === 'no-leader' || polling.link.kind === 'failed'
    const isLate = (event: SwarmEvent) =>
      isNodeLoss(event) || (wasDisconnected && event.kind === 'task-ended' && event.at < takenAt - SLACK_MS)
    const dateLate = (event: SwarmEvent) => (isLate(event) ? event.at + offsetMs : state.now)
    return events.map(event => ({ kind: 'happening', at: isSimulated ? event.at : dateLate(event), happening: event }))
  }
  // If an election or a long outage has followed the pause, an event may belong to either.
  const isOnlyGap = leaderless === null && state.now - pause.endedAt < pause.durationMs
  // `findSwarmEvents` gives the time of a reading to an event that has none of its own.
  const hasOwnTime = (event: SwarmEvent) =>
    (event.at > reading.cluster.snapshot.takenAt || isNodeLoss(event)) &&
    event.at < next.cluster.snapshot.takenAt &&
    !isTimeOverwritten(event, events)
  return events.map(event => ({
    kind: 'happening',
    at: event.at + (isSimulated ? 0 : next.clockOffsetMs),
    happening: event,
    ...(isOnlyGap && !hasOwnTime(event) && { isInPause: true }),
  }))
}

/** Swarm stores only the time of an object's last change. A new leader changes each node, and an update its service. */
function isTimeOverwritten(event: SwarmEvent, events: readonly SwarmEvent[]): boolean {
  switch (event.kind) {
    case 'node-state-changed':
    case 'node-availability-changed':
      return events.some(
        other =>
          other.kind === 'leader-changed' ||
          (other !== event && NODE_CHANGES.has(other.kind) && 'node' in other && other.node === event.node),
      )
    case 'service-scaled':
    case 'service-image-changed':
      return events.some(other => other.kind === 'update-changed' && other.service === event.service)
    default:
      return false
  }
}

const NODE_CHANGES: ReadonlySet<SwarmEvent['kind']> = new Set([
  'node-state-changed',
  'node-availability-changed',
  'node-role-changed',
])
