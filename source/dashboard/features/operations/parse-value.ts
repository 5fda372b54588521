import { assertNever } from '../../../basics/assert-never.ts'
import type { Operation } from '../../../operations/operation.ts'
import type { LabelChange } from '../../../operations/progress/recorded-fields.ts'
import type { Cluster } from '../../../swarm/cluster/cluster.ts'
import { isImageReference, repositoryOf } from '../../../swarm/rules/images.ts'
import type { ValueRequest } from '../../state/operations.ts'

/** The operations with the typed value, or one sentence that explains why the value is invalid. */
export type ParsedValue =
  | { readonly ok: true; readonly operations: readonly Operation[] }
  | { readonly ok: false; readonly error: string }

export function parseValue(request: ValueRequest, text: string, cluster: Cluster): ParsedValue {
  const { kind, targets } = request
  switch (kind) {
    case 'scale':
      return parseNumber(text, 'replicas', replicas =>
        targets.map(({ id, name }) => ({ kind, serviceId: id, name, replicas })),
      )
    case 'set-history-limit':
      return parseNumber(text, 'tasks', limit => targets.map(({ name }) => ({ kind, name, limit })))
    case 'change-image':
      return parseImage(request, text, cluster)
    case 'label-node':
      return parseLabels(text, change => targets.map(({ id, name }) => ({ kind, nodeId: id, name, ...change })))
    case 'label-service':
      return parseLabels(text, change => targets.map(({ id, name }) => ({ kind, serviceId: id, name, ...change })))
    default:
      return assertNever(kind)
  }
}

function parseNumber(text: string, of: string, make: (value: number) => readonly Operation[]): ParsedValue {
  const typed = text.trim()
  if (typed === '') return reject(`Enter the number of ${of}, 0 or more`)
  const value = /^\d+$/.test(typed) ? Number(typed) : Number.NaN
  if (!(value <= MAX_NUMBER))
    return reject(`"${typed}" is not a number of ${of}: enter a whole number from 0 to ${MAX_NUMBER}`)
  return { ok: true, operations: make(value) }
}

/** More than any swarm runs. Prevents a typing error from requesting a million tasks. */
const MAX_NUMBER = 100_000

/** `:1.9` alone is another tag of the present image. */
function parseImage({ targets }: ValueRequest, text: string, { serviceById }: Cluster): ParsedValue {
  const typed = text.trim()
  if (typed === '') return reject('Enter an image with its tag, for example nginx:1.27')
  const operations = targets.map(({ id, name }): Operation & { readonly kind: 'change-image' } => ({
    kind: 'change-image',
    serviceId: id,
    name,
    image: withTag(typed.startsWith(':') ? repositoryOf(serviceById.get(id)?.service.image ?? '') + typed : typed),
  }))
  const invalid = operations.find(({ image }) => !isImageReference(image))
  if (invalid === undefined) return { ok: true, operations }
  return reject(`"${invalid.image}" is not a valid image: write nginx:1.27 or registry:5000/team/api:1.9`)
}

/**
 * Adds `latest` to an image without a tag, as the CLI does.
 * Source: docker/cli, moby client/service_create.go (imageWithTagString)
 */
const withTag = (image: string): string => (/[@]|:[^/]*$/.test(image) ? image : `${image}:latest`)

function parseLabels(text: string, make: (change: LabelChange) => readonly Operation[]): ParsedValue {
  const change = parseLabelChange(text)
  return typeof change === 'string' ? reject(change) : { ok: true, operations: make(change) }
}

const reject = (error: string): ParsedValue => ({ ok: false, error })

/**
 * Parses `zone=a note="two words" disk-`, which sets two labels and removes one. Returns one sentence if the text is
 * invalid.
 */
function parseLabelChange(text: string): LabelChange | string {
  const words = text.match(WORDS) ?? []
  if (words.length === 0) return 'Enter labels: zone=a sets one, zone- removes it'
  const set: [name: string, value: string][] = []
  const unset: string[] = []
  for (const word of words) {
    if (word.split('"').length % 2 === 0) return `Missing closing quote: ${word}`
    const at = word.indexOf('=')
    const name = (at < 0 ? word.replace(/-$/, '') : word.slice(0, at)).replaceAll('"', '')
    if (at < 0 && !word.endsWith('-'))
      return `"${word}" has no value: ${word}=VALUE sets the label, ${word}- removes it`
    if (name === '' || /\s/.test(name)) return `"${word}" has no name before ${at < 0 ? '-' : '='}`
    if (at < 0) unset.push(name)
    else set.push([name, unquote(word.slice(at + 1))])
  }
  const names = set.map(([name]) => name)
  const twice = names.find((name, index) => names.indexOf(name) !== index)
  if (twice !== undefined) return `"${twice}" is set twice`
  const both = unset.find(name => names.includes(name))
  if (both !== undefined) return `"${both}" is both set and removed`
  return { set: Object.fromEntries(set), unset: [...new Set(unset)] }
}

/** Blanks separate words, except between quotes. */
const WORDS = /(?:[^\s"]|"[^"]*"?)+/g

const unquote = (value: string): string => value.replaceAll('"', '')
