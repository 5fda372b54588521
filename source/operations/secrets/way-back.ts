import { formatList } from '../../basics/name-lists.ts'
import type { Cluster, ClusterService } from '../../swarm/cluster/cluster.ts'
import { isServiceFailing } from '../../swarm/cluster/updates/update-condition.ts'
import { type Consequence, effect, toSummaryLine } from '../consequences/consequence.ts'
import type { VersionChange } from '../progress/recorded-values.ts'
import { warning } from '../risks/risk.ts'
import type { Sequence, WayBack } from '../sequence.ts'
import { isFinishedJob, type ReplaceVersions } from './replace-versions.ts'
import { usesSecret } from './secret-versions.ts'

/** `isStopped`: it has failed, or has not reached all services. `endedAt`: by this machine's clock. */
export type EndedRotation = { readonly wayBack: WayBack; readonly isStopped: boolean; readonly endedAt: number }

export type PreparedWayBack = { readonly sequence: Sequence; readonly consequences: readonly Consequence[] }

/** The steps back for the services that have new versions from this rotation, those that fail first. `null` if there are none. */
export function prepareWayBack({ title, operations, unreached }: WayBack, cluster: Cluster): PreparedWayBack | null {
  const updated = operations.flatMap(operation => {
    const entry = cluster.serviceById.get(operation.serviceId)
    const changes = entry === undefined ? [] : listOpenChanges(operation, entry)
    if (entry === undefined || changes.length === 0 || unreached.includes(operation.serviceId)) return []
    return { entry, step: { ...operation, changes }, reason: explainKept(operation, entry, cluster) }
  })
  const steps = updated
    .filter(({ reason }) => reason === null)
    .toSorted(
      (one, other) => Number(isServiceFailing(other.entry, cluster)) - Number(isServiceFailing(one.entry, cluster)),
    )
    .map(({ step }) => step)
  const [first, ...rest] = steps
  if (first === undefined) return null
  const unused = [...new Set(steps.flatMap(({ changes }) => changes.map(({ from }) => from)))]
  return {
    sequence: { kind: 'sequence', title, operations: [first, ...rest], undo: [] },
    consequences: [
      ...updated.flatMap(({ entry, step: { name, changes }, reason }) =>
        reason === null
          ? toSummaryLine(`Return ${name} to ${formatList(changes.map(({ to }) => to))}`)
          : warning(
              'not-reverted',
              entry,
              `${name} keeps ${formatList(changes.map(({ from }) => from))}, because ${reason}`,
            ),
      ),
      effect(`${formatList(unused)} ${unused.length === 1 ? 'stays' : 'stay'} in the swarm`),
    ],
  }
}

/** The changes whose new version the service has. */
export const listOpenChanges = ({ changes }: ReplaceVersions, { service }: ClusterService): readonly VersionChange[] =>
  changes.filter(({ kind, from }) => usesSecret(service, kind, from))

/** Why the service can't go back as a whole, or `null`. */
function explainKept(operation: ReplaceVersions, entry: ClusterService, cluster: Cluster): string | null {
  const open = listOpenChanges(operation, entry)
  if (open.some(({ to }) => to === '')) return 'its earlier version is unknown'
  const isReached = ({ kind, to }: VersionChange): boolean =>
    usesSecret(entry.service, kind, to) || open.some(change => change.to === to)
  if (!operation.changes.every(isReached)) return 'someone has changed its other files'
  return isFinishedJob(entry, cluster) ? 'this job would run again' : null
}
