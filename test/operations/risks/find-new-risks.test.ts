import assert from 'node:assert/strict'
import { test } from 'node:test'
import { findNewRisks } from '../../../source/operations/risks/find-new-risks.ts'
import { danger, warning } from '../../../source/operations/risks/risk.ts'

const [api, db] = ['api', 'db'].map(name => ({ id: name, name }))
const short = (size: number) => ({ ...danger('stays-short', api, 'text'), size })
const data = (isCertain: boolean, fields = {}) => ({ ...danger('data-left', db, 'text'), isCertain, ...fields })

const CASES = [
  ['other words', danger('outage', api, 'one'), danger('outage', api, 'other'), false],
  ['another kind with the same words', danger('outage', api, 'text'), danger('data-left', api, 'text'), true],
  ['another subject with the same words', danger('outage', api, 'text'), danger('outage', db, 'text'), true],
  ['a renamed subject', danger('outage', api, 'text'), danger('outage', { ...api, name: 'new' }, 'text'), false],
  ['a warning that becomes a danger', warning('rejected', api, 'text'), danger('rejected', api, 'text'), true],
  ['a danger that becomes a warning', danger('rejected', api, 'text'), warning('rejected', api, 'text'), false],
  ['more missing tasks', short(1), short(2), true],
  ['as many missing tasks', short(2), short(2), false],
  ['fewer missing tasks', short(2), short(1), false],
  ['a possible loss that becomes certain', data(false), data(true), true],
  ['a guess that the plan confirms', data(false, { isGuess: true }), data(true), false],
  ['a kind that the old one implies', danger('stays-down', api, 'text'), danger('pending', api, 'text'), false],
  ['a kind that implies the old one', danger('outage', api, 'text'), danger('stays-down', api, 'text'), true],
  ['a moment that becomes minutes', danger('outage', api, 'text'), danger('long-outage', api, 'text'), true],
  [
    'a failure that goes on',
    danger('outage', db, 'text'),
    { ...danger('outage', api, 'text'), isOngoing: true },
    false,
  ],
] as const

for (const [name, before, now, isNew] of CASES) {
  test(`${name}: ${isNew ? 'a new risk' : 'no new risk'}`, () => {
    assert.equal(findNewRisks([before], [now]).length, Number(isNew))
  })
}

test('a risk of several services is new only for those that did not have it', () => {
  const [risk] = findNewRisks([danger('outage', api, 'text')], [danger('outage', [api, db], 'text')])
  assert.deepEqual(risk.subjects, [db])
})
