import { getField, isJsonObject, type JsonObject, parseJsonOrNull } from '../../basics/objects.ts'
import type { ApiServiceSpec } from '../../swarm/api/service.ts'
import type { ApiTaskSpec } from '../../swarm/api/task.ts'
import { maskSetting } from '../../swarm/masking/mask-text.ts'
import { NOT_RECORDED } from '../../swarm/masking/masking.ts'
import { diffSpecs } from '../../swarm/snapshot/diff-specs.ts'
import { asLabels, asObject } from '../../swarm/snapshot/read-field.ts'
import { type InitialSwarm, mapTemplates } from '../initial-swarm.ts'
import type { CopyRequest } from './command-trial.ts'
import { setAt } from './translate-api.ts'

/*
 * A simulation of a recording lacks settings such as variables and arguments. `LeftOut` has a number for each of them.
 */

/** Puts each number into a list. A copy keeps the lists of `LeftOut` in an update, and sends none to the docker CLI. */
export function markUnrecorded(initial: InitialSwarm): InitialSwarm {
  const mark = (template: ApiTaskSpec): ApiTaskSpec => {
    if (template.LeftOut === undefined) return template
    const marked = Object.entries(asObject(template.LeftOut)).map(([path, number]) => [path, [NOT_RECORDED, number]])
    return { ...template, LeftOut: Object.fromEntries(marked) }
  }
  return { ...initial, reading: mapTemplates(initial.reading, mark) }
}

/** `uncompared`: the names of the settings that are presumed to stay as they are. */
type ComparableUpdate = { readonly body: string; readonly uncompared: readonly string[] }

/**
 * Replaces the unrecorded settings in the body of a deploy by those of the stored spec. `docker service update` sends
 * back the spec that it has read, so each of its differences is a change. Only such a spec has a `Runtime`.
 */
export function keepUnrecorded({ method, body }: CopyRequest, stored: ApiServiceSpec): ComparableUpdate {
  const sent: ApiServiceSpec = asObject(parseJsonOrNull(body) as ApiServiceSpec)
  const paths = Object.entries(stored.TaskTemplate?.LeftOut ?? {}).flatMap(([path, value]) =>
    Array.isArray(value) && value[0] === NOT_RECORDED ? path : [],
  )
  const labels = findMaskedLabels(sent, stored)
  const hasLabels = Object.keys(labels).length > 0
  const isDeploy = method === 'POST' && !asObject(sent.TaskTemplate).Runtime
  if (!isDeploy || (paths.length === 0 && !hasLabels)) return { body, uncompared: [] }
  const TaskTemplate = paths
    .map(path => path.split('.'))
    .reduce<JsonObject>(
      (rest, path) => setAt(rest, path, getAt(stored.TaskTemplate, path)),
      asObject(sent.TaskTemplate),
    )
  const named = diffSpecs({}, { TaskTemplate: { LeftOut: Object.fromEntries(paths.map(path => [path, 1])) } })
  return {
    body: JSON.stringify({ ...sent, Labels: { ...sent.Labels, ...labels }, TaskTemplate }),
    uncompared: [...named.map(({ title }) => title), ...(hasLabels ? ['masked labels'] : [])],
  }
}

/** The stored labels that differ from the sent ones only by the masks of a recording. */
function findMaskedLabels({ Labels }: ApiServiceSpec, stored: ApiServiceSpec): Readonly<Record<string, string>> {
  return Object.fromEntries(
    Object.entries(asLabels(Labels)).flatMap(([name, value]) => {
      const masked = maskSetting(name, value)
      return masked !== value && masked === getField(stored.Labels ?? {}, name) ? [[name, masked]] : []
    }),
  )
}

const getAt = (object: unknown, path: readonly string[]): unknown =>
  path.reduce((part, name) => (isJsonObject(part) ? getField(part, name) : undefined), object)
