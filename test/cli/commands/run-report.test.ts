import assert from 'node:assert/strict'
import { test } from 'node:test'
import { reportRecording } from '../../../source/cli/commands/run-report.ts'
import { emptyState, folderWith, fullLine, headerLine, textOf } from '../../helpers/builders/recording.ts'

test('a report that does not fit into memory is an error that suggests a shorter time', async context => {
  const path = folderWith(context, { night: textOf([headerLine(), fullLine(emptyState)]) })
  const limits = { isMemoryShort: () => true, checkEvery: 10 }
  assert.deepEqual(await reportRecording(path('night'), { from: null, to: null }, 'utc', limits), {
    ok: false,
    isUsageError: false,
    text: `${path('night')} has too many events for one report: choose a shorter time with --from and --to`,
    notices: [],
  })
})
