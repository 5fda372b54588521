import { parseTime } from '../../basics/durations.ts'
import type { Cluster, ClusterNode, QuorumMember } from '../../swarm/cluster/cluster.ts'
import { NODE_AVAILABILITIES, type NodeAvailability } from '../../swarm/rules/node-spec.ts'
import type { Node } from '../../swarm/snapshot/node.ts'
import type { LabelChange } from '../progress/recorded-values.ts'
import { type Risk, warning } from '../risks/risk.ts'
import type { MaintainedNode, Maintenance } from './maintenance.ts'

/**
 * The label of a node in maintenance: `ops@bastion 2026-11-21T22:04:00Z`. It only informs other users. Swarm does not
 * enforce it.
 */
export const LOCK_LABEL = 'swarmtop.maintenance'

/**
 * The availability that a node gets back after its maintenance, for a user who takes that over: `active@2026-11-21T22:04:00Z`.
 * The time is that of the lock, because older versions replace and remove the lock without this label.
 */
const AVAILABILITY_LABEL = 'swarmtop.availability'

export const MAINTENANCE_LABELS: readonly string[] = [LOCK_LABEL, AVAILABILITY_LABEL]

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

/** `null` unless the label belongs to the present lock. */
export function readAvailabilityLabel(node: Node): NodeAvailability | null {
  const since = formatLabelTime(readLock(node)?.since ?? 0)
  return NODE_AVAILABILITIES.find(one => node.labels[AVAILABILITY_LABEL] === `${one}@${since}`) ?? null
}

const formatLabelTime = (time: number): string => new Date(time).toISOString().replace(/\.\d+Z$/, 'Z')

export const formatLockLabel = ({ by, startedAt }: Pick<Maintenance, 'by' | 'startedAt'>): string =>
  `${by} ${formatLabelTime(startedAt)}`

export const addLockLabels = (maintenance: Maintenance, { before }: MaintainedNode): LabelChange => ({
  set: {
    [LOCK_LABEL]: formatLockLabel(maintenance),
    [AVAILABILITY_LABEL]: `${before ?? 'active'}@${formatLabelTime(maintenance.startedAt)}`,
  },
  unset: [],
})

/** Removes only the labels that the node has, because the docker CLI refuses others. */
export const removeLockLabels = ({ labels }: Node): LabelChange => ({
  set: {},
  unset: MAINTENANCE_LABELS.filter(name => Object.hasOwn(labels, name)),
})

export const hasOwnLock = (node: Node, maintenance: Maintenance): boolean =>
  readLock(node)?.text === formatLockLabel(maintenance)

/** Also true if someone has removed only the lock. */
export const hasOwnLabel = (node: Node, maintenance: Maintenance): boolean =>
  hasOwnLock(node, maintenance) ||
  node.labels[AVAILABILITY_LABEL]?.endsWith(`@${formatLabelTime(maintenance.startedAt)}`) === true

/** Returns the lock of another user or of an earlier maintenance, or `null`. */
export function findForeignLock(node: Node, maintenance: Maintenance): Lock | null {
  const lock = readLock(node)
  return lock === null || lock.text === formatLockLabel(maintenance) ? null : lock
}

/** The members with a lock, apart from that of the `own` maintenance. They may be switched off at any moment. */
export const listMaintainedManagers = (
  members: readonly QuorumMember[],
  { nodeById }: Cluster,
  own?: Maintenance,
): readonly (QuorumMember & { readonly lock: Lock })[] =>
  members.flatMap(member => {
    const node = nodeById.get(member.nodeId)?.node
    const lock = node && (own === undefined ? readLock(node) : findForeignLock(node, own))
    return lock ? { ...member, lock } : []
  })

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
