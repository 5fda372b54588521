import assert from 'node:assert/strict'
import { test } from 'node:test'
import { withSwarm } from '../../../../source/dashboard/state/change-state.ts'
import { troubledReading } from '../../../helpers/builders/readings.ts'
import { frameOf } from '../../../helpers/rendering/frame.tsx'
import { renderScreen, stateOn } from '../../../helpers/rendering/render-screen.tsx'
import { startDashboard } from '../../../helpers/start-dashboard.ts'

const troubled = stateOn({ kind: 'tasks' }, { reading: troubledReading })

test('from 9 rows on, the error of the selected task is below the border, and the list is shorter', () => {
  const lines = renderScreen(troubled, 9)
  assert.equal(lines[0], '┏━ Tasks 14 ━ 1-5 of 14 ━┓')
  assert.match(lines[2], /^┃ › api\.3 .* no suitable node \(insuff… ┃$/)
  assert.deepEqual(lines.slice(-2), [
    '┗━┛',
    ' api.3: no suitable node (insufficient resources on 2 nodes; 1 node not available for new tasks)',
  ])
})

test('with 8 rows, the list has all of them', () => {
  const lines = renderScreen(troubled, 8)
  assert.equal(lines[0], '┏━ Tasks 14 ━ 1-5 of 14 ━┓')
  assert.equal(lines.at(-1), '┗━┛')
})

test('a task without problems has no footer', () => {
  const lines = renderScreen(stateOn({ kind: 'tasks' }), 9, 60)
  assert.equal(lines[2], '┃ › api.1 m1 Running Running 60 min ? ? ┃')
  assert.equal(lines.at(-1), '┗━┛')
})

test('while the tasks are still being read, the title has no count', () => {
  const { reading } = troubled.swarm
  assert.ok(reading)
  const early = withSwarm(troubled, { reading: { ...reading, isEarly: true } })
  assert.deepEqual(renderScreen(early, 3), ['┏━ Tasks ━┓', '┃ Tasks are still being read… ┃', '┗━┛'])
})

test('only the failures of a present problem have a colour', async t => {
  const dashboard = await startDashboard(t, 'quiet-day')
  const styleOf = text => frameOf(dashboard.state(), { depth: 256 }).match(new RegExp(`\\[([\\d;]+)m[^[]*${text}`))[1]
  await dashboard.enter(':tasks')
  assert.equal(styleOf('Failed \\d+ h'), styleOf('CURRENT STATE'))
  await dashboard.enter(':update mailer --image shop/mailer:crash')
  await dashboard.press('y')
  await dashboard.pass(8000)
  await dashboard.enter('/mailer')
  await dashboard.press('end')
  assert.notEqual(styleOf('Failed \\d+ s'), styleOf('CURRENT STATE'))
  assert.equal(styleOf('Failed \\d+ h'), styleOf('CURRENT STATE'))
})
