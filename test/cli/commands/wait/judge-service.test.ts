import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { createSwarm, deploy, S, stackService, swarmWith } from './deploys.ts'
import { WaitOnSwarm } from './wait-on-swarm.ts'

const api = (tag: string, options = {}) => stackService('api', tag, { replicas: 2, ...options })
const updateOf = swarm => swarm.services()[0].UpdateStatus?.State

/** Deploys `after` over a stack that has run for minutes, and waits at once until the end. */
function waitAfter(before, after, options = {}) {
  const swarm = swarmWith(...[before ?? []].flat())
  deploy(swarm, ...[after].flat())
  const wait = new WaitOnSwarm(swarm, options)
  return { outcome: wait.finish(), seconds: wait.seconds, text: wait.text, lines: wait.lines, swarm }
}

describe('a server', () => {
  test('is ready when its tasks have run for 10 s', () => {
    const { outcome, lines, seconds } = waitAfter(api('one'), api('two'))
    assert.equal(outcome, 'ready')
    assert.deepEqual(lines, [
      'shop_api: 0 of 2 tasks replaced',
      'shop_api: 1 of 2 tasks replaced',
      'shop_api: 2 of 2 tasks replaced',
      'shop_api: 2 of 2 running, monitoring for 10 s',
      'shop_api: runs',
      'ready: shop (1 service)',
    ])
    assert.ok(seconds >= 10 && seconds < 20, `${seconds} s`)
  })

  for (const [name, monitor, forMs, seconds] of [
    ['a longer monitor time counts instead', 40, null, 40],
    ['--for replaces the monitor time', 40, 3000, 3],
    ['--for replaces the 10 s', 5, 25_000, 25],
  ]) {
    test(name, () => {
      const result = waitAfter(null, api('one', { update: { Monitor: monitor * S } }), { forMs })
      assert.equal(result.outcome, 'ready')
      assert.ok(result.seconds >= seconds && result.seconds < seconds + 4, `${result.seconds} s`)
    })
  }

  for (const [name, after] of [
    ['the same spec', api('one')],
    ['a label', api('one', { labels: { team: 'shop' } })],
    ['a constraint that its nodes meet', api('one', { constraints: ['node.platform.os==linux'] })],
  ]) {
    test(`needs no new task for ${name}, only the time in which an update would begin`, () => {
      const { lines, seconds } = waitAfter(api('one'), after)
      assert.deepEqual({ lines, seconds }, { lines: ['shop_api: runs', 'ready: shop (1 service)'], seconds: 2 })
    })
  }

  test('is not ready while Swarm can still roll back, long after the last start', () => {
    const update = { Parallelism: 0, Delay: 30 * S, FailureAction: 'rollback' }
    const { outcome, seconds } = waitAfter(api('one'), api('crash-25', { update }), { forMs: 0 })
    assert.equal(outcome, 'failed')
    assert.ok(seconds > 25)
  })

  test('needs a longer run after a crash in this version, also with --for', () => {
    const { outcome, seconds, text } = waitAfter(null, api('stumbles', { replicas: 1 }), { forMs: 5000 })
    assert.equal(outcome, 'ready')
    assert.ok(seconds > 35 && seconds < 45, `${seconds} s`)
    assert.match(text, /non-zero exit \(1\)\n.*monitoring for 30 s after a crash/)
  })

  test('needs no longer run after crashes of the old version', () => {
    const { outcome, seconds } = waitAfter(api('crash-7'), api('two'))
    assert.equal(outcome, 'ready')
    assert.ok(seconds < 25, `${seconds} s`)
  })

  test('is not ready while an old task runs beside its successor', () => {
    const update = { Order: 'start-first', FailureAction: 'continue', Parallelism: 0 }
    const swarm = swarmWith(api('one'))
    deploy(swarm, api('two', { update }))
    const wait = new WaitOnSwarm(swarm, { forMs: 0, timeoutMs: 60_000 })
    const old = swarm.tasks().find(({ Spec }) => Spec.ContainerSpec.Image === 'app:one')
    wait.program.adapt = reading => ({
      ...reading,
      tasks: reading.tasks.map(task => (task.ID === old.ID ? old : task)),
    })
    assert.equal(wait.finish(), 'timed-out')
  })

  test('counts the task that Swarm adds just before it begins the update of a port', () => {
    const swarm = swarmWith(api('one', { replicas: 1 }))
    deploy(swarm, api('one', { ports: [8080] }))
    const wait = new WaitOnSwarm(swarm)
    const earlier = task => ({ ...task, CreatedAt: new Date(Date.parse(task.CreatedAt) - 40).toISOString() })
    wait.program.adapt = reading => ({ ...reading, tasks: reading.tasks.map(earlier) })
    assert.equal(wait.finish(), 'ready')
  })

  test('is not ready in the delay of an update of its ports, whose status a second deploy has cleared', () => {
    const spec = api('one', { ports: [8080], update: { Parallelism: 1, Delay: 40 * S } })
    const swarm = swarmWith(api('one'))
    deploy(swarm, spec)
    swarm.pass(5000)
    deploy(swarm, spec)
    assert.deepEqual([new WaitOnSwarm(swarm).finish(), updateOf(swarm)], ['ready', undefined])
    assert.equal(swarm.tasks().filter(({ Status }) => Status.State === 'shutdown').length, 2)
  })

  test('does not wait for the update delay after a second deploy of a new service', () => {
    const spec = api('one', { update: { Delay: 40 * S } })
    assert.ok(waitAfter(null, [spec, spec]).seconds < 15)
  })

  test('is not ready while its task is on a down node', () => {
    const swarm = swarmWith(api('one', { constraints: ['node.hostname==node4'] }))
    swarm.strike('node4', 'poweroff')
    swarm.pass(60_000)
    assert.equal(new WaitOnSwarm(swarm, { timeoutMs: 20_000 }).finish(), 'timed-out')
  })
})

describe('a fault that may heal is printed, and waited out', () => {
  for (const [name, spec, cause] of [
    ['a crash after 7 s', api('crash-7'), /non-zero exit \(1\).*\$ docker service logs --tail 50 shop_api$/s],
    ['a missing image', api('missing'), /No such image: app:missing.*\$ docker pull app:missing$/s],
    ['a task without a place', api('one', { constraints: ['node.labels.gpu==true'] }), /no node meets/],
    ['a global service', api('one', { replicas: 'global', constraints: ['node.labels.gpu==true'] }), /on no node/],
    ['a global job', api('done-1', { mode: { GlobalJob: {} }, constraints: ['node.labels.gpu==true'] }), /on no node/],
  ]) {
    test(name, () => {
      const { outcome, text, lines } = waitAfter(null, spec, { timeoutMs: 120_000 })
      assert.equal(outcome, 'timed-out')
      const [progress, verdict] = text.split('timed out after 2 min\nnot ready: ')
      assert.match(verdict, cause)
      assert.match(progress, /non-zero exit|No such image|no node/)
      assert.ok(lines.length < 15, text)
    })
  }

  test('a new constraint leaves a global service without a node', () => {
    const after = api('one', { replicas: 'global', constraints: ['node.labels.gpu==true'] })
    assert.equal(waitAfter(api('one', { replicas: 'global' }), after, { timeoutMs: 20_000 }).outcome, 'timed-out')
  })

  test('the service gets its node later', () => {
    const swarm = swarmWith(api('one', { constraints: ['node.labels.gpu==true'] }))
    const wait = new WaitOnSwarm(swarm).pass(60)
    swarm.changeNode('node4', { Labels: { gpu: 'true' } })
    assert.equal(wait.finish(), 'ready')
  })
})

describe('a rollback by Swarm', () => {
  const bad = api('crash-3', { update: { Parallelism: 1, FailureAction: 'rollback' } })

  test('fails as soon as it begins, with the cause and the logs', () => {
    const { outcome, lines, swarm } = waitAfter(api('one'), bad)
    assert.deepEqual([outcome, updateOf(swarm)], ['failed', 'rollback_started'])
    assert.match(lines.at(-5), /^failed: shop_api: Swarm began to roll it back 0 s ago: shop_api\.\d failed on node\d/)
    assert.deepEqual(lines.slice(-2), ['   Read its logs.', '   $ docker service logs --tail 50 shop_api'])
  })

  test('counts at any age, until the next deploy of the service', () => {
    const { swarm } = waitAfter(api('one'), bad)
    swarm.pass(30_000)
    assert.doesNotMatch(new WaitOnSwarm(swarm).text, /name the services/)
    swarm.pass(3 * 86_400_000)
    assert.match(
      new WaitOnSwarm(swarm).text,
      /^failed: .* rolled it back 3 d ago: .*name the services instead of the stack/,
    )
    assert.match(new WaitOnSwarm(swarm, { names: ['shop_api'] }).text, /^failed: .* back 3 d ago: .*exit \(1\)$/m)
    deploy(swarm, api('one'))
    assert.equal(new WaitOnSwarm(swarm).finish(), 'ready')
  })
})

describe('a paused update', () => {
  const slowly = { Parallelism: 1, Delay: 20 * S }

  test('fails after 10 s if an old task is left', () => {
    const { outcome, text, seconds } = waitAfter(api('one'), api('stumbles', { update: slowly }))
    assert.equal(outcome, 'failed')
    assert.ok(seconds >= 12 && seconds < 18, `${seconds} s`)
    assert.match(text, /^failed: shop_api: its update is paused: shop_api\.\d failed.*\$ docker service rollback/ms)
  })

  test('fails if the old task runs beside a new one', () => {
    const update = { Order: 'start-first' }
    const { outcome } = waitAfter(api('one', { replicas: 1 }), api('missing', { replicas: 1, update }))
    assert.equal(outcome, 'failed')
  })

  test('fails if a new constraint excludes the node of an old task', () => {
    const swarm = swarmWith(api('one', { constraints: ['node.hostname==node4'] }))
    deploy(swarm, api('one', { constraints: ['node.hostname==node5'], update: slowly }))
    const wait = new WaitOnSwarm(swarm).pass(2)
    swarm.changeNode('node5', { Availability: 'drain' })
    swarm.pass(1000)
    swarm.changeNode('node5', { Availability: 'active' })
    assert.deepEqual([wait.finish(), updateOf(swarm)], ['failed', 'paused'])
  })

  test('is judged by its tasks if all are new', () => {
    const { outcome, lines } = waitAfter(api('one', { replicas: 1 }), api('stumbles', { replicas: 1 }))
    assert.equal(outcome, 'ready')
    assert.deepEqual(lines.slice(-2), ['shop_api: runs, but its update stays paused', 'ready: shop (1 service)'])
  })

  test('is waited out while a new task has no node', () => {
    const options = { replicas: 1, constraints: ['node.hostname==node4'] }
    const swarm = swarmWith(api('one', options))
    deploy(swarm, api('two', options))
    const wait = new WaitOnSwarm(swarm).pass(3)
    swarm.changeNode('node4', { Availability: 'drain' })
    wait.pass(30)
    swarm.changeNode('node4', { Availability: 'active' })
    assert.deepEqual([wait.finish(), updateOf(swarm)], ['ready', 'paused'])
  })

  test('is waited out while the old tasks crash, because their successors are new', () => {
    const swarm = swarmWith(api('crash-70'))
    swarm.pass(10_000)
    deploy(swarm, api('stumbles', { update: slowly }))
    assert.deepEqual([new WaitOnSwarm(swarm).finish(), updateOf(swarm)], ['ready', 'paused'])
  })

  test('fails if it leaves a node without the run of a one-shot service', () => {
    const options = { replicas: 'global', restart: { Condition: 'none' }, update: slowly }
    assert.equal(waitAfter(api('done-20', options), api('done-1', options)).outcome, 'failed')
  })
})

describe('a slot that Swarm gives up', () => {
  const restart = { Condition: 'on-failure', MaxAttempts: 2, Delay: 5 * S }

  test('fails after its last attempt', () => {
    const { outcome, text, swarm } = waitAfter(null, api('crash-3', { replicas: 1, restart }))
    assert.deepEqual([outcome, swarm.tasks().length], ['failed', 3])
    assert.match(text, /^failed: shop_api: shop_api\.1 failed, not restarted: .*exit \(1\).*service logs/ms)
  })

  test('does not fail the deploy that repairs it', () => {
    const update = { Parallelism: 1, Delay: 30 * S }
    assert.equal(waitAfter(api('crash-3', { restart }), api('two', { restart, update })).outcome, 'ready')
  })
})

describe('a service that ends by itself', () => {
  const once = { replicas: 1, restart: { Condition: 'none' } }
  const job = { mode: { ReplicatedJob: {} }, restart: { Condition: 'none' } }

  for (const [name, options] of [
    ['a service that is never restarted', once],
    ['a job', job],
    [
      'a service with keeps-running=false',
      { replicas: 1, restart: { Condition: 'on-failure' }, labels: { 'swarmtop.keeps-running': 'false' } },
    ],
  ]) {
    for (const before of [null, api('done-1', options)]) {
      test(`${name} must complete its ${before === null ? 'first' : 'new'} run`, () => {
        const { outcome, seconds, lines } = waitAfter(before, api('done-20', options))
        assert.deepEqual([outcome, lines.at(-2)], ['ready', 'shop_api: completed'])
        assert.ok(seconds >= 20, `${seconds} s`)
      })
    }
  }

  test('a failed run fails, although the run before it has completed', () => {
    for (const options of [once, job])
      assert.equal(waitAfter(api('done-1', options), api('crash-25', options)).outcome, 'failed')
  })

  test('a failed task of a job does not fail while the end of another task can start it again', () => {
    const swarm = createSwarm()
    deploy(swarm, api('done-20', { ...job, mode: { ReplicatedJob: { MaxConcurrent: 2, TotalCompletions: 2 } } }))
    swarm.pass(3000)
    swarm.simulator.inject({ kind: 'kill-container', taskId: swarm.tasks()[0].ID, exitCode: 1 })
    const wait = new WaitOnSwarm(swarm)
    assert.equal(wait.finish(), 'ready')
    assert.deepEqual(
      swarm
        .tasks()
        .map(({ Status }) => Status.State)
        .toSorted(),
      ['complete', 'complete', 'failed'],
    )
  })

  test('a first run with on-failure counts as a server', () => {
    assert.equal(waitAfter(null, api('one', { replicas: 1, restart: { Condition: 'on-failure' } })).outcome, 'ready')
  })

  test('a sign of a server lets a service without restarts run on', () => {
    assert.equal(waitAfter(null, api('one', { ...once, ports: [8080] })).outcome, 'ready')
    assert.equal(
      waitAfter(null, api('one', { ...once, labels: { 'swarmtop.keeps-running': 'true' } })).outcome,
      'ready',
    )
    const { outcome, text } = waitAfter(null, api('one', once), { timeoutMs: 30_000 })
    assert.equal(outcome, 'timed-out')
    assert.match(text, /give it the label swarmtop\.keeps-running=true\.$/)
  })

  test('a service at 0, a cron service and a timer need nothing', () => {
    const { lines, seconds } = waitAfter(null, [
      stackService('cron', 'crash-3', { ...once, labels: { 'swarm.cronjob.enable': 'true' } }),
      stackService('off', 'missing', { replicas: 0 }),
      stackService('timer', 'done-20', { restart: { Delay: 3600 * S }, labels: { 'swarmtop.keeps-running': 'false' } }),
    ])
    assert.equal(seconds, 2)
    assert.deepEqual(lines, [
      'shop_cron: runs on its schedule',
      'shop_off: is scaled to 0',
      'shop_timer: runs on its schedule',
      'ready: shop (3 services)',
    ])
  })
})

describe('a global service or job does not wait for', () => {
  test('a drained node, or the old task on a paused one', () => {
    const swarm = swarmWith(api('one', { replicas: 'global' }))
    swarm.changeNode('node4', { Availability: 'drain' })
    swarm.changeNode('node5', { Availability: 'pause' })
    deploy(swarm, api('two', { replicas: 'global' }))
    const wait = new WaitOnSwarm(swarm)
    assert.equal(wait.finish(), 'ready')
    assert.match(wait.text, /3 of 3 running/)
  })

  test('a node that goes down', () => {
    const swarm = createSwarm()
    deploy(swarm, api('done-20', { mode: { GlobalJob: {} }, restart: { Condition: 'none' } }))
    const wait = new WaitOnSwarm(swarm).pass(15)
    swarm.strike('node5', 'poweroff')
    assert.equal(wait.finish(), 'ready')
  })
})
