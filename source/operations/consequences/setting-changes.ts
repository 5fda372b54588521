import { formatImageChange } from '../../swarm/cluster/docker-format.ts'
import { MASK } from '../../swarm/masking/masking.ts'
import { diffSpecs, joinReferences, type SettingChange, shortenTitle } from '../../swarm/snapshot/diff-specs.ts'
import { type Consequence, effect } from './consequence.ts'

/** The settings that differ between two specs of a service. */
export const listSettingChanges = (older: unknown, newer: unknown): readonly SettingChange[] =>
  joinReferences(diffSpecs(older, newer))
    .filter(({ before, after }) => before !== after)
    .map(change => ({ ...change, title: shortenTitle(change.title) }))

/** The arguments of a command can contain passwords, so the text for files only says that they change. */
export function explainSettingChange(change: SettingChange): Consequence {
  const consequence = effect(formatChange(change))
  return change.isCommand ? { ...consequence, recorded: formatChange({ ...change, isSecret: true }) } : consequence
}

/** `image: api 1.9 → 1.8`. */
function formatChange({ title, before, after, isSecret }: SettingChange): string {
  if (before === null) return `${title}: added${after === '' || isSecret ? '' : ` (${after})`}`
  if (after === null) return `${title}: removed${before === '' || isSecret ? '' : ` (was ${before})`}`
  if (title === 'image') return `${title}: ${formatImageChange(before, after)}`
  return isSecret ? `${title}: changes (${MASK})` : `${title}: ${before} → ${after}`
}
