import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { serviceSpec } from '../../../helpers/simulated-swarm.ts'
import { createSwarm, deploy, S, stackService, swarmWith } from './deploys.ts'
import { WaitOnSwarm } from './wait-on-swarm.ts'

const slowly = { Parallelism: 1, Delay: 10 * S }
const api = (tag: string, options = {}) => stackService('api', tag, { replicas: 2, update: slowly, ...options })

function rollBack(swarm): void {
  const [{ Version, Spec }] = swarm.services()
  assert.equal(
    swarm.call('POST', `/services/shop_api/update?version=${Version.Index}&rollback=previous`, Spec).status,
    200,
  )
}

/** Four seconds into a good update. */
function startUpdate(options = {}) {
  const swarm = swarmWith(api('one'))
  deploy(swarm, api('two'))
  return { swarm, wait: new WaitOnSwarm(swarm, options).pass(4) }
}

describe('names', () => {
  const swarm = swarmWith(api('one'), stackService('db', 'one'), serviceSpec('broken', { image: 'app:missing' }))
  const idOf = (name: string) => swarm.services().find(({ Spec }) => Spec.Name === name).ID

  test('select stacks and services, each service once', () => {
    assert.equal(
      new WaitOnSwarm(swarm, { names: ['shop', 'shop_db'] }).lines.at(-1),
      'ready: shop, shop_db (2 services)',
    )
    assert.equal(new WaitOnSwarm(swarm, { names: [idOf('shop_db')] }).lines[0], 'shop_db: runs')
    assert.equal(new WaitOnSwarm(swarm, { names: ['shop', 'broken'], timeoutMs: 3000 }).finish(), 'timed-out')
  })

  for (const [name, advice] of [
    ['shpo', 'did you mean shop?'],
    ['shop-api', 'did you mean shop_api?'],
    ['api', 'did you mean shop_api?'],
    ['billing', 'the swarm has shop, broken, shop_api, shop_db'],
  ]) {
    test(`${name} gets one sentence after five seconds`, () => {
      const wait = new WaitOnSwarm(swarm, { names: ['shop_db', name] }).pass(60)
      assert.deepEqual([wait.seconds, wait.lines], [5, []])
      assert.deepEqual(wait.outcome, {
        kind: 'unknown-name',
        text: `There is no stack or service "${name}": ${advice}`,
      })
    })
  }

  test('a short timeout does not hide a wrong name', () => {
    assert.equal(new WaitOnSwarm(swarm, { names: ['shpo'], timeoutMs: 2000 }).finish(), 'unknown-name')
  })

  test('a stack may appear a moment later, and get more services', () => {
    const empty = createSwarm()
    const wait = new WaitOnSwarm(empty).pass(3)
    deploy(empty, api('one'))
    wait.pass(8)
    deploy(empty, stackService('db', 'one'))
    assert.deepEqual([wait.finish(), wait.lines.at(-1)], ['ready', 'ready: shop (2 services)'])
  })
})

describe('a change by someone else', () => {
  for (const [name, change, line] of [
    ['another version', swarm => deploy(swarm, api('slow')), 'replaced by another update'],
    ['a rollback', rollBack, 'rolled back by someone else'],
    ['a removal', swarm => swarm.call('DELETE', '/services/shop_api'), 'removed by someone else'],
  ]) {
    test(`${name} fails the deploy`, () => {
      const { swarm, wait } = startUpdate()
      change(swarm)
      assert.deepEqual([wait.finish(), wait.seconds, wait.lines.at(-1)], ['failed', 5, `failed: shop_api: ${line}`])
    })
  }

  for (const [name, options] of [
    ['a scale', { replicas: 3 }],
    ['a label', { labels: { team: 'shop' } }],
  ]) {
    test(`${name} does not`, () => {
      const { swarm, wait } = startUpdate()
      deploy(swarm, api('two', options))
      assert.equal(wait.finish(), 'ready')
      const running = swarm.tasks().filter(({ Status }) => Status.State === 'running')
      assert.deepEqual([...new Set(running.map(({ Spec }) => Spec.ContainerSpec.Image))], ['app:two'])
    })
  }

  test('the run of a cron service does not', () => {
    const labels = { 'swarm.cronjob.enable': 'true' }
    const swarm = swarmWith(api('one'), stackService('cron', 'done-1', { restart: { Condition: 'none' }, labels }))
    deploy(swarm, api('two'))
    const wait = new WaitOnSwarm(swarm).pass(4)
    swarm.changeService('shop_cron', spec => ({ ...spec, TaskTemplate: { ...spec.TaskTemplate, ForceUpdate: 1 } }))
    assert.equal(wait.finish(), 'ready')
  })

  test('a requested rollback from before the first reading is an ordinary update', () => {
    const { swarm } = startUpdate()
    rollBack(swarm)
    assert.equal(new WaitOnSwarm(swarm).finish(), 'ready')
    assert.equal(swarm.services()[0].UpdateStatus.State, 'rollback_completed')
  })
})

describe('time without data', () => {
  test('the death of the leader is waited out', () => {
    const { swarm, wait } = startUpdate()
    swarm.strike('node1', 'kill')
    assert.equal(wait.finish(), 'ready')
  })

  test('an election is waited out', () => {
    const { wait } = startUpdate()
    wait.program.refusal = { kind: 'no-leader' }
    wait.program.cutOffUntil = wait.program.app.now + 40_000
    assert.equal(wait.finish(), 'ready')
    assert.ok(wait.lines.includes('gap: The swarm has no leader'))
  })

  test('a first host that is off from the start delays nothing', () => {
    const swarm = swarmWith(api('one'))
    swarm.strike('node1', 'kill')
    swarm.pass(300_000)
    assert.equal(new WaitOnSwarm(swarm).outcome?.kind, 'ready')
  })

  test('is announced once, and proves nothing', () => {
    const swarm = createSwarm()
    deploy(swarm, api('one'))
    const wait = new WaitOnSwarm(swarm).pass(4)
    wait.program.cutOffUntil = wait.program.app.now + 60_000
    assert.equal(wait.finish(), 'ready')
    assert.ok(wait.seconds >= 74, `${wait.seconds} s`)
    assert.equal(wait.lines.filter(line => line.startsWith('gap: ')).length, 1)
  })

  test('a leader without a majority proves nothing', () => {
    const { wait } = startUpdate({ timeoutMs: 90_000 })
    const isolate = node =>
      node.ManagerStatus && !node.ManagerStatus.Leader
        ? { ...node, ManagerStatus: { ...node.ManagerStatus, Reachability: 'unreachable' } }
        : node
    wait.program.adapt = reading => ({ ...reading, nodes: reading.nodes.map(isolate) })
    assert.deepEqual([wait.finish(), wait.lines.at(-1)], ['no-data', 'gap: The leader reaches too few managers'])
  })

  test('at the timeout is no verdict about the services', () => {
    const { wait } = startUpdate({ timeoutMs: 30_000 })
    wait.program.cutOffUntil = Number.POSITIVE_INFINITY
    assert.deepEqual([wait.finish(), wait.seconds], ['no-data', 30])
  })

  test('ends the wait at once if no host has ever answered', () => {
    const swarm = swarmWith(api('one'))
    for (const name of ['node1', 'node2']) swarm.strike(name, 'kill')
    assert.equal(new WaitOnSwarm(swarm).outcome?.kind, 'no-data')
  })
})

test('a service gets at most one line in three seconds', () => {
  const swarm = swarmWith(api('one', { replicas: 20 }))
  deploy(swarm, api('two', { replicas: 20, update: { Parallelism: 1 } }))
  const wait = new WaitOnSwarm(swarm)
  wait.finish()
  assert.ok(wait.times.length > 5)
  assert.ok(wait.times.slice(1).every((second, index) => second - wait.times[index] >= 3))
})
