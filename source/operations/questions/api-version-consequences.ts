import { formatNames } from '../../basics/name-lists.ts'
import { compareNaturally } from '../../basics/text.ts'
import type { Cluster } from '../../swarm/cluster/cluster.ts'
import { findNewerManager } from '../../swarm/cluster/engine-versions.ts'
import { type Consequence, danger, warning } from '../consequences/consequence.ts'
import { definitionOf, type Operation, updatesService } from '../operation.ts'

/**
 * An engine ignores the settings of a service that are newer than the API version of the call, and so deletes them.
 * `asked`: the version that the user has set.
 * Source: moby/moby daemon/server/router/swarm/helpers.go (adjustForAPIVersion)
 */
export function explainOldApiVersion(
  operations: readonly Operation[],
  { asked, engine }: { readonly asked: string; readonly engine: string },
): readonly Consequence[] {
  const changed = operations.filter(operation => definitionOf(operation).replaces !== undefined)
  if (changed.length === 0 || compareNaturally(asked, engine) >= 0) return []
  const older = `DOCKER_API_VERSION=${asked} is older than the engine's ${engine}`
  const services = changed.filter(operation => definitionOf(operation).replaces === 'service')
  if (services.length === 0) return [warning(`${older}: unset it`)]
  const names = formatNames(services.map(({ name }) => name))
  return [
    {
      ...danger(`${older}: unset it, or ${names} may lose newer settings and restart without them`),
      hasUnplannedTasks: true,
    },
  ]
}

/**
 * An engine leaves the settings that it does not support out of its answers, so neither a reading nor a plan shows
 * them. An update through this engine deletes them.
 */
export function explainNewerManager(
  operations: readonly Operation[],
  { snapshot, nodeById }: Cluster,
): readonly Consequence[] {
  const services = [...new Set(operations.filter(updatesService).map(({ name }) => name))]
  const newer = services.length === 0 ? null : findNewerManager(snapshot.nodes, snapshot.engineVersion)
  if (newer === null) return []
  const { node, hasNewApi } = newer
  const name = nodeById.get(node.id)?.name ?? node.hostname
  const versions = `${name} has a newer engine (${node.engineVersion}, here ${snapshot.engineVersion})`
  const text = `${versions}: connect to ${name}, or ${formatNames(services)} may lose newer settings and restart without them`
  return [hasNewApi ? { ...danger(text), hasUnplannedTasks: true } : warning(text)]
}
