import assert from 'node:assert/strict'
import { test } from 'node:test'
import { MINUTE_MS, SECOND_MS } from '../../../source/basics/time-units.ts'
import { findStepFailure, toFinishedService } from '../../../source/operations/progress/finished-services.ts'
import { apiService, apiTask, NOW } from '../../helpers/builders/api.ts'
import { clusterOf, serviceNamed } from '../../helpers/builders/cluster.ts'

const taskOf = (fields: object) => apiTask({ service: 'api', slot: 1, node: 'm1', ...fields })
const newTask = (agoSeconds: number, fields: object) =>
  taskOf({ image: 'api:2', createdAgoMs: agoSeconds * SECOND_MS, ...fields })
const crash = (agoSeconds: number) => newTask(agoSeconds, { state: 'failed', exitCode: 1 })

for (const [what, oldTask, latestTask, expected] of [
  ['still runs', taskOf({}), newTask(2, { state: 'starting' }), null],
  ['has stopped', taskOf({ state: 'shutdown' }), newTask(10, {}), { kind: 'fewer-tasks', running: 0, before: 1 }],
] as const)
  test(`new tasks that keep crashing ${expected ? 'lose' : 'keep'} the slot if its old task ${what}`, () => {
    const before = clusterOf({ services: [apiService({ name: 'api' })], tasks: [taskOf({})] })
    const after = clusterOf({
      services: [apiService({ name: 'api', image: 'api:2', updateOrder: 'start-first', updatedAgoMs: 3 * MINUTE_MS })],
      tasks: [oldTask, crash(60), crash(30), latestTask],
    })
    const finished = toFinishedService(serviceNamed(after, 'api'), { before, after, wasBroken: true })
    assert.deepEqual(findStepFailure({ ...finished, finishedAt: NOW - 3 * MINUTE_MS }, after), expected)
  })
