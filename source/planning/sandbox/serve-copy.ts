import { mkdtempSync, rmSync } from 'node:fs'
import type { IncomingMessage, ServerResponse } from 'node:http'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { SYSTEM_CLOCK, withTimeout } from '../../basics/clock.ts'
import { LIMITS } from '../../basics/limits.ts'
import { parseJsonOrNull } from '../../basics/objects.ts'
import { chooseSocketFolderPrefix } from '../../basics/socket-paths.ts'
import { decodeUrlPart } from '../../basics/text.ts'
import type { Engine } from '../../engine/engine.ts'
import { readRegistryAnswer } from '../../engine/registry/look-up-image.ts'
import { readRequestBody, sendFailure, sendTooLarge } from '../../simulator/server/requests.ts'
import { listenOnSocket } from '../../simulator/server/unix-sockets.ts'
import type { ApiServiceSpec } from '../../swarm/api/service.ts'
import { explainEngineProblem } from '../../swarm/connection/engine-problem.ts'
import { explainMissingLogin, type ImageLookup, type LoginUse } from '../../swarm/connection/image-lookup.ts'
import { containsLogin, isImageReference, removeDigest } from '../../swarm/rules/images.ts'
import type { CommandEnd } from '../commands/build-command-plan.ts'
import { type CopyAnswer, type CopyRequest, createErrorAnswer } from '../commands/command-trial.ts'
import { canCopyAnswer } from '../commands/translate-api.ts'
import { routeOf } from '../commands/writes.ts'

type ServedRequests = Pick<CommandEnd, 'requestCount' | 'unansweredRequests' | 'imageLookups'>

type CopyServer = { readonly url: string; readonly requests: () => ServedRequests; readonly close: () => Promise<void> }

type ServerOptions = {
  /** Null: the command has been stopped, and gets no answer. */
  readonly answer: (request: CopyRequest) => Promise<CopyAnswer | null>
  readonly askRegistry: Engine['askRegistry']
  /** Whether the registry is asked about the image of a request, if the docker CLI has not done so. */
  readonly needsLookup: (route: string, image: string) => boolean
}

const SOCKET_NAME = 'copy.sock'

/**
 * Serves the copy of a swarm on a private unix socket. Questions about images go to the real engine, and are the only
 * requests that reach it: without their digests, every pinned image would look changed.
 */
export async function serveCopy({ answer, askRegistry, needsLookup }: ServerOptions): Promise<CopyServer> {
  const folder = mkdtempSync(chooseSocketFolderPrefix(resolve(tmpdir()), [SOCKET_NAME]))
  const socketPath = join(folder, SOCKET_NAME)
  const removeFolder = (): void => rmSync(folder, { recursive: true, force: true })
  // A signal ends the program without closing the copy.
  process.once('exit', removeFolder)
  const unanswered = new Set<string>()
  const lookups = new Map<string, ImageLookup>()
  const closed = new AbortController()
  let requestCount = 0
  const listener = await listenOnSocket(socketPath, (incoming, response) => {
    requestCount += 1
    respond(incoming, response).catch(error => sendFailure(response, error))
  })
  return {
    url: `unix://${socketPath}`,
    requests: () => ({ requestCount, unansweredRequests: [...unanswered], imageLookups: lookups }),
    close: async () => {
      closed.abort()
      await listener.close()
      process.off('exit', removeFolder)
      removeFolder()
    },
  }

  async function respond(incoming: IncomingMessage, response: ServerResponse): Promise<void> {
    const { method = 'GET', url: path = '/' } = incoming
    const image = method === 'GET' ? /^\/distribution\/(.+)\/json$/.exec(routeOf({ path }))?.[1] : undefined
    const credentials = String(incoming.headers['x-registry-auth'] ?? '')
    if (image !== undefined) return send(response, await lookUpImage(decodeUrlPart(image), credentials))
    if (!canCopyAnswer({ method, path })) return send(response, refuse(`${method} ${routeOf({ path })}`))
    const body = await readRequestBody(incoming)
    if (body === null) return sendTooLarge(response)
    const sentImage = (parseJsonOrNull(body) as ApiServiceSpec | null)?.TaskTemplate?.ContainerSpec?.Image ?? ''
    const isAsked = lookups.has(sentImage) || lookups.has(removeDigest(sentImage))
    if (sentImage !== '' && !isAsked && needsLookup(routeOf({ path }), sentImage))
      await lookUpImage(sentImage, credentials)
    const headers = {
      'content-type': incoming.headers['content-type'],
      'x-registry-auth': mayHelpToPull(credentials, lookups.get(sentImage)) ? credentials : '',
    }
    const answered = await answer({ method, path, headers, body })
    if (answered !== null) send(response, answered)
  }

  function send(response: ServerResponse, { status, headers, body }: CopyAnswer): void {
    response.writeHead(status, headers).end(body)
  }

  function refuse(request: string): CopyAnswer {
    unanswered.add(request)
    return createErrorAnswer(501, `swarmtop plan: the copy of the swarm can't answer ${request}`)
  }

  async function lookUpImage(image: string, credentials: string): Promise<CopyAnswer> {
    // Any other text could make the path lead to another endpoint of the real engine.
    if (!isImageReference(image)) return createErrorAnswer(400, 'invalid reference format')
    const found = await withTimeout(SYSTEM_CLOCK, LIMITS.callsMs.registry, limit =>
      askRegistry(image, credentials, AbortSignal.any([limit, closed.signal])),
    )
    lookups.set(image, { answer: readRegistryAnswer(found), login: describeLogin(image, credentials) })
    return found.ok
      ? { ...found.value, headers: { 'Content-Type': 'application/json' } }
      : createErrorAnswer(502, explainEngineProblem(found.problem))
  }
}

/**
 * The API hides the login of a service, so the copy takes every login for a new one, and starts rejected tasks again. A
 * deploy that always sends its login would then always seem to repair a missing image.
 */
const mayHelpToPull = (credentials: string, lookup: ImageLookup | undefined): boolean =>
  containsLogin(credentials) && !['missing', 'refused', 'failed'].includes(lookup?.answer.kind ?? '')

function describeLogin(image: string, credentials: string): LoginUse {
  if (credentials === '') return { kind: 'unused' }
  return containsLogin(credentials) ? { kind: 'sent' } : { kind: 'unavailable', text: explainMissingLogin(image) }
}
