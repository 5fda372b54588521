import { judgePlan } from '../../../operations/commands/command-plan.ts'
import type { Risk } from '../../../operations/risks/risk.ts'
import {
  type EditedService,
  findMemoryRisks,
  findStackRisks,
  lowersMemoryLimit,
  memoryLimitOf,
} from '../../../operations/service-edit/edit-risks.ts'
import type { Cluster, ClusterService } from '../../../swarm/cluster/cluster.ts'
import { findTaskUsage } from '../../state/node-reports.ts'
import type { ChangeRequest } from '../../state/operations.ts'
import type { State } from '../../state/state.ts'

/** The risks of an edit that the reading alone does not show, whether swarmtop or the docker CLI sends it. */
export function findEditRisks(state: State, request: ChangeRequest): readonly Risk[] {
  if (request.kind === 'command' && (request.result?.kind !== 'plan' || judgePlan(request.result.plan) === 'failed'))
    return []
  const cluster = state.swarm.reading?.cluster
  const editedId = request.kind === 'command' ? request.command.editedId : findEditedService(request)?.serviceId
  const edited = cluster?.serviceById.get(editedId ?? '')
  return [
    ...listNewLimits(request, cluster).flatMap(({ limit, entry }) =>
      findMemoryRisks(limit, entry, task => findTaskUsage(state, task).memoryBytes),
    ),
    ...(edited === undefined ? [] : findStackRisks(edited)),
  ]
}

/** The IDs of the nodes that the open question measures, because it lowers the memory limit of their tasks. */
export function listNodesOfEdit({ swarm: { operations, reading } }: State): readonly string[] {
  if (operations.question === null) return []
  return listNewLimits(operations.question.request, reading?.cluster).flatMap(({ entry }) =>
    entry.slots.flatMap(({ runningTasks }) => runningTasks.map(({ nodeId }) => nodeId)),
  )
}

/** The memory limits that the request lowers. */
function listNewLimits(
  request: ChangeRequest,
  cluster: Cluster | undefined,
): readonly { readonly limit: EditedService; readonly entry: ClusterService }[] {
  const plan = request.kind === 'command' && request.result?.kind === 'plan' ? request.result.plan : null
  return [plan?.loweredLimits ?? findEditedService(request) ?? []].flat().flatMap(limit => {
    const entry = cluster?.serviceById.get(limit.serviceId)
    return entry !== undefined && lowersMemoryLimit(limit, entry) ? { limit, entry } : []
  })
}

function findEditedService(request: ChangeRequest): EditedService | undefined {
  if (request.kind !== 'image' && request.kind !== 'operations') return undefined
  const operation = request.kind === 'image' ? request.operation : request.operations[0]
  if (operation?.kind === 'change-image') return { serviceId: operation.serviceId, memoryBytes: 0 }
  if (operation?.kind !== 'edit-service' || operation.edit === undefined) return undefined
  const [before, after] = [memoryLimitOf(operation.edit.before), memoryLimitOf(operation.edit.after)]
  return { serviceId: operation.serviceId, memoryBytes: after === before ? 0 : after }
}
