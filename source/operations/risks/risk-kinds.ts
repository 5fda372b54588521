/** The harm of a risk. The kinds in `WORST_KINDS` come first in a question, in that order. */
export type RiskKind = (typeof WORST_KINDS)[number] | TaskRisk | UpdateRisk | DataRisk | NodeRisk | PlanRisk

const WORST_KINDS = [
  'refused',
  'quorum-lost',
  /** The machine does not have the address that its manager advertises. */
  'lost-address',
  'removal',
  /** A private key does not match the server's certificate. */
  'wrong-key',
  /** No task of the service runs afterwards. */
  'stays-down',
  /** The nodes that remain have rejected this version of the service, or don't have its image. */
  'may-stay-down',
  /** An anonymous volume is deleted with its task. */
  'data-deleted',
  'shared-writes',
  /** A task starts on a node without its data. */
  'data-left',
  'stays-short',
  /** No task of the service runs while the node is off. */
  'down-with-node',
  'resumes-update',
  /** The previous spec may be the last one that works, and the update overwrites it. */
  'loses-rollback',
  /** The quorum is lost, or has no spare manager, while the node is switched off. */
  'quorum-if-off',
  'missing-object',
  /** The registry does not have the new image, or refuses it. */
  'cannot-pull',
  /** The manager can't pull the present image, and it is unknown whether the other nodes have it. */
  'local-image',
  /** The name of the image suggests that it keeps its data in an anonymous volume. */
  'image-volume',
  /** Working tasks are replaced by tasks that fail. */
  'failing',
  /** A task uses more than its new memory limit. */
  'out-of-memory',
  /** A file is not the certificate or the key that the name of its secret promises. */
  'wrong-file',
  /** A certificate or its key is replaced alone. */
  'half-a-pair',
  /** A database keeps its old password. */
  'read-once',
  'no-open-node',
  'long-outage',
  'outage',
] as const

type TaskRisk =
  /** Too few tasks for a while. */
  | 'shortage'
  | 'below-target'
  | 'pending'
  | 'not-replaced'
  | 'stops-tasks'
  | 'still-failing'
  /** Some nodes have rejected this version of the service, or don't have its image. */
  | 'rejected'
  | 'one-replica'
  | 'runs-again'
  | 'stops-run'
  | 'misses-run'
  | 'uses-attempt'
  | 'earlier-stop'

type UpdateRisk =
  | 'cancels-update'
  | 'loses-settings'
  | 'paused-update'
  | 'update-fails'
  | 'update-waits'
  | 'undone-by-swarm'
  | 'undone-by-deploy'
  /** A lower memory limit for tasks whose use is unknown. */
  | 'unmeasured'
  | 'unchangeable'
  | 'other-image'
  | 'replaces-login'
  | 'unconfirmed-image'
  | 'not-graceful'
  | 'not-reverted'
  /** Swarm stops all old tasks before it can see that the new ones fail. */
  | 'no-delay'
  | 'adds-delay'
  | 'failed-before'
  | 'expired'
  | 'encoding'
  | 'odd-variable'

type DataRisk =
  | 'data-unused'
  | 'missing-files'
  | 'history-deleted'
  | 'hides-failures'
  | 'labels-deleted'
  | 'images-deleted'

type NodeRisk =
  | 'no-spare-manager'
  /** The managers could not lose one before, either. */
  | 'still-no-spare-manager'
  | 'manager-count'
  /** A drained manager keeps its vote, and the quorum survives its reboot. */
  | 'stays-manager'
  | 'leader-change'
  | 'blocked-promotion'
  | 'missing-vote'
  | 'old-entry'
  | 'no-manager'
  | 'node-down'
  | 'forced-removal'
  | 'in-maintenance'
  | 'connected'
  | 'wrong-machine'
  | 'low-disk'
  | 'wrong-clock'

/** Reasons why a change does not go as requested, or why its plan may be wrong. */
type PlanRisk = 'skipped' | 'blocked' | 'needless' | 'old-api' | 'estimate' | 'unsettled' | 'command' | 'advice'

/** The position of a kind among risks of the same weight. The worst is 0. */
export function rankKind(kind: RiskKind | undefined): number {
  const rank = (WORST_KINDS as readonly unknown[]).indexOf(kind)
  return rank < 0 ? WORST_KINDS.length : rank
}

/** Whether a user who has read about `kind` is prepared for `other`, with the same subject. */
export const impliesKind = (kind: RiskKind, other: RiskKind): boolean => IMPLIED_KINDS[kind]?.includes(other) === true

const MISSING_TASKS: readonly RiskKind[] = ['pending', 'not-replaced', 'shortage']

const IMPLIED_KINDS: Readonly<Partial<Record<RiskKind, readonly RiskKind[]>>> = {
  'stays-down': ['may-stay-down', 'local-image', 'stays-short', 'long-outage', 'outage', ...MISSING_TASKS],
  'may-stay-down': ['rejected', 'local-image', 'long-outage', 'outage', 'shortage'],
  rejected: ['local-image'],
  'data-deleted': ['image-volume'],
  'stays-short': MISSING_TASKS,
  'long-outage': ['outage', 'shortage'],
  outage: ['shortage'],
  'no-spare-manager': ['still-no-spare-manager'],
}
