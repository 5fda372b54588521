import assert from 'node:assert/strict'
import { describe, type TestContext, test } from 'node:test'
import { HOUR_MS, MINUTE_MS } from '../../../source/basics/time-units.ts'
import type { ApiServiceSpec } from '../../../source/swarm/api/service.ts'
import { apiService, apiTask } from '../../helpers/builders/api.ts'
import { clusterOf, problemsIn, reportAdvice, wellReading } from '../../helpers/builders/cluster.ts'
import { Onlookers } from '../../helpers/dashboard/onlookers.ts'
import { applyCommand } from '../../helpers/operations/apply-command.ts'
import { serviceSpec, simulatedSwarm } from '../../helpers/simulated-swarm.ts'

const exitsWith = (code: number, afterMs = 2000) => ({
  exit: { chance: 1, afterMs: [afterMs, afterMs] as const, code },
})

const IMAGES = {
  'graceful:1': { stopCode: 0, stopMs: [100, 100] as const },
  'done:1': exitsWith(0),
  'done:2': exitsWith(0),
  'done:slow': exitsWith(0, 20_000),
  'done:recycled': exitsWith(0, 300_000),
  'done:first': { ...exitsWith(0), exitPattern: [true, false] },
  'crash:1': exitsWith(1),
  'crash:slow': exitsWith(1, 40_000),
  'shaky:1': { ...exitsWith(1), exitPattern: [true, true, true, true, false] },
}

function watch(context: TestContext, ...specs: ApiServiceSpec[]): Onlookers {
  const swarm = simulatedSwarm({ managers: 1, workers: 1, images: IMAGES })
  for (const spec of specs) swarm.create(spec)
  return new Onlookers(context, swarm)
}

const withContainer = (spec: ApiServiceSpec, container: object): ApiServiceSpec => ({
  ...spec,
  TaskTemplate: { ...spec.TaskTemplate, ContainerSpec: { ...spec.TaskTemplate?.ContainerSpec, ...container } },
})

const setImage = (seen: Onlookers, name: string, Image: string) =>
  seen.swarm.changeService(name, spec => withContainer(spec, { Image }))

const ON_FAILURE = { Condition: 'on-failure' }
const HOURLY = { Condition: 'any', Delay: 3600e9 }
const CRON = { 'swarm.cronjob.enable': 'true' }

function assertCalm(seen: Onlookers): void {
  assert.equal(seen.status().code, 0, seen.status().text)
  assert.match(seen.screen(), /No problems/)
  assert.deepEqual(seen.watched, [])
}

describe('a server whose tasks end with exit code 0', () => {
  const Healthcheck = { Test: ['CMD-SHELL', 'exit 1'], Interval: 2e9, Retries: 2 }
  const unhealthy = withContainer(serviceSpec('web', { image: 'graceful:1' }), { Healthcheck })

  test('is in a crash loop for everyone, and the health check is named', async context => {
    const seen = watch(context, unhealthy).pass(45)
    const cause = 'exit code 0, probably stopped by its health check'
    for (let second = 0; second < 12; second++)
      assert.match(seen.pass(1).screen(), /[▲✗] web .* probably stopped by its health check/)
    const { code, text } = seen.status()
    assert.equal(code, 2)
    assert.match(text, new RegExp(`web.1 keeps failing: ${cause}.*see why the health check fails`, 's'))
    assert.match(seen.screen('w'), /health check +exit 1/)
    assert.match(seen.screen(), /web\.1 exited on node.* with code 0/)
    assert.deepEqual(seen.alerts, ['begin critical service web'])
    assert.match(await seen.report(), new RegExp(`critical, .*${cause}.*### \`web\`: \\d+ failures`, 's'))
  })

  test('is not blamed on a health check that had no time to fail', context => {
    const slow = { ...Healthcheck, Test: ['CMD', 'true'], Interval: 30e9 }
    const seen = watch(context, withContainer(serviceSpec('web', { image: 'done:1' }), { Healthcheck: slow })).pass(45)
    assert.match(seen.status().text, /web.1 keeps failing: exit code 0 4\+ failures/)
    assert.doesNotMatch(seen.screen(), /health check/)
  })

  test('stays critical if it is not restarted, until its remedy is applied', context => {
    const seen = watch(context, serviceSpec('gateway', { image: 'done:1', restart: ON_FAILURE, ports: [80] })).pass(60)
    assert.equal(seen.status().code, 2)
    assert.match(seen.status().text, /\$ docker service update --restart-condition any gateway/)
    assert.match(seen.screen('w'), /--restart-condition any gateway/)
  })

  test('is not taken for a timer because of its restart delay, if it has run for long', context => {
    const seen = watch(context, serviceSpec('db', { restart: { Delay: 60e9 } })).pass(7200, 3600)
    setImage(seen, 'db', 'done:1')
    assert.equal(seen.pass(130, 5).status().code, 2)
    assert.deepEqual(seen.alerts, ['begin critical service db'])
  })

  test('is found out when its other tasks keep running, although nothing changes', async context => {
    const seen = watch(context, serviceSpec('agent', { image: 'done:first', replicas: 'global', restart: ON_FAILURE }))
    assertCalm(seen.pass(3000, 600))
    assert.match(seen.pass(1200, 600).status().text, /! {2}agent: 1 of 2 running/)
    assert.match(await seen.pass(10).report(), /not ended: `agent: 1 of 2 running/)
  })

  test('is in no crash loop if each task works for minutes', context => {
    const seen = watch(context, serviceSpec('queue', { image: 'done:recycled' })).pass(1800, 10)
    assert.deepEqual(seen.alerts, [])
    assertCalm(seen.pass(100, 10))
  })

  test('is in a crash loop if its health check may have stopped those tasks', context => {
    const spec = withContainer(serviceSpec('queue', { image: 'done:recycled' }), {
      Healthcheck: { Test: ['CMD', 'true'] },
    })
    assert.match(watch(context, spec).pass(980, 10).status().text, /1\/1 .*keeps failing: .* its health check/s)
  })

  test('is down also if it is global', context => {
    const spec = serviceSpec('proxy', { image: 'done:1', replicas: 'global', restart: ON_FAILURE, ports: [80] })
    const seen = watch(context, spec).pass(60)
    assert.match(seen.status().text, /!! proxy: 0 of 2 running/)
    assert.match(seen.screen(), /✗ proxy .* not restarted: exit code 0/)
  })
})

describe('a start-first update without room', () => {
  const web = serviceSpec('web', {
    replicas: 2,
    maxReplicasPerNode: 1,
    update: { Parallelism: 1, Order: 'start-first' },
  })
  const start = (context: TestContext) => {
    const seen = watch(context, web).pass(10)
    setImage(seen, 'web', 'redis:9')
    return seen.pass(40)
  }

  test('is a problem for everyone', async context => {
    const seen = start(context)
    assert.equal(seen.status().code, 1)
    assert.match(seen.screen(), /▲ web .* update waits: the limit of 1 replica per node is reached on node1 and node2/)
    assert.deepEqual(seen.alerts, ['begin degraded service web'])
    assert.match(await seen.report(), /degraded, .* not ended: `The update of web waits/)
  })

  test('has the same cause in the problems of the JSON, also when it has stalled', context => {
    const seen = start(context)
    assert.match(seen.json().problems[0].text, /^The update of web waits: the limit of 1 replica per node/)
    seen.pass(30 * 60, 60)
    assert.match(seen.json().problems[0].text, /no progress.*pending: the limit of 1 replica per node/)
    assert.doesNotMatch(seen.status().text, /no suitable node/)
  })

  test('gets stop-first or a higher limit as its remedy, and never a forced update', context => {
    const seen = start(context)
    for (const minutes of [0, 30]) {
      const texts = [seen.pass(minutes * 60, 60).status().text, seen.why()]
      for (const text of texts) {
        assert.match(text, /--replicas-max-per-node 2 web/)
        assert.match(text, /Or roll back.*service rollback web.*--update-order stop-first --image redis:9 web/s)
        assert.doesNotMatch(text, /--force|start the update again/i)
      }
    }
  })

  const stopFirst = (spec: ApiServiceSpec, more = {}) => ({
    ...spec,
    UpdateConfig: { ...spec.UpdateConfig, Order: 'stop-first', ...more },
  })
  const REMEDIES: Record<string, (seen: Onlookers) => unknown> = {
    'a higher limit': ({ swarm }) =>
      swarm.changeService('web', spec => ({
        ...spec,
        TaskTemplate: { ...spec.TaskTemplate, Placement: { MaxReplicas: 2 } },
      })),
    'a rollback and stop-first': seen => {
      const [{ Version, Spec }] = seen.swarm.services()
      seen.swarm.call('POST', `/services/web/update?version=${Version.Index}&rollback=previous`, Spec)
      seen.pass(10, 10).swarm.changeService('web', spec => stopFirst(withContainer(spec, { Image: 'redis:9' })))
    },
    'stop-first for all tasks at once': ({ swarm }) =>
      swarm.changeService('web', spec => stopFirst(spec, { Parallelism: 0 })),
  }
  for (const [name, apply] of Object.entries(REMEDIES)) {
    test(`ends with ${name}, in any order of the slots`, context => {
      for (let seed = 1; seed <= 6; seed++) {
        const seen = new Onlookers(context, simulatedSwarm({ managers: 1, workers: 1, seed }))
        seen.swarm.create(web)
        setImage(seen.pass(10, 10), 'web', 'redis:9')
        apply(seen.pass(20, 20))
        assert.match(seen.pass(90, 90).status().text, /healthy.*2\/2 .*redis:9 +updated/s)
      }
    })
  }

  test('of one replica needs another order, and new tasks', context => {
    const seen = watch(context, { ...web, Mode: { Replicated: { Replicas: 1 } } })
    seen.swarm.changeNode('node2', { Availability: 'drain' })
    setImage(seen.pass(20, 20), 'web', 'redis:9')
    assert.match(seen.pass(5).status().text, /\$ docker service update --update-order stop-first --force web/)
    applyCommand(seen.swarm, 'docker service update --update-order stop-first --force web')
    assertCalm(seen.pass(30, 30))
  })

  test('is no problem while a task that is stopping may still make room', () => {
    const textsWith = (state: string) => {
      const tasks = [
        {
          slot: 1,
          state: 'pending',
          error: 'no suitable node (max replicas per node limit exceed)',
          createdAgoMs: 5000,
        },
        { slot: 1, node: 'w1' },
        { slot: 2, node: 'm1', createdAgoMs: 9000 },
        { slot: 2, node: 'w2', state, desired: 'shutdown', stateAgoMs: 5000 },
      ].map(fields => apiTask({ service: 'web', ...fields }))
      const services = [apiService({ name: 'web', replicas: 2 })]
      return problemsIn(clusterOf({ ...wellReading, services, tasks })).map(({ text }) => text.split(':')[0])
    }
    assert.deepEqual(['running', 'shutdown'].map(textsWith), [[], ['The update of web waits']])
  })

  test('gets no stop-first if the old task is not in the way', context => {
    const seen = watch(context, web).pass(10)
    const Placement = { Constraints: ['node.labels.disk == ssd'] }
    seen.swarm.changeService('web', spec => ({ ...spec, TaskTemplate: { ...spec.TaskTemplate, Placement } }))
    const { code, text } = seen.pass(10).status()
    assert.equal(code, 1)
    assert.match(text, /waits: no node meets node.labels.disk == ssd/)
    assert.doesNotMatch(text, /stop-first/)
  })
})

describe('a service that is not meant to keep running', () => {
  const migrate = serviceSpec('migrate', { image: 'done:1', restart: ON_FAILURE })
  const backup = { ...serviceSpec('backup', { image: 'done:1', restart: { Condition: 'none' } }), Labels: CRON }
  const timer = serviceSpec('timer', { image: 'done:1', restart: HOURLY })
  const job = {
    ...serviceSpec('job', { image: 'done:1' }),
    Mode: { ReplicatedJob: { TotalCompletions: 2, MaxConcurrent: 2 } },
  }

  test('is no problem between its runs', async context => {
    const seen = watch(context, migrate, backup, timer, job, serviceSpec('web')).pass(10)
    for (let minutes = 0; minutes < 140; minutes += 10) assertCalm(seen.pass(600, 200))
    assert.match(
      seen.screen(),
      /backup .* Completed 2 h ago.*migrate .* Completed 2 h ago.*timer .* Next run in \d+ min/s,
    )
    assert.match(seen.status().text, /1\/1 tasks.*0\/1 \(completed 2 h ago\).*0\/1 \(next run in \d+ min\)/s)
    assert.deepEqual(
      seen.json().services.map(({ name, kind, completed }) => [name, kind, completed]),
      [
        ['backup', 'cron', 1],
        ['job', 'job', 2],
        ['migrate', 'one-shot', 1],
        ['timer', 'timer', 1],
        ['web', 'server', null],
      ],
    )
    assert.deepEqual(seen.alerts, [])
    assert.match(await seen.report(), /Verdict:\*\* no problems recorded/)
  })

  test('is no problem while its next run starts', context => {
    const seen = watch(context, serviceSpec('timer', { image: 'done:1', restart: { Delay: 60e9 } })).pass(10)
    for (let second = 0; second < 130; second++) assert.equal(seen.pass(1).status().code, 0, `after ${second} s`)
  })

  test('has completed its update, although Swarm pauses it', context => {
    const seen = watch(context, migrate, backup, timer).pass(10)
    for (const name of ['migrate', 'backup', 'timer']) setImage(seen, name, 'done:2')
    assertCalm(seen.pass(20))
    assert.deepEqual(
      seen.json().services.map(({ update }) => update),
      ['paused', 'paused', 'paused'],
    )
    assert.doesNotMatch(seen.screen(), /paused/)
  })

  test('is a problem when a run fails, but no outage', context => {
    const seen = watch(context, backup, timer).pass(10)
    for (const name of ['backup', 'timer']) setImage(seen, name, 'crash:1')
    const { code, text } = seen.pass(120).status()
    assert.equal(code, 1)
    assert.match(text, /! {2}backup has not completed its run: .*non-zero exit \(1\).*! {2}timer has not completed/s)
    assert.match(seen.screen(), /▲ backup .*▲ timer/s)
  })

  test('is no problem while the node of its waiting task is down', context => {
    const seen = watch(
      context,
      serviceSpec('timer', { image: 'done:1', restart: HOURLY, constraints: ['node.role == worker'] }),
    ).pass(10)
    seen.swarm.strike('node2', 'kill')
    assert.deepEqual(
      seen.pass(60, 30).watched.map(({ object }) => object),
      ['node node2'],
    )
  })

  test('is no problem after a run that had to wait for hours', context => {
    const constraints = ['node.role == worker']
    const seen = watch(context, serviceSpec('timer', { image: 'done:1', restart: HOURLY, constraints })).pass(10)
    seen.swarm.changeNode('node2', { Availability: 'drain' })
    seen.pass(5 * 3600, 3600).swarm.changeNode('node2', { Availability: 'active' })
    assertCalm(seen.pass(60, 10))
  })

  test('needs no node after its only run', context => {
    const constraints = ['node.role == worker']
    const spec = serviceSpec('setup', { image: 'done:1', replicas: 'global', restart: ON_FAILURE, constraints })
    const seen = watch(context, spec).pass(10)
    seen.swarm.changeNode('node2', { Availability: 'drain' })
    assert.equal(seen.pass(60, 10).status().code, 0)
    assert.deepEqual(seen.alerts, [])
  })

  test('is a problem when its next run is overdue', () => {
    const service = apiService({ name: 'timer' })
    const services = [
      {
        ...service,
        Spec: { ...service.Spec, TaskTemplate: { ContainerSpec: { Image: 'timer:1' }, RestartPolicy: HOURLY } },
      },
    ]
    const textsAfter = (lateMs: number) => {
      const createdAgoMs = HOUR_MS + lateMs
      const tasks = [
        { state: 'ready', desired: 'ready', createdAgoMs },
        { state: 'complete', desired: 'shutdown', createdAgoMs: createdAgoMs + 1 },
      ].map(fields => apiTask({ service: 'timer', slot: 1, node: 'w1', ...fields }))
      return problemsIn(clusterOf({ ...wellReading, services, tasks })).map(({ text }) => text)
    }
    assert.deepEqual([5 * MINUTE_MS - 1, 5 * MINUTE_MS].map(textsAfter), [[], ['The next run of timer.1 is overdue']])
  })

  test('gets a tip if its label is neither true nor false', context => {
    const labelled = (name: string, value: string) => ({
      ...migrate,
      Name: name,
      Labels: { 'swarmtop.keeps-running': value },
    })
    const { code, text } = watch(context, labelled('one', 'no'), labelled('two', 'False')).pass(10).status()
    assert.equal(code, 0)
    assert.deepEqual(text.match(/keeps-running of .*? or false/g), [
      'keeps-running of one is ignored: "no" is not true or false',
    ])
  })

  test('explains itself on w', context => {
    assert.match(
      watch(context, migrate).pass(200, 20).screen('w'),
      /migrate.1 completed 3 min ago .* does not restart a task after exit code 0/,
    )
  })
})

describe('failures', () => {
  test('are told in the past, without a remedy, when the slot runs again', context => {
    const seen = watch(context, serviceSpec('web', { image: 'shaky:1' })).pass(26)
    assert.match(seen.status().text, /web.1 keeps failing/)
    assertCalm(seen.pass(190))
    assert.match(seen.screen(), /web\.1 failed 4 times in 22 s, running for 3 min/)
    assert.doesNotMatch(seen.status().text, /keeps failing/)
    const { helps, commands } = seen.json().advice.find(({ kind }) => kind === 'recovered')
    assert.deepEqual([helps, commands], [[], []])
    assert.doesNotMatch(seen.pass(720, 30).screen(), /failed 4 times/)
  })

  test('of a slow loop count for status and watch while the task runs', context => {
    const seen = watch(context, serviceSpec('web', { image: 'crash:slow' })).pass(160)
    for (let second = 0; second < 60; second += 5) {
      assert.ok(seen.pass(5).status().code > 0)
      assert.match(seen.screen(), /[▲✗] web/)
    }
    assert.match(seen.alerts.join(), /^begin \w+ service web(,worse critical service web)?$/)
    assert.match(seen.screen('w'), /Exit code 1, \d times in/)
  })

  test('end with an update that changes only a variable', context => {
    const spec = withContainer(serviceSpec('web', { image: 'redis:8' }), { Env: ['MODE=broken'] })
    const seen = watch(context, {
      ...spec,
      Labels: { 'swarmtop.sim.exit-after': '2s', 'swarmtop.sim.exit-code': '1' },
    }).pass(40)
    assert.match(seen.status().text, /keeps failing/)
    seen.swarm.changeService('web', old => ({ ...withContainer(old, { Env: ['MODE=fixed'] }), Labels: {} }))
    assertCalm(seen.pass(15))
    assert.doesNotMatch(seen.status().text, /failed \d+ times/)
  })
})

describe('constraints that leave no node', () => {
  const constraints = ['node.role == worker', 'node.labels.edge == true']

  test('are a problem of a global service', async context => {
    const seen = watch(context, serviceSpec('proxy', { replicas: 'global', constraints })).pass(40)
    const cause = 'no node meets node.labels.edge == true'
    assert.match(seen.screen(), new RegExp(`▲ proxy +${cause}.*▲ 0/0`, 's'))
    assert.match(seen.screen('w'), new RegExp(`proxy has no task: ${cause}`))
    assert.match(seen.status().text, new RegExp(`degraded.*! {2}proxy runs on no node: ${cause}`, 's'))
    assert.deepEqual(seen.alerts, ['begin degraded service proxy'])
    assert.match(await seen.report(), /`proxy` had a problem/)
    seen.swarm.changeNode('node2', { Labels: { edge: 'true' } })
    assertCalm(seen.pass(5))
    seen.swarm.changeNode('node2', { Availability: 'drain' })
    assert.match(seen.pass(15).screen(), /▲ proxy +node2 is drained, and no other node meets/)
  })

  test("replace the scheduler's count", context => {
    const seen = watch(context, serviceSpec('db', { constraints })).pass(5)
    assert.match(seen.screen(), /✗ db .* no node meets node.labels.edge == true/)
    assert.equal(seen.json().problems[0].text, 'db: 0 of 1 running; no node meets node.labels.edge == true')
  })

  test('are named together if each one is met somewhere', context => {
    const seen = watch(context, serviceSpec('db', { constraints: ['node.role == worker', 'node.hostname == node1'] }))
    assert.match(seen.pass(5).screen(), /no node meets node.role == worker and node.hostname == node1 together/)
  })
})

test('a node that was down before the recording began is in its report', async context => {
  const seen = watch(context)
  seen.swarm.strike('node2', 'kill')
  seen.swarm.pass(30_000)
  assert.match(
    await seen.pass(10).report(),
    /`node2` had a problem.*degraded, at least 9 s, not ended: `node2 is down/s,
  )
})

describe('a node that has rejected tasks on overlay networks', () => {
  const error = 'cannot create a swarm scoped network when swarm is not active'
  const adviceWith = (live: object) => {
    const rejected = [3, 4].map(minutes => ({
      node: 'w1',
      state: 'rejected',
      desired: 'shutdown',
      error,
      createdAgoMs: minutes * MINUTE_MS,
    }))
    const tasks = [{ createdAgoMs: 2 * MINUTE_MS + 1000, stateAgoMs: 1000, ...live }, ...rejected].map(fields =>
      apiTask({ service: 'api', slot: 1, ...fields }),
    )
    return reportAdvice(clusterOf({ ...wellReading, services: [apiService({ name: 'api' })], tasks }))
      .filter(({ kind }) => kind.startsWith('agent'))
      .map(({ severity, text, helps }) => [severity, text, ...helps].join(': '))
  }

  test('needs a restart while the slot is down', () => {
    assert.match(
      adviceWith({ node: 'w1', state: 'ready', desired: 'ready' }).join(),
      /^degraded: w1 rejects .*: Restart the engine on w1/,
    )
  })

  test('is a tip without a remedy when the slot runs elsewhere, and is forgotten when it runs there', () => {
    assert.deepEqual(adviceWith({ node: 'w2' }), ['advice: w1 rejected tasks on overlay networks 3 min ago'])
    assert.deepEqual(adviceWith({ node: 'w1' }), [])
  })
})
