import { networkInterfaces } from 'node:os'
import { assertNever } from '../basics/assert-never.ts'
import type { Clock } from '../basics/clock.ts'
import { LIMITS } from '../basics/limits.ts'
import type { Endpoint } from '../engine/endpoints/endpoint.ts'
import type { ConnectUnixSocket } from '../engine/http/open-socket.ts'
import { checkPorts, type PortOrigin } from '../engine/network/check-ports.ts'
import { checkTables } from '../engine/network/check-tables.ts'
import { checkTraffic, type TrafficOptions } from '../engine/network/check-traffic.ts'
import { createSshDialer, dialFromHere } from '../engine/network/dial-ports.ts'
import { callWithin, managerFailed, type PartContext, readTopology } from '../engine/network/part-context.ts'
import { openControl } from '../engine/open-control.ts'
import type { SimulationControl } from '../engine/simulation-control.ts'
import { explainUnknownOverlay, notTested, type PartRequest, type PartResult } from '../swarm/network/network-check.ts'
import type { NetworkTopology } from '../swarm/network/topology.ts'
import { isUniqueHostname } from '../swarm/snapshot/node.ts'
import type { Engines } from './engines.ts'
import { isLoopback, parseMachineIp } from './manager-endpoint.ts'
import type { NodeLinks } from './node-links.ts'

export type CheckDependencies = Pick<PartContext, 'signal' | 'onProgress'> &
  Pick<TrafficOptions, 'onLeft'> & {
    readonly engines: Engines
    readonly links: NodeLinks
    readonly clock: Clock
    readonly connect?: ConnectUnixSocket | undefined
  }

/** Runs one part of a network check, for the dashboard and the command. Its own connections do not delay the readings. */
export async function runCheckPart(request: PartRequest, dependencies: CheckDependencies): Promise<PartResult> {
  const { host, scope, isSimulated } = request
  const { engines, links, clock, signal, connect, onProgress, onLeft } = dependencies
  const controlSocket = isSimulated ? engines.connectionSettings().controlSockets[host] : null
  const control = controlSocket == null ? null : openControl(controlSocket, connect)
  const manager = engines.openAgain(host)
  try {
    const simulation = control && (await callWithin(dependencies, LIMITS.callsMs.simulation, control.readState))
    const context = { manager, scope, clock, signal, onProgress, speed: simulation?.ok ? simulation.value.speed : null }
    const read = await readTopology(context)
    if (!read.ok) return managerFailed(read.problem)
    const topology = read.value
    const unknown = scope.network === null ? null : explainUnknownOverlay(scope.network, topology.networks)
    if (unknown !== null) return notTested(unknown)
    switch (request.part) {
      case 'tables':
        return await checkTables(topology, context, (node, work) => {
          const hasUniqueHostname = isUniqueHostname(node.hostname, topology.nodes)
          const target = {
            host,
            isSimulated,
            node: { ...node, hasUniqueHostname, isSelf: node.id === topology.selfId },
          }
          return links.use(target, link => work(link.client))
        })
      case 'traffic':
        return await checkTraffic(topology, context, { ...request, onLeft })
      case 'ports': {
        const origin = isSimulated
          ? createSimulatedOrigin(control)
          : findOrigin(engines.endpointAt(host), topology, context)
        return await checkPorts(topology, context, origin)
      }
      default:
        return assertNever(request)
    }
  } finally {
    manager.close()
  }
}

/** The addresses of simulated machines may belong to real ones, so no packet is sent. */
const createSimulatedOrigin = (control: SimulationControl | null): PortOrigin => ({
  name: 'the simulator',
  isInSwarm: true,
  findAddress: ({ address }) => address,
  dial: async (targets, signal) => {
    const answer = await control?.tryPorts(targets, signal)
    return answer?.ok ? answer.value : (answer?.text ?? 'its control socket is not on this machine')
  },
})

/** The manager over ssh, or else this machine. */
function findOrigin(
  endpoint: Endpoint,
  { nodes, allNodes, selfId }: NetworkTopology,
  { manager: { logins } }: PartContext,
): PortOrigin {
  if (endpoint.kind === 'ssh') {
    return {
      name: nodes.find(({ id }) => id === selfId)?.name ?? endpoint.host,
      isInSwarm: true,
      findAddress: ({ address }) => parseMachineIp(address),
      dial: createSshDialer(endpoint, command => logins.guard.connect(() => logins.connect(endpoint, command))),
    }
  }
  const own = Object.values(networkInterfaces()).flatMap((all = []) => all.map(({ address }) => address))
  const isInSwarm = allNodes.some(({ address }) => own.includes(address) && !isLoopback(address))
  // At the near end of a tunnel, the addresses of the nodes belong to other machines.
  const isSameNetwork = (ip: string): boolean =>
    endpoint.kind === 'unix' || (isInSwarm && !isLoopback(ip)) || isLoopback(endpoint.host) === isLoopback(ip)
  return {
    name: 'this machine',
    isInSwarm,
    findAddress: ({ address }) => {
      const ip = parseMachineIp(address)
      return ip !== null && isSameNetwork(ip) ? ip : null
    },
    dial: dialFromHere,
  }
}
