import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as fc from 'fast-check'
import type { LogLine } from '../../../source/swarm/logs/line.ts'
import { LogDeduplicator, LogMerger } from '../../../source/swarm/logs/merge-lines.ts'
import { logLine, logLines } from '../../helpers/builders/log-lines.ts'
import { seeded } from '../../helpers/properties.ts'

const texts = (lines: readonly { readonly text: string }[]) => lines.map(({ text }) => text)

/** Creates a merger that has already returned the first lines of the log. */
function createOpenedMerger(): LogMerger {
  const merger = new LogMerger()
  merger.add([logLine('first', { atMs: -1 })], 0)
  merger.take(1000)
  return merger
}

test('Lines of several tasks are returned after 300 ms, in order of time', () => {
  const merger = createOpenedMerger()
  merger.add([logLine('two', { atMs: 2 }), logLine('four', { atMs: 4 })], 2000)
  merger.add([logLine('one', { atMs: 1 }), logLine('three', { atMs: 3 })], 2100)
  assert.equal(merger.dueAt(), 2300)
  assert.deepEqual(merger.take(2299), [])
  assert.deepEqual(texts(merger.take(2300)), ['one', 'two', 'three', 'four'])
  assert.equal(merger.dueAt(), null)
})

test('A line newer than all due lines waits for its own 300 ms', () => {
  const merger = createOpenedMerger()
  merger.add([logLine('one', { atMs: 1 })], 2000)
  merger.add([logLine('nine', { atMs: 9 })], 2200)
  assert.deepEqual(texts(merger.take(2300)), ['one'])
  assert.equal(merger.dueAt(), 2500)
  assert.deepEqual(texts(merger.take(2500)), ['nine'])
})

test('Nanoseconds count', () => {
  const merger = createOpenedMerger()
  merger.add([logLine('later', { atMs: 1.000002 }), logLine('sooner', { atMs: 1.000001 })], 2000)
  assert.deepEqual(texts(merger.take(2300)), ['sooner', 'later'])
})

test('A line that arrives too late is still returned', () => {
  const merger = createOpenedMerger()
  merger.add([logLine('nine', { atMs: 9 })], 2000)
  merger.take(2300)
  merger.add([logLine('one', { atMs: 1 })], 2400)
  assert.deepEqual(texts(merger.take(2700)), ['one'])
})

test('Lines with the same time keep their order', () => {
  const merger = createOpenedMerger()
  merger.add([logLine('a'), logLine('b'), logLine('c')], 2000)
  assert.deepEqual(texts(merger.take(2300)), ['a', 'b', 'c'])
})

test('The first lines of a log are sorted together, once no more arrive', () => {
  const merger = new LogMerger()
  assert.equal(merger.dueAt(), null)
  merger.add([logLine('two', { atMs: 2 })], 0)
  merger.add([logLine('one', { atMs: 1 })], 250)
  assert.deepEqual(merger.take(300), [])
  assert.deepEqual(texts(merger.take(550)), ['one', 'two'])
})

test('The first lines of a log wait for at most a second', () => {
  const merger = new LogMerger()
  for (let at = 0; at <= 1000; at += 100) merger.add([logLine(`line ${at}`, { atMs: -at })], at)
  assert.deepEqual(merger.take(999), [])
  assert.equal(merger.take(1000).length, 11)
})

test('Drops and counts the oldest lines if there are more than the screen can show', () => {
  const merger = new LogMerger()
  merger.add(logLines(45_000), 0)
  const returned = merger.take(1000)
  assert.deepEqual([returned.length, returned[0]?.text, returned.at(-1)?.text], [20_000, 'line 25000', 'line 44999'])
  assert.deepEqual([merger.takeSkippedCount(), merger.takeSkippedCount()], [25_000, 0])
})

test('Each line is returned once, and in order if no line is more than 300 ms late', async () => {
  const arrival = fc.record({ at: fc.nat(5000), lateMs: fc.nat(299) })
  await fc.assert(
    fc.property(fc.array(arrival), arrivals => {
      const merger = createOpenedMerger()
      const written = arrivals.map(({ at, lateMs }) => ({
        at: 2000 + at + lateMs,
        line: logLine(String(at), { atMs: at }),
      }))
      const returned: string[] = []
      for (let now = 2000; now <= 8000; now += 50) {
        merger.add(
          written.filter(({ at }) => at > now - 50 && at <= now).map(({ line }) => line),
          now,
        )
        returned.push(...merger.take(now).map(({ time }) => time))
      }
      assert.equal(returned.length, arrivals.length)
      assert.deepEqual(returned, returned.toSorted())
    }),
    seeded(),
  )
})

const dropRepeats = (deduplicator: LogDeduplicator, lines: readonly LogLine[]) =>
  lines.filter(line => !deduplicator.isRepeat(line)).map(({ text }) => text)

test('Drops lines that a reopened stream sends again', () => {
  const deduplicator = new LogDeduplicator()
  dropRepeats(deduplicator, logLines(5))
  deduplicator.expectRepeats()
  assert.deepEqual(dropRepeats(deduplicator, logLines(4, 3)), ['line 5', 'line 6'])
})

test('Drops lines that a node sends again after it has rejoined', () => {
  const deduplicator = new LogDeduplicator()
  dropRepeats(deduplicator, logLines(5))
  assert.deepEqual(dropRepeats(deduplicator, logLines(7)), ['line 5', 'line 6'])
})

test('Keeps all lines with the same time, but drops their repeats', () => {
  const deduplicator = new LogDeduplicator()
  const twins = [logLine('one'), logLine('two')]
  assert.deepEqual(dropRepeats(deduplicator, twins), ['one', 'two'])
  deduplicator.expectRepeats()
  assert.deepEqual(dropRepeats(deduplicator, [...twins, logLine('three')]), ['three'])
})

test('Lines of other tasks and of the other stream are not repeats', () => {
  const deduplicator = new LogDeduplicator()
  dropRepeats(deduplicator, logLines(5))
  assert.deepEqual(dropRepeats(deduplicator, [logLine('other', { task: 'task-api.2' })]), ['other'])
  assert.deepEqual(dropRepeats(deduplicator, [logLine('error', { isError: true })]), ['error'])
})

test('Keeps all lines after a clock was set back', () => {
  const deduplicator = new LogDeduplicator()
  dropRepeats(deduplicator, [logLine('one', { atMs: 0 }), logLine('nine', { atMs: 9000 })])
  const after = [logLine('ten', { atMs: 5000 }), logLine('eleven', { atMs: 6000 })]
  assert.deepEqual(dropRepeats(deduplicator, after), ['ten', 'eleven'])
})

test('A line older than all stored times counts as a repeat', () => {
  const deduplicator = new LogDeduplicator()
  dropRepeats(deduplicator, logLines(3000))
  assert.deepEqual(dropRepeats(deduplicator, logLines(3001)), ['line 3000'])
})

test('Lines without a time are never repeats', () => {
  const deduplicator = new LogDeduplicator()
  const line = { ...logLine('x'), time: '' }
  assert.deepEqual(dropRepeats(deduplicator, [line, line]), ['x', 'x'])
})

test('A reopened stream starts at the last line of the slowest task, at most a minute back', () => {
  const deduplicator = new LogDeduplicator()
  assert.equal(deduplicator.resumeTime(), null)
  const long = logLine('long ago', { atMs: -3_600_000, task: 'old' })
  const slow = logLine('slow', { atMs: 1000, task: 'slow' })
  const newest = logLine('newest', { atMs: 30_000, task: 'fast' })
  dropRepeats(deduplicator, [long, slow, newest])
  assert.equal(deduplicator.resumeTime(), slow.time)
})

test('Drops repeats even if many tasks share the limit of stored times', () => {
  const deduplicator = new LogDeduplicator()
  const tasks = Array.from({ length: 1000 }, (_, index) => `task-${index}`)
  for (const task of tasks) dropRepeats(deduplicator, [logLine('first', { task, atMs: 0 })])
  const [task = ''] = tasks
  const lines = Array.from({ length: 300 }, (_, index) => logLine(`line ${index}`, { task, atMs: 1000 + index }))
  assert.equal(dropRepeats(deduplicator, lines).length, 300)
  deduplicator.expectRepeats()
  assert.deepEqual(dropRepeats(deduplicator, [...lines, logLine('new', { task, atMs: 5000 })]), ['new'])
})

test('Long lines that arrive at once are dropped from the start, and counted', () => {
  const merger = new LogMerger()
  const long = 'x'.repeat(100_000)
  for (let atMs = 0; atMs < 161; atMs += 1) merger.add([logLine(atMs === 160 ? `${long}!` : long, { atMs })], 0)
  const lines = merger.take(1000)
  assert.deepEqual([lines.length, merger.takeSkippedCount(), lines.at(-1)?.text.at(-1)], [79, 82, '!'])
  merger.add(Array(160).fill(logLine(long)), 2000)
  assert.equal(merger.take(3000).length, 160)
})
