import type { NodeAvailability, NodeRole } from '../../swarm/rules/node-spec.ts'
import { becomeLeader, updateLeadership } from '../leadership.ts'
import { EMPTY_DESCRIPTION, type Machine, newManagerState } from '../state/machine.ts'
import { newSwarm, newUnlockKey } from '../state/new-swarm.ts'
import { drawId } from '../state/random.ts'
import { transact } from '../state/store.ts'
import type { StoredCluster, Swarm } from '../state/swarm.ts'
import { setTimer } from '../state/timers.ts'
import type { World } from '../state/world.ts'
import { raftAddress } from './addresses.ts'
import { renewCertificate, scheduleCertificateRenewal } from './certificates.ts'

type JoinOptions = {
  readonly availability?: NodeAvailability
  /** Default: the machine's own address. */
  readonly advertiseAddress?: string
  readonly managerPort?: number
}

export type InitSwarmOptions = JoinOptions & {
  readonly isLocked?: boolean
  readonly cluster?: Partial<Pick<StoredCluster, 'spec' | 'defaultAddressPool' | 'subnetSize' | 'dataPathPort'>>
}

/**
 * Creates a swarm with this machine as its only manager. The agent of the machine registers a moment later. The machine
 * must be on and in no swarm.
 *
 * Source: moby/moby daemon/cluster/swarm.go (Init), moby/swarmkit manager/manager.go (defaultClusterObject)
 */
export function initSwarm(world: World, machine: Machine, options: InitSwarmOptions = {}): Swarm {
  const { availability = 'active', isLocked = false, cluster = {}, ...address } = options
  const swarm = newSwarm(world.random, `s${world.swarmSerial++}`, world.now, world.epochMs)
  world.swarms[swarm.key] = swarm
  swarm.cluster = {
    ...swarm.cluster,
    ...cluster,
    unlockKey: isLocked ? newUnlockKey(world.random) : '',
  }
  const nodeId = createNode(world, swarm, 'manager', availability)
  machine.membership = {
    swarm: swarm.key,
    nodeId,
    state: 'active',
    manager: newManagerState({ leaderId: nodeId }),
    session: null,
    ...address,
  }
  swarm.raft.members[nodeId] = { address: raftAddress(machine) }
  // No controller reacts to the creation of the first node.
  swarm.pendingChanges = []
  becomeLeader(world, swarm, nodeId)
  scheduleCertificateRenewal(world, swarm, machine)
  return swarm
}

/** Time from the new node until its manager joins the raft. The agent registers first. */
const RAFT_JOIN_MS = 200

/**
 * Adds a machine to a swarm and returns its new node ID. The agent of the machine registers a moment later, and a
 * manager then joins the raft. The machine must be on and in no swarm, and the leader of the swarm must be able to
 * commit.
 *
 * Source: moby/moby daemon/cluster/swarm.go (Join), moby/swarmkit node/node.go
 */
export function joinSwarm(
  world: World,
  swarm: Swarm,
  machine: Machine,
  role: NodeRole,
  { availability = 'active', ...address }: JoinOptions = {},
): string {
  const nodeId = createNode(world, swarm, role, availability)
  machine.membership = {
    swarm: swarm.key,
    nodeId,
    state: 'active',
    manager: role === 'manager' ? newManagerState({ isReady: false }) : null,
    session: null,
    ...address,
  }
  if (role === 'manager') setTimer(world, RAFT_JOIN_MS, { kind: 'raft-join', machine: machine.name, nodeId })
  updateLeadership(world, swarm)
  scheduleCertificateRenewal(world, swarm, machine)
  return nodeId
}

/**
 * Creates the node of a machine that has received its certificate, and returns the ID. The node has no description
 * until its agent registers.
 *
 * Source: moby/swarmkit ca/server.go (IssueNodeCertificate)
 */
function createNode(world: World, swarm: Swarm, role: NodeRole, availability: NodeAvailability): string {
  const id = drawId(world.random)
  transact(world, swarm, transaction =>
    transaction.createNode({
      id,
      spec: { name: '', labels: {}, role, availability },
      role,
      description: EMPTY_DESCRIPTION,
      status: { state: 'unknown', message: '', address: '' },
    }),
  )
  renewCertificate(world, swarm, id)
  return id
}
