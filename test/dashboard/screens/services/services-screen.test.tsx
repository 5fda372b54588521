import assert from 'node:assert/strict'
import { test } from 'node:test'
import { apiService, apiTasks, serviceIdOf } from '../../../helpers/api-builders.ts'
import { wellReading } from '../../../helpers/cluster-builders.ts'
import { troubledReading } from '../../../helpers/readings.ts'
import { renderScreen, type StateFields, stateOn } from '../../../helpers/render-screen.tsx'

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

test('an empty list names the command that creates a service', () => {
  assert.equal(renderScreen(services({ reading: {} }), 4)[2], '┃ No services yet: n creates one ┃')
})
