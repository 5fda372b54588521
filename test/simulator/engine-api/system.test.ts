import assert from 'node:assert/strict'
import { test } from 'node:test'
import { type SimulatedSwarm, serviceSpec, simulatedSwarm } from '../../helpers/simulated-swarm.ts'

test('volumes are created with containers, and anonymous volumes are removed with them', () => {
  const swarm = swarmWithVolumes()
  const names = (filters = {}) => {
    const { Volumes } = read<{ Volumes: readonly { readonly Name: string }[] }>(swarm, '/volumes', filters)
    return Volumes.map(({ Name }) => (/^[0-9a-f]{64}$/.test(Name) ? 'nameless' : Name)).toSorted()
  }
  assert.deepEqual(names(), ['data', 'nameless'])
  assert.deepEqual(names({ name: ['^da.a$'] }), ['data'])
  assert.deepEqual(names({ dangling: ['true'] }), [])
  assert.deepEqual(names({ driver: ['nfs'] }), [])
  assert.deepEqual(names({ label: ['x'] }), [])
  const inUse = swarm.call('DELETE', '/volumes/data')
  assert.match(inUse.body, /^{"message":"remove data: volume is in use - \[[0-9a-f]{64}\]"}/)
  swarm.call('DELETE', '/services/db')
  swarm.pass(20_000)
  assert.deepEqual(names({ dangling: ['1'] }), ['data'])
  assert.equal(swarm.call('DELETE', '/volumes/data').status, 204)
  assert.deepEqual(swarm.call('GET', '/volumes/data').value, { message: 'get data: no such volume' })
})

test('a volume can have the name of an object property', () => {
  const swarm = simulatedSwarm({ managers: 1, workers: 0, images: { image: {} } })
  const names = ['toString', 'constructor']
  const Mounts = names.map(Source => ({ Type: 'volume', Source, Target: `/${Source}` }))
  swarm.create({ ...serviceSpec('db'), TaskTemplate: { ContainerSpec: { Image: 'image:1', Mounts } } })
  swarm.pass(5_000)
  for (const name of names) assert.equal(swarm.call('GET', `/volumes/${name}`).status, 200, name)
  swarm.call('DELETE', '/services/db')
  swarm.pass(20_000)
  for (const name of names) assert.equal(swarm.call('DELETE', `/volumes/${name}`).status, 204, name)
})

test('events report the volumes of the machine', () => {
  const swarm = simulatedSwarm({ managers: 1, workers: 0, images: { image: {} } })
  const readEvents = swarm.listen(`/events?filters=${encodeURIComponent('{"type":["volume"]}')}`)
  const Mounts = [{ Type: 'volume', Source: 'data', Target: '/var/lib' }]
  swarm.create({ ...serviceSpec('db'), TaskTemplate: { ContainerSpec: { Image: 'image:1', Mounts } } })
  swarm.pass(5_000)
  swarm.call('DELETE', '/services/db')
  swarm.pass(20_000)
  swarm.call('DELETE', '/volumes/data')
  const events = readEvents().events.map(({ Action, Actor }) => `${Action} ${Actor?.ID}`)
  assert.deepEqual(events, ['create data', 'mount data', 'unmount data', 'destroy data'])
})

test('images can be filtered by name', () => {
  const swarm = swarmWithVolumes()
  const names = (filters: object) => {
    return read<readonly { readonly RepoTags: readonly string[] }[]>(swarm, '/images/json', filters).flatMap(
      ({ RepoTags }) => RepoTags,
    )
  }
  assert.deepEqual(names({}), ['shop/db:1', 'web:2'])
  assert.deepEqual(names({ reference: ['web'] }), ['web:2'])
  assert.deepEqual(names({ reference: ['*:[12]'] }), ['web:2'])
  assert.deepEqual(names({ reference: ['*/d?'] }), ['shop/db:1'])
  assert.deepEqual(names({ reference: ['we'] }), [])
  assert.deepEqual(names({ dangling: ['true'] }), [])
  assert.deepEqual(swarm.call('GET', '/images/nosuch/json').value, { message: 'No such image: nosuch:latest' })
})

test('docker system df counts the containers that use an image or a volume', () => {
  const swarm = swarmWithVolumes()
  swarm.call('DELETE', '/services/web')
  swarm.pass(20_000)
  const usage = read<{
    readonly Images: readonly { readonly RepoTags: readonly string[]; readonly Containers: number }[]
    readonly Containers: readonly { readonly State: string }[]
    readonly Volumes: readonly { readonly UsageData: { readonly RefCount: number } }[]
  }>(swarm, '/system/df', {})
  assert.deepEqual(
    usage.Images.map(({ RepoTags: [name], Containers }) => `${name} ${Containers}`),
    ['shop/db:1 1', 'web:2 0'],
  )
  assert.deepEqual(
    usage.Containers.map(({ State }) => State),
    ['running'],
  )
  assert.deepEqual(
    usage.Volumes.map(({ UsageData }) => UsageData.RefCount),
    [1, 1],
  )
})

function read<T>(swarm: SimulatedSwarm, path: string, filters: object): T {
  const { value, status, body } = swarm.call('GET', `${path}?filters=${encodeURIComponent(JSON.stringify(filters))}`)
  assert.equal(status, 200, body)
  return value as T
}

function swarmWithVolumes(): SimulatedSwarm {
  const swarm = simulatedSwarm({ managers: 1, workers: 0, images: { 'shop/db': {}, web: {} } })
  const Mounts = [
    { Type: 'volume', Source: 'data', Target: '/var/lib' },
    { Type: 'volume', Target: '/cache' },
  ]
  swarm.create({ ...serviceSpec('db'), TaskTemplate: { ContainerSpec: { Image: 'shop/db:1', Mounts } } })
  swarm.pass(5_000)
  swarm.create(serviceSpec('web', { image: 'web:2' }))
  swarm.pass(5_000)
  return swarm
}
