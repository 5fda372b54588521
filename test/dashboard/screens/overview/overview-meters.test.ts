import assert from 'node:assert/strict'
import { test } from 'node:test'
import { withSwarm } from '../../../../source/dashboard/state/change-state.ts'
import { frameOf } from '../../../helpers/rendering/frame.tsx'
import { startDashboard } from '../../../helpers/start-dashboard.ts'

/** The cells of both bars, which are 0 if there is room only for numbers. */
const measureMeters = screen =>
  Array.from(/node2 .*%/.exec(screen)[0].matchAll(/([■·]*) +\d+%/g), ([, bar]) => bar.length)

for (const columns of [80, 100, 110, 120, 200]) {
  test(`the meters keep their width in ${columns} columns while a machine goes off and its tasks move`, async t => {
    const program = await startDashboard(t, 'lost-leader', { columns })
    await program.pass(1000)
    const before = measureMeters(program.screen())
    assert.equal(before.length, 2)
    for (let seconds = 0; seconds < 60; seconds += 5) {
      await program.pass(5000)
      assert.deepEqual(measureMeters(program.screen()), before, program.screen())
    }
    assert.match(program.screen(), /node1 .*Down .*\(off\)/)
  })
}

test('an unreachable manager leaves both meters their bars', async t => {
  const program = await startDashboard(t, 'lost-quorum')
  await program.pass(51_000)
  const frame = frameOf(withSwarm(program.state(), { simulation: null }))
  assert.match(frame, /node\d +Unreachable /)
  assert.match(frame, /node4 .*[■·]{4} +\d+% +[■·]{4,} +\d+%/)
})
