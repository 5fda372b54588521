import assert from 'node:assert/strict'
import { test } from 'node:test'
import { guardOperation } from '../../source/operations/guard-operation.ts'
import { explainDeletion, type Prune } from '../../source/operations/prune.ts'
import { buildWorld } from '../../source/simulator/scenarios/build-world.ts'
import { createSimulator } from '../../source/simulator/simulator.ts'
import { type ApiImage, findUnusedImages } from '../../source/swarm/nodes/unused-images.ts'
import { apiManager, apiService, nodeIdOf } from '../helpers/api-builders.ts'
import { carryOut } from '../helpers/carry-out.ts'
import { clusterOf } from '../helpers/cluster-builders.ts'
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
