import { getField, isJsonObject, type JsonObject } from '../../basics/objects.ts'
import type { Field } from '../api/field.ts'
import { SERVICE_SPEC } from '../api/service-spec.ts'
import { DEFAULT_RESTART_POLICY, DEFAULT_STOP_GRACE_NS, DEFAULT_UPDATE_CONFIG } from './service-defaults.ts'

/**
 * The values that Swarm uses for the spec of a service: with its defaults, and without values that mean "not set". The
 * result is only for comparisons. Sending it could replace tasks.
 */
export const toEffectiveSpec = (spec: unknown): unknown => complete(spec, SERVICE_SPEC)

/**
 * The defaults of each struct, by its type in Go. A service without update settings replaces one task at a time. Update
 * settings without `Parallelism` replace all tasks at once.
 * Source: moby/moby daemon/cluster/convert/{service,container}.go
 */
const DEFAULTS: Readonly<Record<string, (given: JsonObject) => JsonObject>> = {
  'swarm.ServiceSpec': () => ({
    UpdateConfig: DEFAULT_UPDATE_CONFIG,
    RollbackConfig: DEFAULT_UPDATE_CONFIG,
    EndpointSpec: {},
  }),
  'swarm.UpdateConfig': () => ({ ...DEFAULT_UPDATE_CONFIG, Parallelism: 0, Delay: 0 }),
  'swarm.ReplicatedJob': ({ MaxConcurrent = 1 }) => ({ MaxConcurrent, TotalCompletions: MaxConcurrent }),
  'swarm.TaskSpec': () => ({ RestartPolicy: {}, ForceUpdate: 0, Runtime: 'container' }),
  'swarm.RestartPolicy': () => ({ ...DEFAULT_RESTART_POLICY, Window: 0 }),
  'swarm.ContainerSpec': () => ({ StopGracePeriod: DEFAULT_STOP_GRACE_NS, Isolation: 'default' }),
  'swarm.EndpointSpec': () => ({ Mode: 'vip' }),
  'swarm.PortConfig': () => ({ Protocol: 'tcp', PublishMode: 'ingress' }),
  'container.Ulimit': () => ({ Hard: 0, Soft: 0 }),
  'mount.Mount': () => ({ Type: 'bind' }),
}

function complete(value: unknown, field: Field | undefined): unknown {
  if (field?.type === 'struct' && isJsonObject(value)) return completeFields(value, field)
  if (!Array.isArray(value)) return value
  if (field?.type === 'list') return [...new Set(value)].map(item => complete(item, field.item))
  if (field?.type !== 'variables') return value
  // The last value of a name counts, as in a container.
  return [...new Map(value.map(item => [typeof item === 'string' ? item.split('=', 1)[0] : item, item])).values()]
}

function completeFields(value: JsonObject, { fields, goType }: Field & { readonly type: 'struct' }): JsonObject {
  const given = Object.fromEntries(Object.entries(value).filter(([name, part]) => isSet(part, getField(fields, name))))
  const missing = Object.entries(DEFAULTS[goType]?.(given) ?? {}).filter(([name]) => !Object.hasOwn(given, name))
  return Object.fromEntries(
    [...Object.entries(given), ...missing].map(([name, part]) => [name, complete(part, getField(fields, name))]),
  )
}

/** Go can't tell a zero from a missing field, unless the field is a pointer. An unknown field may be one. */
const isSet = (value: unknown, field: Field | undefined): boolean =>
  field === undefined || field.isPointer ? value != null : Boolean(value)
