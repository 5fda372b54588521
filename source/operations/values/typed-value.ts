import type { Cluster } from '../../swarm/cluster/cluster.ts'

/**
 * Defines the value that the user types for an operation. `Value`: the fields of the operation that the text fills.
 * `subjects`: the nodes or services that get the value, without those that were removed meanwhile.
 */
export type TypedValue<Value, Subject> = {
  /** The text before the value: `Replicas of api`. `targets`: a name, or `3 services`. */
  readonly label: (targets: string) => string
  /** The present value, or how to write a new one: `(now 3)`. Left out: none. */
  readonly hint?: (subjects: readonly Subject[], cluster: Cluster) => string
  /** The text with which the prompt opens, for the first subject. Left out: the prompt is empty. */
  readonly initialText?: (subject: Subject) => InitialText
  /** Called for each target. `subject` is `undefined` if the target was removed; the guard reports that later. */
  readonly parse: (text: string, subject: Subject | undefined) => Parsed<Value>
  /**
   * A value that no subject has. With it, the guard finds only the reasons against every value, and the prompt does not
   * open for an operation that is impossible anyway.
   */
  readonly probe: Value
  /** The words that Tab offers, the most likely first. Left out: none. */
  readonly completions?: (subjects: readonly Subject[], cluster: Cluster) => readonly string[]
  /** The message if several targets are marked. Left out: they all get the value. */
  readonly whyOnlyOne?: string
}

/** The text from `selectionStart` to its end is selected, so typing replaces it. */
export type InitialText = { readonly text: string; readonly selectionStart: number }

/** `error`: one sentence that explains why the text is invalid. */
export type Parsed<Value> =
  { readonly ok: true; readonly value: Value } | { readonly ok: false; readonly error: string }

export const acceptValue = <Value>(value: Value): Parsed<Value> => ({ ok: true, value })
export const rejectValue = (error: string): Parsed<never> => ({ ok: false, error })

/** `unit`: what is counted, such as `replicas`. */
export function parseCount<Value>(text: string, unit: string, toValue: (count: number) => Value): Parsed<Value> {
  const typed = text.trim()
  if (typed === '') return rejectValue(`Enter the number of ${unit}, 0 or more`)
  return /^\d+$/.test(typed) && Number(typed) <= MAX_COUNT
    ? acceptValue(toValue(Number(typed)))
    : rejectValue(`"${typed}" is not a number of ${unit}: enter a whole number from 0 to ${MAX_COUNT}`)
}

/** More than any swarm runs. Prevents a typing error from requesting a million tasks. */
const MAX_COUNT = 100_000

/** The hint `(now 2, 3)`. Each value appears once. */
export const formatPresentValues = (values: readonly (string | number)[]): string =>
  `(now ${[...new Set(values)].join(', ')})`
