import assert from 'node:assert/strict'
import { test } from 'node:test'
import { findUnusedImages, formatImageName, listNeededImages } from '../../../source/swarm/nodes/unused-images.ts'
import { apiService, apiTask } from '../../helpers/builders/api.ts'
import { clusterOf } from '../../helpers/builders/cluster.ts'

const hash = (digit: string) => `sha256:${digit.repeat(64)}`

test('the images of current specs, previous specs and unfinished tasks are needed', () => {
  const { Spec: PreviousSpec = {} } = apiService({ name: 'api', image: 'api:2' })
  const { snapshot } = clusterOf({
    services: [{ ...apiService({ name: 'api', image: 'api:3' }), PreviousSpec }],
    tasks: [
      apiTask({ service: 'api', slot: 1, image: 'api:1' }),
      apiTask({ service: 'api', slot: 2, image: 'api:0', state: 'shutdown' }),
    ],
  })
  assert.deepEqual(listNeededImages(snapshot), ['api:3', 'api:2', 'api:1'])
})

test('a needed image stays, however the spec spells its name', () => {
  const table = [
    [{ RepoTags: ['redis:latest'] }, 'redis'],
    [{ RepoTags: ['redis:8'] }, 'docker.io/library/redis:8'],
    [{ RepoTags: ['docker.io/shop/api:1'] }, 'index.docker.io/shop/api:1'],
    [{ RepoTags: ['registry.example:5000/api:latest'] }, 'registry.example:5000/api'],
    [{ RepoTags: ['api:old', 'api:1'] }, 'api:1'],
    [{ RepoTags: ['api:1'] }, `api:1@${hash('d')}`],
    [{ RepoTags: ['<none>:<none>'], RepoDigests: [`api@${hash('d')}`] }, `api:1@${hash('d')}`],
    [{ RepoTags: null }, hash('a')],
    [{ RepoTags: null }, 'aaaaaaaaaaaa:latest'],
  ] as const
  for (const [names, needed] of table) {
    const images = [{ Id: hash('a'), ...names }]
    assert.deepEqual(findUnusedImages(images, [], [needed]), [], needed)
    assert.equal(findUnusedImages(images, [], ['other:1', `other@${hash('e')}`]).length, 1, needed)
  }
})

test('images of containers and parents of images stay, and the others come largest first', () => {
  const images = [
    { Id: hash('a'), RepoTags: ['used:1'] },
    { Id: hash('b'), RepoTags: ['parent:1'] },
    { Id: hash('c'), RepoTags: ['child:1'], ParentId: hash('b'), Size: 900, SharedSize: 800 },
    { Id: hash('d'), RepoTags: ['<none>:<none>'], RepoDigests: [`api@${hash('e')}`], Size: 500, SharedSize: -1 },
    { Id: '../containers/web', RepoTags: ['bad:1'] },
  ]
  assert.deepEqual(
    findUnusedImages(images, [hash('a')], []).map(image => [formatImageName(image), image.bytes, image.isUpperBound]),
    [
      ['api (dddddddddddd)', 500, true],
      ['child:1', 100, false],
    ],
  )
})

test("in containerd's image store, a tag with a digest matches only by the digest", () => {
  const latest = (digit: string) => `shop/api:latest@${hash(digit)}`
  const images = [...'abcde'].map(digit => ({
    Id: hash(digit),
    RepoTags: [latest(digit), ...(digit === 'd' ? ['shop/api:stable'] : [])],
    RepoDigests: [`shop/api@${hash(digit)}`],
  }))
  const needed = [latest('a'), `shop/api:2@${hash('b')}`, 'shop/api:stable', 'shop/api']
  assert.deepEqual(findUnusedImages(images, [hash('c')], needed).map(formatImageName), [
    'shop/api:latest (eeeeeeeeeeee)',
  ])
})
