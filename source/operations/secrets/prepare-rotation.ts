import { formatList } from '../../basics/name-lists.ts'
import { formatCount } from '../../basics/text.ts'
import type { Cluster, ClusterService } from '../../swarm/cluster/cluster.ts'
import { readPreviousVersion } from '../../swarm/cluster/task-version.ts'
import { isUpdateRunning } from '../../swarm/cluster/update-progress.ts'
import type { SecretKind } from '../../swarm/rules/secret-rules.ts'
import type { Secret } from '../../swarm/snapshot/secret.ts'
import { readStackLabel, stackOf } from '../../swarm/snapshot/service.ts'
import { resumesUpdate } from '../consequences/any-update.ts'
import { type Consequence, effect, remark, toStepLine } from '../consequences/consequence.ts'
import type { OperationOf } from '../operation.ts'
import { danger, warning } from '../risks/risk.ts'
import type { Sequence, WayBack } from '../sequence.ts'
import { type CreateSecret, formatContent, type SecretContent } from './create-secret.ts'
import { isPausedOrFailing, usesSecret } from './replace-secret.ts'
import { findVersionIn, type SecretVersions, VERSION_LABEL } from './secret-versions.ts'

/** `isStored`: the newest version has this content already, so an earlier rotation is continued. */
export type Rotation = {
  readonly versions: SecretVersions
  readonly content: SecretContent
  readonly files: readonly string[]
  readonly isStored: boolean
}

/** `sequence`: `null` if nothing is left to do. `failing`: the services that fail since they have the new version. */
type PreparedRotation = {
  readonly sequence: Sequence | null
  readonly consequences: readonly Consequence[]
  readonly wayBack: WayBack
  readonly failing: readonly string[]
  readonly reminder?: string
}

/**
 * The steps follow from the swarm alone, so the same request continues a rotation from any machine. `earlier`: the way
 * back of a stopped rotation of these versions. Swarm keeps only one previous spec, so it may not show that any more.
 */
export function prepareRotation(rotation: Rotation, cluster: Cluster, earlier: WayBack | null): PreparedRotation {
  const { versions, isStored } = rotation
  const { kind, named, all, nextName } = versions
  const to = isStored ? all[0].name : nextName
  const users = cluster.services
    .flatMap(entry => describeUser(entry, versions, to, earlier) ?? [])
    .toSorted((one, other) => rankUser(one) - rankUser(other))
  const open = users.filter(({ stage }) => stage === 'old' || stage === 'updating')
  const failing = users.filter(({ stage }) => stage === 'failing')
  const creations = isStored ? [] : [createNextVersion(rotation)]
  const [first, ...rest] = [...creations, ...open.map(user => createReplacement(kind, user, user.from, to))]
  const title = { action: `rotate-${kind}`, names: [named.name, to], isUndo: false } as const
  const operations = orderWayBack(users).map(user => createReplacement(kind, user, to, user.before))
  const wayBack = { title: { ...title, isUndo: true }, kind, operations }
  const stacks = [...new Set(users.flatMap(({ entry }) => stackOf(entry.service) || []))]
  const reminder = stacks.length > 0 && { reminder: `The stack file needs the line "name: ${to}"` }
  return {
    sequence:
      first === undefined
        ? null
        : { kind: 'sequence', title, operations: [first, ...rest], undo: [], wayBack, ...reminder },
    consequences: [
      ...failing.map(({ entry }) =>
        danger('failing', entry, `${entry.service.name} fails with ${to}: the others may fail too`),
      ),
      ...explainLookalikes(versions, cluster),
      explainStart(creations[0], to, users),
      ...open.map(user => toStepLine(formatStep(versions, user))),
      ...(users.length === 0 ? [effect(`No service uses ${named.name}`)] : explainFiles(versions, to, stacks)),
      remark(`The old version stays for a rollback; :${kind} prune removes it when nothing needs it`),
    ],
    wayBack,
    failing: failing.flatMap(({ entry, before }) => (before === '' ? [] : entry.service.name)),
    ...reminder,
  }
}

/**
 * A service with one of the versions. In each stage but `old`, its spec has the new one. `from`: the version to replace.
 * `before`: the version to return to. Both are `''` if they are unknown.
 */
type User = {
  readonly entry: ClusterService
  readonly stage: 'old' | 'updating' | 'failing' | 'done'
  readonly from: string
  readonly before: string
}

function describeUser(
  entry: ClusterService,
  versions: SecretVersions,
  to: string,
  earlier: WayBack | null,
): User | null {
  const { service } = entry
  const from = findVersionIn(service, versions)?.name
  if (from === undefined) return null
  const hasLost = ({ name }: Secret): boolean =>
    usesSecret(readPreviousVersion(service), versions.kind, name) && !usesSecret(service, versions.kind, name)
  const previous = versions.all.find(hasLost)?.name ?? ''
  const origin = earlier?.operations.find(
    step => step.serviceId === service.id && usesSecret(service, versions.kind, step.from),
  )?.to
  if (!usesSecret(service, versions.kind, to))
    return { entry, stage: 'old', from, before: origin || (service.update?.state === 'paused' && previous) || from }
  const stage = isUpdateRunning(service) ? 'updating' : 'done'
  return { entry, stage: isPausedOrFailing(entry) ? 'failing' : stage, from: previous, before: origin || previous }
}

/**
 * An unfinished update comes first, since it tests the content without harm to another service. A service that fails
 * anyway would stop the rotation, so it comes late. Jobs run again, and may need the other services.
 */
function rankUser({ stage, entry }: User): number {
  if (stage !== 'old' || resumesUpdate(entry)) return 0
  if (isPausedOrFailing(entry)) return 3
  return entry.kind === 'server' ? 1 : 2
}

/** The service at which the rotation has stopped comes first, unless it failed before: it would stop the way back too. */
function orderWayBack(users: readonly User[]): readonly User[] {
  const rank = ({ stage, entry }: User): number =>
    stage === 'failing' ? 0 : isPausedOrFailing(entry) && !resumesUpdate(entry) ? 2 : 1
  return users.toReversed().toSorted((one, other) => rank(one) - rank(other))
}

function explainLookalikes({ kind, named, lookalikes }: SecretVersions, { services }: Cluster): readonly Consequence[] {
  return lookalikes.flatMap(name => {
    const users = services.filter(({ service }) => usesSecret(service, kind, name))
    const names = formatList(users.map(({ service }) => service.name))
    return users.length === 0
      ? []
      : warning('skipped', users, `${name} stays in ${names}: no label links it to ${named.name}`)
  })
}

function createNextVersion({ versions, content, files }: Rotation): OperationOf<`create-${SecretKind}`> {
  const { kind, firstName, nextName, all } = versions
  const labels = { ...all[0].labels, [VERSION_LABEL]: firstName }
  return { kind: `create-${kind}`, name: nextName, labels, isTemplate: isTemplate(all[0]), content, files }
}

/** Swarm has no other template driver. */
const isTemplate = ({ driver }: Secret): boolean => driver === 'golang'

const createReplacement = (
  kind: SecretKind,
  { entry: { service } }: User,
  from: string,
  to: string,
): OperationOf<`replace-${SecretKind}`> => ({
  kind: `replace-${kind}`,
  serviceId: service.id,
  name: service.name,
  from,
  to,
})

function explainStart(creation: CreateSecret | undefined, to: string, users: readonly User[]): Consequence {
  if (creation !== undefined)
    return { ...toStepLine(`Create ${to}: ${formatContent(creation)}`), recorded: `Create ${to}` }
  const done = users.filter(({ stage }) => stage === 'done').length
  return toStepLine(`Continue with ${to}: ${done} of ${formatCount(users.length, 'service')} done`)
}

function formatStep({ kind, named }: SecretVersions, { entry: { service, desired }, stage, from }: User): string {
  if (stage === 'updating') return `Wait for the update of ${service.name}`
  const files = service[`${kind}s`].flatMap(({ name, target }) => (name === from && target !== '' ? target : []))
  const origin = from === named.name ? '' : ` from ${from}`
  return `Update ${service.name}${origin}: ${formatCount(desired, 'task')}${files.length === 0 ? '' : `, file ${formatList(files)}`}`
}

/** With `name:`, the key of the entry stays, and with it the default name of the file in the container. */
function explainFiles({ kind, all }: SecretVersions, to: string, stacks: readonly string[]): readonly Consequence[] {
  const kept = effect('Files keep their name, owner and mode')
  if (stacks.length === 0) return [kept]
  const content = readStackLabel(all[0].labels) === '' ? '' : ' and the new file'
  const line = `Set "name: ${to}"${content} for the ${kind} in the stack ${stacks.length === 1 ? 'file' : 'files'} of ${formatList(stacks)}`
  return [
    { ...effect(line), fullText: `${line}; otherwise the next deploy undoes the rotation` },
    { ...kept, isEssential: true },
  ]
}

/** Why these versions can't be rotated, or `null`. */
export function guardRotation(versions: SecretVersions, { services }: Cluster): string | null {
  const { kind, named, lookalikes } = versions
  if (named.driver !== '' && !isTemplate(named))
    return `The driver ${named.driver} has the content of ${named.name}: change it there`
  if (services.some(({ service }) => findVersionIn(service, versions) !== undefined)) return null
  // A deploy replaces the labels of the secrets that its file defines.
  const used = lookalikes.find(name => services.some(({ service }) => usesSecret(service, kind, name)))
  return used === undefined ? null : `No service uses ${named.name}: did you mean ${used}?`
}

/** The steps back for the services that have the new version. `null` if there are none. */
export function prepareWayBack(
  { title, kind, operations }: WayBack,
  { serviceById }: Cluster,
): { readonly sequence: Sequence; readonly consequences: readonly Consequence[] } | null {
  const updated = operations.filter(({ serviceId, from }) => {
    const entry = serviceById.get(serviceId)
    return entry !== undefined && usesSecret(entry.service, kind, from)
  })
  const { steps = [], unknown = [] } = Object.groupBy(updated, ({ to }) => (to === '' ? 'unknown' : 'steps'))
  const [first, ...rest] = steps
  if (first === undefined) return null
  return {
    sequence: { kind: 'sequence', title, operations: [first, ...rest], undo: [] },
    consequences: [
      ...unknown.map(({ serviceId: id, name, from }) =>
        warning('not-reverted', { id, name }, `${name} keeps ${from}: its earlier version is unknown`),
      ),
      ...steps.map(({ name, to }) => toStepLine(`Return ${name} to ${to}`)),
      effect(`${first.from} stays in the swarm`),
    ],
  }
}
