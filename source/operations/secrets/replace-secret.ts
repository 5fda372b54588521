import type { ApiServiceSpec } from '../../swarm/api/service.ts'
import type { Cluster, ClusterService } from '../../swarm/cluster/cluster.ts'
import { readPreviousVersion } from '../../swarm/cluster/task-version.ts'
import type { SecretKind } from '../../swarm/rules/secret-rules.ts'
import { readSecretList, type Secret } from '../../swarm/snapshot/secret.ts'
import type { Service } from '../../swarm/snapshot/service.ts'
import { type Calls, readObject, refusedBy, refusedOutcome, type SpecChange } from '../changes/calls.ts'
import { formatServiceCommand } from '../changes/docker-command.ts'
import { followService, type OnService, updateService } from '../changes/service-operation.ts'
import { resumesUpdate } from '../consequences/any-update.ts'
import { explainRenewal, mayReplaceTasks } from '../consequences/renewal.ts'
import { findDataEffectOfUpdate } from '../data/data-effect.ts'
import { findDataOfService } from '../data/service-data.ts'
import type { OperationDefinition } from '../definition.ts'
import { followEdit } from '../edit-service.ts'
import { failed } from '../progress/progress.ts'
import { isUnlikelyToRun } from '../progress/slot-state.ts'
import { type SpecPath, specOf, writePath } from '../service-edit/merge-specs.ts'
import { formatReference, listReferences, pathOfReferences, type ReferenceKind } from '../service-edit/references.ts'

/**
 * Gives a service another version of a secret or config, as the same file. `from` and `to` are names, because the new
 * version has no ID while the question is open. If the service has it already, the operation only waits for the update.
 */
export type ReplaceSecret<Kind extends SecretKind = SecretKind> = OnService & {
  readonly kind: `replace-${Kind}`
  readonly from: string
  readonly to: string
}

export function defineSecretReplacement<Kind extends SecretKind>(
  kind: Kind,
): OperationDefinition<ReplaceSecret<Kind>, ClusterService> {
  return {
    fields: { serviceId: 'service-id', name: 'service', from: kind, to: kind },
    format: ({ name }) => `update ${name}`,
    title: ({ name, to }) => `Give ${name} the ${kind} ${to}?`,
    guard: ({ name, from, to }, entry) =>
      !usesSecret(entry.service, kind, from) && usesSecret(entry.service, kind, to) && isPausedOrFailing(entry)
        ? `${name} fails with ${to}`
        : null,
    isDone: ({ from, to }, { service }) => !usesSecret(service, kind, from) && !usesSecret(service, kind, to),
    consequences: ({ from }, entry, cluster) =>
      usesSecret(entry.service, kind, from) ? explainRenewal(entry, cluster, entry.service.image) : [],
    keepsWayBack: ({ from, to }, { service }) =>
      !usesSecret(service, kind, from) || usesSecret(readPreviousVersion(service), kind, to),
    data: (_, entry, { cluster }) => findDataEffectOfUpdate(entry.service, findDataOfService(entry, cluster), cluster),
    mayStopTasks: (_, entry) => mayReplaceTasks(entry),
    command: (operation, cluster) => formatCommand(kind, operation, cluster),
    calls: operation => calls(kind, operation),
    replaces: 'service',
    follow: (operation, watch) =>
      followService(operation, watch, entry => {
        const progress = followEdit(entry, watch)
        const isReplaced = progress.kind !== 'failed' && !usesSecret(entry.service, kind, operation.to)
        return isReplaced ? failed({ kind: 'update-replaced' }) : progress
      }),
  }
}

export const usesSecret = (service: Service, kind: SecretKind, name: string): boolean =>
  service[`${kind}s`].some(reference => reference.name === name)

export const isPausedOrFailing = (entry: ClusterService): boolean =>
  resumesUpdate(entry) || entry.slots.some(isUnlikelyToRun)

const API_NAMES: Readonly<Record<SecretKind, ReferenceKind>> = { secret: 'Secret', config: 'Config' }

function* calls(kind: SecretKind, operation: ReplaceSecret): Calls {
  const found = yield* readObject(`/${kind}s/${encodeURIComponent(operation.to)}`)
  if (!found.ok) return refusedBy(found)
  const [version] = readSecretList([found.value])
  // The engine also accepts the start of an ID.
  if (version?.name !== operation.to)
    return refusedOutcome({ kind: 'refused', text: `${kind} ${operation.to} not found` })
  return yield* updateService(operation, spec => replaceReferences(spec, API_NAMES[kind], operation.from, version))
}

function replaceReferences(spec: ApiServiceSpec, kind: ReferenceKind, from: string, { id, name }: Secret): SpecChange {
  const references = listReferences(spec, kind)
  const old = references.filter(reference => reference[`${kind}Name`] === from)
  // An update without a change would overwrite the previous spec.
  if (old.length === 0) return { isUnchanged: true }
  const replaced = references.map(reference =>
    old.includes(reference) ? { ...reference, [`${kind}ID`]: id, [`${kind}Name`]: name } : reference,
  )
  const body = writePath(spec, pathOfReferences(kind), replaced)
  return { body: old.some(({ Runtime }) => Runtime != null) ? writePath(body, CREDENTIAL_SPEC, id) : body }
}

/** The only use of a config that is not a file. */
const CREDENTIAL_SPEC: SpecPath = ['TaskTemplate', 'ContainerSpec', 'Privileges', 'CredentialSpec', 'Config']

function formatCommand(kind: SecretKind, { serviceId, from, to }: ReplaceSecret, cluster: Cluster): string {
  const { service } = cluster.serviceById.get(serviceId) ?? {}
  const field = `${API_NAMES[kind]}Name` as const
  const added = listReferences(service === undefined ? {} : specOf(service), API_NAMES[kind])
    .filter(reference => reference[field] === from)
    .map(reference => formatReference(API_NAMES[kind], { ...reference, [field]: to }))
    .flatMap(file => (file === null ? ['--credential-spec', `config://${to}`] : [`--${kind}-add`, file]))
  return formatServiceCommand(
    added.length === 0 ? ['ps'] : ['update', `--${kind}-rm`, from, ...added],
    serviceId,
    cluster,
  )
}
