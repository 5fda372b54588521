import type { ApiServiceSpec } from '../../swarm/api/service.ts'
import { isSameSpec } from '../../swarm/rules/same-spec.ts'
import { asList, asObject, asText } from '../../swarm/snapshot/read-field.ts'
import { readPath, type SpecEdit, type SpecPath, writePath } from './merge-specs.ts'

/** As in the names of the API's fields: `Secrets`, `SecretID`. */
export const REFERENCE_KINDS = ['Secret', 'Config'] as const
export type ReferenceKind = (typeof REFERENCE_KINDS)[number]

/** A secret or a config in the spec of a service. */
export type ApiReference = { readonly [Name in `${ReferenceKind}${'ID' | 'Name'}`]?: string } & {
  readonly File?: { readonly Name?: string; readonly UID?: string; readonly GID?: string; readonly Mode?: number }
  readonly Runtime?: object
}

export const pathOfReferences = (kind: ReferenceKind): SpecPath => ['TaskTemplate', 'ContainerSpec', `${kind}s`]

export const listReferences = (spec: ApiServiceSpec, kind: ReferenceKind): readonly ApiReference[] =>
  asList(readPath(spec, pathOfReferences(kind)) as readonly ApiReference[]).map(asObject)

const DEFAULT_FILE = { UID: '0', GID: '0', Mode: 0o444 }

/**
 * Reads `cert` or `source=cert,target=tls.crt,mode=0400`. The result has no ID.
 * Source: docker/cli opts/swarmopts/secret.go
 */
export function parseReference(kind: ReferenceKind, word: string): ApiReference | null {
  const pairs = word.split(',').map(pair => pair.split(/=(.*)/s))
  const fields = word.includes('=')
    ? Object.fromEntries(pairs.map(([name, value = '']) => [name, value]))
    : { src: word }
  const { src = '', source = src, target, uid = '0', gid = '0', mode = '0444', ...others } = fields
  // The docker CLI reads `400` as a decimal number, which nobody means.
  const isValid = /^[\w.-]+$/.test(source) && /^\d+ \d+ 0[0-7]{0,4}$/.test(`${uid} ${gid} ${mode}`)
  return isValid && Object.keys(others).length === 0
    ? { File: { Name: target || source, UID: uid, GID: gid, Mode: Number.parseInt(mode, 8) }, [`${kind}Name`]: source }
    : null
}

/** Leaves out the defaults. `null` for a config that is not a file. */
export function formatReference(kind: ReferenceKind, reference: ApiReference): string | null {
  if (reference.File == null) return null
  const name = asText(reference[`${kind}Name`])
  const { Name = name, UID, GID, Mode } = { ...DEFAULT_FILE, ...reference.File }
  const options = [
    ...(Name === name ? [] : [`target=${Name}`]),
    ...(UID === DEFAULT_FILE.UID ? [] : [`uid=${UID}`]),
    ...(GID === DEFAULT_FILE.GID ? [] : [`gid=${GID}`]),
    ...(Mode === DEFAULT_FILE.Mode ? [] : [`mode=0${Number(Mode).toString(8)}`]),
  ]
  return options.length === 0 ? name : [`source=${name}`, ...options].join(',')
}

type NewReference = { readonly kind: ReferenceKind; readonly name: string; readonly path: SpecPath }

/** The references that the edit adds or changes. Their names count, and their IDs must be looked up. */
export const listNewReferences = ({ before, after }: SpecEdit): readonly NewReference[] =>
  REFERENCE_KINDS.flatMap(kind =>
    listReferences(after, kind).flatMap((reference, index) =>
      listReferences(before, kind).some(old => isSameSpec(old, reference))
        ? []
        : { kind, name: asText(reference[`${kind}Name`]), path: [...pathOfReferences(kind), index] },
    ),
  )

/** The edited spec with complete references, for checks that need no real IDs. */
export const completeReferences = (edit: SpecEdit): ApiServiceSpec =>
  listNewReferences(edit).reduce((spec, reference) => setReferenceId(spec, reference, 'unknown'), edit.after)

/** Also completes the file, as the docker CLI does: a task can't start with a file that has no owner. */
export function setReferenceId(spec: ApiServiceSpec, { kind, name, path }: NewReference, id: string): ApiServiceSpec {
  const reference = asObject(readPath(spec, path) as ApiReference)
  const file = reference.Runtime === undefined && { File: { Name: name, ...DEFAULT_FILE, ...reference.File } }
  return writePath(spec, path, { ...reference, ...file, [`${kind}ID`]: id })
}
