import type { ClusterNode } from '../../swarm/cluster/cluster.ts'
import { compareEngineVersions } from '../../swarm/cluster/engines/engine-versions.ts'
import type { ConnectionSettings } from '../../swarm/connection/connection-settings.ts'
import type { NodeTarget } from '../../swarm/nodes/node-target.ts'
import { removePort } from '../../swarm/rules/subnets.ts'
import { isUniqueHostname, type Node } from '../../swarm/snapshot/node.ts'
import { isReadFromSimulation } from './clock.ts'
import { machineOfSocket } from './journal-text.ts'
import type { State } from './state.ts'

/**
 * The indexes of the hosts that can be asked at present: first the named ones, then the discovered ones, each in order
 * of preference.
 */
export function listUsableHosts({ hosts, usableHosts: usable }: ConnectionSettings): readonly number[] {
  return usable ?? hosts.map((_, host) => host)
}

/** Whether the host was discovered among the swarm's managers, and not named by the user. */
export function isDiscoveredHost({ hosts, namedHostCount = hosts.length }: ConnectionSettings, host: number): boolean {
  return host >= namedHostCount
}

/** The name of the manager behind a host; the host's URL or its simulated machine if that is not known. */
export function nameHost(state: State, host: number): string {
  const nodeId = findManagerOfHost(state, host)?.id ?? ''
  const url = hostUrl(state, host)
  const ownName = state.settings.source.kind === 'simulator' ? machineOfSocket(url) : url
  return state.swarm.reading?.cluster.nodeById.get(nodeId)?.name ?? ownName
}

export const hostUrl = ({ settings }: State, host: number): string => settings.hosts[host] ?? ''

/** The position of a host, shown after its name: `host 2`, or `found` for a discovered host. `2 of 3` would read as the quorum. */
export function formatHostNumber(connection: ConnectionSettings, host: number): string {
  return connection.source.kind !== 'simulator' && isDiscoveredHost(connection, host) ? 'found' : `host ${host + 1}`
}

/**
 * The swarm's name for reports: the docker context, or the host of the last reading. Before the first reading, the host
 * that was asked last. Simulations and recordings have one name for all hosts.
 */
export function findReadingSource({ settings, swarm: { reading, polling } }: State): ConnectionSettings['source'] {
  const { source, hosts } = settings
  const host = reading?.host ?? polling.host
  const name = hosts[host]
  if (source.kind !== 'engine' || host === 0 || name === undefined) return source
  return { ...source, name: source.context ? `${source.context} (${name})` : name }
}

/** The named hosts that can be asked. If none of them is a manager at present, all hosts that can be asked. */
export function listPreferredHosts(connection: ConnectionSettings): readonly number[] {
  const hosts = listUsableHosts(connection)
  const named = hosts.filter(host => !isDiscoveredHost(connection, host))
  return named.length === 0 ? hosts : named
}

/** The hosts that are certainly reachable. Discovered hosts may not be, except in a simulation. */
export function listReachableHosts({ settings, swarm: { simulation } }: State): readonly number[] {
  return simulation?.status == null ? listPreferredHosts(settings) : listUsableHosts(settings)
}

/**
 * Whether no host gives a reading. If some hosts may only be slow, all were tried twice, the second time with a longer
 * timeout.
 */
export function haveAllHostsFailed({ settings, swarm: { polling } }: State): boolean {
  const rounds = polling.maybeSlowHosts.length === 0 ? 1 : 2
  return polling.consecutiveFailures >= rounds * listUsableHosts(settings).length
}

/**
 * Chooses the host to ask after the current one failed: first each named host once, then each discovered one. After a pause,
 * the first named host again. If a discovered host fails that worked before, the named hosts are next. In each group,
 * the newest engines come first.
 */
export function chooseNextHost(state: State): {
  readonly host: number
  readonly consecutiveFailures: number
  /** How often all hosts have failed; 0 unless this failure completes a round. */
  readonly rounds: number
} {
  const { settings } = state
  const { polling } = state.swarm
  const hosts = sortNewestFirst(state, listUsableHosts(settings))
  const preferred = orderAfterLastHost(state, listPreferredHosts(settings))
  const hasServed = polling.consecutiveFailures === 0 && !preferred.includes(polling.host)
  const consecutiveFailures = hasServed ? 0 : polling.consecutiveFailures + 1
  const tried = consecutiveFailures % hosts.length
  const next =
    tried < preferred.length
      ? preferred[(preferred.indexOf(polling.host) + 1) % preferred.length]
      : hosts.filter(host => !preferred.includes(host))[tried - preferred.length]
  return {
    host: next ?? 0,
    consecutiveFailures,
    rounds: tried === 0 ? consecutiveFailures / hosts.length : 0,
  }
}

/** The host of the last reading, and then the others in the order in which they replace it. */
function orderAfterLastHost(state: State, hosts: readonly number[]): readonly number[] {
  const at = hosts.indexOf(state.swarm.reading?.host ?? -1)
  if (at < 0) return sortNewestFirst(state, hosts)
  return [...hosts.slice(at, at + 1), ...sortNewestFirst(state, [...hosts.slice(at + 1), ...hosts.slice(0, at)])]
}

/**
 * A change through an older manager deletes the settings that only newer ones support. Hosts keep their order unless
 * one is known to be older than the newest manager.
 */
export function sortNewestFirst(state: State, hosts: readonly number[]): readonly number[] {
  const rankOf = (host: number): string => findEngineVersion(state, host) ?? findNewestVersion(state)
  return hosts.toSorted((one, other) => compareEngineVersions(rankOf(other), rankOf(one)))
}

/** Whether `host` is known to have an older engine than the host of the last reading. */
export function isOlderHost(state: State, host: number): boolean {
  const version = findEngineVersion(state, host)
  return (
    version !== null && compareEngineVersions(version, state.swarm.reading?.cluster.snapshot.engineVersion ?? '') < 0
  )
}

export const listManagers = ({ swarm: { reading } }: State): readonly Node[] =>
  reading?.cluster.quorum.members
    .filter(({ successor }) => successor === null)
    .flatMap(({ nodeId }) => reading.cluster.nodeById.get(nodeId)?.node ?? []) ?? []

const findNewestVersion = (state: State): string =>
  listManagers(state)
    .map(({ engineVersion }) => engineVersion)
    .toSorted(compareEngineVersions)
    .at(-1) ?? ''

const findEngineVersion = (state: State, host: number): string | null =>
  findManagerOfHost(state, host)?.engineVersion ?? null

/** A host is recognised by an earlier reading, or by the name or address in its URL. `null` if it is not. */
export function findManagerOfHost(state: State, host: number): Node | null {
  const knownId = state.swarm.polling.nodeIdsByHost[host]
  const url = URL.parse(state.settings.hosts[host] ?? '')
  const name = url?.hostname.replace(/^\[|\]$/g, '') ?? ''
  const isMeant = ({ id, hostname, manager }: Node): boolean =>
    knownId === undefined
      ? name !== '' &&
        (removePort(manager?.address ?? '') === name ||
          `${name}.`.startsWith(`${hostname}.`) ||
          hostname.startsWith(`${name}.`))
      : id === knownId
  return listManagers(state).find(isMeant) ?? null
}

/**
 * Whether a host belongs to another cluster than the last reading. Its data must not be used: an operation on the wrong
 * swarm cannot be undone.
 * A discovered host must prove that it has the same cluster ID. A named host that gave the last reading is trusted.
 */
export function isOtherSwarm({ settings, swarm: { reading } }: State, host: number, clusterId: string): boolean {
  const knownId = reading?.cluster.snapshot.clusterId ?? ''
  if (isDiscoveredHost(settings, host)) return clusterId === '' || clusterId !== knownId
  return reading?.host !== host && knownId !== '' && clusterId !== '' && clusterId !== knownId
}

/** Some engines list a manager at `0.0.0.0`. Its raft address is right then. */
export function createNodeTarget(state: State, { node, name, isSelf }: ClusterNode): NodeTarget {
  const { id, hostname, engineVersion, manager } = node
  const address = ['', '0.0.0.0'].includes(node.address) ? removePort(manager?.address ?? '') : node.address
  const hasUniqueHostname = isUniqueHostname(hostname, state.swarm.reading?.cluster.snapshot.nodes ?? [])
  return {
    host: state.swarm.reading?.host ?? 0,
    node: { id, name, hostname, hasUniqueHostname, address, engineVersion, isSelf },
    isSimulated: isReadFromSimulation(state),
  }
}
