import type { Labels } from '../../swarm/api/field.ts'
import type { Cluster } from '../../swarm/cluster/cluster.ts'
import { hasSecretPart } from '../../swarm/masking/mask-text.ts'
import type { LabelChange } from '../progress/recorded-values.ts'
import { acceptValue, type Parsed, rejectValue, type TypedValue } from './typed-value.ts'

/** A change of labels as a typed value. `listAll`: all nodes or all services, whose labels are offered too. */
export function createLabelValue<Subject>(
  labelsOf: (subject: Subject) => Labels,
  listAll: (cluster: Cluster) => readonly Subject[],
): TypedValue<LabelChange, Subject> {
  return {
    label: targets => `Labels of ${targets}`,
    hint: () => 'zone=a sets, zone- removes',
    parse: parseLabelChange,
    probe: { set: { '': '' }, unset: [] },
    completions: (subjects, cluster) => listLabelWords(subjects.map(labelsOf), listAll(cluster).map(labelsOf)),
  }
}

/** Parses `zone=a note="two words" disk-`, which sets two labels and removes one. */
function parseLabelChange(text: string): Parsed<LabelChange> {
  const words = text.match(WORDS) ?? []
  if (words.length === 0) return rejectValue('Enter labels: zone=a sets one, zone- removes it')
  const set: [name: string, value: string][] = []
  const unset: string[] = []
  for (const word of words) {
    if (word.split('"').length % 2 === 0) return rejectValue(`Missing closing quote: ${word}`)
    const at = word.indexOf('=')
    const name = unquote(at < 0 ? word.replace(/-$/, '') : word.slice(0, at))
    if (at < 0 && !word.endsWith('-'))
      return rejectValue(`"${word}" has no value: ${word}=VALUE sets the label, ${word}- removes it`)
    if (name === '' || /\s/.test(name)) return rejectValue(`"${word}" has no name before ${at < 0 ? '-' : '='}`)
    if (at < 0) unset.push(name)
    else set.push([name, unquote(word.slice(at + 1))])
  }
  const names = set.map(([name]) => name)
  const twice = names.find((name, index) => names.indexOf(name) !== index)
  if (twice !== undefined) return rejectValue(`"${twice}" is set twice`)
  const both = unset.find(name => names.includes(name))
  if (both !== undefined) return rejectValue(`"${both}" is both set and removed`)
  return acceptValue({ set: Object.fromEntries(set), unset: [...new Set(unset)] })
}

/** Blanks separate words, except between quotes. */
const WORDS = /(?:[^\s"]|"[^"]*"?)+/g

const unquote = (text: string): string => text.replaceAll('"', '')

/** The labels of the targets come first, then their removals, then the labels of the others. */
function listLabelWords(ofTargets: readonly Labels[], ofAll: readonly Labels[]): readonly string[] {
  const own = ofTargets.flatMap(labels => Object.entries(labels))
  const all = ofAll.flatMap(labels => Object.entries(labels))
  return [...new Set([...own.map(formatLabel), ...own.map(([name]) => `${name}-`), ...all.map(formatLabel)])]
}

/** Leaves out a value that may contain a secret. */
function formatLabel([name, value]: readonly [name: string, value: string]): string {
  if (hasSecretPart(name, value)) return `${name}=`
  return `${name}=${/\s/.test(value) ? `"${value}"` : value}`
}
