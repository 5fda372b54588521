import { formatOwnLabels } from '../../../swarm/cluster/docker-format.ts'
import { maskSetting } from '../../../swarm/masking/masking.ts'
import { span } from '../../../text/row.ts'
import { QUIET } from '../../../text/theme/theme.ts'
import { type Fact, heading } from '../../components/facts/fact.ts'
import type { Column } from './column.ts'

/** A section with one line for each label. Empty if there are none. */
export function labelFacts(title: string, labels: Readonly<Record<string, string>>): readonly Fact[] {
  const entries = Object.entries(labels)
  if (entries.length === 0) return []
  return [
    heading(title),
    ...entries.map(([name, value]) => ({
      id: `${title} ${name}`,
      label: name,
      parts: [value === '' ? span('(no value)', QUIET) : span(maskSetting(name, value))],
      copies: value === '' ? name : `${name}=${maskSetting(name, value)}`,
    })),
  ]
}

type Labels = Readonly<Record<string, string>>

/** Labels as a filter searches them: `zone=a rack=7`. */
export const labelField = (labels: Labels): string =>
  Object.entries(labels)
    .map(([key, value]) => `${key}=${value}`)
    .join(' ')

export const createLabelsColumn = <T>(
  rank: number,
  labelsOf: (row: T) => Labels,
  format = formatOwnLabels,
): Column<T> => ({
  name: 'labels',
  title: 'LABELS',
  rank,
  isMinor: true,
  minWidth: 12,
  isOptional: true,
  sortBy: row => labelField(labelsOf(row)),
  cell: row => span(format(labelsOf(row)), QUIET),
})
