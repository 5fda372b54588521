import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { HOUR_MS, MINUTE_MS, SECOND_MS } from '../../../../../source/basics/time-units.ts'
import {
  createTimeline,
  type TimelineLimits,
} from '../../../../../source/dashboard/features/history/replay/timeline.ts'
import { describeEntry } from '../../../../../source/dashboard/state/journal-text.ts'
import { observeTask } from '../../../../../source/dashboard/state/node-absences.ts'
import type { PastMoment, SeekTarget } from '../../../../../source/dashboard/state/observations.ts'
import { recallTask } from '../../../../../source/dashboard/state/task-history.ts'
import type { RecordedEntry, RecordedLine } from '../../../../../source/recording/line.ts'
import type { ApiReading } from '../../../../../source/swarm/api/info.ts'
import { readSnapshot } from '../../../../../source/swarm/snapshot/snapshot.ts'
import { apiManager, apiNode, apiService, apiTask, NOW, timeAgo } from '../../../../helpers/builders/api.ts'
import { wellReading } from '../../../../helpers/builders/cluster.ts'
import { RecordingLines } from '../../../../helpers/builders/recording-lines.ts'

function timelineOf({ lines }: { readonly lines: readonly RecordedLine[] }, limits?: TimelineLimits) {
  const timeline = createTimeline(limits === undefined ? {} : { limits })
  for (const line of lines) timeline.append(line)
  return timeline
}

const services = [apiService({ name: 'api' })]
const withTask = (fields: Partial<Parameters<typeof apiTask>[0]> = {}): Partial<ApiReading> => ({
  ...wellReading,
  services,
  tasks: [apiTask({ service: 'api', slot: 1, node: 'w1', id: 'a', ...fields })],
})

const failed = (at: number): RecordedEntry => ({
  kind: 'happening',
  at,
  happening: { at, kind: 'task-ended', task: 'api.1', node: 'w1', state: 'failed', error: 'exit 1', exitCode: 1 },
})

const started = (at: number): RecordedEntry => ({
  kind: 'happening',
  at,
  happening: { at, kind: 'tasks-started', service: 'api', count: 1, nodes: ['w1', 'w2'] },
})

const journalOf = ({ journal }: PastMoment) => journal.map(entry => describeEntry(entry).text)

describe('a moment', () => {
  const lines = new RecordingLines()
    .begin()
    .read(withTask())
    .pass(SECOND_MS)
    .read(withTask({ state: 'failed' }))
  const timeline = timelineOf(lines)

  test('has the last reading before it, unchanged', () => {
    const { reading } = timeline.momentAt(NOW + 999)
    assert.equal(reading?.receivedAt, NOW)
    assert.deepEqual(reading?.api.nodes, wellReading.nodes)
    assert.deepEqual(reading?.api.services, services)
    assert.deepEqual(reading?.api.tasks, withTask().tasks)
    assert.deepEqual([reading?.host, reading?.roundTripMs, reading?.pace], ['unix:///m1.sock', 12, 1])
    assert.equal(timeline.momentAt(NOW + 1000).reading?.api.tasks[0]?.Status?.State, 'failed')
  })

  test('has the same reading object until the next reading', () => {
    const { reading } = timeline.momentAt(NOW + 10)
    assert.equal(timeline.momentAt(NOW + 900).reading, reading)
    assert.equal(timeline.momentAt(NOW + 5).reading, reading)
    assert.notEqual(timeline.momentAt(NOW + SECOND_MS).reading, reading)
  })

  test('is never before the first line or after the last', () => {
    assert.equal(timeline.momentAt(0).at, NOW)
    assert.equal(timeline.momentAt(NOW + HOUR_MS).at, NOW + SECOND_MS)
  })

  test('has the time at which each node and the leader reached their state', () => {
    const down = {
      ...wellReading,
      nodes: [apiManager('m1', { isLeader: true }), apiNode({ name: 'w1', state: 'down' })],
    }
    const seen = timelineOf(
      new RecordingLines().begin().read(wellReading).pass(MINUTE_MS).read(down).pass(MINUTE_MS).read(down),
    )
    const { statusTimes } = seen.momentAt(NOW + 2 * MINUTE_MS)
    assert.deepEqual(statusTimes.leader, { nodeId: 'node-m1', since: NOW, isExact: false })
    assert.equal(statusTimes.nodes['node-w1']?.stateSince, NOW + MINUTE_MS)
    assert.equal(statusTimes.nodes['node-w1']?.availabilitySince, NOW)
    assert.equal(statusTimes.nodes['node-w2'], undefined)
  })

  test('has the journal at that time, and counts failures in the trend sample of their reading', () => {
    const withFailures = timelineOf(
      new RecordingLines()
        .begin()
        .read(withTask(), { running: 1, desired: 1 })
        .pass(SECOND_MS)
        .read(withTask({ state: 'failed' }), { running: 0, desired: 1, short: 1 })
        .tell(failed(NOW + SECOND_MS))
        .pass(SECOND_MS)
        .read(withTask())
        .tell(failed(NOW + 2 * SECOND_MS)),
    )
    assert.deepEqual(journalOf(withFailures.momentAt(NOW)), [])
    assert.deepEqual(journalOf(withFailures.momentAt(NOW + SECOND_MS)), ['api.1 failed on w1: exit 1'])
    assert.deepEqual(journalOf(withFailures.momentAt(NOW + 2 * SECOND_MS)), ['api.1 failed on w1: exit 1 (2 times)'])
    assert.deepEqual(withFailures.momentAt(NOW + SECOND_MS).trends, [
      { from: NOW, at: NOW, running: 1, desired: 1, failures: 0, roundTripMs: 12 },
      { from: NOW, at: NOW + SECOND_MS, running: 0, desired: 1, failures: 1, roundTripMs: 12 },
    ])
  })

  test('has the tasks that Swarm has already removed', () => {
    const gone = timelineOf(
      new RecordingLines()
        .begin()
        .read(withTask({ state: 'starting', stateAgoMs: 5 * SECOND_MS }))
        .pass(SECOND_MS)
        .read(withTask({ state: 'running', stateAgoMs: SECOND_MS }))
        .pass(SECOND_MS)
        .read({ ...wellReading, services, tasks: [] }),
    )
    const steps = gone
      .momentAt(NOW + SECOND_MS)
      .taskHistory.seenStates.get('service-api')
      ?.get('a')
    assert.deepEqual([steps?.earlier?.state, steps?.earlier?.at], ['starting', NOW - 5 * SECOND_MS])
    const [seen] =
      gone
        .momentAt(NOW + 2 * SECOND_MS)
        .taskHistory.services.get('service-api')
        ?.slots.get('1') ?? []
    assert.equal(seen?.task.state, 'running')
    assert.equal(seen?.removedAt, NOW + 2 * SECOND_MS)
    assert.equal(gone.momentAt(NOW).taskHistory.taskCount, 0)
  })

  test('shows which tasks were lost with their node', () => {
    const withNode = (state: 'ready' | 'down', updatedAgoMs: number, fields: Parameters<typeof withTask>[0] = {}) => ({
      ...withTask(fields),
      nodes: [apiManager('m1', { isLeader: true }), apiNode({ name: 'w1', state, updatedAgoMs })],
    })
    const timeline = timelineOf(
      new RecordingLines()
        .begin()
        .read(withNode('ready', HOUR_MS))
        .pass(MINUTE_MS)
        .read(withNode('down', 0, { desired: 'shutdown' }))
        .pass(MINUTE_MS)
        .read(withNode('ready', -MINUTE_MS, { state: 'failed', stateAgoMs: -MINUTE_MS })),
    )
    const lostAt = (at: number) => {
      const { reading, taskHistory } = timeline.momentAt(at)
      const [task] = reading === null ? [] : readSnapshot(reading.api).tasks
      return task === undefined ? undefined : observeTask(taskHistory, recallTask(taskHistory, task)).nodeLostAt
    }
    assert.deepEqual([NOW, NOW + MINUTE_MS, NOW + 2 * MINUTE_MS].map(lostAt), [null, NOW, NOW])
  })

  test('has the connection to the swarm at that time', () => {
    const connection = timelineOf(
      new RecordingLines()
        .begin()
        .read()
        .pass(SECOND_MS)
        .stand({ kind: 'no-leader', phase: 'election', since: NOW + 500 })
        .pass(9 * SECOND_MS)
        .read(),
    )
    assert.equal(connection.momentAt(NOW).link.kind, 'live')
    assert.deepEqual(connection.momentAt(NOW + 2 * SECOND_MS).link, {
      kind: 'no-leader',
      phase: 'election',
      since: NOW + 500,
    })
    const { link, trends } = connection.momentAt(NOW + 10 * SECOND_MS)
    assert.equal(link.kind, 'live')
    assert.equal(trends.at(-1)?.from, NOW + 10 * SECOND_MS)
  })

  test("has the other resources in the format of the engine's answers", () => {
    const volumes = { data: { Name: 'data' } }
    const read = timelineOf(
      new RecordingLines()
        .begin()
        .read()
        .pass(SECOND_MS)
        .add({ kind: 'difference', at: NOW + SECOND_MS, patch: { set: { volumes: { is: volumes } } }, reading: null })
        .pass(5 * SECOND_MS)
        .add({ kind: 'difference', at: NOW + 6 * SECOND_MS, patch: { set: { volumes: {} } }, reading: null }),
    )
    assert.deepEqual(read.momentAt(NOW).resources, {})
    const value = { Volumes: [{ Name: 'data' }] }
    assert.deepEqual(read.momentAt(NOW + 2 * SECOND_MS).resources, { volumes: { value, receivedAt: NOW + SECOND_MS } })
    assert.deepEqual(read.momentAt(NOW + 9 * SECOND_MS).resources, {
      volumes: { value, receivedAt: NOW + 6 * SECOND_MS },
    })
    assert.equal(read.momentAt(NOW + 9 * SECOND_MS).reading?.receivedAt, NOW)
  })
})

describe('a recording with several segments or runs', () => {
  test('continues the state in the next segment of the same run', () => {
    const lines = new RecordingLines()
      .begin()
      .read(withTask())
      .pass(SECOND_MS)
      .read({ ...wellReading, services, tasks: [] })
    lines.tell(failed(lines.now)).pass(SECOND_MS)
    const { taskHistory, journal, trends } = timelineOf(
      lines.begin({ begunAt: NOW }).read({ ...wellReading, services, tasks: [] }),
    ).momentAt(lines.now)
    assert.deepEqual([taskHistory.taskCount, journal.length, trends.length], [1, 1, 3])
  })

  test('does not count the repeated reading at the start of a segment', () => {
    const lines = new RecordingLines().begin().read(withTask()).begin({ begunAt: NOW }).read(withTask())
    assert.equal(timelineOf(lines).momentAt(NOW).trends.length, 1)
  })

  test('has no earlier tasks in a run on another swarm, or in another simulation', () => {
    for (const header of [{ clusterId: 'other' }, { source: { kind: 'simulator', name: 'test' } }]) {
      const lines = new RecordingLines().begin().read(withTask()).pass(HOUR_MS).begin(header).read(wellReading)
      assert.equal(timelineOf(lines).momentAt(lines.now).taskHistory.taskCount, 0)
    }
  })

  test('keeps only the history of the slots in another run, and the time between is a gap', () => {
    const lines = new RecordingLines().begin().read(withTask()).tell(failed(NOW)).pass(HOUR_MS)
    const timeline = timelineOf(lines.begin().read(wellReading))
    const { taskHistory, journal, trends, statusTimes } = timeline.momentAt(lines.now)
    assert.deepEqual([taskHistory.taskCount, journal.length, trends.length], [1, 0, 1])
    assert.equal(taskHistory.gaps.length, 1)
    assert.equal(statusTimes.leader?.since, lines.now)
    assert.equal(timeline.momentAt(NOW + MINUTE_MS).journal.length, 1)
    assert.deepEqual(timeline.outline().periods, [{ kind: 'unseen', from: NOW, to: NOW + HOUR_MS }])
  })

  test('starts at the oldest segment that is left', () => {
    const lines = new RecordingLines().begin({ begunAt: NOW - HOUR_MS }).read(withTask())
    const { link, taskHistory } = timelineOf(lines).momentAt(NOW)
    assert.deepEqual([link.kind, taskHistory.taskCount], ['live', 0])
  })
})

describe('seeking', () => {
  const timeline = timelineOf(
    new RecordingLines()
      .begin()
      .read()
      .pass(SECOND_MS)
      .read()
      .tell(started(NOW + SECOND_MS))
      .pass(SECOND_MS)
      .read()
      .tell(failed(NOW + 2 * SECOND_MS))
      .pass(SECOND_MS)
      .read()
      .pass(SECOND_MS)
      .stand({ kind: 'late', since: NOW + 3 * SECOND_MS }),
  )
  const seek = (target: SeekTarget) => {
    const found = timeline.seek(target)
    return typeof found === 'string' ? found : (found.at - NOW) / SECOND_MS
  }

  test('finds a moment by its time, and the first and the last moment', () => {
    assert.equal(seek({ kind: 'first' }), 0)
    assert.equal(seek({ kind: 'last' }), 4)
    assert.equal(seek({ kind: 'time', at: NOW + 1500 }), 1.5)
    assert.equal(seek({ kind: 'time', at: 0 }), 0)
  })

  test('finds a first moment that includes the other resources, which are read right after the first reading', () => {
    const addResource = (name: string) => ({ set: { [name]: { is: {} } } })
    const lines = new RecordingLines()
      .begin()
      .stand({ kind: 'no-leader', phase: 'no-quorum', since: NOW })
      .pass(SECOND_MS)
      .read()
      .add({ kind: 'difference', at: NOW + SECOND_MS + 5, patch: addResource('networks'), reading: null })
      .pass(SECOND_MS)
      .read()
      .add({ kind: 'difference', at: NOW + 2 * SECOND_MS + 5, patch: addResource('volumes'), reading: null })
    const first = timelineOf(lines).seek({ kind: 'first' })
    assert.ok(typeof first !== 'string')
    assert.deepEqual([first.at, Object.keys(first.resources)], [NOW + SECOND_MS + 5, ['networks']])
  })

  test('finds the next and the previous reading', () => {
    assert.equal(seek({ kind: 'reading', from: NOW + 500, direction: 1 }), 1)
    assert.equal(seek({ kind: 'reading', from: NOW + SECOND_MS, direction: 1 }), 2)
    assert.equal(seek({ kind: 'reading', from: NOW + 1500, direction: -1 }), 1)
    assert.equal(seek({ kind: 'reading', from: NOW + SECOND_MS, direction: -1 }), 0)
    assert.equal(seek({ kind: 'reading', from: NOW + 4 * SECOND_MS, direction: 1 }), 'No later data')
    assert.equal(seek({ kind: 'reading', from: NOW, direction: -1 }), 'No earlier data')
  })

  test('finds the last connection line while there are no readings', () => {
    assert.equal(seek({ kind: 'reading', from: NOW + 3 * SECOND_MS, direction: 1 }), 4)
    assert.equal(seek({ kind: 'reading', from: NOW + 10 * SECOND_MS, direction: -1 }), 4)
  })

  test('finds the next and the previous event of the outline', () => {
    assert.equal(seek({ kind: 'event', from: NOW, direction: 1 }), 2)
    assert.equal(seek({ kind: 'event', from: NOW + 4 * SECOND_MS, direction: -1 }), 2)
    assert.equal(seek({ kind: 'event', from: NOW + 2 * SECOND_MS, direction: 1 }), 'No later events')
    assert.equal(seek({ kind: 'event', from: NOW + 2 * SECOND_MS, direction: -1 }), 'No earlier events')
  })

  test('finds a text in journal entries and their names, in upper or lower case', () => {
    assert.equal(seek({ kind: 'find', text: 'API.1 Failed', from: NOW, direction: 1 }), 2)
    assert.equal(seek({ kind: 'find', text: ' w2 ', from: NOW + 4 * SECOND_MS, direction: -1 }), 1)
    assert.equal(seek({ kind: 'find', text: 'Web', from: NOW, direction: 1 }), 'No later event contains "Web"')
    assert.equal(seek({ kind: 'find', text: ' ', from: NOW, direction: 1 }), 'Nothing to search for')
  })

  test('works in long recordings', () => {
    const lines = new RecordingLines().begin()
    for (let second = 0; second < 3000; second += 1) {
      lines.read(withTask({ stateAgoMs: second * SECOND_MS }))
      if (second % 1000 === 500) lines.tell(failed(lines.now))
      lines.pass(SECOND_MS)
    }
    const long = timelineOf(lines)
    const found = (target: SeekTarget) => {
      const moment = long.seek(target)
      assert.ok(typeof moment !== 'string')
      const seconds = (moment.at - NOW) / SECOND_MS
      assert.equal(moment.reading?.api.tasks[0]?.Status?.Timestamp, timeAgo(Math.floor(seconds) * SECOND_MS))
      assert.equal(moment.trends.at(-1)?.at, moment.reading.receivedAt)
      return seconds
    }
    assert.equal(found({ kind: 'event', from: NOW + 600 * SECOND_MS, direction: 1 }), 1500)
    assert.equal(found({ kind: 'event', from: NOW + 2400 * SECOND_MS, direction: -1 }), 1500)
    assert.equal(found({ kind: 'reading', from: NOW + 511 * SECOND_MS, direction: 1 }), 512)
    assert.equal(found({ kind: 'reading', from: NOW + 512 * SECOND_MS, direction: -1 }), 511)
    assert.equal(found({ kind: 'time', at: NOW + 2999 * SECOND_MS }), 2999)
    assert.equal(found({ kind: 'first' }), 0)
  })
})

describe('the outline', () => {
  test('has the periods with problems', () => {
    const lines = new RecordingLines()
      .begin()
      .read()
      .pass(10 * SECOND_MS)
    lines.stand({ kind: 'late', since: lines.now - 2000 }).pass(SECOND_MS)
    lines.stand({ kind: 'no-leader', phase: 'election', since: lines.now - 3000 }).pass(20 * SECOND_MS)
    lines
      .read({}, { short: 2 })
      .pass(5 * SECOND_MS)
      .read({}, { short: 1 })
      .pass(SECOND_MS)
      .read()
      .pass(SECOND_MS)
    lines
      .stand({ kind: 'late', since: lines.now })
      .pass(SECOND_MS)
      .read()
      .pass(2 * SECOND_MS)
    lines
      .stand({ kind: 'failed', problem: { kind: 'refused', address: '' }, since: lines.now, retryAt: 0 })
      .pass(MINUTE_MS)
    lines.stand({ kind: 'failed', problem: { kind: 'refused', address: '' }, since: lines.now - MINUTE_MS, retryAt: 0 })
    const { periods, from, to } = timelineOf(lines).outline()
    assert.deepEqual([from, to], [NOW, lines.now])
    assert.deepEqual(
      periods.map(period => [period.kind, (period.from - NOW) / SECOND_MS, (period.to - NOW) / SECOND_MS]),
      [
        ['election', 8, 31],
        ['below-desired', 31, 37],
        ['no-answer', 41, 101],
      ],
    )
  })

  test('has the periods without data, when swarmtop was not running or the machine was suspended', () => {
    const lines = new RecordingLines()
      .begin()
      .read({}, { short: 1 })
      .pass(10 * MINUTE_MS)
      .read({}, { short: 1 })
    assert.deepEqual(
      timelineOf(lines.pass(SECOND_MS).read())
        .outline()
        .periods.map(({ kind, from, to }) => [kind, from - NOW, to - NOW]),
      [
        ['unseen', 0, 10 * MINUTE_MS],
        ['below-desired', 10 * MINUTE_MS, 10 * MINUTE_MS + SECOND_MS],
      ],
    )
    const slow = new RecordingLines()
      .begin({ intervalMs: 5 * MINUTE_MS })
      .read()
      .pass(10 * MINUTE_MS)
      .read()
    assert.deepEqual(timelineOf(slow).outline().periods, [])
  })

  test('has the important events with their weight', () => {
    const lines = new RecordingLines().begin().read().tell(started(NOW), failed(NOW)).pass(SECOND_MS)
    const good: RecordedEntry = { kind: 'answers-again', at: NOW, afterMs: 1000 }
    assert.deepEqual(timelineOf(lines.tell(good)).outline().events, [
      { at: NOW, weight: 'danger' },
      { at: NOW + SECOND_MS, weight: 'info' },
    ])
  })

  test('is extended while swarmtop runs and there is nothing to record', () => {
    const timeline = timelineOf(new RecordingLines().begin().read())
    for (let second = 1; second <= 60; second += 1) timeline.extendTo(NOW + second * SECOND_MS)
    assert.deepEqual(timeline.outline(), { from: NOW, to: NOW + MINUTE_MS, periods: [], events: [], clock: [] })
    assert.equal(timeline.momentAt(NOW + MINUTE_MS).at, NOW + MINUTE_MS)
  })
})

describe('unusual recordings', () => {
  test('an empty recording has no moments', () => {
    const timeline = timelineOf({ lines: [] })
    assert.equal(timeline.seek({ kind: 'last' }), 'No data yet')
    assert.equal(timeline.momentAt(NOW).reading, null)
    assert.deepEqual(timeline.outline(), { from: 0, to: 0, periods: [], events: [], clock: [] })
  })

  test('a recording without a reading, or with a single line, has moments', () => {
    const withoutReading = timelineOf(new RecordingLines().begin())
    assert.equal(withoutReading.momentAt(NOW).reading, null)
    assert.equal(withoutReading.momentAt(NOW).at, NOW)
    const [, full] = new RecordingLines().begin().read(withTask()).lines
    assert.ok(full)
    assert.equal(timelineOf({ lines: [full] }).momentAt(NOW).reading?.api.tasks.length, 1)
  })

  test('a difference without a state before it is ignored', () => {
    const [header, , difference] = new RecordingLines().begin().read().pass(SECOND_MS).read().lines
    assert.ok(header && difference)
    assert.equal(timelineOf({ lines: [header, difference] }).momentAt(NOW + SECOND_MS).reading, null)
  })

  test('entries with unknown names, and a state of another swarm, are accepted', () => {
    const lines = new RecordingLines().begin().read(withTask()).tell(started(NOW)).pass(SECOND_MS).tell(failed(0))
    const other: RecordedLine[] = new RecordingLines()
      .begin()
      .read({ info: { Swarm: { Cluster: { ID: 'x' } } } })
      .lines.slice(1)
    const timeline = timelineOf({
      lines: [...lines.lines, ...other.map(line => ({ ...line, at: lines.now + SECOND_MS }))],
    })
    assert.equal(timeline.momentAt(lines.now + SECOND_MS).taskHistory.clusterId, 'x')
    assert.equal(timeline.momentAt(lines.now).taskHistory.clusterId, 'cluster')
  })

  test('if the clock is set back, all earlier moments are shifted and can still be reached', () => {
    const lines = new RecordingLines()
      .begin()
      .read(withTask())
      .pass(10 * SECOND_MS)
      .read(withTask())
      .tell(failed(NOW))
    lines.pass(-HOUR_MS).read(withTask()).pass(SECOND_MS).read(withTask())
    const timeline = timelineOf(lines)
    const { from, to } = timeline.outline()
    assert.deepEqual([from, to], [NOW - HOUR_MS - 1, NOW - HOUR_MS + 11 * SECOND_MS])
    const at = (target: SeekTarget) => {
      const moment = timeline.seek(target)
      assert.ok(typeof moment !== 'string')
      return [moment.at - from, (moment.reading?.receivedAt ?? 0) - from]
    }
    assert.deepEqual(at({ kind: 'first' }), [0, 0])
    assert.deepEqual(at({ kind: 'reading', from, direction: 1 }), [10 * SECOND_MS, 10 * SECOND_MS])
    assert.deepEqual(at({ kind: 'reading', from: from + 10 * SECOND_MS, direction: 1 }), [10_001, 10_001])
    assert.deepEqual(at({ kind: 'last' }), [11_001, 11_001])
    assert.deepEqual(at({ kind: 'event', from, direction: 1 }), [10 * SECOND_MS, 10 * SECOND_MS])
  })
})

describe('a timeline with limits', () => {
  test('drops the oldest checkpoints', () => {
    const lines = new RecordingLines().begin()
    for (let second = 0; second < 4000; second += 1) {
      lines.read(withTask({ stateAgoMs: second * SECOND_MS }))
      if (second % 1000 === 0) lines.tell(failed(lines.now))
      lines.pass(SECOND_MS)
    }
    const timeline = timelineOf(lines, { bytes: 1e9, ms: 20 * MINUTE_MS })
    const { from, to, events } = timeline.outline()
    assert.equal(to, NOW + 3999 * SECOND_MS)
    assert.ok(to - from >= 20 * MINUTE_MS && to - from < 40 * MINUTE_MS, `${(to - from) / MINUTE_MS} minutes`)
    assert.ok(events.every(({ at }) => at >= from))
    assert.equal(timeline.momentAt(from).journal.at(-1)?.repeated?.times, 3)
    const small = timelineOf(lines, { bytes: 1, ms: HOUR_MS }).outline()
    assert.ok(small.to - small.from < 20 * MINUTE_MS)
  })

  test('has the same moments as without limits, although it keeps few start states', () => {
    const recording = new RecordingLines().begin()
    for (let second = 0; second < 100; second += 1) {
      recording.read(withTask({ id: `t${second}` })).tell(failed(recording.now))
      recording.pass(SECOND_MS)
    }
    const limits = { bytes: 1e9, ms: MINUTE_MS }
    const [limited, whole] = [{ limits }, {}].map(options => createTimeline({ ...options, checkpointLines: 4 }))
    for (const line of recording.lines) for (const timeline of [limited, whole]) timeline.append(line)
    const { from, to } = limited.outline()
    assert.equal(to - from, 63 * SECOND_MS)
    for (let at = to; at >= from; at -= SECOND_MS) assert.deepEqual(limited.momentAt(at), whole.momentAt(at))
  })

  test('drops everything before a time, even in the middle of a checkpoint', () => {
    const lines = new RecordingLines().begin()
    for (let minute = 0; minute < 10; minute += 1) {
      lines.read(withTask({ stateAgoMs: minute * MINUTE_MS })).tell(failed(lines.now))
      lines.pass(MINUTE_MS)
    }
    const timeline = timelineOf(lines)
    const middle = NOW + 5 * MINUTE_MS
    timeline.dropBefore(middle)
    assert.equal(timeline.outline().from, middle)
    assert.deepEqual(
      timeline.outline().events.map(({ at }) => (at - NOW) / MINUTE_MS),
      [5, 6, 7, 8, 9],
    )
    assert.equal(timeline.momentAt(NOW).at, middle)
    const before = timeline.seek({ kind: 'event', from: middle, direction: -1 })
    assert.equal(before, 'No earlier events')
  })
})
