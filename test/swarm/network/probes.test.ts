import assert from 'node:assert/strict'
import { test } from 'node:test'
import { findExpiredProbes } from '../../../source/swarm/network/probes.ts'

const NOW = Date.parse('2026-11-21T12:00:00.000Z')

// Released versions leave probes with this name and this label.
const NAME = 'swarmtop-probe-mwqcvqvk'
const until = (time: string) => ({ 'swarmtop.probe.until': time })
const EXPIRED = until('2026-11-21T11:59:59.999Z')

test('the services of an expired probe are removed before its network', () => {
  const create = (id: string, name: string) => ({ id, name, labels: EXPIRED })
  const services = [create('s1', `${NAME}-receive`), create('s2', `${NAME}-send`)]
  assert.deepEqual(findExpiredProbes(services, [create('n1', NAME)], NOW), [
    { kind: 'service', id: 's1', name: `${NAME}-receive` },
    { kind: 'service', id: 's2', name: `${NAME}-send` },
    { kind: 'network', id: 'n1', name: NAME },
  ])
})

for (const [reason, name, labels] of [
  ['it has no time limit', NAME, {}],
  ['its time limit is not a time', NAME, until('1')],
  ['its time limit has not passed', NAME, until('2026-11-21T12:00:00.000Z')],
  ['it has only the label of a probe', 'shop_api', EXPIRED],
  ['its name only contains the name of a probe', `shop_${NAME}`, EXPIRED],
  ['its name only resembles the name of a probe', 'swarmtop-prober', EXPIRED],
] as const) {
  test(`a service or network is kept if ${reason}`, () => {
    const objects = [{ id: 'a', name, labels }]
    assert.deepEqual(findExpiredProbes(objects, objects, NOW), [])
  })
}
