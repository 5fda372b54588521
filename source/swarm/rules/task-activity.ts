import { isLive, isTerminal, isUnassigned } from './task-states.ts'

/**
 * `waiting`: for a node, for the restart delay or for the old task to stop. `stopping`: the container may still work, but
 * the load balancers send it no new connections, so it does not count as running. `unknown`: its node does not report.
 */
export type TaskActivity = 'waiting' | 'starting' | 'running' | 'stopping' | 'unknown' | 'ended'

/**
 * Decides what a task is doing now. All signs and counts come from this, in plans too: Docker's state alone says
 * `running` for a task that is stopping, and for a day after its node has failed.
 * Source: moby/moby daemon/cluster/executor/container/controller.go (Shutdown: deactivateServiceBinding)
 */
export function decideActivity(
  { state, desired }: { readonly state: string; readonly desired: string },
  isNodeAbsent: boolean,
): TaskActivity {
  if (isTerminal(state)) return 'ended'
  // A task that has not reached a node keeps its state when Swarm gives it up.
  if (isUnassigned(state)) return isLive(desired) ? 'waiting' : 'ended'
  if (isNodeAbsent) return 'unknown'
  if (!isLive(desired)) return 'stopping'
  if (state === 'running') return 'running'
  return state === 'ready' && desired === 'ready' ? 'waiting' : 'starting'
}
