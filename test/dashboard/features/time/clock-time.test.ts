import assert from 'node:assert/strict'
import { test } from 'node:test'
import { addToJournal } from '../../../../source/dashboard/state/add-to-journal.ts'
import { formatClockTime } from '../../../../source/dashboard/state/calendar.ts'
import { DEFAULT_PREFERENCES } from '../../../../source/dashboard/state/initial-state.ts'
import { NOW } from '../../../helpers/builders/api.ts'
import { stateOf } from '../../../helpers/builders/state.ts'
import { frameOf } from '../../../helpers/rendering/frame.tsx'

function runInNewYork<T>(run: () => T): T {
  const { TZ } = process.env
  process.env.TZ = 'America/New_York'
  try {
    return run()
  } finally {
    if (TZ === undefined) delete process.env.TZ
    else process.env.TZ = TZ
  }
}

test('clock times are formatted in local time or in UTC', () => {
  runInNewYork(() => {
    assert.equal(formatClockTime(NOW, 'local'), '07:00:00')
    assert.equal(formatClockTime(NOW, 'utc'), '12:00:00')
  })
})

test('the UTC preference applies to event times, and the header shows it', () => {
  const frameWith = (timeZone: 'local' | 'utc') => {
    const state = addToJournal(stateOf({ change: { preferences: { ...DEFAULT_PREFERENCES, timeZone } } }), [
      { kind: 'leader-lost' },
    ])
    return runInNewYork(() => frameOf(state))
  }
  assert.match(frameWith('local'), /07:00:00 /)
  assert.doesNotMatch(frameWith('local'), /UTC/)
  assert.match(frameWith('utc'), /12:00:00 /)
  assert.match(frameWith('utc').split('\n')[0] ?? '', / 12:00 UTC /)
})
