import assert from 'node:assert/strict'
import { test } from 'node:test'
import { setImmediate } from 'node:timers/promises'
import { NodeVolumeReader } from '../../source/engine/node-volume-reader.ts'
import { HeldClock } from '../helpers/held-clock.ts'

const EBS = { ok: true, value: { Volumes: [{ Name: 'db', Driver: 'ebs' }] } }
const EMPTY = { ok: true, value: { Volumes: null } }
const HANGING = new Promise(() => {})

function start() {
  const clock = new HeldClock()
  const reader = new NodeVolumeReader(clock)
  let requests = 0
  return {
    clock,
    reader,
    countRequests: () => requests,
    list: () => [...(reader.known ?? [])].map(([node, shares]) => `${node}: ${[...shares.keys()]}`),
    ask: (nodeId: string, answer: unknown) =>
      reader.readConnected(nodeId, {
        fetchResource: async () => {
          requests += 1
          return answer
        },
      }),
  }
}

test('an engine is asked once a minute, and an equal answer changes nothing', async () => {
  const { clock, reader, ask, countRequests } = start()
  await ask('m1', EBS)
  const { known } = reader
  clock.advance(59_999)
  await ask('m1', EBS)
  assert.equal(countRequests(), 1)
  clock.advance(1)
  await ask('m1', EBS)
  await setImmediate()
  assert.equal(countRequests(), 2)
  assert.equal(reader.known, known)
})

for (const [name, answer] of Object.entries({
  'a refusal': { ok: false, problem: { kind: 'forbidden' } },
  'an answer that is no list of volumes': { ok: true, value: {} },
  'an incomplete list': { ok: true, value: { Volumes: [], Warnings: ['ebs: timeout'] } },
})) {
  test(`the earlier answer stays after ${name}`, async () => {
    const { clock, ask, list } = start()
    await ask('m1', EBS)
    clock.advance(120_000)
    await ask('m1', answer)
    assert.deepEqual(list(), ['m1: db'])
  })
}

test('the answer of an engine stays after a failover, until that engine gives another one', async () => {
  const { clock, ask, list } = start()
  await ask('m1', EBS)
  await ask('m2', EMPTY)
  assert.deepEqual(list(), ['m1: db', 'm2: '])
  clock.advance(120_000)
  await ask('m1', EMPTY)
  assert.deepEqual(list(), ['m1: ', 'm2: '])
})

test('a slow engine delays the first reading by 2 s, and no later one', async () => {
  const { clock, ask, list, countRequests } = start()
  let isDone = false
  const first = ask('m1', HANGING).then(() => {
    isDone = true
  })
  clock.advance(1999)
  await setImmediate()
  assert.equal(isDone, false)
  clock.advance(1)
  await first
  clock.advance(60_000)
  await ask('m1', HANGING)
  assert.deepEqual([list(), countRequests()], [[], 2])
})
