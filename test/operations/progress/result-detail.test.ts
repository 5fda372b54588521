import assert from 'node:assert/strict'
import { test } from 'node:test'
import { formatResultDetail } from '../../../source/operations/progress/result-detail.ts'

test('the general results of an operation with a value need no fields', () => {
  assert.equal(formatResultDetail({ kind: 'value-set' }), 'done')
  assert.equal(formatResultDetail({ kind: 'value-changed' }), 'set to another value by someone else')
})
