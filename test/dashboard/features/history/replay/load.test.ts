import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { test } from 'node:test'
import { exportRecording } from '../../../../../source/cli/commands/export/run-export.ts'
import { loadTimeline } from '../../../../../source/dashboard/features/history/replay/load-timeline.ts'
import { screenOf } from '../../../../../source/dashboard/state/screen.ts'
import { openRecorder } from '../../../../helpers/dashboard/open-recorder.ts'
import { compareWithReplay, watchFrames } from '../../../../helpers/dashboard/watched-frames.ts'
import { temporaryFolder } from '../../../../helpers/process/temporary-folder.ts'
import { startDashboard } from '../../../../helpers/start-dashboard.ts'

test('a replay shows the same requests as the live dashboard, and scrubbing replaces their services', async t => {
  const file = join(temporaryFolder(t), 'load.jsonl')
  const recorder = await openRecorder(file)
  const watch = watchFrames(({ swarm: { reading } }) => [
    { kind: 'trends' },
    screenOf({ kind: 'service', id: reading?.cluster.services.at(-1)?.service.id ?? '' }),
  ])
  const program = await startDashboard(t, 'two-zones', {
    isRecorded: true,
    observe: (...step) => {
      watch.observe(...step)
      recorder.observe(...step)
    },
    afterStep: () => recorder.whenWritten(),
  })
  await program.press('2 G K')
  await program.pass(8000)
  await recorder.close()

  const frames = watch.frames()
  for (const text of [/✗ \d+\/s failing/, /[1-9][\d.]*\/s failed/])
    assert.ok(frames.some(({ rows }) => text.test(rows.join())))
  const loaded = await loadTimeline(file)
  assert.ok(loaded.ok)
  compareWithReplay(frames, loaded.timeline)

  const output = `${file}.scrubbed`
  assert.equal(await exportRecording(file, { isScrubbed: true, output }), 0)
  const scrubbed = readFileSync(output, 'utf8')
  assert.match(scrubbed, /"loads":\[\{"service":"service-\d"/)
  assert.doesNotMatch(scrubbed, /"web"/)
})
