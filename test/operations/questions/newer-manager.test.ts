import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { addPlanToQuestion } from '../../../source/operations/plan/explain-plan.ts'
import { createQuestion } from '../../../source/operations/questions/create-question.ts'
import { apiInfo, apiManager, apiNode, apiService, apiTasks, nodeIdOf } from '../../helpers/builders/api.ts'
import { clusterOf } from '../../helpers/builders/cluster.ts'
import { serviceRef } from '../../helpers/builders/operation.ts'
import { planOf } from '../../helpers/builders/plan.ts'
import { appWith } from '../../helpers/dashboard/app.ts'
import { changeSpec, swarmWithApi } from '../../helpers/operations/carry-out.ts'
import { planRequests, printPlan, readWholeSwarm } from '../../helpers/operations/command-plans.ts'
import { readQuestion } from '../../helpers/operations/read-question.ts'
/** One service, as a manager with Engine 29 and one with 28.5.2 have answered. */
import specs from './spec-from-two-engines.json' with { type: 'json' }

const VERSIONS = { m1: '28.5.2', m2: '28.5.2', m3: '29.8.0' }

/** A reading from the manager `self`. */
function readingFrom(self: string, versions = VERSIONS) {
  const Spec = versions[self].startsWith('29') ? specs.from29 : specs.from28
  return {
    info: apiInfo({ Name: self, ServerVersion: versions[self], Swarm: { NodeID: nodeIdOf(self) } }),
    nodes: [
      ...Object.entries(versions).map(([name, engineVersion], index) =>
        apiManager(name, { engineVersion, isLeader: index === 1, address: `10.0.0.${index + 1}` }),
      ),
      apiNode({ name: 'w1', engineVersion: '30.0.0' }),
    ],
    services: [{ ...apiService({ name: 'mix', replicas: 4 }), Spec }],
    tasks: apiTasks('mix', ['m1', 'm2', 'm3', 'w1']),
  }
}

const LABEL = { kind: 'label-service', ...serviceRef('mix'), set: { tier: 'web' }, unset: [] }
const WARNING = /m3 has a newer engine \(29\.8\.0, here 28\.5\.2\): connect to m3, or mix may lose newer settings/

test('a label that is set through Engine 28 deletes the swap settings, and through 29 keeps them', () => {
  assert.equal(changeSpec(LABEL, specs.from28).TaskTemplate.Resources.SwapBytes, undefined)
  assert.equal(changeSpec(LABEL, specs.from29).TaskTemplate.Resources.SwapBytes, 134217728)
})

describe('the question', () => {
  for (const change of [
    LABEL,
    { kind: 'scale', replicas: 5 },
    { kind: 'force-update' },
    { kind: 'change-image', image: 'app:2' },
    { kind: 'resume-update' },
    { kind: 'roll-back' },
  ]) {
    test(`about ${change.kind} names the newer manager, and Enter is no`, () => {
      const { consequences, confirmation } = createQuestion(
        { ...change, ...serviceRef('mix') },
        clusterOf(readingFrom('m1')),
      )
      assert.equal(consequences.find(({ text }) => WARNING.test(text))?.weight, 'danger')
      assert.equal(confirmation.kind, 'default-no')
    })
  }

  test('does not claim that no tasks are affected', () => {
    const textOf = (self: string) =>
      JSON.stringify(
        addPlanToQuestion(createQuestion(LABEL, clusterOf(readingFrom(self))), planOf(), clusterOf(readingFrom(self))),
      )
    assert.doesNotMatch(textOf('m1'), /No tasks are affected/)
    assert.match(textOf('m3'), /No tasks are affected/)
  })

  for (const [own, other, expected] of [
    ['28.5.2', '28.5.2', 'Adds the label tier: web'],
    ['28.10.0', '28.9.0', 'Adds the label tier: web'],
    ['20.10.24', '20.10.24+dfsg1', 'Adds the label tier: web'],
    ['dev', '29.8.0', 'Adds the label tier: web'],
    ['28.5.1', '28.5.2', '! m2 has a newer engine'],
    ['28.9.9', '28.10.0', '!! m2 has a newer engine'],
  ]) {
    test(`on ${own} beside ${other} begins with: ${expected}`, () => {
      const [, first] = readQuestion(LABEL, readingFrom('m1', { m1: own, m2: other }))
      assert.ok(first.startsWith(expected), first)
    })
  }

  test('about a node or a removal has no such warning', () => {
    for (const operation of [
      { kind: 'pause', nodeId: nodeIdOf('w1'), name: 'w1' },
      { kind: 'remove-service', ...serviceRef('mix') },
    ]) {
      assert.doesNotMatch(readQuestion(operation, readingFrom('m1')).join(), /newer engine/)
    }
  })
})

test('the plan of a command warns for a service that it sends, even unchanged', () => {
  const swarm = readWholeSwarm(swarmWithApi())
  const plan = ServerVersion =>
    printPlan(
      planRequests(
        { ...swarm, reading: { ...swarm.reading, info: { ...swarm.reading.info, ServerVersion } } },
        client => client.changeService('api', spec => spec),
      ),
    )
  assert.match(plan('27.5.1'), /api: may lose newer settings and restart: \S+ has a newer engine/)
  assert.doesNotMatch(plan('27.5.1'), /Nothing changes/)
  assert.match(plan('28.2.1'), /has a newer engine.*Nothing changes/s)
  assert.doesNotMatch(plan('28.2.2'), /newer/)
})

describe('when the connected manager fails', () => {
  const GONE = { kind: 'unreachable', address: '', detail: 'gone' }
  const listTried = app => [1, 2].map(() => app.fail(GONE).state.swarm.polling.host)

  for (const [what, settings] of [
    ['named', { hosts: ['ssh://ops@m1', 'ssh://ops@m2.example.com', 'ssh://ops@m3.example.com'] }],
    ['discovered', { hosts: ['ssh://ops@m1', 'ssh://ops@10.0.0.2', 'ssh://ops@10.0.0.3'], namedHostCount: 1 }],
  ]) {
    test(`the newest ${what} host is tried first`, () => {
      assert.deepEqual(listTried(appWith(readingFrom('m1'), settings).pass(1000)), [2, 1])
      assert.deepEqual(
        listTried(appWith(readingFrom('m1', { ...VERSIONS, m3: '28.5.2' }), settings).pass(1000)),
        [1, 2],
      )
    })
  }

  test('swarmtop stays on a newer named host, and returns to the first one after its upgrade', () => {
    const app = appWith(readingFrom('m1'), { hosts: ['unix:///a.sock', 'unix:///b.sock'] })
      .pass(1000)
      .fail(GONE)
    app.answer(readingFrom('m3'))
    while (app.state.swarm.polling.probe === null) app.readNext(readingFrom('m3'))
    app.happen({ kind: 'probe-answered', requestId: app.state.swarm.polling.probe.requestId, clusterId: 'cluster' })
    assert.deepEqual([app.state.swarm.polling.host, app.state.swarm.polling.failedHost], [1, null])
    app.asked()
    for (let second = 0; second < 15; second += 1) app.readNext(readingFrom('m3'))
    assert.ok(!app.asked().includes('probe 0'))
    assert.ok(
      app
        .readNext(readingFrom('m3', { ...VERSIONS, m1: '29.8.0' }))
        .pass(0)
        .asked()
        .includes('probe 0'),
    )
  })
})
