import assert from 'node:assert/strict'
import { Server, Socket } from 'node:net'
import { test } from 'node:test'
import { update } from '../../../../source/dashboard/update.ts'
import { expectFit, expectFrame } from '../../../helpers/rendering/expect-frame.ts'
import { driveSwarm } from '../../../helpers/simulated-swarm.ts'
import { startDashboard } from '../../../helpers/start-dashboard.ts'

/** At this speed, the faults of the scenario itself do not begin. */
async function open(t, command, options = {}, scenario = 'two-zones') {
  const dashboard = await startDashboard(t, scenario, { columns: 80, rows: 24, speed: 0.01, ...options })
  await dashboard.enter(command)
  return dashboard
}

test('the screen fills as cases arrive, the worst first, with the measured memory', async t => {
  const states = []
  const observe = (event, _, after) => event.kind === 'cases-found' && states.push(after)
  const { state } = await open(t, ':what-if', { observe })
  expectFrame('filling.80x24', states[5])
  expectFrame('cases.80x24', state())
  expectFit(state(), { isAscii: true })
  assert.match(state().swarm.whatIf.presumptions.join(), /memory as measured on \d of 7 nodes/)
})

test('many services are counted in the list, and named below it', async t => {
  const { state, press, screen } = await open(t, ':what-if', { columns: 120, rows: 36 }, 'real-stacks')
  expectFrame('real-stacks.120x36', state())
  await press('tab down')
  assert.match(screen(), /› ✗ +nextcloud_redis.*cause +its image keeps.*fix +Mount a volume/s)
  await press('end')
  assert.match(screen(), /assumes +· Images need no time to pull/)
})

test('Enter plays a case on a marked copy, where keys do not reach the swarm, and Esc returns', async t => {
  const opened = [
    t.mock.method(Socket.prototype, 'connect', assert.fail),
    t.mock.method(Server.prototype, 'listen', assert.fail),
  ]
  const observed = []
  const { enter, press, pass, screen, state, simulator, dispatch } = await open(t, ':what-if zone=b', {
    observe: ({ kind }) => observed.push(kind),
  })
  const swarm = driveSwarm(simulator, 'a-manager1')
  const before = [swarm.nodes(), swarm.services()]
  await press('enter')
  observed.length = 0
  await pass(30_000)
  expectFrame('played.80x24', state())
  await enter(':scale web 9')
  await press('y')
  assert.equal(state().swarm.reading.cluster.services.at(-1).desired, 9)
  await enter(':context production')
  assert.match(screen(), /This is a copy/)
  await enter(':plan docker service rm web')
  assert.match(screen(), /can't reach this copy/)
  await press('esc')
  await dispatch({ kind: 'resized', columns: 100, rows: 30 })
  // The history and a recording get the readings of the swarm, and nothing from the copy.
  assert.deepEqual(
    ['reading-received', 'key-pressed', 'fault-injected'].map(kind => observed.includes(kind)),
    [true, false, false],
  )

  await press('esc')
  assert.match(screen(), /What if.*The copy is closed/s)
  assert.equal(state().ui.size.columns, 100)
  assert.deepEqual([swarm.nodes(), swarm.services()], before)
  assert.deepEqual(
    opened.map(({ mock }) => mock.callCount()),
    [0, 0],
  )
})

test('a copy without a quorum stays marked, and can be played again', async t => {
  const { press, pass, screen, state } = await open(t, ':what-if zone=a')
  await press('enter')
  await pass(120_000)
  expectFrame('played-without-quorum.80x24', state())
  await press('esc esc')
  assert.match(screen(), /The copy is closed/)
  await press('enter')
  assert.match(screen(), /3 of 3.*Simulated copy without zone=a/s)
})

for (const event of [{ kind: 'key-pressed', key: 'ctrl+c' }, { kind: 'quit-requested' }]) {
  test(`a read-only user can pause the copy; q leaves it, and ${event.key ?? 'a signal'} ends the program`, async t => {
    const { press, screen, dispatch, hasQuit, state } = await open(t, ':what-if b-worker1', { isReadOnly: true })
    await press('enter')
    await press('\\')
    assert.match(screen(), /paused/)
    await press('q enter')
    assert.deepEqual([hasQuit(), state().settings.playedOutage], [false, 'b-worker1'])
    await dispatch(event)
    assert.deepEqual([hasQuit(), state().settings.playedOutage], [true, undefined])
  })
}

test('an old result shows its age, R repeats it, and late cases are dropped', async t => {
  const { press, pass, screen, state, simulator } = await open(t, ':what-if zone=b', { intervalMs: 20_000, speed: 1 })
  simulator.world.timeline = []
  const first = state().swarm.whatIf
  driveSwarm(simulator, 'a-manager1').changeService('db', spec => ({
    ...spec,
    Labels: { 'swarmtop.accept-risk': 'true' },
  }))
  await pass(61_000)
  assert.match(screen(), /1 harmful.* old, R repeats/s)
  await press('R')
  assert.match(screen(), /1 degraded.*db +stays down \(accepted\)/s)
  const late = { kind: 'cases-found', requestId: first.requestId, part: first, now: state().now }
  assert.equal(update(state(), late).state.swarm.whatIf, state().swarm.whatIf)
})

test('a wrong name and the past are refused', async t => {
  const { enter, press, screen } = await open(t, ':what-if b-wroker1')
  assert.match(screen(), /There is no node "b-wroker1": did you mean b-worker1/)
  await press(',')
  await enter(':what-if')
  assert.match(screen(), /Only a live swarm can be copied/)
})
