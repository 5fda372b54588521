import { formatImageChange } from '../../swarm/cluster/docker-format.ts'
import { hasSecretPart } from '../../swarm/masking/mask-text.ts'
import { MASK } from '../../swarm/masking/masking.ts'
import { toEffectiveSpec } from '../../swarm/rules/effective-spec.ts'
import { diffSpecs, joinReferences, type SettingChange, shortenTitle } from '../../swarm/snapshot/diff-specs.ts'
import type { Network } from '../../swarm/snapshot/network.ts'
import { type Consequence, effect } from './consequence.ts'

/** The settings whose effective values differ between two specs of a service. */
export const listSettingChanges = (older: unknown, newer: unknown): readonly SettingChange[] =>
  joinReferences(diffSpecs(toEffectiveSpec(older), toEffectiveSpec(newer)))
    .filter(({ before, after }) => before !== after)
    .map(change => ({ ...change, title: shortenTitle(change.title) }))

/** The changes for a summary. The settings of the tasks come first, because it may be cut, and a deploy changes labels too. */
export function listSpecChanges(older: unknown, newer: unknown): readonly SettingChange[] {
  const isLabel = ({ title }: SettingChange): boolean => title.startsWith('label ')
  return joinMounts(listSettingChanges(older, newer))
    .filter(({ title }) => title !== 'label com.docker.stack.image')
    .toSorted((one, other) => Number(isLabel(one)) - Number(isLabel(other)))
}

/**
 * Gives an added or removed mount one line with its type and source: `mount /data: removed (was volume db)`. Each mount has a
 * type, so that setting shows whether the whole mount changes. The other settings of a new mount keep their lines.
 */
export function joinMounts(changes: readonly SettingChange[]): readonly SettingChange[] {
  return changes.flatMap(change => {
    if (change.listItem?.field !== 'Mounts') return change
    const title = `mount ${change.listItem.name}`
    const [type, source] = ['type', 'source'].map(name => changes.find(other => other.title === `${title} ${name}`))
    if (type === undefined || (type.before !== null && type.after !== null)) return change
    if (change !== type) return change === source || type.after === null ? [] : change
    const describe = (side: 'before' | 'after') => type[side] && [type[side], source?.[side]].filter(Boolean).join(' ')
    return { ...type, title, before: describe('before'), after: describe('after') }
  })
}

/** Specs refer to networks by ID. The title shows the name instead. */
export function replaceNetworkId(setting: SettingChange, networks: readonly Network[]): SettingChange {
  const { title, listItem } = setting
  const name = listItem?.field === 'Networks' ? networks.find(({ id }) => id === listItem.name)?.name : undefined
  return listItem === null || name === undefined
    ? setting
    : { ...setting, title: title.replace(listItem.name, () => name) }
}

/** `memory limit: 64 MiB → 128 MiB`. */
export const explainSettingChange = (change: SettingChange): Consequence => explainValues(`${change.title}:`, change)

/** The old and the new value after `label`. Arguments can contain passwords, so the text for files only says that they change. */
export function explainValues(label: string, change: SettingChange): Consequence {
  const { masked, isCommand } = change
  const hidden = formatHiddenChange(label, change)
  if (masked === null) return { ...describeChange(label, change), ...(isCommand && { recorded: hidden }) }
  const revealed = describeChange(label, change).text
  const showsNothing = masked.before === MASK || masked.after === MASK || masked.before === masked.after
  if (showsNothing) return { ...effect(hidden), revealed }
  return { ...describeChange(label, { ...change, ...masked }), recorded: hidden, revealed }
}

/**
 * Explains a change that the user has typed. A variable shows its new value, and its old one if its name is in
 * `revealed`. Passwords stay masked.
 */
export function explainTypedChange(change: SettingChange, revealed: readonly string[]): Consequence {
  const { listItem, before, after } = change
  const label = `${change.title}:`
  const masked = explainValues(label, change)
  if (listItem?.field !== 'Env' || hasSecretPart(listItem.name, after ?? '')) return masked
  const showsBefore = before === null || (revealed.includes(listItem.name) && !hasSecretPart(listItem.name, before))
  if (showsBefore) return { ...describeChange(label, change), recorded: masked.text }
  return after === null
    ? masked
    : { ...masked, ...describeChange(label, { ...change, before: MASK }), recorded: masked.text }
}

export function formatHiddenChange(label: string, { before, after }: SettingChange): string {
  if (before === null) return `${label} added`
  return after === null ? `${label} removed` : `${label} changes (${MASK})`
}

/** `image: api 1.9 → 1.8`. */
function describeChange(label: string, { title, before, after, isCommand }: SettingChange): Consequence {
  if (before === null) return effect(`${label} added${after === '' ? '' : ` (${after})`}`)
  if (after === null) return effect(`${label} removed${before === '' ? '' : ` (was ${before})`}`)
  if (title === 'image') return effect(`${label} ${formatImageChange(before, after)}`)
  const words = isCommand || before.length > MAX_SHORT_VALUE ? formatChangedWords(before, after) : null
  if (words !== null) return { ...effect(`${label} ${words}`), fullText: `${label} ${words} (result: ${after})` }
  const isAllAtOnce = after === '0' && ['update parallelism', 'rollback parallelism'].includes(title)
  return effect(`${label} ${quoteSpaces(before)} → ${quoteSpaces(after)}${isAllAtOnce ? ' (all tasks at once)' : ''}`)
}

const MAX_SHORT_VALUE = 24

/** `removed --debug`, `-Xmx1g → -Xmx2g`. `null` if the texts have no word in common, or only their order differs. */
function formatChangedWords(before: string, after: string): string | null {
  const [old, edited] = [sortOutWords(before, after), sortOutWords(after, before)]
  if (old.common === '') return null
  const [removed, added] = [old.own.join(' '), edited.own.join(' ')]
  const order = old.common === edited.common ? '' : '; the order differs too'
  if (old.own.length === edited.own.length) return removed === '' ? null : `${removed} → ${added}${order}`
  return [removed && `removed ${removed}`, added && `added ${added}`].filter(Boolean).join('; ') + order
}

/** Separates the words that the other text has too from the rest. */
function sortOutWords(text: string, other: string): { readonly common: string; readonly own: readonly string[] } {
  const unused = Map.groupBy(other.match(WORD) ?? [], word => word)
  const { common = [], own = [] } = Object.groupBy(text.match(WORD) ?? [], word =>
    unused.get(word)?.pop() === undefined ? 'own' : 'common',
  )
  return { common: common.join(' '), own }
}

/** An option and its value count as one word: `--port 80`. */
const WORD = /-[\w.-]+ [^\s-]\S*|\S+/g

/** Makes an empty text visible, and spaces at its ends. */
const quoteSpaces = (text: string): string => (text === '' || text !== text.trim() ? `"${text}"` : text)
