import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { allIds, selectedRow } from '../../../../source/dashboard/screens/registry.ts'
import { currentView } from '../../../../source/dashboard/state/screen.ts'
import type { ApiReading } from '../../../../source/swarm/api/info.ts'
import { apiService, apiTask, serviceIdOf } from '../../../helpers/builders/api.ts'
import { wellReading } from '../../../helpers/builders/cluster.ts'
import { appWith } from '../../../helpers/dashboard/app.ts'
import { rowsOf } from '../../../helpers/rendering/panel-rows.ts'

const scaledTo = (replicas: number): Partial<ApiReading> => ({
  ...wellReading,
  services: [apiService({ name: 'api', replicas })],
  tasks: Array.from({ length: replicas }, (_, index) => apiTask({ service: 'api', slot: index + 1, node: 'w1' })),
})

describe('after a service is scaled down or removed', () => {
  const open = (...keys: readonly string[]) => appWith(scaledTo(9)).press(...keys)

  test('the lists contain only the remaining tasks, and the history contains all of them', () => {
    const app = open('3', 'enter', 'tab').readNext(scaledTo(2))
    const names = () => rowsOf(app.state, 'tasks').map(({ name }) => name)
    assert.deepEqual(names(), ['api.1', 'api.2'])
    assert.equal(allIds(app.state, 'tasks').size, 2)
    app.press('4')
    assert.deepEqual(names(), ['api.1', 'api.2'])
    app.press(':').type('time api').press('enter')
    assert.equal(rowsOf(app.state, 'lanes').length, 9)
  })

  test('the selection moves to a remaining task', () => {
    const app = open('4', 'end')
    assert.equal(selectedRow(app.state, 'tasks')?.name, 'api.9')
    app.readNext(scaledTo(2))
    assert.equal(selectedRow(app.state, 'tasks')?.name, 'api.2')
    app.press('w')
    assert.deepEqual(currentView(app.state).screen, {
      kind: 'slot',
      ref: { kind: 'slot', serviceId: serviceIdOf('api'), slot: '2' },
    })
  })

  test('the list of tasks has no rows for a removed service', () => {
    const app = open('4').readNext({ ...scaledTo(0), services: [] })
    assert.deepEqual(rowsOf(app.state, 'tasks'), [])
  })
})
