import { hash } from 'node:crypto'
import QuickLRU from 'quick-lru'
import { isJsonObject } from '../../basics/objects.ts'
import { MILLISECOND_NS } from '../../basics/time-units.ts'
import type { ApiTaskSpec } from '../api/task.ts'
import { DEFAULT_STOP_GRACE_NS } from '../rules/service-defaults.ts'
import { asList, asObject, asText } from './read-field.ts'
import { type HealthCheck, readServiceSettings } from './service-settings.ts'

/** The spec of a task, or the template of a service, as far as the life of a task depends on it. */
export type TaskTemplate = {
  /** As the engine has sent it, with the values of variables: never show or store it unmasked. */
  readonly spec: ApiTaskSpec
  /**
   * Equal for specs that differ at most in their placement, because Swarm keeps the tasks that a new placement allows.
   * It is a hash of secret values too: never show or store it.
   */
  readonly version: string
  /** Like `version`, but a force update does not change it. */
  readonly unforcedVersion: string
  /** Equal for equal placements. */
  readonly placement: string
  /** Equal for equal mounts. Like `version`, it may be a hash of secret values. */
  readonly mounts: string
  /** Whether Swarm also restarts a task that exits with 0. */
  readonly isAlwaysRestarted: boolean
  readonly isNeverRestarted: boolean
  readonly restartDelayMs: number
  readonly stopGraceMs: number
  readonly healthCheck: HealthCheck | null
  /** The IDs of its secrets and configs. */
  readonly secretIds: readonly string[]
  /** The volumes and paths that it mounts. */
  readonly mountSources: readonly string[]
}

/** Tasks with equal specs share the result. */
export function readTaskTemplate(raw: ApiTaskSpec | undefined): TaskTemplate {
  const spec = asObject(raw)
  const json = toJson(spec)
  if (json === null) return createTemplate(spec)
  return TEMPLATES.getOrInsertComputed(json, () => createTemplate(spec))
}

/** `null` for a damaged spec that is nested too deeply. */
function toJson(spec: ApiTaskSpec): string | null {
  try {
    return JSON.stringify(spec)
  } catch {
    return null
  }
}

/** By the JSON of the spec. */
const TEMPLATES = new QuickLRU<string, TaskTemplate>({ maxSize: 5_000 })

function createTemplate(spec: ApiTaskSpec): TaskTemplate {
  // Only the template of a service names its runtime.
  const { Placement, Runtime: _, ...rest } = spec
  const { restart, stopGraceMs, healthCheck } = readServiceSettings({ TaskTemplate: spec })
  const { Secrets, Configs, Mounts } = asObject(spec.ContainerSpec)
  const condition = asText(asObject(spec.RestartPolicy).Condition) || 'any'
  return {
    spec,
    version: hashSettings(rest),
    unforcedVersion: hashSettings({ ...rest, ForceUpdate: 0 }),
    placement: hashSettings(Placement),
    mounts: hashSettings(Mounts),
    isAlwaysRestarted: condition === 'any',
    isNeverRestarted: condition === 'none',
    restartDelayMs: restart.delayMs,
    stopGraceMs: stopGraceMs ?? DEFAULT_STOP_GRACE_NS / MILLISECOND_NS,
    healthCheck: healthCheck?.test[0] === 'NONE' ? null : healthCheck,
    secretIds: [
      ...asList(Secrets).map(secret => asText(asObject(secret).SecretID)),
      ...asList(Configs).map(config => asText(asObject(config).ConfigID)),
    ],
    mountSources: asList(Mounts).map(mount => asText(asObject(mount).Source)),
  }
}

const hashSettings = (value: unknown): string => hash('sha1', formatSettings(value, 0), 'base64')

/** Leaves out the order of fields and their empty values, in which engines of different versions differ. */
function formatSettings(value: unknown, depth: number): string {
  if (!value || depth > MAX_DEPTH) return ''
  if (Array.isArray(value)) return value.map(item => `[${formatSettings(item, depth + 1)}]`).join('')
  if (!isJsonObject(value)) return JSON.stringify(value)
  return Object.keys(value)
    .sort()
    .map(name => {
      const text = formatSettings(value[name], depth + 1)
      return text === '' ? '' : `${JSON.stringify(name)}{${text}}`
    })
    .join('')
}

/** Far more than a spec has. A damaged answer must not overflow the stack. */
const MAX_DEPTH = 20
