import type { ApiCluster, ApiInfo } from '../../swarm/api/info.ts'
import { advertisedAddress } from '../membership/addresses.ts'
import type { Machine } from '../state/machine.ts'
import type { Swarm } from '../state/swarm.ts'
import { formatTime, ZERO_TIME } from '../state/time.ts'
import { swarmOf, type World } from '../state/world.ts'
import { type LeaderAnswer, SWARM_LOCKED } from './leader.ts'

type SwarmInfo = NonNullable<ApiInfo['Swarm']>
type FinalLeaderAnswer = Exclude<LeaderAnswer, { readonly kind: 'wait' }>
type ClusterInfo = ApiCluster & Readonly<Record<string, unknown>>

/**
 * Returns the `Swarm` field of `/info`. `answer`: the answer of the leader, or why it did not answer; `null` if this
 * node is not a manager.
 *
 * Source: moby/moby daemon/cluster/swarm.go (Info)
 */
export function renderSwarmInfo(world: World, machine: Machine, answer: FinalLeaderAnswer | null): SwarmInfo {
  const { membership, pendingJoin } = machine
  if (membership?.state === 'locked')
    return { ...INACTIVE_SWARM, NodeAddr: advertisedAddress(machine), LocalNodeState: 'locked', Error: SWARM_LOCKED }
  const swarm = swarmOf(world, machine)
  if (membership === null || swarm === undefined) {
    if (pendingJoin === undefined) return INACTIVE_SWARM
    return {
      ...INACTIVE_SWARM,
      LocalNodeState: 'pending',
      RemoteManagers: [{ NodeID: '', Addr: pendingJoin.remoteAddress }],
    }
  }
  return {
    NodeID: membership.nodeId,
    NodeAddr: advertisedAddress(machine),
    LocalNodeState: membership.state,
    ControlAvailable: answer !== null,
    Error: answer?.kind === 'refused' ? answer.refusal.message : '',
    RemoteManagers: Object.entries(swarm.raft.members).map(([NodeID, { address }]) => ({ NodeID, Addr: address })),
    ...(answer?.kind === 'answered' && renderManagerFields(world, answer.swarm)),
    ...(answer?.kind === 'refused' && { Cluster: EMPTY_CLUSTER }),
  }
}

export function renderCluster(world: World, { cluster, nodes }: Swarm): ClusterInfo {
  const { defaultAddressPool, trustRoot } = cluster
  return {
    ID: cluster.id,
    Version: { Index: cluster.version },
    CreatedAt: formatTime(world, cluster.createdAt),
    UpdatedAt: formatTime(world, cluster.updatedAt),
    Spec: cluster.spec,
    TLSInfo: renderTlsInfo(trustRoot),
    RootRotationInProgress:
      (cluster.spec.CAConfig?.ForceRotate ?? 0) > 0 && Object.values(nodes).some(node => node.formerRoot),
    DefaultAddrPool: defaultAddressPool.length > 0 ? defaultAddressPool : null,
    SubnetSize: cluster.subnetSize,
    DataPathPort: cluster.dataPathPort,
  }
}

/** The same for the cluster and for each of its nodes. */
export function renderTlsInfo({ certificate, subject, publicKey }: Swarm['cluster']['trustRoot']) {
  return { TrustRoot: certificate, CertIssuerSubject: subject, CertIssuerPublicKey: publicKey }
}

function renderManagerFields(world: World, swarm: Swarm): Partial<SwarmInfo> {
  const Managers = Object.keys(swarm.raft.members).length
  return {
    Nodes: Object.keys(swarm.nodes).length,
    Managers,
    Cluster: renderCluster(world, swarm),
    ...(Managers === 2 && { Warnings: [TWO_MANAGERS_WARNING] }),
  }
}

const INACTIVE_SWARM: SwarmInfo = {
  NodeID: '',
  NodeAddr: '',
  LocalNodeState: 'inactive',
  ControlAvailable: false,
  Error: '',
  RemoteManagers: null,
}

/** The `Cluster` field of a manager that has no answer from the leader. */
const EMPTY_CLUSTER: ClusterInfo = {
  ID: '',
  Version: {},
  CreatedAt: ZERO_TIME,
  UpdatedAt: ZERO_TIME,
  Spec: {
    Labels: null,
    Orchestration: {},
    Raft: { ElectionTick: 0, HeartbeatTick: 0 },
    Dispatcher: {},
    CAConfig: {},
    TaskDefaults: {},
    EncryptionConfig: { AutoLockManagers: false },
  },
  TLSInfo: {},
  RootRotationInProgress: false,
  DefaultAddrPool: null,
  SubnetSize: 0,
  DataPathPort: 0,
}

const TWO_MANAGERS_WARNING = [
  'WARNING: Running Swarm in a two-manager configuration. This configuration provides',
  'no fault tolerance, and poses a high risk to lose control over the cluster.',
  'Refer to https://docs.docker.com/engine/swarm/admin_guide/ to configure the',
  'Swarm for fault-tolerance.',
].join('\n         ')
