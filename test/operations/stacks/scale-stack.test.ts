import assert from 'node:assert/strict'
import { test } from 'node:test'
import { guardOperation } from '../../../source/operations/guard-operation.ts'
import { followOperation, listDockerCommands } from '../../../source/operations/operation.ts'
import { formatProgress } from '../../../source/operations/progress/progress.ts'
import { createStackStart } from '../../../source/operations/stacks/start-stack.ts'
import { createStackStop } from '../../../source/operations/stacks/stop-stack.ts'
import { clusterOf } from '../../helpers/builders/cluster.ts'
import { carryOut, findService } from '../../helpers/operations/carry-out.ts'
import { withContainer } from '../../helpers/operations/command-plans.ts'
import { readQuestion } from '../../helpers/operations/read-question.ts'
import { serviceSpec, simulatedSwarm } from '../../helpers/simulated-swarm.ts'
import { setImageBehaviour } from '../../helpers/simulator/ending-services.ts'
import { readInFull } from '../../helpers/simulator/simulated-reader.ts'

function createShop() {
  const swarm = simulatedSwarm()
  const add = (spec, labels = {}) =>
    swarm.create({ ...spec, Labels: { 'com.docker.stack.namespace': 'shop', ...labels } })
  const ends = { 'swarmtop.sim.exit-after': '1s', 'swarmtop.sim.exit-code': '0' }
  const once = { restart: { Condition: 'none' } }
  add(serviceSpec('shop_api', { replicas: 3 }))
  add(serviceSpec('shop_web', { replicas: 2 }))
  add(serviceSpec('shop_off', { replicas: 0 }))
  add(serviceSpec('shop_agent', { replicas: 'global' }))
  add(serviceSpec('shop_cron', once), { ...ends, 'swarm.cronjob.enable': 'true' })
  add(serviceSpec('shop_migrate', once), ends)
  add({ ...serviceSpec('shop_job', once), Mode: { ReplicatedJob: { MaxConcurrent: 1, TotalCompletions: 1 } } }, ends)
  swarm.create(serviceSpec('other'))
  swarm.pass(60_000)
  const cluster = () => clusterOf(readInFull(swarm))
  return {
    swarm,
    cluster,
    stop: () => createStackStop('shop', cluster()),
    start: () => createStackStart('shop', cluster()),
    ask: operation => readQuestion(operation, readInFull(swarm)).join('\n'),
    guard: operation => guardOperation(operation, cluster(), { isReadOnly: false }),
    scale: (name, Replicas) => swarm.changeService(name, spec => ({ ...spec, Mode: { Replicated: { Replicas } } })),
    /** The replicas and the label. */
    read: name => {
      const { Mode, Labels } = findService(swarm, name).Spec
      return [Mode.Replicated.Replicas, Labels['swarmtop.replicas']]
    },
  }
}

test('a stop sends one update for each running service, and a start restores all specs', () => {
  const { swarm, stop, start, read } = createShop()
  const specs = () => swarm.services().map(({ Spec }) => Spec)
  const before = specs()
  assert.deepEqual(
    carryOut(swarm, stop()).bodies.map(({ Name }) => Name),
    ['shop_api', 'shop_web'],
  )
  assert.deepEqual([...read('shop_api'), ...read('shop_web')], [0, '3', 0, '2'])
  carryOut(swarm, start())
  assert.deepEqual(specs(), before)
})

test('the question of a stop names the other services, the rollback and the commands', () => {
  const { stop, ask, cluster } = createShop()
  assert.match(ask(stop()), /Left alone: agent \(global\), cron \(cron\), job \(job\) and migrate \(completed\)/)
  assert.match(ask(stop()), /Overwrites the rollback.*Enter: no/s)
  assert.deepEqual(listDockerCommands(stop(), cluster()), [
    'docker service update --detach --replicas 0 --label-add swarmtop.replicas=3 shop_api',
    'docker service update --detach --replicas 0 --label-add swarmtop.replicas=2 shop_web',
  ])
})

test('a second stop keeps the label, and warns if the number differs', () => {
  const { swarm, stop, read, scale, ask, guard } = createShop()
  const first = stop()
  carryOut(swarm, first)
  assert.deepEqual(carryOut(swarm, first).bodies, [])
  assert.equal(guard(stop()), 'shop is already stopped: use :start shop')
  scale('shop_api', 1)
  assert.match(ask(stop()), /! shop_api will start with 3 replicas, not 1/)
  carryOut(swarm, stop())
  assert.deepEqual(read('shop_api'), [0, '3'])
})

test('a stop stores the number that the engine has at that moment', () => {
  const { swarm, stop, read, scale } = createShop()
  carryOut(swarm, stop(), (_, index) => index === 1 && scale('shop_api', 7))
  assert.deepEqual(read('shop_api'), [0, '7'])
})

test('a start scales only services that are still at 0', () => {
  const { swarm, stop, start, read, scale, ask } = createShop()
  carryOut(swarm, stop())
  const earlier = start()
  scale('shop_api', 1)
  assert.match(ask(start()), /Replicas: web 2\nLeft alone: api \(already at 1\) and off \(no stored number\)/)
  carryOut(swarm, earlier)
  assert.deepEqual([...read('shop_api'), ...read('shop_web')], [1, undefined, 2, undefined])
})

for (const scaled of [['shop_api'], ['shop_api', 'shop_web']])
  test(`a start removes the labels of ${scaled} after a scale, and restarts no task`, () => {
    const { swarm, stop, start, read, scale, guard, cluster } = createShop()
    carryOut(swarm, stop())
    for (const name of scaled) scale(name, 1)
    swarm.changeService('shop_api', spec => ({ ...spec, Labels: { ...spec.Labels, 'swarmtop.data-nodes': 'node1' } }))
    swarm.pass(30_000)
    const tasks = swarm.tasks('shop_api')
    assert.equal(guard(start()), null)
    assert.equal(
      listDockerCommands(start(), cluster())[0],
      'docker service update --detach --label-rm swarmtop.replicas --label-rm swarmtop.data-nodes shop_api',
    )
    carryOut(swarm, start())
    swarm.pass(30_000)
    assert.deepEqual(swarm.tasks('shop_api'), tasks)
    assert.doesNotMatch(JSON.stringify(swarm.services().map(({ Spec }) => Spec)), /swarmtop\.(replicas|data-nodes)/)
    for (const create of [stop, start]) carryOut(swarm, create())
    assert.deepEqual(read('shop_api'), [1, undefined])
  })

test('a start does not resume a paused update to remove a label, and says so', () => {
  const { swarm, stop, start, scale, ask } = createShop()
  carryOut(swarm, stop())
  scale('shop_api', 2)
  swarm.pass(30_000)
  setImageBehaviour(swarm, 'bad:1', { isMissing: true })
  swarm.changeService('shop_api', withContainer({ Image: 'bad:1' }))
  swarm.pass(30_000)
  assert.match(ask(start()), /api \(paused update, so it keeps the labels of the stop\)/)
  assert.deepEqual(
    carryOut(swarm, start()).bodies.map(({ Name }) => Name),
    ['shop_web'],
  )
})

test('a label that is no number starts nothing', () => {
  const { swarm, start, guard } = createShop()
  for (const value of ['', '0', '-1', '2.5', 'two']) {
    swarm.changeService('shop_off', spec => ({ ...spec, Labels: { ...spec.Labels, 'swarmtop.replicas': value } }))
    assert.equal(guard(start()), 'shop_off has no number in the label swarmtop.replicas: use :scale')
  }
})

test('a refused service does not keep the others from stopping', () => {
  const { swarm, stop, read } = createShop()
  const { refusal } = carryOut(swarm, stop(), (_, index) => index === 0 && swarm.call('DELETE', '/services/shop_api'))
  assert.match(refusal, /^1 of 2 services scaled; shop_api: .*not found/)
  assert.deepEqual(read('shop_web'), [0, '2'])
})

test('a stop is done when the tasks have ended, and fails if someone scales a service up', () => {
  const { swarm, stop, cluster, scale } = createShop()
  const [before, operation] = [cluster(), stop()]
  const { outcome } = carryOut(swarm, operation)
  const follow = after => formatProgress(followOperation(operation, { ...outcome, before, after, elapsedMs: 0 }))
  assert.equal(follow(before), 'accepted, waiting for new data')
  assert.match(follow(cluster()), /^5 tasks still stopping/)
  swarm.pass(30_000)
  assert.equal(follow(cluster()), '2 services stopped')
  scale('shop_api', 4)
  assert.equal(follow(cluster()), 'scaled to 4 by someone else')
})
