import assert from 'node:assert/strict'
import { test } from 'node:test'
import { deriveManagerEndpoint } from '../../source/connections/manager-endpoint.ts'
import type { Endpoint } from '../../source/engine/endpoints/endpoint.ts'
import { SSH_ENDPOINT } from '../helpers/servers/fake-ssh.ts'

const TLS = { ca: 'ca', cert: 'cert', key: 'key', verify: true }
const TCP = {
  kind: 'tcp',
  name: 'tcp://m1:2376',
  context: 'prod',
  host: 'm1',
  port: 2376,
  basePath: '',
  tls: TLS,
} as const satisfies Endpoint
const UNIX = {
  kind: 'unix',
  name: 'unix:///sim/m1.sock',
  context: '',
  path: '/sim/m1.sock',
} as const satisfies Endpoint

const derive = (endpoint: Endpoint, address: string, isSimulated = false, hostname = 'm2') =>
  deriveManagerEndpoint(endpoint, { hostname, address }, isSimulated)

test('another manager is reached with the same port and certificates', () => {
  assert.deepEqual(derive(TCP, '10.0.0.2:2377'), { ...TCP, name: 'tcp://10.0.0.2:2376', host: '10.0.0.2' })
  assert.equal(derive(TCP, '[fd00::2]:2377')?.name, 'tcp://[fd00::2]:2376')
})

test('another manager is reached over ssh as the same user, and its host key must be known', () => {
  const address = '10.0.0.2:2377'
  const known = { host: '10.0.0.2', requiresKnownHostKey: true, foundThrough: SSH_ENDPOINT }
  assert.deepEqual(derive(SSH_ENDPOINT, address), { ...SSH_ENDPOINT, name: 'ssh://ops@10.0.0.2', ...known })
  const special = { ...SSH_ENDPOINT, user: 'a@b', port: 2222, socketPath: '/run/d.sock' }
  assert.equal(derive(special, address)?.name, 'ssh://a%40b@10.0.0.2:2222/run/d.sock')
})

test('another manager does not receive the headers of the user', () => {
  const headers = { authorization: 'Basic secret' }
  for (const endpoint of [TCP, SSH_ENDPOINT]) {
    assert.deepEqual(derive({ ...endpoint, headers }, '10.0.0.2:2377'), derive(endpoint, '10.0.0.2:2377'))
  }
})

test('the socket of another simulated machine is in the same folder, and its hostname cannot lead out of it', () => {
  assert.equal(derive(UNIX, '10.0.0.2:2377', true)?.name, 'unix:///sim/m2.sock')
  for (const hostname of ['', '..', '../m2', 'a/b', '.m2']) assert.equal(derive(UNIX, '', true, hostname), null)
})

for (const [title, endpoint, address] of [
  ['a unix socket', UNIX, '10.0.0.2:2377'],
  ['the path of a proxy', { ...TCP, basePath: '/docker' }, '10.0.0.2:2377'],
  ['a tunnel from this machine', { ...TCP, host: '127.0.0.1' }, '10.0.0.2:2377'],
  ['a tunnel from localhost', { ...TCP, host: 'localhost' }, '10.0.0.2:2377'],
  ['a manager that is listed at its own loopback address', TCP, '127.0.0.1:2377'],
  ['the unspecified address', TCP, '0.0.0.0:2377'],
  ['a link-local address', TCP, '169.254.169.254:2377'],
  ['a link-local address written as IPv6', TCP, '[::ffff:169.254.169.254]:2377'],
  ['a hostname', TCP, 'm2.example:2377'],
  ['an ssh option', SSH_ENDPOINT, '-oProxyCommand=x:2377'],
  ['an empty address', TCP, ''],
] as const satisfies readonly (readonly [string, Endpoint, string])[]) {
  test(`no endpoint is derived from ${title}`, () => assert.equal(derive(endpoint, address), null))
}
