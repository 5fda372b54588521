import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { ApiEvent } from '../../../source/swarm/api/info.ts'
import {
  driveSwarm,
  EPOCH_MS,
  type SimulatedSwarm,
  serviceSpec,
  simulatedSwarm,
} from '../../helpers/simulated-swarm.ts'

test('each filter selects events by its own field, and unknown filters are ignored', () => {
  const swarm = simulatedSwarm()
  swarm.create(serviceSpec('web'))
  swarm.create(serviceSpec('worker'))
  swarm.call('POST', '/networks/create', { Name: 'web-net', Driver: 'overlay' })
  const cases: readonly (readonly [filters: object, found: readonly string[]])[] = [
    [{ type: ['service'] }, ['service create web', 'service create worker']],
    [{ type: ['service'], service: ['web'] }, ['service create web']],
    [{ service: ['web'], event: ['create'] }, ['service create web', 'network create web-net']],
    [{ network: ['web-net'], scope: ['swarm'] }, ['network create web-net', 'network update web-net']],
    [{ type: ['service'], label: ['name=worker'] }, ['service create worker']],
    [{ type: ['service'], nosuch: ['x'], event: ['remove'] }, []],
  ]
  for (const [filters, found] of cases) {
    assert.deepEqual(replay(swarm, `since=1&until=${now(swarm)}&filters=${JSON.stringify(filters)}`), found)
  }
})

test('without `since` and `until` no past events are sent, with either of them those that the engine has kept', () => {
  const swarm = simulatedSwarm()
  swarm.create(serviceSpec('early'))
  swarm.pass(10_000)
  swarm.create(serviceSpec('late'))
  const between = now(swarm) - 5
  const services = 'filters={"type":["service"]}'
  assert.deepEqual(replay(swarm, services), [])
  assert.deepEqual(replay(swarm, `since=${between}&${services}`), ['service create late'])
  assert.deepEqual(replay(swarm, `until=${between}&${services}`), ['service create early'])
  assert.deepEqual(replay(swarm, `since=1.5&until=${now(swarm)}.5&${services}`), [
    'service create early',
    'service create late',
  ])
})

test('invalid times and an end before the beginning are refused', () => {
  const { call } = simulatedSwarm()
  assert.deepEqual(
    [call('GET', '/events?since=x').value, call('GET', '/events?since=20&until=10').value],
    [
      { message: 'strconv.ParseInt: parsing "x": invalid syntax' },
      { message: '`since` time (20) cannot be after `until` time (10)' },
    ],
  )
})

test('a new swarm sends its first event when its first node is ready, then that of the ingress network', () => {
  const swarm = simulatedSwarm({ managers: 0, workers: 0, strangers: 1 })
  const listen = swarm.listen('/events')
  const init = swarm.begin('POST', '/swarm/init', { ListenAddr: '0.0.0.0:2377' })
  swarm.pass(2_000)
  assert.equal(init()?.status, 200)
  assert.deepEqual(
    listen().events.map(({ Type, Action, Actor }) => [Type, Action, Actor?.Attributes]),
    [
      ['node', 'update', { name: 'node1', 'state.new': 'ready', 'state.old': 'unknown' }],
      ['network', 'create', { name: 'ingress', type: 'overlay' }],
    ],
  )
})

test('a new service with ports has two events, one without ports has one', () => {
  const swarm = simulatedSwarm()
  const listen = swarm.listen('/events?filters={"type":["service"]}')
  swarm.create(serviceSpec('plain'))
  swarm.create(serviceSpec('open', { ports: [8080] }))
  swarm.changeService('plain', spec => ({ ...spec, Labels: { a: 'b' } }))
  swarm.call('DELETE', '/services/open')
  const events = listen().events.map(({ Action, Actor }) => `${Action} ${Actor?.Attributes?.name}`)
  assert.deepEqual(events, ['create plain', 'create open', 'update open', 'update plain', 'remove open'])
})

function now(swarm: SimulatedSwarm): number {
  return Math.ceil((EPOCH_MS + swarm.simulator.world.now) / 1_000)
}

function replay(swarm: SimulatedSwarm, query: string): readonly string[] {
  return swarm
    .listen(`/events?${query}`)()
    .events.map(({ Type, Action, Actor }) => `${Type} ${Action} ${Actor?.Attributes?.name}`)
}

test('every manager sends the events of a write, no matter which manager received the call', () => {
  const swarm = simulatedSwarm()
  swarm.create(serviceSpec('web'))
  for (const machine of ['node1', 'node2', 'node3'])
    assert.deepEqual(readKeptEvents(swarm, machine), ['service create'])
  assert.deepEqual(readKeptEvents(swarm, 'node4'), [])
})

test('a manager that was cut off sends the missed events later, with their original times', () => {
  const { simulator } = simulatedSwarm()
  const [node1, node3] = [driveSwarm(simulator, 'node1'), driveSwarm(simulator, 'node3')]
  const listen = node3.listen(`/events?filters=${encodeURIComponent('{"type":["service"]}')}`)
  node3.strike('node3', 'cut')
  node3.pass(1_000)
  node1.create(serviceSpec('web'))
  node3.pass(5_000)
  assert.deepEqual(listen().events, [])

  node3.strike('node3', 'heal')
  node3.pass(2_000)
  assert.deepEqual(
    listen().events.map(({ Action, timeNano = 0 }) => [Action, timeNano / 1e6 - EPOCH_MS]),
    [['create', 1_000]],
  )
})

test('without a majority nothing is written, so there are no events', () => {
  const swarm = simulatedSwarm()
  swarm.strike('node2', 'kill')
  swarm.strike('node3', 'kill')
  const pending = swarm.begin('POST', '/services/create', serviceSpec('web'))
  swarm.pass(60_000)
  assert.equal(pending()?.status, 500)
  assert.deepEqual(readKeptEvents(swarm, 'node1'), [])
})

for (const count of [255, 256, 257, 511, 512, 513]) {
  test(`a manager replays the last 256 events at most, also those that it missed: ${count} events`, () => {
    const swarm = simulatedSwarm()
    const names = Array.from({ length: count }, (_, index) => `config${index}`)
    const path = `/events?since=1&filters=${encodeURIComponent('{"type":["config"]}')}`
    const missed = swarm.listen(path, 'node3')
    swarm.strike('node3', 'cut')
    for (const Name of names) swarm.call('POST', '/configs/create', { Name, Data: 'eA==' })
    const replayed = swarm.listen(path, 'node1')
    swarm.strike('node3', 'heal')
    swarm.pass(2_000)
    for (const read of [replayed, missed]) {
      assert.deepEqual(
        read().events.map(({ Actor }) => Actor?.Attributes?.name),
        names.slice(-256),
      )
    }
  })
}

/** The swarm events that a machine's engine has kept, as type and action. */
function readKeptEvents(swarm: SimulatedSwarm, machine: string): readonly string[] {
  const now = (EPOCH_MS + swarm.simulator.world.now) / 1_000
  const { body } = swarm.call('GET', `/events?since=1&until=${now}`, undefined, machine)
  const events = body.split('\n').flatMap(line => (line === '' ? [] : [JSON.parse(line) as ApiEvent]))
  return events.filter(({ scope }) => scope === 'swarm').map(({ Type, Action }) => `${Type} ${Action}`)
}
