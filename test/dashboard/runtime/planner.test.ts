import assert from 'node:assert/strict'
import { type TestContext, test } from 'node:test'
import { openEngines } from '../../../source/connections/engines.ts'
import { createPerform } from '../../../source/dashboard/runtime/perform.ts'
import { createPlanner, type ReadExistingIds } from '../../../source/dashboard/runtime/planner.ts'
import type { Event } from '../../../source/dashboard/runtime/program.ts'
import { NO_TERMINAL } from '../../../source/dashboard/runtime/terminal-port.ts'
import type { Operation } from '../../../source/operations/operation.ts'
import type { ApiReading } from '../../../source/swarm/api/info.ts'
import { HeldClock } from '../../helpers/held-clock.ts'
import { formatMoves, onNode, readingOf } from '../../helpers/planning-builders.ts'
import { atEnd } from '../../helpers/process/at-end.ts'
import { startFakeEngine } from '../../helpers/servers/fake-engine.ts'
import { serviceSpec, simulatedSwarm } from '../../helpers/simulated-swarm.ts'

test('a request is answered with a plan', async context => {
  const { plan, events, drain } = startPlanner(context)
  await plan(1, [drain('node5')])
  assert.deepEqual(events.map(formatEvent), ['1: api.1 moves node5 → node4'])
  await plan(2, [drain('node4')])
  assert.deepEqual(events.map(formatEvent).slice(1), ['2: '])
})

test('only the last of several requests is answered', async context => {
  const { plan, events, drain } = startPlanner(context)
  await Promise.all([1, 2, 3].map(number => plan(number, [drain('node5')])))
  assert.deepEqual(events.map(formatEvent), ['3: api.1 moves node5 → node4'])
})

test('a plan without a reading fails', async context => {
  const { plan, events } = startPlanner(context)
  await plan(1, [], 7)
  assert.deepEqual(events.map(formatEvent), ['1 failed: no data yet'])
})

test('a crash of the worker is reported, and the next request starts a new one', async context => {
  const { plan, events, drain } = startPlanner(context)
  await plan(1, [{ kind: 'unheard-of' } as unknown as Operation])
  assert.match(formatEvent(events[0]), /^1 failed: ./)
  await plan(2, [drain('node5')])
  assert.deepEqual(events.map(formatEvent).slice(1), ['2: api.1 moves node5 → node4'])
})

test('a request is answered after the worker has been idle for a minute', async context => {
  const { plan, events, drain, clock } = startPlanner(context)
  await plan(1, [drain('node5')])
  clock.advance(61_000)
  await plan(2, [drain('node5')])
  assert.equal(events.length, 2)
})

test('requests for the old hosts are not answered after the hosts have changed', async context => {
  const { plan, events, drain, reset } = startPlanner(context)
  const answered = plan(1, [drain('node5')])
  reset()
  await answered
  assert.deepEqual(events, [])
})

test('a planned rollback pauses if a secret of the previous spec no longer exists', async context => {
  const { plan, events, setReading, reading } = startPlanner(context)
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
    events.map(event => event.kind === 'plan-received' && event.plan.updates[0]?.state),
    ['rollback_paused', 'rollback_completed'],
  )
})

test('a replaced request stops waiting for the existing objects', async context => {
  const { plan, events, drain } = startPlanner(context)
  const reading = Promise.withResolvers<void>()
  const replaced = plan(1, [drain('node5')], 0, signal => {
    reading.resolve()
    return new Promise(resolve => signal.addEventListener('abort', () => resolve(null)))
  })
  await reading.promise
  await Promise.all([replaced, plan(2, [drain('node5')])])
  assert.deepEqual(events.map(formatEvent), ['2: api.1 moves node5 → node4'])
})

test('the plan of a service change lists the networks of an engine with API 1.52, and does not inspect them', async context => {
  const networks = JSON.stringify([{ Id: 'net1', Scope: 'swarm', Driver: 'overlay' }])
  const { endpoint, requests } = await startFakeEngine(context, {
    '/networks': (_request, response) => response.setHeader('Api-Version', '1.52').end(networks),
  })
  const engines = openEngines({ kind: 'engine', name: 'm1', endpoints: [endpoint], close: async () => {} })
  const perform = createPerform(engines, { ...NO_TERMINAL, quit: () => {} })
  atEnd(context, engines.close)
  atEnd(context, () => perform({ kind: 'quit' }, () => {}))
  await perform({ kind: 'read', requestId: 1, host: 0, scope: { kind: 'full' }, clusterOptions: {} }, () => {})
  for (const kind of ['roll-back', 'force-update', 'remove-service'] as const) {
    const before = requests.length
    const operations = [{ kind, name: 'api', serviceId: 'api' }] as const
    await perform({ kind: 'request-plan', requestId: 2, host: 0, operations }, () => {})
    assert.deepEqual(
      requests.slice(before).filter(request => request.includes('/networks')),
      kind === 'remove-service' ? [] : ['GET /networks?'],
      kind,
    )
  }
})

function startPlanner(context: TestContext) {
  const clock = new HeldClock(1_000_000)
  const events: Event[] = []
  const { setReading, plan, reset } = createPlanner(clock)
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
    events,
    reset,
    setReading,
    reading,
    drain: (name: string) => onNode(swarm, 'drain', name),
    plan: (requestId: number, operations: readonly Operation[], host = 0, readObjects?: ReadExistingIds) =>
      plan({ requestId, host, operations }, event => events.push(event), readObjects),
  }
}

function formatEvent(event: Event | undefined): string {
  if (event?.kind === 'plan-failed') return `${event.requestId} failed: ${event.text}`
  return event?.kind === 'plan-received'
    ? `${event.requestId}: ${formatMoves(event.plan).join(', ')}`
    : `${event?.kind}`
}
