import { quoteForShell } from '../../../basics/shell-command.ts'
import { expandHome } from '../../../basics/typed-words.ts'
import { addToCommandHistory, notify, warn, withNavigation, withOperations } from '../../state/change-state.ts'
import { type Step, stay } from '../../state/effect.ts'
import type { FileRequest, SecretEffect, SecretRequest } from '../../state/secret-request.ts'
import type { State } from '../../state/state.ts'
import { isUserBusy } from '../operations/ask-question.ts'
import { findObstacle } from '../operations/send-operation.ts'

/** Why no secret or config can be changed now, or `null`. */
export const findSecretObstacle = (state: State): string | null =>
  findObstacle(state, { kind: 'create-secret', name: '', labels: {}, isTemplate: false, files: [] })

/** Readings have no secrets and configs, and their lists on the screen may be old. So each request reads them again. */
export function lookUpSecrets(state: State, request: SecretRequest): Step {
  const obstacle = findSecretObstacle(state)
  const host = state.swarm.reading?.host
  if (obstacle !== null || host === undefined) return warn(state, obstacle ?? '')
  return startRequest(state, 'Asking the swarm…', requestId => ({ kind: 'look-up-secrets', requestId, host, request }))
}

/** The files are read once, before the question. A later change of them is not sent. */
export function readContentFiles(state: State, request: FileRequest): Step {
  const sources = request.sources.map(({ name, file }) => ({ name, file: expandHome(file, state.settings.homeFolder) }))
  return startRequest(state, `Reading the ${sources.length === 1 ? 'file' : 'files'}…`, requestId => ({
    kind: 'read-content',
    requestId,
    request: { ...request, sources },
  }))
}

/** The history has a command for secrets only up to its first name, until the other words have proved to be files. */
export function onContentRead(state: State, request: SecretRequest): Step {
  if (!('parts' in request) || request.kind === 'config') return lookUpSecrets(state, request)
  const { kind, action, parts } = request
  const words = [kind ?? [], action, parts.flatMap(({ name, files }) => [name, ...files])].flat()
  const { commandHistory: history } = state.ui.navigation
  const isCut = history.at(-1)?.trimEnd().endsWith(parts[0].name) === true
  const without = isCut ? withNavigation(state, { commandHistory: history.slice(0, -1) }) : state
  return lookUpSecrets(addToCommandHistory(without, words.map(quoteForShell).join(' ')), request)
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
  if (typeof result === 'string') return warn(next, result)
  return isUserBusy(state)
    ? warn(next, 'Your last command was cancelled by this one: nothing was sent')
    : proceed(next, result)
}
