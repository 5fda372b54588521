import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { createSharedSwarm } from '../operations/shared-swarm.ts'
import { readQuestion } from '../secrets/secret-session.ts'

const OLD_LOCK = { 'swarmtop.maintenance': 'eve@laptop 2026-11-21T11:00:00Z' }

const until = (shared, user, pattern) => shared.passUntil(() => pattern.test(user.now()))

/** Starts the maintenance of a node, and waits for the user's turn. */
async function handOver(shared, name, node, ...keys) {
  const user = shared.open(name)
  await user.maintain(node, ...keys)
  until(shared, user, /Do your work/)
  return user
}

async function takeOver(shared, node) {
  const user = shared.open('second')
  await user.maintain(node)
  until(shared, user, /T take over/)
  user.takenOver.push(node)
  await user.press('T')
  return user
}

async function finish(shared, user) {
  until(shared, user, /Do your work/)
  await user.press('enter')
  until(shared, user, /Finished|Enter skip/)
}

describe('a manager with the lock of someone else', () => {
  test('counts as off, and the text says whose lock it is and how to end it', async t => {
    const shared = createSharedSwarm(t)
    await handOver(shared, 'first', 'node2')
    const second = shared.open('second')
    await second.maintain('node3')
    until(shared, second, /On hold/)
    assert.match(second.now(), /node2 is in maintenance by ops@first since .*, so the quorum needs node3/)
    assert.match(
      second.now(),
      /take it over with :maintenance node2, or remove it with :label node2 swarmtop.maintenance-/,
    )
    assert.deepEqual(second.session.sent, [])
    await second.run('label node2 swarmtop.maintenance-')
    second.takenOver.push('node2')
    await second.confirm()
    shared.pass(2)
    await second.press('enter')
    until(shared, second, /Do your work/)
  })

  test('is no obstacle among five managers, or for a worker', async t => {
    const shared = createSharedSwarm(t, { managers: 5 })
    await handOver(shared, 'first', 'node4')
    const second = await handOver(shared, 'second', 'node5')
    assert.match(second.screen(), /While node5 and node4 \(ops@first\) are off: 3 of 5/)
    await handOver(shared, 'third', 'node6')
  })

  test('holds both maintenances if they have set their locks at the same moment', async t => {
    const shared = createSharedSwarm(t)
    const [first, second] = [shared.open('first'), shared.open('second')]
    // The first user's reading and request enclose those of the second one.
    await second.run('maintenance node3 --reboot')
    first.lose = () => {
      second.session.press('y')
      for (let count = 0; second.session.sent.length === 0 && count < 20; count += 1) second.session.pass(1)
      return null
    }
    await first.maintain('node2 --reboot')
    for (const user of [first, second]) until(shared, user, /On hold: node\d is in maintenance by/)
    assert.deepEqual([first.session.sent, second.session.sent], [['drain node2'], ['drain node3']])
    assert.ok(shared.isOn('node2') && shared.isOn('node3'))
  })

  test("ends the user's turn on another manager with a warning", async t => {
    const shared = createSharedSwarm(t)
    const user = await handOver(shared, 'first', 'node2')
    shared.swarm.changeNode('node3', { Labels: OLD_LOCK })
    until(shared, user, /keep it on: the quorum needs it/)
    assert.match(user.screen(), /node3 is in maintenance by eve@laptop/)
  })

  test('counts as off in the drain of another manager', async t => {
    const shared = createSharedSwarm(t)
    shared.swarm.changeNode('node2', { Labels: OLD_LOCK })
    const { app, run } = shared.open('first')
    await run('drain node3')
    assert.match(readQuestion(app), /Switching it off during the maintenance of node2 loses the quorum/)
  })

  for (const [managers, weight, expected] of [
    [3, 'danger', /node2 \(by eve@laptop\) is in maintenance. While it is off, the quorum is lost/],
    [5, 'warning', /While it is off: 3 of 4 managers reachable/],
  ])
    test(`is a ${weight} in the demotion of one of ${managers} managers`, async t => {
      const shared = createSharedSwarm(t, { managers })
      shared.swarm.changeNode('node2', { Labels: OLD_LOCK })
      const { app, run } = shared.open('first')
      await run('demote node3')
      assert.match(readQuestion(app), expected)
      const { risks } = app.state.swarm.operations.question.question
      assert.equal(risks.find(({ kind }) => kind === 'quorum-if-off').weight, weight)
    })
})

describe('after a takeover', () => {
  for (const before of ['active', 'pause', 'drain'])
    test(`the node gets back the availability ${before}, and loses both labels`, async t => {
      const shared = createSharedSwarm(t, { availabilities: { node4: before } })
      ;(await handOver(shared, 'first', 'node4')).hangUp()
      const second = await takeOver(shared, 'node4')
      await finish(shared, second)
      assert.deepEqual(shared.readNode('node4'), { Availability: before, Labels: {}, Role: 'worker' })
      if (before === 'drain')
        assert.match(second.screen(), /restore[\s\S]*node4: left drained|node4: left drained[\s\S]*restore/)
    })

  for (const [labels, key, expected] of [
    [OLD_LOCK, 'enter', 'active'],
    [{ ...OLD_LOCK, 'swarmtop.availability': 'active@2026-01-01T00:00:00Z' }, 'L', 'drain'],
  ])
    test(`of a lock without its availability, swarmtop asks: ${key} gives ${expected}`, async t => {
      const shared = createSharedSwarm(t, { availabilities: { node4: expected } })
      shared.swarm.changeNode('node4', { Availability: 'drain', Labels: labels })
      const second = await takeOver(shared, 'node4')
      until(shared, second, /is unknown. Activate node4 at the end\?\nEnter activate it {2}L leave it as it is/)
      assert.deepEqual(second.session.sent, [])
      await second.press(key)
      await finish(shared, second)
      shared.judge.judgeNodesAtEnd()
    })

  test('the abort of the first user leaves the node alone, and says so', async t => {
    const shared = createSharedSwarm(t)
    const first = await handOver(shared, 'first', 'node4')
    first.hangUp()
    until(shared, await takeOver(shared, 'node4'), /Do your work/)
    const back = shared.open('first', first)
    await back.press('A')
    assert.match(back.now(), /node4: left as it is, in maintenance by ops@second\nA abort\n/)
    await back.press('A')
    until(shared, back, /Stopped.*\nnode4: left as it is/)
    assert.deepEqual(back.session.sent, [])
  })

  test('a retry does not take the node again from a third user', async t => {
    const shared = createSharedSwarm(t)
    ;(await handOver(shared, 'first', 'node4')).hangUp()
    const second = await takeOver(shared, 'node4')
    until(shared, second, /Do your work/)
    shared.swarm.changeNode('node4', { Labels: OLD_LOCK })
    until(shared, second, /taken over by eve@laptop/)
    await second.press('enter')
    until(shared, second, /On hold: node4 is in maintenance by eve@laptop\n.*T take over/)
    assert.deepEqual(second.session.sent, ['drain node4'])
  })
})

describe('an availability that a colleague sets', () => {
  test('stays after the abort of a graceful drain', async t => {
    const shared = createSharedSwarm(t)
    const user = shared.open('first')
    await user.maintain('node4', 'g')
    shared.passUntil(() => user.session.sent.includes('force-update api'))
    shared.setAvailability('node4', 'drain')
    await user.press('A', 'A')
    until(shared, user, /Stopped.*\nnode4: left drained/)
    shared.judge.judgeNodesAtEnd()
  })

  test('stays if the colleague has first activated the node, and then drained it', async t => {
    const shared = createSharedSwarm(t)
    const user = await handOver(shared, 'first', 'node4')
    shared.setAvailability('node4', 'active')
    until(shared, user, /On hold/)
    shared.setAvailability('node4', 'drain')
    shared.pass(2)
    await user.press('A', 'A')
    until(shared, user, /Stopped.*\nnode4: left drained/)
    shared.judge.judgeNodesAtEnd()
  })

  test("stays after an abort in the user's turn", async t => {
    const shared = createSharedSwarm(t)
    const user = await handOver(shared, 'first', 'node4')
    await user.press('A')
    shared.setAvailability('node4', 'pause')
    await user.press('A')
    until(shared, user, /Stopped.*\nnode4: left paused/)
    shared.judge.judgeNodesAtEnd()
  })
})

describe('an abort while the link is down', () => {
  async function abort(t, lost, key) {
    const shared = createSharedSwarm(t)
    const user = shared.open('first')
    user.lose = () => {
      user.session.cutOffUntil = user.app.now + 20_000
      user.lose = () => null
      return lost
    }
    await user.maintain('node4')
    shared.passUntil(() => user.session.sent.length > 0)
    shared.pass(3)
    await user.press('A', key)
    assert.equal(user.session.phase, 'going')
    const [unanswered] = user.app.state.swarm.operations.running
    if (unanswered)
      user.app.happen({ kind: 'operation-failed', requestId: unanswered.id, problem: user.session.refusal })
    until(shared, user, /Stopped/)
    return shared.readNode('node4')
  }

  for (const [lost, key, Availability] of [
    ['answer', 'A', 'active'],
    ['silence', 'A', 'active'],
    ['answer', 'L', 'drain'],
  ])
    test(`waits for a new reading: ${lost}, then A ${key}`, async t => {
      assert.deepEqual(await abort(t, lost, key), { Availability, Labels: {}, Role: 'worker' })
    })
})

describe('after someone has removed the lock of a manager', () => {
  async function removeLock(t) {
    const shared = createSharedSwarm(t)
    const first = await handOver(shared, 'first', 'node2')
    const { 'swarmtop.maintenance': _, ...Labels } = shared.readNode('node2').Labels
    shared.swarm.changeNode('node2', { Labels })
    return { shared, first }
  }

  test('its maintenance holds, locks it again, and activates it at the end', async t => {
    const { shared, first } = await removeLock(t)
    until(shared, first, /On hold: the lock of node2 was removed by someone else/)
    await first.press('enter')
    await finish(shared, first)
    assert.deepEqual(first.session.sent, ['drain node2', 'drain node2', 'activate node2'])
  })

  test('the next maintenance of that manager asks for its availability', async t => {
    const { shared, first } = await removeLock(t)
    first.hangUp()
    const second = shared.open('second')
    await second.maintain('node2')
    until(shared, second, /Activate node2 at the end\?/)
  })
})

test('a graceful maintenance does not update a service that was deployed during a hangup', async t => {
  const shared = createSharedSwarm(t)
  const first = shared.open('first')
  first.session.dieAt = ({ written }) => written?.nodes[0].renewing?.name === 'api'
  await first.maintain('node4', 'g')
  shared.passUntil(() => first.session.isDead)
  first.hangUp()
  shared.deploy('api', 'exits')
  shared.pass(30)
  const next = shared.open('first', first)
  await next.press('enter')
  until(shared, next, /On hold|Do your work/)
  assert.ok(!next.session.sent.includes('force-update api'))
})
