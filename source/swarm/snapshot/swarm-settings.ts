import { parseTime } from '../../basics/durations.ts'
import { MILLISECOND_NS } from '../../basics/time-units.ts'
import type { Labels } from '../api/field.ts'
import type { ApiSwarm } from '../api/info.ts'
import { asCount, asLabels, asList, asNumber, asObject, asText, asTexts } from './read-field.ts'

/** The settings of the whole swarm, including its join tokens. */
export type SwarmSettings = {
  readonly id: string
  readonly labels: Labels
  /** Milliseconds since 1970, by the managers' clocks. */
  readonly createdAt: number
  readonly updatedAt: number
  /** The number of tasks that each slot keeps; negative for all. */
  readonly historyLimit: number
  readonly raft: {
    readonly electionTick: number
    readonly heartbeatTick: number
    readonly snapshotInterval: number
    readonly keptSnapshots: number
    readonly entriesForSlowFollowers: number
  }
  readonly heartbeatMs: number
  readonly isAutolocked: boolean
  readonly certificates: {
    /** The root certificates of the swarm's CA. More than one during a rotation. */
    readonly roots: readonly RootCertificate[]
    readonly nodeValidityMs: number
    readonly external: readonly string[]
    readonly isRotating: boolean
  }
  /** New networks get their subnets from these pools. `subnetSize`: the prefix length. Empty: Docker's default pool. */
  readonly addressPools: readonly string[]
  readonly subnetSize: number
  readonly dataPathPort: number
  /** `''` if the engine did not send the token. */
  readonly tokens: { readonly worker: string; readonly manager: string }
}

/** Times are milliseconds since 1970. Null if the certificate can't be parsed. */
export type RootCertificate = {
  readonly subject: string
  readonly validFrom: number
  readonly validUntil: number
} | null

/**
 * Reads the answer to `GET /swarm`. Returns null if it is not valid, and never throws. Swarm's default pool is
 * 10.0.0.0/8 and its default data path port is 4789. Source: moby/swarmkit manager/allocator/network.go, api/ca.proto
 */
export function readSwarmSettings(answer: unknown): SwarmSettings | null {
  const swarm = asObject(answer as ApiSwarm)
  const id = asText(swarm.ID)
  if (id === '') return null
  const spec = asObject(swarm.Spec)
  const raft = asObject(spec.Raft)
  const ca = asObject(spec.CAConfig)
  const tokens = asObject(swarm.JoinTokens)
  return {
    id,
    labels: asLabels(spec.Labels),
    createdAt: parseTime(asText(swarm.CreatedAt)),
    updatedAt: parseTime(asText(swarm.UpdatedAt)),
    historyLimit: asNumber(asObject(spec.Orchestration).TaskHistoryRetentionLimit),
    raft: {
      electionTick: asCount(raft.ElectionTick),
      heartbeatTick: asCount(raft.HeartbeatTick),
      snapshotInterval: asCount(raft.SnapshotInterval),
      keptSnapshots: asCount(raft.KeepOldSnapshots),
      entriesForSlowFollowers: asCount(raft.LogEntriesForSlowFollowers),
    },
    heartbeatMs: readHeartbeatMs(spec),
    isAutolocked: asObject(spec.EncryptionConfig).AutoLockManagers === true,
    certificates: {
      roots: readRootCertificates(asText(asObject(swarm.TLSInfo).TrustRoot)),
      nodeValidityMs: Math.max(0, asNumber(ca.NodeCertExpiry)) / MILLISECOND_NS,
      external: asList(ca.ExternalCAs).map(external => {
        const { Protocol, URL } = asObject(external)
        return [asText(Protocol), asText(URL)].filter(Boolean).join(' ')
      }),
      isRotating: swarm.RootRotationInProgress === true,
    },
    addressPools: asTexts(swarm.DefaultAddrPool),
    subnetSize: asCount(swarm.SubnetSize),
    dataPathPort: asCount(swarm.DataPathPort),
    tokens: { worker: asText(tokens.Worker), manager: asText(tokens.Manager) },
  }
}

/**
 * Reads the certificates in a PEM text. A text without a certificate counts as one that can't be parsed, except for
 * `''`. The last result is cached, since every reading contains the same text.
 */
export function readRootCertificates(pem: string): readonly RootCertificate[] {
  if (pem === '') return []
  if (lastResult.pem !== pem) lastResult = { pem, roots: parseRoots(pem) }
  return lastResult.roots
}

let lastResult: { readonly pem: string; readonly roots: readonly RootCertificate[] } = { pem: '', roots: [] }

function parseRoots(pem: string): readonly RootCertificate[] {
  const found = pem.match(CERTIFICATES)
  return found === null ? [null] : found.slice(0, MAX_ROOTS).map(parseRoot)
}

const CERTIFICATES = /-----BEGIN CERTIFICATE-----[^-]*-----END CERTIFICATE-----/g
const MAX_ROOTS = 10

function parseRoot(pem: string): RootCertificate {
  try {
    // Loaded only here: the module loads slowly, and most users never need it.
    const { X509Certificate } = process.getBuiltinModule('node:crypto')
    const { subject, validFrom, validTo } = new X509Certificate(pem)
    const [from, until] = [Date.parse(validFrom), Date.parse(validTo)]
    return Number.isNaN(from) || Number.isNaN(until) ? null : { subject, validFrom: from, validUntil: until }
  } catch {
    return null
  }
}

/** 0 if the spec has none. */
export const readHeartbeatMs = (spec: ApiSwarm['Spec']): number =>
  asCount(asObject(asObject(spec).Dispatcher).HeartbeatPeriod) / MILLISECOND_NS
