import assert from 'node:assert/strict'
import { test } from 'node:test'
import { HOUR_MS } from '../../../../source/basics/time-units.ts'
import { hasServiceRun } from '../../../../source/swarm/cluster/placement/replacement.ts'
import { apiService, apiTask } from '../../../helpers/builders/api.ts'
import { clusterOf, serviceNamed, wellReading } from '../../../helpers/builders/cluster.ts'

const SERVICE_AGE_MS = 12 * HOUR_MS
const after = (ms: number, slot = 1) => ({ state: 'preparing', slot, createdAgoMs: SERVICE_AGE_MS - ms }) as const
const first = after(0)

const CASES = [
  ['no task yet', {}, [], false],
  ['the first task starts', {}, [first], false],
  ['the first task was created with a delay', {}, [after(2000)], false],
  ['scaled up during the first start', { previous: {} }, [first, after(9000, 2)], false],
  ['the image was missing', {}, [{ ...first, state: 'rejected', error: 'No such image: db:1' }, after(9000)], false],
  ['the container did not start', {}, [{ ...first, state: 'failed', error: 'starting container failed' }], false],
  ['a task runs', {}, [{ ...first, state: 'running' }, after(0, 2)], true],
  ['a task is stopping', {}, [{ ...first, state: 'running', desired: 'shutdown' }, after(9000)], true],
  ['a task has failed', {}, [{ ...first, state: 'failed', exitCode: 1 }, after(9000)], true],
  [
    'a task was evicted',
    {},
    [{ ...first, state: 'rejected', error: 'assigned node no longer meets constraints' }],
    true,
  ],
  ['Swarm has deleted the earlier tasks', {}, [after(2001)], true],
  ['scaled up from 0, and no task yet', { previous: { replicas: 0 } }, [], true],
] as const

for (const [name, fields, tasks, expected] of CASES) {
  test(`a service has ${expected ? '' : 'not '}run: ${name}`, () => {
    const cluster = clusterOf({
      ...wellReading,
      services: [apiService({ name: 'db', ...fields })],
      tasks: tasks.map(task => apiTask({ service: 'db', node: 'w1', ...task })),
    })
    assert.equal(hasServiceRun(serviceNamed(cluster, 'db')), expected)
  })
}
