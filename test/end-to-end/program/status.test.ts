import assert from 'node:assert/strict'
import { once } from 'node:events'
import { text } from 'node:stream/consumers'
import { test } from 'node:test'
import { swarmtop } from '../../helpers/built-program.ts'
import { needsLinux } from '../../helpers/process/needs-linux.ts'
import { MANAGER, type Reply, refusal, startFakeEngine } from '../../helpers/servers/fake-engine.ts'
import { servedWorld } from '../../helpers/servers/served-world.ts'
import { simulatedSwarm } from '../../helpers/simulated-swarm.ts'

const NO_LEADER = refusal(500, 'rpc error: code = Unknown desc = The swarm does not have a leader.')
const INFO = { Name: 'm1', Swarm: { LocalNodeState: 'active', ControlAvailable: true, Cluster: { ID: '' } } }

/** The answers of an engine that refuses each of these calls `times` times before the swarm has a leader. */
function answersDuringElection(times: number): Readonly<Record<string, Reply>> {
  const left = new Map<string, number>()
  const reply = (path: string, refused: Reply): Reply => {
    return (request, response) => {
      const count = left.get(path) ?? times
      left.set(path, count - 1)
      const now = count > 0 ? refused : MANAGER[path]
      return typeof now === 'function' ? now(request, response) : response.end(JSON.stringify(now))
    }
  }
  return {
    '/info': reply('/info', (_request, response) => response.end(JSON.stringify(INFO))),
    ...Object.fromEntries(['/nodes', '/services', '/tasks'].map(path => [path, reply(path, NO_LEADER)])),
  }
}

test('status waits for a leader during an election, and prints a notice', async context => {
  const { endpoint } = await startFakeEngine(context, answersDuringElection(1))
  const { code, out, error } = await swarmtop(['status', '--host', endpoint.name]).run()
  assert.equal(
    error,
    'swarmtop: The swarm has no leader; waiting up to 90 s for an election (--wait SECONDS to wait less)\n',
  )
  assert.notEqual(code, 3)
  assert.match(out, /Engine 28\.2\.2/)
})

test('status with --wait 0 has exit code 3 during an election', async context => {
  const { endpoint } = await startFakeEngine(context, answersDuringElection(Number.POSITIVE_INFINITY))
  const { code, out } = await swarmtop(['status', '--json', '--wait', '0', '--host', endpoint.name]).run()
  assert.deepEqual([code, out], [3, ''])
})

test('status names the host that it was read from', async context => {
  const { endpoint } = await startFakeEngine(context)
  const hosts = ['--host', `${endpoint.name}.none`, '--host', endpoint.name]
  const { out } = await swarmtop(['status', '--json', ...hosts]).run()
  assert.deepEqual(JSON.parse(out).source, { kind: 'engine', name: endpoint.name })
})

test('a signal ends status while it waits for a leader', async context => {
  const { endpoint } = await startFakeEngine(context, answersDuringElection(Number.POSITIVE_INFINITY))
  for (const [signal, code] of [
    ['SIGTERM', 143],
    ['SIGINT', 130],
  ] as const) {
    const status = swarmtop(['status', '--host', endpoint.name]).spawn(context)
    status.stderr.once('data', () => status.kill(signal))
    assert.equal(await new Promise(resolve => status.once('exit', resolve)), code)
  }
})

test('status on a simulated swarm without a majority does not wait', async context => {
  const swarm = simulatedSwarm()
  swarm.pass(25_000)
  for (const machine of ['node2', 'node3']) swarm.strike(machine, 'kill')
  swarm.pass(60_000)
  const { pathOf } = await servedWorld(context, swarm.simulator)
  const { code, out, error } = await swarmtop(['status', '--host', `unix://${pathOf('node1')}`]).run()
  assert.deepEqual([code, error], [2, ''])
  assert.match(out, /2 of its 3 managers must be up and connected/)
})

for (const args of [['status', '--simulate'], ['what-if', '--simulate', 'home-lab'], ['--help']]) {
  test(`${args[0]} says that the disk is full`, needsLinux('/dev/full'), async t => {
    const child = swarmtop(args).spawn(t, '/dev/full')
    const [error, [code]] = await Promise.all([text(child.stderr), once(child, 'exit')])
    assert.deepEqual([error, code], ["swarmtop: Can't write the output: the disk is full\n", 74])
  })
}
