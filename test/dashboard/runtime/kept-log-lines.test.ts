import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { test } from 'node:test'
import { inspect } from 'node:util'
import { exportRecording } from '../../../source/cli/commands/export/run-export.ts'
import { reportRecording } from '../../../source/cli/commands/run-report.ts'
import { createProblemFinder } from '../../../source/cli/commands/watch/find-open-problems.ts'
import { openCast } from '../../../source/demo/cast-recorder.ts'
import { openRecorder } from '../../helpers/dashboard/open-recorder.ts'
import { temporaryFolder } from '../../helpers/process/temporary-folder.ts'
import { startDashboard } from '../../helpers/start-dashboard.ts'

const LINE = /importer gives up|column "sku"/

test('the log lines that explain a failure reach no recording, export, report, cast, alert or history', async context => {
  const folder = temporaryFolder(context)
  const [file, copy, cast] = [join(folder, 'night.jsonl'), join(folder, 'copy.jsonl'), join(folder, 'night.cast')]
  const recorder = await openRecorder(file)
  const program = await startDashboard(context, 'crash-loop', {
    isRecorded: true,
    observe: (event, before, after) => recorder.observe(event, before, after),
  })
  await program.pass(20_000)
  await program.enter(':tasks importer.1')
  await program.press('w')
  await program.pass(15_000)
  assert.match(program.screen(), LINE)
  const shown = program.state()

  await recorder.close()
  assert.equal(await exportRecording(file, { isScrubbed: false, output: copy }), 0)
  const report = await reportRecording(file, { from: null, to: null }, 'utc')
  assert.ok(report.ok)
  const caster = await openCast({ file: cast, initialState: shown, onStop: assert.fail })
  assert.ok(caster.ok)
  caster.recorder.recordFrame(shown)
  await caster.recorder.close()
  await program.press(',')
  const past = program.state()
  assert.notEqual(past.past, null)

  const everything = (value: unknown) => inspect(value, { depth: null, maxArrayLength: null, maxStringLength: null })
  const kept = {
    recording: readFileSync(file, 'utf8'),
    export: readFileSync(copy, 'utf8'),
    report: report.markdown,
    cast: readFileSync(cast, 'utf8'),
    alerts: everything(createProblemFinder('here', 30_000)(shown, shown.now)),
    journal: everything(shown.swarm.journal),
    history: everything(past.swarm) + program.screen(),
  }
  for (const [name, text] of Object.entries(kept)) {
    assert.match(text, /importer/, name)
    assert.doesNotMatch(text, LINE, name)
  }
  assert.match(kept.cast, /not recorded/)
})
