import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { buildWorld } from '../../source/simulator/scenarios/build-world.ts'
import { parseScenario } from '../../source/simulator/scenarios/parse.ts'
import { createSimulator } from '../../source/simulator/simulator.ts'
import type { ApiServiceSpec } from '../../source/swarm/api/service.ts'
import type { ApiTaskSpec } from '../../source/swarm/api/task.ts'
import { driveSwarm, EPOCH_MS, type SimulatedSwarm, serviceSpec, simulatedSwarm } from '../helpers/simulated-swarm.ts'
import specs from '../operations/questions/spec-from-two-engines.json' with { type: 'json' }

const swarmOn = (...engines: readonly string[]): SimulatedSwarm => simulatedSwarm({ engines })

function webWith(template: ApiTaskSpec, replicas = 1): ApiServiceSpec {
  const spec = serviceSpec('web', { replicas })
  return { ...spec, TaskTemplate: { ...spec.TaskTemplate, ...template } }
}

describe('a scenario', () => {
  function listVersions(text: string): readonly string[] {
    const parsed = parseScenario(text, 'a.yaml')
    assert.ok(parsed.ok, parsed.error)
    const swarm = driveSwarm(createSimulator(buildWorld(parsed.scenario, 1, EPOCH_MS)), 'm')
    return ['m', 'w'].map(name => swarm.call('GET', `/nodes/${name}`).value.Description.Engine.EngineVersion)
  }
  const withWorkerOn = (engine: string): string =>
    `machines: [{ name: m, role: manager }, { name: w, engine: ${engine} }]`

  test('sets the engine of all machines, or of one', () => {
    assert.deepEqual(listVersions(`engine: 29\n${withWorkerOn('20.10')}`), ['29.0.0', '20.10.0'])
    for (const version of ['1.12.6', '17.03.2-ce', '20.10.24+dfsg1', '29.0.0-rc.1', '31.2.0']) {
      assert.deepEqual(listVersions(withWorkerOn(version)), ['28.2.2', version])
    }
  })

  test('is refused with a version that Docker does not have', () => {
    for (const version of ['latest', '1.44', '1.11', '20', '20.1', '22.0', '29.x', '29.', '29.0.1.2', '290']) {
      assert.equal(
        parseScenario(`engine: ${version}\n${withWorkerOn('29')}`, 'a.yaml').error,
        `a.yaml:1:1: engine should be a version of Docker Engine like 29, 20.10 or 28.5.2, not "${version}"`,
      )
    }
  })

  test('is refused with a service that is too new for a manager', () => {
    const job = 'services: { backup: { image: alpine, mode: global-job } }'
    assert.ok(parseScenario(`engine: 20.10\n${withWorkerOn('19.03')}\n${job}`, 'a.yaml').ok)
    assert.match(
      parseScenario(`engine: 19.03\n${withWorkerOn('29')}\n${job}`, 'a.yaml').error,
      /^a.yaml:3:\d+: Engine 19.03.0 does not support all settings of backup: use a newer engine on the managers$/,
    )
  })
})

describe('the API versions', () => {
  for (const [Version, ApiVersion, MinAPIVersion] of [
    ['20.10.24+dfsg1', '1.41', '1.12'],
    ['24.0.9', '1.43', '1.12'],
    ['25.0.0', '1.44', '1.24'],
    ['28.5.2', '1.51', '1.24'],
    ['29.0.0', '1.52', '1.44'],
    ['29.2.1', '1.53', '1.44'],
    ['29.3.0', '1.54', '1.40'],
    ['29.8.0', '1.56', '1.40'],
    ['29.10.0', '1.56', '1.40'],
  ]) {
    test(`of ${Version} are ${MinAPIVersion} to ${ApiVersion}`, () => {
      const { call, simulator } = swarmOn(Version)
      assert.partialDeepStrictEqual(call('GET', '/version').value, { Version, ApiVersion, MinAPIVersion })
      assert.equal(call('GET', '/info').value.ServerVersion, Version)
      const { headers } = simulator.handle({ machine: 'node1', method: 'HEAD', path: '/_ping', headers: {}, body: '' })
      assert.partialDeepStrictEqual(headers, { 'Api-Version': ApiVersion, Server: `Docker/${Version} (linux)` })
      assert.equal(headers.Swarm, ApiVersion === '1.41' ? undefined : 'active/manager')
      const [min, max] = [MinAPIVersion, ApiVersion].map(version => Number(version.slice(2)))
      const statuses = [min - 1, min, max, max + 1].map(minor => call('GET', `/v1.${minor}/nodes`).status)
      assert.deepEqual(statuses, [400, 200, 200, 400])
    })
  }

  test('are named in a refusal, which is JSON from 1.24', () => {
    const { call } = swarmOn('29.0.0')
    assert.match(call('GET', '/v1.24/info').value.message, /1.24 is too old. Minimum supported API version is 1.44, /)
    assert.match(call('GET', '/v1.23/info').body, /^client version 1.23 is too old/)
    assert.match(call('GET', '/v1.53/info').value.message, /Maximum supported API version is 1.52$/)
  })
})

describe('swap', () => {
  const Limits = { MemoryBytes: 2 ** 26 }

  test('needs a memory limit, and swappiness does not', () => {
    const swarm = swarmOn('29.0.0')
    const refusal = { status: 400, value: { message: 'memory swap provided, but no memory-limit was set' } }
    swarm.create(webWith({ Resources: { MemorySwappiness: 0 } }))
    for (const SwapBytes of [-1, 0, 2 ** 27]) {
      const spec = webWith({ Resources: { SwapBytes } })
      assert.partialDeepStrictEqual(swarm.call('POST', '/services/create', { ...spec, Name: 'other' }), refusal)
      assert.partialDeepStrictEqual(
        swarm.changeService('web', () => spec),
        refusal,
      )
    }
  })

  test('is ignored below API 1.52', () => {
    const swarm = swarmOn('29.0.0')
    swarm.call('POST', '/v1.51/services/create', webWith({ Resources: { SwapBytes: 1, MemorySwappiness: 5 } }))
    assert.deepEqual(swarm.services()[0].Spec.TaskTemplate.Resources, {})
  })

  for (const [engine, SwapBytes, MemorySwap, MemorySwappiness] of [
    ['29.0.0', 0, 2 ** 26, 5],
    ['29.0.0', -1, -1, 5],
    ['28.5.2', 0, 2 ** 27, null],
  ]) {
    test(`of ${SwapBytes} gives a container on ${engine} a total of ${MemorySwap}`, () => {
      const swarm = swarmOn('29.0.0', engine)
      const Placement = { Constraints: ['node.hostname==node4'] }
      swarm.create(webWith({ Resources: { Limits, SwapBytes, MemorySwappiness: 5 }, Placement }))
      swarm.pass(10_000)
      const path = `/containers/${swarm.tasks()[0].Status.ContainerStatus.ContainerID}/json`
      const { HostConfig } = swarm.call('GET', path, undefined, 'node4').value
      assert.partialDeepStrictEqual(HostConfig, { MemorySwap, MemorySwappiness })
    })
  }

  test('is hidden by an older manager, and lost in its update', () => {
    const newer = swarmOn('29.8.0', '28.5.2')
    const older = driveSwarm(newer.simulator, 'node2')
    newer.create(specs.from29)
    newer.changeService('mix', spec => spec)
    for (const [manager, spec] of [
      [newer, specs.from29],
      [older, specs.from28],
    ]) {
      const { Spec, PreviousSpec } = manager.call('GET', '/v1.44/services/mix').value
      assert.deepEqual([Spec, PreviousSpec], [spec, spec])
      assert.deepEqual(manager.tasks()[0].Spec.Resources, spec.TaskTemplate.Resources)
    }
    older.changeService('mix', spec => spec)
    assert.deepEqual(newer.services()[0].Spec, specs.from28)
  })
})

describe('the status of a network', () => {
  const Subnet = '10.210.0.0/28'
  const statusOf = (IPsInUse: number, DynamicIPsAvailable: number): object => ({
    IPAM: { Subnets: { [Subnet]: { IPsInUse, DynamicIPsAvailable } } },
  })
  const createNetwork = (swarm: SimulatedSwarm, pool: object): string =>
    swarm.call('POST', '/networks/create', { Name: 'small', Driver: 'overlay', IPAM: { Config: [pool] } }).value.Id

  test('counts the addresses of the swarm, and for the whole ID those of the engine', () => {
    const swarm = simulatedSwarm({ engines: ['29.0.0'], workers: 0 })
    const id = createNetwork(swarm, { Subnet })
    const read = (term: string): unknown => swarm.call('GET', `/networks/${term}`).value.Status
    assert.deepEqual(read(id), statusOf(3, 13))
    swarm.create(webWith({ Networks: [{ Target: id }] }, 3))
    swarm.pass(10_000)
    assert.deepEqual(['small', id.slice(0, -1), id].map(read), [statusOf(10, 6), statusOf(10, 6), statusOf(5, 11)])
  })

  test('has free addresses only in the range', () => {
    const swarm = swarmOn('29.0.0')
    createNetwork(swarm, { Subnet, IPRange: '10.210.0.8/29', Gateway: '10.210.0.1' })
    assert.deepEqual(swarm.call('GET', '/networks/small').value.Status, statusOf(3, 7))
  })

  test('is missing in lists, and below API 1.52', () => {
    const { call } = swarmOn('29.0.0')
    for (const path of ['/networks', '/v1.51/networks/ingress']) assert.doesNotMatch(call('GET', path).body, /Status/)
    assert.deepEqual(call('GET', '/networks/host').value.Status, { IPAM: {} })
  })
})

const notFound = (name: string): string => `failed to resolve reference "${name}": ${name}: not found`
const DIGEST = `sha256:${'ab'.repeat(32)}`

for (const [engine, image, error] of [
  ['29.6.2', 'app:nope', 'No such image: app:nope'],
  ['29.7.0', 'app', notFound('docker.io/library/app:latest')],
  ['29.8.0', 'shop/app:1.0', notFound('docker.io/shop/app:1.0')],
  ['29.8.0', `app@${DIGEST}`, notFound(`docker.io/library/app@${DIGEST}`)],
  ['29.8.0', '10.95.0.254:5000/app:nope', notFound('10.95.0.254:5000/app:nope')],
  ['29.8.0', DIGEST, `No such image: ${DIGEST}`],
]) {
  test(`a worker on ${engine} reports the missing image ${image.slice(0, 25)}`, () => {
    const swarm = simulatedSwarm({ managers: 1, engines: ['28.2.2', engine] })
    const spec = serviceSpec('web', { image, constraints: ['node.role==worker'] })
    swarm.create({ ...spec, Labels: { 'swarmtop.sim.missing': 'true' } })
    swarm.pass(10_000)
    assert.equal(swarm.tasks().find(({ Status }) => Status.State === 'rejected').Status.Err, error)
  })
}

test('29.8 reports that a private image has no login', () => {
  const swarm = simulatedSwarm({ managers: 1, engines: ['29.8.0'], images: { app: { isPrivate: true } } })
  swarm.create(serviceSpec('app', { image: 'app:1', constraints: ['node.role==manager'] }))
  swarm.pass(10_000)
  assert.ok(swarm.tasks('app').some(({ Status }) => Status.Err?.endsWith('no basic auth credentials')))
})
