import assert from 'node:assert/strict'
import { test } from 'node:test'
import { decideActivity } from '../../../source/swarm/rules/task-activity.ts'

/** The state, the desired state, and the activity on a node that reports and on an absent one. */
const TABLE = [
  ['pending', 'running', 'waiting', 'waiting'],
  ['pending', 'shutdown', 'ended', 'ended'],
  ['assigned', 'running', 'starting', 'unknown'],
  ['preparing', 'ready', 'starting', 'unknown'],
  ['ready', 'ready', 'waiting', 'unknown'],
  ['ready', 'running', 'starting', 'unknown'],
  ['starting', 'shutdown', 'stopping', 'unknown'],
  ['running', 'running', 'running', 'unknown'],
  ['running', 'complete', 'running', 'unknown'],
  ['running', 'shutdown', 'stopping', 'unknown'],
  ['running', 'remove', 'stopping', 'unknown'],
  ['complete', 'complete', 'ended', 'ended'],
  ['failed', 'running', 'ended', 'ended'],
] as const

for (const [state, desired, ...expected] of TABLE) {
  test(`a task in the state ${state} with the desired state ${desired} is ${expected[0]}`, () => {
    assert.deepEqual(
      [false, true].map(isAbsent => decideActivity({ state, desired }, isAbsent)),
      expected,
    )
  })
}
