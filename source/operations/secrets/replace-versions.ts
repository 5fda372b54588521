import { formatList } from '../../basics/name-lists.ts'
import type { ApiServiceSpec } from '../../swarm/api/service.ts'
import type { Cluster, ClusterService } from '../../swarm/cluster/cluster.ts'
import { readPreviousVersion } from '../../swarm/cluster/updates/task-version.ts'
import { isServiceFailing } from '../../swarm/cluster/updates/update-condition.ts'
import type { SecretKind } from '../../swarm/rules/secret-rules.ts'
import { readSecretList } from '../../swarm/snapshot/secret.ts'
import { readService, type Service } from '../../swarm/snapshot/service.ts'
import { type Calls, readObject, refusedBy, refusedOutcome, type SpecChange } from '../changes/calls.ts'
import { formatServiceCommand } from '../changes/docker-command.ts'
import { followService, type OnService, updateService } from '../changes/service-operation.ts'
import { listDelayFlags, type WithDelay } from '../changes/update-delay.ts'
import { explainReplacement, mayReplaceTasks } from '../consequences/task-replacement.ts'
import { findDataEffectOfUpdate } from '../data/data-effect.ts'
import { findDataOfService } from '../data/service-data.ts'
import type { OperationDefinition } from '../definition.ts'
import { followEdit } from '../edit-service.ts'
import { followJob } from '../progress/follow-update.ts'
import { failed } from '../progress/progress.ts'
import type { VersionChange } from '../progress/recorded-values.ts'
import { type SpecPath, specOf, writePath } from '../service-edit/merge-specs.ts'
import { formatReference, listReferences, pathOfReferences, type ReferenceKind } from '../service-edit/references.ts'
import { usesSecret } from './secret-versions.ts'

/**
 * Gives a service other versions of its secrets and configs, as the same files and in one update. If the service has
 * them already, the operation only waits for the update.
 */
export type ReplaceVersions = {
  readonly kind: 'replace-versions'
  readonly changes: readonly VersionChange[]
} & WithDelay &
  OnService

export const replaceVersions: OperationDefinition<ReplaceVersions> = {
  fields: { serviceId: 'service-id', name: 'service', changes: 'version-changes', addsDelay: 'flag?' },
  format: ({ name }) => `update ${name}`,
  title: ({ name, changes }) => `Give ${name} ${formatList(changes.map(({ to }) => to))}?`,
  guard: ({ name, changes }, entry, cluster) => {
    const missing = findMissingVersion(changes, entry.service)
    if (missing !== undefined) return `${name} no longer uses ${missing.from}, so it would get only a part`
    const isAwaited = changes.every(({ kind, to }) => usesSecret(entry.service, kind, to))
    return isAwaited && !hasOldVersion(changes, entry.service) && isServiceFailing(entry, cluster)
      ? `${name} fails with ${formatList(changes.map(({ to }) => to))}`
      : null
  },
  isDone: ({ changes }, entry, cluster) =>
    isFinishedJob(entry, cluster) || changes.every(change => !usesEither(entry.service, change)),
  consequences: ({ changes }, entry, cluster) =>
    hasOldVersion(changes, entry.service) ? explainReplacement(entry, cluster, entry.service.image) : [],
  keepsWayBack: ({ changes }, { service }) =>
    !hasOldVersion(changes, service) ||
    changes.every(({ kind, to }) => usesSecret(readPreviousVersion(service), kind, to)),
  findUntriedSpec: ({ changes }, { service }) => (hasOldVersion(changes, service) ? service : null),
  data: (_, entry, { cluster }) => findDataEffectOfUpdate(entry.service, findDataOfService(entry, cluster), cluster),
  mayStopTasks: (_, entry) => mayReplaceTasks(entry),
  command: formatCommand,
  calls,
  replaces: 'service',
  follow: (operation, watch) =>
    followService(operation, watch, entry => {
      const progress = followEdit(entry, watch)
      const hasAll = operation.changes.every(({ kind, to }) => usesSecret(entry.service, kind, to))
      return progress.kind === 'failed' || hasAll ? progress : failed({ kind: 'update-replaced' })
    }),
}

/** Any update would run it again. */
export function isFinishedJob(entry: ClusterService, cluster: Cluster): boolean {
  if (entry.kind === 'job') return followJob(entry, cluster).kind === 'converged'
  return entry.kind === 'one-shot' && entry.desired > 0 && entry.idle >= entry.desired
}

export const hasOldVersion = (changes: readonly VersionChange[], service: Service): boolean =>
  changes.some(({ kind, from }) => usesSecret(service, kind, from))

const usesEither = (service: Service, { kind, from, to }: VersionChange): boolean =>
  usesSecret(service, kind, from) || usesSecret(service, kind, to)

/** A change that is impossible, because someone else has replaced or removed its file. The others must not go alone. */
const findMissingVersion = (changes: readonly VersionChange[], service: Service): VersionChange | undefined =>
  hasOldVersion(changes, service) ? changes.find(change => !usesEither(service, change)) : undefined

const API_NAMES: Readonly<Record<SecretKind, ReferenceKind>> = { secret: 'Secret', config: 'Config' }

/** `id`: of the version `to`. */
type ResolvedChange = VersionChange & { readonly id: string }

function* calls(operation: ReplaceVersions): Calls {
  const changes: ResolvedChange[] = []
  for (const change of operation.changes) {
    const { kind, to } = change
    const found = yield* readObject(`/${kind}s/${encodeURIComponent(to)}`)
    if (!found.ok) return refusedBy(found)
    const [version] = readSecretList([found.value])
    // The engine also accepts the start of an ID.
    if (version?.name !== to) return refusedOutcome({ kind: 'refused', text: `${kind} ${to} not found` })
    changes.push({ ...change, id: version.id })
  }
  return yield* updateService(operation, spec => changeSpec(spec, changes))
}

function changeSpec(spec: ApiServiceSpec, changes: readonly ResolvedChange[]): SpecChange {
  const service = readService({ ID: '', Spec: spec })
  // An update without a change would overwrite the previous spec.
  if (!hasOldVersion(changes, service)) return { isUnchanged: true }
  if (findMissingVersion(changes, service) !== undefined) return { refusal: { kind: 'edit-conflict' } }
  return { body: changes.reduce(replaceReferences, spec) }
}

function replaceReferences(spec: ApiServiceSpec, { from, to, id, ...change }: ResolvedChange): ApiServiceSpec {
  const kind = API_NAMES[change.kind]
  const references = listReferences(spec, kind)
  const old = references.filter(reference => reference[`${kind}Name`] === from)
  const replaced = references.map(reference =>
    old.includes(reference) ? { ...reference, [`${kind}ID`]: id, [`${kind}Name`]: to } : reference,
  )
  const body = writePath(spec, pathOfReferences(kind), replaced)
  return old.some(({ Runtime }) => Runtime != null) ? writePath(body, CREDENTIAL_SPEC, id) : body
}

/** The only use of a config that is not a file. */
const CREDENTIAL_SPEC: SpecPath = ['TaskTemplate', 'ContainerSpec', 'Privileges', 'CredentialSpec', 'Config']

function formatCommand(operation: ReplaceVersions, cluster: Cluster): string {
  const { service } = cluster.serviceById.get(operation.serviceId) ?? {}
  const spec = service === undefined ? {} : specOf(service)
  const flags = operation.changes.flatMap(change => listFlags(change, spec))
  const words = flags.length === 0 ? ['ps'] : ['update', ...flags, ...listDelayFlags(operation, spec)]
  return formatServiceCommand(words, operation.serviceId, cluster)
}

function listFlags({ kind, from, to }: VersionChange, spec: ApiServiceSpec): readonly string[] {
  const field = `${API_NAMES[kind]}Name` as const
  const added = listReferences(spec, API_NAMES[kind])
    .filter(reference => reference[field] === from)
    .map(reference => formatReference(API_NAMES[kind], { ...reference, [field]: to }))
    .flatMap(file => (file === null ? ['--credential-spec', `config://${to}`] : [`--${kind}-add`, file]))
  return added.length === 0 ? [] : [`--${kind}-rm`, from, ...added]
}
