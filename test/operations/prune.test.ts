import assert from 'node:assert/strict'
import { test } from 'node:test'
import { markPulledImages } from '../../source/engine/nodes/read-health.ts'
import { openEngine } from '../../source/engine/open-engine.ts'
import { guardOperation } from '../../source/operations/guard-operation.ts'
import { explainDeletion, type Prune } from '../../source/operations/prune.ts'
import { buildWorld } from '../../source/simulator/scenarios/build-world.ts'
import { createSimulator } from '../../source/simulator/simulator.ts'
import { type ApiImage, findUnusedImages } from '../../source/swarm/nodes/unused-images.ts'
import { apiManager, apiService, nodeIdOf } from '../helpers/builders/api.ts'
import { clusterOf } from '../helpers/builders/cluster.ts'
import { carryOut } from '../helpers/operations/carry-out.ts'
import { atEnd } from '../helpers/process/at-end.ts'
import { startFakeEngine } from '../helpers/servers/fake-engine.ts'
import { driveSwarm, EPOCH_MS, emptyScenario, serviceSpec } from '../helpers/simulated-swarm.ts'

/** One machine with three images, and the operation that deletes all of them. */
function listImages() {
  const scenario = emptyScenario({ managers: 1, workers: 0 })
  const machines = scenario.machines.map(machine => ({ ...machine, images: ['api:1', 'api:2', 'api:3'] }))
  const swarm = driveSwarm(createSimulator(buildWorld({ ...scenario, machines }, 1, EPOCH_MS)))
  const read = () => findUnusedImages(swarm.call('GET', '/images/json').value as readonly ApiImage[], [], [])
  const operation: Prune = { kind: 'prune', nodeId: nodeIdOf('m1'), name: 'm1', images: read(), docker: [] }
  return { swarm, operation, listTags: () => read().flatMap(({ tags }) => tags) }
}

test('an image that a container has begun to use stays, and the others are deleted', () => {
  const { swarm, operation, listTags } = listImages()
  swarm.create(serviceSpec('api', { image: 'api:2' }))
  swarm.pass(30_000)
  assert.match(carryOut(swarm, operation).refusal, /2 of 3 .*conflict/)
  assert.deepEqual(listTags(), ['api:2'])
})

test('a tag that has moved to another image stays', () => {
  const { swarm, operation, listTags } = listImages()
  const images = operation.images.slice(0, 1).map(image => ({ ...image, id: `sha256:${'0'.repeat(64)}` }))
  assert.match(carryOut(swarm, { ...operation, images }).refusal, /api:1 is another image now/)
  assert.equal(listTags().length, 3)
})

test('nothing is deleted if a service has begun to need a listed image', () => {
  const cluster = clusterOf({
    nodes: [apiManager('m1', { isLeader: true })],
    services: [apiService({ name: 'api', image: 'api:2' })],
  })
  assert.equal(
    guardOperation(listImages().operation, cluster, { isReadOnly: false }),
    'A service now needs api:2: run :prune m1 again',
  )
})

test('the question warns unless each image has the digest of a registry', () => {
  const { operation } = listImages()
  const hasWarning = (digestOf: (id: string) => readonly string[]) => {
    const images = operation.images.map(image => ({ ...image, digests: digestOf(image.id) }))
    return JSON.stringify(explainDeletion({ ...operation, images })).includes('may be in no registry')
  }
  assert.deepEqual([() => [], (id: string) => [`api@${id}`], () => [`api@sha256:${'0'.repeat(64)}`]].map(hasWarning), [
    true,
    true,
    false,
  ])
})

test("in containerd's image store, an image is marked as local unless the engine has pulled it", async t => {
  const hash = (digit: number) => `sha256:${String(digit).repeat(64)}`
  const listed = ['built:1', 'gone:1', `pinned:latest@${hash(2)}`, 'pulled:1'].map((tag, digit) => ({
    Id: hash(digit),
    RepoTags: [tag],
    RepoDigests: [tag.replace(/:.*/, `@${hash(digit)}`)],
  }))
  const { endpoint, requests } = await startFakeEngine(t, {
    [`/images/${hash(0)}/json`]: { Identity: null },
    [`/images/${hash(3)}/json`]: { Identity: { Pull: [{ Repository: 'docker.io/library/pulled' }] } },
  })
  const { client, close } = openEngine(endpoint)
  atEnd(t, close)
  const listRows = async (signal: AbortSignal) => {
    const images = await markPulledImages(client, findUnusedImages(listed, [], []), signal)
    return explainDeletion({ ...listImages().operation, images }).flatMap(({ label, text }) => (label ? text : []))
  }
  const others = ['built:1  local', 'gone:1  local', 'pinned:latest (222222222222)']
  assert.deepEqual(await listRows(t.signal), [...others, 'pulled:1'])
  assert.deepEqual(await listRows(AbortSignal.abort()), [...others, 'pulled:1  local'])
  assert.equal(requests.length, 3)
})
