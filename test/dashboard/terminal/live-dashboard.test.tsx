import assert from 'node:assert/strict'
import { test } from 'node:test'
import { setImmediate } from 'node:timers/promises'
import { render } from 'ink-testing-library'
import { startProgram } from '../../../source/dashboard/runtime/program.ts'
import { DEFAULT_PREFERENCES } from '../../../source/dashboard/state/initial-state.ts'
import { createExternalPrograms } from '../../../source/dashboard/terminal/external-program.ts'
import { drawOnChange } from '../../../source/dashboard/terminal/frames.ts'
import { ExitOnError, LiveDashboard } from '../../../source/dashboard/terminal/live-dashboard.tsx'
import { DASHBOARD_LOGIC } from '../../../source/dashboard/update.ts'
import { NOW } from '../../helpers/builders/api.ts'
import { wellReading } from '../../helpers/builders/cluster.ts'
import { appWith } from '../../helpers/dashboard/app.ts'
import { HeldClock } from '../../helpers/held-clock.ts'

test('keys from the terminal change the frame', async t => {
  const preferences = { ...DEFAULT_PREFERENCES, hasMouse: false }
  const { state } = appWith(wellReading, {}, { preferences }).happen({ kind: 'resized', columns: 80, rows: 24 })
  const clock = new HeldClock(NOW)
  const program = startProgram({ logic: DASHBOARD_LOGIC, state, clock, perform: async () => {} })
  const output = { bytesWritten: 0, writableNeedDrain: false }
  const frames = drawOnChange({
    program,
    clock,
    output,
    limits: { minGapMs: 0, bytesPerSecond: null },
    onDrawn: () => {},
  })
  const externalPrograms = { ...createExternalPrograms(), isOpen: () => true }
  const { stdin, lastFrame, unmount } = render(
    <LiveDashboard {...{ program, frames, externalPrograms }} onResized={() => {}} />,
  )
  t.after(unmount)
  assert.match(lastFrame() ?? '', /┏━ Services 1/)
  stdin.write('2')
  await setImmediate()
  assert.match(lastFrame() ?? '', /┏━ Nodes 5/)
})

function Broken({ error }) {
  throw error
}

test('the error of a component is reported, and not drawn', async t => {
  const error = new Error('no lines')
  const onError = t.mock.fn()
  const { frames, unmount } = render(
    <ExitOnError onError={onError}>
      <Broken error={error} />
    </ExitOnError>,
  )
  t.after(unmount)
  await setImmediate()
  assert.deepEqual(
    onError.mock.calls.map(call => call.arguments),
    [[error]],
  )
  assert.equal(frames.join('').trim(), '')
})
