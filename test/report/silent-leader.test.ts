import assert from 'node:assert/strict'
import { join } from 'node:path'
import { describe, test } from 'node:test'
import { reportRecording } from '../../source/cli/commands/run-report.ts'
import { loadTimeline } from '../../source/dashboard/features/history/replay/load-timeline.ts'
import { beginReplay, showMoment } from '../../source/dashboard/features/history/seek.ts'
import { findSlotLives, observedTasksBySlot } from '../../source/dashboard/state/slot-tasks.ts'
import { App } from '../helpers/dashboard/app.ts'

/**
 * Recorded on three real managers. The leader node1 loses power at 14:12:42, and returns at 14:17:33. Elections keep Swarm
 * from marking it as Down. It reports three of its five dead tasks more than 3 s after its return. The engine of node3
 * restarts meanwhile, and there is no quorum from 14:14:43 to 14:17:03. The heartbeat period is 20 s.
 */
const FILE = join(import.meta.dirname, 'silent-leader.jsonl.gz')

const at = (time: string) => Date.parse(`2027-01-09T${time}Z`)

async function report(from: string, to: string): Promise<string> {
  const reported = await reportRecording(FILE, { from, to }, 'utc')
  assert.ok(reported.ok)
  return reported.markdown
}

test('all slots of a silent node stay lost after its return', async () => {
  const { timeline } = await loadTimeline(FILE)
  const moment = timeline.momentAt(at('14:18:30'))
  const state = showMoment(beginReplay(new App().state), moment, moment.at)
  const { services, nodeById } = state.swarm.reading.cluster
  const activities = services
    .flatMap(entry =>
      [...observedTasksBySlot(state.swarm.taskHistory, entry).values()].flatMap(tasks =>
        findSlotLives(state, entry, tasks, 0),
      ),
    )
    .filter(({ task }) => nodeById.get(task.nodeId).name === 'node1')
    .flatMap(({ phases }) => phases.filter(({ from, to }) => from < at('14:17:30') && to > at('14:12:45')))
    .map(({ doing }) => doing)
  assert.deepEqual(activities, Array(5).fill('lost'))
})

describe('the report of a silent node', () => {
  test('counts the time in which its tasks were dead, as the slots do', async () => {
    const text = await report('14:12', '14:19')
    assert.match(text, /^- 14:12:37, critical, about 5 min 12 s: `shop_redis: 0 of 1 running; node1 does not report`$/m)
    assert.match(
      text,
      /^14:12:37 {2}5 tasks were lost with node1, between 14:12:37 and 14:12:52, reported at 14:17:35$/m,
    )
    assert.match(
      text,
      /`shop_redis`: 1 failure\n\n- lost with its node\n.* between 14:12:37 and 14:12:52\n.*\n.* again after at least 4 min 57 s, up to 5 min 12 s\n/,
    )
    assert.match(text, /Verdict:.* `node1` went down; the engine of `node3` restarted;/)
  })

  test('finds an outage that has ended before the node returned', async () => {
    const text = await report('14:12', '14:19')
    assert.match(text, /^- 14:16:47, critical, about 36 s or more, up to 2 min 41 s: `shop_worker: 0 of 2 running/m)
    assert.doesNotMatch(text, /critical.*shop_agent/)
  })

  test('marks the sums that leave out the time without data', async () => {
    const text = await report('14:12', '14:19')
    assert.match(text, /^\| `shop_redis` \| about 2 min 31 s or more \| about 2 min 31 s or more \|/m)
  })

  test('names no outage while the tasks may still run', async () => {
    const text = await report('14:13:10', '14:14:30')
    assert.match(text, /^\| `shop_redis` \| 1 min 20 s \| unknown \|/m)
    assert.doesNotMatch(text, /critical/)
  })
})
