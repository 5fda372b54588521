/**
 * Says how bad a harm is. The words of a risk say how sure it is.
 * - `red`: the harm lasts, or can't be undone.
 * - `yellow`: it ends by itself, leaves the service running, needs a later change, or is a guess from a name.
 * - `plain`: the user has asked for it, or it is only a fact.
 */
export type RiskColour = 'red' | 'yellow' | 'plain'

/** The harm of a risk. */
export type RiskKind = keyof typeof RISK_COLOURS

/** The scale of confirmations, plans, maintenances and what-if. The kinds up to `outage` are ranked, the worst first. */
export const RISK_COLOURS = {
  refused: 'red',
  'quorum-lost': 'red',
  /** The machine does not have the address that its manager advertises. */
  'lost-address': 'yellow',
  removal: 'red',
  /** A private key does not match the server's certificate. */
  'wrong-key': 'red',
  /** No task of the service runs afterwards. */
  'stays-down': 'red',
  /** All tasks of a new service stay pending. */
  'never-starts': 'red',
  /** The nodes that remain have rejected this version of the service, or don't have its image. */
  'may-stay-down': 'red',
  /** Tasks that wait in a full network may take the addresses of replaced tasks. */
  'no-address': 'red',
  /** An anonymous volume is deleted with its task, or the next task uses another volume or folder. */
  'data-deleted': 'red',
  /** A well-known store looks for its data at another place than where it is. */
  'data-misplaced': 'red',
  /** A well-known store gets a major version that can't read its data. */
  'data-unreadable': 'red',
  'shared-writes': 'red',
  /** A task starts on a node without its data. */
  'data-left': 'red',
  /** The only task with a host port starts on another node. */
  'port-moves': 'red',
  'stays-short': 'yellow',
  /** No task of the service runs while the node is off. */
  'down-with-node': 'red',
  /** A paused update continues, although its tasks fail. */
  'resumes-failure': 'red',
  'resumes-update': 'yellow',
  /** The previous spec may be the last one that works, and the update overwrites it. */
  'loses-rollback': 'yellow',
  /** The quorum is lost, or has no spare manager, while the node is switched off. */
  'quorum-if-off': 'yellow',
  'missing-object': 'red',
  /** The registry does not have the new image, or refuses it. */
  'cannot-pull': 'red',
  /** The manager can't pull the present image, and it is unknown whether the other nodes have it. */
  'local-image': 'yellow',
  /** The image is private, and the API does not show whether the service has a login. */
  'needs-login': 'yellow',
  /** The name of the image suggests that it keeps its data in an anonymous volume. */
  'image-volume': 'yellow',
  /** The name of the image suggests that it keeps its data in the container. */
  'no-volume': 'yellow',
  /** A label accepts the harm to the data of a well-known store, that store is often a cache, or it returns to older data. */
  'tolerated-loss': 'yellow',
  /** A task moves with a shared volume that was created by hand, and its next node may lack that volume. */
  'unchecked-volume': 'yellow',
  /** The nodes that have a volume ignore its new options. */
  'old-options': 'yellow',
  /** A volume gets another path, a tag loses its version, or a return to the previous storage leaves the latest data. */
  'may-miss-data': 'yellow',
  /** The next task starts while the old one still writes to its data, if that one needs over a minute to stop. */
  'slow-stop': 'yellow',
  /** The settings of a new database let a later restart or update harm its data. */
  'unsafe-database': 'yellow',
  /** Constraints that kept a service with its data or its host port allow more nodes afterwards. */
  untied: 'yellow',
  /** Only one node can run the service afterwards. */
  'last-node': 'yellow',
  /** A service gets the Docker socket of a worker instead of a manager's. */
  'worker-socket': 'yellow',
  /** Working tasks are replaced by tasks that fail. */
  failing: 'red',
  /** Other services or an earlier version suggest that the new tasks fail. */
  'may-fail': 'yellow',
  /** A task uses more than its new memory limit. */
  'out-of-memory': 'red',
  /** A file is not the certificate or the key that the name of its secret promises. */
  'wrong-file': 'yellow',
  /** A certificate or its key is replaced alone. */
  'half-a-pair': 'yellow',
  /** A database keeps its old password. */
  'read-once': 'yellow',
  'no-open-node': 'yellow',
  /** The new tasks have the image of a version that has never been healthy, so a plan knows no time for their start. */
  'unknown-start': 'yellow',
  'long-outage': 'red',
  outage: 'yellow',

  // Tasks
  /** Too few tasks for a while. */
  shortage: 'yellow',
  'below-target': 'yellow',
  pending: 'yellow',
  /** The scheduler may no longer try a pending task. */
  'dropped-task': 'yellow',
  'not-replaced': 'yellow',
  'stops-tasks': 'yellow',
  'requested-stop': 'plain',
  'still-failing': 'yellow',
  /** Some nodes have rejected this version of the service, or don't have its image. */
  rejected: 'yellow',
  /** A task may get another operating system than all earlier tasks of its service. */
  'other-system': 'yellow',
  'one-replica': 'plain',
  /** A node no longer serves a host port, but other nodes do. */
  'port-closes': 'plain',
  'runs-again': 'yellow',
  /** A task that may be meant to run once is restarted after every exit. */
  'runs-endlessly': 'red',
  'stops-run': 'yellow',
  'misses-run': 'yellow',
  'uses-attempt': 'plain',
  'earlier-stop': 'yellow',

  // Updates
  'cancels-update': 'yellow',
  'loses-settings': 'yellow',
  'paused-update': 'yellow',
  'update-fails': 'red',
  'update-waits': 'yellow',
  'undone-by-swarm': 'yellow',
  'undone-by-deploy': 'plain',
  /** A lower memory limit for tasks whose use is unknown. */
  unmeasured: 'yellow',
  unchangeable: 'red',
  'other-image': 'yellow',
  /** A tag may name a newer version than the one that has run. */
  'new-version': 'yellow',
  'replaces-login': 'yellow',
  'unconfirmed-image': 'yellow',
  'not-graceful': 'yellow',
  'not-reverted': 'yellow',
  /** Swarm stops all old tasks before it can see that the new ones fail. */
  'no-delay': 'yellow',
  'adds-delay': 'plain',
  'failed-before': 'yellow',
  expired: 'yellow',
  encoding: 'yellow',
  'odd-variable': 'yellow',

  // Data
  /** No task can use the data again: its node or its mount is removed. */
  'data-abandoned': 'red',
  /** No task uses the data for now. */
  'data-unused': 'yellow',
  /** The next restart of a task leaves its data behind, or moves its only host port. */
  'data-exposed': 'yellow',
  /** A newer version may convert the data, and no rollback undoes that. */
  'data-converted': 'red',
  'missing-files': 'yellow',
  'history-deleted': 'red',
  'hides-failures': 'yellow',
  'labels-deleted': 'plain',
  'images-deleted': 'red',

  // Nodes
  'no-spare-manager': 'red',
  /** The managers could not lose one before, either. */
  'still-no-spare-manager': 'yellow',
  'manager-count': 'yellow',
  /** Another step belongs before or after this one. */
  'next-step': 'plain',
  /** A drained manager keeps its vote, and the quorum survives its reboot. */
  'stays-manager': 'plain',
  'leader-change': 'yellow',
  'blocked-promotion': 'yellow',
  'missing-vote': 'yellow',
  'old-entry': 'red',
  'no-manager': 'red',
  'node-down': 'yellow',
  'forced-removal': 'red',
  'in-maintenance': 'yellow',
  connected: 'yellow',
  'wrong-machine': 'yellow',
  'low-disk': 'yellow',
  'wrong-clock': 'yellow',

  // Reasons why a change does not go as requested, or why its plan may be wrong
  skipped: 'yellow',
  blocked: 'yellow',
  needless: 'yellow',
  'old-api': 'yellow',
  estimate: 'yellow',
  unsettled: 'yellow',
  /** An error of a planned command that has no kind of its own. */
  command: 'red',
  advice: 'yellow',
} as const satisfies Record<string, RiskColour>

const KINDS = Object.keys(RISK_COLOURS)
const WORST_KINDS = KINDS.slice(0, KINDS.indexOf('outage') + 1)

/** The position of a kind among risks of the same weight. The worst is 0. */
export function rankKind(kind: RiskKind | undefined): number {
  const rank = WORST_KINDS.indexOf(kind ?? '')
  return rank < 0 ? WORST_KINDS.length : rank
}

/** The lasting shortages for which a maintenance holds before a drain, and a sequence stops. */
export const ROOM_RISKS: readonly RiskKind[] = [
  'stays-down',
  'may-stay-down',
  'no-address',
  'stays-short',
  'pending',
  'failing',
  'missing-object',
]

/** Whether a user who has read about `kind` is prepared for `other`, with the same subject. */
export const impliesKind = (kind: RiskKind, other: RiskKind): boolean => IMPLIED_KINDS[kind]?.includes(other) === true

const MISSING_TASKS: readonly RiskKind[] = ['pending', 'not-replaced', 'shortage', 'port-closes']

const IMPLIED_KINDS: Readonly<Partial<Record<RiskKind, readonly RiskKind[]>>> = {
  'stays-down': [
    'may-stay-down',
    'no-address',
    'local-image',
    'needs-login',
    'stays-short',
    'unknown-start',
    'long-outage',
    'outage',
    ...MISSING_TASKS,
  ],
  'may-stay-down': ['rejected', 'other-system', 'local-image', 'needs-login', 'long-outage', 'outage', 'shortage'],
  'no-address': ['long-outage', 'outage', 'shortage'],
  rejected: ['local-image', 'needs-login', 'other-system'],
  'local-image': ['needs-login'],
  'data-left': ['data-unused', 'untied', 'unchecked-volume'],
  'data-deleted': ['image-volume', 'no-volume'],
  'image-volume': ['no-volume'],
  'stays-short': MISSING_TASKS,
  'unknown-start': ['long-outage', 'outage', 'shortage'],
  'long-outage': ['outage', 'shortage'],
  outage: ['shortage'],
  'resumes-failure': ['resumes-update'],
  'no-spare-manager': ['still-no-spare-manager'],
}
