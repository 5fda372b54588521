import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { MINUTE_MS } from '../../../../source/basics/time-units.ts'
import { visibleRecoveryCard } from '../../../../source/dashboard/features/recovery/recovery.ts'
import { needsUser } from '../../../../source/dashboard/screens/maintenance/maintenance-text.ts'
import { formatMaintenanceFile } from '../../../../source/operations/maintenance/maintenance-file.ts'
import { parseMaintenanceFile } from '../../../../source/operations/maintenance/parse-maintenance-file.ts'
import { AppOnSwarm } from '../../../helpers/dashboard/app-on-swarm.ts'
import { frameOf } from '../../../helpers/rendering/frame.tsx'
import { serviceSpec, simulatedSwarm } from '../../../helpers/simulated-swarm.ts'
import { REACHED } from '../../../operations/maintenance/maintenance-builders.ts'

const NO_LEADER = { kind: 'no-leader', managers: [] }

const withTemplate = (spec, fields) => ({ ...spec, TaskTemplate: { ...spec.TaskTemplate, ...fields } })
const tiedSpec = (name, node) =>
  withTemplate(serviceSpec(name, { replicas: 1 }), { Placement: { Constraints: [`node.hostname==${node}`] } })

/** A proxy runs on node1. A reboot keeps a machine off for 40 s. `local`: the node on which swarmtop runs. */
function createWorld({ managers, workers, local = '', images = {} }) {
  const swarm = simulatedSwarm({ managers, workers, images })
  swarm.create(tiedSpec('proxy', 'node1'))
  swarm.create(serviceSpec('web', { replicas: 3 }))
  swarm.pass(30_000)
  const world = { swarm, files: new Map(), runs: [], reboots: [], startAt: new Map(), sessions: [], open, reboot }

  function reboot(name) {
    world.reboots.push(name)
    swarm.strike(name, 'stop')
    world.startAt.set(name, swarm.simulator.world.now + 40_000)
  }

  function readMachine(name) {
    if (name === local) return { kind: 'local' }
    if (world.startAt.has(name))
      return { kind: 'unusable', advice: { text: 'off', command: '' }, needsManualRetry: false }
    const bootId = String(world.reboots.includes(name))
    return { ...REACHED, isRoot: true, sudo: 'untested', bootId }
  }

  function open(options = {}) {
    for (const stored of world.files.values())
      stored.maintenance = parseMaintenanceFile(
        formatMaintenanceFile(stored.maintenance, { pid: 1, host: 'a' }),
      ).maintenance
    const session = new AppOnSwarm(swarm, { files: world.files, machines: ['node1'], ...options })
    session.onOtherEffect = ({ kind, requestId, target, command }) => {
      const { id: nodeId, name } = target?.node ?? {}
      const reply = event => session.app.happen({ ...event, requestId })
      if (kind === 'plan-maintenance') reply({ kind: 'maintenance-planned', result: 'no copy' })
      if (kind === 'read-machine') reply({ kind: 'machine-read', nodeId, status: readMachine(name) })
      if (kind !== 'run-on-machine') return
      if (command.stage === 'reboot') reboot(name)
      else world.runs.push(name)
      reply({ kind: 'machine-output', lines: [], attempt: { kind: 'exited', exitCode: 0 } })
    }
    world.sessions.push(session)
    return session
  }
  return world
}

const screenOf = ({ app }) => frameOf(app.state)
const questionOf = ({ app }) => app.state.swarm.operations.question?.question
const propose = (session, line) => session.type(`:maintenance ${line}`).press('enter')
const typeName = session => session.pass(1).type(questionOf(session).confirmation.name).press('enter')
const untilStep = (session, step) => session.passUntil(step, () => session.steps().includes(step))
const untilUser = session => session.passUntil('the user is needed', () => needsUser(session.app.state))
const readStages = ({ nodes }) => nodes.map(({ step, work }) => `${step} ${work?.stage}`).join()

/** Acts as a user who confirms once and reboots each node at its turn. `isKilled`: after each step and in each reboot. */
function maintainAll(world, line, isKilled) {
  let session = propose(world.open(), line).press('enter')
  typeName(session)
  for (let second = 0; session.phase !== 'over'; second++) {
    assert.ok(second < 900, session.steps().join())
    const stages = [...world.files.values()].map(({ maintenance }) => readStages(maintenance)).join()
    session.dieAt = done => isKilled && 'written' in done && readStages(done.written) !== stages
    for (const [name, at] of world.startAt) {
      const leftMs = at - world.swarm.simulator.world.now
      if (isKilled && leftMs === 20_000) session.isDead = true
      if (leftMs > 0) continue
      world.swarm.strike(name, 'start')
      world.startAt.delete(name)
    }
    if (session.isDead) session = world.open()
    assert.match(session.held, /^$|you work on it by hand/)
    assert.equal(questionOf(session), undefined)
    const inHand = session
      .steps()
      .find(step => step.endsWith(' in-hand'))
      ?.split(' ')[0]
    if (session.phase === 'found') session.press('enter')
    else if (inHand !== undefined && !world.reboots.includes(inHand)) world.reboot(inHand)
    else if (needsUser(session.app.state)) session.press('enter')
    session.pass(1)
  }
  return session
}

describe('a maintenance of all nodes reaches its end', () => {
  for (const [title, size, order] of [
    ['one node', { managers: 1, workers: 0 }, ['node1']],
    ['one node with swarmtop', { managers: 1, workers: 0, local: 'node1' }, ['node1']],
    ['one manager and two workers', { managers: 1, workers: 2 }, ['node2', 'node3', 'node1']],
    ['one manager with swarmtop', { managers: 1, workers: 2, local: 'node1' }, ['node2', 'node3', 'node1']],
    ['two managers', { managers: 2, workers: 0 }, ['node2', 'node1']],
  ])
    for (const line of size.local ? ['all --reboot -- up'] : ['all', 'all --reboot -- up'])
      for (const isKilled of [false, true])
        test(`${title}: ${line}${isKilled ? ', killed again and again' : ''}`, () => {
          const world = createWorld(size)
          const session = maintainAll(world, line, isKilled).pass(20)
          assert.match(screenOf(session), new RegExp(`Finished: ${order.length} node`))
          assert.deepEqual(world.reboots, order)
          assert.deepEqual(world.runs, line === 'all' ? [] : order.filter(name => name !== size.local))
          assert.equal(world.sessions.length > 2, isKilled)
          assert.equal(world.sessions.flatMap(({ sent }) => sent).includes('drain node1'), order.length > 1)
          for (const { Spec } of world.swarm.nodes())
            assert.deepEqual([Spec.Availability, Spec.Labels ?? {}], ['active', {}])
          for (const { ServiceStatus } of world.swarm.services())
            assert.equal(ServiceStatus.RunningTasks, ServiceStatus.DesiredTasks)
          assert.equal(world.files.size, 0)
        })
})

describe('the only manager', () => {
  const startTurn = (world, options) => untilUser(typeName(propose(world.open(options), 'node1').press('enter')))

  test('needs its name, and no other answer', () => {
    const session = propose(createWorld({ managers: 1, workers: 2 }).open(), 'node1').press('enter')
    assert.match(
      screenOf(session),
      /node1 is the only manager. While it is off, tasks on other nodes keep.*proxy stays down/s,
    )
    assert.doesNotMatch(screenOf(session), /--host/)
    assert.deepEqual([session.press('enter', 'y', 'enter', 'W', 'esc').pass(3).phase, session.sent], ['proposed', []])
  })

  test('is handed over only after its tasks run elsewhere', () => {
    const world = createWorld({ managers: 1, workers: 2, images: { redis: { startMs: [20_000, 20_000] } } })
    startTurn(world)
    assert.equal(world.swarm.tasks('web').filter(({ Status }) => Status.State === 'running').length, 3)
  })

  test('says how to continue if its reboot ends swarmtop', () => {
    const settings = { source: { kind: 'engine', name: 'node1' } }
    const world = createWorld({ managers: 1, workers: 2 })
    for (const machine of Object.values(world.swarm.simulator.world.machines)) machine.engineLabels = {}
    const session = startTurn(world, { settings })
    assert.match(
      screenOf(session.pass(2)),
      /If the reboot ends swarmtop, start it again.*node1 stays drained until then/,
    )
  })

  test('is not awaited if its engine answers with another problem', () => {
    const world = createWorld({ managers: 1, workers: 2 })
    const session = startTurn(world)
    session.refusal = { kind: 'not-a-swarm', node: 'node1' }
    world.swarm.strike('node1', 'stop')
    assert.doesNotMatch(screenOf(session.pass(30)), /waiting for node1/i)
  })

  test('is confirmed before the start, even after 30 workers', () => {
    const session = propose(createWorld({ managers: 1, workers: 31 }).open(), 'all').press('enter')
    assert.equal(questionOf(session).confirmation.name, 'node1')
  })

  test('is awaited, and is monitored only while it answers', () => {
    const world = createWorld({ managers: 1, workers: 2 })
    const session = startTurn(world)
    world.swarm.strike('node1', 'stop')
    assert.match(screenOf(session.pass(30)), /○ waiting .*waiting for node1, which is in maintenance.*Offline for/s)
    assert.match(session.press('enter').pass(30).press('W').app.notice, /not back yet/)
    world.swarm.strike('node1', 'start')
    session.passUntil('it answers', () => session.app.state.swarm.polling.link.kind === 'live')
    assert.deepEqual(session.pass(10).steps(), ['node1 returning'])
  })
})

describe('while one of two managers is off', () => {
  function switchOff(name, line = 'node2') {
    const world = createWorld({ managers: 2, workers: 1 })
    const session = untilUser(typeName(propose(world.open(), line).press('enter')))
    const watcher = world.open({ files: new Map() })
    for (const one of [session, watcher]) one.refusal = name === 'node2' ? NO_LEADER : one.refusal
    world.swarm.strike(name, 'stop')
    return [session.pass(120), watcher]
  }

  test('the recovery card opens only after the time limit of a reboot', () => {
    const [session, watcher] = switchOff('node2')
    for (const one of [session, watcher.pass(120)]) {
      assert.match(screenOf(one), /waiting for node2, which is in maintenance/)
      assert.equal(visibleRecoveryCard(one.app.state), null)
    }
    session.app.now += 15 * MINUTE_MS
    assert.equal(visibleRecoveryCard(session.pass(120).app.state)?.kind, 'lost')
    assert.doesNotMatch(screenOf(session), /waiting for node2/)
  })

  test('the user can open the recovery card', () => {
    const [session] = switchOff('node2')
    assert.equal(visibleRecoveryCard(session.type(':recovery').press('enter').app.state)?.kind, 'lost')
  })

  test('the other one is not blamed if it answers alone', () => {
    const world = createWorld({ managers: 2, workers: 1 })
    const session = untilUser(typeName(propose(world.open(), 'node1').press('enter')))
    session.refusal = NO_LEADER
    world.swarm.strike('node2', 'kill')
    assert.equal(visibleRecoveryCard(session.pass(130).app.state)?.kind, 'lost')
  })

  test('nobody else can start with the other one', () => {
    const world = createWorld({ managers: 2, workers: 1 })
    untilUser(typeName(propose(world.open(), 'node2').press('enter')))
    const other = propose(world.open({ files: new Map(), session: 'two' }), 'node1').press('enter')
    assert.match(
      untilUser(other.pass(1).press('y')).held,
      /^node2 is in maintenance by ops@one .* so the quorum needs node1/,
    )
    assert.deepEqual(other.sent, [])
  })

  test('the failure of the other one is not called a maintenance', () => {
    assert.doesNotMatch(screenOf(switchOff('node1')[0]), /waiting for node/i)
  })
})

describe('after the start', () => {
  test('a new risk holds, and W accepts it for the later nodes too', () => {
    const world = createWorld({ managers: 1, workers: 3 })
    world.swarm.create(tiedSpec('known', 'node3'))
    const session = propose(world.open().pass(5), 'workers -- up').press('enter', 'y')
    untilUser(session)
    world.swarm.create(tiedSpec('late', 'node3'))
    assert.equal(untilUser(session.pass(5).press('enter')).held, 'late stays down: only this node can run it')
    untilStep(session.press('W'), 'node3 working')
    const { acceptedRisks } = session.app.state.swarm.maintenance.run.maintenance
    assert.deepEqual(
      acceptedRisks.map(({ subjects }) => subjects[0].name),
      ['known', 'late'],
    )
  })

  test('a risk that has grown holds', () => {
    const world = createWorld({ managers: 1, workers: 2 })
    world.swarm.create(tiedSpec('known', 'node3'))
    const session = untilUser(propose(world.open().pass(5), 'workers -- up').press('enter', 'y'))
    world.swarm.changeService('known', spec => ({ ...spec, Mode: { Replicated: { Replicas: 2 } } }))
    assert.match(untilUser(session.pass(5).press('enter')).held, /^known stays down/)
  })

  test('more tasks that leave their data hold', () => {
    const world = createWorld({ managers: 1, workers: 2 })
    const spec = serviceSpec('db', { replicas: 3 })
    const Mounts = [{ Type: 'volume', Source: 'data', Target: '/data' }]
    world.swarm.create(withTemplate(spec, { ContainerSpec: { ...spec.TaskTemplate.ContainerSpec, Mounts } }))
    const session = untilUser(propose(world.open().pass(5), 'workers -- up').press('enter', 'y'))
    world.swarm.changeService('db', now => ({ ...now, Mode: { Replicated: { Replicas: 6 } } }))
    assert.match(untilUser(session.pass(10).press('enter')).held, /tasks of db .* the data stays on node3/)
  })

  test('a manager that becomes one of two needs its name', () => {
    const world = createWorld({ managers: 3, workers: 1 })
    const session = untilUser(propose(world.open(), 'node4 node2 -- up').press('enter'))
    world.swarm.changeNode('node3', { Role: 'worker' })
    assert.match(untilUser(session.pass(10).press('enter')).held, /^node2 is one of two managers/)
    assert.ok(!session.press('W').pass(3).sent.includes('drain node2'))
    untilStep(typeName(session), 'node2 working')
  })

  test('the typed name does not cover a swarm of three managers without a spare one', () => {
    const world = createWorld({ managers: 2, workers: 2 })
    const session = untilUser(typeName(propose(world.open(), 'node3 node2 -- up').press('enter')))
    world.swarm.changeNode('node4', { Role: 'manager' })
    session.pass(10)
    world.swarm.strike('node4', 'kill')
    assert.match(untilUser(session.pass(30).press('enter')).held, /^Without node2 you lose the quorum/)
    assert.match(session.press('W').app.notice, /No check can be skipped/)
  })
})

const HEALTH = { disk: null, images: null, clock: null }

test('published ports and containers outside the swarm are notes, and hold nothing', () => {
  const world = createWorld({ managers: 1, workers: 2 })
  world.swarm.create({
    ...serviceSpec('shop', { replicas: 1 }),
    EndpointSpec: { Ports: [{ TargetPort: 80, PublishedPort: 8080 }] },
  })
  world.swarm.pass(10_000)
  const session = world.open()
  session.health = { node2: { ...HEALTH, otherContainers: ['books-postgres-1'] } }
  const notes = /published ports don't answer: 8080.*stops containers outside the swarm: books-postgres-1/s
  assert.match(screenOf(propose(session, 'node2').pass(2)), notes)
  assert.match(screenOf(untilStep(session.press('enter'), 'node2 in-hand')), notes)
})

describe('a manager without the address that it advertises', () => {
  for (const [managers, addresses, isWarned] of [
    [1, ['127.0.0.1', '10.0.1.77'], true],
    [1, ['127.0.0.1', '10.0.1.1'], false],
    [1, undefined, false],
    [3, ['10.0.1.77'], false],
  ])
    for (const line of [':join manager', ':promote node4'])
      test(`${line} with ${managers} and ${addresses}: ${isWarned ? 'a warning' : 'no warning'}`, () => {
        const session = createWorld({ managers, workers: 3 }).open()
        session.health = { node1: { ...HEALTH, addresses } }
        assert.equal(
          /node1 advertises 10.0.1.1, but/.test(screenOf(session.type(line).press('enter').pass(3))),
          isWarned,
        )
      })

  test('is named on the recovery card', () => {
    const world = createWorld({ managers: 2, workers: 0 })
    const session = world.open().pass(2)
    session.refusal = NO_LEADER
    world.swarm.strike('node2', 'kill')
    session.health = { node1: { ...HEALTH, addresses: ['10.0.1.77'] } }
    assert.match(screenOf(session.pass(125)), /No quorum.*node1 advertises 10.0.1.1, but/s)
  })
})

test('a refusal is in sight at once, and W is not offered before it', () => {
  const world = createWorld({ managers: 3, workers: 1 })
  world.swarm.strike('node3', 'kill')
  const session = propose(world.open().pass(40), 'node4 node1')
  assert.match(screenOf(session), /› node4.*quorum, no room.*Refused: Without node1 you lose the quorum/s)
  session.press('x', 'enter', 'y')
  assert.match(
    screenOf(untilUser(session)),
    /On hold: Without node1 you lose the quorum[^\n]*\n.*Enter retry {2}x skip/,
  )
  assert.doesNotMatch(screenOf(session), /\bW /)
})
