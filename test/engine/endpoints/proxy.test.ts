import assert from 'node:assert/strict'
import { once } from 'node:events'
import { createServer as createHttpServer } from 'node:http'
import { type AddressInfo, createServer, type Server } from 'node:net'
import { type TestContext, test } from 'node:test'
import type { Endpoint } from '../../../source/engine/endpoints/endpoint.ts'
import { findProxy, readProxySettings } from '../../../source/engine/endpoints/proxy.ts'
import { atEnd } from '../../helpers/process/at-end.ts'
import { openForTest } from '../../helpers/servers/fake-engine.ts'

type TcpEndpoint = Extract<Endpoint, { readonly kind: 'tcp' }>

const engineAt = (host: string, env: Readonly<Record<string, string>>): TcpEndpoint => ({
  kind: 'tcp',
  name: '',
  context: '',
  host,
  port: 2375,
  basePath: '',
  tls: null,
  proxies: readProxySettings(env),
})

/** Returns the proxy for this host as `scheme://user:password@host:port`. */
function describeProxy(host: string, env: Readonly<Record<string, string>>): string | null {
  const proxy = findProxy(engineAt(host, env))
  if (proxy === null) return null
  const login = proxy.login === null ? '' : `${proxy.login.user}:${proxy.login.password}@`
  return `${proxy.kind}${proxy.isTls ? 's' : ''}://${login}${proxy.host}:${proxy.port}`
}

for (const [written, proxy] of [
  ['http://p', 'http://p:80'],
  ['p:3128', 'http://p:3128'],
  ['10.0.0.9', 'http://10.0.0.9:80'],
  ['https://p', 'https://p:443'],
  ['socks5://u:x@p', 'socks://u:x@p:1080'],
  ['socks5h://p:9', 'socks://p:9'],
  ['http://u%40x:100%@[fd00::1]:1', 'http://u@x:100%@fd00::1:1'],
  ['', null],
] as const) {
  test(`HTTP_PROXY=${written}`, () => assert.equal(describeProxy('m1', { HTTP_PROXY: written }), proxy))
}

for (const [none, host, isDirect] of [
  ['', 'LOCALHOST', true],
  ['', '127.9.9.9', true],
  ['', '::1', true],
  ['', '10.0.0.1', false],
  ['fd00::/8', 'fd12::1', true],
  ['fd00::/8', 'fe80::1', false],
  ['fd00::/8', '10.0.0.1', false],
  ['fd00::1', 'fd00:0::1', true],
  ['[fd00::1]:2375', 'fd00::1', true],
  ['[fd00::1]:1', 'fd00::1', false],
  ['10.0.0.0/99', '10.0.0.1', false],
  ['10.0.0.1:2375', '10.0.0.1', true],
  ['10.0.0', '10.0.0.1', false],
  ['*.corp', 'm1.corp', true],
  ['*.corp', 'corp', false],
  [',, :2375,.', 'm1', false],
  ['a,*', 'm1', true],
] as const) {
  test(`NO_PROXY=${none} and ${host}`, () => {
    assert.equal(describeProxy(host, { HTTP_PROXY: 'p', NO_PROXY: none }) === null, isDirect)
  })
}

async function listen(context: TestContext, server: Server): Promise<string> {
  server.listen(0, '127.0.0.1')
  await once(server, 'listening')
  atEnd(context, () => server.close())
  return `http://u:secret@127.0.0.1:${(server.address() as AddressInfo).port}`
}

const NEVER_ABORTED = new AbortController().signal
const TLS = { ca: null, cert: null, key: null, verify: true }

for (const tls of [null, TLS]) {
  test(`The problem names a proxy that refuses ${tls === null ? 'a request' : 'a tunnel'}, without its password`, async context => {
    const server = createHttpServer((_request, response) => response.writeHead(407).end('<html>'))
    server.on('connect', (_request, socket) => socket.end('HTTP/1.1 407 Proxy Authentication Required\r\n\r\n'))
    const proxy = await listen(context, server)
    const engine = openForTest(context, { ...engineAt('m1', { HTTP_PROXY: proxy, HTTPS_PROXY: proxy }), tls })
    const answer = await engine.ping(NEVER_ABORTED)
    const reason = 'it answered 407 Proxy Authentication Required'
    const problem = { kind: 'proxy', proxy: proxy.replace(/.*@/, ''), address: 'm1:2375', reason }
    assert.deepEqual(answer, { ok: false, problem })
  })
}

for (const scheme of ['http', 'socks5']) {
  test(`The problem names a proxy for ${scheme} that closes the connection`, async context => {
    const server = createServer(socket => socket.on('error', () => {}).once('data', () => socket.resetAndDestroy()))
    const proxy = (await listen(context, server)).replace('http', scheme)
    const answer = await openForTest(context, { ...engineAt('m1', { HTTPS_PROXY: proxy }), tls: TLS }).ping(
      NEVER_ABORTED,
    )
    assert.ok(!answer.ok && answer.problem.kind === 'proxy')
    assert.equal(answer.problem.reason, 'it closed the connection')
  })

  test(`A call can be aborted while a proxy for ${scheme} does not answer`, async context => {
    const stop = new AbortController()
    const closed = Promise.withResolvers<void>()
    const server = createServer(socket => {
      socket.on('error', () => {}).on('close', () => closed.resolve())
      socket.once('data', () => stop.abort())
    })
    const proxy = (await listen(context, server)).replace('http', scheme)
    const engine = openForTest(context, { ...engineAt('m1', { HTTPS_PROXY: proxy }), tls: TLS })
    assert.equal((await engine.ping(stop.signal)).ok, false)
    await closed.promise
  })
}
