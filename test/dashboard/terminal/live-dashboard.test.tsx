import assert from 'node:assert/strict'
import { test } from 'node:test'
import { setImmediate } from 'node:timers/promises'
import { render } from 'ink-testing-library'
import { ExitOnError } from '../../../source/dashboard/terminal/live-dashboard.tsx'
import { STILL_SWARM } from '../../helpers/built-program.ts'
import { renderLive, TEST_TERMINAL } from '../../helpers/rendering/render-live.tsx'
import { startDashboard } from '../../helpers/start-dashboard.ts'

test('keys from the terminal change the frame', async t => {
  const { press, frame } = renderLive(t, await startDashboard(t, STILL_SWARM, TEST_TERMINAL))
  assert.doesNotMatch(frame(), /┏━ Nodes/)
  await press('2')
  assert.match(frame(), /┏━ Nodes 5/)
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
