import { formatList } from '../../basics/name-lists.ts'
import { formatShellCommand } from '../../basics/shell-command.ts'
import type { Cluster, ClusterService } from '../../swarm/cluster/cluster.ts'
import { findSecretUse } from '../../swarm/cluster/secret-use.ts'
import type { Secret } from '../../swarm/snapshot/secret.ts'
import type { Consequence } from '../consequences/consequence.ts'
import type { Operation, OperationOf } from '../operation.ts'
import type { VersionChange } from '../progress/recorded-values.ts'
import type { Reminder, RotationDetails, Sequence, SequenceTitle, WayBack } from '../sequence.ts'
import { listVersionNames } from '../sequence.ts'
import { createReminder, explainRotation } from './explain-rotation.ts'
import { isFinishedJob, type ReplaceVersions } from './replace-versions.ts'
import { findEarlierRotation, listRotatedServices, type RotatedService } from './rotation-services.ts'
import {
  findVersionIn,
  GROUP_LABEL,
  listGroup,
  type NewVersion,
  nameNewVersion,
  type Rotation,
  type SecretVersions,
  stemOf,
  usesSecret,
  VERSION_LABEL,
} from './secret-versions.ts'
import type { EndedRotation } from './way-back.ts'

/** `sequence`: `null` if nothing is left to do. `failing`: the services that fail since they have the new versions. */
type PreparedRotation = {
  readonly sequence: Sequence | null
  readonly consequences: readonly Consequence[]
  readonly wayBack: WayBack
  readonly failing: readonly string[]
  readonly reminder: Reminder | null
}

/**
 * Creates all new versions, and then updates each service once. The steps follow from the swarm alone, so the same
 * request continues a rotation from any machine. `ended`: the rotations of this session, oldest first.
 */
export function prepareRotation(
  rotation: Rotation,
  cluster: Cluster,
  ended: readonly EndedRotation[],
): PreparedRotation {
  const earlier = findEarlierRotation(rotation, cluster, ended)
  const services = listRotatedServices(rotation, cluster, ended, earlier)
  const broken = services.filter(({ failsSince }) => failsSince === 'rotation')
  const open = services.filter(({ stage }) => stage === 'old' || stage === 'updating')
  const together = rotation.filter(part => !part.isStored || open.some(service => isChanged(service, part)))
  const [first, ...rest]: readonly Operation[] = [
    ...rotation.flatMap(part => (part.isStored ? [] : createNextVersion(part, together))),
    ...open.map(service => createReplacement(service, service.changes)),
  ]
  const versions = rotation.map(toVersionChange)
  const action = `rotate-${rotation[0].versions.kind}` as const
  const title: SequenceTitle = { action, names: listVersionNames(versions), isUndo: false }
  const wayBack = createWayBack({ title, versions }, services, earlier?.wayBack)
  const reminder = createReminder(rotation, services)
  const details: RotationDetails = {
    wayBack,
    repairs: broken.flatMap(({ stage, entry }) => (stage === 'old' ? entry.service.id : [])),
    finishedEarlier: services.flatMap(({ stage, entry }) => (stage === 'done' ? entry.service.id : [])),
    reminder,
    command: formatRotateCommand(rotation),
  }
  return {
    sequence:
      first === undefined
        ? null
        : { kind: 'sequence', title, operations: [first, ...rest], undo: [], rotation: details },
    consequences: explainRotation(rotation, services, cluster),
    wayBack,
    failing: broken.map(({ entry }) => entry.service.name),
    reminder,
  }
}

const formatRotateCommand = (rotation: Rotation): string =>
  rotation.some(({ files }) => files.length === 0)
    ? ''
    : `:rotate ${formatShellCommand(rotation.flatMap(({ versions, files }) => [versions.named.name, ...files]))}`

const toVersionChange = (part: NewVersion): VersionChange => ({
  kind: part.versions.kind,
  from: part.versions.named.name,
  to: nameNewVersion(part),
})

const isChanged = ({ changes }: RotatedService, part: NewVersion): boolean =>
  changes.some(({ to }) => to === nameNewVersion(part))

function createNextVersion(
  part: NewVersion,
  together: readonly NewVersion[],
): OperationOf<'create-secret' | 'create-config'> {
  const { versions, content, files } = part
  const { kind, firstName, nextName, all } = versions
  const { [GROUP_LABEL]: _, ...kept } = all[0].labels
  const group = together.flatMap(other => (other === part ? [] : other.versions.firstName)).join(',')
  const labels = { ...kept, [VERSION_LABEL]: firstName, ...(group !== '' && { [GROUP_LABEL]: group }) }
  return { kind: `create-${kind}`, name: nextName, labels, isTemplate: isTemplate(all[0]), content, files }
}

/** Swarm has no other template driver. */
const isTemplate = ({ driver }: Secret): boolean => driver === 'golang'

const createReplacement = (
  { entry: { service } }: RotatedService,
  changes: readonly VersionChange[],
): ReplaceVersions => ({
  kind: 'replace-versions',
  serviceId: service.id,
  name: service.name,
  changes,
})

/** Includes the way back of the earlier rotation, so that no service returns to a half of it. */
function createWayBack(
  { title, versions }: Pick<WayBack, 'title' | 'versions'>,
  services: readonly RotatedService[],
  earlier: WayBack | undefined,
): WayBack {
  const own = services.toReversed().map(service => createReplacement(service, service.undo))
  const others = earlier?.operations.filter(old => !own.some(({ serviceId }) => serviceId === old.serviceId)) ?? []
  const earlierVersions = earlier?.versions ?? []
  const coversEarlier = listVersionNames(earlierVersions).every(name => listVersionNames(versions).includes(name))
  const allVersions = coversEarlier ? versions : [...earlierVersions, ...versions]
  const failing = services.flatMap(({ failsSince, entry }) => (failsSince === 'before' ? entry.service.id : []))
  const unreached = [
    ...services
      .filter(({ entry, undo }) => !undo.some(({ kind, from }) => usesSecret(entry.service, kind, from)))
      .map(({ entry }) => entry.service.id),
    ...others.map(({ serviceId }) => serviceId).filter(id => earlier?.unreached.includes(id)),
  ]
  return {
    title: { ...title, names: listVersionNames(allVersions), isUndo: true },
    versions: allVersions,
    operations: [...own, ...others],
    unreached,
    failedBefore: [...new Set([...failing, ...(earlier?.failedBefore ?? [])])],
  }
}

/** Why these versions can't be rotated, or `null`. */
export function guardVersions(versions: SecretVersions, { services }: Cluster): string | null {
  const { kind, named, lookalikes } = versions
  if (named.driver !== '' && !isTemplate(named))
    return `The driver ${named.driver} has the content of ${named.name}: change it there`
  if (services.some(({ service }) => findVersionIn(service, versions) !== undefined)) return null
  // A deploy replaces the labels of the secrets that its file defines.
  const used = lookalikes.find(name => services.some(({ service }) => usesSecret(service, kind, name)))
  return used === undefined ? null : `No service uses ${named.name}: did you mean ${used}?`
}

/** The same for a whole rotation. It must not continue only a part of an unfinished one. */
export function guardRotation(rotation: Rotation, cluster: Cluster): string | null {
  for (const part of rotation) {
    const obstacle = guardVersions(part.versions, cluster)
    if (obstacle !== null) return obstacle
    const missing = findMissingParts(part, rotation, cluster)
    if (missing.length > 0)
      return `${part.versions.named.name} has an unfinished rotation with ${formatList(missing)}. Name all files in one :rotate`
  }
  return null
}

/** The names of the secrets and configs that would keep their old version in a service that gets this part. */
function findMissingParts(part: NewVersion, rotation: Rotation, cluster: Cluster): readonly string[] {
  const { versions, isStored, waitingPartners } = part
  const [newest] = versions.all
  const services = cluster.services.filter(
    entry => findVersionIn(entry.service, versions) !== undefined && !isFinishedJob(entry, cluster),
  )
  const waiting = services.filter(({ service }) => !usesSecret(service, versions.kind, newest.name))
  const hasBegun = isStored || waiting.length < services.length
  const unused = waitingPartners.filter(({ id }) => findSecretUse(id, cluster)?.by !== 'spec').map(({ name }) => name)
  const isUsedBy = (entries: readonly ClusterService[]) => (name: string) =>
    entries.some(({ service }) =>
      [...service.secrets, ...service.configs].some(file => stemOf(file.name) === stemOf(name)),
    )
  return [
    ...(hasBegun ? listGroup(newest).filter(isUsedBy(waiting)) : []),
    ...unused.filter(isUsedBy(services)),
  ].filter(name => !rotation.some(other => stemOf(other.versions.firstName) === stemOf(name)))
}
