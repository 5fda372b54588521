import type { Cluster } from '../../swarm/cluster/cluster.ts'
import { findSecretUse } from '../../swarm/cluster/secret-use.ts'
import {
  isSameSecretName,
  MAX_SECRET_NAME_LENGTH,
  SECRET_KINDS,
  type SecretContent,
  type SecretKind,
} from '../../swarm/rules/secret-rules.ts'
import type { Secret } from '../../swarm/snapshot/secret.ts'
import type { Service } from '../../swarm/snapshot/service.ts'
import type { Consequence } from '../consequences/consequence.ts'
import type { VersionChange } from '../progress/recorded-values.ts'

/** The versions of a secret or config. */
export type SecretVersions = {
  readonly kind: SecretKind
  /** The name of the first version, which may be removed. */
  readonly firstName: string
  /** The newest first. */
  readonly all: readonly [Secret, ...Secret[]]
  /** The version that the user has named. The newest if that one is removed. */
  readonly named: Secret
  readonly nextName: string
  /** The names of other objects that only look like versions. */
  readonly lookalikes: readonly string[]
}

/** The secrets and configs that get new content together. */
export type Rotation = readonly [NewVersion, ...NewVersion[]]

/**
 * `isStored`: the newest version has this content already. `waitingPartners`: see `findWaitingPartners`. `changedLines`: the
 * differences of a config from each of its versions, by the name of that version.
 */
export type NewVersion = {
  readonly versions: SecretVersions
  readonly content: SecretContent
  readonly files: readonly string[]
  readonly isStored: boolean
  readonly waitingPartners: readonly Secret[]
  readonly changedLines: ReadonlyMap<string, readonly Consequence[]>
}

export const nameNewVersion = ({ versions, isStored }: NewVersion): string =>
  isStored ? versions.all[0].name : versions.nextName

/** Has the name of the first version. Names alone can't show what belongs together: `api_v1` and `api_v2` may not. */
export const VERSION_LABEL = 'swarmtop.version-of'

/** `listed`: all objects of the kind. `null` if the name or ID is unknown. */
export function findSecretVersions(kind: SecretKind, name: string, listed: readonly Secret[]): SecretVersions | null {
  const named = findListedSecret(name, listed)
  const firstName = named === undefined ? name : firstNameOf(named)
  const [newest, ...older] = listed
    .filter(secret => firstNameOf(secret) === firstName)
    .toSorted((one, other) => splitVersionName(other.name).number - splitVersionName(one.name).number)
  if (newest === undefined) return null
  const { stem } = splitVersionName(firstName)
  const alike = listed.filter(secret => splitVersionName(secret.name).stem === stem)
  const highest = Math.max(...[newest, ...alike].map(secret => splitVersionName(secret.name).number))
  return {
    kind,
    firstName,
    all: [newest, ...older],
    named: named ?? newest,
    nextName: findFreeName(firstName, highest + 1, listed),
    lookalikes: alike.flatMap(secret => (firstNameOf(secret) === firstName ? [] : secret.name)),
  }
}

export const findListedSecret = (nameOrId: string, listed: readonly Secret[]): Secret | undefined =>
  listed.find(({ id, name }) => id === nameOrId || name === nameOrId)

const firstNameOf = ({ name, labels }: Secret): string => labels[VERSION_LABEL] || name

/** A name without a number is version 1. */
export function splitVersionName(name: string): {
  readonly stem: string
  readonly mark: string
  readonly number: number
} {
  const [, stem = name, mark = '_v', number = '1'] = /^(.+)([._-]v)(\d{1,9})$/i.exec(name) ?? []
  return { stem, mark, number: Number(number) }
}

function findFreeName(firstName: string, number: number, listed: readonly Secret[]): string {
  const { stem, mark } = splitVersionName(firstName)
  const suffix = mark + number
  const name = stem.slice(0, MAX_SECRET_NAME_LENGTH - suffix.length) + suffix
  return listed.some(secret => isSameSecretName(secret.name, name)) ? findFreeName(firstName, number + 1, listed) : name
}

export const usesSecret = (service: Service, kind: SecretKind, name: string): boolean =>
  service[`${kind}s`].some(reference => reference.name === name)

/** The version that a rotation replaces in the service. Some services have several, such as an old and a new key. */
export const findVersionIn = (service: Service, { kind, named, all }: SecretVersions): Secret | undefined =>
  [named, ...all].find(({ name }) => usesSecret(service, kind, name))

/** The files for which `next` has an older version than `present`. Only the names count, because a deploy removes labels. */
export function findOlderVersions(present: Service, next: Service): readonly VersionChange[] {
  return SECRET_KINDS.flatMap(kind =>
    present[`${kind}s`].flatMap(({ name: from }) => {
      const alike = next[`${kind}s`].filter(({ name }) => stemOf(name) === stemOf(from))
      const isOlder = alike.every(({ name }) => splitVersionName(name).number < splitVersionName(from).number)
      const older = isOlder ? alike.find(({ name }) => !usesSecret(present, kind, name)) : undefined
      return older === undefined ? [] : { kind, from, to: older.name }
    }),
  )
}

/** Equal for the names of all versions, also if a long name was cut to make room for its number. */
export const stemOf = (name: string): string =>
  splitVersionName(name).stem.slice(0, MAX_SECRET_NAME_LENGTH - '_v999'.length)

/** Has the first names of the other secrets and configs whose new versions belong with this one. */
export const GROUP_LABEL = 'swarmtop.rotated-with'

export const listGroup = ({ labels }: Secret): readonly string[] => labels[GROUP_LABEL]?.split(',') ?? []

/** The newest versions of other objects that belong with a version of this one which was never created. */
export function findWaitingPartners({ firstName, all }: SecretVersions, listed: readonly Secret[]): readonly Secret[] {
  const isNewest = (secret: Secret): boolean =>
    !listed.some(other => firstNameOf(other) === firstNameOf(secret) && other.createdAt > secret.createdAt)
  return listed.filter(
    secret => listGroup(secret).includes(firstName) && secret.createdAt > all[0].createdAt && isNewest(secret),
  )
}

/** An edit starts from the named version, unless a newer one is in use: it would undo the changes of that one. */
export const findVersionToEdit = ({ named, all }: SecretVersions, cluster: Cluster): Secret =>
  all.find(version => version === named || findSecretUse(version.id, cluster)?.by === 'spec') ?? named
