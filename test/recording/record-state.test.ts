import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import * as fc from 'fast-check'
import { runToEnd } from '../../source/basics/steps.ts'
import { planOperations } from '../../source/planning/plan-operations.ts'
import { RECORDERS } from '../../source/recording/allowed-fields.ts'
import type { RecordedState } from '../../source/recording/line.ts'
import { applyPatch, diffJson } from '../../source/recording/patch.ts'
import {
  EMPTY_RECORDER_STATE,
  type RecordedChange,
  type RecorderState,
  recordReading,
  recordResource,
  recordState,
  toRecordedState,
} from '../../source/recording/record-state.ts'
import { restoreResources } from '../../source/recording/recorded-swarm.ts'
import type { ApiReading } from '../../source/swarm/api/info.ts'
import type { ApiServiceSpec } from '../../source/swarm/api/service.ts'
import type { ApiTaskSpec } from '../../source/swarm/api/task.ts'
import { MASK, NOT_RECORDED } from '../../source/swarm/masking/masking.ts'
import { diffSpecs } from '../../source/swarm/snapshot/diff-specs.ts'
import { readNetworkList } from '../../source/swarm/snapshot/network.ts'
import { readSecretList } from '../../source/swarm/snapshot/secret.ts'
import { readSnapshot } from '../../source/swarm/snapshot/snapshot.ts'
import { readSwarmSettings } from '../../source/swarm/snapshot/swarm-settings.ts'
import { readVolumeList } from '../../source/swarm/snapshot/volume.ts'
import { apiManager, apiNode, apiService, apiTask } from '../helpers/builders/api.ts'
import { strangeReading, troubledReading } from '../helpers/builders/readings.ts'
import { createScenarioSwarm, restoreReading } from '../helpers/builders/recording.ts'
import { readingOf } from '../helpers/planning-builders.ts'
import { seeded } from '../helpers/properties.ts'
import { serviceSpec, simulatedSwarm } from '../helpers/simulated-swarm.ts'
import { everySecretReading, everySecretResources, SECRETS } from '../helpers/texts/every-secret.ts'
import { replacePart } from './replace-part.ts'

const completeReading = (part: Partial<ApiReading>): ApiReading => ({
  info: { Swarm: { Cluster: { ID: 'cluster-1' } } },
  version: { Version: '28.2.2' },
  nodes: [],
  services: [],
  tasks: [],
  ...part,
})

/** Replaces the parts of a reading that are not recorded by the sign for them. */
function hideUnrecorded(reading: ApiReading): ApiReading {
  const text = JSON.stringify(reading, (name, value) =>
    UNRECORDED_LISTS.has(name) && Array.isArray(value) ? (value.length === 0 ? undefined : [NOT_RECORDED]) : value,
  )
  return JSON.parse(text)
}

const UNRECORDED_LISTS: ReadonlySet<string> = new Set(['Command', 'Args', 'Env', 'Test'])

/** Leaves out the raw specs, which only the inspect screen shows. */
function readWithoutSpecs(reading: ApiReading) {
  const snapshot = readSnapshot(reading)
  return {
    ...snapshot,
    apiCluster: readSwarmSettings(snapshot.apiCluster),
    services: snapshot.services.map(({ specs: _, ...service }) => service),
  }
}

test('a restored reading has the same content as the original', () => {
  const readings: Readonly<Record<string, ApiReading>> = {
    troubled: completeReading(troubledReading),
    strange: completeReading(strangeReading),
    ...Object.fromEntries(
      ['quiet-day', 'crash-loop', 'stuck-update', 'lost-leader', 'two-zones'].map(name => [
        name,
        readingOf(createScenarioSwarm(name)),
      ]),
    ),
  }
  for (const [name, reading] of Object.entries(readings)) {
    const restored = restoreReading(JSON.parse(JSON.stringify(recordState(reading))))
    assert.deepEqual(readWithoutSpecs(restored), readWithoutSpecs(hideUnrecorded(reading)), name)
  }
})

/** From an engine with API 1.52, which reports the used addresses. */
const networkWithUsage = {
  Id: 'measured',
  Name: 'measured',
  IPAM: { Config: [{ Subnet: '10.0.9.0/24', Gateway: '10.0.9.1' }] },
  Status: { IPAM: { Subnets: { '10.0.9.0/24': { IPsInUse: 6, DynamicIPsAvailable: 250 } } } },
}

test('restored resources have the same content as the originals', () => {
  const swarm = createScenarioSwarm('quiet-day')
  const get = (path: string) => swarm.call('GET', path).value
  const resources = {
    swarm: get('/swarm'),
    networks: [...(get('/networks') as readonly object[]), networkWithUsage],
    volumes: get('/volumes'),
    secrets: get('/secrets'),
    configs: get('/configs'),
  }
  const restored = restoreResources(recordState(readingOf(swarm), resources))
  assert.ok(readNetworkList(resources.networks).some(({ subnets }) => subnets[0]?.freeAddresses === 250))
  assert.deepEqual(readNetworkList(restored.networks), readNetworkList(resources.networks))
  assert.deepEqual(readVolumeList(restored.volumes), readVolumeList(resources.volumes))
  assert.deepEqual(readSecretList(restored.secrets), readSecretList(resources.secrets))
  assert.deepEqual(readSecretList(restored.configs), readSecretList(resources.configs))
  const settings = readSwarmSettings(resources.swarm)
  assert.ok(settings !== null)
  assert.deepEqual(readSwarmSettings(restored.swarm), { ...settings, tokens: { worker: '', manager: '' } })
  assert.deepEqual(restoreResources(recordState(readingOf(swarm))), {})
})

test('no secret is recorded', () => {
  const recorded = JSON.stringify(recordState(everySecretReading, everySecretResources))
  const original = JSON.stringify([everySecretReading, everySecretResources])
  for (const [where, secret] of Object.entries(SECRETS)) {
    assert.ok(original.includes(secret), `${where} is not in the readings`)
    assert.ok(!recorded.includes(secret), `${where}: ${secret}`)
  }
  assert.deepEqual(recorded.match(/sPlant\w+/g), null)
})

test('a sign replaces values that are not recorded', () => {
  const { specs, configs } = recordState(everySecretReading, everySecretResources)
  const [spec] = Object.values(specs)
  assert.deepEqual(
    [spec?.ContainerSpec?.Command, spec?.ContainerSpec?.Args, spec?.ContainerSpec?.Env],
    [[NOT_RECORDED], [NOT_RECORDED], [NOT_RECORDED]],
  )
  assert.deepEqual(spec?.ContainerSpec?.Healthcheck, { Test: [NOT_RECORDED], Interval: 5e9 })
  assert.equal((Object.values(configs ?? {})[0] as { Spec: { Data: string } }).Spec.Data, NOT_RECORDED)
})

test('a certificate is recorded completely, even if its letters spell a secret word', () => {
  const TrustRoot = '-----BEGIN CERTIFICATE-----\nMIIBajpasswordEy\nAuthKeypwd==\n-----END CERTIFICATE-----\n'
  assert.deepEqual(RECORDERS.swarm.record({ TLSInfo: { TrustRoot } }), { TLSInfo: { TrustRoot } })
})

const CONSTRAINTS: readonly (readonly [constraint: string, recorded: string])[] = [
  ['node.role==manager', 'node.role==manager'],
  ['node.labels.zone == a', 'node.labels.zone == a'],
  ['node.labels.api-token!=hunter2', `node.labels.api-token!=${MASK}`],
  ['engine.labels.password == hunter2', `engine.labels.password == ${MASK}`],
  ['node.labels.mirror==https://me:hunter2@example.com', `node.labels.mirror==https://me:${MASK}@example.com`],
]

test('a constraint is masked like the label that it compares', () => {
  for (const [constraint, recorded] of CONSTRAINTS) {
    const spec = RECORDERS.taskTemplate.record({ Placement: { Constraints: [constraint] } }) as ApiTaskSpec
    assert.deepEqual(spec.Placement?.Constraints, [recorded])
  }
})

test('tasks and their service share one recorded template', () => {
  const web = apiService({ name: 'web', replicas: 3 })
  const spec = web.Spec?.TaskTemplate ?? {}
  const tasks = [1, 2, 3].map(slot => ({
    ...apiTask({ service: 'web', slot, node: 'w1' }),
    Spec: structuredClone(spec),
  }))
  const state = recordState(completeReading({ services: [web], tasks }))
  assert.equal(Object.keys(state.specs).length, 1)
  const restored = restoreReading(state)
  assert.deepEqual(restored.tasks[2]?.Spec, state.specs[state.services[web.ID]?.Spec?.TaskTemplate ?? ''])
})

describe('specs that differ only in parts that are not recorded', () => {
  const swarm = simulatedSwarm({ managers: 1, workers: 2 })
  swarm.create(serviceSpec('api', { replicas: 2 }))
  swarm.pass(30_000)
  const reading = readingOf(swarm)
  const [service] = reading.services
  const serviceId = service?.ID ?? ''

  /** Returns a reading in which the previous spec of the service has a changed template. */
  const changedFrom = (change: (template: ApiTaskSpec) => object): ApiReading => {
    const TaskTemplate = { ...service?.Spec?.TaskTemplate, ...change(service?.Spec?.TaskTemplate ?? {}) }
    const PreviousSpec = { ...service?.Spec, TaskTemplate } as ApiServiceSpec
    return { ...reading, services: [{ ID: serviceId, ...service, PreviousSpec }] }
  }
  const withContainer = (more: object) =>
    changedFrom(({ ContainerSpec }) => ({ ContainerSpec: { ...ContainerSpec, ...more } }))
  const CHANGES: Readonly<Record<string, ApiReading>> = {
    environment: withContainer({ Env: ['PASSWORD=hunter2'] }),
    arguments: withContainer({ Args: ['--password', 'hunter2'] }),
    'resources new setting': changedFrom(({ Resources }) => ({ Resources: { ...Resources, NewSetting: 7_777_777 } })),
  }

  for (const [setting, changed] of Object.entries(CHANGES)) {
    test(`${setting}: the difference is recorded, without the values`, () => {
      const text = JSON.stringify(recordState(changed))
      assert.doesNotMatch(text, /hunter2|7777777/)
      const restored = restoreReading(JSON.parse(text))
      const { Spec, PreviousSpec } = restored.services[0] ?? {}
      const differing = diffSpecs(PreviousSpec, Spec).filter(({ before, after }) => before !== after)
      assert.deepEqual(
        differing.map(({ title, masked }) => [title, masked !== null]),
        [[setting, true]],
      )
      const operations = [{ kind: 'roll-back', serviceId, name: 'api' }] as const
      assert.equal(planOperations({ reading: restored, operations }).moves.length, 2)
      const scaled = [{ kind: 'scale', serviceId, name: 'api', replicas: 3 }] as const
      assert.equal(
        planOperations({ reading: restored, operations: scaled }).moves.length,
        1,
        'tasks have the current spec',
      )
    })
  }

  test('equal values have the same number, different values have different numbers', () => {
    const numbers: unknown[] = []
    let state = EMPTY_RECORDER_STATE
    for (const value of ['a', 'b', 'b', 'a']) {
      state = recordAtOnce(state, withContainer({ Env: [`PASSWORD=${value}`] })).state
      const { services, specs } = fullStateOf(state)
      const key = services[serviceId]?.PreviousSpec?.TaskTemplate ?? ''
      numbers.push(specs[key]?.LeftOut?.['ContainerSpec.Env'])
    }
    assert.deepEqual(numbers, [1, 2, 2, 1])
  })
})

test('unchanged parts stay the same objects in records and in restored readings', () => {
  const before = recordAtOnce(EMPTY_RECORDER_STATE, completeReading(troubledReading)).state
  const [first, ...others] = structuredClone(troubledReading.tasks ?? [])
  assert.ok(first !== undefined)
  const changed = { ...first, Status: { ...first.Status, State: 'failed' } }
  const { state, patch } = recordAtOnce(
    before,
    completeReading({ ...structuredClone(troubledReading), tasks: [changed, ...others] }),
  )
  assert.deepEqual(patch, {
    set: { tasks: { set: { [first.ID]: { set: { Status: { set: { State: { is: 'failed' } } } } } } } },
  })
  const [old, now] = [restoreReading(fullStateOf(before)), restoreReading(fullStateOf(state))]
  assert.equal(now.nodes[0], old.nodes[0])
  assert.equal(now.services[0], old.services[0])
  const same = now.tasks.filter((task, index) => task === old.tasks[index]).length
  assert.equal(same, old.tasks.length - 1)
})

test('the patch for a resource names it even if it has not changed', () => {
  const before = recordResource(EMPTY_RECORDER_STATE, 'networks', [{ Id: 'n1', Name: 'net', Labels: {} }]).state
  const { state, patch } = recordResource(before, 'networks', [{ Id: 'n1', Name: 'net', Labels: {} }])
  assert.deepEqual(patch, { set: { networks: {} } })
  assert.equal(state, before)
})

test('an ID can be any text, and objects without an ID are left out', () => {
  const nodes = [
    { ...apiNode({ name: 'a' }), ID: '__proto__' },
    { ...apiNode({ name: 'b' }), ID: 'constructor' },
    { ...apiNode({ name: 'c' }), ID: '' },
    { ...apiNode({ name: 'd' }), ID: 5 as never },
    null as never,
    { ...apiNode({ name: 'e' }), ID: 'constructor' },
  ]
  const state = recordState(completeReading({ nodes }))
  assert.deepEqual(Object.keys(state.nodes), ['__proto__', 'constructor'])
  assert.deepEqual(
    readSnapshot(restoreReading(JSON.parse(JSON.stringify(state)))).nodes.map(({ hostname }) => hostname),
    ['a', 'b'],
  )
})

test('patches in order reproduce the states of a running swarm', () => {
  for (const name of ['crash-loop', 'stuck-update', 'lost-leader']) {
    const swarm = createScenarioSwarm(name)
    const known = new Map<string, unknown>()
    let state = EMPTY_RECORDER_STATE
    for (let second = 0; second < 60; second += 1) {
      swarm.pass(1_000)
      const info = swarm.call('GET', '/info')
      if (swarm.call('GET', '/nodes').status !== 200) continue
      const reading = { ...readingOf(swarm), info: info.value as ApiReading['info'] }
      state = recordAndCheck(state, reuseObjects(reading, known))
    }
  }
})

/** Uses the same object for equal parts, as the engine client does. */
function reuseObjects(reading: ApiReading, known: Map<string, unknown>): ApiReading {
  const keep = <Item>(list: readonly Item[]) =>
    list.map(item => {
      const text = JSON.stringify(item)
      if (!known.has(text)) known.set(text, item)
      return known.get(text) as Item
    })
  return { ...reading, nodes: keep(reading.nodes), services: keep(reading.services), tasks: keep(reading.tasks) }
}

const anyReading = fc
  .record({
    info: fc.jsonValue({ maxDepth: 2 }),
    version: fc.jsonValue({ maxDepth: 1 }),
    nodes: fc.array(fc.tuple(fc.constantFrom(apiNode({ name: 'w1' }), apiManager('m1')), fc.jsonValue(), fc.nat()), {
      maxLength: 3,
    }),
    services: fc.array(
      fc.tuple(
        fc.constantFrom(apiService({ name: 'a' }), apiService({ name: 'b', previous: {} })),
        fc.jsonValue(),
        fc.nat(),
      ),
      { maxLength: 3 },
    ),
    tasks: fc.array(fc.tuple(fc.constantFrom(...(troubledReading.tasks ?? [])), fc.jsonValue(), fc.nat()), {
      maxLength: 4,
    }),
  })
  .map(({ info, version, nodes, services, tasks }) => {
    const strange = (list: readonly (readonly [unknown, unknown, number])[]) =>
      list.map(([base, value, number]) => replacePart(base, value, number))
    const reading = { info, version, nodes: strange(nodes), services: strange(services), tasks: strange(tasks) }
    // HTTP answers are JSON, which has no -0.
    return JSON.parse(JSON.stringify(reading)) as ApiReading
  })

test('patches in order reproduce the states, whatever an engine answers', async () => {
  await fc.assert(
    fc.property(fc.array(anyReading, { minLength: 1, maxLength: 4 }), readings => {
      readings.reduce(recordAndCheck, EMPTY_RECORDER_STATE)
    }),
    seeded(200),
  )
})

test('isRecordOf is true only for the result of record', async () => {
  const values = fc.tuple(fc.constantFrom(...RECORDED_BY), fc.jsonValue(), fc.nat(), fc.jsonValue(), fc.nat())
  await fc.assert(
    fc.property(values, ([[allowed, base], value, number, other, otherNumber]) => {
      const one = replacePart(base, value, number)
      const two = replacePart(base, other, otherNumber)
      const recorded = allowed.record(one)
      assert.equal(allowed.isRecordOf(recorded, one), true)
      const isSame = diffJson({ is: recorded }, { is: allowed.record(two) }) === null
      assert.equal(allowed.isRecordOf(recorded, two), isSame)
    }),
    seeded(1000),
  )
})

const RECORDED_BY = [
  [RECORDERS.node, everySecretReading.nodes[0]],
  [RECORDERS.service, everySecretReading.services[0]],
  [RECORDERS.serviceSpec, everySecretReading.services[0]?.Spec],
  [RECORDERS.taskTemplate, everySecretReading.services[0]?.Spec?.TaskTemplate],
  [RECORDERS.task, everySecretReading.tasks[0]],
  [RECORDERS.info, everySecretReading.info],
] as const

/** Records a reading as a change, and checks that the state is the same as without a previous state. */
function recordAndCheck(before: RecorderState, reading: ApiReading): RecorderState {
  const kept = JSON.stringify(fullStateOf(before))
  const { state, patch } = recordAtOnce(before, reading)
  const full = fullStateOf(state)
  const fromNothing = recordState(structuredClone(reading))
  assert.deepEqual(restored(full), restored(fromNothing))
  assert.deepEqual(new Set(Object.keys(full.specs)), listUsedTemplates(full))
  assert.deepEqual(applyPatch(JSON.parse(kept), JSON.parse(JSON.stringify(patch))), full)
  assert.equal(JSON.stringify(fullStateOf(before)), kept)
  return state
}

const listUsedTemplates = ({ services, tasks }: RecordedState): ReadonlySet<string> =>
  new Set(
    [
      ...Object.values(services).flatMap(({ Spec, PreviousSpec }) => [Spec?.TaskTemplate, PreviousSpec?.TaskTemplate]),
      ...Object.values(tasks).map(({ Spec }) => Spec),
    ].filter(key => key !== undefined),
  )

const fullStateOf = (state: RecorderState): RecordedState => runToEnd(toRecordedState(state))

const restored = (state: RecordedState): Record<string, unknown> => {
  const { nodes, services, tasks, info, version } = restoreReading(state)
  const byId = <T extends { ID: string }>(list: readonly T[]) => Object.fromEntries(list.map(one => [one.ID, one]))
  return withoutNumbers({ nodes: byId(nodes), services: byId(services), tasks: byId(tasks), info, version })
}

/** The numbers of unrecorded values depend on earlier readings. */
const withoutNumbers = (value: Record<string, unknown>): Record<string, unknown> =>
  JSON.parse(JSON.stringify(value, (name, part) => (name === 'LeftOut' ? Object.keys(part) : part)))

const recordAtOnce = (before: RecorderState, reading: ApiReading): RecordedChange =>
  runToEnd(recordReading(before, reading))
