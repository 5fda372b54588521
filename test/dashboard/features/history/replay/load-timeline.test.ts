import assert from 'node:assert/strict'
import { type TestContext, test } from 'node:test'
import { SECOND_MS } from '../../../../../source/basics/time-units.ts'
import {
  type LoadOptions,
  loadTimeline,
} from '../../../../../source/dashboard/features/history/replay/load-timeline.ts'
import { NOW } from '../../../../helpers/builders/api.ts'
import {
  emptyState,
  folderWith,
  fullLine,
  headerLine,
  readingFacts,
  textOf,
} from '../../../../helpers/builders/recording.ts'

const LINES = 5000

/** A recording of about 5 MB with one line per second. `headers`: the number of headers, at regular distances. */
function nightWith(context: TestContext, headers: number): string {
  const padding = 'x'.repeat(900)
  const lines = Array.from({ length: LINES }, (_, index) => {
    const at = NOW + index * SECOND_MS
    const patch = { set: { info: { set: { Name: { is: `${index}${padding}` } } } } }
    const isStart = index % (LINES / headers) === 0
    if (isStart) return [headerLine({ at }), fullLine(emptyState, at)]
    return [{ kind: 'difference', at, patch, reading: readingFacts }]
  })
  return folderWith(context, { night: textOf(lines.flat()) })('night')
}

/** `growths` returns the growth of memory use at each measurement. All of `nightWith` needs about 8 times as much. */
function memoryOf(
  maxBytes: number,
  growths: (measurement: number) => number,
): Pick<LoadOptions, 'memory' | 'checkEvery'> {
  let used = 0
  let measurements = 0
  const measureUse = () => {
    measurements += 1
    used += growths(measurements)
    return used
  }
  return { memory: { maxBytes, measureUse, isAlmostFull: () => false }, checkEvery: 300_000 }
}

const notEnoughFrom = (from: number) =>
  `Not enough memory for the whole recording: it starts at ${new Date(from).toISOString()} here; swarmtop report reads all of it`

test('a recording that fills the memory while it is loaded starts later, with a notice', async context => {
  let checks = 0
  const isAlmostFull = () => {
    checks += 1
    return checks === 3
  }
  const memory = { maxBytes: Number.POSITIVE_INFINITY, measureUse: () => 0, isAlmostFull }
  const loaded = await loadTimeline(nightWith(context, 1), { memory, checkEvery: 300_000 })
  assert.ok(loaded.ok)
  const { from, to } = loaded.timeline.outline()
  assert.equal(to, NOW + (LINES - 1) * SECOND_MS)
  assert.ok(from > NOW + 100 * SECOND_MS && from < to, String(from - NOW))
  assert.deepEqual(loaded.notices, [notEnoughFrom(from)])
  assert.equal(loaded.timeline.momentAt(NOW).at, from)
})

test('a recording that is far too large starts at a later header, and a notice comes first', async context => {
  const notices: string[] = []
  let share = 0
  const loaded = await loadTimeline(nightWith(context, 10), {
    ...memoryOf(4000, () => 1000),
    onProgress: read => {
      share = read
    },
    onPart: notice => {
      assert.ok(share < 1)
      notices.push(notice)
    },
  })
  assert.ok(loaded.ok)
  const { from, to } = loaded.timeline.outline()
  assert.equal(to, NOW + (LINES - 1) * SECOND_MS)
  assert.ok(from > NOW && (from - NOW) % (SECOND_MS * (LINES / 10)) === 0, String(from - NOW))
  assert.deepEqual(notices, [notEnoughFrom(from)])
  assert.deepEqual(loaded.notices, notices)
})

test('a recording of a swarm that was busy only at the beginning is opened completely', async context => {
  const loaded = await loadTimeline(
    nightWith(context, 10),
    memoryOf(5000, count => (count <= 2 ? 1000 : 0)),
  )
  assert.ok(loaded.ok)
  assert.equal(loaded.timeline.outline().from, NOW)
  assert.deepEqual(loaded.notices, [])
})

test('a recording that is far too large and has no later header is refused, unless it can be read quickly', async context => {
  const night = nightWith(context, 1)
  const refused = await loadTimeline(night, { ...memoryOf(1024, () => 1024), quickCharacters: 0 })
  assert.ok(!refused.ok)
  assert.match(
    refused.text,
    /^\S+night is too large to open: it needs about \S+ KiB of memory, and the limit is 1 KiB; swarmtop report --from … --to … reads any part of it$/,
  )
  const quick = await loadTimeline(
    night,
    memoryOf(1024, () => 1024),
  )
  assert.ok(quick.ok)
})
