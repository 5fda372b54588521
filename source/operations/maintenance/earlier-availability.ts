/*
 * A node ends its maintenance with the availability that it would have without one. That is `before` of a maintained node.
 */
import type { NodeAvailability } from '../../swarm/rules/node-spec.ts'
import type { Node } from '../../swarm/snapshot/node.ts'
import { findForeignLock, hasOwnLabel, readAvailabilityLabel, removeLockLabels } from './lock.ts'
import { isNodeAway, type MaintainedNode, type Maintenance } from './maintenance.ts'

/** The `before` of a node whose maintenance begins. `null` if another maintenance has changed the node, and left no valid label. */
export function findEarlierAvailability(node: Node): NodeAvailability | null {
  const isUnchanged = removeLockLabels(node).unset.length === 0 || node.availability === 'active'
  return isUnchanged ? node.availability : readAvailabilityLabel(node)
}

/** The availability that someone else has given a node during its maintenance, or `null`. It replaces `before`. */
export function findAvailabilityOfOthers(
  maintenance: Maintenance,
  maintained: MaintainedNode,
  node: Node,
): NodeAvailability | null {
  const { availability } = node
  const isChanging = isNodeAway(maintained) || CHANGING_STEPS.includes(maintained.step)
  if (!isChanging || availability === maintained.before || findForeignLock(node, maintenance) !== null) return null
  return listOwnAvailabilities(maintenance, maintained, node).includes(availability) ? null : availability
}

const CHANGING_STEPS: readonly MaintainedNode['step'][] = ['moving', 'draining', 'emptying', 'activating']

/** The availabilities that this maintenance may have set. It sets its labels with each, so a node without them has none. */
function listOwnAvailabilities(
  maintenance: Maintenance,
  { own, outcome }: MaintainedNode,
  node: Node,
): readonly NodeAvailability[] {
  const isLabelled = hasOwnLabel(node, maintenance)
  if (own !== undefined) return isLabelled ? own : []
  return isLabelled || outcome === 'done' ? ['pause', 'drain'] : []
}
