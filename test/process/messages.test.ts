import assert from 'node:assert/strict'
import { test } from 'node:test'
import { formatMessage } from '../../source/process/messages.ts'

test('a text can neither control the terminal nor begin a line of its own', () => {
  assert.equal(formatMessage('web\u001b[2J\nswarmtop: fine'), 'swarmtop: web␛[2J␊swarmtop: fine\n')
})

test('a list has a line for each text', () => {
  assert.equal(formatMessage(['a.yaml:1: one', 'a.yaml:2: two\n']), 'swarmtop: a.yaml:1: one\na.yaml:2: two␊\n')
})

test('a message in ASCII has no other characters', () => {
  assert.match(formatMessage('München → Köln', true), /^swarmtop: M[ -~]+ln\n$/)
})
