import assert from 'node:assert/strict'
import { test } from 'node:test'
import { drawRisk } from '../../../source/dashboard/components/level.ts'
import { colourOf } from '../../../source/operations/consequences/consequence.ts'
import { rateMaintenanceShortage } from '../../../source/operations/maintenance/maintenance-plan.ts'
import { decideConfirmation } from '../../../source/operations/questions/confirmation.ts'
import { danger } from '../../../source/operations/risks/risk.ts'
import { RISK_COLOURS } from '../../../source/operations/risks/risk-kinds.ts'
import { describeLastingShortage, describeOutage } from '../../../source/operations/risks/service-risks.ts'
import { summariseRisks } from '../../../source/operations/risks/summarise-risks.ts'
import { colourOfImpact } from '../../../source/operations/what-if/explain-case.ts'
import { clusterOf, wellReading } from '../../helpers/builders/cluster.ts'

const [API, DB] = ['api', 'db'].map(name => ({ id: name, name }))

for (const [downMs, colour] of [
  [60_000, 'yellow'],
  [61_000, 'red'],
])
  test(`an outage of ${downMs} ms is ${colour} in a confirmation, a maintenance and a what-if`, () => {
    assert.equal(colourOf(describeOutage(API, downMs, null)), colour)
    assert.equal(RISK_COLOURS[rateMaintenanceShortage({ lowestRunning: 0, downMs, awaitedNodes: [] })], colour)
    assert.equal(colourOfImpact({ effect: 'interrupted', downMs }), colour)
  })

test('Enter confirms no danger, whatever its colour', () => {
  for (const kind of Object.keys(RISK_COLOURS))
    assert.notEqual(decideConfirmation([], [danger(kind, API, '')], clusterOf(wellReading)).kind, 'enter', kind)
})

test('a harm that depends on chance is red, and says "may"', () => {
  const [api, db] = [API, DB].map(one => describeLastingShortage(one, { running: 0, mostRunning: 1, desired: 1 }, null))
  assert.deepEqual([colourOf(api), api.text], ['red', 'api may stay down'])
  assert.equal(summariseRisks([api, db])[0].text, '2 services may stay down: api and db')
  const certain = describeLastingShortage(DB, { running: 0, desired: 1 }, null)
  assert.deepEqual(
    summariseRisks([certain, api]).map(({ text }) => text),
    ['db stays down', 'api may stay down'],
  )
})

for (const [effect, cause] of [
  ['api stays down', ': no node has the image api:1'],
  ['api: 1 task stays pending', ': no node has room'],
  ['api, db and 2 more: its update is paused', ''],
  ['w1 rejected this version: api may stay down', ''],
])
  test(`only "${effect}" has the colour`, () => {
    const { text } = drawRisk(danger('stays-down', API, effect + cause))
    assert.deepEqual(
      text.map(span => [span.text, span.look?.role === 'danger']),
      [
        [effect, true],
        [cause, false],
      ],
    )
  })
