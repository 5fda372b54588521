import assert from 'node:assert/strict'
import { test } from 'node:test'
import { findWorsenedCases } from '../../../source/planning/what-if/compare-cases.ts'
import { readingOf } from '../../helpers/planning-builders.ts'
import { simulatedSwarm } from '../../helpers/simulated-swarm.ts'
import { changeTemplate, runService, setZones } from '../../helpers/what-if.ts'

const tie = (service, node) => swarm =>
  changeTemplate(swarm, service, { Placement: { Constraints: [`node.hostname == ${node}`] } })

for (const [what, change, expected] of [
  [
    'more replicas',
    swarm => swarm.changeService('web', spec => ({ ...spec, Mode: { Replicated: { Replicas: 7 } } })),
    [],
  ],
  ['a constraint', tie('web', 'node5'), ['zone b survives→harmful web new', 'node5 survives→harmful web new']],
  [
    'one more service on a harmful node',
    tie('web', 'node4'),
    ['zone a harmful→harmful web new', 'node4 harmful→harmful web new'],
  ],
  [
    'another node for the same risk',
    tie('db', 'node5'),
    ['zone b survives→harmful db moved', 'node5 survives→harmful db moved'],
  ],
  ['two managers in one zone', swarm => setZones(swarm, 'abbab'), ['zone b survives→harmful web new']],
  ['all nodes in one zone', swarm => setZones(swarm, 'bbbbb'), ['zone b survives→harmful db,web new']],
]) {
  test(`the losses that end worse after ${what}`, () => {
    const swarm = simulatedSwarm()
    setZones(swarm, 'abcab')
    runService(swarm, 'web', { replicas: 5 })
    runService(swarm, 'db', { constraints: ['node.hostname == node4'] })
    const before = readingOf(swarm)
    change(swarm)
    swarm.pass(120_000)
    const found = findWorsenedCases(before, [readingOf(swarm)], '').cases.map(one =>
      [
        one.name,
        `${one.resultBefore}→${one.result}`,
        one.services.map(({ name }) => name),
        one.isMoved && 'moved',
        one.hasNewHarm && 'new',
      ]
        .filter(Boolean)
        .join(' '),
    )
    assert.deepEqual(found, expected)
  })
}
