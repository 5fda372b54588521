import assert from 'node:assert/strict'
import { spawn, spawnSync } from 'node:child_process'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { test } from 'node:test'
import { type DockerCli, dockerClis } from '../../helpers/docker-cli/docker-clis.ts'
import { contextId } from '../../helpers/docker-cli/docker-config.ts'
import { createAuthority } from '../../helpers/servers/certificates.ts'
import type { Order, Reached, Setting } from './reach-engine.ts'

type Row = Setting & {
  /** The first request that docker and swarmtop send, with the place where it arrives. */
  readonly reaches?: string
  /** Or why swarmtop fails. Docker sends no request either. */
  readonly fails?: RegExp
  /** What both warn of. */
  readonly warns?: RegExp
  /** The first version of docker that does so. */
  readonly since?: number
  /** Why docker does something else. */
  readonly differs?: string
}

const authority = createAuthority()
const stranger = createAuthority()
const server = authority.sign('DNS:engine.test', 'DNS:proxy.test', 'DNS:localhost', 'IP:10.77.0.1')
const client = authority.sign()

/** Certificates that the system trusts. */
const ROOTS = '/run/roots.pem'

const HOST = 'tcp://engine.test:2375'
const TLS_HOST = 'tcp://engine.test:2376'
const CA = { 'ca.pem': authority.cert }
const PEMS = { ...CA, 'cert.pem': client.cert, 'key.pem': client.key }
const BY_TLS = 'by TLS to engine.test'
const CERTIFIED = `${BY_TLS} with a client certificate`
const PROXY = { HTTP_PROXY: 'http://proxy.test:3128', HTTPS_PROXY: 'http://proxy.test:3128' }

const below = (folder: string, files: Readonly<Record<string, string | null>>) =>
  Object.fromEntries(Object.entries(files).map(([name, content]) => [`${folder}/${name}`, content]))
const metaFile = (content: string) => ({ [`.docker/contexts/meta/${contextId('c')}/meta.json`]: content })
const contextAt = (Host: string, more: object = {}) =>
  metaFile(JSON.stringify({ Name: 'c', Metadata: {}, Endpoints: { docker: { Host, ...more } } }))
const tlsOfContext = (files: Readonly<Record<string, string | null>>) =>
  below(`.docker/contexts/tls/${contextId('c')}/docker`, files)
const config = (content: string) => ({ '.docker/config.json': content, ...contextAt('unix:///run/other.sock') })
const headers = (HttpHeaders: unknown) => ({ '.docker/config.json': JSON.stringify({ HttpHeaders }) })

const DEFAULT = '/run/docker.sock /_ping'
const OTHER = '/run/other.sock /_ping'
const DIRECT = 'engine.test:2375 /_ping'
const PROXIED = 'proxy.test:3128 http://engine.test:2375/_ping'

const ROWS: Readonly<Record<string, Row>> = {
  'no setting': { reaches: DEFAULT },

  // config.json
  'config.json with a context': { files: config('{"currentContext":"c"}'), reaches: OTHER },
  'config.json with names in another case': { files: config('{"CURRENTcontext":"c"}'), reaches: OTHER },
  'config.json with a bracket too many': { files: config('{"currentContext":"c"}}'), reaches: OTHER },
  'config.json that is empty': { files: config(''), reaches: DEFAULT },
  'config.json that is null': { files: config('null'), reaches: DEFAULT },
  'config.json that is not JSON': { files: config('{"currentContext":"c"'), reaches: DEFAULT, warns: /config\.json/ },
  'config.json that is a list': { files: config('["c"]'), reaches: DEFAULT, warns: /config\.json/ },
  'config.json with a byte-order mark': {
    files: config('\ufeff{"currentContext":"c"}'),
    reaches: DEFAULT,
    warns: /config\.json/,
  },
  'config.json that is a folder': { files: { '.docker/config.json': null }, reaches: DEFAULT, warns: /config\.json/ },
  'config.json of another user': {
    files: config('{"currentContext":"c"}'),
    forbidden: '.docker/config.json',
    reaches: DEFAULT,
    warns: /permission denied/,
  },
  'a .docker folder of another user': {
    files: config('{"currentContext":"c"}'),
    forbidden: '.docker',
    reaches: DEFAULT,
    warns: /permission denied/,
  },
  'config.json with a context that is a number': {
    files: config('{"currentContext":7}'),
    reaches: DEFAULT,
    warns: /currentContext/,
  },
  'config.json with broken headers': {
    files: config('{"currentContext":"c","HttpHeaders":7}'),
    reaches: OTHER,
    warns: /HttpHeaders/,
  },
  'a missing current context': {
    files: { '.docker/config.json': '{"currentContext":"gone"}' },
    fails: /^currentContext in ~\/\.docker\/config\.json: there is no context "gone"/,
  },
  DOCKER_CONFIG: {
    env: { DOCKER_CONFIG: '~/settings' },
    files: below('settings', { 'config.json': '{"HttpHeaders":{"X-Place":"settings"}}' }),
    reaches: `${DEFAULT} x-place=settings`,
  },

  // contexts
  '--context': { context: 'c', files: contextAt('unix:///run/other.sock'), reaches: OTHER },
  '--context against DOCKER_HOST': {
    context: 'c',
    env: { DOCKER_HOST: HOST },
    files: contextAt('unix:///run/other.sock'),
    reaches: OTHER,
  },
  '--context default': { context: 'default', files: config('{"currentContext":"c"}'), reaches: DEFAULT },
  '--context default with DOCKER_HOST': { context: 'default', env: { DOCKER_HOST: HOST }, reaches: DIRECT },
  DOCKER_CONTEXT: { env: { DOCKER_CONTEXT: 'c' }, files: contextAt('unix:///run/other.sock'), reaches: OTHER },
  'DOCKER_HOST against DOCKER_CONTEXT': {
    env: { DOCKER_CONTEXT: 'c', DOCKER_HOST: HOST },
    files: contextAt('unix:///run/other.sock'),
    reaches: DIRECT,
  },
  'a context that does not exist': { context: 'gone', fails: /^--context: there is no context "gone"/ },
  'a context that is not JSON': { context: 'c', files: metaFile('{'), fails: /meta\.json: it is not JSON/ },
  'a context of another user': {
    context: 'c',
    files: contextAt('unix:///run/other.sock'),
    forbidden: '.docker/contexts',
    fails: /meta\.json: permission denied/,
  },
  'a context with names in another case': {
    context: 'c',
    files: metaFile('{"name":"c","endpoints":{"docker":{"HOST":"unix:///run/other.sock"}}}'),
    reaches: OTHER,
  },
  'a context without an engine': { context: 'c', files: metaFile('{"Name":"c"}'), fails: /has no Docker engine/ },
  'a context without a host': { context: 'c', files: contextAt(''), reaches: DEFAULT },
  'a context with tcp:// and no port': {
    context: 'c',
    files: contextAt('tcp://engine.test/base'),
    reaches: 'engine.test:80 /base/_ping',
  },
  'a context with tcp://, TLS and no port': {
    context: 'c',
    files: { ...contextAt('tcp://engine.test'), ...tlsOfContext(PEMS) },
    reaches: `engine.test:443 ${CERTIFIED} /_ping`,
  },
  'a context with http://': {
    context: 'c',
    files: contextAt('http://engine.test:2375'),
    reaches: DIRECT,
  },
  'a context with http:// and a path': {
    context: 'c',
    files: contextAt('http://engine.test:2375/base'),
    fails: /only tcp:\/\/ can have a path; use tcp:\/\/engine\.test:2375\/base$/,
  },
  'a context with https:// and no certificates': {
    context: 'c',
    files: contextAt('https://engine.test:2376'),
    reaches: 'engine.test:2376 /_ping',
  },
  'a context with https:// and certificates': {
    context: 'c',
    files: { ...contextAt('https://engine.test'), ...tlsOfContext(PEMS) },
    reaches: `engine.test:443 ${CERTIFIED} /_ping`,
  },
  'a context without a scheme': {
    context: 'c',
    files: contextAt('engine.test:2375'),
    fails: /has the host "engine\.test:2375": this is not a URL; use /,
  },

  // DOCKER_HOST and --host
  'tcp:// without a port': { host: 'tcp://engine.test', reaches: DIRECT },
  'tcp:// alone': { host: 'tcp://', reaches: 'localhost:2375 /_ping' },
  'tcp:// with a path': { host: 'tcp://engine.test/base/', reaches: 'engine.test:2375 /base/_ping' },
  'tcp:// with a user': { host: 'tcp://u:secret@engine.test:2375', reaches: DIRECT },
  'tcp:// with a query': { host: 'tcp://engine.test:2375?x=1', reaches: DIRECT },
  'a host without a scheme': { host: 'engine.test', reaches: DIRECT },
  'an IPv6 address alone': { host: '::1', reaches: 'localhost:2375 /_ping' },
  'DOCKER_HOST with spaces': { env: { DOCKER_HOST: ' unix:///run/other.sock ' }, reaches: OTHER },
  'an empty DOCKER_HOST': { env: { DOCKER_HOST: '' }, reaches: DEFAULT },
  'unix:// alone': { host: 'unix://', reaches: DEFAULT },
  'unix:// with a relative path': { host: 'unix://../other.sock', reaches: OTHER },
  'unix:// and two slashes': { host: 'unix://run/other.sock', fails: /use unix:\/\/\/run\/other\.sock$/ },
  'unix: and one slash': { host: 'unix:/run/other.sock', fails: /use unix:\/\/\/run\/other\.sock$/ },
  'tcp: and one slash': { host: 'tcp:/engine.test', fails: /use tcp:\/\/engine\.test$/ },
  'ssh: without slashes': { host: 'ssh:engine.test', fails: /use ssh:\/\/engine\.test$/ },
  'a path in ~': { host: '~/docker.sock', fails: /use unix:\/\/\$HOME\/docker\.sock$/ },
  'unix:// with a path in ~': { host: 'unix://~/docker.sock', fails: /use unix:\/\/\$HOME\/docker\.sock$/ },
  'http:// in --host': { host: 'http://engine.test:2375', fails: /use tcp:\/\/engine\.test:2375$/ },
  'a path alone': {
    host: '/run/other.sock',
    fails: /use unix:\/\/\/run\/other\.sock$/,
    differs: 'docker asks localhost:2375 for a path that begins with /run/other.sock',
  },

  // ssh
  'ssh://': { host: 'ssh://ops@engine.test', reaches: 'ssh -l ops engine.test docker system dial-stdio' },
  'ssh:// with a port and a socket': {
    host: 'ssh://engine.test:2222/run/other.sock',
    reaches: 'ssh -p 2222 engine.test docker --host=unix:///run/other.sock system dial-stdio',
    since: 24,
  },
  'a context with ssh://': {
    context: 'c',
    files: contextAt('ssh://engine.test'),
    reaches: 'ssh engine.test docker system dial-stdio',
  },

  // TLS
  DOCKER_TLS_VERIFY: {
    host: TLS_HOST,
    env: { DOCKER_TLS_VERIFY: '1' },
    files: below('.docker', PEMS),
    reaches: `engine.test:2376 ${CERTIFIED} /_ping`,
  },
  'DOCKER_TLS_VERIFY=0 with DOCKER_CERT_PATH': {
    host: TLS_HOST,
    env: { DOCKER_TLS_VERIFY: '0', DOCKER_CERT_PATH: '~/certs' },
    files: below('certs', CA),
    reaches: `engine.test:2376 ${BY_TLS} /_ping`,
  },
  'DOCKER_TLS_VERIFY without a host': {
    env: { DOCKER_TLS_VERIFY: '1' },
    files: below('.docker', CA),
    reaches: 'localhost:2376 by TLS to localhost /_ping',
  },
  'DOCKER_TLS_VERIFY without a CA': {
    host: TLS_HOST,
    env: { DOCKER_TLS_VERIFY: '1' },
    fails: /\.docker\/ca\.pem is missing/,
  },
  'DOCKER_TLS_VERIFY without a CA on a socket': {
    host: 'unix:///run/other.sock',
    env: { DOCKER_TLS_VERIFY: '1' },
    reaches: OTHER,
    differs: 'docker wants a CA that it does not use',
  },
  'DOCKER_TLS_VERIFY with a broken CA': {
    host: TLS_HOST,
    env: { DOCKER_TLS_VERIFY: '1' },
    files: below('.docker', { 'ca.pem': 'broken' }),
    fails: /ca\.pem contains no certificate/,
  },
  'DOCKER_TLS_VERIFY with the CA of another': {
    host: TLS_HOST,
    env: { DOCKER_TLS_VERIFY: '1' },
    files: below('.docker', { 'ca.pem': stranger.cert }),
    fails: /certificate of engine\.test:2376 is not trusted/,
  },
  'DOCKER_TLS with the CA of another': {
    host: TLS_HOST,
    env: { DOCKER_TLS: '1' },
    files: below('.docker', { 'ca.pem': stranger.cert }),
    reaches: `engine.test:2376 ${BY_TLS} /_ping`,
  },
  'an empty key': {
    host: TLS_HOST,
    env: { DOCKER_TLS_VERIFY: '1' },
    files: below('.docker', { ...PEMS, 'key.pem': '' }),
    fails: /key\.pem is empty/,
  },
  'DOCKER_CERT_PATH alone': {
    host: HOST,
    env: { DOCKER_CERT_PATH: '~/certs' },
    files: below('certs', PEMS),
    reaches: DIRECT,
  },
  'DOCKER_TLS_VERIFY with a context': {
    context: 'c',
    env: { DOCKER_TLS_VERIFY: '1' },
    files: contextAt(HOST),
    reaches: DIRECT,
  },
  'a context that skips the check': {
    context: 'c',
    files: contextAt(TLS_HOST, { SkipTLSVerify: true }),
    reaches: `engine.test:2376 ${BY_TLS} /_ping`,
  },
  'a context with an empty TLS folder, and a certificate that the system trusts': {
    context: 'c',
    env: { SSL_CERT_FILE: ROOTS },
    files: { ...contextAt(TLS_HOST), ...tlsOfContext({ '': null }) },
    reaches: `engine.test:2376 ${BY_TLS} /_ping`,
  },

  // headers
  HttpHeaders: {
    host: HOST,
    files: headers({ 'X-Token': 'a b', Authorization: 'Basic x', 'User-Agent': 'me', Host: 'other' }),
    reaches: `${DIRECT} authorization=Basic x x-token=a b`,
  },
  'HttpHeaders on a socket': { files: headers({ 'X-Token': 'ü' }), reaches: `${DEFAULT} x-token=Ã¼` },
  'HttpHeaders with a space in a name': {
    files: headers({ 'X Token': 'secret' }),
    fails:
      /^HttpHeaders in the docker config\.json: the name or the value of header 1 is not valid in HTTP; correct or remove it$/,
  },
  'DOCKER_CUSTOM_HEADERS against HttpHeaders': {
    env: { DOCKER_CUSTOM_HEADERS: 'x-one=1,"x-two=a,b""c", x-three =,x-one=3' },
    files: headers({ 'X-Token': 'a' }),
    reaches: `${DEFAULT} x-one=3 x-three= x-two=a,b"c`,
    since: 27,
  },
  'DOCKER_CUSTOM_HEADERS without a value': {
    env: { DOCKER_CUSTOM_HEADERS: 'secret' },
    fails: /^DOCKER_CUSTOM_HEADERS is not a list of headers; write it as X-One=1,"X-Two=a,b"$/,
    since: 27,
  },

  // proxies
  HTTP_PROXY: { host: HOST, env: PROXY, reaches: PROXIED },
  'HTTP_PROXY with a path': {
    host: `${HOST}/base`,
    env: PROXY,
    reaches: 'proxy.test:3128 http://engine.test:2375/base/_ping',
  },
  'http_proxy without a scheme': { host: HOST, env: { http_proxy: 'proxy.test:3128' }, reaches: PROXIED },
  'HTTP_PROXY with a password': {
    host: HOST,
    env: { HTTP_PROXY: 'http://u%40x:p%3Aw@proxy.test' },
    reaches: 'proxy.test:80 http://engine.test:2375/_ping proxy-authorization=Basic dUB4OnA6dw==',
  },
  'HTTP_PROXY that nobody answers': {
    host: HOST,
    env: { HTTP_PROXY: 'http://u:secret@proxy.test:99' },
    fails: /^Can't reach engine\.test:2375 through the proxy proxy\.test:99 \(connection refused\)/,
  },
  'HTTP_PROXY that is no URL': {
    host: HOST,
    env: { HTTP_PROXY: 'http://u:secret@proxy.test:port' },
    fails: /^HTTP_PROXY is not a valid URL; write it as http:\/\/HOST:PORT$/,
  },
  'HTTP_PROXY that is no URL, for a host in NO_PROXY': {
    host: HOST,
    env: { HTTP_PROXY: 'http://proxy.test:port', NO_PROXY: 'engine.test' },
    reaches: DIRECT,
  },
  'HTTP_PROXY by SOCKS': {
    host: HOST,
    env: { HTTP_PROXY: 'socks5://proxy.test' },
    reaches: 'engine.test:2375 by SOCKS to proxy.test:1080 /_ping',
  },
  // Docker's build of 28 ignores the variable too, but Debian's does not.
  ALL_PROXY: { host: HOST, env: { ALL_PROXY: 'socks5://proxy.test' }, reaches: DIRECT, since: 29 },
  'HTTP_PROXY with a context': {
    context: 'c',
    env: PROXY,
    files: contextAt('tcp://engine.test'),
    reaches: 'proxy.test:3128 http://engine.test/_ping',
  },
  'HTTP_PROXY with a socket': { env: PROXY, reaches: DEFAULT },
  'HTTP_PROXY with localhost': { host: 'tcp://localhost:2375', env: PROXY, reaches: 'localhost:2375 /_ping' },
  'HTTP_PROXY with 127.3.4.5': { host: 'tcp://127.3.4.5:2375', env: PROXY, reaches: '127.3.4.5:2375 /_ping' },
  'HTTP_PROXY with TLS': {
    host: TLS_HOST,
    env: { HTTP_PROXY: PROXY.HTTP_PROXY, DOCKER_TLS_VERIFY: '1' },
    files: below('.docker', CA),
    reaches: `engine.test:2376 ${BY_TLS} /_ping`,
  },
  HTTPS_PROXY: {
    host: TLS_HOST,
    env: { HTTPS_PROXY: 'http://u:p@proxy.test:3128', DOCKER_TLS_VERIFY: '1' },
    files: below('.docker', PEMS),
    reaches: `engine.test:2376 ${CERTIFIED} by CONNECT to proxy.test:3128 proxy-authorization=Basic dTpw /_ping`,
  },
  'HTTPS_PROXY by TLS': {
    host: TLS_HOST,
    env: { HTTPS_PROXY: 'https://proxy.test:3128', DOCKER_TLS_VERIFY: '1' },
    files: below('.docker', CA),
    reaches: `engine.test:2376 ${BY_TLS} by CONNECT to proxy.test:3128 by TLS to proxy.test /_ping`,
  },
  'HTTPS_PROXY by SOCKS': {
    host: TLS_HOST,
    env: { HTTPS_PROXY: 'socks5://proxy.test:1080', DOCKER_TLS_VERIFY: '1' },
    files: below('.docker', CA),
    reaches: `engine.test:2376 ${BY_TLS} by SOCKS to proxy.test:1080 /_ping`,
  },
  'NO_PROXY *': { host: HOST, env: { ...PROXY, NO_PROXY: '*' }, reaches: DIRECT },
  'NO_PROXY with a list': { host: HOST, env: { ...PROXY, NO_PROXY: ' x.test , ENGINE.test' }, reaches: DIRECT },
  'NO_PROXY with the port': { host: HOST, env: { ...PROXY, NO_PROXY: 'engine.test:2375' }, reaches: DIRECT },
  'NO_PROXY with another port': { host: HOST, env: { ...PROXY, NO_PROXY: 'engine.test:2376' }, reaches: PROXIED },
  'NO_PROXY with the domain': { host: HOST, env: { ...PROXY, no_proxy: '.test' }, reaches: DIRECT },
  'NO_PROXY with a dot before the host': { host: HOST, env: { ...PROXY, NO_PROXY: '.engine.test' }, reaches: PROXIED },
  'NO_PROXY with the end of a name': { host: HOST, env: { ...PROXY, NO_PROXY: 'ngine.test' }, reaches: PROXIED },
  'NO_PROXY with a subnet': {
    host: 'tcp://10.77.0.1:2375',
    env: { ...PROXY, NO_PROXY: '10.77.0.0/16' },
    reaches: DIRECT,
  },
  'NO_PROXY with the address of a name': { host: HOST, env: { ...PROXY, NO_PROXY: '10.77.0.1' }, reaches: PROXIED },
}

/** Mounts stay inside. */
const ALONE = ['--mount', '--propagation', 'private', '--net']

const clis = dockerClis()
const rows = Object.entries(ROWS)

test('swarmtop reaches what docker reaches', { skip: whyNoNetwork() }, async suite => {
  const [ours, ...theirs] = await Promise.all([null, ...clis].map(cli => reachAll(cli)))
  for (const [index, [name, row]] of rows.entries()) {
    const { reaches = '', fails, warns = /^$/ } = row
    await suite.test(`${name}: swarmtop`, () => {
      const found = ours?.[index]
      assert.equal(found?.request, reaches)
      assert.match(found.error, fails ?? /^$/)
      assert.match(found.warning, warns)
      assert.doesNotMatch(found.error + found.warning, /secret/)
    })
    for (const [number, { version }] of clis.entries()) {
      const isOlder = Number.parseInt(version, 10) < (row.since ?? 0)
      await suite.test(`${name}: docker ${version}`, { skip: row.differs ?? isOlder }, () => {
        const found = theirs[number]?.[index]
        assert.equal(found?.request, reaches)
        assert.equal(found.error === '', fails === undefined, found.error)
        if (fails === undefined) assert.match(found.warning, warns)
      })
    }
  }
})

function whyNoNetwork(): string | false {
  const { status, stderr } = spawnSync('unshare', [...ALONE, 'true'], { encoding: 'utf8' })
  if (status === 0) return false
  const reason = `unshare is not permitted: ${stderr ?? 'it is not installed'}`
  if (process.env.SWARMTOP_LAB === 'required') throw new Error(`The lab is required, but ${reason}`)
  return reason
}

/** Docker's default socket and all ports belong to the mock there, and nothing leads out. */
const ENTER_NETWORK = `
  set -e
  ip link set lo up
  ip address add 10.77.0.1/24 dev lo
  ip address add 10.77.0.2/24 dev lo
  run=$(realpath /var/run)
  mount -t tmpfs -o mode=755 tmpfs "$run"
  [ "$run" = /run ] || mount --bind "$run" /run
  printf '%s\\n' '127.0.0.1 localhost' '::1 localhost' '10.77.0.1 engine.test' '10.77.0.2 proxy.test' > /run/hosts
  mount --bind /run/hosts /etc/hosts
  : > /run/resolv.conf
  [ ! -e /etc/resolv.conf ] || mount --bind /run/resolv.conf /etc/resolv.conf
  exec "$@"`

/** Starts a client with the setting of each row, one after the other: requests do not say which client sent them. */
async function reachAll(cli: DockerCli | null): Promise<readonly Reached[]> {
  const program = [process.execPath, join(import.meta.dirname, 'reach-engine.ts')]
  const inside = spawn('unshare', [...ALONE, 'sh', '-c', ENTER_NETWORK, 'sh', ...program], {
    stdio: ['pipe', 'pipe', 'inherit'],
    // Node reads this variable once for all rows, docker for each.
    env: { ...process.env, SSL_CERT_FILE: ROOTS },
  })
  const order: Order = {
    docker: cli?.path ?? null,
    settings: rows.map(([, row]) => row),
    files: { [ROOTS]: authority.cert },
    ...server,
  }
  inside.stdin.end(JSON.stringify(order))
  return JSON.parse(await text(inside.stdout))
}
