import assert from 'node:assert/strict'
import { test } from 'node:test'
import { listBarKeys } from '../../../../source/dashboard/input/bar-keys.ts'
import { startDashboard } from '../../../helpers/start-dashboard.ts'

test('the key bar offers the faults that fit the state of a machine', async t => {
  const program = await startDashboard(t, 'quiet-day')
  for (const [keys, labels] of [
    ['2 G', ['kill', 'cut']],
    ['X', ['heal', 'kill']],
    ['X K', ['start']],
  ] as const) {
    await program.press(keys)
    const shown = listBarKeys(program.state()).flatMap(({ hint: [key, label] }) => ('KSX'.includes(key) ? label : []))
    assert.deepEqual(shown, labels)
  }
})
