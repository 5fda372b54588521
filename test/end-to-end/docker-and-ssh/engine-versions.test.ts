import assert from 'node:assert/strict'
import { join } from 'node:path'
import { type TestContext, test } from 'node:test'
import { onSockets, swarmtop } from '../../helpers/built-program.ts'
import { dockerClis } from '../../helpers/docker-cli/docker-clis.ts'
import { servedWorld } from '../../helpers/servers/served-world.ts'
import { startSocketProxy } from '../../helpers/servers/socket-proxy.ts'
import { serviceSpec, simulatedSwarm } from '../../helpers/simulated-swarm.ts'

/** Returns the socket of a manager. `web` has a swap limit if the engine supports one. */
async function serveWeb(t: TestContext, engine: string): Promise<string> {
  const swarm = simulatedSwarm({ engines: [engine], epochMs: Date.now() })
  const spec = serviceSpec('web')
  const Resources = { Limits: { MemoryBytes: 2 ** 26 }, SwapBytes: 2 ** 27 }
  swarm.create({ ...spec, TaskTemplate: { ...spec.TaskTemplate, Resources } })
  swarm.pass(60_000)
  return (await servedWorld(t, swarm.simulator)).pathOf('node1')
}

test('swarmtop calls Engine 29.0 only in its own API version', async t => {
  const { directory, asked } = await startSocketProxy(t, [await serveWeb(t, '29.0.0')])
  const { out } = await swarmtop(['status', ...onSockets(join(directory, 'node1.sock'))]).run()
  assert.match(out, /1\/1 tasks?, Engine 29\.0\.0/)
  assert.deepEqual(new Set(asked.map(({ path }) => path.split('/')[1])), new Set(['_ping', 'v1.52']))
})

for (const cli of dockerClis()) {
  const major = Number.parseInt(cli.version, 10)
  const scaled = /~ web +replicas 1 → 2\s+1 task added/
  const scaledOn29 = major < 29 ? /swap bytes removed \(was 128 MiB\)/ : scaled
  for (const [engine, expected] of [
    ['20.10.24', scaled],
    ['29.0.0', major < 25 ? /is too old\. Minimum supported API version is 1\.44/ : scaledOn29],
    ['29.8.0', scaledOn29],
  ]) {
    const skip = major >= 29 && engine === '20.10.24' && 'this CLI may refuse API 1.41'
    test(`docker ${cli.version}: a plan follows the rules of Engine ${engine}`, { skip }, async t => {
      const command = [cli.path, 'service', 'scale', '--detach', 'web=2']
      const { out, error } = await swarmtop(['plan', ...onSockets(await serveWeb(t, engine)), '--', ...command]).run()
      assert.match(out + error, expected)
    })
  }
}
