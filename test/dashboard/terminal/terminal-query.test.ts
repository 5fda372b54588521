import assert from 'node:assert/strict'
import { test } from 'node:test'
import { setImmediate } from 'node:timers/promises'
import { createTerminalQuery } from '../../../source/dashboard/terminal/terminal-query.ts'
import { HeldClock } from '../../helpers/held-clock.ts'

const ATTRIBUTES = '\u001b[?1;2c'

function sendQuery() {
  const clock = new HeldClock()
  const events = []
  const query = createTerminalQuery(clock, event => events.push(event))
  query.send({ background: true, widths: true }, () => {})
  return { clock, query, events }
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

for (const [terminal, column, charsets] of [
  ['most terminals', 6, []],
  ['a terminal with narrow Hangul', 4, []],
  ['GNU screen in Korean', 7, ['wide']],
  ['PuTTY in Latin-1', 9, ['ascii']],
]) {
  test(`the cursor of ${terminal} decides the characters, also if it is reported late`, () => {
    const { query, clock, events } = sendQuery()
    clock.advance(60_000)
    assert.equal(query.intercept(`\u001b[24;${column}R`), true)
    assert.deepEqual(
      events.flatMap(({ charset }) => charset ?? []),
      charsets,
    )
    assert.equal(query.intercept('\u001b[1;7R'), false, 'F3 with Ctrl and Alt looks like an answer')
  })
}

test('F3 with Ctrl and Alt stays a key if the terminal has skipped the cursor report', () => {
  const { query } = sendQuery()
  query.intercept(ATTRIBUTES)
  assert.equal(query.intercept('\u001b[1;7R'), false)
})

test('a cursor report is still an answer after the wait for it has timed out', async () => {
  const { query, clock } = sendQuery()
  const released = release(query)
  clock.advance(200)
  await released
  assert.equal(query.intercept('\u001b[24;6R'), true)
})

test('the background is unknown if the terminal skips that answer, or is silent for a second', () => {
  for (const [answers, ms, reported] of [
    [[ATTRIBUTES], 0, [null]],
    [[ATTRIBUTES], 1000, [null]],
    [[], 999, []],
    [[], 1000, [null]],
    [['\u001b]11;rgb:0/0/0\u0007', ATTRIBUTES], 1000, [false]],
  ]) {
    const { query, clock, events } = sendQuery()
    answers.forEach(query.intercept)
    clock.advance(ms)
    assert.deepEqual(
      events.map(({ isLight }) => isLight),
      reported,
    )
  }
})
