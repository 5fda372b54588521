import assert from 'node:assert/strict'
import { once } from 'node:events'
import { writeFileSync } from 'node:fs'
import { createServer } from 'node:net'
import { test } from 'node:test'
import { apiManager, apiNode, apiService, apiTasks } from '../../helpers/builders/api.ts'
import { STILL_SWARM, swarmtop } from '../../helpers/built-program.ts'
import { atEnd } from '../../helpers/process/at-end.ts'
import { temporaryFolder } from '../../helpers/process/temporary-folder.ts'
import { startFakeEngine } from '../../helpers/servers/fake-engine.ts'

const check = (...args: string[]) => swarmtop(['check-network', ...args]).run()

test('a split network has the exit code 1, and its faults are in the JSON', async () => {
  const { code, out } = await check('--simulate', 'split-network', '--speed', '100', '--traffic', '--json')
  const { result, checks, faults, pairs } = JSON.parse(out)
  assert.deepEqual([code, result, checks], [1, 'fault', { tables: 'fault', traffic: 'fault', ports: 'not-requested' }])
  assert.deepEqual(
    faults.map(({ kind, nodes }) => `${kind} ${nodes}`),
    ['missing-peer node5', 'blocked node6', 'mtu node4'],
  )
  assert.equal(faults[2].workingMtu, 1400)
  assert.deepEqual([pairs.length, pairs[0]], [30, { from: 'node1', to: 'node2', result: 'traffic-passes' }])
})

test('tables that agree have the exit code 0, and say that traffic was not tested', async () => {
  const { code, out } = await check('--simulate', STILL_SWARM, '--read-only', '--ascii')
  assert.match(out, /^from \\ to[ -~\n]*o tables agree[ -~\n]*tables agree, traffic not tested \(\d nodes\)\n$/)
  assert.equal(code, 0)
})

test('mistakes and traffic in read-only mode are usage errors', async () => {
  for (const [args, expected] of [
    ['--traffic --read-only', /read-only mode refuses/],
    ['--image busybox', /--traffic/],
    ['--traffic --image Busy!', /"Busy!" is not an image/],
    ['bakc', /did you mean back/],
  ]) {
    const { code, out, error } = await check('--simulate', 'split-network', ...args.split(' '))
    assert.match(error, expected)
    assert.deepEqual([code, out], [64, ''])
  }
})

test('ports are tried only at IP addresses of ready nodes, and the others count as not tested', async t => {
  const server = createServer(socket => socket.destroy()).listen(0, '127.0.0.1')
  await once(server, 'listening')
  atEnd(t, () => server.close())
  // Each of these would lead to the server.
  const workers = [
    ['ready', 'localhost'],
    ['ready', '0.0.0.0'],
    ['down', '127.0.0.1'],
  ]
  const Ports = ['tcp', 'udp'].map((Protocol, index) => ({
    Protocol,
    PublishedPort: server.address().port - index,
    PublishMode: 'ingress',
  }))
  const ManagerStatus = { Leader: true, Reachability: 'reachable', Addr: '127.0.0.1:2377' }
  const nodes = [
    { ...apiManager('m1'), ManagerStatus, Status: { State: 'ready', Addr: '127.0.0.1' } },
    ...workers.map(([State, Addr], index) => ({ ...apiNode({ name: `w${index}` }), Status: { State, Addr } })),
  ]
  // The builders have default addresses outside this machine, to which no packet may go.
  assert.deepEqual(new Set(JSON.stringify(nodes).match(/\d+(?:\.\d+){3}/g)), new Set(['127.0.0.1', '0.0.0.0']))
  const engine = await startFakeEngine(t, {
    '/nodes': nodes,
    '/services': [{ ...apiService({ name: 'web' }), Endpoint: { Ports } }],
    '/tasks': apiTasks('web', ['m1']),
    '/networks': [],
  })
  const { code, out } = await check('--ports', '--host', engine.endpoint.name)
  assert.match(out, /web: port \d+ answers on 1 of 4 nodes, 3 not tested/)
  assert.equal(code, 3)
})

for (const [availabilities, flags, exitCode, namesFlag, end] of [
  ['drain active active', '--traffic', 3, true, 'not fully tested (3 nodes)'],
  ['drain active active', '--traffic --skip-drained', 0, false, 'traffic passes (2 nodes, without 1 drained)'],
  ['drain active active', '--ports', 0, false, 'traffic not tested (3 nodes)'],
  ['active pause active', '--traffic', 3, false, 'not fully tested (3 nodes)'],
  ['drain pause active', '--traffic --skip-drained', 3, false, 'not fully tested (2 nodes, without 1 drained)'],
  ['drain drain', '--traffic --skip-drained', 3, false, 'not fully tested (2 nodes)'],
] as const) {
  test(`${flags} has the exit code ${exitCode} on nodes with ${availabilities}`, async t => {
    const file = `${temporaryFolder(t)}/drained.yaml`
    const machines = availabilities
      .split(' ')
      .map((availability, index) => ({ name: `n${index}`, role: 'manager', availability }))
    writeFileSync(file, JSON.stringify({ machines }))
    const { code, out, error } = await check('--simulate', file, '--speed', '100', ...flags.split(' '))
    assert.ok(out.endsWith(`${end}\n`), out + error)
    assert.deepEqual([code, out.includes('--skip-drained')], [exitCode, namesFlag])
  })
}
