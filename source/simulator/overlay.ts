import { SECOND_MS } from '../basics/time-units.ts'
import type { ApiPort, ApiServiceSpec } from '../swarm/api/service.ts'
import type { ApiPortAnswer, ApiPortTarget } from '../swarm/api/simulation.ts'
import { formatProbeResult, type Measurement, PROBE_COMMAND, SYNC_SECONDS } from '../swarm/rules/network-probe.ts'
import { countOverheadBytes, GOSSIP_PORT, isEncryptionIncompatible, readTransport } from '../swarm/rules/overlay.ts'
import type { TimedLine } from './state/container.ts'
import type { Machine } from './state/machine.ts'
import type { StoredNetwork, StoredTask } from './state/objects.ts'
import { tasksOfService } from './state/store.ts'
import type { Swarm } from './state/swarm.ts'
import { linkBetween, machineOfNode, swarmOf, type World } from './state/world.ts'

/* The packets between machines, for the network check. Leaves out: the delay of gossip, and effects on services. */

export const canGossip = (one: Machine, other: Machine): boolean => isPortOpen(one, other, GOSSIP_PORT)

const isPortOpen = (one: Machine, other: Machine, port: number): boolean =>
  one === other ||
  (linkBetween(one, other) === 'open' && ![one, other].some(({ closedPorts }) => closedPorts?.includes(port)))

/** A running task with its address in one network. */
type OverlayEndpoint = { readonly task: StoredTask; readonly machine: Machine; readonly address: string }

export function listOverlayEndpoints(world: World, swarm: Swarm, network: StoredNetwork): readonly OverlayEndpoint[] {
  const attached = Object.values(swarm.services).filter(({ spec, previous }) =>
    [spec, previous?.spec].some(hasNetworks),
  )
  return attached
    .flatMap(({ id }) => tasksOfService(swarm, id))
    .flatMap(task => {
      const [address] = task.networks?.find(({ networkId }) => networkId === network.id)?.addresses ?? []
      const machine = address === undefined ? undefined : machineOfNode(world, swarm, task.nodeId)
      if (address === undefined || machine?.power !== 'on') return []
      const { state } = (machine.tasks[task.id] ?? task).status
      return state === 'running' ? { task, machine, address: address.replace(/\/.*/, '') } : []
    })
}

const hasNetworks = ({ TaskTemplate, Networks, EndpointSpec }: ApiServiceSpec = {}): boolean =>
  [TaskTemplate?.Networks, Networks, EndpointSpec?.Ports].some(list => (list ?? []).length > 0)

/** The lifetime and the output of a probe of the network check. `null` for any other task. */
export function predictProbe(
  world: World,
  machine: Machine,
  task: StoredTask,
): { readonly seconds: string; readonly lines: readonly TimedLine[] } | null {
  const { Command, Args } = task.spec.ContainerSpec ?? {}
  if (!PROBE_COMMAND.every((word, index) => Command?.[index] === word)) return null
  const swarm = swarmOf(world, machine)
  const network = swarm?.networks[task.networks?.[0]?.networkId ?? '']
  if (swarm === undefined || network === undefined) return null
  const [seconds = '0', ...addresses] = Args ?? []
  const endpoints = addresses.length === 0 ? [] : listOverlayEndpoints(world, swarm, network)
  const results = addresses.map(address => {
    const target = endpoints.find(endpoint => endpoint.address === address)?.machine
    return { address, measurement: measurePath(swarm, network, machine, target) }
  })
  const hasLosses = results.some(({ measurement }) => measurement.kind !== 'answered' || measurement.lost.length > 0)
  const afterMs = (hasLosses ? SYNC_SECONDS : 1) * SECOND_MS
  return { seconds, lines: [{ afterMs, text: results.map(formatProbeResult).join(', ') }] }
}

function measurePath(swarm: Swarm, network: StoredNetwork, from: Machine, to: Machine | undefined): Measurement {
  if (to === undefined || !canGossip(from, to)) return { kind: 'unknown' }
  const transport = readTransport(network.allocation?.options ?? {})
  const isUnreadable = transport.isEncrypted && isEncryptionIncompatible(from.engine.version, to.engine.version)
  if (isUnreadable || !isPortOpen(from, to, swarm.cluster.dataPathPort)) return { kind: 'silent' }
  const pathMtu = Math.min(transport.mtu, ...(from === to ? [] : [from, to].flatMap(({ mtu }) => mtu ?? [])))
  return {
    kind: 'answered',
    largestBytes: pathMtu - countOverheadBytes(transport),
    fullBytes: transport.mtu - countOverheadBytes(transport),
    lost: pathMtu < transport.mtu ? ['full-udp', 'full-tcp'] : [],
  }
}

/** The answer to a TCP connection from outside the swarm. An ingress port answers if the node reaches any of its tasks. */
export function connectToPort(world: World, { address, port }: ApiPortTarget): ApiPortAnswer {
  const machine = Object.values(world.machines).find(
    one => (one.membership?.advertiseAddress ?? one.address) === address,
  )
  if (machine === undefined || machine.isUnresponsive || machine.isNetworkCut || machine.closedPorts?.includes(port))
    return 'silent'
  const swarm = swarmOf(world, machine)
  if (swarm === undefined || machine.power !== 'on') return 'refused'
  const hasPort = (ports: readonly ApiPort[], mode: string): boolean =>
    ports.some(one => one.PublishedPort === port && one.Protocol === 'tcp' && one.PublishMode === mode)
  if (Object.values(machine.containers).some(({ state, ports }) => state === 'running' && hasPort(ports, 'host')))
    return 'open'
  const service = Object.values(swarm.services).find(({ ports }) => hasPort(ports, 'ingress'))
  const ingress = Object.values(swarm.networks).find(({ isIngress }) => isIngress)
  if (service === undefined || ingress === undefined) return 'refused'
  const paths = tasksOfService(swarm, service.id)
    .filter(({ status }) => status.state === 'running')
    .map(({ nodeId }) => measurePath(swarm, ingress, machine, machineOfNode(world, swarm, nodeId)).kind)
  return paths.includes('answered') ? 'open' : paths.includes('silent') ? 'silent' : 'refused'
}
