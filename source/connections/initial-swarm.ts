import { type InitialSwarm, mapTemplates } from '../planning/initial-swarm.ts'
import type { LastMoment } from '../recording/read-last-moment.ts'
import type { ApiNetwork } from '../swarm/api/network.ts'
import type { ApiSecret } from '../swarm/api/secret.ts'
import type { ApiTaskSpec } from '../swarm/api/task.ts'
import { NOT_RECORDED } from '../swarm/masking/masking.ts'
import { asObject } from '../swarm/snapshot/read-field.ts'

/** Converts the last moment of a recording into the initial state of a simulation. */
export function toInitialSwarm({ reading, otherResources, link }: LastMoment): InitialSwarm {
  const { swarm, networks, secrets, configs } = otherResources
  return {
    reading: mapTemplates(reading, removePlaceholders),
    cluster: swarm,
    networks: networks === null ? null : (Object.values(networks) as readonly ApiNetwork[]),
    secrets: secrets === null ? null : (Object.values(secrets) as readonly ApiSecret[]),
    configs: configs === null ? null : (Object.values(configs) as readonly ApiSecret[]),
    // An election usually ends soon with a new leader.
    hasQuorum: link.kind !== 'no-leader' || link.phase === 'election',
  }
}

/** Removes the placeholders of commands that were not recorded. Otherwise the simulated containers would run them. */
function removePlaceholders(spec: ApiTaskSpec): ApiTaskSpec {
  const containerFields = Object.entries(asObject(spec.ContainerSpec)).filter(([, value]) => !isPlaceholder(value))
  const { Healthcheck } = asObject(spec.ContainerSpec)
  const { Test } = asObject(Healthcheck as { readonly Test?: unknown })
  const healthCheck = isPlaceholder(Test) ? { Healthcheck: { ...(Healthcheck as object), Test: ['CMD', 'check'] } } : {}
  return { ...spec, ContainerSpec: { ...Object.fromEntries(containerFields), ...healthCheck } }
}

const isPlaceholder = (value: unknown): boolean =>
  Array.isArray(value) && value.length === 1 && value[0] === NOT_RECORDED
