import { isJsonObject } from '../../basics/objects.ts'
import type { FieldTable } from '../../swarm/api/field.ts'
import type { ApiServiceSpec } from '../../swarm/api/service.ts'
import { SERVICE_SPEC } from '../../swarm/api/service-spec.ts'
import type { ApiTaskSpec } from '../../swarm/api/task.ts'
import { isVersionBelow } from '../state/engine-version.ts'

/**
 * Removes the settings that are newer than an API version. An engine does so silently: for the version of the call in a
 * request, and for its own version in an answer.
 * Source: moby/moby api/server/router/swarm/helpers.go (adjustForAPIVersion)
 */
export function removeNewerSettings(spec: ApiServiceSpec, version: string): ApiServiceSpec {
  const paths = newerPathsByVersion.getOrInsertComputed(version, () => findNewerPaths(SERVICE_SPEC.fields, version))
  return paths.reduce<unknown>(removeSetting, spec) as ApiServiceSpec
}

export function removeNewerTaskSettings(TaskTemplate: ApiTaskSpec, version: string): ApiTaskSpec {
  return removeNewerSettings({ TaskTemplate }, version).TaskTemplate ?? {}
}

type Path = readonly string[]

const newerPathsByVersion = new Map<string, readonly Path[]>()

function findNewerPaths(fields: FieldTable, version: string, parent: Path = []): readonly Path[] {
  return Object.entries(fields).flatMap(([name, field]) => {
    const path = [...parent, name]
    if (field.since !== undefined && isVersionBelow(version, field.since)) return [path]
    const value = field.type === 'list' ? field.item : field
    return value.type === 'struct' ? findNewerPaths(value.fields, version, path) : []
  })
}

/** Returns the value without the setting. In a list, the setting is removed from each item. */
function removeSetting(value: unknown, [name = '', ...rest]: Path): unknown {
  if (Array.isArray(value)) return value.map(item => removeSetting(item, [name, ...rest]))
  if (!isJsonObject(value) || !Object.hasOwn(value, name)) return value
  if (rest.length === 0) return Object.fromEntries(Object.entries(value).filter(([key]) => key !== name))
  const part = removeSetting(value[name], rest)
  return part === value[name] ? value : { ...value, [name]: part }
}
