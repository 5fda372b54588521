import { memoize } from '../../basics/memoize.ts'
import type { Cluster } from '../../swarm/cluster/cluster.ts'
import { type CheckResult, groupIntoFinding } from '../../swarm/doctor/finding.ts'
import { serviceSubject } from '../../swarm/doctor/subject.ts'
import { SECRET_KINDS, type SecretKind } from '../../swarm/rules/secret-rules.ts'
import type { FileReference, Service } from '../../swarm/snapshot/service.ts'
import { isFinishedJob } from './replace-versions.ts'
import { splitVersionName, stemOf } from './secret-versions.ts'

/**
 * Finds services that use an older version of a secret or config than other services, as after half a rotation. A reading
 * has no labels of secrets, so names and files decide. Finished jobs are left out, as in a rotation.
 */
export const checkMixedVersions = memoize((cluster: Cluster): readonly CheckResult[] => {
  const uses = cluster.services.flatMap(({ service }) => listUses(service))
  return [...Map.groupBy(uses, ({ family }) => family)].flatMap(([family, alike]) => {
    const [newest] = alike.filter(({ isReplacement }) => isReplacement).toSorted(byNewest)
    if (newest === undefined) return []
    const renewed = new Set(alike.flatMap(({ number, service }) => (number >= newest.number ? service : [])))
    const old = [...Map.groupBy(alike.toSorted(byNewest), ({ service }) => service)].flatMap(([service, [use]]) => {
      const entry = renewed.has(service) ? undefined : cluster.serviceById.get(service.id)
      return entry === undefined || isFinishedJob(entry, cluster)
        ? []
        : serviceSubject(entry, { detail: use?.name ?? '' })
    })
    return groupIntoFinding(old, {
      id: `mixed-versions ${family}`,
      kind: 'mixed-versions',
      severity: 'advice',
      newVersion: newest.name,
      renewed: [...renewed].map(({ name }) => name),
    })
  })
})

/** `family`: equal for all versions of one secret or config. */
type Use = {
  readonly service: Service
  readonly family: string
  readonly name: string
  readonly number: number
  readonly isReplacement: boolean
}

const byNewest = (one: Use, other: Use): number => other.number - one.number

const listUses = memoize((service: Service): readonly Use[] =>
  SECRET_KINDS.flatMap(kind => service[`${kind}s`].map(file => describeUse(service, kind, file))),
)

/** A new version keeps the file of the old one. `api_v1` and `api_v2` in files of these names may be different secrets. */
function describeUse(service: Service, kind: SecretKind, { name, target }: FileReference): Use {
  const { number } = splitVersionName(name)
  return {
    service,
    family: `${kind} ${stemOf(name)}`,
    name,
    number,
    isReplacement: number > 1 && !target.endsWith(name),
  }
}
