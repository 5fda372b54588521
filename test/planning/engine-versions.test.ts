import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import type { InitialSwarm } from '../../source/planning/initial-swarm.ts'
import { planOperations } from '../../source/planning/plan-operations.ts'
import { simulateRecordedSwarm } from '../../source/planning/simulate-recorded-swarm.ts'
import type { ApiVersion } from '../../source/swarm/api/info.ts'
import type { ApiServiceSpec } from '../../source/swarm/api/service.ts'
import { planRequests, printPlan, readWholeSwarm } from '../helpers/operations/command-plans.ts'
import { forceUpdate, rehearseOn, scale } from '../helpers/planning-builders.ts'
import { driveSwarm, EPOCH_MS, type SimulatedSwarm, serviceSpec, simulatedSwarm } from '../helpers/simulated-swarm.ts'
import SINK from './spec-from-engine-29.json' with { type: 'json' }

const withResources =
  (change: object) =>
  (spec: ApiServiceSpec): ApiServiceSpec => ({
    ...spec,
    TaskTemplate: { ...spec.TaskTemplate, Resources: { ...spec.TaskTemplate?.Resources, ...change } },
  })

function swarmWithWeb(...engines: readonly string[]): SimulatedSwarm {
  const swarm = simulatedSwarm({ engines })
  swarm.create(serviceSpec('web', { replicas: 2 }))
  swarm.pass(60_000)
  return swarm
}

function readWithVersion(swarm: SimulatedSwarm, version: ApiVersion): InitialSwarm {
  const initial = readWholeSwarm(swarm)
  return { ...initial, reading: { ...initial.reading, version } }
}

describe('a service with the options of Engine 29', () => {
  /** The client is connected to node2. The leader has an older engine. */
  function createSink(): SimulatedSwarm {
    const swarm = driveSwarm(simulatedSwarm({ engines: ['28.5.2', '29.8.0'] }).simulator, 'node2')
    const { ContainerSpec, Networks } = SINK.TaskTemplate
    for (const [kind, id, body] of [
      ['secrets', ContainerSpec.Secrets[0].SecretID, { Name: 'dbpass', Data: 'YQ==' }],
      ['configs', ContainerSpec.Configs[0].ConfigID, { Name: 'appconf', Data: 'YQ==' }],
      ['networks', Networks[0].Target, { Name: 'back', Driver: 'overlay' }],
    ]) {
      swarm.simulator.world.nextObjectId = id
      swarm.call('POST', `/${kind}/create`, body)
    }
    swarm.create(SINK)
    swarm.pass(60_000)
    return swarm
  }
  const planChange = (change: object): string =>
    printPlan(planRequests(createSink(), ({ changeService }) => changeService('sink', withResources(change))))

  test('keeps all of them in a copy', () => {
    planRequests(createSink(), ({ call }) => assert.deepEqual(call('GET', '/services/sink').value.Spec, SINK))
    assert.match(planChange({}), /Nothing changes/)
  })

  test('shows their changes in a plan', () => {
    assert.match(planChange({ SwapBytes: 2 ** 28 }), /swap.* 128 MiB → 256 MiB\s+all 2 tasks /)
    assert.match(planChange({ SwapBytes: -1 }), /swap.* 128 MiB → unlimited\s+all 2 tasks /)
    assert.match(planChange({ MemorySwappiness: undefined }), /swappiness.* 0.*\s+all 2 tasks /)
  })

  test('is refused without its memory limit', () => {
    assert.match(planChange({ Limits: {} }), /refused: memory swap provided, but no memory-limit was set/)
  })

  test('keeps its tasks when a rehearsal scales it', () => {
    const swarm = createSink()
    const { moves } = rehearseOn(swarm, [scale(swarm, 'sink', 3)])
    assert.deepEqual(
      moves.map(({ task }) => task),
      ['sink.3'],
    )
  })
})

test('a copy of Engine 28 ignores swap', () => {
  const change = withResources({ SwapBytes: 2 ** 27 })
  const plan = planRequests(swarmWithWeb('28.5.2'), ({ changeService }) => changeService('web', change))
  assert.match(printPlan(plan), /Nothing changes/)
})

test('a copy accepts the API versions that the engine reports', () => {
  for (const [MinAPIVersion, status] of [
    ['1.44', 400],
    ['1.24', 200],
    [undefined, 400],
  ]) {
    const initial = readWithVersion(swarmWithWeb('29.0.4'), { Version: '29.0.4', ApiVersion: '1.52', MinAPIVersion })
    planRequests(initial, ({ call }) => {
      assert.equal(call('GET', '/v1.41/nodes').status, status)
      assert.equal(call('GET', '/v1.53/nodes').status, 400)
    })
  }
})

test('a simulation from a recording has the engine of each node', () => {
  const initial = readWithVersion(swarmWithWeb('dev', '20.10.24', '29.1.3', 'dev'), {
    Version: 'dev',
    ApiVersion: '1.47',
  })
  const { call } = driveSwarm(simulateRecordedSwarm(initial, { name: 'copy', seed: 1, epochMs: EPOCH_MS }))
  const versions = [1, 2, 3, 4].map(number => call('GET', '/version', undefined, `node${number}`).value)
  assert.deepEqual(
    versions.map(({ Version, ApiVersion }) => `${Version} ${ApiVersion}`),
    ['dev 1.47', '20.10.24 1.41', '29.1.3 1.52', 'dev 1.47'],
  )
})

for (const version of [
  { Version: '1.12.6', ApiVersion: '1.24' },
  { Version: '17.03.2-ce', ApiVersion: '1.27', MinAPIVersion: '1.12' },
  { Version: 'dev', ApiVersion: '1.60', MinAPIVersion: '1.58' },
  { Version: '29.0.0', ApiVersion: '1.41' },
  { Version: 'dev\n✓', ApiVersion: 'new', MinAPIVersion: 7 },
  {},
]) {
  test(`a copy of ${JSON.stringify(version)} rehearses, and has valid headers`, () => {
    const swarm = swarmWithWeb(version.Version ?? '')
    const initial = readWithVersion(swarm, version)
    assert.equal(planOperations({ reading: initial.reading, operations: [forceUpdate(swarm, 'web')] }).moves.length, 2)
    planRequests(initial, ({ call }) => {
      assert.match(new Headers(call('HEAD', '/_ping').headers).get('Api-Version'), /^1\.\d+$/)
    })
  })
}
