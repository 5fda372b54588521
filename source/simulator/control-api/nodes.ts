import type { ApiNodeSpec } from '../../swarm/api/node.ts'
import { NODE_AVAILABILITIES, type NodeRole } from '../../swarm/rules/node-spec.ts'
import { applyAssignment } from '../agent/agent.ts'
import { checkDemotion } from '../membership/roles.ts'
import { type Answer, granted, refused, refusedBySwarm } from '../state/answer.ts'
import type { Machine } from '../state/machine.ts'
import { isTaskBefore, type NodeSpec, type TaskStatus } from '../state/objects.ts'
import { tasksOfNode, transact } from '../state/store.ts'
import type { Swarm } from '../state/swarm.ts'
import { machineOfNode, type World } from '../state/world.ts'
import { findNode } from './find.ts'

/**
 * Replaces a node's spec. `version` must be the node's current version. The Engine API has no field for the membership,
 * so every update resets it to `pending`.
 *
 * Source: moby/swarmkit manager/controlapi/node.go (UpdateNode), moby/moby daemon/cluster/{nodes,convert/node}.go
 */
export function updateStoredNode(
  world: World,
  swarm: Swarm,
  idOrName: string,
  version: number,
  body: ApiNodeSpec,
): Answer<null> {
  const spec = convertNodeSpec(body)
  if (!spec.ok) return spec
  const found = findNode(swarm, idOrName)
  if (!found.ok) return found
  const node = found.value

  if (node.spec.role === 'manager' && spec.value.role === 'worker') {
    const guard = checkDemotion(world, swarm, node)
    if (!guard.ok) return guard
  }
  if (node.version !== version) return refusedBySwarm('Unknown', 'update out of sequence')
  transact(world, swarm, transaction => transaction.updateNode(node.id, { spec: spec.value }))
  return granted(null)
}

/**
 * Removes a node. A manager must be demoted first; a node that is ready needs `isForced`. The node's tasks become
 * orphaned. The machine is not informed: its engine reports an active node until it leaves the swarm.
 *
 * Source: moby/swarmkit manager/controlapi/node.go (RemoveNode, orphanNodeTasks)
 */
export function removeStoredNode(world: World, swarm: Swarm, idOrName: string, isForced: boolean): Answer<null> {
  const found = findNode(swarm, idOrName)
  if (!found.ok) return found
  const { id, spec, status } = found.value
  if (spec.role === 'manager' && swarm.raft.members[id] !== undefined) {
    const reason =
      'is a cluster manager and is a member of the raft cluster. It must be demoted to worker before removal'
    return refusedBySwarm('FailedPrecondition', `node ${id} ${reason}`)
  }
  if (status.state === 'ready' && !isForced) {
    return refusedBySwarm('FailedPrecondition', `node ${id} is not down and can't be removed`)
  }
  // Found before the removal, because `machineOfNode` reads the node.
  const machine = machineOfNode(world, swarm, id)
  const orphaned: TaskStatus = {
    at: world.now,
    state: 'orphaned',
    message: 'Task belonged to a node that has been deleted',
    error: '',
    container: null,
    ports: [],
  }
  transact(world, swarm, transaction => {
    for (const task of tasksOfNode(swarm, id)) {
      if (isTaskBefore(task, 'complete')) transaction.updateTask(task.id, { status: orphaned })
    }
    // SwarmKit adds the node's certificate to a blacklist in the cluster object, which changes the cluster's version.
    transaction.updateCluster({})
    transaction.delete('node', id)
  })
  if (machine !== undefined) clearAgentTasks(world, machine)
  return granted(null)
}

/** Ends the agent's session and its tasks. A machine that is off ends them after it has started again. */
function clearAgentTasks(world: World, machine: Machine): void {
  if (machine.membership !== null) machine.membership.session = null
  for (const taskId of Object.keys(machine.tasks)) applyAssignment(world, machine, taskId, null)
}

/** Role and availability are required, in any letter case. */
function convertNodeSpec(body: ApiNodeSpec): Answer<NodeSpec> {
  const role = ROLES.find(word => word === (body.Role ?? '').toLowerCase())
  if (role === undefined) return refused(400, `invalid Role: ${JSON.stringify(body.Role ?? '')}`)
  const availability = NODE_AVAILABILITIES.find(word => word === (body.Availability ?? '').toLowerCase())
  if (availability === undefined) {
    return refused(400, `invalid Availability: ${JSON.stringify(body.Availability ?? '')}`)
  }
  return granted({
    name: body.Name ?? '',
    labels: body.Labels ?? {},
    role,
    availability,
    membership: 'pending',
  })
}

const ROLES: readonly NodeRole[] = ['manager', 'worker']
