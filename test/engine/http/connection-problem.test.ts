import assert from 'node:assert/strict'
import { chmod, chown, readFile, stat, writeFile } from 'node:fs/promises'
import { createServer } from 'node:net'
import { join } from 'node:path'
import { type TestContext, test } from 'node:test'
import type { Endpoint } from '../../../source/engine/endpoints/endpoint.ts'
import { diagnoseConnectionError } from '../../../source/engine/http/connection-problem.ts'
import { setEnvironment } from '../../helpers/process/environment.ts'
import { temporaryFolder } from '../../helpers/process/temporary-folder.ts'
import { openForTest, startFakeEngine, startFakeTcpEngine } from '../../helpers/servers/fake-engine.ts'

const NOBODY_UID = 65_534

async function ping(context: TestContext, endpoint: Endpoint) {
  const answer = await openForTest(context, endpoint).ping(new AbortController().signal)
  return answer.ok ? 'OK' : answer.problem
}

const socketAt = (path: string): Endpoint => ({ kind: 'unix', name: `unix://${path}`, context: '', path })

test('A missing socket', async context => {
  const path = join(temporaryFolder(context), 'docker.sock')
  assert.deepEqual(await ping(context, socketAt(path)), { kind: 'no-socket', path })
})

test('A path through a file', async context => {
  const directory = temporaryFolder(context)
  await writeFile(join(directory, 'file'), '')
  const path = join(directory, 'file', 'docker.sock')
  assert.deepEqual(await ping(context, socketAt(path)), { kind: 'no-socket', path })
})

test('A socket without a server', async context => {
  const path = join(temporaryFolder(context), 'file')
  await writeFile(path, '')
  assert.deepEqual(await ping(context, socketAt(path)), { kind: 'refused', address: path })
})

test('A plain file, as macOS reports it', async () => {
  const error = Object.assign(new Error('connect ENOTSOCK /file'), { code: 'ENOTSOCK' })
  const problem = await diagnoseConnectionError(error, socketAt('/file'), '/_ping')
  assert.deepEqual(problem, { kind: 'refused', address: '/file' })
})

test('A socket without permission: the problem names its group', async context => {
  const { endpoint } = await startFakeEngine(context)
  assert(endpoint.kind === 'unix')
  const directory = join(endpoint.path, '..')
  const group = (await readFile('/etc/group', 'utf8')).split('\n').at(1)?.split(':') ?? []
  const isRoot = process.getuid?.() === 0
  await chmod(directory, 0o755)
  await chmod(endpoint.path, 0o060)
  if (isRoot) await chown(endpoint.path, 0, Number(group[2]))

  if (isRoot) process.seteuid?.(NOBODY_UID)
  const problem = await ping(context, endpoint).finally(() => isRoot && process.seteuid?.(0))

  const expected = isRoot ? group[0] : await readGroup(endpoint.path)
  assert.deepEqual(problem, { kind: 'permission-denied', path: endpoint.path, group: expected })
})

async function readGroup(path: string): Promise<string | undefined> {
  const { gid } = await stat(path)
  const groups = (await readFile('/etc/group', 'utf8')).split('\n').map(line => line.split(':'))
  return groups.find(([, , id]) => id === String(gid))?.[0] ?? String(gid)
}

test('A port without a server', async context => {
  const endpoint = await startFakeTcpEngine(context)
  const port = await freePort()
  assert.deepEqual(await ping(context, { ...endpoint, port }), { kind: 'refused', address: `127.0.0.1:${port}` })
})

async function freePort(): Promise<number> {
  const server = createServer()
  await new Promise<void>(resolve => server.listen(0, '127.0.0.1', resolve))
  const address = server.address()
  await new Promise(resolve => server.close(resolve))
  return typeof address === 'object' && address !== null ? address.port : 0
}

test('An unknown host', async context => {
  const endpoint = await startFakeTcpEngine(context)
  const host = 'no-such-host.invalid'
  assert.deepEqual(await ping(context, { ...endpoint, host }), { kind: 'host-not-found', host })
})

test('Calls to a TCP engine have its host name and its base path', async context => {
  const seen: string[] = []
  const endpoint = await startFakeTcpEngine(context, {
    replies: {
      '/docker/_ping': (request, response) => {
        seen.push(`${request.headers.host} ${request.url}`)
        response.end('OK')
      },
    },
  })
  assert.equal(await ping(context, { ...endpoint, basePath: '/docker' }), 'OK')
  assert.deepEqual(seen, [`127.0.0.1:${endpoint.port} /docker/_ping`])
})

test('DOCKER_HOST does not change the address of an endpoint', async context => {
  const { endpoint } = await startFakeEngine(context)
  for (const host of ['tcp://127.0.0.1:1', 'tcp://::', 'ssh://nobody@nowhere.invalid']) {
    setEnvironment(context, { DOCKER_HOST: host, DOCKER_CERT_PATH: '/nowhere' })
    assert.equal(await ping(context, endpoint), 'OK')
    assert.equal(process.env.DOCKER_HOST, host)
  }
})
