import { memoize } from '../../basics/memoize.ts'
import type { Container } from '../state/container.ts'
import type { Machine } from '../state/machine.ts'
import type { LocalNetwork, StoredNetwork } from '../state/objects.ts'
import { deriveHexId } from '../state/random.ts'
import type { Swarm } from '../state/swarm.ts'
import { swarmOf, type World } from '../state/world.ts'

/** A container without a swarm network is connected to the engine's default bridge. */
export function networksOfContainer(machine: Machine, { networks }: Container): Container['networks'] {
  const [bridge] = localNetworksOf(machine)
  return networks.length > 0 || bridge === undefined ? networks : [{ id: bridge.id, name: bridge.name }]
}

/** The networks that every engine has from the beginning. Services can use them. */
export const BUILT_IN_NETWORKS: readonly string[] = ['bridge', 'host', 'none']

/**
 * Users can neither create nor remove a network with such a name.
 * Source: moby/moby daemon/network/network_mode_unix.go (IsPredefined)
 */
export function isPredefinedNetwork(name: string): boolean {
  return name === 'default' || BUILT_IN_NETWORKS.includes(name)
}

/** The engine's built-in networks, and the local networks that users have created. */
export function localNetworksOf(machine: Machine): readonly LocalNetwork[] {
  const { always, inSwarm } = builtInNetworksOf(machine)
  const networks = [
    ...always,
    ...(machine.membership === null ? [] : inSwarm),
    ...Object.values(machine.networks ?? {}),
  ]
  // The networks of a copied engine replace the built-in ones of the same name.
  return [...new Map(networks.map(network => [network.name, network])).values()]
}

const builtInNetworksOf = memoize((machine: Pick<Machine, 'engineId'>) => ({
  always: [
    builtInNetwork(machine, 'bridge', 'bridge', BRIDGE_OPTIONS, '172.17.0'),
    builtInNetwork(machine, 'host', 'host', {}, null),
    builtInNetwork(machine, 'none', 'null', {}, null),
  ],
  inSwarm: [builtInNetwork(machine, 'docker_gwbridge', 'bridge', GWBRIDGE_OPTIONS, '172.18.0')],
}))

/** The swarm's networks that a machine's engine uses: those to which its node is attached. */
export function attachedNetworksOf(
  world: World,
  machine: Machine,
): readonly { swarm: Swarm; network: StoredNetwork }[] {
  const swarm = swarmOf(world, machine)
  const attachments = swarm?.nodes[machine.membership?.nodeId ?? '']?.attachments ?? []
  if (swarm === undefined) return []
  return attachments.flatMap(({ networkId }) => {
    const network = swarm.networks[networkId]
    return network === undefined ? [] : [{ swarm, network }]
  })
}

const BRIDGE_OPTIONS = {
  'com.docker.network.bridge.default_bridge': 'true',
  'com.docker.network.bridge.enable_icc': 'true',
  'com.docker.network.bridge.enable_ip_masquerade': 'true',
  'com.docker.network.bridge.host_binding_ipv4': '0.0.0.0',
  'com.docker.network.bridge.name': 'docker0',
  'com.docker.network.driver.mtu': '1500',
}
const GWBRIDGE_OPTIONS = {
  'com.docker.network.bridge.enable_icc': 'false',
  'com.docker.network.bridge.enable_ip_masquerade': 'true',
  'com.docker.network.bridge.name': 'docker_gwbridge',
}

function builtInNetwork(
  machine: Pick<Machine, 'engineId'>,
  name: string,
  driver: string,
  options: Readonly<Record<string, string>>,
  prefix: string | null,
): LocalNetwork {
  return {
    id: deriveHexId(`${machine.engineId} ${name}`),
    createdAt: 0,
    name,
    driver,
    labels: {},
    options,
    pools: prefix === null ? [] : [{ subnet: `${prefix}.0/16`, range: '', gateway: `${prefix}.1` }],
    isInternal: false,
    isAttachable: false,
    isIpv6: false,
  }
}
