import assert from 'node:assert/strict'
import { hostname, userInfo } from 'node:os'
import { test } from 'node:test'
import { getOperatorName } from '../../../source/dashboard/entry-points/connect.ts'

test('the operator name contains $USER, or the account name if $USER is not set', () => {
  assert.equal(getOperatorName({ USER: 'ops' }), `ops@${hostname()}`)
  assert.equal(getOperatorName({}), `${userInfo().username}@${hostname()}`)
})
