import {
  createProbes,
  explainTooManyTargets,
  findInitialText,
  type OperationTarget,
  parseValue,
  SWARM_TARGET,
  targetKindOf,
  type ValueOperationKind,
  type ValueRequest,
} from '../../../operations/values/value-request.ts'
import { notify, warn, withNavigation } from '../../state/change-state.ts'
import { type Step, stay } from '../../state/effect.ts'
import type { Prompt, State } from '../../state/state.ts'
import { askForTypedOperations } from './resolve-image.ts'
import { findObstacle } from './send-operation.ts'
import { targetNodes, targetServices } from './targets.ts'

/**
 * Asks for the value of an operation on the marked or selected items, in the prompt. Shows the reason instead if the
 * operation is impossible anyway.
 */
export function askForValueOfTargets(state: State, kind: ValueOperationKind): State {
  return askForValue(state, createValueRequest(state, kind))
}

/** The same for given targets. */
export function askForValue(state: State, request: ValueRequest): State {
  const { reading } = state.swarm
  const reasons = createProbes(request).map(probe => findObstacle(state, probe))
  const [reason = NOTHING_SELECTED] = reasons
  if (reading === null || reasons.every(text => text !== null)) return notify(state, 'warning', reason ?? '')
  const problem = explainTooManyTargets(request)
  if (problem !== null) return notify(state, 'warning', problem)
  const initial = findInitialText(request, reading.cluster) ?? { text: '' }
  return withNavigation(state, { prompt: { kind: 'value', valueRequest: request, ...initial } })
}

const NOTHING_SELECTED = 'Nothing is selected here'

/**
 * Asks about the operation with the typed value. An invalid value stays in the prompt, with the error, to be corrected.
 */
export function enterValue(state: State, prompt: Prompt): Step {
  const { valueRequest, text } = prompt
  if (valueRequest === undefined || state.swarm.reading === null) return stay(withNavigation(state, { prompt: null }))
  const parsed = parseValue(valueRequest, text, state.swarm.reading.cluster)
  if (!parsed.ok) return stay(withNavigation(state, { prompt: { ...prompt, error: parsed.error } }))
  const problem = explainTooManyTargets(valueRequest)
  if (problem !== null) return warn(withNavigation(state, { prompt: null }), problem)
  return askForTypedOperations(withNavigation(state, { prompt: null }), parsed.value)
}

/** The request for the marked, selected or shown items. It has no targets if none of them is of the right kind. */
export function createValueRequest(state: State, kind: ValueOperationKind): ValueRequest {
  return { kind, targets: findTargets(state, kind) }
}

function findTargets(state: State, kind: ValueOperationKind): readonly OperationTarget[] {
  const cluster = state.swarm.reading?.cluster
  const targetKind = targetKindOf(kind)
  if (targetKind === 'swarm') return [SWARM_TARGET]
  if (targetKind === 'node') return targetNodes(state).map(id => ({ id, name: cluster?.nodeById.get(id)?.name ?? id }))
  return targetServices(state).map(id => ({ id, name: cluster?.serviceById.get(id)?.service.name ?? id }))
}
