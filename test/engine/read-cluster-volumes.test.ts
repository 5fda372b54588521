import assert from 'node:assert/strict'
import { type TestContext, test } from 'node:test'
import { LIMITS } from '../../source/basics/limits.ts'
import { openEngine } from '../../source/engine/open-engine.ts'
import { apiService } from '../helpers/builders/api.ts'
import { withTemplate } from '../helpers/builders/placement.ts'
import { serveReportedSwarm } from '../helpers/builders/reported-swarm.ts'
import { HeldClock } from '../helpers/held-clock.ts'
import { atEnd } from '../helpers/process/at-end.ts'
import type { Replies } from '../helpers/servers/fake-engine.ts'

const CERTS = { Name: 'certs', Driver: 'nas-csi', ClusterVolume: { ID: 'v1' } }

async function startEngine(context: TestContext, mountType: string, volumes: Replies[string], clock = new HeldClock()) {
  const ContainerSpec = { Image: 'proxy:3', Mounts: [{ Type: mountType, Source: 'certs', Target: '/certs' }] }
  const services = [withTemplate(apiService({ name: 'proxy' }), { ContainerSpec })]
  const fake = await serveReportedSwarm(context, { reading: { services }, replies: { '/volumes': volumes } })
  const engine = openEngine(fake.endpoint, { clock })
  atEnd(context, engine.close)
  return async (afterMs = 0) => {
    clock.advance(afterMs)
    const answer = await engine.readSwarm(context.signal, () => {})
    assert.ok(answer.ok)
    return [answer.value.clusterVolumes, fake.requests.filter(line => line.includes('/volumes')).length]
  }
}

test('Volumes are not read unless a service mounts a cluster volume', async context => {
  const read = await startEngine(context, 'volume', { Volumes: [CERTS] })
  assert.deepEqual(await read(), [undefined, 0])
})

test('Cluster volumes are read every 5 s, without the local ones', async context => {
  const read = await startEngine(context, 'cluster', { Volumes: [CERTS, { Name: 'cache', Driver: 'local' }] })
  assert.deepEqual(await read(), [[CERTS], 1])
  assert.deepEqual(await read(4999), [[CERTS], 1])
  assert.deepEqual(await read(1), [[CERTS], 2])
})

test('An empty list with a warning does not show that a volume is missing', async context => {
  const read = await startEngine(context, 'cluster', { Volumes: [], Warnings: ['no leader'] })
  assert.deepEqual(await read(), [undefined, 1])
})

test('A list of volumes that hangs does not fail the reading, and is asked for again after 30 s', async context => {
  const clock = new HeldClock()
  const read = await startEngine(context, 'cluster', () => clock.advance(LIMITS.callsMs.volumes), clock)
  assert.deepEqual(await read(), [undefined, 1])
  assert.deepEqual(await read(29_999), [undefined, 1])
  assert.deepEqual(await read(1), [undefined, 2])
})
