import type { Operation } from '../../../operations/operation.ts'
import { DELAY_SWITCH_KEY, switchDelay } from '../../../operations/questions/offer-delay.ts'
import type { Step } from '../../state/effect.ts'
import type { ChangeRequest } from '../../state/operations.ts'
import type { State } from '../../state/state.ts'
import { replaceQuestion } from './ask-question.ts'

/** Switches the delay that the open question offers, and asks again. Null for other keys. */
export function pressDelayKey(state: State, key: string): Step | null {
  const { operations, reading } = state.swarm
  const offered = operations.question?.question.switches?.find(one => one.key === DELAY_SWITCH_KEY)
  if (key !== offered?.key || operations.question === null || reading === null) return null
  const { request } = operations.question
  return replaceQuestion(
    state,
    changeOperations(request, one => switchDelay(one, !offered.isOn, reading.cluster)),
  )
}

function changeOperations(request: ChangeRequest, change: <One extends Operation>(one: One) => One): ChangeRequest {
  if (request.kind === 'image') return { ...request, operation: change(request.operation) }
  if (request.kind === 'operations') return { ...request, operations: request.operations.map(change) }
  if (request.kind !== 'sequence') return request
  const [first, ...rest] = request.sequence.operations
  return { ...request, sequence: { ...request.sequence, operations: [change(first), ...rest.map(change)] } }
}
