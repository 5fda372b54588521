import { assertNever } from '../../../basics/assert-never.ts'
import type { Operation } from '../../../operations/operation.ts'
import { notify, withNavigation } from '../../state/change-state.ts'
import { type Step, stay } from '../../state/effect.ts'
import {
  type OperationTarget,
  SWARM_TARGET,
  type ValueOperationKind,
  type ValueRequest,
} from '../../state/operations.ts'
import type { Prompt, State } from '../../state/state.ts'
import { askForOperations } from './ask-question.ts'
import { parseValue } from './parse-value.ts'
import { findObstacle } from './send-operation.ts'
import { targetNodes, targetServices } from './targets.ts'
import { defaultValue } from './value-text.ts'

/**
 * Asks for the value of an operation on the marked or selected items, in the prompt. Shows the reason instead if the
 * operation is impossible anyway.
 */
export function askForValueOfTargets(state: State, kind: ValueOperationKind): State {
  return askForValue(state, createValueRequest(state, kind))
}

/** The same for given targets. */
export function askForValue(state: State, request: ValueRequest): State {
  const { kind, targets } = request
  const { reading } = state.swarm
  const reasons = targets.map(target => findObstacle(state, createProbe(kind, target)))
  const [reason = NOTHING_SELECTED] = reasons
  if (reading === null || reasons.every(text => text !== null)) return notify(state, 'warning', reason ?? '')
  const problem = explainSingleTarget(request)
  if (problem !== null) return notify(state, 'warning', problem)
  const { text, from } = defaultValue(request, reading.cluster)
  return withNavigation(state, {
    prompt: { kind: 'value', text, valueRequest: request, ...(text !== '' && { selectionStart: from }) },
  })
}

const NOTHING_SELECTED = 'Nothing is selected here'

/** Why these targets cannot share one value; null if they can. */
const explainSingleTarget = ({ kind, targets }: ValueRequest): string | null =>
  kind === 'change-image' && targets.length > 1
    ? 'You can change the image of one service at a time. Clear the marks first.'
    : null

/**
 * Asks about the operation with the typed value. An invalid value stays in the prompt, with the error, to be corrected.
 */
export function enterValue(state: State, prompt: Prompt): Step {
  const { valueRequest, text } = prompt
  if (valueRequest === undefined || state.swarm.reading === null) return stay(withNavigation(state, { prompt: null }))
  const parsed = parseValue(valueRequest, text, state.swarm.reading.cluster)
  if (!parsed.ok) return stay(withNavigation(state, { prompt: { ...prompt, error: parsed.error } }))
  const problem = explainSingleTarget(valueRequest)
  if (problem !== null) return stay(notify(withNavigation(state, { prompt: null }), 'warning', problem))
  return askForOperations(withNavigation(state, { prompt: null }), parsed.operations)
}

/** An operation with a value that no target has, so that its guard finds only reasons against every value. */
function createProbe(kind: ValueOperationKind, { id, name }: OperationTarget): Operation {
  switch (kind) {
    case 'scale':
      return { kind, serviceId: id, name, replicas: -1 }
    case 'change-image':
      return { kind, serviceId: id, name, image: '' }
    case 'label-service':
      return { kind, serviceId: id, name, set: { '': '' }, unset: [] }
    case 'label-node':
      return { kind, nodeId: id, name, set: { '': '' }, unset: [] }
    case 'set-history-limit':
      return { kind, name, limit: -1 }
    default:
      return assertNever(kind)
  }
}

/** The request for the marked, selected or shown items. It has no targets if none of them is of the right kind. */
export function createValueRequest(state: State, kind: ValueOperationKind): ValueRequest {
  return { kind, targets: findTargets(state, kind) }
}

function findTargets(state: State, kind: ValueOperationKind): readonly OperationTarget[] {
  const cluster = state.swarm.reading?.cluster
  if (kind === 'set-history-limit') return [SWARM_TARGET]
  if (kind === 'label-node') return targetNodes(state).map(id => ({ id, name: cluster?.nodeById.get(id)?.name ?? id }))
  return targetServices(state).map(id => ({ id, name: cluster?.serviceById.get(id)?.service.name ?? id }))
}
