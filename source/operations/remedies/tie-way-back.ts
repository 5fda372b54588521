/*
 * A way back, such as a rollback, lets Swarm choose the node again. A second update for a constraint would come too late, so
 * the safe form is one edit: the earlier version with a constraint to the node that has the data.
 */

import type { ApiServiceSpec } from '../../swarm/api/service.ts'
import type { Cluster, ClusterNode, ClusterService } from '../../swarm/cluster/cluster.ts'
import { findCertainDataNode, listStaysOfSlot } from '../../swarm/cluster/data/local-data.ts'
import { isGap } from '../../swarm/cluster/data/slot-home.ts'
import { fitsWithout } from '../../swarm/cluster/placement/scheduler-view.ts'
import { readPreviousVersion } from '../../swarm/cluster/updates/task-version.ts'
import { asTexts } from '../../swarm/snapshot/read-field.ts'
import { readServiceVersion } from '../../swarm/snapshot/service.ts'
import { formatNodeName } from '../../swarm/snapshot/task.ts'
import { formatNodeConstraint } from '../changes/docker-command.ts'
import { setImage } from '../changes/image-resolution.ts'
import { ALSO_AT_SOURCE } from '../data/new-placement.ts'
import { createEditOperation, type EditService } from '../edit-service.ts'
import { formatDockerCommand } from '../operation.ts'
import { findEditProblem } from '../service-edit/check-edit.ts'
import { readPath, type SpecPath, specOf, writePath } from '../service-edit/merge-specs.ts'
import { CONSTRAINTS, imageOf } from '../service-edit/settings.ts'
import { findFlags } from '../service-edit/update-flags.ts'
import type { Proposal, Remedy } from './remedy.ts'

/** `null` unless the remedy is a way back that may leave the data of a single replica, whose node can take the task. */
export function tieWayBack(remedy: Remedy, entry: ClusterService, cluster: Cluster): Proposal | null {
  const { service } = entry
  const target = remedy.risks.some(({ kind }) => kind === 'data-left') ? findTargetSpec(remedy, entry) : null
  const dataNode = target === null ? null : findCertainDataNode(entry, cluster)
  if (target === null || dataNode === null) return null
  const constraint = formatNodeConstraint(dataNode.node.id, cluster)
  const constraints = [...asTexts(target.TaskTemplate?.Placement?.Constraints), constraint]
  const edit = { before: specOf(service), after: writePath(target, CONSTRAINTS.path, constraints) }
  if (!canRunAlone(edit.after, dataNode, entry) || findEditProblem(edit, service.id, cluster) !== null) return null
  const operation = createEdit(edit.after, entry)
  const tie = `limit ${service.name} to ${dataNode.name}, which has its data, ${ALSO_AT_SOURCE}`
  return {
    effect: 'tie',
    keyAction: null,
    instruction: `${remedy.instruction}. In the same update, ${tie}${formatLeftWrites(dataNode, entry, cluster)}`,
    command: operation.hasCommand && remedy.command !== '' ? formatDockerCommand(operation, cluster) : '',
    changes: [operation],
    nodeIds: [dataNode.node.id],
  }
}

/** The end of the instruction; `''` unless the service has last worked on another node. */
function formatLeftWrites({ node }: ClusterNode, entry: ClusterService, cluster: Cluster): string {
  const stays = entry.slots.flatMap(slot => listStaysOfSlot(slot, entry, cluster))
  const lastId =
    stays.toSorted((one, other) => one.since - other.since).findLast(stay => !isGap(stay))?.nodeId ?? node.id
  return lastId === node.id ? '' : `; it leaves what it has written on ${formatNodeName(lastId, cluster)}`
}

/** The spec to which the remedy returns. `null` for any other remedy. */
function findTargetSpec(
  { changes: [change], isEarlierImage }: Remedy,
  { service }: ClusterService,
): ApiServiceSpec | null {
  if (change?.kind === 'roll-back') return specOf(readPreviousVersion(service))
  return change?.kind === 'change-image' && isEarlierImage ? setImage(specOf(service), change) : null
}

/** Whether the spec has one replica, which fits on the node after the present tasks of the service have stopped. */
function canRunAlone(spec: ApiServiceSpec, node: ClusterNode, { service, slots }: ClusterService): boolean {
  const next = readServiceVersion(service.id, spec)
  const ownTasks = slots.flatMap(({ tasks }) => tasks)
  return next.mode.kind === 'replicated' && next.mode.replicas === 1 && fitsWithout(ownTasks, null, next, node)
}

/** No registry is asked, so the image keeps its digest. Without `revealed`, the values of variables are masked. */
function createEdit(spec: ApiServiceSpec, { service }: ClusterService): EditService {
  const before = specOf(service)
  const described = NOTES_ON_IMAGE.reduce((result, path) => writePath(result, path, readPath(before, path)), spec)
  // A recording does not show whether the values that it has left out differ.
  const isPartial = [before, spec].some(({ TaskTemplate }) => TaskTemplate?.LeftOut !== undefined)
  const changes = { spec, flags: isPartial ? null : findFlags({ before, after: described }) }
  const image = imageOf(spec) === service.image ? '' : imageOf(spec)
  const target = { serviceId: service.id, name: service.name }
  const { revealed: _, ...operation } = createEditOperation(target, before, changes, { image })
  return operation
}

/** The docker CLI sets these together with an image, and has no flag for them. */
const NOTES_ON_IMAGE: readonly SpecPath[] = [
  ['TaskTemplate', 'Placement', 'Platforms'],
  ['Labels', 'com.docker.stack.image'],
]
