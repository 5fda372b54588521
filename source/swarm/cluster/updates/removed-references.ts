import { memoize } from '../../../basics/memoize.ts'
import { formatShellCommand } from '../../../basics/shell-command.ts'
import type { ApiServiceSpec } from '../../api/service.ts'
import { asList, asNumber, asObject, asText } from '../../snapshot/read-field.ts'
import type { Service } from '../../snapshot/service.ts'
import { wasRolledBack } from '../../snapshot/service.ts'
import type { ClusterService } from '../cluster.ts'

/** A removed secret or config to which the spec of a service still refers. */
export type RemovedReference = { readonly kind: 'secret' | 'config'; readonly id: string; readonly name: string }

/**
 * Finds the removed secret or config that makes the swarm refuse every change of a service; `null` if none is known.
 * Managers do not remove an object while a service uses it, so only a rollback can refer to a removed one. The errors
 * of the new tasks then contain its ID.
 */
export const findRemovedReference = memoize(({ service, slots }: ClusterService): RemovedReference | null => {
  if (!wasRolledBack(service)) return null
  for (const { tasks } of slots) {
    for (const { error } of tasks) {
      const found = findReferenceInError(error, service)
      if (found !== null) return found
    }
  }
  return null
})

/**
 * Whether a rollback may be waiting for a removed network. Its new tasks stay in the state `new`. They do so too if a
 * network has no free addresses. A forced update helps in neither case.
 */
export const canBeMissingNetwork = ({ service, slots }: ClusterService): boolean =>
  isRollingBackWithNetworks(service) && slots.some(({ liveTask }) => liveTask?.state === 'new')

export const isRollingBackWithNetworks = ({ update, networks }: Service): boolean =>
  update?.state === 'rollback_started' && networks.length > 0

/**
 * The swarm refuses every change of a service that refers to a removed network, even if a new network has the same
 * name.
 */
export const RECREATE_SERVICE_ADVICE =
  'Check its networks for free addresses. If one was removed, save the spec and the data, then create the service again on the same nodes; this stops all tasks'

/**
 * Finds the missing secret or config in the error of a task; `null` if the service does not use it.
 * Source: moby/moby daemon/container_operations_unix.go (setupSecretDir)
 */
export function findReferenceInError(error: string, { secrets, configs }: Service): RemovedReference | null {
  const [, kind, id] = /unable to get (secret|config) from \w+ store: \w+ (\w+) not found/.exec(error) ?? []
  if (kind !== 'secret' && kind !== 'config') return null
  const reference = (kind === 'secret' ? secrets : configs).find(one => one.id === id)
  return reference === undefined ? null : { kind, id: reference.id, name: reference.name }
}

/**
 * Explains how to replace a removed secret or config. A new object with the same name is not enough, because the
 * service refers to the ID. The swarm accepts only a change that removes the old reference. `command`: for a shell,
 * after the object has been created again.
 */
export function explainReferenceReplacement(
  reference: RemovedReference,
  service: Service,
): { readonly next: string; readonly command: string } {
  const { kind, name } = reference
  const creation = formatShellCommand(['docker', kind, 'create'], [name, 'FILE'])
  return {
    next: `Create the ${kind} again (${creation}), then replace it in the service`,
    command: formatShellCommand(
      ['docker', 'service', 'update', `--${kind}-rm`, name, `--${kind}-add`, formatReference(reference, service)],
      [service.name],
    ),
  }
}

/** `key`, or `source=key,target=/run/key,mode=0400` for a file that differs from the defaults of the docker CLI. */
function formatReference({ kind, id, name }: RemovedReference, { specs }: Service): string {
  const { TaskTemplate } = asObject(specs.present as ApiServiceSpec)
  const { Secrets, Configs } = asObject(asObject(TaskTemplate).ContainerSpec)
  const reference =
    kind === 'secret'
      ? asList(Secrets).find(secret => asObject(secret).SecretID === id)
      : asList(Configs).find(config => asObject(config).ConfigID === id)
  const { Name, UID, GID, Mode } = asObject(reference?.File)
  const [target, uid, gid, mode] = [asText(Name), asText(UID), asText(GID), asNumber(Mode, DEFAULT_FILE_MODE)]
  const options = [
    ...(target === '' || target === name ? [] : [`target=${target}`]),
    ...(uid === '' || uid === '0' ? [] : [`uid=${uid}`]),
    ...(gid === '' || gid === '0' ? [] : [`gid=${gid}`]),
    ...(mode === DEFAULT_FILE_MODE ? [] : [`mode=0${mode.toString(8)}`]),
  ]
  return options.length === 0 ? name : [`source=${name}`, ...options].join(',')
}

const DEFAULT_FILE_MODE = 0o444
