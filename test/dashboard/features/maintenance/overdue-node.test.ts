import assert from 'node:assert/strict'
import { test } from 'node:test'
import { EPOCH_MS, simulatedSwarm } from '../../../helpers/simulated-swarm.ts'
import {
  changeMachine,
  createWorld,
  exited,
  screenOf,
  skipMinutes,
  UNUSABLE,
  untilStep,
  untilUser,
} from './work-world.ts'

const ADVICE = /Check that node4's machine is on, and run journalctl -u docker there/

/** The reboot of node4 has begun, and its engine does not return. */
function reboot(status, results = {}) {
  const world = createWorld({ results: { 'node4 reboot': null, ...results } })
  const session = world.start('node4 --reboot')
  session.passUntil('the reboot', () => world.runs.includes('node4 reboot'))
  changeMachine(world, 'node4', 'kill')
  world.statuses.node4 = status
  world.end(exited(0))
  return session.pass(30)
}

for (const [title, status, minutes, hold] of [
  ['an engine that does not start', { bootId: '2', engine: 'absent' }, 10, /this step has taken 10 min/],
  ['a machine that stays off', UNUSABLE, 15, /node4 is not back after 15 min/],
])
  test(`the hold for ${title} says where to look, and so does w`, () => {
    const session = skipMinutes(reboot(status), minutes - 1)
    assert.doesNotMatch(screenOf(session), ADVICE)
    assert.match(screenOf(skipMinutes(session, 1)), hold)
    assert.match(screenOf(session), ADVICE)
    assert.match(screenOf(session.press('w')), /If the machine is on.*journalctl -u docker/s)
  })

test("the user's own hold during a reboot is not overdue", () => {
  assert.doesNotMatch(screenOf(reboot(UNUSABLE).press('s')), ADVICE)
})

test('a failed command on a node that is Ready gets no such advice', () => {
  const session = untilUser(createWorld({ results: { 'node4 command': exited(1) } }).start('node4 -- up'))
  assert.match(screenOf(session), /failed with exit code 1/)
  assert.doesNotMatch(screenOf(session), ADVICE)
})

for (const keys of [[], ['enter']])
  test(`by hand, a node is overdue after 10 min offline, ${keys.length === 0 ? 'before' : 'after'} Enter`, () => {
    const world = createWorld()
    const session = skipMinutes(untilStep(world.start('node4'), 'node4 in-hand'), 20)
    changeMachine(world, 'node4', 'kill')
    assert.doesNotMatch(screenOf(skipMinutes(session.pass(30).press(...keys), 9)), ADVICE)
    assert.match(screenOf(skipMinutes(session, 1)), ADVICE)
  })

test('the only manager is overdue while the swarm does not answer', () => {
  const swarm = simulatedSwarm({ epochMs: EPOCH_MS, managers: 1, workers: 1 })
  swarm.pass(30_000)
  const world = createWorld({ swarm })
  const session = world
    .start('node1', { machines: ['node1'] })
    .pass(1)
    .type('node1')
    .press('enter')
  untilStep(session, 'node1 in-hand')
  changeMachine(world, 'node1', 'kill')
  assert.doesNotMatch(screenOf(skipMinutes(session, 9)), /journalctl/)
  assert.match(screenOf(skipMinutes(session, 1)), /Check that node1's machine is on/)
})
