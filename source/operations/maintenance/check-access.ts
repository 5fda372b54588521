import type { NodeAdvice } from '../../swarm/nodes/node-problem.ts'
import { isLocalNode, type MaintainedNode, type Maintenance, type NodeCheck } from './maintenance.ts'

/** The state of a node's machine, read over ssh. `local`: swarmtop runs on it. */
export type MachineStatus =
  | { readonly kind: 'local' }
  | { readonly kind: 'unusable'; readonly advice: NodeAdvice; readonly needsManualRetry: boolean }
  | ReachedMachine

export type ReachedMachine = {
  readonly kind: 'reached'
  readonly isRoot: boolean
  /** A command of a maintenance runs there, maybe from an earlier session. */
  readonly isBusy: boolean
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
  if (status.isBusy) return { kind: 'access', verdict: 'waits', text: formatBusyMachine(name) }
  if (status.sudo === 'fails')
    return { kind: 'sudo', verdict: 'bad', text: `"sudo -n true" fails on ${name}: allow sudo without a password` }
  return {
    kind: 'access',
    verdict: 'good',
    text: `${name} takes commands${status.sudo === 'works' ? ' with sudo' : ''}`,
  }
}

export const formatBusyMachine = (name: string): string => `An earlier command still runs on ${name}`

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
