import { newRecord } from '../../basics/objects.ts'
import { DAY_SECONDS, SECOND_NS } from '../../basics/time-units.ts'
import { DEFAULT_DATA_PATH_PORT } from '../../swarm/rules/overlay.ts'
import { newKeySet } from './key-set.ts'
import type { StoredNetwork } from './objects.ts'
import { drawBase36, drawId, drawText, type RandomState } from './random.ts'
import { digestCertificate, newTrustRoot, type TrustRoot } from './root-certificate.ts'
import type { LeaderMemory, Swarm } from './swarm.ts'

/** The cluster spec after `docker swarm init`. Source: moby/swarmkit manager/manager.go (defaultClusterObject) */
export const DEFAULT_CLUSTER_SPEC = {
  Name: 'default',
  Labels: {},
  Orchestration: { TaskHistoryRetentionLimit: 5 },
  Raft: {
    SnapshotInterval: 10_000,
    KeepOldSnapshots: 0,
    LogEntriesForSlowFollowers: 500,
    ElectionTick: 10,
    HeartbeatTick: 1,
  },
  Dispatcher: { HeartbeatPeriod: 5 * SECOND_NS },
  CAConfig: { NodeCertExpiry: 90 * DAY_SECONDS * SECOND_NS },
  TaskDefaults: {},
  EncryptionConfig: { AutoLockManagers: false },
}

export const DEFAULT_SUBNET_SIZE = 24

/** Creates a swarm without nodes. `at` is in the world's time, which is 0 at `epochMs`. */
export function newSwarm(random: RandomState, key: string, at: number, epochMs: number): Swarm {
  const trustRoot = newTrustRoot(drawBase36(random, 50), epochMs + at)
  const ingressNetworkId = drawId(random)
  return {
    key,
    cluster: {
      id: drawId(random),
      version: 10,
      createdAt: at,
      updatedAt: at,
      spec: DEFAULT_CLUSTER_SPEC,
      joinTokens: {
        worker: newJoinToken(random, trustRoot),
        manager: newJoinToken(random, trustRoot),
      },
      unlockKey: '',
      trustRoot,
      defaultAddressPool: [],
      subnetSize: DEFAULT_SUBNET_SIZE,
      dataPathPort: DEFAULT_DATA_PATH_PORT,
      ingressNetworkId,
    },
    commitIndex: 11,
    nodes: {},
    services: {},
    tasks: newRecord(),
    networks: newDefaultNetworks(random, ingressNetworkId, at),
    secrets: {},
    configs: {},
    volumes: {},
    tasksByService: newRecord(),
    tasksByNode: newRecord(),
    tasksBySlot: newRecord(),
    runningTaskCounts: newRecord(),
    raft: { members: {}, leaderId: '', term: 1, leaderSince: at, unreachableNoticedAt: {} },
    leaderMemory: newLeaderMemory(),
    pendingChanges: [],
    recentEvents: [],
    eventCount: 0,
  }
}

export function newLeaderMemory(): LeaderMemory {
  return {
    delayedStarts: newRecord(),
    delayedStartsByOldTask: newRecord(),
    restartHistory: {},
    updates: newRecord(),
    updateSerial: 1,
    scheduler: {
      unassigned: newKeySet(),
      bound: newKeySet(),
      nodes: {},
      failures: newRecord(),
      firstCommitAt: null,
      lastCommitAt: 0,
    },
    heldTimers: [],
    reaper: { slots: newKeySet(), tasks: newKeySet(), due: null },
    allocator: null,
    dispatcher: {
      reports: [],
      registering: {},
      recentRegistrations: {},
      missingNodes: {},
      missingNodeSerial: 0,
      assignments: newRecord(),
    },
  }
}

/** The version of the networks that a new swarm has. */
const NETWORK_VERSION = 6

/**
 * The networks of a new swarm: the ingress network, and stand-ins for the `bridge` and `host` networks of each engine.
 * Source: moby/swarmkit manager/manager.go (newIngressNetwork, newPredefinedNetwork)
 */
export function newDefaultNetworks(random: RandomState, ingressId: string, at: number): Record<string, StoredNetwork> {
  const networks = [
    newNetwork(ingressId, 'ingress', at, { isIngress: true }),
    ...['bridge', 'host'].map(name =>
      newNetwork(drawId(random), name, at, {
        driver: name,
        isPredefined: true,
        allocation: { options: {}, pools: [] },
      }),
    ),
  ]
  return Object.fromEntries(networks.map(network => [network.id, network]))
}

/** The settings of a network that was created without any. */
export const DEFAULT_NETWORK_SETTINGS = {
  labels: {},
  driver: '',
  driverOptions: {},
  ipam: null,
  isIngress: false,
  isInternal: false,
  isAttachable: false,
  isIpv6: false,
} as const

function newNetwork(id: string, name: string, at: number, fields: Partial<StoredNetwork>): StoredNetwork {
  return {
    id,
    version: NETWORK_VERSION,
    createdAt: at,
    updatedAt: at,
    name,
    ...DEFAULT_NETWORK_SETTINGS,
    isPredefined: false,
    allocation: null,
    ...fields,
  }
}

const DIGEST_LENGTH = 50
const SECRET_LENGTH = 25
const JOIN_TOKEN = new RegExp(`^SWMTKN-1-([0-9a-z]{${DIGEST_LENGTH}})-([0-9a-z]{${SECRET_LENGTH}})$`)

/** `SWMTKN-1-<the root certificate's digest>-<a secret>`. Source: moby/swarmkit ca/config.go (GenerateJoinToken) */
export function newJoinToken(random: RandomState, root: TrustRoot): string {
  const digest = BigInt(`0x${digestCertificate(root)}`)
    .toString(36)
    .padStart(DIGEST_LENGTH, '0')
  return `SWMTKN-1-${digest}-${drawBase36(random, SECRET_LENGTH)}`
}

/** The digest of the root certificate in a join token, in hexadecimal. `null` if the token is invalid. */
export function readTokenDigest(token: string): string | null {
  const [, digest] = JOIN_TOKEN.exec(token) ?? []
  if (digest === undefined) return null
  let value = 0n
  for (const digit of digest) value = value * 36n + BigInt(Number.parseInt(digit, 36))
  return value.toString(16).padStart(64, '0')
}

const BASE64_DIGITS = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/'

/**
 * 32 bytes in base64 without padding: 43 characters, and the last one holds four bits.
 * Source: moby/swarmkit manager/encryption/encryption.go
 */
export function newUnlockKey(random: RandomState): string {
  return `SWMKEY-1-${drawText(random, BASE64_DIGITS, 42)}${drawText(random, 'AEIMQUYcgkosw048', 1)}`
}

export function isUnlockKey(text: string): boolean {
  return /^SWMKEY-1-([A-Za-z0-9+/]{4})*([A-Za-z0-9+/]{2,3})?$/.test(text)
}
