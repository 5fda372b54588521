import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import * as fc from 'fast-check'
import { explainPlan } from '../../source/operations/plan/explain-plan.ts'
import { planOperations } from '../../source/planning/plan-operations.ts'
import type { ApiReading } from '../../source/swarm/api/info.ts'
import type { ApiServiceSpec } from '../../source/swarm/api/service.ts'
import { forceUpdate, formatMoves, onNode, readingOf } from '../helpers/planning-builders.ts'
import { seeded } from '../helpers/properties.ts'
import { serviceSpec, simulatedSwarm } from '../helpers/simulated-swarm.ts'

const ODD_VALUES: readonly unknown[] = [
  null,
  '',
  'constructor',
  '__proto__',
  -1,
  0,
  1e308,
  0.5,
  true,
  [],
  {},
  [null],
  'x'.repeat(300),
  '\u001b[31m',
]

test('a reading without a manager gives an estimate, and no refusal', () => {
  const nothing: ApiReading = { info: {}, version: {}, nodes: [], services: [], tasks: [] }
  const plan = planOperations({ reading: nothing, operations: [{ kind: 'drain', nodeId: 'gone', name: 'gone' }] })
  assert.deepEqual(
    explainPlan(plan).map(({ text }) => text),
    ['This is only an estimate: the latest data shows no reachable manager'],
  )
})

test('a reading with missing or invalid fields still gives a plan', async () => {
  const swarm = simulatedSwarm({ managers: 1, workers: 2 })
  swarm.create(serviceSpec('api', { replicas: 3, memoryBytes: 1e9, constraints: ['node.role==worker'] }))
  swarm.create(serviceSpec('agent', { replicas: 'global', ports: [80] }))
  swarm.pass(60_000)
  const reading = readingOf(swarm)
  const operations = [onNode(swarm, 'drain', 'node2'), forceUpdate(swarm, 'api')]
  const damage = fc.array(fc.tuple(fc.nat(), fc.constantFrom(...ODD_VALUES)), { minLength: 1, maxLength: 12 })
  await fc.assert(
    fc.property(damage, damages => {
      const odd = structuredClone(reading)
      const fields = [...fieldsIn(odd)]
      for (const [choice, value] of damages) {
        const { holder, key } = fields[choice % fields.length] ?? assert.fail('nothing to damage')
        if (value === '') delete holder[key]
        else holder[key] = value
      }
      const plan = planOperations({ reading: odd, operations, limits: { steps: 5_000 } })
      assert.ok(plan.end.kind === 'converged' || plan.end.kind === 'limit')
    }),
    seeded(12),
  )
})

test('tasks of removed services and on unknown nodes do not change the plan', () => {
  const swarm = simulatedSwarm({ managers: 1, workers: 2 })
  swarm.create(serviceSpec('api', { replicas: 3 }))
  swarm.pass(60_000)
  const { tasks, ...reading } = readingOf(swarm)
  const stray = tasks.map(task => ({ ...task, ID: `${task.ID}x`, ServiceID: 'gone', NodeID: 'nowhere' }))
  const operations = [onNode(swarm, 'drain', 'node2')]
  const [plain, other] = [tasks, [...tasks, ...stray]].map(all =>
    planOperations({ reading: { ...reading, tasks: all }, operations }),
  )
  assert.deepEqual(plain && formatMoves(plain), other && formatMoves(other))
})

test('an unknown field in a spec does not replace any task', () => {
  const swarm = simulatedSwarm({ managers: 1, workers: 2 })
  swarm.create(serviceSpec('api', { replicas: 3 }))
  swarm.pass(60_000)
  const reading = JSON.parse(
    JSON.stringify(readingOf(swarm)).replaceAll('"ForceUpdate":0', '"ForceUpdate":0,"Novelty":{"A":1}'),
  )
  const serviceId = reading.services[0].ID
  const plan = planOperations({ reading, operations: [{ kind: 'scale', serviceId, name: 'api', replicas: 4 }] })
  assert.deepEqual(
    plan.moves.map(({ task, change }) => `${task} ${change}`),
    ['api.4 starts'],
  )
})

describe('a rollback that changes only', () => {
  const swarm = simulatedSwarm({ managers: 1, workers: 2 })
  swarm.create(serviceSpec('api', { replicas: 3 }))
  swarm.pass(60_000)
  const reading = readingOf(swarm)
  const serviceId = reading.services[0]?.ID ?? ''

  /** Returns the effects of a rollback to this spec. */
  const rollBackTo = (change: (spec: ApiServiceSpec) => object) => {
    const services = reading.services.map(service => ({ ...service, PreviousSpec: change(service.Spec ?? {}) }))
    const roll = { kind: 'roll-back', serviceId, name: 'api' } as const
    const plan = planOperations({ reading: { ...reading, services } as ApiReading, operations: [roll] })
    return plan.moves.map(({ task, change }) => `${task} ${change}`)
  }
  const ALL = ['api.1 moves', 'api.2 moves', 'api.3 moves']

  test('an unknown field of the task template replaces all tasks', () => {
    const resources = (spec: ApiServiceSpec) => spec.TaskTemplate?.Resources
    const withTemplate = (more: (spec: ApiServiceSpec) => object) => (spec: ApiServiceSpec) => ({
      ...spec,
      TaskTemplate: { ...spec.TaskTemplate, ...more(spec) },
    })
    assert.deepEqual(rollBackTo(withTemplate(spec => ({ Resources: { ...resources(spec), SwapBytes: 5e8 } }))), ALL)
    assert.deepEqual(rollBackTo(withTemplate(() => ({ Novelty: { A: 1 } }))), ALL)
    assert.deepEqual(
      rollBackTo(withTemplate(() => ({ Resources: undefined }))),
      ALL,
      'an empty object is not the same as a missing one',
    )
  })

  test('a field of the service keeps its tasks', () => {
    const changes = [{ Labels: { a: 'b' } }, { Novelty: 1 }, { UpdateConfig: { Parallelism: 2, Novelty: 1 } }]
    for (const change of changes)
      assert.deepEqual(
        rollBackTo(spec => ({ ...spec, ...change })),
        [],
      )
  })
})

type Holder = Record<string, unknown>

function* fieldsIn(value: unknown): Generator<{ readonly holder: Holder; readonly key: string }> {
  if (typeof value !== 'object' || value === null) return
  const holder = value as Holder
  for (const key of Object.keys(holder)) {
    // The engine's client already ensures that lists contain objects with IDs.
    const isValid = ['info', 'version', 'nodes', 'services', 'tasks'].includes(key) || /^\d+$/.test(key)
    if (!isValid) yield { holder, key }
    yield* fieldsIn(holder[key])
  }
}
