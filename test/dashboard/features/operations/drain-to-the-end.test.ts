import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { describeEntry } from '../../../../source/dashboard/state/journal-text.ts'
import { DEFAULT_BEHAVIOUR } from '../../../../source/simulator/state/images.ts'
import { driveSwarm, serviceSpec } from '../../../helpers/simulated-swarm.ts'
import { startDashboard } from '../../../helpers/start-dashboard.ts'

const results = (dashboard, kind) =>
  dashboard.state().swarm.journal.filter(entry => entry.kind === kind && entry.result.kind !== 'asked')

/** Confirms the open question, and returns its result. */
async function runToEnd(dashboard, kind, afterYes = () => {}) {
  const known = results(dashboard, kind).length
  await dashboard.pass(2000)
  await dashboard.dispatch({ kind: 'key-pressed', key: 'y' })
  afterYes()
  for (let second = 0; results(dashboard, kind).length === known; second++) {
    assert.ok(second < 300, `No end:\n${dashboard.screen()}`)
    await dashboard.pass(1000)
  }
  return results(dashboard, kind).at(-1)
}

/** The engine's own answers. They share no code with the rule. */
function askEngine(dashboard, node) {
  const { machines } = dashboard.simulator.world
  const manager = Object.values(machines).find(({ membership }) => membership?.manager)
  const get = path => driveSwarm(dashboard.simulator, manager.name).call('GET', path).value
  const nodeId = get('/nodes').find(({ Description }) => Description.Hostname === node).ID
  const services = new Map(get('/services').map(({ ID, Spec }) => [ID, Spec]))
  const tasks = get('/tasks').map(({ ServiceID, NodeID, Slot, DesiredState, Status }) => ({
    service: services.get(ServiceID).Name,
    isReplica: 'Replicated' in services.get(ServiceID).Mode,
    isJob: Object.keys(services.get(ServiceID).Mode)[0].endsWith('Job'),
    slot: `${services.get(ServiceID).Name}.${Slot}`,
    isOnNode: NodeID === nodeId,
    isRunning: Status.State === 'running',
    isPending: Status.State === 'pending' && Boolean(Status.Err) && DesiredState !== 'shutdown',
  }))
  return { tasks, running: tasks.filter(({ isRunning }) => isRunning) }
}

const listNames = tasks => [...new Set(tasks.map(({ service }) => service))].toSorted()

for (const scenario of ['quiet-day', 'home-lab', 'real-stacks']) {
  test(`the drain of each node of ${scenario} ends, and its result agrees with the swarm`, async suite => {
    const names = Object.keys((await startDashboard(suite, scenario)).simulator.world.machines)
    for (const node of names) {
      await suite.test(node, async t => {
        const dashboard = await startDashboard(t, scenario)
        // In its first seconds, this scenario crashes a task, which may be a moved one.
        if (scenario === 'quiet-day') await dashboard.pass(15_000)
        const slots = askEngine(dashboard, node)
          .running.filter(({ isOnNode, isReplica }) => isOnNode && isReplica)
          .map(({ slot }) => slot)
        await dashboard.enter(`:drain ${node}`)
        const entry = await runToEnd(dashboard, 'operation')
        const { kind, detail } = entry.result
        const { tasks, running } = askEngine(dashboard, node)
        assert.equal(kind, 'converged', JSON.stringify(detail))
        assert.deepEqual(listNames(running.filter(({ isOnNode, isJob }) => isOnNode && !isJob)), [])

        const unplaced = listNames(tasks.filter(({ slot, isPending }) => isPending && slots.includes(slot)))
        const isDown = name => !running.some(({ service }) => service === name)
        const { down = [], short = [], failing = [] } = detail
        assert.deepEqual(down.toSorted(), unplaced.filter(isDown))
        assert.deepEqual(
          short.toSorted(),
          unplaced.filter(name => !isDown(name)),
        )
        assert.equal(describeEntry(entry).weight === 'good', unplaced.length + failing.length === 0)

        // No task that was given up finds a node later.
        await dashboard.pass(30_000)
        const later = askEngine(dashboard, node).tasks
        assert.deepEqual(listNames(later.filter(({ slot, isPending }) => isPending && slots.includes(slot))), unplaced)
      })
    }
  })
}

for (const limit of [1, 2, 5]) {
  test(`a drain whose moved task keeps failing ends with a history limit of ${limit}`, async t => {
    const dashboard = await startDashboard(t, 'maintenance')
    const swarm = driveSwarm(dashboard.simulator, 'node1')
    const { Version, Spec } = swarm.call('GET', '/swarm').value
    const Orchestration = { TaskHistoryRetentionLimit: limit }
    swarm.call('POST', `/swarm/update?version=${Version.Index}`, { ...Spec, Orchestration })
    swarm.create(serviceSpec('api', { image: 'api:1', replicas: 5 }))
    await dashboard.pass(20_000)
    dashboard.simulator.world.images['api:1'] = { ...DEFAULT_BEHAVIOUR, startError: 'no such file' }
    await dashboard.enter(':drain node4')
    assert.match(describeEntry(await runToEnd(dashboard, 'operation')).text, /node4 is empty; api keeps failing/)
  })
}

describe('a sequence of drains', () => {
  async function drainWorkers(dashboard) {
    await dashboard.press('2 down down down space end space d')
    return runToEnd(dashboard, 'sequence')
  }

  test('goes on after a pinned database, and names it', async t => {
    const dashboard = await startDashboard(t, 'quiet-day')
    const entry = await drainWorkers(dashboard)
    assert.match(describeEntry(entry).text, /done in .*; orders-db stays down/)
    assert.equal(describeEntry(entry).weight, 'warning')
  })

  test('stops before it takes the working tasks of a service whose moved tasks fail', async t => {
    const dashboard = await startDashboard(t, 'maintenance')
    const swarm = driveSwarm(dashboard.simulator, 'node1')
    const spec = serviceSpec('api', { image: 'api:1', replicas: 5 })
    swarm.create(spec)
    await dashboard.pass(20_000)
    // From now on, every new container crashes.
    dashboard.simulator.world.images['api:1'] = { ...DEFAULT_BEHAVIOUR, startError: 'no such file' }
    const entry = await drainWorkers(dashboard)
    assert.match(describeEntry(entry).text, /stopped after 1 of 2: node5 has working tasks of api; api keeps failing/)
  })

  async function startWithLateCrash(t, { afterMs, update, isOld = false, code = 1 }) {
    const dashboard = await startDashboard(t, 'maintenance')
    const { images } = dashboard.simulator.world
    const crashing = { ...DEFAULT_BEHAVIOUR, exit: { chance: 1, afterMs: [afterMs, afterMs], code } }
    if (isOld) images['api:1'] = crashing
    driveSwarm(dashboard.simulator, 'node1').create(serviceSpec('api', { image: 'api:1', replicas: 5, update }))
    await dashboard.pass(60_000)
    images['api:1'] = crashing
    return dashboard
  }

  for (const [afterMs, update] of [[3000], [25_000, { Monitor: 30e9 }]])
    test(`stops after the first node if a moved task exits after ${afterMs} ms, within its monitor time`, async t => {
      const entry = await drainWorkers(await startWithLateCrash(t, { afterMs, update }))
      assert.match(describeEntry(entry).text, /stopped after 0 of 2: node4 is empty, but api\.\d failed/)
    })

  test('becomes a failure if a moved task exits soon after the end', async t => {
    const dashboard = await startWithLateCrash(t, { afterMs: 70_000 })
    assert.match(describeEntry(await drainWorkers(dashboard)).text, /done in/)
    await dashboard.pass(70_000)
    assert.match(describeEntry(results(dashboard, 'sequence').at(-1)).text, /failed after its last step: api/)
  })

  test('is not failed by a slot that crashed before', async t => {
    const dashboard = await startWithLateCrash(t, { afterMs: 12_000, update: { Monitor: 30e9 }, isOld: true })
    assert.match(describeEntry(await drainWorkers(dashboard)).text, /done in/)
  })

  test('ends although a worker recycles itself within its monitor time', async t => {
    const dashboard = await startWithLateCrash(t, { afterMs: 70_000, update: { Monitor: 90e9 }, code: 0 })
    assert.match(describeEntry(await drainWorkers(dashboard)).text, /done in/)
  })

  test('takes the time that its confirmation predicts, with the monitoring', async t => {
    const dashboard = await startWithLateCrash(t, { afterMs: 3_600_000, update: { Monitor: 20e9 } })
    await dashboard.press('2 down down down space end space d')
    await dashboard.press('?')
    const [, seconds] = /Takes about (\d+) s/.exec(dashboard.screen())
    const { afterMs } = (await runToEnd(dashboard, 'sequence')).result
    assert.ok(afterMs > 40_000 && Math.abs(afterMs - seconds * 1000) < 8000, `${afterMs} ms, not ${seconds} s`)
  })

  for (const [isAnnounced, result] of [
    [false, /stopped after 1 of 2: node5 has working tasks of api; api runs with fewer tasks/],
    [true, /done in .*; api stays down/],
  ]) {
    test(`after a task has found no node, ${isAnnounced ? 'goes on as announced' : 'stops'}`, async t => {
      const dashboard = await startDashboard(t, 'maintenance')
      const swarm = driveSwarm(dashboard.simulator, 'node1')
      const setManagers = Availability => {
        for (const { ID, Version, Spec } of swarm.call('GET', '/nodes').value.filter(node => node.ManagerStatus))
          swarm.call('POST', `/nodes/${ID}/update?version=${Version.Index}`, { ...Spec, Availability })
      }
      setManagers('pause')
      swarm.create(serviceSpec('api', { replicas: 2, maxReplicasPerNode: 1 }))
      await dashboard.pass(20_000)
      if (!isAnnounced) setManagers('active')
      await dashboard.pass(3000)
      await dashboard.press('2 down down down space end space d')
      const entry = await runToEnd(dashboard, 'sequence', () => setManagers('pause'))
      assert.match(describeEntry(entry).text, result)
    })
  }
})

test('a graceful drain is done without an undo, although a database stays down', async t => {
  const dashboard = await startDashboard(t, 'quiet-day')
  await dashboard.pass(120_000)
  await dashboard.enter(':drain node4')
  await dashboard.pass(2000)
  await dashboard.press('g')
  const entry = await runToEnd(dashboard, 'sequence')
  assert.match(describeEntry(entry).text, /done in .*; orders-db stays down/)
  await dashboard.pass(10_000)
  assert.deepEqual(results(dashboard, 'sequence'), [entry])
})
