import assert from 'node:assert/strict'
import { test } from 'node:test'
import { setImmediate } from 'node:timers/promises'
import * as fc from 'fast-check'
import type { Alert } from '../../../../source/cli/commands/watch/alert.ts'
import { AlertQueue } from '../../../../source/cli/commands/watch/queue-alerts.ts'
import { HeldClock } from '../../../helpers/held-clock.ts'
import { seeded } from '../../../helpers/properties.ts'

/** A command that hangs is stopped after this time. */
const HANG_S = 65

type Answer = 'takes' | 'fails' | 'hangs'

/** A queue for messages such as `begin api`, or `begin db! w1` for a critical one that waits for w1. */
function createQueue(answer: (message: string, second: number) => Answer, retryMs = 900_000) {
  const clock = new HeldClock()
  const attempts: { message: string; second: number; result: Answer }[] = []
  const skipped: string[] = []
  const queue = new AlertQueue({
    send: ({ event, id, severity, text }) => {
      const [message, second] = [`${event} ${id}${severity === 'critical' ? '!' : ''}${text}`, clock.now() / 1000]
      const result = answer(message, second)
      attempts.push({ message, second, result })
      return new Promise(resolve => {
        clock.after(result === 'hangs' ? HANG_S * 1000 : 0, () => resolve(result === 'takes' ? null : result))
      })
    },
    retryMs,
    clock,
    onAttempt: () => {},
    onSkipped: ({ id }) => skipped.push(id),
  })
  return {
    queue,
    attempts,
    skipped,
    add(...messages: string[]) {
      for (const message of messages) {
        const [, event, id, mark, text, causeId = null] = /^(\w+) (\w+)(!?)(#\d+|)(?: (\w+))?$/.exec(message) ?? []
        queue.add({ event, id, text, severity: mark ? 'critical' : 'degraded' } as Alert, causeId)
      }
    },
    async passUntil(second: number) {
      while ((clock.nextTimerAt() ?? Number.POSITIVE_INFINITY) <= second * 1000) {
        clock.runNextTimer()
        await setImmediate()
      }
      clock.advanceTo(second * 1000)
    },
    listArrived: () => attempts.flatMap(({ message, result }) => (result === 'takes' ? message : [])),
  }
}

const failUntil = (end: number) => (_: string, second: number) => (second < end ? 'fails' : 'takes')

test('the pauses grow to a minute, and the last attempt is at the end of the time', async () => {
  const { add, passUntil, attempts, queue } = createQueue(() => 'fails', 200_000)
  add('begin api')
  assert.equal(queue.hasFailedMessage, false)
  await passUntil(199)
  assert.equal(queue.hasFailedMessage, true)
  add('end api')
  await passUntil(1000)
  assert.equal(queue.hasFailedMessage, false)
  const seconds = [0, 2, 6, 14, 30, 62, 122, 182, 200]
  assert.deepEqual(
    attempts.flatMap(({ message, second }) => (message === 'begin api' ? second : [])),
    seconds,
  )
  assert.equal(attempts.at(-1)?.second, 400)
})

test('after its time, the alert of an open problem is tried once a minute, and counts as failed until it arrives', async () => {
  const { add, passUntil, attempts, listArrived, queue } = createQueue(failUntil(190), 20_000)
  add('begin db!')
  await passUntil(199)
  assert.equal(queue.hasFailedMessage, true)
  await passUntil(1000)
  assert.deepEqual(
    attempts.map(({ second }) => second),
    [0, 2, 6, 14, 20, 80, 140, 200],
  )
  assert.deepEqual([listArrived(), queue.hasFailedMessage], [['begin db!'], false])
})

test('so is a problem that has become critical', async () => {
  const { add, passUntil, listArrived } = createQueue(
    (_, second) => (second > 5 && second < 100 ? 'fails' : 'takes'),
    20_000,
  )
  add('begin db')
  await passUntil(10)
  add('worse db!')
  await passUntil(1000)
  assert.deepEqual(listArrived(), ['begin db', 'worse db!'])
})

for (const answer of ['fails', 'hangs'] as const) {
  for (const [next, arrived] of [
    ['end api', 'end api'],
    ['worse api!', 'begin api!'],
  ]) {
    test(`"${next}" replaces an overdue alert whose command ${answer}`, async () => {
      const { add, passUntil, listArrived, attempts, queue } = createQueue(
        message => (message === 'begin api' ? answer : 'takes'),
        20_000,
      )
      add('begin api')
      await passUntil(150)
      add(next)
      await passUntil(1000)
      assert.deepEqual([listArrived(), attempts.at(-1)?.message, queue.hasFailedMessage], [[arrived], arrived, false])
    })
  }
}

test('overdue alerts take no room, and other messages keep their short pauses', async () => {
  const { add, passUntil, attempts, skipped } = createQueue(() => 'fails', 20_000)
  add(...Array.from({ length: 101 }, (_, index) => `begin w${index}`))
  await passUntil(300)
  add('begin db! w1')
  await passUntil(306)
  const seconds = attempts.flatMap(({ message, second }) => (message === 'begin db!' ? second : []))
  assert.deepEqual([seconds, skipped], [[300, 302, 306], []])
})

test('other messages go before overdue ones', async () => {
  const { add, passUntil, attempts } = createQueue(message => (message.endsWith('!') ? 'hangs' : 'takes'), 20_000)
  add('begin api!', 'begin db!', 'begin web!')
  await passUntil(200)
  add('begin w1')
  await passUntil(300)
  assert.deepEqual(
    attempts.slice(3, 5).map(({ message }) => message),
    ['begin api!', 'begin w1'],
  )
})

test('without retries, each command runs once', async () => {
  const { add, passUntil, attempts } = createQueue(() => 'fails', 0)
  add('begin api', 'worse api!', 'end api!', 'begin db')
  await passUntil(1000)
  assert.deepEqual(
    attempts.map(({ message }) => message),
    ['begin api', 'worse api!', 'end api!', 'begin db'],
  )
})

test('an outage that began and ended while the receiver was away still arrives', async () => {
  const { add, passUntil, listArrived } = createQueue(failUntil(120))
  add('begin api', 'begin db!', 'end db!')
  await passUntil(200)
  assert.deepEqual(listArrived(), ['begin db!', 'end db!', 'begin api'])
})

test('a message that always fails holds up no other problem', async () => {
  const { add, passUntil, attempts } = createQueue(message => (message === 'begin api!' ? 'fails' : 'takes'))
  add('begin api!', 'end api!')
  await passUntil(100)
  add('begin web')
  await passUntil(1000)
  const arrivals = attempts.flatMap(({ message, second, result }) => (result === 'takes' ? `${second} ${message}` : []))
  assert.deepEqual(arrivals, ['100 begin web', '900 end api!'])
})

for (const [when, second] of [
  ['waits', 100],
  ['is being sent', 0],
] as const) {
  test(`a problem that becomes critical arrives at once, although its refused begin ${when}`, async () => {
    const { add, passUntil, listArrived } = createQueue(message => (message.endsWith('!') ? 'takes' : 'fails'))
    add('begin api')
    if (second > 0) await passUntil(second)
    add('worse api!')
    await passUntil(second)
    assert.deepEqual(listArrived(), ['begin api!'])
  })
}

test('a node comes before its services, also after an outage of the receiver', async () => {
  const { add, passUntil, listArrived } = createQueue(failUntil(100))
  add('begin w1', 'begin db! w1', 'begin api!')
  await passUntil(200)
  assert.deepEqual(listArrived(), ['begin w1', 'begin db!', 'begin api!'])
})

test('a node does not wait for the next round if the receiver is back', async () => {
  const before = createQueue(failUntil(100))
  before.add('begin w1')
  await before.passUntil(100)
  before.add('begin db! w1')
  await before.passUntil(100)
  assert.deepEqual(before.listArrived(), ['begin w1', 'begin db!'])

  const during = createQueue((_, second) => (second < 4 * HANG_S ? 'hangs' : 'takes'))
  during.add('begin w1', 'begin db! w1', 'begin api! w1')
  await during.passUntil(1000)
  assert.deepEqual(during.listArrived(), ['begin db!', 'begin w1', 'begin api!'])
})

test('a node whose command hangs is repeated once when a service arrives, not for each of them', async () => {
  const { add, passUntil, attempts } = createQueue(message => (message === 'begin w1' ? 'hangs' : 'takes'))
  add('begin w1', 'begin db! w1', 'begin api! w1', 'begin web! w1')
  await passUntil(2 * HANG_S)
  assert.deepEqual(
    attempts.map(({ message }) => message),
    ['begin w1', 'begin db!', 'begin w1', 'begin api!', 'begin web!'],
  )
})

test('the queue keeps its limit while the receiver is away', async () => {
  const { add, passUntil, listArrived, skipped } = createQueue(failUntil(100))
  for (let round = 0; round < 200; round++) add('begin api', 'end api')
  await passUntil(200)
  assert.deepEqual([listArrived().length, skipped.length], [102, 149])
})

/** Each outage is followed by two minutes in which the receiver works. */
const outages = fc.array(
  fc.record({
    afterS: fc.integer({ min: 130, max: 400 }),
    seconds: fc.integer({ min: 1, max: 600 }),
    answers: fc.array(fc.constantFrom<Answer>('fails', 'hangs'), { minLength: 1, maxLength: 3 }),
  }),
  { minLength: 1, maxLength: 5 },
)

const steps = fc.array(
  fc.record({
    id: fc.constantFrom('w1', 'db', 'api', 'web'),
    isBad: fc.boolean(),
    pauseS: fc.constantFrom(0, 0, 5, 40, 200),
  }),
  { minLength: 10, maxLength: 60, size: 'max' },
)

test('each begin and end arrives once and in order, if the receiver fails or hangs for up to ten minutes', async () => {
  await fc.assert(
    fc.property(outages, steps, async (allOutages, allSteps) => {
      let calls = 0
      const { add, passUntil, listArrived, skipped, queue } = createQueue((_, second) => {
        let end = 0
        for (const { afterS, seconds, answers } of allOutages) {
          end += afterS + seconds
          if (second >= end - seconds && second < end) return answers[calls++ % answers.length]
        }
        return 'takes'
      })
      const marks = new Map<string, string>()
      const added: string[] = []
      let now = 0
      for (const [index, { id, isBad, pauseS }] of allSteps.entries()) {
        const mark = marks.get(id)
        const event = mark === undefined ? 'begin' : mark === '' && isBad ? 'worse' : 'end'
        const message = `${event} ${id}${isBad ? '!' : (mark ?? '')}#${index}`
        if (event === 'end') marks.delete(id)
        else marks.set(id, isBad ? '!' : '')
        added.push(message)
        add(id === 'db' ? `${message} w1` : message)
        now += pauseS
        if (pauseS > 0) await passUntil(now)
      }
      await passUntil(now + 10_000)
      const arrived = listArrived()
      assert.deepEqual([skipped, queue.hasFailedMessage], [[], false])
      for (const id of ['w1', 'db', 'api', 'web']) {
        const [sent, got] = [added, arrived].map(all => all.filter(message => message.includes(` ${id}`)))
        // A `worse` may arrive in place of its begin.
        const expected = sent.flatMap((message, index) => {
          if (got.includes(message)) return message
          if (message.startsWith('worse')) return message.replace('worse', 'begin')
          return sent[index + 1]?.startsWith('worse') && !got.includes(sent[index + 1]) ? [] : message
        })
        assert.deepEqual(got, expected)
      }
    }),
    seeded(40),
  )
})
