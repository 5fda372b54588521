import assert from 'node:assert/strict'
import { join } from 'node:path'
import { type TestContext, test } from 'node:test'
import { findEndpoints } from '../../../source/engine/endpoints/find-endpoints.ts'
import { contextId, dockerConfig } from '../../helpers/docker-cli/docker-config.ts'
import { createAuthority } from '../../helpers/servers/certificates.ts'

type Wishes = Parameters<typeof findEndpoints>[0]

const createHome = (context: TestContext, files: Readonly<Record<string, string>> = {}): Promise<string> =>
  dockerConfig(context, files)

/** Returns the file of the docker CLI for a context. */
function contextFile(name: string, endpoint: object, directory = '.docker') {
  const text = JSON.stringify({ Name: name, Metadata: {}, Endpoints: { docker: endpoint } })
  return { [`${directory}/contexts/meta/${contextId(name)}/meta.json`]: text }
}

const HERE_CONTEXT = contextFile('here', { Host: 'unix:///here.sock', SkipTLSVerify: false })
const THERE_CONTEXT = contextFile('there', { Host: 'ssh://ops@there' })
const CURRENT_IS_THERE = { '.docker/config.json': '{"auths":{},"currentContext":"there"}' }

async function findNames(wishes: Partial<Wishes> & { readonly home: string }) {
  const found = await findEndpoints({ hosts: [], context: null, env: {}, ...wishes })
  return found.ok ? found.value.endpoints.map(({ name, context }) => `${context} ${name}`.trim()) : errorText(found)
}

function errorText(found: Awaited<ReturnType<typeof findEndpoints>>): string {
  assert(!found.ok && found.problem.kind === 'configuration')
  return found.problem.text
}

test('The precedence of the settings is that of the docker CLI', async context => {
  const home = await createHome(context, { ...HERE_CONTEXT, ...THERE_CONTEXT, ...CURRENT_IS_THERE })
  const env = { DOCKER_HOST: 'tcp://env:1', DOCKER_CONTEXT: 'here' }

  assert.deepEqual(await findNames({ home, env, context: 'there' }), ['there ssh://ops@there'])
  assert.deepEqual(await findNames({ home, env, hosts: ['unix:///a', 'unix:///b'] }), ['unix:///a', 'unix:///b'])
  assert.deepEqual(await findNames({ home, env }), ['tcp://env:1'])
  assert.deepEqual(await findNames({ home, env: { ...env, DOCKER_HOST: '' } }), ['here unix:///here.sock'])
  assert.deepEqual(await findNames({ home }), ['there ssh://ops@there'])
  assert.deepEqual(await findNames({ home: await createHome(context) }), ['unix:///var/run/docker.sock'])
})

test('The context "default" means DOCKER_HOST or the default socket', async context => {
  const home = await createHome(context, { ...THERE_CONTEXT, ...CURRENT_IS_THERE })
  const env = { DOCKER_HOST: 'tcp://env:1' }
  assert.deepEqual(await findNames({ home, context: 'default' }), ['unix:///var/run/docker.sock'])
  assert.deepEqual(await findNames({ home, context: 'default', env }), ['tcp://env:1'])
  assert.deepEqual(await findNames({ home, env: { DOCKER_CONTEXT: 'default' } }), ['unix:///var/run/docker.sock'])
})

test('An empty --host means the default socket, an empty --context is ignored', async context => {
  const home = await createHome(context, { ...HERE_CONTEXT, ...THERE_CONTEXT, ...CURRENT_IS_THERE })
  assert.deepEqual(await findNames({ home, hosts: [''] }), ['unix:///var/run/docker.sock'])
  assert.deepEqual(await findNames({ home, context: '' }), ['there ssh://ops@there'])
})

test('DOCKER_CONFIG sets the folder of the contexts', async context => {
  const directory = await createHome(context, {
    ...contextFile('prod', { Host: 'tcp://prod:2375' }, 'config'),
    'config/config.json': '{"currentContext":"prod"}',
  })
  const env = { DOCKER_CONFIG: join(directory, 'config') }
  assert.deepEqual(await findNames({ home: '/nowhere', env }), ['prod tcp://prod:2375'])
})

test('--host and --context exclude each other', async context => {
  const text = await findNames({ home: await createHome(context), hosts: ['unix:///a'], context: 'default' })
  assert.equal(text, 'Use either --host or --context, not both')
})

test('The error for a missing context contains the setting, the folder and the existing contexts', async context => {
  const home = await createHome(context, {
    ...THERE_CONTEXT,
    ...HERE_CONTEXT,
    '.docker/config.json': '{"currentContext":"gone"}',
  })
  const store = `${home}/.docker/contexts; use one of "default", "here", "there"`
  assert.equal(await findNames({ home, context: 'prod' }), `--context: there is no context "prod" in ${store}`)
  assert.equal(
    await findNames({ home, env: { DOCKER_CONTEXT: 'prod' } }),
    `DOCKER_CONTEXT: there is no context "prod" in ${store}`,
  )
  assert.equal(
    await findNames({ home }),
    `currentContext in ${home}/.docker/config.json: there is no context "gone" in ${store}`,
  )
})

test('Contexts with a broken file or without an engine are refused', async context => {
  const home = await createHome(context, {
    [`.docker/contexts/meta/${contextId('broken')}/meta.json`]: '{"Name":',
    [`.docker/contexts/meta/${contextId('kube')}/meta.json`]: '{"Name":"kube","Endpoints":{"kubernetes":{}}}',
    ...contextFile('odd', { Host: 7 }),
    ...contextFile('bare', {}),
    ...contextFile('web', { Host: 'fd://x' }),
  })
  assert.match(
    String(await findNames({ home, context: 'broken' })),
    /meta\.json: it is not JSON; create the context again/,
  )
  assert.match(String(await findNames({ home, context: 'kube' })), /has no Docker engine in .*meta\.json/)
  assert.match(String(await findNames({ home, context: 'odd' })), /has no Docker engine/)
  assert.deepEqual(await findNames({ home, context: 'bare' }), ['bare unix:///var/run/docker.sock'])
  assert.match(String(await findNames({ home, context: 'web' })), /^The context "web" has the host "fd:\/\/x": /)
})

for (const [host, shown] of [
  ['ssh://ops:se:cr@et@m1', 'ssh://ops:…@m1": passwords are not supported;'],
  ['ssh://ops:se/cret@m1', 'ssh://ops:…@m1": this is not a valid ssh URL;'],
  ['http://ops:secret@m1/x', 'http://ops:…@m1/x": http:// is not supported by Docker; use tcp://ops:…@m1/x'],
  ['tcp:ops:secret@m1', 'tcp:ops:…@m1": slashes are missing after "tcp:"; use tcp://ops:…@m1'],
  ['tcp:/ops:secret@m1', 'tcp:/ops:…@m1": slashes are missing after "tcp:"; use tcp://ops:…@m1'],
  ['tcp:///ops:secret@m1', 'tcp:///ops:…@m1": this is a path, not a host; for a socket use unix:///ops:…@m1'],
  ['tcp://ops:se/cret@m1', 'tcp://ops:…@m1": this is not a valid host and port;'],
  ['ops:se/cret@m1', 'ops:…@m1": this is not a valid host and port;'],
] as const) {
  test(`The error for --host ${host} contains no password`, async context => {
    const text = await findNames({ home: await createHome(context), hosts: [host] })
    assert.equal(String(text).slice(0, shown.length + 8), `--host "${shown}`)
    assert.doesNotMatch(String(text), /se.?cr/)
  })
}

test('The name of a host contains no password', async context => {
  const hosts = ['tcp://ops:secret@m1', 'tcp://ops:1/secret@m1']
  assert.deepEqual(await findNames({ home: await createHome(context), hosts }), ['tcp://m1', 'tcp://ops:…@m1'])
})

test('A broken config.json is a warning, and the default context is used', async context => {
  const home = await createHome(context, { '.docker/config.json': '{' })
  const found = await findEndpoints({ hosts: [], context: null, env: {}, home })
  assert.ok(found.ok)
  assert.deepEqual(
    found.value.endpoints.map(({ name }) => name),
    ['unix:///var/run/docker.sock'],
  )
  assert.equal(found.value.warning, `${home}/.docker/config.json is not used: it is not JSON; correct or delete it`)
})

const authority = createAuthority()
const { cert, key } = authority.sign()
const ca = authority.cert

async function findTls(wishes: Partial<Wishes> & { readonly home: string }) {
  const found = await findEndpoints({ hosts: [], context: null, env: {}, ...wishes })
  if (!found.ok) return errorText(found)
  const [endpoint] = found.value.endpoints
  assert(endpoint?.kind === 'tcp')
  return endpoint.tls
}

test('A context has its own TLS certificates', async context => {
  const tls = (name: string) => `.docker/contexts/tls/${contextId(name)}/docker`
  const home = await createHome(context, {
    ...contextFile('full', { Host: 'tcp://full:2376' }),
    [`${tls('full')}/ca.pem`]: ca,
    [`${tls('full')}/cert.pem`]: cert,
    [`${tls('full')}/key.pem`]: key,
    ...contextFile('skip', { Host: 'tcp://skip:2376', SkipTLSVerify: true }),
    ...contextFile('plain', { Host: 'tcp://plain:2375' }),
    ...contextFile('bad', { Host: 'tcp://bad:2376' }),
    [`${tls('bad')}/ca.pem`]: ca,
    [`${tls('bad')}/cert.pem`]: cert,
    [`${tls('bad')}/key.pem`]: 'no key',
  })
  assert.deepEqual(await findTls({ home, context: 'full' }), { ca, cert, key, verify: true })
  const nothing = { ca: null, cert: null, key: null }
  assert.deepEqual(await findTls({ home, context: 'skip' }), { ...nothing, verify: false })
  assert.equal(await findTls({ home, context: 'plain' }), null)
  assert.match(String(await findTls({ home, context: 'bad' })), /^Can't use the TLS certificates in .*\/docker \(/)
})

test('DOCKER_TLS_VERIFY and DOCKER_TLS turn on TLS, with the certificates in DOCKER_CERT_PATH or ~/.docker', async context => {
  const home = await createHome(context, {
    '.docker/ca.pem': ca,
    'certs/ca.pem': ca,
    'certs/cert.pem': cert,
    'certs/key.pem': key,
  })
  const hosts = ['tcp://m1']
  const DOCKER_CERT_PATH = join(home, 'certs')
  const alone = { ca, cert: null, key: null }
  const verify = { verify: true }
  const skip = { verify: false }

  assert.deepEqual(await findTls({ home, hosts, env: { DOCKER_TLS_VERIFY: '1' } }), { ...alone, ...verify })
  assert.deepEqual(await findTls({ home, hosts, env: { DOCKER_TLS_VERIFY: '0' } }), { ...alone, ...verify })
  assert.deepEqual(await findTls({ home, hosts, env: { DOCKER_TLS: '1' } }), { ...alone, ...skip })
  assert.deepEqual(await findTls({ home, hosts, env: { DOCKER_TLS_VERIFY: '1', DOCKER_TLS: '1', DOCKER_CERT_PATH } }), {
    ca,
    cert,
    key,
    ...verify,
  })
  assert.equal(await findTls({ home, hosts, env: { DOCKER_CERT_PATH } }), null)
  assert.deepEqual(await findNames({ home, env: { DOCKER_TLS_VERIFY: '1' } }), ['tcp://localhost:2376'])
  assert.deepEqual(await findNames({ home, hosts: ['unix:///a'], env: { DOCKER_TLS_VERIFY: '1' } }), ['unix:///a'])
})

test('PEM files without a certificate or key are refused', async context => {
  const hosts = ['tcp://m1']
  const env = { DOCKER_TLS_VERIFY: '1' }
  const broken = await createHome(context, { '.docker/ca.pem': 'no certificate' })
  assert.match(String(await findTls({ home: broken, hosts, env })), /ca\.pem contains no certificate/)
  const empty = await createHome(context, { '.docker/ca.pem': ca, '.docker/cert.pem': cert, '.docker/key.pem': '' })
  assert.match(String(await findTls({ home: empty, hosts, env })), /key\.pem is empty/)
})

test('The error for TLS without a CA contains the expected path', async context => {
  const home = await createHome(context)
  assert.equal(
    await findTls({ home, hosts: ['tcp://m1'], env: { DOCKER_TLS_VERIFY: '1' } }),
    `DOCKER_TLS_VERIFY turns on TLS, but ${home}/.docker/ca.pem is missing; put it there, or set DOCKER_CERT_PATH to its folder`,
  )
})
