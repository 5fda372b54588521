import assert from 'node:assert/strict'
import { createServer } from 'node:http'
import { type AddressInfo, connect } from 'node:net'
import { type TestContext, test } from 'node:test'
import { setImmediate as nextTurn } from 'node:timers/promises'
import type { Endpoint, ProxySettings } from '../../../source/engine/endpoints/endpoint.ts'
import { createEngineClient } from '../../../source/engine/http/client.ts'
import { EngineAgent } from '../../../source/engine/http/engine-agent.ts'
import { atEnd } from '../../helpers/process/at-end.ts'
import { createAuthority } from '../../helpers/servers/certificates.ts'
import { startFakeTcpEngine } from '../../helpers/servers/fake-engine.ts'

/** More than all buffers can hold, so that the server closes the connection while the client still reads. */
const LENGTH = 3_000_000

async function readSlowly(context: TestContext, endpoint: Endpoint): Promise<number> {
  const agent = new EngineAgent(endpoint, { keepAlive: false })
  atEnd(context, () => agent.destroy())
  const call = { method: 'GET', path: '/tasks', signal: new AbortController().signal } as const
  const answer = await createEngineClient(endpoint, agent).send(call)
  assert.ok(answer.ok)
  let length = 0
  for await (const chunk of answer.value) {
    length += chunk.length
    for (let turn = 0; turn < TURNS; turn += 1) await nextTurn()
  }
  return length
}

/** Enough turns of the event loop to handle all received data before the next chunk is read. */
const TURNS = 10

/** Starts a proxy that connects all tunnels to this port. */
async function startProxy(context: TestContext, port: number): Promise<string> {
  const proxy = createServer()
  proxy.on('connect', (_request, socket) => {
    const tunnel = connect(port, '127.0.0.1', () => socket.write('HTTP/1.1 200 OK\r\n\r\n'))
    tunnel.on('error', () => socket.destroy()).pipe(socket)
    socket.on('error', () => tunnel.destroy()).pipe(tunnel)
  })
  await new Promise<void>(resolve => proxy.listen(0, '127.0.0.1', resolve))
  atEnd(context, () => proxy.close())
  return `http://127.0.0.1:${(proxy.address() as AddressInfo).port}`
}

const TASKS = { '/tasks': 'x'.repeat(LENGTH) }

test('An answer through an HTTP proxy is complete', async context => {
  const engine = await startFakeTcpEngine(context, {
    replies: { 'http://m1:2375/tasks': 'x'.repeat(LENGTH) },
  })
  const proxies: ProxySettings = { http: `http://127.0.0.1:${engine.port}`, https: '', noProxy: '' }
  assert.equal(await readSlowly(context, { ...engine, host: 'm1', port: 2375, proxies }), LENGTH)
})

test('An answer through a tunnel is complete', async context => {
  const server = createAuthority().sign()
  const engine = await startFakeTcpEngine(context, { server, replies: TASKS })
  const proxies: ProxySettings = { https: await startProxy(context, engine.port), http: '', noProxy: '' }
  const tls = { ca: null, cert: null, key: null, verify: false }
  assert.equal(await readSlowly(context, { ...engine, host: 'm1', proxies, tls }), LENGTH)
})
