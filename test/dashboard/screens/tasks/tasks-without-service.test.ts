import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { currentView, serviceIdOfScreen } from '../../../../source/dashboard/state/screen.ts'
import { nodeIdOf } from '../../../helpers/builders/api.ts'
import { REPORTED_SWARMS } from '../../../helpers/builders/reported-swarms.ts'
import { appWith } from '../../../helpers/dashboard/app.ts'
import { EVERY_KEY, openScreenAt } from '../../../helpers/dashboard/every-screen.ts'
import { frameOf } from '../../../helpers/rendering/frame.tsx'
import { rowsOf } from '../../../helpers/rendering/panel-rows.ts'

const ALL_TASKS = { kind: 'tasks' } as const
const NODE = { kind: 'node', ref: { kind: 'node', id: nodeIdOf('first') } } as const

const appOf = (name: 'ghost-tasks' | 'odd-nodes') => appWith(REPORTED_SWARMS[name].reading)

test('the list of all tasks ends with the tasks of removed services', () => {
  const app = openScreenAt(appOf('ghost-tasks'), ALL_TASKS, 'tasks')
  assert.deepEqual(
    rowsOf(app.state, 'tasks').map(({ name }) => name),
    ['scan.m1', 'scan.w1', 'tidy.1', 'web.1', 'web.1', 'service-gone.1', 'service-gone.2'],
  )
})

test('w explains why docker shows 2/1 replicas for a service without problems', () => {
  const app = openScreenAt(appOf('ghost-tasks'), { kind: 'services' }, 'services').press('end', 'w')
  assert.match(frameOf(app.state), /replicas +docker counts 2\/1: 1 task of a removed node/)
})

describe('a task without a service', () => {
  const places = [
    ['ghost-tasks', ALL_TASKS, 'service-gone.1'],
    ['odd-nodes', ALL_TASKS, '(no service).first'],
    ['odd-nodes', NODE, '(no service).first'],
  ] as const
  for (const [mock, screen, name] of places) {
    const selected = () => {
      const app = openScreenAt(appOf(mock), screen, 'tasks')
      const row = rowsOf(app.state, 'tasks').findIndex(entry => entry.name === name)
      assert.ok(row >= 0)
      return app.press(...Array.from({ length: row }, () => 'down'))
    }

    test(`${name} on the ${screen.kind} screen: no key fails or opens the page of a missing service`, () => {
      for (const key of EVERY_KEY) {
        const { state } = selected().press(key)
        const view = currentView(state).screen
        const exists =
          serviceIdOfScreen(view) === null ||
          state.swarm.reading?.cluster.serviceById.has(serviceIdOfScreen(view) ?? '')
        assert.ok(exists, `${key} opens ${view.kind}`)
      }
    })
  }
})
