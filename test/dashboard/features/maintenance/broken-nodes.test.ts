import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as fc from 'fast-check'
import { needsUser } from '../../../../source/dashboard/screens/maintenance/maintenance-text.ts'
import { HAS_USUAL_CASES, seeded } from '../../../helpers/properties.ts'
import { serviceSpec, setHistoryLimit, simulatedSwarm } from '../../../helpers/simulated-swarm.ts'
import { createWorld, exited, propose, screenOf, untilStep, untilUser } from './work-world.ts'

const IPAM = { Config: [{ Subnet: '10.44.0.0/24' }] }

/** node1 is the manager. All services run on workers, in the network `back`. */
function createBreakableWorld({ workers = 3, replicas = [3], seed = 1, historyLimit = 5, results = {} } = {}) {
  const swarm = simulatedSwarm({ managers: 1, workers, seed })
  setHistoryLimit(swarm, historyLimit)
  swarm.call('POST', '/networks/create', { Name: 'back', Driver: 'overlay', IPAM })
  for (const [index, count] of replicas.entries()) createService(swarm, `web${index || ''}`, count)
  swarm.pass(30_000)
  const world = createWorld({ swarm, results })
  return {
    ...world,
    end: attempt => world.end(attempt),
    open: options => world.open({ machines: ['node1'], ...options }),
  }
}

/** A local network takes the subnet of `back`, so the node rejects all tasks. It works only while the node is empty. */
const breakNode = ({ swarm }, name) =>
  swarm.call('POST', '/networks/create', { Name: 'local', IPAM }, name).status === 201

/** Does nothing if the service exists. */
function createService(swarm, name, replicas) {
  const spec = serviceSpec(name, { replicas, constraints: ['node.role==worker'] })
  swarm.call('POST', '/services/create', {
    ...spec,
    TaskTemplate: { ...spec.TaskTemplate, Networks: [{ Target: 'back' }] },
  })
}

const MAINTENANCES = fc.record({
  workers: fc.integer({ min: 2, max: 4 }),
  replicas: fc.array(fc.oneof(fc.integer({ min: 1, max: 5 }), fc.constant('global')), { minLength: 1, maxLength: 2 }),
  seed: fc.nat(1000),
  historyLimit: fc.constantFrom(0, 1, 5),
  line: fc.constantFrom('--reboot -- up', '--reboot', '--if due -- up'),
  isGraceful: fc.boolean(),
  broken: fc.subarray(['node2', 'node3', 'node4'], { minLength: 1 }),
  // A new service reaches a finished node at a time at which no drain would.
  newServiceAt: fc.constantFrom('node3 working', 'node3 returning', 'node4 checks', 'never'),
})

test('after the first rejection in a reading, no node is drained, rebooted or sent a command without the user', async () => {
  const stepsAtRejection = new Set()
  const property = fc.property(MAINTENANCES, ({ line, isGraceful, broken, newServiceAt, ...options }) => {
    const world = createBreakableWorld(options)
    const session = world.open()
    const listActions = () => [...session.sent.filter(sent => !sent.startsWith('activate')), ...world.runs]
    let actionsAtRejection = null
    session.adapt = reading => {
      if (actionsAtRejection === null && reading.tasks.some(({ Status }) => Status.State === 'rejected')) {
        actionsAtRejection = listActions()
        for (const step of session.steps()) stepsAtRejection.add(step.split(' ')[1])
      }
      return reading
    }
    propose(session, `all ${line}`).press(...(isGraceful ? ['g'] : []), 'enter')
    // The manager is last, and its name accepts the loss of the quorum.
    session.press(...'node1', 'enter')
    assert.equal(session.phase, 'going')
    for (let second = 0; second < 600 && session.phase === 'going'; second++) {
      for (const name of broken) if (session.steps().includes(`${name} returning`)) breakNode(world, name)
      if (session.steps().includes(newServiceAt)) createService(world.swarm, 'web-new', 4)
      if (needsUser(session.app.state)) {
        if (actionsAtRejection !== null) break
        session.press(session.held === '' ? 'enter' : 'W')
      }
      session.pass(1)
    }
    if (actionsAtRejection === null) return
    session.pass(20)
    assert.deepEqual(listActions(), actionsAtRejection)
    assert.match(session.held || screenOf(session), /node\d:? has rejected tasks of web.*overlaps/s)
  })
  await fc.assert(property, seeded(30))
  const steps = ['moving', 'draining', 'returning', 'activating']
  if (HAS_USUAL_CASES)
    assert.deepEqual(
      steps.filter(step => !stepsAtRejection.has(step)),
      [],
    )
})

/** node2 is finished and broken, and the drain of node3 has shown that. */
function holdForRejection(line = 'workers --reboot -- up') {
  const world = createBreakableWorld()
  const session = untilStep(propose(world.open(), line).press('enter'), 'node2 returning')
  assert.ok(breakNode(world, 'node2'))
  untilUser(untilUser(session).press('enter'))
  assert.match(session.held, /^node2 has rejected tasks of web: .*overlaps/)
  return { world, session }
}

test('the hold returns after Enter and after a restart, and W accepts only that node', () => {
  const { world, session } = holdForRejection()
  assert.match(screenOf(session), /node2 .* rejects tasks.*Enter check again {2}W continue anyway/s)
  assert.match(session.press('enter').pass(2).held, /^node2 has rejected/)
  const next = untilUser(world.open({ session: 'two' }).press('enter'))
  assert.match(next.held, /^node2 has rejected/)
  assert.deepEqual(world.runs, ['node2 command', 'node2 reboot'])
  untilStep(next.press('W'), 'node3 returning')
  breakNode(world, 'node3')
  assert.match(untilUser(next).held, /^node3 has rejected tasks of web/)
  assert.doesNotMatch(world.runs.join(), /node4/)
  assert.match(screenOf(untilUser(next.press('A', 'A'))), /node2, node3: has rejected tasks of web/)
})

test('a rejection that Swarm deletes during the next command still prevents the reboot', () => {
  const world = createBreakableWorld({ replicas: [1], workers: 4, results: { 'node3 command': null } })
  const session = untilStep(propose(world.open(), 'workers --reboot -- up').press('enter'), 'node2 returning')
  breakNode(world, 'node2')
  untilUser(session)
    .press('enter')
    .passUntil('the command', () => world.runs.includes('node3 command'))
  world.swarm.changeService('web', spec => ({ ...spec, Mode: { Replicated: { Replicas: 4 } } }))
  session.pass(10)
  world.swarm.call('DELETE', '/services/web')
  assert.equal(session.pass(5).held, '')
  world.end(exited(0))
  assert.match(untilUser(session).held, /^node2 has rejected tasks of web/)
})

test('a maintenance by hand holds too', () => {
  const world = createBreakableWorld()
  const session = untilStep(propose(world.open(), 'workers').press('enter'), 'node2 in-hand')
  breakNode(world, 'node2')
  untilUser(session.press('enter'))
  if (session.steps().includes('node2 spreading')) untilUser(session.press('enter'))
  assert.match(session.held, /^node2 has rejected tasks of web/)
  assert.ok(!session.steps().includes('node3 in-hand'))
})

test('the checks name an earlier rejection as a drain does, and only a newer one holds', () => {
  const world = createBreakableWorld({ replicas: [1] })
  const running = world.swarm.tasks().find(({ DesiredState }) => DesiredState === 'running').NodeID
  const [busy, broken] = world.swarm
    .nodes()
    .filter(({ Spec }) => Spec.Role === 'worker')
    .toSorted((one, other) => Number(other.ID === running) - Number(one.ID === running))
    .map(({ Description }) => Description.Hostname)
  breakNode(world, broken)
  world.swarm.changeService('web', spec => ({ ...spec, Mode: { Replicated: { Replicas: 3 } } }))
  // For five minutes, the scheduler avoids a node after its failures.
  world.swarm.pass(600_000)
  const warning = new RegExp(`${broken} rejected this version: new tasks of web may fail there`)
  assert.match(screenOf(world.open().type(`:drain ${busy}`).press('enter')), warning)
  const session = propose(world.open(), `${broken} ${busy} -- up`)
  assert.match(screenOf(session.press('enter')), warning)
  assert.equal(untilUser(session.press('y')).held, '')
  assert.match(untilUser(session.press('enter')).held, new RegExp(`^${broken} has rejected tasks of web`))
})

test('a service that every node rejected before holds nothing', () => {
  const swarm = simulatedSwarm({ images: { 'typo:1': { isMissing: true } } })
  swarm.create(serviceSpec('typo', { image: 'typo:1', replicas: 2 }))
  swarm.pass(20_000)
  assert.ok(swarm.tasks().some(({ Status }) => Status.State === 'rejected'))
  const session = createWorld({ swarm }).start('workers -- up').press('y')
  while (untilUser(session).phase === 'going') {
    assert.doesNotMatch(session.held, /has rejected/)
    session.press(session.held === '' ? 'enter' : 'W')
  }
})
