import type { OperationOf } from '../../../source/operations/operation.ts'
import { nodeIdOf, serviceIdOf } from './api.ts'

/** An operation that only needs a node: `onNode('drain', 'w1')`. */
/** Operations that only need a node. */
export type NodeSwitch = OperationOf<'drain' | 'activate' | 'pause' | 'promote' | 'demote'>

export const onNode = (kind: NodeSwitch['kind'], name: string): NodeSwitch => ({ kind, ...nodeRef(name) })

export const forceUpdate = (name: string): OperationOf<'force-update'> => ({
  kind: 'force-update',
  ...serviceRef(name),
})

/** The node that an operation changes: `{ kind: 'remove-node', ...nodeRef('w1'), isForced: true }`. */
export const nodeRef = (name: string) => ({ nodeId: nodeIdOf(name), name })

/** The service that an operation changes: `{ kind: 'scale', ...serviceRef('api'), replicas: 5 }`. */
export const serviceRef = (name: string) => ({ serviceId: serviceIdOf(name), name })
