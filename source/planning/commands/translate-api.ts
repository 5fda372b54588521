import { parseExactJson } from '../../basics/exact-json.ts'
import { isJsonObject, type JsonObject, parseJsonOrNull } from '../../basics/objects.ts'
import type { ApiReading } from '../../swarm/api/info.ts'
import type { ApiService, ApiServiceSpec } from '../../swarm/api/service.ts'
import type { LeftOut } from '../../swarm/rules/left-out.ts'
import { asText } from '../../swarm/snapshot/read-field.ts'
import { normaliseSpec } from '../copy-services.ts'
import type { CopyAnswer, CopyRequest } from './command-trial.ts'
import { routeOf } from './writes.ts'

/*
 * The real engine may have settings that the simulator does not support. The docker CLI sends back every setting that
 * it reads, so the copy has to look like the real engine.
 */

/** Whether the copy has the data to answer as the real engine would. It has no images, containers, volumes or logs. */
export function canCopyAnswer(request: Pick<CopyRequest, 'method' | 'path'>): boolean {
  return SWARM_ROUTES.test(`${request.method} ${routeOf(request)}`)
}

const OBJECTS = '(?:nodes|services|networks|secrets|configs)'
const SWARM_ROUTES = new RegExp(
  `^(?:${[
    '(?:GET|HEAD) /_ping',
    'GET /(?:version|info|swarm|swarm/unlockkey)',
    `GET /(?:${OBJECTS}|tasks)(?:/[^/]*)?`,
    `POST /${OBJECTS}/(?:create|[^/]+/update)`,
    'POST /swarm/update',
    `DELETE /${OBJECTS}/[^/]+`,
  ].join('|')})$`,
)

/** Passes on the settings that the simulator does not support. `kept`: those that the service has now. */
export function toSimulatedRequest(request: CopyRequest, kept: LeftOut = {}): CopyRequest {
  if (request.method !== 'POST' || !routeOf(request).startsWith('/services/')) return request
  const sent = normaliseSpec(parseJsonOrNull(request.body) as ApiServiceSpec).TaskTemplate?.LeftOut ?? {}
  // A list is left out as a whole, in the engine's form. The CLI's form of the same list would look like a change.
  const entries = [
    ...Object.entries(kept).filter(([, value]) => Array.isArray(value)),
    // The isolation differs from the sent one only because the engine normalises it.
    ...Object.entries(sent).filter(([path, value]) => !Array.isArray(value) && path !== 'ContainerSpec.Isolation'),
  ]
  return { ...request, leftOut: Object.fromEntries(entries) }
}

/** Puts the description of the real engine and the unsupported settings of services into an answer of the simulator. */
export function toRealAnswer(request: CopyRequest, answer: CopyAnswer, { version, info }: ApiReading): CopyAnswer {
  const headers = { ...answer.headers, Ostype: asText(version.Os) || 'linux' }
  const route = routeOf(request)
  if (answer.status !== 200 || request.method !== 'GET') return { ...answer, headers }
  if (route === '/version') return withJson({ ...answer, headers }, () => version)
  if (route === '/info') return withJson({ ...answer, headers }, ({ Swarm }) => ({ ...info, Swarm }))
  if (!route.startsWith('/services') || !answer.body.includes('"LeftOut"')) return { ...answer, headers }
  return withJson({ ...answer, headers }, value =>
    Array.isArray(value) ? value.map(restoreService) : restoreService(value as ApiService),
  )
}

export const withJson = (answer: CopyAnswer, change: (value: JsonObject) => unknown): CopyAnswer => ({
  ...answer,
  body: `${JSON.stringify(change(parseExactJson(answer.body) as JsonObject))}\n`,
})

const restoreService = ({ Spec, PreviousSpec, ...service }: ApiService): ApiService => ({
  ...service,
  ...(Spec && { Spec: restoreLeftOut(Spec) }),
  ...(PreviousSpec && { PreviousSpec: restoreLeftOut(PreviousSpec) }),
})

/** Returns the spec with its unsupported settings in their places. Lists stay as the simulator has them. */
export function restoreLeftOut(spec: ApiServiceSpec): ApiServiceSpec {
  const { LeftOut, ...template } = spec.TaskTemplate ?? {}
  if (LeftOut === undefined) return spec
  const TaskTemplate = Object.entries(LeftOut)
    .filter(([, value]) => !Array.isArray(value))
    .reduce<JsonObject>((rest, [path, value]) => setAt(rest, path.split('.'), value), template)
  return { ...spec, TaskTemplate }
}

export function setAt(object: unknown, [name = '', ...rest]: readonly string[], value: unknown): JsonObject {
  const fields = isJsonObject(object) ? object : {}
  return { ...fields, [name]: rest.length === 0 ? value : setAt(fields[name], rest, value) }
}
