import assert from 'node:assert/strict'
import { type TestContext, test } from 'node:test'
import type { Operation } from '../../source/operations/operation.ts'
import { createWorkerPool, type ReadExistingIds } from '../../source/planning/worker-pool.ts'
import type { ApiReading } from '../../source/swarm/api/info.ts'
import { HeldClock } from '../helpers/held-clock.ts'
import { formatMoves, onNode, readingOf } from '../helpers/planning-builders.ts'
import { atEnd } from '../helpers/process/at-end.ts'
import { serviceSpec, simulatedSwarm } from '../helpers/simulated-swarm.ts'

test('a request is answered with a plan', async context => {
  const { plan, answers, drain } = startPool(context)
  await plan(1, [drain('node5')])
  assert.deepEqual(answers.map(formatAnswer), ['1: api.1 moves node5 → node4'])
  await plan(2, [drain('node4')])
  assert.deepEqual(answers.map(formatAnswer).slice(1), ['2: '])
})

test('only the last of several requests is answered', async context => {
  const { plan, answers, drain } = startPool(context)
  await Promise.all([1, 2, 3].map(number => plan(number, [drain('node5')])))
  assert.deepEqual(answers.map(formatAnswer), ['3: api.1 moves node5 → node4'])
})

test('a plan without a reading fails', async context => {
  const { plan, answers } = startPool(context)
  await plan(1, [], 7)
  assert.deepEqual(answers.map(formatAnswer), ['1 failed: no data yet'])
})

test('a crash of the worker is reported, and the next request starts a new one', async context => {
  const { plan, answers, drain } = startPool(context)
  await plan(1, [{ kind: 'unheard-of' } as unknown as Operation])
  assert.match(formatAnswer(answers[0]), /^1 failed: ./)
  await plan(2, [drain('node5')])
  assert.deepEqual(answers.map(formatAnswer).slice(1), ['2: api.1 moves node5 → node4'])
})

test('a request is answered after the worker has been idle for a minute', async context => {
  const { plan, answers, drain, clock } = startPool(context)
  await plan(1, [drain('node5')])
  clock.advance(61_000)
  await plan(2, [drain('node5')])
  assert.equal(answers.length, 2)
})

test('requests for the old hosts are not answered after the hosts have changed', async context => {
  const { plan, answers, drain, reset } = startPool(context)
  const answered = plan(1, [drain('node5')])
  reset()
  await answered
  assert.deepEqual(answers, [])
})

test('a planned rollback pauses if a secret of the previous spec no longer exists', async context => {
  const { plan, answers, setReading, reading } = startPool(context)
  const [service] = reading.services
  const { TaskTemplate } = service?.Spec ?? {}
  const Secrets = [{ SecretID: 'a'.repeat(25), SecretName: 'key', File: { Name: 'key' } }]
  const previousTemplate = { ...TaskTemplate, ContainerSpec: { ...TaskTemplate?.ContainerSpec, Secrets } }
  const PreviousSpec = { ...service?.Spec, TaskTemplate: previousTemplate }
  setReading(1, { ...reading, services: [{ ...service, ID: service?.ID ?? '', PreviousSpec }] })
  const rollback = { kind: 'roll-back', name: 'api', serviceId: service?.ID ?? '' } as const
  await plan(1, [rollback], 1, async () => ({ networks: null, secrets: [], configs: [] }))
  await plan(2, [rollback], 1)
  assert.deepEqual(
    answers.map(({ answer }) => answer.updates[0]?.state),
    ['rollback_paused', 'rollback_completed'],
  )
})

test('a replaced request stops waiting for the existing objects', async context => {
  const { plan, answers, drain } = startPool(context)
  const reading = Promise.withResolvers<void>()
  const replaced = plan(1, [drain('node5')], 0, signal => {
    reading.resolve()
    return new Promise(resolve => signal.addEventListener('abort', () => resolve(null)))
  })
  await reading.promise
  await Promise.all([replaced, plan(2, [drain('node5')])])
  assert.deepEqual(answers.map(formatAnswer), ['2: api.1 moves node5 → node4'])
})

for (const way of ['cancelled', 'replaced'])
  test(`a long plan that is ${way} ends its worker`, async () => {
    const clock = new HeldClock(1_000_000)
    const [workers, planning] = [[], Promise.withResolvers()]
    const pool = createWorkerPool(clock, () => {
      const worker = { isEnded: false, on() {}, ref() {}, unref() {} }
      workers.push(worker)
      return Object.assign(worker, {
        postMessage: ({ kind }) => kind === 'request-plan' && planning.resolve(),
        terminate: () => Object.assign(worker, { isEnded: true }),
      })
    })
    pool.setReading(0, readingOf(simulatedSwarm()))
    const answer = pool.plan({ host: 0, operations: [] })
    await planning.promise
    clock.advance(30_000)
    assert.equal(workers[0].isEnded, false)
    if (way === 'cancelled') pool.cancelPlan()
    else pool.plan({ host: 0, operations: [] })
    assert.equal(await answer, null)
    clock.advance(1000)
    assert.deepEqual(
      workers.map(({ isEnded }) => isEnded),
      way === 'cancelled' ? [true] : [true, false],
    )
  })

function startPool(context: TestContext) {
  const clock = new HeldClock(1_000_000)
  const answers = []
  const { setReading, plan, reset } = createWorkerPool(clock)
  atEnd(context, reset)
  const swarm = simulatedSwarm({ managers: 1, workers: 4 })
  for (const name of ['node1', 'node2', 'node3', 'node4']) swarm.changeNode(name, { Availability: 'pause' })
  swarm.create(serviceSpec('api', { replicas: 1 }))
  swarm.pass(60_000)
  swarm.changeNode('node4', { Availability: 'active' })
  const reading: ApiReading = readingOf(swarm)
  setReading(0, reading)
  return {
    clock,
    answers,
    reset,
    setReading,
    reading,
    drain: (name: string) => onNode(swarm, 'drain', name),
    plan: async (number: number, operations: readonly Operation[], host = 0, readObjects?: ReadExistingIds) => {
      const answer = await plan({ host, operations }, readObjects)
      if (answer !== null) answers.push({ number, answer })
    },
  }
}

const formatAnswer = ({ number, answer }) =>
  typeof answer === 'string' ? `${number} failed: ${answer}` : `${number}: ${formatMoves(answer).join(', ')}`
