import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { test } from 'node:test'
import { createLogFollower, toUnixSeconds, writeLogFile } from '../../../source/dashboard/runtime/follow-logs.ts'
import type { Event } from '../../../source/dashboard/runtime/program.ts'
import type { Effect } from '../../../source/dashboard/state/effect.ts'
import type { FollowedLogStream } from '../../../source/dashboard/state/log.ts'
import type { Engine, LogListener, LogStart } from '../../../source/engine/engine.ts'
import type { LogSource } from '../../../source/swarm/api/references.ts'
import { logLine, logLines } from '../../helpers/builders/log-lines.ts'
import { HeldClock } from '../../helpers/held-clock.ts'
import { temporaryFolder } from '../../helpers/process/temporary-folder.ts'

const API: LogSource = { kind: 'service', id: 'api' }
const WEB: LogSource = { kind: 'service', id: 'web' }
const TASK: LogSource = { kind: 'task', id: 't1' }

type OpenedStream = {
  readonly source: LogSource
  readonly start: LogStart
  readonly signal: AbortSignal
  readonly on: LogListener
}

/** A log follower on a mock engine, with the streams that it opened and the events that it dispatched. */
class Follower {
  readonly clock = new HeldClock(1_000_000)
  readonly opened: OpenedStream[] = []
  readonly events: Event[] = []
  readonly #follower = createLogFollower(this.clock)
  readonly #engine = {
    followLogs: (source: LogSource, start: LogStart, signal: AbortSignal, on: LogListener) =>
      this.opened.push({ source, start, signal, on }),
  } as unknown as Engine

  follow(sources: readonly LogSource[], fields: Partial<Effect & { kind: 'follow-logs' }> = {}, engine = this.#engine) {
    const usual = {
      kind: 'follow-logs',
      requestId: 1,
      host: 0,
      sources,
      since: '',
      tail: 500,
      reopensEnded: false,
    } as const
    this.#follower.follow(engine, { ...usual, ...fields }, event => this.events.push(event))
    return this
  }

  unfollow = () => this.#follower.unfollow()

  /** The stream that was opened last. */
  get last(): OpenedStream {
    return this.opened.at(-1) ?? assert.fail('No stream was opened')
  }

  /** Returns the lines since the last call. */
  lines(): readonly string[] {
    const lines = this.events.flatMap(event =>
      event.kind === 'log-received' ? event.lines.map(({ text }) => text) : [],
    )
    this.events.splice(0, this.events.length, ...this.events.filter(({ kind }) => kind !== 'log-received'))
    return lines
  }

  streams(): readonly FollowedLogStream[] {
    const change = this.events.findLast(event => event.kind === 'log-streams-changed')
    return change?.kind === 'log-streams-changed' ? change.streams : []
  }

  states = () => this.streams().map(({ state }) => state)
}

test('lines of several streams are merged by time and dispatched at most twenty times a second', () => {
  const follower = new Follower().follow([API, WEB])
  const [api, web] = follower.opened
  api?.on.onOpen()
  web?.on.onOpen()
  api?.on.onLines([logLine('two', { atMs: 2, task: 'a' })])
  web?.on.onLines([logLine('one', { atMs: 1, task: 'w' })])
  follower.clock.advance(1000)
  assert.deepEqual(follower.lines(), ['one', 'two'])
  for (let ms = 0; ms < 1000; ms += 10) {
    api?.on.onLines([logLine(`at ${ms}`, { atMs: 10 + ms, task: 'a' })])
    follower.clock.advance(10)
  }
  follower.clock.advance(1000)
  assert.ok(follower.events.filter(({ kind }) => kind === 'log-received').length <= 21)
  assert.equal(follower.lines().length, 100)
})

test('the origin of a line is dispatched only once', () => {
  const follower = new Follower().follow([API])
  const receiveLine = (task: string, atMs: number) => {
    follower.last.on.onLines([logLine('x', { task, atMs })])
    follower.clock.advance(1000)
    const event = follower.events.at(-1)
    return event?.kind === 'log-received' ? event.origins.map(({ taskId }) => taskId) : []
  }
  assert.deepEqual([receiveLine('one', 1), receiveLine('one', 2), receiveLine('two', 3)], [['one'], [], ['two']])
})

test('a broken stream is reported and opened again from its last line, while the others continue', () => {
  const follower = new Follower().follow([API, WEB])
  const [api, web] = follower.opened
  api?.on.onOpen()
  web?.on.onOpen()
  api?.on.onLines(logLines(3))
  follower.clock.advance(1000)
  assert.deepEqual(follower.lines(), ['line 0', 'line 1', 'line 2'])
  const problem = { kind: 'closed', path: '/services/api/logs', detail: 'reset' } as const
  api?.on.onEnd(problem)
  assert.deepEqual(follower.states(), ['broken', 'open'])
  assert.deepEqual(follower.streams()[0]?.problem, problem)

  web?.on.onLines([logLine('goes on', { task: 'w', atMs: 9 })])
  follower.clock.advance(1000)
  assert.deepEqual(follower.lines(), ['goes on'])
  assert.equal(follower.opened.length, 3)
  assert.deepEqual(follower.last.start, { since: '1795262400.002000000', tail: 'all' })
  assert.deepEqual(follower.states(), ['broken', 'open'])
  follower.last.on.onOpen()
  assert.deepEqual(follower.states(), ['open', 'open'])
  follower.last.on.onLines(logLines(3, 2))
  follower.clock.advance(1000)
  assert.deepEqual(follower.lines(), ['line 3', 'line 4'])
})

test('the delay of retries doubles up to 10 s, and is 1 s again after a line', () => {
  const follower = new Follower().follow([API])
  const waits: number[] = []
  const breakAndWait = () => {
    const before = follower.opened.length
    follower.last.on.onEnd({ kind: 'refused', address: 'm1' })
    for (let waited = 0; follower.opened.length === before; waited += 500) {
      follower.clock.advance(500)
      waits[before - 1] = waited + 500
    }
  }
  for (let time = 0; time < 6; time += 1) breakAndWait()
  follower.last.on.onLines([logLine('x')])
  breakAndWait()
  assert.deepEqual(waits, [1000, 2000, 4000, 8000, 10_000, 10_000, 1000])
})

test('the log of a service is opened again after it ends, that of a task is not', () => {
  const follower = new Follower().follow([TASK, API])
  for (const { on } of follower.opened) on.onEnd(null)
  follower.clock.advance(60_000)
  assert.deepEqual(
    follower.opened.map(({ source }) => source),
    [TASK, API, API],
  )
})

test('a stream is opened for an added service and closed for a removed one', () => {
  const follower = new Follower().follow([API])
  follower.follow([API, WEB])
  assert.deepEqual(
    follower.opened.map(({ source }) => source),
    [API, WEB],
  )
  follower.follow([WEB])
  assert.deepEqual(
    follower.opened.map(({ signal }) => signal.aborted),
    [true, false],
  )
})

test('another host continues the log from its last line', () => {
  const follower = new Follower().follow([API])
  follower.last.on.onLines(logLines(2))
  const starts: LogStart[] = []
  const other = { followLogs: (_: LogSource, start: LogStart) => starts.push(start) } as unknown as Engine
  follower.follow([API], { host: 1 }, other)
  assert.ok(follower.opened[0]?.signal.aborted)
  assert.deepEqual(starts, [{ since: '1795262400.001000000', tail: 'all' }])
})

test('an ended stream is opened again at once with `reopensEnded`', () => {
  const follower = new Follower().follow([TASK])
  follower.last.on.onEnd(null)
  follower.follow([TASK])
  assert.equal(follower.opened.length, 1)
  follower.follow([TASK], { reopensEnded: true })
  assert.equal(follower.opened.length, 2)
})

test('a log is closed and its pending lines are dropped when another log or none is followed', () => {
  const follower = new Follower().follow([API])
  const [first] = follower.opened
  first?.on.onLines(logLines(2))
  follower.follow([WEB], { requestId: 2 })
  follower.clock.advance(5000)
  assert.ok(first?.signal.aborted)
  assert.deepEqual(follower.lines(), [])
  follower.last.on.onLines(logLines(2))
  follower.unfollow()
  follower.clock.advance(5000)
  assert.deepEqual([follower.lines(), follower.last.signal.aborted], [[], true])
})

test('a time in Unix seconds keeps its nanoseconds', () => {
  assert.equal(toUnixSeconds('2026-11-21T12:00:00.578043887Z'), '1795262400.578043887')
})

test('control characters are visible in a saved log', async t => {
  const file = join(temporaryFolder(t), 'log')
  assert.equal(await writeLogFile(file, ['\u001b]0;title\u0007\ttab\r\u009b2J', 'two']), null)
  assert.equal(readFileSync(file, 'utf8'), '␛]0;title␇    tab␍\\x9b2J\ntwo\n')
})
