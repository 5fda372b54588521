import assert from 'node:assert/strict'
import { test } from 'node:test'
import { newNames } from './names.ts'

test('the version of any engine is left out, and addresses are kept', () => {
  const { say } = newNames({ machines: [] }, '')
  for (const version of ['20.10.24+dfsg1', '28.2.2', '28.5.2+dfsg4', '29.0.0']) {
    assert.equal(say(`Leader  ${version}`), 'Leader  <version>')
  }
  for (const text of ['10.20.0.0/24', '172.18.0.2', 'web:1.5.0']) assert.equal(say(text), text)
})
