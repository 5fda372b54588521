import assert from 'node:assert/strict'
import { test } from 'node:test'
import { SYSTEM_CLOCK } from '../../../source/basics/clock.ts'
import { okResult } from '../../../source/engine/engine.ts'
import { askRegistries } from '../../../source/engine/registry/ask-registries.ts'

const error = (status, message) => ({ status, body: JSON.stringify({ message }) })
const OFFLINE = error(
  500,
  'Get "https://registry-1.docker.io/v2/": dial tcp: lookup registry-1.docker.io: no such host',
)

async function ask(images, answer) {
  const [requests, statuses] = [[], []]
  const askRegistry = async (image, credentials) => {
    requests.push([image, credentials])
    return okResult(answer)
  }
  await askRegistries({ askRegistry }, images, SYSTEM_CLOCK, (_, status) => statuses.push(status))
  return { requests, statuses }
}

for (const [what, answer, status] of [
  [
    'a digest',
    { status: 200, body: JSON.stringify({ Descriptor: { digest: `sha256:${'ab'.repeat(32)}` } }) },
    'pullable',
  ],
  ['a missing tag', error(404, 'manifest unknown'), 'unpullable'],
  ['a refusal', error(403, 'denied: requested access to the resource is denied'), 'refused'],
  ['no connection to the registry', OFFLINE, 'unpullable'],
  ['a rate limit', error(500, 'toomanyrequests: You have reached your pull rate limit'), 'unknown'],
  ['a proxy in front of the engine', { status: 403, body: '<html>403 Forbidden</html>' }, 'unknown'],
  ['a plugin of the engine', error(403, 'authorization denied by plugin opa: rejected'), 'unknown'],
]) {
  test(`${what}: ${status}`, async () => {
    assert.deepEqual(await ask(['app:1'], answer), { requests: [['app:1', '']], statuses: [status] })
  })
}

test('a registry without a connection is not asked for each image', async () => {
  const images = Array.from({ length: 20 }, (_, index) => `app:${index}`)
  const { requests, statuses } = await ask(images, OFFLINE)
  assert.ok(requests.length <= 4, `${requests.length} requests`)
  assert.deepEqual(
    statuses,
    images.map(() => 'unpullable'),
  )
})

test('a text that is no image never becomes a path', async () => {
  assert.deepEqual(await ask(['../swarm'], OFFLINE), { requests: [], statuses: ['unknown'] })
})
