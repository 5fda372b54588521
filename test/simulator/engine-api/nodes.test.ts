import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { ApiCluster } from '../../../source/swarm/api/info.ts'
import { type SimulatedSwarm, simulatedSwarm } from '../../helpers/simulated-swarm.ts'

const CHANGES: Readonly<Record<string, (swarm: SimulatedSwarm) => void>> = {
  'a drain': swarm => swarm.changeNode('node4', { Availability: 'drain' }),
  'a promotion': swarm => swarm.changeNode('node4', { Role: 'manager' }),
  'a demotion': swarm => swarm.changeNode('node3', { Role: 'worker' }),
  'the death of a manager': swarm => swarm.strike('node3', 'kill'),
  'a new root certificate': swarm => {
    const { Version, Spec } = swarm.call('GET', '/swarm').value as ApiCluster
    swarm.call('POST', `/swarm/update?version=${Version?.Index}`, { ...Spec, CAConfig: { ForceRotate: 1 } })
  },
}

for (const [name, change] of Object.entries(CHANGES)) {
  test(`the list of nodes has the same text as each inspected node after ${name}`, () => {
    const swarm = simulatedSwarm()
    const before = swarm.nodes()
    change(swarm)
    for (const ms of [0, 100, 1_000, 20_000]) {
      swarm.pass(ms)
      const inspected = before.map(({ ID }) => swarm.call('GET', `/nodes/${ID}`).body.trimEnd())
      assert.equal(swarm.call('GET', '/nodes').body, `[${inspected.join(',')}]\n`)
    }
    assert.notDeepEqual(swarm.nodes(), before)
  })
}

test('a list of no node or one node is a JSON array on one line', () => {
  const swarm = simulatedSwarm()
  const list = (name: string) => swarm.call('GET', `/nodes?filters={"name":["${name}"]}`).body
  assert.equal(list('nosuch'), '[]\n')
  assert.equal(list('node4'), `[${swarm.call('GET', '/nodes/node4').body.trimEnd()}]\n`)
})
