import { type Integer, isInteger } from '../../basics/exact-json.ts'
import type { ApiCluster } from '../../swarm/api/info.ts'
import { renewCertificate } from '../membership/certificates.ts'
import { type Answer, granted, refused, refusedBySwarm } from '../state/answer.ts'
import { newJoinToken, newUnlockKey } from '../state/new-swarm.ts'
import { drawBase36 } from '../state/random.ts'
import { newTrustRoot, type TrustRoot } from '../state/root-certificate.ts'
import { transact } from '../state/store.ts'
import type { StoredCluster, Swarm } from '../state/swarm.ts'
import type { World } from '../state/world.ts'

export type ClusterSpec = StoredCluster['spec']

export type KeyRotation = { readonly workerToken: boolean; readonly managerToken: boolean; readonly unlockKey: boolean }

/**
 * Replaces the cluster's spec. Fields that the body leaves out are stored as zero. Rotating a join token makes the old
 * token invalid at once; nodes that joined with it stay. Turning autolock on creates an unlock key, and turning it off
 * deletes the key.
 *
 * Source: moby/swarmkit manager/controlapi/cluster.go (UpdateCluster)
 * Leaves out: that the nodes' certificates move to a new root one by one, and that the root and the tokens change only
 * after the last one. Here they change at once, and only nodes that are not ready keep the rotation open.
 */
export function updateCluster(
  world: World,
  swarm: Swarm,
  version: number,
  body: ApiCluster['Spec'],
  rotation: KeyRotation,
): Answer<null> {
  const spec = mergeClusterSpec(EMPTY_CLUSTER_SPEC, body)
  if (!spec.ok) return spec
  const { cluster } = swarm
  if (cluster.version !== version) return refusedBySwarm('Unknown', 'update out of sequence')

  const hasNewRoot = (spec.value.CAConfig?.ForceRotate ?? 0) > (cluster.spec.CAConfig?.ForceRotate ?? 0)
  const trustRoot = hasNewRoot
    ? newTrustRoot(drawBase36(world.random, 50), world.epochMs + world.now)
    : cluster.trustRoot
  transact(world, swarm, transaction =>
    transaction.updateCluster({
      spec: spec.value,
      trustRoot,
      joinTokens: {
        worker: rotateToken(world, trustRoot, cluster.joinTokens.worker, rotation.workerToken || hasNewRoot),
        manager: rotateToken(world, trustRoot, cluster.joinTokens.manager, rotation.managerToken || hasNewRoot),
      },
      unlockKey: chooseUnlockKey(world, cluster, spec.value.EncryptionConfig?.AutoLockManagers, rotation.unlockKey),
    }),
  )
  if (hasNewRoot) moveNodesToNewRoot(world, swarm, cluster.trustRoot)
  return granted(null)
}

/** Source: moby/swarmkit ca/reconciler.go (runReconcilerLoop) */
function moveNodesToNewRoot(world: World, swarm: Swarm, oldRoot: TrustRoot): void {
  for (const { id, status, formerRoot } of Object.values(swarm.nodes)) {
    if (status.state === 'ready') renewCertificate(world, swarm, id)
    else transact(world, swarm, transaction => transaction.updateNode(id, { formerRoot: formerRoot ?? oldRoot }))
  }
}

function rotateToken(world: World, root: TrustRoot, token: string, isRotated: boolean): string {
  return isRotated ? newJoinToken(world.random, root) : token
}

function chooseUnlockKey(world: World, { unlockKey }: StoredCluster, isAutolocked = false, isRotated: boolean): string {
  if (!isAutolocked) return ''
  return unlockKey === '' || isRotated ? newUnlockKey(world.random) : unlockKey
}

const MIN_CERTIFICATE_EXPIRY_NS = 3_600e9

/** The spec after an update with an empty body. */
const EMPTY_CLUSTER_SPEC: ClusterSpec = {
  Name: 'default',
  Labels: {},
  Orchestration: { TaskHistoryRetentionLimit: 0 },
  Raft: { KeepOldSnapshots: 0, ElectionTick: 0, HeartbeatTick: 0 },
  Dispatcher: {},
  CAConfig: {},
  TaskDefaults: {},
  EncryptionConfig: { AutoLockManagers: false },
}

/**
 * Returns `base` with the values of the body. Missing fields keep the value of `base`, and so do zeros where the engine
 * reads 0 as "not set". `AutoLockManagers` and `ForceRotate` always come from the body.
 *
 * Source: moby/moby daemon/cluster/convert/swarm.go (MergeSwarmSpecToGRPC), daemon/cluster/swarm.go (Update),
 * moby/swarmkit manager/controlapi/cluster.go (validateClusterSpec)
 */
export function mergeClusterSpec(base: ClusterSpec, body: ApiCluster['Spec']): Answer<ClusterSpec> {
  const { Name, Labels, Orchestration, Raft, Dispatcher, CAConfig, EncryptionConfig } = body ?? {}
  if (Name !== undefined && Name !== '' && Name !== 'default') {
    return refused(400, 'swarm spec must be named "default"')
  }
  const expiry = CAConfig?.NodeCertExpiry
  if (isNonZeroInteger(expiry) && expiry < MIN_CERTIFICATE_EXPIRY_NS) {
    return refusedBySwarm('InvalidArgument', 'minimum certificate expiry time is: 1h0m0s')
  }
  if (isNonZeroInteger(Dispatcher?.HeartbeatPeriod) && Dispatcher.HeartbeatPeriod < 0) {
    return refusedBySwarm('InvalidArgument', 'heartbeat time period cannot be a negative duration')
  }
  return granted({
    Name: 'default',
    Labels: { ...(Object.keys(Labels ?? {}).length > 0 ? Labels : base.Labels) },
    Orchestration: {
      ...base.Orchestration,
      ...pickGivenFields(Orchestration, ['TaskHistoryRetentionLimit'], isInteger),
    },
    Raft: {
      ...base.Raft,
      ...pickGivenFields(Raft, ['SnapshotInterval', 'LogEntriesForSlowFollowers', 'HeartbeatTick', 'ElectionTick']),
      ...pickGivenFields(Raft, ['KeepOldSnapshots'], isInteger),
    },
    Dispatcher: { ...base.Dispatcher, ...pickGivenFields(Dispatcher, ['HeartbeatPeriod']) },
    CAConfig: {
      ...pickGivenFields(base.CAConfig, ['NodeCertExpiry']),
      ...pickGivenFields(CAConfig, ['NodeCertExpiry', 'ForceRotate']),
    },
    TaskDefaults: {},
    EncryptionConfig: { AutoLockManagers: EncryptionConfig?.AutoLockManagers === true },
  })
}

function pickGivenFields<T extends object, K extends keyof T>(
  fields: T | undefined,
  keys: readonly K[],
  isGiven: (value: unknown) => boolean = isNonZeroInteger,
): Partial<Pick<T, K>> {
  const given: Partial<Pick<T, K>> = {}
  for (const key of keys) {
    const value = fields?.[key]
    if (value !== undefined && isGiven(value)) given[key] = value
  }
  return given
}

function isNonZeroInteger(value: unknown): value is Integer {
  return isInteger(value) && value !== 0
}
