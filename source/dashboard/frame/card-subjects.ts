import { findCurrentNode } from '../../operations/maintenance/maintenance.ts'
import { isCommandOperation, listTargetServices, type Operation } from '../../operations/operation.ts'
import type { Cluster } from '../../swarm/cluster/cluster.ts'
import { isFormPrompt } from '../features/forms/form.ts'
import type { OpenQuestion } from '../state/operations.ts'
import type { State } from '../state/state.ts'

/** The IDs of the rows that the open confirmation or form is about. A stack has its name as its ID, a slot its key. */
export function listCardSubjects(state: State): readonly string[] {
  const { reading, operations } = state.swarm
  const { prompt } = state.ui.navigation
  if (operations.question !== null && reading !== null)
    return listQuestionSubjects(state, operations.question, reading.cluster)
  return isFormPrompt(prompt) && prompt.form.kind === 'edit' ? [prompt.form.service.serviceId] : []
}

function listQuestionSubjects(
  state: State,
  { request, question: { action } }: OpenQuestion,
  cluster: Cluster,
): readonly string[] {
  const listSubjects = (operation: Operation): readonly string[] => listOperationSubjects(operation, cluster)
  const maintenance = state.swarm.maintenance.run?.maintenance
  if (action.kind === 'maintenance' && maintenance !== undefined) {
    const nodes = action.action === 'start' ? maintenance.nodes : [findCurrentNode(maintenance, cluster)]
    return nodes.flatMap(node => node?.nodeId ?? [])
  }
  if (action.kind === 'run-command' || action.kind === 'deploy') return listSubjects(action)
  if (request.kind === 'operations') return request.operations.flatMap(listSubjects)
  if (request.kind === 'sequence') return request.sequence.operations.flatMap(listSubjects)
  if (request.kind === 'image') return listSubjects(request.operation)
  if (request.kind === 'stacks') return request.stacks
  const change = request.kind === 'membership' ? request.change : request
  return 'nodeId' in change && change.nodeId !== null ? [change.nodeId] : []
}

function listOperationSubjects(operation: Operation, { services, serviceById }: Cluster): readonly string[] {
  if (operation.kind === 'restart-task') {
    const slots = serviceById.get(operation.serviceId)?.slots.filter(({ name }) => name === operation.task) ?? []
    return [operation.taskId, ...slots.map(({ key }) => key)]
  }
  if ('nodeId' in operation) return [operation.nodeId]
  if ('id' in operation) return [operation.id]
  const serviceIds = isCommandOperation(operation)
    ? services.flatMap(({ service }) => (operation.services.includes(service.name) ? service.id : []))
    : listTargetServices(operation).map(({ serviceId }) => serviceId)
  return 'stack' in operation ? [operation.stack, ...serviceIds] : serviceIds
}
