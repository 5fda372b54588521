import assert from 'node:assert/strict'
import { randomBytes } from 'node:crypto'
import { once } from 'node:events'
import { request } from 'node:http'
import { connect } from 'node:net'
import { describe, test } from 'node:test'
import * as fc from 'fast-check'
import type { InjectedFault } from '../../../source/simulator/machines.ts'
import type { Simulator } from '../../../source/simulator/simulator.ts'
import type { Reply } from '../../../source/simulator/state/call.ts'
import { needsLinux } from '../../helpers/process/needs-linux.ts'
import { seeded } from '../../helpers/properties.ts'
import { callSocket, servedWorld, writeRaw } from '../../helpers/servers/served-world.ts'
import { serviceSpec, simulatedSwarm } from '../../helpers/simulated-swarm.ts'

const MIB = 1024 * 1024

test('invalid HTTP is refused, and the next request is answered', async context => {
  const { pathOf } = await servedWorld(context)
  const nonsense = [
    '\r\n\r\n',
    'GET\r\n\r\n',
    'GET / HTTP/1.1\r\n\r\n',
    'GET / HTTP/9.9\r\nHost: x\r\n\r\n',
    '\u0016\u0003\u0001',
  ]
  for (const bytes of [...nonsense.slice(1), randomBytes(4096)]) {
    assert.match(await writeRaw(pathOf('node1'), bytes), /^HTTP\/1\.1 400 /)
  }
  const endless = `GET /?${'x'.repeat(MIB)} HTTP/1.1\r\nHost: x\r\n\r\n`
  assert.match(await writeRaw(pathOf('node1'), endless), /^HTTP\/1\.1 431 /)
  assert.equal((await callSocket(pathOf('node1'), 'GET', '/_ping')).body, 'OK')
})

test('a body that is too large is refused in JSON and closes the connection, even without Content-Length', async context => {
  const { pathOf, control } = await servedWorld(context)
  const head = 'POST /services/create HTTP/1.1\r\nHost: x\r\nContent-Type: application/json\r\n'
  const withLength = `${head}Content-Length: ${100 * MIB}\r\n\r\n{`
  const chunked = `${head}Transfer-Encoding: chunked\r\n\r\n${(5 * MIB).toString(16)}\r\n${'x'.repeat(4 * MIB + 1)}`
  for (const path of [pathOf('node1'), control]) {
    for (const bytes of [withLength, chunked]) {
      const answer = await writeRaw(path, bytes)
      assert.match(
        answer,
        /^HTTP\/1\.1 413 [\s\S]*Connection: close[\s\S]*\{"message":"http: request body too large"\}\n/i,
      )
    }
  }
})

test('an incomplete request of a client that disconnects has no effect', async context => {
  const swarm = simulatedSwarm()
  const { pathOf } = await servedWorld(context, swarm.simulator)
  const socket = connect(pathOf('node1'))
  await once(socket, 'connect')
  const body = JSON.stringify(serviceSpec('web'))
  const head = `POST /services/create HTTP/1.1\r\nHost: x\r\nContent-Type: application/json\r\nContent-Length: ${body.length}\r\n\r\n`
  await new Promise(resolve => socket.write(head + body.slice(0, -1), resolve))
  socket.destroy()
  assert.equal((await callSocket(pathOf('node1'), 'GET', '/services')).body, '[]\n')
})

test('the connection of a client that does not read its stream is closed', async context => {
  const { simulator } = simulatedSwarm()
  const { pathOf } = await servedWorld(context, simulator)
  const socket = connect(pathOf('node1'))
  await once(socket, 'connect')
  socket.pause().write('GET /events HTTP/1.1\r\nHost: x\r\n\r\n')
  while (Object.keys(simulator.world.eventStreams).length === 0) await callSocket(pathOf('node1'), 'GET', '/_ping')
  const [stream = ''] = Object.keys(simulator.world.eventStreams)
  for (let count = 0; count < 8; count += 1) {
    simulator.world.deliveries.push({ stream, text: 'x'.repeat(MIB), isLast: false })
  }
  while (Object.keys(simulator.world.eventStreams).length > 0) await callSocket(pathOf('node1'), 'GET', '/_ping')
  socket.destroy()
})

const withLongQueue = needsLinux('a queue for more than 128 new connections')

test('hundreds of simultaneous clients all get an answer', withLongQueue, async context => {
  const { pathOf } = await servedWorld(context)
  const answers = await Promise.all(Array.from({ length: 400 }, () => callSocket(pathOf('node1'), 'GET', '/nodes')))
  assert.deepEqual(new Set(answers.map(({ status }) => status)), new Set([200]))
})

test('no request makes the simulator fail, and refused requests change nothing', async context => {
  const { simulator } = simulatedSwarm()
  const { pathOf } = await servedWorld(context, simulator, 1000)
  const stored = () => {
    const swarms = Object.values(simulator.world.swarms)
    return JSON.stringify(
      swarms.map(({ cluster, services, networks, secrets, configs }) => {
        return [cluster.spec, services, networks, secrets, configs]
      }),
    )
  }
  await fc.assert(
    fc.property(REQUEST, async ({ method, path, query, body }) => {
      const before = stored()
      const answer = await callSocket(pathOf('node1'), method, `${path}?${query}`, body)
      assert.doesNotMatch(answer.body, /the simulator failed/)
      if (answer.status >= 400) assert.equal(stored(), before)
    }),
    seeded(150),
  )
  assert.equal((await callSocket(pathOf('node1'), 'GET', '/nodes')).status, 200)
})

/** Without endless streams, and without leaving the swarm, after which the other requests would not reach one. */
const PATHS = [
  '/info',
  '/version',
  '/containers/json',
  '/containers/x/logs',
  '/images/json',
  '/networks',
  '/networks/create',
  '/networks/ingress',
  '/swarm',
  '/swarm/init',
  '/swarm/join',
  '/swarm/unlock',
  '/swarm/update',
  '/nodes',
  '/nodes/node5',
  '/nodes/node5/update',
  '/services',
  '/services/create',
  '/services/web',
  '/services/web/update',
  '/services/web/logs',
  '/tasks',
  '/secrets',
  '/secrets/create',
  '/configs/create',
  '/configs/x/update',
]

/** Field names of specs, which the test combines at random. */
const KEYS =
  'Name Labels Spec TaskTemplate ContainerSpec Image Env Mounts Type Source Target Resources Limits Reservations NanoCPUs ' +
  'MemoryBytes RestartPolicy Condition Delay MaxAttempts Window Placement Constraints Preferences Spread SpreadDescriptor ' +
  'MaxReplicas Platforms Networks Aliases Mode Replicated Replicas Global ReplicatedJob UpdateConfig RollbackConfig ' +
  'Parallelism FailureAction Monitor MaxFailureRatio Order EndpointSpec Ports PublishedPort TargetPort PublishMode ' +
  'Protocol Availability Role Data Driver Options IPAM Config Subnet Gateway Attachable Ingress Internal ListenAddr ' +
  'AdvertiseAddr RemoteAddrs JoinToken ForceNewCluster UnlockKey Orchestration TaskHistoryRetentionLimit Raft ' +
  'EncryptionConfig AutoLockManagers CAConfig Healthcheck Test Interval Secrets Configs SecretName File UID __proto__'

const { value: VALUE } = fc.letrec<{ value: unknown }>(tie => ({
  value: fc.oneof(
    { maxDepth: 5, withCrossShrink: true },
    fc.constantFrom(null, true, 0, 1, -1, 1.5, 2 ** 53, '', 'x', 'any', 'web', 'node5', 'redis:8', 'node.role==worker'),
    fc.dictionary(fc.constantFrom(...KEYS.split(' ')), tie('value'), { maxKeys: 4 }),
    fc.array(tie('value'), { maxLength: 3 }),
  ),
}))

const REQUEST = fc.record({
  method: fc.constantFrom('GET', 'POST', 'POST', 'POST', 'DELETE', 'PUT', 'HEAD'),
  path: fc.oneof(
    fc.constantFrom(...PATHS),
    fc.constantFrom(...PATHS).map(path => `/v1.44${path}`),
    fc.webPath().map(path => `/${path}`),
  ),
  query: fc.oneof(
    fc.webQueryParameters(),
    fc.json().map(json => `filters=${encodeURIComponent(json)}`),
    fc.constantFrom(
      'version=0',
      'version=-1',
      'version=1e9',
      'stdout=1&tail=-1&since=x',
      'rollback=previous&version=5',
    ),
  ),
  body: fc.oneof(
    VALUE.map(value => JSON.stringify(value) ?? ''),
    fc.json(),
    fc.string(),
  ),
})

/** A simulator that answers `/odd` with `reply` and records the injected faults. */
function simulatorWithReply(reply: Reply): Simulator & { readonly faults: readonly InjectedFault[] } {
  const { simulator } = simulatedSwarm()
  const faults: InjectedFault[] = []
  return {
    ...simulator,
    handle: asked => (asked.path === '/odd' ? reply : simulator.handle(asked)),
    inject: fault => {
      faults.push(fault)
      return simulator.inject(fault)
    },
    faults,
  }
}

describe('a pending call', () => {
  test('is answered by the delivery with its ID, with status and headers', async context => {
    const simulator = simulatorWithReply({ kind: 'pending', stream: 'call-1' })
    const { pathOf } = await servedWorld(context, simulator)
    const answer = callSocket(pathOf('node1'), 'GET', '/odd')
    const head = { status: 503, headers: { 'Content-Type': 'application/json' } }
    // The call has to arrive before its delivery, since a delivery without a waiting client is lost.
    await callSocket(pathOf('node1'), 'GET', '/_ping')
    simulator.world.deliveries.push({ stream: 'call-1', head, text: '{"message":"no leader"}', isLast: true })
    await callSocket(pathOf('node1'), 'GET', '/_ping')
    assert.deepEqual(await answer, { status: 503, body: '{"message":"no leader"}' })
  })

  test('is closed when its client disconnects', async context => {
    const simulator = simulatorWithReply({ kind: 'pending', stream: 'call-1' })
    const { pathOf } = await servedWorld(context, simulator)
    const asked = request({ socketPath: pathOf('node1'), path: '/odd', agent: false }).on('error', () => {})
    asked.end()
    await once(asked, 'finish')
    await callSocket(pathOf('node1'), 'GET', '/_ping')
    asked.destroy()
    while (simulator.faults.length === 0) await callSocket(pathOf('node1'), 'GET', '/_ping')
    assert.deepEqual(simulator.faults, [{ kind: 'hang-up', stream: 'call-1' }])
  })
})

test('complete answers have a Content-Length, and streams are chunked', async context => {
  const { pathOf } = await servedWorld(context)
  const lengthOf = async (method: string, path: string) => {
    const [head = ''] = (
      await writeRaw(pathOf('node1'), `${method} ${path} HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n`)
    ).split('\r\n\r\n')
    return (
      /^Content-Length: (\d+)/im.exec(head)?.[1] ?? (/^Transfer-Encoding: chunked/im.test(head) ? 'chunked' : 'none')
    )
  }
  assert.equal(await lengthOf('HEAD', '/_ping'), '0')
  assert.equal(await lengthOf('GET', '/_ping'), '2')
  assert.equal(await lengthOf('GET', '/nodes/nosuch'), `${'{"message":"node nosuch not found"}\n'.length}`)
  assert.equal(await lengthOf('GET', '/events?until=1'), 'chunked')
})

test('a call to a machine that is off gets no answer', async context => {
  const { pathOf } = await servedWorld(context, simulatorWithReply({ kind: 'closed' }))
  assert.equal(await writeRaw(pathOf('node1'), 'GET /odd HTTP/1.1\r\nHost: x\r\n\r\n'), '')
})

test('a binary body arrives unchanged', async context => {
  const stream = 'logs-1'
  const simulator = simulatorWithReply({ kind: 'stream', stream, status: 200, headers: {}, body: '' })
  const { pathOf } = await servedWorld(context, simulator)
  const asked = request({ socketPath: pathOf('node1'), path: '/odd', agent: false }).end()
  const [answer] = await once(asked, 'response')
  const bytes = Buffer.from([1, 0, 0, 0, 0, 0, 0, 2, 0xff, 0x0a])
  simulator.world.deliveries.push({ stream, text: bytes.toString('base64'), encoding: 'base64', isLast: true })
  await callSocket(pathOf('node1'), 'GET', '/_ping')
  assert.deepEqual(Buffer.concat(await answer.toArray()), bytes)
})
