import assert from 'node:assert/strict'
import { test } from 'node:test'
import { apiService, apiTasks } from '../../helpers/builders/api.ts'
import { forceUpdate, serviceRef } from '../../helpers/builders/operation.ts'
import { followAsText } from '../../helpers/operations/follow-as-text.ts'

const operations = [forceUpdate('api'), { kind: 'scale', ...serviceRef('api'), replicas: 2 }] as const

test('a reading with the old version of the service does not show the change yet', () => {
  const after = { services: [apiService({ name: 'api', version: 20 })], tasks: apiTasks('api', ['m1']) }
  for (const operation of operations) {
    assert.equal(followAsText(operation, after, { version: 20 }).text, 'accepted, waiting for new data')
    assert.notEqual(followAsText(operation, after, { version: 19 }).text, 'accepted, waiting for new data')
  }
})

test('the operation has failed if the service is removed', () => {
  for (const operation of operations) {
    assert.deepEqual(followAsText(operation, {}), { kind: 'failed', text: 'service api was removed' })
  }
})
