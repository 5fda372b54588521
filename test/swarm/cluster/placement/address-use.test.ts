import assert from 'node:assert/strict'
import { test } from 'node:test'
import { rebuildAllocatorMemory } from '../../../../source/simulator/allocator/ipam.ts'
import type { ApiNetwork } from '../../../../source/swarm/api/network.ts'
import { type AddressUse, findAddressUse } from '../../../../source/swarm/cluster/placement/address-use.ts'
import { readNetworkList } from '../../../../source/swarm/snapshot/network.ts'
import { apiNode, apiService, apiTask, serviceIdOf } from '../../../helpers/builders/api.ts'
import { clusterOf } from '../../../helpers/builders/cluster.ts'
import { readStory } from '../../../helpers/simulator/scenario-readings.ts'
import { startScenario } from '../../../helpers/simulator/scenario-run.ts'

const overlay = (overrides: Partial<ApiNetwork> = {}): ApiNetwork => ({
  Id: 'net1',
  Name: 'shop',
  Driver: 'overlay',
  Scope: 'swarm',
  IPAM: { Config: [{ Subnet: '10.0.1.0/24', Gateway: '10.0.1.1' }] },
  ...overrides,
})
const subnet = (Subnet: string, IPRange = '', Gateway = '') => ({ IPAM: { Config: [{ Subnet, IPRange, Gateway }] } })

/** Service `api` has a virtual IP, tasks on w1 and w2, an ended task, and a task without an address. */
const attached = { NetworksAttachments: [{ Network: { ID: 'net1' }, Addresses: ['10.0.1.5/24'] }] }
const api = apiService({ name: 'api', replicas: 4 })
const reading = {
  nodes: [apiNode({ name: 'w1' }), apiNode({ name: 'w2' })],
  services: [{ ...api, Spec: { ...api.Spec, Networks: [{ Target: 'net1' }] } }],
  tasks: [
    { ...apiTask({ service: 'api', slot: 1, node: 'w1' }), ...attached },
    { ...apiTask({ service: 'api', slot: 2, node: 'w1' }), ...attached },
    { ...apiTask({ service: 'api', slot: 3, node: 'w2' }), ...attached },
    { ...apiTask({ service: 'api', slot: 3, node: 'w2', state: 'failed' }), ...attached },
    apiTask({ service: 'api', slot: 4, state: 'new' }),
  ],
}

function measured(network: ApiNetwork, overrides: Parameters<typeof clusterOf>[0] = reading): AddressUse | undefined {
  return findAddressUse(readNetworkList([network]), clusterOf(overrides)).get('net1')
}

const numbersOf = (...given: Parameters<typeof measured>): string => {
  const { free, total, isEstimated } = measured(...given) ?? assert.fail('The network is left out')
  return `${isEstimated ? '~' : ''}${free}/${total}`
}

test('counts tasks, virtual IPs and nodes if the engine reports no free addresses', () => {
  assert.deepEqual(measured(overlay()), {
    name: 'shop',
    subnets: ['10.0.1.0/24'],
    total: 253,
    used: 6,
    free: 247,
    isEstimated: true,
    isIngress: false,
  })
})

test('uses the free addresses that the engine reports', () => {
  const Status = { IPAM: { Subnets: { '10.0.1.0/24': { IPsInUse: 6, DynamicIPsAvailable: 250 } } } }
  assert.equal(numbersOf(overlay({ Status })), '250/253')
  assert.equal(numbersOf(overlay({ Status: { IPAM: { Subnets: null } } })), '~247/253')
})

test('counts the virtual IPs of services that refer to the network by name or by ID', () => {
  const web = apiService({ name: 'web' })
  const services = [...reading.services, { ...web, Spec: { ...web.Spec, Networks: [{ Target: 'shop' }] } }]
  assert.equal(numbersOf(overlay(), { ...reading, services }), '~246/253')
})

test('does not count a virtual IP in the endpoint mode dnsrr', () => {
  const [service] = reading.services
  const services = [
    { ...service, Spec: { ...service?.Spec, EndpointSpec: { Mode: 'dnsrr' } } },
  ] as typeof reading.services
  assert.equal(numbersOf(overlay(), { ...reading, services }), '~248/253')
})

test('a range and the gateway limit the free addresses', () => {
  const empty = { services: [], tasks: [] }
  const cases: readonly (readonly [string, ApiNetwork])[] = [
    ['~5/5', overlay(subnet('10.77.0.0/29'))],
    ['~1/1', overlay(subnet('10.77.0.0/30', '', '10.77.0.2'))],
    ['~0/0', overlay(subnet('10.77.0.0/31'))],
    ['~64/64', overlay(subnet('10.0.1.0/24', '10.0.1.64/26', '10.0.1.1'))],
    ['~63/63', overlay(subnet('10.0.1.0/24', '10.0.1.64/26', '10.0.1.70'))],
    ['~Infinity/Infinity', overlay(subnet('fd00::/64'))],
  ]
  for (const [numbers, network] of cases) assert.equal(numbersOf(network, empty), numbers)
})

test('the number of free addresses is never negative', () => {
  const network = overlay(subnet('10.77.0.0/30'))
  assert.equal(numbersOf(network), '~0/1')
  assert.equal(measured(network)?.used, 1)
})

test('leaves out networks that are not overlay networks of the swarm, and those without a subnet', () => {
  assert.equal(measured(overlay({ Scope: 'local', Driver: 'bridge' })), undefined)
  assert.equal(measured(overlay({ Driver: 'macvlan' })), undefined)
  assert.equal(measured(overlay({ IPAM: null })), undefined)
})

test('a service can refer to the network by its name', () => {
  const [service] = reading.services
  const services = [{ ...service, ID: serviceIdOf('api'), Spec: { ...service?.Spec, Networks: [{ Target: 'shop' }] } }]
  assert.equal(numbersOf(overlay(), { ...reading, services }), '~247/253')
})

for (const scenario of ['quiet-day', 'high-availability', 'lifecycle', 'crash-loop', 'stuck-update']) {
  test(`the estimate equals the number of addresses that the simulator has assigned: ${scenario}`, () => {
    const story = startScenario(scenario)
    for (const seconds of [0, 60, 300]) {
      story.goTo(seconds)
      const networks = readNetworkList(story.ask('/networks').value)
      const use = findAddressUse(networks, clusterOf(readStory(story) ?? assert.fail('There is no reading')))
      const [swarm = assert.fail('There is no swarm')] = Object.values(story.simulator.world.swarms)
      const { allocatedAddresses } = rebuildAllocatorMemory(swarm)
      assert.ok(use.size > 0)
      for (const [id, { name, used }] of use) {
        assert.equal(used, Object.keys(allocatedAddresses[id]?.used ?? {}).length, `${name} after ${seconds} s`)
      }
    }
  })
}
