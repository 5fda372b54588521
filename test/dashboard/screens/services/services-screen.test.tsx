import assert from 'node:assert/strict'
import { test } from 'node:test'
import { MINUTE_MS } from '../../../../source/basics/time-units.ts'
import { apiService, apiTask, apiTasks, serviceIdOf, timeAgo } from '../../../helpers/builders/api.ts'
import { wellReading } from '../../../helpers/builders/cluster.ts'
import { troubledReading } from '../../../helpers/builders/readings.ts'
import { renderScreen, type StateFields, stateOn } from '../../../helpers/rendering/render-screen.tsx'

const services = (fields: StateFields = {}) => stateOn({ kind: 'services' }, fields)

test('the border counts the services with problems', () => {
  assert.equal(renderScreen(services({ reading: troubledReading }), 7)[0], '┏━ Services 4 ━ ▲ 4 problems /problem ━┓')
  assert.equal(renderScreen(services(), 7)[0], '┏━ Services 1 ━┓')
})

test('the list scrolls to the selected service, and the border has the position', () => {
  const names = ['api', 'db', 'web']
  const reading = {
    ...wellReading,
    services: names.map(name => apiService({ name })),
    tasks: names.flatMap(name => apiTasks(name, ['w1'])),
  }
  assert.deepEqual(renderScreen(services({ reading, view: { selection: { services: serviceIdOf('web') } } }), 5), [
    '┏━ Services 3 ━ 2-3 of 3 ━┓',
    '┃ NAME REPLICAS IMAGE ┃',
    '┃ db 1/1 ● db:1 ┃',
    '┃ › web 1/1 ● web:1 ┃',
    '┗━┛',
  ])
})

for (const [State, words] of [
  ['completed', 'tasks fail'],
  ['rollback_completed', 'rolled back'],
] as const) {
  test(`a service that crashes after its update is ${State} reads "${words}"`, () => {
    const update = { State, StartedAt: timeAgo(5 * MINUTE_MS), CompletedAt: timeAgo(4 * MINUTE_MS) }
    const reading = {
      ...wellReading,
      services: [apiService({ name: 'web', update })],
      tasks: [apiTask({ service: 'web', slot: 1, node: 'w1', state: 'failed', createdAgoMs: MINUTE_MS })],
    }
    assert.equal(renderScreen(services({ reading }), 4)[2], `┃ › web ✗ 0/1 ✗ web:1 ${words} ┃`)
  })
}

test('a job is done only with all its completions', () => {
  const mode = { ReplicatedJob: { MaxConcurrent: 1, TotalCompletions: 2 } }
  const readJob = (completed: number) => {
    const tasks = Array.from({ length: completed }, (_, slot) =>
      apiTask({ service: 'seed', slot, node: 'w1', state: 'complete', desired: 'complete', jobIteration: 1 }),
    )
    const job = apiService({ name: 'seed', mode, status: [0, 1, completed], jobIteration: 1 })
    return renderScreen(services({ reading: { ...wellReading, services: [job], tasks } }), 4)[2] ?? ''
  }
  assert.match(readJob(1), /1\/2 job (?!done)/)
  assert.match(readJob(2), /2\/2 job done/)
})

test('an empty list names the command that creates a service', () => {
  assert.equal(renderScreen(services({ reading: {} }), 4)[2], '┃ No services yet: n creates one ┃')
})
