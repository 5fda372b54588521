import assert from 'node:assert/strict'
import { once } from 'node:events'
import { join } from 'node:path'
import { test } from 'node:test'
import { apiManager, apiReading, apiService, apiTask } from '../../helpers/builders/api.ts'
import { onSockets, STILL_SWARM, simulate, swarmtop } from '../../helpers/built-program.ts'
import { startFakeEngine } from '../../helpers/servers/fake-engine.ts'
import { startSocketProxy } from '../../helpers/servers/socket-proxy.ts'

test('a stack that runs is ready at once, with its jobs and cron services', async () => {
  const { code, out, error } = await swarmtop(['wait', 'billing', 'ops', '--simulate', 'real-stacks']).run()
  assert.deepEqual([code, error], [0, ''])
  assert.match(
    out,
    /^billing_api: runs\n.*billing_migrate-database: completed\n.*\nready: billing, ops \(12 services\)\n$/s,
  )
})

test('a wrong name and a missing engine each get one sentence', async () => {
  assert.deepEqual(await swarmtop(['wait', 'wbe', '--simulate', STILL_SWARM]).run(), {
    code: 3,
    out: '',
    error: 'swarmtop: There is no stack or service "wbe": did you mean web?\n',
  })
  const { code, error } = await swarmtop(['wait', 'web', ...onSockets('/nowhere/docker.sock')]).run()
  assert.equal(code, 3)
  assert.match(error, /^swarmtop: .*\/nowhere\/docker\.sock.*\n$/)
})

for (const [signal, code] of [
  ['SIGINT', 130],
  ['SIGTERM', 143],
]) {
  test(`${signal} ends it with ${code}, and it has only read`, async t => {
    const { directory } = await simulate(t, STILL_SWARM)
    const proxy = await startSocketProxy(t, [join(directory, 'node1.sock')])
    const child = swarmtop(['wait', 'web', '--for', '24h', ...onSockets(join(proxy.directory, 'node1.sock'))]).spawn(t)
    await once(child.stdout, 'data')
    child.kill(signal)
    assert.deepEqual(await once(child, 'exit'), [code, null])
    assert.deepEqual([...new Set(proxy.asked.map(({ method }) => method))], ['GET'])
    assert.deepEqual(
      proxy.asked.filter(({ path }) => path.includes('/logs')),
      [],
    )
  })
}

test('text from the swarm stays text, secrets are masked, and a terminal gets the same lines', async t => {
  const name = 'api\u001b]0;owned\u0007\u001b[2J\u202e\r\nready: shop'
  const error = `task: non-zero exit (1): ${name} postgres://app:sPassword1@db/shop`
  const service = apiService({ name, labels: { 'com.docker.stack.namespace': 'shop' } })
  service.Spec.TaskTemplate.ContainerSpec.Env = ['TOKEN=sToken1']
  const failed = apiTask({
    service: name,
    slot: 1,
    node: 'm1',
    state: 'failed',
    desired: 'shutdown',
    error,
    exitCode: 1,
  })
  const { info, version, nodes } = apiReading({ nodes: [apiManager('m1', { isLeader: true })] })
  const engine = await startFakeEngine(t, {
    '/info': info,
    '/version': version,
    '/nodes': nodes,
    '/services': [service],
    '/tasks': [{ ...failed, Spec: service.Spec.TaskTemplate }],
  })
  const wait = swarmtop(['wait', 'shop', '--host', engine.endpoint.name], { columns: 40 })
  const { code, out } = await wait.run()
  assert.equal(code, 1)
  assert.match(out, /^failed: api.*postgres:\/\/app:.*docker service logs/s)
  assert.doesNotMatch(out, /sPassword1|sToken1|^ready/m)
  assert.doesNotMatch(out.replaceAll('\n', ''), /[\p{Cc}\p{Bidi_Control}]/u)

  const terminal = wait.open(t)
  assert.equal((await terminal.exited).exitCode, 1)
  assert.equal(terminal.rawOutput().replaceAll('\r\n', '\n'), out)
})
