import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { maintenanceLines } from '../../../../source/dashboard/screens/maintenance/maintenance-text.ts'
import { EPOCH_MS, serviceSpec, simulatedSwarm } from '../../../helpers/simulated-swarm.ts'
import { changeMachine, createWorld, propose, screenOf, skipMinutes, untilStep, untilUser } from './work-world.ts'

/** `good Finished: 1 node`, without the keys. */
const readResult = ({ app }) =>
  maintenanceLines(app.state).flatMap(({ weight, text, hints }) => (text === '' || hints ? [] : `${weight} ${text}`))

/** Confirms whatever the maintenance asks, until its result is on the screen. */
function finish(session) {
  for (let second = 0; session.phase !== 'over'; second++) {
    assert.ok(second < 600, session.steps().join())
    session.press(session.app.state.swarm.operations.question === null ? 'enter' : 'y').pass(1)
    if (session.phase === 'going' && session.held !== '') session.press('W')
    if (session.phase === 'going') untilUser(session)
  }
  return session.pass(1)
}

describe('the host port of a service with one task', () => {
  const PORT = { EndpointSpec: { Ports: [{ TargetPort: 80, PublishedPort: 8080, PublishMode: 'host' }] } }

  /** The proxy may run on the workers node2 and node3. */
  function createProxyWorld(constraints = ['node.role==worker']) {
    const swarm = simulatedSwarm({ epochMs: EPOCH_MS, managers: 1, workers: 2 })
    swarm.create({ ...serviceSpec('proxy', { constraints }), ...PORT })
    swarm.pass(30_000)
    const home = swarm.nodes().find(({ ID }) => ID === swarm.tasks('proxy')[0].NodeID).Description.Hostname
    return { world: createWorld({ swarm }), home, other: home === 'node2' ? 'node3' : 'node2' }
  }
  const open = world => world.open({ machines: ['node1'] })

  for (const work of ['', ' --reboot -- up'])
    test(`is named if it is on another node after :maintenance NODE${work}`, () => {
      const { world, home, other } = createProxyWorld()
      const session = finish(propose(open(world), home + work))
      assert.deepEqual(readResult(session), [
        'plain Finished: 1 node',
        `danger port 8080 of proxy is now on ${other}: it was on ${home}`,
      ])
      assert.match(screenOf(session), /Active +0 +port moved/)
    })

  test('is named by a session that continues the maintenance', () => {
    const { world, home, other } = createProxyWorld()
    untilStep(propose(open(world), home).press('enter').pass(1).press('y'), `${home} in-hand`)
    assert.match(readResult(finish(open(world))).join(), new RegExp(`proxy is now on ${other}`))
  })

  test('is named before the second node, and not at the end if that drain has brought it back', () => {
    const { world, home, other } = createProxyWorld()
    const session = untilUser(propose(open(world), `${home} ${other} -- up`).press('enter').pass(1).press('y'))
    assert.match(screenOf(session), new RegExp(`${home} is finished. Go on.*proxy is now on ${other}`, 's'))
    assert.deepEqual(readResult(finish(session)), ['good Finished: 2 nodes'])
  })

  test('is not named if the service is tied to its node', () => {
    const { world } = createProxyWorld(['node.hostname==node2'])
    assert.deepEqual(readResult(finish(propose(open(world), 'node2 -- up'))), ['good Finished: 1 node'])
  })
})

describe('containers outside the swarm', () => {
  const withContainers = otherContainers => ({ node4: { disk: null, images: null, clock: null, otherContainers } })
  const MISSING = ['plain Finished: 1 node', 'danger Containers outside the swarm have not returned on node4: tunnel']
  const UNKNOWN = [
    'plain Finished: 1 node',
    "warning Can't check whether containers outside the swarm have returned on node4: backup, tunnel",
  ]

  function drain(world) {
    const session = world.open()
    session.health = withContainers(['backup', 'tunnel'])
    return untilStep(propose(session, 'node4 --reboot').pass(1).press('enter'), 'node4 returning')
  }

  for (const [title, health, result] of [
    ['are named if they have not returned', withContainers(['backup', 'new']), MISSING],
    ['are not named if they have returned', withContainers(['tunnel', 'backup']), ['good Finished: 1 node']],
    ['are unchecked if the engine of the node does not answer', {}, UNKNOWN],
    ['are unchecked if the engine does not list them', withContainers(undefined), UNKNOWN],
  ])
    for (const isResumed of [false, true])
      test(`${title}${isResumed ? ', in a session that continues the maintenance' : ''}`, () => {
        const world = createWorld()
        const first = drain(world)
        const session = Object.assign(isResumed ? world.open() : first, { health })
        assert.deepEqual(readResult(finish(session)), result)
      })

  test('leave the result when they run again, and their node is then no longer read', () => {
    const session = finish(Object.assign(drain(createWorld()), { health: withContainers([]) }))
    assert.match(screenOf(session), /Active +\d +containers down/)
    session.health = withContainers(['backup', 'tunnel'])
    assert.deepEqual(readResult(skipMinutes(session, 2)), ['good Finished: 1 node'])
    assert.deepEqual(session.app.state.swarm.nodeRequests.needs.health, [])
  })

  test('are unchecked if their node is down', () => {
    const world = createWorld()
    const session = drain(world)
    changeMachine(world, 'node4', 'kill')
    assert.equal(readResult(session.pass(30).press('x').pass(5))[1], UNKNOWN[1])
  })
})

for (const work of ['', ' -- up'])
  test(`an uneven start-first service is named after :maintenance NODE${work}, and the user can choose it`, () => {
    const swarm = simulatedSwarm({ epochMs: EPOCH_MS, managers: 1, workers: 2 })
    swarm.create(
      serviceSpec('web', { image: 'nginx:1.27', replicas: 3, update: { Parallelism: 1, Order: 'start-first' } }),
    )
    swarm.pass(30_000)
    const session = finish(propose(createWorld({ swarm }).open({ machines: ['node1'] }), `node3${work}`))
    assert.match(screenOf(session), /Unbalanced, but a force update may not help: web.*B rebalance/s)
    assert.match(screenOf(session.press('B')), /Nothing chosen/)
    assert.match(screenOf(session.press('space')), /Force update web \(3 tasks\)/)
    assert.doesNotMatch(screenOf(session), /Unbalanced, but/)
  })

test('a container whose task has ended is a leftover, and need not return', () => {
  const world = createWorld()
  world.swarm.create(serviceSpec('shop', { constraints: ['node.hostname==node4'] }))
  world.swarm.pass(10_000)
  const [{ ID, Status }] = world.swarm.tasks('shop')
  world.swarm.simulator.inject({ kind: 'kill-container', taskId: ID, exitCode: 1 })
  world.swarm.pass(10_000)
  const session = world.open()
  session.health = {
    node4: { disk: null, images: null, clock: null, otherContainers: [], leftoverTaskIds: [ID, 'deleted'] },
  }
  const leftover = `a leftover container of the ended task shop.1: ${Status.ContainerStatus.ContainerID.slice(0, 12)}`
  const read = () => screenOf(session).replaceAll(/[│\s]+/g, ' ')
  session.app.type(':node node4').press('enter')
  assert.deepEqual(session.app.nodeReads.find(({ kind }) => kind === 'read-health').endedTaskIds, [ID])
  session.pass(2)
  assert.ok(read().includes(`Runs ${leftover}`), read())
  propose(session, 'node4').pass(2)
  assert.ok(read().includes(`A restart of node4 stops ${leftover}`), read())
  untilStep(session.press('enter').pass(1).press('y'), 'node4 in-hand')
  assert.equal(session.app.state.swarm.maintenance.run.maintenance.nodes[0].containers, undefined)
})
