import type { Risk } from '../../../operations/risks/risk.ts'
import {
  type EditedService,
  findMemoryRisks,
  findStackRisks,
  lowersMemoryLimit,
  memoryLimitOf,
} from '../../../operations/service-edit/edit-risks.ts'
import { findTaskUsage } from '../../state/node-reports.ts'
import type { ChangeRequest } from '../../state/operations.ts'
import type { State } from '../../state/state.ts'

/** The risks of an edit that the reading alone does not show, whether swarmtop or the docker CLI sends it. */
export function findEditRisks(state: State, request: ChangeRequest): readonly Risk[] {
  if (request.kind === 'command' && request.result?.kind !== 'plan') return []
  const edited = findEditedService(request)
  const entry = state.swarm.reading?.cluster.serviceById.get(edited?.serviceId ?? '')
  if (edited === undefined || entry === undefined) return []
  return [...findMemoryRisks(edited, entry, task => findTaskUsage(state, task).memoryBytes), ...findStackRisks(entry)]
}

/** The IDs of the nodes that the open question measures, because it lowers the memory limit of their tasks. */
export function listNodesOfEdit({ swarm: { operations, reading } }: State): readonly string[] {
  const edited = operations.question === null ? undefined : findEditedService(operations.question.request)
  const entry = reading?.cluster.serviceById.get(edited?.serviceId ?? '')
  if (edited === undefined || entry === undefined || !lowersMemoryLimit(edited, entry)) return []
  return entry.slots.flatMap(({ runningTasks }) => runningTasks.map(({ nodeId }) => nodeId))
}

function findEditedService(request: ChangeRequest): EditedService | undefined {
  if (request.kind === 'command') return request.command.edited
  if (request.kind !== 'image' && request.kind !== 'operations') return undefined
  const operation = request.kind === 'image' ? request.operation : request.operations[0]
  if (operation?.kind === 'change-image') return { serviceId: operation.serviceId, memoryBytes: 0 }
  if (operation?.kind !== 'edit-service' || operation.edit === undefined) return undefined
  const [before, after] = [memoryLimitOf(operation.edit.before), memoryLimitOf(operation.edit.after)]
  return { serviceId: operation.serviceId, memoryBytes: after === before ? 0 : after }
}
