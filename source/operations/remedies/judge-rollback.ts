/*
 * The only place that decides whether a rollback is advised. Others propose one where it would fit, and the gate for advice
 * passes it through here. The doctor, the why page and the key bar show the result.
 */

import { assertNever } from '../../basics/assert-never.ts'
import { memoizeLast } from '../../basics/memoize.ts'
import { formatList } from '../../basics/name-lists.ts'
import type { Cluster, ClusterService } from '../../swarm/cluster/cluster.ts'
import { findCertainDataNode, findPersistentMounts } from '../../swarm/cluster/data/local-data.ts'
import { formatImageBeside } from '../../swarm/cluster/docker-format.ts'
import { findAllowedNodes, findEligibleNodes } from '../../swarm/cluster/placement/placement.ts'
import { hasTaskStuckOnError } from '../../swarm/cluster/slots/down-reason.ts'
import { findSuspectPeer, listDownPeers } from '../../swarm/cluster/updates/down-peers.ts'
import {
  findWorkingImage,
  hasLeftBrokenVersion,
  hasWaitingPreviousTask,
  judgePreviousVersion,
  mayUndoRollback,
} from '../../swarm/cluster/updates/earlier-versions.ts'
import { hasOnlyNewConstraints, isOnlyForced, readPreviousVersion } from '../../swarm/cluster/updates/task-version.ts'
import { isUpdateFailing, judgePauseOutlook } from '../../swarm/cluster/updates/update-condition.ts'
import { hasOtherVersion, isUpdateSuspect, listPresentCrashes } from '../../swarm/cluster/updates/versions.ts'
import { hasFailedToStart } from '../../swarm/life/outcome.ts'
import { wasRolledBack } from '../../swarm/snapshot/service.ts'
import { explainNewPlacement } from '../data/new-placement.ts'
import { isRollback, operationRemedy, type Proposal, type Remedy, rollbackRemedy } from './remedy.ts'

/** Whether a rollback is advised, and on which condition. `certain` and `again` need a task of its version that has worked. */
export type RollbackVerdict =
  | 'none'
  | 'certain'
  /** No task shows that the previous version has worked. */
  | 'if-worked'
  /** No available node meets the constraints of the previous version. */
  | 'if-node'
  /** The tasks crash, and the update is only one possible cause. */
  | 'if-cause'
  /** The update is paused, but its new tasks run. */
  | 'if-failing'
  /** The tasks of a rollback fail, for example on data of the newer version. A second rollback returns to that version. */
  | 'again'
  | 'again-if-worked'
  /** The newer version has worked, and has crashed later. */
  | 'again-if-outside'

export const judgeRollback = memoizeLast((entry: ClusterService, cluster: Cluster): RollbackVerdict => {
  const { service } = entry
  const now = cluster.snapshot.takenAt
  // After a force update, a rollback would only restart the same version.
  if (!hasOtherVersion(service) || isOnlyForced(service) || hasWaitingPreviousTask(entry, cluster)) return 'none'
  if (!mayVersionBeCause(entry, cluster)) return 'none'
  const previous = judgePreviousVersion(entry, cluster)
  if (previous === 'fails-alike' || previous === 'crashed-alike') return 'none'
  const isUntying = freesData(entry, cluster)
  if ((previous === 'failed' || isUntying) && findWorkingImage(entry, cluster) !== null) return 'none'
  if (isUntying && isUntyingInVain(entry, cluster)) return 'none'
  const hasDownPeer = listDownPeers(entry, cluster).length > 0
  const pause = judgePauseOutlook(entry, now)
  const hasNode = findEligibleNodes(readPreviousVersion(service), cluster.nodes).length > 0

  if (wasRolledBack(service)) {
    if (!mayUndoRollback(entry, cluster)) return 'none'
    if (previous === 'crashed-later') return 'again-if-outside'
    if (previous === 'unknown') return 'again-if-worked'
    if (hasDownPeer) return 'if-cause'
    return hasNode ? 'again' : 'if-node'
  }
  if (pause !== null && pause !== 'failing') return 'if-failing'
  const mayHaveOtherCause = hasDownPeer || previous === 'crashed-later'
  if (mayHaveOtherCause || (pause === null && listPresentCrashes(entry).length > 0)) return 'if-cause'
  if (!hasNode) return 'if-node'
  return previous === 'worked' ? 'certain' : 'if-worked'
})

const mayVersionBeCause = (entry: ClusterService, cluster: Cluster): boolean =>
  isUpdateSuspect(entry, cluster) && findSuspectPeer(entry, cluster) === null

/** Whether the previous spec lacks the constraint that keeps the service with its data. */
const freesData = (entry: ClusterService, cluster: Cluster): boolean =>
  explainNewPlacement(entry, readPreviousVersion(entry.service), cluster.nodes, cluster).some(
    ({ kind }) => kind === 'untied',
  )

/** Whether the previous version would give nothing for the data: it is the same program, or one that the user has left as broken. */
function isUntyingInVain(entry: ClusterService, cluster: Cluster): boolean {
  const [tiedTo] = findAllowedNodes(entry.service, cluster.nodes)
  const dataNode = findCertainDataNode(entry, cluster) ?? tiedTo
  if (findPersistentMounts(entry).length === 0 || dataNode !== tiedTo) return false
  return hasOnlyNewConstraints(entry.service) ? crashesAfterStart(entry) : hasLeftBrokenVersion(entry, cluster)
}

/** Another node may help if the tasks wait or are rejected, but not against a program that starts and crashes. */
function crashesAfterStart(entry: ClusterService): boolean {
  const [crash] = listPresentCrashes(entry)
  const isWaiting = entry.slots.some(({ liveTask }) => liveTask?.state === 'pending' && liveTask.error !== '')
  return crash !== undefined && !hasFailedToStart(crash) && !isWaiting && !hasTaskStuckOnError(entry)
}

/**
 * The way back that comes before all other fixes, because any update overwrites the previous spec: the rollback of an update
 * that fails, or else the image that has worked.
 */
export function proposeWayBack(
  proposals: readonly Proposal[],
  entry: ClusterService,
  cluster: Cluster,
): readonly Proposal[] {
  const { service } = entry
  const verdict = judgeRollback(entry, cluster)
  if (verdict === 'none') return proposeWorkingImage(entry, cluster)
  const isFailing = verdict !== 'if-failing' && isUpdateFailing(entry, cluster.snapshot.takenAt)
  const isSecond = verdict === 'again' || verdict === 'again-if-outside'
  if (!isFailing && !isSecond) return []
  const proposed = proposals.find(isRollback)
  if (proposed !== undefined) return [proposed]
  return isSecond || service.update?.state === 'paused' ? [rollbackRemedy(ROLL_BACK_FIRST, service, cluster)] : []
}

const IF_CAUSE = 'If the last update is the cause'
const ROLL_BACK_FIRST = 'Roll back first: the update is paused, and its new tasks fail'

function proposeWorkingImage(entry: ClusterService, cluster: Cluster): readonly Proposal[] {
  const { id: serviceId, name, image: present } = entry.service
  const found = findWorkingImage(entry, cluster)
  if (found === null || !mayVersionBeCause(entry, cluster)) return []
  const { image, hasCrashedLater } = found
  const [target, peers] = [formatImageBeside(image, present), formatDownPeers(entry, cluster)]
  const words =
    hasCrashedLater || peers !== ''
      ? `${IF_CAUSE}, return to ${target}${peers}`
      : `Return to ${target}, which has worked`
  // The key would ask for an image.
  const change = operationRemedy('other', words, { kind: 'change-image', serviceId, name, image }, cluster)
  return [{ ...change, keyAction: null, isEarlierImage: true }]
}

/** Drops a proposed rollback, or gives it the condition of its verdict. */
export function applyRollbackVerdict(remedy: Remedy, entry: ClusterService, cluster: Cluster): readonly Remedy[] {
  const verdict = judgeRollback(entry, cluster)
  const say = (instruction: string): readonly Remedy[] => [{ ...remedy, instruction }]
  const order = entry.service.update?.state === 'paused' ? 'Roll back first' : 'Roll back'
  switch (verdict) {
    case 'none':
      return []
    case 'certain':
      return [remedy]
    case 'if-worked':
      return say(`${order}, if the previous version has worked`)
    case 'if-node':
      return say(`${order}, if a node can run the previous version`)
    case 'if-cause':
      return say(`${IF_CAUSE}, roll it back${formatDownPeers(entry, cluster)}`)
    case 'if-failing':
      return say('Or roll back if the new version does not work')
    case 'again':
      return say('Roll back again: the newer version has worked')
    case 'again-if-outside':
      return say(
        `If the newer version crashed for an outside reason, roll back again${formatDownPeers(entry, cluster)}`,
      )
    case 'again-if-worked':
      return [
        { ...remedy, instruction: 'If the newer version has worked, roll back again', command: '', keyAction: null },
      ]
    default:
      return assertNever(verdict)
  }
}

/** The end of an instruction; `''` if no peer is down. */
function formatDownPeers(entry: ClusterService, cluster: Cluster): string {
  const peers = listDownPeers(entry, cluster)
  const names = formatList(peers.map(({ service }) => service.name))
  return names && `; ${names} ${peers.length === 1 ? 'is' : 'are'} down too`
}
