import type { Labels } from '../../../swarm/api/field.ts'
import { formatOwnLabels } from '../../../swarm/cluster/docker-format.ts'
import { maskSetting } from '../../../swarm/masking/mask-text.ts'
import { span } from '../../../text/row.ts'
import { QUIET } from '../../../text/theme/theme.ts'
import { type Fact, heading } from '../../components/facts/fact.ts'
import type { Column } from './column.ts'

/** A section with one line for each label. Empty if there are none. */
export function labelFacts(title: string, labels: Labels, showsValues = false): readonly Fact[] {
  const lines = Object.entries(labels).map(([name, value]): Fact => {
    const shown = showsValues ? value : maskSetting(name, value)
    return {
      id: `${title} ${name}`,
      label: name,
      parts: [value === '' ? span('(no value)', QUIET) : span(shown)],
      copies: value === '' ? name : `${name}=${shown}`,
    }
  })
  return lines.length === 0 ? [] : [heading(title), ...lines]
}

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
