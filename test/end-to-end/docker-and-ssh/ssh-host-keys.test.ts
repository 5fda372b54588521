import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { type TestContext, test } from 'node:test'
import { deriveManagerEndpoint } from '../../../source/connections/manager-endpoint.ts'
import { describeCommandLine, findNodeEndpoint } from '../../../source/connections/node-endpoint.ts'
import { openForTest, startFakeEngine } from '../../helpers/servers/fake-engine.ts'
import { SSH_ENDPOINT } from '../../helpers/servers/fake-ssh.ts'
import { findSshServerObstacle, startSshServer } from '../../helpers/servers/ssh-server.ts'

const NODE = { id: 'n2', name: 'm2', hostname: 'm2', hasUniqueHostname: true, address: '127.0.0.1', isSelf: false }
const [OK, UNKNOWN, CHANGED, REVOKED] = [/^ok$/, /No \S+ host key is known/, /has changed/, /revoked/i]

/** `KEY` is the key of the server, `OTHER` another one, and `PORT` its port. */
const CASES = [
  ['only the name is known', '[m2]:PORT KEY', OK],
  ['the name is known without the port', 'm2 KEY', OK],
  ['the name is hashed', '[m2]:PORT KEY', OK, { isHashed: true }],
  ['the node writes its name in capitals', '[m2]:PORT KEY', OK, { node: { hostname: 'M2' } }],
  ['the name stands for another', '[m2.localhost]:PORT KEY', OK, { lines: ['Host m2', 'HostName m2.localhost'] }],
  ['the name has an alias', 'second KEY', OK, { lines: ['Host m2', 'HostKeyAlias second'] }],
  ['the name has a file of its own', '', OK, { ofName: 'm2 KEY' }],
  ['another key is revoked for all hosts', '@revoked * OTHER\nm2 KEY', OK],
  ['the address is known, and the name has another key', '[127.0.0.1]:PORT KEY\nm2 OTHER', OK],
  ['nothing is known', '', UNKNOWN],
  ['only another name is known', 'm3 KEY', UNKNOWN],
  ['another node has the name too', 'm2 KEY', UNKNOWN, { node: { hasUniqueHostname: false } }],
  ['the name is not plain', '[m2]:PORT KEY', UNKNOWN, { node: { hostname: '[m2]:PORT' } }],
  ['the key of the name has changed', '[m2]:PORT OTHER\nm2 KEY', CHANGED],
  ['the key of the address has changed', '[127.0.0.1]:PORT OTHER\n[m2]:PORT KEY', CHANGED],
  ['a line for both has another key', '[m2]:PORT,[127.0.0.1]:PORT OTHER\n[m2]:PORT KEY', CHANGED],
  ['the key is revoked for the address', '@revoked [127.0.0.1]:PORT KEY\n[m2]:PORT KEY', REVOKED],
  ['the key is revoked for the name', '@revoked m2 KEY\nm2 KEY', REVOKED],
  ['the key is revoked for all hosts', '@revoked * KEY\nm2 KEY', REVOKED],
]

/** The client would accept a new key and store further ones, if swarmtop let it. */
async function start(t: TestContext) {
  const fake = await startFakeEngine(t)
  const ssh = await startSshServer(t)
  const folder = dirname(ssh.keyFile)
  const readKey = (name: string) =>
    readFileSync(join(folder, `${name}.pub`), 'utf8')
      .split(' ', 2)
      .join(' ')
  const fill = (text: string) =>
    text.replace(/PORT|KEY|OTHER/g, word => ({ PORT: ssh.port, KEY: readKey('host'), OTHER: readKey('client') })[word])
  const configure = (known: string, { lines = [], ofName = '', isHashed = false } = {}) => {
    const ownFile = join(folder, 'known for m2')
    const own = ofName === '' ? [] : ['Host m2', `UserKnownHostsFile "${ownFile}"`]
    const common = ['Host *', `Port ${ssh.port}`, 'UpdateHostKeys yes', 'CheckHostIP yes']
    ssh.configureClient({ isHostKnown: false, hasKey: true, acceptsNew: true, lines: [...lines, ...own, ...common] })
    writeFileSync(ownFile, fill(`${ofName}\n`))
    writeFileSync(ssh.knownHostsFile, fill(`${known}\n`))
    if (isHashed) execFileSync('ssh-keygen', ['-H', '-f', ssh.knownHostsFile], { stdio: 'ignore' })
  }
  const named = { ...SSH_ENDPOINT, user: '', host: 'm1.localhost', socketPath: fake.endpoint.path }
  return { ssh, named, fill, configure }
}

test('the host key of a found manager', { skip: findSshServerObstacle() }, async suite => {
  const { ssh, named, fill, configure } = await start(suite)
  for (const [title, known, expected, { node = {}, ...options } = {}] of CASES) {
    await suite.test(`is ${expected === OK ? 'accepted' : 'refused'} if ${title}`, async t => {
      configure(known, options)
      const [before, { connections }] = [readFileSync(ssh.knownHostsFile, 'utf8'), ssh.count()]
      const manager = { ...NODE, ...node, hostname: fill(node.hostname ?? NODE.hostname) }
      const answer = await openForTest(t, deriveManagerEndpoint(named, manager, false)).ping(t.signal)
      assert.match(answer.ok ? 'ok' : answer.problem.stderr, expected)
      assert.equal(ssh.count().connections, connections + 1)
      assert.equal(readFileSync(ssh.knownHostsFile, 'utf8'), before)
    })
  }
})

test('the key of its name serves for a node', { skip: findSshServerObstacle() }, async t => {
  const { ssh, named, configure } = await start(t)
  const lines = ['Host m1.localhost', 'HostName 127.0.0.1', 'HostKeyAlias m1']
  configure('m1 KEY\nm2 KEY', { lines })
  const before = readFileSync(ssh.knownHostsFile, 'utf8')
  for (const rules of [[], [{ pattern: '*', url: `ssh://{address}${named.socketPath}` }]]) {
    const { value: endpoint } = await findNodeEndpoint(named, NODE, false, { rules, environment: {} })
    assert(describeCommandLine(endpoint, false).login.includes('HostKeyAlias=m2'))
    assert((await openForTest(t, endpoint).ping(t.signal)).ok)
  }
  assert.equal(readFileSync(ssh.knownHostsFile, 'utf8'), before)
})
