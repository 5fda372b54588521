import assert from 'node:assert/strict'
import { basename, join } from 'node:path'
import { type TestContext, test } from 'node:test'
import type { Engine, LogListener } from '../../../source/engine/engine.ts'
import { readApiVersion } from '../../../source/engine/http/version-negotiation.ts'
import { openEngine } from '../../../source/engine/open-engine.ts'
import { HeldClock } from '../../helpers/held-clock.ts'
import { atEnd } from '../../helpers/process/at-end.ts'
import {
  type FakeEngine,
  openForTest,
  type Replies,
  refusal,
  startFakeEngine,
} from '../../helpers/servers/fake-engine.ts'
import { type ProxiedRequest, startSocketProxy } from '../../helpers/servers/socket-proxy.ts'

const NEVER_ABORTED = new AbortController().signal
const IGNORE = () => {}
const SERVICE = { ID: 's1', Version: { Index: 4 }, Spec: { Name: 'api', TaskTemplate: {} } }

/** Makes each kind of call: a reading, a fetch, an operation, events and a log. */
async function makeAllCalls(engine: Engine): Promise<void> {
  assert.ok((await engine.readSwarm(NEVER_ABORTED, IGNORE)).ok)
  assert.ok((await engine.fetchResource({ kind: 'networks' }, NEVER_ABORTED)).ok)
  const done = await engine.performOperation({ kind: 'force-update', serviceId: 's1', name: 'api' }, NEVER_ABORTED)
  assert.equal(done.ok && done.value.kind, 'accepted')
  await new Promise<void>(resolve => engine.watchEvents(NEVER_ABORTED, IGNORE, resolve))
  await new Promise<void>(onEnd => {
    const listener: LogListener = { onOpen: IGNORE, onLines: IGNORE, onEngineError: IGNORE, onEnd: () => onEnd() }
    engine.followLogs({ kind: 'service', id: 's1' }, { since: '', tail: 'all' }, NEVER_ABORTED, listener)
  })
}

const ALL: Replies = {
  '/networks': [],
  '/services/s1': SERVICE,
  '/services/s1/update': { Warnings: null },
  '/services/s1/logs': '',
  '/events': '',
}

/** Starts an engine behind a proxy that allows only some paths. */
async function startBehindProxy(context: TestContext, isAllowed: (path: string) => boolean, replies: Replies = ALL) {
  const fake = await startFakeEngine(context, replies)
  assert.ok(fake.endpoint.kind === 'unix')
  const { directory, asked } = await startSocketProxy(context, [fake.endpoint.path], ({ path }: ProxiedRequest) =>
    isAllowed(path),
  )
  const endpoint = { ...fake.endpoint, path: join(directory, basename(fake.endpoint.path)) }
  return { ...fake, endpoint, asked, engine: openForTest(context, endpoint) }
}

const versionsIn = ({ versionedRequests }: FakeEngine): readonly string[] => [
  ...new Set(versionedRequests.map(request => /\/v(\d+\.\d+)\//.exec(request)?.[1] ?? request)),
]

test('All paths have the version that the engine names in its ping', async context => {
  const fake = await startFakeEngine(context, ALL)
  await makeAllCalls(openForTest(context, fake.endpoint))
  assert.deepEqual(versionsIn(fake), ['GET /_ping', '1.50'])
})

test('All calls pass a proxy that allows only /_ping and paths with a version', async context => {
  const { engine, asked } = await startBehindProxy(context, path => /^\/(?:_ping$|v1\.\d+\/)/.test(path))
  await makeAllCalls(engine)
  assert.equal(asked.filter(({ path }) => path === '/_ping').length, 1)
})

test('If a proxy blocks /_ping, the version comes from /version', async context => {
  const version = { ApiVersion: '1.47' }
  const fake = await startBehindProxy(context, path => path !== '/_ping', { ...ALL, '/version': version })
  await makeAllCalls(fake.engine)
  assert.deepEqual(versionsIn(fake), ['1.24', '1.47'])
})

test('An engine that refuses API 1.24 names its own version in the header', async context => {
  const fake = await startBehindProxy(context, path => path !== '/_ping', {
    '/version': (request, response) => {
      response.setHeader('Api-Version', '1.60')
      if (request.url?.startsWith('/v1.24/')) response.writeHead(400).end('client version 1.24 is too old.')
      else response.end('{}')
    },
  })
  assert.ok((await fake.engine.readSwarm(NEVER_ABORTED, IGNORE)).ok)
  assert.deepEqual(versionsIn(fake), ['1.24', '1.60'])
})

test('If no version is found, the paths have none, which means the newest', async context => {
  const fake = await startFakeEngine(context, { '/_ping': 'OK', '/version': {} })
  assert.ok((await openForTest(context, fake.endpoint).readSwarm(NEVER_ABORTED, IGNORE)).ok)
  assert.ok(fake.versionedRequests.includes('GET /nodes'))
})

/** Returns the answers of an engine that names `version` in each header and refuses newer ones. */
function versionedEngine(version: () => string): Replies {
  const answer = (value: object): Replies[string] => {
    return (request, response) => {
      const own = version()
      const asked = /^\/v1\.(\d+)\//.exec(request.url ?? '')?.[1] ?? '0'
      const isTooNew = Number(asked) > Number(own.split('.')[1])
      const body = isTooNew ? { message: `client version 1.${asked} is too new.` } : value
      response.setHeader('Api-Version', own).writeHead(isTooNew ? 400 : 200)
      response.end(JSON.stringify(body))
    }
  }
  const info = { Name: 'm1', Swarm: { LocalNodeState: 'active', ControlAvailable: true, Cluster: { ID: 'c1' } } }
  const lists = Object.fromEntries(['/nodes', '/services', '/tasks'].map(path => [path, answer([])]))
  return { ...lists, '/_ping': answer({}), '/info': answer(info), '/version': answer({}) }
}

test('After an upgrade of the engine the paths have the new version', async context => {
  let version = '1.50'
  const fake = await startFakeEngine(
    context,
    versionedEngine(() => version),
  )
  const engine = openForTest(context, fake.endpoint)
  assert.ok((await engine.readSwarm(NEVER_ABORTED, IGNORE)).ok)
  version = '1.52'
  assert.ok((await engine.readSwarm(NEVER_ABORTED, IGNORE)).ok)
  const asked = fake.versionedRequests.length
  assert.ok((await engine.readSwarm(NEVER_ABORTED, IGNORE)).ok)
  const last = fake.versionedRequests.slice(asked)
  assert.ok(last.length > 0 && last.every(request => request.includes('/v1.52/')), last.join())
})

test('All calls succeed if engines of different versions answer in turn', async context => {
  let calls = 0
  const fake = await startFakeEngine(
    context,
    versionedEngine(() => (calls++ % 6 < 3 ? '1.52' : '1.50')),
  )
  const engine = openForTest(context, fake.endpoint)
  for (let count = 0; count < 5; count += 1) assert.ok((await engine.readSwarm(NEVER_ABORTED, IGNORE)).ok)
  assert.ok(fake.versionedRequests.some(request => request.includes('/v1.50/')))
})

test('The version is read again after a failure', async context => {
  let isBroken = false
  const fake = await startFakeEngine(context, {
    '/nodes': (request, response) => (isBroken ? request.socket.destroy() : response.end('[]')),
  })
  const engine = openForTest(context, fake.endpoint)
  const outcomes = []
  for (const next of [false, true, false, false]) {
    isBroken = next
    outcomes.push((await engine.readSwarm(NEVER_ABORTED, IGNORE)).ok)
  }
  assert.deepEqual(outcomes, [true, false, true, true])
  assert.equal(fake.versionedRequests.filter(request => request === 'GET /_ping').length, 2)
})

test('An older engine takes over behind a proxy that removes the version from the headers', async context => {
  let minor = 52
  const reply: Replies[string] = ({ url = '' }, response) => {
    const asked = Number(/^\/v1\.(\d+)\//.exec(url)?.[1] ?? 0)
    const info = { ApiVersion: `1.${minor}`, Swarm: { LocalNodeState: 'active', ControlAvailable: true } }
    if (asked > minor) response.writeHead(400).end(`{"message":"client version 1.${asked} is too new."}`)
    else response.end(JSON.stringify(/info|version/.test(url) ? info : []))
  }
  const paths = ['/_ping', '/version', '/info', '/nodes', '/services', '/tasks']
  const fake = await startFakeEngine(context, Object.fromEntries(paths.map(path => [path, reply])))
  const engine = openForTest(context, fake.endpoint)
  for (minor of [52, 50, 50]) assert.ok((await engine.readSwarm(NEVER_ABORTED, IGNORE)).ok)
  assert.match(fake.versionedRequests.at(-1) ?? '', /\/v1\.50\//)
  assert.equal(fake.versionedRequests.filter(request => request === 'GET /_ping').length, 2)
})

test('A ping without an answer does not block the reading', async context => {
  const clock = new HeldClock()
  const fake = await startFakeEngine(context, { '/_ping': () => setImmediate(() => clock.advance(1000)) })
  const engine = openEngine(fake.endpoint, { clock })
  atEnd(context, engine.close)
  assert.ok((await engine.readSwarm(NEVER_ABORTED, IGNORE)).ok)
})

test('A version that arrives too late for the first reading is used for the next', async context => {
  const clock = new HeldClock()
  let isSlow = true
  const slow: Replies[string] = (_request, response) => {
    if (isSlow) setImmediate(() => clock.advance(1000))
    else response.setHeader('Api-Version', '1.50').end('{}')
  }
  const replies = { '/_ping': slow, '/version': slow }
  const { endpoint } = await startBehindProxy(context, path => /^\/(?:_ping$|v1\.)/.test(path), replies)
  const engine = openEngine(endpoint, { clock })
  atEnd(context, engine.close)
  const first = await engine.readSwarm(NEVER_ABORTED, IGNORE)
  assert.ok(!first.ok && first.problem.kind === 'forbidden')
  isSlow = false
  assert.ok((await engine.readSwarm(NEVER_ABORTED, IGNORE)).ok)
})

test('A call does not wait for the ping of an aborted call', async context => {
  const abortController = new AbortController()
  const pinged = Promise.withResolvers<void>()
  let pings = 0
  const fake = await startFakeEngine(context, {
    '/_ping': (_request, response) => {
      pings += 1
      if (pings > 1) response.setHeader('Api-Version', '1.50').end('OK')
      else pinged.resolve()
    },
  })
  const engine = openForTest(context, fake.endpoint)
  const first = engine.readSwarm(abortController.signal, IGNORE)
  const second = engine.readSwarm(NEVER_ABORTED, IGNORE)
  await pinged.promise
  abortController.abort()
  assert.ok(!(await first).ok)
  assert.ok((await second).ok)
})

test('DOCKER_API_VERSION replaces the version of the engine, without a ping', async context => {
  const fake = await startFakeEngine(context, ALL)
  const engine = openEngine(fake.endpoint, { apiVersion: '1.41' })
  atEnd(context, engine.close)
  await makeAllCalls(engine)
  assert.deepEqual(versionsIn(fake), ['1.41'])
})

test('The reason of an engine that does not support the version of the user is reported', async context => {
  const detail = 'client version 1.99 is too new. Maximum supported API version is 1.50'
  const fake = await startFakeEngine(context, { '/info': refusal(400, detail) })
  const engine = openEngine(fake.endpoint, { apiVersion: '1.99' })
  atEnd(context, engine.close)
  const answer = await engine.readSwarm(NEVER_ABORTED, IGNORE)
  assert.deepEqual(answer, { ok: false, problem: { kind: 'api-version-refused', detail } })
})

for (const [set, version] of [
  [undefined, null],
  ['', null],
  ['1.41', '1.41'],
  ['v1.41', '1.41'],
  [' 1.41 ', '1.41'],
] as const) {
  test(`DOCKER_API_VERSION=${set} means ${version}`, () => {
    assert.deepEqual(readApiVersion({ DOCKER_API_VERSION: set }), { ok: true, value: version })
  })
}

test('DOCKER_API_VERSION without a valid version is refused', () => {
  for (const set of ['latest', '1', '1.x', '1.41/..']) {
    const answer = readApiVersion({ DOCKER_API_VERSION: set })
    assert.ok(!answer.ok && answer.problem.kind === 'configuration')
    assert.match(answer.problem.text, /^DOCKER_API_VERSION is ".+"; unset it, or set a version/)
  }
})
