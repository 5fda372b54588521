import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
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
  })
  return {
    queue,
    attempts,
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

test('the pauses grow to a minute, and the time for retries counts from each message', async () => {
  const { add, passUntil, attempts, queue } = createQueue(() => 'fails', 200_000)
  const listSeconds = (wanted: string) => attempts.flatMap(({ message, second }) => (message === wanted ? second : []))
  add('begin api')
  assert.equal(queue.hasFailedMessage, false)
  await passUntil(130)
  assert.equal(queue.hasFailedMessage, true)
  add('end api')
  await passUntil(1000)
  assert.equal(queue.hasFailedMessage, false)
  assert.deepEqual(listSeconds('begin api'), [0, 2, 6, 14, 30, 62, 122, 130, 182, 242])
  assert.deepEqual(listSeconds('end api'), [242, 302, 362])
})

test('a message whose time has passed behind another one gets one attempt', async () => {
  const { add, passUntil, attempts } = createQueue(() => 'hangs', 20_000)
  add('begin api', 'end api', 'begin api', 'end api')
  await passUntil(1000)
  assert.deepEqual(
    attempts.map(({ message }) => message),
    ['begin api', 'end api', 'begin api', 'end api'],
  )
})

test('after its time, the alert of an open problem is tried once a minute, and counts as failed until it arrives', async () => {
  const { add, passUntil, attempts, listArrived, queue } = createQueue(failUntil(190), 20_000)
  add('begin db!')
  await passUntil(199)
  assert.equal(queue.hasFailedMessage, true)
  await passUntil(1000)
  assert.deepEqual(
    attempts.map(({ second }) => second),
    [0, 2, 6, 14, 30, 62, 122, 182, 242],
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
  assert.deepEqual(arrivals, ['100 begin web', '902 end api!'])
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

test('a new problem is sent, however many messages wait', async () => {
  const { add, passUntil, listArrived } = createQueue(failUntil(100))
  const messages = Array.from({ length: 150 }, (_, index) => `begin s${index}`)
  add(...messages)
  await passUntil(200)
  assert.deepEqual(listArrived(), messages)
})

describe('a critical message behind failed ones of its problem', () => {
  const takeCritical = (message: string) => (message.includes('!') ? 'takes' : 'fails')

  for (const messages of [['begin web!'], ['begin web', 'worse web!']]) {
    test(`arrives at once as a begin, and the older ones are dropped: ${messages.join(', ')}`, async () => {
      const { add, passUntil, listArrived, attempts, queue } = createQueue(takeCritical)
      add('begin web', 'end web')
      await passUntil(100)
      add(...messages)
      await passUntil(100)
      assert.deepEqual([listArrived(), queue.hasFailedMessage], [['begin web!'], false])
      await passUntil(1000)
      assert.equal(attempts.at(-1)?.message, 'begin web!')
    })
  }

  test('is tried in each round, and its end follows', async () => {
    const { add, passUntil, attempts, listArrived } = createQueue((message, second) =>
      second < 200 ? 'fails' : takeCritical(message),
    )
    add('begin web', 'end web')
    await passUntil(100)
    add('begin web!', 'end web!')
    await passUntil(1000)
    const seconds = attempts.flatMap(({ message, second }) => (message === 'begin web!' ? second : []))
    assert.deepEqual(seconds, [100, 122, 182, 242])
    assert.deepEqual(listArrived(), ['begin web!', 'end web!'])
  })

  test('passes an earlier outage only while it is open', async () => {
    const { add, passUntil, listArrived } = createQueue((message, second) =>
      message.endsWith('#1') && second < 50 ? 'fails' : 'takes',
    )
    const [api, web] = ['api', 'web'].map(id => [`begin ${id}!#1`, `end ${id}!#2`, `begin ${id}!#3`])
    add(...web, 'end web!#4', ...api)
    await passUntil(100)
    assert.deepEqual(listArrived(), ['begin api!#3', ...web, 'end web!#4'])
  })

  test('passes an end, which would close it afterwards', async () => {
    const { add, passUntil, listArrived } = createQueue((message, second) =>
      message.startsWith('end') && second < 200 ? 'fails' : 'takes',
    )
    add('begin web!', 'end web!')
    await passUntil(100)
    add('begin web!')
    await passUntil(1000)
    assert.deepEqual(listArrived(), ['begin web!', 'begin web!'])
  })

  test('follows them if the receiver has returned since the last round', async () => {
    const { add, passUntil, listArrived } = createQueue(failUntil(100))
    const earlier = ['begin web', 'end web', 'begin web!', 'end web!']
    add(...earlier)
    await passUntil(100)
    add('begin web!')
    await passUntil(100)
    assert.deepEqual(listArrived(), [...earlier, 'begin web!'])
  })
})

/** Each outage is followed by two minutes in which the receiver works. */
const outages = fc.array(
  fc.record({
    afterS: fc.integer({ min: 130, max: 400 }),
    seconds: fc.integer({ min: 1, max: 600 }),
    answers: fc.array(fc.constantFrom<Answer>('fails', 'fails', 'hangs'), { minLength: 1, maxLength: 3 }),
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
      const { add, passUntil, listArrived, queue } = createQueue((_, second) => {
        let end = 0
        for (const { afterS, seconds, answers } of allOutages) {
          end += afterS + seconds
          if (second >= end - seconds && second < end) return answers[calls++ % answers.length]
        }
        return 'takes'
      })
      const mayHang = allOutages.some(({ answers }) => answers.includes('hangs'))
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
      assert.equal(queue.hasFailedMessage, false)
      for (const id of ['w1', 'db', 'api', 'web']) {
        const [sent, got] = [added, arrived].map(all => all.filter(message => message.includes(` ${id}`)))
        // A `worse` may arrive in place of its begin. The receiver may return while a command hangs, just in time for a critical one.
        const findArrival = (message: string) => got.find(one => one.split('#')[1] === message.split('#')[1])
        const isPassed = (index: number) =>
          mayHang && /^(begin|worse) \w+!/.test(sent.slice(index).map(findArrival).find(Boolean) ?? '')
        const expected = sent.flatMap((message, index) => {
          if (findArrival(message) === undefined)
            return isPassed(index) || sent[index + 1]?.startsWith('worse') ? [] : message
          return message.startsWith('worse') && !got.includes(sent[index - 1]) && !got.includes(message)
            ? message.replace('worse', 'begin')
            : message
        })
        assert.deepEqual(got, expected)
      }
    }),
    seeded(40),
  )
})
