import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as fc from 'fast-check'
import { seeded } from '../../../helpers/properties.ts'
import { CASES, judgeSequence, playSequence } from './play-sequence.ts'

test('the first failure stops a sequence, whatever the past of its services', async t => {
  await fc.assert(
    fc.property(CASES, async given => judgeSequence(await playSequence(t, given))),
    { ...seeded(20), endOnFailure: true },
  )
})

const service = (past, newTasks, more = {}) => ({
  ...{ past, newTasks, replicas: 2, failsAt: 0.2, monitorSeconds: 5, hasHealthCheck: false },
  ...{ update: { Parallelism: 1 }, ...more },
})

for (const action of ['rotate', 'force']) {
  for (const secondsAgo of [2, 60])
    test(`:${action} stops at its first service, ${secondsAgo} s after one crash in each`, async t => {
      const services = Array(3).fill(service('one crash', 'exit'))
      const { updated, named, result } = await playSequence(t, { seed: 1, action, secondsAgo, services })
      assert.deepEqual([updated.length, named], [1, []])
      assert.match(result, /stopped after \d of \d: api: /)
    })

  for (const [past, newTasks, expected] of [
    ['slow loop', 'as before', /: done in/],
    ['fast loop', 'as before', /: done in .*; api and web still fail$/],
    ['no room', 'as before', /: done in .*; api and web still fail$/],
    ['rejected', 'exit', /: done in .*; api and web still fail$/],
    ['slow loop', 'rejected', /stopped after \d of \d: api: its working tasks fell from 2 to 0(;|$)/],
    ['slow loop', 'exit', /stopped after \d of \d: api: its working tasks fell from 2 to 0(;|$)/],
    ['no room', 'exit', /stopped after \d of \d: api: its working tasks fell from 2 to 0(;|$)/],
  ])
    test(`:${action} names services with the problem "${past}". New tasks: ${newTasks}`, async t => {
      const services = Array(2).fill(service(past, newTasks, { update: { Parallelism: 0 } }))
      const { named, result, screen } = await playSequence(t, { seed: 1, action, secondsAgo: 60, services })
      assert.deepEqual(named, ['api', 'web'])
      assert.match(screen, /api and web already fail: the steps continue unless they lose tasks/)
      assert.match(result, expected)
    })
}

test('a crash stops a force update even if Swarm completes the update and the task runs again', async t => {
  const first = service('nothing', 'exit', { monitorSeconds: 30, failsAt: 0.6, update: { FailureAction: 'continue' } })
  const { updated } = await playSequence(t, { seed: 1, action: 'force', secondsAgo: 60, services: [first, first] })
  assert.equal(updated.length, 1)
})

test('a crash loop whose old tasks outlive a paused start-first update stops the sequence', async t => {
  const first = service('slow loop', 'exit', { hasHealthCheck: true, update: { Order: 'start-first', Parallelism: 0 } })
  const { result } = await playSequence(t, { seed: 1, action: 'force', secondsAgo: 15, services: [first, first] })
  assert.match(result, /stopped after 1 of 2: api: its working tasks fell from 2 to 0/)
})

for (const [past, more] of [
  ['no room', { monitorSeconds: 30, failsAt: 0.4 }],
  ['two crashes', { replicas: 1 }],
])
  test(`a new crash loop stops a rotation after "${past}"`, async t => {
    const first = service(past, 'exit', { ...more, update: { Parallelism: 0 } })
    const { result } = await playSequence(t, { seed: 1, action: 'rotate', secondsAgo: 2, services: [first, first] })
    assert.match(result, /stopped after \d of 3: api: /)
  })

test('Z does not wait for a task that had no node before the rotation', async t => {
  const services = Array(3).fill(service('no room', 'as before', { update: { Order: 'start-first', Parallelism: 1 } }))
  const { started } = await playSequence(t, { seed: 1, action: 'rotate', secondsAgo: 2, services })
  await started.press('Z')
  started.confirm()
  assert.equal(started.versions(), 'cert cert cert')
})
