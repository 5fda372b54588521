import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { test } from 'node:test'
import { exportRecording } from '../../../../source/cli/commands/export/run-export.ts'
import { reportRecording } from '../../../../source/cli/commands/run-report.ts'
import { loadTimeline } from '../../../../source/dashboard/features/history/replay/load-timeline.ts'
import { openRecorder } from '../../../helpers/dashboard/open-recorder.ts'
import { compareWithReplay, watchFrames } from '../../../helpers/dashboard/watched-frames.ts'
import { temporaryFolder } from '../../../helpers/process/temporary-folder.ts'
import { startDashboard } from '../../../helpers/start-dashboard.ts'

test('a recording has the numbers of the nodes and says that a shell was opened, but not what was typed', async t => {
  const file = join(temporaryFolder(t), 'night.jsonl')
  const recorder = await openRecorder(file)
  const watch = watchFrames(() => [{ kind: 'tasks' }, { kind: 'nodes' }])
  const program = await startDashboard(t, 'full-disk', {
    isRecorded: true,
    observe: (...step) => {
      watch.observe(...step)
      recorder.observe(...step)
    },
    afterStep: () => recorder.whenWritten(),
  })
  await program.press('4')
  await program.pass(25_000)
  const frames = watch.frames().filter(({ rows }) => /\d%\/100%|used \d/.test(rows.join()))
  await program.enter(':doctor')
  await program.enter(':exec api.3')
  await program.enter('echo typed-in-private; exit')
  await recorder.close()

  const loaded = await loadTimeline(file)
  assert.ok(loaded.ok)
  assert.deepEqual(loaded.notices, [])
  assert.ok(frames.length > 10, `${frames.length} frames`)
  compareWithReplay(frames, loaded.timeline)
  const text = readFileSync(file, 'utf8')
  assert.match(text, /"shell".*"api\.3"/)
  assert.doesNotMatch(text, /typed-in-private/)

  const reported = await reportRecording(file, { from: null, to: null }, 'utc')
  assert.match(reported.ok ? reported.markdown : '', /opened a shell in .*api\.3/)

  const output = `${file}.scrubbed`
  assert.equal(await exportRecording(file, { isScrubbed: true, output }), 0)
  const scrubbed = readFileSync(output, 'utf8')
  assert.match(scrubbed, /"freeBytes":\d/)
  const { tasks = [], nodes = [] } = program.state().swarm.reading?.cluster.snapshot ?? {}
  for (const name of ['api.3', ...[...tasks, ...nodes].map(({ id }) => id)]) assert.ok(!scrubbed.includes(name), name)
})
