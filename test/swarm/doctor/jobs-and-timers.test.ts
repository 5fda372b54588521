import assert from 'node:assert/strict'
import { describe, type TestContext, test } from 'node:test'
import type { ApiServiceSpec } from '../../../source/swarm/api/service.ts'
import { Onlookers } from '../../helpers/dashboard/onlookers.ts'
import { readQuestion } from '../../helpers/operations/read-question.ts'
import { serviceSpec, simulatedSwarm } from '../../helpers/simulated-swarm.ts'

const exitsWith = (code: number) => ({ exit: { chance: 1, afterMs: [2000, 2000] as const, code } })

function watch(context: TestContext, spec: ApiServiceSpec): Onlookers {
  const swarm = simulatedSwarm({ managers: 3, workers: 1, images: { 'done:1': exitsWith(0), 'fail:1': exitsWith(1) } })
  swarm.create(spec)
  return new Onlookers(context, swarm)
}

const job = (options: object, Mode: ApiServiceSpec['Mode'] = { ReplicatedJob: {} }): ApiServiceSpec => ({
  ...serviceSpec('migrate', { constraints: ['node.role == worker'], ...options }),
  Mode,
})

describe('a timer with max_attempts', () => {
  const restart = { Delay: 60e9, MaxAttempts: 2 }

  for (const replicas of [1, 'global'] as const) {
    test(`is a problem for everyone after its last run (replicas: ${replicas})`, async context => {
      const seen = watch(context, serviceSpec('backup', { image: 'done:1', restart, replicas }))
      assert.equal(seen.pass(100, 10).status().code, 0)
      const { code, text } = seen.pass(100, 10).status()
      assert.equal(code, 1)
      assert.match(text, /backup has no next run: .* max_attempts is used up.*--restart-max-attempts 0 backup/s)
      assert.doesNotMatch(text, /has not|--force/)
      assert.equal(seen.json().services[0].completed, replicas === 1 ? 1 : 4)
      assert.match(seen.screen(), /▲ backup .* max_attempts is used up/)
      assert.match(seen.screen('w'), /--restart-max-attempts 0 backup/)
      assert.deepEqual(seen.alerts, ['begin degraded service backup'])
      assert.match(await seen.report(), /not ended: `backup has no next run/)
    })
  }

  test('is no problem when it is scaled to 0', context => {
    const seen = watch(context, serviceSpec('backup', { image: 'done:1', restart })).pass(200, 100)
    seen.swarm.changeService('backup', spec => ({ ...spec, Mode: { Replicated: { Replicas: 0 } } }))
    assert.equal(seen.pass(10, 10).status().code, 0)
  })
})

describe('a job that fails', () => {
  for (const restart of [{ Condition: 'none' }, { MaxAttempts: 1 }]) {
    test(`runs again under each new leader, even with ${JSON.stringify(restart)}`, context => {
      const seen = watch(context, job({ image: 'fail:1', restart })).pass(60, 10)
      for (const text of [seen.status().text, seen.screen('w')]) assert.match(text, /each new leader runs it again/i)
      for (const { ID: nodeId, ManagerStatus } of seen.swarm.nodes().filter(node => node.ManagerStatus)) {
        for (const kind of ['demote', 'drain'] as const) {
          const question = readQuestion({ kind, nodeId, name: 'node' }, seen.reading).join()
          assert.equal(question.includes('runs the failed job migrate again'), ManagerStatus?.Leader === true)
        }
      }
    })
  }

  test('keeps all its tasks', context => {
    const seen = watch(context, job({ image: 'fail:1' })).pass(60, 10)
    assert.match(seen.status().text, /history limit doesn't apply to jobs/)
  })

  test('ignores max_attempts if it is global', context => {
    const seen = watch(context, job({ image: 'fail:1', restart: { MaxAttempts: 1, Delay: 50e9 } }, { GlobalJob: {} }))
    assert.match(seen.pass(130, 10).screen('w'), /Swarm tries again .*max_attempts has no effect/)
  })
})

describe('the task of a job on a node that is down is not replaced', () => {
  for (const [name, spec, expected] of [
    ['replicated', job({}), /another node when this one is removed, or down for 24 hours/],
    ['never restarted', job({ restart: { Condition: 'none' } }), /not even when the node is removed/],
    ['global', job({}, { GlobalJob: {} }), /one task for each node/],
  ] as const) {
    test(name, context => {
      const seen = watch(context, spec).pass(10, 10)
      seen.swarm.simulator.inject({ kind: 'machine', machine: 'node4', action: 'kill' })
      const { text } = seen.pass(60, 10).status()
      assert.match(text, expected)
      assert.match(text, /node4 is down Swarm doesn't replace the tasks of jobs/)
      assert.match(seen.screen('w'), expected)
    })
  }
})
