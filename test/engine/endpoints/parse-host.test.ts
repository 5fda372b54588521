import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as fc from 'fast-check'
import { parseContextHost, parseHost } from '../../../source/engine/endpoints/parse-host.ts'
import { seeded } from '../../helpers/properties.ts'
import { assertClearSentence, damagedText } from '../../helpers/texts/damaged-input.ts'

const unix = (path: string) => ({ kind: 'unix', path })
const tcp = (host: string, port = 2375, basePath = '') => ({ kind: 'tcp', host, port, basePath, tls: null })
const ssh = (user: string, host: string, port: number | null = null, socketPath = '') => ({
  kind: 'ssh',
  user,
  host,
  port,
  socketPath,
})

for (const [host, address] of [
  ['unix:///var/run/docker.sock', unix('/var/run/docker.sock')],
  ['unix://', unix('/var/run/docker.sock')],
  ['tcp://m1:2376', tcp('m1', 2376)],
  ['tcp://m1', tcp('m1')],
  ['tcp://', tcp('localhost')],
  ['tcp://:1', tcp('localhost', 1)],
  ['tcp://m1:', tcp('m1')],
  ['tcp://[::1]:7', tcp('::1', 7)],
  ['tcp://[fe80::1%eth0]', tcp('fe80::1%eth0')],
  ['tcp://proxy:80/docker/', tcp('proxy', 80, '/docker')],
  ['m1:2375', tcp('m1')],
  ['m1', tcp('m1')],
  [':1', tcp('localhost', 1)],
  ['fd00::1', tcp('fd00::1')],
  ['tcp://u:x@m1', tcp('m1')],
  ['unix:2376', tcp('unix', 2376)],
  ['unix://run/x.sock', unix('run/x.sock')],
  ['ssh://m1', ssh('', 'm1')],
  ['ssh://ops@m1:2222', ssh('ops', 'm1', 2222)],
  ['ssh://ops@m1/', ssh('ops', 'm1')],
  ['ssh://ops@m1/run/user/1000/docker.sock', ssh('ops', 'm1', null, '/run/user/1000/docker.sock')],
  ['ssh://CORP%5Cops@[::1]:22', ssh('CORP\\ops', '::1', 22)],
] as const) {
  test(`${host} is parsed`, () => assert.deepEqual(parseHost(host, null), { ok: true, address }))
}

const SUPPORTED_FORMS = 'use unix:///path/to.sock, tcp://host:port or ssh://user@host'

for (const [host, reason] of [
  ['ftp://x', `ftp:// is not supported; ${SUPPORTED_FORMS}`],
  ['TCP://m1', `TCP:// is not supported; ${SUPPORTED_FORMS}`],
  ['://', `:// is not supported; ${SUPPORTED_FORMS}`],
  ['fd://3', `fd:// doesn't work here; ${SUPPORTED_FORMS}`],
  ['npipe:////./pipe/docker_engine', `npipe:// doesn't work here; ${SUPPORTED_FORMS}`],
  ['http://m1:2375', 'http:// is not supported by Docker; use tcp://m1:2375'],
  ['/var/run/docker.sock', 'this is a path, not a host; for a socket use unix:///var/run/docker.sock'],
  [
    `unix:///${'x'.repeat(107)}`,
    `the path is too long for a socket (at most ${process.platform === 'linux' ? 107 : 103} bytes); use a symbolic link with a shorter path`,
  ],
  ['tcp://m1:99999', 'port 99999 is not valid; use 1 to 65535'],
  ['tcp://m1:0', 'port 0 is not valid; use 1 to 65535'],
  ['tcp://m1:abc', 'this is not a valid host and port; use tcp://host:2375'],
  [
    'ssh://m1/%00x',
    'control characters are not allowed; use ssh://user@host, ssh://user@host:port or ssh://user@host/path/to.sock',
  ],
  ['unix:/x', 'slashes are missing after "unix:"; use unix:///x'],
  ['unix:x', 'slashes are missing after "unix:"; use unix:///x'],
  ['tcp:/m1:2375', 'slashes are missing after "tcp:"; use tcp://m1:2375'],
  ['SSH:ops@m1', 'slashes are missing after "SSH:"; use ssh://ops@m1'],
  ['~/x.sock', '~ has no meaning here; use unix://$HOME/x.sock'],
  ['unix://~/x.sock', '~ has no meaning here; use unix://$HOME/x.sock'],
] as const) {
  test(`${host.slice(0, 40)} is refused`, () => assert.deepEqual(parseHost(host, null), { ok: false, reason }))
}

for (const host of [
  'ssh://',
  'ssh://-oProxyCommand=reboot',
  'ssh://-oProxyCommand=reboot@m1',
  'ssh://%2DoProxyCommand=reboot',
  'ssh://m1%20-v',
  'ssh://$(reboot)@m1',
  "ssh://m1'",
  'ssh://m1;reboot',
  'ssh://ops:secret@m1',
  'ssh://m1?x=1',
  'ssh://m1#x',
  'ssh://m1:99999',
  'ssh://m1%',
  'ssh://m1/%00x',
  'ssh://m1/a%0ab',
  'ssh://m1/a\nb',
  'ssh://m1/%c2%9b',
]) {
  test(`${JSON.stringify(host)} is refused`, () => assert.equal(parseHost(host, null).ok, false))
}

const TLS = { ca: null, cert: null, key: null, verify: true }

for (const [host, address] of [
  ['unix:///x.sock', unix('/x.sock')],
  ['ssh://ops@m1', ssh('ops', 'm1')],
  ['tcp://m1/base', tcp('m1', 80, '/base')],
  ['tcp://:2375', tcp('localhost', 2375)],
  ['http://m1', tcp('m1', 80)],
  ['https://m1:2376', tcp('m1', 2376)],
  ['TCP://m1', tcp('m1', 80)],
] as const) {
  test(`${host} is parsed in a context`, () => {
    assert.deepEqual(parseContextHost(host, null), { ok: true, address })
    const withTls =
      'tls' in address ? { ...address, tls: TLS, port: address.port === 80 ? 443 : address.port } : address
    assert.deepEqual(parseContextHost(host, TLS), { ok: true, address: withTls })
  })
}

for (const host of [
  'm1:2375',
  '/x.sock',
  'unix://',
  'tcp://',
  'fd://3',
  'npipe://x',
  'http://m1/base',
  'http://m1:2375/',
]) {
  test(`${host} is refused in a context`, () => assert.equal(parseContextHost(host, null).ok, false))
}

test('a damaged host is a usable address, or is refused with a sentence', async () => {
  const samples = [
    'unix:///run/user/1000/docker.sock',
    'tcp://m1.example.com:2376/docker',
    'tcp://[2001:db8::1]:2375',
    'ssh://deploy%40shop@m1.example.com:22/run/docker.sock',
  ]
  const property = fc.property(damagedText(samples), fc.constantFrom(parseHost, parseContextHost), (text, parse) => {
    const parsed = parse(text, null)
    if (!parsed.ok) return assertClearSentence(parsed.reason, text)
    const { path, host = path, port = null } = parsed.address
    assert.ok(host.length > 0)
    assert.ok(port === null || (port >= 1 && port <= 65_535), `port ${port}`)
  })
  await fc.assert(property, seeded(300))
})

test('port 0 is refused for ssh', () => {
  assert.deepEqual(parseHost('ssh://m1:0', null), { ok: false, reason: 'port 0 is not valid; use 1 to 65535' })
})
