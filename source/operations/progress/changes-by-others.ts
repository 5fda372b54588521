/*
 * Colleagues and pipelines change the swarm after a confirmation too. These rules compare the reading before each step of a
 * sequence with the reading that the user has confirmed.
 */

import type { Cluster, ClusterService } from '../../swarm/cluster/cluster.ts'
import { findRollbackTarget } from '../../swarm/cluster/updates/earlier-versions.ts'
import { hasDeployToUndo } from '../../swarm/cluster/updates/task-version.ts'
import { isServiceFailing } from '../../swarm/cluster/updates/update-condition.ts'
import { findUpdateStop, isUpdateRunning } from '../../swarm/cluster/updates/update-progress.ts'
import { isSameSpec } from '../../swarm/rules/same-spec.ts'
import type { Task } from '../../swarm/snapshot/task.ts'
import { resumesUpdate } from '../consequences/any-update.ts'
import { readLock } from '../maintenance/lock.ts'
import { isAlreadyDone, listTargetServices, type Operation, type OperationOf, updatesService } from '../operation.ts'
import { hasOldVersion } from '../secrets/replace-versions.ts'
import { stemOf } from '../secrets/secret-versions.ts'
import type { SequenceStop } from '../sequence.ts'
import { followDrain } from './follow-drain.ts'
import { mayPauseBeHarmless, mayUpdateBegin } from './follow-update.ts'
import type { VersionChange } from './recorded-values.ts'
import type { ResultDetail } from './result-detail.ts'
import { findUserSpec } from './review-failure.ts'

type ComparedReadings = { readonly confirmed: Cluster; readonly present: Cluster }

/** Why the operation waits for a change by others, or `null`. */
export const explainWaitForOthers = (operation: Operation, readings: ComparedReadings): string | null =>
  operation.kind === 'drain' ? explainAwaitedDrain(operation, readings) : explainAwaitedUpdate(operation, readings)

/** Someone else's drain replaces the step, but only once it has moved the tasks. */
function explainAwaitedDrain(
  { nodeId, name }: OperationOf<'drain'>,
  { confirmed, present }: ComparedReadings,
): string | null {
  const entry = present.nodeById.get(nodeId)
  const progress =
    entry?.node.availability === 'drain' ? followDrain(entry, { before: confirmed, after: present }) : null
  return progress?.kind === 'running' ? `waiting for another drain of ${name}: ${progress.text}` : null
}

/** Only an update that the confirmation has not named is awaited. */
function explainAwaitedUpdate(operation: Operation, readings: ComparedReadings): string | null {
  const { present } = readings
  const isUnderWay = ({ service }: ClusterService): boolean =>
    isUpdateRunning(service) || mayUpdateBegin(service, present)
  const mayComplete = (entry: ClusterService): boolean => resumesUpdate(entry) && mayPauseBeHarmless(entry, present)
  const awaited = listTargets(operation, readings).find(target =>
    isChanged(target)
      ? isUnderWay(target.entry) || mayComplete(target.entry)
      : wasUpdating(target) && mayComplete(target.entry),
  )
  return awaited === undefined ? null : `waiting for another update of ${awaited.entry.service.name}`
}

/** Why the operation must not be sent after the changes of others, or `null`. `isUndo`: its sequence is an undo. */
export function findStopByOthers(
  operation: Operation,
  readings: ComparedReadings,
  isUndo: boolean,
): SequenceStop | null {
  if ('nodeId' in operation) return findNewLock(operation, readings)
  for (const target of listTargets(operation, readings)) {
    const detail = judgeTarget(operation, target, readings, isUndo)
    if (detail !== null) return { kind: 'failed', name: target.entry.service.name, detail }
  }
  return null
}

/** Any update overwrites the previous spec, so a rollback would no longer undo the deploy. */
export function findStopByDeploy(operation: Operation, readings: ComparedReadings): SequenceStop | null {
  const target = listTargets(operation, readings).find(one => isDeployed(one) && changesSpec(operation, one.entry))
  return target === undefined
    ? null
    : { kind: 'failed', name: target.entry.service.name, detail: { kind: 'new-deploy' } }
}

/** A second rotation has given the service another version. Leaving it out would end with mixed versions, and say "done". */
export function findStopByRotation(operation: Operation, { serviceById }: Cluster): SequenceStop | null {
  if (operation.kind !== 'replace-versions') return null
  const service = serviceById.get(operation.serviceId)?.service
  const hasOtherVersion = ({ kind, from, to }: VersionChange): boolean => {
    const names = service?.[`${kind}s`].map(({ name }) => name) ?? []
    return !names.includes(from) && !names.includes(to) && names.some(name => stemOf(name) === stemOf(to))
  }
  return operation.changes.some(hasOtherVersion)
    ? { kind: 'failed', name: operation.name, detail: { kind: 'service-changed' } }
    : null
}

/** Whether the step sends an update. A rotation sends none to a service that has the new versions already. */
export const changesSpec = (operation: Operation, { service }: ClusterService): boolean =>
  operation.kind !== 'replace-versions' || hasOldVersion(operation.changes, service)

export const isStopByOthers = (stop: SequenceStop): boolean =>
  stop.kind === 'failed' && STOPS_BY_OTHERS.includes(stop.detail.kind)

const STOPS_BY_OTHERS: readonly ResultDetail['kind'][] = [
  'node-locked',
  'availability-changed',
  'service-changed',
  'other-update-paused',
  'other-update-fails',
]

function findNewLock(
  { nodeId, name }: Operation & { readonly nodeId: string },
  { confirmed, present }: ComparedReadings,
): SequenceStop | null {
  const [known, lock] = [confirmed, present].map(({ nodeById }) => {
    const node = nodeById.get(nodeId)?.node
    return node && readLock(node)?.text
  })
  const isNew = lock !== undefined && lock !== known
  return isNew ? { kind: 'failed', name, detail: { kind: 'node-locked', node: name } } : null
}

/** An update that ran at the confirmation may have failed since. A way back is meant for that case, so it continues. */
function judgeTarget(
  operation: Operation,
  target: Target,
  { confirmed, present }: ComparedReadings,
  isUndo: boolean,
): ResultDetail | null {
  const { known, entry } = target
  // A rollback would undo the other change, and return to the spec that the user wants to leave.
  if (operation.kind === 'roll-back') return isChanged(target) ? { kind: 'service-changed' } : null
  const wasFailing = isServiceFailing(known, confirmed)
  const mayHaveFailedSince = isChanged(target) || (wasUpdating(target) && !wasFailing && !isUndo)
  if (!mayHaveFailedSince) return null
  if (resumesUpdate(entry)) return { kind: 'other-update-paused', stop: findUpdateStop(entry, present) }
  const isNewFailure = !wasFailing || findRollbackTarget(entry, present) !== null
  return isServiceFailing(entry, present) && isNewFailure ? { kind: 'other-update-fails' } : null
}

/** Whether Swarm or another user has made the rollback that this operation is for. */
export const isRolledBackByOthers = (operation: Operation, readings: ComparedReadings): boolean =>
  operation.kind === 'roll-back' &&
  listTargets(operation, readings).some(
    target =>
      isChanged(target) &&
      !resumesUpdate(target.entry) &&
      isSameSpec(target.entry.service.specs.present, target.known.service.specs.previous),
  )

/**
 * Whether a deploy since the confirmation has done the work of this force update. `pausedNodeId`: the node of a graceful
 * drain, on which no task of the service may remain.
 */
export const isReplacedByDeploy = (operation: Operation, readings: ComparedReadings, pausedNodeId?: string): boolean =>
  operation.kind === 'force-update' &&
  listTargets(operation, readings).some(target => {
    const knownIds = new Set(target.known.slots.map(({ liveTask }) => liveTask?.id))
    const isOld = ({ id, nodeId }: Task): boolean => knownIds.has(id) || nodeId === pausedNodeId
    return isDeployed(target) && !target.entry.slots.some(({ liveTask }) => liveTask !== null && isOld(liveTask))
  })

/** Why an undo must leave its node alone: the node is not as any of the `sent` operations has set it. Otherwise `null`. */
export function findStopOfUndo(undo: Operation, sent: readonly Operation[], present: Cluster): SequenceStop | null {
  const entry = 'nodeId' in undo ? present.nodeById.get(undo.nodeId) : undefined
  if (entry === undefined || sent.some(operation => isAlreadyDone(operation, present))) return null
  const { node, name } = entry
  return { kind: 'failed', name, detail: { kind: 'availability-changed', node: name, availability: node.availability } }
}

/** A service that an operation updates. `known`: as it was at the confirmation. */
type Target = { readonly known: ClusterService; readonly entry: ClusterService }

const listTargets = (operation: Operation, { confirmed, present }: ComparedReadings): readonly Target[] =>
  (updatesService(operation) ? listTargetServices(operation) : []).flatMap(({ serviceId }) => {
    const [known, entry] = [confirmed.serviceById.get(serviceId), present.serviceById.get(serviceId)]
    return known === undefined || entry === undefined ? [] : { known, entry }
  })

const wasUpdating = ({ known }: Target): boolean => known.kind !== 'cron' && isUpdateRunning(known.service)

/** After a deploy and its rollback the spec is the same, but the update is another one. A scheduler starts each run by an update. */
const isChanged = ({ known, entry }: Target): boolean =>
  entry.service.version !== known.service.version &&
  (!isSameSpec(findUserSpec(known), findUserSpec(entry)) ||
    (entry.kind !== 'cron' && entry.service.update?.startedAt !== known.service.update?.startedAt))

/** The status of an update that had just begun at the confirmation comes later, so the specs decide. */
function isDeployed(target: Target): boolean {
  const { known, entry } = target
  return isChanged(target) && hasDeployToUndo(entry.service) && !isSameSpec(known.service.specs, entry.service.specs)
}
