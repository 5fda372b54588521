import { parseTime } from '../../basics/durations.ts'
import { memoize } from '../../basics/memoize.ts'
import type { Labels } from '../api/field.ts'
import type { ApiGenericResource, ApiNode, ApiResources } from '../api/node.ts'
import type { NodeTopology } from '../rules/cluster-volumes.ts'
import type { GenericResource } from '../rules/generic-resources.ts'
import type { NodeAvailability, NodeRole } from '../rules/node-spec.ts'
import type { Platform } from '../rules/platforms.ts'
import type { Plugin } from '../rules/plugins.ts'
import { removePort } from '../rules/subnets.ts'
import { asCount, asLabels, asList, asMessage, asObject, asOneOf, asText } from './read-field.ts'

/** A node of the swarm. All fields have a value, even if the API left them out. */
export type Node = {
  readonly id: string
  /** `Version.Index`. An update must contain it, so that it can't overwrite a newer change. */
  readonly version: number
  /** `''` until a new node has sent its description. */
  readonly hostname: string
  readonly role: NodeRole
  readonly availability: NodeAvailability
  readonly state: NodeState
  /** The dispatcher's reason for the state, such as `heartbeat failure`, or `''`. */
  readonly stateMessage: string
  readonly address: string
  /** `null` if the node is not a raft member, whatever its role is. The leader computes this for each request. */
  readonly manager: ManagerStatus | null
  readonly engineVersion: string
  readonly platform: Platform
  readonly capacity: Resources
  readonly genericResources: readonly GenericResource[]
  /** Empty if the node does not list its plugins. */
  readonly plugins: readonly Plugin[]
  readonly topologies: readonly NodeTopology[]
  readonly labels: Labels
  readonly engineLabels: Labels
  /** The public key of the CA that signed the node's certificate; `''` if it is not reported. */
  readonly issuerKey: string
  /** Milliseconds since 1970, by the managers' clocks. */
  readonly createdAt: number
  readonly updatedAt: number
}

export type NodeState = 'unknown' | 'down' | 'ready' | 'disconnected'

export type ManagerStatus = {
  readonly isLeader: boolean
  readonly reachability: 'unknown' | 'unreachable' | 'reachable'
  /** `10.0.0.1:2377`, the raft address. */
  readonly address: string
}

/** CPU in billionths of a core, memory in bytes. */
export type Resources = {
  readonly nanoCpus: number
  readonly memoryBytes: number
}

export function readNode(raw: ApiNode): Node {
  const node = asObject(raw)
  const spec = asObject(node.Spec)
  const description = asObject(node.Description)
  const platform = asObject(description.Platform)
  const engine = asObject(description.Engine)
  const status = asObject(node.Status)
  const manager = readManagerStatus(node.ManagerStatus)
  return {
    id: asText(node.ID),
    version: asCount(asObject(node.Version).Index),
    hostname: asText(description.Hostname),
    role: asOneOf(spec.Role, ['worker', 'manager']),
    availability: asOneOf(spec.Availability, ['active', 'pause', 'drain']),
    state: asOneOf(status.State, ['unknown', 'down', 'ready', 'disconnected']),
    stateMessage: asMessage(status.Message),
    address: readAddress(asText(status.Addr), manager),
    manager,
    engineVersion: asText(engine.EngineVersion),
    platform: { os: asText(platform.OS), architecture: asText(platform.Architecture) },
    capacity: readResources(description.Resources),
    genericResources: readGenericResources(asObject(description.Resources).GenericResources),
    plugins: readPlugins(description),
    topologies: readTopologies(description),
    labels: asLabels(spec.Labels),
    engineLabels: asLabels(engine.Labels),
    issuerKey: asText(asObject(description.TLSInfo).CertIssuerPublicKey),
    createdAt: parseTime(asText(node.CreatedAt)),
    updatedAt: parseTime(asText(node.UpdatedAt)),
  }
}

/**
 * If a manager's agent is connected to the manager on its own machine, that manager sees only a local address. Raft has
 * the real one.
 */
function readAddress(address: string, manager: ManagerStatus | null): string {
  return manager !== null && LOCAL_ADDRESS.test(address) ? removePort(manager.address) : address
}

const LOCAL_ADDRESS = /^(|0\.0\.0\.0|::|127\.[\d.]+|::1)$/

/** Only raft members have a `ManagerStatus`. */
function readManagerStatus(raw: ApiNode['ManagerStatus']): ManagerStatus | null {
  if (typeof raw !== 'object' || raw === null) return null
  const status = asObject(raw)
  return {
    isLeader: status.Leader === true,
    reachability: asOneOf(status.Reachability, ['unknown', 'unreachable', 'reachable']),
    address: asText(status.Addr),
  }
}

type Description = NonNullable<ApiNode['Description']>

const readPlugins = ({ Engine }: Description): readonly Plugin[] =>
  asList(asObject(Engine).Plugins).map(element => {
    const { Type, Name } = asObject(element)
    return { type: asText(Type), name: asText(Name) }
  })

export const readTopologies = ({ CSIInfo }: Description): readonly NodeTopology[] =>
  asList(CSIInfo).flatMap(element => {
    const { PluginName, AccessibleTopology: place } = asObject(element)
    return place ? [{ driver: asText(PluginName), topology: asLabels(asObject(place).Segments) }] : []
  })

export function readResources(raw: ApiResources | undefined): Resources {
  const resources = asObject(raw)
  const [nanoCpus, memoryBytes] = [asCount(resources.NanoCPUs), asCount(resources.MemoryBytes)]
  return nanoCpus === 0 && memoryBytes === 0 ? ZERO_RESOURCES : { nanoCpus, memoryBytes }
}

/** Most tasks share this object. */
const ZERO_RESOURCES: Resources = { nanoCpus: 0, memoryBytes: 0 }

export const readGenericResources = (
  raw: readonly ApiGenericResource[] | null | undefined,
): readonly GenericResource[] =>
  asList(raw).map(element => {
    const { DiscreteResourceSpec, NamedResourceSpec } = asObject(element)
    const discrete = asObject(DiscreteResourceSpec)
    const named = asObject(NamedResourceSpec)
    const name = asText(named.Value)
    return name === ''
      ? { kind: asText(discrete.Kind), count: asCount(discrete.Value), name: '' }
      : { kind: asText(named.Kind), count: 1, name }
  })

/** Data about a node that is read only for its own page. */
type NodeDetails = {
  /** Names of plugins by kind: `Volume`, `Network`, `Log`. */
  readonly plugins: ReadonlyMap<string, readonly string[]>
  /** The common name of the CA that signed the node's certificate. `''` if it is unknown. */
  readonly certificateIssuer: string
}

/** Reads the answer to `GET /nodes/{id}`. Never throws. */
export function readNodeDetails(raw: unknown): NodeDetails {
  const description = asObject(asObject(raw as ApiNode).Description)
  const byKind = Map.groupBy(readPlugins(description), ({ type }) => type)
  return {
    plugins: new Map([...byKind].map(([kind, group]) => [kind, group.map(({ name }) => name)])),
    certificateIssuer: readCommonName(asText(asObject(description.TLSInfo).CertIssuerSubject)),
  }
}

/**
 * Reads the common name from a subject in base64 and DER. The object identifier 2.5.4.3 comes first, then a type, the
 * length and the name. The common name of Swarm's own CA is `swarm-ca`.
 */
function readCommonName(subject: string): string {
  const bytes = Buffer.from(subject, 'base64')
  const at = bytes.indexOf(COMMON_NAME)
  if (at < 0) return ''
  const length = bytes[at + COMMON_NAME.length + 1] ?? 0
  const start = at + COMMON_NAME.length + 2
  return bytes.subarray(start, start + length).toString('utf8')
}

const COMMON_NAME = Buffer.from([0x06, 0x03, 0x55, 0x04, 0x03])

/**
 * Returns a unique name for each node ID. This is the hostname. If several nodes share a hostname, the end of the ID
 * follows it, as in `w1#q53rb`. Hostnames cannot contain `#`, so this is never the name of another node. A node without
 * a hostname gets its ID.
 */
export function createNodeNames(nodes: readonly Node[]): ReadonlyMap<string, string> {
  const nodesByHostname = Map.groupBy(nodes, node => node.hostname)
  const names = new Map<string, string>()
  const taken = new Set<string>()
  for (const node of nodes) {
    const isUnique = nodesByHostname.get(node.hostname)?.length === 1
    const choices = [isUnique ? node.hostname : `${node.hostname}#${node.id.slice(-5)}`, `${node.hostname}#${node.id}`]
    const name = node.hostname === '' ? node.id : (choices.find(choice => !taken.has(choice)) ?? node.id)
    names.set(node.id, name)
    taken.add(name)
  }
  return names
}

/** Whether only one node has this hostname. Case is ignored, as by ssh and DNS. */
export const isUniqueHostname = (hostname: string, nodes: readonly Node[]): boolean =>
  groupByLowerHostname(nodes).get(hostname.toLowerCase())?.length === 1

const groupByLowerHostname = memoize((nodes: readonly Node[]) =>
  Map.groupBy(nodes, node => node.hostname.toLowerCase()),
)
