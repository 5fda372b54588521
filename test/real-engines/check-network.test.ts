import assert from 'node:assert/strict'
import { once } from 'node:events'
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { type TestContext, test } from 'node:test'
import Docker from 'dockerode'
import { describeProbeNetwork, describeProbeService } from '../../source/swarm/network/probes.ts'
import { onSockets, swarmtop } from '../helpers/built-program.ts'
import { atEnd } from '../helpers/process/at-end.ts'
import { temporaryFolder } from '../helpers/process/temporary-folder.ts'
import { waitFor } from '../helpers/process/wait-for.ts'
import { pressUntilShown } from '../helpers/terminal/maintenance-keys.ts'
import { run } from './lab/commands.ts'
import { newSwarm } from './lab/process-lab.ts'
import { startSshServers } from './lab/ssh-servers.ts'

/* The lab's kernel may lack IPVS and ESP. So services use dnsrr and host ports, and no network is encrypted. */

const TRAFFIC = ['--traffic', '--image', 'swarmtop-lab:1']

test('a healthy swarm has no fault during a rolling update, in five runs', async t => {
  const { docker, check, waitUntilClean } = await prepare(t, true)
  await docker('service create --name api --replicas 9 --update-delay 1s', ...IN_BACK, 'swarmtop-lab:1')
  for (let round = 0; round < 5; round++) {
    await docker(
      'service update --detach --force --no-resolve-image api --update-order',
      round % 2 ? 'start-first' : 'stop-first',
    )
    await waitFor(
      'the update',
      async () => (await docker('service inspect api --format {{.UpdateStatus.State}}')) === 'updating',
    )
    const { code, checks, faults } = await check(TRAFFIC)
    assert.deepEqual([code, checks.tables, checks.traffic, faults], [0, 'fine', 'fine', []])
  }
  await waitUntilClean()
})

test('a closed 7946 is found in the tables, and by traffic without access to the nodes', async t => {
  const { docker, check, drop } = await prepare(t)
  for (const protocol of ['tcp', 'udp']) await drop('node3', `-p ${protocol} --dport 7946`)
  await waitFor(
    'the loss of the peer',
    async () => (await docker('network inspect back --format', '{{len .Peers}}')) === '2',
  )
  const [tables, traffic] = await Promise.all([check(['--read-only']), check(TRAFFIC, { hasAccess: false })])
  assert.equal(traffic.checks.traffic, 'fault')
  for (const result of [tables, traffic]) assertFault(result, 'missing-peer', 'node3', /7946/)
  assert.equal(tables.faults[0].confirm.command, 'nc -zv -w 3 10.93.0.3 7946')
})

test('a node that gets no updates has a stale address and lacks the new task', async t => {
  const { docker, check, drop } = await prepare(t)
  await docker('service create --name db --constraint node.hostname==node1', ...IN_BACK, 'swarmtop-lab:1')
  // The small pings of the gossip still pass, so the node stays a peer.
  await drop('node3', '-p tcp --dport 7946')
  await drop('node3', '-p udp --dport 7946 -m length --length 250:')
  await docker('service update --force --no-resolve-image db')
  const { faults } = await check([])
  assert.deepEqual(
    faults.map(({ kind, nodes, services }) => `${kind} ${nodes} ${services}`),
    ['missing-task node3 db', 'stale-address node3 db'],
  )
})

test('a closed 4789 leaves the tables whole, and is found by traffic', async t => {
  const { check, drop } = await prepare(t)
  await drop('node2', '-p udp --dport 4789')
  const result = await check(TRAFFIC)
  assert.equal(result.checks.tables, 'fine')
  assertFault(result, 'blocked', 'node2', /4789\/udp/)
})

test('a drained manager leaves the check incomplete, unless it is skipped', async t => {
  const { docker, check } = await prepare(t)
  await docker('node update --availability drain node1')
  await waitFor('the end of its task', async () => (await docker('ps --quiet')) === '')
  assert.equal((await check(TRAFFIC)).code, 3)
  assert.equal((await check([...TRAFFIC, '--skip-drained'])).code, 0)
})

test('a fault of the dashboard reaches Problems, and a fix of the doctor reaches the swarm', async t => {
  const { lab, docker, drop, waitUntilClean } = await prepare(t)
  await drop('node2', '-p udp --dport 4789')
  const dashboard = swarmtop(onSockets(lab.socket('node1'))).open(t)
  await dashboard.waitForScreen('web')
  dashboard.type(`:check-network ${TRAFFIC.join(' ')}\r`)
  await dashboard.waitForScreen('runs swarmtop-lab:1 on 3 nodes')
  await pressUntilShown(dashboard, 'y', 'Checking')
  await waitFor('the senders', async () => /-send\./.test(await docker('ps')))
  await waitUntilClean()
  dashboard.type('1')
  await dashboard.waitForScreen(/✗ network .*No traffic passes between node2/)
  await docker('node update --availability pause node3')
  dashboard.type('!')
  await dashboard.waitForScreen('node3 is paused')
  dashboard.type('G')
  await dashboard.waitForScreen('▸ Activate node3')
  dashboard.type('\t')
  await dashboard.waitForScreen('Enter fix')
  dashboard.type('\r')
  await dashboard.waitForScreen('Activate node3?')
  await pressUntilShown(dashboard, 'y', 'activate node3')
  await waitFor(
    'the change',
    async () => (await docker('node inspect node3 --format {{.Spec.Availability}}')) === 'active',
  )
})

test('lost large packets name the MTU, and a network with that MTU passes', async t => {
  const { docker, check, drop } = await prepare(t)
  await drop('node3', '-p udp --dport 4789 -m length --length 1381:')
  assertFault(await check(TRAFFIC, { hasAccess: false }), 'mtu', 'node3', /MTU 1380 works/)
  await docker('network create --driver overlay --opt com.docker.network.driver.mtu=1380 small')
  assert.equal((await check(['small', ...TRAFFIC], { hasAccess: false })).code, 0)
})

for (const [protocol, number] of [
  ['TCP', 6],
  ['UDP', 17],
] as const) {
  test(`lost ${protocol} is found although ping passes`, async t => {
    const { check, drop } = await prepare(t)
    // Byte 59 is the protocol of the packet inside VXLAN.
    await drop('node2', `-p udp --dport 4789 -m u32 --u32 56&0xff=${number}`)
    const result = await check(TRAFFIC)
    assertFault(result, 'only-ping', 'node2', /checksum/)
    assert.ok(result.faults[0].text.endsWith(`but not ${protocol}`))
  })
}

test('a closed published port is found from the manager, over ssh and on the machine itself', async t => {
  const { lab, check, drop, enter } = await prepare(t)
  await drop('node3', '-p tcp --dport 8080')
  assertFault(await check(['--ports'], { wrapper: ['nsenter', enter('node1')] }), 'port', 'node3', /no reply/)
  const ssh = await startSshServers(lab.machines, temporaryFolder(t))
  atEnd(t, ssh.stopAll)
  const { code, out } = await swarmtop(['check-network', '--ports', ...TRAFFIC, '-H', 'ssh://root@node1'], {
    env: { PATH: ssh.path },
  }).run()
  assert.match(
    out,
    /tables +agree.*traffic +TCP and UDP pass.*web: port 8080 answers on 2 of 3 nodes.*does not answer on node3/s,
  )
  assert.equal(code, 1)
})

test('nothing is left after Ctrl+C, in the command and in the dashboard', async t => {
  const { lab, docker, drop, waitUntilClean } = await prepare(t)
  await drop('node2', '-p udp --dport 4789')
  const waitForSenders = () => waitFor('the senders', async () => /-send\./.test(await docker('ps')))
  const child = swarmtop(['check-network', ...TRAFFIC, ...onSockets(lab.socket('node1'))]).spawn(t)
  await waitForSenders()
  child.kill('SIGINT')
  assert.deepEqual(await once(child, 'exit'), [130, null])
  assert.doesNotMatch((await docker('service ls')) + (await docker('network ls')), /swarmtop-probe/)
  await waitUntilClean()

  const dashboard = swarmtop(onSockets(lab.socket('node1'))).open(t)
  await dashboard.waitForScreen('web')
  dashboard.type(`:check-network ${TRAFFIC.join(' ')}\r`)
  await dashboard.waitForScreen('runs swarmtop-lab:1 on 3 nodes')
  await pressUntilShown(dashboard, 'y', 'Checking')
  await waitForSenders()
  dashboard.type('\x03')
  await waitUntilClean()
})

test('probes end by themselves, and the next check offers to remove them', async t => {
  const { lab, docker, waitUntilClean } = await prepare(t)
  const engine = new Docker({ socketPath: lab.socket('node1') })
  const setup = { name: 'swarmtop-probe-old', image: 'swarmtop-lab:1', startedAt: Date.now(), lifetimeMs: 2000 }
  await engine.createNetwork(describeProbeNetwork(setup, { mtu: 1500, isEncrypted: false }, null))
  await engine.createService(describeProbeService(setup, setup.name, []))
  await waitFor(
    'the end of the probes',
    async () => (await docker('service ps', setup.name)).match(/Complete/g)?.length === 3,
  )
  const terminal = swarmtop(['check-network', ...TRAFFIC, ...onSockets(lab.socket('node1'))]).open(t)
  await terminal.waitForScreen('Remove them? [y/N]')
  terminal.type('y\r')
  await terminal.waitForScreen('Overlay networks: traffic passes')
  await waitUntilClean()
})

const IN_BACK = ['--no-resolve-image', '--endpoint-mode=dnsrr', '--network=back']

function assertFault({ code, faults }, kind: string, node: string, cause: RegExp) {
  assert.deepEqual(
    faults.map(fault => [fault.kind, fault.nodes, fault.services]),
    [[kind, [node], ['web']]],
  )
  assert.match(faults[0].cause, cause)
  assert.equal(code, 1)
}

/** Three nodes, each with a task of `web` in the network `back`. */
async function prepare(t: TestContext, hasIngress = false) {
  const lab = await newSwarm({ nodes: 3, managers: 1, hasIngress, needsGossip: true })
  const docker = (words: string, ...more: string[]) => lab.docker('node1', ...words.split(' '), ...more)
  await docker('network create --driver overlay back')
  // An engine that leaves the swarm keeps the networks of its last tasks.
  atEnd(t, async () => {
    await docker('service rm', ...(await docker('service ls --quiet')).split('\n'))
    for (const { name } of lab.machines)
      await waitFor('the end of the tasks', async () => (await lab.docker(name, 'ps', '--all', '--quiet')) === '')
  })
  await docker(
    'service create --name web --mode global --stop-grace-period 1s --publish mode=host,target=80,published=8080',
    ...IN_BACK,
    'swarmtop-lab:1',
    'httpd',
    '-f',
  )
  const folder = temporaryFolder(t)
  mkdirSync(join(folder, 'swarmtop'))
  writeFileSync(
    join(folder, 'swarmtop/config.yaml'),
    `nodes: "unix://${lab.socket('node1').replace('node1', '{hostname}')}"`,
  )
  const enter = (node: string) => `--net=/run/netns/${lab.machines.find(({ name }) => name === node)?.namespace}`
  return {
    lab,
    docker,
    enter,
    check: async (args: readonly string[], { hasAccess = true, wrapper = [] } = {}) => {
      const options = { wrapper, env: hasAccess ? { XDG_CONFIG_HOME: folder } : {} }
      const { code, out, error } = await swarmtop(
        ['check-network', '--json', ...args, ...onSockets(lab.socket('node1'))],
        options,
      ).run()
      assert.equal(error, '')
      return { code, ...JSON.parse(out) }
    },
    /** Drops these packets in both directions, until the test ends. */
    drop: async (node: string, match: string) => {
      for (const chain of ['PREROUTING', 'OUTPUT']) {
        const change = (verb: string) =>
          run('nsenter', [enter(node), ...`iptables -t raw ${verb} ${chain} ${match} -j DROP`.split(' ')])
        await change('-I')
        atEnd(t, () => change('-D'))
      }
    },
    waitUntilClean: () => {
      const list = (node: string) => [lab.docker(node, 'ps', '--all'), lab.docker(node, 'network', 'ls')]
      const listAll = () => Promise.all([docker('service ls'), ...['node1', 'node2', 'node3'].flatMap(list)])
      return waitFor('the removal of the probes', listAll, { until: lists => !lists.join().includes('swarmtop-probe') })
    },
  }
}
