import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { ApiNetwork } from '../../source/swarm/api/network.ts'
import { openForTest, type Replies, type Reply, refusal, startFakeEngine } from '../helpers/servers/fake-engine.ts'

const overlay = (Id: string): ApiNetwork => ({ Id, Name: `name-of-${Id}`, Scope: 'swarm', Driver: 'overlay' })
const bridge: ApiNetwork = { Id: 'local1', Name: 'bridge', Scope: 'local', Driver: 'bridge' }
const Status = { IPAM: { Subnets: { '10.0.1.0/24': { IPsInUse: 6, DynamicIPsAvailable: 250 } } } }

const withVersion =
  (version: string, value: object): Reply =>
  (_request, response) =>
    response.setHeader('Api-Version', version).end(JSON.stringify(value))

async function readNetworks(context: Parameters<typeof startFakeEngine>[0], replies: Replies) {
  const { endpoint, requests } = await startFakeEngine(context, replies)
  const engine = openForTest(context, endpoint)
  const read = async () => {
    const answer = await engine.fetchResource({ kind: 'networks' }, new AbortController().signal)
    assert.ok(answer.ok)
    return answer.value
  }
  return { read, requests }
}

test("the leader's status of each overlay network is read by a part of its ID", async context => {
  const { read, requests } = await readNetworks(context, {
    '/networks': withVersion('1.52', [overlay('net1'), bridge, overlay('net2')]),
    '/networks/net': withVersion('1.52', { ...overlay('net1'), Status, Containers: {} }),
  })
  assert.deepEqual(await read(), [{ ...overlay('net1'), Status }, bridge, overlay('net2')])
  assert.deepEqual(requests, ['GET /networks?', 'GET /networks/net', 'GET /networks/net'])
})

test('a status is cached', async context => {
  const { read, requests } = await readNetworks(context, {
    '/networks': withVersion('1.53', [overlay('net1')]),
    '/networks/net': withVersion('1.53', { ...overlay('net1'), Status }),
  })
  await read()
  assert.deepEqual(await read(), [{ ...overlay('net1'), Status }])
  assert.equal(requests.length, 3)
})

test('a network whose status cannot be read is listed without it', async context => {
  const { read } = await readNetworks(context, {
    '/networks': withVersion('1.52', [overlay('abc1'), overlay('xyz1')]),
    '/networks/abc': refusal(400, 'network abc is ambiguous'),
    '/networks/xyz': withVersion('1.52', { ...overlay('xyz1'), Status }),
  })
  assert.deepEqual(await read(), [overlay('abc1'), { ...overlay('xyz1'), Status }])
})

test('the list does not wait for an inspection that hangs', async context => {
  const { read, requests } = await readNetworks(context, {
    '/networks': withVersion('1.52', [overlay('abc1'), overlay('xyz1')]),
    '/networks/abc': () => {},
    '/networks/xyz': withVersion('1.52', { ...overlay('xyz1'), Status }),
  })
  const expected = [overlay('abc1'), { ...overlay('xyz1'), Status }]
  assert.deepEqual(await read(), expected)
  assert.deepEqual(await read(), expected)
  assert.equal(requests.filter(request => request === 'GET /networks/abc').length, 1)
})

test('before API 1.52 only the list is read', async context => {
  const { read, requests } = await readNetworks(context, { '/networks': withVersion('1.51', [overlay('net1')]) })
  assert.deepEqual(await read(), [overlay('net1')])
  assert.deepEqual(requests, ['GET /networks?'])
})

test('an answer that is not a list is returned unchanged', async context => {
  const { read } = await readNetworks(context, { '/networks': withVersion('1.52', { message: 'none' }) })
  assert.deepEqual(await read(), { message: 'none' })
})
