import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { deriveManagerEndpoint } from '../../../source/connections/manager-endpoint.ts'
import { findNodeEndpoint } from '../../../source/connections/node-endpoint.ts'
import { completeFoundHost } from '../../../source/engine/ssh/found-host.ts'
import { readSshConfiguration } from '../../../source/engine/ssh/ssh-configuration.ts'
import { SSH_ENDPOINT } from '../../helpers/servers/fake-ssh.ts'
import { findSshServerObstacle, startSshServer } from '../../helpers/servers/ssh-server.ts'

const M1 = { ...SSH_ENDPOINT, user: '', host: 'm1', port: null }
const M2 = { hostname: 'm2', address: '192.0.2.2:2377', hasUniqueHostname: true }
const OF_M1 = ['Host m1', 'HostName 192.0.2.1']

const configure = async (t, lines) =>
  (await startSshServer(t)).configureClient({ isHostKnown: true, hasKey: true, lines })

// These tests only print ssh's configuration. They connect to no host.
describe('another manager', { skip: findSshServerObstacle() }, () => {
  for (const [name, lines, route] of [
    ['has the default port', OF_M1, '22'],
    ['inherits the port', [...OF_M1, 'Port 2222'], '2222'],
    ['inherits the jump host', [...OF_M1, 'ProxyJump ops@192.0.2.9:23'], '22 ops@192.0.2.9:23'],
    ['inherits a command for any host', [...OF_M1, 'ProxyCommand ssh -W %h:%p gate'], '22 ssh -W %h:%p gate'],
    ['inherits no command for one host', [...OF_M1, 'ProxyCommand nc 192.0.2.1 22'], '22'],
    ['does not inherit the port of a tunnel', ['Host m1', 'HostName localhost', 'Port 2222'], '22'],
    [
      'keeps the rules for its address',
      [...OF_M1, 'Port 2222', 'ProxyJump one', 'Host 192.0.2.*', 'Port 23', 'ProxyJump two'],
      '23 two',
    ],
    [
      'keeps an exception from the rules for all hosts',
      [...OF_M1, 'Host 192.0.2.*', 'Port 22', 'ProxyJump none', 'Host *', 'Port 2222', 'ProxyJump gate'],
      '22',
    ],
    ['gets the port for its hostname', [...OF_M1, 'Port 2222', 'Host m2', 'Port 23'], '23'],
    [
      'inherits nothing if it has a HostName',
      [...OF_M1, 'Port 2222', 'ProxyJump one', 'Host m2', 'HostName 192.0.2.2'],
      '22',
    ],
  ]) {
    test(name, async t => {
      await configure(t, lines)
      const found = await completeFoundHost(deriveManagerEndpoint(M1, M2, false))
      const { port, proxyjump = [], proxycommand = [] } = await readSshConfiguration(found)
      assert.equal([...port, ...proxyjump, ...proxycommand].join(' ').replace(/[[\]]/g, ''), route)
    })
  }
})

test('a jump host with an IPv4 address is recognised as the manager', { skip: findSshServerObstacle() }, async t => {
  await configure(t, ['Host w*', 'ProxyJump ops@192.0.2.1'])
  const manager = { ...M1, user: 'ops', host: '192.0.2.1' }
  const access = { rules: [{ pattern: '*', url: 'ssh://ops@{hostname}' }], environment: { DOCKER_CONFIG: '/nowhere' } }
  const node = { id: 'n1', name: 'w1', hostname: 'w1', address: '192.0.2.4' }
  assert.equal((await findNodeEndpoint(manager, node, false, access)).value.jump, manager)
})
