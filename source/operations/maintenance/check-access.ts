import type { Cluster, ClusterNode } from '../../swarm/cluster/cluster.ts'
import type { NodeAdvice } from '../../swarm/nodes/node-problem.ts'
import type { CommandSystem } from './built-in-commands.ts'
import { isLocalNode, isNodeUp, type MaintainedNode, type Maintenance, type NodeCheck } from './maintenance.ts'
import type { SystemState } from './node-work.ts'

/** The state of a node's machine, read over ssh. `local`: swarmtop runs on it. */
export type MachineStatus =
  | { readonly kind: 'local' }
  | { readonly kind: 'unusable'; readonly advice: NodeAdvice; readonly needsManualRetry: boolean }
  | ReachedMachine

export type ReachedMachine = CommandSystem & {
  readonly kind: 'reached'
  /** A process of a command lives there, maybe from an earlier maintenance. */
  readonly isBusy: boolean
  /** The Unix session of that command; `''` if it is unknown. */
  readonly sessionId: string
  readonly system: SystemState
  readonly sudo: 'works' | 'fails' | 'untested'
  /** A hash; `null` without a reboot. */
  readonly bootId: string | null
  /** `active`: the engine is part of the swarm. */
  readonly engine: 'active' | 'locked' | 'absent'
}

/** `null` until the node has answered. */
export type FindMachineStatus = (nodeId: string) => MachineStatus | null

/** Checks whether commands can run on a node. */
export function checkAccess(name: string, status: MachineStatus | null): NodeCheck {
  if (status === null) return { kind: 'access', verdict: 'waits', text: `Checking the access to ${name}…` }
  if (status.kind === 'local') return { kind: 'access', verdict: 'refused', text: `swarmtop runs on ${name}` }
  if (status.kind === 'unusable') {
    const { text, command } = status.advice
    return { kind: 'access', verdict: 'refused', text, remedies: command === '' ? [] : [{ text: '', command }] }
  }
  if (status.isBusy) return { kind: 'access', verdict: 'waits', text: formatBusyMachine(name, status) }
  if (status.sudo === 'fails')
    return { kind: 'sudo', verdict: 'bad', text: `"sudo -n true" fails on ${name}: allow sudo without a password` }
  return {
    kind: 'access',
    verdict: 'good',
    text: `${name} takes commands${status.sudo === 'works' ? ' with sudo' : ''}`,
  }
}

export const formatBusyMachine = (name: string, { sessionId }: ReachedMachine): string =>
  `An earlier command still runs on ${name}${sessionId && `: see ps -s ${sessionId} there`}`

/** A command on another manager may restart its engine or its machine at any moment. */
export const checkBusyManagers = (
  entry: ClusterNode,
  cluster: Cluster,
  findStatus: FindMachineStatus,
): readonly NodeCheck[] =>
  listOtherManagers(entry, cluster).flatMap(({ node, name }) => {
    const status = findStatus(node.id)
    return isMachineBusy(status) ? { kind: 'busy', verdict: 'refused', text: formatBusyMachine(name, status) } : []
  })

export const isMachineBusy = (status: MachineStatus | null): status is ReachedMachine & { readonly isBusy: true } =>
  status?.kind === 'reached' && status.isBusy

/** The managers that keep the quorum while this node is off. Empty for a worker. */
export const listOtherManagers = ({ node }: ClusterNode, { quorum, nodeById }: Cluster): readonly ClusterNode[] =>
  node.manager === null
    ? []
    : quorum.members.flatMap(({ nodeId }) => (nodeId === node.id ? [] : (nodeById.get(nodeId) ?? []))).filter(isNodeUp)

export type OpenAccessCheck = { readonly node: MaintainedNode; readonly check: NodeCheck }

/** The checks that have not passed, of all nodes before their drain. */
export const listOpenAccessChecks = (
  { nodes }: Maintenance,
  findStatus: FindMachineStatus,
): readonly OpenAccessCheck[] =>
  nodes
    .filter(node => isBeforeDrain(node) && !isLocalNode(node))
    .map(node => ({ node, check: checkAccess(node.name, findStatus(node.nodeId)) }))
    .filter(({ node, check }) => check.verdict !== 'good' && !node.accepted.includes(check.kind))

export const isBeforeDrain = ({ step }: MaintainedNode): boolean =>
  step === 'waiting' || step === 'testing' || step === 'checks'
