import { listTargetServices, type Operation } from '../../operations/operation.ts'
import { isFormPrompt } from '../features/forms/form.ts'
import type { ChangeRequest } from '../state/operations.ts'
import type { State } from '../state/state.ts'

/** The IDs of the rows that the open confirmation or form is about. A stack has its name as its ID. */
export function listCardSubjects({ swarm, ui }: State): readonly string[] {
  const { question } = swarm.operations
  const { prompt } = ui.navigation
  if (question !== null) return listRequestSubjects(question.request)
  return isFormPrompt(prompt) && prompt.form.kind === 'edit' ? [prompt.form.service.serviceId] : []
}

function listRequestSubjects(request: ChangeRequest): readonly string[] {
  if (request.kind === 'operations') return request.operations.flatMap(listOperationSubjects)
  if (request.kind === 'sequence') return request.sequence.operations.flatMap(listOperationSubjects)
  if (request.kind === 'image') return listOperationSubjects(request.operation)
  if (request.kind === 'stacks') return request.stacks
  const change = request.kind === 'membership' ? request.change : request
  return 'nodeId' in change && change.nodeId !== null ? [change.nodeId] : []
}

function listOperationSubjects(operation: Operation): readonly string[] {
  if (operation.kind === 'restart-task') return [operation.taskId]
  if ('nodeId' in operation) return [operation.nodeId]
  if ('id' in operation) return [operation.id]
  const serviceIds = listTargetServices(operation).map(({ serviceId }) => serviceId)
  return 'stack' in operation ? [operation.stack, ...serviceIds] : serviceIds
}
