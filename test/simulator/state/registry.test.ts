import assert from 'node:assert/strict'
import { test } from 'node:test'
import { MINUTE_MS } from '../../../source/basics/time-units.ts'
import { readRegistryAnswer } from '../../../source/engine/registry/look-up-image.ts'
import { simulateRecordedSwarm } from '../../../source/planning/simulate-recorded-swarm.ts'
import { buildWorld } from '../../../source/simulator/scenarios/build-world.ts'
import { parseScenario } from '../../../source/simulator/scenarios/parse.ts'
import { createSimulator } from '../../../source/simulator/simulator.ts'
import { driveSwarm, EPOCH_MS, type SimulatedSwarm } from '../../helpers/simulated-swarm.ts'
import { placement, startScenario } from '../../helpers/simulator/scenario-run.ts'

const WRITTEN = `sha256:${'ab'.repeat(32)}`

function start(yaml: string, seed = 1): SimulatedSwarm {
  const parsed = parseScenario(`machines: [{ name: node, count: 3, role: manager }]\n${yaml}`, 'shop.yaml')
  assert.ok(parsed.ok, parsed.error)
  const swarm = driveSwarm(createSimulator(buildWorld(parsed.scenario, seed, EPOCH_MS)))
  swarm.simulator.advance(0)
  return swarm
}

/** The digest, or the kind of the answer without one. */
function lookUp(swarm: SimulatedSwarm, image: string): string {
  const answer = readRegistryAnswer({ ok: true, value: swarm.call('GET', `/distribution/${image}/json`) })
  return answer.kind === 'found' ? answer.digest : answer.kind
}

const imageOf = (swarm: SimulatedSwarm, service: string): string =>
  swarm.call('GET', `/services/${service}`).value.Spec.TaskTemplate.ContainerSpec.Image

/** Each image of a machine, with its digests. */
const listImages = (swarm: SimulatedSwarm, machine: string) =>
  swarm.call('GET', '/images/json', undefined, machine).value.map(image => [...image.RepoTags, ...image.RepoDigests])

test('each tag has its own digest, in every spelling and with every seed', () => {
  const digest = lookUp(start(''), 'nginx:latest')
  assert.match(digest, /^sha256:[0-9a-f]{64}$/)
  assert.equal(lookUp(start('', 2), 'docker.io/library/nginx'), digest)
  assert.notEqual(lookUp(start(''), 'nginx:1.27'), digest)
  assert.equal(lookUp(start(''), `nginx:latest@${WRITTEN}`), WRITTEN)
})

test('services and image steps are pinned to the digests of the registry', () => {
  const swarm = start(`
services: { web: { image: nginx } }
timeline:
  - { at: 1s, image: { web: nginx:1.28 } }
  - { at: 1s, create: { db: { image: postgres:17 } } }`)
  assert.equal(imageOf(swarm, 'web'), `nginx:latest@${lookUp(swarm, 'nginx')}`)
  swarm.pass(MINUTE_MS)
  assert.equal(imageOf(swarm, 'web'), `nginx:1.28@${lookUp(swarm, 'nginx:1.28')}`)
  assert.equal(imageOf(swarm, 'db'), `postgres:17@${lookUp(swarm, 'postgres:17')}`)
})

test('all services of quiet-day are pinned', () => {
  const swarm = driveSwarm(startScenario('quiet-day').simulator)
  for (const { ID } of swarm.services()) assert.match(imageOf(swarm, ID), /@sha256:/)
})

test('a digest in the scenario is that of its tag, also after its service is removed', () => {
  const swarm = start(`services: { first: { image: redis:8 }, second: { image: redis:8@${WRITTEN} } }`)
  assert.deepEqual([imageOf(swarm, 'first'), imageOf(swarm, 'second')], Array(2).fill(`redis:8@${WRITTEN}`))
  for (const name of ['first', 'second']) swarm.call('DELETE', `/services/${name}`)
  assert.equal(lookUp(swarm, 'redis:8'), WRITTEN)
})

test('a name with docker.io is shortened, and keeps its behaviour', () => {
  const swarm = start(`
images: { docker.io/shop/api: { start-error: no such file } }
services: { api: { image: docker.io/shop/api:1 } }`)
  assert.match(imageOf(swarm, 'api'), /^shop\/api:1@/)
  assert.ok(swarm.tasks('api').some(task => task.Status.Err?.endsWith('no such file')))
})

for (const [image, answer] of [
  ['shop/lost:1', 'missing'],
  ['shop/secret:1', 'refused'],
  ['swarmtop-lab:1', 'no-registry'],
]) {
  test(`a service with ${image} is not pinned: ${answer}`, () => {
    const swarm = start(`
images: { shop/lost: { missing: true }, shop/secret: { private: true } }
services: { api: { image: ${image} } }`)
    assert.deepEqual([lookUp(swarm, image), imageOf(swarm, 'api')], [answer, image])
  })
}

test('a node lists a pulled image with its digest, which is not its ID', () => {
  const swarm = start('services: { web: { image: nginx:1.27, mode: global } }')
  const digest = lookUp(swarm, 'nginx:1.27')
  assert.deepEqual(listImages(swarm, 'node2'), [['nginx:1.27', `nginx@${digest}`]])
  const { Id, RepoDigests } = swarm.call('GET', '/images/nginx:1.27/json').value
  assert.deepEqual(RepoDigests, [`nginx@${digest}`])
  assert.notEqual(Id, digest)
})

test('the copy of a swarm has only the digests of its services', () => {
  const real = start(`services: { db: { image: redis:8@${WRITTEN} } }`)
  real.create({ Name: 'web', TaskTemplate: { ContainerSpec: { Image: 'nginx:1.27' } }, Mode: { Global: {} } })
  real.pass(MINUTE_MS)
  const [info, version] = ['/info', '/version'].map(path => real.call('GET', path).value)
  const reading = { info, version, nodes: real.nodes(), services: real.services(), tasks: real.tasks() }
  const initial = { reading, cluster: null, networks: null, secrets: null, configs: null, hasQuorum: true }
  const copy = driveSwarm(simulateRecordedSwarm(initial, { name: 'export', seed: 1, epochMs: EPOCH_MS }))
  assert.deepEqual(
    ['redis:8', 'redis:9', 'nginx:1.27'].map(image => lookUp(copy, image)),
    [WRITTEN, 'no-registry', 'no-registry'],
  )
  assert.equal(imageOf(copy, 'web'), 'nginx:1.27')
  assert.deepEqual(copy.call('GET', '/images/nginx:1.27/json').value.RepoDigests, [])
})

test('an image that was built on some machines is in no registry, and only those machines run it', () => {
  const swarm = start(`
images: { recipes: { only-on: [node1, node3] } }
services: { recipes: { image: recipes, mode: global } }`)
  assert.deepEqual([lookUp(swarm, 'recipes'), imageOf(swarm, 'recipes')], ['refused', 'recipes:latest'])
  const names = new Map(swarm.nodes().map(node => [node.ID, node.Description.Hostname]))
  const ended = swarm.tasks('recipes').filter(({ Status }) => ['running', 'rejected'].includes(Status.State))
  assert.deepEqual(
    new Set(ended.map(({ NodeID, Status }) => `${names.get(NodeID)} ${Status.Err ?? Status.State}`)),
    new Set(['node1 running', 'node2 No such image: recipes:latest', 'node3 running']),
  )
})

test('machines have a built image from the start, with the tags that the scenario uses', () => {
  const swarm = start(`
images: { shop/api: { only-on: node1 }, shop/api:2: { only-on: node2 }, tool: { only-on: node2 } }
services: { api: { image: shop/api:1, replicas: 0 } }
timeline: [{ at: 1h, image: { api: shop/api:3 } }]`)
  assert.deepEqual(
    ['node1', 'node2', 'node3'].map(machine => listImages(swarm, machine).flat().toSorted()),
    [['shop/api:1', 'shop/api:3'], ['shop/api:2', 'tool:latest'], []],
  )
})

test('home-lab: recipes runs on mini2 with a clean history, and is rejected after a drain', () => {
  for (const seed of [1, 2, 3, 4, 5]) {
    const run = startScenario('home-lab', seed)
    assert.deepEqual(placement(run.tasks('recipes'), run.nodes()), ['1@mini2'])
    assert.equal(run.tasks('recipes').length, 1)
    assert.ok(run.nodes().every(node => node.Spec.Availability === 'active'))
    driveSwarm(run.simulator, 'nuc').changeNode('mini2', { Availability: 'drain' })
    run.goTo(60)
    assert.equal(run.replicas('recipes'), '0/1')
    assert.ok(run.tasks('recipes').some(task => task.Status.Err === 'No such image: recipes:latest'))
  }
})
