import assert from 'node:assert/strict'
import { type TestContext, test } from 'node:test'
import type { TlsMaterial } from '../../../source/engine/endpoints/endpoint.ts'
import { readTlsMaterial } from '../../../source/engine/endpoints/tls.ts'
import { dockerConfig } from '../../helpers/docker-cli/docker-config.ts'
import { createAuthority } from '../../helpers/servers/certificates.ts'
import { openForTest, startFakeTcpEngine } from '../../helpers/servers/fake-engine.ts'

const authority = createAuthority()
const stranger = createAuthority()
const server = authority.sign('IP:127.0.0.1', 'DNS:engine.example')
const client = authority.sign()

const TLS: TlsMaterial = { ca: authority.cert, ...client, verify: true }
const ASKS_FOR_CERTIFICATE = { requestCert: true, ca: authority.cert }

type Sides = { readonly client: TlsMaterial | null; readonly server?: object }

async function ping(context: TestContext, sides: Sides) {
  const endpoint = await startFakeTcpEngine(context, sides.server === undefined ? {} : { server: sides.server })
  const answer = await openForTest(context, { ...endpoint, tls: sides.client }).ping(new AbortController().signal)
  if (answer.ok) return 'OK'
  const { problem } = answer
  assert(problem.kind === 'tls', `${JSON.stringify(problem)} is about TLS`)
  assert.equal(problem.address, `127.0.0.1:${endpoint.port}`)
  return `${problem.side}: ${problem.detail}`
}

test('Client and server accept certificates of the same authority', async context => {
  assert.equal(await ping(context, { client: TLS, server: { ...server, ...ASKS_FOR_CERTIFICATE } }), 'OK')
})

test('The client refuses a server with an unknown authority', async context => {
  const outcome = await ping(context, { client: { ...TLS, ca: stranger.cert }, server })
  assert.equal(outcome, 'we-refused: unable to verify the first certificate')
})

test('The client refuses a certificate for another host', async context => {
  const outcome = await ping(context, { client: TLS, server: authority.sign('DNS:other.example') })
  assert.match(outcome, /^we-refused: .*IP: 127\.0\.0\.1/)
})

test('The server receives its host name, which a proxy needs to choose an engine', async context => {
  const names: string[] = []
  const SNICallback = (name: string, done: (error: null) => void) => {
    names.push(name)
    done(null)
  }
  const endpoint = await startFakeTcpEngine(context, { server: { ...authority.sign('DNS:localhost'), SNICallback } })
  const engine = openForTest(context, { ...endpoint, host: 'localhost', tls: TLS })
  assert.ok((await engine.ping(new AbortController().signal)).ok)
  assert.deepEqual(names, ['localhost'])
})

test('Comments between the certificates may have an older encoding', async context => {
  const bundle = Buffer.concat([Buffer.from('# Autorit\u00e9\r\n', 'latin1'), Buffer.from(authority.cert)])
  const material = await readTlsMaterial(await dockerConfig(context, { 'ca.pem': bundle }), { verify: true })
  assert.ok(material.ok, 'the certificates are refused')
  assert.equal(await ping(context, { client: material.value, server }), 'OK')
})

test('Without verification any server is accepted', async context => {
  assert.equal(await ping(context, { client: { ...TLS, ca: stranger.cert, verify: false }, server }), 'OK')
})

for (const [title, verify, reads] of [
  ['read once to verify servers', true, 2],
  ['not read if servers are not verified', false, 0],
] as const) {
  test(`Without a CA, the trusted certificates are ${title}`, async context => {
    const { mock } = context.mock.method(process.getBuiltinModule('node:tls'), 'getCACertificates')
    const material = { ca: null, cert: null, key: null, verify }
    for (let count = 0; count < 2; count += 1) await ping(context, { client: material, server })
    assert.equal(mock.callCount(), reads)
  })
}

test('The server refuses a client without a certificate', async context => {
  const outcome = await ping(context, {
    client: { ...TLS, cert: null, key: null },
    server: { ...server, ...ASKS_FOR_CERTIFICATE },
  })
  assert.equal(outcome, 'they-refused: tlsv13 alert certificate required')
})

test('The server has no TLS', async context => {
  assert.equal(await ping(context, { client: TLS }), 'not-tls: wrong version number')
})

test('The server requires TLS and reports it in plain text, like dockerd', async context => {
  const endpoint = await startFakeTcpEngine(context, {
    replies: {
      '/_ping': (_request, response) =>
        response.writeHead(400).end('Client sent an HTTP request to an HTTPS server.\n'),
    },
  })
  const answer = await openForTest(context, endpoint).ping(new AbortController().signal)
  assert(!answer.ok && answer.problem.kind === 'tls')
  assert.equal(answer.problem.side, 'tls-wanted')
  assert.equal(answer.problem.address, `127.0.0.1:${endpoint.port}`)
})
