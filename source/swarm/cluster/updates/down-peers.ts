/*
 * A program often crashes because a service that it needs is down. Swarm has no dependencies between services, so this is a
 * guess from their networks and their times. A *peer* is a server that shares a network with a service.
 */

import { memoizeLast } from '../../../basics/memoize.ts'
import { HOUR_MS, MINUTE_MS } from '../../../basics/time-units.ts'
import { mayHaveRun } from '../../life/task-times.ts'
import { isTerminal } from '../../rules/task-states.ts'
import type { Task } from '../../snapshot/task.ts'
import type { Cluster, ClusterService } from '../cluster.ts'
import { hasCrashed } from '../service-kind.ts'
import { hasCondition } from '../slots/slot-condition.ts'
import { findProofMs, lifetimeOf, SLOT_PROOF, UPDATE_PROOF } from '../slots/stability.ts'
import { isScaledToZero } from '../stacks.ts'
import { createWantedFilter, listKnownTasks, readPreviousVersion } from './task-version.ts'
import { hasVersionToReturnTo, isUpdateSuspect, listPresentCrashes } from './versions.ts'

/** The peers that are down while the program of a service crashes. A task that has not started needed none of them. */
export const listDownPeers = memoizeLast((entry: ClusterService, cluster: Cluster): readonly ClusterService[] => {
  if (!listPresentCrashes(entry).some(hadContainer)) return []
  return listPeers(entry, cluster).filter(peer => isDown(peer, cluster))
})

/** Whether a peer may have been down during all these crashes: it is down now, or all its tasks have started since. */
export function mayPeerHaveBeenDown(entry: ClusterService, crashes: readonly Task[], cluster: Cluster): boolean {
  const lastAt = crashes.reduce((at, { stateAt }) => Math.max(at, stateAt), 0)
  const hasReturned = ({ running, slots }: ClusterService): boolean =>
    running > 0 && slots.every(({ runningTasks }) => runningTasks.every(({ stateAt }) => stateAt > lastAt))
  return (
    crashes.every(hadContainer) && listPeers(entry, cluster).some(peer => hasReturned(peer) || isDown(peer, cluster))
  )
}

const hadContainer = ({ containerId }: Task): boolean => containerId !== ''

const listPeers = ({ service: { id, networks } }: ClusterService, { services }: Cluster): readonly ClusterService[] =>
  services.filter(
    ({ service, kind }) =>
      kind === 'server' && service.id !== id && service.networks.some(network => networks.includes(network)),
  )

/** A crash loop counts, also between two crashes. So does a recent scale to 0. */
function isDown(entry: ClusterService, cluster: Cluster): boolean {
  const { service, slots, desired } = entry
  const isChangeRecent = service.hasPreviousSpec && cluster.snapshot.takenAt - service.updatedAt < HOUR_MS
  if (isScaledToZero(service)) return isChangeRecent && !isScaledToZero(readPreviousVersion(service))
  return (
    desired > 0 && !slots.some(slot => hasCondition(slot, ['working'], { proof: SLOT_PROOF.screen, entry, cluster }))
  )
}

/**
 * The peer that may have caused the crashes of a service: the present version had worked until that peer went down. A peer
 * whose own update is a suspect does not count, because one deploy may have broken both.
 */
export const findSuspectPeer = memoizeLast((entry: ClusterService, cluster: Cluster): ClusterService | null => {
  const peers = listDownPeers(entry, cluster).filter(
    peer => !hasVersionToReturnTo(peer.service) || !isUpdateSuspect(peer, cluster),
  )
  if (peers.length === 0) return null
  const tasks = listKnownTasks(entry, cluster).filter(createWantedFilter(entry))
  if (!tasks.some(task => measureRun(task, cluster) >= WORK.minMs)) return null
  const crashes = tasks.filter(task => hasCrashed(task, entry.kind))
  // The version must have outlived its earlier crashes, which may be those of a slow loop.
  const beginsCrashes = (at: number): boolean =>
    crashes.some(({ stateAt }) => stateAt >= at && stateAt - at < WORK.minMs) &&
    crashes.every(task => task.stateAt >= at || at - task.stateAt >= findProofMs([task], WORK))
  // Later ones may only have crashed for the same reason.
  const [first] = peers
    .map(peer => ({ peer, at: findDownTime(peer, cluster) }))
    .filter(({ at }) => beginsCrashes(at))
    .toSorted((one, other) => one.at - other.at)
  return first?.peer ?? null
})

const WORK = UPDATE_PROOF.version.newTaskRun

/** The earliest time at which the last working task of a service may have stopped; 0 if no task shows it. */
function findDownTime(entry: ClusterService, cluster: Cluster): number {
  if (isScaledToZero(entry.service)) return entry.service.updatedAt
  const findEnd = (task: Task): number => {
    if (hasCrashed(task, entry.kind)) return task.stateAt
    const node = cluster.nodeById.get(task.nodeId)?.node
    return (isTerminal(task.state) ? task.stateAt : (node?.updatedAt ?? 0)) - LATE_REPORT_MS
  }
  return listKnownTasks(entry, cluster)
    .filter(task => measureRun(task, cluster) >= MINUTE_MS)
    .reduce((last, task) => Math.max(last, findEnd(task)), 0)
}

/** Clients notice a lost node or a stopping task before Swarm reports it. */
const LATE_REPORT_MS = MINUTE_MS

function measureRun(task: Task, { snapshot }: Cluster): number {
  if (!mayHaveRun(task)) return 0
  if (isTerminal(task.state)) return lifetimeOf(task)
  return task.state === 'running' ? snapshot.takenAt - task.stateAt : 0
}

/** Contains untrusted text from the cluster. */
export const explainSuspectPeer = ({ service }: ClusterService): string =>
  `${service.name} may be the cause: it went down just before these crashes, and is still down`
