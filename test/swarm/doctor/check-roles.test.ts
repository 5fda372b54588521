import assert from 'node:assert/strict'
import { test } from 'node:test'
import { MINUTE_MS } from '../../../source/basics/time-units.ts'
import { diagnosisOf } from '../../../source/dashboard/screens/doctor/diagnosis.ts'
import { apiInfo, apiManager, NOW } from '../../helpers/builders/api.ts'
import { clusterOf, reportAdvice, verdictOf } from '../../helpers/builders/cluster.ts'
import { appWith } from '../../helpers/dashboard/app.ts'
import { checkAdvice } from '../../helpers/operations/check-advice.ts'
import { readingOf } from '../../helpers/planning-builders.ts'
import { members } from '../../helpers/simulator/membership.ts'

const withTwoManagers = node => ({ nodes: [apiManager('m1', { isLeader: true }), apiManager('m2'), node] })
const promoted = fields => apiManager('m3', { reachability: null, ...fields })
const demoted = fields => ({ ...apiManager('m3', fields), Spec: { Role: 'worker', Availability: 'active' } })

for (const [kind, build] of [
  ['no-raft-member', promoted],
  ['still-raft-member', demoted],
]) {
  test(`${kind} is a problem after a minute`, () => {
    const [young, old] = [MINUTE_MS - 1, MINUTE_MS].map(updatedAgoMs =>
      clusterOf(withTwoManagers(build({ updatedAgoMs }))),
    )
    assert.deepEqual([verdictOf(young), verdictOf(old), reportAdvice(old)[0].kind], ['healthy', 'degraded', kind])
    checkAdvice(kind, old)
  })
}

test('the dashboard counts the minute although each attempt to join updates the node', () => {
  const app = appWith(withTwoManagers(promoted({ updatedAgoMs: 0 })))
  const readSeverity = seconds => {
    for (let second = 0; second < seconds; second++) {
      app.pass(1000)
      const info = { ...apiInfo(), SystemTime: new Date(app.now).toISOString() }
      app.answer({ ...withTwoManagers(promoted({ updatedAgoMs: NOW - app.now })), info })
    }
    return diagnosisOf(app.state).find(({ kind }) => kind === 'no-raft-member').severity
  }
  assert.deepEqual([readSeverity(55), readSeverity(10)], ['advice', 'degraded'])
})

for (const state of ['ready', 'down']) {
  test(`the advice for a promoted node that is ${state} names its port and docker info`, () => {
    const advice = reportAdvice(clusterOf(withTwoManagers(promoted({ state, message: 'heartbeat failure' }))))
    const helps = advice.flatMap(one => one.helps).join('. ')
    assert.match(helps, /port 2377 on m3 \(firewall, proxy\)\. Run docker info on m3/)
    assert.doesNotMatch(helps, /Start|Wait/)
  })
}

test('one reading after a forced new cluster shows the former managers, also one that was Down before', () => {
  const swarm = members({ managers: 3, workers: 0 })
  for (const name of ['node2', 'node3']) {
    swarm.strike(name, 'poweroff')
    swarm.wait(60)
  }
  assert.equal(swarm.init('node1', { ForceNewCluster: true }).status, 200)
  for (const seconds of [5, 60]) {
    swarm.wait(seconds)
    const advice = reportAdvice(clusterOf(readingOf(swarm))).filter(({ kind }) => kind === 'no-raft-member')
    assert.equal(advice.flatMap(({ subjects }) => subjects).length, 2)
    for (const { text, helps } of advice)
      assert.match(`${text}. ${helps[0]}`, /probably .* before the recovery\. Start/)
  }
})
