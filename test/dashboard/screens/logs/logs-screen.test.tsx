import assert from 'node:assert/strict'
import { test } from 'node:test'
import { withSwarm } from '../../../../source/dashboard/state/change-state.ts'
import { addLogWriters, appendLogLines } from '../../../../source/dashboard/state/log.ts'
import type { ApiReading } from '../../../../source/swarm/api/info.ts'
import { apiManager, apiNode, apiTask, serviceIdOf } from '../../../helpers/builders/api.ts'
import { wellReading } from '../../../helpers/builders/cluster.ts'
import { logLines } from '../../../helpers/builders/log-lines.ts'
import { appWith } from '../../../helpers/dashboard/app.ts'
import { openScreenAt } from '../../../helpers/dashboard/every-screen.ts'
import { renderScreen, stateOn } from '../../../helpers/rendering/render-screen.tsx'

const SUBJECT = { kind: 'service', id: serviceIdOf('api') } as const
const READING = {
  ...wellReading,
  tasks: ['w1', 'w2'].map((node, index) =>
    apiTask({ service: 'api', slot: index + 1, node, id: `task-api.${index + 1}` }),
  ),
}

/** The log of api with 50 lines of one task, after these keys. */
function openLog(keys: readonly string[] = [], reading: Partial<ApiReading> = READING) {
  const app = openScreenAt(appWith(reading), { kind: 'logs', ref: SUBJECT }, 'logs').pass(0).pass(3000)
  const { log } = app.state.swarm
  assert.ok(log)
  const lines = logLines(50)
  const streams = [{ source: SUBJECT, state: 'open', problem: null, missingLogs: '' }] as const
  const opened = addLogWriters({ ...log, streams }, [lines[0].origin])
  app.state = withSwarm(app.state, { log: appendLogLines(opened, lines, 340) })
  return app.pass(0).press(...keys).state
}

test('a log that is not open yet has a placeholder', () => {
  assert.deepEqual(renderScreen(stateOn({ kind: 'logs', ref: SUBJECT }), 3), [
    '┏━ Log of api ━┓',
    '┃ Opening the log… ┃',
    '┗━┛',
  ])
})

test('a followed log shows its last lines, and is paused when the user scrolls to its start', () => {
  assert.deepEqual(renderScreen(openLog(), 4), [
    '┏━ Log of api · 50 lines ━ following ━┓',
    '┃ api.1 | line 48 ┃',
    '┃ api.1 | line 49 ┃',
    '┗━┛',
  ])
  const scrolled = renderScreen(openLog(['g']), 4)
  assert.match(scrolled[0], /━ paused/)
  assert.deepEqual(scrolled.slice(1, 3), ['┃ api.1 | line 0 ┃', '┃ api.1 | line 1 ┃'])
})

test('a problem is above the lines and takes a row from them', () => {
  const nodes = [apiManager('m1', { isLeader: true }), apiNode({ name: 'w1' }), apiNode({ name: 'w2', state: 'down' })]
  assert.deepEqual(renderScreen(openLog([], { ...READING, nodes }), 5).slice(1, 4), [
    '┃ ▲ No lines from w2: it is down ┃',
    '┃ api.1 | line 48 ┃',
    '┃ api.1 | line 49 ┃',
  ])
})

test('a log in full screen has no border', () => {
  assert.deepEqual(renderScreen(openLog(['f']), 4), [
    'Log of api · 50 lines following',
    ' api.1@w1 | line 47',
    ' api.1@w1 | line 48',
    ' api.1@w1 | line 49',
  ])
})
