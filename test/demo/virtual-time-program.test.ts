import assert from 'node:assert/strict'
import { test } from 'node:test'
import { openStage } from '../helpers/dashboard/fault-stage.ts'
import { late, on } from '../helpers/servers/faults.ts'

test('virtual time passes while a plan waits for an answer of the engine', async t => {
  const { proxy, pass, press, screen } = await openStage(t)
  await pass(5000)
  proxy.meet(on(/secrets/, late(300)))
  await press('3', 'f')
  assert.match(screen(), /calculating/i)
  await pass(1000)
  assert.doesNotMatch(screen(), /calculating/i)
})

test('virtual time passes while the lookup of an image waits for an answer of the engine', async t => {
  const { program, proxy, pass, screen } = await openStage(t)
  await pass(5000)
  proxy.meet(on(/distribution/, late(1500)))
  await program.enter(':image api :2')
  assert.match(screen(), /Asking the registry/)
  await pass(1000)
  assert.doesNotMatch(screen(), /Asking the registry/)
  assert.match(screen(), /docker service update --image \S+:2 api/)
})
