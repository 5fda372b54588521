import { parseTime } from '../../basics/durations.ts'
import type { ClusterNode } from '../../swarm/cluster/cluster.ts'
import type { Node } from '../../swarm/snapshot/node.ts'
import type { LabelChange } from '../progress/recorded-fields.ts'
import { type Risk, warning } from '../risks/risk.ts'
import type { Maintenance } from './maintenance.ts'

/**
 * The label of a node in maintenance: `ops@bastion 2026-11-21T22:04:00Z`. It only informs other users. Swarm does not
 * enforce it.
 */
export const LOCK_LABEL = 'swarmtop.maintenance'

/**
 * Untrusted: any user can set the label. `text`: the whole label. `by`: the operator. `since`: milliseconds since 1970,
 * 0 if the label contains no time.
 */
export type Lock = { readonly text: string; readonly by: string; readonly since: number }

/** `null` if the node is not in maintenance. */
export function readLock({ labels }: Node): Lock | null {
  const text = labels[LOCK_LABEL]
  if (text === undefined) return null
  const at = text.lastIndexOf(' ')
  const since = at === -1 ? 0 : parseTime(text.slice(at + 1))
  const by = since === 0 ? text : text.slice(0, at)
  return { text, by: by.trim() === '' ? 'someone' : by.trim(), since }
}

export const formatLockLabel = ({ by, startedAt }: Pick<Maintenance, 'by' | 'startedAt'>): string =>
  `${by} ${new Date(startedAt).toISOString().replace(/\.\d+Z$/, 'Z')}`

export const addLockLabel = (maintenance: Maintenance): LabelChange => ({
  set: { [LOCK_LABEL]: formatLockLabel(maintenance) },
  unset: [],
})

export const REMOVE_LOCK_LABEL: LabelChange = { set: {}, unset: [LOCK_LABEL] }

/** Returns the lock of another user or of an earlier maintenance, or `null`. */
export function findForeignLock(node: Node, maintenance: Maintenance): Lock | null {
  const lock = readLock(node)
  return lock === null || lock.text === formatLockLabel(maintenance) ? null : lock
}

/** `by ops@bastion since 2026-11-21 22:04 UTC`. UTC, because operators may be in different time zones. */
export function formatLock({ by, since }: Lock): string {
  return since === 0 ? `by ${by}` : `by ${by} since ${new Date(since).toISOString().slice(0, 16).replace('T', ' ')} UTC`
}

/** Warns a user who is about to change a node in maintenance. */
export function explainLock(entry: ClusterNode): readonly Risk[] {
  const { node, name } = entry
  const lock = readLock(node)
  return lock === null
    ? []
    : [warning('in-maintenance', entry, `${name} is in maintenance ${formatLock(lock)}: ask before you change it`)]
}
