import assert from 'node:assert/strict'
import { test } from 'node:test'
import { MINUTE_MS, SECOND_MS } from '../../../source/basics/time-units.ts'
import { findSelectedTask } from '../../../source/dashboard/screens/selection.ts'
import type { View } from '../../../source/dashboard/state/screen.ts'
import { apiService, apiTask, serviceIdOf } from '../../helpers/builders/api.ts'
import { wellReading } from '../../helpers/builders/cluster.ts'
import { stateOf } from '../../helpers/builders/state.ts'

const slotTask = (id: string, fields: Partial<Parameters<typeof apiTask>[0]>) =>
  apiTask({ service: 'api', slot: 1, node: 'w1', id, ...fields })

const reading = {
  ...wellReading,
  services: [apiService({ name: 'api' })],
  tasks: [
    slotTask('waits', { state: 'ready', desired: 'ready', createdAgoMs: SECOND_MS }),
    slotTask('failed', { state: 'failed', error: 'task: non-zero exit (1)', exitCode: 1, createdAgoMs: MINUTE_MS }),
    slotTask('older', { state: 'failed', error: 'task: non-zero exit (1)', exitCode: 1, createdAgoMs: 2 * MINUTE_MS }),
  ],
}

const selectedIn = (view: Partial<View>) => findSelectedTask(stateOf({ reading, view }))?.id ?? null

const service: View['screen'] = { kind: 'service', ref: { kind: 'service', id: serviceIdOf('api') } }
const lanes: View['screen'] = { kind: 'lanes', ref: { kind: 'service', id: serviceIdOf('api') } }
const slot: View['screen'] = { kind: 'slot', ref: { kind: 'slot', serviceId: serviceIdOf('api'), slot: '1' } }

test('the selected task is the selected row of a list of tasks', () => {
  assert.equal(selectedIn({ screen: service, focus: 'tasks', selection: { tasks: 'older' } }), 'older')
})

test('the selected task of a failing slot is the last one that failed, not the one that waits to start', () => {
  assert.equal(selectedIn({ screen: service, focus: 'slots' }), 'failed')
  assert.equal(selectedIn({ screen: lanes, focus: 'lanes' }), 'failed')
  assert.equal(selectedIn({ screen: slot, focus: 'story' }), 'failed')
})

test('the selected task of a lane is the chosen one as long as it exists', () => {
  assert.equal(selectedIn({ screen: lanes, focus: 'lanes', selectedParts: { lanes: 'older' } }), 'older')
  assert.equal(selectedIn({ screen: lanes, focus: 'lanes', selectedParts: { lanes: 'gone' } }), 'failed')
})

test('lists of services and nodes have no selected task', () => {
  assert.equal(selectedIn({ focus: 'services' }), null)
  assert.equal(selectedIn({ focus: 'nodes' }), null)
})
