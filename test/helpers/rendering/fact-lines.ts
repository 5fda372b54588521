import type { Fact, FactPart } from '../../../source/dashboard/components/facts/fact.ts'
import { drawRiskRow } from '../../../source/dashboard/components/level.ts'
import type { Resource } from '../../../source/dashboard/state/observations.ts'
import { resourceKey } from '../../../source/dashboard/state/resource.ts'
import type { ResourceRef } from '../../../source/swarm/api/references.ts'
import { textOfRow } from '../../../source/text/row.ts'
import { NOW } from '../builders/api.ts'

/** Formats a page as text: `label: text`, `# heading`, and `[75]` for a bar. */
export const linesOf = (facts: readonly Fact[]): readonly string[] => facts.map(lineOf)

/** Returns the texts under a label, including the lines that continue it. */
export function textsUnder(facts: readonly Fact[], label: string): readonly string[] {
  const first = facts.findIndex(fact => fact.label === label)
  if (first < 0) return []
  const more = facts.slice(first + 1)
  const end = more.findIndex(fact => fact.label !== '' || fact.isHeading)
  return [...facts.slice(first, first + 1), ...more.slice(0, end < 0 ? more.length : end)].map(textOf)
}

const lineOf = (fact: Fact): string => {
  if (fact.isHeading) return `# ${textOf(fact)}`
  return fact.label === '' ? textOf(fact) : `${fact.label}: ${textOf(fact)}`
}

const textOf = ({ parts, command = '' }: Fact): string => parts.map(formatPart).join('') + command
const formatPart = (part: FactPart): string =>
  'share' in part ? `[${Math.round(part.share * 100)}] ` : 'text' in part ? part.text : ''

/** An answer to a request apart from the reading, as the state stores it. */
export const answered = (ref: ResourceRef, value: unknown): Readonly<Record<string, Resource>> => ({
  [resourceKey(ref)]: { ref, requestId: null, requestedAt: NOW, value, receivedAt: NOW, problem: null },
})

/** `label: text` for each fact, with all fixes unfolded. A command follows its text, or its warnings in lines of their own. */
export const listFactLines = (facts: readonly Fact[]): readonly string[] =>
  facts.flatMap(({ label, parts, warnings = [], command }) => {
    const text = `${label}: ${parts.map(formatPart).join('')}`
    if (warnings.length === 0) return command === undefined ? text : `${text}: ${command}`
    const below = [...warnings.map(warning => textOfRow(drawRiskRow(warning))), ...(command ? [command] : [])]
    return [text, ...below.map(line => `: ${line}`)]
  })
