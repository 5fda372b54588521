import assert from 'node:assert/strict'
import { test } from 'node:test'
import { late, on } from '../end-to-end/long-runs/faults/faults.ts'
import { openStage } from '../end-to-end/long-runs/faults/stage.ts'

test('virtual time passes while a plan waits for an answer of the engine', async t => {
  const { proxy, pass, press, screen } = await openStage(t)
  await pass(5000)
  proxy.meet(on(/secrets/, late(300)))
  await press('3', 'f')
  assert.match(screen(), /working out/i)
  await pass(1000)
  assert.doesNotMatch(screen(), /working out/i)
})
