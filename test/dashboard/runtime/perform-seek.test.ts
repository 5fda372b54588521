import assert from 'node:assert/strict'
import { test } from 'node:test'
import { SECOND_MS } from '../../../source/basics/time-units.ts'
import { createTimeline } from '../../../source/dashboard/features/history/replay/timeline.ts'
import { createSeek } from '../../../source/dashboard/runtime/perform-seek.ts'
import type { Event } from '../../../source/dashboard/runtime/program.ts'
import type { SeekTarget } from '../../../source/dashboard/state/observations.ts'
import { NOW } from '../../helpers/builders/api.ts'
import { RecordingLines } from '../../helpers/builders/recording-lines.ts'

function timelineOf(lines: RecordingLines) {
  const timeline = createTimeline()
  for (const line of lines.lines) timeline.append(line)
  return timeline
}

/** Starts all seeks at once and returns their events. */
async function seekAll(timeline: Parameters<typeof createSeek>[0], targets: readonly SeekTarget[]) {
  const events: Event[] = []
  const seek = createSeek(timeline)
  await Promise.all(
    targets.map((target, requestId) => seek({ kind: 'seek', requestId, target }, event => events.push(event))),
  )
  return events
}

test('a seek returns the moment and the outline, or a message if there is no such moment', async () => {
  const timeline = timelineOf(new RecordingLines().begin().read().pass(SECOND_MS).read())
  const [found] = await seekAll(timeline, [{ kind: 'reading', from: NOW, direction: 1 }])
  assert.ok(found?.kind === 'moment-found')
  assert.deepEqual([found.requestId, found.moment.at, found.outline.to], [0, NOW + SECOND_MS, NOW + SECOND_MS])
  assert.deepEqual(await seekAll(timeline, [{ kind: 'event', from: NOW, direction: 1 }]), [
    { kind: 'moment-not-found', requestId: 0, text: 'No later events' },
  ])
})

test('only the last of several pending seeks is answered', async () => {
  const timeline = timelineOf(new RecordingLines().begin().read().pass(SECOND_MS).read())
  const events = await seekAll(timeline, [
    { kind: 'first' },
    { kind: 'reading', from: NOW, direction: 1 },
    { kind: 'last' },
  ])
  assert.deepEqual(
    events.map(event => 'requestId' in event && event.requestId),
    [2],
  )
})
