import assert from 'node:assert/strict'
import { createServer } from 'node:net'
import { Readable } from 'node:stream'
import { test } from 'node:test'
import type { EngineProblem } from '../../../source/swarm/connection/engine-problem.ts'
import { apiNode } from '../../helpers/builders/api.ts'
import { atEnd } from '../../helpers/process/at-end.ts'
import { openForTest, refusal, startFakeEngine, startFakeTcpEngine } from '../../helpers/servers/fake-engine.ts'

const NEVER_ABORTED = new AbortController().signal
const IGNORE = () => {}
const PAGE = '<!DOCTYPE html>\n<html><body>502 Bad Gateway</body></html>'

type FakeReply = NonNullable<Parameters<typeof startFakeEngine>[1]>[string]

const badAnswers: readonly { readonly title: string; readonly reply: FakeReply; readonly problem: EngineProblem }[] = [
  {
    title: 'Incomplete JSON',
    reply: '[{"ID":"n1","Spec":{"La',
    problem: { kind: 'bad-answer', path: '/nodes', detail: 'incomplete or broken JSON, 23 characters long' },
  },
  {
    title: 'An empty body',
    reply: '',
    problem: { kind: 'bad-answer', path: '/nodes', detail: 'an empty answer' },
  },
  {
    title: 'A web page',
    reply: PAGE,
    problem: { kind: 'bad-answer', path: '/nodes', detail: 'a web page' },
  },
  {
    title: 'A web page of a proxy that cannot connect to the engine',
    reply: (_request, response) => response.writeHead(502, { 'Content-Type': 'text/html' }).end(PAGE),
    problem: { kind: 'bad-answer', path: '/nodes', detail: 'a web page with HTTP status 502' },
  },
  {
    title: 'A web page of a proxy that blocks the call',
    reply: (_request, response) =>
      response.writeHead(403, { 'Content-Type': 'text/html' }).end('<h1>403 Forbidden</h1>'),
    problem: { kind: 'forbidden', path: '/nodes' },
  },
  {
    title: 'A plain text of a proxy that blocks the call',
    reply: (_request, response) => response.writeHead(403).end('Forbidden'),
    problem: { kind: 'forbidden', path: '/nodes' },
  },
  {
    title: 'A refusal of an authorization plugin of the engine',
    reply: refusal(403, 'authorization denied by plugin opa'),
    problem: { kind: 'http', status: 403, message: 'authorization denied by plugin opa' },
  },
  {
    title: 'An object instead of a list',
    reply: { nodes: [] },
    problem: { kind: 'bad-answer', path: '/nodes', detail: 'not a list' },
  },
  {
    title: 'null',
    reply: 'null',
    problem: { kind: 'bad-answer', path: '/nodes', detail: 'not a list' },
  },
  {
    title: 'A list with an entry that is not a node',
    reply: [{ ID: 'n1' }, 7],
    problem: { kind: 'bad-answer', path: '/nodes', detail: 'entry 2 of the list has no ID' },
  },
  {
    title: 'A redirect to another host',
    reply: (_request, response) => response.writeHead(302, { Location: 'http://127.0.0.1:1/' }).end(),
    problem: { kind: 'bad-answer', path: '/nodes', detail: 'HTTP status 302' },
  },
  {
    title: 'A redirect to another protocol',
    reply: (_request, response) => response.writeHead(301, { Location: 'ftp://[' }).end(),
    problem: { kind: 'bad-answer', path: '/nodes', detail: 'HTTP status 301' },
  },
  {
    title: 'A body that ends before its announced length',
    reply: (_request, response) =>
      response.writeHead(200, { 'Content-Length': 100 }).write('[', () => response.destroy()),
    problem: { kind: 'closed', path: '/nodes', detail: 'aborted' },
  },
  {
    title: 'A chunked body without an end',
    reply: (_request, response) => response.writeHead(200).write('[', () => response.destroy()),
    problem: { kind: 'closed', path: '/nodes', detail: 'aborted' },
  },
  {
    title: 'A connection that closes without an answer',
    reply: request => request.socket.destroy(),
    problem: { kind: 'closed', path: '/nodes', detail: 'socket hang up' },
  },
  {
    title: 'An incomplete error body',
    reply: (_request, response) =>
      response.writeHead(500, { 'Content-Length': 9 }).write('{', () => response.destroy()),
    problem: { kind: 'closed', path: '/nodes', detail: 'aborted' },
  },
  {
    title: 'A body that is too large',
    reply: (_request, response) => Readable.from(blanks(65 * 2 ** 20)).pipe(response),
    problem: { kind: 'over-limit', path: '/nodes', limit: 'size', amount: 64 * 2 ** 20 },
  },
  {
    title: 'A list of empty objects that would take long to parse',
    reply: `[${'{},'.repeat(249_999)}{}]`,
    problem: { kind: 'bad-answer', path: '/nodes', detail: 'too many objects for its size' },
  },
  {
    title: 'A list with one object less',
    reply: `[${'{},'.repeat(249_998)}{}]`,
    problem: { kind: 'bad-answer', path: '/nodes', detail: 'entry 1 of the list has no ID' },
  },
  {
    title: 'A list with more objects of a real size',
    reply: `[${`{"Name":"${'x'.repeat(24)}"},`.repeat(300_000)}{}]`,
    problem: { kind: 'bad-answer', path: '/nodes', detail: 'entry 1 of the list has no ID' },
  },
  {
    title: "The daemon's own refusal",
    reply: refusal(500, 'rpc error: code = Unknown desc = something new'),
    problem: { kind: 'http', status: 500, message: 'something new' },
  },
  {
    title: 'A refusal in plain text',
    reply: (_request, response) => response.writeHead(400).end('Not like this.\n'),
    problem: { kind: 'http', status: 400, message: 'Not like this.' },
  },
  {
    title: 'A refusal of the API version in plain text',
    reply: (_request, response) => response.writeHead(400).end('client version 1.12 is too old.\n'),
    problem: { kind: 'api-version-refused', detail: 'client version 1.12 is too old.', isNegotiated: true },
  },
]

function* blanks(bytes: number): Generator<Buffer> {
  const chunk = Buffer.alloc(1024 * 1024, ' ')
  for (let made = 0; made < bytes; made += chunk.length) yield chunk
}

for (const { title, reply, problem } of badAnswers) {
  test(`${title}: ${problem.kind}`, async context => {
    const { endpoint } = await startFakeEngine(context, { '/nodes': reply })
    const answer = await openForTest(context, endpoint).readSwarm(NEVER_ABORTED, IGNORE)
    assert.deepEqual(answer, { ok: false, problem })
  })
}

test('Bad answers do not affect the next reading', async context => {
  const replies: FakeReply[] = [PAGE, (_request, response) => response.destroy(), []]
  const { endpoint } = await startFakeEngine(context, {
    '/nodes': (request, response) => {
      const reply = replies.shift()
      if (typeof reply === 'function') reply(request, response)
      else response.end(typeof reply === 'string' ? reply : JSON.stringify(reply))
    },
  })
  const engine = openForTest(context, endpoint)
  const kinds = []
  for (let count = 0; count < 3; count++) {
    const answer = await engine.readSwarm(NEVER_ABORTED, IGNORE)
    kinds.push(answer.ok ? 'read' : answer.problem.kind)
  }
  assert.deepEqual(kinds, ['bad-answer', 'closed', 'read'])
})

test('A label of 50 MB is read', async context => {
  const long = 'x'.repeat(50 * 1024 * 1024)
  const { endpoint } = await startFakeEngine(context, { '/nodes': [apiNode({ name: 'm1', labels: { long } })] })
  const answer = await openForTest(context, endpoint).readSwarm(NEVER_ABORTED, IGNORE)
  assert(answer.ok)
  assert.equal(answer.value.nodes[0]?.Spec?.Labels?.long?.length, long.length)
})

test('Fields that are missing or have another type do not end the reading', async context => {
  const { endpoint } = await startFakeEngine(context, {
    '/info': { Name: 7, Swarm: { LocalNodeState: 'active', ControlAvailable: true, RemoteManagers: {}, Error: 1 } },
    '/version': { ApiVersion: 1.5 },
    '/nodes': [{ ID: 'n1' }],
  })
  const answer = await openForTest(context, endpoint).readSwarm(NEVER_ABORTED, IGNORE)
  assert(answer.ok)
  assert.deepEqual(answer.value.nodes, [{ ID: 'n1' }])
})

test('A server without HTTP is a bad answer', async context => {
  const server = createServer(socket => socket.end('SSH-2.0-OpenSSH_9.2\r\n'))
  await new Promise<void>(resolve => server.listen(0, '127.0.0.1', resolve))
  atEnd(context, () => server.close())
  const address = server.address()
  assert(typeof address === 'object' && address !== null)
  const { port } = address
  const engine = openForTest(context, { ...(await startFakeTcpEngine(context)), port })

  const answer = await engine.ping(NEVER_ABORTED)

  assert.deepEqual(answer, { ok: false, problem: { kind: 'bad-answer', path: '/_ping', detail: 'not HTTP' } })
})
