import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { describeCommandLine, findNodeEndpoint } from '../../source/connections/node-endpoint.ts'
import type { Endpoint } from '../../source/engine/endpoints/endpoint.ts'
import { putSshOnPath, SSH_ENDPOINT } from '../helpers/servers/fake-ssh.ts'

const W1 = { id: 'id-of-w1', name: 'w1', hostname: 'w1', address: '10.0.0.4', engineVersion: '28.2.2', isSelf: false }
const SOCKET: Endpoint = { kind: 'unix', name: 'unix:///swarm/m1.sock', context: '', path: '/swarm/m1.sock' }

/** Returns the way to a node as the arguments of ssh or docker, or the kind of the problem. Nothing is connected. */
async function findWay(connected: Endpoint, urls: Record<string, string>, node = {}, isSimulated = false) {
  const rules = Object.entries(urls).map(([pattern, url]) => ({ pattern, url }))
  const found = await findNodeEndpoint(connected, { ...W1, ...node }, isSimulated, { rules, environment: {} })
  if (!found.ok) return found.problem.kind
  const { login, docker } = describeCommandLine(found.value, false)
  return [...login, ...docker].join(' ')
}

describe('without rules', () => {
  test('a node is reached as the same user, through the manager', async () => {
    assert.equal(await findWay(SSH_ENDPOINT, {}), '-J ops@m1 ops@10.0.0.4')
    assert.equal(await findWay({ ...SSH_ENDPOINT, port: 2222 }, {}), '-J ops@m1:2222 ops@10.0.0.4')
  })

  test("the user may come from the manager's entry in the ssh configuration", async t => {
    putSshOnPath(t, '', 'user deploy')
    assert.equal(await findWay({ ...SSH_ENDPOINT, user: '' }, {}), '-J m1 deploy@10.0.0.4')
  })

  test('there is no way from a socket', async () => {
    assert.equal(await findWay(SOCKET, {}), 'no-rule')
  })
})

describe('rules', () => {
  test('fill in the hostname and the address', async () => {
    assert.equal(await findWay(SOCKET, { '*': 'ssh://ops@{hostname}.example:22' }), '-p 22 ops@w1.example')
    assert.equal(await findWay(SOCKET, { '*': 'tcp://{address}:2376' }), '--host tcp://10.0.0.4:2376')
    assert.equal(
      await findWay(SOCKET, { '*': 'tcp://{address}:2376' }, { address: 'fd00::4' }),
      '--host tcp://[fd00::4]:2376',
    )
  })

  test('with a name or an ID come before patterns, and patterns count in their order', async () => {
    const patterns = { 'm*': 'ssh://first', 'W*': 'ssh://second', '*': 'ssh://third' }
    assert.equal(await findWay(SOCKET, patterns), 'second')
    assert.equal(await findWay(SOCKET, { ...patterns, w1: 'ssh://named' }), 'named')
    assert.equal(await findWay(SOCKET, { ...patterns, 'id-of-w1': 'ssh://named' }), 'named')
  })

  test('leave other nodes to the manager, and can forbid a node', async () => {
    assert.equal(await findWay(SSH_ENDPOINT, { w2: 'off' }), '-J ops@m1 ops@10.0.0.4')
    assert.equal(await findWay(SSH_ENDPOINT, { 'w*': 'off' }), 'off')
  })

  test('do not lead from a simulation to real machines', async () => {
    assert.equal(await findWay(SOCKET, { '*': 'ssh://ops@{hostname}' }, {}, true), '--host unix:///swarm/w1.sock')
  })
})

test('a hostname or address that is not plain leads nowhere', async () => {
  for (const hostname of ['-oProxyCommand=x', 'a@b', 'a/b', 'a b', '..', '', '0x7f000001'])
    assert.equal(await findWay(SOCKET, { '*': 'ssh://{hostname}' }, { hostname }), 'bad-name', hostname)
  for (const address of ['0.0.0.0', '224.0.0.1', 'w1.example', ''])
    assert.equal(await findWay(SSH_ENDPOINT, {}, { address }), 'bad-name', address)
})
