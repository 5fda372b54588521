import assert from 'node:assert/strict'
import { test } from 'node:test'
import { paceHeartbeat } from '../../../../source/cli/commands/watch/heartbeat.ts'

/** The seconds of the beats in five minutes. A beat lasts `beatS`, and a failed message waits in the `blocked` seconds. */
async function listBeats({ beatS = 0, blocked = [0, 0], stoppedAt = 300 } = {}) {
  const beats: number[] = []
  let [second, end] = [0, () => {}]
  const beat = () =>
    new Promise<void>(resolve => {
      beats.push(second)
      end = resolve
    })
  const pace = paceHeartbeat(beat, () => second >= blocked[0] && second < blocked[1])
  for (; second <= stoppedAt; second++) {
    pace(7000 + second * 1000)
    if (second >= (beats.at(-1) ?? 0) + beatS) end()
    await null
  }
  return beats
}

test('a beat follows each minute of work, so a program that keeps dying sooner has none', async () => {
  assert.deepEqual(await listBeats(), [60, 120, 180, 240, 300])
  assert.deepEqual(await listBeats({ stoppedAt: 59 }), [])
})

test('there is no beat while a failed message waits, and one as soon as it is gone', async () => {
  assert.deepEqual(await listBeats({ blocked: [100, 200] }), [60, 200, 260])
})

test('a beat waits for the one before it', async () => {
  assert.deepEqual(await listBeats({ beatS: 100 }), [60, 161, 262])
})
