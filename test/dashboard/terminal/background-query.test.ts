import assert from 'node:assert/strict'
import { test } from 'node:test'
import { setImmediate } from 'node:timers/promises'
import { createBackgroundQuery } from '../../../source/dashboard/terminal/background-query.ts'
import { HeldClock } from '../../helpers/held-clock.ts'

const ATTRIBUTES = '\u001b[?1;2c'

function sendQuery() {
  const clock = new HeldClock()
  const query = createBackgroundQuery(clock, () => {})
  query.send(() => {})
  return { clock, query }
}

const release = query => query.finishBefore(async () => {})
const isDone = promise => Promise.race([promise.then(() => true), setImmediate(false)])

test('after the answer, the terminal is released at once', async () => {
  const { query } = sendQuery()
  query.intercept(ATTRIBUTES)
  assert.equal(await isDone(release(query)), true)
})

test('an open query holds the terminal until its last answer, and keys do nothing meanwhile', async () => {
  const { query } = sendQuery()
  assert.equal(query.intercept('d'), false)
  const released = release(query)
  query.intercept('\u001b]11;rgb:0/0/0\u0007')
  assert.equal(query.intercept('d'), true)
  assert.equal(await isDone(released), false)
  query.intercept(ATTRIBUTES)
  assert.equal(await isDone(released), true)
  assert.equal(query.intercept('d'), false)
})

test('a silent terminal is held for 200 ms, and only once', async () => {
  const { query, clock } = sendQuery()
  const released = release(query)
  clock.advance(199)
  assert.equal(await isDone(released), false)
  clock.advance(1)
  assert.equal(await isDone(released), true)
  assert.equal(await isDone(release(query)), true)
})
