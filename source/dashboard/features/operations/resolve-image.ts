import { LOGIN_SWITCH_KEY } from '../../../operations/changes/image-resolution.ts'
import type { Operation } from '../../../operations/operation.ts'
import type { ImageOperation } from '../../../operations/questions/image-question.ts'
import type { ImageLookup } from '../../../swarm/connection/image-lookup.ts'
import { normaliseImage } from '../../../swarm/rules/images.ts'
import { withOperations } from '../../state/change-state.ts'
import { andThen, type Step, stay } from '../../state/effect.ts'
import type { ImageRequest } from '../../state/operations.ts'
import type { State } from '../../state/state.ts'
import { askForOperations, replaceQuestion } from './ask-question.ts'
import { isLookupAwaited } from './plan-question.ts'
import { addLookupToQuestion } from './update-question.ts'

/**
 * Asks about operations that the user has typed. The question about a new image opens at once, and a yes waits for
 * the answer of the registry.
 */
export function askForTypedOperations(state: State, operations: readonly Operation[]): Step {
  const [operation] = operations
  return operation !== undefined && 'resolution' in operation
    ? startLookup(state, operation, false)
    : askForOperations(state, operations)
}

function startLookup(state: State, operation: ImageOperation, sendsLogin: boolean): Step {
  const { reading, operations } = state.swarm
  const requestId = operations.lastId + 1
  const request: ImageRequest = { kind: 'image', requestId, operation, sendsLogin, lookup: null }
  const image = normaliseImage(operation.image)
  return andThen(replaceQuestion(withOperations(state, { lastId: requestId }), request), asked =>
    asked.swarm.operations.question === null || reading === null
      ? stay(asked)
      : { state: asked, effects: [{ kind: 'look-up-image', requestId, host: reading.host, image, sendsLogin }] },
  )
}

export function onImageLookedUp(state: State, requestId: number, lookup: ImageLookup): Step {
  const request = state.swarm.operations.question?.request
  return request?.kind === 'image' && request.requestId === requestId
    ? addLookupToQuestion(state, { ...request, lookup })
    : stay(state)
}

/** Toggles the login, and asks the registry again: the user may have logged in since. Null for other keys. */
export function pressLoginKey(state: State, key: string): Step | null {
  const request = state.swarm.operations.question?.request
  return request?.kind === 'image' && key === LOGIN_SWITCH_KEY
    ? startLookup(state, request.operation, !request.sendsLogin)
    : null
}

/** Ends the lookup if its question was closed, so that it reads and sends no login. Runs after every event. */
export function cancelUnwantedLookup(state: State, before: State): Step {
  const { question } = before.swarm.operations
  const isClosed = question !== null && isLookupAwaited(question) && state.swarm.operations.question === null
  return isClosed ? { state, effects: [{ kind: 'cancel-image-lookup' }] } : stay(state)
}
