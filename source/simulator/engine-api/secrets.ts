import type { SecretKind } from '../../swarm/rules/secret-rules.ts'
import {
  createSecret,
  findByKind,
  listByKind,
  removeSecret,
  type SecretSpec,
  updateSecret,
} from '../control-api/secrets.ts'
import type { Filters } from '../events/filters.ts'
import { type Answer, granted } from '../state/answer.ts'
import type { RouteResult } from '../state/call.ts'
import type { Driver, StoredSecret } from '../state/objects.ts'
import { formatTime } from '../state/time.ts'
import type { World } from '../state/world.ts'
import { matchesLabels, readFilters } from './filters.ts'
import { type ClusterCall, readBody } from './request.ts'
import { secretSpecShape } from './request-shapes.ts'
import { EMPTY_RESULT, errorResult, jsonResult, NO_CONTENT, toResult } from './result.ts'

/* Source: moby/moby api/server/router/swarm/cluster_routes.go, daemon/cluster/{secrets,configs}.go */

/** The handlers are the same for secrets and configs, except that the data of a secret is never returned. */
export function createSecretHandlers(kind: SecretKind) {
  return {
    list: (call: ClusterCall): RouteResult => {
      const filters = readFilters(call, FILTERS[kind])
      if (!filters.ok) return toResult(filters)
      const found = Object.values(listByKind(call.swarm, kind))
        .filter(secret => matchesFilters(filters.value, secret))
        .toSorted((one, other) => (one.id < other.id ? -1 : 1))
      return jsonResult(found.map(secret => renderSecret(call.world, kind, secret)))
    },
    inspect: (call: ClusterCall): RouteResult => {
      const found = findByKind(call.swarm, kind, call.id)
      return toResult(found, secret => jsonResult(renderSecret(call.world, kind, secret)))
    },
    create: (call: ClusterCall): RouteResult => {
      const spec = readSecretSpec(call, kind)
      if (!spec.ok) return toResult(spec)
      return toResult(createSecret(call.world, call.swarm, kind, spec.value), id => jsonResult({ ID: id }, 201))
    },
    update: (call: ClusterCall): RouteResult => {
      const spec = readSecretSpec(call, kind)
      if (!spec.ok) return toResult(spec)
      const version = call.query.get('version') ?? ''
      if (!/^\d{1,15}$/.test(version)) return errorResult(400, `invalid ${kind} version`)
      return toResult(
        updateSecret(call.world, call.swarm, kind, call.id, Number(version), spec.value),
        () => EMPTY_RESULT,
      )
    },
    remove: (call: ClusterCall): RouteResult =>
      toResult(removeSecret(call.world, call.swarm, kind, call.id), () => NO_CONTENT),
  }
}

const FILTERS = { secret: ['names', 'name', 'id', 'label'], config: ['name', 'id', 'label'] }

/** Configs have no `Driver` field. Engines ignore unknown fields. */
function readSecretSpec(call: ClusterCall, kind: SecretKind): Answer<SecretSpec> {
  const body = readBody(call, kind === 'secret' ? 'SecretSpec' : 'ConfigSpec', secretSpecShape)
  if (!body.ok) return body
  const { Name = '', Labels, Data = null, Driver, Templating } = body.value
  return granted({
    name: Name,
    labels: Labels ?? {},
    data: Data,
    driver: kind === 'secret' ? readDriver(Driver) : null,
    templating: readDriver(Templating),
  })
}

function readDriver(
  driver: { readonly Name?: string; readonly Options?: Driver['options'] | null } | null | undefined,
) {
  return driver == null ? null : { name: driver.Name ?? '', options: driver.Options ?? {} }
}

/** Unlike in other lists, one match among all name and ID filters is enough. */
function matchesFilters(filters: Filters, { id, name, labels }: StoredSecret): boolean {
  const { names = [], name: prefixes = [], id: ids = [] } = filters
  const isSelected =
    names.length + prefixes.length + ids.length === 0 ||
    names.includes(name) ||
    prefixes.some(prefix => name.startsWith(prefix)) ||
    ids.some(prefix => id.startsWith(prefix))
  return isSelected && matchesLabels(filters, 'label', labels)
}

/** Source: moby/moby daemon/cluster/convert/{secret,config}.go */
function renderSecret(world: World, kind: SecretKind, secret: StoredSecret) {
  return {
    ID: secret.id,
    Version: { Index: secret.version },
    CreatedAt: formatTime(world, secret.createdAt),
    UpdatedAt: formatTime(world, secret.updatedAt),
    Spec: {
      Name: secret.name,
      Labels: secret.labels,
      ...(kind === 'config' && { Data: secret.data }),
      ...(secret.driver !== null && { Driver: renderDriver(secret.driver) }),
      ...(secret.templating !== null && { Templating: renderDriver(secret.templating) }),
    },
  }
}

function renderDriver({ name, options }: Driver) {
  return { Name: name, ...(Object.keys(options).length > 0 && { Options: options }) }
}
