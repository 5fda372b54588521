import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { MINUTE_MS, SECOND_MS } from '../../../../source/basics/time-units.ts'
import type { ApiTask } from '../../../../source/swarm/api/task.ts'
import { apiManager, apiNode, apiService, apiTask } from '../../../helpers/builders/api.ts'
import { bind, volume } from '../../../helpers/builders/mounts.ts'
import { appWith } from '../../../helpers/dashboard/app.ts'

type ServiceOverrides = Partial<Parameters<typeof apiService>[0]>

/** Shows the readings to the dashboard, one after another, and returns its events about data. */
function dataEvents(overrides: ServiceOverrides, ...readings: readonly (readonly ApiTask[])[]): readonly string[] {
  const [first = [], ...others] = readings
  const reading = (tasks: readonly ApiTask[]) => ({
    nodes: [apiManager('node1', { isLeader: true }), apiNode({ name: 'node5' })],
    services: [apiService({ name: 'db', mounts: [volume('dbdata')], ...overrides })],
    tasks,
  })
  const app = appWith(reading(first))
  for (const tasks of others) app.readNext(reading(tasks))
  return app.journal().filter(line => / (?:moved|stayed) /.test(line))
}

const task = (node: string, overrides: Partial<Parameters<typeof apiTask>[0]> = {}) =>
  apiTask({ service: 'db', slot: 1, node, id: `db-${node}-${overrides.createdAgoMs ?? 0}`, ...overrides })

const oldTask = task('node5', { createdAgoMs: 10 * MINUTE_MS })
const endedTask = task('node5', { createdAgoMs: 10 * MINUTE_MS, state: 'shutdown', stateAgoMs: SECOND_MS })
const newTask = task('node1', { createdAgoMs: SECOND_MS })

describe('a service that runs without its data', () => {
  test('the old task was stopped', () => {
    assert.deepEqual(dataEvents({}, [oldTask], [endedTask], [endedTask, newTask]), [
      'db moved to node1, its volume stayed on node5',
    ])
  })

  test('the old node is down, so the end of the old task is not reported', () => {
    const lost = task('node5', { createdAgoMs: 10 * MINUTE_MS, desired: 'shutdown' })
    assert.deepEqual(dataEvents({}, [oldTask], [lost, newTask]), ['db moved to node1, its volume stayed on node5'])
  })

  test('the swarm does not keep ended tasks', () => {
    assert.deepEqual(dataEvents({}, [oldTask], [newTask]), ['db moved to node1, its volume stayed on node5'])
  })

  test('a bind mount of one of several replicas', () => {
    assert.deepEqual(dataEvents({ mounts: [bind('/srv/db')], replicas: 2 }, [oldTask], [endedTask, newTask]), [
      'db.1 moved to node1, its data stayed on node5, unless the nodes share this path',
    ])
  })

  test('a volume stays behind even if the nodes share a path', () => {
    assert.deepEqual(dataEvents({ mounts: [bind('/srv/db'), volume('db')] }, [oldTask], [endedTask, newTask]), [
      'db moved to node1, its volume stayed on node5',
    ])
  })

  test('the service returns to a node with its old data', () => {
    const left = task('node1', { createdAgoMs: 5 * MINUTE_MS, state: 'shutdown', stateAgoMs: SECOND_MS })
    const back = task('node5', { createdAgoMs: SECOND_MS })
    assert.deepEqual(dataEvents({}, [endedTask, left], [endedTask, left, back]), [
      'db moved back to node5 and its old volume; the newer volume stayed on node1',
    ])
  })

  test('no event if the data is on the node of the new task', () => {
    const share = volume('dbdata', { type: 'nfs', o: 'addr=10.0.0.9', device: ':/db' })
    assert.deepEqual(dataEvents({ mounts: [share] }, [oldTask], [endedTask, newTask]), [])
    assert.deepEqual(dataEvents({}, [oldTask], [endedTask, task('node5', { createdAgoMs: SECOND_MS })]), [])
    assert.deepEqual(dataEvents({}, [], [newTask]), [])
    assert.deepEqual(
      dataEvents({}, [oldTask], [endedTask, task('node1', { createdAgoMs: SECOND_MS, state: 'preparing' })]),
      [],
    )
  })
})
