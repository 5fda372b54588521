import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { withSwarm } from '../../../../source/dashboard/state/change-state.ts'
import { apiService, apiTask } from '../../../helpers/builders/api.ts'
import { wellReading } from '../../../helpers/builders/cluster.ts'
import { troubledReading } from '../../../helpers/builders/readings.ts'
import { appWith } from '../../../helpers/dashboard/app.ts'
import { frameOf } from '../../../helpers/rendering/frame.tsx'
import { renderScreen, stateOn } from '../../../helpers/rendering/render-screen.tsx'
import { startDashboard } from '../../../helpers/start-dashboard.ts'

const troubled = stateOn({ kind: 'tasks' }, { reading: troubledReading })

test('from 9 rows on, the error of the selected task is inside the border, and the list is shorter', () => {
  const lines = renderScreen(troubled, 9)
  assert.equal(lines[0], '┏━ Tasks 14 ━ 1-5 of 14 ━┓')
  assert.match(lines[2], /^┃ › api\.3 .* no suitable node \(insuff… ┃$/)
  assert.deepEqual(lines.slice(-2), [
    '┃ api.3: no suitable node (insufficient resources on 2 nodes; 1 node not available for new tasks) ┃',
    '┗━┛',
  ])
})

test('with 8 rows, the list has all of them', () => {
  const lines = renderScreen(troubled, 8)
  assert.equal(lines[0], '┏━ Tasks 14 ━ 1-5 of 14 ━┓')
  assert.equal(lines.at(-1), '┗━┛')
})

test('a task without problems has no footer', () => {
  const lines = renderScreen(stateOn({ kind: 'tasks' }), 9, 60)
  assert.equal(lines[2], '┃ › api.1 api:1 m1 Running 60 min ? ? ┃')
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

describe('a slot that failed three times and is not restarted', () => {
  const error = 'task: non-zero exit (2)'
  const tasks = [10, 20, 30].map(seconds =>
    apiTask({
      service: 'backup',
      slot: 1,
      node: 'w1',
      state: 'failed',
      error,
      exitCode: 2,
      createdAgoMs: (seconds + 4) * 1000,
      stateAgoMs: seconds * 1000,
    }),
  )
  const reading = { ...wellReading, services: [apiService({ name: 'backup', status: [0, 1] })], tasks }
  const open = (...keys: readonly string[]) => appWith(reading, {}, { screen: 'services' }).press(...keys).state

  test('has its error in each row of the page that explains it', () => {
    assert.match(frameOf(open('w')), /backup\.1 .* Failed 10 s +exit code 2/)
  })

  test('has its error once below the table', () => {
    const state = stateOn({ kind: 'tasks' }, { reading })
    const reasons = renderScreen(state, 9).filter(line => line.includes('backup.1:'))
    assert.deepEqual(reasons, [`┃ backup.1: Failed, not restarted: ${error} (10 s ago on w1) ┃`])
  })

  test('has a colour only for its latest failure', () => {
    const frame = frameOf(open('enter'), { depth: 256 }).split('\n').slice(0, -2).join('\n')
    const stylesOf = pattern =>
      [...frame.matchAll(new RegExp(`\\[([\\d;]+)m[^[]*${pattern}`, 'g'))].map(([, style]) => style)
    const [quiet] = stylesOf('CURRENT STATE')
    assert.deepEqual(
      stylesOf('Failed \\d+ s').map(style => style === quiet),
      [false, true, true],
    )
    assert.equal(stylesOf('task: non-zero exit').filter(style => style === quiet).length, 2)
  })
})
