import { formatNames } from '../../basics/name-lists.ts'
import { compareNaturally } from '../../basics/text.ts'
import type { Cluster } from '../../swarm/cluster/cluster.ts'
import { findNewerManager } from '../../swarm/cluster/engines/engine-versions.ts'
import type { ServiceUpdate } from '../consequences/service-update.ts'
import { definitionOf, listTargetServices, type Operation, updatesService } from '../operation.ts'
import { danger, type Risk, SWARM, warning } from '../risks/risk.ts'

/**
 * An engine ignores the settings of a service that are newer than the API version of the call, and so deletes them.
 * `asked`: the version that the user has set.
 * Source: moby/moby daemon/server/router/swarm/helpers.go (adjustForAPIVersion)
 */
export function explainOldApiVersion(
  operations: readonly Operation[],
  { asked, engine }: { readonly asked: string; readonly engine: string },
): readonly Risk[] {
  const changed = operations.filter(operation => definitionOf(operation).replaces !== undefined)
  if (changed.length === 0 || compareNaturally(asked, engine) >= 0) return []
  const older = `DOCKER_API_VERSION=${asked} is older than the engine's ${engine}`
  const services = changed.filter(operation => definitionOf(operation).replaces === 'service')
  if (services.length === 0) return [warning('old-api', SWARM, `${older}: unset it`)]
  return [{ ...warnOfLostSettings(danger, services, `${older}: unset it`), hasUnplannedTasks: true }]
}

/**
 * An engine leaves the settings that it does not support out of its answers, so neither a reading nor a plan shows
 * them. An update through this engine deletes them.
 */
export function explainNewerManager(
  changes: readonly (Operation | ServiceUpdate)[],
  { snapshot, nodeById }: Cluster,
): readonly Risk[] {
  const updates = changes.filter(change => change.kind === 'update-service' || updatesService(change))
  const newer = updates.length === 0 ? null : findNewerManager(snapshot.nodes, snapshot.engineVersion)
  if (newer === null) return []
  const { node, hasNewApi } = newer
  const name = nodeById.get(node.id)?.name ?? node.hostname
  const versions = `${name} has a newer engine (${node.engineVersion}, here ${snapshot.engineVersion})`
  const risk = warnOfLostSettings(hasNewApi ? danger : warning, updates, `${versions}: connect to ${name}`)
  const clause = `may lose newer settings and restart: ${versions}, so connect to it`
  return [{ ...risk, clause, ...(hasNewApi && { hasUnplannedTasks: true }) }]
}

function warnOfLostSettings(
  create: typeof danger,
  updates: readonly (Operation | ServiceUpdate)[],
  advice: string,
): Risk {
  const services = updates.flatMap(listTargetServices).map(({ serviceId, name }) => ({ id: serviceId, name }))
  const names = services.map(({ name }) => name)
  const explain = (max: number): string =>
    `${advice}, or ${formatNames(names, max)} may lose newer settings and restart without them`
  return create('loses-settings', services, explain)
}
