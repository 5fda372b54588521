import { isNeededForQuorum } from '../../operations/maintenance/check-node.ts'
import { readLock } from '../../operations/maintenance/lock.ts'
import { isNodeAway } from '../../operations/maintenance/maintenance.ts'
import { DEFAULT_WORK_SETTINGS } from '../../operations/maintenance/node-work.ts'
import type { ClusterNode } from '../../swarm/cluster/cluster.ts'
import { type EngineProblem, needsTerminalLogin } from '../../swarm/connection/engine-problem.ts'
import { isCountedLogin } from '../../swarm/connection/ssh-refusal.ts'
import { findManagerOfHost } from './hosts.ts'
import { isStale } from './last-known.ts'
import { isUnderWay } from './maintenance.ts'
import { listKnownManagers, mayVote } from './manager-states.ts'
import type { State } from './state.ts'

/**
 * The manager whose maintenance explains why the swarm does not answer. `null` if there is none, or after the time limit
 * of a reboot. Other users' dashboards recognise the manager by its lock.
 */
export function findAwaitedManager(state: State): ClusterNode | null {
  const { reading, maintenance, polling } = state.swarm
  if (reading === null || (!isStale(state) && reading.cluster.quorum.hasQuorum)) return null
  const { cluster, receivedAt } = reading
  const own = isUnderWay(maintenance.run) ? maintenance.run?.maintenance : undefined
  const { limitMs } = own?.work?.reboot ?? (state.settings.work ?? DEFAULT_WORK_SETTINGS).reboot
  const managers = listKnownManagers(state)
  const isAway = ({ node }: ClusterNode): boolean => {
    const maintained = own?.nodes.find(({ nodeId }) => nodeId === node.id)
    return maintained === undefined ? readLock(node) !== null : isNodeAway(maintained)
  }
  const entry = managers.flatMap(({ nodeId }) => cluster.nodeById.get(nodeId) ?? []).find(isAway)
  if (entry === undefined || state.now - receivedAt >= limitMs) return null
  const { link, host } = polling
  const others = managers.filter(({ nodeId }) => nodeId !== entry.node.id)
  if (!others.every(mayVote)) return null
  if (link.kind === 'failed') {
    const isOtherManager = host === reading.host && !entry.isSelf
    if (isOtherManager || !mayBeReboot(link.problem)) return null
    return isNeededForQuorum(entry, cluster) || entry.isSelf ? entry : null
  }
  // If only this manager answers, another one is missing.
  const answering = managers.filter(({ condition }) => condition === 'up')
  const isAlone =
    link.kind === 'no-leader' &&
    others.length > 0 &&
    answering.length > 0 &&
    !others.some(other => answering.includes(other))
  return isNeededForQuorum(entry, cluster) && !isAlone ? entry : null
}

/** Whether this user's maintenance works on the manager of a host. Its engine may answer, and stop a moment later. */
export function isHostAway(state: State, host: number): boolean {
  const { run } = state.swarm.maintenance
  const away = isUnderWay(run) ? run?.maintenance.nodes.find(isNodeAway) : undefined
  return away !== undefined && findManagerOfHost(state, host)?.id === away.nodeId
}

/** Other problems need the user, so their own message must stay in sight. */
const mayBeReboot = (problem: EngineProblem): boolean =>
  problem.kind === 'ssh'
    ? !isCountedLogin(problem) && !needsTerminalLogin(problem)
    : PROBLEMS_OF_REBOOT.includes(problem.kind)

const PROBLEMS_OF_REBOOT: readonly EngineProblem['kind'][] = [
  'no-socket',
  'refused',
  'unreachable',
  'host-not-found',
  'proxy',
  'closed',
  'not-ready',
  'joining',
  'locked',
  'hanging',
  'no-leader',
]
