import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as fc from 'fast-check'
import { planRequests, withContainer, withTaskSettings } from '../../helpers/operations/command-plans.ts'
import { HAS_USUAL_CASES, seeded } from '../../helpers/properties.ts'
import { serviceSpec, simulatedSwarm } from '../../helpers/simulated-swarm.ts'

const inShop = spec => ({ ...spec, Labels: { 'com.docker.stack.namespace': 'shop' } })
const listSlots = plan => plan.objects.flatMap(({ tasks }) => tasks?.slots ?? [])

/** `loads`: the number of other tasks on each node. */
function createSwarm(loads, images = {}) {
  const swarm = simulatedSwarm({ managers: 1, workers: loads.length - 1, images })
  for (const [index, replicas] of loads.entries())
    swarm.create(serviceSpec(`load${index}`, { replicas, constraints: [`node.hostname==node${index + 1}`] }))
  swarm.pass(10_000)
  return swarm
}

const service = fc.record({
  isNew: fc.boolean(),
  replicas: fc.integer({ min: 1, max: 3 }),
  Order: fc.constantFrom('stop-first', 'start-first'),
  constraints: fc.constantFrom([], [], ['node.role==worker'], ['node.hostname!=node3']),
  memoryBytes: fc.constantFrom(0, 0, 2e9, 3e9),
  pullMs: fc.constantFrom(100, 3_000, 20_000),
  gapMs: fc.constantFrom(0, 10, 60, 500, 5_000, 30_000),
})
const deploy = fc.record({
  loads: fc.array(fc.nat(3), { minLength: 3, maxLength: 4 }),
  services: fc.array(service, { minLength: 2, maxLength: 4 }),
})

test('a task with one planned node gets that node, whatever the pace of the deploy and of its pulls', async () => {
  let certain = 0
  const wrong = []
  for (const [run, { loads, services }] of (await fc.sample(deploy, seeded(25))).entries()) {
    const images = Object.fromEntries(
      services.map(({ pullMs }, index) => [`s${index}:2`, { pullMs: [pullMs, pullMs] }]),
    )
    const swarm = createSwarm(loads, images)
    const specs = services.map((one, index) =>
      inShop(serviceSpec(`s${index}`, { ...one, update: { Parallelism: 1, Order: one.Order } })),
    )
    for (const [index, spec] of specs.entries()) if (!services[index].isNew) swarm.create(spec)
    swarm.pass(60_000)
    const send = (client, index) => {
      const renew = withContainer({ Image: `s${index}:2` })
      return services[index].isNew
        ? client.call('POST', '/services/create', renew(specs[index]))
        : client.changeService(`s${index}`, renew)
    }
    const plan = planRequests(swarm, client => specs.map((_, index) => send(client, index)))
    for (const [index, { gapMs }] of [...services.entries()].toReversed()) {
      send(swarm, index)
      swarm.pass(gapMs)
    }
    swarm.pass(200_000)
    for (const { task, to } of listSlots(plan).filter(slot => slot.isCertain && slot.to.length === 1)) {
      const [name, slot] = task.split('.')
      const { NodeID } =
        swarm.tasks(name).find(one => one.Slot === Number(slot) && one.DesiredState === 'running') ?? {}
      const node = swarm.nodes().find(({ ID }) => ID === NodeID)?.Description.Hostname
      certain++
      if (node !== to[0]) wrong.push(`deploy ${run}: ${task} on ${node}, not on ${to}`)
    }
  }
  assert.deepEqual(wrong, [])
  if (HAS_USUAL_CASES) assert.ok(certain > 5, `${certain} certain tasks`)
})

for (const [name, loads, constraint, nodes] of [
  ['the other service may fill the emptier node first', [0, 1, 9], 'node.hostname==node1', ['node1', 'node2']],
  ['one task of the other service does not close the gap', [0, 2, 9], 'node.hostname==node1', ['node1']],
  ['the other service uses another node', [0, 1, 9], 'node.hostname==node3', ['node1']],
]) {
  test(`a task gets ${nodes.join(' or ')} if ${name}`, () => {
    const specs = [serviceSpec('api'), serviceSpec('db', { constraints: [constraint] })]
    const plan = planRequests(createSwarm(loads), ({ call }) =>
      specs.map(spec => call('POST', '/services/create', inShop(spec))),
    )
    assert.partialDeepStrictEqual(listSlots(plan)[0], { task: 'api.1' })
    assert.deepEqual(listSlots(plan)[0].to, nodes)
  })
}

test('a task may get another node if the update of another service is faster than its earlier tasks suggest', () => {
  const swarm = createSwarm([0, 4, 9], { db: { startMs: [9_000, 9_000] } })
  swarm.create(inShop(serviceSpec('db', { image: 'db', replicas: 4, constraints: ['node.hostname==node3'] })))
  swarm.pass(60_000)
  const plan = planRequests(swarm, ({ call, changeService }) => {
    changeService('db', withTaskSettings({ Placement: { Constraints: ['node.hostname==node1'] } }))
    call('POST', '/services/create', inShop(serviceSpec('api')))
  })
  assert.deepEqual(listSlots(plan)[0].to, ['node1', 'node2'])
})

test('a task may get a node on which another service makes room at the same time', () => {
  const swarm = createSwarm([0, 9], { db: { stopMs: [9_000, 9_000], startMs: [9_000, 9_000] } })
  swarm.create(
    inShop(serviceSpec('db', { image: 'db', replicas: 4, memoryBytes: 2e9, constraints: ['node.hostname==node1'] })),
  )
  swarm.pass(60_000)
  const plan = planRequests(swarm, ({ call, changeService }) => {
    changeService('db', withTaskSettings({ Resources: {} }))
    call('POST', '/services/create', inShop(serviceSpec('api', { memoryBytes: 7e9 })))
  })
  assert.deepEqual(listSlots(plan)[0].to, ['node1', 'node2'])
})
