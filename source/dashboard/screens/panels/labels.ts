import { maskSetting } from '../../../swarm/masking/masking.ts'
import { span } from '../../../text/row.ts'
import { QUIET } from '../../../text/theme/theme.ts'
import { type Fact, heading } from '../../components/facts/fact.ts'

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
