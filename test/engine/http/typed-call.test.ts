import assert from 'node:assert/strict'
import type { IncomingMessage } from 'node:http'
import { Duplex } from 'node:stream'
import { text } from 'node:stream/consumers'
import { type TestContext, test } from 'node:test'
import { SYSTEM_CLOCK } from '../../../source/basics/clock.ts'
import { LIMITS } from '../../../source/basics/limits.ts'
import type { Endpoint } from '../../../source/engine/endpoints/endpoint.ts'
import { ANSWER_BUDGET } from '../../../source/engine/http/answer-limits.ts'
import type { EngineClient } from '../../../source/engine/http/client.ts'
import { requestTyped } from '../../../source/engine/http/request.ts'
import { findShell, startExec } from '../../../source/engine/nodes/exec.ts'
import { identifyEngine } from '../../../source/engine/nodes/node-link.ts'
import { listUnusedImages } from '../../../source/engine/nodes/read-health.ts'
import { createStatsReader } from '../../../source/engine/nodes/read-stats.ts'
import { type EngineOptions, openEngine } from '../../../source/engine/open-engine.ts'
import { HeldClock } from '../../helpers/held-clock.ts'
import { atEnd } from '../../helpers/process/at-end.ts'
import {
  endlessReply,
  type Replies,
  type Reply,
  refusal,
  startFakeEngine,
  startFakeTcpEngine,
} from '../../helpers/servers/fake-engine.ts'

const NEVER_ABORTED = new AbortController().signal
const MIB = 2 ** 20

function openClient(t: TestContext, endpoint: Endpoint, options?: EngineOptions): EngineClient {
  const { client, close } = openEngine(endpoint, options)
  atEnd(t, close)
  return client
}

async function startEngine(t: TestContext, replies: Replies) {
  const fake = await startFakeEngine(t, { '/images/json': [], '/containers/c1/exec': { Id: 'e1' }, ...replies })
  return { ...fake, client: openClient(t, fake.endpoint) }
}

const readStats = (client: EngineClient, signal = NEVER_ABORTED) =>
  createStatsReader(client, SYSTEM_CLOCK, { isShared: false })([{ taskId: 't1', containerId: 'c1' }], signal)
const listImages = (client: EngineClient, signal = NEVER_ABORTED) => listUnusedImages(client, [], signal)
const probeShell = (client: EngineClient, signal = NEVER_ABORTED) => findShell(client, 'c1', signal)
const startShell = (client: EngineClient, signal = NEVER_ABORTED) =>
  startExec(client, { containerId: 'c1', words: ['sh'], size: { columns: 80, rows: 24 } }, SYSTEM_CLOCK, signal)

/** `shape`: of a JSON answer. */
const CALLS = [
  { name: 'stats', path: '/containers/c1/stats', call: readStats, mib: 1, shape: 'an object' },
  { name: 'images', path: '/images/json', call: listImages, mib: 32, shape: 'a list of objects' },
  { name: 'containers', path: '/containers/json', call: listImages, mib: 32, shape: 'a list of objects' },
  { name: 'info', path: '/info', call: identifyEngine, mib: 16, shape: 'an object' },
  { name: 'a new exec', path: '/containers/c1/exec', call: probeShell, mib: 1, shape: 'an object with an ID' },
  { name: 'a detached exec', path: '/exec/e1/start', call: probeShell, mib: 1 },
  { name: 'an attached exec', path: '/exec/e1/start', call: startShell, mib: 1 },
]

const cutOffReply: Reply = (_, response) => response.writeHead(200).write('[', () => response.destroy())
const redirectReply: Reply = (_, response) => response.writeHead(302, { Location: '/elsewhere' }).end()
/** docker-modem fails to convert this body to a string. */
const UNPRINTABLE = '{"toString":1}'

for (const { name, path, call, mib, shape } of CALLS) {
  test(`${name}: faulty answers are problems`, async t => {
    const badAnswer = (detail: string) => ({ kind: 'bad-answer', path, detail })
    const invalidJson: [Reply, object][] = [
      ['{"Id":', badAnswer('incomplete or broken JSON, 6 characters long')],
      ['', badAnswer('an empty answer')],
      ['<html>', badAnswer('a web page')],
      ['null', badAnswer(`not ${shape}`)],
      ['[7]', badAnswer(`not ${shape}`)],
      [`[${'{},'.repeat(249_999)}{}]`, badAnswer('too many objects for its size')],
    ]
    const table: [Reply, object][] = [
      [endlessReply(200), { kind: 'over-limit', path, limit: 'size', amount: mib * MIB }],
      [endlessReply(500), { kind: 'over-limit', path, limit: 'size', amount: MIB }],
      [endlessReply(418), { kind: 'over-limit', path, limit: 'size', amount: MIB }],
      [cutOffReply, { kind: 'closed', path, detail: 'aborted' }],
      [request => request.socket.destroy(), { kind: 'closed', path, detail: 'socket hang up' }],
      [redirectReply, badAnswer('HTTP status 302')],
      [refusal(500, 'no space left'), { kind: 'http', status: 500, message: 'no space left' }],
      [(_, response) => response.writeHead(403).end('Forbidden'), { kind: 'forbidden', path }],
      [(_, response) => response.writeHead(500).end(UNPRINTABLE), { kind: 'http', status: 500, message: UNPRINTABLE }],
      ...(shape === undefined ? [] : invalidJson),
    ]
    for (const [reply, problem] of table) {
      const { client } = await startEngine(t, { [path]: reply })
      assert.deepEqual(await call(client, NEVER_ABORTED), { ok: false, problem })
    }
  })

  test(`${name}: the signal ends a call that hangs, and closes its connection`, async t => {
    for (const hasHeaders of [false, true]) {
      const arrived = Promise.withResolvers<IncomingMessage>()
      const { client } = await startEngine(t, {
        [path]: (request, response) =>
          hasHeaders ? response.write('[', () => setImmediate(arrived.resolve, request)) : arrived.resolve(request),
      })
      const stop = new AbortController()
      const answer = call(client, stop.signal)
      const { socket } = await arrived.promise
      stop.abort()
      await new Promise(resolve => socket.once('close', resolve))
      assert.partialDeepStrictEqual(await answer, { ok: false, problem: { kind: 'closed', path } })
    }
  })
}

test('an answer may reach its size limit, but not exceed it', async t => {
  const isRead = async (bytes: number) =>
    (await readStats((await startEngine(t, { '/containers/c1/stats': '{}'.padEnd(bytes) })).client)).ok
  assert.deepEqual([await isRead(MIB), await isRead(MIB + 1)], [true, false])
})

test('an answer without an end is given up at its time limit', async t => {
  const { client } = await startEngine(t, { '/info': (_, response) => response.write('{') })
  const [clock, amount] = [new HeldClock(), LIMITS.answers.object.ms]
  const onHeaders = () => setImmediate(() => clock.advance(amount))
  const call = { path: '/info', signal: NEVER_ABORTED, clock, onHeaders }
  const answer = await requestTyped(client, { ...call, run: docker => docker.info() })
  assert.deepEqual(answer, { ok: false, problem: { kind: 'over-limit', path: '/info', limit: 'time', amount } })
})

test('an answer counts for the shared budget', async t => {
  const { client } = await startEngine(t, { '/images/json': endlessReply() })
  const amount = LIMITS.answerBudgetBytes
  const other = ANSWER_BUDGET.open({ bytes: Number.POSITIVE_INFINITY, ms: 60_000 }, () => {})
  atEnd(t, other.end)
  other.admit(amount - MIB)
  const problem = { kind: 'over-limit', path: '/images/json', limit: 'budget', amount }
  assert.deepEqual(await listImages(client), { ok: false, problem })
})

test('an endless refusal of the events is reported as their end', async t => {
  const engine = openEngine((await startFakeEngine(t, { '/events': endlessReply(500) })).endpoint)
  atEnd(t, engine.close)
  await new Promise<void>(resolve => engine.watchEvents(NEVER_ABORTED, assert.fail, resolve))
})

test('a refusal of the events that stalls is reported as their end', async t => {
  const { endpoint } = await startFakeEngine(t, { '/events': (_, response) => void response.writeHead(503).write('x') })
  const engine = openEngine(endpoint)
  atEnd(t, engine.close)
  await new Promise<void>(resolve => engine.watchEvents(NEVER_ABORTED, assert.fail, resolve))
})

test('calls have the API version, and share one connection even after a refusal', async t => {
  const { client, versionedRequests, connections } = await startEngine(t, { '/containers/json': [] })
  assert.ok((await readStats(client)).ok && (await listImages(client)).ok)
  assert.deepEqual(versionedRequests, [
    'GET /_ping',
    'GET /v1.50/containers/c1/stats?stream=false&one-shot=false',
    'GET /v1.50/images/json?shared-size=true',
    'GET /v1.50/containers/json?all=true',
  ])
  assert.equal(connections(), 1)
})

test('a call that an older engine refuses is repeated in its version', async t => {
  const { client } = await startEngine(t, {
    '/info': ({ url }, response) =>
      response.writeHead(url === '/v1.41/info' ? 200 : 400, { 'Api-Version': '1.41' }).end('{"Swarm":{"NodeID":"n1"}}'),
  })
  assert.deepEqual(await identifyEngine(client, NEVER_ABORTED), {
    ok: true,
    value: { nodeId: 'n1', time: 0, lacksMemoryCgroup: false },
  })
})

test('a call through a proxy has the whole URL and the custom headers', async t => {
  const proxy = await startFakeTcpEngine(t, {
    replies: {
      'http://m1:2375/docker/info': ({ headers }, response) =>
        response.end(JSON.stringify({ Swarm: { NodeID: `${headers.host} ${headers['x-token']}` } })),
      'http://m1:2375/docker/images/json': (_, response) => response.writeHead(502).end(),
    },
  })
  const proxies = { http: `http://127.0.0.1:${proxy.port}`, https: '', noProxy: '' }
  const endpoint = { ...proxy, host: 'm1', port: 2375, basePath: '/docker', proxies, headers: { 'x-token': 'secret' } }
  const client = openClient(t, endpoint)
  assert.partialDeepStrictEqual(await identifyEngine(client, NEVER_ABORTED), { value: { nodeId: 'm1:2375 secret' } })
  assert.partialDeepStrictEqual(await listImages(client), { problem: { kind: 'proxy' } })
})

test('output that arrives together with the upgrade and the end of the connection is kept', async t => {
  const connect = () =>
    new Duplex({
      read() {},
      write(chunk, _, done) {
        const request = String(chunk)
        if (request.includes('/exec HTTP'))
          this.push('HTTP/1.1 201 Created\r\nContent-Length: 11\r\nConnection: close\r\n\r\n{"Id":"e1"}')
        if (request.includes('/start HTTP')) {
          this.push('HTTP/1.1 101 UPGRADED\r\nConnection: Upgrade\r\nUpgrade: tcp\r\n\r\nbye')
          this.push(null)
        }
        done()
      },
    })
  const { endpoint } = await startFakeEngine(t)
  const exec = await startShell(openClient(t, endpoint, { connect, apiVersion: '1.50' }))
  assert.ok(exec.ok)
  assert.equal(await text(exec.value.stream), 'bye')
})
