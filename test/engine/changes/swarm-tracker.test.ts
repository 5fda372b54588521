import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import * as fc from 'fast-check'
import type { ApiReading } from '../../../source/swarm/api/info.ts'
import type { ApiServiceSpec } from '../../../source/swarm/api/service.ts'
import { seeded } from '../../helpers/properties.ts'
import { type SimulatedSwarm, serviceSpec, setHistoryLimit, simulatedSwarm } from '../../helpers/simulated-swarm.ts'
import { readInFull, SimulatedReader } from '../../helpers/simulator/simulated-reader.ts'

const IMAGES = {
  'good:1': {},
  'good:2': { stopMs: [500, 6000] as const },
  'slow:1': { pullMs: [4000, 12_000] as const },
  'crash:1': { exit: { chance: 0.8, afterMs: [100, 8000] as const, code: 1 } },
  'done:1': { exit: { chance: 1, afterMs: [3000, 12_000] as const, code: 0 } },
}

/** Reads a swarm in full once, and from then on only its changes. */
function track(
  specs: readonly ApiServiceSpec[],
  { intervalMs = 1000, hasEvents = true, historyLimit = 5, seed = 1 } = {},
) {
  const swarm = simulatedSwarm({ images: IMAGES, seed })
  setHistoryLimit(swarm, historyLimit)
  for (const spec of specs) swarm.create(spec)
  swarm.pass(60_000)
  const reader = new SimulatedReader(swarm, 'node1', { hasEvents })
  reader.read({ kind: 'full' })
  const readNext = (afterMs = intervalMs) => {
    swarm.pass(afterMs)
    return reader.read({ kind: 'changes', intervalMs }) ?? assert.fail('no reading')
  }
  /** The number of calls and of answered objects in some readings, by the list and the names of the filters. */
  const measure = (readings: number) => {
    const sent = Array.from({ length: readings }, () => readNext() && reader.sent).flat()
    const lists = sent.flatMap(query => (query.name === 'info' ? [] : query))
    const groups = Map.groupBy(lists, ({ name, filters = {} }) => [name, ...Object.keys(filters)].join(' '))
    return Object.fromEntries(
      Array.from(groups, ([key, all]) => [key, [all.length, all.reduce((sum, { count }) => sum + count, 0)]]),
    )
  }
  readNext()
  return { swarm, reader, readNext, measure }
}

const good = (name: string, options: Parameters<typeof serviceSpec>[1] = {}) =>
  serviceSpec(name, { image: 'good:1', replicas: 3, ...options })

function endTask(swarm: SimulatedSwarm, service: string, exitCode = 1): string {
  const taskId = swarm.tasks(service).find(({ Status }) => Status?.State === 'running')?.ID ?? ''
  swarm.simulator.inject({ kind: 'kill-container', taskId, exitCode })
  return taskId
}

const stateOf = ({ tasks }: ApiReading, id: string) => tasks.find(({ ID }) => ID === id)?.Status?.State

describe('ten readings of a still swarm', () => {
  const AT_REST = { 'nodes id': [5, 15], nodes: [5, 25], 'tasks desired-state': [10, 0], services: [1, 2] }

  for (const intervalMs of [200, 1000, 3000]) {
    test(`receive no task at an interval of ${intervalMs} ms`, () => {
      assert.deepEqual(track([good('api'), good('db')], { intervalMs }).measure(10), AT_REST)
    })
  }

  test('ask for the ends of tasks if the interval is as long as the restart delay', () => {
    const calls = track([good('api'), good('db')], { intervalMs: 5000 }).measure(10)
    assert.deepEqual(calls, { ...AT_REST, 'tasks id desired-state': [10, 0] })
  })

  test('read the running tasks that restart without a delay', () => {
    const calls = track([good('api'), good('db', { restart: { Delay: 0 } })]).measure(10)
    assert.deepEqual(calls, { ...AT_REST, 'tasks id': [10, 30] })
  })

  test('read all nodes and services if there are no events', () => {
    const calls = track([good('api'), good('db')], { hasEvents: false }).measure(10)
    assert.deepEqual(calls, { nodes: [10, 50], 'tasks desired-state': [10, 0], services: [10, 20] })
  })

  test('cost the same after a failure, and while a node is down', () => {
    const { swarm, measure } = track([good('api'), good('agent', { replicas: 'global' })])
    endTask(swarm, 'api')
    swarm.strike('node5', 'poweroff')
    measure(60)
    assert.deepEqual(measure(10), AT_REST)
  })

  test('keep their lists as the same objects', () => {
    const { readNext, measure } = track([good('api')])
    const before = readNext()
    measure(10)
    const after = readNext()
    for (const list of ['nodes', 'services', 'tasks'] as const) assert.equal(after[list], before[list])
  })
})

test('after a failure, only the tasks of its service are read', () => {
  const { swarm, measure } = track([good('api'), good('db')])
  endTask(swarm, 'api')
  assert.deepEqual(measure(1)['tasks service'], [1, 4])
})

test('a late reading finds a failure whose successor is already running', () => {
  const { swarm, readNext } = track([good('api')])
  const id = endTask(swarm, 'api')
  assert.equal(stateOf(readNext(8000), id), 'failed')
})

test('the next reading finds the end of a global task on a paused node, which gets no successor', () => {
  const { swarm, readNext, measure } = track([good('api'), good('agent', { replicas: 'global' })])
  swarm.changeNode(swarm.tasks('agent')[0]?.NodeID ?? '', { Availability: 'pause' })
  measure(5)
  const id = endTask(swarm, 'agent')
  assert.equal(stateOf(readNext(), id), 'failed')
})

test('services take turns if too many tasks need a check, and the reading has the age of the oldest', () => {
  const names = ['a', 'b', 'c']
  const { swarm, reader, readNext } = track(
    names.map(name => good(name, { replicas: 1000, restart: { Condition: 'none' } })),
  )
  readNext()
  readNext()
  assert.equal(reader.tasksAgeMs, 2000)
  const ids = names.map(name => endTask(swarm, name))
  const countFailed = (reading: ApiReading) => ids.filter(id => stateOf(reading, id) === 'failed').length
  assert.deepEqual([readNext(), readNext(), readNext()].map(countFailed), [1, 2, 3])
})

const NAMES = ['a', 'b', 'c']
const name = fc.constantFrom(...NAMES)
const image = fc.constantFrom(...Object.keys(IMAGES))
const node = fc.constantFrom('node3', 'node4', 'node5')

const specs = fc.record({
  mode: fc.constantFrom<ApiServiceSpec['Mode']>(
    { Replicated: { Replicas: 2 } },
    { Replicated: { Replicas: 3 } },
    { Global: {} },
    { ReplicatedJob: { MaxConcurrent: 2, TotalCompletions: 4 } },
  ),
  // The default policy is frequent, because its running tasks usually get no check.
  restart: fc.oneof(
    fc.constant(undefined),
    fc.record({
      Condition: fc.constantFrom('any', 'any', 'on-failure', 'none'),
      Delay: fc.constantFrom(0, 0.5e9, 2e9, 5e9),
      MaxAttempts: fc.constantFrom(0, 0, 1),
    }),
  ),
  update: fc.record({
    Order: fc.constantFrom('stop-first', 'start-first'),
    Parallelism: fc.constant(1),
    Delay: fc.constantFrom(0, 5e9),
  }),
})

const steps = fc.oneof(
  { weight: 3, arbitrary: fc.record({ kind: fc.constant('end'), name, exitCode: fc.nat(1) }) },
  { weight: 2, arbitrary: fc.record({ kind: fc.constant('update'), name, image }) },
  fc.record({ kind: fc.constant('scale'), name, replicas: fc.nat(4) }),
  fc.record({ kind: fc.constant('recreate'), name }),
  fc.record({ kind: fc.constant('node'), node, Availability: fc.constantFrom('drain', 'pause', 'active') }),
  fc.record({ kind: fc.constant('strike'), node, action: fc.constantFrom('poweroff', 'stop', 'start') }),
)

function apply(swarm: SimulatedSwarm, step: typeof steps extends fc.Arbitrary<infer Step> ? Step : never) {
  switch (step.kind) {
    case 'end':
      return endTask(swarm, step.name, step.exitCode)
    case 'update':
      return swarm.changeService(step.name, spec => ({
        ...spec,
        TaskTemplate: { ...spec.TaskTemplate, ContainerSpec: { Image: step.image } },
      }))
    case 'scale':
      return swarm.changeService(step.name, spec => ({ ...spec, Mode: { Replicated: { Replicas: step.replicas } } }))
    case 'recreate':
      swarm.call('DELETE', `/services/${step.name}`)
      return swarm.create(good(step.name))
    case 'node':
      return swarm.changeNode(step.node, { Availability: step.Availability })
    case 'strike':
      return swarm.simulator.inject({ kind: 'machine', machine: step.node, action: step.action })
  }
}

const listFacts = ({ nodes, services, tasks }: ApiReading) =>
  new Set([
    ...[...nodes, ...services].map(object => JSON.stringify(object)),
    ...tasks.map(({ ID, NodeID, Status, DesiredState }) => `${ID} ${NodeID} ${Status?.State} ${DesiredState}`),
  ])

test('without any full reading, no difference from the engine lasts for two readings', async () => {
  const options = fc.record({
    seed: fc.nat(1000),
    intervalMs: fc.constantFrom(500, 1000, 1000, 5000),
    historyLimit: fc.constantFrom(-1, 0, 1, 2, 5),
    hasEvents: fc.constantFrom(true, true, false),
    paused: fc.constantFrom([], ['node4'], ['node1', 'node2', 'node3', 'node4']),
  })
  await fc.assert(
    fc.property(
      options,
      fc.tuple(specs, specs, specs),
      fc.array(steps, { minLength: 4, maxLength: 8 }),
      (options, specs, steps) => {
        const services = specs.map(({ mode, restart, update }, index) => ({
          ...good(NAMES[index] ?? '', { restart, ...(mode?.ReplicatedJob === undefined && { update }) }),
          Mode: mode,
        }))
        const { swarm, readNext } = track(services, options)
        for (const node of options.paused) swarm.changeNode(node, { Availability: 'pause' })
        let wrongBefore = new Set<string>()
        for (const step of steps) {
          apply(swarm, step)
          for (let count = 0; count < 15; count += 1) {
            const tracked = listFacts(readNext())
            const wrong = tracked.symmetricDifference(listFacts(readInFull(swarm) ?? assert.fail('no leader')))
            assert.deepEqual([...wrong.intersection(wrongBefore)], [], `reading ${count} after ${JSON.stringify(step)}`)
            wrongBefore = wrong
          }
        }
      },
    ),
    { ...seeded(30), endOnFailure: true },
  )
})
