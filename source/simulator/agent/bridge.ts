import type { ApiPort } from '../../swarm/api/service.ts'
import type { Container } from '../state/container.ts'
import type { Bridge, Machine } from '../state/machine.ts'
import { isIngressPort, publishedPortKey, type StoredTask } from '../state/objects.ts'

/** Linux's range for ephemeral ports, from which the engine chooses. */
const FIRST_PORT = 32_768
const LAST_PORT = 60_999
/** The bridge's own address is 172.17.0.1. */
const FIRST_HOST = 2
const LAST_HOST = 65_534

/**
 * Ports that a task publishes in host mode. If one port of the container is published several times, the engine uses
 * only the last published port.
 * Source: moby/moby daemon/cluster/executor/container/container.go (portBindings)
 */
export function hostPortsOf({ endpointSpec }: Pick<StoredTask, 'endpointSpec'>): readonly ApiPort[] {
  const ports = (endpointSpec?.Ports ?? []).filter(port => !isIngressPort(port))
  return ports.length < 2 ? ports : [...new Map(ports.map(port => [formatContainerPort(port), port])).values()]
}

/** `80/tcp`, the container's side of a port. */
export function formatContainerPort({ TargetPort = 0, Protocol = 'tcp' }: ApiPort): string {
  return `${TargetPort}/${Protocol}`
}

/** Gives a starting container its published ports and its bridge address. */
export function connectToBridge(machine: Machine, container: Container): void {
  if (container.ports.length === 0 && container.networks.length > 0) return
  machine.bridge ??= { nextHost: FIRST_HOST, freeHosts: [], usedPorts: {}, lastPorts: {} }
  container.ports = chooseHostPorts(machine.bridge, container.ports)
  if (container.networks.length === 0) container.bridgeHost = takeHost(machine.bridge)
}

/** Frees the ports and the bridge address of an exited container. */
export function disconnectFromBridge({ bridge }: Machine, container: Container): void {
  if (bridge === undefined) return
  for (const port of container.ports) delete bridge.usedPorts[publishedPortKey(port)]
  if (container.bridgeHost !== null) freeHost(bridge, container.bridgeHost)
  container.bridgeHost = null
}

/** Returns `''` if the container has no address on the bridge. */
export function formatBridgeAddress({ bridgeHost }: Pick<Container, 'bridgeHost'>): string {
  return bridgeHost === null ? '' : `172.17.${bridgeHost >> 8}.${bridgeHost & 255}`
}

/**
 * A port without a number gets the next free number after the last one that the engine has chosen.
 * Source: moby/moby libnetwork/portallocator/portallocator.go (RequestPortsInRange)
 * Leaves out: the error if no port is free.
 */
function chooseHostPorts(bridge: Bridge, ports: readonly ApiPort[]): readonly ApiPort[] {
  for (const port of ports) if (port.PublishedPort) bridge.usedPorts[publishedPortKey(port)] = true
  return ports.map(port => (port.PublishedPort ? port : choosePort(bridge, port)))
}

function choosePort({ usedPorts, lastPorts }: Bridge, port: ApiPort): ApiPort {
  const { Protocol = 'tcp' } = port
  const last = lastPorts[Protocol] ?? LAST_PORT
  let PublishedPort = nextPort(last)
  while (usedPorts[publishedPortKey({ Protocol, PublishedPort })] && PublishedPort !== last)
    PublishedPort = nextPort(PublishedPort)
  usedPorts[publishedPortKey({ Protocol, PublishedPort })] = true
  lastPorts[Protocol] = PublishedPort
  return { ...port, PublishedPort }
}

function nextPort(port: number): number {
  return port === LAST_PORT ? FIRST_PORT : port + 1
}

/**
 * Takes the lowest free address. Returns null if none is free.
 * Source: moby/moby libnetwork/ipams/defaultipam/address_space.go (requestAddress)
 */
function takeHost(bridge: Bridge): number | null {
  const host = bridge.freeHosts.pop() ?? bridge.nextHost
  if (host > LAST_HOST) return null
  if (host === bridge.nextHost) bridge.nextHost++
  return host
}

function freeHost({ freeHosts }: Bridge, host: number): void {
  freeHosts.splice(freeHosts.findLastIndex(free => free > host) + 1, 0, host)
}
