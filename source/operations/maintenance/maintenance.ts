import type { Integer } from '../../basics/exact-json.ts'
import type { Cluster, ClusterNode } from '../../swarm/cluster/cluster.ts'
import type { NodeAvailability, NodeRole } from '../../swarm/rules/node-spec.ts'
import type { CommandRemedy } from '../consequences/consequence.ts'
import { formatNamedDetail, type ResultDetail } from '../progress/result-detail.ts'
import type { KnownRisk, Risk } from '../risks/risk.ts'
import { NO_WORK_PROGRESS, type NodeWork, type WorkProgress } from './node-work.ts'

/**
 * The maintenance of one or more nodes, one after the other. It is stored in a file, so that another session can
 * continue it: field names and values are a file format. Times are milliseconds since 1970 on this computer's clock.
 */
export type Maintenance = {
  readonly clusterId: string
  /** The operator, as other users see the name: `ops@bastion`. */
  readonly by: string
  readonly startedAt: number
  /** The time of the last reading before the start, on the swarm's clock. Missing in files of older versions. */
  readonly swarmStartedAt?: number
  readonly manner: DrainMode
  /** In the proposed order. `findCurrentNode` sorts again each time, because the leader may change. */
  readonly nodes: readonly MaintainedNode[]
  /** Why the maintenance is on hold; `null` if it is not. */
  readonly held: Hold | null
  /** Missing in files of older versions. */
  readonly standing?: SwarmBaseline
  /** Omitted if the user works on the nodes. */
  readonly work?: NodeWork
  /** The risks that the user has confirmed, for all nodes. Omitted if there are none. */
  readonly acceptedRisks?: readonly KnownRisk[]
}

/** The state of the swarm when the file was written. The next session compares it with the current state. */
export type SwarmBaseline = {
  /** The first `--host`. A session that gets no reading there finds the file by it. */
  readonly host?: string
  readonly nodes: readonly {
    readonly nodeId: string
    readonly name: string
    readonly role: NodeRole
    readonly availability: NodeAvailability
    /** See `isNodeUp`. */
    readonly isUp: boolean
  }[]
  readonly services: readonly { readonly serviceId: string; readonly name: string; readonly isShort: boolean }[]
}

type DrainMode = 'plain' | 'graceful'

export type MaintainedNode = {
  readonly nodeId: string
  readonly name: string
  readonly step: MaintenanceStep
  /** The availability that is restored at the end; `null` until the checks have passed. See `earlier-availability.ts`. */
  readonly before: NodeAvailability | null
  /** The availabilities that the maintenance may take back. Each is stored before it is sent. Older versions have left it out. */
  readonly own?: readonly NodeAvailability[]
  /** No other node could take its tasks, so the node keeps its availability. */
  readonly isUndrained?: true
  /** Checks that the user has skipped. */
  readonly accepted: readonly CheckKind[]
  /** The service that is force updated now to move its tasks, with its `ForceUpdate` counter before the update. */
  readonly renewing: { readonly serviceId: string; readonly name: string; readonly forceUpdate: Integer } | null
  readonly handedOver: Handover | null
  /** Since when the node has been back, or in `recovering` the services; `null` while they are not. */
  readonly steadySince: number | null
  /** The result that the node has when it is over. */
  readonly outcome: 'done' | 'skipped'
  /** Omitted until swarmtop works on the node. */
  readonly work?: WorkProgress
  /** One for each service. Omitted if there are none. */
  readonly rejections?: readonly Rejection[]
  /** The IDs of the services whose host ports only this node served at the start. Missing in files of older versions. */
  readonly portServiceIds?: readonly string[]
  /** The containers outside the swarm that ran before the drain. Untrusted. Omitted if none is known. */
  readonly containers?: readonly string[]
  /** When the node got its availability back. Omitted until then. */
  readonly restoredAt?: number
}

/**
 * A node can't start the tasks of a service. It is stored, because Swarm may soon delete the rejected task.
 * - `earlier`: from before the node's maintenance. A newer task that is rejected opens it.
 * - `expected`: the node lacked the image before, or the service ran nowhere.
 * - `open`: the user has not answered yet.
 */
export type Rejection = {
  readonly serviceId: string
  readonly service: string
  /** Untrusted. */
  readonly error: string
  /** The creation of the task, on the leader's clock. */
  readonly at: number
  readonly state: (typeof REJECTION_STATES)[number]
}

export const REJECTION_STATES = ['earlier', 'expected', 'open', 'accepted'] as const

/**
 * - `waiting`: not started.
 * - `checks`: nothing is changed until the checks pass.
 * - `moving`: the node is paused, and its services are force updated one by one.
 * - `draining`: its availability is set to drain.
 * - `emptying`: tasks of services are still stopping.
 * - `in-hand`: the operator works on the machine.
 * - `returning`: the node must be up, and stay up for `STEADY_MS.node`.
 * - `activating`: its previous availability is restored.
 * - `spreading`: the user may rebalance services.
 * - `over`: done or skipped.
 *
 * With commands, `testing` runs the condition before `checks`, and `working` replaces `in-hand`. Two steps replace
 * `spreading`: `recovering` waits for the services, and `confirming` for the user, after the first node.
 */
export type MaintenanceStep = (typeof MAINTENANCE_STEPS)[number]

export const MAINTENANCE_STEPS = [
  'waiting',
  'checks',
  'moving',
  'draining',
  'emptying',
  'in-hand',
  'returning',
  'activating',
  'spreading',
  'over',
  'testing',
  'working',
  'recovering',
  'confirming',
] as const

/**
 * The time at which the operator could start to work on the machine, and the node's version then or since its return.
 * `sawDownAt`, `sawBackAt`: the last time the node went down and came back since then.
 */
export type Handover = {
  readonly at: number
  readonly version: number
  readonly sawDownAt: number | null
  readonly sawBackAt: number | null
}

/**
 * `by`: what has put the maintenance on hold. `accepts`: the checks that the user may skip to continue. `cause`: the
 * cause as data, for the journal. `risks`: those of the checks. The file has neither. Only the end of a hold by
 * `command` repeats a command. `turn`: the next node needs the user, who may have left. `availability`: the user must say
 * which one a node gets at the end.
 */
export type Hold = {
  readonly by: 'person' | 'check' | 'failure' | 'access' | 'command' | 'turn' | 'rejection' | 'availability'
  readonly reason: string
  readonly accepts: readonly CheckKind[]
  readonly cause?: HoldCause
  readonly risks?: readonly KnownRisk[]
}

/** `name`: the node or service of the failed operation; `null` if another user has changed the node. */
export type HoldCause = { readonly name: string | null; readonly detail: ResultDetail }

export const formatHoldCause = ({ name, detail }: HoldCause): string => formatNamedDetail(name, detail)

/**
 * `waits`: the check will probably pass by itself soon. `bad`: the user may skip it. `refused`: it cannot be skipped.
 * `text` may contain names from the cluster: untrusted.
 */
export type NodeCheck = {
  readonly kind: CheckKind
  readonly verdict: 'good' | 'waits' | 'bad' | 'refused'
  readonly text: string
  /** The check passes only because its data could not be read. */
  readonly isUnchecked?: true
  /** Shell commands that prevent the problem if they are run first. */
  readonly remedies?: readonly CommandRemedy[]
  /** A bad check passes if the user has accepted all of these. */
  readonly risks?: readonly Risk[]
}

/**
 * `way`: swarmtop is connected to the swarm through this node. `graceful`: services can move before the drain. `starts`:
 * no task is starting when the swarm loses its quorum. `busy`: a command still runs. Only that of the node itself can be skipped.
 */
export type CheckKind = (typeof CHECK_KINDS)[number]

export const CHECK_KINDS = [
  'lock',
  'quorum',
  'room',
  'services',
  'updates',
  'way',
  'graceful',
  'jobs',
  'data',
  'api-version',
  'disk',
  'clock',
  'access',
  'sudo',
  'command',
  'finished',
  'starts',
  'rejected',
  'busy',
  'image',
  'port',
  'socket',
  'deploy',
] as const

export const OPERATION_FOR_AVAILABILITY = { active: 'activate', pause: 'pause', drain: 'drain' } as const

/** Creates a maintenance that has not started: workers first, then managers, the leader last. */
export function proposeMaintenance(
  nodes: readonly ClusterNode[],
  settings: Pick<Maintenance, 'clusterId' | 'by' | 'startedAt' | 'manner' | 'work'>,
): Maintenance {
  const ordered = nodes.toSorted((one, other) => rankOf(one) - rankOf(other))
  return {
    ...settings,
    nodes: ordered.map(({ node, name }) => ({
      nodeId: node.id,
      name,
      step: 'waiting',
      before: null,
      accepted: [],
      renewing: null,
      handedOver: null,
      steadySince: null,
      outcome: 'done',
    })),
    held: null,
  }
}

/** The node that has started but is not over, else the next one; `null` if all are over. swarmtop's own node is last. */
export function findCurrentNode({ nodes }: Maintenance, { nodeById }: Cluster): MaintainedNode | null {
  const started = nodes.find(({ step }) => step !== 'waiting' && step !== 'over')
  if (started !== undefined) return started
  const waiting = nodes.filter(({ step }) => step === 'waiting')
  const rank = (node: MaintainedNode) => {
    const entry = nodeById.get(node.nodeId)
    return entry === undefined ? 0 : isLocalNode(node) ? 3 : rankOf(entry)
  }
  return waiting.toSorted((one, other) => rank(one) - rank(other))[0] ?? null
}

const rankOf = ({ node }: ClusterNode): number =>
  node.manager === null && node.role === 'worker' ? 0 : node.manager?.isLeader ? 2 : 1

export const isMaintenanceOver = ({ nodes }: Maintenance): boolean => nodes.every(({ step }) => step === 'over')

/** Returns a copy with one node changed. */
export function changeMaintainedNode(
  maintenance: Maintenance,
  nodeId: string,
  change: Partial<MaintainedNode>,
): Maintenance {
  return {
    ...maintenance,
    nodes: maintenance.nodes.map(node => (node.nodeId === nodeId ? { ...node, ...change } : node)),
  }
}

export const workProgressOf = ({ work }: MaintainedNode): WorkProgress => work ?? NO_WORK_PROGRESS

/** swarmtop runs on this node, so it sends no command there. The user works on it by hand. */
export const isLocalNode = ({ work }: MaintainedNode): boolean => work?.stage === 'local'

/** The commands for this node; `null` if the user works on it. */
export const findNodeWork = ({ work }: Maintenance, node: MaintainedNode): NodeWork | null =>
  work === undefined || isLocalNode(node) ? null : work

/** Whether the machine may be off in this step. */
export const isNodeAway = ({ step }: MaintainedNode): boolean =>
  step === 'in-hand' || step === 'working' || step === 'returning'

/** Programs under sudo can outlive the time limit. */
export const mayCommandStillRun = ({ work }: MaintainedNode): boolean =>
  ['lost', 'started', 'timed-out'].includes(work?.attempt?.kind ?? '')

export const changeWorkProgress = (
  maintenance: Maintenance,
  node: MaintainedNode,
  change: Partial<WorkProgress>,
): Maintenance => changeMaintainedNode(maintenance, node.nodeId, { work: { ...workProgressOf(node), ...change } })

/** Whether the node is Ready, and Reachable if it is a manager. */
export const isNodeUp = ({ node }: ClusterNode): boolean =>
  node.state === 'ready' && (node.manager === null || node.manager.reachability === 'reachable')
