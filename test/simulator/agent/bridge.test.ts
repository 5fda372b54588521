import assert from 'node:assert/strict'
import { test } from 'node:test'
import { connectToBridge, formatBridgeAddress } from '../../../source/simulator/agent/bridge.ts'
import { type SimulatedSwarm, serviceSpec, simulatedSwarm } from '../../helpers/simulated-swarm.ts'

test('the containers of a killed machine free their addresses', () => {
  const swarm = newSwarm()
  swarm.create(serviceSpec('web', { image: 'image:1' }))
  swarm.pass(5_000)
  for (let round = 0; round < 3; round++) {
    swarm.strike('node1', 'kill')
    swarm.strike('node1', 'start')
    swarm.pass(60_000)
  }
  assert.deepEqual(addressesOf(swarm), ['172.17.0.2'])
})

test('a container gets the lowest free address', () => {
  const swarm = newSwarm()
  for (const service of ['a', 'b', 'c', 'd']) {
    swarm.create(serviceSpec(service, { image: 'image:1' }))
    swarm.pass(5_000)
  }
  assert.deepEqual(addressesOf(swarm), ['172.17.0.2', '172.17.0.3', '172.17.0.4', '172.17.0.5'])
  for (const service of ['c', 'a', 'b']) {
    swarm.call('DELETE', `/services/${service}`)
    swarm.pass(20_000)
  }
  for (const service of ['e', 'f', 'g', 'h']) {
    swarm.create(serviceSpec(service, { image: 'image:1' }))
    swarm.pass(5_000)
  }
  assert.deepEqual(addressesOf(swarm), ['172.17.0.5', '172.17.0.2', '172.17.0.3', '172.17.0.4', '172.17.0.6'])
})

test('the bridge has 65,533 addresses for containers', () => {
  const swarm = newSwarm()
  swarm.create(serviceSpec('web', { image: 'image:1' }))
  swarm.pass(5_000)
  const [machine] = Object.values(swarm.simulator.world.machines)
  const [first] = Object.values(machine?.containers ?? {})
  assert.ok(machine !== undefined && first !== undefined)
  const others = Array.from({ length: 65_533 }, () => ({ ...first, bridgeHost: null }))
  for (const container of others) connectToBridge(machine, container)
  const addresses = [first, ...others].map(formatBridgeAddress)
  assert.equal(new Set(addresses).size, 65_534)
  assert.deepEqual(addresses.slice(-2), ['172.17.255.254', ''])
})

test('the engine chooses the next free port for each protocol', () => {
  const swarm = newSwarm()
  publish(swarm, 'a', ['32769:80/tcp'])
  publish(swarm, 'b', ['0:80/tcp', '0:81/tcp', '0:53/udp'])
  assert.deepEqual(portsOf(swarm), ['tcp 32769', 'tcp 32768', 'tcp 32770', 'udp 32768'])
  swarm.call('DELETE', '/services/b')
  swarm.pass(20_000)
  publish(swarm, 'c', ['0:80/tcp'])
  assert.deepEqual(portsOf(swarm), ['tcp 32769', 'tcp 32771'])
})

test('a port that is published twice has only the last number', () => {
  const swarm = newSwarm()
  publish(swarm, 'web', ['8080:80/tcp', '8081:80/tcp', '8082:80/udp'])
  assert.deepEqual(portsOf(swarm), ['tcp 8081', 'udp 8082'])
})

function newSwarm(): SimulatedSwarm {
  return simulatedSwarm({ managers: 1, workers: 0, images: { image: {} } })
}

/** Creates a service that publishes ports in host mode. */
function publish(swarm: SimulatedSwarm, name: string, ports: readonly string[]): void {
  const Ports = ports.map(port => {
    const [published, target, Protocol = 'tcp'] = port.split(/[:/]/)
    return { Protocol, TargetPort: Number(target), PublishedPort: Number(published), PublishMode: 'host' }
  })
  swarm.create({ ...serviceSpec(name, { image: 'image:1' }), EndpointSpec: { Ports } })
  swarm.pass(5_000)
}

/** The addresses of the running containers, oldest container first. */
function addressesOf(swarm: SimulatedSwarm): readonly string[] {
  return listContainers(swarm).map(({ NetworkSettings }) => NetworkSettings.Networks.bridge.IPAddress)
}

/** The ports that the running containers publish for IPv4. */
function portsOf(swarm: SimulatedSwarm): readonly string[] {
  const ports = listContainers(swarm).flatMap(({ Ports }) => Ports)
  return ports.filter(({ IP }) => IP === '0.0.0.0').map(({ Type, PublicPort }) => `${Type} ${PublicPort}`)
}

type ListedContainer = {
  readonly Ports: readonly { readonly IP: string; readonly PublicPort: number; readonly Type: string }[]
  readonly NetworkSettings: { readonly Networks: { readonly bridge: { readonly IPAddress: string } } }
}

function listContainers(swarm: SimulatedSwarm): readonly ListedContainer[] {
  return (swarm.call('GET', '/containers/json').value as readonly ListedContainer[]).toReversed()
}
