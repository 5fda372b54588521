import { expandHome } from '../../../operations/values/typed-words.ts'
import { notify, withNavigation } from '../../state/change-state.ts'
import { type Step, stay } from '../../state/effect.ts'
import type { ContentRequest, SecretEffect, SecretRequest } from '../../state/secret-request.ts'
import type { State } from '../../state/state.ts'
import { isUserBusy } from '../operations/ask-question.ts'
import { findObstacle, withOperations } from '../operations/send-operation.ts'

/** Why no secret or config can be changed now, or `null`. */
export const findSecretObstacle = (state: State): string | null =>
  findObstacle(state, { kind: 'create-secret', name: '', labels: {}, isTemplate: false, files: [] })

/** Readings have no secrets and configs, and their lists on the screen may be old. So each request reads them again. */
export function lookUpSecrets(state: State, request: SecretRequest): Step {
  const obstacle = findSecretObstacle(state)
  const host = state.swarm.reading?.host
  if (obstacle !== null || host === undefined) return stay(notify(state, 'warning', obstacle ?? ''))
  return startRequest(state, 'Asking the swarm…', requestId => ({ kind: 'look-up-secrets', requestId, host, request }))
}

/** The file is read once, before the question. A later change of it is not sent. */
export function readContentFile(state: State, request: ContentRequest, file: string): Step {
  const path = expandHome(file, state.settings.homeFolder)
  return startRequest(state, `Reading ${file}…`, requestId => ({
    kind: 'read-content',
    requestId,
    request: { ...request, files: [path] },
  }))
}

function startRequest(state: State, notice: string, createEffect: (requestId: number) => SecretEffect): Step {
  const requestId = state.swarm.operations.lastId + 1
  const waiting = withOperations(state, { lastId: requestId, secretRequestId: requestId })
  return { state: notify(waiting, 'info', notice), effects: [createEffect(requestId)] }
}

/** Continues with the answer to the latest request. A text is the reason why the request has failed. */
export function withSecretAnswer<Result extends object>(
  state: State,
  { requestId, result }: { readonly requestId: number; readonly result: Result | string },
  proceed: (state: State, result: Result) => Step,
): Step {
  if (state.swarm.operations.secretRequestId !== requestId) return stay(state)
  const next = withNavigation(withOperations(state, { secretRequestId: null }), { notice: null })
  if (typeof result === 'string') return stay(notify(next, 'warning', result))
  return isUserBusy(state)
    ? stay(notify(next, 'warning', 'Your last command was cancelled by this one: nothing was sent'))
    : proceed(next, result)
}
