import assert from 'node:assert/strict'
import type { ApiNode } from '../../../source/swarm/api/node.ts'
import type { SimulatedSwarm } from '../simulated-swarm.ts'

/**
 * Returns the state of each node as `docker node ls` shows it on this machine: `ready leader`, `down unreachable`,
 * `ready`.
 */
export function listNodes(swarm: SimulatedSwarm, machine = 'node1'): Readonly<Record<string, string>> {
  const { status, value, body } = swarm.call('GET', '/nodes', undefined, machine)
  assert.equal(status, 200, body)
  const rows = (value as readonly ApiNode[]).map(({ Description, Status, ManagerStatus }) => {
    const part = ManagerStatus?.Leader === true ? 'leader' : (ManagerStatus?.Reachability ?? '')
    return [Description?.Hostname ?? '', `${Status?.State} ${part}`.trim()] as const
  })
  return Object.fromEntries(rows.toSorted(([one], [other]) => (one < other ? -1 : 1)))
}

/** Returns the hostname of the raft leader, even if no manager reports it; `''` without a leader. */
export function leaderOf(swarm: SimulatedSwarm): string {
  const [{ raft, nodes } = assert.fail('There is no swarm')] = Object.values(swarm.simulator.world.swarms)
  return nodes[raft.leaderId]?.description.hostname ?? ''
}

/** Advances the clock until the condition is true, and returns the number of seconds. Fails after ten minutes. */
export function secondsUntil(swarm: SimulatedSwarm, isSo: () => boolean): number {
  for (let ms = 0; ms < 600_000; ms += 100) {
    if (isSo()) return ms / 1_000
    swarm.pass(100)
  }
  return assert.fail('The condition is still false after ten minutes')
}
